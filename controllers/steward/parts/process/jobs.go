package process

import (
	"cmp"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	batchv1ac "k8s.io/client-go/applyconfigurations/batch/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/defaults"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// annotationJobSuspended is on a CronJob that the field suspend of its job has suspended.
const annotationJobSuspended = v1alpha1.Domain + "/job-suspended"

// IsSuspendedJob reports whether a job should start no further runs. A suspended job that the spec has dropped stays
// suspended while an earlier revision keeps its CronJob.
func IsSuspendedJob(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process) bool {
	if p.Job != nil {
		return p.Job.Suspend
	}
	return hasSuspendedJob(snap.PodsOf(app, p.Ref).CronJob)
}

// hasSuspendedJob reports whether a CronJob, which may be nil, was last applied for a suspended job.
func hasSuspendedJob(cronJob *batchv1.CronJob) bool {
	return cronJob != nil && cronJob.Annotations[annotationJobSuspended] != ""
}

// CronJobSpec returns the spec of the CronJob of a job, as a revision records it: without suspension and wait
// container.
func CronJobSpec(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process) *batchv1ac.CronJobSpecApplyConfiguration {
	return batchv1ac.CronJobSpec().
		WithSchedule(spec.SundayAsZero(spec.ExpandSchedule(p.Job.Schedule))).
		WithTimeZone(cmp.Or(p.Job.TimeZone, "Etc/UTC")).
		WithConcurrencyPolicy(batchv1.ForbidConcurrent).
		WithJobTemplate(batchv1ac.JobTemplateSpec().
			WithLabels(spec.Selector(p.Label)).
			WithSpec(JobSpec(app, snap, p, p.Job.Timeout)))
}

// JobSpec returns the spec of one run of a process. Only a pod that was evicted is replaced, after it has ended.
func JobSpec(
	app *v1alpha1.Application, snap *live.Snapshot, p spec.Process, timeout v1alpha1.Timeout,
) *batchv1ac.JobSpecApplyConfiguration {
	template := podTemplate(app, snap, p, defaults.Latest)
	template.Spec.WithRestartPolicy(corev1.RestartPolicyNever)
	return batchv1ac.JobSpec().
		WithTemplate(template).
		WithBackoffLimit(0).
		WithActiveDeadlineSeconds(spec.TimeoutSeconds(cmp.Or(timeout, "1h"))).
		WithPodFailurePolicy(child.IgnoreEvictions())
}
