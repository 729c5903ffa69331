package migration

import (
	"cmp"
	"context"
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/history"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Read fills in snap.Migration from the migration Job, its pods and the ControllerRevisions. The Job and the
// ControllerRevisions must already be in the snapshot. Read clears snap.Retry if the Job was created for the user's
// current retry request.
func Read(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) error {
	if err := readAttempt(ctx, reader, app, snap); err != nil {
		return err
	}
	if snap.Migration.Condition(batchv1.JobComplete) == nil {
		return nil
	}
	confirmed, err := confirmSuccess(ctx, reader, app, snap)
	snap.Migration.Unconfirmed = !confirmed
	return err
}

// confirmSuccess reports whether the migration in a completed Job really ran to its end. Kubernetes also marks a Job as
// complete if its pod was evicted or deleted and exited with code 0. The pods are read only until the result has been
// recorded.
func confirmSuccess(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) (bool, error) {
	job := snap.Migration.Job
	if hasRecordedSuccess(snap, job) {
		return true, nil
	}
	// A ControllerRevision stores the UID of the Job only if the migration failed.
	if snap.Revisions.History.LastMigration().Job == job.UID {
		return false, nil
	}
	jobPods, err := listPods(ctx, reader, app, job)
	if err != nil {
		return false, err
	}
	if slices.ContainsFunc(jobPods, live.RanToCompletion) {
		return true, nil
	}
	// The pod may be gone although an earlier reconcile saw it succeed. That result may not be in the cache yet, so
	// read the ControllerRevisions from the API server.
	err = history.Refresh(ctx, reader, app, snap)
	return hasRecordedSuccess(snap, job), err
}

// hasRecordedSuccess reports whether the success of a migration Job is stored on the workload's Deployment or in a
// ControllerRevision. Revisions older than the Job's revision are ignored, because reverting the spec to an older image
// runs the same migration again.
func hasRecordedSuccess(snap *live.Snapshot, job *batchv1.Job) bool {
	success := revision.Migration{ID: job.Annotations[v1alpha1.AnnotationMigration], Result: revision.Succeeded}
	if snap.LastMigration() == success {
		return true
	}
	first := revision.KeyOf(job.Annotations).Number
	return slices.ContainsFunc(snap.Revisions.History, func(record revision.Record) bool {
		return record.Number >= first && record.Migration == success
	})
}

// readAttempt fills in snap.Migration like [Read], but does not verify that a completed Job really succeeded.
func readAttempt(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) error {
	attempt := &snap.Migration
	attempt.Job, _ = snap.Owned(spec.MigrationJob(app)).(*batchv1.Job)
	if attempt.MatchesRetryRequest(app) {
		snap.Retry = false
	}
	switch {
	case attempt.Job == nil:
		return readOrphanedPod(ctx, reader, app, snap)
	case hasTimedOutWithoutPod(attempt):
		jobPods, err := listPods(ctx, reader, app, attempt.Job)
		attempt.NeverStarted = len(jobPods) == 0
		return err
	case attempt.IsRevert() && attempt.Failed():
		return readFailedRevert(ctx, reader, app, snap)
	case !attempt.Running():
		return nil
	}
	jobPods, err := listPods(ctx, reader, app, attempt.Job)
	judgePods(attempt, jobPods, snap.Now)
	return err
}

// readFailedRevert handles a failed migration Job that was created because the spec was reverted to an older image. The
// failure is tolerated if the program itself exited with an error. The pods are read only until the workload's
// Deployment records that result.
func readFailedRevert(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) error {
	attempt := &snap.Migration
	last := snap.LastMigration()
	attempt.Tolerated = last.Result == revision.Tolerated && attempt.Is(last.ID)
	if attempt.Tolerated || hasTimedOut(attempt) {
		return nil
	}
	jobPods, err := listPods(ctx, reader, app, attempt.Job)
	attempt.Tolerated = slices.ContainsFunc(jobPods, live.ExitedWithError)
	return err
}

// hasTimedOut reports whether the migration Job failed because it exceeded its deadline.
func hasTimedOut(attempt *live.Migration) bool {
	failure := attempt.Condition(batchv1.JobFailed)
	return failure != nil && failure.Reason == batchv1.JobReasonDeadlineExceeded
}

// hasTimedOutWithoutPod reports whether the migration Job exceeded its deadline without counting any pod as failed or
// succeeded.
func hasTimedOutWithoutPod(attempt *live.Migration) bool {
	return hasTimedOut(attempt) && attempt.Job.Status.Failed+attempt.Job.Status.Succeeded == 0
}

// judgePods updates attempt from the pods of an unfinished migration Job. It detects a lost node, a pod that cannot
// start or does not terminate, and a migration that has exited while an injected sidecar keeps running.
func judgePods(attempt *live.Migration, jobPods []corev1.Pod, now time.Time) {
	jobPods = slices.DeleteFunc(jobPods, func(p corev1.Pod) bool { return p.Status.Phase == corev1.PodFailed })
	if problem := pods.Problem(jobPods); problem != nil && problem.Reason == pods.NodeLost {
		attempt.NodeLost = problem
	}
	for i := range jobPods {
		pod := &jobPods[i]
		attempt.ExitCode = cmp.Or(attempt.ExitCode, live.ExitBesideSidecar(pod))
		if pod.DeletionTimestamp != nil && now.Sub(pod.DeletionTimestamp.Time) > live.PodTimeout && !live.ContainerFinished(pod) {
			attempt.Hangs = pod.Name
		}
	}
	attempt.Tolerated = attempt.IsRevert() && attempt.Failed() && slices.ContainsFunc(jobPods, live.ExitedWithError)
	// Once the migration's container has started, the Job is not stuck, even if a sidecar fails to start.
	if slices.ContainsFunc(jobPods, live.ContainerStarted) {
		return
	}
	if len(jobPods) > 0 {
		attempt.Stuck = live.WhyNotStarted(jobPods, now)
		attempt.Initializing = pods.RunningInitContainer(jobPods)
		return
	}
	job := attempt.Job
	// Do not report a Job that is about to finish as stuck. A stuck Job may be deleted, and its failure would then
	// never be recorded.
	if isEnding(&job.Status) {
		return
	}
	switch {
	case ptr.Deref(job.Spec.Suspend, false):
		attempt.Stuck = status.Waiting("", v1alpha1.ReasonProgressing, "its Job is suspended")
	case job.Status.Active == 0 && job.Status.StartTime != nil && now.Sub(job.Status.StartTime.Time) > live.PodTimeout:
		attempt.Stuck = status.Waiting("", v1alpha1.ReasonProgressing,
			"its Job has no pod, possibly because a quota or an admission policy rejects the pod. For details, run "+
				"kubectl -n %s describe job %s",
			job.Namespace, job.Name)
	}
}

// isEnding reports whether a Job has a pod that is terminating or has finished. Kubernetes sets the Job's Complete or
// Failed condition shortly afterwards.
func isEnding(job *batchv1.JobStatus) bool {
	uncounted := ptr.Deref(job.UncountedTerminatedPods, batchv1.UncountedTerminatedPods{})
	return ptr.Deref(job.Terminating, 0) > 0 || len(uncounted.Failed)+len(uncounted.Succeeded) > 0 || job.Failed+job.Succeeded > 0
}

// readOrphanedPod looks for a migration pod that is still running although its Job was deleted. It skips the API
// request if the operator has already seen the migration finish.
func readOrphanedPod(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) error {
	choice := rollout.Choose(app, snap)
	reported := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionMigrationReady)
	if (reported == nil || reported.Status == metav1.ConditionTrue) && choice.Migrated(app, snap) {
		return nil
	}
	jobPods, err := live.ListPods(ctx, app, reader.API, spec.MigrationPods(app))
	for i := range jobPods {
		if pod := &jobPods[i]; !live.ContainerFinished(pod) {
			snap.Migration.Leftover = pod.Name
		}
	}
	return err
}

// listPods reads the pods of a Job from the API server.
func listPods(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, job *batchv1.Job) ([]corev1.Pod, error) {
	return reader.Attempts(ctx, app, job)
}
