package application

import (
	"context"
	"errors"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// patchUrgent makes two changes in a child that cannot be applied: it stops its pods, and records
// the policy Retain. Neither waits for anything.
func patchUrgent(ctx context.Context, w *status.Writer, app *v1alpha1.Application, c render.Child, existing client.Object) error {
	before := existing.DeepCopyObject().(client.Object)
	if c.Stopped {
		setStopped(existing)
	}
	for _, data := range spec.Persistent(app) {
		if data.Ref == c.Ref && data.Policy(existing.GetAnnotations()) == v1alpha1.RetentionRetain {
			annotate(existing, v1alpha1.AnnotationDeletionPolicy, string(v1alpha1.RetentionRetain))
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

func annotate(o client.Object, key, value string) {
	o.SetAnnotations(labels.Merge(o.GetAnnotations(), labels.Set{key: value}))
}

// setStopped sets the field that stops a Deployment, a CronJob or a Cluster.
func setStopped(existing client.Object) {
	switch o := existing.(type) {
	case *appsv1.Deployment:
		o.Spec.Replicas = ptr.To[int32](0)
	case *batchv1.CronJob:
		o.Spec.Suspend = ptr.To(true)
	default:
		annotate(existing, cnpg.AnnotationHibernation, "on")
	}
}

// isStopped reports whether the field of setStopped is set.
func isStopped(existing client.Object) bool {
	switch o := existing.(type) {
	case *appsv1.Deployment:
		return ptr.Deref(o.Spec.Replicas, 1) == 0
	case *batchv1.CronJob:
		return ptr.Deref(o.Spec.Suspend, false)
	}
	return existing.GetAnnotations()[cnpg.AnnotationHibernation] == "on"
}

// stopRuns deletes the running Jobs of stopped CronJobs. To suspend a CronJob only prevents new ones.
func stopRuns(ctx context.Context, w *status.Writer, app *v1alpha1.Application, snap *render.Inputs, done results) (errs error) {
	for i := range done {
		cronJob, ok := owned(snap, done[i].Ref).(*batchv1.CronJob)
		if !ok || !done[i].Stopped {
			continue
		}
		for _, run := range cronJob.Status.Active {
			job := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: app.Namespace, Name: run.Name, UID: run.UID}}
			errs = errors.Join(errs, deleteObject(ctx, w.Client, job, metav1.DeletePropagationBackground))
		}
	}
	return errs
}
