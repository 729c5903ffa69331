package plan

import (
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/clustertest"
)

func TestServerMarksTheDefaultGatewayAsAGuess(t *testing.T) {
	for listener, want := range map[string][]string{
		"https":              {"the cluster has a default Gateway"},
		"infra/public/https": nil,
	} {
		server := clustertest.Parse(t, `{kind: TerdutServer, metadata: {namespace: oncall, name: terdut}, spec: {
  database: {dsn: "postgres://db/terdut"}, networking: {hostname: a.example.com, gatewayListener: `+listener+`}}}`)
		all, err := Children(t.Context(), NewCluster(nil, nil), nil, nil, server)
		NewWithT(t).Expect(all, err).To(ContainElement(And(HaveField("Kind", "HTTPRoute"), HaveField("Assumes", Equal(want)))), listener)
	}
}
