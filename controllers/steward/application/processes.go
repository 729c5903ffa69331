package application

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
)

// wantsStopped reports whether a child should have no pods.
func wantsStopped(rep *Report, ref kinds.Ref) bool {
	res := rep.results.Find(ref)
	return res != nil && res.Stopped
}

// deploymentCondition observes a Deployment of the part with a condition. An external autoscaler may scale it.
func deploymentCondition(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, rep *Report, condition string, ref kinds.Ref) (string, error) {
	d, autoscaler := snap.OwnedDeployment(ref.Name), snap.PodsOf(app, ref).Scaler()
	switch {
	case wantsStopped(rep, ref):
		return "", stopProblem(d)
	case d == nil:
		return "", pods.Changed()
	case live.IsStopped(d) && autoscaler.Name != "":
		return "", status.Waiting("", v1alpha1.ReasonIdle, "there are no pods while %s needs none", autoscaler)
	case live.IsStopped(d):
		return "", notReady(app, ref, "somebody keeps scaling it to 0: set spec.suspended to stop the pods")
	}
	problem, err := pods.Unavailable(ctx, reader.API, d, "")
	if problem != nil && condition != v1alpha1.ConditionCacheReady && choice.IsOverdue(app, snap, d) {
		pods.Fail(d, problem)
	}
	switch {
	case problem == nil:
		return fmt.Sprintf("%d pods are ready", d.Status.ReadyReplicas), err
	case problem.Reason == pods.RolloutFailed && condition != v1alpha1.ConditionCacheReady:
		problem.Message += choice.HowToRollBack(app, snap)
		return "", problem
	case !pods.HasSettled(d) || !hasServed(app, condition):
		return "", problem
	}
	return lacksPods(rep, ref, d, problem)
}

// lacksPods judges a Deployment that has had all its pods, and is not in a rollout.
func lacksPods(rep *Report, ref kinds.Ref, d *appsv1.Deployment, problem *status.Error) (string, error) {
	if problem.Reason == pods.Starting {
		problem.Reason = v1alpha1.ReasonProgressing
	}
	if d.Status.AvailableReplicas == 0 {
		rep.down = true
		return "", problem
	}
	degrade(rep, status.Waiting("", problem.Reason, "%s: %s", ref, problem.Message))
	return fmt.Sprintf("%d of %d pods are ready", d.Status.AvailableReplicas, ptr.Deref(d.Spec.Replicas, 1)), nil
}

// stopProblem observes a Deployment that should have no pods. It may be nil.
func stopProblem(d *appsv1.Deployment) error {
	switch {
	case d == nil:
	case !live.IsStopped(d):
		return status.Stalled("", v1alpha1.ReasonSuspensionOverridden, "somebody keeps scaling up Deployment %s: pause or delete its autoscaler", d.Name)
	case d.Status.Replicas > 0 || d.Status.ObservedGeneration < d.Generation:
		return status.Waiting("", v1alpha1.ReasonProgressing, "the pods of Deployment %s are being stopped", d.Name)
	}
	return status.Waiting("", v1alpha1.ReasonSuspended, suspendedMessage)
}

// prefixProblem puts the name of a Deployment before its problem, which may be nil.
func prefixProblem(name string, err error) error {
	if problem, known := errors.AsType[*status.Error](err); known {
		problem.Message = name + ": " + problem.Message
	}
	return err
}

func workloadCondition(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, rep *Report) (string, error) {
	if app.Spec.Workload == nil {
		return "", nil
	}
	return deploymentCondition(ctx, reader, app, snap, choice, rep, v1alpha1.ConditionWorkloadReady, kinds.Deployment.Named(app.Name))
}

// workersCondition observes the Deployments of the workers. One that is stopped or idle hides no other.
func workersCondition(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, rep *Report) (string, error) {
	var states []string
	for _, p := range rep.results.Of(v1alpha1.ConditionWorkersReady, kinds.Deployment) {
		message, err := deploymentCondition(ctx, reader, app, snap, choice, rep, v1alpha1.ConditionWorkersReady, p)
		switch problem, known := errors.AsType[*status.Error](err); {
		case known && isRequestedStop(problem):
			message = "no pods are wanted"
		case err != nil:
			return "", prefixProblem(p.Name, err)
		}
		states = append(states, p.Name+": "+message)
	}
	if len(states) > 0 && app.Spec.Suspended {
		return "", status.Waiting("", v1alpha1.ReasonSuspended, "the workers have no pods")
	}
	return strings.Join(states, "; "), nil
}

// jobsCondition observes the CronJobs.
func jobsCondition(app *v1alpha1.Application, snap *live.Snapshot, rep *Report) (string, error) {
	var names []string
	for _, p := range rep.results.Of(v1alpha1.ConditionJobsReady, kinds.CronJob) {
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
