package app

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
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

// access gives the owner their rights in the sandbox. While that must wait, it revokes those of former owners.
func (p *pass) access(ctx context.Context) error {
	owner := sandbox.Owner(p.app)
	if owner == "" {
		p.addBlocking(status.Stalled(v1alpha1.ConditionAccessReady, v1alpha1.ReasonOwnerUnknown, "nobody may use the sandbox: set spec.owner.user"))
	}
	if p.blocked {
		return p.revoke(ctx)
	}
	if err := p.apply(ctx, v1alpha1.ConditionAccessReady, p.box().Binding(p.box().Subjects())); err != nil {
		return err
	}
	// Kubernetes admits a binding to a role that does not exist.
	if err := p.Live.Get(ctx, client.ObjectKey{Name: sandbox.OwnerRole}, &rbacv1.ClusterRole{}); apierrors.IsNotFound(err) {
		return missing(v1alpha1.ConditionAccessReady, "the chart's ClusterRole "+sandbox.OwnerRole)
	} else if err != nil {
		return fmt.Errorf("read ClusterRole %s: %w", sandbox.OwnerRole, err)
	}
	p.Holds(status.True(v1alpha1.ConditionAccessReady, v1alpha1.ReasonReady, owner+" may use the sandbox"))
	return nil
}

// revoke removes the subjects of the RoleBinding that no longer own the App, and adds none.
func (p *pass) revoke(ctx context.Context) error {
	live := &rbacv1.RoleBinding{}
	if err := p.Live.Get(ctx, client.ObjectKey{Namespace: p.box().Name(), Name: sandbox.BindingName}, live); err != nil {
		return client.IgnoreNotFound(err)
	}
	kept := slices.DeleteFunc(p.box().Subjects(), func(s rbacv1.Subject) bool { return !slices.Contains(live.Subjects, s) })
	if len(kept) < len(p.box().Subjects()) {
		p.report(v1alpha1.ConditionAccessReady, false, v1alpha1.ReasonProgressing, "the new owner gets rights when the rest of the sandbox is ready")
	}
	return p.apply(ctx, v1alpha1.ConditionAccessReady, p.box().Binding(kept))
}

// pullSecret copies the pull secret of the class, and lets the pods of the sandbox use it.
func (p *pass) pullSecret(ctx context.Context) error {
	if p.class.Spec.PullSecretRef == nil {
		return nil
	}
	from, namespace := client.ObjectKey(*p.class.Spec.PullSecretRef), p.box().Name()
	source := &corev1.Secret{}
	if err := p.Live.Get(ctx, from, source); apierrors.IsNotFound(err) {
		return status.Waiting(v1alpha1.ConditionAccessReady, v1alpha1.ReasonSecretNotFound, "AppClass %s names Secret %s for pulling images, which does not exist: ask the platform team", p.class.Name, from)
	} else if err != nil {
		return fmt.Errorf("read Secret %s: %w", from, err)
	}
	want := corev1ac.Secret(from.Name, namespace).WithLabels(p.box().Labels()).WithType(source.Type).WithData(source.Data)
	replica := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: from.Name}}
	err := p.Live.Get(ctx, client.ObjectKeyFromObject(replica), replica)
	switch {
	case apierrors.IsNotFound(err):
		_, err = apply.Secret(ctx, p.Client, nil, want)
	case err == nil && replica.Labels[v1alpha1.LabelGeneratedBy] != v1alpha1.GeneratedBy:
		return status.Stalled(v1alpha1.ConditionAccessReady, v1alpha1.ReasonNameConflict,
			"Secret %s in the sandbox has the name of the pull secret of AppClass %s: rename it", from.Name, p.class.Name)
	case err == nil:
		_, err = apply.Secret(ctx, p.Client, replica, want.WithType(replica.Type)) // a type cannot change
	}
	if err != nil {
		return status.Refused(fmt.Errorf("copy Secret %s to %s: %w", from, namespace, err), v1alpha1.ConditionAccessReady, "the pull secret")
	}
	return p.usePullSecret(ctx, from.Name, true)
}

// usePullSecret adds a pull secret to the default ServiceAccount, or removes it.
func (p *pass) usePullSecret(ctx context.Context, name string, use bool) error {
	account, ref := &corev1.ServiceAccount{}, corev1.LocalObjectReference{Name: name}
	err := p.Live.Get(ctx, client.ObjectKey{Namespace: p.box().Name(), Name: "default"}, account)
	if apierrors.IsNotFound(err) {
		return status.Waiting(v1alpha1.ConditionAccessReady, v1alpha1.ReasonProgressing, "Kubernetes has not created the default ServiceAccount yet").Because(err)
	}
	if err != nil || slices.Contains(account.ImagePullSecrets, ref) == use {
		return err
	}
	before := account.DeepCopy()
	account.ImagePullSecrets = slices.DeleteFunc(account.ImagePullSecrets, func(r corev1.LocalObjectReference) bool { return r == ref })
	if use {
		account.ImagePullSecrets = append(account.ImagePullSecrets, ref)
	}
	if err = p.Client.Patch(ctx, account, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{})); err != nil {
		return fmt.Errorf("change the pull secrets of the default ServiceAccount: %w", err)
	}
	return nil
}

// prunePullSecrets deletes the copies of pull secrets that the class no longer names.
func (p *pass) prunePullSecrets(ctx context.Context) error {
	copies := &corev1.SecretList{}
	err := p.Client.List(ctx, copies, client.InNamespace(p.box().Name()), client.MatchingLabels(p.box().Labels()))
	for _, secret := range copies.Items {
		if err != nil || secret.DeletionTimestamp != nil || secret.Name == ptr.Deref(p.class.Spec.PullSecretRef, v1alpha1.NamespacedRef{}).Name {
			continue
		}
		if err = p.usePullSecret(ctx, secret.Name, false); err == nil {
			err = p.remove(ctx, "Secret", &secret)
		}
	}
	return err
}

// pruneData deletes the ConfigMap of a data gateway that the class no longer has.
func (p *pass) pruneData(ctx context.Context) error {
	data := &corev1.ConfigMap{}
	err := p.Client.Get(ctx, client.ObjectKey{Namespace: p.box().Name(), Name: v1alpha1.DataConfigMap}, data)
	if err != nil || p.class.Spec.Data != nil || !p.owns(data) || data.DeletionTimestamp != nil {
		return client.IgnoreNotFound(err)
	}
	return p.remove(ctx, "ConfigMap", data)
}

// owns reports whether an object was applied for this App.
func (p *pass) owns(o client.Object) bool {
	return o.GetAnnotations()[apply.OwnerAnnotation] == "App/"+p.app.Name
}
