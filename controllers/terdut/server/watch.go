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
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
)

// bySecret finds TerdutServers by the name of a Secret that their spec names.
const bySecret = "secret"

// SetupWithManager adds the controller to the manager. secrets is a cache with the metadata
// of all Secrets: those that specs name do not have our label. Kinds of other operators are
// watched from the start, or from their first use after they are installed.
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
	return r.watches.EnsureAll(ctx, route.Kind, cnpg.GroupVersionKind, zalando.GroupVersionKind)
}

// optionalKindsOf returns the kinds of other projects that a server uses.
func optionalKindsOf(server *v1alpha1.TerdutServer) (used []schema.GroupVersionKind) {
	if server.Spec.Networking.GatewayListener != "" {
		used = append(used, route.Kind)
	}
	if kind, ref := clusterOf(&server.Spec.Database); ref != nil {
		used = append(used, kind.GroupVersionKind)
	}
	return used
}

// teamsDelay collects the changes of many teams in one reconcile of their server.
const teamsDelay = time.Second

// enqueueServerOfTeam enqueues the server of a team: it counts its teams, waits for them to go, and
// may give their namespaces a copy of its key.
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
	// The Secret of a database cluster stands in no spec, and that of our own key has the
	// name of its server.
	for _, server := range r.servers(ctx, client.InNamespace(secret.Namespace)) {
		if secret.Name == v1alpha1.CredentialsSecretName(server.Name) || strings.HasSuffix(secret.Name, clusterSecrets) {
			requests = append(requests, server)
		}
	}
	return requests
}

func (r *Reconciler) serversOfCluster(ctx context.Context, cluster client.Object) []reconcile.Request {
	return r.servers(ctx, client.InNamespace(cluster.GetNamespace()))
}

// servers returns a request for each cached TerdutServer that the options select. If that fails, the resync makes up for it.
func (r *Reconciler) servers(ctx context.Context, options ...client.ListOption) (requests []reconcile.Request) {
	list := &v1alpha1.TerdutServerList{}
	if err := r.Client.List(ctx, list, options...); err != nil {
		logf.FromContext(ctx).Error(err, "find the TerdutServers that a change concerns")
	}
	for i := range list.Items {
		requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(&list.Items[i])})
	}
	return requests
}
