package apply

import (
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"
)

// SetByOthers reports whether another field manager has changed the field at path, which the operator had set.
// It is false for a restored object, in which the operator owns nothing.
func SetByOthers(live client.Object, path ...any) bool {
	return slices.ContainsFunc(live.GetManagedFields(), isOurs) && !Owns(live, path...)
}
