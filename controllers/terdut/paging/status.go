package paging

import (
	"context"
	"fmt"
	"time"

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

// ReportOutage reports whether the server of a team is down. After outageGrace it writes the condition, because the end of the
// reconcile writes nothing during an outage. Once the server is up, it removes that condition from the status.
func ReportOutage(ctx context.Context, resolver *access.Resolver, w *status.Writer, team *v1alpha1.TerdutTeam) (down bool, err error) {
	since, err := outageOf(ctx, resolver, team)
	if err != nil {
		return false, err
	}
	if since.IsZero() {
		if c := Current(team); c != nil && c.Reason == v1alpha1.ReasonServerDown {
			meta.RemoveStatusCondition(&team.Status.Conditions, c.Type)
		}
		return false, nil
	}
	if wait := outageGrace - w.Now().Sub(since); wait > 0 {
		w.RequeueAfter(wait)
		return true, nil
	}
	err = w.SaveConditions(ctx, serverDown(team))
	if apierrors.IsConflict(err) {
		return true, status.ErrStale
	}
	return true, err
}

// outageOf returns since when the server of a team has been down, or the zero time. A team that is not on the server, or not
// admitted, learns nothing about it.
func outageOf(ctx context.Context, resolver *access.Resolver, team *v1alpha1.TerdutTeam) (time.Time, error) {
	if record.Of(team) == nil {
		return time.Time{}, nil
	}
	server, err := resolver.Server(ctx, team)
	since := DownSince(server)
	if since.IsZero() {
		return time.Time{}, err
	}
	if admitted, admitErr := resolver.Admits(ctx, server, team.Namespace, false); !admitted {
		return time.Time{}, admitErr
	}
	return since, nil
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
	if c := Current(team); c != nil && (c.Status == metav1.ConditionTrue || findUnknownUser(rules) != nil) {
		return w.SaveConditions(ctx, *c)
	}
	meta.RemoveStatusCondition(&source.Status.Conditions, v1alpha1.ConditionCannotPage)
	return w.Save(ctx)
}
