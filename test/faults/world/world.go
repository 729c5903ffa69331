// Package world is a Kubernetes API server in memory: a test with it takes milliseconds, and is the same each time.
//
// It does what a real one does about identity and ownership: UIDs, resourceVersions, generations, preconditions and
// conflicts, finalizers, the status subresource, the defaults of our custom resources, and server-side apply with the real
// field managers. [World.Step] plays the garbage collector and the controller of namespaces. Each version of each object is
// kept, so that a [Cache] can be stale.
//
// It does not validate, and has no watches, pages or dry runs. TestWorld in test/envtest/terdut compares its answers with
// those of a real API server.
package world

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strconv"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// ID names one object. No two kinds of the same name have objects here.
type ID struct {
	Kind string
	types.NamespacedName
}

// String returns the ID as "Kind namespace/name".
func (id ID) String() string { return id.Kind + " " + id.NamespacedName.String() }

// IDOf returns the ID of an object.
func IDOf(o *unstructured.Unstructured) ID {
	return ID{o.GetKind(), client.ObjectKeyFromObject(o)}
}

// World is one API server. It must not be used by several goroutines at the same time.
type World struct {
	// Revision is the number of writes that changed something.
	Revision int64
	// Watch is called for each change. before is nil for a creation, after for a removal. It must not write.
	Watch func(before, after *unstructured.Unstructured)

	// versions are those of each object, the oldest first. They are read only.
	versions map[ID][]version
	ids      []ID // the keys of versions, sorted
	indices  map[string]client.IndexerFunc
	created  int
	// typed has versions as Go types: most are read again and again.
	typed map[typedKey]reflect.Value
}

// version is an object from a revision on, or nil if it was deleted.
type version struct {
	revision int64
	object   *unstructured.Unstructured
}

type typedKey struct {
	version *unstructured.Unstructured
	as      reflect.Type
}

// New returns a world without objects.
func New() *World {
	return &World{
		Watch: func(_, _ *unstructured.Unstructured) {}, versions: map[ID][]version{},
		indices: map[string]client.IndexerFunc{}, typed: map[typedKey]reflect.Value{},
	}
}

// Objects returns all objects by kind, namespace and name. They are read only.
func (w *World) Objects() []*unstructured.Unstructured {
	return w.list(func(ID) bool { return true }, w.Revision)
}

// Object returns an object, or nil. It is read only.
func (w *World) Object(id ID) *unstructured.Unstructured { return w.at(id, w.Revision) }

// list returns the chosen objects as they were at a revision.
func (w *World) list(chosen func(ID) bool, revision int64) (out []*unstructured.Unstructured) {
	for _, id := range w.ids {
		if !chosen(id) {
			continue
		}
		if o := w.at(id, revision); o != nil {
			out = append(out, o)
		}
	}
	return out
}

func compareIDs(a, b ID) int {
	return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
}

// at returns an object as it was at a revision, or nil.
func (w *World) at(id ID, revision int64) *unstructured.Unstructured {
	for _, v := range slices.Backward(w.versions[id]) {
		if v.revision <= revision {
			return v.object
		}
	}
	return nil
}

// put stores an object; nil deletes it.
func (w *World) put(id ID, object *unstructured.Unstructured) {
	before := w.Object(id)
	w.Revision++
	if object != nil {
		object.SetResourceVersion(strconv.FormatInt(w.Revision, 10))
	}
	if i, found := slices.BinarySearchFunc(w.ids, id, compareIDs); !found {
		w.ids = slices.Insert(w.ids, i, id)
	}
	w.versions[id] = append(w.versions[id], version{w.Revision, object})
	w.Watch(before, object)
}

// newUID returns the same UIDs in every run. Their first eight characters differ: the operator makes names of them.
func (w *World) newUID() types.UID {
	w.created++
	return types.UID(fmt.Sprintf("%08x-0000-4000-8000-%012x", 0xa0000000+w.created, w.created))
}

// decode copies a version of an object into obj.
func (w *World) decode(from *unstructured.Unstructured, obj runtime.Object) error {
	if into, ok := obj.(*unstructured.Unstructured); ok {
		from.DeepCopyInto(into)
		return nil
	}
	into := reflect.ValueOf(obj).Elem()
	key := typedKey{from, into.Type()}
	if _, ok := w.typed[key]; !ok {
		typed := reflect.New(into.Type())
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(from.Object, typed.Interface()); err != nil {
			return fmt.Errorf("decode %s: %w", IDOf(from), err)
		}
		w.typed[key] = typed
	}
	into.Set(reflect.ValueOf(w.typed[key].Interface().(runtime.Object).DeepCopyObject()).Elem())
	return nil
}
