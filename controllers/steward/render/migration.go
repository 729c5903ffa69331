package render

import (
	"cmp"
	"encoding/json"
	"fmt"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	batchv1ac "k8s.io/client-go/applyconfigurations/batch/v1"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// migratesVolume reports whether the data of the migration is the volume, because there is no database.
func migratesVolume(app *v1alpha1.Application) bool {
	return app.Spec.Migration != nil && spec.Volume(app).Managed && spec.Database(app).Secret == ""
}

// MigrationID returns a hash of all that makes the migration run again: the image, the block and the data.
func MigrationID(app *v1alpha1.Application, snap *live.Snapshot) string {
	data := spec.Database(app).Secret
	switch {
	case spec.Database(app).Managed:
		data = cmp.Or(string(snap.ClusterOrEmpty().UID), "new")
	case migratesVolume(app):
		data = cmp.Or(string(snap.ClaimOrEmpty(spec.Volume(app)).UID), "new")
	}
	block, _ := json.Marshal(app.Spec.Migration) // it has nothing that fails
	return spec.Digest(fmt.Appendf(block, "%s %s", app.Spec.Workload.Image, data))
}

// Migrated reports whether the migration of the spec lets its pods start.
func Migrated(app *v1alpha1.Application, snap *live.Snapshot, choice *Choice) bool {
	if app.Spec.Workload == nil {
		return true
	}
	attempt := snap.Migration
	if app.Spec.Migration == nil {
		return !attempt.Running()
	}
	id := MigrationID(app, snap)
	return hasMigrated(snap, choice, id) || attempt.Is(id) && attempt.Succeeded()
}

// awaitsMigrationOfNewData reports whether the data of the running revision was replaced, and lacks its migration or that of the
// spec. No pod may start then.
func awaitsMigrationOfNewData(app *v1alpha1.Application, snap *live.Snapshot, choice *Choice) bool {
	hasMigration := app.Spec.Migration != nil
	isPending := hasMigration && !Migrated(app, snap, choice)
	if choice.Run == choice.Wanted {
		return isPending
	}
	switch record := recordOf(app, snap, choice, choice.Run); {
	case !isPending && record.Migration.ID == "":
		return false
	case !isPending && hasMigration && record.Image == app.Spec.Workload.Image: // the spec has migrated for it
		return false
	case hasOnlyVolume(app, record):
		return lacksVolume(app, snap, record)
	default:
		return lacksDatabase(snap, record)
	}
}

// hasOnlyVolume reports whether a revision has the volume and no database. A record does not name an external one: that of the
// spec counts.
func hasOnlyVolume(app *v1alpha1.Application, record *revision.Record) bool {
	database := spec.Database(app)
	isExternal := database.Secret != "" && !database.Managed
	return record.Volume != "" && record.Database == "" && !isExternal
}

// needsMigratedVolume reports whether the volume is the data of a migration: that of the spec, or that of the revision which the
// processes still have.
func needsMigratedVolume(app *v1alpha1.Application, snap *live.Snapshot, choice *Choice) bool {
	if !spec.Volume(app).Managed {
		return false
	}
	record := recordOf(app, snap, choice, choice.Applied)
	return migratesVolume(app) || record.Migration.ID != "" && hasOnlyVolume(app, record)
}

// hasMigrated reports whether the success of a migration is recorded. That of the revision that served last counts until
// another has served: its pods may still run, and its migration may not understand the newer schema.
func hasMigrated(snap *live.Snapshot, choice *Choice, id string) bool {
	history, success := snap.Revisions.History, revision.Migration{ID: id, Result: revision.Succeeded}
	return snap.LastMigration() == id ||
		history.Find(choice.Wanted.Number).Migration == success || history.LastServed().Migration == success
}

// hasFailed reports whether a migration was the last one to end, has failed, and has no Job any more.
func hasFailed(snap *live.Snapshot, id string) bool {
	last := snap.Revisions.History.LastMigration()
	return last.ID == id && last.Result == revision.Failed && !snap.Migration.Is(id)
}

// MigrationHasFailed reports whether the migration of the spec has failed, and is not run again.
func MigrationHasFailed(app *v1alpha1.Application, snap *live.Snapshot, choice *Choice) bool {
	if app.Spec.Migration == nil || snap.Retry {
		return false
	}
	id := MigrationID(app, snap)
	return !Migrated(app, snap, choice) && (hasFailed(snap, id) || snap.Migration.Is(id) && snap.Migration.Failed())
}

// migrationResult returns what the record of the wanted revision says about its migration, given what it has said so far.
func migrationResult(app *v1alpha1.Application, snap *live.Snapshot, choice *Choice, before revision.Migration) revision.Migration {
	if app.Spec.Migration == nil {
		return before
	}
	id, attempt := MigrationID(app, snap), snap.Migration
	result := before
	switch {
	case Migrated(app, snap, choice):
		return revision.Migration{ID: id, Result: revision.Succeeded}
	case hasFailed(snap, id):
		result = snap.Revisions.History.LastMigration()
	case attempt.Is(id) && attempt.Failed() && before.Job != attempt.Job.UID:
		result = revision.Migration{ID: id, Result: revision.Failed, Job: attempt.Job.UID}
	}
	superseded := attempt.Is(id) && attempt.Job.UID != result.Job
	if result.Result == revision.Failed && (retriesMigration(snap, choice) || superseded) {
		result.Result = revision.Retried
	}
	return result
}

// retriesMigration reports whether another attempt is asked for. None is made during a rollback.
func retriesMigration(snap *live.Snapshot, choice *Choice) bool {
	return snap.Retry && choice.RollbackTo == 0
}

// migrationRecord returns the annotation of the workload that names the migration of its revision. It outlives the Job.
func migrationRecord(app *v1alpha1.Application, snap *live.Snapshot, choice *Choice) map[string]string {
	var id string
	switch record := snap.Revisions.History.Find(choice.Run.Number); {
	case choice.Held == nil && app.Spec.Migration != nil:
		id = MigrationID(app, snap)
	case choice.Held == nil:
	case hasRevision(app, snap, choice, kinds.Deployment.Named(app.Name), choice.Run):
		id = snap.LastMigration()
	case record.Migration.Result == revision.Succeeded:
		id = record.Migration.ID
	}
	if id == "" {
		return nil
	}
	return map[string]string{v1alpha1.AnnotationMigration: id}
}

// migrationWarnings returns a warning if migration and pods may run different code.
func migrationWarnings(app *v1alpha1.Application) []string {
	if app.Spec.Migration == nil || !spec.HasMovingTag(app.Spec.Workload.Image) {
		return nil
	}
	return []string{"spec.workload.image has a tag that moves, so pods can get code whose migration has not run: " +
		"name a version or a digest"}
}

// RenderMigration returns the Job, until its success is recorded. None runs during a rollback.
func RenderMigration(app *v1alpha1.Application, snap *live.Snapshot, choice *Choice, running []spec.Process) []child.Child {
	if app.Spec.Migration == nil || choice.RollbackTo != 0 || hasMigrated(snap, choice, MigrationID(app, snap)) {
		return nil
	}
	p, id, attempt := spec.MigrationOf(app), MigrationID(app, snap), snap.Migration
	object := batchv1ac.Job(p.Name, app.Namespace).
		WithLabels(child.LabelsOf(app, p.Label)).
		WithAnnotations(choice.Wanted.Annotations()).
		WithAnnotations(map[string]string{v1alpha1.AnnotationMigration: id}).
		WithAnnotations(live.RetryAnnotations(app)).
		WithSpec(withWaitContainer(app, snap, choice, running, p, jobSpec(app, snap, p, app.Spec.Migration.Timeout)))
	if spec.Database(app).Managed { // with a second owner, it outlives a foreground deletion of the Application
		object.WithOwnerReferences(apply.As[metav1ac.OwnerReferenceApplyConfiguration](child.ClusterAsOwner(app, snap.ClusterOrEmpty().UID)))
	}
	job := processChild(app, snap, p, object)
	job.Lifecycle = child.Once
	job.Obsolete = migrationIsObsolete(app, snap, choice)
	job.Warnings = processWarnings(app, snap, p)
	switch {
	case attempt.Is(id) && !job.Obsolete: // it has started
		job.Needs, job.After, job.SkipApply = nil, nil, nil
	case attempt.Leftover != "":
		job.SkipApply = spec.Progressing("pod %s of the previous migration to end", attempt.Leftover)
		job.SkipApply.After = migrationInterval
	case attempt.Running():
		job.SkipApply = spec.Progressing("the previous migration to end: see kubectl -n %s logs job/%s", app.Namespace, p.Name)
		job.SkipApply.After = migrationInterval
	case app.Spec.Suspended:
		job.SkipApply = status.Waiting("", v1alpha1.ReasonSuspended, "the migration starts when the Application is resumed")
	case hasFailed(snap, id) && !snap.Retry:
		job.SkipApply = MigrationFailure(app, "has failed, and its Job is gone")
	case snap.Foreign.Has(kinds.Deployment.Named(app.Name)): // its pods may use the same database
		job.SkipApply = spec.Progressing("the name conflict of %s to end", kinds.Deployment.Named(app.Name))
	default: // until the workload can start, its revision has no record that could keep the result
		job.SkipApply = cmp.Or(job.SkipApply, guard.CannotStart(app, snap, spec.WorkloadOf(app)), awaitData(app, snap))
	}
	return []child.Child{job}
}

// migrationInterval is the time between two looks at a previous migration. Pods and restored Jobs are not watched.
const migrationInterval = 15 * time.Second

// migrationIsObsolete reports whether the existing Job has to make way for another.
func migrationIsObsolete(app *v1alpha1.Application, snap *live.Snapshot, choice *Choice) bool {
	switch attempt := snap.Migration; {
	case attempt.Job == nil, attempt.Running():
		return false
	case !attempt.Is(MigrationID(app, snap)), attempt.NeverStarted:
		return true
	case attempt.Stuck != nil: // a later revision may have what it lacks, such as a pull secret
		return snap.Retry || app.Spec.Suspended || revision.KeyOf(attempt.Job.Annotations).ID != choice.Wanted.ID
	default:
		return snap.Retry && attempt.Failed()
	}
}

// KeepsMigration reports whether a Job of the migration stays although it is not rendered. One that has ended stays for its log.
// One whose injected container runs on is deleted, because it would end as failed.
func KeepsMigration(app *v1alpha1.Application, snap *live.Snapshot, choice *Choice) bool {
	attempt := snap.Migration
	switch {
	case attempt.Job == nil, attempt.Running(): // one that was not read is new
		return true
	case app.Spec.Migration == nil:
		return false
	}
	if attempt.Condition(batchv1.JobComplete) != nil {
		return attempt.Is(snap.LastMigration()) || attempt.Is(MigrationID(app, snap))
	}
	return attempt.Failed() && attempt.Is(MigrationID(app, snap)) && !Migrated(app, snap, choice)
}

// MigrationFailure returns the problem of the migration of the spec. how is the predicate of the sentence.
func MigrationFailure(app *v1alpha1.Application, how string) *status.Error {
	return status.Stalled("", v1alpha1.ReasonMigrationFailed, "the migration for %s %s. No pod gets this version. %s",
		app.Spec.Workload.Image, how, HowToRetry(app))
}

// HowToRetry returns a sentence on how to run a migration again.
func HowToRetry(app *v1alpha1.Application) string {
	return "To try again, change the image or spec.migration, or run " + spec.RetryCommand(app)
}
