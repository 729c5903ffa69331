//go:build integration

package install_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

// TestSecondRelease checks the chart's detection of overlapping Helm releases. The first release runs the steward
// module, initially for one namespace and later for the whole cluster.
func TestSecondRelease(t *testing.T) {
	const steward = "--set=modules.terdut.enabled=false,modules.steward.enabled=true"
	w := newWorld(t, "first")
	same, other := " --set=watchNamespaces={"+w.oncall+"}", " --set=watchNamespaces={default}"
	second := func(command, namespace, flags string) (string, error) {
		return w.helm.Run(t.Context(), strings.Fields(fmt.Sprintf("%s second %s -n %s --skip-crds %s %s", command, chart, namespace, steward, flags))...)
	}
	const try = "install --dry-run=server"
	refused := func(scope string) OmegaMatcher {
		return MatchError(ContainSubstring("already runs the steward module for " + scope))
	}
	w.run("install", chart, "--create-namespace", steward, strings.TrimSpace(same))
	defer w.run("uninstall")
	// Grant the user "tenant" permissions in two namespaces only.
	for _, namespace := range []string{"kube-public", "default"} {
		output, err := plane.Kubectl(t.Context(), "create", "rolebinding", "tenant", "--clusterrole=cluster-admin", "--user=tenant", "-n", namespace).CombinedOutput()
		w.Expect(err).NotTo(HaveOccurred(), "%s", output)
	}

	w.Expect(second(try, "kube-public", "")).Error().To(refused(w.oncall))
	w.Expect(second(try, "kube-public", same)).Error().To(refused(w.oncall))
	w.Expect(second(try, "kube-public", same+",modules.steward.enabled=false,modules.terdut.enabled=true")).NotTo(ContainSubstring("WARNING"))
	w.Expect(second(try, "kube-public", other+" --kube-as-user=tenant")).NotTo(ContainSubstring("WARNING"))
	w.Expect(second(try, w.system, other)).To(ContainSubstring("--set leaseSuffix=second"))

	w.Expect(second("install", w.system, other+",leaseSuffix=second")).NotTo(ContainSubstring("WARNING"))
	_, stopFirst := w.startOperator(release + "-steward")
	_, stopSecond := w.startOperator("second-" + release + "-steward")
	w.Eventually(func() ([]byte, error) {
		return plane.Kubectl(t.Context(), "get", "leases", "-n", w.system, "-o=jsonpath={.items[*].metadata.name}").Output()
	}).Should(BeEquivalentTo("terdut-operator-steward terdut-operator-steward.second"))
	stopFirst()
	stopSecond()

	// The overlap check never rejects an upgrade.
	w.run("upgrade", chart, steward+",allowDropped={watchNamespaces}")
	w.Expect(w.command(plugin, "", "doctor -A")).To(ContainSubstring("runs the same module"))
	w.Expect(w.helm.Run(t.Context(), "uninstall", "second", "-n", w.system)).Error().NotTo(HaveOccurred())
	w.Expect(second(try, "kube-public", "")).Error().To(refused("the whole cluster"))
	w.Expect(second(try, "kube-public", other+",overlapCheck=cluster")).Error().To(refused("the whole cluster"))
	w.Expect(second(try, "kube-public", "--set=overlapCheck=none")).Error().NotTo(HaveOccurred())
}

// TestRenamedChart installs the chart under another name, as an alias or a fork does.
func TestRenamedChart(t *testing.T) {
	const steward = "--set=modules.terdut.enabled=false,modules.steward.enabled=true"
	w := newWorld(t, "renamed")
	renamed := t.TempDir()
	w.Expect(os.CopyFS(renamed, os.DirFS(chart))).To(Succeed())
	definition := filepath.Join(renamed, "Chart.yaml")
	text, err := os.ReadFile(definition)
	w.Expect(err).NotTo(HaveOccurred())
	w.Expect(os.WriteFile(definition, []byte(strings.Replace(string(text), "name: terdut-operator", "name: fork", 1)), 0o600)).To(Succeed())
	w.run("install", renamed, "--create-namespace", steward)
	defer w.run("uninstall")

	_, err = w.helm.Run(t.Context(), "install", "second", chart, "--dry-run=server", "--skip-crds", "--namespace=kube-public", steward)
	w.Expect(err).To(MatchError(ContainSubstring("already runs the steward module for the whole cluster")))
	w.Expect(w.command(plugin, "", "version")).To(ContainSubstring("Deployment " + w.system + "/" + release + "-fork-steward: v"))
}
