package paging

import (
	"context"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
)

// outageGrace is how long a server is down before its teams say so. A quick restart then writes to none of them.
const outageGrace = 15 * time.Second

// rateLimitGrace is how long a server may answer its probe with 429 before it counts as down.
const rateLimitGrace = 2 * time.Minute

// answering are the reasons for which a server is not Available although it runs as before. If it also stops answering, it
// gets another reason. A server that refuses the alerts of one webhook may still accept those of another.
var answering = []string{
	v1alpha1.ReasonSecretNotFound, v1alpha1.ReasonSecretKeyMissing, v1alpha1.ReasonInvalid, v1alpha1.ReasonApplyFailed,
	v1alpha1.ReasonNameConflict, v1alpha1.ReasonAlertsRefused,
}

// DownSince returns since when a server has been down, or the zero time if it is up or nil.
func DownSince(server *v1alpha1.TerdutServer) time.Time {
	if server == nil {
		return time.Time{}
	}
	c := meta.FindStatusCondition(server.Status.Conditions, v1alpha1.ConditionAvailable)
	if c == nil || c.Status == metav1.ConditionTrue || slices.Contains(answering, c.Reason) {
		return time.Time{}
	}
	if c.Reason == v1alpha1.ReasonRateLimited {
		return c.LastTransitionTime.Add(rateLimitGrace)
	}
	return c.LastTransitionTime.Time
}

// serverDown returns the condition of a team during an outage. The message leaves out the cause, which may change many times
// and is the business of the server's owner.
func serverDown(team *v1alpha1.TerdutTeam) metav1.Condition {
	return status.True(v1alpha1.ConditionCannotPage, v1alpha1.ReasonServerDown,
		fmt.Sprintf("TerdutServer %s is down, so alerts page nobody: tell its owner", record.ServerOf(team)))
}

// isLockedOut reports whether the operator has no key that a server accepts. The condition Bootstrapped does not show that by
// itself, because a rotation can fail while the key works.
func isLockedOut(ctx context.Context, servers *terdut.Clients, server *v1alpha1.TerdutServer) bool {
	if !mayLackKey(server) {
		return false
	}
	at, _ := servers.Unthrottled(ctx, server) // nil after an error, which the TerdutServer reports
	if at == nil {
		return true
	}
	_, err := at.Teams(ctx, false)
	return err != nil
}

// mayLackKey reports whether a server, which may be nil, reports a problem with the operator's key.
func mayLackKey(server *v1alpha1.TerdutServer) bool {
	if server == nil {
		return false
	}
	c := meta.FindStatusCondition(server.Status.Conditions, v1alpha1.ConditionBootstrapped)
	return c != nil && c.Status != metav1.ConditionTrue
}

// lockedOut returns the condition of a team whose server the operator cannot read.
func lockedOut(team *v1alpha1.TerdutTeam) metav1.Condition {
	return metav1.Condition{
		Type: v1alpha1.ConditionCannotPage, Status: metav1.ConditionUnknown, Reason: v1alpha1.ReasonOperatorKeyRejected,
		Message: fmt.Sprintf("TerdutServer %s accepts no key of the operator, and may have lost this team's webhooks too: tell its owner",
			record.ServerOf(team)),
	}
}
