package kinds

import (
	"encoding/json"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
)

// Ref identifies an object in the Application's namespace by kind and name.
type Ref struct {
	Kind *Kind
	Name string
}

// Named returns a reference to the object of this kind with the given name.
func (k *Kind) Named(name string) Ref { return Ref{k, name} }

// String returns the kind and the name, such as "Service shop".
func (r Ref) String() string { return r.Kind.Kind + " " + r.Name }

// Object is the decoded form of an object of an [Unstructured] kind. Its Spec and Status types declare only the fields
// that the operator reads.
type Object[Spec, Status any] struct {
	metav1.ObjectMeta `json:"metadata"`
	Spec              Spec   `json:"spec"`
	Status            Status `json:"status"`
}

// Previous returns the spec that the operator last rendered for the object, which excludes any manual changes made
// since. That spec is stored in an annotation. If the annotation is missing or invalid, Previous returns the live spec.
func (d *Object[Spec, Status]) Previous() Spec {
	var rendered struct{ Spec Spec }
	if json.Unmarshal([]byte(d.Annotations[apply.RenderedAnnotation]), &rendered) != nil {
		return d.Spec
	}
	return rendered.Spec
}
