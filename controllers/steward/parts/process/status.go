package process

import (
	"cmp"
	"context"
	"errors"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/report"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
)

// WorkloadStatus returns the message or the problem of the condition WorkloadReady.
func WorkloadStatus(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot,
	choice *rollout.Choice, rep *report.Report,
) (string, error) {
	if app.Spec.Workload == nil {
		return "", nil
	}
	return rep.Deployment(ctx, reader, app, snap, choice, v1alpha1.ConditionWorkloadReady, kinds.Deployment.Named(app.Name))
}

// WorkersStatus returns the message or the problem of the condition WorkersReady. A stopped or idle worker does not
// hide the problem of another.
func WorkersStatus(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot,
	choice *rollout.Choice, rep *report.Report,
) (string, error) {
	var states []string
	for _, ref := range rep.Results.Of(v1alpha1.ConditionWorkersReady, kinds.Deployment) {
		message, err := rep.Deployment(ctx, reader, app, snap, choice, v1alpha1.ConditionWorkersReady, ref)
		switch problem, known := errors.AsType[*status.Error](err); {
		case known && report.IsRequestedStop(problem):
			message = "no pods are wanted"
		case err != nil:
			return "", report.PrefixProblem(ref.Name, err)
		}
		states = append(states, ref.Name+": "+message)
	}
	if len(states) > 0 && app.Spec.Suspended {
		return "", status.Waiting("", v1alpha1.ReasonSuspended, "the workers have no pods")
	}
	return strings.Join(states, "; "), nil
}

// JobsStatus returns the message or the problem of the condition JobsReady.
func JobsStatus(app *v1alpha1.Application, snap *live.Snapshot, rep *report.Report) (string, error) {
	var names []string
	for _, ref := range rep.Results.Of(v1alpha1.ConditionJobsReady, kinds.CronJob) {
		if problem := snap.Processes[ref].Run.Problem; problem != nil {
			return "", problem
		}
		if err := lastRunProblem(app, snap.Processes[ref].CronJob); err != nil {
			return "", err
		}
		names = append(names, ref.Name)
	}
	switch {
	case len(names) == 0:
		return "", nil
	case app.Spec.Suspended:
		return "", status.Waiting("", v1alpha1.ReasonSuspended, "no job is started")
	}
	return "scheduled: " + strings.Join(names, ", "), nil
}

// lastRunProblem returns a problem if the last run of a CronJob has failed, or goes on despite a suspension. The
// CronJob may be nil.
func lastRunProblem(app *v1alpha1.Application, cronJob *batchv1.CronJob) error {
	if cronJob == nil {
		return nil
	}
	lastSuccess := cmp.Or(cronJob.Status.LastSuccessfulTime, &metav1.Time{})
	switch suspended := app.Spec.Suspended; {
	case suspended && !live.IsStopped(cronJob):
		return status.Stalled("", v1alpha1.ReasonSuspensionOverridden, "somebody keeps resuming CronJob %s", cronJob.Name)
	case suspended && len(cronJob.Status.Active) > 0:
		return status.Waiting("", v1alpha1.ReasonProgressing, "the run of CronJob %s is being stopped", cronJob.Name)
	case !suspended && len(cronJob.Status.Active) == 0 && lastSuccess.Before(cronJob.Status.LastScheduleTime):
		return status.Waiting("", v1alpha1.ReasonJobFailed,
			"the last run of CronJob %s has not succeeded: see kubectl -n %s logs -l %s=%s",
			cronJob.Name, cronJob.Namespace, v1alpha1.LabelApplication, cronJob.Labels[v1alpha1.LabelApplication])
	}
	return nil
}
