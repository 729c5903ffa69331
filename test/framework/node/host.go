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

// First is the name of the node that has the control plane and the test. The others are node2, node3 and so on.
const First = "node"

// host is the machine of a node: a set of Linux namespaces. Hosts are numbered from 1.
type host int

const first host = 1

// hosts returns the hosts of all nodes. It reads files, so that a process that has joined the cluster finds them too.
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

// PodLogs returns the directory in which a node has the logs of its pods. It can be read while the node is cut off.
func PodLogs(name string) string { return root(name) + "/var/log/pods" }

// root returns the prefix under which the test sees the files of a node.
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

// subnet returns the addresses of the pods.
func (h host) subnet() string { return fmt.Sprintf("10.244.%d.0/24", h-first) }

func (h host) pidFile() string { return "/run/" + h.name() + ".pid" }

// pid returns the ID of the process that holds the namespaces of an added node, or "" if there is no such node.
func (h host) pid() string {
	content, _ := os.ReadFile(h.pidFile()) // empty without the file
	return strings.TrimSpace(string(content))
}

// command returns a command that runs on the host. Paths must be absolute.
func (h host) command(ctx context.Context, program string, args ...string) *exec.Cmd {
	if h == first {
		return exec.CommandContext(ctx, program, args...)
	}
	enter := []string{"--target=" + h.pid(), "--mount", "--net", "--uts", "--ipc", program}
	return exec.CommandContext(ctx, "nsenter", append(enter, args...)...)
}

// ctr runs the client of the host's containerd, and returns what it prints.
func (h host) ctr(ctx context.Context, args ...string) (string, error) {
	path, err := programs.Path("ctr")
	if err != nil {
		return "", err
	}
	var stderr strings.Builder // it has warnings too
	cmd := h.command(ctx, path, append([]string{"--namespace=k8s.io"}, args...)...)
	cmd.Stderr = &stderr
	output, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("ctr %v on %s: %w: %s", args, h.name(), err, stderr.String())
	}
	return string(output), nil
}

// ip changes the host's network. Each line is a command of ip(8).
func (h host) ip(ctx context.Context, lines ...string) error {
	cmd := h.command(ctx, "ip", "-batch", "-")
	cmd.Stdin = strings.NewReader(strings.Join(lines, "\n") + "\n")
	if output, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("ip %q on %s: %w: %s", lines, h.name(), err, output)
	}
	return nil
}
