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

// teamID returns the ID that a TerdutTeam has recorded, or -1.
func teamID(team *v1alpha1.TerdutTeam) int64 {
	if recorded := record.Of(team); recorded != nil {
		return recorded.ID
	}
	return -1
}

// accountName returns the name of a team's service account. It contains the team's ID on the server: the
// UID changes when a cluster is restored. Only one TerdutTeam can have recorded the team.
func accountName(team *v1alpha1.TerdutTeam) string {
	return fmt.Sprintf("terdut-team-%d", teamID(team))
}

// accountsOf returns the service accounts that the operator has created for a team.
func accountsOf(team *v1alpha1.TerdutTeam, all []terdutapi.ServiceAccount) (accounts []terdutapi.ServiceAccount) {
	name := accountName(team)
	for i := range all {
		if all[i].Name == name || isAccountOfFormat01(team, &all[i]) {
			accounts = append(accounts, all[i])
		}
	}
	return accounts
}

func teamSecretName(team *v1alpha1.TerdutTeam) types.NamespacedName {
	return types.NamespacedName{Namespace: team.Namespace, Name: v1alpha1.TeamCredentialsSecretName(team.Name)}
}

// isTeamSecret reports whether a Secret belongs to the team. A Secret that was restored from a backup
// has no owner.
func isTeamSecret(secret *corev1.Secret, team *v1alpha1.TerdutTeam) bool {
	return secret != nil && (metav1.IsControlledBy(secret, team) ||
		metav1.GetControllerOf(secret) == nil && secret.Labels[v1alpha1.LabelCredentials] == v1alpha1.CredentialsOfTeam)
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

// describeKey returns what the status says about the key of a team.
func describeKey(team *v1alpha1.TerdutTeam, account string, id int64) *v1alpha1.TeamCredentials {
	return &v1alpha1.TeamCredentials{SecretName: teamSecretName(team).Name, Account: account, AccountID: id}
}
