package app

import (
	"context"
	"strings"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/fairqueue"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/optional"
	"git.ryuvia.com/niklas/terdut-operator/controllers/logging"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/review"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
)

// SetupWithManager registers the sandbox controller with the manager. The secrets parameter is a cache that contains
// the metadata of all Secrets.
func (r *Reconciler) SetupWithManager(ctx context.Context, mgr ctrl.Manager, secrets cache.Cache) error {
	b := fairqueue.For(mgr, &v1alpha1.App{}, controller.Options{}).
		Watches(&v1alpha1.AppClass{}, enqueueMembers(r.Client))
	owner := apply.EnqueueOwner("App", true)
	for _, o := range []client.Object{
		&corev1.Namespace{}, &corev1.ResourceQuota{}, &corev1.LimitRange{}, &corev1.ConfigMap{}, &rbacv1.RoleBinding{},
	} {
		b.Watches(o, owner)
	}
	// Map NetworkPolicies and Secrets to their App by namespace instead of by the owner annotation. Policies that the
	// App does not own also affect the sandbox's isolation, and the copy of a pull Secret does not have that
	// annotation.
	inSandbox := handler.EnqueueRequestsFromMapFunc(appOfNamespace)
	b.Watches(&networkingv1.NetworkPolicy{}, inSandbox).Watches(&corev1.Secret{}, inSandbox)
	b.WatchesRawSource(watchSecrets(r.Client, secrets, func(class *v1alpha1.AppClass) *v1alpha1.NamespacedRef {
		return class.Spec.PullSecretRef
	}))
	c, err := b.Build(logging.Reconciles(r))
	if err != nil {
		return err
	}
	r.watches = optional.NewWatches(mgr.GetRESTMapper(), func(ctx context.Context, kind schema.GroupVersionKind) error {
		if kind == priorityKind {
			return r.watchPriorities(ctx, c, mgr.GetCache())
		}
		if kind == runKind {
			run := &metav1.PartialObjectMetadata{}
			run.SetGroupVersionKind(kind)
			return c.Watch(source.Kind[client.Object](mgr.GetCache(), run, handler.EnqueueRequestsFromMapFunc(builtApp)))
		}
		o := &unstructured.Unstructured{}
		o.SetGroupVersionKind(kind)
		if kind == ciliumPolicyKind {
			return c.Watch(source.Kind[client.Object](mgr.GetCache(), o, inSandbox))
		}
		return c.Watch(source.Kind[client.Object](mgr.GetCache(), o, owner))
	})
	return r.watches.EnsureAll(ctx, runKind, sandbox.ProjectKind, ciliumPolicyKind)
}

// watchPriorities watches the PriorityClasses. Kubernetes gives every new pod the default one, so the quotas must follow
// a change of it at once. It checks the permission first, because a watch without it would block every read of the kind.
func (r *Reconciler) watchPriorities(ctx context.Context, c controller.Controller, objects cache.Cache) error {
	if err := r.Live.List(ctx, &schedulingv1.PriorityClassList{}, client.Limit(1)); err != nil {
		return err
	}
	enqueue := handler.EnqueueRequestsFromMapFunc(r.appsOfDefaultPriority)
	return c.Watch(source.Kind[client.Object](objects, &schedulingv1.PriorityClass{}, enqueue))
}

// appsOfDefaultPriority returns a reconcile request for every App if the object is a default PriorityClass.
func (r *Reconciler) appsOfDefaultPriority(ctx context.Context, o client.Object) []reconcile.Request {
	if class, ok := o.(*schedulingv1.PriorityClass); !ok || !class.GlobalDefault {
		return nil
	}
	return appsWhere(ctx, r.Client, func(*v1alpha1.App) bool { return true })
}

// appOfNamespace returns a reconcile request for the App whose sandbox contains the object. It returns nil for an
// object in any other namespace.
func appOfNamespace(_ context.Context, o client.Object) []reconcile.Request {
	if name, found := strings.CutPrefix(o.GetNamespace(), v1alpha1.NamespaceName("")); found {
		return []reconcile.Request{{NamespacedName: types.NamespacedName{Name: name}}}
	}
	return nil
}

// builtApp returns a reconcile request for the App named in a PipelineRun's `app` label. It returns nil if the label is
// not set.
func builtApp(_ context.Context, run client.Object) []reconcile.Request {
	if name := run.GetLabels()[v1alpha1.LabelApp]; name != "" {
		return []reconcile.Request{{NamespacedName: types.NamespacedName{Name: name}}}
	}
	return nil
}

// optionalKindsOf returns the kinds from Argo CD and Cilium that are applied for the Apps of an AppClass.
func optionalKindsOf(class *v1alpha1.AppClass) (used []schema.GroupVersionKind) {
	if class.Spec.ArgoCD != nil {
		used = append(used, sandbox.ProjectKind)
	}
	for _, policy := range class.Spec.Policies {
		if policy.Kind == ciliumPolicyKind.Kind {
			used = append(used, ciliumPolicyKind)
		}
	}
	return used
}

var ciliumPolicyKind = sandbox.PolicyKinds["CiliumNetworkPolicy"]

// SetupWithManager registers the cost controller with the manager.
func (r *CostReconciler) SetupWithManager(mgr ctrl.Manager) error {
	options := controller.Options{ReconciliationTimeout: 2 * CostTimeout}
	return fairqueue.For(mgr, &v1alpha1.App{}, options).Named("app_cost").
		Watches(&v1alpha1.AppClass{}, enqueueMembers(r.Client)).Complete(logging.Reconciles(r))
}

// SetupReviews registers the controller that manages promotion pull requests with the manager. The secrets parameter is
// a cache that contains the metadata of all Secrets.
func SetupReviews(mgr ctrl.Manager, secrets cache.Cache, r *review.Reconciler) error {
	options := controller.Options{MaxConcurrentReconciles: review.Workers}
	tokens := watchSecrets(r.Client, secrets, func(class *v1alpha1.AppClass) *v1alpha1.NamespacedRef {
		if class.Spec.Git == nil {
			return nil
		}
		return &class.Spec.Git.TokenSecretRef
	})
	return fairqueue.For(mgr, &v1alpha1.App{}, options).Named("app_review").
		Watches(&v1alpha1.AppClass{}, enqueueMembers(r.Client)).WatchesRawSource(tokens).Complete(logging.Reconciles(r))
}

// enqueueMembers returns an event handler that enqueues all Apps of an AppClass when the class is created, updated or
// deleted.
func enqueueMembers(c client.Reader) handler.EventHandler {
	return handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, class client.Object) []reconcile.Request {
		return membersOf(ctx, c, class.GetName())
	})
}

// membersOf returns a reconcile request for each App that refers to the named AppClass.
func membersOf(ctx context.Context, c client.Reader, class string) []reconcile.Request {
	return appsWhere(ctx, c, func(app *v1alpha1.App) bool { return app.Spec.ClassRef.Name == class })
}

func appsWhere(ctx context.Context, c client.Reader, matches func(*v1alpha1.App) bool) (requests []reconcile.Request) {
	apps := &v1alpha1.AppList{}
	if err := c.List(ctx, apps, client.UnsafeDisableDeepCopy); err != nil {
		logf.FromContext(ctx).Error(err, "find the Apps that are affected by a change")
	}
	for i := range apps.Items {
		if matches(&apps.Items[i]) {
			requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(&apps.Items[i])})
		}
	}
	return requests
}

// watchSecrets returns a source that enqueues the Apps of an AppClass when a Secret that the class refers to changes.
// The secretOf function selects that Secret reference from an AppClass, and may return nil.
func watchSecrets(c client.Reader, secrets cache.Cache, secretOf func(*v1alpha1.AppClass) *v1alpha1.NamespacedRef) source.Source {
	users := func(ctx context.Context, secret *metav1.PartialObjectMetadata) (requests []reconcile.Request) {
		classes := &v1alpha1.AppClassList{}
		if err := c.List(ctx, classes, client.UnsafeDisableDeepCopy); err != nil {
			logf.FromContext(ctx).Error(err, "find the AppClasses that use a Secret")
		}
		changed := &v1alpha1.NamespacedRef{Namespace: secret.Namespace, Name: secret.Name}
		for i := range classes.Items {
			if class := &classes.Items[i]; ptr.Equal(secretOf(class), changed) {
				requests = append(requests, membersOf(ctx, c, class.Name)...)
			}
		}
		return requests
	}
	secret := &metav1.PartialObjectMetadata{}
	secret.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Secret"))
	isChanged := predicate.TypedResourceVersionChangedPredicate[*metav1.PartialObjectMetadata]{}
	return source.Kind(secrets, secret, handler.TypedEnqueueRequestsFromMapFunc(users), isChanged)
}
