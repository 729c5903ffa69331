package database

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// SeparateRetainedArchive gives a retained database that was restored from a backup an archive of its own.
func SeparateRetainedArchive(ctx context.Context, w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot) error {
	index, archive := archiveForRetainedCopy(app, snap)
	if archive == "" {
		return nil
	}
	ref := spec.Database(app).Ref
	cluster := snap.Owned(ref).(*unstructured.Unstructured)
	patch := client.MergeFromWithOptions(cluster.DeepCopy(), client.MergeFromWithOptimisticLock{})
	// The plugin was decoded from here. Its other parameters are not known to us, and stay.
	plugins, _, _ := unstructured.NestedFieldNoCopy(cluster.Object, "spec", "plugins")
	plugin := plugins.([]any)[index].(map[string]any)
	err := unstructured.SetNestedField(plugin, archive, "parameters", "serverName")
	if err == nil {
		err = w.Client.Patch(ctx, cluster, patch)
	}
	if err != nil {
		return fmt.Errorf("give %s an archive of its own: %w", ref, err)
	}
	w.Event(string(apply.Updated), "Updated %s, which wrote to the archive of its original: it has the archive %s", ref, archive)
	return nil
}
