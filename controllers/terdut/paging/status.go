package paging

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/access"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// Observe computes the CannotPage condition for a TerdutTeam whose server is up, and returns it for the caller to set.
// If there is no problem to report, it removes the condition from the team's status instead. If the inputs cannot be
// read, it leaves the existing condition unchanged and requeues the team.
func Observe(ctx context.Context, w *status.Writer, team *v1alpha1.TerdutTeam, at *terdut.Server) []metav1.Condition {
	f, err := read(ctx, w, team, at)
	if err != nil {
		w.Log(ctx, err, "find out whether the team has anybody to page")
		w.RequeueAfter(policyRetry)
		return nil
	}
	if c := condition(f); c != nil {
		return []metav1.Condition{markStarting(w, f, *c)}
	}
	meta.RemoveStatusCondition(&team.Status.Conditions, v1alpha1.ConditionCannotPage)
	return nil
}

// startGrace is how long a new TerdutTeam may lack a working escalation rule before that causes a Warning Event. A team,
// its alert source and its rule are usually created one after the other.
const startGrace = time.Minute

// markStarting marks the CannotPage condition of a new team whose rule has not been applied yet as normal at first, so
// that it is recorded as a Normal Event. The Warning follows if the condition remains after startGrace.
func markStarting(w *status.Writer, f *facts, c metav1.Condition) metav1.Condition {
	c.Message = strings.TrimSuffix(c.Message, status.AtFirstRemark)
	left := f.team.CreationTimestamp.Add(startGrace).Sub(w.Now())
	awaitsRule := !LacksNtfy(f.server) && !f.isLost && !f.hasNoWebhook && f.appliedRule() == nil
	if c.Status == metav1.ConditionTrue && awaitsRule && left > 0 {
		c.Message += status.AtFirstRemark
		w.AtFirst(c.Type, true)
		w.RequeueAfter(left)
	}
	return c
}

// ReportOutage reports whether a TerdutTeam's server is missing, down or accepts none of the operator's API keys. It
// updates the team's CannotPage condition accordingly. A server must be down for outageGrace before the condition is set.
//
// The function saves the condition itself, because status.Writer.Finish does not write the status of a Ready resource
// during an outage. Once the server has recovered, it removes the condition in memory and leaves the write to the
// caller.
func ReportOutage(ctx context.Context, resolver *access.Resolver, w *status.Writer, team *v1alpha1.TerdutTeam) (down bool, err error) {
	server, isMissing, err := troubledServer(ctx, resolver, team)
	if err != nil {
		return false, err
	}
	since := DownSince(server)
	switch wait := outageGrace - w.Now().Sub(since); {
	case isMissing:
		err = w.SaveConditions(ctx, serverMissing(team))
	case !since.IsZero() && wait > 0:
		w.RequeueAfter(wait)
	case !since.IsZero():
		err = w.SaveConditions(ctx, serverDown(team))
	case isLockedOut(ctx, resolver.Servers, server):
		err = w.SaveConditions(ctx, lockedOut(team))
	default:
		if c := Current(team); c != nil && (c.Reason == v1alpha1.ReasonServerDown || c.Reason == v1alpha1.ReasonOperatorKeyRejected) {
			meta.RemoveStatusCondition(&team.Status.Conditions, c.Type)
		}
		return false, nil
	}
	if apierrors.IsConflict(err) {
		return true, status.ErrStale
	}
	return true, err
}

// troubledServer returns a team's TerdutServer if that server is down or reports a problem with the operator's API key.
// Otherwise it returns nil. It also returns nil if the team has not been created on the server or its namespace is not
// admitted, so that the server's state is not disclosed to that team. isMissing is true if the TerdutServer on which the
// team was created no longer exists.
func troubledServer(
	ctx context.Context, resolver *access.Resolver, team *v1alpha1.TerdutTeam,
) (_ *v1alpha1.TerdutServer, isMissing bool, _ error) {
	if record.Of(team) == nil {
		return nil, false, nil
	}
	server, err := resolver.Server(ctx, team)
	if server == nil && err == nil {
		namespace := record.ServerOf(team).Namespace
		return nil, resolver.Scope.Contains(namespace) && !slices.Contains(resolver.Unreadable, namespace), nil
	}
	if DownSince(server).IsZero() && !mayLackKey(server) {
		return nil, false, err
	}
	if admitted, admitErr := resolver.Admits(ctx, server, team.Namespace, false); !admitted {
		return nil, false, admitErr
	}
	return server, false, nil
}

// CopyToSource copies a TerdutTeam's CannotPage condition to one of its TerdutAlertSources. It only does so if the
// alert source is controlled by another resource, such as an Application, because that resource reads the condition
// from its alert source. Other alert sources are skipped, because every outage would cost two status updates for each
// of them.
func CopyToSource(ctx context.Context, w *status.Writer, source *v1alpha1.TerdutAlertSource) error {
	if metav1.GetControllerOfNoCopy(source) == nil || record.Of(source) == nil {
		return nil
	}
	team := &v1alpha1.TerdutTeam{}
	if err := w.Client.Get(ctx, record.TeamOf(source), team); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("read TerdutTeam %s: %w", record.TeamOf(source), err)
	}
	rules, err := record.List(ctx, w.Client, &v1alpha1.TerdutEscalationRule{}, record.InTeam(record.TeamOf(source)))
	if err != nil {
		return err
	}
	// The UnmanagedPolicy reason is normally not copied. The exception is when an escalation rule names an unknown
	// user, which is reported even while the previous policy still pages someone.
	if c := Current(team); c != nil && (c.Reason != v1alpha1.ReasonUnmanagedPolicy || findUnknownUser(rules) != nil) {
		w.AtFirst(c.Type, warning.Of(team).Has(c.Type, warning.NormalAtFirst))
		return w.SaveConditions(ctx, *c)
	}
	meta.RemoveStatusCondition(&source.Status.Conditions, v1alpha1.ConditionCannotPage)
	return w.Save(ctx)
}
