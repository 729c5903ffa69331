package node

import (
	"context"
	"fmt"
	"strings"
	"time"
)

// notInfrastructure is a label selector for all pods except CoreDNS and the CloudNativePG operator. Both have only one
// replica in the test cluster. If a drain evicted them, the test would measure their downtime instead of the behaviour
// of terdut-operator.
const notInfrastructure = "k8s-app!=kube-dns,app.kubernetes.io/name!=cloudnative-pg"

// Cordon marks the named nodes as unschedulable.
func (n *Node) Cordon(ctx context.Context, names ...string) error {
	return n.kubectl(ctx, append([]string{"cordon"}, names...)...)
}

// Uncordon marks the named nodes as schedulable.
func (n *Node) Uncordon(ctx context.Context, names ...string) error {
	return n.kubectl(ctx, append([]string{"uncordon"}, names...)...)
}

// Drain cordons a node, evicts its pods while respecting their PodDisruptionBudgets, and waits until they are gone. The
// optional label selectors restrict which pods are evicted. The node remains cordoned even if Drain returns an error.
func (n *Node) Drain(ctx context.Context, name string, timeout time.Duration, selectors ...string) error {
	selector := strings.Join(append([]string{notInfrastructure}, selectors...), ",")
	return n.kubectl(ctx, "drain", name, "--delete-emptydir-data", "--pod-selector="+selector, "--timeout="+timeout.String())
}

// Disconnect simulates a network partition by disconnecting a node that was created with [Node.Add]. The node's processes and
// pods keep running, and can still reach each other.
func Disconnect(ctx context.Context, name string) error { return setLink(ctx, name, "down") }

// Reconnect restores the network connection of a node that [Disconnect] has disconnected.
func Reconnect(ctx context.Context, name string) error { return setLink(ctx, name, "up") }

func setLink(ctx context.Context, name, state string) error {
	for _, h := range hosts()[1:] {
		if h.name() == name {
			return first.ip(ctx, "link set "+name+" "+state)
		}
	}
	return fmt.Errorf("set the link of %s %s: only an added node has one", name, state)
}

// kubectl runs a kubectl command. If the command fails, the error contains only the last lines of its output, because
// kubectl drain repeats every rejected eviction every five seconds.
func (n *Node) kubectl(ctx context.Context, args ...string) error {
	output, err := n.Kubectl(ctx, args...).CombinedOutput()
	if err != nil {
		lines := strings.Split(strings.TrimSpace(string(output)), "\n")
		return fmt.Errorf("kubectl %s: %w: %s", strings.Join(args, " "), err, strings.Join(lines[max(0, len(lines)-6):], "\n"))
	}
	return nil
}
