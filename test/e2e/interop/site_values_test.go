//go:build e2e

package interop

import (
	"context"
	"crypto/rand"
	"os"
	"path/filepath"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/sets"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/figures"
)

var _ = Describe("An upgrade without the site's values", Label("backups", "site-values"), func() {
	It("restarts no database, and a restore has the rows written meanwhile", func(ctx SpecContext) {
		const namespace = "site-values"
		shop := application{namespace, "shop"}
		duplicate := application{namespace, "copy"}
		cluster.InstallBackups(ctx)
		newNamespace(ctx, namespace)
		cluster.Apply(ctx, namespace, cluster.Read(testdata+"store.yaml", "BUCKET", strings.ToLower(rand.Text())))
		applyShop(ctx, namespace, "database: {type: postgres}")
		archive := awaitBackup(ctx, shop)
		expectServing(ctx, shop)
		state := func() []string {
			return []string{
				shop.sql(ctx, "SELECT pg_postmaster_start_time()"),
				cluster.Kubectl(ctx, "get clusters.postgresql.cnpg.io shop-db -o jsonpath={.metadata.generation} -n", namespace),
			}
		}
		before := state()
		payments := startPayments(ctx, shop)

		withoutSite := filepath.Join(GinkgoT().TempDir(), "values.yaml")
		Expect(os.WriteFile(withoutSite, []byte("modules: {steward: {enabled: true}, tend: {enabled: true}}"), 0o600)).To(Succeed())
		restoreValues := func(ctx context.Context) { cluster.InstallChart(ctx, "--values=testdata/values.yaml") }
		DeferCleanup(restoreValues)
		// The chart rejects such an upgrade, but it cannot detect one under Argo CD. allowDropped has the same effect.
		cluster.InstallChart(ctx, "--values="+withoutSite, "--set=allowDropped={modules}")
		Expect(cluster.Helm.Run(ctx, "get", "notes", cluster.Release, "--namespace", cluster.Namespace)).
			To(ContainSubstring("modules.steward.site.backupStore"))
		backupMessage := func() string { return shop.await(ctx, "BackupReady", "Ready").Message }
		Eventually(ctx, backupMessage).Should(ContainSubstring("modules.steward.site.backupStore"))
		payments.awaitNext(ctx)
		awaitArchived(ctx, shop, switchWAL(ctx, shop))

		restoreValues(ctx)
		Eventually(ctx, backupMessage).ShouldNot(ContainSubstring("warning"))
		acknowledged, outage := payments.finish(ctx)
		cluster.Progressf("      %d payments, at most %s apart", len(acknowledged), outage)
		Expect(state()).To(Equal(before), "the database has restarted or changed")
		Expect(archiveOf(ctx, shop)).To(Equal(archive))

		awaitArchived(ctx, shop, switchWAL(ctx, shop))
		cluster.Apply(ctx, namespace, cluster.Read(testdata+"copy.yaml", "RESTORE", "{archive: "+archive+"}"))
		duplicate.await(ctx, "Ready", "Ready")
		restored := strings.Fields(duplicate.sql(ctx, "SELECT id FROM payments"))
		lost := sets.New(acknowledged...).Delete(restored...)
		Expect(figures.Value("interop", "site-values-rows-lost", lost.Len(), "")).To(Succeed())
		Expect(lost).To(BeEmpty())
	})
})
