//go:build e2e

package nodes

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/types"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
)

// describeNewDefaults lets the operator reconcile a database that operator version 0.3 created, while clients write to
// it. The writers first use it through secretRef, so that they run before the operator sees the Cluster.
func describeNewDefaults(logs *writerLogs) {
	Context("with a database of 0.3", func() {
		const namespace = string(upgraded)
		settings := func(ctx context.Context) string {
			return cluster.Kubectl(ctx, "get clusters.postgresql.cnpg.io -n", namespace, "-o",
				"jsonpath={..dataDurability},{..failoverQuorum},{..podAntiAffinityType},{..smartShutdownTimeout},{..localeCType}")
		}

		applyCluster := func(ctx context.Context, replacements ...string) {
			file := filepath.Join(GinkgoT().TempDir(), "cluster.yaml")
			Expect(os.WriteFile(file, []byte(cluster.Read(testdata+"cluster-0.3.yaml", replacements...)), 0o600)).To(Succeed())
			cluster.Kubectl(ctx, "apply --server-side --field-manager=terdut-operator -n", namespace, "-f", file)
		}
		manifest := upgraded.manifest() + cluster.Read(testdata+"workload.yaml")

		It("serves writes with its old settings", func(ctx SpecContext) {
			cluster.Kubectl(ctx, "create namespace", namespace)
			applyCluster(ctx, "terdut.ryuvia.com/owner: Application/upgraded", "")
			Eventually(ctx, upgraded.database).Should(And(HaveField("ReadyInstances", 3), HaveField("Phase", "Cluster in healthy state")))
			Expect(upgraded.sql(ctx, "SET ROLE app; CREATE TABLE writes (id text PRIMARY KEY)")).To(BeEmpty())

			cluster.Apply(ctx, namespace, strings.Replace(manifest, "database: {}", "database: {secretRef: {name: upgraded-db-app}}", 1))
			Eventually(ctx, func(g Gomega) {
				g.Expect(logs.attempts(upgraded, time.Time{}).acknowledged()).NotTo(BeEmpty())
				upgraded.expectReady(ctx, g)
			}).Should(Succeed())
			Expect(settings(ctx)).To(MatchRegexp(`^preferred,false,preferred,(180|0),C$`), "CloudNativePG 1.30 defaults to 180, and 1.31 to 0")
		})

		It("gets today's defaults, and loses no row", func(ctx SpecContext) {
			before := upgraded.instanceUIDs(ctx)
			since := time.Now()
			applyCluster(ctx)
			cluster.Apply(ctx, namespace, manifest)
			Eventually(ctx, func(g Gomega) {
				g.Expect(upgraded.instanceUIDs(ctx)).To(And(HaveLen(3), HaveEach(Not(BeElementOf(before)))))
				upgraded.expectHealthy(ctx, g)
			}).Should(Succeed())
			healthy := time.Now()
			Eventually(ctx, func(g Gomega) { g.Expect(logs.attempts(upgraded, healthy).acknowledged()).NotTo(BeEmpty()) }).Should(Succeed())
			publish("new-defaults-write-pause-seconds", seconds(logs.attempts(upgraded, since).longestPause(since, time.Now())), "s")
			Expect(settings(ctx)).To(Equal("required,true,preferred,15,C"))
			Expect(logs.rowsLost(ctx, upgraded, time.Time{})).To(BeZero())
		})
	})
}

func (a application) instanceUIDs(ctx context.Context) (uids []types.UID) {
	GinkgoHelper()
	instances, err := a.instances(ctx)
	Expect(err).NotTo(HaveOccurred())
	for i := range instances {
		uids = append(uids, instances[i].UID)
	}
	return uids
}
