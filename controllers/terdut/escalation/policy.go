package escalation

import (
	"fmt"
	"slices"
	"time"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/remote"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// userRetry is the time between two looks for an unknown user. Nothing announces a new user.
const userRetry = time.Minute

// render returns the policy that a rule asks for, with user IDs for usernames. An unknown user is an error, so that the policy
// on the server stays as it is. server is the name of the TerdutServer.
func render(rule *v1alpha1.TerdutEscalationRule, users []terdutapi.User, server string) (terdutapi.EscalationPolicy, error) {
	policy := terdutapi.EscalationPolicy{
		RepeatCount: int(rule.Spec.RepeatCount), FallbackTopic: rule.Spec.FallbackTopic, Levels: []terdutapi.EscalationLevel{},
	}
	for i, level := range rule.Spec.Levels {
		targets := []terdutapi.EscalationTarget{}
		for j, target := range level.Targets {
			rendered := terdutapi.EscalationTarget{Kind: terdutapi.TargetKind(target.Kind)}
			if target.Kind == v1alpha1.TargetUser {
				found := slices.IndexFunc(users, func(user terdutapi.User) bool { return user.Username == target.Username })
				if found < 0 {
					field := fmt.Sprintf("spec.levels[%d].targets[%d].username", i, j)
					return terdutapi.EscalationPolicy{}, userNotFound(field, target.Username, users, server)
				}
				rendered.UserID = new(users[found].ID)
			}
			targets = append(targets, rendered)
		}
		policy.Levels = append(policy.Levels, terdutapi.EscalationLevel{Timeout: string(level.Timeout), Targets: targets})
	}
	return policy, nil
}

// userNotFound returns the error for an unknown username. It suggests a similar name, so that nobody creates a second account.
func userNotFound(field, name string, users []terdutapi.User, server string) error {
	advice := "the rule is not applied until you remove that target, the user signs in once, " +
		"or an administrator creates the account; for a new server see spec.bootstrap.firstUser of TerdutServer " + server
	if i := slices.IndexFunc(users, func(user terdutapi.User) bool { return remote.SameName(user.Username, name) }); i >= 0 {
		advice = fmt.Sprintf("write %q if you mean that user", users[i].Username)
	}
	err := status.Waiting(v1alpha1.ConditionReferencesResolved, v1alpha1.ReasonUserNotFound,
		"%s: the server has no user %q: %s", field, name, advice)
	return status.RetryAfter(err, userRetry)
}

// namesUsers reports whether any target of a rule is a user.
func namesUsers(rule *v1alpha1.TerdutEscalationRule) bool {
	isUser := func(target v1alpha1.EscalationTarget) bool { return target.Kind == v1alpha1.TargetUser }
	hasUser := func(level v1alpha1.EscalationLevel) bool { return slices.ContainsFunc(level.Targets, isUser) }
	return slices.ContainsFunc(rule.Spec.Levels, hasUser)
}

// precedes reports whether another rule of the team has the better right to its policy. The rule that has recorded the policy
// comes first, and otherwise the older rule.
func precedes(other, rule *v1alpha1.TerdutEscalationRule) bool {
	otherHolds, ruleHolds := record.Of(other) != nil, record.Of(rule) != nil
	switch {
	case !otherHolds && other.DeletionTimestamp != nil:
		return false
	case otherHolds != ruleHolds:
		return otherHolds
	}
	return remote.Older(other, rule)
}
