package restore

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/util/csaupgrade"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// applyManager is the field manager that `kubectl apply --server-side` uses.
const applyManager = "kubectl"

// handOverSpec transfers ownership of the spec fields from the given field manager to kubectl's field manager, as if
// the user had applied the manifest with server-side apply. Without this, a later apply would report a conflict for
// every changed value, and would not remove fields that were deleted from the manifest. The given manager keeps
// ownership of its annotations. If the user has paused the Application with the plugin, a later apply therefore does
// not remove the `paused` annotation.
//
// The plugin cannot create the restored copy with server-side apply in the first place, because that would overwrite an
// Application that someone else has just created with the same name.
func handOverSpec(app *steward.Application, manager string) error {
	i := slices.IndexFunc(app.ManagedFields, func(entry metav1.ManagedFieldsEntry) bool {
		return entry.Manager == manager && entry.Operation == metav1.ManagedFieldsOperationUpdate && entry.FieldsV1 != nil
	})
	if i < 0 {
		return nil
	}
	entry := app.ManagedFields[i]
	owned := fieldpath.NewSet()
	if err := owned.FromJSON(entry.FieldsV1.GetRawReader()); err != nil {
		return err
	}
	kept := owned.RecursiveDifference(fieldpath.NewSet(fieldpath.MakePathOrDie("spec")))
	given := owned.Difference(kept)
	if given.Empty() {
		return nil
	}
	app.ManagedFields[i] = withFields(entry, given)
	if err := csaupgrade.UpgradeManagedFields(app, sets.New(manager), applyManager); err != nil {
		return err
	}
	if !kept.Empty() {
		app.ManagedFields = append(app.ManagedFields, withFields(entry, kept))
	}
	return nil
}

func withFields(entry metav1.ManagedFieldsEntry, fields *fieldpath.Set) metav1.ManagedFieldsEntry {
	// The fields were parsed from JSON, so encoding them again cannot fail.
	raw, _ := fields.ToJSON()
	entry.FieldsV1 = metav1.NewFieldsV1(string(raw))
	return entry
}
