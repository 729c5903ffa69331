package status

import (
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

var definitionKind = schema.GroupVersionKind{Group: "apiextensions.k8s.io", Version: "v1", Kind: "CustomResourceDefinition"}

// DefinitionDeleted reports whether the object is being deleted along with its CRD. Nobody has asked to delete its data then.
// The caller reads the object live afterwards, which fails if the CRD is gone altogether.
func (w *Writer) DefinitionDeleted(ctx context.Context) (bool, error) {
	if !w.Deleting() {
		return false, nil
	}
	kind, err := w.Client.GroupVersionKindFor(w.obj)
	if err != nil {
		return false, err
	}
	if w.Namespaced {
		return w.refusesCreate(ctx, kind)
	}
	mapping, err := w.Client.RESTMapper().RESTMapping(kind.GroupKind(), kind.Version)
	if err != nil {
		return false, fmt.Errorf("find the CRD of %s: %w", kind.Kind, err)
	}
	definition := &metav1.PartialObjectMetadata{}
	definition.SetGroupVersionKind(definitionKind)
	switch err = w.Live.Get(ctx, client.ObjectKey{Name: mapping.Resource.GroupResource().String()}, definition); {
	case apierrors.IsForbidden(err): // the role of an earlier release
		return w.refusesCreate(ctx, kind)
	case client.IgnoreNotFound(err) != nil:
		return false, fmt.Errorf("read the CRD of %s: %w", kind.Kind, err)
	}
	return definition.DeletionTimestamp != nil, nil
}

// refusesCreate reports whether discovery lacks the verb create for a kind, as it does while the CRD is being deleted.
// Discovery needs no rights, but may lag a moment behind the CRD, so it is the second choice.
func (w *Writer) refusesCreate(ctx context.Context, kind schema.GroupVersionKind) (bool, error) {
	served := &metav1.APIResourceList{}
	err := w.Discovery.Get().AbsPath("/apis", kind.Group, kind.Version).Do(ctx).Into(served)
	if client.IgnoreNotFound(err) != nil {
		return false, fmt.Errorf("discover %s: %w", kind.Kind, err)
	}
	return !slices.ContainsFunc(served.APIResources, func(r metav1.APIResource) bool {
		return r.Kind == kind.Kind && slices.Contains(r.Verbs, "create")
	}), nil
}
