package doctor

import (
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/clustertest"
)

func TestSELinuxIsSuggested(t *testing.T) {
	const bottlerocket, volume = "Bottlerocket OS 1.40.0 (aws-k8s-1.33)", "volume: {storage: 1Gi}"
	for _, c := range []struct {
		system, flag, spec string
		want               bool
	}{
		{bottlerocket, "", volume, true},
		{bottlerocket, "--steward-selinux=true", volume, false},
		{bottlerocket, "", "", false},
		{"Ubuntu 24.04", "", volume, false},
	} {
		g := NewWithT(t)
		api := clustertest.New(t).WithCRDs().Put(operator(version, c.flag, available),
			"{apiVersion: v1, kind: Node, metadata: {name: a}, status: {nodeInfo: {osImage: "+c.system+"}}}",
			"{kind: Application, metadata: {namespace: payments, name: shop}, spec: {"+c.spec+"}}")
		report, err := Examine(t.Context(), api, "", version)
		g.Expect(err).NotTo(HaveOccurred())
		suggestion := ContainElement(HaveField("Problem", ContainSubstring("--steward-selinux")))
		g.Expect(suggestion.Match(report.Advice)).To(Equal(c.want), "%+v", c)
		g.Expect(report.Findings).NotTo(suggestion)
	}
}
