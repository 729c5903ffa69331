package application

import (
	"context"
	"errors"
	"fmt"

	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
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
	if c.Stopped {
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

// stopRuns deletes the running Jobs of stopped CronJobs. To suspend a CronJob only prevents new ones.
func stopRuns(ctx context.Context, w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot, done child.Results) (errs error) {
	for i := range done {
		cronJob, ok := snap.Owned(done[i].Ref).(*batchv1.CronJob)
		if !ok || !done[i].Stopped {
			continue
		}
		for _, run := range cronJob.Status.Active {
			job := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: app.Namespace, Name: run.Name, UID: run.UID}}
			errs = errors.Join(errs, child.Delete(ctx, w.Client, job, metav1.DeletePropagationBackground))
		}
	}
	return errs
}
