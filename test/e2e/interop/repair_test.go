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
	"git.ryuvia.com/niklas/terdut-operator/test/framework/figures"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/node"
)

// The tests of the repair logic cover the data loss scenarios on plain PostgreSQL. These specs add a point-in-time
// copy, port-forwards with TLS, enforced NetworkPolicies and a user with only the edit role. The "control" schema holds
// the expected result: it receives the same legitimate writes as the real tables, but not the accidental changes.
var _ = Describe("kubectl terdut repair", Label("repair"), Ordered, func() {
	const (
		namespace = "repair"
		sessions  = " FROM pg_stat_activity JOIN pg_stat_ssl USING (pid) WHERE application_name = 'kubectl-terdut'"
		// laterWrites simulates legitimate writes after the accident. Its format argument is the schema to write to.
		laterWrites = "UPDATE %[1]s.orders SET status = 'shipped' WHERE id BETWEEN 601 AND 610; " +
			"UPDATE %[1]s.orders SET note = 'later' WHERE id BETWEEN 601 AND 620; DELETE FROM %[1]s.orders WHERE id > 990"
	)
	tables := []string{"public.customers", "public.orders", "public.order_items", "support.tickets"}
	shop := application{namespace, "shop"}
	var alice laptop
	var restored application

	command := func(heading string) string {
		return strings.TrimSpace(cluster.CodeBlock(restorePage, heading, "terdut repair", copyOnRestorePage, restored.name))
	}
	// wrongRows counts the rows that differ between the service's tables and the control tables.
	wrongRows := func(ctx context.Context) string {
		var queries []string
		for _, table := range tables {
			_, name, _ := strings.Cut(table, ".")
			const query = "(TABLE %[1]s EXCEPT TABLE control.%[2]s) UNION ALL (TABLE control.%[2]s EXCEPT TABLE %[1]s)"
			queries = append(queries, fmt.Sprintf(query, table, name))
		}
		return shop.sql(ctx, "SELECT (SELECT count(*) FROM ("+strings.Join(queries, ") t) + (SELECT count(*) FROM (")+") t)")
	}

	BeforeAll(func(ctx SpecContext) {
		Expect(node.EnforcePolicies(ctx, cluster.Dir)).To(Succeed())
		cluster.InstallBackups(ctx)
		cluster.InstallChart(ctx, "--values=testdata/values.yaml", "--values=testdata/isolation/values.yaml")
		newNamespaceOfAlice(ctx, namespace)
		applyShop(ctx, namespace, "database: {}", "network: {}")
		alice = newLaptop(ctx, namespace)
		shop.await(ctx, "Ready", "Ready")
		awaitBackup(ctx, shop)
		shop.sql(ctx, "SET ROLE app;\n"+cluster.Read("cmd/kubectl-terdut/internal/restore/testdata/shop.sql")+"CREATE SCHEMA control")
		for _, table := range tables {
			_, name, _ := strings.Cut(table, ".")
			shop.sql(ctx, fmt.Sprintf("SET ROLE app; CREATE TABLE control.%s AS TABLE %s", name, table))
		}
		// Skip a second, because a restore cannot target the same second as the first backup.
		nextSecond(ctx)
		moment := nextSecond(ctx)
		shop.sql(ctx, "DELETE FROM customers WHERE id <= 100; UPDATE orders SET status = 'cancelled'")
		shop.sql(ctx, fmt.Sprintf(laterWrites, "public")+";"+fmt.Sprintf(laterWrites, "control"))

		restore := cluster.CodeBlock(restorePage, "Restore a copy", "terdut restore", "2026-12-20T14:01:00Z", moment)
		output := alice.succeed(ctx, withRestoreTimeout(restore))
		restored = application{namespace, copyIn(output)}
		Expect(alice.succeed(ctx, printedLine(output, "kubectl terdut repair"))).To(MatchRegexp(`(?m)^customers +100 +0 +0$`))
	})

	It("runs where neither database admits the other's clients", func(ctx SpecContext) {
		for from, to := range map[string]string{shop.name: restored.name, restored.name: shop.name} {
			const probe = `kubectl terdut psql %s -- -c '\! pg_isready --host=%[1]s-db-rw; pg_isready --host=%s-db-rw; true'`
			Expect(alice.succeed(ctx, fmt.Sprintf(probe, from, to))).
				To(And(ContainSubstring(from+"-db-rw:5432 - accepting"), ContainSubstring(to+"-db-rw:5432 - no response")))
		}
	})

	It("writes nothing if it is killed or interrupted in the middle", func(ctx SpecContext) {
		damaged := wrongRows(ctx)
		// The repair inserts the missing rows and then updates the foreign keys that referred to them. This trigger
		// blocks the second step, so the command can be stopped halfway.
		shop.sql(ctx, `SET ROLE app; CREATE FUNCTION stall() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(3600); END';
			CREATE TRIGGER stall BEFORE UPDATE ON support.tickets FOR EACH ROW EXECUTE FUNCTION stall()`)
		for _, isKilled := range []bool{true, false} {
			repairing := alice.start(command("Restore deleted rows") + " --apply --triggers=fire")
			Eventually(ctx, shop.sql).WithArguments("SELECT ssl"+sessions+" AND wait_event = 'PgSleep'").
				Should(Equal("t"), repairing.text)
			if isKilled {
				repairing.Kill()
				repairing.end(ctx, 137)
			} else {
				repairing.Interrupt()
				repairing.end(ctx, 130)
				Expect(repairing.text()).To(ContainSubstring("nothing was written"))
			}
			for _, app := range []application{shop, restored} {
				Eventually(ctx, app.sql).WithTimeout(time.Minute).WithArguments("SELECT count(*)" + sessions).Should(Equal("0"))
			}
			Expect(wrongRows(ctx)).To(Equal(damaged))
		}
		shop.sql(ctx, "DROP FUNCTION stall CASCADE")
	})

	It("repairs a cascade and a wrong UPDATE while the service writes", func(ctx SpecContext) {
		payments := startPayments(ctx, shop)
		damaged := wrongRows(ctx)
		Expect(alice.succeed(ctx, command("Restore deleted rows"))).To(ContainSubstring("Repeat with --apply"))
		Expect(alice.fail(ctx, 1, command("Restore deleted rows")+" --apply")).To(ContainSubstring("check_customer on orders"))
		Expect(wrongRows(ctx)).To(Equal(damaged))

		cascade := alice.start("PGSSLMODE=verify-full PGUSER=other " + command("Restore deleted rows") + " --apply --triggers=fire")
		Expect(cascade.end(ctx, 0)).To(ContainSubstring("Inserted 1600 rows and relinked 100 in shop"))
		password := cluster.Kubectl(ctx, "get secret shop-db-app -n", namespace, "-o=go-template={{.data.password|base64decode}}")
		Expect(cascade.text()).To(And(ContainSubstring("repair/shop (Cluster shop-db)"), Not(ContainSubstring(password))))
		Expect(alice.succeed(ctx, command("Restore deleted rows")+" --apply")).To(ContainSubstring("nothing to write"))

		// The ten orders that were marked as shipped after the accident keep their status.
		Expect(alice.fail(ctx, 2, command("Undo an UPDATE")+" --apply --triggers=skip")).
			To(MatchRegexp(`(?s)\norders +\d+ +10\n.*'shipped'`))
		Expect(shop.sql(ctx, "SELECT tgenabled FROM pg_trigger WHERE tgname = 'check_customer'")).To(Equal("O"))
		acknowledged, _ := payments.finish(ctx)
		Expect(strings.Fields(shop.sql(ctx, "SELECT id FROM payments"))).To(ContainElements(acknowledged))
		wrong := wrongRows(ctx)
		Expect(figures.Value("interop", "repair-rows-lost", wrong, "")).To(Succeed())
		Expect(wrong).To(Equal("0"))
		// The repaired database differs from the copy only in the rows that the service wrote after the accident. Rows
		// are matched by primary key, and control.orders has none, so its changed rows are counted as missing.
		Expect(compareRows(ctx, alice, restored.name)).To(Equal(map[string][2]int{"orders": {10, 20}, "control.orders": {30, 0}}))
	})

	It("streams more rows than any buffer on the way holds", func(ctx SpecContext) {
		const create = "SET ROLE app; CREATE TABLE large (id int PRIMARY KEY, content text);"
		shop.sql(ctx, create)
		restored.sql(ctx, create+"INSERT INTO large SELECT n, repeat(md5(n::text), 10) FROM generate_series(1, 100000) n")
		repair := "kubectl terdut repair shop --from " + restored.name + " --table large"
		Expect(alice.succeed(ctx, repair+" --where true --apply")).To(ContainSubstring("Inserted 100000 rows"))
		Expect(alice.succeed(ctx, repair)).To(Equal("No rows differ.\n"))
	})
})
