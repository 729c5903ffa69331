package alertsource

import (
	"context"
	"fmt"
	"net/url"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/remote"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/secrets"
)

// Adopt takes over an existing integration on the server, and copies its webhook URL and key to the alert source's
// Secret. The server never returns a key again, so the user must supply it through spec.existingKeySecretRef. Adopt
// returns an error if that field is not set or the server rejects the key.
func (m *member) Adopt(ctx context.Context, o remote.Object) error {
	ref := m.source.Spec.ExistingKeySecretRef
	if ref == nil {
		return status.Stalled(v1alpha1.ConditionSynced, v1alpha1.ReasonKeyUnknown,
			"the team already has an integration named %q, whose key cannot be retrieved. Set "+
				"spec.existingKeySecretRef to a Secret with its url and key, choose another name, or delete the "+
				"integration on the server", o.Name)
	}
	// The operator does not watch the user's Secret, so poll for changes to it.
	m.w.RequeueAfter(time.Minute)
	address, key, err := m.readExistingKey(ctx, ref.Name)
	if err != nil {
		return err
	}
	if err = m.tryExistingKey(ctx, ref.Name, address, key); err != nil {
		return err
	}
	secret, err := m.prepareSecret(ctx)
	if err != nil {
		return err
	}
	return m.publish(ctx, secret, o, address, key)
}

// readExistingKey returns the webhook URL and key from the Secret that spec.existingKeySecretRef names. It returns an
// error if either is missing or malformed, or if the URL does not contain the key.
func (m *member) readExistingKey(ctx context.Context, name string) (address, key string, err error) {
	kept := &corev1.Secret{}
	err = m.w.Live.Get(ctx, types.NamespacedName{Namespace: m.source.Namespace, Name: name}, kept)
	if client.IgnoreNotFound(err) != nil {
		return "", "", fmt.Errorf("read Secret %s/%s: %w", m.source.Namespace, name, err)
	}
	address, key = strings.TrimSpace(string(kept.Data[v1alpha1.URLKey])), strings.TrimSpace(string(kept.Data[v1alpha1.KeyKey]))
	u, parseErr := url.Parse(address)
	switch {
	case err != nil:
		return "", "", status.Waiting(v1alpha1.ConditionReferencesResolved, v1alpha1.ReasonSecretNotFound,
			"spec.existingKeySecretRef: Secret %q does not exist. Create it with the url and key of the integration", name)
	case address == "" || key == "":
		return "", "", status.Waiting(v1alpha1.ConditionReferencesResolved, v1alpha1.ReasonSecretKeyMissing,
			"spec.existingKeySecretRef: Secret %q must contain the keys %q and %q", name, v1alpha1.URLKey, v1alpha1.KeyKey)
	case parseErr != nil || u.User != nil || secrets.IsMalformed(key):
		return "", "", status.Stalled(v1alpha1.ConditionReferencesResolved, v1alpha1.ReasonKeyRejected,
			"spec.existingKeySecretRef: the URL or the key in Secret %q is malformed. Copy both exactly as the "+
				"server displayed them", name)
	case !terdut.HasKey(address, key):
		return "", "", status.Stalled(v1alpha1.ConditionReferencesResolved, v1alpha1.ReasonKeyRejected,
			"spec.existingKeySecretRef: the URL in Secret %q does not match the key in that Secret. Copy both "+
				"exactly as the server displayed them", name)
	}
	return address, key, nil
}

// tryExistingKey tests a user-supplied webhook key by sending a notification without alerts. It returns an error if the
// server rejects the key or is down. An inconclusive test only causes a warning Event, because it is not known for
// certain how a real terdut-server responds to an empty notification.
func (m *member) tryExistingKey(ctx context.Context, name, address, key string) error {
	switch m.at.TryWebhook(ctx, address, key) {
	case terdut.WebhookAccepted:
		return nil
	case terdut.WebhookRejected:
		return status.Stalled(v1alpha1.ConditionReferencesResolved, v1alpha1.ReasonKeyRejected,
			"spec.existingKeySecretRef: the server rejects the key in Secret %q. Copy the URL and key again, or "+
				"delete the integration on the server so that the operator creates a new one", name)
	case terdut.WebhookUnknown:
		// The test was inconclusive, so check below whether the server is up.
	}
	if err := m.at.Probe(ctx, true); err != nil {
		return err
	}
	m.w.Warning(v1alpha1.EventAdopted,
		"the key in Secret %q could not be checked. Send a test alert to the new webhook URL before you rely on it", name)
	return nil
}
