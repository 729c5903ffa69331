package database

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/retention"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// repairManager is the field manager that the operator uses to patch a list in the Cluster's spec that an administrator
// has edited manually. With the operator's usual field manager, the list would no longer be recognized as manually
// edited, and the next apply would overwrite the administrator's changes.
const repairManager = apply.FieldManager + "-repair"

// PatchStores updates the backup settings of a Cluster in the cases that rendering does not cover: the database is
// retained after its removal from the spec, or an administrator has edited those settings manually. It assigns a new
// archive folder if the Cluster needs one, and replaces references to ObjectStores that the Cluster can no longer use.
func PatchStores(ctx context.Context, w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) error {
	if snap.Database == nil {
		return nil
	}
	refs := patchedStoreRefs(app, snap, facts.Stores)
	if refs == storeRefsOf(snap.Database) {
		return nil
	}
	c := w.Client
	if spec.Database(app).Managed {
		c = client.WithFieldOwner(c, repairManager)
	}
	return patchStoreRefs(ctx, c, w, snap.Owned(spec.Database(app).Ref).(*unstructured.Unstructured), refs)
}

// DetachRetained prepares a restored database without backups to outlive its Application. It removes the Cluster's
// reference to the ObjectStore that it was restored from. If that ObjectStore were deleted later, the reference would
// block CloudNativePG, and no Application would be left whose reconcile could fix it.
func DetachRetained(ctx context.Context, w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot) error {
	object, _ := snap.Owned(spec.Database(app).Ref).(*unstructured.Unstructured)
	if object == nil || !retention.IsRetained(object) {
		return nil
	}
	cluster := apply.As[cnpg.Cluster](object)
	if refs := storeRefsOf(cluster); refs.sourceStore == "" || refs.archive != "" || !cnpg.HasStarted(cluster) {
		return nil
	}
	return patchStoreRefs(ctx, w.Client, w, object, storeRefs{})
}

// patchStoreRefs patches the ObjectStore and archive names in a Cluster to match refs, and records an Event. It edits
// the unstructured object so that plugin parameters unknown to the operator are preserved.
func patchStoreRefs(
	ctx context.Context, c client.Client, w *status.Writer, object *unstructured.Unstructured, refs storeRefs,
) error {
	cluster := apply.As[cnpg.Cluster](object)
	before := storeRefsOf(cluster)
	changesArchiver := refs.store != before.store || refs.archive != before.archive
	err := apply.Patch(ctx, c, object, func(o *unstructured.Unstructured) {
		if changesArchiver {
			index := slices.IndexFunc(cluster.Spec.Plugins, func(p cnpg.Plugin) bool { return p.Name == cnpg.BackupPlugin })
			setInList(o, "plugins", index, refs.store, "parameters", "barmanObjectName")
			setInList(o, "plugins", index, refs.archive, "parameters", "serverName")
		}
		if source, index := cluster.Spec.SourceStore(); source != refs.sourceStore {
			setInList(o, "externalClusters", index, refs.sourceStore, "plugin", "parameters", "barmanObjectName")
			setInList(o, "externalClusters", index, refs.sourceStore != "", "plugin", "enabled")
		}
	})
	switch {
	case err != nil:
		return fmt.Errorf("update the ObjectStore and archive settings of the database: %w", err)
	case changesArchiver:
		w.Event(string(apply.Updated), "Updated Cluster %s to write its backups to the archive %s in ObjectStore %s",
			cluster.Name, refs.archive, refs.store)
	default:
		w.Event(string(apply.Updated), "Updated Cluster %s so that it no longer names ObjectStore %s as the source "+
			"of its restore. The restore has already finished",
			cluster.Name, before.sourceStore)
	}
	return nil
}

// setInList sets a nested field in the item spec.<list>[index] of a Cluster. It panics if that item does not exist, so
// index must come from decoding the same object.
func setInList(cluster *unstructured.Unstructured, list string, index int, value any, path ...string) {
	items, _, _ := unstructured.NestedFieldNoCopy(cluster.Object, "spec", list)
	_ = unstructured.SetNestedField(items.([]any)[index].(map[string]any), value, path...)
}
