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
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// patchUrgent makes two changes in a child that cannot be applied: it stops its pods, and records
// the policy Retain. Neither waits for anything.
func patchUrgent(ctx context.Context, w *status.Writer, app *v1alpha1.Application, c child.Child, existing client.Object) error {
	before := existing.DeepCopyObject().(client.Object)
	if c.Stopped || c.Suspended {
		live.SetStopped(existing)
	}
	for _, data := range spec.Persistent(app) {
		if data.Ref == c.Ref && data.Policy(existing.GetAnnotations()) == v1alpha1.RetentionRetain {
			live.Annotate(existing, v1alpha1.AnnotationDeletionPolicy, string(v1alpha1.RetentionRetain))
		}
	}
	if equality.Semantic.DeepEqual(before, existing) {
		return nil
	}
	switch err := w.Client.Patch(ctx, existing, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{})); {
	case apierrors.IsNotFound(err):
		return status.ErrStale
	case err != nil:
		return fmt.Errorf("patch %s: %w", c.Ref, err)
	}
	return nil
}
