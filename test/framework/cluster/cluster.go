// Package cluster provides the helpers that are shared by the test suites that run on a real node: clients, container
// images, and the installation of the Helm chart and CloudNativePG.
//
// Each test process works with a single cluster, whose state is kept in package variables. Functions that do not return
// an error fail the current Ginkgo spec instead.
package cluster

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/onsi/ginkgo/v2"
	"github.com/onsi/gomega"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/controllers"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/figures"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/helm"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/node"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/page"
)

var (
	// Root is the path of the repository root. It is the working directory of the commands that [Run] executes.
	Root = figures.Root()
	// Dir is the directory for the suite's logs and built programs.
	Dir string
	// Node is the node that this process has started. It is nil if the process has joined a node that another process
	// started.
	Node *node.Node
	// Client is a Kubernetes client with cluster administrator permissions.
	Client client.Client
	// Helm runs helm commands with cluster administrator permissions.
	Helm = &helm.Helm{Kubeconfig: node.Kubeconfig, Home: "/run/helm"}
	// HTTP is an HTTP client that does not reuse connections, because the pod behind a Service may be replaced between
	// requests.
	HTTP = &http.Client{Timeout: 30 * time.Second, Transport: &http.Transport{DisableKeepAlives: true}}

	suite string
)

// Start starts a node for the named suite and sets up the clients. If the NODE environment variable is set,
// test/framework/node/enter.sh has joined a running node, and Start connects to that node instead.
func Start(ctx context.Context, name string) {
	suite, Dir = name, filepath.Join(Root, "."+name)
	if os.Getenv("NODE") == "" {
		Progressf("starting a node")
		logs := filepath.Join(Dir, "node")
		check(os.RemoveAll(Dir))
		check(os.MkdirAll(logs, 0o755))
		Node = must(node.Start(ctx, logs))
	}
	check(os.MkdirAll(Dir, 0o755))
	config := must(clientcmd.BuildConfigFromFlags("", node.Kubeconfig))
	config.QPS = -1
	Client = must(client.New(config, client.Options{Scheme: controllers.Scheme()}))
}

// Stop stops the node if this process has started it.
func Stop() error {
	if Node == nil {
		return nil
	}
	return Node.Stop()
}

// Progressf prints a progress message directly to standard output, bypassing Ginkgo's output buffering.
func Progressf(format string, args ...any) {
	fmt.Printf("%s: %s\n", suite, fmt.Sprintf(format, args...))
}

// Kubectl runs kubectl as the cluster administrator and returns its standard output. Each argument is split at spaces,
// so one string may contain several words of the command.
func Kubectl(ctx context.Context, words ...string) string {
	ginkgo.GinkgoHelper()
	return must(TryKubectl(ctx, words...))
}

// TryKubectl is like [Kubectl], but returns an error instead of failing the current spec.
func TryKubectl(ctx context.Context, words ...string) (string, error) {
	return Run(kubectl(ctx, strings.Fields(strings.Join(words, " "))...))
}

// Apply applies a manifest with server-side apply. The namespace parameter is the default for objects that do not
// specify a namespace, and may be empty.
func Apply(ctx context.Context, namespace, manifest string) {
	ginkgo.GinkgoHelper()
	cmd := kubectl(ctx, "apply", "--server-side", "--force-conflicts", "--namespace="+namespace, "-f", "-")
	cmd.Stdin = strings.NewReader(manifest)
	must(Run(cmd))
}

// Exec runs a command with kubectl exec and returns its standard output. The target is a pod name, or a workload such
// as deployment/web.
func Exec(ctx context.Context, namespace, target string, command ...string) (string, error) {
	return Run(kubectl(ctx, append([]string{"exec", "--quiet", "-n", namespace, target, "--"}, command...)...))
}

func kubectl(ctx context.Context, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, Program("kubectl"), args...)
	cmd.Env = append(os.Environ(), "KUBECONFIG="+node.Kubeconfig, "KUBECACHEDIR=/run/kubectl")
	return cmd
}

// Run runs a command in the repository root and returns its standard output. If the command fails, the error includes
// its standard error output.
func Run(cmd *exec.Cmd) (string, error) {
	var stderr strings.Builder
	cmd.Dir, cmd.Stderr = Root, &stderr
	line := filepath.Base(cmd.Path) + " " + strings.Join(cmd.Args[1:], " ")
	begin := time.Now()
	output, err := cmd.Output()
	if took := time.Since(begin); took > 10*time.Second {
		Progressf("      %.0f s: %.100s", took.Seconds(), line)
	}
	if err != nil {
		err = fmt.Errorf("%s: %w: %s", line, err, stderr.String())
	}
	return string(output), err
}

// Read returns the content of a file after applying replacements. The replacements are pairs of an old and a new
// string, and each old string must occur in the file. A relative path is resolved against [Root].
func Read(path string, replacements ...string) string {
	ginkgo.GinkgoHelper()
	if !filepath.IsAbs(path) {
		path = filepath.Join(Root, path)
	}
	return page.Replace(ginkgo.GinkgoTB(), path, string(must(os.ReadFile(path))), replacements...)
}

// DeleteNamespace deletes a namespace and waits until it is gone. It deletes the namespace's pods without waiting for a
// graceful shutdown.
func DeleteNamespace(ctx context.Context, name string) {
	ginkgo.GinkgoHelper()
	Kubectl(ctx, "delete namespace --ignore-not-found --wait=false", name)
	gomega.Eventually(ctx, func() string {
		Kubectl(ctx, "delete pods --all --now --wait=false -n", name)
		WakeNamespace(ctx, name)
		return Kubectl(ctx, "get namespace --ignore-not-found -o jsonpath={.status}", name)
	}).WithPolling(3 * time.Second).Should(gomega.BeEmpty())
}

// WakeNamespace makes the namespace controller process a terminating namespace again. If the controller has found a
// database pod in the namespace, it would otherwise wait for half of that pod's 30-minute grace period, or until its
// next resync.
func WakeNamespace(ctx context.Context, name string) {
	// Ignore errors, because the namespace may already be gone.
	_, _ = TryKubectl(ctx, "annotate --overwrite namespace", name, "polled="+time.Now().Format(time.RFC3339))
}

// Dump writes diagnostic information for a failed test to a directory: the relevant resources, the Events and the logs
// of all pods.
func Dump(ctx context.Context, dir string) {
	check(os.MkdirAll(dir, 0o755))
	for file, command := range map[string]string{
		"resources.yaml":   "get terdut -A -o yaml",
		"application.yaml": "get applications.platform.steward.sh,clusters.postgresql.cnpg.io -A -o yaml",
		"backups.yaml":     "get backups.postgresql.cnpg.io,objectstores,persistentvolumeclaims -A -o yaml",
		"apps.yaml":        "get apps.tendtech.io -o yaml",
		"argocd.yaml":      "get applications.argoproj.io,appprojects -A -o yaml",
		"tekton.yaml":      "get pipelineruns,taskruns -A -o yaml",
		"pods.txt":         "get nodes,pods -A -o wide",
		"pods.yaml":        "get pods -A -o yaml",
		"events.txt":       "get events -A --sort-by=.lastTimestamp",
	} {
		output, err := TryKubectl(ctx, command)
		if err != nil {
			output = err.Error()
		}
		check(os.WriteFile(filepath.Join(dir, file), []byte(output), 0o600))
	}
	for _, name := range node.Names() {
		if _, err := Run(exec.CommandContext(ctx, "cp", "-r", node.PodLogs(name), dir)); err != nil {
			// Copying can fail if a pod is removed in the meantime, so only report the error.
			Progressf("%v", err)
		}
	}
	Progressf("logs are in %s", dir)
}

func check(err error) {
	ginkgo.GinkgoHelper()
	gomega.Expect(err).NotTo(gomega.HaveOccurred())
}

func must[T any](value T, err error) T {
	ginkgo.GinkgoHelper()
	check(err)
	return value
}
