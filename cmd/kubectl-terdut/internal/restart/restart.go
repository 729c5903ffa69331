// Package restart replaces the pods of an Application's workload and workers.
//
// Like `kubectl rollout restart`, it sets an annotation on the pod template of each Deployment. Nothing reverts the
// annotation: the operator preserves fields that others add to its Deployments, and GitOps tools do not manage these
// Deployments. The Application itself is not modified, so a restart does not create a revision.
package restart

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/report"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Request starts a rolling restart of the Application's workload and workers, and returns the names of the Deployments
// that it restarted.
func Request(ctx context.Context, c client.Client, app *steward.Application) (names []string, _ error) {
	if app.Spec.Suspended {
		return nil, fmt.Errorf("%s has no pods to restart because it is suspended: %s", app.Name, spec.ResumeAdvice(app))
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

// deployments returns the Deployments of the Application's workload and workers, sorted by name.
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

// check returns an error if the Application has no Deployments to restart, or if a new revision is still rolling out.
// During a rollout, a restart would not affect the old pods that are still serving.
func check(app *steward.Application, all []appsv1.Deployment) error {
	if len(all) == 0 {
		return fmt.Errorf("%s has no running workload. See %s", app.Name, resource.Application.Command("status", app))
	}
	running := ptr.Deref(app.Status.Revision, steward.RevisionStatus{}).Running
	next := revision.KeyOf(all[0].Annotations).Number
	if running != 0 && next != 0 && next != running {
		return fmt.Errorf("the pods of revision %d are being replaced by revision %d, and a restart would not affect "+
			"the old pods. Wait for the rollout to finish, or abort it with kubectl terdut rollback -n %s sapp/%s",
			running, next, app.Namespace, app.Name)
	}
	return nil
}

// Await waits until all pods of the Application's workload and workers have been replaced and the new pods are ready.
func Await(ctx context.Context, c client.Reader, app *steward.Application, timeout time.Duration, out *terminal.Output) error {
	look := func(ctx context.Context) (string, error) { return progress(ctx, c, app) }
	pending, err := status.Await(ctx, out, status.Interval, timeout, look)
	if pending != "" {
		return fmt.Errorf("stopped waiting, but the restart is still in progress (%s). See %s",
			pending, resource.Application.Command("status", app))
	}
	return err
}

// progress describes the Deployment rollouts that are still in progress. It returns "" when all of them have finished.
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
		return "", status.PermanentErrorf("the Application was suspended during the restart. Its pods will start when it is " +
			"resumed")
	}
	var parts []string
	for i := range all {
		if part := report.PendingRollout(ctx, c, &all[i]); part != "" {
			parts = append(parts, part)
		}
	}
	return strings.Join(parts, "; "), nil
}
