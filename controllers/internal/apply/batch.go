package apply

import (
	"context"
	"errors"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Batch applies and deletes the objects that belong to one custom resource (the owner) during one reconcile. Apply,
// ApplyExact and ApplyData write nothing if the owner no longer exists or is being deleted. That check needs a read
// from the API server, so the Batch remembers a positive result.
//
// The seen parameter of its methods is the existing object as the caller last read it, or nil if the caller found none.
type Batch struct {
	// New indicates that the owner probably has no objects yet. The Batch then tries to create each object without
	// first checking whether it exists.
	New bool
	// Finalizing makes the Batch write although the owner is being deleted. It is for objects that outlive their owner.
	Finalizing bool

	applier     *Applier
	owner       client.Object
	ownerExists bool
}

// For returns a Batch that manages the objects of owner during one reconcile.
func (a *Applier) For(owner client.Object) *Batch { return &Batch{applier: a, owner: owner} }

// ConfirmOwner tells the Batch that the owner exists, which saves a read from the API server. Call it only if this
// reconcile has added the owner's finalizer. That patch uses optimistic locking, so its success proves that the owner
// exists and is not being deleted.
func (b *Batch) ConfirmOwner() { b.ownerExists = true }

// Cached looks up the object that config describes in the cache, and returns nil if it is not there. It is for callers
// that have not yet read the existing object.
func (b *Batch) Cached(ctx context.Context, config runtime.ApplyConfiguration) (client.Object, error) {
	want, err := toUnstructured(config)
	if err != nil {
		return nil, err
	}
	child, err := b.applier.cached(ctx, want)
	return child, wrapApplyError(want, err)
}

// Apply creates or updates an object so that it matches config. It returns the change that it made, or nil if there was
// nothing to do.
//
// Apply adds the hash annotation and a controller reference to the object. A cluster-scoped owner is recorded in
// [OwnerAnnotation] instead of a reference. If the write conflicts with a concurrent change, Apply returns the API
// server's conflict error.
func (b *Batch) Apply(ctx context.Context, config runtime.ApplyConfiguration, seen client.Object) (*Change, error) {
	want, err := b.pending(config, seen)
	if err != nil || want == nil {
		return nil, err
	}
	if seen == nil && b.New {
		if change, createErr := b.create(ctx, want); createErr == nil {
			return change, nil
		}
		// The create may have failed because the object already exists. Clear the create-only resourceVersion, and fall
		// back to reading the object first.
		want.SetResourceVersion("")
	}
	change, err := b.write(ctx, want)
	return change, wrapApplyError(want, err)
}

// ApplyExact is like [Batch.Apply], but for a configuration that was computed from the existing object. The seen
// parameter is that object as the caller read it. ApplyExact returns a conflict error if the object has changed since
// that read. After an update, it stores the updated object in the seen parameter.
func (b *Batch) ApplyExact(ctx context.Context, config runtime.ApplyConfiguration, seen client.Object) (*Change, error) {
	want, err := b.pending(config, seen)
	if err != nil || want == nil {
		return nil, err
	}
	change, err := b.exact(ctx, want, seen)
	return change, wrapApplyError(want, err)
}

// exact creates the object if the seen parameter is nil. Otherwise it updates the object with optimistic locking, and
// stores the result in that parameter. It returns a conflict error if the object has changed since the caller read it.
func (b *Batch) exact(ctx context.Context, want *unstructured.Unstructured, seen client.Object) (*Change, error) {
	if seen == nil {
		return b.create(ctx, want)
	}
	live, err := b.applier.readUnchanged(ctx, want, seen)
	if err != nil {
		return nil, err
	}
	version := live.ResourceVersion
	want.SetResourceVersion(version)
	change, err := b.update(ctx, want, live)
	if err != nil || want.GetResourceVersion() == version {
		return change, err
	}
	if u, ok := seen.(*unstructured.Unstructured); ok {
		u.Object = want.Object
		return change, nil
	}
	return change, runtime.DefaultUnstructuredConverter.FromUnstructured(want.Object, seen)
}

// readUnchanged reads the metadata of an object from the API server. It returns a conflict error if the object was
// deleted or has changed since the caller read it. A change in the pod counts of a Deployment's status is not a
// conflict.
func (a *Applier) readUnchanged(ctx context.Context, want, seen client.Object) (*metav1.PartialObjectMetadata, error) {
	kind := want.GetObjectKind().GroupVersionKind()
	live, err := a.read(ctx, kind, client.ObjectKeyFromObject(want))
	switch {
	case err != nil:
		return nil, err
	case live == nil, live.ResourceVersion != seen.GetResourceVersion() && !hasOnlyNewerCounts(seen, live):
		return nil, apierrors.NewConflict(schema.GroupResource{Resource: kind.Kind}, want.GetName(), errors.New("the cache is stale"))
	}
	return live, nil
}

// write creates or updates an object. It first reads the object from the API server, because the cache may not yet
// reflect the operator's own last write.
func (b *Batch) write(ctx context.Context, want *unstructured.Unstructured) (*Change, error) {
	live, err := b.applier.read(ctx, want.GroupVersionKind(), client.ObjectKeyFromObject(want))
	switch {
	case err != nil:
		return nil, err
	case live == nil:
		return b.create(ctx, want)
	}
	return b.update(ctx, want, live)
}

func (b *Batch) create(ctx context.Context, want *unstructured.Unstructured) (*Change, error) {
	if exists, err := b.checkOwner(ctx); !exists {
		return nil, err
	}
	if err := sendNew(ctx, b.applier.Client, want); err != nil {
		return nil, err
	}
	return newChange(want, Created), nil
}

// update updates an existing object, unless it is already up to date or it or its owner is being deleted. It returns
// ErrNotOwned if the object does not belong to the owner. Drift corrections are rate limited.
func (b *Batch) update(
	ctx context.Context, want *unstructured.Unstructured, live *metav1.PartialObjectMetadata,
) (change *Change, err error) {
	if change = compare(want, live); change == nil || live.DeletionTimestamp != nil {
		return nil, nil
	}
	// If the object has no controller reference to the owner, check the owner again. The reference may be missing
	// because the owner was just deleted and its objects were orphaned.
	b.ownerExists = b.ownerExists && metav1.IsControlledBy(live, b.owner)
	switch exists, ownerErr := b.checkOwner(ctx); {
	case !exists:
		return nil, ownerErr
	case !owned(want, live, b.owner):
		return nil, ErrNotOwned
	}
	if err = b.applier.startAfterOldPods(ctx, want, live); err != nil {
		return nil, err
	}
	if change.Action == Corrected {
		return b.applier.correct(ctx, want, live, change)
	}
	if err = b.applier.update(ctx, want, live); err != nil {
		return nil, err
	}
	return change, nil
}

// checkOwner reports whether the owner exists and is not being deleted. A positive result is remembered to save further
// API requests.
func (b *Batch) checkOwner(ctx context.Context) (exists bool, err error) {
	if b.Finalizing {
		return true, nil
	}
	if !b.ownerExists {
		b.ownerExists, err = b.applier.isOwnerAlive(ctx, b.owner)
	}
	return b.ownerExists, err
}
