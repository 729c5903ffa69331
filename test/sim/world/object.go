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

// object is an object with its managedFields beside the content. Inside of the content, they would be its largest part, and
// field managers and Go types would convert them to JSON and back at each use.
type object struct {
	*unstructured.Unstructured
	managedFields []metav1.ManagedFieldsEntry
}

// newObject moves the managedFields out of some content, which it keeps.
func newObject(content map[string]any) *object {
	u := &unstructured.Unstructured{Object: content}
	o := &object{u, u.GetManagedFields()}
	u.SetManagedFields(nil)
	return o
}

// GetManagedFields implements metav1.Object. The entries are read only.
func (o *object) GetManagedFields() []metav1.ManagedFieldsEntry { return o.managedFields }

// SetManagedFields implements metav1.Object. Times are rounded down to seconds, as in JSON.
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

// draft returns a copy whose top-level fields and metadata fields may be replaced. It shares everything below them.
func (o *object) draft() *object {
	content := maps.Clone(o.Object)
	content["metadata"] = maps.Clone(o.metadata())
	return &object{&unstructured.Unstructured{Object: content}, o.managedFields}
}

func (o *object) metadata() map[string]any {
	metadata, _ := o.Object["metadata"].(map[string]any)
	return metadata
}

// objectConverter lets a field manager work on the type object.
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
