//go:build e2e

package interop

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/postgres"
)

var _ = Describe("Recipes for data", Label("restore", "data-recipes"), Ordered, ContinueOnFailure, func() {
	const (
		namespace    = "data-recipes"
		databasePage = "services/database.md"
		deletionPage = "services/deletion.md"
	)
	shop := application{namespace, "shop"}
	staging := application{namespace, "staging"}
	moved := application{"data-recipes-target", "shop"}
	var alice laptop
	var orders []string

	// stopWriters stops the shop as the guide says, and returns all payments that it has confirmed until its pods ended.
	stopWriters := func(ctx context.Context, payments *paymentStream) []string {
		alice.succeed(ctx, `kubectl patch sapp shop --type=merge -p '{"spec": {"workload": {"replicas": 0}}}'`)
		Eventually(ctx, cluster.Kubectl).WithTimeout(time.Minute).
			WithArguments("get pods -o name -l pod-template-hash -n", namespace).Should(BeEmpty())
		acknowledged, _ := payments.end()
		return acknowledged
	}

	BeforeAll(func(ctx SpecContext) {
		cluster.InstallBackups(ctx)
		newNamespaceOfAlice(ctx, namespace)
		newNamespaceOfAlice(ctx, moved.namespace)
		applyShop(ctx, namespace, databaseWithExtension)
		for _, empty := range []application{staging, moved} {
			cluster.Apply(ctx, empty.namespace,
				cluster.Read(testdata+"copy.yaml", "name: copy", "name: "+empty.name, "restore: RESTORE", "extensions: [pg_trgm]"))
		}
		alice = newLaptop(ctx, namespace)
		staging.await(ctx, "Ready", "Ready")
		moved.await(ctx, "Ready", "Ready")
	})

	BeforeEach(func(ctx SpecContext) {
		shop.patch(ctx, `{"workload": {"replicas": 1}}`)
		shop.await(ctx, "Ready", "Ready")
		orders = resetTables(ctx, shop)
	})

	It("imports a dump", func(ctx SpecContext) {
		programs, err := postgres.Programs()
		Expect(err).NotTo(HaveOccurred())
		address := cluster.Kubectl(ctx, "get service shop-db-rw -o jsonpath={.spec.clusterIP} -n", namespace)
		const password = "export PGPASSWORD=$(kubectl get secret shop-db-app -o jsonpath={.data.password} | base64 -d)\n"

		acknowledged := stopWriters(ctx, startPayments(ctx, shop))
		alice.succeed(ctx, password+cluster.CodeBlock(databasePage, "Import a database", "pg_dump",
			"pg_dump", filepath.Join(programs, "pg_dump"), " old ", fmt.Sprintf(" postgres://app@%s/app ", address), "shop", "staging"))
		expectTables(ctx, "import", staging, orders, acknowledged)
	})

	It("fills staging and refreshes it, while the shop writes", func(ctx SpecContext) {
		command := cluster.CodeBlock(databasePage, "Copy a database", "terdut dump")
		staging.sql(ctx, "DROP TABLE IF EXISTS orders, payments")
		payments := startPayments(ctx, shop)
		alice.succeed(ctx, command)
		writeRows(ctx, staging)
		earlier := strings.Fields(shop.sql(ctx, "SELECT id FROM payments"))
		alice.succeed(ctx, command)
		payments.finish(ctx)
		expectTables(ctx, "refresh", staging, orders, earlier)
	})

	It("moves a service to another namespace", func(ctx SpecContext) {
		acknowledged := stopWriters(ctx, startPayments(ctx, shop))
		alice.succeed(ctx, cluster.CodeBlock(deletionPage, "Move to another namespace", "terdut dump",
			"payments", namespace, "checkout", moved.namespace))
		applyShop(ctx, moved.namespace, "tier: development", databaseWithExtension)
		expectTables(ctx, "namespace-move", moved, orders, acknowledged)
		expectPaymentsServed(ctx, moved)
	})

	It("renames a service", func(ctx SpecContext) {
		const heading = "Rename an Application"
		store := application{namespace, "store"}
		awaitBackup(ctx, shop)
		acknowledged := stopWriters(ctx, startPayments(ctx, shop))
		writeShopManifest(alice, store.name, alice.succeed(ctx, cluster.CodeBlock(deletionPage, heading, "terdut backup")))
		alice.succeed(ctx, cluster.CodeBlock(deletionPage, heading, "kubectl apply", "1h", "4m"))
		expectTables(ctx, "rename", store, orders, acknowledged)
		expectPaymentsServed(ctx, store)
	})
})
