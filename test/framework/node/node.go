// Package node runs a whole Kubernetes node for tests: a control plane, containerd, kubelet, kube-proxy and CoreDNS,
// without Docker. Pods run, Services route, names resolve, claims get volumes.
//
// The test runs in namespaces that enter.sh makes, so it reaches pods and Services directly, and pods reach it at [Address].
// [Node.Add] adds further nodes. Everything ends with the test.
package node

import (
	"context"
	"embed"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/controlplane"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/process"
	"git.ryuvia.com/niklas/terdut-operator/test/programs"
)

// Address is the address of the first node.
const Address = "192.0.2.1"

// apiPort is the usual port of an API server, which the perimeter of a sandbox opens for databases.
const apiPort = "6443"

// Kubeconfig is a file with the access of an administrator.
const Kubeconfig = "/run/kubeconfig"

// config has the configuration of the programs, with variables for paths.
//
//go:embed config
var config embed.FS

// Node is a running node.
type Node struct {
	*controlplane.ControlPlane
	// Logs is the directory with the logs of all programs.
	Logs string

	bin string
}

// Start starts a node, and returns when its DNS works. There is nothing to stop: it ends with the test.
func Start(ctx context.Context, logs string) (*Node, error) {
	if _, err := net.InterfaceByName("node0"); err != nil {
		return nil, errors.New("start node: run this test with go test -exec $PWD/test/framework/node/enter.sh")
	}
	certificate, key, err := WriteCertificate("front-proxy")
	if err != nil {
		return nil, err
	}
	flags := map[string]string{
		"kubelet-preferred-address-types": "InternalIP", // the name of the node is not in DNS
		// For aggregated APIs, such as that of metrics-server.
		"proxy-client-cert-file": certificate, "proxy-client-key-file": key, "requestheader-client-ca-file": certificate,
		"requestheader-username-headers": "X-Remote-User", "requestheader-group-headers": "X-Remote-Group",
	}
	plane, err := controlplane.Start(ctx, controlplane.Options{
		Address: Address, Port: apiPort, Controllers: []string{"*"}, LogDir: logs, APIServerFlags: flags,
	})
	if err != nil {
		return nil, err
	}
	n := &Node{ControlPlane: plane, Logs: logs}
	if err = n.start(ctx); err != nil {
		return nil, fmt.Errorf("start node (logs are in %s): %w", logs, err)
	}
	core, err := corev1client.NewForConfig(n.Config)
	if err != nil {
		return nil, err
	}
	go provisionVolumes(context.WithoutCancel(ctx), core)
	return n, os.Symlink(n.AdminKubeconfig(), Kubeconfig)
}

func (n *Node) start(ctx context.Context) error {
	containerd, err := programs.Path("containerd")
	if err != nil {
		return err
	}
	n.bin = filepath.Dir(containerd)
	if err = os.Setenv("PATH", n.bin+":"+os.Getenv("PATH")); err != nil {
		return err
	}
	files, err := n.startContainerd(ctx, first)
	if err != nil {
		return err
	}
	for _, name := range []string{"pause", "coredns"} {
		image := Image{Name: "node.local/" + name + ":1", Files: map[string]string{"/" + name: filepath.Join(n.bin, name)}, Entrypoint: []string{"/" + name}}
		if err = LoadImage(ctx, image); err != nil {
			return err
		}
	}
	err = errors.Join(
		n.run(first, "kube-scheduler", "--kubeconfig="+n.AdminKubeconfig(), "--leader-elect=false"),
		n.runKubelet(ctx, first, files["kubelet.yaml"]),
		n.run(first, "kube-proxy", "--config="+files["kube-proxy.yaml"]),
	)
	if err != nil {
		return err
	}
	if err = n.kubectl(ctx, "apply", "--server-side", "-f", files["coredns.yaml"], "-f", files["storage.yaml"]); err != nil {
		return fmt.Errorf("apply CoreDNS and the StorageClass: %w", err)
	}
	output, err := n.Kubectl(ctx, "rollout", "status", "deployment/coredns", "-n", "kube-system", "--timeout=5m").CombinedOutput()
	if err != nil {
		return fmt.Errorf("CoreDNS does not run: %s; the kubelet says: %s", output, process.LastLine(filepath.Join(n.Logs, "kubelet.log")))
	}
	return nil
}

// startContainerd configures a node and starts its containerd. It returns the paths of config, by name.
func (n *Node) startContainerd(ctx context.Context, h host) (map[string]string, error) {
	files, err := n.configure(h)
	if err != nil {
		return nil, err
	}
	if err = n.run(h, "containerd", "--config="+files["containerd.toml"]); err != nil {
		return nil, err
	}
	err = wait.PollUntilContextTimeout(ctx, 100*time.Millisecond, time.Minute, true, func(ctx context.Context) (bool, error) {
		_, versionErr := h.ctr(ctx, "version")
		return versionErr == nil, nil
	})
	if err != nil {
		return nil, fmt.Errorf("containerd does not answer: %s", process.LastLine(n.log(h, "containerd")))
	}
	return files, nil
}

// configure writes the configuration of a node with the paths of this run.
func (n *Node) configure(h host) (map[string]string, error) {
	dir, err := os.MkdirTemp("/run", "config-")
	if err != nil {
		return nil, err
	}
	files := map[string]string{}
	variables := map[string]string{
		"PROGRAMS": n.bin, "CONFIG": dir, "KUBECONFIG": n.AdminKubeconfig(),
		"NAME": h.name(), "ADDRESS": h.address(), "SUBNET": h.subnet(),
	}
	entries, err := config.ReadDir("config")
	for _, entry := range entries {
		content, readErr := config.ReadFile("config/" + entry.Name())
		files[entry.Name()] = filepath.Join(dir, entry.Name())
		text := os.Expand(string(content), func(name string) string { return variables[name] })
		err = errors.Join(err, readErr, os.WriteFile(files[entry.Name()], []byte(text), 0o600))
	}
	return files, err
}

// run starts a program that runs for as long as the node does.
func (n *Node) run(h host, name string, args ...string) error {
	path, err := programs.Path(name)
	if err != nil {
		return err
	}
	log, err := os.OpenFile(n.log(h, name), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	cmd := h.command(context.Background(), path, args...)
	cmd.Stdout, cmd.Stderr = log, log
	_, err = process.Start(cmd)
	return errors.Join(err, log.Close())
}

// RunBeside starts a program on the first node, with the access of an administrator. It runs for as long as the node does.
func RunBeside(logs, name string) error { return (&Node{Logs: logs}).run(first, name) }

// log returns the path of a program's log.
func (n *Node) log(h host, program string) string {
	if h != first {
		program = h.name() + "-" + program
	}
	return filepath.Join(n.Logs, program+".log")
}

// KillContainer ends a container of a pod by SIGKILL, on whichever node it runs. The ID is that of the pod's status.
func KillContainer(ctx context.Context, id string) error {
	var failures error
	for _, h := range hosts() {
		_, err := h.ctr(ctx, "tasks", "kill", "--signal=SIGKILL", strings.TrimPrefix(id, "containerd://"))
		if err == nil {
			return nil
		}
		failures = errors.Join(failures, err)
	}
	return failures
}

// Restart kills a program that only the first node runs, such as kube-apiserver, and starts it again with the same arguments.
func (n *Node) Restart(ctx context.Context, name string) error {
	pid, err := exec.CommandContext(ctx, "pgrep", "-x", name[:min(len(name), 15)]).Output() // as long as the kernel's names
	if err != nil {
		return fmt.Errorf("find %s: %w", name, err)
	}
	proc := "/proc/" + strings.TrimSpace(string(pid))
	words, err := os.ReadFile(proc + "/cmdline")
	if err != nil {
		return err
	}
	if err = exec.CommandContext(ctx, "kill", "-KILL", strings.TrimSpace(string(pid))).Run(); err != nil {
		return err
	}
	// A killed process holds its ports until it has ended.
	err = wait.PollUntilContextTimeout(ctx, 20*time.Millisecond, time.Minute, true, func(context.Context) (bool, error) {
		_, statErr := os.Stat(proc)
		return errors.Is(statErr, os.ErrNotExist), nil
	})
	if err != nil {
		return fmt.Errorf("wait for %s to end: %w", name, err)
	}
	return n.run(first, name, strings.Split(strings.TrimSuffix(string(words), "\x00"), "\x00")[1:]...)
}

// runKubelet starts the kubelet, without in-place resizing if its version can turn that off. Pods have no cgroups of their
// own here, and 1.34 panics when it tries to resize such a pod.
func (n *Node) runKubelet(ctx context.Context, h host, configFile string) error {
	kubelet, err := programs.Path("kubelet")
	if err != nil {
		return err
	}
	help, err := exec.CommandContext(ctx, kubelet, "--help").Output()
	if err != nil {
		return fmt.Errorf("list the kubelet's feature gates: %w", err)
	}
	args := []string{
		"--config=" + configFile, "--kubeconfig=" + n.AdminKubeconfig(), "--hostname-override=" + h.name(), "--node-ip=" + h.address(),
	}
	if strings.Contains(string(help), "InPlacePodVerticalScaling=true|false") {
		args = append(args, "--feature-gates=InPlacePodVerticalScaling=false")
	}
	return n.run(h, "kubelet", args...)
}
