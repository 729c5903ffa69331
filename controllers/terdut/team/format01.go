// This file recognizes the service accounts that operator version 0.1 created.

package team

import (
	"strings"

	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// isLegacyAccount reports whether a terdut-server service account belongs to the given team and has the name that
// operator version 0.1 used for it. That name ends with eight characters of the TerdutTeam's UID. Any eight characters
// are accepted, because the UID changes when a cluster is restored from a backup.
func isLegacyAccount(team *v1alpha1.TerdutTeam, account *terdutapi.ServiceAccount) bool {
	if ptr.Deref(account.TeamID, 0) != teamID(team) {
		return false
	}
	stem := team.Namespace + "." + team.Name
	uid, found := strings.CutPrefix(account.Name, stem[:min(len(stem), 40)]+"-terdut-")
	return found && len(uid) == 8
}
