package kinds

import (
	"encoding/json"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
)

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
