package route

import (
	"maps"
	"slices"
	"strings"

	networkingv1 "k8s.io/api/networking/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
)

// annotationTeamKeys lists the annotations of an Ingress that come from spec.route.annotations, separated by commas.
const annotationTeamKeys = v1alpha1.Domain + "/route-annotations"

// filtersOf returns the filters that a route asks for.
func filtersOf(wanted *v1alpha1.Route) (filters []route.Filter) {
	for _, f := range wanted.Filters {
		filters = append(filters, route.Filter(f))
	}
	return filters
}

// teamAnnotations returns the annotations that an Ingress has from spec.route.annotations. The Ingress may be nil.
func teamAnnotations(ingress *networkingv1.Ingress) map[string]string {
	annotations := map[string]string{}
	if ingress == nil {
		return annotations
	}
	for key := range strings.SplitSeq(ingress.Annotations[annotationTeamKeys], ",") {
		if value, found := ingress.Annotations[key]; found {
			annotations[key] = value
		}
	}
	return annotations
}

// withKeyList returns the annotations of a team together with the annotation that lists them.
func withKeyList(annotations map[string]string) map[string]string {
	if len(annotations) == 0 {
		return nil
	}
	all := maps.Clone(annotations)
	all[annotationTeamKeys] = strings.Join(slices.Sorted(maps.Keys(annotations)), ",")
	return all
}

// protectionProblem returns why the route cannot have its filters and annotations, or nil. A mistake that no site could
// accept has the reason Invalid, and so is found without a cluster.
func protectionProblem(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) *status.Error {
	wanted := app.Spec.Route
	hasFilters := len(wanted.Filters) > 0
	hasAnnotations := len(wanted.Annotations) > 0
	isIngress := wantedKind(app, snap, facts) == kinds.Ingress
	reason := v1alpha1.ReasonRouteNotAccepted
	if wanted.IngressClass != "" || wanted.Gateway != nil || wanted.Listener != "" {
		reason = v1alpha1.ReasonInvalid
	}
	switch {
	case hasFilters && hasAnnotations:
		return status.Stalled("", v1alpha1.ReasonInvalid,
			"spec.route has both filters and annotations: keep filters for an HTTPRoute, or annotations for an Ingress")
	case hasFilters && isIngress:
		return status.Stalled("", reason, "spec.route.filters need an HTTPRoute, and the route is an Ingress: "+
			"use spec.route.annotations instead, or set spec.route.gateway and no ingressClass")
	case hasAnnotations && !isIngress:
		return status.Stalled("", reason, "spec.route.annotations need an Ingress, and the route is an HTTPRoute: "+
			"use spec.route.filters instead, or set spec.route.ingressClass")
	}
	return annotationsProblem(wanted.Annotations, &snap.Site)
}

// annotationsProblem returns a problem for the first key that a team may not set, or nil. Values may be secret.
func annotationsProblem(annotations map[string]string, settings *site.Settings) *status.Error {
	for _, key := range slices.Sorted(maps.Keys(annotations)) {
		switch {
		case site.IsReservedAnnotation(key):
			return status.Stalled("", v1alpha1.ReasonInvalid, "spec.route.annotations has the reserved key %q: remove it, "+
				"and choose class and certificate with spec.route.ingressClass and certificateIssuer", status.Shorten(key))
		case settings.SetsAnnotation(key):
			return status.Stalled("", v1alpha1.ReasonRouteNotAccepted,
				"spec.route.annotations has the key %q, which the site sets itself: remove it", key)
		case !settings.PermitsAnnotation(key):
			return status.Stalled("", v1alpha1.ReasonRouteNotAccepted,
				"spec.route.annotations has the key %q, which the site does not permit: remove it, "+
					"or ask the platform team to add it to modules.steward.site.routeAnnotationKeys", status.Shorten(key))
		}
	}
	return nil
}

// tightenedAnnotations returns the team's annotations for an Ingress that is not applied: those that it has, and the
// permitted ones of the spec. A stalled spec changes no value, because the new value may rely on the key that is refused.
func tightenedAnnotations(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) map[string]string {
	annotations := teamAnnotations(facts.Ingress)
	isStalled := protectionProblem(app, snap, facts) != nil
	for key, value := range app.Spec.Route.Annotations {
		_, exists := facts.Ingress.Annotations[key]
		if snap.Site.PermitsAnnotation(key) && (!exists || !isStalled) {
			annotations[key] = value
		}
	}
	return annotations
}

// FormerRouteIsOpen reports whether the spec asks for protection, and a route of the other kind has none. Requests could go
// around the wanted route, so the former route is deleted at once.
func FormerRouteIsOpen(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) bool {
	switch wanted := app.Spec.Route; {
	case wanted == nil, stalledProblem(app, snap, facts) != nil:
		return false
	case len(wanted.Filters) > 0:
		return facts.Ingress != nil && len(teamAnnotations(facts.Ingress)) == 0
	default:
		return len(wanted.Annotations) > 0 && facts.HasHTTPRoute && len(facts.Filters) == 0
	}
}
