package rollout

import (
	"cmp"
	"fmt"

	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// rollbackTarget returns the number of the revision to roll back to, as requested by the `rollback` annotation or by
// spec.rollout.onFailure. It returns 0 if no rollback is requested.
func (choice *Choice) rollbackTarget(app *v1alpha1.Application, snap *live.Snapshot) int64 {
	history := snap.Revisions.History
	policy := ptr.Deref(app.Spec.Rollout, v1alpha1.Rollout{}).OnFailure
	switch {
	case choice.isRequestedRollback(app):
		return revision.RollbackOf(app).To
	case policy != v1alpha1.FailureRollback, !history.Find(choice.Wanted.Number).Failed, snap.Retry:
		return 0
	// The automatic rollback has already happened. Stay on that revision instead of going further back.
	case choice.Applied != choice.Wanted:
		return choice.Applied.Number
	}
	return history.LastServed().Number
}

// isRequestedRollback reports whether the Application has a `rollback` annotation that applies to the revision in the
// current spec.
func (choice *Choice) isRequestedRollback(app *v1alpha1.Application) bool {
	return revision.RollbackOf(app).From == choice.Wanted
}

// chooseRollback selects the target of the rollback as the revision to run. If the rollback is rejected, or has to wait
// for a running migration, the processes keep their current revision. In every case it sets Held to a message for the
// status.
func (choice *Choice) chooseRollback(app *v1alpha1.Application, snap *live.Snapshot) {
	switch {
	case choice.RollbackTo != choice.Applied.Number && choice.isRequestedRollback(app):
		choice.Rejection = choice.checkRollback(app, snap)
	case choice.RollbackTo != choice.Applied.Number:
		choice.Rejection = cmp.Or(checkSameDatabase(app, snap, choice.RollbackTo), choice.checkRollback(app, snap))
	// The replaced database or volume needs a migration, but no migration runs during a rollback.
	case choice.AwaitsMigrationOfNewData(app, snap):
		choice.Rejection = lacksData(app, snap, choice.recordOf(app, snap, choice.Applied))
	}
	if choice.Rejection == "" && choice.RollbackTo == choice.Applied.Number && choice.awaitsAcceptance(app) {
		choice.Rejection = checkStart(app, snap, choice.recordOf(app, snap, choice.Applied))
	}
	cause := "whose rollout has failed. Correct the spec, or retry the rollout with " + spec.RetryCommand(app)
	if choice.isRequestedRollback(app) {
		cause = fmt.Sprintf("because a rollback was requested. Correct the spec, or deploy revision %d again with "+
			"kubectl terdut rollback --cancel -n %s application/%s", choice.Wanted.Number, app.Namespace, app.Name)
	}
	switch {
	case choice.Rejection != "":
		choice.Held = status.Stalled("", v1alpha1.ReasonRollbackRefused,
			"the rollback is rejected because revision %d cannot run: %s. The operator tried to roll back from "+
				"revision %d, %s",
			choice.RollbackTo, choice.Rejection, choice.Wanted.Number, cause)
	case snap.Migration.Running():
		choice.Held = spec.Progressing("the migration to finish before rolling back to revision %d", choice.RollbackTo)
	default:
		id := cmp.Or(choice.appliedID(choice.RollbackTo), snap.Revisions.History.Find(choice.RollbackTo).ID)
		choice.Run = revision.Key{Number: choice.RollbackTo, ID: id}
		choice.Held = status.Stalled("", v1alpha1.ReasonRolledBack, "the Application is rolled back: revision %d runs "+
			"instead of revision %d, %s",
			choice.RollbackTo, choice.Wanted.Number, cause)
	}
}

// awaitsAcceptance reports whether a user has requested the rollback and the status does not yet show it as accepted.
// Until then, the operator keeps checking that the target revision can start, even if the workload already has it. If a
// Secret or ConfigMap goes missing later, that is reported as a problem of the processes and does not reject the
// rollback.
func (choice *Choice) awaitsAcceptance(app *v1alpha1.Application) bool {
	reported := ptr.Deref(app.Status.Revision, v1alpha1.RevisionStatus{}).Rollback
	isAccepted := reported != nil && reported.To == choice.RollbackTo && reported.Refusal == ""
	return choice.isRequestedRollback(app) && !isAccepted
}

// appliedID returns the ID of the revision that the workload currently has if that revision has the given number.
// Otherwise it returns "".
func (choice *Choice) appliedID(number int64) string {
	if choice.Applied.Number == number {
		return choice.Applied.ID
	}
	return ""
}

// checkSameDatabase returns a rejection message if the given revision uses a different database than the spec, and ""
// otherwise. snap.Revisions.Content must either be nil or belong to that revision.
func checkSameDatabase(app *v1alpha1.Application, snap *live.Snapshot, number int64) string {
	content := snap.Revisions.Content
	if content == nil {
		return ""
	}
	old := spec.RecordedDatabaseSecret(&content.Processes[0])
	current := spec.WorkloadOf(app).DatabaseSecret()
	if !spec.IsCutover(current, old) {
		return ""
	}
	return CutoverRejection(app, number, old, current)
}

// CutoverRejection returns the message that rejects a rollback to a revision with a different database. Such a rollback is
// allowed only if a user names the revision explicitly, and the message lists the user's options. The status
// truncates the message at 300 characters, so a longer text would cut off the command.
func CutoverRejection(app *v1alpha1.Application, targetRevision int64, old, current string) string {
	return fmt.Sprintf("the revision uses the old database (Secret %s), not the current one (Secret %s). To keep the "+
		"current one, set a working image in the manifest. To return without newer rows, set the old database in "+
		"the manifest, or run kubectl terdut rollback -n %s application/%s --to %d",
		old, current, app.Namespace, app.Name, targetRevision)
}

// checkRollback returns the reason why the target revision of a rollback cannot run, or "" if it can run.
func (choice *Choice) checkRollback(app *v1alpha1.Application, snap *live.Snapshot) string {
	history := snap.Revisions.History
	number := choice.RollbackTo
	record := history.Find(number)
	switch {
	case !history.Has(number):
		return "the revision is not in the revision history"
	case !record.WasRolledOut():
		return "there is no record that the revision was ever rolled out"
	case snap.Revisions.Content == nil:
		return "the stored ControllerRevision cannot be read"
	}
	return checkStart(app, snap, record)
}

// checkStart returns the reason why a stored revision cannot start new pods, or "" if it can. snap.Revisions.Content
// must belong to that revision. If it is nil, nothing can be checked and the result is "".
func checkStart(app *v1alpha1.Application, snap *live.Snapshot, record *revision.Record) string {
	switch {
	case snap.Revisions.Content == nil:
		return ""
	case lacksData(app, snap, record) != "":
		return lacksData(app, snap, record)
	case record.Files != "" && !snap.Existing.Has(kinds.ConfigMap.Named(record.Files)):
		return fmt.Sprintf("ConfigMap %s, which contained the revision's files, no longer exists", record.Files)
	}
	for i := range snap.Revisions.Content.Processes {
		process := fromRecord(app, snap, &snap.Revisions.Content.Processes[i])
		// A missing value would affect only the runs of this CronJob, and the JobsReady condition reports that. It does
		// not block the rollback.
		if process.CronJob != nil {
			continue
		}
		if reason := lacksService(app, snap, process.Uses); reason != "" {
			return reason
		}
	}
	if problem := guard.CheckClaims(snap, spec.ClaimsOf(&snap.Revisions.Content.Processes[0])); problem != nil {
		return problem.Message
	}
	return ""
}

// lacksData returns a message if the database or volume that a revision ran with has been deleted or replaced.
// Otherwise it returns "".
func lacksData(app *v1alpha1.Application, snap *live.Snapshot, record *revision.Record) string {
	switch {
	case lacksDatabase(snap, record):
		return "the database that the revision used has been deleted or replaced"
	case lacksVolume(app, snap, record):
		return "the volume that the revision used has been deleted or replaced"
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

// lacksService returns a message if pods that read the given Secret and ConfigMap values could not work, and ""
// otherwise. It reports the first of these problems:
//   - The values are credentials for a managed cache or queue that no longer exists.
//   - [guard.MissingData] finds that the Application's data is lost, being restored or unsuitable for the spec. This
//     check does not depend on the given values.
//   - [guard.CheckUses] rejects the values, for example because a required one is missing.
func lacksService(app *v1alpha1.Application, snap *live.Snapshot, uses []spec.Use) string {
	cache := spec.Cache(app)
	queue := spec.Queue(app)
	for _, use := range uses {
		switch {
		case use.Ref == kinds.Secret.Named(cache.ManagedSecret) && !snap.Existing.Has(kinds.Service.Named(cache.Name)):
			return "the cache that the revision used no longer exists"
		case use.Ref == kinds.Secret.Named(queue.ManagedSecret) && snap.Queue == nil:
			return "the queue that the revision used no longer exists"
		}
	}
	if problem := cmp.Or(guard.MissingData(app, snap), guard.CheckUses(app, snap, uses)); problem != nil {
		return problem.Message
	}
	return ""
}
