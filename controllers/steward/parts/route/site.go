package route

import (
	"maps"
	"strings"

	networkingv1 "k8s.io/api/networking/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
)

const (
	// annotationSiteDefault is "true" on an Ingress that was chosen by the site settings, because the Application
	// specifies neither a Gateway nor an ingress class. The route then remains an Ingress of the same class even if the
	// site settings change.
	annotationSiteDefault = v1alpha1.Domain + "/site-default"
	// annotationSiteHadClass is "true" on an Ingress whose class is set in the Application's spec, if the site settings
	// had a default ingress class at any time during the life of that Ingress.
	annotationSiteHadClass = v1alpha1.Domain + "/site-had-class"
	// annotationOwnListener is "true" on an HTTPRoute whose listener is set in the Application's spec. Any other
	// listener came from the site settings, and stays if that setting is removed.
	annotationOwnListener = v1alpha1.Domain + "/own-listener"
)

// siteAnnotations returns the annotations from the site settings that an Ingress of the given class should have. The
// existing Ingress may be nil. It keeps the annotations that the settings no longer contain, because they may be all
// that keeps it internal, and a setting is easily omitted by accident.
//
// The annotations are intended for the default ingress class, and could make an Ingress of another class publicly
// reachable. If the site settings have or had a default class, an Ingress of another class therefore gains none.
func siteAnnotations(settings *site.Settings, class string, existing *networkingv1.Ingress) map[string]string {
	annotations := map[string]string{}
	if class == classOf(existing) {
		annotations = appliedSiteAnnotations(existing)
	}
	if class == settings.IngressClass || !siteHadClass(settings, class, existing) {
		maps.Copy(annotations, settings.IngressAnnotations)
	}
	return annotations
}

// siteHadClass reports whether the site settings have a default ingress class. It also returns true if they had one
// earlier in the life of the existing Ingress, provided that the Ingress uses the given class.
func siteHadClass(settings *site.Settings, class string, existing *networkingv1.Ingress) bool {
	if settings.IngressClass != "" {
		return true
	}
	return class == classOf(existing) &&
		(existing.Annotations[annotationSiteDefault] == "true" || existing.Annotations[annotationSiteHadClass] == "true")
}

// appliedSiteAnnotations returns the annotations that the operator previously copied from the site settings to an
// Ingress. It omits annotations that a user has changed since then. Those are owned by the user's field manager, so
// they stay on the Ingress without being rendered.
func appliedSiteAnnotations(ingress *networkingv1.Ingress) map[string]string {
	ofTeam := teamAnnotations(ingress)
	applied := map[string]string{}
	for key, value := range ingress.Annotations {
		_, isOfTeam := ofTeam[key]
		isOfOperator := key == site.AnnotationIssuer || key == apply.HashAnnotation || strings.HasPrefix(key, v1alpha1.Domain+"/")
		if !isOfTeam && !isOfOperator && apply.Owns(ingress, "metadata", "annotations", key) {
			applied[key] = value
		}
	}
	return applied
}
