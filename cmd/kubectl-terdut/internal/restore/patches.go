package restore

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

// ownToCluster lists the fields of a Cluster's spec that must differ in a copy, because they specify where its data
// came from and which archive it writes to.
var ownToCluster = []string{"bootstrap", "externalClusters", "plugins"}

// comparePatches finds the settings that were patched into the original's CloudNativePG Cluster and that the copy
// lacks, and stores a warning for [Plan.NextSteps]. It never fails the restore, because the copy is already complete.
// The warning omits the values, which may be confidential.
func (r Restorer) comparePatches(ctx context.Context) error {
	// Like the other database settings, the patches come from the database that has replaced a former one.
	model := r.Original
	if r.source.isFormer {
		model = r.source.inUse
	}
	originalKey := live.Key(model, steward.DatabaseName(model.Name))
	copyKey := live.Key(r.Copy, steward.DatabaseName(r.Copy.Name))
	original := &unstructured.Unstructured{}
	original.SetGroupVersionKind(kinds.Cluster.GroupVersionKind)
	restored := original.DeepCopy()

	err := errors.Join(r.Client.Get(ctx, originalKey, original), r.Client.Get(ctx, copyKey, restored))
	if err != nil {
		r.patchWarning = fmt.Sprintf("warning: the copy could not be compared with Cluster %s: %v. Before the cutover, "+
			"ask the platform team to repeat any patches of that Cluster for Cluster %s.",
			originalKey.Name, err, copyKey.Name)
		return nil
	}
	missing := missingPatches(original, restored)
	if len(missing) == 0 {
		return nil
	}
	r.patchWarning = fmt.Sprintf("warning: these settings were patched into Cluster %s, and are missing or different "+
		"in the copy:\n  %s\nBefore the cutover, ask the platform team to patch Cluster %s too. To see the values, run:\n"+
		"  kubectl -n %s get clusters.postgresql.cnpg.io %[1]s -o yaml",
		originalKey.Name, strings.Join(missing, "\n  "), copyKey.Name, originalKey.Namespace)
	return nil
}

// missingPatches returns the sorted paths of the patched fields in the original Cluster's spec that do not have the
// same value in the restored Cluster. A list counts as one field.
func missingPatches(original, restored *unstructured.Unstructured) []string {
	missing := sets.New[string]()
	for field := range patchedFields(original).All() {
		var path []string
		for _, element := range field {
			if element.FieldName == nil {
				break
			}
			path = append(path, *element.FieldName)
		}
		if len(path) < 2 || path[0] != "spec" || slices.Contains(ownToCluster, path[1]) {
			continue
		}
		want, isSet, _ := unstructured.NestedFieldNoCopy(original.Object, path...)
		got, _, _ := unstructured.NestedFieldNoCopy(restored.Object, path...)
		if isSet && !reflect.DeepEqual(want, got) {
			missing.Insert(strings.Join(path, "."))
		}
	}
	return sets.List(missing)
}

// patchedFields returns the fields of an object that have a field manager, but do not belong to the operator. This
// excludes the defaults that CloudNativePG's webhook adds, because they have no manager.
func patchedFields(object *unstructured.Unstructured) *fieldpath.Set {
	all := fieldpath.NewSet()
	ours := fieldpath.NewSet()
	for _, entry := range object.GetManagedFields() {
		owned := fieldpath.NewSet()
		if entry.FieldsV1 == nil || owned.FromJSON(entry.FieldsV1.GetRawReader()) != nil {
			continue
		}
		all = all.Union(owned)
		if entry.Manager == v1alpha1.ManagedBy {
			ours = ours.Union(owned)
		}
	}
	return all.Leaves().Difference(ours)
}
