package render

import (
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
)

// Ended returns the facts after the migration of the spec has ended with a condition.
func Ended(app *v1alpha1.Application, snap *live.Snapshot, condition batchv1.JobConditionType) live.Migration {
	if app.Spec.Migration == nil {
		return live.Migration{}
	}
	job := &batchv1.Job{Status: batchv1.JobStatus{Conditions: []batchv1.JobCondition{{Type: condition, Status: corev1.ConditionTrue}}}}
	job.Annotations = map[string]string{v1alpha1.AnnotationMigration: rollout.MigrationID(app, snap)}
	return live.Migration{Job: job}
}
