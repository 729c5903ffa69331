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

	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/page"
)

var _ = Describe("A job without a service", Label(adoption), func() {
	const site = "job-site"
	report := application{"job-alone", "report"}

	It("is Ready, and alerts only if a run fails", func(ctx SpecContext) {
		installRuleKind(ctx)
		installKubeStateMetrics(ctx)
		prometheus, err := exec.LookPath("prometheus")
		Expect(err).NotTo(HaveOccurred(), "apt-get install prometheus")
		cluster.Load(ctx, toolsImage(webImage), cluster.ProgramImage("terdut-e2e.local/prometheus:2", prometheus))
		newNamespace(ctx, report.namespace)
		cluster.Kubectl(ctx, "create rolebinding team --clusterrole=edit --user=alice -n", report.namespace)
		alice := newLaptop(ctx, report.namespace)
		example := cluster.CodeBlock("services/processes.md", "Run only a job", "replicas: 0",
			"spec:\n", "spec:\n  team: a\n  owner: b\n  tier: critical\n",
			"registry.example.com/report:1", webImage, "0 4 * * *", "* * * * *", "[report, --send]", "[sh, -c, exit 0]")
		manifest := "apiVersion: platform.steward.sh/v1alpha1\nkind: Application\nmetadata: {name: report}\n" + example
		cluster.Apply(ctx, report.namespace, manifest)
		Expect(alice.succeed(ctx, "kubectl terdut status report --wait")).To(ContainSubstring("scheduled: report-nightly"))

		newNamespace(ctx, site)
		rules := page.Replace(GinkgoTB(), "the rules", report.awaitRules(ctx, report.name), `"interval":"1m"`, `"interval":"2s"`)
		cluster.Apply(ctx, site, cluster.Read(testdata+"job-monitoring.yaml", "RULES", strconv.Quote(rules)))
		cluster.AwaitRollout(ctx, site, "deployment/prometheus")
		Eventually(ctx, queryIn).WithArguments(site, `kube_cronjob_status_last_successful_time{cronjob="report-nightly"}`).
			Should(HaveLen(1))
		succeeded := time.Now()
		Eventually(ctx, ruleGroupsIn).WithArguments(site).
			Should(ConsistOf(HaveField("LastEvaluation", BeTemporally(">", succeeded))))
		Expect(activeAlertsIn(ctx, site)).To(BeEmpty())
		Expect(report.get(ctx).Status.Phase).To(Equal("Ready"))
		report.await(ctx, "JobsReady", "Ready")

		By("failing")
		cluster.Apply(ctx, report.namespace, page.Replace(GinkgoTB(), "the example", manifest, "exit 0", "exit 1"))
		report.await(ctx, "JobsReady", "JobFailed")
		Eventually(ctx, activeAlertsIn).WithArguments(site).Should(ConsistOf("JobFailed"))
		Expect(alice.succeed(ctx, "kubectl terdut status report")).To(ContainSubstring("report-nightly has failed with exit code 1"))
	})
})

// activeAlertsIn returns the names of the pending and firing alerts of the Prometheus in the given namespace.
func activeAlertsIn(ctx context.Context, namespace string) (names []string, err error) {
	type data struct {
		Alerts []struct{ Labels map[string]string }
	}
	url := "http://prometheus-operated." + namespace + ".svc:9090/api/v1/alerts"
	answer, err := requestJSON[struct{ Data data }](ctx, http.MethodGet, url)
	for _, alert := range answer.Data.Alerts {
		names = append(names, alert.Labels["alertname"])
	}
	return names, err
}
