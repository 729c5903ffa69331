package route

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/report"
)

func Status(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts, rep *report.Report) (string, error) {
	if app.Spec.Route == nil {
		return "", nil
	}
	kind := routeKind(app, snap, facts)
	var message string
	var problem *status.Error
	if kind == kinds.Ingress {
		message, problem = ingressCondition(app, snap, facts)
	} else {
		message, problem = httpRouteCondition(app, snap)
	}
	if problem != nil {
		problem.Message += formerRoute(app, snap, facts, kind)
		return "", problem
	}
	message += formerRoute(app, snap, facts, kind)
	warning, err := hostnameWarning(ctx, reader, app, snap.Owned(kind.Named(app.Name)))
	if warning == "" {
		return message, err
	}
	reported := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionRouteReady)
	if reported == nil || !strings.Contains(reported.Message, warning) {
		rep.NewWarnings = append(rep.NewWarnings, warning)
	}
	return status.Shorten(message) + status.WarningSeparator + warning, nil // many hostnames would leave no room for it
}

// formerRoute returns the end of a message about a route of a kind while one of the other kind is kept, or "".
func formerRoute(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts, wanted *kinds.Kind) string {
	for _, kind := range kinds.Routes {
		if ref := kind.Named(app.Name); kind != wanted && snap.Existing.Has(ref) && KeepsFormerRoute(app, snap, facts) {
			return fmt.Sprintf("; %s stays as it was until its successor has been ready for a moment", ref)
		}
	}
	return ""
}

func httpRouteCondition(app *v1alpha1.Application, snap *live.Snapshot) (string, *status.Error) {
	gateway := gateway(app, snap.Site)
	existing, _ := snap.Owned(kinds.HTTPRoute.Named(app.Name)).(*unstructured.Unstructured)
	if problem := route.NotAccepted(cmp.Or(existing, &unstructured.Unstructured{})); problem != "" {
		return "", status.Waiting("", v1alpha1.ReasonRouteNotAccepted, "Gateway %s: %s", gateway, problem)
	}
	return fmt.Sprintf("Gateway %s routes %s", gateway, strings.Join(app.Spec.Route.Hostnames, ", ")), nil
}

func ingressCondition(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) (string, *status.Error) {
	ref := kinds.Ingress.Named(app.Name)
	class := ingressClass(app, snap, facts)
	secret := v1alpha1.CertificateSecretName(app.Name)
	if existing, _ := snap.Owned(ref).(*networkingv1.Ingress); existing == nil || !route.HasAddress(existing) {
		return "", status.Waiting("", v1alpha1.ReasonRouteNotAccepted,
			"%s has no address yet: check that IngressClass %s exists, and that its controller runs and publishes an address", ref, class)
	}
	message := fmt.Sprintf("%s of class %s has an address for %s", ref, class, strings.Join(app.Spec.Route.Hostnames, ", "))
	switch issuer := certificateIssuer(app, snap.Site); {
	case facts.HasCertificate:
		return fmt.Sprintf("%s, and its certificate is in Secret %s", message, secret), nil
	case issuer != "":
		return "", status.Waiting("", v1alpha1.ReasonCertificateMissing, "%s waits for Secret %s from ClusterIssuer %s: if that lasts, "+
			"check that cert-manager is installed, and see kubectl -n %s describe certificate %[2]s", ref, secret, issuer, app.Namespace)
	}
	return message + ", and no certificate of its own", nil
}

// hostnameWarning returns a warning if another namespace or Application competes for the requests of an accepted route, or "".
// It names neither that namespace nor its paths, which are no business of this one.
func hostnameWarning(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, ours client.Object) (string, error) {
	var shared []string
	rivals := sets.New[string]()
	for _, hostname := range hostnamesOf(ours) {
		others, err := routesOf(ctx, reader, hostname)
		if err != nil {
			return "", err
		}
		for _, other := range others {
			if rival := otherOwner(app, other); rival != "" && competes(ours, other) {
				rivals.Insert(rival)
				shared = append(shared, hostname)
			}
		}
	}
	if len(shared) == 0 {
		return "", nil
	}
	return fmt.Sprintf("spec.route.hostnames: %s routes %s too, and the longer path or else the older route wins: "+
		"unless that is agreed, choose another hostname or ask the platform team",
		sets.List(rivals)[0], status.Shorten(strings.Join(slices.Compact(shared), ", "))), nil
}
