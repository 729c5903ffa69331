package live

import (
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
)

// NewObject returns an empty object of the given kind, in the representation that the cache uses for that kind: typed,
// unstructured or metadata-only.
func NewObject(kind *kinds.Kind) client.Object {
	switch kind.Form {
	case kinds.Typed:
		return newTyped(kind.GroupVersionKind).(client.Object)
	case kinds.Metadata:
		return MetadataOf(kind)
	}
	object := &unstructured.Unstructured{}
	object.SetGroupVersionKind(kind.GroupVersionKind)
	return object
}

// NewList returns an empty list for the given kind, in the representation that the cache uses for that kind: typed,
// unstructured or metadata-only.
func NewList(kind *kinds.Kind) client.ObjectList {
	listKind := kind.GroupVersion().WithKind(kind.Kind + "List")
	var list client.ObjectList
	switch kind.Form {
	case kinds.Typed:
		return newTyped(listKind).(client.ObjectList)
	case kinds.Unstructured:
		list = &unstructured.UnstructuredList{}
	case kinds.Metadata:
		list = &metav1.PartialObjectMetadataList{}
	}
	list.GetObjectKind().SetGroupVersionKind(listKind)
	return list
}

// newTyped returns an empty typed object of a built-in Kubernetes kind. It panics if client-go does not know the kind.
func newTyped(kind schema.GroupVersionKind) runtime.Object {
	object, err := clientgoscheme.Scheme.New(kind)
	utilruntime.Must(err)
	return object
}

// MetadataOf returns an empty PartialObjectMetadata for reading only the metadata of an object of the given kind.
func MetadataOf(kind *kinds.Kind) *metav1.PartialObjectMetadata {
	o := &metav1.PartialObjectMetadata{}
	o.SetGroupVersionKind(kind.GroupVersionKind)
	return o
}

// Decode converts an unstructured object into a new T and stores the pointer in out. It does nothing if o is nil or is
// not unstructured.
func Decode[T any](o client.Object, out **T) error {
	u, ok := o.(*unstructured.Unstructured)
	if !ok {
		return nil
	}
	*out = new(T)
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(u.Object, *out); err != nil {
		return fmt.Errorf("decode %s %s: %w", u.GetKind(), u.GetName(), err)
	}
	return nil
}
