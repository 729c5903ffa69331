package escalation

import (
	"testing"
	"time"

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
		DeletionPolicy: v1alpha1.DeletionDelete,
		TeamRef:        v1alpha1.LocalRef{Name: "ops"}, Levels: []v1alpha1.EscalationLevel{{Timeout: "5m", Targets: targets}},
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
	team := &v1alpha1.RemoteIdentity{ID: 7}
	g.Expect(precedes(older, newer, team)).To(BeTrue())
	g.Expect(precedes(newer, older, team)).To(BeFalse())

	older.DeletionTimestamp = new(metav1.Now())
	g.Expect(precedes(older, newer, team)).To(BeFalse(), "a deleted rule that has nothing to clear")

	newer.Status.Remote = &v1alpha1.RemoteIdentity{OwnerUID: newer.UID, TeamID: team.ID}
	g.Expect(precedes(newer, older, team)).To(BeTrue(), "the rule that has the policy")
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

// moveTo changes the teamRef of a rule.
func moveTo(f *terduttest.Fixture, rule *v1alpha1.TerdutEscalationRule, team string) {
	rule.Spec.TeamRef.Name = team
	rule.Generation++
	f.Update(rule)
}

// deleteTeam deletes a TerdutTeam without running its finalizer, so the team remains on the server.
func deleteTeam(f *terduttest.Fixture, team *v1alpha1.TerdutTeam) {
	team.Finalizers = nil
	f.Update(team)
	f.Delete(team)
}

func TestMovedRuleTakesNoPolicy(t *testing.T) {
	// Each case runs after the older rule has been applied to the team ops. It creates and returns the team dev.
	for name, prepare := range map[string]func(f *terduttest.Fixture, ops *v1alpha1.TerdutTeam, backup []byte) *v1alpha1.TerdutTeam{
		"its team stays": func(f *terduttest.Fixture, _ *v1alpha1.TerdutTeam, _ []byte) *v1alpha1.TerdutTeam {
			return f.Team("dev")
		},
		"its team is gone": func(f *terduttest.Fixture, ops *v1alpha1.TerdutTeam, _ []byte) *v1alpha1.TerdutTeam {
			deleteTeam(f, ops)
			return f.Team("dev")
		},
		"the other team has the ID of its team": func(f *terduttest.Fixture, ops *v1alpha1.TerdutTeam, backup []byte) *v1alpha1.TerdutTeam {
			deleteTeam(f, ops)
			f.Must(f.Remote.Restore(backup))
			f.Sleep(time.Hour)
			dev := f.Team("dev")
			f.Expect(dev.Status.TeamID).To(Equal(ops.Status.TeamID))
			return dev
		},
	} {
		terduttest.Run(t, name, func(f *terduttest.Fixture) {
			rules := lifecycle.NewReconciler(&Kind{}, f.Resolver, f.Reporter)
			backup := f.Backup()
			ops := f.Team("ops")
			moved, rightful := newRule("a-older"), newRule("b-newer", v1alpha1.ManagedBy)
			f.Create(moved)
			f.Expect(f.Reconcile(rules, moved)).To(Equal("True Ready"))
			dev := prepare(f, ops, backup).Status.TeamID
			rightful.Spec.TeamRef.Name = "dev"
			f.Create(rightful)
			f.Expect(f.Reconcile(rules, rightful)).To(Equal("True Ready"))

			moveTo(f, moved, "dev")
			for range 2 {
				f.Expect(f.Reconcile(rules, rightful)).To(Equal("True Ready"))
				f.Expect(f.Reconcile(rules, moved)).To(Equal("False WaitingForRule"))
			}
			f.Expect(f.Remote.Escalation(dev).Levels).To(ConsistOf(HaveField("Targets", HaveLen(2))))
		})
	}
}

func TestReturningRuleTakesNoPolicy(t *testing.T) {
	f := terduttest.New(t)
	ops := f.Team("ops").Status.TeamID
	f.Team("dev")
	rules := lifecycle.NewReconciler(&Kind{}, f.Resolver, f.Reporter)
	traveller, ofDev, successor := newRule("a-traveller"), newRule("b-dev"), newRule("c-successor", v1alpha1.ManagedBy)
	ofDev.Spec.TeamRef.Name = "dev"
	f.Create(traveller, ofDev, successor)
	f.Reconcile(rules, traveller)
	f.Reconcile(rules, ofDev)
	moveTo(f, traveller, "dev")
	f.Expect(f.Reconcile(rules, traveller)).To(Equal("False WaitingForRule"))
	f.Expect(f.Reconcile(rules, successor)).To(Equal("True Ready"))

	moveTo(f, traveller, "ops")
	f.Expect(f.Reconcile(rules, traveller)).To(Equal("False WaitingForRule"))
	// The team does not change. This only increments the generation, as any edit would.
	moveTo(f, successor, "ops")
	f.Expect(f.Reconcile(rules, traveller)).To(Equal("False WaitingForRule"))
	f.Expect(f.Remote.Escalation(ops).Levels).To(ConsistOf(HaveField("Targets", HaveLen(2))))
}

func TestRuleKeepsThePolicyOfATeamThatIsCreatedAgain(t *testing.T) {
	f := terduttest.New(t)
	lost := f.Team("ops")
	rules := lifecycle.NewReconciler(&Kind{}, f.Resolver, f.Reporter)
	holder, older := newRule("b-holder", v1alpha1.ManagedBy), newRule("a-older")
	f.Create(holder)
	f.Reconcile(rules, holder)
	f.Create(older)

	deleteTeam(f, lost)
	f.Must(f.Remote.Admin().DeleteTeam(t.Context(), lost.Status.TeamID))
	ops := f.Team("ops").Status.TeamID
	f.Expect(f.Reconcile(rules, older)).To(Equal("False WaitingForRule"))
	f.Expect(f.Reconcile(rules, holder)).To(Equal("True Ready"))
	f.Expect(f.Remote.Escalation(ops).Levels).To(ConsistOf(HaveField("Targets", HaveLen(2))))
}

func TestDeletedRuleLeavesATeamThatHasItsID(t *testing.T) {
	terduttest.Run(t, "after a restore", func(f *terduttest.Fixture) {
		rules := lifecycle.NewReconciler(&Kind{}, f.Resolver, f.Reporter)
		backup := f.Backup()
		ops, rule := f.Team("ops"), newRule("policy")
		f.Create(rule)
		f.Reconcile(rules, rule)
		manualPolicy := f.Remote.Escalation(ops.Status.TeamID)
		deleteTeam(f, ops)
		f.Must(f.Remote.Restore(backup))
		f.Sleep(time.Hour)
		dev := f.Team("dev").Status.TeamID
		f.Expect(f.Remote.Admin().PutEscalation(f.Context(), dev, manualPolicy)).Error().NotTo(HaveOccurred())

		f.Delete(rule)
		f.Expect(f.Reconcile(rules, rule)).To(Equal("gone"))
		f.Expect(f.Remote.Escalation(dev).Levels).To(HaveLen(1))
	})
}
