package team

import (
	"testing"

	. "github.com/onsi/gomega"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/secrets"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/terduttest"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// newReconciler returns a Reconciler for a server in the OperatorOnly credentials mode, which issues no keys to teams.
func newReconciler(f *terduttest.Fixture) *Reconciler {
	f.Server.Spec.Credentials = &v1alpha1.ServerCredentials{Mode: v1alpha1.CredentialsOperatorOnly}
	f.Update(f.Server)
	outbox := &secrets.Outbox{Client: f.Cluster, Live: f.Cluster, Condition: v1alpha1.ConditionCredentialsReady}
	return &Reconciler{Access: f.Resolver, Status: f.Reporter, Keys: Keys{Outbox: outbox, Access: f.Resolver, Unlabeled: f.Cluster}}
}

func TestTeamIsCreatedAndDeleted(t *testing.T) {
	f := terduttest.New(t)
	teams := newReconciler(f)
	team := terduttest.NewTeam("tenant", "ops")
	team.Spec.OIDC = &v1alpha1.TeamOIDC{MemberGroup: "staff", OwnerGroup: "leads"}
	f.Create(team)
	f.Expect(f.Reconcile(teams, team)).To(Equal("True Ready"))
	f.Expect(f.Remote.Teams()).To(ConsistOf(And(HaveField("Name", "ops"), HaveField("MemberGroup", "staff"), HaveField("OwnerGroup", "leads"))))

	f.Delete(team)
	f.Expect(f.Reconcile(teams, team)).To(Equal("gone"))
	f.Expect(f.Remote.Teams()).To(BeEmpty())
}

func TestOnlyOwnGroupsAreCleared(t *testing.T) {
	f := terduttest.New(t)
	teams := newReconciler(f)
	api := f.Remote.Admin()
	existing, err := api.CreateTeam(t.Context(), "ops")
	f.Expect(err).NotTo(HaveOccurred())
	byHand := terdutapi.OIDCGroups{MemberGroup: "staff"}
	f.Expect(api.SetTeamOIDCGroups(t.Context(), existing.ID, byHand)).Error().NotTo(HaveOccurred())
	team := terduttest.NewTeam(f.Server.Namespace, "ops")
	f.Create(team)

	for _, c := range []struct {
		oidc *v1alpha1.TeamOIDC
		want string
	}{{nil, "staff"}, {&v1alpha1.TeamOIDC{MemberGroup: "own"}, "own"}, {nil, ""}} {
		team.Spec.OIDC = c.oidc
		f.Update(team)
		f.Expect(f.Reconcile(teams, team)).To(Equal("True Ready"))
		f.Expect(f.Remote.Teams()).To(ConsistOf(HaveField("MemberGroup", c.want)))
	}
	f.Expect(team.Status.ManagesGroups).To(BeFalse())
}

func TestGroupsThatWereNeverSetAreNotCleared(t *testing.T) {
	f := terduttest.New(t)
	teams := newReconciler(f)
	api := f.Remote.Admin()
	existing, err := api.CreateTeam(t.Context(), "ops")
	f.Must(err)
	f.Expect(api.SetTeamOIDCGroups(t.Context(), existing.ID, terdutapi.OIDCGroups{MemberGroup: "staff"})).Error().NotTo(HaveOccurred())
	team := terduttest.NewTeam(f.Server.Namespace, "ops")
	team.Spec.AdoptionPolicy = v1alpha1.AdoptionNever
	team.Spec.OIDC = &v1alpha1.TeamOIDC{MemberGroup: "own"}
	f.Create(team)
	f.Expect(f.Reconcile(teams, team)).To(Equal("False NameConflict"))
	f.Expect(team.Status.ManagesGroups).To(BeFalse())

	team.Spec.AdoptionPolicy = v1alpha1.AdoptionAuto
	team.Spec.OIDC = nil
	f.Update(team)
	f.Expect(f.Reconcile(teams, team)).To(Equal("True Ready"))
	f.Expect(f.Remote.Teams()).To(ConsistOf(HaveField("MemberGroup", "staff")))
}

func TestAdoption(t *testing.T) {
	for name, c := range map[string]struct {
		namespace string
		policy    v1alpha1.AdoptionPolicy
		want      string
	}{
		"in the server's namespace": {"home", v1alpha1.AdoptionAuto, "True Ready"},
		"in another namespace":      {"tenant", v1alpha1.AdoptionAuto, "False NameConflict"},
		"not wanted":                {"home", v1alpha1.AdoptionNever, "False NameConflict"},
	} {
		f := terduttest.New(t)
		_, err := f.Remote.Admin().CreateTeam(t.Context(), "ops")
		f.Must(err)
		team := terduttest.NewTeam(c.namespace, "ops")
		team.Spec.AdoptionPolicy = c.policy
		f.Create(team)
		f.Expect(f.Reconcile(newReconciler(f), team)).To(Equal(c.want), name)
		f.Expect(f.Remote.Teams()).To(HaveLen(1), name)
	}
}

func TestHandover(t *testing.T) {
	f := terduttest.New(t)
	teams := newReconciler(f)
	old, renamed := f.Team("ops"), terduttest.NewTeam("tenant", "renamed")
	renamed.Spec.DisplayName = "ops"
	f.Create(renamed)
	f.Expect(f.Reconcile(teams, renamed)).To(Equal("False NameConflict"))

	f.Delete(old)
	f.Expect(f.Reconcile(teams, old)).To(Equal("False WaitingForTeam"))
	f.Expect(f.Reconcile(teams, renamed)).To(Equal("True Ready"))
	f.Expect(f.Reconcile(teams, old)).To(Equal("gone"))
	f.Expect(f.Remote.Teams()).To(ConsistOf(HaveField("ID", old.Status.TeamID)))
}

func TestAccountsOf(t *testing.T) {
	team := terduttest.NewTeam("tenant", "ops")
	team.Status.Remote = &v1alpha1.RemoteIdentity{ID: 7, OwnerUID: team.UID}
	all := []terdutapi.ServiceAccount{
		{ID: 1, Name: "terdut-team-7"},
		{ID: 2, Name: "terdut-team-70"},
		{ID: 3, Name: "tenant.ops-terdut-0a1b2c3d", TeamID: new(int64(7))},
		{ID: 4, Name: "tenant.ops-terdut-0a1b2c3d", TeamID: new(int64(8))},
		{ID: 5, Name: "made-by-hand", TeamID: new(int64(7))},
	}
	NewWithT(t).Expect(accountsOf(team, all)).To(ConsistOf(all[0], all[2]))
}
