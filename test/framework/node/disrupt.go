package node

import (
	"context"
	"fmt"
	"strings"
	"time"
)

// notInfrastructure selects all pods but those of CoreDNS and of CloudNativePG's operator. These have one replica here, and a
// drain that moved them would test them, not the operator.
const notInfrastructure = "k8s-app!=kube-dns,app.kubernetes.io/name!=cloudnative-pg"

// Cordon keeps new pods away from nodes.
func (n *Node) Cordon(ctx context.Context, names ...string) error {
	return n.kubectl(ctx, append([]string{"cordon"}, names...)...)
}

// Uncordon lets nodes take new pods.
func (n *Node) Uncordon(ctx context.Context, names ...string) error {
	return n.kubectl(ctx, append([]string{"uncordon"}, names...)...)
}

// Drain cordons a node, evicts its pods as their disruption budgets permit, and waits until they are gone. Label selectors
// limit it to some pods. The node stays cordoned, after an error too.
func (n *Node) Drain(ctx context.Context, name string, timeout time.Duration, selectors ...string) error {
	selector := strings.Join(append([]string{notInfrastructure}, selectors...), ",")
	return n.kubectl(ctx, "drain", name, "--delete-emptydir-data", "--pod-selector="+selector, "--timeout="+timeout.String())
}

// Cut takes an added node off the network. Its programs and pods go on running, and reach each other.
func Cut(ctx context.Context, name string) error { return setLink(ctx, name, "down") }

// Reconnect ends a [Cut].
func Reconnect(ctx context.Context, name string) error { return setLink(ctx, name, "up") }

func setLink(ctx context.Context, name, state string) error {
	for _, h := range hosts()[1:] {
		if h.name() == name {
			return first.ip(ctx, "link set "+name+" "+state)
		}
	}
	return fmt.Errorf("set the link of %s %s: only an added node has one", name, state)
}

// kubectl runs a command. An error has the end of its output, since a drain repeats each refusal every five seconds.
func (n *Node) kubectl(ctx context.Context, args ...string) error {
	output, err := n.Kubectl(ctx, args...).CombinedOutput()
	if err != nil {
		lines := strings.Split(strings.TrimSpace(string(output)), "\n")
		return fmt.Errorf("kubectl %s: %w: %s", strings.Join(args, " "), err, strings.Join(lines[max(0, len(lines)-6):], "\n"))
	}
	return nil
}
