package team

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/access"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/secrets"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// maxKeyLength is the length above which the API key in a team's Secret is treated as invalid without sending it to the
// server. The limit is far above the length of a real key, and below the header size that a server accepts.
const maxKeyLength = 1024

// Keys manages the API keys of teams. Each key belongs to a terdut-server service account that can only access one
// team. The key is stored in a Secret in the namespace of the TerdutTeam.
type Keys struct {
	*secrets.Outbox
	// Access checks whether a TerdutServer admits a team's namespace, and provides the API clients.
	Access *access.Resolver
	// Unlabeled reads the cached metadata of all Secrets, including those without the operator's label.
	Unlabeled client.Reader
}

// Ensure provides a team with an API key if the server's effective credentials mode is Scoped, and revokes the key in
// every other mode. It returns the CredentialsReady condition, if there is one to set. The isNew argument is true if
// the current reconcile created the team on the server and recorded it in the status.
func (k Keys) Ensure(
	ctx context.Context, w *status.Writer, team *v1alpha1.TerdutTeam, at *terdut.Server, isNew bool,
) ([]metav1.Condition, error) {
	mode, err := access.EffectiveMode(ctx, at)
	switch {
	case err == nil && mode == v1alpha1.CredentialsScoped:
		if err = k.issue(ctx, w, team, at, isNew); err == nil {
			return []metav1.Condition{status.True(v1alpha1.ConditionCredentialsReady, v1alpha1.ReasonInSync,
				fmt.Sprintf("the team's API key is stored in Secret %q", teamSecretName(team).Name))}, nil
		}
	case err == nil && k.MayHaveKey(ctx, team):
		err = k.Revoke(ctx, w, team, at)
	}
	if undeletable(err) != nil && access.RequestedMode(at.Object) != v1alpha1.CredentialsScoped {
		return []metav1.Condition{asCondition(err)}, nil
	}
	if isAccountRequestRejected(err) && access.RequestedMode(at.Object) == v1alpha1.CredentialsAuto {
		return []metav1.Condition{noNewKey(err)}, nil
	}
	// The operator only tests whether the server still accepts the key when the `reconcile` annotation changes. The
	// error may have prevented that test, so do not mark the annotation as handled yet.
	if err != nil && !status.IsStalled(err) {
		w.KeepForced()
	}
	// An outage is a problem of the server, so do not report it in the CredentialsReady condition.
	if terdut.IsOutage(err) {
		return nil, err
	}
	return nil, status.On(err, v1alpha1.ConditionCredentialsReady)
}

// isAccountRequestRejected reports whether a request about service accounts failed because the server rejected it with
// a 400 or 422, or does not implement the endpoint. It returns false if the server is down.
func isAccountRequestRejected(err error) bool {
	return (errors.Is(err, terdutapi.ErrInvalid) || terdut.NotOffered(err)) && !terdut.IsOutage(err)
}

// noNewKey returns the CredentialsReady condition for a team whose server rejected a service account request while the
// credentials mode is Auto. The TerdutTeam stays Ready, because Auto does not guarantee that a team receives an API
// key.
func noNewKey(rejection error) metav1.Condition {
	response, _ := errors.AsType[*terdutapi.Error](rejection)
	return status.False(v1alpha1.ConditionCredentialsReady, v1alpha1.ReasonScopedUnavailable,
		fmt.Sprintf("the team works, but the operator cannot create a new API key for it: %v. "+status.CheckServer,
			response))
}

// MayHaveKey reports whether a team might have an API key on the server. It checks the TerdutTeam's status as well as
// the Secret, because a tenant can delete the Secret while the key remains valid. It also returns true if the Secret
// cannot be read.
func (k Keys) MayHaveKey(ctx context.Context, team *v1alpha1.TerdutTeam) bool {
	secret, err := secrets.Read(ctx, teamSecretName(team), k.Client)
	return err != nil || isTeamSecret(secret, team) || team.Status.Credentials != nil ||
		meta.FindStatusCondition(team.Status.Conditions, v1alpha1.ConditionCredentialsReady) != nil
}

// issue ensures that a team has a service account on the server, and that the account's API key is stored in the team's
// Secret. It creates a new account and key if the account or the Secret is missing, or if the server rejects the stored
// key.
func (k Keys) issue(ctx context.Context, w *status.Writer, team *v1alpha1.TerdutTeam, at *terdut.Server, isNew bool) error {
	if err := k.Flush(ctx, team); err != nil {
		return err
	}
	all, err := at.ServiceAccounts(ctx, w.Forced())
	if err != nil {
		return err
	}
	if all == nil {
		return status.Stalled(v1alpha1.ConditionCredentialsReady, v1alpha1.ReasonScopedUnavailable,
			"the TerdutServer sets spec.credentials.mode to Scoped, but the server does not support service accounts ("+
				wire.ListServiceAccounts+"). Choose another mode, or upgrade the server")
	}
	accounts := accountsOf(team, all)
	if isNew && len(accounts) == 0 && k.isNameFree(ctx, teamSecretName(team)) {
		w.OutOfSync()
		return k.replace(ctx, w, team, at, nil, nil, isNew)
	}
	var secret *corev1.Secret
	// The cached Secret may be stale. If it does not contain a usable key, read it from the API server before replacing
	// the key.
	for _, from := range []client.Reader{k.Client, k.Live} {
		if secret, err = secrets.Read(ctx, teamSecretName(team), from); err != nil {
			return err
		}
		ownsKey := func(a terdutapi.ServiceAccount) bool { return secrets.KeyOwnerOf(secret).Is(a.ID, a.CreatedAt) }
		i := slices.IndexFunc(accounts, ownsKey)
		if i < 0 || !isTeamSecret(secret, team) {
			continue
		}
		switch rejected, tryErr := k.isRejected(ctx, w, at, secrets.Key(secret)); {
		case tryErr != nil:
			return tryErr
		case !rejected:
			team.Status.Credentials = describeKey(team, accounts[i].Name, accounts[i].ID)
			_, err = k.Write(ctx, secret, renderTeamKey(team, at.Object, secrets.KeyOwnerOf(secret), secrets.Key(secret)))
			return err
		}
	}
	if secret != nil && !isTeamSecret(secret, team) {
		return status.Conflict(v1alpha1.ConditionCredentialsReady, v1alpha1.ReasonNameConflict,
			"Secret %q already exists and does not belong to this TerdutTeam. Rename or delete the Secret so that "+
				"the operator can store the team's API key under that name", secret.Name)
	}
	w.OutOfSync()
	return k.replace(ctx, w, team, at, accounts, secret, isNew)
}

// isRejected reports whether the server rejects a team's API key. The key is only tested if a user has forced the
// reconcile with the `reconcile` annotation, and is assumed to be valid otherwise. None of the cached lists shows
// whether a key is valid, so testing it routinely would cost one request per team at every resync.
func (k Keys) isRejected(ctx context.Context, w *status.Writer, at *terdut.Server, key string) (bool, error) {
	if !w.Forced() {
		return false, nil
	}
	// A tenant can write any value to the Secret. Do not try to send an unusable key, because the failed request would
	// count against the circuit breaker that all tenants of the server share.
	if len(key) > maxKeyLength || secrets.IsMalformed(key) {
		return true, nil
	}
	api, err := k.Access.Servers.With(ctx, at.Object, key)
	if err == nil {
		_, err = api.ListTeams(ctx)
	}
	switch {
	case errors.Is(err, terdutapi.ErrUnauthorized):
		return true, nil
	// A 403 means that the server recognized the key.
	case errors.Is(err, terdutapi.ErrForbidden):
		return false, nil
	}
	return false, terdut.Explain(err, "check the team's API key")
}

// isNameFree reports whether the cache contains no Secret with the given name. A stale result does no harm: if the
// Secret does exist, the API server rejects the attempt to create it, so nothing is overwritten.
func (k Keys) isNameFree(ctx context.Context, name types.NamespacedName) bool {
	secret := &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "Secret"}}
	return apierrors.IsNotFound(k.Unlabeled.Get(ctx, name, secret))
}

// confirm checks, without using the cache, that a team is still entitled to an API key, and returns an error if it is
// not. The key may be missing because the operator has just revoked it, and a stale cache must not cause a new one to
// be issued.
func (k Keys) confirm(ctx context.Context, w *status.Writer, team *v1alpha1.TerdutTeam, server *v1alpha1.TerdutServer) error {
	if err := k.Access.ConfirmConsent(ctx, team, server); err != nil {
		return err
	}
	// The key may have been revoked because the TerdutTeam is being deleted.
	return w.CheckFresh(ctx)
}

// replace issues a new API key for a team, and stores it in the team's Secret. It deletes the team's old service
// accounts and creates a new one, because the server only returns an account's key in the response to the account's
// creation.
func (k Keys) replace(
	ctx context.Context, w *status.Writer, team *v1alpha1.TerdutTeam, at *terdut.Server,
	old []terdutapi.ServiceAccount, secret *corev1.Secret, isNew bool,
) error {
	if err := w.Rejection(v1alpha1.ConditionCredentialsReady); err != nil {
		return err
	}
	// The uncached checks in confirm are not needed for the first key of a team that this reconcile has created:
	//
	//   - The team had no earlier key that could have been revoked on purpose.
	//   - The permission that allowed the team's creation also covers its first key.
	//   - The status update that recorded the team succeeded, which proves that the TerdutTeam is not stale.
	if first := isNew && secret == nil && len(old) == 0; !first {
		if err := k.confirm(ctx, w, team, at.Object); err != nil {
			return err
		}
	}
	err := deleteAccounts(ctx, at, old)
	if cause := undeletable(err); cause != nil {
		// The server may have rejected the key in the Secret, but the operator only tests the key when the `reconcile`
		// annotation changes. Do not mark the annotation as handled, or the next reconcile would report the key as
		// valid.
		if secret != nil {
			w.KeepForced()
		}
		return cause.notReplaced(team)
	}
	if err != nil {
		return err
	}
	made, err := at.CreateServiceAccount(ctx, accountName(team), teamID(team))
	// If the server rejected the request as invalid, do not repeat it until the next resync. A missing endpoint is
	// retried sooner, because that response may come from a proxy during an outage.
	if errors.Is(err, terdutapi.ErrInvalid) {
		w.RememberRejection(v1alpha1.ConditionCredentialsReady, err)
	}
	// The account exists, but was not in the list of service accounts, so that list was out of date. The next attempt
	// requests it again.
	if errors.Is(err, terdutapi.ErrConflict) {
		return status.Waiting(v1alpha1.ConditionCredentialsReady, v1alpha1.ReasonProgressing,
			"service account %q already exists on the server, but was missing from the response to %s. The operator "+
				"will retry", accountName(team), wire.ListServiceAccounts).Because(err)
	}
	if err != nil {
		return err
	}
	if team.Status.Credentials != nil {
		w.Warning(v1alpha1.EventRotated, "the team's API key was lost or revoked, so the operator is storing a new "+
			"key in Secret %q", teamSecretName(team).Name)
	}
	team.Status.Credentials = describeKey(team, made.Name, made.ID)
	owner := secrets.KeyOwner{ID: made.ID, CreatedAt: made.CreatedAt}
	return k.WriteKey(ctx, team, secret, renderTeamKey(team, at.Object, owner, made.Key.Key))
}

// Revoke revokes a team's API key by deleting its service accounts from the server. It then deletes the team's Secret
// and removes the key's details from the status.
func (k Keys) Revoke(ctx context.Context, w *status.Writer, team *v1alpha1.TerdutTeam, at *terdut.Server) error {
	k.Forget(client.ObjectKeyFromObject(team))
	accounts, err := ownAccounts(ctx, team, at)
	if err != nil {
		return err
	}
	err = deleteAccounts(ctx, at, accounts)
	// The server cannot delete the service account, so the key stays valid. Delete the Secret anyway, so that the
	// namespace loses its copy of the key.
	if undeletable(err) != nil {
		return cmp.Or(k.deleteSecret(ctx, team), err)
	}
	if err != nil {
		return err
	}
	if len(accounts) > 0 && !w.Deleting() {
		w.Event(v1alpha1.EventRevoked, "revoked the team's key in Secret %q", teamSecretName(team).Name)
	}
	if err = k.deleteSecret(ctx, team); err != nil {
		return err
	}
	team.Status.Credentials = nil
	meta.RemoveStatusCondition(&team.Status.Conditions, v1alpha1.ConditionCredentialsReady)
	return nil
}

func (k Keys) deleteSecret(ctx context.Context, team *v1alpha1.TerdutTeam) error {
	secret, err := secrets.Read(ctx, teamSecretName(team), k.Client)
	if isTeamSecret(secret, team) {
		return apply.Delete(ctx, k.Client, secret)
	}
	return err
}

// RevokeOwn revokes the API key of a deleted TerdutTeam whose server-side team has been taken over by another
// TerdutTeam. It only deletes a service account that the deleted TerdutTeam's status or Secret refers to, or that
// operator version 0.1 named after the deleted TerdutTeam. Any other account of the team belongs to the new TerdutTeam.
func (k Keys) RevokeOwn(ctx context.Context, team *v1alpha1.TerdutTeam, at *terdut.Server) error {
	secret, err := secrets.Read(ctx, teamSecretName(team), k.Client)
	if err != nil {
		return err
	}
	accounts, err := ownAccounts(ctx, team, at)
	if err != nil {
		return err
	}
	recorded := ptr.Deref(team.Status.Credentials, v1alpha1.TeamCredentials{}).AccountID
	return deleteAccounts(ctx, at, slices.DeleteFunc(accounts, func(a terdutapi.ServiceAccount) bool {
		return a.ID != recorded && !secrets.KeyOwnerOf(secret).Is(a.ID, a.CreatedAt) && !isLegacyAccount(team, &a)
	}))
}

func deleteAccounts(ctx context.Context, at *terdut.Server, accounts []terdutapi.ServiceAccount) error {
	for i := range accounts {
		err := at.DeleteServiceAccount(ctx, accounts[i].ID)
		if lacksDeletion(err) {
			cause := &undeletableError{account: accounts[i]}
			return cause.notRevoked()
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// ownAccounts requests a team's service accounts from the server. It returns none if the team's ID now belongs to a
// different team, which can happen after the server is restored from a backup. Account names are derived from the team
// ID, so a matching account would belong to that other team.
func ownAccounts(ctx context.Context, team *v1alpha1.TerdutTeam, at *terdut.Server) ([]terdutapi.ServiceAccount, error) {
	all, err := at.ServiceAccounts(ctx, true)
	// The server rejects requests about service accounts and the status records no key, so the team never received one.
	if isAccountRequestRejected(err) && team.Status.Credentials == nil {
		return nil, nil
	}
	accounts := accountsOf(team, all)
	if err != nil || len(accounts) == 0 {
		return nil, err
	}
	teams, err := at.Teams(ctx, false)
	if err != nil {
		return nil, err
	}
	isIDReused := terdut.FindTeam(teams, teamID(team)) != nil && !record.IsListed(record.Of(team), teams)
	if isIDReused {
		return nil, nil
	}
	return accounts, nil
}
