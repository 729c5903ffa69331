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

// Batch applies and deletes the children of one owner during one reconcile, and reads the owner live only once. Its methods
// take the child as the caller has seen it, or nil. Nothing is applied for an owner that is gone or being deleted.
type Batch struct {
	// New says that the owner probably has no children yet, so that they are created without a read.
	New bool

	applier     *Applier
	owner       client.Object
	ownerExists bool
}

// For returns a Batch for the children of an owner.
func (a *Applier) For(owner client.Object) *Batch { return &Batch{applier: a, owner: owner} }

// ConfirmOwner skips the live read of the owner. Call it only if this reconcile has added the owner's finalizer. That
// patch is locked to the version that was read, so it has already shown that the owner exists and is not being deleted.
func (b *Batch) ConfirmOwner() { b.ownerExists = true }

// Cached returns the child of a configuration from the cache, or nil. It is for callers that have not read their children.
func (b *Batch) Cached(ctx context.Context, config runtime.ApplyConfiguration) (client.Object, error) {
	want, err := toUnstructured(config)
	if err != nil {
		return nil, err
	}
	child, err := b.applier.cached(ctx, want)
	return child, named(want, err)
}

// Apply makes the child as rendered. It returns nil if there is nothing to do. It sets the hash annotation and the controller
// reference, or an annotation for a cluster-scoped owner. A conflict is returned as the error of the API server.
func (b *Batch) Apply(ctx context.Context, config runtime.ApplyConfiguration, seen client.Object) (*Change, error) {
	want, err := b.pending(config, seen)
	if err != nil || want == nil {
		return nil, err
	}
	if seen == nil && b.New {
		if change, createErr := b.create(ctx, want); createErr == nil {
			return change, nil
		}
		want.SetResourceVersion("") // the error may come from an object of that name
	}
	change, err := b.write(ctx, want)
	return change, named(want, err)
}

// ApplyExact is for a configuration that depends on the child itself. It returns a conflict if the
// child has changed since it was seen, and overwrites seen with the result of a write.
func (b *Batch) ApplyExact(ctx context.Context, config runtime.ApplyConfiguration, seen client.Object) (*Change, error) {
	want, err := b.pending(config, seen)
	if err != nil || want == nil {
		return nil, err
	}
	change, err := b.exact(ctx, want, seen)
	return change, named(want, err)
}

// exact writes a child that is not settled, unless it has changed since it was seen.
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

// readUnchanged returns the metadata of a child from the API server, or a conflict if the child has changed since it was seen.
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

// write reads the child live, because the cache may be older than our own last write, and creates or updates it.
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

func (b *Batch) update(ctx context.Context, want *unstructured.Unstructured, live *metav1.PartialObjectMetadata) (change *Change, err error) {
	if change = compare(want, live); change == nil || live.DeletionTimestamp != nil {
		return nil, nil
	}
	// The owner is read after a child without a reference to it: it may have orphaned the child by being deleted.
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

// checkOwner reports whether the owner exists and is not being deleted.
func (b *Batch) checkOwner(ctx context.Context) (exists bool, err error) {
	if !b.ownerExists {
		b.ownerExists, err = b.applier.stays(ctx, b.owner)
	}
	return b.ownerExists, err
}
