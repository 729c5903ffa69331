package alerts

import (
	"encoding/json"
	"testing"

	. "github.com/onsi/gomega"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/promtool"
)

func TestSidecarsAndAutoscalers(t *testing.T) {
	parts := Parts{Deployments: []Deployment{
		{Sidecars: []string{"nginx", "exporter"}},
		{Worker: "mail", Sidecars: []string{"nginx"}, Scaling: &v1alpha1.Scaling{MaxReplicas: 8}},
	}}
	rules, err := json.Marshal(File{Groups: []Group{For(payments(), payments().Status.Effective, parts)}})
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	promtool.Test(t, rules, "testdata/deployments.yaml")
}

func TestPodsOfLongNames(t *testing.T) {
	const name = "a-name-of-forty-characters-xxxxxxxxxxxxx-a-worker-of-twenty-two"
	for _, length := range []int{8, 46, 47, 57, 58, 63} {
		prefix := name[:length] + "-7d9c6b5f48-"
		NewWithT(t).Expect(prefix[:min(len(prefix), 58)] + "x7k2p").To(MatchRegexp("^" + podsOf(name[:length]) + "$"))
	}
}
