package apply

import (
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"
)

// ownPrefix is the prefix of the annotations and finalizers that only the operator sets on a Secret. It is also the
// prefix of the apiVersion in owner references to the operator's terdut resources.
const ownPrefix = "terdut.ryuvia.com/"

// Secret creates or updates a Secret and returns the result. The live parameter is the Secret as the caller read it, or
// nil to create it. The caller must have checked that the Secret belongs to the operator. No request is sent if the
// Secret is already up to date.
//
// If the Secret was changed or created after the caller's read, the write fails with a conflict. This ensures that the
// operator never overwrites a key that the caller has not seen.
//
// Unlike other objects, a Secret is compared by its values and has no hash annotation, because the hash could be used
// to guess a password.
func Secret(
	ctx context.Context, c client.Client, live *corev1.Secret, config *corev1ac.SecretApplyConfiguration,
) (*corev1.Secret, error) {
	if live != nil && SecretSettled(live, config) {
		return live, nil
	}
	want, err := toUnstructured(config)
	if err != nil {
		return nil, err
	}
	want.SetResourceVersion(createOnly)
	if live != nil {
		if live, err = takeOverSecret(ctx, c, live, config); err != nil {
			return nil, fmt.Errorf("take over Secret %s: %w", client.ObjectKeyFromObject(want), err)
		}
		// Setting the UID makes the apply fail, instead of recreating the Secret, if it was deleted after it was read.
		want.SetUID(live.UID)
		want.SetResourceVersion(live.ResourceVersion)
	}
	if err = send(ctx, c, want); err != nil {
		return nil, fmt.Errorf("apply Secret %s: %w", client.ObjectKeyFromObject(want), err)
	}
	applied := &corev1.Secret{}
	return applied, runtime.DefaultUnstructuredConverter.FromUnstructured(want.Object, applied)
}

// CreateSecret creates a Secret if it does not exist. It never modifies an existing Secret.
func (b *Batch) CreateSecret(ctx context.Context, config *corev1ac.SecretApplyConfiguration) error {
	want, err := toUnstructured(config)
	if err != nil {
		return err
	}
	if b.New && sendNew(ctx, b.applier.Client, want) == nil {
		return nil
	}
	key := client.ObjectKeyFromObject(want)
	live, err := b.applier.read(ctx, want.GroupVersionKind(), key)
	if live != nil || err != nil {
		return err
	}
	if err = sendNew(ctx, b.applier.Client, want); err != nil {
		return fmt.Errorf("apply Secret %s: %w", key, err)
	}
	return nil
}

// SecretSettled reports whether a Secret is up to date. That requires all of the following:
//
//   - The operator has written the Secret with server-side apply.
//   - The Secret has all desired data, labels, annotations and owner references.
//   - The Secret has no leftover data keys, annotations, finalizers or controller reference from the operator.
func SecretSettled(live *corev1.Secret, want *corev1ac.SecretApplyConfiguration) bool {
	ours := ourFields(live.ManagedFields)
	for key := range live.Data {
		if _, wanted := want.Data[key]; !wanted && ours.Has(fieldpath.MakePathOrDie("data", key)) {
			return false
		}
	}
	for _, owner := range want.OwnerReferences {
		if !hasOwner(live, *owner.UID) {
			return false
		}
	}
	return !ours.Empty() && obsolete(live, want).Empty() &&
		contains(live.Labels, want.Labels) && contains(live.Annotations, want.Annotations) && contains(live.Data, want.Data)
}

func contains[V string | []byte](all, some map[string]V) bool {
	for key, value := range some {
		if string(all[key]) != string(value) {
			return false
		}
	}
	return true
}

// obsolete returns the paths of the operator's metadata that should be removed from a Secret. These are all of the
// operator's finalizers, and its annotations and controller reference if the desired Secret no longer contains them.
func obsolete(live *corev1.Secret, want *corev1ac.SecretApplyConfiguration) *fieldpath.Set {
	fields := fieldpath.NewSet()
	for key := range live.Annotations {
		if _, wanted := want.Annotations[key]; !wanted && strings.HasPrefix(key, ownPrefix) {
			fields.Insert(fieldpath.MakePathOrDie("metadata", "annotations", key))
		}
	}
	for _, finalizer := range live.Finalizers {
		if strings.HasPrefix(finalizer, ownPrefix) {
			fields.Insert(fieldpath.MakePathOrDie("metadata", "finalizers", value.NewValueInterface(finalizer)))
		}
	}
	owner := metav1.GetControllerOf(live)
	if owner != nil && strings.HasPrefix(owner.APIVersion, ownPrefix) &&
		!slices.ContainsFunc(want.OwnerReferences, func(o metav1ac.OwnerReferenceApplyConfiguration) bool { return *o.UID == owner.UID }) {
		fields.Insert(fieldpath.MakePathOrDie("metadata", "ownerReferences", fieldpath.KeyByFields("uid", string(owner.UID))))
	}
	return fields
}

// takeOverSecret transfers the ownership of some fields of a Secret to the operator's server-side apply, because an
// apply only removes fields that no other manager owns. It transfers the fields that the operator wrote with an update
// or patch. It also transfers the operator's obsolete metadata from any manager, such as a restore tool.
func takeOverSecret(
	ctx context.Context, c client.Client, live *corev1.Secret, want *corev1ac.SecretApplyConfiguration,
) (*corev1.Secret, error) {
	fields := fieldsOfManagers(live.ManagedFields, func(manager string) bool { return manager == FieldManager })
	entries, err := claim(live.ManagedFields, fields.Union(obsolete(live, want)), "v1")
	if entries == nil {
		return live, err
	}
	taken := live.DeepCopy()
	return taken, Patch(ctx, c, taken, func(o *corev1.Secret) { o.ManagedFields = entries })
}

// ControllerRef returns the apply configuration of an owner reference that makes owner the controller of an object.
func ControllerRef(owner metav1.Object, kind schema.GroupVersionKind) *metav1ac.OwnerReferenceApplyConfiguration {
	return As[metav1ac.OwnerReferenceApplyConfiguration](metav1.NewControllerRef(owner, kind))
}
