package report

import (
	"context"
	"errors"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/plural"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Deployment evaluates a Deployment for the given condition type of the Application. It returns the condition's message
// if the Deployment is ready or only degraded, and an error otherwise.
func (rep *Report) Deployment(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot,
	choice *rollout.Choice, condition string, ref kinds.Ref,
) (string, error) {
	deployment := snap.OwnedDeployment(ref.Name)
	existing := snap.PodsOf(app, ref)
	// Use the latest version of the Deployment, which this reconcile may have just created.
	existing.Deployment = deployment
	isOnlyWorkloadStopped := rep.StopOf(ref) != "" && ref.Name == app.Name && !rep.IsSuspended(app)
	switch {
	case isOnlyWorkloadStopped && isEmptyAndUnobserved(deployment):
		return "", pods.Changed()
	case rep.StopOf(ref) != "":
		return "", stopProblem(app, existing)
	case deployment == nil:
		return "", pods.Changed()
	case live.IsStopped(deployment) && existing.HasScaler():
		return "", status.Waiting("", v1alpha1.ReasonIdle, "there are no pods because %s has scaled the Deployment "+
			"to zero", existing.Scaler())
	case live.IsStopped(deployment):
		return "", NotReady(app, ref, "a user or another controller keeps scaling it to 0. To stop the pods, set "+
			"spec.suspended instead")
	}
	problem, err := pods.Unavailable(ctx, reader.API, deployment, "")
	if problem != nil && condition != v1alpha1.ConditionCacheReady && choice.IsOverdue(app, snap, deployment) {
		pods.Fail(deployment, problem)
	}
	switch {
	case problem == nil:
		return plural.Count(deployment.Status.ReadyReplicas, "pod is ready", "pods are ready"), err
	case problem.Reason == pods.RolloutFailed && condition != v1alpha1.ConditionCacheReady:
		problem.Message += choice.HowToRollBack(app, snap)
		return "", problem
	case !pods.HasSettled(deployment) || !hasServed(app, condition):
		return "", problem
	}
	return rep.degradedOrDown(ref, deployment, problem)
}

// isEmptyAndUnobserved reports whether a Deployment has no pods to stop, but the Deployment controller has yet to observe
// its spec. The Deployment is nil if this reconcile has created it.
func isEmptyAndUnobserved(d *appsv1.Deployment) bool {
	return d == nil || (live.IsStopped(d) && d.Status.Replicas == 0 && d.Status.ObservedGeneration < d.Generation)
}

// PendingRollout describes the unfinished rollout of a Deployment, for display by the kubectl plugin. It returns an
// empty string if all pods are updated and ready.
func PendingRollout(ctx context.Context, c client.Reader, d *appsv1.Deployment) string {
	switch problem, err := pods.Unavailable(ctx, c, d, ""); {
	// Listing the pods only adds detail. A failure is reported as text, so that a user can wait for a rollout without
	// permission to list pods.
	case err != nil:
		return fmt.Sprintf("%s is not ready, and the cause is unknown: %v", d.Name, err)
	case problem != nil:
		return d.Name + ": " + problem.Message
	}
	return ""
}

// degradedOrDown handles a Deployment that had all of its pods before and is now short of some, although no rollout is
// in progress. The Deployment is down if no pod is available, and degraded otherwise.
func (rep *Report) degradedOrDown(ref kinds.Ref, d *appsv1.Deployment, problem *status.Error) (string, error) {
	if problem.Reason == pods.Starting {
		problem.Reason = v1alpha1.ReasonProgressing
	}
	if d.Status.AvailableReplicas == 0 {
		rep.Down = true
		return "", problem
	}
	rep.degrade(status.Waiting("", problem.Reason, "%s: %s", ref, problem.Message).Quotes(problem))
	return fmt.Sprintf("%d of %d pods are ready", d.Status.AvailableReplicas, ptr.Deref(d.Spec.Replicas, 1)), nil
}

// stopProblem returns an error that describes the state of a Deployment that is supposed to be stopped: it has stopped,
// it is still stopping, or something keeps scaling it up. A Deployment that does not exist counts as stopped.
func stopProblem(app *v1alpha1.Application, existing live.Pods) error {
	switch d := existing.Deployment; {
	case d == nil, existing.HasNoPods():
		return status.Waiting("", v1alpha1.ReasonSuspended, "%s", SuspendedMessage(app))
	case existing.IsScaledToZero():
		return status.Waiting("", v1alpha1.ReasonProgressing, "the pods of Deployment %s are being stopped", d.Name)
	case existing.ScaledObject != "":
		return status.Stalled("", v1alpha1.ReasonSuspensionOverridden,
			"%s keeps scaling up Deployment %s, which should be stopped. To stop this autoscaler, %s",
			existing.Scaler(), d.Name, PauseAdvice(app, existing.ScaledObject))
	default:
		return status.Stalled("", v1alpha1.ReasonSuspensionOverridden,
			"a user or another controller keeps scaling up Deployment %s, which should be stopped. Pause or delete "+
				"its autoscaler", d.Name)
	}
}

// PauseAdvice returns instructions for pausing a KEDA ScaledObject, so that it does not scale up a stopped Deployment.
func PauseAdvice(app *v1alpha1.Application, scaledObject string) string {
	return fmt.Sprintf("pause it with kubectl -n %s annotate scaledobject %s autoscaling.keda.sh/paused-replicas=0 "+
		"--field-manager=terdut-plugin", app.Namespace, scaledObject)
}

// PrefixProblem prepends the name of a Deployment to the message of a [status.Error]. If err is nil or of another type,
// it is returned unchanged.
func PrefixProblem(name string, err error) error {
	if problem, known := errors.AsType[*status.Error](err); known {
		problem.Message = name + ": " + problem.Message
	}
	return err
}

// SuspendedProvider returns an error if the Application uses a data service of a suspended Application through a
// secretRef. It returns nil if both Applications are suspended.
func SuspendedProvider(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, serviceOf func(*v1alpha1.Application) spec.DataService,
) error {
	service := serviceOf(app)
	provider := &v1alpha1.Application{}
	if err := reader.Cached.Get(ctx, live.Key(app, spec.Provider(service.Secret)), provider); err != nil {
		return client.IgnoreNotFound(err)
	}
	provided := serviceOf(provider)
	if provider.Spec.Suspended && provided.Managed && provided.Secret == service.Secret && !app.Spec.Suspended {
		return status.Waiting("", v1alpha1.ReasonNotReady,
			"the %s belongs to Application %s, which is suspended. Resume that Application, or suspend this one too",
			service.Block, provider.Name)
	}
	return nil
}
