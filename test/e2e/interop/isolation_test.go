//go:build e2e

package interop

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/node"
)

// These specs need a dedicated node, because other specs create NetworkPolicies that must not be enforced.
var _ = Describe("kube-router", Label("isolation"), Ordered, func() {
	BeforeAll(func(ctx SpecContext) {
		Expect(node.EnforcePolicies(ctx, cluster.Dir)).To(Succeed())
		cluster.Load(ctx, cluster.ProgramImage(callerImage, cluster.Build(ctx, "./test/e2e/interop/caller")), valkeyImage())
		cluster.InstallOnce("the image of the shop", func() { cluster.LoadPayments(ctx) })
		cluster.InstallOnce("Prometheus", func() {
			cluster.Load(ctx, cluster.ProgramImage("terdut-e2e.local/prometheus:1", cluster.Program("prometheus")))
			cluster.Apply(ctx, "monitoring", cluster.Read(testdata+"isolation/prometheus.yaml"))
		})
		installGateway(ctx)
		newNamespace(ctx, "finance")
		// finance/web has the same name as an Application in allowFrom and the same label as the Gateway's pods, but it
		// is in another namespace and must not be admitted.
		applyOther(ctx, "finance", "billing", "")
		applyOther(ctx, "finance", "web", "app: traefik")
	})

	Context("with an isolated Application", describeIsolatedShop)
	Context("with a sandbox of the documented class", describeSandbox)
})

var (
	gatewayPods    = source{name: "Traefik", namespace: "infra", label: "app=traefik"}
	prometheusPods = source{name: "Prometheus", namespace: "monitoring", label: "app.kubernetes.io/name=prometheus"}
	cnpgPods       = source{name: "CloudNativePG", namespace: "cnpg-system", label: "app.kubernetes.io/name=cloudnative-pg"}
)

// processIn returns a connection source that selects the pods of a process, such as shop or shop.admin.
func processIn(namespace, label, note string) source {
	return source{name: namespace + "/" + label + note, namespace: namespace, label: steward.LabelApplication + "=" + label}
}

func (s source) reaching(names ...string) source {
	s.reaches = names
	return s
}

// applyOther applies an Application that listens on port 8080. Each block is appended to the spec as a line of YAML.
func applyOther(ctx context.Context, namespace, name, podLabels string, blocks ...string) {
	manifest := cluster.Read(testdata+"isolation/other.yaml", "NAME", name, "LABELS", podLabels)
	cluster.Apply(ctx, namespace, manifest+"  "+strings.Join(blocks, "\n  "))
}

func describeIsolatedShop() {
	const namespace = "isolated"
	shop := application{namespace, "shop"}
	stranger := processIn(namespace, "stranger", "")
	targets := func(ctx context.Context) []target {
		primary := cluster.Kubectl(ctx, "get pods -l cnpg.io/instanceRole=primary -o jsonpath={.items[0].status.podIP} -n", namespace)
		return []target{
			{"workload", "shop.isolated.svc:8080"}, {"worker", "shop-admin.isolated.svc:9000"}, {"cache", "shop-cache.isolated.svc:6379"},
			{"db:5432", "shop-db-rw.isolated.svc:5432"}, {"db:8000", primary + ":8000"}, {"db:9187", primary + ":9187"},
		}
	}
	runningPods := func(ctx context.Context) string {
		const fields = "UID:.metadata.uid,RESTARTS:.status.containerStatuses[*].restartCount"
		return cluster.Kubectl(ctx, "get pods --field-selector=status.phase=Running -o custom-columns="+fields, "-n", namespace)
	}
	var podsBefore string

	BeforeAll(func(ctx SpecContext) {
		cluster.InstallBackups(ctx)
		// On a reused node, the operator may still have the network peer settings from an earlier run.
		if strings.Contains(cluster.Kubectl(ctx, "get deployments -o yaml -n", cluster.Namespace), "--steward-peer") {
			cluster.InstallChart(ctx, "--values=testdata/values.yaml", "--set=allowDropped={modules}")
		}
		newNamespace(ctx, namespace)
		cluster.Apply(ctx, namespace, cluster.Read(testdata+"store.yaml", "BUCKET", strings.ToLower(rand.Text())))
		cluster.Apply(ctx, namespace, cluster.Read(testdata+"isolation/shop.yaml"))
		applyOther(ctx, namespace, "web", "")
		applyOther(ctx, namespace, "stranger", "")
		applyOther(ctx, namespace, "reports", "", "database: {secretRef: {name: shop-db-app}}")
	})

	It("admits a migration that connects to the cache at once", func(ctx SpecContext) {
		expectMigration(ctx, shop)
		shop.await(ctx, "Ready", "Ready")
		application{namespace, "reports"}.await(ctx, "Ready", "Ready")
		podsBefore = runningPods(ctx)
	})

	It("cuts nothing off while the site has not named its peers", func(ctx SpecContext) {
		shop.patch(ctx, `{"network":{"allowFrom":[{"application":"web"},{"application":"billing","namespace":"finance"}]}}`)
		Expect(shop.await(ctx, "Stalled", "PeersUnknown").Message).To(ContainSubstring("gateway, prometheus, databaseOperator"))
		expectConnections(ctx, targets(ctx), stranger.reaching("workload", "worker", "db:5432", "db:8000", "db:9187"))
	})

	It("admits only those that it should, and restarts no pod for that", func(ctx SpecContext) {
		installPeers(ctx)
		shop.await(ctx, "NetworkReady", "Ready")
		shop.await(ctx, "Ready", "Ready")
		// First wait until the policies are enforced.
		expectConnections(ctx, targets(ctx), stranger)
		expectConnections(ctx, targets(ctx),
			processIn(namespace, "shop", "").reaching("workload", "worker", "cache", "db:5432"),
			processIn(namespace, "shop.admin", "").reaching("workload", "worker", "cache", "db:5432"),
			processIn(namespace, "web", " (allowFrom)").reaching("workload", "worker", "db:5432"),
			processIn("finance", "billing", " (allowFrom)").reaching("workload", "worker", "db:5432"),
			processIn(namespace, "reports", " (uses the Secret)").reaching("db:5432"),
			gatewayPods.reaching("workload"),
			prometheusPods.reaching("workload", "db:9187"),
			cnpgPods.reaching("db:5432", "db:8000"),
			stranger,
			processIn("finance", "web", " (with Traefik's label)"))
		Expect(runningPods(ctx)).To(Equal(podsBefore))
	})

	It("keeps its route", func(ctx SpecContext) { expectRoutedWrite(ctx, 1) })

	It("keeps its metrics", func(ctx SpecContext) {
		// Restart Prometheus to discard the samples and connections from before the policies were enforced.
		cluster.Kubectl(ctx, "delete pods --all --now -n monitoring")
		type response struct{ Data struct{ Result []series } }
		for _, expression := range []string{`up{container="shop"} == 1`, `cnpg_collector_up == 1`} {
			address := "http://prometheus.monitoring.svc:9090/api/v1/query?query=" + url.QueryEscape(expression)
			Eventually(ctx, requestJSON[response]).WithArguments(http.MethodGet, address).
				Should(HaveField("Data.Result", Not(BeEmpty())), expression)
		}
	})

	It("keeps its migrations and jobs, which connect at once", func(ctx SpecContext) {
		for run := range 3 {
			shop.patch(ctx, fmt.Sprintf(`{"migration":{"timeout":"%dm"}}`, 10+run))
			expectMigration(ctx, shop)
			job := fmt.Sprintf("tidy-%d", run)
			cluster.Kubectl(ctx, "create job --from=cronjob/shop-tidy -n", namespace, job)
			Eventually(ctx, cluster.Kubectl).WithArguments("get job -o jsonpath={.status.conditions[*].type} -n", namespace, job).
				Should(MatchRegexp("Complete|Failed"))
			Expect(cluster.Kubectl(ctx, "logs --container=shop-tidy -n", namespace, "job/"+job)).To(MatchRegexp(`^(\S+ reached\n){3}$`))
		}
	})

	It("keeps its backups", func(ctx SpecContext) {
		awaitBackup(ctx, shop)
		cluster.Apply(ctx, namespace, cluster.Read(testdata+"isolation/backup.yaml"))
		Eventually(ctx, cluster.Kubectl).WithArguments("get backups.postgresql.cnpg.io isolated -o jsonpath={.status.phase} -n", namespace).
			Should(Equal("completed"))
		writeRows(ctx, shop)
		awaitArchived(ctx, shop, switchWAL(ctx, shop))
	})

	It("clones standbys, and fails over to one", func(ctx SpecContext) {
		database := func(ctx context.Context, field string) string {
			return cluster.Kubectl(ctx, "get clusters.postgresql.cnpg.io shop-db -o jsonpath={.status."+field+"} -n", namespace)
		}
		shop.patch(ctx, `{"database":{"highAvailability":true}}`)
		Eventually(ctx, database).WithArguments("readyInstances").WithTimeout(2 * timeout).Should(Equal("3"))
		Eventually(ctx, database).WithArguments("phase").Should(Equal("Cluster in healthy state"))
		expectRoutedWrite(ctx, 1, 2)
		primary := database(ctx, "currentPrimary")
		cluster.Kubectl(ctx, "delete pod --now -n", namespace, primary)
		Eventually(ctx, database).WithArguments("currentPrimary").ShouldNot(Equal(primary))
		expectRoutedWrite(ctx, 1, 2, 3)
		expectConnections(ctx, targets(ctx), stranger)
	})
}

// expectMigration waits until the migration for the current spec has finished, and expects it to have succeeded. It
// logs the output of the init container that waits for the NetworkPolicies to admit the pod.
func expectMigration(ctx context.Context, app application) {
	GinkgoHelper()
	Eventually(ctx, func(g Gomega) {
		current := app.get(ctx)
		g.Expect(current.Status.Conditions).To(ContainElement(And(
			HaveField("Type", "MigrationReady"),
			HaveField("ObservedGeneration", current.Generation),
			HaveField("Reason", BeElementOf("Ready", "MigrationFailed")))))
	}).Should(Succeed())
	Expect(app.get(ctx).Status).To(haveCondition("MigrationReady", "Ready", "has succeeded"))
	log := cluster.Kubectl(ctx, "logs --container=wait job/shop-migration -n", app.namespace)
	cluster.Progressf("      %s", strings.ReplaceAll(strings.TrimSpace(log), "\n", "; "))
}

// expectRoutedWrite writes the last of the numbers through the Gateway, and expects the database to contain all of
// them.
func expectRoutedWrite(ctx context.Context, numbers ...int) {
	GinkgoHelper()
	browser := gatewayClient(ctx)
	Eventually(ctx, func(g Gomega) {
		response, err := browser.Post(fmt.Sprintf("https://shop.example.com/payments?id=%d", numbers[len(numbers)-1]), "", nil)
		g.Expect(err).NotTo(HaveOccurred())
		want, err := json.Marshal(numbers)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(response).To(HaveHTTPBody(MatchJSON(want)))
	}).Should(Succeed())
}

// installPeers upgrades the Helm release with the AppClass from the manual and with the network peers, which identify
// the pods of the Gateway, Prometheus and CloudNativePG.
func installPeers(ctx context.Context) {
	manual := cluster.Read("docs/sandboxes/classes.md", "10.0.0.1/32", node.Address+"/32")
	block := regexp.MustCompile("(?s)```yaml\n(modules:.*?)```").FindStringSubmatch(manual)
	Expect(block).NotTo(BeEmpty(), "docs/sandboxes/classes.md has no values of the chart")
	class := filepath.Join(cluster.Dir, "tend-values.yaml")
	Expect(os.WriteFile(class, []byte(block[1]), 0o600)).To(Succeed())
	cluster.InstallChart(ctx, "--values=testdata/values.yaml", "--values=testdata/isolation/values.yaml", "--values="+class)
}

func describeSandbox() {
	const (
		namespace = "tend-app-idea"
		asOwner   = "--as=bob --as-group=employees"
	)
	payments := application{namespace, "payments-api"}
	targets := []target{
		{"workload", "payments-api.tend-app-idea.svc:8080"}, {"db:5432", "payments-api-db-rw.tend-app-idea.svc:5432"},
		{"other sandbox", "web.tend-app-other.svc:8080"}, {"billing", "billing.finance.svc:8080"},
		{"Prometheus", "prometheus.monitoring.svc:9090"}, {"API server", "kubernetes.default.svc:443"},
	}
	deleteApps := func(ctx SpecContext) {
		cluster.Kubectl(ctx, "delete tapp idea other --ignore-not-found --wait=false")
		cluster.DeleteNamespace(ctx, namespace)
		cluster.DeleteNamespace(ctx, "tend-app-other")
		cluster.Kubectl(ctx, "delete tapp idea other --ignore-not-found --timeout=3m")
	}

	BeforeAll(func(ctx SpecContext) {
		installPeers(ctx)
		deleteApps(ctx)
		DeferCleanup(deleteApps)
		for _, name := range []string{"idea", "other"} {
			cluster.Apply(ctx, "", cluster.Read("test/e2e/testdata/app.yaml", "idea", name, "requestedBy: bob", "owner: {user: bob}"))
			cluster.Kubectl(ctx, "wait --for=condition=Ready --timeout=3m tapp", name)
		}
		applyOther(ctx, "tend-app-other", "web", "")
	})

	It("runs a critical Application with its database", func(ctx SpecContext) {
		cluster.Kubectl(ctx, "create", asOwner, "-n", namespace, "-f config/samples/application/application.yaml")
		payments.await(ctx, "Ready", "Ready")
		Eventually(ctx, requestJSON[[]int]).WithArguments(http.MethodPost, "http://"+targets[0].address+"/payments?id=1").Should(ConsistOf(1))
	})

	It("resolves names, reaches no neighbour, and is not opened by allowFrom", func(ctx SpecContext) {
		payments.patch(ctx, `{"network":{"allowFrom":[{"application":"billing","namespace":"finance"},`+
			`{"application":"web","namespace":"tend-app-other"}]}}`)
		Expect(payments.await(ctx, "NetworkReady", "Ready").Message).To(ContainSubstring("the sandbox's own NetworkPolicies apply"))
		expectConnections(ctx, targets,
			processIn(namespace, "payments-api", "").reaching("workload", "db:5432"),
			processIn("tend-app-other", "web", " (allowFrom)").reaching("other sandbox"),
			processIn("finance", "billing", " (allowFrom)").reaching("billing", "Prometheus", "API server"),
			gatewayPods.reaching("workload", "db:5432", "other sandbox", "billing", "Prometheus", "API server"))
	})

	It("admits a job that connects at once", func(ctx SpecContext) {
		payments.patch(ctx, `{"jobs":[{"name":"tidy","schedule":"@yearly","image":"`+callerImage+`","args":["$(PGHOST):$(PGPORT)"]}]}`)
		payments.await(ctx, "JobsReady", "Ready")
		cluster.Kubectl(ctx, "create job tidy --from=cronjob/payments-api-tidy", asOwner, "-n", namespace)
		Eventually(ctx, cluster.Kubectl).WithArguments("get job tidy -o jsonpath={.status.conditions[*].type} -n", namespace).
			Should(MatchRegexp("Complete|Failed"))
		Expect(cluster.Kubectl(ctx, "logs --container=payments-api-tidy job/tidy -n", namespace)).To(HaveSuffix(" reached\n"))
	})
}
