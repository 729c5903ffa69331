package interop

import (
	"context"
	"crypto/rand"
	"net/http"
	"net/url"
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
	"git.ryuvia.com/niklas/terdut-operator/test/cluster"
	"git.ryuvia.com/niklas/terdut-operator/test/node"
	"git.ryuvia.com/niklas/terdut-operator/test/postgres"
)

// alertTimeout is how long a fault may take to become an incident. The rules run with their real durations.
const alertTimeout = 20 * time.Minute

var _ = Describe("The Prometheus operator", Label("monitoring"), Ordered, func() {
	const critical = `ALERTS{namespace="monitoring",severity="critical"}`
	shop := application{"monitoring", "shop"}
	var server *terdutapi.Client
	incidents := func(ctx context.Context) (alerts []string, err error) {
		list, err := server.ListIncidents(ctx, nil)
		for _, incident := range list {
			alerts = append(alerts, incident.GroupLabels["alertname"])
		}
		return alerts, err
	}

	BeforeAll(func(ctx SpecContext) {
		installMonitoring(ctx)
		server = startOnCall(ctx, shop.namespace)
	})

	It("scrapes a healthy Application and evaluates its rules, and nobody is paged", func(ctx SpecContext) {
		applyShop(ctx, shop.namespace, "database: {type: postgres, backup: {enabled: false}}", "onCall: {teamRef: {name: shop}}", "workers: [{name: mail}]")
		shop.await(ctx, "Ready", "Ready")
		shop.await(ctx, "MonitoringReady", "Ready")
		for _, expression := range []string{
			`count(up{namespace="monitoring",job="shop"} == 1) == 2`,
			`cnpg_collector_up{namespace="monitoring"} == 1`,
			`kube_deployment_status_replicas_available{namespace="monitoring",deployment="shop"} == 2`,
			`{namespace="monitoring",application="shop",__name__=~".+:.+"}`, // recorded by the rules
		} {
			Eventually(ctx, query).WithArguments(expression).ShouldNot(BeEmpty(), expression)
		}
		Eventually(ctx, query).WithArguments(critical).Should(BeEmpty())
		Expect(incidents(ctx)).To(BeEmpty())
	})

	It("makes an incident of a crashing worker, and one of a stopped database", func(ctx SpecContext) {
		// The worker is ready for a while after each restart.
		shop.patch(ctx, `{"workers":[{"name":"mail","args":["-crash-after=10s"]}]}`)
		cluster.Kubectl(ctx, `annotate clusters.postgresql.cnpg.io shop-db cnpg.io/fencedInstances=["*"] -n`, shop.namespace)
		Eventually(ctx, func(g Gomega) {
			alerts, err := query(ctx, critical)
			g.Expect(err).NotTo(HaveOccurred())
			var states []string
			for _, alert := range alerts {
				states = append(states, alert.Metric["alertname"]+"="+alert.Metric["alertstate"])
			}
			slices.Sort(states)
			cluster.Say("      alerts: %v", states)
			g.Expect(incidents(ctx)).To(ContainElements("NoReadyPod", "DatabaseDown"))
		}).WithTimeout(alertTimeout).WithPolling(30 * time.Second).Should(Succeed())
		Expect(incidents(ctx)).To(HaveLen(2))
		shop.await(ctx, "DatabaseReady", "NotReady")
	})
})

// startOnCall creates a namespace with a TerdutServer and the team shop, and returns a client of the server.
func startOnCall(ctx context.Context, namespace string) *terdutapi.Client {
	database, err := postgres.Start(ctx, node.Address)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(database.Stop)
	password := rand.Text()
	Expect(database.CreateDatabase(ctx, "terdut", "terdut", password)).To(Succeed())
	cluster.LoadServer(ctx)
	newNamespace(ctx, namespace)
	cluster.Apply(ctx, namespace, cluster.Read(testdata+"oncall.yaml", "ADDRESS", database.Address, "PASSWORD", password))
	cluster.Kubectl(ctx, "wait terdutteam/shop --for=condition=Ready --timeout=5m -n", namespace)
	return serverClient(ctx, namespace)
}

// serverClient returns a client of the TerdutServer terdut, with the key of the operator.
func serverClient(ctx context.Context, namespace string) *terdutapi.Client {
	secret := &corev1.Secret{}
	Expect(cluster.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: v1alpha1.CredentialsSecretName("terdut")}, secret)).To(Succeed())
	server, err := terdutapi.New("http://terdut."+namespace+".svc:8080",
		terdutapi.WithHTTPClient(cluster.HTTP), terdutapi.WithAPIKey(string(secret.Data[v1alpha1.KeyKey])))
	Expect(err).NotTo(HaveOccurred())
	return server
}

type series struct{ Metric map[string]string }

// query returns the result of an instant query.
func query(ctx context.Context, expression string) ([]series, error) {
	type response struct{ Data struct{ Result []series } }
	answer, err := requestJSON[response](ctx, http.MethodGet, "http://prometheus-operated.default.svc:9090/api/v1/query?query="+url.QueryEscape(expression))
	return answer.Data.Result, err
}
