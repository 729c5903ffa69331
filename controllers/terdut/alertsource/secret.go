package alertsource

import (
	"cmp"
	"context"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/remote"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/secrets"
)

// secretName returns the name of the Secret that currently contains the webhook key. After a change to
// spec.webhookSecretName, this remains the old name until moveSecret has moved the key.
func (m *member) secretName() string {
	if ref := m.source.Status.WebhookURLSecretRef; ref != nil {
		return ref.Name
	}
	return m.source.WebhookSecret()
}

// secret reads the webhook Secret with the given name, and returns nil if it does not exist. It reads from the API
// server if live is true, or if the Secret is not in the cache.
//
// If the Secret does not belong to this alert source, it returns an error. While the alert source is being deleted,
// such a Secret is treated as missing instead.
func (m *member) secret(ctx context.Context, name string, live bool) (*corev1.Secret, error) {
	readers := []client.Reader{m.w.Client, m.w.Live}
	if live {
		readers = readers[1:]
	}
	secret, err := secrets.Read(ctx, types.NamespacedName{Namespace: m.source.Namespace, Name: name}, readers...)
	switch {
	case secret == nil || m.isOurs(secret):
		return secret, err
	case m.w.Deleting():
		return nil, nil
	}
	return nil, status.Conflict(v1alpha1.ConditionSynced, v1alpha1.ReasonNameConflict,
		"Secret %q already exists and does not belong to this TerdutAlertSource. Delete the Secret, or set "+
			"spec.webhookSecretName to another name", name)
}

// isOurs reports whether a Secret belongs to this alert source, which may therefore write to it. Normally the Secret's
// controller reference decides.
//
// A Secret has no controller reference if it was restored from a backup, or if deletionPolicy is Orphan. It is then
// identified by its owner annotation. Without that annotation, the Secret must have the operator's managed-by label,
// and either the default name or the annotations of operator version 0.1. The label alone is not enough, because
// spec.webhookSecretName could name any other Secret that the operator manages.
func (m *member) isOurs(secret *corev1.Secret) bool {
	if owner := metav1.GetControllerOf(secret); owner != nil {
		return owner.Kind+"/"+owner.Name == m.ownerName()
	}
	if owner := secret.Annotations[apply.OwnerAnnotation]; owner != "" {
		return owner == m.ownerName()
	}
	return secret.Labels[v1alpha1.LabelManagedBy] == v1alpha1.ManagedBy &&
		(secret.Name == v1alpha1.WebhookSecretName(m.source.Name) || secrets.IsLegacyWebhook(secret))
}

func (m *member) ownerName() string { return "TerdutAlertSource/" + m.source.Name }

// emptySecret returns the apply configuration for the webhook Secret, without any data. If deletionPolicy is Orphan,
// the Secret has no owner reference. With an owner reference, a foreground deletion of the alert source would delete
// the key that the orphaned integration still needs.
func (m *member) emptySecret(name string) *corev1ac.SecretApplyConfiguration {
	secret := secrets.New(types.NamespacedName{Namespace: m.source.Namespace, Name: name}).
		WithAnnotations(map[string]string{apply.OwnerAnnotation: m.ownerName()})
	if m.source.Spec.DeletionPolicy == v1alpha1.DeletionOrphan {
		return secret
	}
	return secret.WithOwnerReferences(apply.ControllerRef(m.source, v1alpha1.SchemeGroupVersion.WithKind("TerdutAlertSource")))
}

// withKeyOf returns the apply configuration for a webhook Secret with the given name, using the webhook URL and key
// from an existing Secret.
func (m *member) withKeyOf(name string, from *corev1.Secret) *corev1ac.SecretApplyConfiguration {
	return earlierKeyOf(from).addTo(m.withKey(name, secrets.KeyOwnerOf(from), addressOf(from), secrets.Key(from)))
}

func addressOf(secret *corev1.Secret) string {
	return cmp.Or(string(secret.Data[v1alpha1.URLKey]), string(secret.Data[v1alpha1.InternalURLKey]))
}

// withKey returns the apply configuration for a webhook Secret that contains an integration's URLs and key. As a side
// effect, it sets m.isUntestable if the operator cannot test a webhook with this URL.
func (m *member) withKey(name string, owner secrets.KeyOwner, address, key string) *corev1ac.SecretApplyConfiguration {
	m.isUntestable = !terdut.CanTryWebhook(address, key)
	return m.emptySecret(name).WithAnnotations(owner.Annotations()).WithData(addresses(m.at.Object, address, key))
}

// prepareSecret returns the alert source's webhook Secret, and creates an empty one if it does not exist. It returns an
// error if the Secret is being deleted.
func (m *member) prepareSecret(ctx context.Context) (*corev1.Secret, error) {
	secret, err := m.secret(ctx, m.secretName(), true)
	switch {
	case err != nil:
		return nil, err
	case secret == nil:
		return m.outbox.Write(ctx, nil, m.emptySecret(m.secretName()))
	case secret.DeletionTimestamp != nil:
		return nil, status.Waiting(v1alpha1.ConditionSynced, v1alpha1.ReasonProgressing,
			"Secret %q is being deleted. The operator will recreate it when the deletion has finished", secret.Name)
	}
	return secret, nil
}

// publish writes an integration's webhook URL and key to the Secret. If the key replaces an earlier one, it emits a
// warning Event, because the systems that send alerts must read the Secret again.
func (m *member) publish(ctx context.Context, secret *corev1.Secret, o remote.Object, address, key string) error {
	if old := string(secret.Data[v1alpha1.KeyKey]); old != key && (old != "" || m.source.Status.WebhookURLSecretRef != nil) {
		m.w.Warning(v1alpha1.EventRotated,
			"the webhook has a new URL and key (integration %d). Every system that sends alerts to it must reload "+
				"Secret %q", o.ID, secret.Name)
	}
	owner := secrets.KeyOwner{ID: o.ID, CreatedAt: o.CreatedAt}
	return m.outbox.WriteKey(ctx, m.source, secret, m.keyToKeep(secret).addTo(m.withKey(secret.Name, owner, address, key)))
}

// moveSecret handles a change to spec.webhookSecretName. It copies the webhook URL and key to the new Secret, deletes
// the old Secret, and saves the new name in the status.
func (m *member) moveSecret(ctx context.Context) error {
	if m.secretName() == m.source.WebhookSecret() {
		return nil
	}
	if err := m.w.RefreshSameSpec(ctx); err != nil || m.secretName() == m.source.WebhookSecret() {
		return err
	}
	name := m.source.WebhookSecret()
	target, err := m.secret(ctx, name, true)
	if err != nil {
		return err
	}
	old, err := secrets.Read(ctx, types.NamespacedName{Namespace: m.source.Namespace, Name: m.secretName()}, m.w.Live)
	if secrets.KeyOwnerOf(old).ID != 0 && m.isOurs(old) {
		if _, err = m.outbox.Write(ctx, target, m.withKeyOf(name, old)); err == nil {
			m.w.Event(v1alpha1.EventUpdated, "moved the webhook's URL and key from Secret %q to %q", old.Name, name)
			err = apply.Delete(ctx, m.w.Client, old)
		}
	}
	if err != nil {
		return err
	}
	m.source.Status.WebhookURLSecretRef = &v1alpha1.LocalRef{Name: name}
	return m.w.Save(ctx)
}

// addresses returns the data for a webhook Secret: the public URL, the internal URL and the key.
//
// The parameter named "given" is the webhook address that the server returned, which is only a path if the server does
// not know its own public URL. Both URLs are normally built from that address's path and the TerdutServer's URLs. If an
// external server returned a complete URL, that is used as the public URL, because it may be more accurate than the URL
// in the spec.
func addresses(server *v1alpha1.TerdutServer, given, key string) map[string][]byte {
	path := terdut.WebhookPath(given)
	if rest, isBelow := strings.CutPrefix(given, terdut.BaseURL(server)+"/"); isBelow {
		path = terdut.WebhookPath("/" + rest)
	}
	public := terdut.PublicURL(server) + path
	if server.Spec.External != nil && strings.Contains(given, "://") {
		public = given
	}
	return map[string][]byte{
		v1alpha1.URLKey: []byte(public), v1alpha1.InternalURLKey: []byte(terdut.BaseURL(server) + path), v1alpha1.KeyKey: []byte(key),
	}
}

// updateSecret updates the URLs and the ownership metadata of the webhook Secret to match the current specs. It does
// not change the key.
func (m *member) updateSecret(ctx context.Context) error {
	secret, err := m.secret(ctx, m.secretName(), false)
	// The key has been stored by now, so a Secret without a key must come from a stale cache. Skip the update in that
	// case.
	if secrets.KeyOwnerOf(secret).ID != 0 {
		_, err = m.outbox.Write(ctx, secret, m.withKeyOf(secret.Name, secret))
	}
	return err
}
