package main

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/charts"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/clustertest"
)

// inDirectory creates a temporary directory with the given files and makes it the working directory.
func inDirectory(t *testing.T, files map[string]string) {
	t.Helper()
	t.Chdir(t.TempDir())
	for name, content := range files {
		NewWithT(t).Expect(os.MkdirAll(filepath.Dir(name), 0o700)).To(Succeed())
		NewWithT(t).Expect(os.WriteFile(name, []byte(content), 0o600)).To(Succeed())
	}
}

// execute runs a command that needs no cluster.
func execute(args string) (stdout, stderr string, err error) {
	return executeWith(context.Background(), nil, args)
}

// executeIn runs a command against an in-memory cluster, in the payments namespace.
func executeIn(t *testing.T, c client.Client, args string) (stdout, stderr string, err error) {
	t.Setenv("KUBECONFIG", os.DevNull)
	return executeWith(t.Context(), c, "-n payments "+args)
}

func executeWith(ctx context.Context, c client.Client, args string) (stdout, stderr string, err error) {
	var out, errOut strings.Builder
	cmd := (&plugin{out: &out, errOut: &errOut, api: c}).command()
	cmd.SetArgs(strings.Fields(args))
	cmd.SetOut(&out)
	cmd.SetErr(&errOut)
	err = cmd.ExecuteContext(ctx)
	return out.String(), errOut.String(), err
}

func asJSON(t *testing.T, value any) string {
	t.Helper()
	raw, err := json.Marshal(value)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return string(raw)
}

// TestExamples checks that every command has examples in its help, and that they use only existing commands and flags.
func TestExamples(t *testing.T) {
	g := NewWithT(t)
	newRoot := func() *cobra.Command { return (&plugin{}).command() }
	for _, cmd := range append(newRoot().Commands(), newRoot()) {
		g.Expect(cmd.Example).To(ContainSubstring("kubectl terdut "), cmd.Name())
		for line := range strings.Lines(cmd.Example) {
			for _, call := range strings.Split(line, "kubectl terdut ")[1:] {
				call, _, _ = strings.Cut(call, "|")
				example, args, err := newRoot().Find(strings.Fields(call))
				g.Expect(err).NotTo(HaveOccurred(), line)
				g.Expect(example.ParseFlags(args)).To(Succeed(), line)
			}
		}
	}
}

func TestKubeconfigWithOIDC(t *testing.T) {
	token := "e30." + base64.RawURLEncoding.EncodeToString([]byte(`{"exp": 99999999999}`)) + ".e30"
	sent := make(chan string, 1)
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		select {
		case sent <- r.Header.Get("Authorization"):
		default:
		}
		http.NotFound(w, r)
	}))
	defer server.Close()
	inDirectory(t, map[string]string{"config": fmt.Sprintf(`{current-context: a, contexts: [{name: a, context: {cluster: a, user: a}}],
  clusters: [{name: a, cluster: {server: %q, insecure-skip-tls-verify: true}}],
  users: [{name: a, user: {auth-provider: {name: oidc, config: {idp-issuer-url: %[1]q, client-id: a, id-token: %s}}}}]}`, server.URL, token)})
	_, _, err := execute("status --kubeconfig config")
	NewWithT(t).Expect(sent).To(Receive(Equal("Bearer "+token)), "%v", err)
}

func TestVersion(t *testing.T) {
	g := NewWithT(t)
	c := clustertest.New(t).Put(`{apiVersion: apps/v1, kind: Deployment,
  metadata: {namespace: system, name: a, labels: {app.kubernetes.io/name: alias, terdut.ryuvia.com/module: terdut}},
  spec: {template: {spec: {containers: [{image: "example.com:5000/operator:v9.1.0@sha256:` + strings.Repeat("0", 64) + `"}]}}}, status: {replicas: 2, updatedReplicas: 1}}`)
	stdout, _, err := executeIn(t, c, "version")
	g.Expect(stdout, err).To(Equal(charts.Version() + "\nDeployment system/a: v9.1.0, but old pods are still running\n"))
	stdout, _, err = executeIn(t, c, "version --client -o json")
	g.Expect(stdout, err).To(MatchJSON(`{"plugin": "` + charts.Version() + `"}`))

	c.Forbidden = []string{"Deployment"}
	stdout, stderr, err := executeIn(t, c, "version")
	g.Expect(stdout, err).To(Equal(charts.Version() + "\n"))
	g.Expect(stderr).To(HavePrefix("warning: could not determine the operator version"))
}

func TestDoctorBeforeTheInstallation(t *testing.T) {
	g := NewWithT(t)
	stdout, _, err := executeIn(t, clustertest.New(t), "doctor -A")
	t.Log("\n" + stdout)
	g.Expect(err).To(MatchError(errFinding))
	g.Expect(stdout).To(MatchRegexp(`(?m)^database +CloudNativePG +no +https://cloudnative-pg.io/docs$`))
	g.Expect(stdout).To(And(ContainSubstring("the operator is not installed"), HaveSuffix("\n1 finding\n")))
	stdout, _, _ = executeIn(t, clustertest.New(t), "doctor -A -o json")
	g.Expect(stdout).To(MatchRegexp(`(?s)^\[\s+{\s+"resource": .*"problem": .*"command": `))
}

func TestDoctorDoesNotHideWhatItCouldNotCheck(t *testing.T) {
	c := clustertest.New(t).WithCRDs().Put(readyShop)
	c.Forbidden = []string{"Deployment", "Namespace"}
	stdout, _, err := executeIn(t, c, "doctor")
	NewWithT(t).Expect(stdout, err).To(Equal("0 findings, but not everything was checked: see the warnings\n"))
}

func TestSuggestionsKeepTheContext(t *testing.T) {
	g := NewWithT(t)
	c := clustertest.New(t).WithCRDs().Put(`{kind: Application, metadata: {namespace: payments, name: shop}, status: {conditions: [
  {type: Ready, status: "False", reason: CrashLooping, message: "see kubectl -n payments logs shop, or kubectl terdut rollback shop"}]}}`)
	c.Forbidden = []string{"Deployment", "Namespace"}
	inDirectory(t, map[string]string{
		"config": `{contexts: [{name: eu, context: {cluster: a}}], clusters: [{name: a, cluster: {server: "https://eu.invalid"}}]}`,
		"a.yaml": shop + "  workload: {image: a, command: [sh, -c, kubectl get pods]}",
	})
	t.Setenv("KUBECONFIG", "config")
	for args, want := range map[string]string{
		"status shop":         "see kubectl --context=eu -n payments logs shop, or kubectl terdut --context=eu rollback shop",
		"doctor":              "$ kubectl --context=eu -n payments logs -l",
		"doctor -o json":      `"command": "kubectl --context=eu -n payments logs -l`,
		"status shop -o json": "see kubectl -n payments logs shop",
		"render -f a.yaml":    "- kubectl get pods\n",
	} {
		stdout, _, err := executeWith(t.Context(), c, "-n payments --context eu "+args)
		g.Expect(stdout).To(ContainSubstring(want), "%s: %v", args, err)
	}
}
