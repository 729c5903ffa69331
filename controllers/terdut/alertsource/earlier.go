package alertsource

import (
	"context"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/secrets"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// When the server is connected to an empty database, the alert source gets a new integration. The webhook Secret keeps
// the replaced key, because senders outside the cluster still use it, and publishes that key again if the server returns
// to the earlier database.

// These are the entries and annotations of the webhook Secret that describe the earlier key.
const (
	earlierKeyEntry            = "earlier-key"
	earlierURLEntry            = "earlier-url"
	earlierIDAnnotation        = v1alpha1.Domain + "/earlier-object-id"
	earlierCreatedAtAnnotation = v1alpha1.Domain + "/earlier-object-created-at"
	earlierRotatedAnnotation   = v1alpha1.Domain + "/earlier-rotated"
)

// earlierKey is the webhook key of an integration in the server's earlier database.
type earlierKey struct {
	owner        secrets.KeyOwner
	address, key string
	// rotated is the value of the `rotate` annotation for which the key was issued. Any other value means that the user
	// has rotated the key since.
	rotated string
}

// earlierKeyOf returns the earlier key in a webhook Secret. It returns nil if the Secret is nil or has no such key.
func earlierKeyOf(secret *corev1.Secret) *earlierKey {
	if secret == nil || len(secret.Data[earlierKeyEntry]) == 0 {
		return nil
	}
	// An invalid annotation yields the zero time, which means that the creation time is unknown.
	createdAt, _ := time.Parse(time.RFC3339, secret.Annotations[earlierCreatedAtAnnotation])
	return &earlierKey{
		owner:   secrets.KeyOwner{ID: secrets.ParseID(secret.Annotations[earlierIDAnnotation]), CreatedAt: createdAt},
		address: string(secret.Data[earlierURLEntry]),
		key:     string(secret.Data[earlierKeyEntry]),
		rotated: secret.Annotations[earlierRotatedAnnotation],
	}
}

// addTo adds the earlier key, which may be nil, to the apply configuration of a webhook Secret.
func (e *earlierKey) addTo(secret *corev1ac.SecretApplyConfiguration) *corev1ac.SecretApplyConfiguration {
	if e == nil {
		return secret
	}
	annotations := map[string]string{
		earlierIDAnnotation:        secrets.FormatID(e.owner.ID),
		earlierCreatedAtAnnotation: e.owner.CreatedAt.UTC().Format(time.RFC3339),
	}
	if e.rotated != "" {
		annotations[earlierRotatedAnnotation] = e.rotated
	}
	data := map[string][]byte{earlierKeyEntry: []byte(e.key), earlierURLEntry: []byte(e.address)}
	return secret.WithAnnotations(annotations).WithData(data)
}

// currentKeyOf returns the key that a webhook Secret publishes, in the form in which it is kept as the earlier key.
func (m *member) currentKeyOf(secret *corev1.Secret) *earlierKey {
	return &earlierKey{
		owner: secrets.KeyOwnerOf(secret), address: addressOf(secret), key: secrets.Key(secret), rotated: m.source.Status.Rotated,
	}
}

// keyToKeep returns the key that a webhook Secret must keep when it receives a new key. That is the key of the
// integration in status.earlier, unless the user has rotated it. The result is nil if there is no such key.
func (m *member) keyToKeep(secret *corev1.Secret) *earlierKey {
	earlier := record.Earlier(m.source)
	for _, key := range []*earlierKey{earlierKeyOf(secret), m.currentKeyOf(secret)} {
		if earlier != nil && m.isUsable(key) && key.owner.Is(earlier.ID, record.Time(earlier.CreatedAt)) {
			return key
		}
	}
	return nil
}

func (m *member) isUsable(key *earlierKey) bool {
	return key != nil && key.rotated == m.Desired().Rotate
}

// restoreKey publishes the earlier key again if its integration is among those that the server has just listed. It
// returns the resulting Secret.
func (m *member) restoreKey(ctx context.Context, secret *corev1.Secret, listed []terdutapi.Integration) (*corev1.Secret, error) {
	earlier := earlierKeyOf(secret)
	if !m.isUsable(earlier) {
		return secret, nil
	}
	i := slices.IndexFunc(listed, func(i terdutapi.Integration) bool { return earlier.owner.Is(i.ID, record.Created(i.CreatedAt)) })
	if i < 0 {
		return secret, nil
	}
	database, err := terdut.EarlierDatabase(ctx, m.w.Live, m.at.Object)
	if err != nil {
		return nil, err
	}
	remembered := m.source.Status.Earlier
	hasChanged := remembered == nil || remembered.Database != database
	// Without distinct creation times, the ID may belong to an integration in another database, so test the key instead.
	createdAt := record.Created(listed[i].CreatedAt)
	isProven := !earlier.owner.CreatedAt.IsZero() && !createdAt.IsZero() && !secrets.KeyOwnerOf(secret).Is(listed[i].ID, createdAt)
	if !isProven && (!hasChanged || m.at.TryWebhook(ctx, earlier.address, earlier.key) == terdut.WebhookRejected) {
		return secret, nil
	}
	restored := m.withKey(secret.Name, earlier.owner, earlier.address, earlier.key)
	// The database that the server has just left has become the earlier one, so keep its key in turn.
	if hasChanged && database != "" {
		restored = m.currentKeyOf(secret).addTo(restored)
	}
	if secret, err = m.outbox.Write(ctx, secret, restored); err != nil {
		return nil, err
	}
	m.w.Warning(v1alpha1.EventRotated,
		"integration %d, which this alert source used before, has reappeared on the server, for example after a "+
			"database restore. The operator has switched the webhook back to that integration's URL and key. Every "+
			"system that uses the newer key must reload Secret %q",
		earlier.owner.ID, secret.Name)
	return secret, nil
}
