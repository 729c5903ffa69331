package application

import (
	"context"
	"errors"
	"slices"
	"time"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilcache "k8s.io/apimachinery/pkg/util/cache"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	ctrlcache "sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/fairqueue"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/optional"
	"git.ryuvia.com/niklas/terdut-operator/controllers/logging"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/cache"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/drill"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/isolation"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/monitoring"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// SetupWithManager registers the controller and its watches with the manager. The unlabeled argument is the cache that
// r.Unlabeled reads from.
func (r *Reconciler) SetupWithManager(ctx context.Context, mgr ctrl.Manager, unlabeled ctrlcache.Cache) error {
	app := &v1alpha1.Application{}
	changes := func(o client.Object, requests handler.MapFunc) source.Source {
		return source.Kind(unlabeled, o, handler.EnqueueRequestsFromMapFunc(requests), predicate.ResourceVersionChangedPredicate{})
	}
	b := fairqueue.For(mgr, app, controller.Options{}).
		Watches(app, handler.EnqueueRequestsFromMapFunc(r.applicationsSharingData), builder.WithPredicates(sharedChanges)).
		WatchesRawSource(changes(live.MetadataOf(kinds.Secret), r.applicationsUsing(kinds.Secret))).
		WatchesRawSource(changes(live.MetadataOf(kinds.Secret), route.OwnerOfCertificate)).
		WatchesRawSource(process.ConfigMapChanges(unlabeled, r.applicationsUsing(kinds.ConfigMap))).
		WatchesRawSource(changes(&corev1.ServiceAccount{}, r.applicationsInNamespace))
	if r.ClusterWide {
		inside := func(ctx context.Context, o client.Object) []reconcile.Request {
			return r.listRequests(ctx, o.GetName())
		}
		b.WatchesMetadata(&corev1.Namespace{}, handler.EnqueueRequestsFromMapFunc(inside),
			builder.WithPredicates(predicate.LabelChangedPredicate{}))
	}
	c, err := b.Build(logging.Reconciles(r))
	if err != nil {
		return err
	}
	r.outdated = newOutdatedKinds()
	r.fitting = fittingSpecs{utilcache.NewExpiring()}

	start := func(ctx context.Context, kind *kinds.Kind) error { return r.watch(ctx, mgr, c, unlabeled, kind) }
	r.reader = &live.Reader{
		Cached:      r.Client,
		API:         r.Live,
		Unlabeled:   r.Unlabeled,
		ClusterWide: r.ClusterWide,
		Site:        r.Site,
		Now:         r.Status.Now,
		Sources:     live.NewSourceCache(r.Unlabeled, r.Client, r.Live, max(3*r.Status.Resync, time.Hour)),
		Watches:     optional.NewWatches(mgr.GetRESTMapper(), start),
	}
	err = errors.Join(
		mgr.GetFieldIndexer().IndexField(ctx, app, live.BySource, live.SourcesOf),
		mgr.GetFieldIndexer().IndexField(ctx, app, route.ByHostname, route.HostnamesOf),
		mgr.GetFieldIndexer().IndexField(ctx, &autoscalingv2.HorizontalPodAutoscaler{}, live.ByTarget, live.TargetOf),
		isolation.WatchClients(ctx, r.reader, mgr, c),
	)
	for _, kind := range append([]*kinds.Kind{kinds.Revision}, kinds.Children...) {
		// Ignore the error if the kind needs a permission that the RBAC role of an earlier operator version lacks. The
		// first reconcile tries to start that watch again.
		if _, watchErr := r.reader.Watches.Ensure(ctx, kind); !kind.NeedsNewPermission {
			err = errors.Join(err, watchErr)
		}
	}
	return err
}

// Reader returns the reader that shares the controller's caches and watches. It is nil before SetupWithManager.
func (r *Reconciler) Reader() *live.Reader { return r.reader }

// watch starts the watches and indexes that the controller needs for one kind of object.
func (r *Reconciler) watch(
	ctx context.Context, mgr ctrl.Manager, c controller.Controller, unlabeled ctrlcache.Cache, kind *kinds.Kind,
) error {
	// Check the permission first. An informer that may not list its kind never syncs, which would block all reconciles.
	if kind.NeedsNewPermission {
		if err := r.mayList(ctx, kind); err != nil {
			return err
		}
	}
	watchCached := func(requests handler.MapFunc, filters ...predicate.Predicate) error {
		return c.Watch(source.Kind(mgr.GetCache(), live.NewObject(kind), handler.EnqueueRequestsFromMapFunc(requests), filters...))
	}
	// A RedisFailover has no status, so watch its pods to notice changes in its health.
	if kind == kinds.RedisFailover {
		members := source.Kind[client.Object](unlabeled, &corev1.Pod{}, handler.EnqueueRequestsFromMapFunc(cache.OwnerOfPod))
		if err := c.Watch(members); err != nil {
			return err
		}
	}
	if slices.Contains(kinds.Routes, kind) {
		if err := route.WatchHostnames(ctx, r.reader, mgr, c, kind); err != nil {
			return err
		}
	}
	o := live.NewObject(kind)
	for _, requests := range r.indirectUsers(kind) {
		if err := watchCached(requests); err != nil {
			return err
		}
	}
	switch {
	// Backups are not watched, because there are many of them and each is of interest only for a short time.
	case kind == kinds.Backup:
		return nil
	case kind == kinds.ObjectStore:
		return watchCached(r.applicationsInNamespace, predicate.GenerationChangedPredicate{})
	case kind == kinds.LimitRange:
		return c.Watch(source.Kind(unlabeled, o, handler.EnqueueRequestsFromMapFunc(r.applicationsInNamespace)))
	case kind == kinds.Revision:
		if err := mgr.GetFieldIndexer().IndexField(ctx, o, live.ByApplication, live.ApplicationOf); err != nil {
			return err
		}
		return watchCached(r.reader.RequestsForOwner)
	case kind.HoldsData:
		return c.Watch(source.Kind(mgr.GetCache(), o, apply.EnqueueOwner("Application", false)))
	}
	if err := mgr.GetFieldIndexer().IndexField(ctx, o, live.ByController, live.ControllerOf); err != nil {
		return err
	}
	return watchCached(r.reader.RequestsForOwner, predicate.Funcs{UpdateFunc: ignoreHPAStatus})
}

// indirectUsers returns the functions that map an object to the Applications that depend on it without owning it: through
// a drill, an import or a retained database.
func (r *Reconciler) indirectUsers(kind *kinds.Kind) []handler.MapFunc {
	switch kind {
	case kinds.Cluster:
		return []handler.MapFunc{drill.Owner, r.applicationsUsing(kind)}
	case kinds.Job:
		return []handler.MapFunc{drill.Owner}
	case kinds.PodMonitor, kinds.PrometheusRule:
		return []handler.MapFunc{monitoring.OwnerOfRetained}
	}
	return nil
}

// ignoreHPAStatus returns false for an update that changes only the status of an autoscaler, which happens every few
// seconds. The exception is a status in which the autoscaler loses or regains its metrics.
func ignoreHPAStatus(e event.UpdateEvent) bool {
	before, ok := e.ObjectOld.(*autoscalingv2.HorizontalPodAutoscaler)
	if !ok {
		return true
	}
	after := e.ObjectNew.(*autoscalingv2.HorizontalPodAutoscaler)
	if (live.ScalingFault(before) == nil) != (live.ScalingFault(after) == nil) {
		return true
	}
	return equality.Semantic.DeepEqual(before.Status, after.Status) || !equality.Semantic.DeepEqual(before.Spec, after.Spec)
}

// applicationsSharingData maps an Application to the Applications that it shares a data service with. These are the
// Applications whose database, cache or queue it uses, and the Applications that use one of its own.
func (r *Reconciler) applicationsSharingData(ctx context.Context, o client.Object) (requests []reconcile.Request) {
	app := o.(*v1alpha1.Application)
	for _, ref := range spec.Sources(app) {
		if provider := spec.Provider(ref.Name); provider != "" {
			requests = append(requests, live.RequestsFor(app.Namespace, provider)...)
		}
	}
	for _, service := range spec.DataServices(app) {
		requests = append(requests, r.listRequests(ctx, app.Namespace, live.UsingSource(kinds.Secret.Named(service.ManagedSecret)))...)
	}
	return requests
}

// applicationsUsing returns a function that maps a Secret, ConfigMap or Cluster to the Applications that refer to it.
func (r *Reconciler) applicationsUsing(kind *kinds.Kind) handler.MapFunc {
	return func(ctx context.Context, o client.Object) []reconcile.Request {
		if kind == kinds.Secret && o.GetName() == r.Site.VolumeBackupSecret {
			return r.applicationsInNamespace(ctx, o)
		}
		return r.listRequests(ctx, o.GetNamespace(), live.UsingSource(kind.Named(o.GetName())))
	}
}

// applicationsInNamespace returns all Applications in the namespace of an object.
func (r *Reconciler) applicationsInNamespace(ctx context.Context, o client.Object) []reconcile.Request {
	return r.listRequests(ctx, o.GetNamespace())
}

func (r *Reconciler) listRequests(ctx context.Context, namespace string, options ...client.ListOption) (requests []reconcile.Request) {
	apps := &v1alpha1.ApplicationList{}
	if err := r.Client.List(ctx, apps, append(options, client.InNamespace(namespace), client.UnsafeDisableDeepCopy)...); err != nil {
		logf.FromContext(ctx).Error(err, "list the Applications that are affected by a change")
	}
	for i := range apps.Items {
		requests = append(requests, live.RequestsFor(namespace, apps.Items[i].Name)...)
	}
	return requests
}

// sharedChanges selects the updates of an Application that affect the Applications that it shares a data service with:
// a change of the spec, or a change in the readiness of one of its data services.
var sharedChanges = predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
	before := e.ObjectOld.(*v1alpha1.Application)
	after := e.ObjectNew.(*v1alpha1.Application)
	return before.Generation != after.Generation || slices.ContainsFunc(spec.DataServices(after), func(s spec.DataService) bool {
		return s.Managed && spec.IsObservedReady(before, s.Condition) != spec.IsObservedReady(after, s.Condition)
	})
}}

// listTimeout limits the time that mayList spends on its requests, because no other watch can start in the meantime.
const listTimeout = 30 * time.Second

// mayList checks whether the operator can list a kind in all watched namespaces. It requests one object from each
// namespace, or from the whole cluster, and returns the first error.
func (r *Reconciler) mayList(ctx context.Context, kind *kinds.Kind) error {
	attempt, cancel := context.WithTimeout(ctx, listTimeout)
	defer cancel()
	namespaces := r.Namespaces
	if r.ClusterWide {
		namespaces = []string{metav1.NamespaceAll}
	}
	for _, namespace := range namespaces {
		list := live.NewList(kind)
		if err := r.Live.List(attempt, list, client.InNamespace(namespace), client.Limit(1)); err != nil {
			return err
		}
	}
	return nil
}
