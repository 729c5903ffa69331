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
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
)

// +kubebuilder:rbac:groups=networking.k8s.io,resources=ingresses,verbs=get;list;watch;create;patch;delete

// readRoute reads the routes of both kinds from the cache. They decide which kind is wanted, and only that one is read live
// if it is missing.
func (r *Reconciler) readRoute(ctx context.Context, s *state) error {
	if s.app.Spec.Route == nil {
		return nil
	}
	for _, kind := range render.RouteKinds {
		if r.watches.has(kind) {
			if err := r.loadRoute(ctx, s, kind, r.Client); err != nil {
				return err
			}
		}
	}
	kind := routeKind(s)
	if watched, err := r.watches.ensure(ctx, kind); !watched {
		return err
	}
	if s.objects[kind.Named(s.app.Name)] == nil {
		if err := r.loadRoute(ctx, s, kind, r.Live); err != nil {
			return err
		}
	}
	if kind != render.Ingress {
		return nil
	}
	err := r.Unlabeled.Get(ctx, s.key(v1alpha1.CertificateSecretName(s.app.Name)), metadataOf(render.Secret))
	if client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("read the Secret of the certificate: %w", err)
	}
	s.inputs.Route.HasCertificate = err == nil
	return nil
}

// loadRoute adds the route of a kind to the state, and to the inputs if it is ours.
func (r *Reconciler) loadRoute(ctx context.Context, s *state, kind *render.Kind, reader client.Reader) error {
	ref := kind.Named(s.app.Name)
	if err := r.load(ctx, s, ref, reader); err != nil || s.own(ref) == nil {
		return err
	}
	facts := &s.inputs.Route
	if kind == render.Ingress {
		facts.Ingress = s.own(ref).(*networkingv1.Ingress)
	} else {
		facts.HasHTTPRoute = true
	}
	if created := s.own(ref).GetCreationTimestamp(); created.After(facts.Created) {
		facts.Created = created.Time
	}
	return nil
}

// routeKind returns the kind that the route should have.
func routeKind(s *state) *render.Kind {
	if render.IngressClass(s.app, s.inputs) != "" {
		return render.Ingress
	}
	return render.HTTPRoute
}

// ownerOfCertificate returns the Application whose Ingress takes its certificate from a Secret.
func ownerOfCertificate(_ context.Context, secret client.Object) []reconcile.Request {
	if app, found := strings.CutSuffix(secret.GetName(), v1alpha1.CertificateSecretName("")); found {
		return requestsFor(secret.GetNamespace(), app)
	}
	return nil
}

func (o *observer) route(ctx context.Context) (string, error) {
	if o.app.Spec.Route == nil {
		return "", nil
	}
	kind := routeKind(o.state)
	observe := o.httpRoute
	if kind == render.Ingress {
		observe = o.ingress
	}
	message, problem := observe()
	if problem != nil {
		problem.Message += o.formerRoute(kind)
		return "", problem
	}
	message += o.formerRoute(kind)
	warning, err := o.hostnameWarning(ctx, o.own(kind.Named(o.app.Name)))
	if warning == "" {
		return message, err
	}
	reported := meta.FindStatusCondition(o.app.Status.Conditions, v1alpha1.ConditionRouteReady)
	if reported == nil || !strings.Contains(reported.Message, warning) {
		o.news = append(o.news, warning)
	}
	return status.Shorten(message) + status.WarningSeparator + warning, nil // many hostnames would leave no room for it
}

// formerRoute returns the end of a message about a route of a kind while one of the other kind is kept, or "".
func (o *observer) formerRoute(wanted *render.Kind) string {
	for _, kind := range render.RouteKinds {
		if ref := kind.Named(o.app.Name); kind != wanted && o.inputs.Existing.Has(ref) && render.KeepsFormerRoute(o.app, o.inputs) {
			return fmt.Sprintf("; %s stays as it was until its successor has been ready for a moment", ref)
		}
	}
	return ""
}

func (o *observer) httpRoute() (string, *status.Error) {
	gateway := render.Gateway(o.app, o.inputs.Site)
	live, _ := o.own(render.HTTPRoute.Named(o.app.Name)).(*unstructured.Unstructured)
	if problem := route.NotAccepted(cmp.Or(live, &unstructured.Unstructured{})); problem != "" {
		return "", status.Waiting("", v1alpha1.ReasonRouteNotAccepted, "Gateway %s: %s", gateway, problem)
	}
	return fmt.Sprintf("Gateway %s routes %s", gateway, strings.Join(o.app.Spec.Route.Hostnames, ", ")), nil
}

func (o *observer) ingress() (string, *status.Error) {
	ref := render.Ingress.Named(o.app.Name)
	class := render.IngressClass(o.app, o.inputs)
	secret := v1alpha1.CertificateSecretName(o.app.Name)
	if live, _ := o.own(ref).(*networkingv1.Ingress); live == nil || !route.HasAddress(live) {
		return "", status.Waiting("", v1alpha1.ReasonRouteNotAccepted,
			"%s has no address yet: check that IngressClass %s exists, and that its controller runs and publishes an address", ref, class)
	}
	message := fmt.Sprintf("%s of class %s has an address for %s", ref, class, strings.Join(o.app.Spec.Route.Hostnames, ", "))
	switch issuer := render.CertificateIssuer(o.app, o.inputs.Site); {
	case o.inputs.Route.HasCertificate:
		return fmt.Sprintf("%s, and its certificate is in Secret %s", message, secret), nil
	case issuer != "":
		return "", status.Waiting("", v1alpha1.ReasonCertificateMissing, "%s waits for Secret %s from ClusterIssuer %s: if that lasts, "+
			"check that cert-manager is installed, and see kubectl -n %s describe certificate %[2]s", ref, secret, issuer, o.app.Namespace)
	}
	return message + ", and no certificate of its own", nil
}
