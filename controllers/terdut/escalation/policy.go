package escalation

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/remote"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// userRetry is the interval for checking again whether a user who is named in an escalation rule exists on the server.
// Polling is needed because the operator is not notified of new users.
const userRetry = time.Minute

// render converts a TerdutEscalationRule into the escalation policy for the server, replacing usernames with user IDs.
// The server argument is the name of the TerdutServer, for use in errors.
//
// If a username is unknown, render returns an error together with the policy for the other targets, so that one entry
// does not block the rest. That policy has no levels if it is not certain to reach somebody, and must then not replace
// the existing one. An on-call target is not certain, because the schedule may be empty.
func render(rule *v1alpha1.TerdutEscalationRule, users []terdutapi.User, server string) (terdutapi.EscalationPolicy, error) {
	policy := terdutapi.EscalationPolicy{
		RepeatCount: int(rule.Spec.RepeatCount), FallbackTopic: rule.Spec.FallbackTopic, Levels: []terdutapi.EscalationLevel{},
	}
	reachesSomebody := rule.Spec.FallbackTopic != ""
	var unknownField, unknownName string
	for i, level := range rule.Spec.Levels {
		var targets []terdutapi.EscalationTarget
		for j, target := range level.Targets {
			rendered := terdutapi.EscalationTarget{Kind: terdutapi.TargetKind(target.Kind)}
			if target.Kind == v1alpha1.TargetUser {
				found := slices.IndexFunc(users, func(user terdutapi.User) bool { return user.Username == target.Username })
				if found < 0 {
					unknownField = cmp.Or(unknownField, fmt.Sprintf("spec.levels[%d].targets[%d].username", i, j))
					unknownName = cmp.Or(unknownName, target.Username)
					continue
				}
				rendered.UserID = new(users[found].ID)
				reachesSomebody = reachesSomebody || users[found].NtfyTopic != ""
			}
			targets = append(targets, rendered)
		}
		if len(targets) > 0 {
			policy.Levels = append(policy.Levels, terdutapi.EscalationLevel{Timeout: string(level.Timeout), Targets: targets})
		}
	}
	switch {
	case unknownField == "":
		return policy, nil
	case reachesSomebody && len(policy.Levels) > 0:
		return policy, userNotFound(unknownField, unknownName, users, server, "the rule is applied without its unknown users")
	}
	return terdutapi.EscalationPolicy{}, userNotFound(unknownField, unknownName, users, server, "the rule is not applied")
}

// userNotFound returns the status error for a username that does not exist on the server. If a user with a similar name
// exists, the message suggests that name, so that no one creates a second account for the same person.
func userNotFound(field, name string, users []terdutapi.User, server, outcome string) error {
	advice := outcome + " until you remove that target, the user signs in once, " +
		"or an administrator creates the account; for a new server see spec.bootstrap.firstUser of TerdutServer " + server
	if i := slices.IndexFunc(users, func(user terdutapi.User) bool { return remote.SameName(user.Username, name) }); i >= 0 {
		advice = fmt.Sprintf("write %q if you mean that user", users[i].Username)
	}
	err := status.Waiting(v1alpha1.ConditionReferencesResolved, v1alpha1.ReasonUserNotFound,
		"%s: the server has no user %q: %s", field, name, advice)
	return status.RetryAfter(err, userRetry)
}

// checkReadable checks an existing escalation policy before a rule overwrites it for the first time. It returns an
// error if a level of the policy has no timeout. A missing timeout indicates that the server uses a different property
// name than the operator assumes, so the server might replace the rule's timeouts with a default.
func checkReadable(policy *terdutapi.EscalationPolicy) error {
	if !slices.ContainsFunc(policy.Levels, func(level terdutapi.EscalationLevel) bool { return level.Timeout == "" }) {
		return nil
	}
	return status.Unknown(v1alpha1.ConditionSynced, v1alpha1.ReasonUnexpectedAnswer,
		"the response to %s contains an escalation level without the property %q, so the operator leaves the team's "+
			"policy unchanged. "+status.CheckServer,
		wire.Masked(wire.GetEscalation), wire.EscalationLevelTimeout)
}

// namesUsers reports whether an escalation rule targets any user by name.
func namesUsers(rule *v1alpha1.TerdutEscalationRule) bool {
	isUser := func(target v1alpha1.EscalationTarget) bool { return target.Kind == v1alpha1.TargetUser }
	hasUser := func(level v1alpha1.EscalationLevel) bool { return slices.ContainsFunc(level.Targets, isUser) }
	return slices.ContainsFunc(rule.Spec.Levels, hasUser)
}

// claim ranks how strongly a TerdutEscalationRule is entitled to manage its team's escalation policy. If several rules
// refer to the same team, the one with the greatest claim wins.
type claim int

const (
	noClaim claim = iota
	// lost means that the rule managed the escalation policy before the team was recreated on the server.
	lost
	// changed means that the rule's status records the team's escalation policy, but the rule's current spec has not
	// been applied. For example, its teamRef may have been changed to another team and back.
	changed
	// holding means that the rule's current spec has been applied as the team's escalation policy.
	holding
)

func claimOf(rule *v1alpha1.TerdutEscalationRule, team *v1alpha1.RemoteIdentity) claim {
	isHere, isApplied := record.HasPolicyOf(rule, team), rule.Status.ObservedGeneration == rule.Generation
	switch {
	case isHere && isApplied:
		return holding
	case isHere:
		return changed
	case isApplied && record.Of(rule) != nil, record.HasStayed(rule):
		return lost
	}
	return noClaim
}

// precedes reports whether one escalation rule (other) takes precedence over a second one (rule) for managing a team's
// escalation policy. If both have the same claim, the older rule wins. A rule that is being deleted and has no claim
// never takes precedence.
func precedes(other, rule *v1alpha1.TerdutEscalationRule, team *v1alpha1.RemoteIdentity) bool {
	theirs, ours := claimOf(other, team), claimOf(rule, team)
	switch {
	case theirs == noClaim && other.DeletionTimestamp != nil:
		return false
	case theirs != ours:
		return theirs > ours
	}
	return remote.Older(other, rule)
}
