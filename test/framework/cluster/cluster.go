// Package cluster has what the suites on a real node share: clients, images, and the installation of the chart and of
// CloudNativePG. A process has one cluster. Functions that return no error fail the current Ginkgo spec.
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
	// Root is the root of the source tree, in which commands run.
	Root = figures.Root()
	// Dir is the directory for the logs of the suite.
	Dir string
	// Node is nil if another process has started the node.
	Node *node.Node
	// Client is that of an administrator.
	Client client.Client
	// Helm is that of an administrator.
	Helm = &helm.Helm{Kubeconfig: node.Kubeconfig, Home: "/run/helm"}
	// HTTP keeps no connection: the pod behind a Service may be replaced.
	HTTP = &http.Client{Timeout: 30 * time.Second, Transport: &http.Transport{DisableKeepAlives: true}}

	suite string
)

// Start starts a node for a suite, or connects to the one that test/framework/node/enter.sh has joined.
func Start(ctx context.Context, name string) {
	suite, Dir = name, filepath.Join(Root, "."+name)
	if os.Getenv("NODE") == "" {
		Say("starting a node")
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

// Stop stops the node, if this process has started it.
func Stop() error {
	if Node == nil {
		return nil
	}
	return Node.Stop()
}

// Say shows progress at once; Ginkgo would keep it back.
func Say(format string, args ...any) {
	fmt.Printf("%s: %s\n", suite, fmt.Sprintf(format, args...))
}

// Kubectl runs a command as an administrator, and returns what it prints. The words of the command are separated by spaces.
func Kubectl(ctx context.Context, words ...string) string {
	ginkgo.GinkgoHelper()
	return must(TryKubectl(ctx, words...))
}

// TryKubectl is [Kubectl] for a command that may fail.
func TryKubectl(ctx context.Context, words ...string) (string, error) {
	return Run(kubectl(ctx, strings.Fields(strings.Join(words, " "))...))
}

// Apply applies a manifest. The namespace is for objects that name none, and may be empty.
func Apply(ctx context.Context, namespace, manifest string) {
	ginkgo.GinkgoHelper()
	cmd := kubectl(ctx, "apply", "--server-side", "--force-conflicts", "--namespace="+namespace, "-f", "-")
	cmd.Stdin = strings.NewReader(manifest)
	must(Run(cmd))
}

// Exec runs a command in a pod, or in a pod of a target such as deployment/web, and returns what it prints.
func Exec(ctx context.Context, namespace, target string, command ...string) (string, error) {
	return Run(kubectl(ctx, append([]string{"exec", "--quiet", "-n", namespace, target, "--"}, command...)...))
}

func kubectl(ctx context.Context, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, Program("kubectl"), args...)
	cmd.Env = append(os.Environ(), "KUBECONFIG="+node.Kubeconfig, "KUBECACHEDIR=/run/kubectl")
	return cmd
}

// Run runs a command and returns its standard output. An error contains the standard error.
func Run(cmd *exec.Cmd) (string, error) {
	var stderr strings.Builder
	cmd.Dir, cmd.Stderr = Root, &stderr
	line := filepath.Base(cmd.Path) + " " + strings.Join(cmd.Args[1:], " ")
	begin := time.Now()
	output, err := cmd.Output()
	if took := time.Since(begin); took > 10*time.Second {
		Say("      %.0f s: %.100s", took.Seconds(), line)
	}
	if err != nil {
		err = fmt.Errorf("%s: %w: %s", line, err, stderr.String())
	}
	return string(output), err
}

// Read returns a file, with pairs of old and new strings replaced. Each old one must occur. A relative path begins at [Root].
func Read(path string, replacements ...string) string {
	ginkgo.GinkgoHelper()
	if !filepath.IsAbs(path) {
		path = filepath.Join(Root, path)
	}
	return page.Replace(ginkgo.GinkgoTB(), path, string(must(os.ReadFile(path))), replacements...)
}

// DeleteNamespace deletes a namespace, and gives its pods no time to shut down.
func DeleteNamespace(ctx context.Context, name string) {
	ginkgo.GinkgoHelper()
	Kubectl(ctx, "delete namespace --ignore-not-found --wait=false", name)
	gomega.Eventually(ctx, func() string {
		Kubectl(ctx, "delete pods --all --now --wait=false -n", name)
		WakeNamespace(ctx, name)
		return Kubectl(ctx, "get namespace --ignore-not-found -o jsonpath={.status}", name)
	}).WithPolling(3 * time.Second).Should(gomega.BeEmpty())
}

// WakeNamespace has the namespace controller look at a deleted namespace again. After it has seen a pod of a database, it
// waits for half of that pod's grace period of 30 minutes, or for its resync.
func WakeNamespace(ctx context.Context, name string) {
	_, _ = TryKubectl(ctx, "annotate --overwrite namespace", name, "polled="+time.Now().Format(time.RFC3339)) // it may be gone
}

// Dump writes what explains a failure into a directory: resources, Events and the logs of all pods.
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
			Say("%v", err) // a pod may have ended meanwhile
		}
	}
	Say("logs are in %s", dir)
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
