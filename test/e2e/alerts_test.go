//go:build e2e

package e2e

import (
	"context"
	"encoding/json"
	"net"
	"os"
	"path/filepath"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/labels"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
)

// onCall shows that the team of a failing application gets an incident. Prometheus and Alertmanager are real. The test only
// does the work of the Prometheus operator: it writes their configuration from the objects.
func onCall(ctx context.Context) {
	kubectl(ctx, "patch", application, `--type=merge -p {"spec":{"onCall":{"teamRef":{"name":"payments-team"}}}}`)
	serves(ctx)
	startAlertmanager(ctx)
	startPrometheus(ctx)
	Eventually(ctx, func(g Gomega) {
		for range 10 {
			status, err := post(payments, "nonsense")
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(status).To(Equal(500))
		}
		incidents, err := open(g, operatorKey(ctx, g)).ListIncidents(ctx, nil)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(incidents).To(ContainElement(HaveField("GroupLabels", HaveKeyWithValue("alertname", "ErrorBudgetBurnsFast"))))
	}).Should(Succeed())
}

// startPrometheus scrapes what the ServiceMonitor says, and evaluates the PrometheusRule.
func startPrometheus(ctx context.Context) {
	monitor := struct {
		Selector  struct{ MatchLabels map[string]string }
		Endpoints []struct{ Port, Path, Interval string }
	}{}
	specOf(ctx, "servicemonitors", &monitor)
	endpoint := monitor.Endpoints[0]
	// An EndpointSlice has the labels of its Service.
	slices := "get endpointslices -n " + payments + " -l " + labels.FormatLabels(monitor.Selector.MatchLabels) + " -o "
	port := kubectl(ctx, slices, `jsonpath={.items[*].ports[?(@.name=="`+endpoint.Port+`")].port}`)
	var pods []string
	Eventually(func() []string { // the last change may still replace pods
		pods = strings.Fields(kubectl(ctx, slices, "jsonpath={.items[*].endpoints[*].addresses[0]}"))
		return pods
	}).Should(HaveLen(3))
	for i := range pods {
		pods[i] = net.JoinHostPort(pods[i], port)
	}
	targets, err := json.Marshal(pods)
	Expect(err).NotTo(HaveOccurred())
	scrape, err := os.ReadFile("testdata/scrape.yaml")
	Expect(err).NotTo(HaveOccurred())
	config := strings.NewReplacer("INTERVAL", endpoint.Interval, "PATH", endpoint.Path, "TARGETS", string(targets)).Replace(string(scrape))
	rules := kubectl(ctx, "get prometheusrules payments-api -o jsonpath={.spec} -n", payments) // the format of a file of rules
	files := filepath.Join(cluster.Dir, "configuration")
	Expect(os.Mkdir(files, 0o755)).To(Succeed())
	Expect(os.WriteFile(filepath.Join(files, "prometheus.yaml"), []byte(config), 0o600)).To(Succeed())
	Expect(os.WriteFile(filepath.Join(files, "rules.json"), []byte(rules), 0o600)).To(Succeed())
	kubectl(ctx, "create configmap prometheus -n", payments, "--from-file="+files)
	kubectl(ctx, "apply --server-side -f test/e2e/testdata/prometheus.yaml")
	kubectl(ctx, "rollout status deployment/prometheus --timeout=3m -n", payments)
}

// startAlertmanager gives Alertmanager the route and the receiver of the AlertmanagerConfig.
func startAlertmanager(ctx context.Context) {
	config := struct {
		Route struct {
			Matchers []struct{ Name, MatchType, Value string }
		}
		Receivers []struct {
			WebhookConfigs []struct{ URLSecret struct{ Name, Key string } }
		}
	}{}
	specOf(ctx, "alertmanagerconfigs", &config)
	matchers := []string{`namespace="` + payments + `"`} // the Prometheus operator adds it
	for _, m := range config.Route.Matchers {
		matchers = append(matchers, m.Name+m.MatchType+`"`+m.Value+`"`)
	}
	list, err := json.Marshal(matchers)
	Expect(err).NotTo(HaveOccurred())
	manifest, err := os.ReadFile("testdata/alertmanager.yaml")
	Expect(err).NotTo(HaveOccurred())
	url := config.Receivers[0].WebhookConfigs[0].URLSecret
	text := strings.NewReplacer("matchers: []", "matchers: "+string(list), "internalURL", url.Key, "payments-alertmanager-terdut-webhook", url.Name).
		Replace(string(manifest))
	file := filepath.Join(cluster.Dir, "alertmanager.yaml")
	Expect(os.WriteFile(file, []byte(text), 0o600)).To(Succeed())
	kubectl(ctx, "apply --server-side -f", file)
	kubectl(ctx, "rollout status deployment/alertmanager --timeout=3m -n", payments)
}

// specOf reads the spec of an object of the application.
func specOf(ctx context.Context, kind string, spec any) {
	GinkgoHelper()
	text := kubectl(ctx, "get", kind, "payments-api -o jsonpath={.spec} -n", payments)
	Expect(json.Unmarshal([]byte(text), spec)).To(Succeed())
}
