package route

import (
	"cmp"
	"fmt"
	"strings"

	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/report"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
)

// Status returns the message for the RouteReady condition, or an error if the route is not ready. For a ready route, it
// also adds warnings about competing routes and about the certificate to the report.
func Status(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, facts *Facts, rep *report.Report) (string, error) {
	if app.Spec.Route == nil {
		return "", nil
	}
	d := Decide(app, snap, choice, choice.RunningProcesses(app, snap), facts)
	var message string
	var problem *status.Error
	if d.Proxy.IsIngress() {
		message, problem = ingressCondition(app, snap, facts, d.Proxy.IngressClass)
	} else {
		message, problem = httpRouteCondition(app, snap, d.Proxy)
	}
	if problem = cmp.Or(problem, d.Incomplete); problem != nil {
		problem.Message = strings.Join(append([]string{problem.Message}, d.Notes...), "; ") + formerRouteNote(app, snap, d)
		return "", problem
	}
	rep.Warn(v1alpha1.ConditionRouteReady, facts.rivalWarning(d), certificateWarning(app, facts), issuerWarning(app, snap.Site, facts))
	return strings.Join(append(d.Notes, message), "; ") + formerRouteNote(app, snap, d) + uncheckedNote(app.Spec.Route), nil
}

// hostnames returns the route's hostnames for use in a condition message. A long list is shortened, to leave room for
// notes and warnings.
func hostnames(app *v1alpha1.Application) string {
	return status.Shorten(strings.Join(app.Spec.Route.Hostnames, ", "))
}

// uncheckedNote returns a suffix for the RouteReady message, which tells the user that the route's filters or
// annotations are not verified. It is empty if the route has none.
//
// The operator cannot verify them. Traefik reports a route with a missing Middleware as accepted but does not serve it,
// and Ingress controllers do not report on annotations in the status.
func uncheckedNote(wanted *v1alpha1.Route) string {
	const note = "; the operator cannot verify spec.route.%s, and a wrong name can leave the route unprotected or " +
		"unreachable, so test it with a request"
	switch {
	case len(wanted.Filters) > 0:
		return fmt.Sprintf(note, "filters")
	case len(wanted.Annotations) > 0:
		return fmt.Sprintf(note, "annotations")
	}
	return ""
}

// formerRouteNote returns a suffix for the RouteReady message while the old route is still kept after a change between
// HTTPRoute and Ingress. Otherwise it returns an empty string.
func formerRouteNote(app *v1alpha1.Application, snap *live.Snapshot, d *Decision) string {
	for _, kind := range kinds.Routes {
		if ref := kind.Named(app.Name); kind != kindOf(d.Proxy) && snap.Existing.Has(ref) && d.Former == FormerServes {
			return fmt.Sprintf("; the old %s is kept unchanged until the new route has been ready for a short time", ref)
		}
	}
	return ""
}

func httpRouteCondition(app *v1alpha1.Application, snap *live.Snapshot, proxy route.Proxy) (string, *status.Error) {
	existing, _ := snap.Owned(kinds.HTTPRoute.Named(app.Name)).(*unstructured.Unstructured)
	if problem := route.NotAccepted(cmp.Or(existing, &unstructured.Unstructured{})); problem != nil {
		return "", status.Waiting("", v1alpha1.ReasonRouteNotAccepted, "%s: %s", proxy, problem.Message).Quotes(problem)
	}
	return fmt.Sprintf("%s has accepted the route for %s", proxy, hostnames(app)), nil
}

func ingressCondition(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts, class string) (string, *status.Error) {
	ref := kinds.Ingress.Named(app.Name)
	secret := v1alpha1.CertificateSecretName(app.Name)
	if existing, _ := snap.Owned(ref).(*networkingv1.Ingress); existing == nil || !route.HasAddress(existing) {
		return "", status.Waiting("", v1alpha1.ReasonRouteNotAccepted,
			"%s has no address yet: check that IngressClass %s exists, and that its controller runs and publishes an address",
			ref, class).AtFirst()
	}
	message := fmt.Sprintf("%s of class %s has an address for %s", ref, class, hostnames(app))
	switch issuer := certificateIssuer(app, snap.Site, facts); {
	case facts.HasCertificate:
		return fmt.Sprintf("%s, and its certificate is in Secret %s", message, secret), nil
	case issuer != "" && snap.Network.Sandbox:
		return "", status.Waiting("", v1alpha1.ReasonCertificateMissing,
			"%s is waiting for its certificate in Secret %s from ClusterIssuer %s. If this persists, ask the "+
				"platform team to check cert-manager. An HTTP-01 solver must use serviceType: ClusterIP, because "+
				"NodePort Services are not allowed in a sandbox", ref, secret, issuer)
	case issuer != "":
		return "", status.Waiting("", v1alpha1.ReasonCertificateMissing,
			"%s is waiting for its certificate in Secret %s from ClusterIssuer %s. If this persists, check that "+
				"cert-manager is installed, and see kubectl -n %s describe certificaterequests",
			ref, secret, issuer, app.Namespace).AtFirst()
	}
	return message + ", but has no TLS certificate of its own", nil
}
