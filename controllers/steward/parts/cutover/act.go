package cutover

import (
	"context"
	"errors"

	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Advance performs the next write of a database cutover. It stops the processes once the cutover can begin. It removes
// the old-database annotation if the cutover was canceled or postponed, or if it is complete and no console or other
// foreign pod still uses the old database.
func Advance(ctx context.Context, w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) error {
	if facts.hasForeignPods() {
		w.RequeueAfter(status.PollInterval)
	}
	isOver := facts.move.to == "" && !facts.hasForeignPods()
	switch {
	case facts.move.due && facts.unready == nil && !facts.isBlocked() && !facts.awaitsBackups():
		return ignoreStale(stop(ctx, w, app, snap, facts))
	case facts.marked && !facts.move.due, isOver:
		return ignoreStale(unmark(ctx, w, app, snap))
	}
	return nil
}

// stop scales down the Deployments and suspends the CronJobs that use the old database, and then deletes the Jobs that
// those CronJobs have scheduled. The processes start again the next time they are applied.
func stop(ctx context.Context, w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) error {
	if err := retainTarget(ctx, w, facts.temporary); err != nil {
		return err
	}
	if !facts.marked {
		err := apply.Patch(ctx, w.Client, snap.OwnedDeployment(app.Name).DeepCopy(), func(d *appsv1.Deployment) {
			live.Annotate(d, spec.AnnotationOldDatabase, facts.move.from)
			snap.SetStopped(app, d)
		})
		if err != nil {
			return err
		}
	}
	for _, ref := range facts.running {
		if ref.Name == app.Name && !facts.marked {
			continue
		}
		process := snap.Owned(ref).DeepCopyObject().(client.Object)
		err := apply.Patch(ctx, w.Client, process, func(o client.Object) { snap.SetStopped(app, o) })
		if client.IgnoreNotFound(err) != nil {
			return err
		}
	}
	var errs error
	// Delete the Jobs last. A CronJob that is not yet suspended would start a missed run as soon as its active Job is
	// gone.
	for _, run := range facts.runs {
		errs = errors.Join(errs, apply.Delete(ctx, w.Client, run, apply.Background))
	}
	return errs
}

// retainTarget records Retain on the Cluster that the service moves to, because a temporary copy would otherwise be
// deleted together with the rows that the service writes. A deletionPolicy in the copy's spec still wins. The target is
// nil unless the operator would delete it by default.
func retainTarget(ctx context.Context, w *status.Writer, target client.Object) error {
	if target == nil {
		return nil
	}
	return apply.Patch(ctx, w.Client, target.DeepCopyObject().(client.Object), func(o client.Object) {
		live.Annotate(o, v1alpha1.AnnotationDeletionPolicy, string(v1alpha1.RetentionRetain))
	})
}

// unmark removes the old-database annotation from the workload's Deployment.
func unmark(ctx context.Context, w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot) error {
	workload := snap.OwnedDeployment(app.Name)
	if workload == nil || workload.Annotations[spec.AnnotationOldDatabase] == "" {
		return nil
	}
	return apply.Patch(ctx, w.Client, workload.DeepCopy(), func(d *appsv1.Deployment) {
		delete(d.Annotations, spec.AnnotationOldDatabase)
	})
}

// WakeForRollback ends the hibernation of the Application's former CloudNativePG Cluster if a rollback returns to that
// database. The Cluster can still be hibernated if the Application was suspended before the cutover. Resuming the
// Application does not wake it, because the operator no longer renders that Cluster.
func WakeForRollback(
	ctx context.Context, w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice,
) error {
	database := spec.Database(app)
	cluster := snap.Owned(database.Ref)
	isAsleep := cluster != nil && !database.Managed && !app.Spec.Suspended && live.IsStopped(cluster)
	if !isAsleep || !choice.IsRolledBack() || chosenDatabase(app, snap, choice) != database.ManagedSecret {
		return nil
	}
	return ignoreStale(apply.Patch(ctx, w.Client, cluster, func(o client.Object) {
		live.Annotate(o, cnpg.AnnotationHibernation, "off")
	}))
}

// ignoreStale returns nil if err means that the object changed after it was read. The watch event for that change
// triggers another reconcile.
func ignoreStale(err error) error {
	if child.IsStale(err) {
		return nil
	}
	return err
}
