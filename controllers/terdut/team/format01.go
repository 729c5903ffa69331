// This file reads what format 0.1 has stored.

package team

import (
	"strings"

	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// isAccountOfFormat01 reports whether a service account has the name that 0.1 gave a team's account.
// The name ends with a part of the UID, which a restore changes.
func isAccountOfFormat01(team *v1alpha1.TerdutTeam, account *terdutapi.ServiceAccount) bool {
	if ptr.Deref(account.TeamID, 0) != teamID(team) {
		return false
	}
	stem := team.Namespace + "." + team.Name
	uid, found := strings.CutPrefix(account.Name, stem[:min(len(stem), 40)]+"-terdut-")
	return found && len(uid) == 8
}
