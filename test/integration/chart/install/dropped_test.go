//go:build integration

package install_test

import (
	"flag"
	"os"
	"path/filepath"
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
      secretStoreDriver: secrets-store-gke.csi.k8s.io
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

// refusedValues runs `helm upgrade`, expects it to fail, and returns the dropped values that the error lists.
func (w *world) refusedValues(args ...string) []string {
	w.t.Helper()
	_, err := w.helm.Run(w.t.Context(), append([]string{"upgrade", release, "--namespace=" + w.system}, args...)...)
	w.Expect(err).To(MatchError(ContainSubstring("nothing was changed, because this upgrade would drop these values")))
	return strings.Fields(strings.Split(err.Error(), "\n\n")[1])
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

// TestUpgradeKeepsSiteSettings checks that an upgrade drops a site setting or a module only on purpose.
func TestUpgradeKeepsSiteSettings(t *testing.T) {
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
	const store = "modules.steward.site.backupStore"
	w.Expect(w.refusedValues(chart, values, "--set="+store+"=")).To(ConsistOf(store))
	w.Expect(droppedIn(w.notes(chart, try, values, "--set="+store+"=,allowDropped={"+store+"}"))).To(ConsistOf(store))

	refused := w.refusedValues(chart, "--set=image.tag=next")
	w.Expect(refused).To(ContainElements("modules.steward.enabled", "modules.terdut.defaultGateway"))
	for setting := range strings.FieldsSeq(`gateway gatewayListener ingressClass ingressAnnotations dataNodes
		routeAnnotationKeys certificateIssuer peers.gateway peers.prometheus waitImage imageCatalog cacheImage redisOperatorGroup
		backupStore backupServiceAccount selinux volumeBackupSecret resticImage sharedStorageClass storageClass
		databaseStorageClass secretStoreDriver monitoringLabels prober`) {
		w.Expect(refused).To(ContainElement(MatchRegexp(`^modules\.steward\.site\.%s\b`, setting)))
	}
	w.Expect(stewardFlags()).To(Equal(installed))
	w.Expect(w.run("status")).To(ContainSubstring("REVISION: 1\n"))

	w.notes(chart, "--set=modules.steward.enabled=false,modules.terdut.defaultGateway=infra/public")
	w.Expect(w.mustKubectl("get", "deployments", "-n", w.system, "-o=name")).NotTo(ContainSubstring("steward"))
	w.Expect(w.notes(chart, try, "--set=modules.terdut.defaultGateway=infra/public")).
		To(HavePrefix("terdut-operator "), "a module that is off can be left out")
	w.run("rollback", "1")
	w.Expect(stewardFlags()).To(Equal(installed))
}
