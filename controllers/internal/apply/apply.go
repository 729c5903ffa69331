// Package apply keeps the Kubernetes objects that an owner has rendered, its children, as they were rendered.
//
// A child is applied with server-side apply and carries a hash of the configuration that was applied last. It is settled,
// and costs no request, as long as the hash is that of today's configuration and managedFields say that the operator owns
// every rendered field. Values are not compared: changing a value takes the ownership of its field, while defaults and
// admission policies change values without that.
//
// Not noticed are list items that somebody has put into another order. A list item that was renamed by hand comes back,
// and the renamed one stays.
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
	// FieldManager is the name under which the operator owns fields. It is also the value of the label managed-by.
	FieldManager = "terdut-operator"
	// HashAnnotation holds the hash of the configuration that was applied last.
	HashAnnotation = "terdut.ryuvia.com/applied"

	// createOnly is a resourceVersion with which an apply can only create: it is a conflict if the object exists.
	createOnly = "1"
)

// ErrNotOwned is returned for an object of the wanted name that the owner does not control and may not adopt.
var ErrNotOwned = errors.New("the object exists and belongs to another owner")

// Applier holds what all reconciles share. [Applier.For] returns the [Batch] that does the work. All fields are required.
// It is safe for concurrent use.
type Applier struct {
	// Client reads from the cache, which must keep the managedFields of the applied kinds, and writes.
	Client client.Client
	// Live reads from the API server.
	Live client.Reader
	// Resync is how often a child is corrected that another manager changes again and again.
	Resync time.Duration
	Now    func() time.Time

	settled settledChildren

	mu     sync.Mutex
	fights map[types.UID]*fight
}

// named adds the name of the child to an error, which may be nil.
func named(want *unstructured.Unstructured, err error) error {
	if err != nil {
		return fmt.Errorf("apply %s %s: %w", want.GetKind(), want.GetName(), err)
	}
	return nil
}

// owned reports whether the owner may change the object.
func owned(want *unstructured.Unstructured, live *metav1.PartialObjectMetadata, owner client.Object) bool {
	if want.GetAnnotations()[OwnerAnnotation] != "" {
		return live.Annotations[OwnerAnnotation] == want.GetAnnotations()[OwnerAnnotation]
	}
	return Controls(owner, live)
}

// Controls reports whether an object is a child of the owner, or is adopted by it.
func Controls(owner, live client.Object) bool {
	return metav1.IsControlledBy(live, owner) || adoptable(live, owner)
}

// adoptable reports whether the child was ours before it lost its owner reference, as in a restore from a backup.
func adoptable(live, owner client.Object) bool {
	labels := live.GetLabels()
	return metav1.GetControllerOf(live) == nil && live.GetAnnotations()[HashAnnotation] != "" &&
		labels["app.kubernetes.io/managed-by"] == FieldManager && labels["app.kubernetes.io/instance"] == owner.GetName()
}

// update applies the configuration to the child that was read.
func (a *Applier) update(ctx context.Context, want *unstructured.Unstructured, live *metav1.PartialObjectMetadata) error {
	// A child that is deleted meanwhile is not made again.
	want.SetUID(live.UID)
	if entries := withoutUnrendered(want, live); entries != nil {
		if err := a.setManagedFields(ctx, live, entries); err != nil {
			return err
		}
	}
	if err := a.claimRestored(ctx, want, live); err != nil {
		return err
	}
	if entries := disowned(live.ManagedFields); entries != nil {
		if err := a.setManagedFields(ctx, live, entries); err != nil {
			return err
		}
	}
	refusal := a.sendTo(ctx, want, live)
	if refusal == nil || isData(want) { // what others have set on data is a binding or a repair, and stays
		return refusal
	}
	taken, err := a.takeObstacles(ctx, refusal, want, live)
	if err != nil {
		return err
	}
	if !taken {
		return refusal
	}
	return a.sendTo(ctx, want, live)
}

// sendTo is send for a child whose managedFields we may have just changed, which is no conflict.
func (a *Applier) sendTo(ctx context.Context, want *unstructured.Unstructured, live client.Object) error {
	if want.GetResourceVersion() != "" {
		want.SetResourceVersion(live.GetResourceVersion())
	}
	return send(ctx, a.Client, want)
}

// setManagedFields changes who owns which field of the object, unless the object has changed since it was read. It removes
// the hash, so that the child does not count as settled if the process ends before the configuration is applied.
func (a *Applier) setManagedFields(ctx context.Context, live *metav1.PartialObjectMetadata, entries []metav1.ManagedFieldsEntry) error {
	return Patch(ctx, a.Client, live, func(o *metav1.PartialObjectMetadata) {
		o.ManagedFields = entries
		delete(o.Annotations, HashAnnotation)
	})
}

// send applies the configuration, which is overwritten with the answer.
func send(ctx context.Context, c client.Client, want *unstructured.Unstructured) error {
	return c.Apply(ctx, client.ApplyConfigurationFromUnstructured(want), client.FieldOwner(FieldManager), client.ForceOwnership)
}

// sendNew is send for a child that must not exist yet. It requests only the metadata of the response, as protobuf,
// because nothing reads the rest and decoding it from JSON is slow.
//
// It turns field validation off. With validation, the API server parses the body a second time only to find duplicate
// keys, which the encoder cannot produce. Server-side apply rejects unknown fields either way.
func sendNew(ctx context.Context, c client.Client, want *unstructured.Unstructured) error {
	want.SetResourceVersion(createOnly)
	body, err := json.Marshal(want.Object)
	if err != nil {
		return err
	}
	answer := &metav1.PartialObjectMetadata{ObjectMeta: metav1.ObjectMeta{Namespace: want.GetNamespace(), Name: want.GetName()}}
	answer.SetGroupVersionKind(want.GroupVersionKind())
	return c.Patch(ctx, answer, client.RawPatch(types.ApplyPatchType, body),
		client.FieldOwner(FieldManager), client.ForceOwnership, client.FieldValidation(metav1.FieldValidationIgnore))
}

// cached returns the child from the cache, or nil.
func (a *Applier) cached(ctx context.Context, want *unstructured.Unstructured) (client.Object, error) {
	var child client.Object = &unstructured.Unstructured{}
	child.GetObjectKind().SetGroupVersionKind(want.GroupVersionKind())
	// Typed and unstructured objects are cached apart, and controllers watch the typed ones.
	if object, err := a.Client.Scheme().New(want.GroupVersionKind()); err == nil {
		child = object.(client.Object)
	}
	if err := a.Client.Get(ctx, client.ObjectKeyFromObject(want), child); err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	return child, nil
}

// stays reports whether the owner that was rendered from still exists and is not being deleted.
func (a *Applier) stays(ctx context.Context, owner client.Object) (bool, error) {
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

// read returns the metadata of an object from the API server, or nil if it does not exist.
func (a *Applier) read(ctx context.Context, gvk schema.GroupVersionKind, key client.ObjectKey) (*metav1.PartialObjectMetadata, error) {
	live := &metav1.PartialObjectMetadata{}
	live.SetGroupVersionKind(gvk)
	if err := a.Live.Get(ctx, key, live); err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	return live, nil
}

// render returns the configuration with the owner reference and the hash annotation. The owner
// of objects in other namespaces is an annotation: when a cluster-scoped owner is deleted, or its
// definition, the garbage collector must not take a network policy from pods that run on.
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
	// The content of an unstructured configuration is not a copy, and callers change the metadata.
	content = maps.Clone(content)
	if metadata, ok := content["metadata"].(map[string]any); ok {
		content["metadata"] = maps.Clone(metadata)
	}
	return &unstructured.Unstructured{Object: content}, nil
}
