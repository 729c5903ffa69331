//go:build e2e

package interop

import (
	"context"
	"fmt"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
)

var _ = Describe("A database that changes", Label("database-changes"), func() {
	const (
		// The migration records when the server started, and keeps its connection long enough to notice a restart.
		migration = `"migration": {"command": ["psql", "-v", "ON_ERROR_STOP=1", "-c", "SELECT pg_sleep(10)", "-c",
			"CREATE TABLE release_%d AS SELECT pg_postmaster_start_time() AS started"]}`
		create = `{apiVersion: platform.steward.sh/v1alpha1, kind: Application, metadata: {name: shop},
			spec: {team: shop, owner: shop@example.com, tier: development, database: {storage: 1Gi, %s}}}`
	)
	start := func(ctx context.Context, namespace, database string) application {
		shop := application{namespace, "shop"}
		newNamespace(ctx, namespace)
		cluster.Kubectl(ctx, "create rolebinding team --clusterrole=edit --user=alice -n", namespace)
		cluster.Apply(ctx, namespace, fmt.Sprintf(create, database))
		addConsoleWorkload(ctx, shop)
		DeferCleanup(func(ctx SpecContext) { shop.patch(ctx, `{"suspended": true}`) })
		return shop
	}

	DescribeTable("finishes its restart before the migration of the same release starts",
		func(ctx SpecContext, namespace, database string, changes []string) {
			shop := start(ctx, namespace, database)
			for i, change := range changes {
				before := shop.sql(ctx, "SELECT pg_postmaster_start_time()")
				if strings.Contains(change, `"maxConnections": 110`) {
					// PostgreSQL delays its shutdown for an open connection, and meanwhile looks healthy.
					const hold = "psql -c 'SELECT pg_sleep(600)' >/dev/null 2>&1 &"
					Expect(cluster.Exec(ctx, namespace, "deployment/shop", "sh", "-c", hold)).To(BeEmpty())
					Eventually(ctx, shop.sql).WithArguments("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'").
						Should(Equal("1"))
				}
				began := time.Now()
				shop.patch(ctx, fmt.Sprintf(`{"database": {%s}, `+migration+"}", change, i))
				shop.await(ctx, "MigrationReady", "Ready")
				shop.await(ctx, "Ready", "Ready")
				cluster.Progressf("      %s: released in %s", change, time.Since(began).Round(time.Second))

				Expect(cluster.Kubectl(ctx, "get pods -o name -l platform.steward.sh/application=shop.migration -n", namespace)).
					To(MatchRegexp(`^\S+\n?$`), "the migration has run once")
				Expect(cluster.Kubectl(ctx, "get clusters.postgresql.cnpg.io shop-db -o jsonpath={.status.phase} -n", namespace)).
					To(Equal("Cluster in healthy state"))
				Expect(shop.sql(ctx, fmt.Sprintf("SELECT started = pg_postmaster_start_time() AND started > '%s' FROM release_%d",
					before, i))).To(Equal("t"), "the server has restarted before the migration, and not since")
			}
		},
		Entry("without standbys", "restart-single", "highAvailability: false",
			[]string{`"size": "medium", "maxConnections": 200`, `"size": "small"`, `"maxConnections": 110`}),
		// Three medium instances do not fit on a small node, so these changes leave the database size unchanged.
		Entry("with standbys", "restart-standbys", "highAvailability: true",
			[]string{`"maxConnections": 120`, `"extensions": ["pg_stat_statements"]`, `"maxConnections": 110`}),
	)

	It("gets its extensions back after a reset of the schema, and keeps its data", func(ctx SpecContext) {
		const extensions = "SELECT count(*) FROM pg_extension WHERE extname = 'pg_trgm'"
		shop := start(ctx, "dropped-extensions", "extensions: [pg_trgm]")
		alice := newLaptop(ctx, shop.namespace)
		for range 2 {
			alice.succeed(ctx, "kubectl terdut psql shop -- -c 'DROP SCHEMA public CASCADE; CREATE SCHEMA public; CREATE TABLE kept AS SELECT 1'")
			Expect(shop.sql(ctx, extensions)).To(Equal("0"))
			alice.succeed(ctx, "kubectl terdut reconcile shop --wait && kubectl terdut status shop --wait")
			Expect(shop.sql(ctx, extensions)).To(Equal("1"))
			Expect(shop.sql(ctx, "TABLE kept")).To(Equal("1"))
		}
	})
})
