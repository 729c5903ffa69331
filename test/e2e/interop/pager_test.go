//go:build e2e

package interop

import (
	"context"
	"fmt"
	"os/exec"
	"regexp"
	"strconv"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/node"
)

// pager is the Ginkgo label of the specs that follow the on-call guides, starting from an empty cluster.
const pager = "pager"

// pageTimeout is how long an alert may take to result in a page, including a reload of Alertmanager's configuration.
const pageTimeout = 3 * time.Minute

var _ = Describe("The on-call guides", Label(pager), Ordered, func() {
	It("lead from an empty cluster to a notification in ntfy", func(ctx SpecContext) {
		// These steps replace the guide's first code block and the pull of the ntfy image.
		Expect(node.LoadArchive(ctx, cluster.OperatorArchive)).To(Succeed())
		Expect(node.LoadArchive(ctx, cluster.TrialArchive)).To(Succeed())
		cluster.Load(ctx, ntfyImage())

		reader := newPageReader(ctx, "docs/start/local-on-call.md", "default")
		reader.followUntil(ctx, "poll=1")
		Expect(reader.steps).To(BeEmpty(), "the page has further commands")
		Expect(cluster.Kubectl(ctx, "logs deployment/terdut -n oncall")).To(ContainSubstring("a stand-in for trials"))
	})

	It("connect an Alertmanager of another namespace to a person", func(ctx SpecContext) {
		server := serverClient(ctx, "oncall")
		users, err := server.ListUsers(ctx)
		Expect(users, err).To(ContainElement(HaveField("Username", "alice"), &users))
		Expect(server.SetUserNotify(ctx, users[0].ID, "alice")).To(Succeed())
		connectAlertmanager(ctx)

		fire(ctx, "OtherTeam", "namespace=checkout", "severity=critical")
		fire(ctx, "NotUrgent", "namespace=payments", "severity=warning")
		fire(ctx, "QueueFull", "namespace=payments", "severity=critical")
		Eventually(ctx, pagesOfAlice).WithTimeout(pageTimeout).Should(ContainElement("[critical] QueueFull"))
	})

	It("keep that connection when the key is rotated", func(ctx SpecContext) {
		cluster.Kubectl(ctx, `patch terdutalertsource prod-alertmanager -n payments --type=merge -p {"spec":{"rotationGrace":"0s"}}`)
		cluster.Kubectl(ctx, "create rolebinding alice --clusterrole=edit --user=alice -n payments")
		member := newLaptop(ctx, "payments")
		Expect(member.fail(ctx, 1, "kubectl auth can-i create alertmanagerconfigs")).To(ContainSubstring("no"))
		member.succeed(ctx, "kubectl terdut rotate -n payments terdutalertsource/prod-alertmanager --wait")
		fire(ctx, "AfterRotation", "namespace=payments", "severity=critical")
		fire(ctx, "Watchdog", "severity=none") // the heartbeat that the next spec depends on
		Eventually(ctx, pagesOfAlice).WithTimeout(pageTimeout).Should(ContainElement("[critical] AfterRotation"))
	})

	// The timer of a dead man's switch starts only at the first heartbeat, which the previous spec has sent. The next
	// heartbeat is due long after the switch's shortened timeout has expired.
	It("page for a switch whose heartbeat stops, and for no other alert", func(ctx SpecContext) {
		Eventually(ctx, pagesOfAlice).WithTimeout(pageTimeout).
			Should(ConsistOf("[critical] QueueFull", "[critical] AfterRotation", "[critical] watchdog"))
	})

	It("page while the server's new image cannot be pulled", func(ctx SpecContext) {
		const server = "terdutserver/terdut -n oncall"
		tag := cluster.Kubectl(ctx, "get -o jsonpath={.spec.image.tag} "+server)
		cluster.Kubectl(ctx, `patch --type=merge -p {"spec":{"image":{"tag":"mistyped"}}} `+server)
		cluster.Kubectl(ctx, `wait --for=jsonpath={.status.conditions[?(@.type=="Ready")].reason}=ImagePullFailed --timeout=2m `+server)
		fire(ctx, "DuringRollout", "namespace=payments", "severity=critical")
		Eventually(ctx, pagesOfAlice).WithTimeout(pageTimeout).Should(ContainElement("[critical] DuringRollout"))
		cluster.Kubectl(ctx, "wait --for=condition=Available --timeout=0 "+server)
		cluster.Kubectl(ctx, `patch --type=merge -p {"spec":{"image":{"tag":"`+tag+`"}}} `+server)
		cluster.Kubectl(ctx, "wait terdut --all -A --for=condition=Ready --timeout=2m")
	})

	It("page after a prune of the team has been undone", func(ctx SpecContext) {
		const teamID = "get terdutteam payments -n payments -o jsonpath={.status.teamID}"
		before := cluster.Kubectl(ctx, teamID)
		var saved []string
		for name := range strings.FieldsSeq(cluster.Kubectl(ctx, "get terdutteams,terdutescalationrules -o name -n payments")) {
			fields := strings.SplitN(cluster.Kubectl(ctx, "get -o jsonpath={.kind},{.metadata.name},{.spec} -n payments", name), ",", 3)
			saved = append(saved, fmt.Sprintf("apiVersion: terdut.ryuvia.com/v1alpha1\nkind: %s\nmetadata: {name: %s}\nspec: %s\n",
				fields[0], fields[1], fields[2]))
		}
		Expect(saved).To(HaveLen(2))
		cluster.Kubectl(ctx, "delete terdutteams,terdutescalationrules --all -n payments --timeout=1m")
		cluster.Apply(ctx, "payments", strings.Join(saved, "---\n"))
		cluster.Kubectl(ctx, "wait terdut --all -A --for=condition=Ready --timeout=2m")
		Expect(cluster.Kubectl(ctx, teamID)).To(Equal(before))
		fire(ctx, "AfterPrune", "namespace=payments", "severity=critical")
		Eventually(ctx, pagesOfAlice).WithTimeout(pageTimeout).Should(ContainElement("[critical] AfterPrune"))
	})
})

func ntfyImage() node.Image {
	return cluster.ProgramImage("docker.io/binwiederhier/ntfy:v2.21.0", cluster.Program("ntfy"))
}

// connectAlertmanager applies the examples from the guide to alert sources, with shorter timeouts and intervals, and
// waits until Alertmanager is available.
func connectAlertmanager(ctx context.Context) {
	text := cluster.Read("docs/on-call/alert-sources.md", "timeout: 15m", "timeout: 10s",
		"```yaml\nroute:\n", "```yaml\nroute:\n  receiver: nobody\n  group_wait: 1s\n  group_interval: 5s\n",
		"\nreceivers:\n", "\nreceivers:\n  - name: nobody\n")
	installPrometheusOperator(ctx)
	cluster.Kubectl(ctx, "create namespace monitoring")
	var configuration string
	for _, block := range regexp.MustCompile("(?s)```yaml\n(.*?)```").FindAllStringSubmatch(text, -1) {
		switch example := block[1]; {
		case strings.HasPrefix(example, "apiVersion:"):
			cluster.Apply(ctx, "", example)
		case strings.HasPrefix(example, "route:"):
			configuration = example
		}
	}
	_, version := cluster.Source(ctx, "node", "github.com/prometheus/alertmanager")
	cluster.Load(ctx, cluster.ProgramImage("terdut-e2e.local/alertmanager:1", cluster.Program("alertmanager")))
	cluster.Apply(ctx, "monitoring", cluster.Read(testdata+"pager.yaml",
		"CONFIGURATION", strconv.Quote(configuration), "ALERTMANAGER_VERSION", version))
	cluster.Kubectl(ctx, "wait terdut --all -A --for=condition=Ready --timeout=2m")
	cluster.Kubectl(ctx, "wait alertmanager/main --for=condition=Available --timeout=3m -n monitoring")
}

// fire posts an alert to Alertmanager, as Prometheus would.
func fire(ctx context.Context, name string, labels ...string) {
	GinkgoHelper()
	args := []string{
		"--alertmanager.url=http://alertmanager-operated.monitoring.svc:9093", "alert", "add",
		"--end=" + time.Now().Add(time.Hour).Format(time.RFC3339), "alertname=" + name,
	}
	Eventually(ctx, func() error {
		_, err := cluster.Run(exec.CommandContext(ctx, cluster.Program("amtool"), append(args, labels...)...))
		return err
	}).WithTimeout(time.Minute).Should(Succeed())
}

// pagesOfAlice returns the messages in alice's ntfy topic.
func pagesOfAlice(ctx context.Context) ([]string, error) {
	text, err := cluster.TryKubectl(ctx, "get --raw /api/v1/namespaces/oncall/services/ntfy:8080/proxy/alice/raw?poll=1")
	return strings.Split(strings.TrimSpace(text), "\n"), err
}
