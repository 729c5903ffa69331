package application

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/report"
)

// +kubebuilder:rbac:groups=networking.k8s.io,resources=ingresses,verbs=get;list;watch;create;patch;delete

// readRoute reads the routes of both kinds from the cache. They decide which kind is wanted, and only that one is read live
// if it is missing.
func readRoute(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, routeFacts *render.LiveRoute) error {
	if app.Spec.Route == nil {
		return nil
	}
	for _, kind := range kinds.Routes {
		if reader.Watches.Has(kind) {
			if err := loadRoute(ctx, reader, app, snap, routeFacts, kind, reader.Cached); err != nil {
				return err
			}
		}
	}
	kind := routeKind(app, snap, routeFacts)
	if watched, err := reader.Watches.Ensure(ctx, kind); !watched {
		return err
	}
	if snap.Objects[kind.Named(app.Name)] == nil {
		if err := loadRoute(ctx, reader, app, snap, routeFacts, kind, reader.API); err != nil {
			return err
		}
	}
	if kind != kinds.Ingress {
		return nil
	}
	err := reader.Unlabeled.Get(ctx, live.Key(app, v1alpha1.CertificateSecretName(app.Name)), live.MetadataOf(kinds.Secret))
	if client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("read the Secret of the certificate: %w", err)
	}
	routeFacts.HasCertificate = err == nil
	return nil
}

// loadRoute adds the route of a kind to the state, and to the inputs if it is ours.
func loadRoute(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, routeFacts *render.LiveRoute, kind *kinds.Kind, from client.Reader) error {
	ref := kind.Named(app.Name)
	if err := reader.Load(ctx, app, snap, ref, from); err != nil || snap.Owned(ref) == nil {
		return err
	}

	if kind == kinds.Ingress {
		routeFacts.Ingress = snap.Owned(ref).(*networkingv1.Ingress)
	} else {
		routeFacts.HasHTTPRoute = true
	}
	if created := snap.Owned(ref).GetCreationTimestamp(); created.After(routeFacts.Created) {
		routeFacts.Created = created.Time
	}
	return nil
}

// routeKind returns the kind that the route should have.
func routeKind(app *v1alpha1.Application, snap *live.Snapshot, routeFacts *render.LiveRoute) *kinds.Kind {
	if render.IngressClass(app, snap, routeFacts) != "" {
		return kinds.Ingress
	}
	return kinds.HTTPRoute
}

// ownerOfCertificate returns the Application whose Ingress takes its certificate from a Secret.
func ownerOfCertificate(_ context.Context, secret client.Object) []reconcile.Request {
	if app, found := strings.CutSuffix(secret.GetName(), v1alpha1.CertificateSecretName("")); found {
		return live.RequestsFor(secret.GetNamespace(), app)
	}
	return nil
}

func routeCondition(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, routeFacts *render.LiveRoute, rep *report.Report) (string, error) {
	if app.Spec.Route == nil {
		return "", nil
	}
	kind := routeKind(app, snap, routeFacts)
	var message string
	var problem *status.Error
	if kind == kinds.Ingress {
		message, problem = ingressCondition(app, snap, routeFacts)
	} else {
		message, problem = httpRouteCondition(app, snap)
	}
	if problem != nil {
		problem.Message += formerRoute(app, snap, routeFacts, kind)
		return "", problem
	}
	message += formerRoute(app, snap, routeFacts, kind)
	warning, err := hostnameWarning(ctx, reader, app, snap.Owned(kind.Named(app.Name)))
	if warning == "" {
		return message, err
	}
	reported := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionRouteReady)
	if reported == nil || !strings.HasPrefix(reported.Message, warning) {
		rep.News = append(rep.News, warning)
	}
	return warning + "; " + message, nil
}

// formerRoute returns the end of a message about a route of a kind while one of the other kind is kept, or "".
func formerRoute(app *v1alpha1.Application, snap *live.Snapshot, routeFacts *render.LiveRoute, wanted *kinds.Kind) string {
	for _, kind := range kinds.Routes {
		if ref := kind.Named(app.Name); kind != wanted && snap.Existing.Has(ref) && render.KeepsFormerRoute(app, snap, routeFacts) {
			return fmt.Sprintf("; %s stays as it was until its successor has been ready for a moment", ref)
		}
	}
	return ""
}

func httpRouteCondition(app *v1alpha1.Application, snap *live.Snapshot) (string, *status.Error) {
	gateway := render.Gateway(app, snap.Site)
	existing, _ := snap.Owned(kinds.HTTPRoute.Named(app.Name)).(*unstructured.Unstructured)
	if problem := route.NotAccepted(cmp.Or(existing, &unstructured.Unstructured{})); problem != "" {
		return "", status.Waiting("", v1alpha1.ReasonRouteNotAccepted, "Gateway %s: %s", gateway, problem)
	}
	return fmt.Sprintf("Gateway %s routes %s", gateway, strings.Join(app.Spec.Route.Hostnames, ", ")), nil
}

func ingressCondition(app *v1alpha1.Application, snap *live.Snapshot, routeFacts *render.LiveRoute) (string, *status.Error) {
	ref := kinds.Ingress.Named(app.Name)
	class := render.IngressClass(app, snap, routeFacts)
	secret := v1alpha1.CertificateSecretName(app.Name)
	if existing, _ := snap.Owned(ref).(*networkingv1.Ingress); existing == nil || !route.HasAddress(existing) {
		return "", status.Waiting("", v1alpha1.ReasonRouteNotAccepted,
			"%s has no address yet: check that IngressClass %s exists, and that its controller runs and publishes an address", ref, class)
	}
	message := fmt.Sprintf("%s of class %s has an address for %s", ref, class, strings.Join(app.Spec.Route.Hostnames, ", "))
	switch issuer := render.CertificateIssuer(app, snap.Site); {
	case routeFacts.HasCertificate:
		return fmt.Sprintf("%s, and its certificate is in Secret %s", message, secret), nil
	case issuer != "":
		return "", status.Waiting("", v1alpha1.ReasonCertificateMissing, "%s waits for Secret %s from ClusterIssuer %s: if that lasts, "+
			"check that cert-manager is installed, and see kubectl -n %s describe certificate %[2]s", ref, secret, issuer, app.Namespace)
	}
	return message + ", and no certificate of its own", nil
}
