package world

import (
	"fmt"
	"maps"
	"reflect"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/lru"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// version is an object as one write has left it. It never changes, so it shares what that write did not touch with the version
// before it, and is converted only once to each Go type.
type version struct {
	*object
	labels labels.Set
	// views has the object by the type of a client's pointer. They are read only.
	views map[reflect.Type]client.Object
	// specs has the field Spec of such views. Versions with the same spec have the same map.
	specs map[reflect.Type]reflect.Value
}

// newVersion returns the version that follows another one, which may be nil.
func newVersion(o *object, before *version) *version {
	v := &version{object: o, labels: o.GetLabels(), views: map[reflect.Type]client.Object{}}
	if before != nil && sameMap(before.Object["spec"], o.Object["spec"]) {
		v.specs = before.specs
	} else {
		v.specs = map[reflect.Type]reflect.Value{}
	}
	return v
}

// content returns the object without its managedFields, or nil for nil.
func (v *version) content() *unstructured.Unstructured {
	if v == nil {
		return nil
	}
	return v.Unstructured
}

// copyInto overwrites a client's object.
func (v *version) copyInto(obj client.Object) error {
	view, err := v.view(reflect.TypeOf(obj))
	if err != nil {
		return err
	}
	reflect.ValueOf(obj).Elem().Set(reflect.ValueOf(view.DeepCopyObject()).Elem())
	return nil
}

// view returns the object as a type of pointer. It is read only.
func (v *version) view(as reflect.Type) (view client.Object, err error) {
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

// fieldSets has recent fieldsV1 as unstructured content, by their JSON: most objects of a kind have the same, in all worlds.
var fieldSets = lru.New(512)

// entryContent returns an entry of managedFields as unstructured content. It is read only.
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
