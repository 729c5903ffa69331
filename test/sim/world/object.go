package world

import (
	"maps"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/managedfields"
	"sigs.k8s.io/structured-merge-diff/v6/typed"
)

// object is an unstructured object whose managedFields are stored separately from its content. This is an optimization:
// managedFields would be the largest part of the content, and field managers and typed conversions would convert them
// to and from JSON on every use.
type object struct {
	*unstructured.Unstructured
	managedFields []metav1.ManagedFieldsEntry
}

// newObject wraps unstructured content, and moves its managedFields into the separate field. It modifies and retains
// the content map instead of copying it.
func newObject(content map[string]any) *object {
	u := &unstructured.Unstructured{Object: content}
	o := &object{u, u.GetManagedFields()}
	u.SetManagedFields(nil)
	return o
}

// GetManagedFields implements metav1.Object. The caller must not modify the entries.
func (o *object) GetManagedFields() []metav1.ManagedFieldsEntry { return o.managedFields }

// SetManagedFields implements metav1.Object. It truncates timestamps to seconds, as JSON encoding would.
func (o *object) SetManagedFields(entries []metav1.ManagedFieldsEntry) {
	o.managedFields = nil
	for _, entry := range entries {
		if entry.Time != nil {
			entry.Time = &metav1.Time{Time: entry.Time.Truncate(time.Second).Local()}
		}
		o.managedFields = append(o.managedFields, entry)
	}
}

// DeepCopyObject implements runtime.Object.
func (o *object) DeepCopyObject() runtime.Object { return &object{o.DeepCopy(), o.managedFields} }

// draft returns a shallow copy of the object. The caller may replace top-level fields and metadata fields in the copy,
// but must not modify nested values, which are shared with the original.
func (o *object) draft() *object {
	content := maps.Clone(o.Object)
	content["metadata"] = maps.Clone(o.metadata())
	return &object{&unstructured.Unstructured{Object: content}, o.managedFields}
}

func (o *object) metadata() map[string]any {
	metadata, _ := o.Object["metadata"].(map[string]any)
	return metadata
}

// objectConverter adapts a TypeConverter so that a field manager can work with this package's [object] wrapper.
type objectConverter struct{ managedfields.TypeConverter }

// ObjectToTyped implements managedfields.TypeConverter.
func (c objectConverter) ObjectToTyped(in runtime.Object, options ...typed.ValidationOptions) (*typed.TypedValue, error) {
	if o, ok := in.(*object); ok {
		in = o.Unstructured
	}
	return c.TypeConverter.ObjectToTyped(in, options...)
}

// TypedToObject implements managedfields.TypeConverter.
func (c objectConverter) TypedToObject(value *typed.TypedValue) (runtime.Object, error) {
	out, err := c.TypeConverter.TypedToObject(value)
	if err != nil {
		return nil, err
	}
	return &object{Unstructured: out.(*unstructured.Unstructured)}, nil
}
