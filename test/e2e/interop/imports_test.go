//go:build e2e

package interop

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/figures"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/node"
)

const demotionCommand = `kubectl -n \S+ patch [^']+'[^']+'`

// All specs share one source, and each depends on the state left by the previous one.
var _ = Describe("An existing CloudNativePG database", Label("imports"), Ordered, ContinueOnFailure, func() {
	const namespace = importNamespace
	var (
		shop            = application{namespace, "shop"}
		source, adopted = shopCluster("shop-pg"), shopCluster("shop-db")
		chart           = filepath.Join(cluster.Root, testdata, "source-chart")
		alice, owner    laptop
	)
	useSource := func(ctx context.Context) {
		GinkgoHelper()
		writeShopManifest(alice, "shop", importGuideSpec("Go back", "secretRef")+"  network: {}\n")
		alice.succeed(ctx, "kubectl apply -f shop.yaml")
	}
	// startImport follows the guide's first step, and returns its output.
	startImport := func(ctx context.Context, fields string) string {
		GinkgoHelper()
		writeShopManifest(alice, "shop", importGuideSpec("Import a CloudNativePG Cluster", "importFrom")+fields+"  network: {}\n")
		// The status command fails, because the Application is not ready.
		return alice.fail(ctx, 2, importGuideScript("1. Start the replica", "apply -f"))
	}

	BeforeAll(func(ctx SpecContext) {
		Expect(node.EnforcePolicies(ctx, cluster.Dir)).To(Succeed())
		cluster.InstallBackups(ctx)
		installRuleKind(ctx)
		cluster.InstallChart(ctx, "--values=testdata/values.yaml", "--values=testdata/isolation/values.yaml")
		newNamespaceOfAlice(ctx, namespace)
		Expect(cluster.Helm.Run(ctx, "install", "shop-pg", chart, "-n", namespace)).To(ContainSubstring("deployed"))
		cluster.InstallOnce("the image of the shop", func() { cluster.LoadPayments(ctx) })
		alice, owner = newLaptop(ctx, namespace), newOwnerLaptop(ctx, namespace)
		useSource(ctx)
		source.awaitInstances(ctx, 1)
		source.sql(ctx, "SET ROLE merchant; CREATE TABLE orders AS SELECT generate_series(1, 1000) AS id; "+
			"ALTER TABLE orders ADD PRIMARY KEY (id); CREATE UNLOGGED TABLE sessions AS SELECT 'alice' AS name; "+
			"CREATE TABLE payments (id int PRIMARY KEY); CREATE TABLE reports (id uuid DEFAULT gen_random_uuid())")
		Eventually(ctx, source.sql).WithArguments("SELECT to_regrole('reader')").Should(Equal("reader"))
		source.sql(ctx, "GRANT CONNECT ON DATABASE shop TO reader")
		source.backUp(ctx)
		shop.await(ctx, "Ready", "Ready")
	})

	It("is not restored with a missing or wrong name, and needs no second restore once they are corrected", func(ctx SpecContext) {
		restored, client := application{namespace, "restored"}, application{namespace, "client"}
		migration := fmt.Sprintf("migration: {image: %q, command: [psql, -c, 'CREATE TABLE IF NOT EXISTS migrated ()']}",
			cluster.PostgresImage(ctx).Name)
		applyOtherShop(ctx, restored, "database: {restore: {archive: shop-pg}, backup: {enabled: false}}", migration, "network: {}")
		applyOtherShop(ctx, client, "database: {secretRef: {name: restored-db-app}}", migration)

		var volume string
		for _, attempt := range []struct{ names, message string }{
			{`{}`, "shop (owner merchant)"},
			{`{"name":"shop"}`, "was denied"},
			{`{"name":"shop","user":"reader"}`, "reader does not own"},
			{`{"name":"shops","user":"merchant"}`, "was denied"},
		} {
			restored.patch(ctx, `{"database":`+attempt.names+`}`)
			Expect(restored.await(ctx, "DatabaseReady", "WrongDatabase").Message).To(ContainSubstring(attempt.message))
			for _, app := range []application{restored, client} {
				Expect(meta.IsStatusConditionTrue(app.get(ctx).Status.Conditions, steward.ConditionReady)).To(BeFalse())
			}
			Expect(cluster.Kubectl(ctx, "get jobs,deployments -o name -n", namespace)).
				NotTo(MatchRegexp(`(?m)-migration|/(restored|client)$`))
			volume = cmp.Or(volume, shopCluster("restored-db").volumes(ctx))
		}

		restored.patch(ctx, `{"database":{"name":"shop"}}`)
		restored.await(ctx, "Ready", "Ready")
		client.await(ctx, "Ready", "Ready")
		Expect(shopCluster("restored-db").volumes(ctx)).To(Equal(volume))
		Expect(alice.succeed(ctx, "kubectl terdut psql client -- -At -c 'TABLE migrated' -c 'SELECT count(*) FROM orders'")).
			To(Equal("1000\n"))
		discard(ctx, client, restored)
	})

	It("is restored with the right names under a quota that leaves no room for the check", func(ctx SpecContext) {
		restored := application{"tight-quota", "restored"}
		newNamespace(ctx, restored.namespace)
		bucket := cluster.Kubectl(ctx, "get objectstore backups -o jsonpath={.spec.configuration.destinationPath} -n", namespace)
		cluster.Apply(ctx, restored.namespace, cluster.Read(testdata+"store.yaml", "s3://BUCKET/", bucket,
			"\nspec:\n", "\nspec:\n  instanceSidecarConfiguration: {resources: {requests: {memory: 64Mi}}}\n"))
		cluster.Kubectl(ctx, "create quota memory --hard=requests.memory=576Mi -n", restored.namespace)
		cluster.Apply(ctx, restored.namespace, cluster.Read(testdata+"copy.yaml", "{name: copy}", "{name: restored}",
			"RESTORE", "{archive: shop-pg}, name: shop, user: merchant")+"  network: {}")
		checked := restored.await(ctx, "DatabaseReady", "Ready").LastTransitionTime

		started, err := time.Parse(time.RFC3339, cluster.Kubectl(ctx, "get", clusters, "restored-db -n", restored.namespace,
			`-o jsonpath={.status.conditions[?(@.type=="Ready")].lastTransitionTime}`))
		Expect(err).NotTo(HaveOccurred())
		Expect(figures.Value("interop", "restore-check-seconds", checked.Sub(started).Seconds(), "s")).To(Succeed())
		cluster.DeleteNamespace(ctx, restored.namespace)
	})

	It("is not changed by anything that the edit role does to an Application", func(ctx SpecContext) {
		before := source.fingerprint(ctx)
		trial := application{namespace, "trial"}
		writeShopManifest(alice, "trial", importGuideSpec("Import a CloudNativePG Cluster", "importFrom")+"    deletionPolicy: Delete\n")
		alice.succeed(ctx, "kubectl apply -f trial.yaml && kubectl annotate sapp trial "+steward.AnnotationAdopt+"=true")
		message := trial.await(ctx, "DatabaseReady", "WaitingForDemotion").Message
		Expect(alice.fail(ctx, 1, printedCommand(message, demotionCommand))).To(ContainSubstring("Forbidden"))

		for _, change := range []string{
			`{"database":{"version":"18","extensions":["pg_trgm"],"additionalDatabases":["more"]}}`,
			`{"database":{"importFrom":null,"user":"reader"}}`,
			`{"suspended":true}`,
		} {
			alice.succeed(ctx, `kubectl patch sapp trial --type=merge -p '{"spec":`+change+`}'`)
			Eventually(ctx, trial.get).Should(HaveField("Status.Conditions", ContainElement(And(
				HaveField("Type", steward.ConditionReady), HaveField("ObservedGeneration", trial.get(ctx).Generation)))))
			Expect(cluster.Kubectl(ctx, "get", clusters, "trial-db -o jsonpath={.spec.replica.enabled} -n", namespace)).To(Equal("true"))
		}
		alice.succeed(ctx, "kubectl delete sapp trial --timeout=5m")
		discard(ctx, trial)
		Expect(source.fingerprint(ctx)).To(Equal(before))
		expectServing(ctx, shop)
	})

	It("moves in with backups and standbys, and loses no row of two writers", func(ctx SpecContext) {
		writers := startWriters(ctx, shop, source)
		status := startImport(ctx, "    highAvailability: true\n")
		Expect(status).To(And(ContainSubstring("public.sessions"), ContainSubstring("shop-pg-reader")))
		alice.succeed(ctx, printedCommand(status, `kubectl -n \S+ exec .*LOGGED'`))

		owner.succeed(ctx, printedCommand(status, demotionCommand))
		alice.succeed(ctx, importGuideScript("2. Move", "BackupReady"))
		adopted.awaitInstances(ctx, 3)
		writers.expectNoLoss(ctx, "import", adopted)
		Expect(adopted.sql(ctx, "TABLE sessions; SHOW timezone; SHOW pg_stat_statements.track")).To(Equal("alice\nAfrica/Abidjan\nall"))
		Expect(source.sql(ctx, "SELECT pg_is_in_recovery()")).To(Equal("t"))
	})

	It("goes back without losing a row", func(ctx SpecContext) {
		writers := startWriters(ctx, shop, adopted)
		owner.succeed(ctx, importGuideScript("Go back", "promotionToken"))
		useSource(ctx)
		shop.await(ctx, "Ready", "Ready")
		writers.expectNoLoss(ctx, "import-way-back", source)
		Expect(adopted.sql(ctx, "SELECT pg_is_in_recovery()")).To(Equal("t"))
		adopted.remove(ctx)
	})

	It("moves in again, and loses no row although the operator is killed at each step", func(ctx SpecContext) {
		writers := startWriters(ctx, shop, source)
		owner.succeed(ctx, printedCommand(startImport(ctx, ""), demotionCommand))
		killOperator(ctx)
		cluster.Kubectl(ctx, "wait", clusters, "shop-db --for=jsonpath={.spec.replica.promotionToken} --timeout=5m -n", namespace)
		killOperator(ctx)
		cluster.Kubectl(ctx, "wait deployment/shop --for=jsonpath={.spec.replicas}=0 --timeout=5m -n", namespace)
		killOperator(ctx)
		alice.succeed(ctx, importGuideScript("2. Move", "BackupReady"))
		writers.expectNoLoss(ctx, "import-killed", adopted)
	})

	It("no longer needs the old chart to restart, raise alerts, restore, repair or drill", func(ctx SpecContext) {
		shop.patch(ctx, `{"database":{"importFrom":null}}`)
		Expect(cluster.Helm.Run(ctx, "upgrade", "shop-pg", chart, "--set=keep=true", "-n", namespace)).To(ContainSubstring("deployed"))
		Expect(source.sql(ctx, "SELECT pg_is_in_recovery()")).To(Equal("t"))
		owner.succeed(ctx, importGuideScript("3. Remove the source", "uninstall"))
		cluster.Kubectl(ctx, "wait --for=delete secret/shop-pg-ca secret/shop-pg-replication --timeout=5m -n", namespace)

		By("restarting the primary")
		adopted.sql(ctx, "DELETE FROM payments")
		cluster.Kubectl(ctx, "delete pod shop-db-1 -n", namespace)
		expectServing(ctx, shop)
		Expect(queryOnce(ctx, adopted.url(ctx, "shop-pg-reader"), "SELECT current_user::text")).To(Equal("reader"))

		By("exporting the series that the alerts read")
		awaitBackup(ctx, shop)
		Expect(shop.awaitRules(ctx, "shop")).To(And(ContainSubstring("DatabaseDown"), ContainSubstring("DatabaseBackupTooOld")))
		Eventually(ctx, cluster.TryKubectl).WithArguments("get --raw /api/v1/namespaces/payments/pods/shop-db-1:9187/proxy/metrics").
			Should(And(MatchRegexp(`(?m)^cnpg_collector_up\S* 1$`), MatchRegexp(`(?m)^cnpg_pg_replication_in_recovery 0$`),
				MatchRegexp(`(?m)^barman_\w+_last_available_backup_timestamp [1-9]`)))

		By("repairing deleted rows from a restored copy")
		moment := nextSecond(ctx)
		adopted.sql(ctx, "DELETE FROM orders WHERE id <= 100")
		restored := application{namespace, copyIn(alice.succeed(ctx, withRestoreTimeout("kubectl terdut restore shop --time "+moment)))}
		Expect(shopCluster(restored.name+"-db").sql(ctx, "SHOW timezone")).To(Equal("Africa/Abidjan"))
		alice.succeed(ctx, "kubectl terdut repair shop --from "+restored.name+" --table orders --where true --apply")
		Expect(adopted.sql(ctx, "SELECT count(*) FROM orders")).To(Equal("1000"))
		discard(ctx, restored)

		By("running a drill")
		asked := time.Now().Truncate(time.Second)
		shop.patch(ctx, `{"database":{"backup":{"drill":{"query":"select count(*) > 0 and current_user = $$merchant$$ from orders"}}}}`)
		awaitDrill(ctx, shop, asked)
		shop.await(ctx, "RestoreVerified", "Ready")
	})
})

// importGuideScript returns the commands that contain text in a section of the guide for importing a Cluster.
func importGuideScript(heading, text string) string {
	GinkgoHelper()
	return "set -e\n" + cluster.CodeBlock(importPage, heading, text)
}

// importGuideSpec returns the fields of a spec from that guide, indented for [writeShopManifest].
func importGuideSpec(heading, text string) string {
	GinkgoHelper()
	return strings.TrimPrefix(cluster.CodeBlock(importPage, heading, text), "spec:\n")
}
