//go:build integration

package install_test

import (
	"os"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/page"
)

const (
	ownImage    = "--set=image.repository=registry.example.com/terdut-operator"
	olderValues = `
modules:
  steward: {enabled: true, site: {gateway: infra/public, backupStore: backups, volumeBackupSecret: none}}
  tend: {enabled: true}
`
	laterValues = `
modules:
  steward:
    rules:
      teams: {namespaceSelector: {matchLabels: {example.com/team: "true"}}, action: Deny, domains: [example.com]}
  tend:
    users: people
    class: {caps: {cpu: "4", memory: 8Gi, storage: 20Gi, pods: 20}}
metrics: {serviceMonitor: {enabled: true}}
`
)

// installMonitoring installs the Prometheus operator CRDs that the chart needs, and returns a function that removes
// them.
func (w *world) installMonitoring() (remove func()) {
	const stubs = root + "/test/integration/crds/monitoring.coreos.com_"
	const files = "--filename=" + stubs + "servicemonitors.yaml," + stubs + "prometheusrules.yaml"
	w.mustKubectl("apply", "--server-side", files)
	w.mustKubectl("wait", "--for=condition=Established", files)
	return func() { w.mustKubectl("delete", files) }
}

// TestUpgradeKeepsSafeguards upgrades with an outdated values file, and then removes the same values on purpose.
func TestUpgradeKeepsSafeguards(t *testing.T) {
	w := newWorld(t, "dropped")
	defer w.installMonitoring()()
	older := w.valuesFile(olderValues)
	w.run("install", chart, "--create-namespace", ownImage, older, w.valuesFile(laterValues))
	defer w.run("uninstall")
	later := strings.Fields(`metrics.serviceMonitor.enabled modules.steward.rules.teams.action modules.steward.rules.teams.domains
		modules.steward.rules.teams.namespaceSelector.matchLabels[example.com/team] modules.tend.users
		modules.tend.class.caps.cpu modules.tend.class.caps.memory modules.tend.class.caps.pods modules.tend.class.caps.storage`)

	w.Expect(w.refusedValues(chart, ownImage, older)).To(ConsistOf(later))
	w.Expect(w.mustKubectl("get", "validatingadmissionpolicies", "-o=name")).To(ContainSubstring("teams"))

	const onPurpose = "--set=metrics.serviceMonitor.enabled=false,allowDropped={modules.steward.rules.teams,modules.tend}"
	w.Expect(droppedIn(w.notes(chart, older, onPurpose))).To(ConsistOf(append(later, "image.repository")))
	w.Expect(droppedIn(w.notes(chart, older))).To(BeEmpty(), "the confirmation is needed only once")
}

// TestNotesKnowEachShape checks that Helm's notes also report dropped list entries and dropped values that were false,
// empty or null.
func TestNotesKnowEachShape(t *testing.T) {
	w := newWorld(t, "shapes")
	w.run("install", chart, "--create-namespace", w.valuesFile(`
watchNamespaces: [default, oncall-shapes]
extraEnv: [{name: A, value: canary}, {name: B}]
podAnnotations: {empty: "", changes: canary}
podSecurityContext: {runAsUser: null}
metrics: {enabled: false}
affinity: {nodeAffinity: {}}`))
	defer w.run("uninstall")
	w.Expect(w.mustKubectl("get", "deployment", release, "-n", w.system, "-o=jsonpath={.metadata.annotations}")).
		To(And(ContainSubstring("podAnnotations.changes"), Not(MatchRegexp("canary|oncall"))))

	fewer := w.valuesFile(`
watchNamespaces: [default]
extraEnv: [{name: B}]
podAnnotations: {changes: other}
affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: []}}`)
	w.Expect(droppedIn(w.notes(chart, fewer, "--dry-run=server", "--set=overlapCheck=none"))).To(BeEmpty())
	notes := w.notes(chart, fewer)
	t.Logf("a namespace leaves the list, among other values:\n%s", notes)
	w.Expect(droppedIn(notes)).To(ConsistOf("watchNamespaces[oncall-shapes]", "extraEnv (some entries)", "podAnnotations.empty",
		"podSecurityContext.runAsUser", "metrics.enabled"))
}

// TestProductionFollowsFirstService runs the helm command of the first-service guide with an extra custom value, and
// then the helm command of the production guide. The second command must not drop any value.
func TestProductionFollowsFirstService(t *testing.T) {
	w := newWorld(t, "guides")
	defer w.installMonitoring()()
	w.installAsIn("service.md", "--set=modules.steward.site.storageClass=fast")
	defer w.run("uninstall")
	w.Expect(droppedIn(w.installAsIn("production.md"))).To(BeEmpty())
	w.Expect(w.mustKubectl("get", "deployments", "-n", w.system, "-o=jsonpath={..args}")).To(And(
		ContainSubstring("--modules=terdut"), ContainSubstring("storage-class=fast"), ContainSubstring("backup-store=backups")))
}

// installAsIn runs a guide's helm command for installing the chart, without --wait, and returns Helm's notes.
func (w *world) installAsIn(guide string, flags ...string) string {
	w.t.Helper()
	text, err := os.ReadFile(root + "/docs/start/" + guide)
	w.Expect(err).NotTo(HaveOccurred())
	steps, err := page.Parse(string(text))
	w.Expect(err).NotTo(HaveOccurred())
	var commands []string
	for _, step := range steps {
		commands = append(commands, step.Commands()...)
	}
	var command string
	w.Expect(commands).To(ContainElement(MatchRegexp("^helm .*install terdut-operator charts/"), &command))
	command = strings.NewReplacer("helm ", "", "--wait", "", `"`, "", "$REGISTRY", "registry.example.com", "terdut-system", w.system,
		"charts/", root+"/charts/", "config/", root+"/config/").Replace(command)
	output, err := w.helm.Run(w.t.Context(), append(strings.Fields(command), flags...)...)
	w.Expect(err).NotTo(HaveOccurred())
	_, notes, _ := strings.Cut(output, "NOTES:\n")
	return notes
}
