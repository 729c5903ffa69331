package live

import (
	batchv1 "k8s.io/api/batch/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// Migration describes the Job of the migration.
type Migration struct {
	Job *batchv1.Job
	// Stuck is why its pod cannot start, or nil.
	Stuck *status.Error
	// NodeLost is the problem if the node of its pod does not answer, or nil. The pod may still run there.
	NodeLost *status.Error
	// ExitCode is set if the migration's container has ended while an injected container keeps the Job running.
	ExitCode *int32
	// NeverStarted is true if the Job has timed out without a pod.
	NeverStarted bool
	// Leftover names a pod that runs although its Job is deleted, or is "".
	Leftover string
	// Hangs names a pod that should have ended long ago, or is "".
	Hangs string
}

// Condition returns a condition of the Job if it is True, or nil.
func (m Migration) Condition(conditionType batchv1.JobConditionType) *batchv1.JobCondition {
	return JobCondition(m.Job, conditionType)
}

// Succeeded reports whether the migration of the Job has succeeded.
func (m Migration) Succeeded() bool {
	return m.Condition(batchv1.JobComplete) != nil || m.ExitCode != nil && *m.ExitCode == 0
}

// Failed reports whether the migration of the Job was attempted, and has failed.
func (m Migration) Failed() bool {
	return m.Condition(batchv1.JobFailed) != nil && !m.NeverStarted || m.ExitCode != nil && *m.ExitCode != 0
}

// Running reports whether a migration may be changing the database. Nothing but its timeout ends it then.
func (m Migration) Running() bool {
	return m.Leftover != "" || m.Job != nil && m.Stuck == nil && !m.NeverStarted && !m.Succeeded() && !m.Failed()
}

// Is reports whether the Job runs the migration with this ID.
func (m Migration) Is(id string) bool {
	return m.Job != nil && m.Job.Annotations[v1alpha1.AnnotationMigration] == id
}

// AnswersRetry reports whether the Job is the attempt that the annotation reconcile has asked for.
func (m Migration) AnswersRetry(app *v1alpha1.Application) bool {
	return m.Job != nil && answersRetry(app, m.Job.Annotations)
}

// LastMigration returns the ID of the migration that the workload was rolled out after, or "".
func (snap *Snapshot) LastMigration() string {
	if snap.Workload.Deployment == nil {
		return ""
	}
	return snap.Workload.Deployment.Annotations[v1alpha1.AnnotationMigration]
}
