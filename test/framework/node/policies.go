package node

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os/exec"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/process"
)

// EnforcePolicies starts kube-router on all nodes to enforce NetworkPolicies, and waits until its iptables rules are
// installed. It does nothing if kube-router is already running.
//
// Afterwards, a connection that a NetworkPolicy forbids is rejected immediately. Connections from a node to its own
// pods are always allowed, and that includes connections from the test process to pods on the first node.
func EnforcePolicies(ctx context.Context, logs string) error {
	// kube-router changes the firewall rules of its network namespace. Verify that this is the test's isolated
	// namespace and not the machine's own.
	if _, err := net.InterfaceByName("node0"); err != nil {
		return errors.New("enforce policies: run this test with go test -exec $PWD/test/framework/node/enter.sh")
	}
	for _, tool := range []string{"iptables", "ipset"} {
		if _, err := exec.LookPath(tool); err != nil {
			return fmt.Errorf("enforce policies: run apt-get install iptables ipset first: %w", err)
		}
	}
	if exec.CommandContext(ctx, "pgrep", "-x", "kube-router").Run() == nil {
		return nil
	}
	n := &Node{Logs: logs}
	for _, h := range hosts() {
		err := n.run(h, "kube-router", "--kubeconfig="+Kubeconfig, "--hostname-override="+h.name(),
			"--service-cluster-ip-range=10.96.0.0/16")
		if err != nil {
			return err
		}
		err = wait.PollUntilContextTimeout(ctx, 200*time.Millisecond, time.Minute, true, func(ctx context.Context) (bool, error) {
			return h.command(ctx, "iptables", "--list-rules", "KUBE-ROUTER-FORWARD").Run() == nil, nil
		})
		if err != nil {
			return fmt.Errorf("kube-router has written no rules on %s: %s", h.name(), process.LastLine(n.log(h, "kube-router")))
		}
	}
	return nil
}
