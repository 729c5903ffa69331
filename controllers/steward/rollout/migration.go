package rollout

import (
	"cmp"
	"encoding/json"
	"fmt"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// MigrationID returns a hash of the inputs that cause the migration to run again when they change: the workload's
// image, spec.migration, and the identity of the database or volume that is migrated.
func MigrationID(app *v1alpha1.Application, snap *live.Snapshot) string {
	data := spec.Database(app).Secret
	switch {
	case spec.Database(app).Managed:
		data = cmp.Or(string(snap.ClusterOrEmpty().UID), "new")
	case migratesVolume(app):
		data = cmp.Or(string(snap.ClaimOrEmpty(spec.Volume(app)).UID), "new")
	}
	// Marshaling cannot fail for the field types of a spec.
	block, _ := json.Marshal(app.Spec.Migration)
	return spec.Digest(fmt.Appendf(block, "%s %s", app.Spec.Workload.Image, data))
}

// Migrated reports whether the pods of the revision in the spec may start as far as migrations are concerned. The
// migration must have succeeded, or have failed in a way that is tolerated. If the spec has no migration, the only
// condition is that no previous migration is still running.
func (choice *Choice) Migrated(app *v1alpha1.Application, snap *live.Snapshot) bool {
	if app.Spec.Workload == nil {
		return true
	}
	if app.Spec.Migration == nil {
		return !snap.Migration.Running()
	}
	return choice.FinalResult(snap, MigrationID(app, snap)) != ""
}

// FinalResult returns Succeeded or Tolerated if the migration with the given ID has a result that allows pods to start.
// Otherwise it returns "". It considers both the recorded results and the current migration Job.
func (choice *Choice) FinalResult(snap *live.Snapshot, id string) revision.Result {
	if recorded := choice.RecordedResult(snap, id); recorded != "" {
		return recorded
	}
	if attempt := snap.Migration.Result(); attempt.Clears(id) {
		return attempt.Result
	}
	return ""
}

// AwaitsMigrationOfNewData reports whether the database or volume of the running revision has been replaced, and the
// replacement has not yet been migrated for that revision or for the current spec. No pod may start while this is true.
func (choice *Choice) AwaitsMigrationOfNewData(app *v1alpha1.Application, snap *live.Snapshot) bool {
	hasMigration := app.Spec.Migration != nil
	isPending := hasMigration && !choice.Migrated(app, snap)
	if choice.Run == choice.Wanted {
		return isPending
	}
	switch record := choice.recordOf(app, snap, choice.Run); {
	case !isPending && record.Migration.ID == "":
		return false
	// The migration in the spec has finished, and it covers the running revision because both use the same image.
	case !isPending && hasMigration && record.Image == app.Spec.Workload.Image:
		return false
	case hasOnlyVolume(app, record):
		return lacksVolume(app, snap, record)
	default:
		return lacksDatabase(snap, record)
	}
}

// migratesVolume reports whether the migration in the spec operates on the volume. This is the case if the Application
// has a volume but no database.
func migratesVolume(app *v1alpha1.Application) bool {
	return app.Spec.Migration != nil && spec.Volume(app).Managed && spec.Database(app).Secret == ""
}

// hasOnlyVolume reports whether a recorded revision used a volume but no database. Records do not mention external
// databases, so an external database in the current spec is assumed to apply to the revision as well.
func hasOnlyVolume(app *v1alpha1.Application, record *revision.Record) bool {
	database := spec.Database(app)
	isExternal := database.Secret != "" && !database.Managed
	return record.Volume != "" && record.Database == "" && !isExternal
}

// NeedsMigratedVolume reports whether the volume is the target of a migration, either in the current spec or in the
// revision that the processes still run.
func (choice *Choice) NeedsMigratedVolume(app *v1alpha1.Application, snap *live.Snapshot) bool {
	if !spec.Volume(app).Managed {
		return false
	}
	record := choice.recordOf(app, snap, choice.Applied)
	return migratesVolume(app) || (record.Migration.ID != "" && hasOnlyVolume(app, record))
}

// RecordedResult is like [Choice.FinalResult], but it considers only recorded results and ignores the migration Job.
//
// A migration also counts as done if it belongs to the revision that most recently had all its pods ready. If the spec
// returns to that revision before another one has become ready, the migration is not run again. The pods of that
// revision may still be running, and its migration may not understand a newer schema.
func (choice *Choice) RecordedResult(snap *live.Snapshot, id string) revision.Result {
	history := snap.Revisions.History
	wanted := history.Find(choice.Wanted.Number)
	for _, recorded := range []revision.Migration{wanted.Migration, snap.LastMigration(), history.LastServed().Migration} {
		if recorded.Clears(id) {
			return recorded.Result
		}
	}
	return ""
}

// HasRecordedFailure reports whether the most recent migration result in the history is a failure of the migration with
// the given ID, and the Job of that migration no longer exists.
func HasRecordedFailure(snap *live.Snapshot, id string) bool {
	last := snap.Revisions.History.LastMigration()
	return last.ID == id && last.Result == revision.Failed && !snap.Migration.Is(id)
}

// MigrationHasFailed reports whether the migration in the spec has failed and no further attempt has been requested.
func (choice *Choice) MigrationHasFailed(app *v1alpha1.Application, snap *live.Snapshot) bool {
	if app.Spec.Migration == nil || choice.Migrated(app, snap) || IsRetryRequested(app, snap) {
		return false
	}
	id := MigrationID(app, snap)
	return HasRecordedFailure(snap, id) || (snap.Migration.Is(id) && snap.Migration.Failed())
}

// MigrationResult returns the migration result to store in the ControllerRevision of the revision in the spec. The
// before parameter is the result that is currently stored there.
func (choice *Choice) MigrationResult(
	app *v1alpha1.Application, snap *live.Snapshot, before revision.Migration,
) revision.Migration {
	if app.Spec.Migration == nil {
		return before
	}
	id := MigrationID(app, snap)
	attempt := snap.Migration
	result := before
	switch final := choice.FinalResult(snap, id); {
	case final != "":
		return revision.Migration{ID: id, Result: final}
	case HasRecordedFailure(snap, id):
		result = snap.Revisions.History.LastMigration()
	case attempt.Is(id) && attempt.Failed() && before.Job != attempt.Job.UID:
		result = attempt.Result()
	}
	superseded := attempt.Is(id) && attempt.Job.UID != result.Job
	if result.Result == revision.Failed && (choice.retriesMigration(snap) || superseded) {
		result.Result = revision.Retried
	}
	return result
}

// retriesMigration reports whether the `reconcile` annotation requests another attempt at a failed migration. It
// returns false during a rollback, when no migration runs.
func (choice *Choice) retriesMigration(snap *live.Snapshot) bool {
	return snap.Retry && choice.RollbackTo == 0
}

// MigrationAnnotations returns the `migration` annotation for the workload's Deployment, which identifies the migration
// that preceded the running revision. The annotation preserves this result after the migration Job has been deleted. It
// returns nil if there is no result to store.
func (choice *Choice) MigrationAnnotations(app *v1alpha1.Application, snap *live.Snapshot) map[string]string {
	var migration revision.Migration
	switch {
	case choice.Held == nil:
		if app.Spec.Migration == nil {
			return nil
		}
		migration.ID = MigrationID(app, snap)
		migration.Result = choice.FinalResult(snap, migration.ID)
	case choice.HasRevision(app, snap, kinds.Deployment.Named(app.Name), choice.Run):
		migration = snap.LastMigration()
	default:
		migration = snap.Revisions.History.Find(choice.Run.Number).Migration
	}
	value := migration.Annotation()
	if value == "" {
		return nil
	}
	return map[string]string{v1alpha1.AnnotationMigration: value}
}
