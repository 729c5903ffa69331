package route

import (
	"context"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

// ByHostname is the index that finds Applications and routes by a hostname. The cache has all HTTPRoutes, and the Ingresses
// of Applications.
const ByHostname = "steward.hostname"

// HostnamesOf returns the keys of an Application or a route in the index [ByHostname].
func HostnamesOf(o client.Object) []string {
	if app, isApplication := o.(*v1alpha1.Application); isApplication && app.Spec.Route != nil {
		return app.Spec.Route.Hostnames
	}
	return route.Hostnames(o)
}

// WatchHostnames has an Application reconciled when a rival of a kind takes or leaves one of its hostnames.
func WatchHostnames(
	ctx context.Context, reader *live.Reader, mgr ctrl.Manager, c controller.Controller, kind *kinds.Kind,
) error {
	o := live.NewObject(kind)
	if err := mgr.GetFieldIndexer().IndexField(ctx, o, ByHostname, HostnamesOf); err != nil {
		return err
	}
	rivals := func(ctx context.Context, changed client.Object) []reconcile.Request {
		return sharingHostnames(ctx, reader, changed)
	}
	return c.Watch(source.Kind(mgr.GetCache(), o, handler.EnqueueRequestsFromMapFunc(rivals)))
}

// sharingHostnames returns the Applications whose routes have a hostname of a route.
func sharingHostnames(ctx context.Context, reader *live.Reader, changed client.Object) (requests []reconcile.Request) {
	for _, hostname := range route.Hostnames(changed) {
		others, err := routesOf(ctx, reader, hostname)
		if err != nil {
			logf.FromContext(ctx).Error(err, "find the Applications that a route concerns")
		}
		for _, other := range others {
			requests = append(requests, reader.RequestsForOwner(ctx, other)...)
		}
	}
	return requests
}

// routesOf returns the routes of the watched kinds that have a hostname. They belong to the cache.
func routesOf(
	ctx context.Context, reader *live.Reader, hostname string, options ...client.ListOption,
) (routes []client.Object, err error) {
	options = append(options, client.MatchingFields{ByHostname: hostname}, client.UnsafeDisableDeepCopy)
	for _, kind := range kinds.Routes {
		if !reader.Watches.Has(kind) {
			continue
		}
		list := live.NewList(kind)
		err = reader.Cached.List(ctx, list, options...)
		if err != nil {
			return nil, fmt.Errorf("list the routes of %s: %w", hostname, err)
		}
		items, _ := meta.ExtractList(list) // it is a list
		for _, item := range items {
			routes = append(routes, item.(client.Object))
		}
	}
	return routes, nil
}

// OwnerOfCertificate returns the Application whose Ingress takes its certificate from a Secret.
func OwnerOfCertificate(_ context.Context, secret client.Object) []reconcile.Request {
	if app, found := strings.CutSuffix(secret.GetName(), v1alpha1.CertificateSecretName("")); found {
		return live.RequestsFor(secret.GetNamespace(), app)
	}
	return nil
}
