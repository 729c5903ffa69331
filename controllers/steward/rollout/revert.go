package rollout

import (
	"fmt"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// A revert is a change of the spec back to an older image. It runs the migration of that image again, because some
// migration tools undo later migrations at that point. Other tools, such as Alembic, exit with an error if the schema
// is newer than they expect. That error must not block the revert and keep the faulty release running.

// RevertTarget detects whether the spec reverts to an older release. That is the case if the migration in the spec
// first succeeded before the migration of the running revision did, on the same data. It returns the number of the
// revision that most recently had all its pods ready after the older migration. It returns 0 if the change is not a
// revert or if that cannot be determined.
func (choice *Choice) RevertTarget(app *v1alpha1.Application, snap *live.Snapshot) int64 {
	history := snap.Revisions.History
	id := MigrationID(app, snap)
	target := history.WithMigration(id, revision.Succeeded).LastServed()
	if target.Number == 0 {
		return 0
	}
	running := choice.recordOf(app, snap, choice.Applied)
	isOlder := history.FirstSuccess(id) < history.FirstSuccess(running.Migration.ID)
	if !isOlder || !staysOnData(app, snap, running, target) {
		return 0
	}
	return target.Number
}

// staysOnData reports whether a revert is known to use the same database or volume as the running revision. If the data
// differs, a migration error cannot be attributed to the running revision's newer schema.
func staysOnData(app *v1alpha1.Application, snap *live.Snapshot, running, target *revision.Record) bool {
	workload := snap.Workload.Deployment
	switch {
	case workload == nil, running.Database != target.Database:
		return false
	case migratesVolume(app) && running.Volume != target.Volume:
		return false
	}
	return !spec.IsCutover(spec.DatabaseSecretOf(&workload.Spec.Template.Spec), spec.WorkloadOf(app).DatabaseSecret())
}

// HowToSkipMigration returns a sentence that tells the user how to bypass a failed migration with a rollback. The
// target is an earlier revision that has the same migration and has had all its pods ready. It returns "" if there is
// no such revision.
func (choice *Choice) HowToSkipMigration(app *v1alpha1.Application, snap *live.Snapshot) string {
	earlier := snap.Revisions.History.Before(choice.Wanted.Number)
	targetRevision := earlier.WithMigration(MigrationID(app, snap), revision.Succeeded, revision.Tolerated).LastServed().Number
	if targetRevision == 0 {
		return ""
	}
	return fmt.Sprintf(". This image has run successfully before. If it works with the current schema, you can roll "+
		"back to it, which skips the migration: kubectl terdut rollback -n %s application/%s --to %d",
		app.Namespace, app.Name, targetRevision)
}
