package main

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"strings"

	jsonpatch "github.com/evanphx/json-patch/v5"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/jsonmergepatch"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// dryRun overwrites an object with what the API server would store if it were applied the way it was before.
// It returns the stored object, or nil if there is none.
func dryRun(ctx context.Context, c client.Client, o *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	dropServerFields(o)
	stored := object(o.GetAPIVersion(), o.GetKind(), o.GetNamespace(), o.GetName())
	if err := c.Get(ctx, client.ObjectKeyFromObject(o), stored); apierrors.IsNotFound(err) {
		return nil, c.Create(ctx, o, client.DryRunAll)
	} else if err != nil {
		return nil, err
	}
	if manager := mainManager(stored); manager.Operation == metav1.ManagedFieldsOperationApply {
		return stored, c.Apply(ctx, client.ApplyConfigurationFromUnstructured(o), client.FieldOwner(manager.Manager), client.ForceOwnership, client.DryRunAll)
	}
	if err := mergeClientSide(stored, o); err != nil {
		return nil, err
	}
	return stored, c.Update(ctx, o, client.DryRunAll)
}

// dropServerFields removes what the output of kubectl get has beyond a manifest.
func dropServerFields(o *unstructured.Unstructured) {
	delete(o.Object, "status")
	for _, name := range []string{"uid", "resourceVersion", "generation", "creationTimestamp", "managedFields"} {
		unstructured.RemoveNestedField(o.Object, "metadata", name)
	}
}

// mainManager returns the field manager that owns most of the spec.
func mainManager(o *unstructured.Unstructured) (main metav1.ManagedFieldsEntry) {
	most := 0
	for _, entry := range o.GetManagedFields() {
		raw, _ := json.Marshal(entry.FieldsV1) // it is JSON already
		if _, spec, _ := strings.Cut(string(raw), `"f:spec"`); len(spec) > most {
			main, most = entry, len(spec)
		}
	}
	return main
}

// mergeClientSide overwrites an object with the result of a client-side apply. Without a record of the last
// one, as after Helm, it replaces the whole spec: that never overlooks a removed block.
func mergeClientSide(stored, o *unstructured.Unstructured) error {
	last := &unstructured.Unstructured{Object: map[string]any{"spec": stored.Object["spec"]}}
	if record := stored.GetAnnotations()[corev1.LastAppliedConfigAnnotation]; record != "" {
		if err := last.UnmarshalJSON([]byte(record)); err != nil {
			return fmt.Errorf("its annotation %s is no object: see kubectl apply set-last-applied", corev1.LastAppliedConfigAnnotation)
		}
		dropServerFields(last)
	}
	if at(o, "metadata", "annotations") == nil { // kubectl always sends some, so that those of others stay
		o.SetAnnotations(labels.Set{})
	}
	original, _ := last.MarshalJSON() // all three were JSON before
	modified, _ := o.MarshalJSON()
	current, _ := stored.MarshalJSON()
	patch, err := jsonmergepatch.CreateThreeWayJSONMergePatch(original, modified, current)
	if err != nil {
		return err
	}
	merged, err := jsonpatch.MergePatch(current, patch)
	return cmp.Or(err, o.UnmarshalJSON(merged))
}
