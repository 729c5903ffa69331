package app

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/fairqueue"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
)

// SetupWithManager adds the controller to the manager. secrets is a cache with the metadata of all
// Secrets. Kinds of other projects are watched if they are installed when the operator starts.
func (r *Reconciler) SetupWithManager(mgr ctrl.Manager, secrets cache.Cache) error {
	b := ctrl.NewControllerManagedBy(mgr).WithOptions(fairqueue.Options()).For(&v1alpha1.App{}).
		Watches(&v1alpha1.AppClass{}, handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, class client.Object) []reconcile.Request {
			return r.ofClasses(ctx, func(c *v1alpha1.AppClass) bool { return c.Name == class.GetName() })
		}))
	owner := apply.EnqueueOwner("App", true)
	for _, o := range []client.Object{
		&corev1.Namespace{}, &corev1.ResourceQuota{}, &corev1.LimitRange{}, &corev1.ConfigMap{}, &networkingv1.NetworkPolicy{}, &rbacv1.RoleBinding{},
	} {
		b.Watches(o, owner)
	}
	if o := apply.Served(mgr, sandbox.PolicyKinds["CiliumNetworkPolicy"]); o != nil {
		b.Watches(o, owner)
	}
	if o := apply.Served(mgr, sandbox.ProjectKind); o != nil {
		b.Watches(o, owner)
	}
	if apply.Served(mgr, runKind) != nil {
		run := &metav1.PartialObjectMetadata{}
		run.SetGroupVersionKind(runKind)
		b.WatchesMetadata(run, handler.EnqueueRequestsFromMapFunc(func(_ context.Context, o client.Object) []reconcile.Request {
			return []reconcile.Request{{NamespacedName: types.NamespacedName{Name: o.GetLabels()[v1alpha1.LabelApp]}}}
		}))
	}
	secret := &metav1.PartialObjectMetadata{}
	secret.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Secret"))
	b.WatchesRawSource(source.Kind(secrets, secret, handler.TypedEnqueueRequestsFromMapFunc(func(ctx context.Context, s *metav1.PartialObjectMetadata) []reconcile.Request {
		return r.ofClasses(ctx, func(c *v1alpha1.AppClass) bool {
			from := c.Spec.PullSecretRef
			return from != nil && from.Namespace == s.Namespace && from.Name == s.Name
		})
	}), predicate.TypedResourceVersionChangedPredicate[*metav1.PartialObjectMetadata]{}))
	return b.Complete(r)
}

// ofClasses returns the Apps of all classes that match.
func (r *Reconciler) ofClasses(ctx context.Context, match func(*v1alpha1.AppClass) bool) []reconcile.Request {
	classes, apps := &v1alpha1.AppClassList{}, &v1alpha1.AppList{}
	err := r.Client.List(ctx, classes)
	if err == nil {
		err = r.Client.List(ctx, apps)
	}
	if err != nil {
		logf.FromContext(ctx).Error(err, "find the Apps of an AppClass")
		return nil
	}
	matching := map[string]bool{}
	for i := range classes.Items {
		matching[classes.Items[i].Name] = match(&classes.Items[i])
	}
	var out []reconcile.Request
	for i := range apps.Items {
		if matching[apps.Items[i].Spec.ClassRef.Name] {
			out = append(out, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(&apps.Items[i])})
		}
	}
	return out
}
