package main

import (
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/clustertest"
)

func TestAdviceIsOutsideTheJSONAndTheExitCode(t *testing.T) {
	g := NewWithT(t)
	c := clustertest.New(t).WithCRDs().Put(`{kind: Application, metadata: {namespace: payments, name: shop}, status: {conditions: [
  {type: Ready, status: "True", reason: Ready},
  {type: DatabaseReady, status: "True", reason: Ready, message: "ready; warning: it has too few nodes"}]}}`)
	c.Forbidden = []string{"Deployment", "Namespace"}
	stdout, stderr, err := executeIn(t, c, "doctor -n payments -o json")
	g.Expect(stdout, err).To(MatchJSON("[]"))
	g.Expect(stderr).To(ContainSubstring("advice: Application payments/shop: it has too few nodes\n  $ kubectl -n payments describe sapp shop"))
}
