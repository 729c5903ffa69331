//go:build integration

package install_test

import (
	"archive/zip"
	"bytes"
	"os"
	"os/exec"
	"testing"

	. "github.com/onsi/gomega"
)

// release011 is the commit of version 0.11, whose chart did not check for dropped values before an upgrade.
const release011 = "d197091449dbf348f4b23c18f37cb9c24a0dfe43"

// chartAt returns a folder with the chart of the given commit.
func (w *world) chartAt(commit string) string {
	w.t.Helper()
	archive, err := exec.CommandContext(w.t.Context(), "git", "-C", root, "archive", "--format=zip", commit+":charts/terdut-operator").Output()
	w.Expect(err).NotTo(HaveOccurred(), "a shallow clone needs git fetch --depth=1 origin %s", commit)
	files, err := zip.NewReader(bytes.NewReader(archive), int64(len(archive)))
	w.Expect(err).NotTo(HaveOccurred())
	folder := w.t.TempDir()
	w.Expect(os.CopyFS(folder, files)).To(Succeed())
	return folder
}

// TestUpgradeFromAnEarlierChart upgrades a release of chart 0.11, first without its values and then as the manual
// describes, and rolls it back.
func TestUpgradeFromAnEarlierChart(t *testing.T) {
	w := newWorld(t, "earlier")
	defer w.installMonitoring()()
	older, later := w.valuesFile(olderValues), w.valuesFile(laterValues)
	w.run("install", w.chartAt(release011), "--create-namespace", "--skip-crds", older, later)
	defer w.run("uninstall")
	safeguards := func() string {
		return w.mustKubectl("get", "deployments,prometheusrules,validatingadmissionpolicies,appclasses", "-n", w.system,
			"-l", "app.kubernetes.io/instance="+release, `-o=jsonpath={range .items[*]}{.kind}/{.metadata.name}/{.metadata.uid} {end}`)
	}
	installed := safeguards()
	w.Expect(installed).To(And(ContainSubstring("Deployment/"+release+"-tend"), ContainSubstring("ValidatingAdmissionPolicy/")))

	w.Expect(w.refusedValues(chart, "--set=image.tag=next")).To(ContainElements(
		"modules.steward.enabled", "modules.tend.enabled", "modules.steward.rules.teams.action", "metrics.serviceMonitor.enabled"))
	w.Expect(w.run("status")).To(ContainSubstring("REVISION: 1\n"))

	w.Expect(w.notes(chart, "--dry-run=server", "--reset-then-reuse-values", "--set=image.tag=next")).To(HavePrefix("terdut-operator "))
	w.Expect(w.notes(chart, older, later)).To(HavePrefix("terdut-operator "))
	w.Expect(safeguards()).To(Equal(installed))

	w.run("rollback", "1")
	w.Expect(safeguards()).To(Equal(installed))
}
