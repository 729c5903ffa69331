package application

import (
	"context"
	"errors"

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
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/monitoring"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/volume"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
)

// converge runs the seven phases of a reconcile: read, record, choose, render, decide, execute and observe. Each phase
// depends on the results of the previous ones.
//
// Most failed writes do not end the reconcile. They block only the children that depend on the failed write, and are
// reported in the status. A phase returns an error only if it would be unsafe to continue.
func (r *Reconciler) converge(ctx context.Context, w *status.Writer, app *v1alpha1.Application) status.Findings {
	snap, facts, err := Read(ctx, r.reader, app)
	if err != nil {
		return status.Findings{Err: err}
	}
	p := r.newPass(w, app, snap, facts)
	if err = p.record(ctx); err != nil {
		return status.Findings{Err: err}
	}
	choice, err := p.choose(ctx)
	if err != nil {
		return status.Findings{Err: err}
	}
	children := Render(app, snap, choice, facts)
	steps := decide.Steps(app, snap, choice, facts.Leftovers, children)
	results, err := p.execute(ctx, choice, steps)
	if err != nil {
		return status.Findings{Err: err}
	}
	return observe(ctx, r.reader, w, app, snap, facts, results, p.errs)
}

// pass holds the state that the phases of one call of converge share.
type pass struct {
	*executor
	applier *apply.Applier
	facts   *Facts
	// errs collects the errors that do not end the reconcile and do not belong to a rendered child.
	errs error
}

func (r *Reconciler) newPass(w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) *pass {
	batch := r.Applier.For(app)
	batch.New = len(app.Status.Conditions) == 0
	if w.AddedFinalizer() {
		batch.ConfirmOwner()
	}
	return &pass{executor: r.newExecutor(w, batch, app, snap), applier: r.Applier, facts: facts}
}

// collect saves an error for the status and lets the reconcile continue. It ignores nil.
func (p *pass) collect(err error) {
	p.errs = errors.Join(p.errs, err)
}

// record stores the revision history, the state of the route and the location of the backups, and corrects credentials
// that were restored from another namespace. These writes come before any step applies or prunes a child. Otherwise a
// crash could lose information that only the old child holds, such as the result of a migration.
//
// The phase must also precede choose and Render, because it modifies the snapshot:
//   - history.Write patches the existing ControllerRevisions in place. If a revision cannot be recorded, it may set
//     snap.Revisions.Warning or clear snap.Retry.
//   - guard.RewriteRestoredHosts removes a Secret from snap.Keys if pods must not use its credentials yet.
//   - backup.RecordPlaces updates the annotations of the database Cluster and of the volume's claim.
func (p *pass) record(ctx context.Context) error {
	p.collect(history.Write(ctx, p.reader, p.w, p.batch, p.app, p.snap, p.facts.Records))
	if child.IsStale(p.errs) {
		return status.ErrStale
	}
	if errors.Is(p.errs, history.ErrResultUnrecorded) {
		return p.errs
	}

	p.collect(guard.RewriteRestoredHosts(ctx, p.reader, p.w, p.app, p.snap))
	if errors.Is(p.errs, guard.ErrUnreadCredentials) {
		return p.errs
	}

	p.collect(route.Remember(ctx, p.w, p.snap, p.facts.RouteNow))
	p.collect(backup.RecordPlaces(ctx, p.w, p.app, p.snap))
	if child.IsStale(p.errs) {
		return status.ErrStale
	}
	return nil
}

// choose selects the revision that the processes will run. Read has already made this choice, but record may have
// changed its inputs since then.
func (p *pass) choose(ctx context.Context) (*rollout.Choice, error) {
	choice := p.facts.choice.AfterWrites(p.app, p.snap)
	if choice.BeginsAfterWait(p.snap) {
		// The workload is about to move to another revision. Confirm that the cached Application is current, because
		// a user may just have requested or cancelled a rollback.
		if err := p.w.CheckFresh(ctx); err != nil {
			return nil, err
		}
	}
	return choice, nil
}

// execute performs the steps, and the additional writes that the parts make themselves. It returns the result for each
// rendered child. It returns status.ErrStale if a rendered child could not be written because that child or the
// Application changed after it was read.
//
// This phase also modifies the snapshot and the facts:
//   - database.PatchStores, the steps and cutover.WakeForRollback update existing objects in snap.Objects in place, so
//     later writes and the observe phase see their new state. Newly created children are not added to the snapshot.
//   - monitoring.MonitorRetained may set snap.Site.MonitoringLabels.
//   - drill.Advance provides facts.Drill and sets status.drill, and database.GrowDisks updates facts.Database.Disks.
func (p *pass) execute(ctx context.Context, choice *rollout.Choice, steps []decide.Step) (child.Results, error) {
	p.facts.Drill = drill.Advance(ctx, p.reader, p.w, p.batch, p.app, p.snap)
	p.collect(database.PatchStores(ctx, p.w, p.app, p.snap, &p.facts.Database))

	results, err := p.executeSteps(ctx, steps)
	p.collect(err)
	p.followUp(ctx, choice, results)
	if results.Stale() {
		// The observe phase is skipped, so report the warnings now. If a write has removed the cause of a warning,
		// the next reconcile will not render that warning again.
		warn(p.w, results.Warnings())
		return nil, status.ErrStale
	}

	backup.WarnIfVolumeBackupsEnd(p.w, p.app, p.snap)
	p.collect(adoption.Adopt(ctx, p.reader, p.w, p.applier, p.app, p.snap, results))
	return results, nil
}

// followUp makes the writes that come after the steps. MonitorRetained needs status.retained, which the steps set.
// GrowDisks needs the size of the applied Cluster. Tighten, StopRuns and ReplaceOutdatedPods need the results of the
// steps. No call in this function uses the result of another, and all of them run even if one fails.
func (p *pass) followUp(ctx context.Context, choice *rollout.Choice, results child.Results) {
	p.collect(monitoring.MonitorRetained(ctx, p.reader, p.w, p.applier, p.app, p.snap))
	p.collect(database.GrowDisks(ctx, p.w, p.app, p.snap, &p.facts.Database))
	p.collect(database.ReplaceLogin(ctx, p.w, &p.facts.Database))
	p.collect(cutover.WakeForRollback(ctx, p.w, p.app, p.snap, choice))
	p.collect(cutover.Advance(ctx, p.w, p.app, p.snap, &p.facts.Cutover))
	p.collect(route.Tighten(ctx, p.w, p.app, p.snap, &p.facts.Route, results))
	p.collect(process.StopRuns(ctx, p.w, p.snap, results))
	p.collect(process.ReplaceOutdatedPods(ctx, p.reader, p.w, p.app, p.snap, choice, results))
	p.collect(process.EndRuns(ctx, p.w, p.app, p.snap))
	p.collect(volume.Reschedule(ctx, p.reader, p.w, p.app, p.snap))
	p.collect(backup.DeleteRunWithoutPod(ctx, p.reader, p.w, p.app, p.snap))
}
