package application

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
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
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Indexes of the cache. They keep the cost of a reconcile independent of the size of the namespace.
const (
	// bySource finds the Applications that refer to a Secret or ConfigMap.
	bySource = "steward.source"
	// byTarget finds the autoscalers of a Deployment.
	byTarget = "steward.target"
	// byController finds children by the UID of their Application.
	byController = "steward.controller"
	// byApplication finds revisions by the name of their Application.
	byApplication = "steward.application"
)

func readersOf(ref kinds.Ref) client.ListOption {
	return client.MatchingFields{bySource: ref.String()}
}

func sourcesOf(o client.Object) (refs []string) {
	for _, ref := range spec.Sources(o.(*v1alpha1.Application)) {
		refs = append(refs, ref.String())
	}
	return refs
}

func targetOf(o client.Object) []string {
	if target := o.(*autoscalingv2.HorizontalPodAutoscaler).Spec.ScaleTargetRef; target.Kind == kinds.Deployment.Kind {
		return []string{target.Name}
	}
	return nil
}

func controllerOf(o client.Object) []string {
	if owner := metav1.GetControllerOfNoCopy(o); owner != nil && owner.Kind == "Application" {
		return []string{string(owner.UID)}
	}
	return nil
}

func applicationOf(o client.Object) []string {
	return []string{o.GetLabels()[v1alpha1.LabelApplication]}
}

// newObject returns an empty object in the form in which a kind is cached.
func newObject(kind *kinds.Kind) client.Object {
	switch kind.Form {
	case kinds.Typed:
		return newTyped(kind.GroupVersionKind).(client.Object)
	case kinds.Metadata:
		return metadataOf(kind)
	}
	object := &unstructured.Unstructured{}
	object.SetGroupVersionKind(kind.GroupVersionKind)
	return object
}

// newList returns an empty list in the form in which a kind is cached.
func newList(kind *kinds.Kind) client.ObjectList {
	listKind := kind.GroupVersion().WithKind(kind.Kind + "List")
	var list client.ObjectList
	switch kind.Form {
	case kinds.Typed:
		return newTyped(listKind).(client.ObjectList)
	case kinds.Unstructured:
		list = &unstructured.UnstructuredList{}
	case kinds.Metadata:
		list = &metav1.PartialObjectMetadataList{}
	}
	list.GetObjectKind().SetGroupVersionKind(listKind)
	return list
}

// newTyped returns an empty object of a kind of Kubernetes.
func newTyped(kind schema.GroupVersionKind) runtime.Object {
	object, err := clientgoscheme.Scheme.New(kind)
	utilruntime.Must(err)
	return object
}

func metadataOf(kind *kinds.Kind) *metav1.PartialObjectMetadata {
	o := &metav1.PartialObjectMetadata{}
	o.SetGroupVersionKind(kind.GroupVersionKind)
	return o
}

// SetupWithManager adds the controller to the manager. unlabeled is the cache behind r.Unlabeled.
func (r *Reconciler) SetupWithManager(ctx context.Context, mgr ctrl.Manager, unlabeled ctrlcache.Cache) error {
	app, autoscaler := &v1alpha1.Application{}, &autoscalingv2.HorizontalPodAutoscaler{}
	changes := func(o client.Object, requests handler.MapFunc) source.Source {
		return source.Kind(unlabeled, o, handler.EnqueueRequestsFromMapFunc(requests), predicate.ResourceVersionChangedPredicate{})
	}
	b := ctrl.NewControllerManagedBy(mgr).WithOptions(fairqueue.Options()).For(app).
		Watches(app, handler.EnqueueRequestsFromMapFunc(r.sharing), builder.WithPredicates(sharedChanges)).
		WatchesRawSource(changes(metadataOf(kinds.Secret), r.reading(kinds.Secret))).
		WatchesRawSource(changes(metadataOf(kinds.Secret), ownerOfCertificate)).
		WatchesRawSource(changes(metadataOf(kinds.ConfigMap), r.reading(kinds.ConfigMap))).
		WatchesRawSource(changes(&corev1.ServiceAccount{}, r.applicationsInNamespace))
	if r.ClusterWide {
		inside := func(ctx context.Context, o client.Object) []reconcile.Request { return r.find(ctx, o.GetName()) }
		b.WatchesMetadata(&corev1.Namespace{}, handler.EnqueueRequestsFromMapFunc(inside), builder.WithPredicates(predicate.LabelChangedPredicate{}))
	}
	c, err := b.Build(r)
	if err != nil {
		return err
	}
	r.outdated = newOutdatedKinds()

	start := func(ctx context.Context, kind *kinds.Kind) error { return r.watch(ctx, mgr, c, unlabeled, kind) }
	reader := &Reader{
		Cached: r.Client, API: r.Live, Unlabeled: r.Unlabeled, ClusterWide: r.ClusterWide, Site: r.Site, Now: r.Status.Now,
		sources: newSourceCache(r.Unlabeled, r.Client, r.Live, max(3*r.Status.Resync, time.Hour)),
		watches: newWatches(mgr.GetRESTMapper(), r.mayList, start),
	}
	r.reader = reader
	err = errors.Join(mgr.GetFieldIndexer().IndexField(ctx, app, bySource, sourcesOf), mgr.GetFieldIndexer().IndexField(ctx, autoscaler, byTarget, targetOf))
	err = errors.Join(err, watchClients(ctx, reader, mgr, c))
	for _, kind := range append([]*kinds.Kind{kinds.Revision}, kinds.Children...) {
		if _, watchErr := reader.watches.ensure(ctx, kind); !kind.NewRight { // else the first reconcile asks for the right again
			err = errors.Join(err, watchErr)
		}
	}
	return err
}

// watch starts to watch and to index a kind.
func (r *Reconciler) watch(ctx context.Context, mgr ctrl.Manager, c controller.Controller, unlabeled ctrlcache.Cache, kind *kinds.Kind) error {
	reader := r.reader
	if kind == kinds.RedisFailover { // it has no status, so its pods are watched too
		members := source.Kind[client.Object](unlabeled, &corev1.Pod{}, handler.EnqueueRequestsFromMapFunc(ownerOfCache))
		if err := c.Watch(members); err != nil {
			return err
		}
	}
	if slices.Contains(kinds.Routes, kind) {
		if err := watchHostnames(ctx, reader, mgr, c, kind); err != nil {
			return err
		}
	}
	o := newObject(kind)
	if kind == kinds.Cluster || kind == kinds.Job {
		if err := c.Watch(source.Kind(mgr.GetCache(), o, handler.EnqueueRequestsFromMapFunc(ownerOfDrill))); err != nil {
			return err
		}
	}
	switch {
	case kind == kinds.Backup: // there are many, and we need one for a short time
		return nil
	case kind == kinds.ObjectStore:
		return c.Watch(source.Kind(mgr.GetCache(), o, handler.EnqueueRequestsFromMapFunc(r.applicationsInNamespace), predicate.GenerationChangedPredicate{}))
	case kind == kinds.Revision:
		if err := mgr.GetFieldIndexer().IndexField(ctx, o, byApplication, applicationOf); err != nil {
			return err
		}
		return c.Watch(source.Kind(mgr.GetCache(), o, handler.EnqueueRequestsFromMapFunc(r.reader.requestsForOwner)))
	case kind.HoldsData:
		return c.Watch(source.Kind(mgr.GetCache(), o, apply.EnqueueOwner("Application", false)))
	}
	if err := mgr.GetFieldIndexer().IndexField(ctx, o, byController, controllerOf); err != nil {
		return err
	}
	return c.Watch(source.Kind(mgr.GetCache(), o, handler.EnqueueRequestsFromMapFunc(r.reader.requestsForOwner), predicate.Funcs{UpdateFunc: ignoreHPAStatus}))
}

// ignoreHPAStatus reports whether an update is more than a new status of an autoscaler, which has one every few seconds.
func ignoreHPAStatus(e event.UpdateEvent) bool {
	before, ok := e.ObjectOld.(*autoscalingv2.HorizontalPodAutoscaler)
	if !ok {
		return true
	}
	after := e.ObjectNew.(*autoscalingv2.HorizontalPodAutoscaler)
	return equality.Semantic.DeepEqual(before.Status, after.Status) || !equality.Semantic.DeepEqual(before.Spec, after.Spec)
}

// requestsForOwner returns the Application that controls an object, or whose Deployment it scales.
func (reader *Reader) requestsForOwner(ctx context.Context, o client.Object) []reconcile.Request {
	if controllerOf(o) != nil {
		return requestsFor(o.GetNamespace(), metav1.GetControllerOfNoCopy(o).Name)
	}
	if _, ok := o.(*autoscalingv2.HorizontalPodAutoscaler); !ok || targetOf(o) == nil {
		return nil
	}
	target := &appsv1.Deployment{}
	if reader.Cached.Get(ctx, client.ObjectKey{Namespace: o.GetNamespace(), Name: targetOf(o)[0]}, target, client.UnsafeDisableDeepCopy) != nil {
		return requestsFor(o.GetNamespace(), targetOf(o)...) // it may be about to be created
	}
	return reader.requestsForOwner(ctx, target)
}

// ownerOfCache returns the Application whose highly available cache a pod belongs to.
func ownerOfCache(_ context.Context, pod client.Object) []reconcile.Request {
	if app, found := strings.CutSuffix(pod.GetLabels()[spec.LabelFailover], v1alpha1.CacheName("")); found {
		return requestsFor(pod.GetNamespace(), app)
	}
	return nil
}

// sharing returns the Applications whose data services an Application uses, and those that use its own.
func (r *Reconciler) sharing(ctx context.Context, o client.Object) (requests []reconcile.Request) {
	app := o.(*v1alpha1.Application)
	for _, ref := range spec.Sources(app) {
		if provider := spec.Provider(ref.Name); provider != "" {
			requests = append(requests, requestsFor(app.Namespace, provider)...)
		}
	}
	for _, service := range spec.DataServices(app) {
		requests = append(requests, r.find(ctx, app.Namespace, readersOf(kinds.Secret.Named(service.ManagedSecret)))...)
	}
	return requests
}

// reading maps a Secret or ConfigMap to the Applications that refer to it.
func (r *Reconciler) reading(kind *kinds.Kind) handler.MapFunc {
	return func(ctx context.Context, o client.Object) []reconcile.Request {
		if kind == kinds.Secret && o.GetName() == r.Site.VolumeBackupSecret {
			return r.applicationsInNamespace(ctx, o)
		}
		return r.find(ctx, o.GetNamespace(), readersOf(kind.Named(o.GetName())))
	}
}

// applicationsInNamespace returns all Applications in the namespace of an object.
func (r *Reconciler) applicationsInNamespace(ctx context.Context, o client.Object) []reconcile.Request {
	return r.find(ctx, o.GetNamespace())
}

func (r *Reconciler) find(ctx context.Context, namespace string, options ...client.ListOption) (requests []reconcile.Request) {
	apps := &v1alpha1.ApplicationList{}
	if err := r.Client.List(ctx, apps, append(options, client.InNamespace(namespace), client.UnsafeDisableDeepCopy)...); err != nil {
		logf.FromContext(ctx).Error(err, "find the Applications that a change concerns")
	}
	for i := range apps.Items {
		requests = append(requests, requestsFor(namespace, apps.Items[i].Name)...)
	}
	return requests
}

func requestsFor(namespace string, names ...string) (requests []reconcile.Request) {
	for _, name := range names {
		requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKey{Namespace: namespace, Name: name}})
	}
	return requests
}
