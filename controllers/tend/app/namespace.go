package app

import (
	"context"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
)

// readNamespace returns the namespace of the sandbox, or nil. One that belongs to anybody else is an error.
func (r *Reconciler) readNamespace(ctx context.Context, box sandbox.Sandbox) (*corev1.Namespace, error) {
	name, live := box.Name(), &corev1.Namespace{}
	switch err := r.Live.Get(ctx, client.ObjectKey{Name: name}, live); {
	case apierrors.IsNotFound(err):
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("read Namespace %s: %w", name, err)
	case live.Annotations[v1alpha1.AnnotationApp] != sandbox.Reference(box.App):
		return nil, status.Conflict(v1alpha1.ConditionNamespaceReady, v1alpha1.ReasonNamespaceTaken,
			"Namespace %s exists and does not belong to this App: choose another name for the App, "+
				"or have the platform team delete it, or hand it over with the annotation %s=%s",
			name, v1alpha1.AnnotationApp, sandbox.Reference(box.App))
	case live.DeletionTimestamp != nil:
		return nil, terminating(live)
	}
	return live, nil
}

// claimNamespace applies the namespace, and reports whether it exists and belongs to the App. That may
// be so despite an error.
func (r *Reconciler) claimNamespace(ctx context.Context, w *status.Writer, box sandbox.Sandbox) (ours bool, err error) {
	live, err := r.readNamespace(ctx, box)
	if err != nil {
		return false, err
	}
	if live != nil && live.Annotations[apply.OwnerAnnotation] == "" { // it was handed over
		err = apply.Patch(ctx, r.Client, live, func(o *corev1.Namespace) { o.Annotations[apply.OwnerAnnotation] = ownerName(box.App) })
		if err != nil {
			return false, err
		}
	}
	err = r.apply(ctx, w, box.App, v1alpha1.ConditionNamespaceReady, box.Namespace())
	return err == nil || live != nil, err
}

// terminating is the error for a namespace that is being deleted, with what it waits for.
func terminating(live *corev1.Namespace) error {
	var waits []string
	for _, c := range live.Status.Conditions {
		if c.Status == corev1.ConditionTrue && c.Message != "" {
			waits = append(waits, c.Message)
		}
	}
	return status.RetryAfter(status.Waiting(v1alpha1.ConditionNamespaceReady, v1alpha1.ReasonProgressing,
		"Namespace %s is being deleted. %s", live.Name, status.Shorten(strings.Join(waits, " "))), status.PollInterval)
}
