package operatorkey

import (
	"context"
	"errors"

	"k8s.io/apimachinery/pkg/api/meta"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// mint creates a new API key for the operator, and verifies that the server accepts it. It returns nil if the server
// offers no way to create a key. The "with" parameter is the existing key that authenticates the request. The user
// parameter is the ID of that key's owner, or 0 if it is unknown.
//
// If the server creates a key that the operator cannot use, mint does not try again until the spec or the `reconcile`
// annotation changes. Every attempt would leave one more administrator key on the server, and the operator could not
// revoke those keys.
func (k *Keeper) mint(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, with string, user int64) (*apiKey, error) {
	if earlierErr := earlierUnusableKey(w, server); earlierErr != nil {
		return nil, earlierErr
	}
	// Do not create a key based on a stale cache. The TerdutServer may have been deleted, or its `rotate` annotation
	// may have changed.
	if err := w.CheckFresh(ctx); err != nil {
		return nil, err
	}
	api, err := k.Servers.With(ctx, server, with)
	if err != nil {
		return nil, err
	}
	// Finish the request even if the operator is shutting down, so that the new key is not lost.
	ctx = context.WithoutCancel(ctx)
	made, err := createKey(ctx, api, v1alpha1.ManagedBy+"/"+server.Namespace+"/"+server.Name, user)
	if terdut.Unreadable(err) {
		return nil, unusableKey(err.Error())
	}
	if made == nil {
		return nil, terdut.Explain(err, "create an API key")
	}
	// If the new key cannot be verified right now, keep it anyway. If the server rejects it later, the operator can
	// fall back to the previous key.
	if accepted, tryErr := k.try(ctx, server, made.key); tryErr == nil && !accepted {
		rejected := unusableKey(wire.ListTeams + ` rejected the "key" value that the server had just created`)
		return nil, errors.Join(rejected, k.revoke(ctx, server, with, made.retire(k.Now())))
	}
	return made, nil
}

// unusableKey returns the error for a key that the server has created, and that the operator cannot use.
func unusableKey(problem string) error {
	return status.Stalled(v1alpha1.ConditionBootstrapped, v1alpha1.ReasonUnexpectedAnswer,
		"cannot create a usable API key: %s. "+status.CheckServer+
			". The operator retries when the spec or the %s annotation changes",
		problem, v1alpha1.AnnotationReconcile)
}

// earlierUnusableKey returns an error if the status shows that, for the current generation, the server has already
// created a key that the operator could not use. It returns nil if the `reconcile` annotation requests a retry.
//
// The Stalled condition has the same reason for an unusable key as for a bootstrap response that cannot be parsed. The
// Bootstrapped condition tells them apart: it is False for the key and Unknown for the response.
func earlierUnusableKey(w *status.Writer, server *v1alpha1.TerdutServer) error {
	stalled := meta.FindStatusCondition(server.Status.Conditions, v1alpha1.ConditionStalled)
	isUnusable := stalled != nil && stalled.Reason == v1alpha1.ReasonUnexpectedAnswer &&
		meta.IsStatusConditionFalse(server.Status.Conditions, v1alpha1.ConditionBootstrapped)
	if !isUnusable || stalled.ObservedGeneration != server.Generation || w.Forced() {
		return nil
	}
	return status.Stalled(v1alpha1.ConditionBootstrapped, stalled.Reason, "%s", stalled.Message)
}

// createKey creates an API key for the operator's service account, and creates the account if necessary. If the server
// does not support service accounts, the key is created for the user that the client authenticates as.
func createKey(ctx context.Context, api *terdutapi.Client, name string, user int64) (*apiKey, error) {
	made, err := api.CreateServiceAccount(ctx, terdutapi.CreateServiceAccountRequest{Name: name})
	switch {
	case err == nil:
		return &apiKey{key: made.Key.Key, source: sourceMinted, id: made.Key.ID, account: made.ID}, nil
	case errors.Is(err, terdutapi.ErrConflict):
		return createAccountKey(ctx, api, name, err)
	case errors.Is(err, terdutapi.ErrInvalid):
		return createKeyWithoutNewAccount(ctx, api, name, user)
	case terdut.NotOffered(err):
		return createUserKey(ctx, api, name, user)
	}
	return nil, err
}

// createAccountKey adds an API key to the operator's existing service account. conflict is the error with which the
// server rejected the attempt to create that account again.
func createAccountKey(ctx context.Context, api *terdutapi.Client, name string, conflict error) (*apiKey, error) {
	account, err := api.FindServiceAccount(ctx, name)
	if err != nil {
		return nil, err
	}
	if account == nil {
		return nil, status.Unknown(v1alpha1.ConditionBootstrapped, v1alpha1.ReasonUnexpectedAnswer,
			"cannot create an API key: %v, but the response to %s does not contain the service account %q. "+
				status.CheckServer, conflict, wire.ListServiceAccounts, name).Because(conflict)
	}
	return addKey(ctx, api, account)
}

// createKeyWithoutNewAccount creates an API key after the server has rejected the request for a new service account as
// invalid. If the operator already has a service account, the key is added to that account. Otherwise the key is
// created for the authenticated user.
func createKeyWithoutNewAccount(ctx context.Context, api *terdutapi.Client, name string, user int64) (*apiKey, error) {
	account, err := api.FindServiceAccount(ctx, name)
	switch {
	case account != nil:
		return addKey(ctx, api, account)
	case err == nil, errors.Is(err, terdutapi.ErrInvalid), terdut.Unreadable(err), terdut.NotOffered(err):
		return createUserKey(ctx, api, name, user)
	}
	return nil, err
}

func addKey(ctx context.Context, api *terdutapi.Client, account *terdutapi.ServiceAccount) (*apiKey, error) {
	key, err := api.CreateServiceAccountKey(ctx, account.ID, terdutapi.CreateKeyRequest{Name: account.Name})
	if err != nil {
		return nil, err
	}
	return &apiKey{key: key.Key, source: sourceMinted, id: key.ID, account: account.ID}, nil
}

// createUserKey creates an API key for the user that the client authenticates as. Servers before v0.10.2 have no
// endpoint that returns that user's ID, so the user argument is the fallback. If that is 0 too, createUserKey returns
// nil.
func createUserKey(ctx context.Context, api *terdutapi.Client, name string, user int64) (*apiKey, error) {
	me, err := api.Me(ctx)
	switch {
	case err == nil:
		user = me.User.ID
	case !terdut.NotOffered(err):
		return nil, err
	case user == 0:
		return nil, nil
	}
	key, err := api.CreateAPIKey(ctx, user, terdutapi.CreateKeyRequest{Name: name})
	if err != nil {
		return nil, err
	}
	return &apiKey{key: key.Key, source: sourceMinted, id: key.ID, owner: user}, nil
}
