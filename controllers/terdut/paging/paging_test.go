package paging

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/terduttest"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// These are the IDs of the server's users in all test cases. Only alice has an ntfy topic.
const (
	alice = iota + 1
	bob
	// carol no longer exists on the server.
	carol
)

// fact modifies the facts of a test case. By default, the team has an alert source and its server has ntfy configured,
// but there is no escalation rule and no policy.
type fact func(*facts)

func noSource(f *facts) { f.hasSource = false }

func noNtfy(f *facts) { f.server.Spec.Notify = nil }

func serverFallback(f *facts) { f.server.Spec.Notify.FallbackTopic = "everybody" }

func external(f *facts) {
	f.server.Spec = v1alpha1.TerdutServerSpec{External: &v1alpha1.ServerExternal{}}
}

func ntfyInExtraEnv(f *facts) {
	f.server.Spec.ExtraEnv = []v1alpha1.ServerEnvVar{{Name: wire.EnvNtfyURL}}
}

func leaving(f *facts) { f.ruleIsLeaving = true }

func createdAgain(f *facts) { f.team.Status.Remote.ID++ }

func unreadable(f *facts) { f.policy = nil }

func reported(f *facts) {
	f.team.Status.Conditions = []metav1.Condition{status.True(v1alpha1.ConditionCannotPage, v1alpha1.ReasonNobodyToPage, "as before")}
}

func noTopics(f *facts) { f.users[0].NtfyTopic = "" }

// rule adds a TerdutEscalationRule whose Ready condition has the given reason. Each target is a username or "oncall".
// An empty reason means that the rule has not been reconciled yet.
func rule(reason string, targets ...string) fact {
	return func(f *facts) {
		r := &v1alpha1.TerdutEscalationRule{ObjectMeta: terduttest.Meta("tenant", "policy")}
		r.Spec.Levels = make([]v1alpha1.EscalationLevel, 1)
		for _, name := range targets {
			target := v1alpha1.EscalationTarget{Kind: v1alpha1.TargetUser, Username: name}
			if name == "oncall" {
				target = v1alpha1.EscalationTarget{Kind: v1alpha1.TargetOnCall}
			}
			r.Spec.Levels[0].Targets = append(r.Spec.Levels[0].Targets, target)
		}
		ready := metav1.Condition{Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, Reason: reason, ObservedGeneration: 1}
		ready.Message = "the message of " + reason
		if reason == v1alpha1.ReasonReady {
			ready.Status = metav1.ConditionTrue
			r.Status.ObservedGeneration = 1
			team := record.Of(f.team)
			r.Status.Remote = &v1alpha1.RemoteIdentity{OwnerUID: r.UID, Server: team.Server, TeamID: team.ID}
		}
		if reason != "" {
			r.Status.Conditions = []metav1.Condition{ready}
		}
		f.rules = append(f.rules, r)
	}
}

func ruleFallback(f *facts) { f.rules[0].Spec.FallbackTopic = "ops" }

func edited(f *facts) { f.rules[0].Generation++ }

// policy sets the team's escalation policy on the server. The user ID 0 represents the person on call.
func policy(userIDs ...int64) fact {
	return func(f *facts) {
		f.policy.Levels = make([]terdutapi.EscalationLevel, 1)
		for _, id := range userIDs {
			target := terdutapi.EscalationTarget{Kind: terdutapi.TargetUser, UserID: &id}
			if id == 0 {
				target = terdutapi.EscalationTarget{Kind: "oncall"}
			}
			f.policy.Levels[0].Targets = append(f.policy.Levels[0].Targets, target)
		}
	}
}

func TestCondition(t *testing.T) {
	const cannotPage, unmanaged, cannotTell = "True NobodyToPage", "False UnmanagedPolicy", "Unknown UnmanagedPolicy"
	for name, c := range map[string]struct {
		facts []fact
		// want is the expected condition as "Status Reason", or "" if there must be none. says is a substring of the
		// expected message.
		want, says string
	}{
		"no source":           {[]fact{noSource}, "", ""},
		"no ntfy":             {[]fact{noNtfy, rule("Ready", "alice")}, cannotPage, "spec.notify.ntfyURL"},
		"ntfy from extraEnv":  {[]fact{noNtfy, ntfyInExtraEnv, rule("Ready", "alice")}, "", ""},
		"no rule, no policy":  {nil, cannotPage, "has no TerdutEscalationRule"},
		"the same, external":  {[]fact{external}, cannotPage, "has no TerdutEscalationRule"},
		"only a fallback":     {[]fact{serverFallback}, cannotPage, "might not page anyone"},
		"a rule that is new":  {[]fact{rule("", "bob")}, "", ""},
		"a rule that changes": {[]fact{rule("Ready", "bob"), edited}, "", ""},
		"a rule that leaves":  {[]fact{leaving, policy(alice)}, "", ""},

		"a rule leaves without a policy": {[]fact{leaving}, cannotPage, "has no TerdutEscalationRule"},
		"a new rule ends nothing":        {[]fact{reported, rule("", "alice")}, cannotPage, "as before"},
		"the PUT fails":                  {[]fact{rule("ServerUnreachable", "alice")}, cannotPage, "is not applied"},
		"the GET fails too":              {[]fact{rule("UnexpectedAnswer", "alice"), unreadable}, cannotPage, "policy could not be read"},
		"an unknown user":                {[]fact{rule("UserNotFound"), policy(alice, carol)}, unmanaged, "of UserNotFound"},
		"the only user left, external":   {[]fact{external, rule("UserNotFound"), policy(carol)}, cannotPage, "of UserNotFound"},

		"a user with a topic":              {[]fact{rule("Ready", "bob", "alice")}, "", ""},
		"a user without a topic":           {[]fact{rule("Ready", "bob")}, cannotPage, "spec.fallbackTopic of TerdutEscalationRule policy"},
		"the rule has a fallback":          {[]fact{rule("Ready", "bob"), ruleFallback}, "", ""},
		"the server has a fallback":        {[]fact{rule("Ready", "bob"), serverFallback}, "", ""},
		"the server may have one":          {[]fact{rule("Ready", "bob"), external}, "", ""},
		"somebody may be on call":          {[]fact{rule("Ready", "oncall")}, "", ""},
		"nobody on call has a topic":       {[]fact{rule("Ready", "oncall"), noTopics}, cannotPage, "none of its users has an ntfy topic"},
		"a second rule waits":              {[]fact{rule("WaitingForRule", "bob"), rule("Ready", "alice")}, "", ""},
		"the server refuses the rule":      {[]fact{rule("Invalid", "alice")}, cannotPage, "is not applied"},
		"the rule is paused at once":       {[]fact{rule("Paused", "alice")}, cannotPage, "is not applied"},
		"a rule of the team that was lost": {[]fact{rule("Ready", "alice"), createdAgain}, cannotPage, "that is not applied"},

		"a policy that reaches a user":   {[]fact{policy(bob, alice)}, unmanaged, "The server has an escalation policy"},
		"a policy that reaches nobody":   {[]fact{policy(bob, carol)}, cannotPage, `reaches nobody (user "bob" has no ntfy`},
		"a policy with only a schedule":  {[]fact{policy(0)}, cannotTell, "only a test alert"},
		"a policy of an external server": {[]fact{policy(bob), external}, cannotTell, "only a test alert"},
	} {
		t.Run(name, func(t *testing.T) {
			f := &facts{
				team: terduttest.NewTeam("tenant", "ops"), hasSource: true, policy: &terdutapi.EscalationPolicy{},
				server: &v1alpha1.TerdutServer{Spec: v1alpha1.TerdutServerSpec{Notify: &v1alpha1.ServerNotify{NtfyURL: "https://ntfy.example.com"}}},
				users:  []terdutapi.User{{ID: alice, Username: "alice", NtfyTopic: "a"}, {ID: bob, Username: "bob"}},
			}
			f.team.Status.Remote = &v1alpha1.RemoteIdentity{OwnerUID: f.team.UID, Server: "home/pager", ID: 1}
			for _, change := range c.facts {
				change(f)
			}
			// Remove the facts that the operator would not read, to check that the condition does not depend on them.
			if !f.needsUsers() {
				f.users = nil
			}
			if !f.needsPolicy() {
				f.policy = nil
			}
			got := ptr.Deref(condition(f), metav1.Condition{})
			g := NewWithT(t)
			g.Expect(strings.TrimSpace(string(got.Status) + " " + got.Reason)).To(Equal(c.want))
			g.Expect(got.Message).To(ContainSubstring(c.says))
		})
	}
}
