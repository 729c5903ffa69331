package application

import (
	"context"
	"errors"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// monitorRetained gives a retained database alerts of its own, and deletes them when it is taken back.
func monitorRetained(ctx context.Context, reader *live.Reader, w *status.Writer, applier *apply.Applier, app *v1alpha1.Application, snap *live.Snapshot) (errs error) {
	ref := spec.Database(app).Ref
	cluster := snap.Owned(ref)
	if cluster == nil {
		return nil
	}
	for _, monitor := range render.RetainedMonitoring(app) {
		seen, err := reader.Get(ctx, app, monitor, reader.Cached)
		switch {
		case err != nil, !reader.Watches.Has(monitor.Kind):
		case seen != nil && seen.GetAnnotations()[apply.OwnerAnnotation] != ref.Kind.Kind+"/"+ref.Name:
		case slices.Contains(app.Status.Retained, ref.String()):
			_, err = applier.For(cluster).ApplyData(ctx, render.ForRetained(app, snap.Site, cluster.GetUID(), monitor), seen)
		case seen != nil:
			err = child.Delete(ctx, w.Client, seen, metav1.DeletePropagationBackground)
		}
		// A refusal, as in a namespace that is being deleted, must not hold back a deletion.
		if !apierrors.IsForbidden(err) && !apierrors.IsInvalid(err) && !apply.NotServed(err) {
			errs = errors.Join(errs, err)
		}
	}
	return errs
}

// separateRetainedArchive gives a retained database that was restored from a backup an archive of its own.
func separateRetainedArchive(ctx context.Context, w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot) error {
	plugin, archive := render.ArchiveForRetainedCopy(app, snap)
	if archive == "" {
		return nil
	}
	ref := spec.Database(app).Ref
	cluster := snap.Owned(ref).(*unstructured.Unstructured)
	patch := client.MergeFromWithOptions(cluster.DeepCopy(), client.MergeFromWithOptimisticLock{})
	// The plugin was decoded from here. Its other parameters are not known to us, and stay.
	plugins, _, _ := unstructured.NestedFieldNoCopy(cluster.Object, "spec", "plugins")
	err := unstructured.SetNestedField(plugins.([]any)[plugin].(map[string]any), archive, "parameters", "serverName")
	if err == nil {
		err = w.Client.Patch(ctx, cluster, patch)
	}
	if err != nil {
		return fmt.Errorf("give %s an archive of its own: %w", ref, err)
	}
	w.Event(string(apply.Updated), "Updated %s, which wrote to the archive of its original: it has the archive %s", ref, archive)
	return nil
}
