package rollout

import (
	"slices"

	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// maxRequestedNumber limits how far the annotation rollback can raise the numbers of revisions, which have 31 bits.
const maxRequestedNumber = 1 << 30

// Choice says which revision the processes get. Scaling, suspension and the values of Secrets apply to any.
// Use a choice for one rendering only: rendering modifies the templates of the earlier processes that it has cached.
type Choice struct {
	// Wanted is the revision of the spec.
	Wanted revision.Key
	// Applied is the revision that the workload has, or had before it was deleted.
	Applied revision.Key
	// Run is the revision that the processes get.
	Run revision.Key
	// Held is why the processes do not get the templates of the spec, or nil.
	Held *status.Error
	// RollbackTo is the revision that a person or the failure policy asks for, or 0.
	RollbackTo int64
	// Refusal is why that revision cannot run, or "".
	Refusal string

	// earlier has the processes of a held revision, once they are known. Reading them back from their objects is slow.
	earlier *earlierProcesses
}

// Choose returns the choice for an Application. It is empty for an Application without a workload.
func Choose(app *v1alpha1.Application, snap *live.Snapshot) *Choice {
	choice := &Choice{}
	if app.Spec.Workload == nil {
		return choice
	}
	// Each step reads what the earlier steps have set.
	choice.Wanted, choice.Applied = revisionKeys(app, snap)
	choice.Run = choice.Applied
	choice.RollbackTo = choice.rollbackTarget(app, snap)
	switch {
	case choice.RollbackTo != 0:
		choice.chooseRollback(app, snap)
	case !choice.Migrated(app, snap):
		choice.Held = spec.Progressing("the migration")
	case choice.Applied != choice.Wanted && choice.hasEarlierWorkload(app, snap):
		choice.Held = choice.wantedCannotStart(app, snap)
	}
	if choice.Held == nil {
		choice.Run = choice.Wanted
	}
	return choice
}

// AfterWrites returns the choice for the snapshot that the writes of a reconcile have changed. If the same revision stays in
// place, it has the same processes.
func (choice *Choice) AfterWrites(app *v1alpha1.Application, snap *live.Snapshot) *Choice {
	next := Choose(app, snap)
	if next.Run == choice.Run && next.Applied == choice.Applied && next.RollbackTo == choice.RollbackTo {
		next.earlier = choice.earlier
	}
	return next
}

// BeginsAfterWait reports whether the workload gets another revision, later than in the reconcile that has recorded the spec.
func (choice *Choice) BeginsAfterWait(snap *live.Snapshot) bool {
	return snap.Workload.Deployment != nil && choice.Run != choice.Applied && snap.Revisions.History.Has(choice.Wanted.Number)
}

// IsRolledBack reports whether the processes get the target of a rollback.
func (choice *Choice) IsRolledBack() bool {
	return choice.RollbackTo != 0 && choice.Run.Number == choice.RollbackTo
}

// AwaitsSuccessor reports whether an earlier revision runs only because the wanted revision cannot start yet.
func (choice *Choice) AwaitsSuccessor() bool {
	return choice.Run != choice.Wanted && !choice.IsRolledBack()
}

// revisionKeys returns the revision of a spec with a workload, and the revision that the workload has.
// Each place that has a number counts, so that none is used twice when records or the status are lost.
func revisionKeys(app *v1alpha1.Application, snap *live.Snapshot) (wanted, applied revision.Key) {
	id := revisionID(app)
	reported := ptr.Deref(app.Status.Revision, v1alpha1.RevisionStatus{})
	history := snap.Revisions.History

	deployment := snap.Workload.Deployment
	if deployment != nil {
		applied = revision.KeyOf(deployment.Annotations)
	}
	switch {
	case applied.Number != 0 && (reported.Running == 0 || !wasUndone(deployment)):
	case reported.Running != 0 && applied.Number == 0 && deployment != nil:
		applied = keyWithoutAnnotations(snap, reported)
	case reported.Running != 0: // the Deployment is gone, or kubectl rollout undo has rewritten its annotations
		applied = revision.Key{Number: reported.Running, ID: history.Find(reported.Running).ID}
	case deployment != nil:
		applied = inferKey(app, snap, id)
	}
	requested := revision.RollbackOf(app).From
	if requested.Number > maxRequestedNumber {
		requested = revision.Key{}
	}
	last := revision.Key{Number: reported.Wanted, ID: reported.ID}
	wanted = revision.Next(id, history.Latest().Key, last, requested, applied)
	if applied.Number == wanted.Number {
		applied = wanted
	}
	return wanted, applied
}

// revisionID returns the ID of the revision of a spec with a workload. Another spelling of a schedule is the same revision.
func revisionID(app *v1alpha1.Application) string {
	jobs := slices.Clone(app.Spec.GetJobs())
	for i := range jobs {
		jobs[i].Schedule = spec.SundayAsZero(spec.ExpandSchedule(jobs[i].Schedule))
	}
	manifest := app.Spec
	manifest.Jobs = &jobs
	return revision.ID(&manifest, injectedCredentials(app))
}

// injectedCredentials names the Secret of each service whose credentials the pods get.
func injectedCredentials(app *v1alpha1.Application) (credentials []string) {
	for _, s := range spec.InjectedServices(app) {
		credentials = append(credentials, s.Block+"="+s.Secret)
	}
	return credentials
}

// wantedCannotStart returns why the wanted revision cannot start, or nil.
func (choice *Choice) wantedCannotStart(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	if !choice.Migrated(app, snap) {
		return spec.Progressing("the migration")
	}
	for _, p := range spec.Processes(app) {
		if p.Kind == kinds.Job {
			continue
		}
		if problem := guard.CannotStart(app, snap, p); problem != nil && !isAssumedOver(app, snap, problem) {
			return problem
		}
	}
	return nil
}

// isAssumedOver reports whether a problem counts as over, because a plan assumes that it ends by itself.
// No volume is restored during a suspension.
func isAssumedOver(app *v1alpha1.Application, snap *live.Snapshot, problem *status.Error) bool {
	isInterrupted := app.Spec.Suspended && guard.RestoresVolume(app, snap)
	return snap.Settled && problem.Reason == v1alpha1.ReasonProgressing && !isInterrupted
}
