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

// maxKeyLength is far more than a key has, and less than a server accepts in a header.
const maxKeyLength = 1024

// Keys keeps the API keys of teams: each reaches one team, and is in a Secret beside its
// TerdutTeam.
type Keys struct {
	*secrets.Outbox
	Access *access.Resolver
	// Unlabeled reads the cached metadata of all Secrets.
	Unlabeled client.Reader
}

// Ensure keeps the key of a team if the mode of the server is Scoped, and removes it in every
// other mode. isNew says that this reconcile has created and recorded the team.
func (k Keys) Ensure(
	ctx context.Context, w *status.Writer, team *v1alpha1.TerdutTeam, at *terdut.Server, isNew bool,
) ([]metav1.Condition, error) {
	mode, err := access.EffectiveMode(ctx, at)
	switch {
	case err != nil:
	case mode == v1alpha1.CredentialsScoped:
		if err = k.issue(ctx, w, team, at, isNew); err == nil {
			return []metav1.Condition{status.True(v1alpha1.ConditionCredentialsReady, v1alpha1.ReasonInSync,
				fmt.Sprintf("the team's own key is in Secret %q", teamSecretName(team).Name))}, nil
		}
	case k.MayHaveKey(ctx, team):
		err = k.Revoke(ctx, w, team, at)
	}
	if undeletable(err) != nil && access.RequestedMode(at.Object) != v1alpha1.CredentialsScoped {
		return []metav1.Condition{asCondition(err)}, nil
	}
	if isRefusal(err) && access.RequestedMode(at.Object) == v1alpha1.CredentialsAuto {
		return []metav1.Condition{noNewKey(err)}, nil
	}
	if err != nil && !status.IsStalled(err) { // the key is still to be tried
		w.KeepForced()
	}
	if terdut.IsOutage(err) { // it concerns the server, and not the key
		return nil, err
	}
	return nil, status.On(err, v1alpha1.ConditionCredentialsReady)
}

// isRefusal reports whether a server that is up has answered a request about service accounts with 400 or 422, or lacks its route.
func isRefusal(err error) bool {
	return (errors.Is(err, terdutapi.ErrInvalid) || terdut.NotOffered(err)) && !terdut.IsOutage(err)
}

// noNewKey returns the condition for a refusal in the mode Auto, which promises no key. The team stays Ready.
func noNewKey(refusal error) metav1.Condition {
	answer, _ := errors.AsType[*terdutapi.Error](refusal)
	return status.False(v1alpha1.ConditionCredentialsReady, v1alpha1.ReasonScopedUnavailable,
		fmt.Sprintf("the team works, but gets no new key of its own: %v. "+status.CheckServer, answer))
}

// MayHaveKey reports whether there is any sign of a key. The Secret alone is not enough: a
// tenant can delete it.
func (k Keys) MayHaveKey(ctx context.Context, team *v1alpha1.TerdutTeam) bool {
	secret, err := secrets.Read(ctx, teamSecretName(team), k.Client)
	return err != nil || isTeamSecret(secret, team) || team.Status.Credentials != nil ||
		meta.FindStatusCondition(team.Status.Conditions, v1alpha1.ConditionCredentialsReady) != nil
}

// issue creates service account and Secret if one of them is missing, or the key is rejected.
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
			"spec.credentials.mode of the TerdutServer is Scoped, and the server has no "+wire.ListServiceAccounts+": "+
				"choose another mode, or a newer server")
	}
	accounts := accountsOf(team, all)
	if isNew && len(accounts) == 0 && k.isNameFree(ctx, teamSecretName(team)) {
		w.OutOfSync()
		return k.replace(ctx, w, team, at, nil, nil, isNew)
	}
	var secret *corev1.Secret
	for _, from := range []client.Reader{k.Client, k.Live} { // the cache may lag behind
		if secret, err = secrets.Read(ctx, teamSecretName(team), from); err != nil {
			return err
		}
		i := slices.IndexFunc(accounts, func(a terdutapi.ServiceAccount) bool { return secrets.KeyOwnerOf(secret).Is(a.ID, a.CreatedAt) })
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
			"Secret %q exists and does not belong to this resource: rename or delete it, so that the key can be written there", secret.Name)
	}
	w.OutOfSync()
	return k.replace(ctx, w, team, at, accounts, secret, isNew)
}

// isRejected reports whether the server rejects the key of a team. Only a forced reconcile asks: no shared list
// shows keys, so each team would need a call at each resync.
func (k Keys) isRejected(ctx context.Context, w *status.Writer, at *terdut.Server, key string) (bool, error) {
	if !w.Forced() {
		return false, nil
	}
	// A tenant can write the Secret, and a request that cannot be sent counts against the server's circuit breaker.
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
	case errors.Is(err, terdutapi.ErrForbidden): // the server knows the key
		return false, nil
	}
	return false, terdut.Explain(err, "try the team's key")
}

// isNameFree reports whether the cache knows no Secret of a name. If it lags behind, the creation is refused and overwrites nothing.
func (k Keys) isNameFree(ctx context.Context, name types.NamespacedName) bool {
	secret := &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "Secret"}}
	return apierrors.IsNotFound(k.Unlabeled.Get(ctx, name, secret))
}

// confirm returns an error unless live reads show that the team may have a key. It may be missing because it was just revoked.
func (k Keys) confirm(ctx context.Context, w *status.Writer, team *v1alpha1.TerdutTeam, server *v1alpha1.TerdutServer) error {
	if err := k.Access.ConfirmConsent(ctx, team, server); err != nil {
		return err
	}
	return w.CheckFresh(ctx) // the key may be gone because the team is being deleted
}

// replace creates the service account anew: its key is in the answer to the creation only.
func (k Keys) replace(
	ctx context.Context, w *status.Writer, team *v1alpha1.TerdutTeam, at *terdut.Server,
	old []terdutapi.ServiceAccount, secret *corev1.Secret, isNew bool,
) error {
	if err := w.Refusal(v1alpha1.ConditionCredentialsReady); err != nil {
		return err
	}
	// A team that this reconcile has created had no key that could have been revoked on purpose. Its first key rests on the same
	// consent as its creation, and the update that has recorded it has shown that the resource is current.
	if first := isNew && secret == nil && len(old) == 0; !first {
		if err := k.confirm(ctx, w, team, at.Object); err != nil {
			return err
		}
	}
	err := deleteAccounts(ctx, at, old)
	if cause := undeletable(err); cause != nil {
		if secret != nil { // only a forced reconcile sees that the server rejects the key in the Secret
			w.KeepForced()
		}
		return cause.notReplaced(team)
	}
	if err != nil {
		return err
	}
	made, err := at.CreateServiceAccount(ctx, accountName(team), teamID(team))
	if errors.Is(err, terdutapi.ErrInvalid) { // a missing route is tried again sooner: it may be a proxy's answer in an outage
		w.RememberRefusal(v1alpha1.ConditionCredentialsReady, err)
	}
	if errors.Is(err, terdutapi.ErrConflict) { // the list lags behind, and is read again
		return status.Waiting(v1alpha1.ConditionCredentialsReady, v1alpha1.ReasonProgressing,
			"the server has a service account %q that %s has not listed", accountName(team), wire.ListServiceAccounts).Because(err)
	}
	if err != nil {
		return err
	}
	if team.Status.Credentials != nil {
		w.Warning(v1alpha1.EventRotated, "the team's key was lost or revoked: Secret %q gets a new one", teamSecretName(team).Name)
	}
	team.Status.Credentials = describeKey(team, made.Name, made.ID)
	owner := secrets.KeyOwner{ID: made.ID, CreatedAt: made.CreatedAt}
	return k.WriteKey(ctx, team, secret, renderTeamKey(team, at.Object, owner, made.Key.Key))
}

// Revoke revokes the key of a team and deletes its Secret.
func (k Keys) Revoke(ctx context.Context, w *status.Writer, team *v1alpha1.TerdutTeam, at *terdut.Server) error {
	k.Forget(client.ObjectKeyFromObject(team))
	accounts, err := ownAccounts(ctx, team, at)
	if err != nil {
		return err
	}
	err = deleteAccounts(ctx, at, accounts)
	if undeletable(err) != nil { // the namespace loses its copy of the key all the same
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

// RevokeOwn revokes the key of a TerdutTeam that has handed its team over. An account that it has not recorded is its successor's.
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
		return a.ID != recorded && !secrets.KeyOwnerOf(secret).Is(a.ID, a.CreatedAt) && !isAccountOfFormat01(team, &a)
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

// ownAccounts reads the service accounts of a team. There are none if a restored server has given the team's ID, and with it
// the name of the account, to another team.
func ownAccounts(ctx context.Context, team *v1alpha1.TerdutTeam, at *terdut.Server) ([]terdutapi.ServiceAccount, error) {
	all, err := at.ServiceAccounts(ctx, true)
	if isRefusal(err) && team.Status.Credentials == nil { // such a server has given the team no key
		return nil, nil
	}
	accounts := accountsOf(team, all)
	if err != nil || len(accounts) == 0 {
		return nil, err
	}
	teams, err := at.Teams(ctx, false)
	if err != nil || terdut.FindTeam(teams, teamID(team)) != nil && !record.IsListed(record.Of(team), teams) {
		return nil, err
	}
	return accounts, nil
}
