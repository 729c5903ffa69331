// Package world is a Kubernetes API server in memory: a test with it takes milliseconds, and is the same each time.
//
// It does what a real one does about identity and ownership: UIDs, resourceVersions, generations, preconditions and
// conflicts, finalizers, the status subresource, the defaults of our custom resources, and server-side apply with the real
// field managers. [World.Step] plays the garbage collector and the controller of namespaces. Each version of each object is
// kept, so that a [Cache] can be stale.
//
// It validates only through [World.Admit], and has no watches, pages or dry runs. TestWorld in test/integration/terdut compares
// its answers with those of a real API server.
package world

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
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
	// Watch is called for each change. before is nil for a creation, after for a removal. They are read only, and lack
	// managedFields. It must not write.
	Watch func(before, after *unstructured.Unstructured)
	// Admit can refuse a write, as validation and webhooks do. before is nil for a creation. It may replace fields at the top
	// of after and of its metadata; all below them is read only. It may be nil.
	Admit func(before, after *unstructured.Unstructured) error

	histories map[ID]*history
	sorted    []*history // by ID
	// objects is the result of Objects, or nil if there was a write since.
	objects []*unstructured.Unstructured
	indices map[string]client.IndexerFunc
	created int
}

// history has the changes of one object, the oldest first.
type history struct {
	id      ID
	changes []change
}

// change is the version of an object from a revision on, or nil if it was deleted.
type change struct {
	revision int64
	version  *version
}

// at returns the object as it was at a revision, or nil. The history may be nil.
func (h *history) at(revision int64) *version {
	if h == nil {
		return nil
	}
	for _, c := range slices.Backward(h.changes) {
		if c.revision <= revision {
			return c.version
		}
	}
	return nil
}

// New returns a world without objects.
func New() *World {
	return &World{Watch: func(_, _ *unstructured.Unstructured) {}, histories: map[ID]*history{}, indices: map[string]client.IndexerFunc{}}
}

// Objects returns all objects by kind, namespace and name. They and the slice are read only, and they lack managedFields.
func (w *World) Objects() []*unstructured.Unstructured {
	if w.objects == nil {
		for _, h := range w.sorted {
			if v := h.at(w.Revision); v != nil {
				w.objects = append(w.objects, v.content())
			}
		}
	}
	return slices.Clip(w.objects)
}

// Object returns an object, or nil. It is read only, and lacks managedFields.
func (w *World) Object(id ID) *unstructured.Unstructured { return w.latest(id).content() }

// ManagedFields returns those of an object. They are read only.
func (w *World) ManagedFields(id ID) []metav1.ManagedFieldsEntry {
	if v := w.latest(id); v != nil {
		return v.managedFields
	}
	return nil
}

func (w *World) latest(id ID) *version { return w.histories[id].at(w.Revision) }

// ofKind returns the histories of a kind in a namespace, or in all for "".
func (w *World) ofKind(kind, namespace string) []*history {
	first, _ := w.search(ID{kind, types.NamespacedName{Namespace: namespace}})
	end := first
	for end < len(w.sorted) && w.sorted[end].id.Kind == kind && (namespace == "" || w.sorted[end].id.Namespace == namespace) {
		end++
	}
	return w.sorted[first:end]
}

// search returns the place of an ID in sorted.
func (w *World) search(id ID) (place int, found bool) {
	return slices.BinarySearchFunc(w.sorted, id, func(h *history, id ID) int {
		return cmp.Or(cmp.Compare(h.id.Kind, id.Kind), cmp.Compare(h.id.Namespace, id.Namespace), cmp.Compare(h.id.Name, id.Name))
	})
}

// put stores an object, which must not be changed afterwards, and returns its version. nil deletes it.
func (w *World) put(id ID, o *object) (after *version) {
	before := w.latest(id)
	w.Revision++
	w.objects = nil
	if o != nil {
		o.SetResourceVersion(strconv.FormatInt(w.Revision, 10))
		after = newVersion(o, before)
	}
	place, found := w.search(id)
	if !found {
		w.histories[id] = &history{id: id}
		w.sorted = slices.Insert(w.sorted, place, w.histories[id])
	}
	h := w.histories[id]
	h.changes = append(h.changes, change{w.Revision, after})
	w.Watch(before.content(), after.content())
	return after
}

// newUID returns the same UIDs in every run. Their first eight characters differ: the operator makes names of them.
func (w *World) newUID() types.UID {
	w.created++
	return types.UID(fmt.Sprintf("%08x-0000-4000-8000-%012x", 0xa0000000+w.created, w.created))
}
