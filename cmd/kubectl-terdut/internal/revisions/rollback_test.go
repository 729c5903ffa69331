package revisions

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
)

func TestRollbackAndHistoryExplainTheRevisions(t *testing.T) {
	f := stewardtest.New(t, `
workload: {image: 'shop:3', envFrom: [{configMapRef: {name: settings}}]}
workers: [{name: mail, replicas: 5}, {name: clock}]`)
	f.App.Status.Revision = &steward.RevisionStatus{Wanted: 3}
	history := revision.History{
		{Key: revision.Key{Number: 1}, Facts: revision.Facts{Turn: 1, Alone: []string{"shop-mail", "shop-clock"}}},
		{Key: revision.Key{Number: 2}, Facts: revision.Facts{Image: "shop:\x1b[2J", RolledOut: true}},
	}
	deployment := objects.Parse[appsv1ac.DeploymentSpecApplyConfiguration](t, deploymentSpec("own"))
	read := []revision.Value{{Kind: "Secret", Name: "shop"}, {Kind: "ConfigMap", Name: "earlier-settings"}}
	target := []revision.Process{
		{Name: "shop", Deployment: deployment, Hashed: read},
		{Name: "shop-mail", Deployment: deployment, Hashed: read},
	}
	r := &Revisions{app: f.App, history: history, processes: map[int64][]revision.Process{1: target, 2: target}}
	f.Expect(r.effects(1)).To(HaveExactElements(
		HaveSuffix("--to 2 to roll back to that revision instead."),
		HavePrefix("Deployment shop-mail is limited to 1 pod instead of 5"),
		Equal("Deployment shop-clock will not run because it is not part of revision 1."),
		HavePrefix("ConfigMap earlier-settings keeps its current values"),
	))

	out := &strings.Builder{}
	terminal.New(out).Say("%s", r.Describe(Rollback{To: 2}))
	out.WriteString(Table(r.Rows(), f.Snap.Now, 0))
	f.Expect(out.String()).To(MatchRegexp(`2 +shop:\\u001b\[2J .* never fully`))
	f.Expect(out.String()).NotTo(ContainSubstring("\x1b"))
}
