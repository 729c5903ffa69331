package child_test

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

func TestPolicyNeverReadsAnEmptyListAsAll(t *testing.T) {
	g := NewWithT(t)
	snap := &live.Snapshot{Network: live.Network{Clients: map[string][]string{"shop-cache": {"crm", "wiki"}}}}
	policy := child.NetworkPolicy(shop(t, ""), snap, "shop-cache", "shop", map[string]string{"role": "cache"},
		child.Admit(child.PodsOfApplications(), child.PortNumbers(6379)...),
		child.Admit(child.PodsOfApplications("wiki")),
		child.Admit(child.PodsOfApplications("crm"), child.PortNumbers(6379)...),
	)
	g.Expect(toYAML(t, policy.Spec)).To(MatchYAML(`
podSelector: {matchLabels: {role: cache}}
policyTypes: [Ingress]
ingress:
  - ports: [{port: 6379, protocol: TCP}]
    from:
      - podSelector: {matchLabels: {platform.steward.sh/application: crm}}
      - podSelector: {matchExpressions: [{key: platform.steward.sh/process-of, operator: In, values: [crm]}]}`))
	g.Expect(child.ClientsOf(&metav1.ObjectMeta{Annotations: policy.Annotations})).To(Equal([]string{"crm", "wiki"}))
}
