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
	"git.ryuvia.com/niklas/terdut-operator/controllers/plural"
)

// observe reports the DatabaseReady and Available conditions from the state of the Deployment. running is true if at
// least one pod is ready and all pods use the same database.
func (r *Reconciler) observe(
	ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, found *status.Findings,
) (running bool, err error) {
	settled := w.IsApplied() && meta.IsStatusConditionTrue(server.Status.Conditions, v1alpha1.ConditionReady)
	defer func() {
		// Update observedGeneration only if the pods could be checked. Until then, the Ready condition still describes
		// the previous generation.
		if err == nil {
			w.Applied()
		}
	}()
	d, from := &appsv1.Deployment{}, client.Reader(r.Client)
	if !settled {
		// Bypass the cache, which may not contain the Deployment that was just applied.
		from = r.Live
	}
	switch err = from.Get(ctx, client.ObjectKeyFromObject(server), d); {
	// The Deployment was deleted after it was applied, for example because its namespace is being deleted.
	case apierrors.IsNotFound(err):
		return false, status.ErrStale
	case err != nil:
		return false, fmt.Errorf("read Deployment %s: %w", client.ObjectKeyFromObject(server), err)
	}
	if settled && d.Status.ObservedGeneration < d.Generation {
		// The Deployment changed although the spec did not, for example because the operator reverted a manual edit.
		// The TerdutServer stays Ready until the Deployment controller has observed that change.
		return false, nil
	}
	isChanging := false
	if !settled || !pods.RolledOut(d) {
		if isChanging, err = r.isChangingDatabase(ctx, d); err != nil {
			return false, err
		}
	}
	running = d.Status.ReadyReplicas > 0 && !isChanging
	switch {
	case isChanging:
		// Report this after the problem of the new pod, which is the better reason for the Ready condition.
		defer found.Add(changingDatabase())
	case running:
		found.SetCondition(status.True(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonConnected,
			"the pods that use the database are ready"))
	default:
		found.SetCondition(status.True(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonNotVerified,
			"the database connection is configured, but no ready pod uses it yet"))
	}
	if replicas(&server.Spec) == 0 {
		found.Add(status.Stalled(v1alpha1.ConditionAvailable, v1alpha1.ReasonScaledToZero,
			"spec.replicas is 0, so the server is stopped and nobody is paged. Set it to 1 to start the server"))
		return running, nil
	}
	return running, r.observePods(ctx, d, found)
}

// observePods reports the Available condition for a Deployment that is expected to run at least one pod. One ready pod
// is enough to send pages, so the problem of another pod only affects the Ready condition.
func (r *Reconciler) observePods(ctx context.Context, d *appsv1.Deployment, found *status.Findings) error {
	condition := v1alpha1.ConditionAvailable
	if d.Status.ReadyReplicas > 0 {
		message := plural.Count(d.Status.ReadyReplicas, "pod is ready", "pods are ready")
		found.SetCondition(status.True(v1alpha1.ConditionAvailable, v1alpha1.ReasonAvailable, message))
		condition = v1alpha1.ConditionReady
	}
	switch problem, err := pods.Unavailable(ctx, r.Live, d, condition); {
	case err != nil:
		return err
	case problem != nil:
		found.Add(problem)
	// A user scaled the Deployment to zero, and the operator has just reverted that change.
	case d.Status.ReadyReplicas == 0:
		found.Add(status.On(pods.Changed(), condition))
	}
	return nil
}
