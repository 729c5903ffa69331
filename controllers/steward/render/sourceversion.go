package render

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
)

// SourceID names an object at a ResourceVersion.
type SourceID struct {
	Kind            *kinds.Kind
	Key             types.NamespacedName
	UID             types.UID
	ResourceVersion string
}

// SourceVersion is what is known of an object without its values. The zero value stands for one that does not exist.
type SourceVersion struct {
	SourceID
	// Filled says for each key whether its value is not empty.
	Filled map[string]bool
	// Controller is nil if the object has none.
	Controller *metav1.OwnerReference
}

func (v *SourceVersion) Exists() bool { return v.Filled != nil }

// IsOfPredecessor reports whether a deleted Application of the same name controls the object, which
// the garbage collector is about to delete.
func (v *SourceVersion) IsOfPredecessor(app *v1alpha1.Application) bool {
	c := v.Controller
	isApplication := c != nil && c.APIVersion == v1alpha1.SchemeGroupVersion.String() && c.Kind == "Application"
	return isApplication && c.Name == app.Name && c.UID != app.UID
}
