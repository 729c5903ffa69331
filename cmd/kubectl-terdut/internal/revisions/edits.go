package revisions

import (
	"context"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
)

// ResolveEdits handles manual edits to the Application's Deployments and CronJobs, and is called after the operator has
// accepted a rollback. The operator leaves edits in place that predate its upgrade from version 0.7 or older, and
// ResolveEdits asks it to revert them. The result contains a warning for each edit that the rollback does not revert.
// Errors are returned as warnings too, because the rollback proceeds regardless.
func (r *Revisions) ResolveEdits(ctx context.Context, c client.Client) (warnings []string) {
	if err := r.clearKeptEdits(ctx, c); err != nil {
		warnings = append(warnings, fmt.Sprintf("manual edits that were made before the operator was upgraded may "+
			"remain in the pod templates until the Application's next revision: %v", err))
	}
	app, err := getApplication(ctx, c, client.ObjectKeyFromObject(r.app))
	if err != nil {
		return append(warnings, fmt.Sprintf("could not check for manual edits that the rollback does not undo (%v). "+
			"See %s", err, r.command("status")))
	}
	for _, text := range resource.Warnings(app.Status.Conditions) {
		if process.OutlastsRollback(text) {
			warnings = append(warnings, text)
		}
	}
	return warnings
}

// clearKeptEdits empties the kept-edits annotation on the workload's Deployment. The annotation lists manual edits that
// predate an operator upgrade and that the operator leaves in place, so emptying it makes the operator revert them. A
// new rollback has the same effect. But if the user repeats a rollback that is already in effect, the operator would
// otherwise see no change.
func (r *Revisions) clearKeptEdits(ctx context.Context, c client.Client) error {
	workload := &appsv1.Deployment{}
	err := c.Get(ctx, live.Key(r.app, r.app.Name), workload)
	if apierrors.IsNotFound(err) || apierrors.IsForbidden(err) {
		return nil
	}
	if err != nil || workload.Annotations[rollout.AnnotationKeptEdits] == "" {
		return err
	}
	patch := client.MergeFrom(workload.DeepCopy())
	workload.Annotations[rollout.AnnotationKeptEdits] = ""
	return c.Patch(ctx, workload, patch)
}

// editedImage returns the image that someone has set manually on a Deployment, replacing an image of the given
// revision. It returns "" if no image was changed.
func (r *Revisions) editedImage(d *appsv1.Deployment, number int64) string {
	for _, p := range r.processes[number] {
		if p.Deployment == nil || p.Name != d.Name {
			continue
		}
		recorded := slices.Concat(p.Template().Spec.Containers, p.Template().Spec.InitContainers)
		for i := range recorded {
			if image := live.EditedImage(d, ptr.Deref(recorded[i].Name, ""), ptr.Deref(recorded[i].Image, "")); image != "" {
				return image
			}
		}
	}
	// The stored pod templates may be unreadable, so also compare with the image in the revision's metadata.
	return live.EditedImage(d, r.app.Name, r.history.Find(number).Image)
}
