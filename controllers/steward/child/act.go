package child

import (
	"context"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Delete deletes exactly this object, and never a later object with the same name. A missing object is no error.
func Delete(ctx context.Context, writer client.Writer, o client.Object, propagation metav1.DeletionPropagation) error {
	sameObject := client.Preconditions{UID: ptr.To(o.GetUID())}
	err := writer.Delete(ctx, o.DeepCopyObject().(client.Object), sameObject, client.PropagationPolicy(propagation))
	if client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("delete %s: %w", o.GetName(), err)
	}
	return nil
}
