package team

import (
	"context"
	"errors"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/remote"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// This file handles a terdut-server that can create service accounts, but has no endpoint to delete them. On such a
// server, a team's API key stays valid until the team is deleted.

// lacksDeletion reports whether the deletion of a service account failed because the server has no endpoint for it. It
// returns false if the server is down.
//
// A server may respond to an unknown endpoint with a JSON 404, which looks like a successful deletion. The account is
// then still listed afterwards, which the client reports as ErrNoEffect.
func lacksDeletion(err error) bool {
	return (terdut.NotOffered(err) || errors.Is(err, terdut.ErrNoEffect)) && !terdut.IsOutage(err)
}

// undeletableError indicates that the terdut-server is unable to delete a service account.
type undeletableError struct{ account terdutapi.ServiceAccount }

// Error implements error.
func (e *undeletableError) Error() string {
	return fmt.Sprintf("the server cannot delete service account %q (ID %d)", e.account.Name, e.account.ID)
}

// undeletable returns the undeletableError that err wraps. It returns nil if there is none.
func undeletable(err error) *undeletableError {
	found, _ := errors.AsType[*undeletableError](err)
	return found
}

// notRevoked returns a status error which explains that the team's API key should have been revoked, but is still valid
// because the server cannot delete its service account.
func (e *undeletableError) notRevoked() error {
	return status.Waiting(v1alpha1.ConditionCredentialsReady, v1alpha1.ReasonScopedUnavailable,
		"the team's API key should have been revoked, but it is still valid because %v. To revoke the key, ask the "+
			"server's administrator to remove the key's service account", e).Because(e)
}

// notReplaced returns a status error for a team that needs a new API key, but whose old service account cannot be
// deleted. If the account is limited to this team, the message explains how to obtain a key manually.
//
// The operator does not add a key to the existing account itself. Users delete the Secret in order to revoke a leaked
// key, and a new Secret would hide the fact that the leaked key still works.
func (e *undeletableError) notReplaced(team *v1alpha1.TerdutTeam) error {
	if ptr.Deref(e.account.TeamID, 0) != teamID(team) {
		return status.Stalled(v1alpha1.ConditionCredentialsReady, v1alpha1.ReasonScopedUnavailable,
			"the team does not receive an API key because %v. The operator does not reuse that service account, "+
				"because it may have access to other teams. "+
				status.CheckServer, e).Because(e)
	}
	return status.Stalled(v1alpha1.ConditionCredentialsReady, v1alpha1.ReasonScopedUnavailable,
		"the team's API key cannot be revoked or replaced because %v. If your tools need a key, ask the server's "+
			"administrator to create one with the API request %s. Store the new key in the %q entry of Secret %q. "+
			"Then add the label %s=%s and the annotation %s=%d to that Secret. The operator detects the key at the "+
			"next resync, or when you change the TerdutTeam's %s annotation",
		e, wire.Fill(wire.CreateServiceAccountKey, fmt.Sprint(e.account.ID)), v1alpha1.KeyKey, teamSecretName(team).Name,
		v1alpha1.LabelCredentials, v1alpha1.CredentialsOfTeam, v1alpha1.AnnotationObjectID, e.account.ID,
		v1alpha1.AnnotationReconcile).Because(e)
}

// asCondition converts an error from notRevoked or notReplaced into a False condition. Unlike the error, the condition
// does not prevent the TerdutTeam from being Ready.
func asCondition(err error) metav1.Condition {
	explained, _ := errors.AsType[*status.Error](err)
	return status.False(explained.Condition, explained.Reason, explained.Message)
}

// deleteWithAccount deletes a team from a server that was unable to delete the team's service account first. Deleting
// the team is then the only way to invalidate its API key, so the function returns an error if the team remains on the
// server. If only the account remains, it emits a warning Event.
func (k *kind) deleteWithAccount(ctx context.Context, cause *undeletableError) error {
	if err := remote.Delete(ctx, k.w, k.team, k); err != nil {
		return err
	}
	// The cached list is current, because remote.Delete has just refreshed it.
	teams, err := k.at.Teams(ctx, false)
	if err != nil {
		return err
	}
	if record.IsListed(record.Of(k.team), teams) {
		return status.Waiting(v1alpha1.ConditionCredentialsReady, v1alpha1.ReasonScopedUnavailable,
			"the team remains on the server, and its API key is still valid because %v. Ask the server's "+
				"administrator to remove the key's service account, or set the annotation %s=true on this TerdutTeam "+
				"to finish the deletion without revoking the key. To delete the team instead, set "+
				"spec.deletionPolicy to Delete",
			cause, v1alpha1.AnnotationForceOrphan).Because(cause)
	}
	left, err := ownAccounts(ctx, k.team, k.at.Server)
	if len(left) > 0 {
		k.w.Warning(v1alpha1.EventOrphaned, "the team was deleted, but its service account remains because %v. Ask "+
			"the server's administrator to remove that account", cause)
	}
	return err
}
