package app

import (
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
)

// applyPullSecret copies the AppClass's image pull Secret into the sandbox, and adds it to the default ServiceAccount
// so that pods use it.
func (r *Reconciler) applyPullSecret(ctx context.Context, w *status.Writer, box sandbox.Sandbox) error {
	if box.Class.Spec.PullSecretRef == nil {
		return nil
	}
	from, namespace := client.ObjectKey(*box.Class.Spec.PullSecretRef), box.Name()
	source := &corev1.Secret{}
	if err := r.Live.Get(ctx, from, source); apierrors.IsNotFound(err) {
		return status.Waiting(v1alpha1.ConditionAccessReady, v1alpha1.ReasonSecretNotFound,
			"AppClass %s refers to the image pull Secret %s, which does not exist. Ask the platform team to create it",
			box.Class.Name, from)
	} else if err != nil {
		return fmt.Errorf("read Secret %s: %w", from, err)
	}
	want := corev1ac.Secret(from.Name, namespace).WithLabels(box.Labels()).WithType(source.Type).WithData(source.Data)
	replica := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: from.Name}}
	err := r.Live.Get(ctx, client.ObjectKeyFromObject(replica), replica)
	switch {
	case apierrors.IsNotFound(err):
		_, err = apply.Secret(ctx, r.Client, nil, want)
	case err == nil && replica.Labels[v1alpha1.LabelGeneratedBy] != v1alpha1.GeneratedBy:
		return status.Conflict(v1alpha1.ConditionAccessReady, v1alpha1.ReasonNameConflict,
			"Secret %s in the sandbox has the same name as the image pull Secret of AppClass %s. Rename the Secret "+
				"in the sandbox", from.Name, box.Class.Name)
	// The type of a Secret is immutable, so the copy has to be replaced.
	case err == nil && replica.Type != source.Type:
		if err = r.delete(ctx, w, "Secret", replica); err == nil {
			_, err = apply.Secret(ctx, r.Client, nil, want)
		}
	case err == nil:
		_, err = apply.Secret(ctx, r.Client, replica, want)
	}
	if err != nil {
		return status.Rejected(fmt.Errorf("copy Secret %s to %s: %w", from, namespace, err),
			v1alpha1.ConditionAccessReady, "the image pull Secret")
	}
	return r.usePullSecret(ctx, box, from.Name, true)
}

// usePullSecret adds an image pull Secret to the sandbox's default ServiceAccount if use is true, and removes it
// otherwise.
func (r *Reconciler) usePullSecret(ctx context.Context, box sandbox.Sandbox, name string, use bool) error {
	account, ref := &corev1.ServiceAccount{}, corev1.LocalObjectReference{Name: name}
	err := r.Live.Get(ctx, client.ObjectKey{Namespace: box.Name(), Name: "default"}, account)
	if apierrors.IsNotFound(err) {
		missing := status.Waiting(v1alpha1.ConditionAccessReady, v1alpha1.ReasonProgressing,
			"Kubernetes has not created the default ServiceAccount yet")
		return status.RetryAfter(missing.Because(err), time.Second)
	}
	if err != nil || slices.Contains(account.ImagePullSecrets, ref) == use {
		return err
	}
	return apply.Patch(ctx, r.Client, account, func(o *corev1.ServiceAccount) {
		o.ImagePullSecrets = slices.DeleteFunc(o.ImagePullSecrets, func(r corev1.LocalObjectReference) bool { return r == ref })
		if use {
			o.ImagePullSecrets = append(o.ImagePullSecrets, ref)
		}
	})
}

// prunePullSecrets deletes the sandbox's copies of image pull Secrets that the AppClass no longer refers to, after
// removing them from the default ServiceAccount.
func (r *Reconciler) prunePullSecrets(ctx context.Context, w *status.Writer, box sandbox.Sandbox) error {
	copies := &corev1.SecretList{}
	err := r.Client.List(ctx, copies, client.InNamespace(box.Name()), client.MatchingLabels(box.Labels()))
	current := ptr.Deref(box.Class.Spec.PullSecretRef, v1alpha1.NamespacedRef{}).Name
	for _, secret := range copies.Items {
		if err != nil || secret.DeletionTimestamp != nil || secret.Name == current {
			continue
		}
		if err = r.usePullSecret(ctx, box, secret.Name, false); err == nil {
			err = r.delete(ctx, w, "Secret", &secret)
		}
	}
	return err
}
