package world

import (
	"reflect"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// This file is for simulated controllers. They read without copies and write without field managers, which take most of
// the time of a request.

// IDs returns the objects of a kind, by namespace and name.
func (w *World) IDs(kind string) (ids []ID) {
	for _, h := range w.ofKind(kind, "") {
		if h.at(w.Revision) != nil {
			ids = append(ids, h.id)
		}
	}
	return ids
}

// View returns an object as its Go type, or nil. It is read only.
func View[T any](w *World, id ID) *T {
	live := w.latest(id)
	if live == nil {
		return nil
	}
	view, err := live.view(reflect.TypeFor[*T]())
	must(err)
	return any(view).(*T)
}

// Insert stores a new object with its status. It becomes part of the world.
func (w *World) Insert(o *unstructured.Unstructured) {
	o.SetUID(w.newUID())
	o.SetCreationTimestamp(metav1.Now())
	w.put(IDOf(o), &object{Unstructured: o})
}

// SetStatus replaces the status of an object, unless it has that status or is gone. The status becomes part of the world.
func (w *World) SetStatus(id ID, status map[string]any) {
	live := w.latest(id)
	if live == nil || Equal(live.Object["status"], status) {
		return
	}
	next := live.draft()
	next.Object["status"] = status
	w.put(id, next)
}

// Erase removes an object, whatever its finalizers.
func (w *World) Erase(id ID) {
	if w.latest(id) != nil {
		w.put(id, nil)
	}
}

// Default sets the defaults of a custom resource of ours, as a write does.
func (w *World) Default(o *unstructured.Unstructured) { w.to(o).defaults.set(o.Object) }
