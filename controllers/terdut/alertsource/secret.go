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
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/remote"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/secrets"
)

// secretName is the Secret that has the key: the one in the spec, once moveSecret is done.
func (m *member) secretName() string {
	if ref := m.source.Status.WebhookURLSecretRef; ref != nil {
		return ref.Name
	}
	return m.source.WebhookSecret()
}

// secret returns a webhook Secret, or nil. It returns an error if the source does not own it, except
// during the clean-up. It reads from the API server if live is true, or if the cache has no such Secret.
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
		"Secret %q exists and does not belong to this resource: delete it, or name another one in spec.webhookSecretName", name)
}

// isOurs reports whether the source may write a Secret. One without a controller was restored
// from a backup or left by deletionPolicy Orphan. The label alone does not make it ours, because
// the spec can name any Secret of the operator.
func (m *member) isOurs(secret *corev1.Secret) bool {
	if owner := metav1.GetControllerOf(secret); owner != nil {
		return owner.Kind+"/"+owner.Name == m.ownerName()
	}
	if owner := secret.Annotations[apply.OwnerAnnotation]; owner != "" {
		return owner == m.ownerName()
	}
	return secret.Labels[v1alpha1.LabelManagedBy] == v1alpha1.ManagedBy &&
		(secret.Name == v1alpha1.WebhookSecretName(m.source.Name) || secrets.IsWebhookOfFormat01(secret))
}

func (m *member) ownerName() string { return "TerdutAlertSource/" + m.source.Name }

// emptySecret returns the Secret without a key. With deletionPolicy Orphan it has no owner
// reference, or a deletion in the foreground would take the key along.
func (m *member) emptySecret(name string) *corev1ac.SecretApplyConfiguration {
	secret := secrets.New(types.NamespacedName{Namespace: m.source.Namespace, Name: name}).
		WithAnnotations(map[string]string{apply.OwnerAnnotation: m.ownerName()})
	if m.source.Spec.DeletionPolicy == v1alpha1.DeletionOrphan {
		return secret
	}
	return secret.WithOwnerReferences(apply.ControllerRef(m.source, v1alpha1.SchemeGroupVersion.WithKind("TerdutAlertSource")))
}

// withKeyOf returns the Secret of a name with the key that another Secret has.
func (m *member) withKeyOf(name string, from *corev1.Secret) *corev1ac.SecretApplyConfiguration {
	address := cmp.Or(string(from.Data[v1alpha1.URLKey]), string(from.Data[v1alpha1.InternalURLKey]))
	return m.withKey(name, secrets.KeyOwnerOf(from), address, secrets.Key(from))
}

// withKey returns the Secret of a name with the address and the key of an integration, and notes the form of the address.
func (m *member) withKey(name string, owner secrets.KeyOwner, address, key string) *corev1ac.SecretApplyConfiguration {
	m.unguarded = !terdut.CanTryWebhook(address, key)
	return m.emptySecret(name).WithAnnotations(owner.Annotations()).WithData(addresses(m.at.Object, address, key))
}

// prepareSecret returns the Secret, and creates it without a key if it is missing.
func (m *member) prepareSecret(ctx context.Context) (*corev1.Secret, error) {
	secret, err := m.secret(ctx, m.secretName(), true)
	switch {
	case err != nil:
		return nil, err
	case secret == nil:
		return m.outbox.Write(ctx, nil, m.emptySecret(m.secretName()))
	case secret.DeletionTimestamp != nil:
		return nil, status.Waiting(v1alpha1.ConditionSynced, v1alpha1.ReasonProgressing,
			"Secret %q is being deleted: it is created again when it is gone", secret.Name)
	}
	return secret, nil
}

// publish writes URL and key of an integration into the Secret, and warns if senders have another key.
func (m *member) publish(ctx context.Context, secret *corev1.Secret, o remote.Object, address, key string) error {
	if old := string(secret.Data[v1alpha1.KeyKey]); old != key && (old != "" || m.source.Status.WebhookURLSecretRef != nil) {
		m.w.Warning(v1alpha1.EventRotated,
			"the webhook has a new URL and key (integration %d): whatever sends alerts must read Secret %q again", o.ID, secret.Name)
	}
	owner := secrets.KeyOwner{ID: o.ID, CreatedAt: o.CreatedAt}
	return m.outbox.WriteKey(ctx, m.source, secret, m.withKey(secret.Name, owner, address, key))
}

// moveSecret moves the key to the Secret that spec.webhookSecretName names now.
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

// addresses returns the content of the Secret. The server gives a path where it does not
// know its address; an external one may know a better address than we do.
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

// keepSecret makes addresses and owner as they should be now, and leaves the key alone.
func (m *member) keepSecret(ctx context.Context) error {
	secret, err := m.secret(ctx, m.secretName(), false)
	if secrets.KeyOwnerOf(secret).ID != 0 { // else the cache lags behind
		_, err = m.outbox.Write(ctx, secret, m.withKeyOf(secret.Name, secret))
	}
	return err
}
