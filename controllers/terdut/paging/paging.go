// Package paging determines whether the alerts of a team can reach a person, and reports any problem in the
// TerdutTeam's CannotPage condition.
//
// [Observe] handles a server that is up. It reads the team's alert sources, escalation rules, policy and users, and
// passes them to a pure function that computes the condition. [ReportOutage] handles a server that is down or that
// rejects the operator's API key.
//
// A healthy team has no CannotPage condition at all, which keeps status updates to a minimum. A new team needs no
// update for this condition. An outage costs two updates per team: one to add the condition, and one to remove it.
package paging

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// facts contains the state from which the CannotPage condition of a TerdutTeam is computed while its server is up.
type facts struct {
	team   *v1alpha1.TerdutTeam
	server *v1alpha1.TerdutServer
	// hasSource is true if at least one TerdutAlertSource refers to the team.
	hasSource bool
	// hasNoWebhook is true if all of those alert sources have lost their integrations and cannot replace them.
	hasNoWebhook bool
	// isLost is true if the server no longer lists the team, and the operator could not recreate or regain it.
	isLost bool
	// rules contains the TerdutEscalationRules that refer to the team.
	rules []*v1alpha1.TerdutEscalationRule
	// ruleIsLeaving is true if an escalation rule's teamRef was changed to another team, and the rule has not yet
	// cleared the escalation policy that it set for this team.
	ruleIsLeaving bool
	// policy is the team's escalation policy on the server. It is only read if needsPolicy returns true, and is nil if
	// it was not read or the read failed.
	policy *terdutapi.EscalationPolicy
	// users contains the server's users. They are only read if needsUsers returns true.
	users []terdutapi.User
	// shift is today's entry of the schedule. It is only read if the result depends on it.
	shift terdut.Shift
}

// condition computes the CannotPage condition of a TerdutTeam. It returns nil if there is no problem to report, which
// is always the case for a team without alert sources.
func condition(f *facts) *metav1.Condition {
	switch rule := f.appliedRule(); {
	case !f.hasSource:
		return nil
	case LacksNtfy(f.server):
		message := fmt.Sprintf("TerdutTeam %q uses a server on which ntfy is not configured, so its alerts cannot "+
			"page anyone. Ask the owner of TerdutServer %s to set spec.notify.ntfyURL",
			f.team.Name, record.ServerOf(f.team))
		return new(status.True(v1alpha1.ConditionCannotPage, v1alpha1.ReasonNobodyToPage, message))
	case f.isLost:
		return f.nobodyToPage("has lost its team on the server", "see its Synced condition")
	case f.hasNoWebhook:
		return f.nobodyToPage("has lost its webhooks", "see kubectl -n "+f.team.Namespace+" get terdutalertsources")
	// An escalation rule is about to be reconciled. Keep the current condition for now, because the problem is only
	// solved once the policy is on the server.
	case f.isPending():
		return Current(f.team)
	case rule == nil:
		return conditionWithoutRule(f)
	case f.reach() == nobody:
		return f.nobodyToPage("has an escalation rule that reaches nobody ("+f.recipients().whySilent(f.users, f.shift)+")",
			"correct this on the server, or set spec.fallbackTopic of TerdutEscalationRule "+rule.Name)
	}
	return nil
}

// conditionWithoutRule computes the CannotPage condition for a team that has no successfully applied
// TerdutEscalationRule. The result is based on the escalation policy that currently exists on the server.
func conditionWithoutRule(f *facts) *metav1.Condition {
	cause, advice := "has no TerdutEscalationRule", "create a TerdutEscalationRule for the team"
	if len(f.rules) > 0 {
		cause, advice = "has a TerdutEscalationRule that is not applied", "see kubectl -n "+f.team.Namespace+" get tesc"
	}
	withUnknownUser := findUnknownUser(f.rules)
	if withUnknownUser != nil {
		cause = "has a TerdutEscalationRule with an unknown user"
		problem := warning.Of(withUnknownUser).TrimFrom(record.Ready(withUnknownUser).Message)
		advice = fmt.Sprintf("see TerdutEscalationRule %q: %s", withUnknownUser.Name, problem)
	}
	switch {
	case f.policy == nil && (Current(f.team) != nil || f.ruleIsLeaving || slices.ContainsFunc(f.rules, wasApplied)):
		return Current(f.team)
	case f.policy == nil:
		return f.nobodyToPage(cause+", and its escalation policy could not be read from the server", advice)
	case len(f.policy.Levels) == 0:
		return f.nobodyToPage(cause, advice)
	case f.reach() == nobody:
		return f.nobodyToPage(cause+", and its policy on the server reaches nobody ("+
			f.recipients().whySilent(f.users, f.shift)+")", advice)
	case f.ruleIsLeaving:
		return nil
	}
	unmanaged := status.False(v1alpha1.ConditionCannotPage, v1alpha1.ReasonUnmanagedPolicy,
		fmt.Sprintf("TerdutTeam %q %s. The server has an escalation policy for it", f.team.Name, cause))
	if f.reach() == unknown {
		unmanaged.Status = metav1.ConditionUnknown
		unmanaged.Message += ", and only a test alert shows whether that reaches anybody"
	}
	if withUnknownUser != nil {
		unmanaged.Message += ": " + advice
	}
	return &unmanaged
}

// nobodyToPage returns the CannotPage condition for a team whose escalation policy reaches no one. The message only
// says that alerts "might" not page anyone, because a real terdut-server may still page the person on call.
func (f *facts) nobodyToPage(cause, advice string) *metav1.Condition {
	return new(status.True(v1alpha1.ConditionCannotPage, v1alpha1.ReasonNobodyToPage,
		fmt.Sprintf("TerdutTeam %q %s, so its alerts might not page anyone: %s", f.team.Name, cause, advice)))
}

// Current returns the CannotPage condition from a TerdutTeam's status. It returns nil if the team has no such
// condition.
func Current(team *v1alpha1.TerdutTeam) *metav1.Condition {
	return meta.FindStatusCondition(team.Status.Conditions, v1alpha1.ConditionCannotPage)
}
