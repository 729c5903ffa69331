package route

import (
	"context"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

// RevokeHostnames removes the hostnames that the spec no longer has from each route that was not applied, because it
// waits or is being replaced.
func RevokeHostnames(ctx context.Context, w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot, done child.Results) error {
	if app.Spec.Route == nil {
		return nil
	}
	for _, kind := range kinds.Routes {
		ref := kind.Named(app.Name)
		if res := done.Find(ref); snap.Owned(ref) == nil || res != nil && (res.Err == nil || res.Obsolete) {
			continue
		}
		if err := keepHostnames(ctx, w, snap.Owned(ref), app.Spec.Route.Hostnames); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("remove hostnames from %s: %w", ref, err)
		}
	}
	return nil
}

// keepHostnames removes all other hostnames from a route, and deletes a route that has none left.
func keepHostnames(ctx context.Context, w *status.Writer, existing client.Object, wanted []string) error {
	isRemoved := func(hostname string) bool { return !slices.Contains(wanted, hostname) }
	if !slices.ContainsFunc(route.Hostnames(existing), isRemoved) || existing.GetDeletionTimestamp() != nil {
		return nil
	}
	if err := w.CheckFresh(ctx); err != nil {
		return err
	}
	next := existing.DeepCopyObject().(client.Object)
	if err := route.RemoveHostnames(next, isRemoved); err != nil {
		return err
	}
	if len(route.Hostnames(next)) == 0 {
		return child.Delete(ctx, w.Client, existing, metav1.DeletePropagationBackground)
	}
	return w.Client.Patch(ctx, next, client.MergeFromWithOptions(existing, client.MergeFromWithOptimisticLock{}))
}
