package server

import (
	"context"
	"fmt"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/fairqueue"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/optional"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/logging"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/lifecycle"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/postgres"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
)

// bySecret is the name of the field index that finds TerdutServers by the names of the Secrets that they depend on.
const bySecret = "secret"

// SetupWithManager registers the controller with the manager. secrets is a metadata-only cache of all Secrets. It is
// needed because the Secrets that a spec refers to lack the operator's label, so they are not in the manager's cache.
//
// HTTPRoutes and PostgreSQL clusters are watched from startup if their CRDs are installed. Otherwise the watch starts
// when a TerdutServer first uses the kind after its CRD has been installed.
func (r *Reconciler) SetupWithManager(ctx context.Context, mgr ctrl.Manager, secrets cache.Cache) error {
	err := mgr.GetFieldIndexer().IndexField(ctx, &v1alpha1.TerdutServer{}, bySecret, func(o client.Object) []string {
		server, ok := o.(*v1alpha1.TerdutServer)
		if !ok {
			return nil
		}
		return secretsOf(server)
	})
	if err != nil {
		return fmt.Errorf("index TerdutServers by Secret: %w", err)
	}
	named := &metav1.PartialObjectMetadata{}
	named.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Secret"))
	b := fairqueue.For(mgr, &v1alpha1.TerdutServer{}, controller.Options{}, predicate.NewPredicateFuncs(r.noteOrphaning)).
		Owns(&appsv1.Deployment{}).
		Owns(&corev1.Service{}).
		Watches(&v1alpha1.TerdutTeam{}, r.enqueueServerOfTeam(), lifecycle.OnTeamChange()).
		WatchesRawSource(source.Channel(r.Servers.Outages(), &handler.EnqueueRequestForObject{})).
		WatchesRawSource(source.Kind(secrets, named, handler.TypedEnqueueRequestsFromMapFunc(r.serversOfSecret),
			predicate.TypedResourceVersionChangedPredicate[*metav1.PartialObjectMetadata]{}))
	c, err := b.Build(logging.Reconciles(r))
	if err != nil {
		return err
	}
	r.watches = optional.NewWatches(mgr.GetRESTMapper(), func(_ context.Context, kind schema.GroupVersionKind) error {
		o := &unstructured.Unstructured{}
		o.SetGroupVersionKind(kind)
		servers := handler.EnqueueRequestsFromMapFunc(r.serversOfCluster)
		if kind == route.Kind {
			servers = handler.EnqueueRequestForOwner(
				mgr.GetScheme(), mgr.GetRESTMapper(), &v1alpha1.TerdutServer{}, handler.OnlyControllerOwner())
		}
		return c.Watch(source.Kind[client.Object](mgr.GetCache(), o, servers))
	})
	return r.watches.EnsureAll(ctx, route.Kind, postgres.CNPG.GroupVersionKind, postgres.Zalando.GroupVersionKind)
}

// optionalKindsOf returns the third-party kinds that a TerdutServer uses: HTTPRoute and the kind of its PostgreSQL
// cluster.
func optionalKindsOf(server *v1alpha1.TerdutServer) (used []schema.GroupVersionKind) {
	if server.Spec.Networking.GatewayListener != "" {
		used = append(used, route.Kind)
	}
	if kind, ref := postgres.ClusterOf(&server.Spec.Database); ref != nil {
		used = append(used, kind.GroupVersionKind)
	}
	return used
}

// teamsDelay delays the reconcile of a TerdutServer after one of its teams changes, so that changes to many teams are
// handled in a single reconcile.
const teamsDelay = time.Second

// enqueueServerOfTeam returns a handler that enqueues the TerdutServer of a TerdutTeam that was updated or deleted. The
// server's reconcile counts the teams, waits for them during its own deletion, and may copy the operator's key to their
// namespaces.
func (r *Reconciler) enqueueServerOfTeam() handler.EventHandler {
	type queue = workqueue.TypedRateLimitingInterface[reconcile.Request]
	add := func(team client.Object, q queue) {
		if server := record.ServerOf(team.(*v1alpha1.TerdutTeam)); r.Access.Scope.Contains(server.Namespace) {
			q.AddAfter(reconcile.Request{NamespacedName: server}, teamsDelay)
		}
	}
	return handler.Funcs{
		UpdateFunc: func(_ context.Context, e event.UpdateEvent, q queue) { add(e.ObjectNew, q) },
		DeleteFunc: func(_ context.Context, e event.DeleteEvent, q queue) { add(e.Object, q) },
	}
}

func (r *Reconciler) serversOfSecret(ctx context.Context, secret *metav1.PartialObjectMetadata) []reconcile.Request {
	requests := r.servers(ctx, client.InNamespace(secret.Namespace), client.MatchingFields{bySecret: secret.Name})
	// Two kinds of Secret do not appear in any spec, so match them by name: the credentials that Zalando generates for
	// a database cluster, and the Secret with the operator's own key.
	for _, server := range r.servers(ctx, client.InNamespace(secret.Namespace)) {
		if secret.Name == v1alpha1.CredentialsSecretName(server.Name) || strings.HasSuffix(secret.Name, postgres.ZalandoSecretSuffix) {
			requests = append(requests, server)
		}
	}
	return requests
}

// serversOfCluster maps a PostgreSQL cluster to a request for every TerdutServer in its namespace.
func (r *Reconciler) serversOfCluster(ctx context.Context, cluster client.Object) []reconcile.Request {
	return r.servers(ctx, client.InNamespace(cluster.GetNamespace()))
}

// servers returns a reconcile request for each cached TerdutServer that matches the list options. If listing fails, it
// only logs the error, because the next resync reconciles those servers anyway.
func (r *Reconciler) servers(ctx context.Context, options ...client.ListOption) (requests []reconcile.Request) {
	list := &v1alpha1.TerdutServerList{}
	if err := r.Client.List(ctx, list, options...); err != nil {
		logf.FromContext(ctx).Error(err, "list the TerdutServers that are affected by a change")
	}
	for i := range list.Items {
		requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(&list.Items[i])})
	}
	return requests
}
