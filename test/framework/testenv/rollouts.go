package testenv

import (
	"context"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// rollOut adds a controller that rolls out each Deployment at once, without pods.
func rollOut(mgr ctrl.Manager) error {
	c := mgr.GetClient()
	return ctrl.NewControllerManagedBy(mgr).Named("rollouts").For(&appsv1.Deployment{}).Complete(
		reconcile.Func(func(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
			d := &appsv1.Deployment{}
			if err := c.Get(ctx, req.NamespacedName, d); err != nil {
				return ctrl.Result{}, client.IgnoreNotFound(err)
			}
			pods := ptr.Deref(d.Spec.Replicas, 1)
			if d.Status.ObservedGeneration == d.Generation && d.Status.AvailableReplicas == pods {
				return ctrl.Result{}, nil
			}
			d.Status = appsv1.DeploymentStatus{
				ObservedGeneration: d.Generation, Replicas: pods, UpdatedReplicas: pods, ReadyReplicas: pods, AvailableReplicas: pods,
			}
			return ctrl.Result{}, client.IgnoreNotFound(c.Status().Update(ctx, d))
		}))
}
