package application

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// patchUrgent makes two changes in a child that cannot be applied: it stops its pods, and records
// the policy Retain. Neither waits for anything.
func (x *executor) patchUrgent(ctx context.Context, c child.Child, existing client.Object) error {
	before := existing.DeepCopyObject().(client.Object)
	if c.Stopped || c.Suspended {
		x.snap.SetStopped(x.app, existing)
	}
	for _, data := range spec.Persistent(x.app) {
		if data.Ref == c.Ref && data.Policy(existing.GetAnnotations()) == v1alpha1.RetentionRetain {
			live.Annotate(existing, v1alpha1.AnnotationDeletionPolicy, string(v1alpha1.RetentionRetain))
		}
	}
	return x.patch(ctx, c, before, existing)
}

// patchStopGate keeps KEDA from starting the pods of an applied Deployment during a suspension, and otherwise removes the gate
// that a stop has left. It repeats the stop until the old pods are gone: if KEDA undoes it before Kubernetes has acted, they
// would wait for gated pods that never start.
func (x *executor) patchStopGate(ctx context.Context, c child.Child) error {
	if c.Kind != kinds.Deployment {
		return nil
	}
	existing := x.snap.PodsOf(x.app, c.Ref)
	needsGate := x.app.Spec.Suspended && (existing.ScaledObject != "" || existing.IsGated())
	if existing.Deployment == nil || !needsGate && !existing.IsGated() {
		return nil
	}
	before := existing.Deployment.DeepCopy()
	if needsGate {
		x.snap.SetStopped(x.app, existing.Deployment)
	} else {
		live.SetStopGate(&existing.Deployment.Spec.Template.Spec, false)
	}
	return x.patch(ctx, c, before, existing.Deployment)
}

// patch writes the difference between two versions of a child. It returns a conflict if the child has changed since it was read.
func (x *executor) patch(ctx context.Context, c child.Child, before, changed client.Object) error {
	if equality.Semantic.DeepEqual(before, changed) {
		return nil
	}
	switch err := x.w.Client.Patch(ctx, changed, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{})); {
	case apierrors.IsNotFound(err):
		return status.ErrStale
	case err != nil:
		return fmt.Errorf("patch %s: %w", c.Ref, err)
	}
	return nil
}
