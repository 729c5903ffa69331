//go:build integration

package releases_test

import (
	"fmt"
	"slices"

	. "github.com/onsi/gomega"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// blocksDrains is the etcd key of a PodDisruptionBudget in the 0.3 fixture. It belongs to a worker with a volume, and
// blocks node drains.
const blocksDrains = "/registry/poddisruptionbudgets/search/wiki-index"

func (u upgrade) blockingBudgetsAreRemoved() {
	u.Expect(u.stored.Cluster[blocksDrains] != nil).To(Equal(u.name == "0.3"))
	u.eventually(func(now *fixture, problem report) {
		if now.Cluster[blocksDrains] != nil {
			problem("%s exists", blocksDrains)
		}
	})
}

// standbysAreRequired checks that no database with standbys acknowledges a commit that only its primary has.
func (u upgrade) standbysAreRequired() {
	withStandbys := u.current().Cluster.ofKind("Cluster").where(func(o *unstructured.Unstructured) bool {
		return field(o, "spec", "instances") != int64(1)
	})
	u.Expect(withStandbys).NotTo(BeEmpty())
	for key, cluster := range withStandbys {
		u.Expect(field(cluster, "spec", "postgresql", "synchronous")).To(
			And(HaveKeyWithValue("dataDurability", "required"), HaveKeyWithValue("failoverQuorum", true)), key)
	}
}

// cachePoliciesAreClosed checks that the policy of a highly available cache admits the Redis operator only from its own
// namespace. Version 0.3 admitted the operator's label from every namespace.
func (u upgrade) cachePoliciesAreClosed() {
	const key = "/registry/networkpolicies/payments/shop-cache"
	u.Expect(admitsEveryNamespace(u.policy(u.stored.Cluster[key]))).To(Equal(!u.isAtLeast("0.4")))
	policy := u.current().Cluster[key]
	u.Expect(admitsEveryNamespace(u.policy(policy))).To(BeFalse())
	u.Expect(fmt.Sprint(field(policy, "spec"))).To(ContainSubstring("app:peer"))
}

func (u upgrade) policy(o *unstructured.Unstructured) *networkingv1.NetworkPolicy {
	policy := &networkingv1.NetworkPolicy{}
	u.Expect(convert(o, policy)).To(Succeed())
	return policy
}

func admitsEveryNamespace(policy *networkingv1.NetworkPolicy) bool {
	return slices.ContainsFunc(policy.Spec.Ingress, func(rule networkingv1.NetworkPolicyIngressRule) bool {
		return slices.ContainsFunc(rule.From, func(peer networkingv1.NetworkPolicyPeer) bool {
			return peer.NamespaceSelector != nil && peer.NamespaceSelector.Size() == 0
		})
	})
}
