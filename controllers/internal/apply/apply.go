// Package apply creates, updates and deletes the Kubernetes objects that the operator manages for a custom resource.
// The custom resource is the owner, and the objects are its children. A controller renders each child, which means that
// it builds the desired state as an apply configuration. This package writes that configuration with server-side apply,
// and corrects drift. Start reading at [Batch.Apply].
//
// Every child except a Secret has an annotation with the hash of the last applied configuration. A child is settled (up
// to date) if that hash matches the current configuration and managedFields shows that the operator owns every rendered
// field. A settled child must not cause any API request.
//
// Drift is detected through field ownership, not by comparing values. A user who changes a value takes over the
// ownership of that field, whereas API defaults and admission policies change values without taking ownership. Only
// [Secret] and [Batch.ApplyData] compare values.
//
// This approach has two limits. It does not detect that a list was reordered. And if a user renames a list item, the
// original item is restored but the renamed item is not removed.
package apply

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
)

const (
	// FieldManager is the field manager name that the operator uses for its writes. It is also the value of the
	// app.kubernetes.io/managed-by label.
	FieldManager = "terdut-operator"
	// HashAnnotation is the annotation that stores the hash of the configuration that was last applied to an object.
	HashAnnotation = "terdut.ryuvia.com/applied"

	// createOnly is a placeholder resourceVersion that restricts a server-side apply to creating the object. If the
	// object already exists, its resourceVersion does not match and the request fails with a conflict.
	createOnly = "1"
)

// ErrNotOwned is returned when an object with the desired name already exists, and the custom resource neither controls
// that object nor is allowed to adopt it.
var ErrNotOwned = errors.New("the object exists and belongs to another owner")

// Applier holds the clients and the state that all reconciles share. Call [Applier.For] to obtain a [Batch], which
// applies and deletes the objects of one custom resource. All exported fields are required. An Applier is safe for
// concurrent use.
type Applier struct {
	// Client is used for writes and for cached reads. Its cache must not strip managedFields from the kinds that the
	// operator applies.
	Client client.Client
	// Live reads directly from the API server, bypassing the cache.
	Live client.Reader
	// Resync is the interval between drift corrections for an object that another field manager keeps changing.
	Resync time.Duration
	// Now returns the current time.
	Now func() time.Time

	settled settledChildren

	mu     sync.Mutex
	fights map[types.UID]*fight
}

// wrapApplyError wraps err with the kind and name of the object being applied. It returns nil if err is nil.
func wrapApplyError(want *unstructured.Unstructured, err error) error {
	if err != nil {
		return fmt.Errorf("apply %s %s: %w", want.GetKind(), want.GetName(), err)
	}
	return nil
}

// owned reports whether the existing object belongs to owner, so that the operator may update it. If the desired object
// identifies its owner with [OwnerAnnotation], the existing object must have the same value. Otherwise [Controls]
// decides.
func owned(want *unstructured.Unstructured, live *metav1.PartialObjectMetadata, owner client.Object) bool {
	if want.GetAnnotations()[OwnerAnnotation] != "" {
		return live.Annotations[OwnerAnnotation] == want.GetAnnotations()[OwnerAnnotation]
	}
	return Controls(owner, live)
}

// Controls reports whether owner is the controller of the live object, or may adopt it because the operator created the
// object for an owner of the same name and the controller reference has since been lost.
func Controls(owner, live client.Object) bool {
	return metav1.IsControlledBy(live, owner) || adoptable(live, owner)
}

// adoptable reports whether an object without a controller reference was created by the operator for this owner,
// judging by its labels and hash annotation. An object can lose its owner reference when it is restored from a backup.
func adoptable(live, owner client.Object) bool {
	labels := live.GetLabels()
	return metav1.GetControllerOf(live) == nil && live.GetAnnotations()[HashAnnotation] != "" &&
		labels["app.kubernetes.io/managed-by"] == FieldManager && labels["app.kubernetes.io/instance"] == owner.GetName()
}

// update applies the desired configuration to an existing object. It first repairs the object's managedFields where
// necessary, so that the apply removes fields that are no longer desired. If the API server rejects the result because
// of fields that other managers have set, update takes ownership of those fields and tries once more. There is no
// second attempt for an object that stores data.
func (a *Applier) update(ctx context.Context, want *unstructured.Unstructured, live *metav1.PartialObjectMetadata) error {
	// Setting the UID makes the apply fail, instead of recreating the object, if it was deleted after it was read.
	want.SetUID(live.UID)
	if entries := withoutUnrendered(want, live); entries != nil {
		if err := a.setManagedFields(ctx, live, entries); err != nil {
			return err
		}
	}
	if err := a.claimRestored(ctx, want, live); err != nil {
		return err
	}
	if entries := withoutSharedFields(live.ManagedFields); entries != nil {
		if err := a.setManagedFields(ctx, live, entries); err != nil {
			return err
		}
	}
	applyErr := a.sendTo(ctx, want, live)
	// Never remove other managers' fields from an object that stores data, such as a database. Those fields are volume
	// bindings or manual repairs, and must be preserved.
	if applyErr == nil || isData(want) {
		return applyErr
	}
	taken, err := a.takeObstacles(ctx, applyErr, want, live)
	if err != nil {
		return err
	}
	if !taken {
		return applyErr
	}
	return a.sendTo(ctx, want, live)
}

// sendTo applies the configuration to an existing object. If the configuration requires a specific resourceVersion,
// sendTo first updates it to the live object's version, so that the operator's own preceding patch of managedFields
// does not cause a conflict.
func (a *Applier) sendTo(ctx context.Context, want *unstructured.Unstructured, live client.Object) error {
	if want.GetResourceVersion() != "" {
		want.SetResourceVersion(live.GetResourceVersion())
	}
	return send(ctx, a.Client, want)
}

// setManagedFields replaces the managedFields of an object, and fails with a conflict if the object has changed since
// it was read. The same patch removes the hash annotation. Otherwise the object could appear to be up to date if the
// operator crashed before applying the configuration.
func (a *Applier) setManagedFields(
	ctx context.Context, live *metav1.PartialObjectMetadata, entries []metav1.ManagedFieldsEntry,
) error {
	return Patch(ctx, a.Client, live, func(o *metav1.PartialObjectMetadata) {
		o.ManagedFields = entries
		delete(o.Annotations, HashAnnotation)
	})
}

// send writes the given object with a forced server-side apply, and overwrites that object with the API server's
// response.
func send(ctx context.Context, c client.Client, want *unstructured.Unstructured) error {
	return c.Apply(ctx, client.ApplyConfigurationFromUnstructured(want), client.FieldOwner(FieldManager), client.ForceOwnership)
}

// sendNew creates an object with server-side apply, and fails with a conflict if the object already exists. It requests
// only the metadata of the response, as protobuf, because nothing reads the rest and decoding it from JSON is slow.
//
// It turns field validation off. With validation, the API server parses the body a second time only to find duplicate
// keys, which the encoder cannot produce. Server-side apply rejects unknown fields either way.
func sendNew(ctx context.Context, c client.Client, want *unstructured.Unstructured) error {
	want.SetResourceVersion(createOnly)
	body, err := json.Marshal(want.Object)
	if err != nil {
		return err
	}
	response := &metav1.PartialObjectMetadata{ObjectMeta: metav1.ObjectMeta{Namespace: want.GetNamespace(), Name: want.GetName()}}
	response.SetGroupVersionKind(want.GroupVersionKind())
	return c.Patch(ctx, response, client.RawPatch(types.ApplyPatchType, body),
		client.FieldOwner(FieldManager), client.ForceOwnership, client.FieldValidation(metav1.FieldValidationIgnore))
}

// cached returns the cached object that has the kind, namespace and name of the desired object. It returns nil if there
// is none.
func (a *Applier) cached(ctx context.Context, want *unstructured.Unstructured) (client.Object, error) {
	var child client.Object = &unstructured.Unstructured{}
	child.GetObjectKind().SetGroupVersionKind(want.GroupVersionKind())
	// Use a typed object if the scheme has one. Typed and unstructured objects have separate caches, and the
	// controllers watch the typed ones.
	if object, err := a.Client.Scheme().New(want.GroupVersionKind()); err == nil {
		child = object.(client.Object)
	}
	if err := a.Client.Get(ctx, client.ObjectKeyFromObject(want), child); err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	return child, nil
}

// isOwnerAlive reads the owner from the API server, and reports whether it still exists with the same UID and is not
// being deleted.
func (a *Applier) isOwnerAlive(ctx context.Context, owner client.Object) (bool, error) {
	gvk, err := a.kindOf(owner)
	if err != nil {
		return false, err
	}
	live, err := a.read(ctx, gvk, client.ObjectKeyFromObject(owner))
	return live != nil && live.UID == owner.GetUID() && live.DeletionTimestamp == nil, err
}

func (a *Applier) kindOf(owner client.Object) (schema.GroupVersionKind, error) {
	gvk, err := apiutil.GVKForObject(owner, a.Client.Scheme())
	if err != nil {
		return gvk, fmt.Errorf("find the kind of the owner: %w", err)
	}
	return gvk, nil
}

// read returns the metadata of an object, read directly from the API server. It returns nil if the object does not
// exist.
func (a *Applier) read(ctx context.Context, gvk schema.GroupVersionKind, key client.ObjectKey) (*metav1.PartialObjectMetadata, error) {
	live := &metav1.PartialObjectMetadata{}
	live.SetGroupVersionKind(gvk)
	if err := a.Live.Get(ctx, key, live); err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	return live, nil
}

// render converts an apply configuration to an unstructured object, and adds the controller reference and the hash
// annotation.
//
// A cluster-scoped owner is recorded in [OwnerAnnotation] instead of an owner reference. Otherwise, deleting that owner
// or its CRD would make the garbage collector remove a NetworkPolicy from pods that are still running.
func (a *Applier) render(owner client.Object, config runtime.ApplyConfiguration) (*unstructured.Unstructured, error) {
	if owner.GetNamespace() == "" {
		return a.annotated(owner, config)
	}
	want, err := toUnstructured(config)
	if err != nil {
		return nil, err
	}
	gvk, err := a.kindOf(owner)
	if err != nil {
		return nil, err
	}
	want.SetOwnerReferences(append([]metav1.OwnerReference{*metav1.NewControllerRef(owner, gvk)}, want.GetOwnerReferences()...))
	return want, addHash(want)
}

// addHash computes the hash of the desired object and stores it in the object's [HashAnnotation].
func addHash(want *unstructured.Unstructured) error {
	raw, err := json.Marshal(want.Object)
	if err != nil {
		return fmt.Errorf("hash %s %s: %w", want.GetKind(), want.GetName(), err)
	}
	sum := sha256.Sum256(raw)
	annotations := want.GetAnnotations()
	if annotations == nil {
		annotations = map[string]string{}
	}
	annotations[HashAnnotation] = hex.EncodeToString(sum[:8])
	want.SetAnnotations(annotations)
	return nil
}

func toUnstructured(config runtime.ApplyConfiguration) (*unstructured.Unstructured, error) {
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(config)
	if err != nil {
		return nil, fmt.Errorf("convert %T: %w", config, err)
	}
	// If config is already unstructured, the converter returns its content without copying it. Copy the top level and
	// the metadata, because callers modify the metadata.
	content = maps.Clone(content)
	if metadata, ok := content["metadata"].(map[string]any); ok {
		content["metadata"] = maps.Clone(metadata)
	}
	return &unstructured.Unstructured{Object: content}, nil
}
