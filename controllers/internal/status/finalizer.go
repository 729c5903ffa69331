package status

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
)

// Suffixes of a domain's finalizers. The original steward added the second, which a migrated Application still has.
const (
	finalizerSuffix = "/cleanup"
	originalSuffix  = "/finalizer"
)

// HasFinalizer reports whether the object has our finalizer.
func (w *Writer) HasFinalizer() bool { return HasFinalizer(w.obj, w.Domain) }

// HasFinalizer reports whether an object has a finalizer of a domain.
func HasFinalizer(obj client.Object, domain string) bool {
	return controllerutil.ContainsFinalizer(obj, domain+finalizerSuffix) || controllerutil.ContainsFinalizer(obj, domain+originalSuffix)
}

// RemoveFinalizers removes the finalizers of a domain from an object in memory, and reports whether it had any.
func RemoveFinalizers(obj client.Object, domain string) bool {
	hadOriginal := controllerutil.RemoveFinalizer(obj, domain+originalSuffix)
	return controllerutil.RemoveFinalizer(obj, domain+finalizerSuffix) || hadOriginal
}

func addFinalizer(obj client.Object, domain string) bool {
	return controllerutil.AddFinalizer(obj, domain+finalizerSuffix)
}

// AddFinalizer adds our finalizer if it is missing. It is called before the first write
// that needs a clean-up.
func (w *Writer) AddFinalizer(ctx context.Context) error {
	wasMissing := !w.HasFinalizer()
	if err := w.finalizer(ctx, addFinalizer); err != nil {
		return err
	}
	w.addedFinalizer = w.addedFinalizer || wasMissing
	return nil
}

// AddedFinalizer reports whether this reconcile has added the finalizer.
func (w *Writer) AddedFinalizer() bool { return w.addedFinalizer }

// RemoveFinalizer removes our finalizer: the clean-up is done.
func (w *Writer) RemoveFinalizer(ctx context.Context) error {
	return w.finalizer(ctx, RemoveFinalizers)
}

func (w *Writer) finalizer(ctx context.Context, change func(client.Object, string) bool) error {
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
