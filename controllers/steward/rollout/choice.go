package rollout

import (
	"cmp"
	"fmt"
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

// Choice says which revision the processes get. Scaling, suspension and the values of Secrets apply to any.
type Choice struct {
	// Wanted is the revision of the spec, and Applied the one that the workload has, or had before it was deleted.
	Wanted, Applied revision.Key
	// Run is the revision that the processes get.
	Run revision.Key
	// Held is why the processes do not get the templates of the spec, or nil.
	Held *status.Error
	// RollbackTo is the revision that a person or the failure policy asks for, or 0.
	RollbackTo int64
	// Refusal is why that revision cannot run, or "".
	Refusal string
}

// earlierRevision reports whether an earlier revision may run in place of the wanted one, and returns the number of the record
// that it needs, or 0. The choice depends on its content, and on the values that its pods read.
func (choice *Choice) earlierRevision(app *v1alpha1.Application, snap *live.Snapshot) (number int64, mayRun bool) {
	switch {
	case choice.RollbackTo != 0:
		return choice.RollbackTo, true
	case choice.Applied == choice.Wanted:
		return 0, choice.Held != nil
	case choice.wantedCannotStart(app, snap) != nil:
		return choice.Applied.Number, true
	}
	return 0, false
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

// revisionKeys returns the revision of a spec with a workload, and the one that the workload has.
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
	case reported.Running != 0: // the Deployment is gone, or kubectl rollout undo has rewritten its annotations
		applied = revision.Key{Number: reported.Running, ID: history.Find(reported.Running).ID}
	case deployment != nil: // it is of a release without revisions, and has this spec if it was Ready with it
		applied.Number = 1
		if app.Status.Revision == nil && app.Status.ObservedGeneration == app.Generation {
			applied.ID = id
		}
	}
	last := revision.Key{Number: reported.Wanted, ID: reported.ID}
	wanted = revision.Next(id, history.Latest().Key, last, revision.RollbackOf(app).From, applied)
	if applied.Number == wanted.Number {
		applied = wanted
	}
	return wanted, applied
}

// revisionID returns the ID of the revision of a spec with a workload. Another spelling of a schedule is the same revision.
func revisionID(app *v1alpha1.Application) string {
	var credentials []string
	for _, s := range spec.InjectedServices(app) {
		credentials = append(credentials, s.Block+"="+s.Secret)
	}
	manifest, jobs := app.Spec, slices.Clone(app.Spec.GetJobs())
	for i := range jobs {
		jobs[i].Schedule = spec.SundayAsZero(spec.ExpandSchedule(jobs[i].Schedule))
	}
	manifest.Jobs = &jobs
	return revision.ID(&manifest, credentials)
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
		if problem := guard.CannotStart(app, snap, p); problem != nil && !hasSettled(app, snap, problem) {
			return problem
		}
	}
	return nil
}

// isRequestedRollback reports whether the annotation rollback applies to the wanted revision.
func (choice *Choice) isRequestedRollback(app *v1alpha1.Application) bool {
	return revision.RollbackOf(app).From == choice.Wanted
}

// rollbackTarget returns the revision that the annotation or the failure policy asks for, or 0.
func (choice *Choice) rollbackTarget(app *v1alpha1.Application, snap *live.Snapshot) int64 {
	history := snap.Revisions.History
	policy := ptr.Deref(app.Spec.Rollout, v1alpha1.Rollout{}).OnFailure
	switch {
	case choice.isRequestedRollback(app):
		return revision.RollbackOf(app).To
	case policy != v1alpha1.FailureRollback, !history.Find(choice.Wanted.Number).Failed, snap.Retry:
		return 0
	case choice.Applied != choice.Wanted: // it has happened, and goes no further back
		return choice.Applied.Number
	}
	return history.LastServed().Number
}

// chooseRollback runs the target if it can run. Otherwise the processes stay as they are.
func (choice *Choice) chooseRollback(app *v1alpha1.Application, snap *live.Snapshot) {
	switch {
	case choice.RollbackTo != choice.Applied.Number:
		choice.Refusal = choice.checkRollback(app, snap)
	case choice.AwaitsMigrationOfNewData(app, snap): // and none runs during a rollback
		choice.Refusal = lacksData(app, snap, choice.recordOf(app, snap, choice.Applied))
	}
	cause := "whose rollout has failed. Correct the spec, or try again with " + spec.RetryCommand(app)
	if choice.isRequestedRollback(app) {
		cause = fmt.Sprintf("as was asked. Correct the spec, or run kubectl terdut rollback --cancel -n %s application/%s",
			app.Namespace, app.Name)
	}
	switch {
	case choice.Refusal != "":
		choice.Held = status.Stalled("", v1alpha1.ReasonRollbackRefused, "revision %d cannot run: %s. It is to replace revision %d, %s",
			choice.RollbackTo, choice.Refusal, choice.Wanted.Number, cause)
	case snap.Migration.Running():
		choice.Held = spec.Progressing("the migration to end, before revision %d returns", choice.RollbackTo)
	default:
		choice.Run = revision.Key{Number: choice.RollbackTo, ID: cmp.Or(choice.appliedID(choice.RollbackTo), snap.Revisions.History.Find(choice.RollbackTo).ID)}
		choice.Held = status.Stalled("", v1alpha1.ReasonRolledBack, "revision %d runs in place of revision %d, %s",
			choice.RollbackTo, choice.Wanted.Number, cause)
	}
}

// appliedID returns the ID of a revision if the workload has it, or "".
func (choice *Choice) appliedID(number int64) string {
	if choice.Applied.Number == number {
		return choice.Applied.ID
	}
	return ""
}

// checkRollback returns why the target of a rollback cannot run, or "".
func (choice *Choice) checkRollback(app *v1alpha1.Application, snap *live.Snapshot) string {
	history, number := snap.Revisions.History, choice.RollbackTo
	switch record := history.Find(number); {
	case !history.Has(number):
		return "it is not recorded"
	case !record.HasServed():
		return "it has never served"
	case snap.Revisions.Content == nil:
		return "its record cannot be read"
	case lacksData(app, snap, record) != "":
		return lacksData(app, snap, record)
	case record.Files != "" && !snap.Existing.Has(kinds.ConfigMap.Named(record.Files)):
		return fmt.Sprintf("its files in ConfigMap %s are gone", record.Files)
	}
	for i := range snap.Revisions.Content.Processes {
		if reason := lacksService(app, snap, fromRecord(app, snap, &snap.Revisions.Content.Processes[i]).Uses); reason != "" {
			return reason
		}
	}
	return ""
}

// lacksData returns a reason if the data that a revision has served with is gone, or "".
func lacksData(app *v1alpha1.Application, snap *live.Snapshot, record *revision.Record) string {
	switch {
	case lacksDatabase(snap, record):
		return "the database that it ran on is gone or was replaced"
	case lacksVolume(app, snap, record):
		return "the volume that it ran on is gone or was replaced"
	}
	return ""
}

func lacksDatabase(snap *live.Snapshot, record *revision.Record) bool {
	cluster := snap.ClusterOrEmpty()
	return record.Database != "" && (record.Database != cluster.UID || cluster.DeletionTimestamp != nil)
}

func lacksVolume(app *v1alpha1.Application, snap *live.Snapshot, record *revision.Record) bool {
	claim := snap.ClaimOrEmpty(spec.Volume(app))
	return record.Volume != "" && (record.Volume != claim.UID || claim.DeletionTimestamp != nil)
}

// lacksService returns a reason if pods would miss a value, or the cache or queue that their credentials lead to, or "".
func lacksService(app *v1alpha1.Application, snap *live.Snapshot, uses []spec.Use) string {
	cache, queue := spec.Cache(app), spec.Queue(app)
	for _, use := range uses {
		switch {
		case use.Ref == kinds.Secret.Named(cache.ManagedSecret) && !snap.Existing.Has(kinds.Service.Named(cache.Name)):
			return "its cache is gone"
		case use.Ref == kinds.Secret.Named(queue.ManagedSecret) && snap.Queue == nil:
			return "its queue is gone"
		}
	}
	if problem := cmp.Or(guard.MissingData(app, snap), guard.CheckUses(app, snap, uses)); problem != nil {
		return problem.Message
	}
	return ""
}

// hasSettled reports whether a problem counts as over, because [Settled] assumes that it ends by itself.
// No volume is restored during a suspension.
func hasSettled(app *v1alpha1.Application, snap *live.Snapshot, problem *status.Error) bool {
	isInterrupted := app.Spec.Suspended && guard.RestoresVolume(app, snap)
	return snap.Settled && problem.Reason == v1alpha1.ReasonProgressing && !isInterrupted
}
