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

// readNamespace reads the sandbox's namespace from the API server. It returns nil if the namespace does not exist, and
// an error if the namespace does not belong to this App or is being deleted.
func (r *Reconciler) readNamespace(ctx context.Context, box sandbox.Sandbox) (*corev1.Namespace, error) {
	name, live := box.Name(), &corev1.Namespace{}
	switch err := r.Live.Get(ctx, client.ObjectKey{Name: name}, live); {
	case apierrors.IsNotFound(err):
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("read Namespace %s: %w", name, err)
	case live.Annotations[v1alpha1.AnnotationApp] != sandbox.Reference(box.App):
		return nil, status.Conflict(v1alpha1.ConditionNamespaceReady, v1alpha1.ReasonNamespaceTaken,
			"Namespace %s already exists and does not belong to this App. Choose another name for the App, or ask "+
				"the platform team to delete the namespace or to assign it to this App with the annotation %s=%s",
			name, v1alpha1.AnnotationApp, sandbox.Reference(box.App))
	case live.DeletionTimestamp != nil:
		return nil, terminating(live)
	}
	return live, nil
}

// claimNamespace creates or updates the sandbox's namespace, and reports whether the namespace exists and belongs to
// the App. The result can be true together with an error, if an existing namespace could not be updated. It sets
// box.IsNew.
func (r *Reconciler) claimNamespace(ctx context.Context, w *status.Writer, box *sandbox.Sandbox) (ours bool, err error) {
	live, err := r.readNamespace(ctx, *box)
	if err != nil {
		return false, err
	}
	box.IsNew = live == nil
	// An administrator has assigned an existing namespace to this App with the `app-ref` annotation. Add the owner
	// annotation, which the apply package requires before it modifies an object.
	if live != nil && live.Annotations[apply.OwnerAnnotation] == "" {
		err = apply.Patch(ctx, r.Client, live, func(o *corev1.Namespace) { o.Annotations[apply.OwnerAnnotation] = ownerName(box.App) })
		if err != nil {
			return false, err
		}
	}
	err = r.apply(ctx, w, box.App, v1alpha1.ConditionNamespaceReady, box.Namespace())
	return err == nil || live != nil, err
}

// terminating returns the error for a namespace that is being deleted. Its message includes the namespace's conditions,
// which describe what the deletion is waiting for.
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
