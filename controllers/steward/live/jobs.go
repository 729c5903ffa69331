package live

import (
	"regexp"
	"slices"
	"time"
	_ "time/tzdata" // NextRun needs time zones, and the operator's image has none

	"github.com/robfig/cron/v3"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

const (
	// PodTimeout is how long a Job may exist without a pod before the operator reports a problem.
	PodTimeout = time.Minute
	// startTimeout is how long a CronJob may be past its scheduled time without creating a Job before the operator
	// reports a problem.
	startTimeout = 2 * time.Minute
)

// runSuffix matches the numeric suffix that a CronJob appends to its own name when it names a Job.
var runSuffix = regexp.MustCompile(`-\d+$`)

// Run describes the current or next run of a CronJob.
type Run struct {
	// Problem explains why the run does not start, or how this run or the previous one failed. It is nil if there is no
	// problem.
	Problem *status.Error
	// Succeeded is true if the main container has exited successfully, but the Job is still active because an injected
	// container, such as a service mesh proxy, keeps running.
	Succeeded bool
	// Blocks is true if the main container has failed, an injected container keeps the Job active, and the next
	// scheduled run is already due.
	Blocks bool
	// Outdated is true if the Job cannot start, and the CronJob's template has changed since the Job was created.
	Outdated bool
	// Recheck is the delay after which the run must be checked again, because its state can change without a watch
	// event. It is 0 if no check is needed.
	Recheck time.Duration
}

// JobCondition returns the Job's condition of the given type if its status is True. Otherwise it returns nil. job may
// be nil.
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

// JobHasEnded reports whether a Job has completed or failed. It returns false if job is nil.
func JobHasEnded(job *batchv1.Job) bool {
	return JobCondition(job, batchv1.JobComplete) != nil || JobCondition(job, batchv1.JobFailed) != nil
}

// NextRun returns the first scheduled time after the last run of a CronJob, or after its creation if it has never run.
// It returns the zero time if the schedule is invalid or never matches.
func NextRun(cronJob *batchv1.CronJob) time.Time {
	schedule, err := cron.ParseStandard("TZ=" + ptr.Deref(cronJob.Spec.TimeZone, "UTC") + " " + cronJob.Spec.Schedule)
	if err != nil {
		return time.Time{}
	}
	return schedule.Next(ptr.Deref(cronJob.Status.LastScheduleTime, cronJob.CreationTimestamp).Time)
}

// AwaitedRun describes the next run of a CronJob that has no active Job. The result contains a problem if the run is
// overdue. The operator has to detect this from the time, because Kubernetes reports a failure to create the Job only
// in an Event.
func AwaitedRun(cronJob *batchv1.CronJob, now time.Time) Run {
	due := NextRun(cronJob)
	if due.IsZero() {
		return Run{}
	}
	since := due
	// Resuming a CronJob or changing its schedule can make a time in the past due. In that case, measure the delay from
	// the operator's last write.
	for _, entry := range cronJob.ManagedFields {
		if entry.Manager == apply.FieldManager && entry.Subresource == "" && entry.Time != nil && entry.Time.After(since) {
			since = entry.Time.Time
		}
	}
	if left := since.Add(startTimeout).Sub(now); left > 0 {
		return Run{Recheck: left}
	}
	return Run{Problem: status.Waiting("", v1alpha1.ReasonJobNotStarted,
		"CronJob %s has not started the run scheduled for %s, possibly because a quota or an admission policy "+
			"rejects its Job. For details, run kubectl -n %s describe cronjob %[1]s",
		cronJob.Name, due.UTC().Format(time.RFC3339), cronJob.Namespace)}
}

// WhyNotStarted returns the reason why the main container has not started in the pods of a Job. It returns nil if no
// cause is found. The caller must pass at least one pod.
func WhyNotStarted(attempts []corev1.Pod, now time.Time) *status.Error {
	if problem := pods.Problem(attempts); problem != nil {
		return problem
	}
	sidecar := pods.FindUnready(attempts)
	if sidecar == nil || now.Sub(sidecar.Started) <= PodTimeout {
		return nil
	}
	return status.Waiting("", v1alpha1.ReasonProgressing, "%s. Check its logs with kubectl -n %s logs job/%s -c %s",
		sidecar.Message, attempts[0].Namespace, attempts[0].Labels[batchv1.JobNameLabel], sidecar.Container)
}

// ownStatus returns the status of the main container in a pod of the migration or of a scheduled job. It returns an
// empty status if the pod does not report one.
func ownStatus(pod *corev1.Pod) *corev1.ContainerStatus {
	name := runSuffix.ReplaceAllString(pod.Labels[batchv1.JobNameLabel], "")
	return pods.ContainerStatus(pod.Status.ContainerStatuses, name)
}

// ContainerFinished reports whether the main container of a Job's pod has terminated, or the whole pod has ended.
func ContainerFinished(pod *corev1.Pod) bool {
	return pods.HasEnded(pod) || ownStatus(pod).State.Terminated != nil
}

// ExitBesideSidecar returns the exit code of the main container of a Job's pod if that container has terminated while
// an injected container keeps the pod running. Otherwise it returns nil. It also returns nil if the pod is being
// deleted or evicted, because the exit code then does not show whether the work was completed.
func ExitBesideSidecar(pod *corev1.Pod) *int32 {
	ended := ownStatus(pod).State.Terminated
	hasActiveContainer := slices.ContainsFunc(pod.Status.ContainerStatuses, func(c corev1.ContainerStatus) bool {
		return c.State.Terminated == nil
	})
	if ended == nil || !hasActiveContainer || wasStopped(pod) {
		return nil
	}
	return &ended.ExitCode
}

// wasStopped reports whether a pod was deleted or evicted. A pod that the kubelet terminates is recognized by
// status.reason, which the kubelet always sets in that case.
func wasStopped(pod *corev1.Pod) bool {
	isDisrupted := pods.Condition(pod, corev1.DisruptionTarget).Status == corev1.ConditionTrue
	return pod.DeletionTimestamp != nil || isDisrupted || pod.Status.Reason != ""
}

// RanToCompletion reports whether a pod succeeded without having been deleted or evicted. The Succeeded phase alone is
// not enough, because some programs exit with code 0 when they receive SIGTERM.
func RanToCompletion(pod corev1.Pod) bool {
	return pod.Status.Phase == corev1.PodSucceeded && !wasStopped(&pod)
}

// ExitedWithError reports whether the program in the main container of a Job's pod ran and then exited with an error of
// its own. It returns false if the program could not be started or was killed.
func ExitedWithError(pod corev1.Pod) bool {
	// Shells and container runtimes use exit codes 126 and 127 for a command that cannot be started, and 128+n for a
	// process that was killed by signal n. Higher codes count as errors of the program, because Alembic exits with 255.
	const firstReserved, lastReserved = 126, 128 + 64
	ended := ownStatus(&pod).State.Terminated
	if ended == nil || ended.Reason != "Error" || wasStopped(&pod) {
		return false
	}
	return ended.ExitCode < firstReserved || ended.ExitCode > lastReserved
}

// ContainerStarted reports whether the main container of a Job's pod is running or has already terminated.
func ContainerStarted(pod corev1.Pod) bool {
	state := ownStatus(&pod).State
	return state.Running != nil || state.Terminated != nil
}
