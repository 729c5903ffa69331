package plan

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/clustertest"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
)

func TestFieldsAndNotes(t *testing.T) {
	long := strings.Repeat("a", 70)
	for _, c := range []struct{ kind, before, after, want string }{
		{"TerdutEscalationRule", "spec: {levels: [{timeout: 5m}, {timeout: 5m}]}", "spec: {levels: [{timeout: 5m}, {timeout: 9m}]}", "spec.levels[1].timeout: 5m -> 9m"},
		{"TerdutServer", "spec: {extraEnv: [{name: B, value: b}]}", "spec: {extraEnv: [{name: A}, {name: B, value: c}]}", "spec.extraEnv[A].name: (none) -> A; spec.extraEnv[B].value: *** -> ***"},
		{"TerdutServer", "spec: {extraEnv: [{name: A}, {name: B}]}", "spec: {extraEnv: [{name: B}, {name: A}]}", "spec.extraEnv[0].name: A -> B; spec.extraEnv[1].name: B -> A"},
		{"TerdutServer", "spec: {a: " + long + "1}", "spec: {a: " + long + "2}", "spec.a: …" + long[:20] + "1 -> …" + long[:20] + "2"},
		{"TerdutServer", "metadata: {labels: {of: flux}}", "", ""},
		{"TerdutServer", "", "metadata: {annotations: {terdut.ryuvia.com/rotate: a}}", "metadata.annotations.terdut.ryuvia.com/rotate: (none) -> a; the operator creates a new API key"},
		{
			"TerdutTeam", "", "metadata: {namespace: shop, name: web, annotations: {terdut.ryuvia.com/paused: 'true'}}",
			"metadata.annotations.terdut.ryuvia.com/paused: (none) -> true; " +
				"it is paused. The operator will not act on it until you run kubectl terdut resume -n shop tteam/web",
		},
		{"App", "", "spec: {expiry: '2020-01-01T00:00:00Z'}", "spec.expiry: (none) -> 2020-01-01T00:00:00Z; the expiry date is in the past, so everything in the sandbox will be stopped"},
		{"App", "", "spec: {deletionPolicy: Delete}", "spec.deletionPolicy: (none) -> Delete; the sandbox and its data will be destroyed when the App is deleted"},
	} {
		head := "apiVersion: " + resource.KindOf(c.kind).GroupVersion().String() + "\nkind: " + c.kind + "\n"
		after := clustertest.Parse(t, head+c.after)
		change := Compare(clustertest.Parse(t, head+c.before), after)
		var lines []string
		for _, f := range change.Fields {
			lines = append(lines, f.Field+": "+transition(f.Before, f.After))
		}
		NewWithT(t).Expect(strings.Join(append(lines, change.Effects...), "; ")).To(Equal(c.want))
	}
}

func TestText(t *testing.T) {
	g := NewWithT(t)
	shop := func(image string) string {
		return "{kind: Application, metadata: {namespace: payments, name: shop}, spec: {workload: {image: " + image + "}}}"
	}
	app := Compare(clustertest.Parse(t, shop("a")), clustertest.Parse(t, shop("b")))
	app.Unseen = []string{"Secret"}
	app.SetChildren([]preview.Change{
		{Kind: "Deployment", Name: "shop", Action: preview.Restarted, AfterMigration: true},
		{Kind: "Cluster", Name: "shop-db", Action: preview.Deleted, AfterMigration: true, Destroys: true},
		{Kind: "Job", Name: "shop-migration", Action: preview.Run},
		{Kind: "ConfigMap", Name: "shop", Action: preview.Unchanged},
		{Kind: "CronJob", Name: "shop-tidy", Action: preview.Changed, Fields: []string{"spec.schedule"}},
		{Kind: "Service", Name: "shop", Action: preview.Waiting, Notes: []string{"Progressing: Service shop is waiting for Deployment shop"}},
	})
	team := Compare(nil, clustertest.Parse(t, "{kind: TerdutTeam, metadata: {namespace: payments, name: a}}"))
	other := Skip(clustertest.Parse(t, "{kind: Namespace, metadata: {name: payments}}"))
	red := func(text string) string { return "<" + text + ">" }

	g.Expect(Text([]Change{app, team, other}, red, strings.Clone)).To(Equal(`Application payments/shop
  spec.workload.image: a -> b
  change   Application  shop
  run      Job          shop-migration  the migration
  change   CronJob      shop-tidy       spec.schedule
  wait     Service      shop            for Deployment shop
  restart  Deployment   shop            after the migration
  delete   Cluster      shop-db         after the migration; <its data is destroyed>

TerdutTeam payments/a
  create  TerdutTeam  a

Namespace payments
  skip  Namespace  payments  see kubectl diff

Could not read the following objects, so the plan assumes that they match the spec: Secret
Plan: 1 to create, 2 to change, 1 to run, 1 to restart, 1 to delete, 1 waiting, 1 skipped. <DATA IS DESTROYED.>
`))
	g.Expect(Text(nil, red, strings.Clone)).To(Equal("nothing changes\n"))
	g.Expect(team.Effects).To(ConsistOf("is created"), "programs read the effects")
	g.Expect(app.Effects).To(ContainElement("Deployment payments/shop is restarted after the migration"))
}

func TestFooterOnlyWithAGuess(t *testing.T) {
	text := func(children ...preview.Change) string {
		app := Compare(nil, clustertest.Parse(t, "{kind: Application, metadata: {namespace: payments, name: shop}}"))
		app.Unseen = []string{OperatorFlags}
		app.SetChildren(children)
		return Text([]Change{app}, strings.Clone, strings.Clone)
	}
	g := NewWithT(t)
	g.Expect(text()).To(Equal("Application payments/shop\n  create  Application  shop\n\nPlan: 1 to create.\n"))
	guessed := preview.Change{Kind: "ScheduledBackup", Name: "shop-db", Action: preview.Created, Assumes: []string{"there is a store"}}
	g.Expect(text(guessed)).To(Equal(`Application payments/shop
  create  Application      shop
  create  ScheduledBackup  shop-db  assumes that there is a store

Could not read the operator's site settings. Ask the platform team whether the assumptions above are correct.
Plan: 2 to create.
`))
}

func TestUnreadRoutesAreNamedOnlyIfOneChanges(t *testing.T) {
	for kind, want := range map[string]string{"Deployment": "the spec: Secret\n", "HTTPRoute": "the spec: HTTPRoute, Ingress, Secret\n"} {
		app := Compare(nil, clustertest.Parse(t, "{kind: Application, metadata: {namespace: payments, name: shop}}"))
		app.Unseen = []string{"HTTPRoute", "Ingress", "Secret"}
		app.SetChildren([]preview.Change{{Kind: kind, Name: "shop", Action: preview.Changed}})
		NewWithT(t).Expect(Text([]Change{app}, strings.Clone, strings.Clone)).To(ContainSubstring(want))
	}
}

func TestVolumeRestoreIsNotCalledAMigration(t *testing.T) {
	g := NewWithT(t)
	restore := preview.Change{Kind: "Job", Name: "shop.restore", Action: preview.Run, Notes: []string{"it restores a backup"}}
	g.Expect(Describe("payments", &restore)).To(Equal("Job payments/shop.restore runs: it restores a backup"))
	g.Expect(table([]preview.Change{restore}, strings.Clone)).To(ContainSubstring("shop.restore  it restores a backup"))
}
