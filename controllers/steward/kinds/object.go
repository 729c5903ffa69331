package kinds

import (
	"encoding/json"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
)

// Ref names an object in the namespace of the Application.
type Ref struct {
	Kind *Kind
	Name string
}

// Named returns the reference to an object of the kind.
func (k *Kind) Named(name string) Ref { return Ref{k, name} }

// String returns kind and name, such as "Service shop".
func (r Ref) String() string { return r.Kind.Kind + " " + r.Name }

// Object is an object of an [Unstructured] kind, with the fields of its spec and status that we read.
type Object[Spec, Status any] struct {
	metav1.ObjectMeta `json:"metadata"`
	Spec              Spec   `json:"spec"`
	Status            Status `json:"status"`
}

// Previous returns the spec that was rendered last, without the repairs of others. If there is no
// record of it, it returns the live spec.
func (d *Object[Spec, Status]) Previous() Spec {
	var rendered struct{ Spec Spec }
	if json.Unmarshal([]byte(d.Annotations[apply.RenderedAnnotation]), &rendered) != nil {
		return d.Spec
	}
	return rendered.Spec
}
