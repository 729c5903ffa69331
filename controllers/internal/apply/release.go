package apply

import (
	"context"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

// ReleaseField gives up the operator's ownership of a field that it has patched in an object managed by someone else.
// The object's manager can then set that field with server-side apply without a conflict.
//
// ReleaseField edits managedFields directly, because giving up a field through an apply would also reset its value. It
// sends no request if the operator does not own the field. It returns a conflict error if the object has changed since
// it was read.
func ReleaseField(ctx context.Context, c client.Client, live client.Object, path ...any) error {
	field := fieldpath.MakePathOrDie(path...)
	entries := slices.Clone(live.GetManagedFields())
	i := slices.IndexFunc(entries, func(entry metav1.ManagedFieldsEntry) bool {
		return entry.Manager == FieldManager && !isOurs(entry) && fieldsOf(entry).Has(field)
	})
	if i < 0 {
		return nil
	}
	rest, err := fieldsOf(entries[i]).Difference(fieldpath.NewSet(field)).ToJSON()
	if err != nil {
		return fmt.Errorf("encode managedFields: %w", err)
	}
	// If this leaves the entry empty, the API server removes the entry.
	entries[i].FieldsV1 = metav1.NewFieldsV1(string(rest))
	return Patch(ctx, c, live, func(o client.Object) { o.SetManagedFields(entries) })
}

// AppliedByOthers reports whether a field manager other than the operator has set the field at path with server-side
// apply.
func AppliedByOthers(live client.Object, path ...any) bool {
	return slices.ContainsFunc(live.GetManagedFields(), func(entry metav1.ManagedFieldsEntry) bool {
		isApply := entry.Operation == metav1.ManagedFieldsOperationApply
		return isApply && entry.Manager != FieldManager && fieldsOf(entry).Has(fieldpath.MakePathOrDie(path...))
	})
}
