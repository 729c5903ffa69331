package paging

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/access"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
)

// Observe returns the condition CannotPage for a team whose server is up, or removes it from the status if there is nothing to
// report. If a fact cannot be read, the condition stays as it is until the next attempt.
func Observe(ctx context.Context, w *status.Writer, team *v1alpha1.TerdutTeam, at *terdut.Server) []metav1.Condition {
	if record.Of(team) == nil {
		return nil
	}
	f, err := read(ctx, w, team, at)
	if err != nil {
		logf.FromContext(ctx).Error(err, "find out whether the team has anybody to page")
		w.RequeueAfter(policyRetry)
		return nil
	}
	if c := condition(f); c != nil {
		return []metav1.Condition{*c}
	}
	meta.RemoveStatusCondition(&team.Status.Conditions, v1alpha1.ConditionCannotPage)
	return nil
}

// ReportOutage reports whether the server of a team is down, or accepts no key of the operator. It writes the condition, for a
// server that is down after outageGrace, because the end of the reconcile writes nothing during an outage. Afterwards it removes
// that condition from the status.
func ReportOutage(ctx context.Context, resolver *access.Resolver, w *status.Writer, team *v1alpha1.TerdutTeam) (down bool, err error) {
	server, err := troubledServer(ctx, resolver, team)
	if err != nil {
		return false, err
	}
	since := DownSince(server)
	switch wait := outageGrace - w.Now().Sub(since); {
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

// troubledServer returns the server of a team if it is down or may lack the operator's key, and otherwise nil. A team that is not
// on the server, or not admitted, learns nothing about it.
func troubledServer(ctx context.Context, resolver *access.Resolver, team *v1alpha1.TerdutTeam) (*v1alpha1.TerdutServer, error) {
	if record.Of(team) == nil {
		return nil, nil
	}
	server, err := resolver.Server(ctx, team)
	if DownSince(server).IsZero() && !mayLackKey(server) {
		return nil, err
	}
	if admitted, admitErr := resolver.Admits(ctx, server, team.Namespace, false); !admitted {
		return nil, admitErr
	}
	return server, nil
}

// CopyToSource copies the condition of a team to a source that has a controller, such as an Application, which reads it there.
// Other sources are not written, because an outage would cost two writes for each.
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
	// An unknown user is reported even while the previous policy still pages somebody.
	if c := Current(team); c != nil && (c.Reason != v1alpha1.ReasonUnmanagedPolicy || findUnknownUser(rules) != nil) {
		return w.SaveConditions(ctx, *c)
	}
	meta.RemoveStatusCondition(&source.Status.Conditions, v1alpha1.ConditionCannotPage)
	return w.Save(ctx)
}
