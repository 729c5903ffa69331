package route

import (
	"cmp"
	"slices"

	networkingv1ac "k8s.io/client-go/applyconfigurations/networking/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/traffic"
)

// Render returns the Application's HTTPRoute or Ingress, which sends requests to the workload and to each worker that
// has a path.
func Render(
	app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, running []spec.Process, facts *Facts,
) []child.Child {
	if app.Spec.Route == nil {
		return nil
	}
	d := Decide(app, snap, choice, running, facts)
	config := &route.Route{
		Namespace: app.Namespace,
		Name:      app.Name,
		Labels:    child.Labels(app),
		Hostnames: app.Spec.Route.Hostnames,
		Gateway:   d.Proxy.Gateway,
		Section:   d.Proxy.Listener,
		Timeout:   app.Spec.Route.Timeout,
		Paths:     d.Paths,
		Filters:   d.Protection.filters(),
	}
	c := child.Child{Ref: kindOf(d.Proxy).Named(app.Name), After: []kinds.Ref{kinds.Service.Named(app.Name)}, SkipApply: d.Blocked}
	if d.Proxy.IsIngress() {
		c.Object = renderIngress(app, snap, facts, d, config)
		// Recreate the Ingress when its class changes. Otherwise the address that the previous controller wrote to its
		// status would make it look as if the new controller had accepted it.
		c.Obsolete = d.Blocked == nil && cmp.Or(classOf(facts.Ingress), d.Proxy.IngressClass) != d.Proxy.IngressClass
	} else {
		if app.Spec.Route.Listener != "" {
			config.Annotations = map[string]string{annotationOwnListener: "true"}
		}
		c.Object = route.Render(config)
	}
	c.Warnings = append(c.Warnings, d.Warnings...)
	c.Warnings = append(c.Warnings, metricsWarnings(snap, running)...)
	if !d.KindWaits {
		c.Warnings = append(c.Warnings, specWarnings(app, snap, facts, d.Proxy)...)
	}
	return []child.Child{c}
}

// TurnBackFirst reorders the children so that the route is applied before the Deployments when an unfinished rollout is
// being undone and the route moves back to the old pods. The order matters because Kubernetes terminates the new pods
// immediately. The Deployments are applied even if applying the route fails, so a rejected route does not block a
// rollback.
func TurnBackFirst(
	app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, running []spec.Process, children []child.Child,
) []child.Child {
	from := slices.IndexFunc(children, func(c child.Child) bool { return slices.Contains(kinds.Routes, c.Kind) })
	to := slices.IndexFunc(children, func(c child.Child) bool { return c.Kind == kinds.Deployment })
	if from < 0 || to < 0 || !traffic.AnyTurnsBack(app, snap, choice, running) {
		return children
	}
	moved := children[from]
	// The route does not have to wait for the Service, which still has the old port.
	moved.After = nil
	return slices.Insert(slices.Delete(children, from, from+1), to, moved)
}

func renderIngress(
	app *v1alpha1.Application, snap *live.Snapshot, facts *Facts, d *Decision, config *route.Route,
) *networkingv1ac.IngressApplyConfiguration {
	class := d.Proxy.IngressClass
	isSiteDefault := app.Spec.Route.IngressClass == ""
	issuer := certificateIssuer(app, snap.Site, facts)
	// The spec already describes an HTTPRoute, so take these settings from the existing Ingress.
	if d.KindWaits {
		isSiteDefault = facts.Ingress.Annotations[annotationSiteDefault] == "true"
		issuer = facts.Ingress.Annotations[site.AnnotationIssuer]
	}
	ingress := route.RenderIngress(config, class).
		WithAnnotations(siteAnnotations(&snap.Site, class, facts.Ingress)).
		WithAnnotations(withKeyList(d.Protection.annotations()))
	if isSiteDefault {
		ingress.WithAnnotations(map[string]string{annotationSiteDefault: "true"})
	} else if siteHadClass(&snap.Site, class, facts.Ingress) {
		ingress.WithAnnotations(map[string]string{annotationSiteHadClass: "true"})
	}
	if issuer != "" {
		ingress.WithAnnotations(map[string]string{site.AnnotationIssuer: issuer})
	}
	if issuer != "" || hasTLS(app, snap, facts) {
		ingress.Spec.WithTLS(networkingv1ac.IngressTLS().WithHosts(config.Hostnames...).
			WithSecretName(v1alpha1.CertificateSecretName(app.Name)))
	}
	return ingress
}
