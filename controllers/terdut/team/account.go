package team

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/secrets"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// teamID returns the ID of the server-side team that is recorded in a TerdutTeam's status. It returns -1 if no team is
// recorded.
func teamID(team *v1alpha1.TerdutTeam) int64 {
	if recorded := record.Of(team); recorded != nil {
		return recorded.ID
	}
	return -1
}

// accountName returns the name of a team's service account on terdut-server. The name contains the team's ID on the
// server rather than the TerdutTeam's UID, because the UID changes when a cluster is restored from a backup. The name
// is still unique, because a team belongs to only one TerdutTeam.
func accountName(team *v1alpha1.TerdutTeam) string {
	return fmt.Sprintf("terdut-team-%d", teamID(team))
}

// accountsOf filters a list of terdut-server service accounts, and returns those that the operator created for the
// given team.
func accountsOf(team *v1alpha1.TerdutTeam, all []terdutapi.ServiceAccount) (accounts []terdutapi.ServiceAccount) {
	name := accountName(team)
	for i := range all {
		if all[i].Name == name || isLegacyAccount(team, &all[i]) {
			accounts = append(accounts, all[i])
		}
	}
	return accounts
}

func teamSecretName(team *v1alpha1.TerdutTeam) types.NamespacedName {
	return types.NamespacedName{Namespace: team.Namespace, Name: v1alpha1.TeamCredentialsSecretName(team.Name)}
}

// isTeamSecret reports whether a Secret is the one in which the operator stores the TerdutTeam's API key. A Secret that
// was restored from a backup has no owner reference, so it is recognized by its label instead.
func isTeamSecret(secret *corev1.Secret, team *v1alpha1.TerdutTeam) bool {
	if secret == nil {
		return false
	}
	hasTeamLabel := secret.Labels[v1alpha1.LabelCredentials] == v1alpha1.CredentialsOfTeam
	return metav1.IsControlledBy(secret, team) || (metav1.GetControllerOf(secret) == nil && hasTeamLabel)
}

func renderTeamKey(
	team *v1alpha1.TerdutTeam, server *v1alpha1.TerdutServer, account secrets.KeyOwner, key string,
) *corev1ac.SecretApplyConfiguration {
	return secrets.New(teamSecretName(team)).
		WithLabels(map[string]string{v1alpha1.LabelCredentials: v1alpha1.CredentialsOfTeam}).
		WithAnnotations(account.Annotations()).
		WithOwnerReferences(apply.ControllerRef(team, v1alpha1.SchemeGroupVersion.WithKind("TerdutTeam"))).
		WithData(secrets.APIKeyData(server, key))
}

// describeKey returns the value for a TerdutTeam's status.credentials, which names the Secret and the service account
// of the team's API key.
func describeKey(team *v1alpha1.TerdutTeam, account string, id int64) *v1alpha1.TeamCredentials {
	return &v1alpha1.TeamCredentials{SecretName: teamSecretName(team).Name, Account: account, AccountID: id}
}
