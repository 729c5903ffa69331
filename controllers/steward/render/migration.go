package render

import (
	"cmp"
	"encoding/json"
	"fmt"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	batchv1ac "k8s.io/client-go/applyconfigurations/batch/v1"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// LiveMigration are the facts about the Job of the migration.
type LiveMigration struct {
	Job *batchv1.Job
	// Stuck is why its pod cannot start, or nil.
	Stuck *status.Error
	// NodeLost is the problem if the node of its pod does not answer, or nil. The pod may still run there.
	NodeLost *status.Error
	// Retry is true if the annotation reconcile asks for another attempt.
	Retry bool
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

// Running reports whether the Job may be changing the database. Nothing but its timeout ends it then.
func (m LiveMigration) Running() bool {
	return m.Job != nil && m.Stuck == nil && m.Condition(batchv1.JobComplete) == nil && m.Condition(batchv1.JobFailed) == nil
}

// Is reports whether the Job is that of the migration with an ID.
func (m LiveMigration) Is(id string) bool {
	return m.Job != nil && m.Job.Annotations[v1alpha1.AnnotationMigration] == id
}

// Migration returns the Job of the migration. All versions have one name, so that no two run at once.
func Migration(app *v1alpha1.Application) Ref { return Ref{Job, v1alpha1.MigrationName(app.Name)} }

// LastMigration returns the ID of the migration that the workload was rolled out after, or "".
func (in *Inputs) LastMigration() string {
	if in.Workload.Live == nil {
		return ""
	}
	return in.Workload.Live.Annotations[v1alpha1.AnnotationMigration]
}

// migrationID returns a hash of all that makes the migration run again: the image, the block and the data.
func (r *renderer) migrationID() string {
	data := Database(r.app).Secret
	if Database(r.app).Managed {
		data = string(r.liveCluster().UID)
	} else if volume := Volume(r.app); data == "" && volume.Managed {
		data = string(r.liveClaim(volume).UID)
	}
	block, _ := json.Marshal(r.app.Spec.Migration) // it has nothing that fails
	return digest(fmt.Appendf(block, "%s %s", r.app.Spec.Workload.Image, data))
}

// migrated reports whether pods may get the template of the spec.
func (r *renderer) migrated() bool {
	live := r.in.Migration
	if r.app.Spec.Migration == nil {
		return !live.Running()
	}
	id := r.migrationID()
	return r.in.LastMigration() == id || live.Is(id) && live.Condition(batchv1.JobComplete) != nil
}

// migrationRecord returns the annotation that records the last success. It outlives the Job.
func (r *renderer) migrationRecord() map[string]string {
	id := r.in.LastMigration()
	if r.app.Spec.Migration != nil && r.migrated() {
		id = r.migrationID()
	}
	if r.app.Spec.Migration == nil || id == "" {
		return nil
	}
	return map[string]string{v1alpha1.AnnotationMigration: id}
}

// migration returns the Job, until its success is recorded.
func (r *renderer) migration() []Child {
	if r.app.Spec.Migration == nil || r.in.LastMigration() == r.migrationID() {
		return nil
	}
	p, id, live := migrationOf(r.app), r.migrationID(), r.in.Migration
	object := batchv1ac.Job(p.Name, r.app.Namespace).WithLabels(r.labelsOf(p.label)).
		WithAnnotations(map[string]string{v1alpha1.AnnotationMigration: id}).WithSpec(r.jobSpec(p, r.app.Spec.Migration.Timeout))
	if Database(r.app).Managed { // with a second owner, it outlives a foreground deletion of the Application
		object.WithOwnerReferences(apply.As[metav1ac.OwnerReferenceApplyConfiguration](r.clusterAsOwner()))
	}
	job := r.processChild(p, object)
	job.Lifecycle, job.Obsolete, job.Warnings = Once, r.migrationIsObsolete(), r.warnings(p)
	switch {
	case live.Is(id) && !job.Obsolete: // it has started
		job.Needs, job.After, job.Blocked = nil, nil, nil
	case live.Running():
		job.Blocked = waitsFor("the previous migration to end: see kubectl -n %s logs job/%s", r.app.Namespace, p.Name)
	case r.app.Spec.Suspended:
		job.Blocked = status.Waiting("", v1alpha1.ReasonSuspended, "the migration starts when the Application is resumed")
	case r.in.Foreign.Has(r.ref(Deployment)): // its pods may use the same database
		job.Blocked = waitsFor("the name conflict of %s to end", r.ref(Deployment))
	default:
		job.Blocked = cmp.Or(job.Blocked, r.awaitData())
	}
	return []Child{job}
}

// migrationIsObsolete reports whether the existing Job has to make way for another.
func (r *renderer) migrationIsObsolete() bool {
	switch live := r.in.Migration; {
	case live.Job == nil, live.Running():
		return false
	case !live.Is(r.migrationID()):
		return true
	case live.Stuck != nil:
		return live.Retry || r.app.Spec.Suspended
	default:
		return live.Retry && live.Condition(batchv1.JobFailed) != nil
	}
}

// stopsData reports whether database and cache are stopped. A running migration keeps them.
func (r *renderer) stopsData() bool { return r.app.Spec.Suspended && !r.in.Migration.Running() }
