package apply

import (
	"context"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Pin returns the configuration with an additional owner reference to the object's Namespace. The garbage collector
// does not delete an object that still has an owner, so a pinned object survives the foreground deletion of the custom
// resource that controls it. The finalizer of that resource must therefore delete the object, using
// [Batch.DeletePinned].
func Pin(config runtime.ApplyConfiguration, namespace metav1.Object) (runtime.ApplyConfiguration, error) {
	pinned, err := toUnstructured(config)
	if err != nil {
		return nil, err
	}
	pinned.SetOwnerReferences([]metav1.OwnerReference{
		{APIVersion: "v1", Kind: "Namespace", Name: namespace.GetName(), UID: namespace.GetUID()},
	})
	return client.ApplyConfigurationFromUnstructured(pinned), nil
}

// Unpin removes the owner reference to the Namespace that [Pin] added. For each of the given kinds, it handles the
// object that has the same name as the Batch's owner.
func (b *Batch) Unpin(ctx context.Context, kinds ...schema.GroupVersionKind) error {
	return b.eachPinned(ctx, kinds, func(child *metav1.PartialObjectMetadata) error {
		return Patch(ctx, b.applier.Client, child, func(o *metav1.PartialObjectMetadata) {
			o.OwnerReferences = slices.DeleteFunc(o.OwnerReferences, isPin)
		})
	})
}

// DeletePinned deletes the objects that [Pin] protects from garbage collection. For each of the given kinds, it handles
// the object that has the same name as the Batch's owner.
func (b *Batch) DeletePinned(ctx context.Context, kinds ...schema.GroupVersionKind) error {
	return b.eachPinned(ctx, kinds, func(child *metav1.PartialObjectMetadata) error {
		return b.applier.Client.Delete(ctx, child, client.Preconditions{UID: &child.UID})
	})
}

// eachPinned calls a function for each object of the given kinds that has the owner's name, belongs to the owner, and
// was protected with [Pin]. The object need not have a controller reference, because the garbage collector may already
// have removed it.
//
// The objects are read from the API server. An object that a stale cache missed would never be cleaned up, because no
// reconcile follows the removal of the finalizer.
func (b *Batch) eachPinned(ctx context.Context, kinds []schema.GroupVersionKind, do func(*metav1.PartialObjectMetadata) error) error {
	for _, kind := range kinds {
		child, err := b.applier.read(ctx, kind, client.ObjectKeyFromObject(b.owner))
		if child != nil && slices.ContainsFunc(child.OwnerReferences, isPin) && Controls(b.owner, child) {
			err = client.IgnoreNotFound(do(child))
		}
		if err != nil && !NotServed(err) {
			return fmt.Errorf("unpin or delete %s %s: %w", kind.Kind, b.owner.GetName(), err)
		}
	}
	return nil
}

func isPin(owner metav1.OwnerReference) bool {
	return owner.APIVersion == "v1" && owner.Kind == "Namespace"
}

func hasOwner(o metav1.Object, owner types.UID) bool {
	return slices.ContainsFunc(o.GetOwnerReferences(), func(ref metav1.OwnerReference) bool { return ref.UID == owner })
}
