// Package operatorkey obtains, checks, rotates and revokes the API key with which the operator authenticates to each
// terdut-server. Start reading at [Keeper.Ensure].
//
// The operator gets its first key either by bootstrapping a new server, which creates the first administrator, or from
// an administrator's key that the spec refers to. It then uses that key to create ("mint") a key of its own. A replaced
// key is "retiring" until it is revoked. A "mirror" is a copy of the key in the namespace of a team.
//
// The key and all of its metadata are stored in one Secret, which the keyring type represents. Two invariants protect
// the key:
//   - The Secret must outlive its TerdutServer, because it may contain the only administrator's key for a database that
//     still exists. It therefore has no owner reference, no finalizer, and no label that would cause a GitOps tool to
//     prune it.
//   - The server returns a new key only once, so the key stays in memory until it has been written to the Secret.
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

// lostAfter is how long to wait for another instance of the operator to store the key from a bootstrap request. After
// this time, the key is reported as lost.
const lostAfter = time.Minute

// Keeper manages the operator's API key for each TerdutServer. All exported fields are required.
type Keeper struct {
	// Client writes Secrets and reads them from the cache.
	Client client.Client
	// Live reads directly from the API server, bypassing the cache.
	Live client.Reader
	// Servers provides the clients for the terdut-servers.
	Servers *terdut.Clients
	// Now returns the current time.
	Now func() time.Time

	// copies maps the name of each Secret that stores an operator key to the last version that was seen. It is used to
	// recreate the Secret if it is deleted.
	copies sync.Map
	// pending maps the name of a Secret to the *pendingKey that has not been written to it yet.
	pending sync.Map
}

// Probe reports whether the server accepts the operator's API key. It returns an error if the server is unreachable or
// returns an unexpected response. If fresh is false, a successful response from the last minute is reused.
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

// Ensure makes sure that the operator has a working API key, rotates the key if a rotation is due, and returns the
// Bootstrapped condition. The accepted parameter is the result of Probe. If it is false, Ensure tries these ways to get
// a key, in order:
//   - Use the current or the previous key from the Secret.
//   - Use the keys of the earlier database, in case the server has returned to it.
//   - Bootstrap a new server, which returns the key of its first administrator. External servers are never
//     bootstrapped.
//   - Create a key with the administrator's key that the spec refers to.
func (k *Keeper) Ensure(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, accepted bool) (metav1.Condition, error) {
	ring, err := k.read(ctx, w, server)
	if err == nil && !accepted {
		err = k.obtain(ctx, w, server, ring)
	}
	// The operator tried to bootstrap an empty database, and the server has since returned to the current one.
	if err == nil && accepted && ring.key != "" && ring.attempt != "" && !ring.readOnly() {
		ring.attempt = ""
		err = k.write(ctx, server, ring)
	}
	if err == nil {
		err = k.rotate(ctx, w, server, ring)
	}
	if err != nil {
		return metav1.Condition{}, err
	}
	if ring.source == sourceProvided {
		return status.True(v1alpha1.ConditionBootstrapped, v1alpha1.ReasonSharedIdentity,
			"the operator uses the provided administrator API key and cannot rotate it, because the server does not "+
				"support creating a separate key for the operator"), nil
	}
	return status.True(v1alpha1.ConditionBootstrapped, v1alpha1.ReasonBootstrapped,
		fmt.Sprintf("the operator's key is in Secret %q", ring.name.Name)), nil
}

// try reports whether the server accepts a key, by listing the teams with it.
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
	return err == nil, terdut.Explain(err, "check an API key")
}

// keyRejected reports whether a request failed because its API key was rejected or could not be used.
func keyRejected(err error) bool {
	return errors.Is(err, terdutapi.ErrUnauthorized) || errors.Is(err, terdutapi.ErrForbidden) || errors.Is(err, terdutapi.ErrUnusableKey)
}

// obtain gets a working API key when the operator has none or the server has rejected it. A rejected key stays in the
// Secret until the server accepts another one.
func (k *Keeper) obtain(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, ring *keyring) error {
	// Reload the Secret, because another instance of the operator may have stored a key already.
	if err := k.refresh(ctx, server, ring); err != nil {
		return err
	}
	if accepted, err := k.tryKnown(ctx, w, server, ring); accepted || err != nil {
		return err
	}
	if ring.readOnly() {
		return notWritable(ring)
	}
	if returned, err := k.tryEarlier(ctx, w, server, ring); returned || err != nil {
		return err
	}
	if server.Spec.External == nil {
		if done, err := k.bootstrap(ctx, w, server, ring); done || err != nil {
			return err
		}
	}
	return k.fromAdministrator(ctx, w, server, ring)
}

// tryKnown reports whether the server accepts the current or the previous key from the Secret. A server that was
// restored from a backup may accept only the previous key. In that case, tryKnown stores the previous key as the
// current one.
func (k *Keeper) tryKnown(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, ring *keyring) (bool, error) {
	accepted, err := k.acceptedKey(ctx, server, &ring.database)
	if accepted == "" || accepted == ring.key {
		return accepted != "", err
	}
	message := ring.fallBack(ring.name.Name)
	if err = k.write(ctx, server, ring); err != nil {
		return false, err
	}
	w.Warning(v1alpha1.ReasonKeyRejected, "%s", message)
	return true, nil
}

// acceptedKey returns the database's current key if the server accepts it, or else its previous key if the server
// accepts that. It returns "" if the server accepts neither key, or if another host issued them.
func (k *Keeper) acceptedKey(ctx context.Context, server *v1alpha1.TerdutServer, d *database) (string, error) {
	if !d.isFor(server) {
		return "", nil
	}
	for _, key := range []string{d.key, d.previous} {
		switch accepted, err := k.try(ctx, server, key); {
		case err != nil:
			return "", err
		case accepted:
			return key, nil
		}
	}
	return "", nil
}

// fallBack replaces a rejected key with the previous key, which is then due for rotation. It returns the message of the
// Warning Event that reports this.
func (d *database) fallBack(secret string) string {
	d.key, d.id, d.source = d.previous, 0, sourcePrevious
	used := "its previous key instead, which is still valid"
	switch d.previousSource {
	case sourceBootstrap:
		d.source = sourceBootstrap
		used = "the bootstrap key instead, which is still valid"
	case "", sourcePrevious:
		used += " and may be the bootstrap key"
	}
	return fmt.Sprintf("the server rejected the operator's key, so the operator used %s. If Secret %q has leaked, "+
		"also revoke that key on the server", used, secret)
}

// fromAdministrator creates and stores a key for the operator, using the administrator's key that the spec refers to.
// If the server offers no way to create a key, it stores the administrator's key itself.
func (k *Keeper) fromAdministrator(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, ring *keyring) error {
	field, ref := adminKeyRef(server)
	if ref == nil || ref.Name == "" {
		return cannotBootstrap(server, ring, k.Now())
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
			"%s: the server rejects the key in Secret %q. Replace it with the API key of an administrator", field, ref.Name)
	}
	isOtherDatabase, err := k.hasLostAllTeams(ctx, server, given)
	if err != nil {
		return err
	}
	made, err := k.mint(ctx, w, server, given, ring.owner)
	if err != nil {
		return err
	}
	if made == nil {
		made = &apiKey{key: given, source: sourceProvided}
	}
	next := &pendingKey{apiKey: *made, isOtherDatabase: isOtherDatabase, reason: v1alpha1.EventBootstrapped}
	next.message = fmt.Sprintf("obtained an API key through %s, and stored it in Secret %q", field, ring.name.Name)
	switch {
	case isOtherDatabase:
		next.reason, next.isWarning = v1alpha1.EventDatabaseChanged, true
		next.message = "the server has none of its teams and does not know the operator's key, so its schedules and " +
			"incidents are probably missing too. The operator " + next.message
	case !ring.isFor(server):
		next.reason = v1alpha1.EventRotated
		next.message = "the server's host has changed, so the operator " + next.message
	case ring.key != "":
		next.reason, next.isWarning = v1alpha1.ReasonKeyRejected, true
		next.message = "the server rejected the operator's key, so the operator " + next.message
	}
	return k.replace(ctx, w, server, ring, next)
}

// bootstrap creates the first administrator of a new server and stores that user's API key, which the server returns
// only in this response. done is false if the server already has users.
func (k *Keeper) bootstrap(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, ring *keyring) (done bool, err error) {
	first := ring.attempt == ""
	if first {
		ring.attempt = k.Now().UTC().Format(time.RFC3339)
		// Stored keys must keep their issuer, or they would be sent to a host that did not issue them.
		if ring.key == "" && ring.previous == "" {
			ring.issuer = terdut.Host(server)
		}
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
	isUnreadable := errors.As(err, &failure) && failure.BootstrapAnswer() != nil
	hadDatabase := ring.key != "" || server.Status.OperatorCredentialsSecretRef != nil
	if hadDatabase && (err == nil || isUnreadable) {
		w.Warning(v1alpha1.EventDatabaseChanged,
			"the server is connected to an empty database, so its users, schedules and incidents are missing. The "+
				"operator has bootstrapped it again, and recreates the teams with new webhook keys. If this is a "+
				"mistake, correct spec.database or restore the data")
	}
	switch {
	// If the very first attempt is rejected, the server had users before the operator contacted it. Record this, so
	// that it is not mistaken for an earlier bootstrap whose response was lost.
	case errors.Is(err, terdutapi.ErrForbidden) && first:
		ring.attempt = attemptRejected
		return false, k.write(ctx, server, ring)
	case errors.Is(err, terdutapi.ErrForbidden):
		return false, nil
	case isUnreadable:
		return false, k.replace(ctx, w, server, ring, &pendingKey{
			apiKey: apiKey{source: sourceBootstrap}, response: string(failure.BootstrapAnswer()), problem: err.Error(),
		})
	case err != nil:
		return false, terdut.Explain(err, "bootstrap the server")
	}
	return true, k.replace(ctx, w, server, ring, &pendingKey{
		apiKey: apiKey{key: result.Key, owner: result.User.ID, source: sourceBootstrap},
		reason: v1alpha1.EventBootstrapped,
		message: fmt.Sprintf("created the server's first administrator and stored the API key in Secret %q",
			ring.name.Name),
	})
}

// cannotBootstrap returns the status error to report when the operator has no key that the server accepts, and cannot
// get one by bootstrapping because the server already has users.
func cannotBootstrap(server *v1alpha1.TerdutServer, ring *keyring, now time.Time) error {
	field, _ := adminKeyRef(server)
	attempt, err := time.Parse(time.RFC3339, ring.attempt)
	switch {
	case ring.problem != "":
		unreadable := status.Unknown(v1alpha1.ConditionBootstrapped, v1alpha1.ReasonUnexpectedAnswer,
			"%s. The complete bootstrap response is stored under %q in Secret %q. Copy the administrator's API key "+
				"from that response to the entry %q of the same Secret",
			ring.problem, responseKey, ring.name.Name, v1alpha1.KeyKey)
		unreadable.Stalled = true
		return unreadable
	case ring.key != "":
		return status.Stalled(v1alpha1.ConditionBootstrapped, v1alpha1.ReasonKeyRejected,
			"the server rejects the operator's key. Set %s to a Secret with an administrator's API key, or restore "+
				"Secret %q from a backup",
			field, ring.name.Name)
	case err != nil:
		return status.Stalled(v1alpha1.ConditionBootstrapped, v1alpha1.ReasonAlreadyBootstrapped,
			"the operator has no API key, and cannot bootstrap the server because it already has users. Set %s to a "+
				"Secret with an administrator's API key, or restore Secret %q from a backup", field, ring.name.Name)
	case now.Sub(attempt) < lostAfter:
		e := status.Waiting(v1alpha1.ConditionBootstrapped, v1alpha1.ReasonProgressing, "the server is being bootstrapped")
		e.After = lostAfter
		return e
	}
	return status.Stalled(v1alpha1.ConditionBootstrapped, v1alpha1.ReasonBootstrapKeyLost,
		"the response to the operator's bootstrap request at %s was lost, and it contained the only copy of the first "+
			"administrator's API key. If the database has no data worth keeping, empty it so that the operator can "+
			"bootstrap again. Otherwise set %s to a Secret with an administrator's API key",
		ring.attempt, field)
}

// adminKeyRef returns the reference to the Secret with an administrator's key, and the path of the spec field for use
// in messages. The reference is nil if the spec does not set it.
func adminKeyRef(server *v1alpha1.TerdutServer) (field string, ref *v1alpha1.SecretKeyRef) {
	switch {
	case server.Spec.External != nil:
		return "spec.external.adminKeySecretRef", &server.Spec.External.AdminKeySecretRef
	case server.Spec.Bootstrap != nil:
		return "spec.bootstrap.adminKeySecretRef", server.Spec.Bootstrap.AdminKeySecretRef
	}
	return "spec.bootstrap.adminKeySecretRef", nil
}

// readAdminKey reads and validates the administrator's API key from the Secret that the spec refers to.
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
			"%s: the value of %q in Secret %q is not an API key because it contains spaces, control characters or "+
				"non-ASCII characters",
			field, name, ref.Name)
	}
	return value, nil
}
