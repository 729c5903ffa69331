package escalation

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/lifecycle"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/terduttest"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

func newRule(name string, usernames ...string) *v1alpha1.TerdutEscalationRule {
	targets := []v1alpha1.EscalationTarget{{Kind: v1alpha1.TargetOnCall}}
	for _, username := range usernames {
		targets = append(targets, v1alpha1.EscalationTarget{Kind: v1alpha1.TargetUser, Username: username})
	}
	return &v1alpha1.TerdutEscalationRule{ObjectMeta: terduttest.Meta("tenant", name), Spec: v1alpha1.TerdutEscalationRuleSpec{
		TeamRef: v1alpha1.LocalRef{Name: "ops"}, Levels: []v1alpha1.EscalationLevel{{Timeout: "5m", Targets: targets}},
	}}
}

func TestRender(t *testing.T) {
	g := NewWithT(t)
	users := []terdutapi.User{{ID: 4, Username: "alice"}}
	g.Expect(render(newRule("policy", "alice"), users, "pager")).To(HaveField("Levels", []terdutapi.EscalationLevel{{
		Timeout: "5m", Targets: []terdutapi.EscalationTarget{{Kind: "oncall"}, {Kind: "user", UserID: new(int64(4))}},
	}}))
	g.Expect(render(newRule("policy", "alice", "bob"), users, "pager")).Error().
		To(MatchError(ContainSubstring(`spec.levels[0].targets[2].username: the server has no user "bob"`)))
	g.Expect(render(newRule("policy", "Alice"), users, "pager")).Error().To(MatchError(ContainSubstring(`write "alice"`)))
}

func TestPrecedes(t *testing.T) {
	g := NewWithT(t)
	older, newer := newRule("older"), newRule("newer")
	newer.CreationTimestamp = metav1.Now()
	g.Expect(precedes(older, newer)).To(BeTrue())
	g.Expect(precedes(newer, older)).To(BeFalse())

	older.DeletionTimestamp = new(metav1.Now())
	g.Expect(precedes(older, newer)).To(BeFalse(), "a deleted rule that has nothing to clear")

	newer.Status.Remote = &v1alpha1.RemoteIdentity{OwnerUID: newer.UID}
	g.Expect(precedes(newer, older)).To(BeTrue(), "the rule that has the policy")
}

func TestTwoRulesTakeTurns(t *testing.T) {
	f := terduttest.New(t)
	team := f.Team("ops").Status.TeamID
	rules := lifecycle.NewReconciler(&Kind{}, f.Resolver, f.Reporter)
	first, second := newRule("first"), newRule("second", v1alpha1.ManagedBy)
	f.Create(first, second)
	f.Expect(f.Reconcile(rules, first)).To(Equal("True Ready"))
	f.Expect(f.Reconcile(rules, second)).To(Equal("False WaitingForRule"))

	f.Delete(first)
	f.Expect(f.Reconcile(rules, first)).To(Equal("gone"))
	f.Expect(f.Remote.Escalation(team).Levels).To(ConsistOf(HaveField("Targets", HaveLen(1))), "the team is never without a policy")
	f.Expect(f.Reconcile(rules, second)).To(Equal("True Ready"))
	f.Expect(f.Remote.Escalation(team).Levels).To(ConsistOf(HaveField("Targets", HaveLen(2))))

	f.Delete(second)
	f.Expect(f.Reconcile(rules, second)).To(Equal("gone"))
	f.Expect(f.Remote.Escalation(team).Levels).To(BeEmpty())
}

func TestRuleFollowsItsTeamRef(t *testing.T) {
	f := terduttest.New(t)
	ops, dev := f.Team("ops").Status.TeamID, f.Team("dev").Status.TeamID
	rules := lifecycle.NewReconciler(&Kind{}, f.Resolver, f.Reporter)
	rule := newRule("policy")
	f.Create(rule)
	f.Reconcile(rules, rule)

	rule.Spec.TeamRef.Name = "dev"
	rule.Generation++
	f.Update(rule)
	f.Expect(f.Reconcile(rules, rule)).To(Equal("True Ready"))
	f.Expect(f.Remote.Escalation(ops).Levels).To(BeEmpty())
	f.Expect(f.Remote.Escalation(dev).Levels).To(HaveLen(1))
}
