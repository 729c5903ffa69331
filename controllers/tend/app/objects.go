package app

import (
	"context"
	"errors"
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// apply applies the given objects in order, and skips those that are nil. It stops at the first failure. Name conflicts
// and rejected objects are reported under the given condition type.
func (r *Reconciler) apply(
	ctx context.Context, w *status.Writer, app *v1alpha1.App, condition string, objects ...runtime.ApplyConfiguration,
) error {
	for _, object := range objects {
		if object == nil {
			continue
		}
		batch := r.Applier.For(app)
		batch.Finalizing = w.Deleting()
		seen, err := batch.Cached(ctx, object)
		if err != nil {
			return status.Rejected(err, condition, "an object of the sandbox")
		}
		change, err := batch.Apply(ctx, object, seen)
		if errors.Is(err, apply.ErrNotOwned) {
			return status.Conflict(condition, v1alpha1.ReasonNameConflict, "%s. Delete the conflicting object",
				status.Shorten(err.Error()))
		} else if err != nil {
			return status.Rejected(err, condition, "an object of the sandbox")
		}
		if change != nil {
			change.RecordEvent(w)
		}
	}
	return nil
}

// delete deletes an object that the sandbox no longer needs, and records an Event.
func (r *Reconciler) delete(ctx context.Context, w *status.Writer, kind string, o client.Object) error {
	if err := apply.Delete(ctx, r.Client, o); err != nil {
		return err
	}
	w.Event("Deleted", "deleted %s %s", kind, o.GetName())
	return nil
}

// list returns the objects of a kind. It returns an empty list if the kind is not installed.
func list(
	ctx context.Context, from client.Reader, kind schema.GroupVersionKind, options ...client.ListOption,
) ([]unstructured.Unstructured, error) {
	objects := &unstructured.UnstructuredList{}
	objects.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
	if err := from.List(ctx, objects, options...); err != nil && !apply.NotServed(err) {
		return nil, fmt.Errorf("list %s: %w", kind.Kind, err)
	}
	return objects.Items, nil
}

// owns reports whether an object's owner annotation refers to the given App.
func owns(app *v1alpha1.App, o client.Object) bool {
	return o.GetAnnotations()[apply.OwnerAnnotation] == ownerName(app)
}

// ownerName returns the value of the owner annotation on the objects that are applied for an App.
func ownerName(app *v1alpha1.App) string { return "App/" + app.Name }
