package application

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/report"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// readMigration reads the state of the Job, which has been loaded, and of its pods.
func readMigration(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) error {
	attempt := &snap.Migration
	attempt.Job, _ = snap.Owned(spec.Migration(app)).(*batchv1.Job)
	if attempt.Answers(app) {
		snap.Retry = false
	}
	switch {
	case attempt.Job == nil:
		return readLeftover(ctx, reader, app, snap)
	case hasTimedOutUnattempted(attempt):
		attempts, err := listAttempts(ctx, app, snap, reader.API)
		attempt.NeverStarted = len(attempts) == 0
		return err
	case !attempt.Running():
		return nil
	}
	attempts, err := listAttempts(ctx, app, snap, reader.API)
	judgeAttempts(attempt, attempts, snap.Now)
	return err
}

// hasTimedOutUnattempted reports whether a Job has failed by its timeout, and has counted no pod.
func hasTimedOutUnattempted(attempt *live.Migration) bool {
	failure := attempt.Condition(batchv1.JobFailed)
	return failure != nil && failure.Reason == batchv1.JobReasonDeadlineExceeded && attempt.Job.Status.Failed+attempt.Job.Status.Succeeded == 0
}

// judgeAttempts sets what the pods of a Job that has not ended say about the migration.
func judgeAttempts(attempt *live.Migration, attempts []corev1.Pod, now time.Time) {
	attempts = slices.DeleteFunc(attempts, func(p corev1.Pod) bool { return p.Status.Phase == corev1.PodFailed })
	if problem := pods.Problem(attempts); problem != nil && problem.Reason == pods.NodeLost {
		attempt.NodeLost = problem
	}
	for i := range attempts {
		pod := &attempts[i]
		attempt.ExitCode = cmp.Or(attempt.ExitCode, live.ExitBesideSidecar(pod))
		if pod.DeletionTimestamp != nil && now.Sub(pod.DeletionTimestamp.Time) > live.PodTimeout && !live.HasFinished(pod) {
			attempt.Hangs = pod.Name
		}
	}
	switch job := attempt.Job; {
	case slices.ContainsFunc(attempts, live.HasStarted): // a problem is that of a sidecar
	case len(attempts) > 0:
		attempt.Stuck = live.WhyNotStarted(attempts, now)
	case ptr.Deref(job.Spec.Suspend, false):
		attempt.Stuck = status.Waiting("", v1alpha1.ReasonProgressing, "its Job is suspended")
	case job.Status.Active == 0 && job.Status.StartTime != nil && now.Sub(job.Status.StartTime.Time) > live.PodTimeout:
		attempt.Stuck = status.Waiting("", v1alpha1.ReasonProgressing,
			"it has no pod, which a quota or a policy may refuse: see kubectl -n %s describe job %s", job.Namespace, job.Name)
	}
}

// readLeftover finds a pod whose Job was deleted while it ran. Only a migration that was not seen to end can have one.
func readLeftover(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) error {
	choice := rollout.Choose(app, snap)
	reported := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionMigrationReady)
	if (reported == nil || reported.Status == metav1.ConditionTrue) && choice.Migrated(app, snap) {
		return nil
	}
	attempts, err := live.ListPods(ctx, app, reader.API, spec.MigrationPods(app))
	for i := range attempts {
		if pod := &attempts[i]; !live.HasFinished(pod) {
			snap.Migration.Leftover = pod.Name
		}
	}
	return err
}

func listAttempts(ctx context.Context, app *v1alpha1.Application, snap *live.Snapshot, api client.Reader) ([]corev1.Pod, error) {
	return live.ListPods(ctx, app, api, map[string]string{batchv1.ControllerUidLabel: string(snap.Migration.Job.UID)})
}

func migrationCondition(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, rep *report.Report) (string, error) {
	attempt, pending := snap.Migration, rep.Results.Find(spec.Migration(app)) != nil
	switch {
	case attempt.Running(), pending && attempt.Job == nil:
		return "", migrationRuns(app, snap)
	case app.Spec.Migration == nil:
		return "", nil
	case choice.Migrated(app, snap):
		return "the migration for " + app.Spec.Workload.Image + " has succeeded", nil
	case app.Spec.Suspended:
		return "", status.Waiting("", v1alpha1.ReasonSuspended,
			"the migration has not succeeded, which matters when the Application is resumed")
	case choice.RollbackTo != 0:
		return "", choice.RollbackProblem(app)
	case attempt.Stuck != nil:
		problem := status.Waiting("", attempt.Stuck.Reason,
			"the migration does not start: %s. %s", attempt.Stuck.Message, render.HowToRetry(app))
		return "", status.RetryAfter(problem, live.PollInterval)
	}
	why, err := whyFailed(ctx, reader, app, snap)
	if err != nil {
		return "", err
	}
	return "", render.MigrationFailure(app, why)
}

// announceMigration records the success of a migration that the status still has as running.
func announceMigration(w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice) {
	before := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionMigrationReady)
	if before != nil && before.Reason == v1alpha1.ReasonMigrationInProgress && app.Spec.Migration != nil &&
		!snap.Migration.Running() && snap.Migration.Succeeded() && choice.Migrated(app, snap) {
		w.Event(v1alpha1.EventMigrated, "the migration for %s has succeeded", app.Spec.Workload.Image)
	}
}

func migrationRuns(app *v1alpha1.Application, snap *live.Snapshot) error {
	var problem *status.Error
	switch attempt := snap.Migration; {
	case attempt.NodeLost != nil:
		problem = status.Waiting("", attempt.NodeLost.Reason, "the migration may still run on its node: %s", attempt.NodeLost.Message)
	case attempt.Leftover != "":
		problem = status.Waiting("", v1alpha1.ReasonProgressing, "waiting for pod %s of the deleted migration to end", attempt.Leftover)
	case attempt.Hangs != "":
		problem = status.Stalled("", v1alpha1.ReasonMigrationFailed, "the migration was stopped, but its pod does not end: "+
			"see kubectl -n %s describe pod %s, and ask the platform team about its node", app.Namespace, attempt.Hangs)
	default:
		problem = status.Waiting("", v1alpha1.ReasonMigrationInProgress,
			"the migration runs, until its timeout at most: see kubectl -n %s logs job/%s", app.Namespace, spec.Migration(app).Name)
	}
	return status.RetryAfter(problem, live.PollInterval)
}

// whyFailed describes the end of a failed migration. It leaves out the output, which may contain secrets.
func whyFailed(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) (string, error) {
	attempt := snap.Migration
	if failure := attempt.Condition(batchv1.JobFailed); failure != nil && failure.Reason == batchv1.JobReasonDeadlineExceeded {
		timeout := time.Duration(ptr.Deref(attempt.Job.Spec.ActiveDeadlineSeconds, 0)) * time.Second
		return fmt.Sprintf("was stopped after %s: raise spec.migration.timeout, or find what blocks it", timeout), nil
	}
	attempts, err := listAttempts(ctx, app, snap, reader.API)
	if len(attempts) == 0 {
		return "has failed, and its pod is gone", err
	}
	last := slices.MaxFunc(attempts, func(a, b corev1.Pod) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) })
	return podFailure(&last), nil
}

// podFailure describes how the pod of a migration has ended, and where the cause can be read.
func podFailure(pod *corev1.Pod) string {
	ending := ""
	for i := range pod.Status.ContainerStatuses {
		switch ended := pod.Status.ContainerStatuses[i].State.Terminated; {
		case ended == nil, ended.ExitCode == 0:
		case ended.Reason == "StartError": // there is no log
			return fmt.Sprintf("could not be started: check its command and args, and see kubectl -n %s describe pod %s", pod.Namespace, pod.Name)
		default:
			ending = fmt.Sprintf(" with exit code %d (%s)", ended.ExitCode, ended.Reason)
		}
	}
	return fmt.Sprintf("has failed%s: see kubectl -n %s logs %s", ending, pod.Namespace, pod.Name)
}

// endMigration waits for a running migration of a deleted Application. It then deletes the Job,
// which a retained database would keep.
func endMigration(ctx context.Context, reader *live.Reader, w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot) error {
	if err := cmp.Or(reader.Load(ctx, app, snap, spec.Migration(app), reader.API), readMigration(ctx, reader, app, snap)); err != nil {
		return err
	}
	switch attempt := snap.Migration; {
	case attempt.Running():
		return migrationRuns(app, snap)
	case attempt.Job != nil:
		return child.Delete(ctx, w.Client, attempt.Job, metav1.DeletePropagationBackground)
	}
	return nil
}
