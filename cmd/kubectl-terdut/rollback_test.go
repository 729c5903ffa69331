package main

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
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
	deployment := appsv1ac.DeploymentSpec()
	read := []revision.Value{{Kind: "Secret", Name: "shop"}, {Kind: "ConfigMap", Name: "earlier-settings"}}
	target := []revision.Process{
		{Name: "shop", Deployment: deployment, Hashed: read},
		{Name: "shop-mail", Deployment: deployment, Hashed: read},
	}
	f.Expect(rollbackEffects(f.App, history, 1, target)).To(HaveExactElements(
		HaveSuffix("--to 2 returns to it."),
		HavePrefix("Deployment shop-mail is limited to 1 pod instead of 5"),
		Equal("Deployment shop-clock does not run: revision 1 did not have it."),
		HavePrefix("ConfigMap earlier-settings keeps today's values"),
	))

	out := &strings.Builder{}
	p := &plugin{out: out}
	p.describeRollback(f.App, history, 2, target, false)
	p.showHistory(historyRows(f.App, history), f.Snap.Now)
	f.Expect(out.String()).To(MatchRegexp(`2 +shop:\\u001b\[2J .* never fully`))
	f.Expect(out.String()).NotTo(ContainSubstring("\x1b"))
}
