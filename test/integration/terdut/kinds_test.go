//go:build integration

package terdut_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/figures"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
)

func TestCreate(t *testing.T) {
	x := env.Install(t, refserver.Options{})
	f := x.CreateTeamResources()
	x.Ready(x.Server)

	x.Expect(x.Peer.Teams()).To(ConsistOf(HaveField("Name", "Payments")))
	id := x.Peer.Teams()[0].ID
	x.Expect(x.Peer.Escalation(id)).To(And(HaveField("RepeatCount", 2), HaveField("Levels", ConsistOf(HaveField("Timeout", "5m0s")))))
	x.Expect(x.Peer.Switches(id)).To(ConsistOf(HaveField("Name", "watchdog")))
	x.Expect(x.Peer.Integrations(id)).To(ConsistOf(HaveField("Name", "alerts")))

	for object, want := range map[client.Object]struct {
		status *v1alpha1.RemoteStatus
		id     int64
	}{
		f.Team:   {f.Team.RemoteStatus(), id},
		f.Rule:   {f.Rule.RemoteStatus(), id},
		f.Switch: {f.Switch.RemoteStatus(), x.Peer.Switches(id)[0].ID},
		f.Source: {f.Source.RemoteStatus(), x.Peer.Integrations(id)[0].ID},
	} {
		x.Expect(want.status.ObservedGeneration).To(Equal(object.GetGeneration()))
		x.Expect(want.status.Remote).To(HaveValue(And(HaveField("ID", want.id), HaveField("TeamID", id),
			HaveField("Server", x.Platform+"/terdut"), HaveField("OwnerUID", object.GetUID()))), "%T", object)
		x.Event(object, "Normal Ready")
	}
	x.Expect(f.Team.Status.TeamID).To(Equal(id))
	x.Expect(f.Switch.Status.SwitchID).To(Equal(f.Switch.Status.Remote.ID))
	x.Expect(f.Source.Status.IntegrationID).To(Equal(f.Source.Status.Remote.ID))
	x.Event(f.Team, `Normal Created: created team "Payments"`)
	x.Event(f.Switch, `Normal Created: created dead man's switch "watchdog"`)

	webhook := x.Secret(x.Tenant, "payments-terdut-webhook")
	x.Expect(webhook).To(And(HaveLen(3), HaveKeyWithValue("internalURL", HavePrefix("http://terdut."+x.Platform+".svc:8080/api/"))))
	x.Expect(x.Peer.IntegrationID(webhook["key"])).To(Equal(f.Source.Status.IntegrationID))

	table, err := env.Plane.Kubectl(t.Context(), "-n", x.Tenant, "get", "terdut", "-o", "wide").CombinedOutput()
	x.Expect(err).NotTo(HaveOccurred())
	x.Expect(string(table)).To(And(ContainSubstring("READY"), ContainSubstring("Payments"), ContainSubstring("payments-terdut-webhook")))
}

func TestSettledObjectCostsNoWrite(t *testing.T) {
	x := env.Install(t, refserver.Options{}, func(s *v1alpha1.TerdutServerSpec) {
		s.Bootstrap = &v1alpha1.ServerBootstrap{FirstUser: &v1alpha1.FirstUser{Username: "alice", Email: "alice@example.com"}}
	})
	x.CreateTeamResources()
	x.Ready(x.Server)
	writes := x.Writes()
	x.Expect(figures.Value("terdut", "writes-at-rest", len(writes), "")).To(Succeed())
	x.Expect(writes).To(BeEmpty())
}

// Resources can be applied in any order. Each one waits until the resources that it references exist.
func TestWaitForReferences(t *testing.T) {
	x := env.New(t, refserver.Options{})
	f := x.NewTeamResources()
	second := f.Rule.DeepCopy()
	second.Name = "second"
	x.Create(append(f.Children(), second)...)
	for _, o := range f.Children() {
		x.AwaitCondition(o, "Ready", "False WaitingForTeam")
	}
	x.Create(f.Team)
	x.AwaitCondition(f.Team, "Ready", "False RefNotPermitted")
	x.Create(x.Server)
	x.AwaitCondition(x.Server, "Ready", "False SecretNotFound")
	x.AwaitCondition(f.Team, "Ready", "False WaitingForServer")
	x.Create(testenv.NewSecret(x.Platform, testenv.DatabaseSecret, "password", "opens nothing"))
	x.Ready(x.Server, f.Team, f.Switch, f.Source)

	rules := func() []string { return []string{x.Condition(f.Rule, "Ready"), x.Condition(second, "Ready")} }
	x.Eventually(rules).Should(ConsistOf(HavePrefix("True Ready"), HavePrefix("False WaitingForRule")))
	winner, loser := f.Rule, second
	if x.Condition(second, "Ready")[:4] == "True" {
		winner, loser = second, f.Rule
	}
	x.Delete(winner)
	x.Gone(winner)
	x.Ready(loser)
	x.Expect(x.Peer.Escalation(f.Team.Status.TeamID).Levels).To(HaveLen(1))
}

func TestDriftOnTheServer(t *testing.T) {
	for name, c := range map[string]struct {
		change func(ctx context.Context, api *terdutapi.Client, f *testenv.TeamResources) error
		on     func(f *testenv.TeamResources) client.Object
		event  []string
	}{
		"team renamed": {
			func(ctx context.Context, api *terdutapi.Client, f *testenv.TeamResources) error {
				return second(api.RenameTeam(ctx, f.Team.Status.TeamID, "Other"))
			},
			func(f *testenv.TeamResources) client.Object { return f.Team }, []string{"Warning DriftCorrected", "name"},
		},
		"groups of a team": {
			func(ctx context.Context, api *terdutapi.Client, f *testenv.TeamResources) error {
				return second(api.SetTeamOIDCGroups(ctx, f.Team.Status.TeamID, terdutapi.OIDCGroups{MemberGroup: "others"}))
			},
			func(f *testenv.TeamResources) client.Object { return f.Team }, []string{"Warning DriftCorrected", "oidc.memberGroup"},
		},
		"team deleted": {
			func(ctx context.Context, api *terdutapi.Client, f *testenv.TeamResources) error {
				return api.DeleteTeam(ctx, f.Team.Status.TeamID)
			},
			func(f *testenv.TeamResources) client.Object { return f.Team }, []string{"Warning DriftCorrected"},
		},
		"policy changed": {
			func(ctx context.Context, api *terdutapi.Client, f *testenv.TeamResources) error {
				return second(api.PutEscalation(ctx, f.Team.Status.TeamID, terdutapi.EscalationPolicy{RepeatCount: 9, Levels: []terdutapi.EscalationLevel{
					{Timeout: "1m", Targets: []terdutapi.EscalationTarget{{Kind: terdutapi.TargetOnCall}}},
				}}))
			},
			func(f *testenv.TeamResources) client.Object { return f.Rule }, []string{"Warning DriftCorrected"},
		},
		"switch deleted": {
			func(ctx context.Context, api *terdutapi.Client, f *testenv.TeamResources) error {
				return api.DeleteDeadmanSwitch(ctx, f.Team.Status.TeamID, f.Switch.Status.SwitchID)
			},
			func(f *testenv.TeamResources) client.Object { return f.Switch }, []string{"Warning DriftCorrected"},
		},
		"integration renamed": {
			func(ctx context.Context, api *terdutapi.Client, f *testenv.TeamResources) error {
				return second(api.RenameIntegration(ctx, f.Team.Status.TeamID, f.Source.Status.IntegrationID, "other"))
			},
			func(f *testenv.TeamResources) client.Object { return f.Source }, []string{"Warning DriftCorrected", "name"},
		},
		"integration deleted": {
			func(ctx context.Context, api *terdutapi.Client, f *testenv.TeamResources) error {
				return api.DeleteIntegration(ctx, f.Team.Status.TeamID, f.Source.Status.IntegrationID)
			},
			func(f *testenv.TeamResources) client.Object { return f.Source }, []string{"Warning DriftCorrected"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			x := env.Install(t, refserver.Options{})
			f := x.CreateTeamResources()
			x.Change(f.Team, func() { f.Team.Spec.OIDC = &v1alpha1.TeamOIDC{} })
			x.Ready(f.Team)
			events := len(x.Events(c.on(f)))
			x.Expect(c.change(t.Context(), x.Peer.Admin(), f)).To(Succeed())
			x.Reconcile(c.on(f))
			x.Eventually(func() []string { return x.Events(c.on(f))[events:] }).Should(ContainElement(ContainSubstring(c.event[0])))
			x.Event(c.on(f), c.event...)
			x.Eventually(func(g Gomega) {
				g.Expect(x.Peer.Teams()).To(ConsistOf(And(HaveField("Name", "Payments"), HaveField("MemberGroup", ""))))
				id := x.Peer.Teams()[0].ID
				g.Expect(x.Peer.Escalation(id)).To(And(HaveField("RepeatCount", 2), HaveField("Levels", HaveLen(1))))
				g.Expect(x.Peer.Switches(id)).To(ConsistOf(HaveField("Name", "watchdog")))
				g.Expect(x.Peer.Integrations(id)).To(ConsistOf(HaveField("Name", "alerts")))
				key := x.Secret(x.Tenant, "payments-terdut-webhook")["key"]
				g.Expect(x.Peer.IntegrationID(key)).To(Equal(x.Peer.Integrations(id)[0].ID))
			}).Should(Succeed())
			x.Ready(f.Objects()...)
		})
	}
}

// second discards the first result of a call and returns its error.
func second[T any](_ T, err error) error { return err }

func TestChangeOfTheSpec(t *testing.T) {
	x := env.Install(t, refserver.Options{})
	f := x.CreateTeamResources()
	id, integration, webhook := f.Team.Status.TeamID, f.Source.Status.IntegrationID, x.Secret(x.Tenant, "payments-terdut-webhook")
	_, _, err := x.Peer.AddUser("alice")
	x.Expect(err).NotTo(HaveOccurred())
	x.Ready(x.Server)
	x.Peer.ResetRequests()

	x.Change(f.Team, func() {
		f.Team.Spec.DisplayName, f.Team.Spec.OIDC = "Paying", &v1alpha1.TeamOIDC{MemberGroup: "payers", OwnerGroup: "owners"}
	})
	x.Change(f.Source, func() { f.Source.Spec.Name = "renamed" })
	x.Change(f.Rule, func() {
		f.Rule.Spec.Levels, f.Rule.Spec.FallbackTopic = []v1alpha1.EscalationLevel{testenv.Level("1m", "alice", "bob"), testenv.Level("2m")}, "nobody"
	})
	x.AwaitCondition(f.Rule, "Ready", `False UserNotFound`)
	x.Expect(x.Condition(f.Rule, "ReferencesResolved")).To(ContainSubstring("bob"))
	x.Expect(x.Peer.Escalation(id).Levels).To(HaveExactElements(HaveField("Targets", HaveLen(2)), HaveField("Timeout", "2m0s")))
	_, _, err = x.Peer.AddUser("bob")
	x.Expect(err).NotTo(HaveOccurred())
	x.Ready(f.Objects()...)
	x.Expect(x.Peer.Teams()).To(ConsistOf(And(HaveField("ID", id), HaveField("Name", "Paying"), HaveField("MemberGroup", "payers"), HaveField("OwnerGroup", "owners"))))
	x.Expect(x.Peer.Escalation(id)).To(And(HaveField("FallbackTopic", "nobody"), HaveField("Levels", HaveExactElements(HaveField("Targets", HaveLen(3)), HaveField("Timeout", "2m0s")))))
	x.Expect(x.Peer.Integrations(id)).To(ConsistOf(And(HaveField("ID", integration), HaveField("Name", "renamed"))))
	x.Expect(x.Secret(x.Tenant, "payments-terdut-webhook")).To(Equal(webhook))
	x.Expect(x.Peer.Calls("POST", "DELETE")).To(BeEmpty(), "teams, policies and integrations are changed in place")

	old := f.Switch.Status.SwitchID
	x.Change(f.Switch, func() { f.Switch.Spec.Timeout = "20m" })
	x.Ready(f.Switch)
	x.Expect(x.Peer.Switches(id)).To(ConsistOf(And(HaveField("Timeout", "20m0s"), Not(HaveField("ID", old)))))
	x.Change(f.Switch, func() { f.Switch.Spec.Timeout = "1200s" })
	x.Ready(f.Switch)
	x.Expect(f.Switch.Status.SwitchID).To(Equal(x.Peer.Switches(id)[0].ID))
}

func TestRotateAlertSource(t *testing.T) {
	x := env.Install(t, refserver.Options{})
	f := x.CreateTeamResources()
	team, old := f.Team.Status.TeamID, f.Source.Status.IntegrationID
	webhook := func() string { return x.Secret(x.Tenant, "payments-terdut-webhook")["key"] }
	for _, c := range []struct {
		name   string
		rotate func()
	}{
		{"annotation", func() { x.Annotate(f.Source, v1alpha1.AnnotationRotate, "1") }},
		{"lost Secret", func() { x.Delete(testenv.NewSecret(x.Tenant, "payments-terdut-webhook", "", "")) }},
	} {
		key := webhook()
		c.rotate()
		x.Eventually(webhook).Should(And(Not(BeEmpty()), Not(Equal(key))), c.name)
		x.Eventually(func() int64 { _ = x.Read(f.Source); return f.Source.Status.IntegrationID }).ShouldNot(BeElementOf(int64(0), old))
		// Wait for the rename too, because the operator records the new ID before it renames the integrations.
		x.Eventually(func() any { _ = x.Read(f.Source); return f.Source.Status.Remote }).Should(HaveField("Name", "alerts"))
		x.Ready(f.Source)
		x.Expect(x.Peer.IntegrationID(webhook())).To(Equal(f.Source.Status.IntegrationID))
		x.Expect(x.Peer.IntegrationID(key)).To(Equal(old), "the old key works for an hour")
		x.Expect(x.Peer.Integrations(team)).To(ConsistOf(HaveField("Name", "alerts"), HaveField("Name", fmt.Sprintf("retired-%d", old))))
		old = f.Source.Status.IntegrationID
	}
	x.ChangeStatus(f.Source, func() { f.Source.Status.Retiring.DeleteAfter = metav1.NewTime(time.Now().Add(-time.Minute)) })
	x.Eventually(func() any { return x.Peer.Integrations(team) }).Should(ConsistOf(HaveField("Name", "alerts")))
	x.Event(f.Source, "Normal Revoked")
}
