package server

import (
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// observe reports how Deployment and database are, and whether pods with the current
// settings, and no others, serve requests.
func (r *Reconciler) observe(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, found *status.Findings) (running bool, err error) {
	settled := w.IsApplied() && meta.IsStatusConditionTrue(server.Status.Conditions, v1alpha1.ConditionReady)
	defer func() {
		if err == nil { // until the pods are known, Ready is that of the previous generation
			w.Applied()
		}
	}()
	d, from := &appsv1.Deployment{}, client.Reader(r.Client)
	if !settled {
		from = r.Live // the cache may lag behind what was just applied
	}
	switch err = from.Get(ctx, client.ObjectKeyFromObject(server), d); {
	case apierrors.IsNotFound(err): // it was deleted after the apply, as happens with its namespace
		return false, status.ErrStale
	case err != nil:
		return false, fmt.Errorf("read Deployment %s: %w", client.ObjectKeyFromObject(server), err)
	}
	if settled && d.Status.ObservedGeneration < d.Generation {
		return false, nil // a correction: it stays Ready until the Deployment is observed
	}
	running = d.Status.ReadyReplicas > 0 && pods.RolledOut(d)
	if running {
		found.SetCondition(status.True(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonConnected, "the pods that use the database are ready"))
	} else {
		found.SetCondition(status.True(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonNotVerified, "database and password are set; no ready pod uses them yet"))
	}
	if replicas(&server.Spec) == 0 {
		found.Add(status.Stalled(v1alpha1.ConditionAvailable, v1alpha1.ReasonScaledToZero, "spec.replicas is 0: nobody is paged. Set it to 1 to start the server"))
		return running, nil
	}
	return running, r.observePods(ctx, d, found)
}

// observePods reports the condition Available for a Deployment that should have pods.
func (r *Reconciler) observePods(ctx context.Context, d *appsv1.Deployment, found *status.Findings) error {
	switch problem, err := pods.Unavailable(ctx, r.Live, d, v1alpha1.ConditionAvailable); {
	case err != nil:
		return err
	case problem != nil:
		found.Add(problem)
	case d.Status.ReadyReplicas == 0: // somebody has scaled it to 0, which was just undone
		found.Add(status.On(pods.Changed(), v1alpha1.ConditionAvailable))
	default:
		message := status.Count(d.Status.ReadyReplicas, "pod is ready", "pods are ready")
		found.SetCondition(status.True(v1alpha1.ConditionAvailable, v1alpha1.ReasonAvailable, message))
	}
	return nil
}
