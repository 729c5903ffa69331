package apply

import (
	"context"
	"encoding/json"
	"maps"
	"reflect"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

// OwnerAnnotation names the owner of an object without owner reference, as kind/name.
const OwnerAnnotation = "terdut.ryuvia.com/owner"

// RenderedAnnotation holds the spec and annotations that were last given to ApplyData, as JSON.
const RenderedAnnotation = "terdut.ryuvia.com/rendered"

// ApplyData is ApplyExact for a database and the like: an object that outlives its owner and that people repair by hand.
// An owner of the same kind and name takes it back. A field that another manager has changed stays so until its own
// rendered value changes, and is returned as Drifted with each write. seen is unstructured.
func (b *Batch) ApplyData(ctx context.Context, config runtime.ApplyConfiguration, seen client.Object) (*Change, error) {
	want, err := toUnstructured(config)
	if err != nil {
		return nil, err
	}
	want = want.DeepCopy()
	annotations, _, _ := unstructured.NestedFieldNoCopy(want.Object, "metadata", "annotations")
	repairable := map[string]any{"spec": want.Object["spec"], "metadata": map[string]any{"annotations": annotations}}
	record, err := json.Marshal(repairable)
	if err != nil {
		return nil, named(want, err)
	}
	var repairs []Drift
	if live, ok := seen.(*unstructured.Unstructured); ok {
		var previous map[string]any
		_ = utiljson.Unmarshal([]byte(live.GetAnnotations()[RenderedAnnotation]), &previous) // without a record, all fields are new
		repairs = dropRepaired(live, nil, repairable, previous, live.Object)
	}
	want.SetAnnotations(labels.Merge(want.GetAnnotations(), labels.Set{RenderedAnnotation: string(record)}))
	if want, err = b.applier.annotated(b.owner, client.ApplyConfigurationFromUnstructured(want)); err != nil {
		return nil, err
	}
	if seen != nil && compare(want, seen) == nil {
		return nil, nil
	}
	change, err := b.exact(ctx, want, seen)
	switch {
	case change == nil:
	case len(repairs) > 0:
		change.Action, change.Drift = Drifted, repairs
	case change.Action == Updated: // what others had set has given way to a new value, or has become the rendered one
		change.Drift = nil
	}
	return change, named(want, err)
}

// dropRepaired removes from desired the fields that others have changed and that the owner has not, and returns them. The
// three maps are the same part of the object. A list is one field.
func dropRepaired(live client.Object, at path, desired, previous, actual map[string]any) (repairs []Drift) {
	for _, name := range slices.Sorted(maps.Keys(desired)) {
		field := append(slices.Clone(at), name)
		if inner, isMap := desired[name].(map[string]any); isMap {
			innerPrevious, _ := previous[name].(map[string]any)
			innerActual, _ := actual[name].(map[string]any)
			repairs = append(repairs, dropRepaired(live, field, inner, innerPrevious, innerActual)...)
			if len(inner) == 0 && innerActual == nil { // dropping a map that exists could delete it with the repairs
				delete(desired, name)
			}
			continue
		}
		if reflect.DeepEqual(desired[name], actual[name]) || Owns(live, field...) {
			continue
		}
		drift := attribute(live, field)[0]
		if reflect.DeepEqual(desired[name], previous[name]) || previous[name] == nil && drift.Manager != "" {
			repairs = append(repairs, drift)
			delete(desired, name)
		}
	}
	return repairs
}

// isData reports whether an object is applied by ApplyData.
func isData(o client.Object) bool { return o.GetAnnotations()[RenderedAnnotation] != "" }

// withoutUnrendered returns the managedFields of data without our claim to fields that we have not rendered, or nil if there
// is none. After a refused write, release 0.3 took over all fields of others, such as the volumeName of a claim, and removed the
// hash. The next apply would delete them.
func withoutUnrendered(want *unstructured.Unstructured, live *metav1.PartialObjectMetadata) []metav1.ManagedFieldsEntry {
	var previous map[string]any
	if live.Annotations[HashAnnotation] != "" || utiljson.Unmarshal([]byte(live.Annotations[RenderedAnnotation]), &previous) != nil {
		return nil
	}
	ours := ourFields(live.ManagedFields)
	rendered := fieldpath.NewSet()
	for field := range ours.All() {
		if lookUp(want.Object, field) != nil || lookUp(previous, field) != nil {
			rendered.Insert(field.Copy())
		}
	}
	raw, err := rendered.ToJSON()
	if err != nil || rendered.Equals(ours) {
		return nil
	}
	entries := slices.Clone(live.ManagedFields)
	entries[slices.IndexFunc(entries, isOurs)].FieldsV1 = metav1.NewFieldsV1(string(raw))
	return entries
}

// annotated returns the configuration with the annotations for the owner and the hash.
func (a *Applier) annotated(owner client.Object, config runtime.ApplyConfiguration) (*unstructured.Unstructured, error) {
	want, err := toUnstructured(config)
	if err != nil {
		return nil, err
	}
	annotations := want.GetAnnotations()
	if annotations == nil {
		annotations = map[string]string{}
	}
	if annotations[OwnerAnnotation], err = a.nameOf(owner); err != nil {
		return nil, err
	}
	want.SetAnnotations(annotations)
	return want, addHash(want)
}

// nameOf returns the value of OwnerAnnotation for an owner.
func (a *Applier) nameOf(owner client.Object) (string, error) {
	gvk, err := a.kindOf(owner)
	return gvk.Kind + "/" + owner.GetName(), err
}
