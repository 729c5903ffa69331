//go:build e2e

package nodes

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
)

// Each spec depends on the state left by the previous one.
var _ = Describe("A database on a node for data", Label("data-nodes"), Ordered, func() {
	const (
		dataNode = thirdNode
		setting  = `{"nodeSelector":{"pool":"data"},"tolerations":[{"key":"pool","value":"data","effect":"NoSchedule"}]}`
		patience = NodeTimeout(150 * time.Second)

		shop application = "placed/shop"
		blog application = "placed/blog"
	)
	create := func(ctx context.Context, app application) {
		manifest := cluster.Read(testdata+"critical.yaml", "NAME", app.name(), "tier: critical", "tier: development")
		cluster.Apply(ctx, app.namespace(), manifest)
	}
	clusterField := func(ctx context.Context, path string) string {
		return cluster.Kubectl(ctx, "get clusters.postgresql.cnpg.io shop-db -n placed -o", "jsonpath="+path)
	}

	BeforeAll(func(ctx SpecContext) {
		cluster.Start(ctx, "interop/data-nodes")
		Expect(cluster.Node).NotTo(BeNil(), "this suite needs a cluster of its own: unset NODE")
		Expect(cluster.Node.Add(ctx)).To(Equal(lostNode))
		Expect(cluster.Node.Add(ctx)).To(Equal(dataNode))
		cluster.InstallCloudNativePG(ctx)
		installOperator(ctx, "--set-json=modules.steward.site.dataNodes="+setting)
		cluster.Kubectl(ctx, "taint node", dataNode, "pool=data:NoSchedule")
		Expect(cluster.Node.Uncordon(ctx, allNodes...)).To(Succeed())
		cluster.Kubectl(ctx, "create namespace placed")
	})

	AfterEach(func(ctx SpecContext) {
		say("%s\n%s",
			cluster.Kubectl(ctx, `get sapp shop -n placed -o jsonpath={.status.conditions[?(@.type=="DatabaseReady")].message}`),
			cluster.Kubectl(ctx, "get pods -n placed -o wide"))
	})

	It("says so while no node fits", patience, func(ctx SpecContext) {
		create(ctx, shop)
		Eventually(ctx, shop.conditions).Should(haveCondition(steward.ConditionDatabaseReady, metav1.ConditionFalse, "affinity/selector"))
	})

	It("starts on the tainted node", patience, func(ctx SpecContext) {
		cluster.Kubectl(ctx, "label node", dataNode, "pool=data")
		Eventually(ctx, func(g Gomega) { shop.expectReady(ctx, g) }).Should(Succeed())
		Expect(nodesOf(shop.instances(ctx))).To(ConsistOf(dataNode))
	})

	It("stays there when the setting is removed, while a new database goes elsewhere", patience, func(ctx SpecContext) {
		instances := shop.instanceUIDs(ctx)
		before := clusterField(ctx, "{.spec}")
		cluster.InstallChart(ctx, "--reset-values", "--set=modules.steward.enabled=true,modules.terdut.enabled=false",
			"--set=allowDropped={modules.steward.site.dataNodes}")
		Eventually(ctx, func() string {
			return cluster.Kubectl(ctx, "get pods -o jsonpath={..args} -n", cluster.Namespace)
		}).ShouldNot(ContainSubstring("--steward-data-nodes"))

		create(ctx, blog)
		cluster.Kubectl(ctx, `patch sapp shop -n placed --type=merge -p {"spec":{"owner":"other@example.com"}}`)
		Eventually(ctx, func(g Gomega) {
			shop.expectReady(ctx, g) // this proves that the reconfigured operator has reconciled the shop
			ofBlog := client.MatchingLabels{"cnpg.io/cluster": blog.databaseName()}
			g.Expect(nodesOf(blog.pods(ctx, ofBlog))).To(ContainElement(Not(BeElementOf("", dataNode))))
		}).Should(Succeed())
		Expect(clusterField(ctx, "{.spec}")).To(Equal(before))
		Expect(shop.instanceUIDs(ctx)).To(Equal(instances))
	})

	It("clones a standby on the same node, because no other fits", patience, func(ctx SpecContext) {
		cluster.Kubectl(ctx, `patch sapp shop -n placed --type=merge -p {"spec":{"database":{"highAvailability":true}}}`)
		Eventually(ctx, func() ([]string, error) {
			return nodesOf(shop.pods(ctx, client.MatchingLabels{"cnpg.io/instanceName": "shop-db-2"}))
		}).Should(ContainElement(dataNode))
		Expect(clusterField(ctx, "{..podAntiAffinityType},{..nodeSelector.pool}")).To(Equal("preferred,data"))
	})
})
