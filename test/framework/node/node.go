// Package node runs a complete Kubernetes cluster on the local machine for end-to-end tests, without Docker. The
// cluster consists of a control plane, containerd, the kubelet, kube-proxy and CoreDNS. It runs real pods, routes
// Services, resolves DNS names and provisions volumes.
//
// Start reading at [Start], which starts the first node. [Node.Add] adds more nodes, and [LoadImage] builds container
// images from local files.
//
// The test binary must run inside the Linux namespaces that enter.sh creates, which isolate the cluster's network and
// mounts from the rest of the machine. From there, the test can reach pods and Services directly, and pods can reach
// the test at [Address]. All of the cluster's processes terminate when the test process exits.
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

// Address is the IP address of the first node.
const Address = "192.0.2.1"

// apiPort is the port of the API server. The tests use the conventional port, because the network policies of a sandbox
// namespace allow database pods to reach the API server on that port.
const apiPort = "6443"

// Kubeconfig is the path of a kubeconfig file with cluster administrator permissions.
const Kubeconfig = "/run/kubeconfig"

// config contains the configuration files and manifests of the node's components. They contain variables, such as
// paths, that configure expands.
//
//go:embed config
var config embed.FS

// Node is a running test cluster: its first node together with the control plane.
type Node struct {
	*controlplane.ControlPlane
	// Logs is the directory that contains the logs of all cluster components.
	Logs string

	bin string
}

// Start starts the control plane and the first node, and waits until CoreDNS is running. The caller does not need to
// stop the node, because it terminates with the test process.
func Start(ctx context.Context, logs string) (*Node, error) {
	if _, err := net.InterfaceByName("node0"); err != nil {
		return nil, errors.New("start node: run this test with go test -exec $PWD/test/framework/node/enter.sh")
	}
	certificate, key, err := WriteCertificate("front-proxy")
	if err != nil {
		return nil, err
	}
	flags := map[string]string{
		// Reach kubelets by IP address, because node names do not resolve in DNS.
		"kubelet-preferred-address-types": "InternalIP",
		// The remaining flags enable aggregated APIs, such as the one that metrics-server provides.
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
		image := Image{
			Name:       "node.local/" + name + ":1",
			Files:      map[string]string{"/" + name: filepath.Join(n.bin, name)},
			Entrypoint: []string{"/" + name},
		}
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

// startContainerd writes the configuration files of a node and starts its containerd. It returns a map from the name of
// each configuration file to its path.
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

// configure expands the variables in the embedded configuration files for one node, and writes the results to a new
// directory. It returns a map from the name of each file to its path.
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

// run starts a program in the background on a host. The program keeps running until the test process exits.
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

// RunOnFirstNode starts a program as a background process on the first node, outside of any pod. The program has cluster
// administrator permissions, and keeps running as long as the node does.
func RunOnFirstNode(logs, name string) error { return (&Node{Logs: logs}).run(first, name) }

// log returns the path of the log file of a program on a host.
func (n *Node) log(h host, program string) string {
	if h != first {
		program = h.name() + "-" + program
	}
	return filepath.Join(n.Logs, program+".log")
}

// KillContainer sends SIGKILL to a container, on whichever node it runs. The id parameter is the container ID from the
// pod's status.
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

// Restart kills a cluster component and starts it again with the same arguments. The component must run only on the
// first node, as kube-apiserver does.
func (n *Node) Restart(ctx context.Context, name string) error {
	// The kernel truncates process names to 15 characters.
	pid, err := exec.CommandContext(ctx, "pgrep", "-x", name[:min(len(name), 15)]).Output()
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
	// Wait until the killed process has exited, because its ports remain in use until then.
	err = wait.PollUntilContextTimeout(ctx, 20*time.Millisecond, time.Minute, true, func(context.Context) (bool, error) {
		_, statErr := os.Stat(proc)
		return errors.Is(statErr, os.ErrNotExist), nil
	})
	if err != nil {
		return fmt.Errorf("wait for %s to end: %w", name, err)
	}
	return n.run(first, name, strings.Split(strings.TrimSuffix(string(words), "\x00"), "\x00")[1:]...)
}

// runKubelet starts the kubelet on a host. It disables in-place pod resizing if the kubelet version still has a feature
// gate for it. Pods in this cluster do not have their own cgroups, and kubelet 1.34 panics when it tries to resize a
// pod without one.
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
