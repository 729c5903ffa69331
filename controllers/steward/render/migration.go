package render

import (
	"cmp"
	"encoding/json"
	"fmt"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	batchv1ac "k8s.io/client-go/applyconfigurations/batch/v1"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
)

// LiveMigration are the facts about the Job of the migration.
type LiveMigration struct {
	Job *batchv1.Job
	// Stuck is why its pod cannot start, or nil.
	Stuck *status.Error
	// NodeLost is the problem if the node of its pod does not answer, or nil. The pod may still run there.
	NodeLost *status.Error
	// ExitCode is that of the migration's container if it has ended while an injected one keeps the Job running, or nil.
	ExitCode *int32
	// NeverStarted is true if the Job has timed out without a pod.
	NeverStarted bool
	// Leftover names a pod that runs although its Job is deleted, and Hangs one that should have ended long ago. Both may be "".
	Leftover, Hangs string
}

// Condition returns a condition of the Job if it is True, or nil.
func (m LiveMigration) Condition(conditionType batchv1.JobConditionType) *batchv1.JobCondition {
	return JobCondition(m.Job, conditionType)
}

// JobCondition returns a condition of a Job if it is True, or nil. The Job may be nil.
func JobCondition(job *batchv1.Job, conditionType batchv1.JobConditionType) *batchv1.JobCondition {
	if job == nil {
		return nil
	}
	for i := range job.Status.Conditions {
		if c := &job.Status.Conditions[i]; c.Type == conditionType && c.Status == corev1.ConditionTrue {
			return c
		}
	}
	return nil
}

// Succeeded reports whether the migration of the Job has succeeded.
func (m LiveMigration) Succeeded() bool {
	return m.Condition(batchv1.JobComplete) != nil || m.ExitCode != nil && *m.ExitCode == 0
}

// Failed reports whether the migration of the Job was attempted, and has failed.
func (m LiveMigration) Failed() bool {
	return m.Condition(batchv1.JobFailed) != nil && !m.NeverStarted || m.ExitCode != nil && *m.ExitCode != 0
}

// Running reports whether a migration may be changing the database. Nothing but its timeout ends it then.
func (m LiveMigration) Running() bool {
	return m.Leftover != "" || m.Job != nil && m.Stuck == nil && !m.NeverStarted && !m.Succeeded() && !m.Failed()
}

// Is reports whether the Job is that of the migration with an ID.
func (m LiveMigration) Is(id string) bool {
	return m.Job != nil && m.Job.Annotations[v1alpha1.AnnotationMigration] == id
}

// Migration returns the Job of the migration. All versions have one name, so that no two run at once.
func Migration(app *v1alpha1.Application) Ref { return Ref{Job, v1alpha1.MigrationName(app.Name)} }

// MigrationPods returns the labels of the pods of all migrations.
func MigrationPods(app *v1alpha1.Application) map[string]string {
	return selector(app.Name + ".migration")
}

// LastMigration returns the ID of the migration that the workload was rolled out after, or "".
func (in *Inputs) LastMigration() string {
	if in.Workload.Deployment == nil {
		return ""
	}
	return in.Workload.Deployment.Annotations[v1alpha1.AnnotationMigration]
}

// migratesVolume reports whether the data of the migration is the volume, because there is no database.
func (r *renderer) migratesVolume() bool {
	return r.app.Spec.Migration != nil && Volume(r.app).Managed && Database(r.app).Secret == ""
}

// migrationID returns a hash of all that makes the migration run again: the image, the block and the data.
func (r *renderer) migrationID() string {
	data := Database(r.app).Secret
	switch {
	case Database(r.app).Managed:
		data = cmp.Or(string(r.liveCluster().UID), "new")
	case r.migratesVolume():
		data = cmp.Or(string(r.liveClaim(Volume(r.app)).UID), "new")
	}
	block, _ := json.Marshal(r.app.Spec.Migration) // it has nothing that fails
	return digest(fmt.Appendf(block, "%s %s", r.app.Spec.Workload.Image, data))
}

// Migrated reports whether the migration of the spec lets its pods start.
func Migrated(app *v1alpha1.Application, in Inputs) bool {
	return app.Spec.Workload == nil || newRenderer(app, in).migrated()
}

// migrated reports whether pods may get the template of the spec.
func (r *renderer) migrated() bool {
	attempt := r.in.Migration
	if r.app.Spec.Migration == nil {
		return !attempt.Running()
	}
	id := r.migrationID()
	return r.hasMigrated(id) || attempt.Is(id) && attempt.Succeeded()
}

// awaitsMigrationOfNewData reports whether the data of the running revision was replaced, and lacks its migration or that of the
// spec. No pod may start then.
func (r *renderer) awaitsMigrationOfNewData() bool {
	hasMigration := r.app.Spec.Migration != nil
	isPending := hasMigration && !r.migrated()
	if r.choice.Run == r.choice.Wanted {
		return isPending
	}
	switch record := r.recordOf(r.choice.Run); {
	case !isPending && record.Migration.ID == "":
		return false
	case !isPending && hasMigration && record.Image == r.app.Spec.Workload.Image: // the spec has migrated for it
		return false
	case r.hasOnlyVolume(record):
		return r.lacksVolume(record)
	default:
		return r.lacksDatabase(record)
	}
}

// hasOnlyVolume reports whether a revision has the volume and no database. A record does not name an external one: that of the
// spec counts.
func (r *renderer) hasOnlyVolume(record *revision.Record) bool {
	database := Database(r.app)
	isExternal := database.Secret != "" && !database.Managed
	return record.Volume != "" && record.Database == "" && !isExternal
}

// needsMigratedVolume reports whether the volume is the data of a migration: that of the spec, or that of the revision which the
// processes still have.
func (r *renderer) needsMigratedVolume() bool {
	if !Volume(r.app).Managed {
		return false
	}
	record := r.recordOf(r.choice.Applied)
	return r.migratesVolume() || record.Migration.ID != "" && r.hasOnlyVolume(record)
}

// hasMigrated reports whether the success of a migration is recorded. That of the revision that served last counts until
// another has served: its pods may still run, and its migration may not understand the newer schema.
func (r *renderer) hasMigrated(id string) bool {
	history, success := r.in.Revisions.History, revision.Migration{ID: id, Result: revision.Succeeded}
	return r.in.LastMigration() == id ||
		history.Find(r.choice.Wanted.Number).Migration == success || history.LastServed().Migration == success
}

// hasFailed reports whether a migration was the last one to end, has failed, and has no Job any more.
func (r *renderer) hasFailed(id string) bool {
	last := r.in.Revisions.History.LastMigration()
	return last.ID == id && last.Result == revision.Failed && !r.in.Migration.Is(id)
}

// MigrationHasFailed reports whether the migration of the spec has failed, and is not run again.
func MigrationHasFailed(app *v1alpha1.Application, in Inputs) bool {
	return newRenderer(app, in).migrationHasFailed()
}

func (r *renderer) migrationHasFailed() bool {
	if r.app.Spec.Migration == nil || r.in.Retry {
		return false
	}
	id := r.migrationID()
	return !r.migrated() && (r.hasFailed(id) || r.in.Migration.Is(id) && r.in.Migration.Failed())
}

// migrationResult returns what the record of the wanted revision says about its migration, given what it has said so far.
func (r *renderer) migrationResult(before revision.Migration) revision.Migration {
	if r.app.Spec.Migration == nil {
		return before
	}
	id, attempt := r.migrationID(), r.in.Migration
	result := before
	switch {
	case r.migrated():
		return revision.Migration{ID: id, Result: revision.Succeeded}
	case r.hasFailed(id):
		result = r.in.Revisions.History.LastMigration()
	case attempt.Is(id) && attempt.Failed() && before.Job != attempt.Job.UID:
		result = revision.Migration{ID: id, Result: revision.Failed, Job: attempt.Job.UID}
	}
	superseded := attempt.Is(id) && attempt.Job.UID != result.Job
	if result.Result == revision.Failed && (r.retriesMigration() || superseded) {
		result.Result = revision.Retried
	}
	return result
}

// Answers reports whether the Job is the attempt that the annotation reconcile has asked for.
func (m LiveMigration) Answers(app *v1alpha1.Application) bool {
	return m.Job != nil && answersRetry(app, m.Job.Annotations)
}

// retriesMigration reports whether another attempt is asked for. None is made during a rollback.
func (r *renderer) retriesMigration() bool { return r.in.Retry && r.choice.RollbackTo == 0 }

// migrationRecord returns the annotation of the workload that names the migration of its revision. It outlives the Job.
func (r *renderer) migrationRecord() map[string]string {
	var id string
	switch record := r.in.Revisions.History.Find(r.choice.Run.Number); {
	case r.choice.Held == nil && r.app.Spec.Migration != nil:
		id = r.migrationID()
	case r.choice.Held == nil:
	case r.hasRevision(r.ref(Deployment), r.choice.Run):
		id = r.in.LastMigration()
	case record.Migration.Result == revision.Succeeded:
		id = record.Migration.ID
	}
	if id == "" {
		return nil
	}
	return map[string]string{v1alpha1.AnnotationMigration: id}
}

// KeepsMigration reports whether a Job of the migration stays although it is not rendered. One that has ended stays for its log.
// One whose injected container runs on is deleted, because it would end as failed.
func KeepsMigration(app *v1alpha1.Application, in Inputs) bool {
	attempt := in.Migration
	switch {
	case attempt.Job == nil, attempt.Running(): // one that was not read is new
		return true
	case app.Spec.Migration == nil:
		return false
	}
	r := newRenderer(app, in)
	if attempt.Condition(batchv1.JobComplete) != nil {
		return attempt.Is(in.LastMigration()) || attempt.Is(r.migrationID())
	}
	return attempt.Failed() && attempt.Is(r.migrationID()) && !r.migrated()
}

// renderMigration returns the Job, until its success is recorded. None runs during a rollback.
func (r *renderer) renderMigration() []Child {
	if r.app.Spec.Migration == nil || r.choice.RollbackTo != 0 || r.hasMigrated(r.migrationID()) {
		return nil
	}
	p, id, attempt := migrationOf(r.app), r.migrationID(), r.in.Migration
	object := batchv1ac.Job(p.Name, r.app.Namespace).
		WithLabels(r.labelsOf(p.label)).
		WithAnnotations(r.choice.Wanted.Annotations()).
		WithAnnotations(map[string]string{v1alpha1.AnnotationMigration: id}).
		WithAnnotations(retryAnnotations(r.app)).
		WithSpec(r.withWaitContainer(p, r.jobSpec(p, r.app.Spec.Migration.Timeout)))
	if Database(r.app).Managed { // with a second owner, it outlives a foreground deletion of the Application
		object.WithOwnerReferences(apply.As[metav1ac.OwnerReferenceApplyConfiguration](r.clusterAsOwner()))
	}
	job := r.processChild(p, object)
	job.Lifecycle = Once
	job.Obsolete = r.migrationIsObsolete()
	job.Warnings = r.processWarnings(p)
	switch {
	case attempt.Is(id) && !job.Obsolete: // it has started
		job.Needs, job.After, job.SkipApply = nil, nil, nil
	case attempt.Leftover != "":
		job.SkipApply = progressing("pod %s of the previous migration to end", attempt.Leftover)
		job.SkipApply.After = migrationInterval
	case attempt.Running():
		job.SkipApply = progressing("the previous migration to end: see kubectl -n %s logs job/%s", r.app.Namespace, p.Name)
		job.SkipApply.After = migrationInterval
	case r.app.Spec.Suspended:
		job.SkipApply = status.Waiting("", v1alpha1.ReasonSuspended, "the migration starts when the Application is resumed")
	case r.hasFailed(id) && !r.in.Retry:
		job.SkipApply = MigrationFailure(r.app, "has failed, and its Job is gone")
	case r.in.Foreign.Has(r.ref(Deployment)): // its pods may use the same database
		job.SkipApply = progressing("the name conflict of %s to end", r.ref(Deployment))
	default: // until the workload can start, its revision has no record that could keep the result
		job.SkipApply = cmp.Or(job.SkipApply, r.cannotStart(workloadOf(r.app)), r.awaitData())
	}
	return []Child{job}
}

// migrationInterval is the time between two looks at a previous migration. Pods and restored Jobs are not watched.
const migrationInterval = 15 * time.Second

// MigrationFailure returns the problem of the migration of the spec. how is the predicate of the sentence.
func MigrationFailure(app *v1alpha1.Application, how string) *status.Error {
	return status.Stalled("", v1alpha1.ReasonMigrationFailed, "the migration for %s %s. No pod gets this version. %s",
		app.Spec.Workload.Image, how, HowToRetry(app))
}

// HowToRetry returns a sentence on how to run a migration again.
func HowToRetry(app *v1alpha1.Application) string {
	return "To try again, change the image or spec.migration, or run " + RetryCommand(app)
}

// migrationIsObsolete reports whether the existing Job has to make way for another.
func (r *renderer) migrationIsObsolete() bool {
	switch attempt := r.in.Migration; {
	case attempt.Job == nil, attempt.Running():
		return false
	case !attempt.Is(r.migrationID()), attempt.NeverStarted:
		return true
	case attempt.Stuck != nil: // a later revision may have what it lacks, such as a pull secret
		return r.in.Retry || r.app.Spec.Suspended || revision.KeyOf(attempt.Job.Annotations).ID != r.choice.Wanted.ID
	default:
		return r.in.Retry && attempt.Failed()
	}
}

// migrationWarnings returns a warning if migration and pods may run different code.
func (r *renderer) migrationWarnings() []string {
	if r.app.Spec.Migration == nil || !hasMovingTag(r.app.Spec.Workload.Image) {
		return nil
	}
	return []string{"spec.workload.image has a tag that moves, so pods can get code whose migration has not run: " +
		"name a version or a digest"}
}

// stopsData reports whether database and cache are stopped. A running migration keeps them.
func (r *renderer) stopsData() bool { return r.app.Spec.Suspended && !r.in.Migration.Running() }
