// Package announce declares how the conditions of the terdut module become Events.
package announce

import (
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// Conditions applies to all kinds of the module.
var Conditions = status.Announcements{
	Progress: []string{v1alpha1.ReasonRolloutInProgress},
	Waits:    []string{v1alpha1.ReasonWaitingForServer, v1alpha1.ReasonWaitingForTeam, v1alpha1.ReasonWaitingForRule},
	Intended: []string{v1alpha1.ReasonUnmanagedPolicy},
	Alarms: map[string]status.Recovery{v1alpha1.ConditionCannotPage: {
		Reason: v1alpha1.EventPagingRestored,
		Format: "the problem that kept alerts from paging anyone (%s) has ended",
	}},
}
