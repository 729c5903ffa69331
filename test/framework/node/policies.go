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

// EnforcePolicies starts kube-router on all nodes, unless it runs, and returns when its rules are in place. From then on,
// a connection that NetworkPolicies forbid is refused at once. Those from a node to its own pods, as the test's, never are.
func EnforcePolicies(ctx context.Context, logs string) error {
	// It changes the packet filter of its network namespace, which must not be that of the machine.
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
		err := n.run(h, "kube-router", "--kubeconfig="+Kubeconfig, "--hostname-override="+h.name(), "--service-cluster-ip-range=10.96.0.0/16")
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
