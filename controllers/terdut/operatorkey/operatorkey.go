// Package operatorkey obtains, checks, rotates and revokes the operator's API key on each server.
//
// The key and everything that is known about it are in one Secret. It outlives its
// TerdutServer: it may hold the only administrator's key of a database that lives on. So it
// has no owner reference, no finalizer, and no label by which a GitOps tool would prune it.
package operatorkey

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/secrets"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// +kubebuilder:rbac:groups="",resources=secrets,verbs=get;list;watch;create;patch;delete

// lostAfter is how long another instance may take to write a bootstrap key.
const lostAfter = time.Minute

// Keeper keeps the operator's keys. The exported fields are required.
type Keeper struct {
	Client  client.Client
	Live    client.Reader
	Servers *terdut.Clients
	Now     func() time.Time

	// copies has the last version of each Secret with the operator's key, by its name: it
	// is created again if somebody deletes it.
	copies sync.Map
	// pending has a pendingKey by the name of its Secret.
	pending sync.Map
}

// Probe reports whether the server accepts the operator's key. It returns an error if the server
// does not answer as it should. If fresh is false, an answer of the last minute is enough.
func (k *Keeper) Probe(ctx context.Context, server *v1alpha1.TerdutServer, fresh bool) (accepted bool, err error) {
	at, err := k.Servers.Unthrottled(ctx, server)
	if at == nil {
		return false, err
	}
	if err = at.Probe(ctx, fresh); keyRejected(err) {
		return false, nil
	}
	return err == nil, err
}

// Ensure returns the condition Bootstrapped. Unless Probe has found the operator's key accepted,
// it gets one: the previous key, the first administrator's key of a new server, or a key of our
// own made with the administrator's key that the spec names. It rotates a key that is due.
func (k *Keeper) Ensure(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, accepted bool) (metav1.Condition, error) {
	ring, err := k.read(ctx, w, server)
	if err == nil && !accepted {
		err = k.obtain(ctx, w, server, ring)
	}
	if err == nil {
		err = k.rotate(ctx, w, server, ring)
	}
	if err != nil {
		return metav1.Condition{}, err
	}
	if ring.source == sourceProvided {
		return status.True(v1alpha1.ConditionBootstrapped, v1alpha1.ReasonSharedIdentity,
			"the operator uses the administrator's key that it was given, because the server offers no way to create its own"), nil
	}
	return status.True(v1alpha1.ConditionBootstrapped, v1alpha1.ReasonBootstrapped,
		fmt.Sprintf("the operator's key is in Secret %q", ring.name.Name)), nil
}

// try reports whether the server accepts a key, by a read.
func (k *Keeper) try(ctx context.Context, server *v1alpha1.TerdutServer, key string) (bool, error) {
	if key == "" {
		return false, nil
	}
	api, err := k.Servers.With(ctx, server, key)
	if err != nil {
		return false, err
	}
	if _, err = api.ListTeams(ctx); keyRejected(err) {
		return false, nil
	}
	return err == nil, terdut.Explain(err, "check a key")
}

// keyRejected reports whether a call has failed because of its key.
func keyRejected(err error) bool {
	return errors.Is(err, terdutapi.ErrUnauthorized) || errors.Is(err, terdutapi.ErrForbidden) || errors.Is(err, terdutapi.ErrUnusableKey)
}

// obtain gets a key for a server that has rejected ours. A rejected key stays in the Secret
// until another one is accepted.
func (k *Keeper) obtain(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, ring *keyring) error {
	if err := k.refresh(ctx, server, ring); err != nil { // another instance may have been faster
		return err
	}
	done, err := k.tryKnown(ctx, server, ring)
	switch {
	case done || err != nil:
	case ring.readOnly():
		return notWritable(ring)
	case server.Spec.External == nil:
		done, err = k.bootstrap(ctx, w, server, ring)
	}
	if done || err != nil {
		return err
	}
	return k.fromAdministrator(ctx, w, server, ring)
}

// tryKnown tries the keys in the Secret. A server that was restored from a backup may accept only the previous key, which then
// becomes the current one again.
func (k *Keeper) tryKnown(ctx context.Context, server *v1alpha1.TerdutServer, ring *keyring) (accepted bool, err error) {
	if !ring.isFor(server) {
		return false, nil
	}
	if accepted, err = k.try(ctx, server, ring.key); err != nil || accepted {
		return accepted, err
	}
	if accepted, err = k.try(ctx, server, ring.previous); err != nil || !accepted {
		return false, err
	}
	ring.key, ring.id, ring.source = ring.previous, 0, sourceBootstrap // rotate at once
	return true, k.write(ctx, server, ring)
}

// fromAdministrator creates a key with the administrator's key that the spec names.
func (k *Keeper) fromAdministrator(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, ring *keyring) error {
	field, ref := adminKeyRef(server)
	if ref == nil || ref.Name == "" {
		return refusedBootstrap(server, ring, k.Now())
	}
	given, err := k.readAdminKey(ctx, server, field, ref)
	if err != nil {
		return err
	}
	accepted, err := k.try(ctx, server, given)
	if err != nil {
		return err
	}
	if !accepted {
		return status.Stalled(v1alpha1.ConditionBootstrapped, v1alpha1.ReasonKeyRejected,
			"%s: the server rejects the key in Secret %q: replace it by the API key of an administrator", field, ref.Name)
	}
	made, err := k.mint(ctx, w, server, given, ring.owner)
	if err != nil {
		return err
	}
	if made == nil {
		made = &apiKey{key: given, source: sourceProvided}
	}
	return k.replace(ctx, w, server, ring, &pendingKey{apiKey: *made})
}

// bootstrap creates the first administrator of a new server, whose key is in this one answer
// only. done is false if the server has users already.
func (k *Keeper) bootstrap(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, ring *keyring) (done bool, err error) {
	first := ring.attempt == ""
	if first {
		ring.attempt, ring.issuer = k.Now().UTC().Format(time.RFC3339), terdut.Host(server)
		if err = k.write(ctx, server, ring); err != nil {
			return false, err
		}
	}
	api, err := k.Servers.ForBootstrap(ctx, server)
	if err != nil {
		return false, err
	}
	email := v1alpha1.ManagedBy + "@" + server.Namespace + ".invalid"
	administrator := terdutapi.BootstrapRequest{Username: v1alpha1.ManagedBy, Email: email}
	result, err := api.Bootstrap(context.WithoutCancel(ctx), administrator)
	var failure *terdutapi.Error
	switch {
	case errors.Is(err, terdutapi.ErrForbidden) && first: // so it was not our answer that was lost
		ring.attempt = attemptRefused
		return false, k.write(ctx, server, ring)
	case errors.Is(err, terdutapi.ErrForbidden):
		return false, nil
	case errors.As(err, &failure) && failure.BootstrapAnswer() != nil:
		return false, k.replace(ctx, w, server, ring, &pendingKey{
			apiKey: apiKey{source: sourceBootstrap}, answer: string(failure.BootstrapAnswer()), problem: err.Error(),
		})
	case err != nil:
		return false, terdut.Explain(err, "bootstrap the server")
	}
	return true, k.replace(ctx, w, server, ring, &pendingKey{
		apiKey:  apiKey{key: result.Key, owner: result.User.ID, source: sourceBootstrap},
		reason:  v1alpha1.EventBootstrapped,
		message: fmt.Sprintf("created the first administrator; the key is in Secret %q", ring.name.Name),
	})
}

// refusedBootstrap returns the error for a server that has users, and accepts no key of the operator.
func refusedBootstrap(server *v1alpha1.TerdutServer, ring *keyring, now time.Time) error {
	field, _ := adminKeyRef(server)
	attempt, err := time.Parse(time.RFC3339, ring.attempt)
	switch {
	case ring.problem != "":
		unreadable := status.Unknown(v1alpha1.ConditionBootstrapped, v1alpha1.ReasonUnexpectedAnswer,
			"%s. The whole answer is kept as %q in Secret %q: copy the administrator's key from it to %q in that Secret",
			ring.problem, answerKey, ring.name.Name, v1alpha1.KeyKey)
		unreadable.Stalled = true
		return unreadable
	case ring.key != "":
		return status.Stalled(v1alpha1.ConditionBootstrapped, v1alpha1.ReasonKeyRejected,
			"the server rejects the operator's key: set %s to an administrator's key, or restore Secret %q from a backup",
			field, ring.name.Name)
	case err != nil:
		return status.Stalled(v1alpha1.ConditionBootstrapped, v1alpha1.ReasonAlreadyBootstrapped,
			"the server has users already, and the operator has no key: "+
				"set %s to an administrator's key, or restore Secret %q from a backup", field, ring.name.Name)
	case now.Sub(attempt) < lostAfter:
		e := status.Waiting(v1alpha1.ConditionBootstrapped, v1alpha1.ReasonProgressing, "the server is being bootstrapped")
		e.After = lostAfter
		return e
	}
	return status.Stalled(v1alpha1.ConditionBootstrapped, v1alpha1.ReasonBootstrapKeyLost,
		"the answer to the operator's bootstrap call of %s was lost, and with it the first administrator's key: "+
			"empty the database if it is new, or set %s to an administrator's key",
		ring.attempt, field)
}

// adminKeyRef returns where the spec names an administrator's key.
func adminKeyRef(server *v1alpha1.TerdutServer) (field string, ref *v1alpha1.SecretKeyRef) {
	switch {
	case server.Spec.External != nil:
		return "spec.external.adminKeySecretRef", &server.Spec.External.AdminKeySecretRef
	case server.Spec.Bootstrap != nil:
		return "spec.bootstrap.adminKeySecretRef", server.Spec.Bootstrap.AdminKeySecretRef
	}
	return "spec.bootstrap.adminKeySecretRef", nil
}

// readAdminKey reads the administrator's key that the spec names.
func (k *Keeper) readAdminKey(
	ctx context.Context, server *v1alpha1.TerdutServer, field string, ref *v1alpha1.SecretKeyRef,
) (string, error) {
	name := ref.Key
	if name == "" {
		name = v1alpha1.KeyKey
	}
	secret, err := secrets.Read(ctx, types.NamespacedName{Namespace: server.Namespace, Name: ref.Name}, k.Live)
	if err != nil {
		return "", err
	}
	if secret == nil {
		return "", status.Waiting(v1alpha1.ConditionBootstrapped, v1alpha1.ReasonSecretNotFound,
			"%s: Secret %q does not exist: create it with the key %q", field, ref.Name, name)
	}
	value := strings.TrimSpace(string(secret.Data[name]))
	switch {
	case value == "":
		return "", status.Waiting(v1alpha1.ConditionBootstrapped, v1alpha1.ReasonSecretKeyMissing,
			"%s: Secret %q has no key %q: add it", field, ref.Name, name)
	case secrets.IsMalformed(value):
		return "", status.Stalled(v1alpha1.ConditionBootstrapped, v1alpha1.ReasonKeyRejected,
			"%s: the value of %q in Secret %q is not an API key: it has spaces, control characters or non-ASCII characters in it",
			field, name, ref.Name)
	}
	return value, nil
}
