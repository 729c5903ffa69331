package process

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/report"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// WorkloadStatus computes the WorkloadReady condition. It returns a message if the workload is ready, and the problem
// as an error otherwise.
func WorkloadStatus(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot,
	choice *rollout.Choice, rep *report.Report,
) (string, error) {
	if app.Spec.Workload == nil {
		return "", nil
	}
	return rep.Deployment(ctx, reader, app, snap, choice, v1alpha1.ConditionWorkloadReady, spec.WorkloadOf(app).Ref)
}

// WorkersStatus computes the WorkersReady condition. It returns a message if the workers are ready, and the problem as
// an error otherwise. A worker that the spec or an autoscaler has scaled to zero does not count as a problem, so that
// it cannot hide the problem of another worker.
func WorkersStatus(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot,
	choice *rollout.Choice, rep *report.Report,
) (string, error) {
	var states []string
	for _, ref := range rep.Results.Of(v1alpha1.ConditionWorkersReady, kinds.Deployment) {
		message, err := rep.Deployment(ctx, reader, app, snap, choice, v1alpha1.ConditionWorkersReady, ref)
		switch problem, known := errors.AsType[*status.Error](err); {
		case known && report.IsRequestedStop(problem.Reason):
			states = append(states, ref.Name+": scaled to 0 replicas")
		case err != nil:
			return "", report.PrefixProblem(describeRunningWorker(app, choice, ref), err)
		default:
			states = append(states, describeRunningWorker(app, choice, ref)+": "+message)
		}
	}
	if len(states) > 0 && app.Spec.Suspended {
		return "", status.Waiting("", v1alpha1.ReasonSuspended, "the workers are stopped because the Application is "+
			"suspended")
	}
	return strings.Join(states, "; "), nil
}

// describeRunningWorker returns the name of a worker's Deployment, with an explanation if the spec no longer has it.
func describeRunningWorker(app *v1alpha1.Application, choice *rollout.Choice, ref kinds.Ref) string {
	if slices.ContainsFunc(spec.Processes(app), func(p spec.Process) bool { return p.Ref == ref }) {
		return ref.Name
	}
	return fmt.Sprintf("%s (removed from the spec, but still runs as part of revision %d)", ref.Name, choice.Run.Number)
}

// JobsStatus computes the JobsReady condition. It returns a message if the scheduled jobs are healthy, and the problem
// as an error otherwise.
//
// The failed last run of a suspended job does not count as a problem. No later run could clear that failure, and it
// would hide the failures of other jobs.
func JobsStatus(app *v1alpha1.Application, snap *live.Snapshot, rep *report.Report) (string, error) {
	var scheduled, suspended []string
	for _, ref := range rep.Results.Of(v1alpha1.ConditionJobsReady, kinds.CronJob) {
		existing := snap.Processes[ref]
		stop := rep.StopOf(ref)
		if problem := cmp.Or(existing.Run.Problem, suspensionProblem(existing.CronJob, stop)); problem != nil {
			return "", problem
		}
		switch hasFailed := lastRunFailed(existing.CronJob); {
		case stop != "" && hasFailed:
			suspended = append(suspended, ref.Name+" (its last run has not succeeded)")
		case stop != "":
			suspended = append(suspended, ref.Name)
		case hasFailed:
			return "", status.Waiting("", v1alpha1.ReasonJobFailed,
				"the last run of CronJob %s has not succeeded: see kubectl -n %s logs -l %s=%s",
				ref.Name, app.Namespace, v1alpha1.LabelApplication, existing.CronJob.Labels[v1alpha1.LabelApplication])
		default:
			scheduled = append(scheduled, ref.Name)
		}
	}
	switch {
	case len(scheduled)+len(suspended) == 0:
		return "", nil
	case app.Spec.Suspended:
		return "", status.Waiting("", v1alpha1.ReasonSuspended, "scheduled jobs do not run while the Application is "+
			"suspended")
	case len(scheduled) == 0:
		return "", status.Waiting("", v1alpha1.ReasonSuspended, "suspended: %s", strings.Join(suspended, ", "))
	case len(suspended) == 0:
		return "scheduled: " + strings.Join(scheduled, ", "), nil
	}
	return "scheduled: " + strings.Join(scheduled, ", ") + "; suspended: " + strings.Join(suspended, ", "), nil
}

// suspensionProblem returns a problem if a CronJob should be stopped but is not. Either the CronJob is not suspended,
// or it still has an active Job that should be terminated. Otherwise it returns nil. cronJob may be nil.
func suspensionProblem(cronJob *batchv1.CronJob, stop child.Stop) *status.Error {
	if cronJob == nil {
		return nil
	}
	switch {
	case stop != "" && !live.IsStopped(cronJob):
		return status.Stalled("", v1alpha1.ReasonSuspensionOverridden,
			"CronJob %s should be suspended, but a user or another controller keeps resuming it", cronJob.Name)
	case stop.EndsPods() && len(cronJob.Status.Active) > 0:
		return status.Waiting("", v1alpha1.ReasonProgressing, "the run of CronJob %s is being stopped", cronJob.Name)
	}
	return nil
}

// lastRunFailed reports whether the most recent run of a CronJob has finished without success. cronJob may be nil.
func lastRunFailed(cronJob *batchv1.CronJob) bool {
	if cronJob == nil || len(cronJob.Status.Active) > 0 {
		return false
	}
	return cmp.Or(cronJob.Status.LastSuccessfulTime, &metav1.Time{}).Before(cronJob.Status.LastScheduleTime)
}
