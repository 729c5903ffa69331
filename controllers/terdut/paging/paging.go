// Package paging answers whether a team can page anybody, in the condition CannotPage.
//
// [Observe] reads the facts, and the pure function condition decides. [ReportOutage] covers a server that is down. A team that
// is well does not have the condition, so that it costs a new team no write, and each team two writes for an outage.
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
	// policy is the policy on the server. It is read only if needsPolicy is true.
	policy *terdutapi.EscalationPolicy
	// users are the server's users. They are read only if needsUsers is true.
	users []terdutapi.User
}

// condition returns the condition CannotPage of a team, or nil if there is nothing to report.
func condition(f *facts) *metav1.Condition {
	switch rule := f.activeRule(); {
	case !f.hasSource:
		return nil
	case lacksNtfy(f.server):
		return f.nobodyToPage("is on a server without ntfy",
			fmt.Sprintf("ask the owner of TerdutServer %s to set spec.notify.ntfyURL", record.ServerOf(f.team)))
	case f.isPending():
		return nil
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
	if len(f.policy.Levels) == 0 {
		return f.nobodyToPage(cause, advice)
	}
	unmanaged := status.False(v1alpha1.ConditionCannotPage, v1alpha1.ReasonUnmanagedPolicy,
		fmt.Sprintf("TerdutTeam %q %s. The server has an escalation policy for it", f.team.Name, cause))
	switch f.reach() {
	case nobody:
		return f.nobodyToPage(cause+", and its policy on the server has no user with an ntfy topic", advice)
	case unknown:
		unmanaged.Status = metav1.ConditionUnknown
		unmanaged.Message += ", and only a test alert shows whether that reaches anybody"
	}
	return &unmanaged
}

func (f *facts) nobodyToPage(cause, advice string) *metav1.Condition {
	return new(status.True(v1alpha1.ConditionCannotPage, v1alpha1.ReasonNobodyToPage,
		fmt.Sprintf("TerdutTeam %q %s, so its alerts page nobody: %s", f.team.Name, cause, advice)))
}

// activeRule returns the first rule that is not stuck, or nil.
func (f *facts) activeRule() *v1alpha1.TerdutEscalationRule {
	for _, rule := range f.rules {
		if !IsStuck(rule) {
			return rule
		}
	}
	return nil
}

// isPending reports whether a rule is about to change the policy.
func (f *facts) isPending() bool {
	if rule := f.activeRule(); rule != nil {
		return rule.Status.ObservedGeneration != rule.Generation
	}
	return f.ruleIsLeaving
}

// needsPolicy reports whether the condition depends on the policy on the server.
func (f *facts) needsPolicy() bool { return f.activeRule() == nil && !f.isPending() }

// IsStuck reports whether the server does not get the spec of a rule until somebody acts.
func IsStuck(rule *v1alpha1.TerdutEscalationRule) bool {
	stuck := []string{v1alpha1.ReasonUserNotFound, v1alpha1.ReasonInvalid, v1alpha1.ReasonWaitingForRule, v1alpha1.ReasonPaused}
	return slices.Contains(stuck, record.Ready(rule).Reason)
}

// CannotPage returns the team's condition of that name if it is True, or nil.
func CannotPage(team *v1alpha1.TerdutTeam) *metav1.Condition {
	c := current(team)
	if c == nil || c.Status != metav1.ConditionTrue {
		return nil
	}
	return c
}

// current returns the condition CannotPage that a team has, or nil.
func current(team *v1alpha1.TerdutTeam) *metav1.Condition {
	return meta.FindStatusCondition(team.Status.Conditions, v1alpha1.ConditionCannotPage)
}
