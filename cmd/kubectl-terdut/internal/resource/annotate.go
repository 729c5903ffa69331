package resource

import (
	"context"
	"encoding/json"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Annotate patches the annotation <API group>/<name> of a custom resource, and returns the updated resource. A nil
// value removes the annotation.
func Annotate(ctx context.Context, c client.Client, o *unstructured.Unstructured, name string, value *string) (*Resource, error) {
	var patch struct {
		Metadata struct {
			Annotations map[string]*string `json:"annotations"`
		} `json:"metadata"`
	}
	patch.Metadata.Annotations = map[string]*string{o.GroupVersionKind().Group + "/" + name: value}
	raw, err := json.Marshal(patch)
	if err != nil {
		return nil, err
	}
	if err = c.Patch(ctx, o, client.RawPatch(types.MergePatchType, raw)); err != nil {
		return nil, err
	}
	return New(o), nil
}
