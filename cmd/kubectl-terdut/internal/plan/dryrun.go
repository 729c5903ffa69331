package plan

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	jsonpatch "github.com/evanphx/json-patch/v5"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/jsonmergepatch"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
)

// dryRunRetries outlasts the status updates of a rollout.
var dryRunRetries = wait.Backoff{Steps: 20, Duration: 10 * time.Millisecond, Factor: 1.2, Jitter: 1}

// DryRun overwrites an object with what the API server would store if it were applied the way it was before.
// It returns the stored object, or nil if there is none. It begins again if that object is created, changed or deleted meanwhile.
//
// A patch would have no conflicts, but the API server's error about an unknown field in one quotes the whole object.
func DryRun(ctx context.Context, c client.Client, o *unstructured.Unstructured) (stored *unstructured.Unstructured, err error) {
	DropServerFields(o)
	manifest := o.DeepCopy()
	outdated := func(err error) bool {
		return apierrors.IsConflict(err) || apierrors.IsAlreadyExists(err) || apierrors.IsNotFound(err) && stored != nil
	}
	err = retry.OnError(dryRunRetries, outdated, func() error {
		manifest.DeepCopyInto(o)
		stored, err = dryRunOnce(ctx, c, o)
		return err
	})
	return stored, err
}

// dryRunOnce is one attempt of DryRun.
func dryRunOnce(ctx context.Context, c client.Client, o *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	stored := resource.Object(o.GetAPIVersion(), o.GetKind(), o.GetNamespace(), o.GetName())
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

// DropServerFields removes what the output of kubectl get has beyond a manifest.
func DropServerFields(o *unstructured.Unstructured) {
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
		DropServerFields(last)
	}
	if resource.At(o, "metadata", "annotations") == nil { // kubectl always sends some, so that those of others stay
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
