package migration

import (
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/report"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// Status computes the MigrationReady condition. It returns a message if the migration allows the release to continue,
// and the problem as an error otherwise.
func Status(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot,
	choice *rollout.Choice, rep *report.Report,
) (string, error) {
	attempt := snap.Migration
	pending := rep.Results.Find(spec.MigrationJob(app)) != nil
	switch {
	case attempt.Running(), pending && attempt.Job == nil:
		return "", runningProblem(app, snap)
	case app.Spec.Migration == nil:
		return "", nil
	}
	switch result := choice.FinalResult(snap, rollout.MigrationID(app, snap)); {
	case result == revision.Succeeded:
		return "the migration for " + app.Spec.Workload.Image + " has succeeded", nil
	case result == revision.Tolerated:
		rep.Warn(v1alpha1.ConditionMigrationReady, revertWarning(app, snap))
		return "the migration for " + app.Spec.Workload.Image + " is treated as complete because it succeeded for an " +
			"earlier revision", nil
	case app.Spec.Suspended:
		return "", status.Waiting("", v1alpha1.ReasonSuspended,
			"the migration has not succeeded, and the Application is suspended. After the Application is resumed, "+
				"the new version will wait for the migration")
	case choice.RollbackTo != 0:
		return "", choice.RollbackProblem(app)
	case attempt.Stuck != nil:
		advice, err := stuckAdvice(ctx, reader, app, attempt.Stuck)
		if err != nil {
			return "", err
		}
		problem := status.Waiting("", attempt.Stuck.Reason, "the migration cannot start: %s. %s",
			attempt.Stuck.Message, advice).Quotes(attempt.Stuck)
		return "", status.RetryAfter(problem, status.PollInterval)
	}
	why, err := whyFailed(ctx, reader, app, snap)
	if err != nil {
		return "", err
	}
	return "", failureProblem(app, snap, choice, why)
}

// revertWarning returns the warning that the spec was reverted to an older image, and that the release continues
// although the migration of that image failed.
func revertWarning(app *v1alpha1.Application, snap *live.Snapshot) warning.Warning {
	text := "the older image is rolled out although its migration exited with an error, so the schema may not match " +
		"this version"
	if snap.Migration.Tolerated {
		text += fmt.Sprintf(". Check the migration's logs with kubectl -n %s logs job/%s",
			app.Namespace, spec.MigrationJob(app).Name)
	}
	return warning.Hint("%s. %s", text, howToRepeat(app))
}

// howToRepeat returns advice on how to rerun a migration whose failure was tolerated. It omits the migration's
// arguments, because they may contain secrets.
func howToRepeat(app *v1alpha1.Application) string {
	own := app.Spec.Migration
	switch {
	// "kubectl terdut run" uses the workload's settings, so it cannot reproduce a migration that has its own.
	case own.Image != "", len(own.Env) > 0, len(own.Sidecars) > 0:
		return "To repeat the migration in a new Job, change spec.migration.timeout to any other value"
	case len(own.Command) > 0:
		return fmt.Sprintf("To repeat the migration, run this with the migration's command and args in place of "+
			"COMMAND: kubectl terdut run -n %s %s -- COMMAND",
			app.Namespace, app.Name)
	}
	return fmt.Sprintf("To repeat the migration, run this with the migration's args in place of ARGS: kubectl terdut "+
		"run -n %s %s --keep-entrypoint -- ARGS",
		app.Namespace, app.Name)
}

// stuckAdvice returns advice for the user about a migration whose pod cannot start.
func stuckAdvice(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, stuck *status.Error) (string, error) {
	if stuck.Reason != pods.Unschedulable || !spec.IsPinned(&app.Spec) {
		return HowToRetry(app), nil
	}
	members, err := live.ListPods(ctx, app, reader.API, map[string]string{v1alpha1.LabelVolume: spec.Volume(app).Name})
	for i := range members {
		if pod := &members[i]; pod.Spec.NodeName != "" && !pods.HasEnded(pod) {
			return fmt.Sprintf("The migration must run on node %s, where the volume is attached, so adding nodes "+
				"does not help. If that node is full, lower the requests in spec.migration.resources",
				pod.Spec.NodeName), nil
		}
	}
	return HowToRetry(app), err
}

// Announce records an Event when a migration has just succeeded, that is, while the MigrationReady condition still
// reports it as in progress.
func Announce(w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice) {
	before := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionMigrationReady)
	if before != nil && before.Reason == v1alpha1.ReasonMigrationInProgress && app.Spec.Migration != nil &&
		!snap.Migration.Running() && snap.Migration.Succeeded() && choice.Migrated(app, snap) {
		w.Event(v1alpha1.EventMigrated, "the migration for %s has succeeded", app.Spec.Workload.Image)
	}
}

// runningProblem returns the problem to report for a migration that has not finished. The problem requests a requeue,
// because pods are not watched.
func runningProblem(app *v1alpha1.Application, snap *live.Snapshot) error {
	var problem *status.Error
	switch attempt := snap.Migration; {
	case attempt.NodeLost != nil:
		problem = status.Waiting("", attempt.NodeLost.Reason,
			"the migration may still be running: %s", attempt.NodeLost.Message)
	case attempt.Leftover != "":
		problem = status.Waiting("", v1alpha1.ReasonProgressing,
			"waiting for pod %s of the deleted migration Job to terminate", attempt.Leftover)
	case attempt.Hangs != "":
		problem = status.Stalled("", v1alpha1.ReasonMigrationFailed,
			"the migration was stopped, but its pod does not terminate. Inspect the pod with kubectl -n %s describe "+
				"pod %s, and ask the platform team to check its node", app.Namespace, attempt.Hangs)
	// The wait container is not mentioned, because it always ends within half a minute.
	case attempt.Initializing != "" && attempt.Initializing != spec.WaitContainer:
		problem = status.Waiting("", v1alpha1.ReasonMigrationInProgress,
			"init container %s of the migration has not finished. Check its logs with kubectl -n %s logs job/%s -c %[1]s",
			attempt.Initializing, app.Namespace, spec.MigrationJob(app).Name)
	default:
		problem = status.Waiting("", v1alpha1.ReasonMigrationInProgress,
			"the migration is running: see kubectl -n %s logs job/%s",
			app.Namespace, spec.MigrationJob(app).Name)
	}
	return status.RetryAfter(problem, status.PollInterval)
}

// whyFailed describes how a migration failed. It omits the migration's output, which may contain secrets.
func whyFailed(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) (string, error) {
	attempt := snap.Migration
	if attempt.Unconfirmed {
		return "has an unknown result, because its pod was evicted or deleted before the operator saw it succeed", nil
	}
	if hasTimedOut(&attempt) {
		timeout := time.Duration(ptr.Deref(attempt.Job.Spec.ActiveDeadlineSeconds, 0)) * time.Second
		return fmt.Sprintf("timed out after %s. Raise spec.migration.timeout, or find out what blocks the migration",
			timeout), nil
	}
	jobPods, err := listPods(ctx, reader, app, attempt.Job)
	if len(jobPods) == 0 {
		return "has failed, and its pod no longer exists", err
	}
	last := slices.MaxFunc(jobPods, func(a, b corev1.Pod) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) })
	return pods.Failure(&last), nil
}

// failureProblem returns the problem to report for a failed migration. The how parameter completes the sentence "the
// migration for IMAGE ...", for example with "has failed".
func failureProblem(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, how string) *status.Error {
	return status.Stalled("", v1alpha1.ReasonMigrationFailed,
		"this version is not rolled out: the migration for %s %s. %s%s",
		app.Spec.Workload.Image, how, HowToRetry(app), choice.HowToSkipMigration(app, snap))
}

// HowToRetry returns a sentence that tells the user how to run a migration again.
func HowToRetry(app *v1alpha1.Application) string {
	return "To try again, change the image or spec.migration, or run " + spec.RetryCommand(app)
}
