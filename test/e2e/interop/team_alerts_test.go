//go:build e2e

package interop

import (
	"context"
	"net/http"
	"os/exec"
	"strconv"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
)

// teamAlerts is the Ginkgo label of the spec for team-defined alerts. The spec needs no database, and configures
// Prometheus directly instead of through the Prometheus operator.
const teamAlerts = "team-alerts"

var _ = Describe("A team's alert in two namespaces", Label(teamAlerts), func() {
	const site = "alerts-site"
	failing := application{"alerts-failing", "shop"}
	healthy := application{"alerts-healthy", "shop"}

	It("pages only where the service fails, also after a wrong edit", func(ctx SpecContext) {
		installRuleKind(ctx)
		prometheus, err := exec.LookPath("prometheus")
		Expect(err).NotTo(HaveOccurred(), "apt-get install prometheus")
		cluster.Load(ctx,
			cluster.ProgramImage("terdut-e2e.local/prometheus:2", prometheus),
			cluster.ProgramImage("terdut-e2e.local/alertmanager:1", cluster.Program("alertmanager")),
			cluster.ProgramImage("terdut-e2e.local/metered:1", cluster.Build(ctx, "./test/e2e/interop/metered")))
		for _, app := range []application{failing, healthy} {
			newNamespace(ctx, app.namespace)
			cluster.Apply(ctx, app.namespace, cluster.Read(testdata+"team-alerts.yaml"))
		}
		rules := failing.awaitTeamRules(ctx)

		By("keeping the rule after a wrong edit")
		cluster.Apply(ctx, failing.namespace, cluster.Read(testdata+"team-alerts.yaml", "sum(http", "summ(http"))
		failing.await(ctx, "Ready", "Ready")
		Expect(failing.get(ctx).Status.Conditions).To(ContainElement(HaveField("Message", MatchRegexp("PaymentsFail.*previous rule"))))
		Expect(failing.awaitTeamRules(ctx)).To(Equal(rules))

		By("failing in one namespace")
		Eventually(ctx, failing.send).WithArguments(http.MethodPost, "/break").Should(Succeed())
		Expect(failing.send(ctx, http.MethodGet, "/")).To(Succeed())
		failingPager := cluster.StartWebhook()
		healthyPager := cluster.StartWebhook()
		newNamespace(ctx, site)
		cluster.Apply(ctx, site, cluster.Read(testdata+"team-alerts-monitoring.yaml",
			"FAILING_RULES", strconv.Quote(rules), "HEALTHY_RULES", strconv.Quote(healthy.awaitTeamRules(ctx)),
			"FAILING_PAGER", failingPager.URL, "HEALTHY_PAGER", healthyPager.URL))
		cluster.AwaitRollout(ctx, site, "deployment/monitoring")
		Eventually(ctx, queryIn).WithArguments(site, "http_requests_total").Should(HaveLen(2))
		scraped := time.Now()

		Eventually(ctx, failingPager.Received).Should(ContainElement(And(
			ContainSubstring(`"alertname":"PaymentsFail"`), ContainSubstring(`"summary":"Failed payments: 1"`))))
		Eventually(ctx, ruleGroupsIn).WithArguments(site).
			Should(And(HaveLen(2), HaveEach(HaveField("LastEvaluation", BeTemporally(">", scraped)))))
		// A new Prometheus writes ALERTS only after it has restored the state of a group, which takes two evaluations.
		Eventually(ctx, queryIn).WithArguments(site, "ALERTS").WithTimeout(4 * time.Minute).
			Should(ConsistOf(HaveField("Metric", HaveKeyWithValue("namespace", failing.namespace))))
		Expect(healthyPager.Received()).To(BeEmpty())
	})
})

// awaitTeamRules waits for the PrometheusRule with the team's own alerts, and returns its spec as a rule file.
func (a application) awaitTeamRules(ctx context.Context) string {
	GinkgoHelper()
	return a.awaitRules(ctx, a.name+".alerts")
}

// awaitRules waits for the named PrometheusRule, and returns its spec as a rule file. It triggers reconciles while it
// waits, because the CRD may have been installed only recently.
func (a application) awaitRules(ctx context.Context, name string) (rules string) {
	GinkgoHelper()
	Eventually(ctx, func() (err error) {
		rules, err = cluster.TryKubectl(ctx, "get prometheusrule -o jsonpath={.spec} -n", a.namespace, name)
		if err != nil {
			request := steward.AnnotationReconcile + "=" + time.Now().Format(time.RFC3339)
			cluster.Kubectl(ctx, "annotate sapp --overwrite -n", a.namespace, a.name, request)
		}
		return err
	}).WithPolling(5 * time.Second).Should(Succeed())
	return rules
}

type evaluatedGroup struct{ LastEvaluation time.Time }

// ruleGroupsIn returns the rule groups that the Prometheus in the given namespace has loaded.
func ruleGroupsIn(ctx context.Context, namespace string) ([]evaluatedGroup, error) {
	type data struct{ Groups []evaluatedGroup }
	answer, err := requestJSON[struct{ Data data }](ctx, http.MethodGet, "http://prometheus-operated."+namespace+".svc:9090/api/v1/rules")
	return answer.Data.Groups, err
}
