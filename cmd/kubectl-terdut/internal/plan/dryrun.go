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

// dryRunRetries is the backoff for retrying a dry run after a conflict. It allows enough attempts to succeed while a
// rollout keeps updating the status of the resource.
var dryRunRetries = wait.Backoff{Steps: 20, Duration: 10 * time.Millisecond, Factor: 1.2, Jitter: 1}

// DryRun overwrites o with the object that the API server would store if o were applied. For an existing object, it
// uses server-side apply if the object was applied that way, and simulates client-side apply otherwise. It returns the
// currently stored object, or nil if there is none. If that object is created, changed or deleted in the meantime,
// DryRun retries.
//
// Client-side apply is simulated with an update instead of a patch. A patch would avoid conflicts, but the API server's
// error for an unknown field in a patch quotes the whole object.
func DryRun(ctx context.Context, c client.Client, o *unstructured.Unstructured) (stored *unstructured.Unstructured, err error) {
	DropServerFields(o)
	manifest := o.DeepCopy()
	outdated := func(err error) bool {
		return apierrors.IsConflict(err) || apierrors.IsAlreadyExists(err) || (apierrors.IsNotFound(err) && stored != nil)
	}
	err = retry.OnError(dryRunRetries, outdated, func() error {
		manifest.DeepCopyInto(o)
		stored, err = dryRunOnce(ctx, c, o)
		return err
	})
	return stored, err
}

// dryRunOnce makes a single attempt of [DryRun], without retrying on conflicts.
func dryRunOnce(ctx context.Context, c client.Client, o *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	stored := resource.Object(o.GetAPIVersion(), o.GetKind(), o.GetNamespace(), o.GetName())
	if err := c.Get(ctx, client.ObjectKeyFromObject(o), stored); apierrors.IsNotFound(err) {
		return nil, c.Create(ctx, o, client.DryRunAll)
	} else if err != nil {
		return nil, err
	}
	if manager := mainManager(stored); manager.Operation == metav1.ManagedFieldsOperationApply {
		config := client.ApplyConfigurationFromUnstructured(o)
		return stored, c.Apply(ctx, config, client.FieldOwner(manager.Manager), client.ForceOwnership, client.DryRunAll)
	}
	if err := mergeClientSide(stored, o); err != nil {
		return nil, err
	}
	return stored, c.Update(ctx, o, client.DryRunAll)
}

// DropServerFields removes the status and the metadata that the API server sets, so that the output of kubectl get can
// be used as a manifest.
func DropServerFields(o *unstructured.Unstructured) {
	delete(o.Object, "status")
	for _, name := range []string{"uid", "resourceVersion", "generation", "creationTimestamp", "managedFields"} {
		unstructured.RemoveNestedField(o.Object, "metadata", name)
	}
}

// mainManager returns the managedFields entry of the field manager that owns the largest part of the spec.
func mainManager(o *unstructured.Unstructured) (main metav1.ManagedFieldsEntry) {
	most := 0
	for _, entry := range o.GetManagedFields() {
		// FieldsV1 is already JSON, so marshaling cannot fail.
		raw, _ := json.Marshal(entry.FieldsV1)
		if _, spec, _ := strings.Cut(string(raw), `"f:spec"`); len(spec) > most {
			main, most = entry, len(spec)
		}
	}
	return main
}

// mergeClientSide overwrites o with the result that kubectl's client-side apply would produce. If the stored object has
// no last-applied-configuration annotation, for example because Helm created it, the whole spec is replaced. This
// ensures that the plan never misses a section that was removed from the manifest.
func mergeClientSide(stored, o *unstructured.Unstructured) error {
	last := &unstructured.Unstructured{Object: map[string]any{"spec": stored.Object["spec"]}}
	if record := stored.GetAnnotations()[corev1.LastAppliedConfigAnnotation]; record != "" {
		if err := last.UnmarshalJSON([]byte(record)); err != nil {
			return fmt.Errorf("the %s annotation of the stored resource is not a valid object. To repair it, see "+
				"kubectl apply set-last-applied", corev1.LastAppliedConfigAnnotation)
		}
		DropServerFields(last)
	}
	// kubectl always sends an annotations map. Without one, the merge would also remove annotations set by other tools.
	if resource.At(o, "metadata", "annotations") == nil {
		o.SetAnnotations(labels.Set{})
	}
	// All three objects were decoded from JSON, so marshaling cannot fail.
	original, _ := last.MarshalJSON()
	modified, _ := o.MarshalJSON()
	current, _ := stored.MarshalJSON()
	patch, err := jsonmergepatch.CreateThreeWayJSONMergePatch(original, modified, current)
	if err != nil {
		return err
	}
	merged, err := jsonpatch.MergePatch(current, patch)
	return cmp.Or(err, o.UnmarshalJSON(merged))
}
