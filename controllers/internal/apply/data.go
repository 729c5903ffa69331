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

// OwnerAnnotation identifies the custom resource that owns an object, in the form kind/name. It replaces the owner
// reference on objects that must not be garbage collected with their owner.
const OwnerAnnotation = "terdut.ryuvia.com/owner"

// RenderedAnnotation is the annotation in which [Batch.ApplyData] stores the spec and annotations of the last desired
// configuration, as JSON.
const RenderedAnnotation = "terdut.ryuvia.com/rendered"

// ApplyData is like [Batch.ApplyExact], but for an object that stores data, such as a database. These objects outlive
// their owner, and administrators sometimes repair them manually. ApplyData therefore differs in two ways:
//
//   - It records the owner in [OwnerAnnotation] instead of an owner reference. A later owner of the same kind and name
//     adopts the object.
//   - If another manager has changed a field of the spec or an annotation, that change is preserved until the desired
//     value of the field changes. Every write reports the preserved fields in a Drifted change.
//
// The seen parameter must be nil or an *unstructured.Unstructured.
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
		return nil, wrapApplyError(want, err)
	}
	var repairs []Drift
	if live, ok := seen.(*unstructured.Unstructured); ok {
		var previous map[string]any
		// If the annotation is missing or invalid, there is no previous configuration, and all desired fields are
		// treated as new.
		_ = utiljson.Unmarshal([]byte(live.GetAnnotations()[RenderedAnnotation]), &previous)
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
	if change == nil {
		return nil, wrapApplyError(want, err)
	}
	switch {
	case len(repairs) > 0:
		change.Action, change.Drift = Drifted, repairs
	// This is not drift: the values that other managers had set were either replaced by new desired values, or have
	// become the desired values.
	case change.Action == Updated:
		change.Drift = nil
	}
	return change, wrapApplyError(want, err)
}

// dropRepaired removes manually repaired fields from the desired configuration, so that the apply does not overwrite
// them, and returns those fields. A field counts as repaired if its actual value differs from the desired value, the
// operator does not own it, and one of the following is true:
//
//   - The desired value has not changed since the previous apply.
//   - The previous apply did not include the field, and another manager owns it.
//
// The desired, previous and actual parameters are the same subtree of the object, located at the given path. A list is
// treated as a single field.
func dropRepaired(live client.Object, at path, desired, previous, actual map[string]any) (repairs []Drift) {
	for _, name := range slices.Sorted(maps.Keys(desired)) {
		field := append(slices.Clone(at), name)
		if inner, isMap := desired[name].(map[string]any); isMap {
			innerPrevious, _ := previous[name].(map[string]any)
			innerActual, _ := actual[name].(map[string]any)
			repairs = append(repairs, dropRepaired(live, field, inner, innerPrevious, innerActual)...)
			// Remove an empty map from the configuration only if the live object does not have that map. Otherwise the
			// apply could delete the map, together with the repaired fields in it.
			if len(inner) == 0 && innerActual == nil {
				delete(desired, name)
			}
			continue
		}
		if reflect.DeepEqual(desired[name], actual[name]) || Owns(live, field...) {
			continue
		}
		drift := findManagers(live, field)[0]
		if reflect.DeepEqual(desired[name], previous[name]) || (previous[name] == nil && drift.Manager != "") {
			repairs = append(repairs, drift)
			delete(desired, name)
		}
	}
	return repairs
}

// isData reports whether an object stores data and is therefore managed with [Batch.ApplyData].
func isData(o client.Object) bool { return o.GetAnnotations()[RenderedAnnotation] != "" }

// withoutUnrendered repairs the managedFields of an object that is managed with [Batch.ApplyData]. It returns the
// entries without the operator's ownership of fields that are in neither the current nor the previous desired
// configuration. It returns nil if no repair is needed.
//
// After a rejected write, operator version 0.3 took ownership of all fields of other managers, such as the volumeName
// of a PersistentVolumeClaim, and removed the hash annotation. Without this repair, the next apply would delete those
// fields.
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

// annotated converts an apply configuration to an unstructured object, and adds [OwnerAnnotation] and [HashAnnotation].
// It does not add an owner reference.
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

// nameOf returns the value of [OwnerAnnotation] that identifies owner, in the form kind/name.
func (a *Applier) nameOf(owner client.Object) (string, error) {
	gvk, err := a.kindOf(owner)
	return gvk.Kind + "/" + owner.GetName(), err
}
