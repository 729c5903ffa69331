package node

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"strconv"
	"strings"

	"git.ryuvia.com/niklas/terdut-operator/test/programs"
)

// First is the name of the first node, on which the control plane and the test process run. Additional nodes are named
// node2, node3 and so on.
const First = "node"

// host identifies the simulated machine of a node, which is a set of Linux namespaces. Hosts are numbered from 1.
type host int

const first host = 1

// hosts returns the hosts of all nodes. It discovers them from their PID files, so that it also works in a test process
// that has joined an already running cluster.
func hosts() []host {
	all := []host{first}
	for h := first + 1; h.pid() != ""; h++ {
		all = append(all, h)
	}
	return all
}

// Names returns the names of all nodes.
func Names() []string {
	var names []string
	for _, h := range hosts() {
		names = append(names, h.name())
	}
	return names
}

// PodLogs returns the directory that contains the logs of a node's pods. The directory remains readable while [Disconnect] has
// disconnected the node.
func PodLogs(name string) string { return root(name) + "/var/log/pods" }

// root returns the path prefix through which the test process accesses the file system of a node.
func root(name string) string {
	if name == First {
		return ""
	}
	return "/run/" + name + ".root"
}

func (h host) name() string {
	if h == first {
		return First
	}
	return First + strconv.Itoa(int(h))
}

func (h host) zone() string { return fmt.Sprintf("zone%d", h) }

func (h host) address() string { return fmt.Sprintf("192.0.2.%d", h) }

// subnet returns the CIDR from which the host's pods receive their IP addresses.
func (h host) subnet() string { return fmt.Sprintf("10.244.%d.0/24", h-first) }

func (h host) pidFile() string { return "/run/" + h.name() + ".pid" }

// pid returns the ID of the process that keeps the Linux namespaces of an additional node alive. It returns an empty
// string if the node does not exist.
func (h host) pid() string {
	// A missing file results in an empty string.
	content, _ := os.ReadFile(h.pidFile())
	return strings.TrimSpace(string(content))
}

// command returns a command that runs in the host's Linux namespaces. All paths in the command must be absolute.
func (h host) command(ctx context.Context, program string, args ...string) *exec.Cmd {
	if h == first {
		return exec.CommandContext(ctx, program, args...)
	}
	enter := []string{"--target=" + h.pid(), "--mount", "--net", "--uts", "--ipc", program}
	return exec.CommandContext(ctx, "nsenter", append(enter, args...)...)
}

// ctr runs containerd's ctr command on the host and returns its standard output.
func (h host) ctr(ctx context.Context, args ...string) (string, error) {
	path, err := programs.Path("ctr")
	if err != nil {
		return "", err
	}
	// Capture stderr separately, because ctr also prints warnings there.
	var stderr strings.Builder
	cmd := h.command(ctx, path, append([]string{"--namespace=k8s.io"}, args...)...)
	cmd.Stderr = &stderr
	output, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("ctr %v on %s: %w: %s", args, h.name(), err, stderr.String())
	}
	return string(output), nil
}

// ip configures the host's network. Each argument is one ip(8) command without the leading "ip".
func (h host) ip(ctx context.Context, lines ...string) error {
	cmd := h.command(ctx, "ip", "-batch", "-")
	cmd.Stdin = strings.NewReader(strings.Join(lines, "\n") + "\n")
	if output, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("ip %q on %s: %w: %s", lines, h.name(), err, output)
	}
	return nil
}
