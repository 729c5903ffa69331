//go:build integration

package plugin_test

import (
	"context"
	"fmt"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"testing/fstest"
	"time"

	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gbytes"

	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
	"git.ryuvia.com/niklas/terdut-operator/test/programs"
)

// interrupted lists the examples that the test stops with SIGINT once they have printed the expected output. They
// either never exit, or need a kubelet or a Prometheus to continue. The "commands" and "monitoring" parts of
// `make interop` provide those.
var interrupted = []struct {
	command *regexp.Regexp
	prints  string
}{
	{regexp.MustCompile(`status .*--watch`), `Application \S+/shop is`},
	{regexp.MustCompile(`logs .*-f$`), `no container has started`},
	{regexp.MustCompile(`terdut (run|psql|dump) `), `starting Job|Kubernetes rejected the pod`},
	{regexp.MustCompile(`test-alert shop -n \S+$`), `requested the alert`},
}

// blog is the Deployment that the examples of the convert command read, from a chart and from the cluster.
const blog = `{apiVersion: apps/v1, kind: Deployment, metadata: {namespace: TENANT, name: blog}, spec: {replicas: 0,
	selector: {matchLabels: {app: blog}}, template: {metadata: {labels: {app: blog}},
	spec: {containers: [{name: web, image: "example.com/blog:1"}]}}}}`

// exampleObjects are the objects that the examples need in addition to the Application "shop". The quota prevents the
// pods of one-off commands from being created, so those commands keep waiting.
var exampleObjects = []string{
	blog,
	application("TENANT", "staging", "tier: development, database: {}"),
	`{apiVersion: terdut.ryuvia.com/v1alpha1, kind: TerdutAlertSource, metadata: {namespace: TENANT, name: alertmanager},
		spec: {teamRef: {name: payments}, name: alertmanager, kind: alertmanager}}`,
	`{apiVersion: v1, kind: ResourceQuota, metadata: {namespace: TENANT, name: commands}, spec: {scopes: [Terminating], hard: {pods: 0}}}`,
	`{apiVersion: v1, kind: Pod, metadata: {namespace: TENANT, name: instance-of-shop,
		labels: {cnpg.io/cluster: shop-db, cnpg.io/podRole: instance}}, spec: {containers: [{name: postgres, image: postgres}]}}`,
	`{apiVersion: v1, kind: Pod, metadata: {namespace: TENANT, name: instance-of-staging,
		labels: {cnpg.io/cluster: staging-db, cnpg.io/podRole: instance}}, spec: {containers: [{name: postgres, image: postgres}]}}`,
	`{apiVersion: monitoring.coreos.com/v1, kind: Prometheus, metadata: {namespace: TENANT, name: examples},
		spec: {ruleSelector: {}, alerting: {alertmanagers: [{name: examples, port: web}]}}}`,
	`{apiVersion: monitoring.coreos.com/v1, kind: Alertmanager, metadata: {namespace: TENANT, name: examples},
		spec: {alertmanagerConfigSelector: {}}}`,
}

// TestHelpExamples runs every example from the plugin's help text in a shell. It does not run in parallel with other
// tests, because some examples read all namespaces.
func TestHelpExamples(t *testing.T) {
	d := newDesk(t)
	commands := []string{""}
	for _, match := range regexp.MustCompile(`(?m)^  ([a-z][a-z-]+) +[A-Z]`).FindAllStringSubmatch(terdut(t, nil, 0, "--help"), -1) {
		if match[1] != "help" {
			commands = append(commands, match[1])
		}
	}
	d.Expect(commands).To(ContainElements("status", "import-values", "version"))
	for _, command := range commands {
		help := terdut(t, nil, 0, "%s --help", command)
		examples := regexp.MustCompile(`\nExamples:\n((?:  .*\n|\n)+)`).FindStringSubmatch(help)
		d.Expect(examples).NotTo(BeNil(), help)
		if command == "restore" {
			d.backdateFirstBackup()
		}
		if command == "repair" {
			d.addCopyAndPrimaries()
		}
		for _, match := range regexp.MustCompile(`(?m)^  ([^#\n].*)$`).FindAllStringSubmatch(examples[1], -1) {
			t.Run(match[1], func(t *testing.T) { d.try(t, match[1]) })
		}
		if command == "pause" {
			d.run(0, "resume")
		}
		settle(d.Install, d.app, "Ready")
	}
	proposed := terdut(t, nil, 0, "__complete rollback -n %s shop --to ''", d.Tenant)
	d.Expect(proposed).To(HavePrefix("1\texample.com/shop:1\n2\texample.com/shop:2\n3\texample.com/shop:3\n:"))
}

// desk is a working directory and a cluster that contain all the files and objects that the examples refer to.
type desk struct {
	*releases
	directory string
	variables []string
	// names replaces the namespaces, server URL, API key and timestamp in an example with the test's values.
	names *strings.Replacer
}

func newDesk(t *testing.T) *desk {
	t.Helper()
	d := &desk{releases: &releases{Install: env.Alone(t, refserver.Options{}), t: t}, directory: t.TempDir()}
	withLogs.Store(d.Tenant, true)
	manifest := d.deploy()
	server := httptest.NewServer(d.Peer)
	t.Cleanup(server.Close)
	d.names = strings.NewReplacer(
		"-n payments", "-n "+d.Tenant, "oncall", d.Platform, "https://terdut.example.com", server.URL, "=...", "=$(cat admin.key)",
		// Pass --url, as a user with a port-forward would.
		"check-server terdut", "check-server terdut --url "+server.URL,
		"2026-12-20T14:01:00Z", time.Now().Add(-time.Hour).Format(time.RFC3339),
	)

	kubeconfig, err := os.ReadFile(env.Plane.AdminKubeconfig())
	d.Expect(err).NotTo(HaveOccurred())
	d.Expect(os.CopyFS(d.directory, fstest.MapFS{
		"kubeconfig":                             {Data: kubeconfig},
		"admin.key":                              {Data: []byte(d.Key())},
		"shop.yaml":                              {Data: []byte(manifest)},
		"overlays/production/shop.yaml":          {Data: []byte(manifest)},
		"overlays/production/kustomization.yaml": {Data: []byte("resources: [shop.yaml]")},
		"fix.py":                                 {Data: []byte("print(1)")},
		"fix.sql":                                {Data: []byte("select 1")},
		"production.yaml":                        {Data: []byte("{}")},
		"blog/Chart.yaml":                        {Data: []byte("{apiVersion: v2, name: blog, version: 1.0.0}")},
		"blog/templates/blog.yaml":               {Data: []byte(strings.NewReplacer("TENANT", d.Tenant, "\t", " ").Replace(blog))},
		"chart/Chart.yaml":                       {Data: []byte("{apiVersion: v2, name: terdut-server, version: 1.0.0}")},
		"chart/values.yaml":                      {Data: []byte("database: {dsn: 'postgres://db/terdut'}")},
	})).To(Succeed())
	helm, err := programs.Path("helm")
	d.Expect(err).NotTo(HaveOccurred())
	d.variables = []string{
		"PATH=" + bin + ":" + filepath.Dir(helm) + ":" + os.Getenv("PATH"),
		"KUBECONFIG=" + filepath.Join(d.directory, "kubeconfig"),
		"HOME=" + d.directory,
	}
	d.try(t, "kubectl config set-context --current --namespace "+d.Tenant)
	d.try(t, "helm -n oncall install terdut ./chart")
	return d
}

// deploy creates a server with a team, and four revisions of the Application "shop". It returns the manifest of the
// last revision.
func (d *desk) deploy() string {
	const spec = `workload: {image: "example.com/shop:%d"}, migration: {args: [migrate]}, database: {}, onCall: {teamRef: {name: payments}}`
	d.Create(testenv.NewSecret(d.Platform, testenv.DatabaseSecret, "password", "opens nothing"), d.Server, testenv.NewBackupStore(d.Tenant))
	d.CreateTeamResources()
	d.app = parse(d.Install, application(d.Tenant, "shop", fmt.Sprintf(spec, 1)))
	d.Create(d.app)
	settle(d.Install, d.app, "Ready")
	for number := 2; number <= 4; number++ {
		d.change("{"+fmt.Sprintf(spec, number)+"}", "Ready")
	}
	for _, manifest := range exampleObjects {
		d.Create(parse(d.Install, manifest))
	}
	const monitors = "prometheus/examples alertmanager/examples"
	kubectl(d.t, `patch -n %s %s --subresource=status --type=merge -p '{"status":{"availableReplicas":1}}'`, d.Tenant, monitors)
	d.t.Cleanup(func() {
		remove := env.Plane.Kubectl(context.Background(), strings.Fields("delete -n "+d.Tenant+" "+monitors)...)
		d.Expect(remove.Run()).To(Succeed())
	})
	return "---\n" + application(d.Tenant, "shop", fmt.Sprintf(spec, 4))
}

// backdateFirstBackup moves the first recoverability point of the "shop" database to long before the restore times used
// in the examples.
func (d *desk) backdateFirstBackup() {
	const (
		first = "2020-01-01T00:00:00Z"
		patch = `{"status":{"serverRecoveryWindow":{%q:{"firstRecoverabilityPoint":%q,"lastSuccessfulBackupTime":%q}}}}`
	)
	last := time.Now().UTC().Format(time.RFC3339)
	archive := d.Field(d.app, "{.status.database.archive}")
	kubectl(d.t, "patch -n %s objectstore/backups --subresource=status --type=merge -p '"+patch+"'", d.Tenant, archive, first, last)
	d.run(0, "reconcile")
	d.Eventually(func() string { return d.Field(d.app, "{.status.database.firstRecoverabilityPoint}") }).Should(Equal(first))
}

// addCopyAndPrimaries creates the restored copy that the repair examples refer to, and a running primary pod for both
// the copy and "shop".
func (d *desk) addCopyAndPrimaries() {
	const primary = `{apiVersion: v1, kind: Pod, spec: {containers: [{name: postgres, image: postgres}]},
		metadata: {namespace: TENANT, name: primary-of-%[1]s, labels: {cnpg.io/cluster: %[1]s-db, cnpg.io/instanceRole: primary}}}`
	restored := parse(d.Install, application(d.Tenant, "shop-dec20-1401", "tier: development, database: {}"))
	d.Create(restored)
	settle(d.Install, restored, "Ready")
	for _, app := range []string{"shop", "shop-dec20-1401"} {
		d.Create(parse(d.Install, fmt.Sprintf(primary, app)))
		kubectl(d.t, `patch -n %s pod/primary-of-%s --subresource=status --type=merge -p '{"status":{"phase":"Running"}}'`, d.Tenant, app)
	}
}

// try runs one example and answers yes to any confirmation prompt.
func (d *desk) try(t *testing.T, example string) {
	t.Helper()
	g := NewWithT(t)
	line := d.names.Replace(example)
	if strings.Contains(line, " -it ") {
		line = "script -qefc '" + line + "' /dev/null" // script provides a pseudo-terminal
	}
	output := gbytes.NewBuffer()
	cmd := exec.CommandContext(t.Context(), "sh", "-c", line)
	cmd.Dir = d.directory
	cmd.Env = d.variables
	cmd.Stdin = strings.NewReader("y\n")
	cmd.Stdout = output
	cmd.Stderr = output
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGINT) }
	g.Expect(cmd.Start()).To(Succeed())
	ended := make(chan error, 1)
	go func() { ended <- cmd.Wait() }()
	defer func() { t.Logf("%.600s", output.Contents()) }()

	for _, i := range interrupted {
		if i.command.MatchString(example) {
			g.Eventually(output).Should(gbytes.Say(i.prints))
			g.Expect(string(output.Contents())).NotTo(ContainSubstring("error:"))
			g.Expect(cmd.Cancel()).To(Succeed())
			g.Eventually(ended).Should(Receive())
			return
		}
	}
	g.Eventually(ended).Should(Receive())
	if strings.Contains(example, " repair ") {
		// Without a kubelet, the command fails at the port-forward. The "repair" part of `make interop` covers the
		// remaining steps.
		g.Expect(string(output.Contents())).To(ContainSubstring("pod primary-of-shop does not have a host assigned"))
		return
	}
	codes := []int{0}
	if strings.Contains(example, " doctor") || strings.Contains(example, " status ") {
		codes = append(codes, 2) // exit code 2 reports a problem that needs manual action
	}
	g.Expect(cmd.ProcessState.ExitCode()).To(BeElementOf(codes))
}
