// Package application reconciles Applications: it calls the parts in their order, and writes their children.
// Begin with converge in this file. read.go, render.go and observe.go each have one list of the parts.
package application

import (
	"context"
	"errors"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/decide"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/adoption"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/backup"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/cutover"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/database"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/drill"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/history"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/migration"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/monitoring"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/volume"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// +kubebuilder:rbac:groups=platform.steward.sh,resources=applications,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=platform.steward.sh,resources=applications/status,verbs=update
// +kubebuilder:rbac:groups=platform.steward.sh,resources=applications/finalizers,verbs=update
// +kubebuilder:rbac:groups=events.k8s.io,resources=events,verbs=create;patch

// Reconciler reconciles Applications. All exported fields but Site are required.
type Reconciler struct {
	Client client.Client
	Live   client.Reader
	// Unlabeled reads the cached metadata of all Secrets and ConfigMaps, the default ServiceAccounts, the LimitRanges,
	// and the pods of highly available caches.
	Unlabeled client.Reader
	Applier   *apply.Applier
	Status    *status.Reporter
	Site      site.Settings
	// ClusterWide is true if all namespaces are watched. Only then are there rights to watch their labels.
	ClusterWide bool
	// Namespaces are those that are watched otherwise.
	Namespaces []string

	reader *live.Reader

	outdated outdatedKinds
}

// Reconcile implements reconcile.Reconciler.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	app, err := r.getApplication(ctx, req.NamespacedName)
	if err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	w := r.Status.For(app)
	switch {
	case w.Deleting():
		return w.Finish(ctx, r.finalize(ctx, w, app))
	case w.Paused():
		return w.Pause(ctx)
	}
	if err = w.AddFinalizer(ctx); err != nil {
		return w.Finish(ctx, err)
	}
	found := r.converge(ctx, w, app)
	return w.Finish(ctx, found.Err, found.Conditions...)
}

// converge reads, renders, applies and observes. A write that fails holds back only the children that need it.
func (r *Reconciler) converge(ctx context.Context, w *status.Writer, app *v1alpha1.Application) status.Findings {
	snap, facts, err := Read(ctx, r.reader, app)
	if err != nil {
		return status.Findings{Err: err}
	}
	batch := r.Applier.For(app)
	batch.New = len(app.Status.Conditions) == 0
	if w.AddedFinalizer() {
		batch.ConfirmOwner()
	}

	// These writes come first: their results change the snapshot, and a crash must not forget what they record.
	errs := history.Write(ctx, r.reader, w, batch, app, snap, facts.Records)
	switch {
	case child.IsStale(errs):
		return status.Findings{Err: status.ErrStale}
	case errors.Is(errs, history.ErrResultUnrecorded):
		return status.Findings{Err: errs}
	}
	errs = errors.Join(errs, guard.RewriteRestoredHosts(ctx, r.reader, w, app, snap))
	if errors.Is(errs, guard.ErrUnreadCredentials) {
		return status.Findings{Err: errs}
	}
	errs = errors.Join(errs, route.Remember(ctx, w, snap, facts.RouteNow), backup.RecordPlaces(ctx, w, app, snap))
	if child.IsStale(errs) {
		return status.Findings{Err: status.ErrStale}
	}

	choice := facts.choice.AfterWrites(app, snap)
	if choice.BeginsAfterWait(snap) {
		if err = w.CheckFresh(ctx); err != nil { // an old Application may lack a rollback, or its cancellation
			return status.Findings{Err: err}
		}
	}
	children := Render(app, snap, choice, facts)
	steps := decide.Steps(app, snap, choice, facts.Leftovers, children)

	facts.Drill = drill.Advance(ctx, r.reader, w, batch, app, snap)
	errs = errors.Join(errs, database.PatchStores(ctx, w, app, snap, &facts.Database))
	done, err := r.newExecutor(w, batch, app, snap).execute(ctx, steps)
	errs = errors.Join(errs, err,
		monitoring.MonitorRetained(ctx, r.reader, w, r.Applier, app, snap),
		database.GrowDisks(ctx, w, app, snap, &facts.Database),
		cutover.WakeForRollback(ctx, w, app, snap, choice),
		cutover.Advance(ctx, w, app, snap, &facts.Cutover),
		route.Tighten(ctx, w, app, snap, &facts.Route, done),
		process.StopRuns(ctx, w, snap, done),
		process.EndRuns(ctx, w, app, snap),
		volume.Reschedule(ctx, r.reader, w, app, snap),
		backup.DeleteRunWithoutPod(ctx, r.reader, w, app, snap),
	)
	if done.Stale() {
		warn(w, done.Warnings()) // a warning about what a write takes away is not rendered again
		return status.Findings{Err: status.ErrStale}
	}
	backup.AnnounceEnd(w, app, snap)
	errs = errors.Join(errs, adoption.Adopt(ctx, r.reader, w, r.Applier, app, snap, done))

	return observe(ctx, r.reader, w, app, snap, facts, done, errs)
}

// finalize lets a migration end, and deletes or retains the data. Everything else is left to the garbage collector.
func (r *Reconciler) finalize(ctx context.Context, w *status.Writer, app *v1alpha1.Application) error {
	if !w.HasFinalizer() {
		return nil
	}
	if err := w.Refresh(ctx); err != nil {
		return err
	}
	app.Status.Phase = "Deleting"
	snap := live.NewSnapshot(r.Site, w.Now())
	if err := migration.End(ctx, r.reader, w, app, snap); err != nil {
		return status.On(err, v1alpha1.ConditionReady)
	}
	for _, service := range spec.Persistent(app) {
		if err := r.reader.Load(ctx, app, snap, service.Ref, r.Live); err != nil {
			return err
		}
	}
	choice := rollout.Choose(app, snap)
	leftovers, err := decide.Read(ctx, r.reader, app, snap, choice)
	if err != nil {
		return err
	}
	steps := decide.DataSteps(app, snap, choice, leftovers)
	_, err = r.newExecutor(w, r.Applier.For(app), app, snap).execute(ctx, steps)
	err = errors.Join(err, database.DetachRetained(ctx, w, app, snap))
	if waits := errors.Join(err, monitoring.MonitorRetained(ctx, r.reader, w, r.Applier, app, snap)); waits != nil {
		return status.On(waits, v1alpha1.ConditionReady)
	}
	return w.RemoveFinalizer(ctx)
}
