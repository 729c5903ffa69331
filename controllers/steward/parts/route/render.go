package route

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	networkingv1ac "k8s.io/client-go/applyconfigurations/networking/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/traffic"
)

const (
	// annotationSiteDefault is "true" on an Ingress whose spec names no kind of route. Such a route keeps its kind
	// and class when the site changes.
	annotationSiteDefault = v1alpha1.Domain + "/site-default"
	annotationIssuer      = "cert-manager.io/cluster-issuer"

	// overlap is how long a route outlives the acceptance of its successor. Controllers report acceptance
	// before their proxies serve the route.
	overlap = 30 * time.Second
)

// Render returns the HTTPRoute or the Ingress, which leads to the workload and to each worker with a path. It is applied
// only with all the filters and annotations that the spec asks for.
func Render(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, running []spec.Process, facts *Facts) []child.Child {
	wanted := app.Spec.Route
	if wanted == nil {
		return nil
	}
	paths, _ := pathsNow(app, snap, choice, running, facts)
	config := &route.Route{
		Namespace: app.Namespace,
		Name:      app.Name,
		Labels:    child.Labels(app),
		Hostnames: wanted.Hostnames,
		Gateway:   gateway(app, snap.Site),
		Section:   listener(app, snap.Site),
		Timeout:   wanted.Timeout,
		Paths:     paths,
		Filters:   filtersOf(wanted),
	}
	var c child.Child
	if class := ingressClass(app, snap, facts); class != "" {
		c = renderIngress(app, snap, facts, config, class)
	} else {
		c = renderHTTPRoute(app, config)
	}
	c.SkipApply = cmp.Or(stalledProblem(app, snap, facts), waitForPods(app, snap, choice, running, facts))
	c.Obsolete = c.Obsolete && c.SkipApply == nil // an Ingress is deleted only for a successor that can be created
	return []child.Child{c}
}

// stalledProblem returns why the route cannot be as the spec asks, or nil. Existing routes then go on serving.
func stalledProblem(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) *status.Error {
	if problem := cmp.Or(pathProblem(app), protectionProblem(app, snap, facts)); problem != nil {
		if len(snap.Routes) > 0 {
			problem.Message += ". Until then, the existing route goes on serving, and may lack protection that the spec has added"
		}
		return problem
	}
	if wantedKind(app, snap, facts) == kinds.HTTPRoute && gateway(app, snap.Site).Name == "" {
		return status.Stalled("", v1alpha1.ReasonRouteNotAccepted,
			"the operator has no default Gateway: set spec.route.gateway, or spec.route.ingressClass for an Ingress")
	}
	return nil
}

// TurnBackFirst moves the route ahead of the Deployments if it returns to their old pods, because undoing a rollout ends the
// new pods at once. The Deployments do not wait for the route, so a refused route holds back no rollback.
func TurnBackFirst(
	app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, running []spec.Process, children []child.Child,
) []child.Child {
	from := slices.IndexFunc(children, func(c child.Child) bool { return slices.Contains(kinds.Routes, c.Kind) })
	to := slices.IndexFunc(children, func(c child.Child) bool { return c.Kind == kinds.Deployment })
	if from < 0 || to < 0 || !traffic.AnyTurnsBack(app, snap, choice, running) {
		return children
	}
	moved := children[from]
	moved.After = nil // the Service still has the old port
	return slices.Insert(slices.Delete(children, from, from+1), to, moved)
}

// URL returns the address of the workload under the first hostname that is no wildcard, or "". It assumes TLS at a Gateway,
// unless the listener is named http.
func URL(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) string {
	if app.Spec.Route == nil {
		return ""
	}
	secure := listener(app, snap.Site) != "http"
	if ingressClass(app, snap, facts) != "" {
		secure = hasTLS(app, snap, facts)
	}
	scheme := "http://"
	if secure {
		scheme = "https://"
	}
	path := spec.RoutePath(app)
	if path == "/" {
		path = ""
	}
	for _, hostname := range app.Spec.Route.Hostnames {
		if !strings.HasPrefix(hostname, "*") {
			return scheme + hostname + path
		}
	}
	return ""
}

// KeepsFormerRoute reports whether a route of the other kind must go on serving, because the wanted route has not been
// ready for long enough.
func KeepsFormerRoute(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) bool {
	if app.Spec.Route == nil || FormerRouteIsOpen(app, snap, facts) {
		return false
	}
	return stalledProblem(app, snap, facts) != nil || !hasBeenReady(app, facts.Created, snap.Now)
}

// hasBeenReady reports whether the route of an Application has been ready for long enough that proxies serve it.
func hasBeenReady(app *v1alpha1.Application, created, now time.Time) bool {
	ready := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionRouteReady)
	if ready == nil || ready.Status != metav1.ConditionTrue || ready.ObservedGeneration != app.Generation {
		return false
	}
	since := ready.LastTransitionTime.Time
	if created.After(since) { // the reconcile that created it may have ended before the condition became False
		since = created
	}
	return !now.Before(since.Add(overlap))
}

func renderHTTPRoute(app *v1alpha1.Application, config *route.Route) child.Child {
	c := child.Child{
		Ref:    kinds.HTTPRoute.Named(app.Name),
		After:  []kinds.Ref{kinds.Service.Named(app.Name)},
		Object: route.Render(config),
	}
	if issuer := app.Spec.Route.CertificateIssuer; issuer != "" && issuer != v1alpha1.NoCertificateIssuer {
		c.Warnings = append(c.Warnings, "spec.route.certificateIssuer has no effect on an HTTPRoute: "+
			"ask the platform team for a certificate at the Gateway, or set spec.route.ingressClass")
	}
	return c
}

func renderIngress(
	app *v1alpha1.Application, snap *live.Snapshot, facts *Facts, config *route.Route, class string,
) child.Child {
	wanted := app.Spec.Route
	ingress := route.RenderIngress(config, class).WithAnnotations(withKeyList(wanted.Annotations))
	if snap.Site.IngressClass == "" || snap.Site.IngressClass == class { // they could make an internal class public
		ingress.WithAnnotations(snap.Site.IngressAnnotations)
	}
	if wanted.IngressClass == "" {
		ingress.WithAnnotations(map[string]string{annotationSiteDefault: "true"})
	}
	if issuer := certificateIssuer(app, snap.Site); issuer != "" {
		ingress.WithAnnotations(map[string]string{annotationIssuer: issuer})
	}
	if hasTLS(app, snap, facts) {
		ingress.Spec.WithTLS(networkingv1ac.IngressTLS().WithHosts(wanted.Hostnames...).
			WithSecretName(v1alpha1.CertificateSecretName(app.Name)))
	}
	c := child.Child{Ref: kinds.Ingress.Named(app.Name), After: []kinds.Ref{kinds.Service.Named(app.Name)}, Object: ingress}
	if existing := facts.Ingress; existing != nil && existing.Spec.IngressClassName != nil {
		// Without a new Ingress, the address of the former controller would count for the new controller.
		c.Obsolete = *existing.Spec.IngressClassName != class
	}
	c.Warnings = ingressWarnings(wanted)
	if !hasTLS(app, snap, facts) && slices.ContainsFunc(wanted.Hostnames, snap.Site.Prober.MayProbe) {
		c.Warnings = append(c.Warnings, "the Ingress has no certificate, so the check from outside uses HTTP and takes a redirect "+
			"for success: if TLS ends at a load balancer, probe the HTTPS address yourself, or set spec.route.certificateIssuer")
	}
	return c
}

// ingressWarnings returns a warning for each field that only an HTTPRoute can express.
func ingressWarnings(wanted *v1alpha1.Route) (warnings []string) {
	for _, field := range []struct {
		name, advice string
		isSet        bool
	}{
		{"gateway", "remove it, or spec.route.ingressClass", wanted.Gateway != nil},
		{"listener", "remove it, or spec.route.ingressClass", wanted.Listener != ""},
		{"timeout", "ask the platform team to set it at the Ingress controller, or use a Gateway", wanted.Timeout != ""},
	} {
		if field.isSet {
			warnings = append(warnings, fmt.Sprintf("spec.route.%s has no effect on an Ingress: %s", field.name, field.advice))
		}
	}
	return warnings
}

// wantedKind returns the kind that the route should have.
func wantedKind(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) *kinds.Kind {
	if ingressClass(app, snap, facts) != "" {
		return kinds.Ingress
	}
	return kinds.HTTPRoute
}

// ingressClass returns the class of a route that is an Ingress, or "". The site chooses kind and class of a new route only.
func ingressClass(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) string {
	wanted := app.Spec.Route
	switch existing := facts.Ingress; {
	case wanted == nil:
		return ""
	case wanted.IngressClass != "":
		return wanted.IngressClass
	case wanted.Gateway != nil, wanted.Listener != "":
		return ""
	case existing != nil && existing.Annotations[annotationSiteDefault] == "true":
		return cmp.Or(ptr.Deref(existing.Spec.IngressClassName, ""), snap.Site.IngressClass)
	case facts.HasHTTPRoute, snap.Site.Gateway != "":
		return ""
	}
	return snap.Site.IngressClass
}

// certificateIssuer returns the ClusterIssuer of a route that is an Ingress, or "" if it asks for no certificate.
func certificateIssuer(app *v1alpha1.Application, settings site.Settings) string {
	if issuer := cmp.Or(app.Spec.Route.CertificateIssuer, settings.CertificateIssuer); issuer != v1alpha1.NoCertificateIssuer {
		return issuer
	}
	return ""
}

// hasTLS reports whether an Ingress names a certificate, which cert-manager issues or the team has put into its Secret.
func hasTLS(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) bool {
	return facts.HasCertificate || certificateIssuer(app, snap.Site) != ""
}

// gateway returns the Gateway of an Application with a route. Its name is "" if there is none.
func gateway(app *v1alpha1.Application, settings site.Settings) types.NamespacedName {
	if g := app.Spec.Route.Gateway; g != nil {
		return types.NamespacedName{Namespace: cmp.Or(g.Namespace, app.Namespace), Name: g.Name}
	}
	namespace, name, _ := strings.Cut(settings.Gateway, "/")
	return types.NamespacedName{Namespace: namespace, Name: name}
}

// listener returns the listener that a route joins, or "" for all.
func listener(app *v1alpha1.Application, settings site.Settings) string {
	if gateway(app, settings).String() == settings.Gateway {
		return cmp.Or(app.Spec.Route.Listener, settings.GatewayListener)
	}
	return app.Spec.Route.Listener
}
