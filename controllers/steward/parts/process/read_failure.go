package process

import (
	"context"
	"fmt"
	"slices"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

// readLastRun returns the state of a CronJob that has no active Job. If the last run failed, it reads the run's pod to
// report the cause.
func readLastRun(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, cronJob *batchv1.CronJob,
) (live.Run, error) {
	run := live.AwaitedRun(cronJob, snap.Now)
	needsCause := run.Problem == nil && lastRunFailed(cronJob)
	if !needsCause {
		return run, nil
	}
	// Kubernetes names the Job after its scheduled time, in minutes since the Unix epoch.
	job := fmt.Sprintf("%s-%d", cronJob.Name, cronJob.Status.LastScheduleTime.Unix()/60)
	attempts, err := live.ListPods(ctx, app, reader.API, map[string]string{batchv1.JobNameLabel: job})
	if len(attempts) == 0 {
		return run, err
	}
	last := slices.MaxFunc(attempts, func(a, b corev1.Pod) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) })
	if last.Status.Phase == corev1.PodFailed {
		run.Problem = failedRun(cronJob, &last)
	}
	return run, nil
}

// failedRun returns the problem to report when the container of a CronJob's run has failed in pod.
func failedRun(cronJob *batchv1.CronJob, pod *corev1.Pod) *status.Error {
	return status.Waiting("", v1alpha1.ReasonJobFailed, "the last run of CronJob %s %s", cronJob.Name, pods.Failure(pod))
}
