// Package restart replaces the pods of the workload and the workers of an Application.
//
// It annotates their templates, as kubectl rollout restart does. The operator keeps what others add to a child, and Git has
// no Deployments, so nothing undoes it. The Application does not change, and so gets no revision.
package restart

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/podstate"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

const pollInterval = time.Second

// Request starts the rollouts, and returns the names of their Deployments.
func Request(ctx context.Context, c client.Client, app *steward.Application) (names []string, _ error) {
	if app.Spec.Suspended {
		return nil, fmt.Errorf("%s is suspended, and has no pods to restart: remove spec.suspended to start them", app.Name)
	}
	all, err := deployments(ctx, c, app)
	if err != nil {
		return nil, err
	}
	if err = check(app, all); err != nil {
		return nil, err
	}
	now := time.Now().UTC().Format(time.RFC3339Nano)
	for i := range all {
		d := &all[i]
		before := d.DeepCopy()
		metav1.SetMetaDataAnnotation(&d.Spec.Template.ObjectMeta, spec.AnnotationRestartedAt, now)
		if err = c.Patch(ctx, d, client.MergeFrom(before)); err != nil {
			return names, fmt.Errorf("restart Deployment %s: %w", d.Name, err)
		}
		names = append(names, d.Name)
	}
	return names, nil
}

// deployments returns those of the workload and the workers, by name.
func deployments(ctx context.Context, c client.Reader, app *steward.Application) ([]appsv1.Deployment, error) {
	list := &appsv1.DeploymentList{}
	if err := c.List(ctx, list, client.InNamespace(app.Namespace), client.MatchingLabels(spec.OwnPods(app))); err != nil {
		return nil, err
	}
	all := slices.DeleteFunc(list.Items, func(d appsv1.Deployment) bool {
		return !metav1.IsControlledBy(&d, app) || d.Name == steward.CacheName(app.Name) || d.DeletionTimestamp != nil
	})
	slices.SortFunc(all, func(a, b appsv1.Deployment) int { return strings.Compare(a.Name, b.Name) })
	return all, nil
}

// check returns an error if there are no pods, or if a restart would not reach those that serve.
func check(app *steward.Application, all []appsv1.Deployment) error {
	if len(all) == 0 {
		return fmt.Errorf("%s has no workload that runs: see %s", app.Name, resource.Application.Command("status", app))
	}
	running := ptr.Deref(app.Status.Revision, steward.RevisionStatus{}).Running
	next := revision.KeyOf(all[0].Annotations).Number
	if running != 0 && next != 0 && next != running {
		return fmt.Errorf("the pods of revision %d are being replaced by those of revision %d, and a restart would not reach them: "+
			"wait for the rollout, or end it with kubectl terdut rollback -n %s sapp/%s", running, next, app.Namespace, app.Name)
	}
	return nil
}

// Await waits until the workload and the workers have only new pods, which are ready.
func Await(ctx context.Context, c client.Reader, app *steward.Application, timeout time.Duration, status *terminal.Output) error {
	pending, err := Poll(ctx, timeout, status, errSuspended, func(ctx context.Context) (string, error) { return progress(ctx, c, app) })
	if wait.Interrupted(err) {
		return fmt.Errorf("the restart has not ended, and goes on (%s): see %s", pending, resource.Application.Command("status", app))
	}
	return err
}

// Poll shows what describe returns until that is "", and returns the last text that it has shown. An error that wraps fatal
// ends the wait. Other errors are shown, and describe is called again.
func Poll(
	ctx context.Context, timeout time.Duration, status *terminal.Output, fatal error, describe func(context.Context) (string, error),
) (string, error) {
	defer status.Clear()
	var pending string
	err := wait.PollUntilContextTimeout(ctx, pollInterval, timeout, true, func(ctx context.Context) (bool, error) {
		now, err := describe(ctx)
		switch {
		case errors.Is(err, fatal):
			return false, err
		case ctx.Err() != nil:
		case err != nil: // the rollout does not need us, and the next look may succeed
			pending = err.Error()
		case now == "":
			return true, nil
		default:
			pending = now
		}
		status.Progress("%s", pending)
		return false, nil //nolint:nilerr // a failed look is shown, and repeated
	})
	return pending, err
}

var errSuspended = errors.New("the Application was suspended meanwhile: its pods start when it is resumed")

// progress describes the rollouts that have not ended, or returns "".
func progress(ctx context.Context, c client.Reader, app *steward.Application) (string, error) {
	all, err := deployments(ctx, c, app)
	if err != nil {
		return "", err
	}
	current := &steward.Application{}
	if err = c.Get(ctx, client.ObjectKeyFromObject(app), current); err != nil {
		return "", err
	}
	if current.Spec.Suspended {
		return "", errSuspended
	}
	var parts []string
	for i := range all {
		if part := Pending(ctx, c, &all[i]); part != "" {
			parts = append(parts, part)
		}
	}
	return strings.Join(parts, "; "), nil
}

// Pending describes the rollout of a Deployment. It returns "" if the Deployment has only new pods, which are ready.
func Pending(ctx context.Context, c client.Reader, d *appsv1.Deployment) string {
	want := ptr.Deref(d.Spec.Replicas, 1)
	old := d.Status.Replicas - d.Status.UpdatedReplicas
	ready := min(max(d.Status.AvailableReplicas-old, 0), d.Status.UpdatedReplicas)
	if d.Status.ObservedGeneration < d.Generation {
		ready = 0
	} else if old == 0 && ready >= want {
		return ""
	}
	text := fmt.Sprintf("%s has %d of %d new pods ready", d.Name, ready, want)
	if cause := obstacle(ctx, c, d); cause != "" {
		text += ": " + cause
	}
	return text
}

// obstacle returns what keeps a pod of a Deployment from running, or "" if nothing is known.
func obstacle(ctx context.Context, c client.Reader, d *appsv1.Deployment) (cause string) {
	for _, condition := range d.Status.Conditions {
		if condition.Type == appsv1.DeploymentReplicaFailure && condition.Status == corev1.ConditionTrue {
			return condition.Message
		}
	}
	pods := &corev1.PodList{}
	_ = c.List(ctx, pods, client.InNamespace(d.Namespace), client.MatchingLabels(d.Spec.Selector.MatchLabels)) // it only adds a cause
	for i := range pods.Items {
		cause = cmp.Or(cause, podstate.Obstacle(&pods.Items[i]), podstate.Unscheduled(&pods.Items[i]))
	}
	return cause
}
