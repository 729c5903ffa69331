package apply

import (
	"context"
	"fmt"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Prune deletes the objects that the owner controls and that are not among the given desired configurations. The lists
// parameter contains an empty list for each kind to check. Prune only searches the owner's namespace, and skips kinds
// that the cluster does not serve.
func (b *Batch) Prune(ctx context.Context, rendered []runtime.ApplyConfiguration, lists ...client.ObjectList) ([]Change, error) {
	keep := map[string]bool{}
	for _, config := range rendered {
		want, err := toUnstructured(config)
		if err != nil {
			return nil, err
		}
		keep[want.GetKind()+"/"+want.GetName()] = true
	}
	var changes []Change
	for _, list := range lists {
		gvk, err := b.applier.Client.GroupVersionKindFor(list)
		if err != nil {
			return changes, fmt.Errorf("find the kind of %T: %w", list, err)
		}
		kind := strings.TrimSuffix(gvk.Kind, "List")
		err = b.applier.Client.List(ctx, list, client.InNamespace(b.owner.GetNamespace()), client.UnsafeDisableDeepCopy)
		if err != nil && !NotServed(err) {
			return changes, fmt.Errorf("prune %s: %w", kind, err)
		}
		err = meta.EachListItem(list, func(item runtime.Object) error {
			child := item.(client.Object)
			if keep[kind+"/"+child.GetName()] || !metav1.IsControlledBy(child, b.owner) || child.GetDeletionTimestamp() != nil {
				return nil
			}
			change, deleteErr := b.Delete(ctx, kind, child)
			if change != nil {
				changes = append(changes, *change)
			}
			return deleteErr
		})
		if err != nil {
			return changes, err
		}
	}
	return changes, nil
}

// Delete deletes one of the owner's objects. A UID precondition ensures that it never deletes a newer object with the
// same name. It returns a nil Change if the object no longer exists.
func (b *Batch) Delete(ctx context.Context, kind string, child client.Object) (*Change, error) {
	// Pass a copy, because the object may be shared with the cache. Set the propagation policy explicitly, because some
	// kinds orphan their pods by default.
	switch err := b.applier.Client.Delete(ctx, child.DeepCopyObject().(client.Object),
		client.Preconditions{UID: new(child.GetUID())}, Background); {
	case apierrors.IsNotFound(err):
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("delete %s %s: %w", kind, child.GetName(), err)
	}
	return &Change{Kind: kind, Name: child.GetName(), Action: Deleted}, nil
}

// NotServed reports whether err means that the API server does not serve the requested kind, for example because its
// CRD is not installed.
func NotServed(err error) bool {
	return meta.IsNoMatchError(err) ||
		(apierrors.IsNotFound(err) && apierrors.HasStatusCause(err, metav1.CauseTypeUnexpectedServerResponse))
}
