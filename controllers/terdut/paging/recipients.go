package paging

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// reachability describes whether a team's pages can reach a person.
type reachability int

const (
	// unknown means that the outcome depends on a schedule or on server settings that the operator cannot see.
	unknown reachability = iota
	nobody
	somebody
)

// recipients contains the paging targets of one or all levels of an escalation. A TerdutEscalationRule identifies users by
// username, whereas an escalation policy on the server identifies them by ID.
type recipients struct {
	usernames   []string
	userIDs     []int64
	hasOnCall   bool
	hasFallback bool
}

func recipientsOfRule(rule *v1alpha1.TerdutEscalationRule) recipients {
	out := recipientsOfLevels(rule.Spec.Levels...)
	out.hasFallback = rule.Spec.FallbackTopic != ""
	return out
}

func recipientsOfLevels(levels ...v1alpha1.EscalationLevel) (out recipients) {
	for _, level := range levels {
		for _, target := range level.Targets {
			if target.Kind == v1alpha1.TargetUser {
				out.usernames = append(out.usernames, target.Username)
			} else {
				out.hasOnCall = true
			}
		}
	}
	return out
}

func recipientsOfPolicy(policy *terdutapi.EscalationPolicy) recipients {
	out := recipients{hasFallback: policy.FallbackTopic != ""}
	for _, level := range policy.Levels {
		for _, target := range level.Targets {
			if target.Kind == terdutapi.TargetUser {
				out.userIDs = append(out.userIDs, ptr.Deref(target.UserID, 0))
			} else {
				out.hasOnCall = true
			}
		}
	}
	return out
}

// recipients returns the paging targets of the team's applied TerdutEscalationRule. If no rule is applied, it returns
// the targets of the escalation policy on the server.
func (f *facts) recipients() recipients {
	if rule := f.appliedRule(); rule != nil {
		return recipientsOfRule(rule)
	}
	return recipientsOfPolicy(f.policy)
}

// needsUsers reports whether the server's list of users is needed to compute the team's CannotPage condition.
func (f *facts) needsUsers() bool {
	hasNoPolicy := f.policy == nil || len(f.policy.Levels) == 0
	if f.isPending() || (f.appliedRule() == nil && hasNoPolicy) {
		return false
	}
	return !f.hasFallback() && (notifySettings(f.server) != nil || f.appliedRule() == nil)
}

// hasFallback reports whether a fallback ntfy topic is configured, either in the team's escalation or in the
// TerdutServer's spec. The fallback topic receives the pages that reach no one else.
func (f *facts) hasFallback() bool {
	notify := notifySettings(f.server)
	return f.recipients().hasFallback || (notify != nil && notify.FallbackTopic != "")
}

// reach determines whether a page for the team can reach a person.
func (f *facts) reach() reachability {
	switch {
	case notifySettings(f.server) == nil && f.needsUsers() && f.recipients().areGone(f.users):
		return nobody
	case notifySettings(f.server) == nil:
		return unknown
	case f.hasFallback():
		return somebody
	}
	return f.recipients().among(f.users, f.shift)
}

// among determines whether any of the recipients is a user with an ntfy topic. If only the on-call target could match
// and the shift is unknown, so is the result.
func (r recipients) among(users []terdutapi.User, shift terdut.Shift) reachability {
	reached := nobody
	for i := range users {
		user := &users[i]
		if user.NtfyTopic == "" {
			continue
		}
		if r.includes(user, shift) {
			return somebody
		}
		if r.hasOnCall && !shift.IsKnown {
			reached = unknown
		}
	}
	return reached
}

func (r recipients) includes(user *terdutapi.User, shift terdut.Shift) bool {
	isOnCall := r.hasOnCall && shift.IsKnown && shift.UserID == user.ID
	return isOnCall || slices.Contains(r.usernames, user.Username) || slices.Contains(r.userIDs, user.ID)
}

// whySilent explains why none of the recipients can be paged.
func (r recipients) whySilent(users []terdutapi.User, shift terdut.Shift) string {
	var causes []string
	if r.hasOnCall && shift.IsKnown && shift.UserID == 0 {
		causes = append(causes, "nobody is on call today")
	}
	for i := range users {
		if r.includes(&users[i], shift) {
			causes = append(causes, fmt.Sprintf("user %q has no ntfy topic", users[i].Username))
		}
	}
	return cmp.Or(status.Shorten(strings.Join(causes, ", ")), "none of its users has an ntfy topic")
}

// notifySettings returns the ntfy settings in a TerdutServer's spec. It returns nil if the settings that the server
// really uses cannot be derived from the spec. That is the case if the server is external, has custom arguments, or
// receives an ntfy-related variable through extraEnv.
func notifySettings(server *v1alpha1.TerdutServer) *v1alpha1.ServerNotify {
	isAboutNtfy := func(v v1alpha1.ServerEnvVar) bool {
		return v.Name == wire.EnvNtfyURL || strings.Contains(v.Name, "NTFY")
	}
	if server.Spec.External != nil || len(server.Spec.Args) > 0 || slices.ContainsFunc(server.Spec.ExtraEnv, isAboutNtfy) {
		return nil
	}
	return new(ptr.Deref(server.Spec.Notify, v1alpha1.ServerNotify{}))
}

// LacksNtfy reports whether a TerdutServer's spec shows that the server has no ntfy URL, and therefore cannot send any
// pages.
func LacksNtfy(server *v1alpha1.TerdutServer) bool {
	notify := notifySettings(server)
	return notify != nil && notify.NtfyURL == ""
}

// areGone reports whether every target is a user who does not exist on the server.
func (r recipients) areGone(users []terdutapi.User) bool {
	isTarget := func(user terdutapi.User) bool { return r.includes(&user, terdut.Shift{}) }
	return !r.hasOnCall && !slices.ContainsFunc(users, isTarget)
}
