package apply

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// SetByOthers reports whether another field manager owns the field at path and the operator does not. Writes through a
// subresource are ignored. The result is false if the operator owns no fields of the object through server-side apply,
// as is the case after a restore from a backup.
func SetByOthers(live client.Object, path ...any) bool {
	return slices.ContainsFunc(live.GetManagedFields(), isOurs) && OthersOwn(live, path...) && !Owns(live, path...)
}

// OthersOwn reports whether another field manager owns the field at the given path, alone or together with the
// operator. Such a field remains if the operator stops applying it.
func OthersOwn(live client.Object, path ...any) bool {
	return slices.ContainsFunc(live.GetManagedFields(), func(entry metav1.ManagedFieldsEntry) bool {
		return entry.Manager != FieldManager && entry.Subresource == "" && hasField(entry, path)
	})
}
