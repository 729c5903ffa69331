package resource

import (
	"context"
	"reflect"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/parallel"
)

// listFrom is the number of objects of one kind and namespace from which a list is assumed to be cheaper than a request
// for each, although it also returns their neighbours.
const listFrom = 10

// collection identifies the objects that one list request returns.
type collection struct {
	kind       schema.GroupVersionKind
	namespace  string
	isMetadata bool
}

func collectionOf(o client.Object, namespace string) collection {
	_, isMetadata := o.(*metav1.PartialObjectMetadata)
	return collection{o.GetObjectKind().GroupVersionKind(), namespace, isMetadata}
}

// Prefetch returns a reader for getting the given objects, which are unstructured or hold only metadata. If many of them
// have the same kind and namespace, it reads those with one list. The reader passes every other request on, including
// a Get for an object that is missing or that the user may not list.
func Prefetch[T client.Object](ctx context.Context, c client.Reader, wanted []T) client.Reader {
	counts := map[collection]int{}
	var worthListing []collection
	for _, o := range wanted {
		in := collectionOf(o, o.GetNamespace())
		if counts[in]++; counts[in] == listFrom {
			worthListing = append(worthListing, in)
		}
	}
	// A list that fails is treated as empty, so there is no error.
	lists, _ := parallel.Map(worthListing, func(in collection) (map[string]runtime.Object, error) { return in.list(ctx, c), nil })
	reader := prefetched{c, map[collection]map[string]runtime.Object{}}
	for i, in := range worthListing {
		reader.listed[in] = lists[i]
	}
	return reader
}

// list returns the objects by name, or nil if they cannot be listed.
func (in collection) list(ctx context.Context, c client.Reader) map[string]runtime.Object {
	var list client.ObjectList = &unstructured.UnstructuredList{}
	if in.isMetadata {
		list = &metav1.PartialObjectMetadataList{}
	}
	list.GetObjectKind().SetGroupVersionKind(in.kind.GroupVersion().WithKind(in.kind.Kind + "List"))
	if c.List(ctx, list, client.InNamespace(in.namespace)) != nil {
		return nil
	}
	byName := map[string]runtime.Object{}
	// Both types of list have items, so this cannot fail.
	items, _ := meta.ExtractList(list)
	for _, o := range items {
		byName[o.(client.Object).GetName()] = o
	}
	return byName
}

type prefetched struct {
	client.Reader
	listed map[collection]map[string]runtime.Object
}

// Get implements client.Reader. The result shares its content with the list, so callers must not modify it.
func (p prefetched) Get(ctx context.Context, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
	found := p.listed[collectionOf(o, key.Namespace)][key.Name]
	if reflect.TypeOf(found) != reflect.TypeOf(o) {
		return p.Reader.Get(ctx, key, o, options...)
	}
	reflect.ValueOf(o).Elem().Set(reflect.ValueOf(found).Elem())
	return nil
}
