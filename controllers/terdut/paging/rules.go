package paging

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
)

// appliedRule returns the rule whose spec is the policy of this team on the server, or nil.
func (f *facts) appliedRule() *v1alpha1.TerdutEscalationRule {
	for _, rule := range f.rules {
		isReady := record.Ready(rule).Status == metav1.ConditionTrue && rule.Status.ObservedGeneration == rule.Generation
		if isReady && record.HasPolicyOf(rule, record.Of(f.team)) {
			return rule
		}
	}
	return nil
}

// isPending reports whether no rule is applied, and one is about to be tried.
func (f *facts) isPending() bool {
	return f.appliedRule() == nil && slices.ContainsFunc(f.rules, isUntried)
}

// needsPolicy reports whether the condition depends on the policy on the server.
func (f *facts) needsPolicy() bool { return f.appliedRule() == nil && !f.isPending() }

// isUntried reports whether the spec of a rule was not reconciled yet, or only before its team was on the server.
func isUntried(rule *v1alpha1.TerdutEscalationRule) bool {
	ready := record.Ready(rule)
	return ready.ObservedGeneration != rule.Generation ||
		ready.Reason == v1alpha1.ReasonWaitingForTeam || ready.Reason == v1alpha1.ReasonWaitingForServer
}

// wasApplied reports whether any generation of a rule was applied.
func wasApplied(rule *v1alpha1.TerdutEscalationRule) bool { return rule.Status.ObservedGeneration > 0 }

// findUnknownUser returns a rule that names an unknown user, or nil.
func findUnknownUser(rules []*v1alpha1.TerdutEscalationRule) *v1alpha1.TerdutEscalationRule {
	for _, rule := range rules {
		if record.Ready(rule).Reason == v1alpha1.ReasonUserNotFound {
			return rule
		}
	}
	return nil
}
