package paging

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
)

// appliedRule returns the TerdutEscalationRule whose current spec has been applied as this team's escalation policy on
// the server. It returns nil if there is no such rule.
func (f *facts) appliedRule() *v1alpha1.TerdutEscalationRule {
	for _, rule := range f.rules {
		isReady := record.Ready(rule).Status == metav1.ConditionTrue && rule.Status.ObservedGeneration == rule.Generation
		if isReady && record.HasPolicyOf(rule, record.Of(f.team)) {
			return rule
		}
	}
	return nil
}

// isPending reports whether the team has no applied escalation rule yet, but has a rule that the operator is about to
// reconcile.
func (f *facts) isPending() bool {
	return f.appliedRule() == nil && slices.ContainsFunc(f.rules, isUntried)
}

// needsPolicy reports whether the escalation policy must be read from the server to compute the team's CannotPage
// condition.
func (f *facts) needsPolicy() bool { return f.appliedRule() == nil && !f.isPending() }

// isUntried reports whether the operator has not yet tried to apply an escalation rule's current spec. Either the spec
// has not been reconciled, or the last reconcile was still waiting for the team or the server.
func isUntried(rule *v1alpha1.TerdutEscalationRule) bool {
	ready := record.Ready(rule)
	return ready.ObservedGeneration != rule.Generation ||
		ready.Reason == v1alpha1.ReasonWaitingForTeam || ready.Reason == v1alpha1.ReasonWaitingForServer
}

// wasApplied reports whether any generation of an escalation rule has been applied to the server successfully.
func wasApplied(rule *v1alpha1.TerdutEscalationRule) bool { return rule.Status.ObservedGeneration > 0 }

// findUnknownUser returns the first escalation rule that is not ready because it names a user who does not exist on the
// server. It returns nil if there is no such rule.
func findUnknownUser(rules []*v1alpha1.TerdutEscalationRule) *v1alpha1.TerdutEscalationRule {
	for _, rule := range rules {
		if record.Ready(rule).Reason == v1alpha1.ReasonUserNotFound {
			return rule
		}
	}
	return nil
}
