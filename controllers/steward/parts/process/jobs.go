package process

import (
	"cmp"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	batchv1ac "k8s.io/client-go/applyconfigurations/batch/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/defaults"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// RenderJobs returns a CronJob for each job.
func RenderJobs(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, running []spec.Process) (children []child.Child) {
	for _, p := range running {
		if p.Kind != kinds.CronJob {
			continue
		}
		var desired *batchv1ac.CronJobSpecApplyConfiguration
		if p.Earlier != nil {
			desired = p.Earlier.CronJob
		} else {
			desired = CronJobSpec(app, snap, p)
		}
		desired.JobTemplate.WithSpec(WithWaitContainer(app, snap, choice, running, p, desired.JobTemplate.Spec))
		object := batchv1ac.CronJob(p.Name, app.Namespace).
			WithLabels(child.LabelsOf(app, p.Label)).
			WithAnnotations(choice.Run.Annotations()).
			WithSpec(desired.WithSuspend(app.Spec.Suspended))
		cronJob := runningChild(app, snap, choice, p, object)
		cronJob.Stopped = app.Spec.Suspended
		if p.Earlier == nil {
			cronJob.CheckSchedule(p.Field, *desired.Schedule)
		}
		children = append(children, cronJob)
	}
	return children
}

// CronJobSpec returns what the spec says about a job.
func CronJobSpec(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process) *batchv1ac.CronJobSpecApplyConfiguration {
	return batchv1ac.CronJobSpec().
		WithSchedule(spec.SundayAsZero(spec.ExpandSchedule(p.Job.Schedule))).
		WithTimeZone(cmp.Or(p.Job.TimeZone, "Etc/UTC")).
		WithConcurrencyPolicy(batchv1.ForbidConcurrent).
		WithJobTemplate(batchv1ac.JobTemplateSpec().WithLabels(spec.Selector(p.Label)).WithSpec(JobSpec(app, snap, p, p.Job.Timeout)))
}

// JobSpec returns the spec of one run of a process. Only a pod that was evicted is replaced, after it has ended.
func JobSpec(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process, timeout v1alpha1.Timeout) *batchv1ac.JobSpecApplyConfiguration {
	template := ProcessPod(app, snap, p, defaults.Latest)
	template.Spec.WithRestartPolicy(corev1.RestartPolicyNever)
	return batchv1ac.JobSpec().
		WithTemplate(template).
		WithBackoffLimit(0).
		WithActiveDeadlineSeconds(spec.TimeoutSeconds(cmp.Or(timeout, "1h"))).
		WithPodFailurePolicy(child.IgnoreEvictions())
}
