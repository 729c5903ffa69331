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

func WorkloadStatus(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, rep *report.Report) (string, error) {
	if app.Spec.Workload == nil {
		return "", nil
	}
	return rep.Deployment(ctx, reader, app, snap, choice, v1alpha1.ConditionWorkloadReady, kinds.Deployment.Named(app.Name))
}

// WorkersStatus observes the Deployments of the workers. One that is stopped or idle hides no other.
func WorkersStatus(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, rep *report.Report) (string, error) {
	var states []string
	for _, p := range rep.Results.Of(v1alpha1.ConditionWorkersReady, kinds.Deployment) {
		message, err := rep.Deployment(ctx, reader, app, snap, choice, v1alpha1.ConditionWorkersReady, p)
		switch problem, known := errors.AsType[*status.Error](err); {
		case known && report.IsRequestedStop(problem):
			message = "no pods are wanted"
		case err != nil:
			return "", report.PrefixProblem(p.Name, err)
		}
		states = append(states, p.Name+": "+message)
	}
	if len(states) > 0 && app.Spec.Suspended {
		return "", status.Waiting("", v1alpha1.ReasonSuspended, "the workers have no pods")
	}
	return strings.Join(states, "; "), nil
}

// JobsStatus observes the CronJobs.
func JobsStatus(app *v1alpha1.Application, snap *live.Snapshot, rep *report.Report) (string, error) {
	var names []string
	for _, p := range rep.Results.Of(v1alpha1.ConditionJobsReady, kinds.CronJob) {
		if problem := snap.Processes[p].Run.Problem; problem != nil {
			return "", problem
		}
		if err := lastRunProblem(app, snap.Processes[p].CronJob); err != nil {
			return "", err
		}
		names = append(names, p.Name)
	}
	switch {
	case len(names) == 0:
		return "", nil
	case app.Spec.Suspended:
		return "", status.Waiting("", v1alpha1.ReasonSuspended, "no job is started")
	}
	return "scheduled: " + strings.Join(names, ", "), nil
}

// lastRunProblem returns a problem if the last run of a CronJob has failed, or goes on despite a suspension. The CronJob may be nil.
func lastRunProblem(app *v1alpha1.Application, c *batchv1.CronJob) error {
	switch suspended := app.Spec.Suspended; {
	case c == nil:
	case suspended && !live.IsStopped(c):
		return status.Stalled("", v1alpha1.ReasonSuspensionOverridden, "somebody keeps resuming CronJob %s", c.Name)
	case suspended && len(c.Status.Active) > 0:
		return status.Waiting("", v1alpha1.ReasonProgressing, "the run of CronJob %s is being stopped", c.Name)
	case !suspended && len(c.Status.Active) == 0 && cmp.Or(c.Status.LastSuccessfulTime, &metav1.Time{}).Before(c.Status.LastScheduleTime):
		return status.Waiting("", v1alpha1.ReasonJobFailed, "the last run of CronJob %s has not succeeded: see kubectl -n %s logs -l %s=%s",
			c.Name, c.Namespace, v1alpha1.LabelApplication, c.Labels[v1alpha1.LabelApplication])
	}
	return nil
}
