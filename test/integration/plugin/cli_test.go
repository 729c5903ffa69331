//go:build integration

package plugin_test

import (
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/client-go/rest"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

// access creates a user, applies change to the user's client config, and returns a KUBECONFIG=... environment entry for
// it.
func access(t *testing.T, user string, change func(*rest.Config)) string {
	t.Helper()
	account, err := env.Plane.AddUser(user)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	change(account.Config())
	kubeconfig, err := account.KubeConfig()
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	file := filepath.Join(t.TempDir(), "kubeconfig")
	NewWithT(t).Expect(os.WriteFile(file, kubeconfig, 0o600)).To(Succeed())
	return "KUBECONFIG=" + file
}

// silent returns the address of a server that accepts connections but never responds.
func silent(t *testing.T) string {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { _ = listener.Close() })
	return "https://" + listener.Addr().String()
}

// TestErrors checks that each failure prints a single line that explains the problem.
func TestErrors(t *testing.T) {
	x := env.Install(t, refserver.Options{})
	x.Ready(x.Server)
	host := func(host string) string { return access(t, "nobody", func(c *rest.Config) { c.Host = host }) }
	manifest := func(text string) string {
		file := filepath.Join(t.TempDir(), "manifest.yaml")
		x.Expect(os.WriteFile(file, []byte(strings.ReplaceAll(text, "PLATFORM", x.Platform)), 0o600)).To(Succeed())
		return "plan -f " + file
	}
	const server = "apiVersion: terdut.ryuvia.com/v1alpha1\nkind: TerdutServer\nmetadata: {name: terdut, namespace: PLATFORM}\n"
	for _, c := range []struct{ args, variable, want string }{
		{"status", "KUBECONFIG=/dev/null", "no cluster is configured: set KUBECONFIG, or use --kubeconfig"},
		{"status --context nowhere", "", `context "nowhere" does not exist: see kubectl config get-contexts`},
		{"status", access(t, "nobody", func(*rest.Config) {}), `cannot list resource "terdutservers" in API group "terdut.ryuvia.com" in the namespace "default". Ask for this permission, or choose another --namespace`},
		{"status", access(t, "nobody", func(c *rest.Config) { c.CertData, c.KeyData, c.BearerToken = nil, nil, "wrong" }), "the API server rejected your credentials. Log in again"},
		{"doctor", host("https://127.0.0.1:1"), "no response from https://127.0.0.1:1: check --context and the network"},
		{"doctor", host("https://nowhere.invalid"), "no response from https://nowhere.invalid: check --context and the network"},
		{"doctor --request-timeout 1s", host(silent(t)), ": check --context and the network"},
		{"status", "", "namespace default has no terdut-operator resources. Use --namespace or --all-namespaces"},
		{"status payments", "", `namespace default has no terdut-operator resources with the name "payments"`},
		{"rotate payments", "", `"payments" does not include a kind. Use tsrc/payments for an alert source`},
		{"status shop/payments", "", `unknown kind "shop". Use one of terdutserver, terdutteam,`},
		{"status application/nosuch", "", `"nosuch" not found: check the name and the --namespace`},
		{"status -A -o xml", "", `unsupported --output format "xml": use wide, name, json or yaml`},
		{"rotate terdutteam/payments", "", "a TerdutTeam has no key to rotate. Specify a TerdutServer or a TerdutAlertSource"},
		{"rotate", "", "accepts 1 arg(s), received 0: see --help"},
		{"doctor -n nosuch", "", "namespace nosuch does not exist"},
		{manifest(server) + " -n other", "", "but --namespace is other. Remove one of them"},
		{"plan", "", `required flag(s) "filename" not set: see --help`},
		{"plan -f nosuch.yaml", "", "open nosuch.yaml: no such file or directory"},
		{"plan -f /dev/null", "", "the manifest is empty"},
		{manifest("a: b: c"), "", "document 1 of the manifest: "},
		{manifest("kind: TerdutServer"), "", "document 1 of the manifest lacks apiVersion, kind or metadata.name"},
		{manifest(strings.ReplaceAll(server, "Server", "Sever")), "", `the cluster does not recognize kind "TerdutSever" in version "terdut.ryuvia.com/v1alpha1". Check apiVersion, kind`},
		{manifest(strings.ReplaceAll(server, "v1alpha1", "v9") + "spec: {}"), "", `the cluster does not recognize kind "TerdutServer" in version "terdut.ryuvia.com/v9". Check apiVersion, kind`},
		{manifest(strings.ReplaceAll(server, "PLATFORM", "nosuch") + "spec: {database: {dsn: 'postgres://db/a'}}"), "", `namespaces "nosuch" not found`},
		{"export --url http://127.0.0.1:1 --server terdut", "TERDUT_API_KEY=a", "connection refused: check --url and TERDUT_API_KEY"},
		{"export --url http://127.0.0.1:1 --server terdut", "", "set TERDUT_API_KEY to the API key of an administrator"},
	} {
		t.Run(strings.ReplaceAll(c.want, "/", " "), func(t *testing.T) {
			g := NewWithT(t)
			stdout, stderr, code := shell(t, "kubectl-terdut "+c.args, c.variable)
			g.Expect(code).To(Equal(1), c.args)
			g.Expect(stdout).To(BeEmpty(), c.args)
			g.Expect(stderr).To(MatchRegexp(`^error: [^\n]{1,300}\n$`), c.args)
			g.Expect(stderr).To(ContainSubstring(c.want), c.args)
		})
	}
}

// TestPlanOfNewNamespace plans a set of manifests when none of its objects, including the namespaces, exist in the
// cluster yet.
func TestPlanOfNewNamespace(t *testing.T) {
	t.Parallel()
	stdout, stderr, _ := shell(t, "kubectl kustomize config/samples/cross-namespace | kubectl terdut plan -f -")
	NewWithT(t).Expect(stdout + stderr).To(ContainSubstring("TerdutTeam payments/payments-team\n  create  TerdutTeam  payments-team\n"))
}

// TestPlanShowsWarningsOfRules plans a manifest that violates an admission policy with the Warn action. The API server
// accepts the manifest, so the plan prints the warning and succeeds even with --strict.
func TestPlanShowsWarningsOfRules(t *testing.T) {
	x := env.New(t, refserver.Options{})
	x.Create(parse(x, `{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: TENANT}, spec: {
		matchConstraints: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: TENANT}},
			resourceRules: [{apiGroups: [platform.steward.sh], apiVersions: ["*"], resources: [applications], operations: [CREATE]}]},
		validations: [{expression: "object.spec.workload.image.startsWith('docker.io/')", message: use docker.io}]}}`))
	x.Create(parse(x, `{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: TENANT},
		spec: {policyName: TENANT, validationActions: [Warn]}}`))
	file := write(t, application(x.Tenant, "shop", "workload: {image: quay.io/shop}"))
	x.Eventually(func() string { return terdut(t, nil, 0, "plan --strict -f %s", file) }).
		Should(MatchRegexp(`(?m)^warning: Application %s/shop: .*use docker.io$`, x.Tenant))
}

// TestTerminal checks the output on a terminal: problems are shown in red, long messages are wrapped, and an
// unresponsive API server is named while the plugin waits for it.
func TestTerminal(t *testing.T) {
	x := env.New(t, refserver.Options{})
	x.Create(x.Server)
	x.AwaitCondition(x.Server, "Ready", "False SecretNotFound")
	problem := "TerdutServer " + x.Platform + "/terdut is not ready: SecretNotFound"
	on := func(command string, variables ...string) string {
		stdout, _, _ := shell(t, "script -qec 'kubectl-terdut "+command+"' /dev/null", variables...)
		return stdout
	}
	x.Expect(on("status -n " + x.Platform)).To(ContainSubstring("\x1b[31m" + problem + "\x1b[0m"))
	x.Expect(on("status -n "+x.Platform, "NO_COLOR=1")).To(ContainSubstring("\n" + problem))
	x.Expect(terdut(t, nil, 2, "status -n %s", x.Platform)).To(ContainSubstring("\n" + problem))
	for _, name := range []string{"", "tsrv/terdut"} {
		command := "kubectl-terdut status -n " + x.Platform + " " + name
		piped, _, _ := shell(t, command)
		narrow, _, _ := shell(t, "script -qec 'stty cols 70; "+command+" 2>/dev/null' /dev/null", "NO_COLOR=1", "TERM=xterm")
		x.Expect(strings.Fields(narrow)).To(Equal(strings.Fields(piped)))
		x.Expect(strings.Count(narrow, "\n")).To(BeNumerically(">", strings.Count(piped, "\n")), "the message is wrapped")
		t.Log("\n" + narrow)
	}
	address := silent(t)
	x.Expect(on("status --request-timeout 5s", access(t, "nobody", func(c *rest.Config) { c.Host = address }))).To(HavePrefix("waiting for " + address))
}

// TestStatusAndAnnotations checks the status command for a server and its team, and the effects of pause, resume,
// reconcile and rotate.
func TestStatusAndAnnotations(t *testing.T) {
	x := env.Install(t, refserver.Options{})
	f := x.CreateTeamResources()
	x.Expect(terdut(t, nil, 0, "status -n %s terdutserver/terdut", x.Platform)).To(And(
		MatchRegexp(`^TerdutServer \S+/terdut is ready\n`), MatchRegexp(`(?m)^Database +True +\w`), MatchRegexp(`(?m)^TerdutTeam \S+/payments +True +Ready$`),
		MatchRegexp(`(?m)^  TerdutAlertSource \S+/payments +True +Ready$`)))

	x.Create(parse(x, rule("second", "payments", "{kind: oncall}")))
	x.Eventually(func() string {
		stdout, _, _ := shell(t, "kubectl terdut status -n "+x.Tenant)
		return stdout
	}).Should(And(HavePrefix("RESOURCE "), ContainSubstring("\n\nTerdutEscalationRule "+x.Tenant+"/second is not ready: WaitingForRule\n")))
	var roots []struct {
		Name     string
		Children []struct{ Name string }
	}
	terdut(t, &roots, 2, "status -n %s", x.Tenant)
	x.Expect(roots).To(HaveLen(1))
	x.Expect(roots[0].Children).To(HaveLen(4))

	// If the steward module is not installed, no role allows users to read its kinds. Simulate that with a user who can
	// only read TerdutTeams.
	shell(t, "kubectl create role reader --verb=get,list --resource=terdutteams.terdut.ryuvia.com -n "+x.Tenant+
		" && kubectl create rolebinding reader --role=reader --user=reader -n "+x.Tenant)
	reader := access(t, "reader", func(*rest.Config) {})
	for resource, want := range map[string]string{
		"":               `^RESOURCE +READY +REASON\nTerdutTeam \S+/payments +True +Ready\nwarning: these kinds are not shown because you do not have permission to list them: TerdutServer`,
		"tteam/payments": `^TerdutTeam \S+/payments is ready\n`,
	} {
		x.Eventually(func() string {
			stdout, stderr, _ := shell(t, "kubectl terdut status -n "+x.Tenant+" "+resource, reader)
			return stdout + stderr
		}).Should(MatchRegexp(want))
	}

	// Install the completion script from docs/reference/plugin.md.
	x.Expect(os.WriteFile(filepath.Join(bin, "kubectl_complete-terdut"), []byte("#!/bin/sh\nexec kubectl terdut __complete \"$@\"\n"), 0o700)).To(Succeed())
	for typed, want := range map[string]string{"''": "terdutteam/payments", "tteam/": "tteam/payments", "-n tenant": x.Tenant} {
		proposed, _, _ := shell(t, "kubectl __complete terdut status -n "+x.Tenant+" "+typed)
		x.Expect(strings.Fields(proposed)).To(ContainElement(want))
	}
	_, _, code := shell(t, "timeout 9 kubectl-terdut __complete status ''", access(t, "nobody", func(c *rest.Config) { c.Host = silent(t) }))
	x.Expect(code).To(BeZero(), "the shell does not hang")

	terdut(t, nil, 0, "pause tteam/payments -n %s", x.Tenant)
	x.AwaitCondition(f.Team, "Paused", "True")
	x.Expect(terdut(t, nil, 2, "status -n %s", x.Tenant)).To(MatchRegexp(`(?m)^TerdutTeam .* \(paused\)$`))
	x.Expect(terdut(t, nil, 0, "reconcile terdutteam.terdut.ryuvia.com payments -n %s", x.Tenant)).To(ContainSubstring("it is paused. The operator will not act on it"))
	terdut(t, nil, 0, "resume tteam/payments -n %s", x.Tenant)
	x.Eventually(func() string { return x.Condition(f.Team, "Paused") }).Should(BeEmpty())
	first := f.Team.Annotations[v1alpha1.AnnotationReconcile]
	x.Expect(terdut(t, nil, 0, "reconcile terdutteams/payments --wait -n %s", x.Tenant)).To(ContainSubstring("was reconciled and is ready"))
	x.Expect(x.Read(f.Team)).To(Succeed())
	x.Expect(f.Team.Status.Reconciled).NotTo(BeElementOf("", first))
	webhook := func() string { return x.Secret(x.Tenant, v1alpha1.WebhookSecretName("payments"))[v1alpha1.KeyKey] }
	before := webhook()
	terdut(t, nil, 0, "rotate tsrc/payments --wait -n %s", x.Tenant)
	x.Expect(webhook()).NotTo(Equal(before))
	operatorKey := func() string { return x.Secret(x.Platform, v1alpha1.CredentialsSecretName("terdut"))[v1alpha1.KeyKey] }
	before = operatorKey()
	terdut(t, nil, 0, "rotate tsrv/terdut --wait -n %s", x.Platform)
	x.Expect(operatorKey()).NotTo(Equal(before))
}
