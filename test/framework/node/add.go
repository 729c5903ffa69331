package node

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/wait"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/process"
)

//go:embed add.sh
var addScript string

// Add adds a node to the cluster, waits until it is ready, and returns its name. The new node receives all images that
// have been loaded so far. It starts out cordoned, so that no pod is scheduled on it until the test calls
// [Node.Uncordon]. Add also labels every node with a separate topology zone.
//
// Every node can mount every volume of the default StorageClass, and nothing prevents two nodes from mounting one
// volume at the same time. Use [ClaimsInUse] to detect that.
func (n *Node) Add(ctx context.Context) (string, error) {
	h := host(len(hosts()) + 1)
	if err := n.add(ctx, h); err != nil {
		return "", fmt.Errorf("add %s (logs are in %s): %w", h.name(), n.Logs, err)
	}
	return h.name(), nil
}

func (n *Node) add(ctx context.Context, h host) error {
	if err := n.createNamespaces(ctx, h); err != nil {
		return err
	}
	if err := h.connect(ctx); err != nil {
		return err
	}
	files, err := n.startContainerd(ctx, h)
	if err != nil {
		return err
	}
	if err = h.copyImages(ctx); err != nil {
		return err
	}
	// Create the Node object in advance, so that it starts out cordoned. The kubelet adds its labels to the existing
	// object.
	if err = n.kubectl(ctx, "create", "--filename="+files["node.yaml"]); err != nil {
		return err
	}
	err = errors.Join(n.runKubelet(ctx, h, files["kubelet.yaml"]), n.run(h, "kube-proxy", "--config="+files["kube-proxy.yaml"]))
	if err != nil {
		return err
	}
	for _, each := range hosts() {
		if err = n.kubectl(ctx, "label", "--overwrite", "node", each.name(), corev1.LabelTopologyZone+"="+each.zone()); err != nil {
			return err
		}
	}
	return n.kubectl(ctx, "wait", "--for=condition=Ready", "--timeout=3m", "node/"+h.name())
}

// createNamespaces creates the Linux namespaces of a host, by starting a process that keeps them alive.
func (n *Node) createNamespaces(ctx context.Context, h host) error {
	log, err := os.Create(n.log(h, "namespaces"))
	if err != nil {
		return err
	}
	cmd := exec.Command("unshare", "--mount", "--net", "--uts", "--ipc", "sh", "-c", addScript, h.name(), h.pidFile())
	cmd.Stderr = log
	_, err = process.Start(cmd)
	if err = errors.Join(err, log.Close()); err != nil {
		return err
	}
	err = wait.PollUntilContextTimeout(ctx, 50*time.Millisecond, time.Minute, true, func(context.Context) (bool, error) {
		return h.pid() != "", nil
	})
	if err != nil {
		return fmt.Errorf("create namespaces: %s", process.LastLine(log.Name()))
	}
	return os.Symlink("/proc/"+h.pid()+"/root", root(h.name()))
}

// connect attaches a host to the network bridge of the first host. It also adds routes between the host's pod subnet
// and the pod subnets of all other hosts.
func (h host) connect(ctx context.Context) error {
	err := first.ip(ctx,
		// Pin the bridge's MAC address, which would otherwise change when ports are added.
		"link set node0 address 02:00:00:00:00:01",
		fmt.Sprintf("link add %s type veth peer name eth0 netns %s", h.name(), h.pid()),
		fmt.Sprintf("link set %s master node0 up", h.name()))
	if err != nil {
		return err
	}
	err = h.ip(ctx, "link set lo up", "address add "+h.address()+"/24 dev eth0", "link set eth0 up", "route add 10.96.0.0/16 dev eth0")
	for other := first; other < h; other++ {
		err = errors.Join(err,
			h.ip(ctx, "route add "+other.subnet()+" via "+other.address()),
			other.ip(ctx, "route add "+h.subnet()+" via "+h.address()))
	}
	return err
}
