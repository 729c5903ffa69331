// Package argocd runs a real Argo CD for tests. It starts the application controller and the repository server as local
// processes, with Valkey as their cache, and installs the health checks from config/gitops. It needs an API server but
// no node. It supports only public Git repositories.
package argocd

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/figures"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/process"
	"git.ryuvia.com/niklas/terdut-operator/test/programs"
)

// Namespace is the namespace that contains Argo CD's settings, projects and Applications.
const Namespace = "argocd"

const loopback = "127.0.0.1"

//go:embed defaults.yaml
var defaults string

// ArgoCD is a running Argo CD instance.
type ArgoCD struct {
	kubeconfig, logs, home string
	client                 client.Client
	processes              []*process.Process
}

// Start installs Argo CD's CRDs and settings, and starts its processes, which run until [ArgoCD.Stop] is called. Argo
// CD accesses the cluster with the credentials in the given kubeconfig file. The logs parameter is an existing
// directory for the log files.
func Start(ctx context.Context, kubeconfig, logs string) (*ArgoCD, error) {
	a := &ArgoCD{kubeconfig: kubeconfig, logs: logs}
	config, err := clientcmd.BuildConfigFromFlags("", kubeconfig)
	if err != nil {
		return nil, err
	}
	if a.client, err = client.New(config, client.Options{}); err != nil {
		return nil, err
	}
	if a.home, err = os.MkdirTemp("", "terdut-argocd-"); err != nil {
		return nil, err
	}
	if err = a.install(ctx); err == nil {
		err = a.start(ctx)
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("start Argo CD: %w", err), a.Stop())
	}
	return a, nil
}

// Stop terminates the Argo CD processes. It does not delete anything from the cluster.
func (a *ArgoCD) Stop() error {
	for _, p := range a.processes {
		p.Stop(time.Second)
	}
	return os.RemoveAll(a.home)
}

func (a *ArgoCD) install(ctx context.Context) error {
	kubectl, err := programs.Path("kubectl")
	if err != nil {
		return err
	}
	source, err := exec.CommandContext(ctx, "go", "-C", filepath.Join(figures.Root(), "test", "programs", "argocd"),
		"list", "-m", "-f={{.Dir}}", "github.com/argoproj/argo-cd/v3").Output()
	if err != nil {
		return fmt.Errorf("find its source: run test/programs/install.sh argocd first: %w", err)
	}
	manifests := filepath.Join(strings.TrimSpace(string(source)), "manifests")
	apply := func(from ...string) []string {
		return append([]string{"apply", "--server-side", "--force-conflicts"}, from...)
	}
	for _, args := range [][]string{
		apply("-f", manifests+"/crds/application-crd.yaml", "-f", manifests+"/crds/appproject-crd.yaml"),
		// Waiting for a condition fails if the CRD has no conditions yet. So first wait for the accepted names, which
		// are written together with the first conditions.
		{"wait", "--for=jsonpath={.status.acceptedNames.listKind}", "crd/applications.argoproj.io", "crd/appprojects.argoproj.io"},
		{"wait", "--for=condition=Established", "crd/applications.argoproj.io", "crd/appprojects.argoproj.io"},
		apply("-f", "-", "--field-manager=argocd-server"),
		apply("-k", manifests+"/base/config"),
		{"patch", "configmap", "argocd-cm", "--patch-file", "config/gitops/argocd-cm.yaml"},
	} {
		cmd := exec.CommandContext(ctx, kubectl, append(args, "--namespace="+Namespace)...)
		cmd.Dir, cmd.Stdin, cmd.Env = figures.Root(), strings.NewReader(defaults), []string{"HOME=" + a.home, "KUBECONFIG=" + a.kubeconfig}
		if output, runErr := cmd.CombinedOutput(); runErr != nil {
			return fmt.Errorf("kubectl %v: %w: %s", args, runErr, output)
		}
	}
	return nil
}

func (a *ArgoCD) start(ctx context.Context) error {
	cache, repositories, metrics := freePort(), freePort(), freePort()
	if err := a.run(ctx, "valkey", cache, "valkey-server", "--bind", loopback, "--port", cache, "--save", ""); err != nil {
		return err
	}
	redis := "--redis=" + net.JoinHostPort(loopback, cache)
	err := a.run(ctx, "repo-server", repositories, "argocd", "argocd-repo-server", redis,
		"--address="+loopback, "--port="+repositories, "--metrics-address="+loopback, "--metrics-port="+freePort())
	if err != nil {
		return err
	}
	// Use a fixed self-heal timeout. Otherwise, Argo CD backs off for up to 5 minutes when it repeatedly reverts drift.
	return a.run(ctx, "controller", metrics, "argocd", "argocd-application-controller", redis, "--namespace="+Namespace,
		"--repo-server="+net.JoinHostPort(loopback, repositories), "--metrics-port="+metrics, "--persist-resource-health",
		"--self-heal-backoff-timeout-seconds=0", "--self-heal-timeout-seconds=1")
}

func freePort() string { return strings.TrimPrefix(process.FreeAddress(loopback), loopback+":") }

// run starts an Argo CD component, and waits until it listens on the given port.
func (a *ArgoCD) run(ctx context.Context, component, port, program string, args ...string) error {
	path, err := programs.Path(program)
	helm, helmErr := programs.Helm3()
	kustomize, kustomizeErr := programs.Path("kustomize")
	if err = errors.Join(err, helmErr, kustomizeErr); err != nil {
		return err
	}
	log, err := os.Create(filepath.Join(a.logs, "argocd-"+component+".log"))
	if err != nil {
		return err
	}
	// The child process has its own file descriptor for the log, so this one can be closed.
	defer func() { _ = log.Close() }()
	cmd := exec.Command(path, args...)
	cmd.Dir, cmd.Stdout, cmd.Stderr = a.home, log, log
	cmd.Env = []string{
		"PATH=" + filepath.Dir(helm) + ":" + filepath.Dir(kustomize) + ":" + os.Getenv("PATH"), "HOME=" + a.home, "TMPDIR=" + a.home,
		// ARGOCD_FAKE_IN_CLUSTER makes Argo CD use the kubeconfig for the destination https://kubernetes.default.svc.
		"KUBECONFIG=" + a.kubeconfig, "ARGOCD_FAKE_IN_CLUSTER=true",
		"ARGOCD_GPG_ENABLED=false", "ARGOCD_ASK_PASS_SOCK=" + a.home + "/askpass", "ARGOCD_PLUGINSOCKFILEPATH=" + a.home,
	}
	started, err := process.Start(cmd)
	if err != nil {
		return err
	}
	a.processes = append(a.processes, started)
	err = wait.PollUntilContextTimeout(ctx, 200*time.Millisecond, 2*time.Minute, true, func(context.Context) (bool, error) {
		select {
		case <-started.Done():
			return false, errors.New("it has ended")
		default:
			connection, dialErr := net.Dial("tcp", net.JoinHostPort(loopback, port))
			return dialErr == nil && connection.Close() == nil, nil
		}
	})
	if err != nil {
		return fmt.Errorf("wait for %s: %w: %s", component, err, process.LastLine(log.Name()))
	}
	return nil
}
