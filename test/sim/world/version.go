package world

import (
	"fmt"
	"maps"
	"reflect"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/lru"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// version is the state of an object after one write. Because it is immutable, it can share unchanged fields with the
// previous version, and its conversions to Go types can be cached.
type version struct {
	*object
	labels labels.Set
	// mu guards the caches, because a plan reads concurrently.
	mu sync.Mutex
	// views caches the conversions of the object, keyed by the Go pointer type that a client requested. The cached
	// objects must not be modified.
	views map[reflect.Type]client.Object
	// specs caches the decoded Spec field for each Go type, so that an unchanged spec is not decoded again. Consecutive
	// versions of an object share this map while the spec does not change.
	specs map[reflect.Type]reflect.Value
}

// newVersion returns a new version of an object. The before parameter is the previous version, and is nil for a new
// object.
func newVersion(o *object, before *version) *version {
	v := &version{object: o, labels: o.GetLabels(), views: map[reflect.Type]client.Object{}}
	if before != nil && sameMap(before.Object["spec"], o.Object["spec"]) {
		v.specs = before.specs
	} else {
		v.specs = map[reflect.Type]reflect.Value{}
	}
	return v
}

// content returns the object without its managedFields. It returns nil if v is nil.
func (v *version) content() *unstructured.Unstructured {
	if v == nil {
		return nil
	}
	return v.Unstructured
}

// copyInto overwrites obj with a deep copy of this version.
func (v *version) copyInto(obj client.Object) error {
	view, err := v.view(reflect.TypeOf(obj))
	if err != nil {
		return err
	}
	reflect.ValueOf(obj).Elem().Set(reflect.ValueOf(view.DeepCopyObject()).Elem())
	return nil
}

// view returns the object converted to the given pointer type. The result is cached, so the caller must not modify it.
func (v *version) view(as reflect.Type) (view client.Object, err error) {
	v.mu.Lock()
	defer v.mu.Unlock()
	if view = v.views[as]; view != nil {
		return view, nil
	}
	if as == reflect.TypeFor[*unstructured.Unstructured]() {
		view, err = v.unstructuredView()
	} else {
		view, err = v.typedView(as)
	}
	if err != nil {
		return nil, fmt.Errorf("decode %s: %w", IDOf(v.Unstructured), err)
	}
	v.views[as] = view
	return view, nil
}

func (v *version) typedView(as reflect.Type) (client.Object, error) {
	content := v.Object
	knownSpec, isKnown := v.specs[as]
	if isKnown {
		content = maps.Clone(content)
		delete(content, "spec")
	}
	view := reflect.New(as.Elem())
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(content, view.Interface()); err != nil {
		return nil, err
	}
	switch spec := view.Elem().FieldByName("Spec"); {
	case isKnown:
		spec.Set(knownSpec)
	case spec.IsValid():
		v.specs[as] = spec
	}
	obj := view.Interface().(client.Object)
	obj.SetManagedFields(v.managedFields)
	return obj, nil
}

func (v *version) unstructuredView() (client.Object, error) {
	view := v.draft()
	var entries []any
	for _, entry := range v.managedFields {
		content, err := entryContent(entry)
		if err != nil {
			return nil, err
		}
		entries = append(entries, content)
	}
	if entries != nil {
		view.metadata()["managedFields"] = entries
	}
	return view.Unstructured, nil
}

// fieldSets caches the decoded form of recently used fieldsV1 values, keyed by their JSON. The cache is shared by all
// Worlds, because most objects of a kind have identical fieldsV1 values.
var fieldSets = lru.New(512)

// entryContent converts a managedFields entry to unstructured content. The caller must not modify the result.
func entryContent(entry metav1.ManagedFieldsEntry) (map[string]any, error) {
	raw := entry.FieldsV1.GetRawString()
	fields, isKnown := fieldSets.Get(raw)
	if isKnown {
		entry.FieldsV1 = nil
	}
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&entry)
	switch {
	case err != nil:
		return nil, err
	case isKnown:
		content["fieldsV1"] = fields
	default:
		fieldSets.Add(raw, content["fieldsV1"])
	}
	return content, nil
}
