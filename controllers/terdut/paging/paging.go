// Package paging answers whether a team can page anybody, in the condition CannotPage.
//
// [Observe] reads the facts, and the pure function condition decides. [ReportOutage] covers a server that is down, or that
// rejects the operator's key. A team that is well does not have the condition, so that it costs a new team no write, and each
// team two writes for an outage.
package paging

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// facts are what was read about a team whose server is up.
type facts struct {
	team   *v1alpha1.TerdutTeam
	server *v1alpha1.TerdutServer
	// hasSource is true if an alert source refers to the team.
	hasSource bool
	// rules are the rules that refer to the team.
	rules []*v1alpha1.TerdutEscalationRule
	// ruleIsLeaving is true if a rule refers to another team now, and has not cleared this team's policy yet.
	ruleIsLeaving bool
	// policy is the policy on the server. It is read only if needsPolicy is true, and is nil if that has failed.
	policy *terdutapi.EscalationPolicy
	// users are the server's users. They are read only if needsUsers is true.
	users []terdutapi.User
}

// condition returns the condition CannotPage of a team, or nil if there is nothing to report.
func condition(f *facts) *metav1.Condition {
	switch rule := f.appliedRule(); {
	case !f.hasSource:
		return nil
	case LacksNtfy(f.server):
		message := fmt.Sprintf("TerdutTeam %q is on a server without ntfy, so its alerts page nobody: "+
			"ask the owner of TerdutServer %s to set spec.notify.ntfyURL", f.team.Name, record.ServerOf(f.team))
		return new(status.True(v1alpha1.ConditionCannotPage, v1alpha1.ReasonNobodyToPage, message))
	case f.isPending(): // only a policy ends the condition
		return Current(f.team)
	case rule == nil:
		return conditionWithoutRule(f)
	case f.reach() == nobody:
		return f.nobodyToPage("has no user with an ntfy topic in its escalation",
			"give one of them a topic on the server, or set spec.fallbackTopic of TerdutEscalationRule "+rule.Name)
	}
	return nil
}

// conditionWithoutRule returns the condition of a team to which no rule applies, from the policy on the server.
func conditionWithoutRule(f *facts) *metav1.Condition {
	cause, advice := "has no TerdutEscalationRule", "create one"
	if len(f.rules) > 0 {
		cause, advice = "has a TerdutEscalationRule that is not applied", "see kubectl -n "+f.team.Namespace+" get tesc"
	}
	withUnknownUser := findUnknownUser(f.rules)
	if withUnknownUser != nil {
		advice = fmt.Sprintf("see TerdutEscalationRule %q: %s", withUnknownUser.Name, record.Ready(withUnknownUser).Message)
	}
	switch {
	case f.policy == nil && (Current(f.team) != nil || f.ruleIsLeaving || slices.ContainsFunc(f.rules, wasApplied)):
		return Current(f.team)
	case f.policy == nil:
		return f.nobodyToPage(cause+", and the server shows no policy for it", advice)
	case len(f.policy.Levels) == 0:
		return f.nobodyToPage(cause, advice)
	case f.reach() == nobody:
		return f.nobodyToPage(cause+", and its policy on the server has no user with an ntfy topic", advice)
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

// nobodyToPage returns the condition of a team whose policy reaches nobody. The message says "may", because a real
// server might still page the person on call.
func (f *facts) nobodyToPage(cause, advice string) *metav1.Condition {
	return new(status.True(v1alpha1.ConditionCannotPage, v1alpha1.ReasonNobodyToPage,
		fmt.Sprintf("TerdutTeam %q %s, so its alerts may page nobody: %s", f.team.Name, cause, advice)))
}

// Current returns the condition CannotPage that a team has, or nil.
func Current(team *v1alpha1.TerdutTeam) *metav1.Condition {
	return meta.FindStatusCondition(team.Status.Conditions, v1alpha1.ConditionCannotPage)
}
