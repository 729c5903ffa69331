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

// outageGrace is how long a server must be down before the outage is reported in the status of its TerdutTeams. The
// delay prevents a quick restart of the server from causing a status update on every team.
const outageGrace = 15 * time.Second

// rateLimitGrace is how long a server may respond to the operator's health probe with HTTP 429 before it is considered
// down.
const rateLimitGrace = 2 * time.Minute

// nonOutageReasons lists the reasons for which a TerdutServer's Available condition can be False while the server keeps
// running normally. These reasons do not count as an outage. If the server also stops responding, the condition changes
// to a different reason.
//
// AlertsRefused is included because a server that rejects the alerts sent to one webhook may still accept those sent to
// another.
var nonOutageReasons = []string{
	v1alpha1.ReasonSecretNotFound, v1alpha1.ReasonSecretKeyMissing, v1alpha1.ReasonInvalid, v1alpha1.ReasonApplyFailed,
	v1alpha1.ReasonNameConflict, v1alpha1.ReasonAlertsRefused,
}

// DownSince returns the time from which a TerdutServer is considered down, based on its Available condition. It returns
// the zero time if the server is up or the argument is nil. For a server that is rate limiting the operator, the time
// may still be in the future.
func DownSince(server *v1alpha1.TerdutServer) time.Time {
	if server == nil {
		return time.Time{}
	}
	c := meta.FindStatusCondition(server.Status.Conditions, v1alpha1.ConditionAvailable)
	if c == nil || c.Status == metav1.ConditionTrue || slices.Contains(nonOutageReasons, c.Reason) {
		return time.Time{}
	}
	if c.Reason == v1alpha1.ReasonRateLimited {
		return c.LastTransitionTime.Add(rateLimitGrace)
	}
	return c.LastTransitionTime.Time
}

// serverDown returns the CannotPage condition for a TerdutTeam whose server is down. The message omits the cause of the
// outage, which may change many times and is only relevant to the server's owner.
func serverDown(team *v1alpha1.TerdutTeam) metav1.Condition {
	return status.True(v1alpha1.ConditionCannotPage, v1alpha1.ReasonServerDown,
		fmt.Sprintf("TerdutServer %s is down, so alerts cannot page anyone. Contact the server's owner",
			record.ServerOf(team)))
}

// serverMissing returns the CannotPage condition for a TerdutTeam whose TerdutServer was deleted. An external server may
// still be running, but nothing checks that any more.
func serverMissing(team *v1alpha1.TerdutTeam) metav1.Condition {
	return status.True(v1alpha1.ConditionCannotPage, v1alpha1.ReasonServerDown,
		fmt.Sprintf("TerdutServer %s no longer exists, so alerts might not page anyone. Contact the server's owner",
			record.ServerOf(team)))
}

// isLockedOut reports whether the operator lacks an API key that the server accepts. A problem in the TerdutServer's
// Bootstrapped condition is not sufficient evidence, because a key rotation can fail while the current key still works.
// The function therefore also tries to list the server's teams.
func isLockedOut(ctx context.Context, servers *terdut.Clients, server *v1alpha1.TerdutServer) bool {
	if !mayLackKey(server) {
		return false
	}
	// After an error, the returned client is nil. The error itself can be ignored, because the TerdutServer's status
	// reports it.
	at, _ := servers.Unthrottled(ctx, server)
	if at == nil {
		return true
	}
	_, err := at.Teams(ctx, false)
	return err != nil
}

// mayLackKey reports whether a TerdutServer's Bootstrapped condition shows a problem with the operator's API key. It
// returns false if server is nil.
func mayLackKey(server *v1alpha1.TerdutServer) bool {
	if server == nil {
		return false
	}
	c := meta.FindStatusCondition(server.Status.Conditions, v1alpha1.ConditionBootstrapped)
	return c != nil && c.Status != metav1.ConditionTrue
}

// lockedOut returns the CannotPage condition for a TerdutTeam whose server accepts none of the operator's API keys. The
// condition's status is Unknown, because the operator cannot inspect the server.
func lockedOut(team *v1alpha1.TerdutTeam) metav1.Condition {
	return metav1.Condition{
		Type: v1alpha1.ConditionCannotPage, Status: metav1.ConditionUnknown, Reason: v1alpha1.ReasonOperatorKeyRejected,
		Message: fmt.Sprintf("TerdutServer %s rejects the operator's API key, and may also have lost this team's "+
			"webhooks. Contact the server's owner",
			record.ServerOf(team)),
	}
}
