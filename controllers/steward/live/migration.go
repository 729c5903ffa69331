package live

import (
	batchv1 "k8s.io/api/batch/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
)

// AnnotationRevert is set on a migration Job if the spec reverts to an older release. An error from such a migration
// does not block the rollout. The value is the number of the earlier revision that ran successfully after the same
// migration.
const AnnotationRevert = v1alpha1.Domain + "/revert-to"

// AnnotationInherited is set on the migration Job. It contains a digest of the settings that the migration inherits
// from the rest of the spec, such as the workload's environment.
const AnnotationInherited = v1alpha1.Domain + "/inherited"

// Migration describes the observed state of the migration Job and its pods.
type Migration struct {
	Job *batchv1.Job
	// Stuck explains why the migration pod cannot start. It is nil if nothing is known to prevent the start.
	Stuck *status.Error
	// Initializing is the name of an init container that is still running before the migration's own container.
	Initializing string
	// NodeLost is set if the node of the migration pod is unreachable. The pod may still be running on that node.
	NodeLost *status.Error
	// ExitCode is the exit code of the migration container. It is set only if that container has terminated while an
	// injected container keeps the Job running.
	ExitCode *int32
	// Tolerated is true if the Job was created for a revert to an older release, and the migration program exited with
	// an error. Such a failure does not block the rollout.
	Tolerated bool
	// Unconfirmed is true if Kubernetes reports the Job as complete, but its pod was stopped or disappeared before the
	// operator recorded a success. The migration may have been interrupted, so this counts as a failure.
	Unconfirmed bool
	// NeverStarted is true if the Job exceeded its deadline without creating a pod.
	NeverStarted bool
	// Leftover is the name of a migration pod that is still running although its Job has been deleted. It is empty if
	// there is no such pod.
	Leftover string
	// Hangs is the name of a migration pod that is still running well after its termination grace period has expired.
	// It is empty if there is no such pod.
	Hangs string
}

// Condition returns the migration Job's condition of the given type if its status is True. Otherwise it returns nil.
func (m Migration) Condition(conditionType batchv1.JobConditionType) *batchv1.JobCondition {
	return JobCondition(m.Job, conditionType)
}

// Succeeded reports whether the migration has succeeded. This includes a migration container that exited with code 0
// while an injected container keeps the Job running.
func (m Migration) Succeeded() bool {
	jobSucceeded := m.Condition(batchv1.JobComplete) != nil && !m.Unconfirmed
	containerSucceeded := m.ExitCode != nil && *m.ExitCode == 0
	return jobSucceeded || containerSucceeded
}

// Failed reports whether the migration was attempted and has failed. A Job that timed out without creating a pod does
// not count as an attempt.
func (m Migration) Failed() bool {
	jobFailed := m.Condition(batchv1.JobFailed) != nil && !m.NeverStarted
	containerFailed := m.ExitCode != nil && *m.ExitCode != 0
	return m.Unconfirmed || jobFailed || containerFailed
}

// Running reports whether a migration may currently be modifying the database. The operator never interrupts a
// migration in this state.
func (m Migration) Running() bool {
	jobIsRunning := m.Job != nil && m.Stuck == nil && !m.NeverStarted && !m.Succeeded() && !m.Failed()
	return m.Leftover != "" || jobIsRunning
}

// Is reports whether the Job exists and was created for the migration with the given ID.
func (m Migration) Is(id string) bool {
	return m.Job != nil && m.Job.Annotations[v1alpha1.AnnotationMigration] == id
}

// IsRevert reports whether the migration Job was created for a revert, which is a change of the spec back to an older
// release.
func (m Migration) IsRevert() bool {
	return m.Job != nil && m.Job.Annotations[AnnotationRevert] != ""
}

// Result returns the outcome of the migration Job in the form in which it is recorded. It returns the zero value if the
// migration has neither succeeded nor failed.
func (m Migration) Result() revision.Migration {
	if !m.Succeeded() && !m.Failed() {
		return revision.Migration{}
	}
	id := m.Job.Annotations[v1alpha1.AnnotationMigration]
	switch {
	case m.Succeeded():
		return revision.Migration{ID: id, Result: revision.Succeeded}
	case m.Tolerated:
		return revision.Migration{ID: id, Result: revision.Tolerated}
	}
	return revision.Migration{ID: id, Result: revision.Failed, Job: m.Job.UID, Inherited: m.Job.Annotations[AnnotationInherited]}
}

// MatchesRetryRequest reports whether the migration Job was created in response to the current value of the Application's
// `reconcile` annotation.
func (m Migration) MatchesRetryRequest(app *v1alpha1.Application) bool {
	return m.Job != nil && matchesRetryRequest(app, m.Job.Annotations)
}

// LastMigration returns the result of the migration that preceded the workload's current revision, as stored in an
// annotation on its Deployment. It returns the zero value if the Deployment or the annotation does not exist.
func (snap *Snapshot) LastMigration() revision.Migration {
	if snap.Workload.Deployment == nil {
		return revision.Migration{}
	}
	return revision.ParseMigration(snap.Workload.Deployment.Annotations[v1alpha1.AnnotationMigration])
}
