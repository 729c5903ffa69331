package revisions

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/report"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
)

// Await waits until a rollback to the given revision is complete: the workload and the workers run only pods of that
// revision, and all of those pods are ready. It returns an error as soon as it is clear that the rollback cannot
// complete.
func (r *Revisions) Await(ctx context.Context, c client.Reader, to int64, timeout time.Duration, out *terminal.Output) error {
	progress := func(ctx context.Context) (string, error) { return r.progress(ctx, c, to) }
	pending, err := status.Await(ctx, out, status.Interval, timeout, progress)
	if pending != "" {
		return fmt.Errorf("stopped waiting, but the rollback to revision %d is still in progress (%s). See %s",
			to, pending, r.command("status"))
	}
	return err
}

func (r *Revisions) cannotServe(to int64, reason string) error {
	return status.PermanentErrorf("the rollback to revision %d cannot complete because %s. See %s", to, reason, r.command("status"))
}

// Outcome returns the message to print after [Revisions.Await] has succeeded.
func (r *Revisions) Outcome(to int64) string {
	switch {
	// If spec.scaling is set, it takes precedence over the replicas field.
	case ptr.Deref(r.app.Spec.Workload.Replicas, 1) == 0 && r.app.Spec.Scaling == nil:
		return fmt.Sprintf("Revision %d is in place. The workload has no pods, because spec.workload.replicas is 0.", to)
	case hasReason(r.app, steward.ConditionWorkloadReady, steward.ReasonIdle):
		return fmt.Sprintf("Revision %d is in place. The workload has no pods, because its autoscaler has scaled it "+
			"to zero.", to)
	}
	return fmt.Sprintf("Revision %d is running, and all its pods are ready.", to)
}

// progress describes the Deployments that have not finished rolling out the given revision. It returns "" when all of
// them have finished, and an error if the rollback cannot complete.
func (r *Revisions) progress(ctx context.Context, c client.Reader, to int64) (string, error) {
	app, err := getApplication(ctx, c, client.ObjectKeyFromObject(r.app))
	if apierrors.IsNotFound(err) {
		return "", r.cannotServe(to, "the Application was deleted")
	}
	if err != nil {
		return "", err
	}
	if reason := r.interruption(app, to); reason != "" {
		return "", r.cannotServe(to, reason)
	}
	var parts []string
	for _, name := range r.deploymentNames(to) {
		d := &appsv1.Deployment{}
		if err = c.Get(ctx, live.Key(app, name), d); client.IgnoreNotFound(err) != nil {
			return "", err
		}
		if revision.KeyOf(d.Annotations).Number != to || (name == app.Name && isHeldBack(app, d)) {
			parts = append(parts, name+" has not started rolling out this revision")
			continue
		}
		if image := r.editedImage(d, to); image != "" {
			parts = append(parts, name+" still uses the image "+image)
			continue
		}
		part := report.PendingRollout(ctx, c, d)
		if part == "" {
			continue
		}
		switch {
		case d.Spec.Paused:
			parts = append(parts, process.PausedNotice(d))
		case hasFailed(app, d):
			return "", r.cannotServe(to, "the rollout failed ("+part+")")
		default:
			parts = append(parts, part)
		}
	}
	return strings.Join(parts, "; "), nil
}

// interruption returns the reason why the operator will not start the pods of the rollback, for example because the
// rollback was cancelled. It returns "" if the rollback is still in effect.
func (r *Revisions) interruption(app *steward.Application, to int64) string {
	current := ptr.Deref(app.Status.Revision, steward.RevisionStatus{})
	switch {
	case app.Spec.Suspended:
		return "the Application is suspended"
	case current.Wanted != r.Wanted():
		return "the spec has changed, which ends a rollback"
	case current.Rollback == nil || current.Rollback.To != to:
		return "it was cancelled or replaced by another rollback"
	case current.Rollback.Refusal != "":
		return "the operator rejected it (" + current.Rollback.Refusal + ")"
	}
	return ""
}

// deploymentNames returns the names of the Deployments of a revision: first the workload, then the workers.
func (r *Revisions) deploymentNames(number int64) []string {
	names := []string{r.app.Name}
	for _, p := range r.processes[number] {
		if p.Deployment != nil && p.Name != r.app.Name {
			names = append(names, p.Name)
		}
	}
	return names
}

// isHeldBack reports whether the workload's Deployment is scaled to zero although neither the spec nor an autoscaler
// requested that. This happens, for example, during a cutover to another database.
func isHeldBack(app *steward.Application, workload *appsv1.Deployment) bool {
	condition := meta.FindStatusCondition(app.Status.Conditions, steward.ConditionWorkloadReady)
	isRequested := condition != nil && report.IsRequestedStop(condition.Reason)
	return live.Pods{Deployment: workload}.IsScaledToZero() && !isRequested
}

// hasFailed reports whether the rollout of a Deployment has timed out, according to both the Deployment's status and
// the Application's status. Both are checked because either one can briefly still describe the previous revision.
func hasFailed(app *steward.Application, d *appsv1.Deployment) bool {
	condition := steward.ConditionWorkersReady
	if d.Name == app.Name {
		condition = steward.ConditionWorkloadReady
	}
	isStuck := func(c appsv1.DeploymentCondition) bool {
		return c.Type == appsv1.DeploymentProgressing && c.Status == corev1.ConditionFalse
	}
	return d.Status.ObservedGeneration >= d.Generation && slices.ContainsFunc(d.Status.Conditions, isStuck) &&
		hasReason(app, condition, steward.ReasonRolloutFailed)
}

func hasReason(app *steward.Application, conditionType, reason string) bool {
	condition := meta.FindStatusCondition(app.Status.Conditions, conditionType)
	return condition != nil && condition.Reason == reason
}
