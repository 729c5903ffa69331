package render

import (
	"cmp"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	batchv1ac "k8s.io/client-go/applyconfigurations/batch/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// jobs returns a CronJob for each job.
func (r *renderer) jobs() (children []Child) {
	for _, job := range r.app.Spec.GetJobs() {
		p, schedule := jobOf(r.app, &job), sundayAsZero(fiveFields(job.Schedule))
		object := batchv1ac.CronJob(p.Name, r.app.Namespace).WithLabels(r.labelsOf(p.label)).WithSpec(batchv1ac.CronJobSpec().
			WithSchedule(schedule).WithTimeZone(cmp.Or(job.TimeZone, "Etc/UTC")).
			WithConcurrencyPolicy(batchv1.ForbidConcurrent).WithSuspend(r.app.Spec.Suspended).
			WithJobTemplate(batchv1ac.JobTemplateSpec().WithLabels(selector(p.label)).WithSpec(r.jobSpec(p, job.Timeout))))
		cronJob := r.processChild(p, object)
		if !r.migrated() {
			cronJob = r.holdCronJob(p, object)
		}
		cronJob.Stopped, cronJob.Warnings = r.app.Spec.Suspended, r.warnings(p)
		cronJob.checkSchedule(p.field, schedule)
		children = append(children, cronJob)
	}
	return children
}

// jobSpec returns the spec of one run of a process. Only a pod that was evicted is replaced, after it has ended.
func (r *renderer) jobSpec(p Process, timeout v1alpha1.Timeout) *batchv1ac.JobSpecApplyConfiguration {
	deadline, _ := time.ParseDuration(string(timeout)) // 0 without a timeout
	template := r.processPod(p, latestDefaults)
	template.Spec.WithRestartPolicy(corev1.RestartPolicyNever)
	evicted := batchv1ac.PodFailurePolicyOnPodConditionsPattern().WithType(corev1.DisruptionTarget).WithStatus(corev1.ConditionTrue)
	return batchv1ac.JobSpec().WithTemplate(template).WithBackoffLimit(0).WithActiveDeadlineSeconds(int64(cmp.Or(deadline, time.Hour).Seconds())).
		WithPodFailurePolicy(batchv1ac.PodFailurePolicy().WithRules(
			batchv1ac.PodFailurePolicyRule().WithAction(batchv1.PodFailurePolicyActionIgnore).WithOnPodConditions(evicted)))
}
