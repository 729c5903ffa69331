//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/wait"

	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/figures"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/node"
)

// previousCheckout is a checkout of the latest release, in which make test-image has run. If it is set, the suite runs
// upgradeSteps instead of lifecycleSteps.
var previousCheckout = os.Getenv("PREVIOUS_CHECKOUT")

var upgradeSteps = []step{
	{"Helm installs the previous version", installPrevious, false},
	{"the sample becomes Ready, on a real PostgreSQL", applySample, false},
	{"Alertmanager pages through the generated Secret", page, false},
	{"CloudNativePG and module steward are installed", installNeighbours, false},
	{"the Application of the README is Ready, with three instances of PostgreSQL", applyApplication, false},
	{"the upgrade restarts nothing, and loses no request, write or alert", upgradeFromPrevious, false},
	{"the previous version returns without a loss", returnToPrevious, false},
	{"a second upgrade also loses nothing", upgradeFromPrevious, false},
	{"at rest, no operator changes what another one wrote", rest, false},
	{"rolling updates and a renamed port drop no request", rollOutUnderLoad, false},
}

// installPrevious also makes the following steps use the previous chart when they change its values.
func installPrevious(ctx context.Context) {
	archive := filepath.Join(previousCheckout, "bin", "release", filepath.Base(cluster.OperatorArchive))
	Expect(node.LoadArchive(ctx, archive)).To(Succeed())
	upgrade = func(ctx context.Context, flags ...string) { cluster.InstallChartOf(ctx, previousCheckout, flags...) }
	install(ctx)
}

// upgradeFromPrevious follows docs/operate/upgrade.md.
func upgradeFromPrevious(ctx context.Context) {
	plugin := cluster.Build(ctx, "./cmd/kubectl-terdut")
	changeOperator(ctx, "upgrade", func() { cluster.InstallChart(ctx, "--reset-then-reuse-values") })
	for _, check := range []string{"version", "status"} {
		cmd := exec.CommandContext(ctx, plugin, check, "--kubeconfig", node.Kubeconfig, "-n", payments)
		output, err := cluster.Run(cmd)
		say("%s", output)
		Expect(err).NotTo(HaveOccurred())
	}
}

func returnToPrevious(ctx context.Context) {
	changeOperator(ctx, "return", func() {
		Expect(cluster.Helm.Run(ctx, "rollback", chart, "--namespace", system, "--wait", "--timeout", "5m")).Error().NotTo(HaveOccurred())
	})
}

// changeOperator replaces the operator while the Application receives requests and writes, and new alerts keep firing.
// No pod outside the operator's namespace may restart.
func changeOperator(ctx context.Context, name string, replace func()) {
	GinkgoHelper()
	const instances = "get pods -A -o jsonpath={range.items[*]}{.metadata.name}/{.status.containerStatuses[*].containerID},{end} " +
		"--field-selector=status.phase=Running,metadata.namespace!=" + system
	before := kubectl(ctx, instances)
	var fired []string
	underLoad(ctx, name, func() {
		traffic, stopTraffic := context.WithCancel(ctx)
		var sender sync.WaitGroup
		defer sender.Wait()
		defer stopTraffic()
		sender.Go(func() {
			defer GinkgoRecover()
			wait.UntilWithContext(traffic, func(context.Context) {
				Expect(store()).To(BeTrue(), "a write was refused")
				fired = append(fired, fmt.Sprint("AfterWrite", len(stored)))
				fire(ctx, fired[len(fired)-1])
			}, 3*time.Second)
		})
		replace()
		awaitReconciles(ctx)
		Consistently(ctx, kubectl).WithArguments(instances).WithTimeout(time.Minute).WithPolling(5 * time.Second).Should(Equal(before))
	})
	serves(ctx)
	agree(ctx)
	Eventually(ctx, func(g Gomega) {
		incidents, err := open(g, operatorKey(ctx, g)).ListIncidents(ctx, &terdutapi.ListIncidentsParams{Limit: new(500)})
		g.Expect(err).NotTo(HaveOccurred())
		for _, alert := range fired {
			g.Expect(incidents).To(ContainElement(HaveField("GroupLabels", HaveKeyWithValue("alertname", alert))))
		}
	}).Should(Succeed())
	Expect(figures.Value("e2e", name+"-incidents", len(fired), "")).To(Succeed())
}

// awaitReconciles waits until the running operator has reconciled the Application and the TerdutServer.
func awaitReconciles(ctx context.Context) {
	request := time.Now().Format("150405")
	for resource, group := range map[string]string{
		application: "platform.steward.sh",
		"terdutserver " + server + " -n " + platform: "terdut.ryuvia.com",
	} {
		kubectl(ctx, "annotate --overwrite", resource, group+"/reconcile="+request)
		kubectl(ctx, "wait", resource, "--timeout=3m --for=jsonpath={.status.reconciled}="+request)
	}
}
