package team

import (
	"context"
	"fmt"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/access"
)

// This file keeps the condition CannotPage. It is absent from a team that is well and has no Event, so that it costs a new
// team nothing, and each team two writes for an outage.

const (
	// outageGrace is how long a server is down before its teams say so. A quick restart then writes to none of them.
	outageGrace = 15 * time.Second
	// policyRetry is the time between two attempts to read the policy of a team.
	policyRetry = 30 * time.Second
)

// reportOutage writes the condition if the server has been down for outageGrace, and reports whether the server is down. It does
// not wait for the end of the reconcile, which writes nothing during an outage. The message has no cause: that
// may change many times, and is the business of the server's owner.
func (r *Reconciler) reportOutage(ctx context.Context, w *status.Writer, team *v1alpha1.TerdutTeam) (down bool, err error) {
	if access.Recorded(team) == nil {
		return false, nil
	}
	since, err := r.Access.DownSince(ctx, team)
	if err != nil || since.IsZero() {
		return false, err
	}
	if wait := outageGrace - w.Now().Sub(since); wait > 0 {
		w.RequeueAfter(wait)
		return true, nil
	}
	err = w.SaveConditions(ctx, status.True(v1alpha1.ConditionCannotPage, v1alpha1.ReasonServerDown,
		fmt.Sprintf("TerdutServer %s is down, so alerts page nobody: tell its owner", access.ServerOf(team))))
	if apierrors.IsConflict(err) {
		err = status.ErrStale
	}
	return true, err
}

// endOutage removes the condition if it is that of an outage.
func endOutage(team *v1alpha1.TerdutTeam) {
	if c := access.CannotPage(team); c != nil && c.Reason == v1alpha1.ReasonServerDown {
		meta.RemoveStatusCondition(&team.Status.Conditions, c.Type)
	}
}

// observePaging returns the condition for a team whose server is up, or removes it if there is nothing to report. If something
// cannot be read, it is tried again soon.
func (r *Reconciler) observePaging(ctx context.Context, w *status.Writer, team *v1alpha1.TerdutTeam, at *access.Target) []metav1.Condition {
	found, err := r.pagingCondition(ctx, w, team, at)
	switch {
	case err != nil:
		logf.FromContext(ctx).Error(err, "find out whether the team has anybody to page")
		w.RequeueAfter(policyRetry)
	case found == nil:
		meta.RemoveStatusCondition(&team.Status.Conditions, v1alpha1.ConditionCannotPage)
	default:
		return []metav1.Condition{*found}
	}
	return nil
}

// pagingCondition returns the condition, or nil for a team that gets no alerts or has a rule that may reach somebody.
func (r *Reconciler) pagingCondition(
	ctx context.Context, w *status.Writer, team *v1alpha1.TerdutTeam, at *access.Target,
) (*metav1.Condition, error) {
	sources, err := r.Access.OthersOfTeam(ctx, team, &v1alpha1.TerdutAlertSourceList{}, team.Name)
	if err != nil || len(sources) == 0 {
		return nil, err
	}
	if notify := notifySettings(at.Object); notify != nil && notify.NtfyURL == "" {
		return nobodyToPage(team, "is on a server without ntfy",
			fmt.Sprintf("ask the owner of TerdutServer %s to set spec.notify.ntfyURL", access.ServerOf(team))), nil
	}
	rules, err := r.Access.OthersOfTeam(ctx, team, &v1alpha1.TerdutEscalationRuleList{}, team.Name)
	if err != nil {
		return nil, err
	}
	for _, other := range rules {
		if rule, ok := other.(*v1alpha1.TerdutEscalationRule); ok && !access.IsStuck(rule) {
			return ruleCondition(ctx, w, team, at, rule)
		}
	}
	switch leaving, leavingErr := r.Access.RuleIsLeaving(ctx, team); {
	case leavingErr != nil || leaving:
		w.RequeueAfter(policyRetry) // no event of that rule leads to this team
		return nil, leavingErr
	case len(rules) == 0:
		return policyCondition(ctx, w, team, at, "has no TerdutEscalationRule", "create one")
	}
	return policyCondition(ctx, w, team, at,
		"has a TerdutEscalationRule that is not applied", "see kubectl -n "+team.Namespace+" get tesc")
}

// ruleCondition returns the condition if a rule is applied and reaches nobody, or else nil.
func ruleCondition(
	ctx context.Context, w *status.Writer, team *v1alpha1.TerdutTeam, at *access.Target, rule *v1alpha1.TerdutEscalationRule,
) (*metav1.Condition, error) {
	if rule.Status.ObservedGeneration != rule.Generation {
		return nil, nil
	}
	reached, err := recipientsOfRule(rule).reach(ctx, w, at)
	if err != nil || reached != nobody {
		return nil, err
	}
	return nobodyToPage(team, "has no user with an ntfy topic in its escalation",
		"give one of them a topic on the server, or set spec.fallbackTopic of TerdutEscalationRule "+rule.Name), nil
}

// policyCondition returns the condition for a team to which no rule applies, from the policy on the server. A team without a
// policy is read once for each cause, and when a reconcile is forced.
func policyCondition(
	ctx context.Context, w *status.Writer, team *v1alpha1.TerdutTeam, at *access.Target, cause, advice string,
) (*metav1.Condition, error) {
	noPolicy := nobodyToPage(team, cause, advice)
	known := meta.FindStatusCondition(team.Status.Conditions, v1alpha1.ConditionCannotPage)
	fresh := known == nil || w.Forced() || !strings.Contains(known.Message, cause)
	if !fresh && known.Message == noPolicy.Message {
		return noPolicy, nil
	}
	policy, err := at.Policy(ctx, access.Recorded(team).ID, fresh)
	if err != nil || len(policy.Levels) == 0 {
		return noPolicy, err
	}
	reached, err := recipientsOfPolicy(policy).reach(ctx, w, at)
	if err != nil {
		return nil, err
	}
	if reached == nobody {
		return nobodyToPage(team, cause+", and its policy on the server has no user with an ntfy topic", advice), nil
	}
	unmanaged := status.False(v1alpha1.ConditionCannotPage, v1alpha1.ReasonUnmanagedPolicy,
		fmt.Sprintf("TerdutTeam %q %s. The server has an escalation policy for it", team.Name, cause))
	if reached == unknown {
		unmanaged.Status = metav1.ConditionUnknown
		unmanaged.Message += ", and only a test alert shows whether that reaches anybody"
	}
	return &unmanaged, nil
}

func nobodyToPage(team *v1alpha1.TerdutTeam, cause, advice string) *metav1.Condition {
	return new(status.True(v1alpha1.ConditionCannotPage, v1alpha1.ReasonNobodyToPage,
		fmt.Sprintf("TerdutTeam %q %s, so its alerts page nobody: %s", team.Name, cause, advice)))
}
