package escalation

import (
	"testing"

	. "github.com/onsi/gomega"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/lifecycle"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/terduttest"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

func TestUnknownUserBlocksOnlyARuleThatMayReachNobody(t *testing.T) {
	users := []terdutapi.User{{ID: 1, Username: "alice", NtfyTopic: "phone"}, {ID: 2, Username: "carol"}}
	user := func(name string) v1alpha1.EscalationTarget {
		return v1alpha1.EscalationTarget{Kind: v1alpha1.TargetUser, Username: name}
	}
	onCall := v1alpha1.EscalationTarget{Kind: v1alpha1.TargetOnCall}
	for name, c := range map[string]struct {
		other      v1alpha1.EscalationTarget
		fallback   string
		wantLevels int
	}{
		"a user with a topic":             {user("alice"), "", 1},
		"a user without a topic":          {user("carol"), "", 0},
		"the person on call":              {onCall, "", 0},
		"the person on call, or fallback": {onCall, "fallback", 1},
		"only a fallback":                 {user("dave"), "fallback", 0},
	} {
		rule := &v1alpha1.TerdutEscalationRule{}
		rule.Spec.FallbackTopic = c.fallback
		for _, target := range []v1alpha1.EscalationTarget{user("bob"), c.other} {
			rule.Spec.Levels = append(rule.Spec.Levels, v1alpha1.EscalationLevel{Timeout: "5m", Targets: []v1alpha1.EscalationTarget{target}})
		}
		policy, err := render(rule, users, "terdut")
		g := NewWithT(t)
		g.Expect(status.HasReason(err, v1alpha1.ReasonUserNotFound)).To(BeTrue(), name)
		g.Expect(err).To(MatchError(ContainSubstring(`no user "bob"`)), name)
		g.Expect(policy.Levels).To(HaveLen(c.wantLevels), name)
	}
}

func TestLevelThatAnUnknownUserLeavesSilentIsReported(t *testing.T) {
	f := terduttest.New(t)
	f.Server.Spec.Notify = &v1alpha1.ServerNotify{NtfyURL: "https://ntfy.example.com"}
	f.Update(f.Server)
	f.Must(f.Remote.Admin().SetUserNotify(t.Context(), f.Remote.Users()[0].ID, "phone"))
	team := f.Team("ops").Status.TeamID
	rule := newRule("policy", "dave")
	for _, name := range []string{"erin", v1alpha1.ManagedBy} {
		targets := []v1alpha1.EscalationTarget{{Kind: v1alpha1.TargetUser, Username: name}}
		rule.Spec.Levels = append(rule.Spec.Levels, v1alpha1.EscalationLevel{Timeout: "5m", Targets: targets})
	}
	f.Create(rule)
	rules := lifecycle.NewReconciler(&Kind{}, f.Resolver, f.Reporter)

	f.Expect(f.Reconcile(rules, rule)).To(Equal("False UserNotFound"))
	f.Expect(f.Remote.Escalation(team).Levels).To(HaveLen(2))
	const silent = "spec.levels[0] pages nobody: nobody is on call today"
	f.Expect(record.Ready(rule).Message).To(ContainSubstring(silent))
	f.Expect(record.Ready(rule).Message).NotTo(ContainSubstring("spec.levels[1] pages"), "that level is omitted")
	f.Expect(f.TakeEvents()).To(ContainElement(HavePrefix("Warning NobodyToPage " + silent)))

	f.Expect(f.Reconcile(rules, rule)).To(Equal("False UserNotFound"))
	f.Expect(f.TakeEvents()).To(BeEmpty())
}
