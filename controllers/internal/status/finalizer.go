package status

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
)

// Suffixes that are appended to an API domain to form a finalizer name. The operator only adds finalizerSuffix. The
// original steward operator used originalSuffix, so Applications that were migrated from it still have that finalizer.
const (
	finalizerSuffix = "/cleanup"
	originalSuffix  = "/finalizer"
)

// HasFinalizer reports whether the resource has the operator's finalizer.
func (w *Writer) HasFinalizer() bool { return HasFinalizer(w.obj, w.Domain) }

// HasFinalizer reports whether an object has the operator's finalizer for the given API domain, under either its
// current or its legacy name.
func HasFinalizer(obj client.Object, domain string) bool {
	return controllerutil.ContainsFinalizer(obj, domain+finalizerSuffix) ||
		controllerutil.ContainsFinalizer(obj, domain+originalSuffix)
}

// RemoveFinalizers removes the operator's finalizers for the given API domain from an object, and reports whether it
// removed any. It only changes the object in memory.
func RemoveFinalizers(obj client.Object, domain string) bool {
	hadOriginal := controllerutil.RemoveFinalizer(obj, domain+originalSuffix)
	return controllerutil.RemoveFinalizer(obj, domain+finalizerSuffix) || hadOriginal
}

func addFinalizer(obj client.Object, domain string) bool {
	return controllerutil.AddFinalizer(obj, domain+finalizerSuffix)
}

// AddFinalizer adds the operator's finalizer to the resource if it is missing. Call it before creating anything that
// must be cleaned up when the resource is deleted.
func (w *Writer) AddFinalizer(ctx context.Context) error {
	wasMissing := !w.HasFinalizer()
	if err := w.patchFinalizers(ctx, addFinalizer); err != nil {
		return err
	}
	w.addedFinalizer = w.addedFinalizer || wasMissing
	return nil
}

// AddedFinalizer reports whether the finalizer was added during this reconcile.
func (w *Writer) AddedFinalizer() bool { return w.addedFinalizer }

// RemoveFinalizer removes the operator's finalizer from the resource. Call it when the cleanup is complete.
func (w *Writer) RemoveFinalizer(ctx context.Context) error {
	return w.patchFinalizers(ctx, RemoveFinalizers)
}

// patchFinalizers patches the finalizers of the resource with optimistic locking, if the given function modifies them.
// Unsaved changes to the status are kept in memory. It returns ErrStale if the resource no longer exists.
func (w *Writer) patchFinalizers(ctx context.Context, change func(client.Object, string) bool) error {
	after := clone(w.saved)
	if !change(after, w.Domain) {
		return nil
	}
	patch := client.MergeFromWithOptions(w.saved, client.MergeFromWithOptimisticLock{})
	switch err := w.Client.Patch(ctx, after, patch); {
	case apierrors.IsNotFound(err):
		return ErrStale
	case err != nil:
		return fmt.Errorf("change the finalizers: %w", err)
	}
	w.saved = after
	w.obj.SetFinalizers(after.GetFinalizers())
	w.obj.SetResourceVersion(after.GetResourceVersion())
	w.obj.SetManagedFields(after.GetManagedFields())
	return nil
}
