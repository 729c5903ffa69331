//go:build integration

package install_test

import (
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
)

const allSiteValues = `
modules:
  terdut: {defaultGateway: infra/public}
  steward:
    enabled: true
    site:
      gateway: infra/public
      gatewayListener: https
      ingressClass: traefik
      ingressAnnotations: {example.com/scheme: "internal: a=b"}
      routeAnnotationKeys: [login]
      certificateIssuer: letsencrypt
      peers: {gateway: [{namespace: infra, podLabels: {app: traefik}}], prometheus: none}
      waitImage: example.com/operator:1
      imageCatalog: postgresql
      cacheImage: example.com/valkey:9.1
      redisOperatorGroup: main
      backupStore: backups
      backupServiceAccount: bucket
      selinux: true
      volumeBackupSecret: restic
      resticImage: example.com/restic:0.18
      sharedStorageClass: shared
      databaseStorageClass: local
      storageClass: fast
      dataNodes: {nodeSelector: {pool: data}}
      monitoringLabels: {release: prometheus}
      prober: {address: "blackbox.monitoring.svc:9115", module: steward, domains: [example.com]}
`

// notes runs `helm upgrade` and returns the NOTES section of its output.
func (w *world) notes(args ...string) string {
	w.t.Helper()
	_, notes, _ := strings.Cut(w.run("upgrade", args...), "NOTES:\n")
	return notes
}

// droppedIn returns the values that Helm's notes report as dropped by the upgrade.
func droppedIn(notes string) []string {
	if !strings.Contains(notes, "WARNING: this upgrade has dropped") {
		return nil
	}
	return strings.Split(strings.TrimSpace(strings.Split(notes, "\n\n")[1]), "\n  ")
}

// runAdvice runs the command in Helm's notes that starts with `helm <verb>`, replacing the REVISION placeholder with 1.
func (w *world) runAdvice(notes, verb string) string {
	w.t.Helper()
	command := regexp.MustCompile(`(?m)^  helm (` + verb + `[^>\n]+)`).FindStringSubmatch(notes)
	w.Expect(command).NotTo(BeNil(), notes)
	output, err := w.helm.Run(w.t.Context(), strings.Fields(strings.ReplaceAll(command[1], "REVISION", "1"))...)
	w.Expect(err).NotTo(HaveOccurred())
	return output
}

// valuesFile writes values to a temporary file and returns the --values flag for that file.
func (w *world) valuesFile(values string) string {
	file := filepath.Join(w.t.TempDir(), "values.yaml")
	w.Expect(os.WriteFile(file, []byte(values), 0o600)).To(Succeed())
	return "--values=" + file
}

// mustKubectl runs kubectl, expects it to succeed and returns its output. It does not add a --namespace flag.
func (w *world) mustKubectl(args ...string) string {
	w.t.Helper()
	output, err := plane.Kubectl(w.t.Context(), args...).CombinedOutput()
	w.Expect(err).NotTo(HaveOccurred(), "%s", output)
	return string(output)
}

// TestNotesNameDroppedSiteSettings drops every site setting, and runs the commands that the notes suggest.
func TestNotesNameDroppedSiteSettings(t *testing.T) {
	w := newWorld(t, "flags")
	values := w.valuesFile(allSiteValues)
	stewardFlags := func() string {
		return w.mustKubectl("get", "deployment", release+"-steward", "-n", w.system, "-o=jsonpath={..args}")
	}
	w.run("install", chart, "--create-namespace", values)
	defer w.run("uninstall")
	installed := stewardFlags()
	flags := flag.NewFlagSet("", flag.ContinueOnError)
	new(site.Settings).AddFlags(flags)
	flags.VisitAll(func(f *flag.Flag) {
		w.Expect(installed).To(ContainSubstring("--"+f.Name+"="), "add its value to allSiteValues")
	})

	const try = "--dry-run=server"
	changed := w.notes(chart, try, values, "--set=modules.steward.site.backupStore=other,image.tag=next")
	w.Expect(changed).To(HavePrefix("terdut-operator "))
	one := w.notes(chart, try, values, "--set=modules.steward.site.backupStore=")
	w.Expect(droppedIn(one)).To(ConsistOf("modules.steward.site.backupStore"))

	// Set one value, because Helm reuses the previous values if an upgrade sets none.
	notes := w.notes(chart, "--set=replicas=1")
	w.Expect(notes).To(HavePrefix("WARNING: this upgrade has dropped these values"))
	w.Expect(droppedIn(notes)).To(ContainElements("modules.steward.enabled", "modules.terdut.defaultGateway"))
	for setting := range strings.FieldsSeq(`gateway gatewayListener ingressClass ingressAnnotations dataNodes
		routeAnnotationKeys certificateIssuer peers.gateway peers.prometheus waitImage imageCatalog cacheImage redisOperatorGroup
		backupStore backupServiceAccount selinux volumeBackupSecret resticImage sharedStorageClass storageClass
		databaseStorageClass monitoringLabels prober`) {
		w.Expect(droppedIn(notes)).To(ContainElement(MatchRegexp(`^modules\.steward\.site\.%s\b`, setting)))
	}
	w.runAdvice(notes, "rollback")
	w.Expect(stewardFlags()).To(Equal(installed))

	// When the chart version changes, the notes must not suggest a rollback, because that would be a downgrade.
	newer := t.TempDir()
	w.Expect(os.CopyFS(newer, os.DirFS(chart))).To(Succeed())
	definition, err := os.ReadFile(filepath.Join(newer, "Chart.yaml"))
	w.Expect(err).NotTo(HaveOccurred())
	definition = regexp.MustCompile(`(?m)^version: .*$`).ReplaceAll(definition, []byte("version: 99.0.0"))
	w.Expect(os.WriteFile(filepath.Join(newer, "Chart.yaml"), definition, 0o600)).To(Succeed())
	notes = w.notes(newer, "--set=modules.steward.enabled=true")
	w.Expect(notes).NotTo(ContainSubstring("helm rollback"))
	values = w.valuesFile(w.runAdvice(notes, "get values"))
	w.Expect(w.notes(newer, values)).To(HavePrefix("terdut-operator "))
	w.Expect(stewardFlags()).To(Equal(installed))
}
