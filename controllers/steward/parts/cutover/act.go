package cutover

import (
	"context"
	"errors"
	"fmt"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Advance takes the next step of a cutover: it stops the processes, or removes the annotation of a stop that is over.
func Advance(ctx context.Context, w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) error {
	if facts.hasForeignPods() {
		w.RequeueAfter(live.PollInterval)
	}
	isOver := facts.move.to == "" && !facts.hasForeignPods()
	switch {
	case facts.move.due && facts.unready == nil && !facts.isBlocked():
		return stop(ctx, w, app, snap, facts)
	case facts.marked && !facts.move.due, isOver:
		return unmark(ctx, w, app, snap)
	}
	return nil
}

// stop stops the processes that have the old database, and then ends the runs of their jobs. Their next apply starts them again.
func stop(ctx context.Context, w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) error {
	setStopped := func(o client.Object) { snap.SetStopped(app, o) }
	if !facts.marked {
		workload := kinds.Deployment.Named(app.Name)
		done, err := patch(ctx, w, snap, workload, func(o client.Object) {
			live.Annotate(o, spec.AnnotationOldDatabase, facts.move.from)
			setStopped(o)
		})
		if !done {
			return err
		}
	}
	for _, ref := range facts.running {
		if ref.Name == app.Name && !facts.marked {
			continue
		}
		if done, err := patch(ctx, w, snap, ref, setStopped); !done {
			return err
		}
	}
	var errs error
	for _, run := range facts.runs { // a CronJob that is not suspended yet would start the run that it has missed
		errs = errors.Join(errs, child.Delete(ctx, w.Client, run, metav1.DeletePropagationBackground))
	}
	return errs
}

func unmark(ctx context.Context, w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot) error {
	workload := snap.OwnedDeployment(app.Name)
	if workload == nil || workload.Annotations[spec.AnnotationOldDatabase] == "" {
		return nil
	}
	_, err := patch(ctx, w, snap, kinds.Deployment.Named(app.Name), func(o client.Object) {
		delete(o.GetAnnotations(), spec.AnnotationOldDatabase)
	})
	return err
}

// WakeForRollback ends the hibernation of the Application's former database if a rollback returns to it. No part renders that
// Cluster, so a suspension that began before the switch never ends for it.
func WakeForRollback(
	ctx context.Context, w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice,
) error {
	database := spec.Database(app)
	cluster := snap.Owned(database.Ref)
	isAsleep := cluster != nil && !database.Managed && !app.Spec.Suspended && live.IsStopped(cluster)
	if !isAsleep || !choice.IsRolledBack() || chosenDatabase(app, snap, choice) != database.ManagedSecret {
		return nil
	}
	_, err := patch(ctx, w, snap, database.Ref, func(o client.Object) { live.Annotate(o, cnpg.AnnotationHibernation, "off") })
	return err
}

// patch changes a child in the version that was read, and reports whether that is done. A conflict is no error, because the
// event of the newer version follows.
func patch(ctx context.Context, w *status.Writer, snap *live.Snapshot, ref kinds.Ref, change func(client.Object)) (bool, error) {
	existing := snap.Owned(ref)
	changed := existing.DeepCopyObject().(client.Object)
	change(changed)
	if equality.Semantic.DeepEqual(existing, changed) {
		return true, nil
	}
	switch err := w.Client.Patch(ctx, changed, client.MergeFromWithOptions(existing, client.MergeFromWithOptimisticLock{})); {
	case apierrors.IsConflict(err):
		return false, nil
	case client.IgnoreNotFound(err) != nil:
		return false, fmt.Errorf("patch %s: %w", ref, err)
	}
	return true, nil
}
