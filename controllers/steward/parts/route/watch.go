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

// ByHostname is the name of the cache index that finds Applications and routes by hostname. The cache contains all
// HTTPRoutes, but only those Ingresses that belong to Applications.
const ByHostname = "steward.hostname"

// HostnamesOf returns the hostnames of an Application or a route, which are its keys in the [ByHostname] index.
func HostnamesOf(o client.Object) []string {
	if app, isApplication := o.(*v1alpha1.Application); isApplication && app.Spec.Route != nil {
		return app.Spec.Route.Hostnames
	}
	return route.Hostnames(o)
}

// WatchHostnames indexes the routes of the given kind by hostname and watches them. An Application is then reconciled
// whenever another route starts or stops using one of its hostnames.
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

// sharingHostnames returns a reconcile request for each Application whose route shares a hostname with the changed
// route.
func sharingHostnames(ctx context.Context, reader *live.Reader, changed client.Object) (requests []reconcile.Request) {
	for _, hostname := range route.Hostnames(changed) {
		others, err := routesOf(ctx, reader, hostname)
		if err != nil {
			logf.FromContext(ctx).Error(err, "list the Applications that share a hostname with a changed route")
		}
		for _, other := range others {
			requests = append(requests, reader.RequestsForOwner(ctx, other)...)
		}
	}
	return requests
}

// routesOf returns the HTTPRoutes and Ingresses that use the given hostname, skipping kinds that are not watched. The
// returned objects are shared with the cache and must not be modified.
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
			return nil, fmt.Errorf("list the routes that use hostname %s: %w", hostname, err)
		}
		// ExtractList fails only for objects that are not lists.
		items, _ := meta.ExtractList(list)
		for _, item := range items {
			routes = append(routes, item.(client.Object))
		}
	}
	return routes, nil
}

// OwnerOfCertificate maps the TLS Secret of an Ingress to a reconcile request for its Application. It returns nil for
// other Secrets.
func OwnerOfCertificate(_ context.Context, secret client.Object) []reconcile.Request {
	if app, found := strings.CutSuffix(secret.GetName(), v1alpha1.CertificateSecretName("")); found {
		return live.RequestsFor(secret.GetNamespace(), app)
	}
	return nil
}
