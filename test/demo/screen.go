package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

const (
	indent = "     "
	width  = 88
	// patience is the timeout for the demo's waits. Most of them take about a second on an idle machine.
	patience = 2 * time.Minute
)

// say prints indented lines below the title of the current step.
func say(format string, args ...any) {
	for line := range strings.SplitSeq(strings.TrimSpace(fmt.Sprintf(format, args...)), "\n") {
		fmt.Println(strings.TrimRight(indent+line, " "))
	}
}

// during prints a description, calls the do function, and then prints how long the call took. A description that
// exceeds the width must be a command with a flag. It is split before a flag with a backslash, so that it can still be
// pasted into a shell.
func during(what string, do func() error) error {
	if len(what) > width {
		at := strings.LastIndex(what[:width-1], " -")
		say("%s", what[:at]+` \`)
		what = "    " + what[at+1:]
	}
	fmt.Printf("%s%-*s", indent, width, what)
	begin := time.Now()
	err := do()
	mark := ""
	if err != nil {
		mark = "  failed"
	}
	fmt.Printf("%5.1f s%s\n", time.Since(begin).Seconds(), mark)
	return err
}

// run runs kubectl commands with the administrator's kubeconfig. For a get command, it prints only the output. For any
// other command, it prints only the command line.
func (d *demo) run(ctx context.Context, commands ...string) error {
	for _, command := range commands {
		if !strings.HasPrefix(command, "get ") {
			if err := d.play(ctx, "$ kubectl "+command, command); err != nil {
				return err
			}
			continue
		}
		answer, err := d.kubectl(ctx, command)
		if err != nil {
			return err
		}
		say("%s", answer)
	}
	return nil
}

// play runs kubectl commands, and prints the given description instead of the commands and their output.
func (d *demo) play(ctx context.Context, what string, commands ...string) error {
	return during(what, func() error {
		for _, command := range commands {
			if _, err := d.kubectl(ctx, command); err != nil {
				return err
			}
		}
		return nil
	})
}

// kubectl runs a kubectl command and returns its combined standard output and standard error.
func (d *demo) kubectl(ctx context.Context, command string) (string, error) {
	return output(d.command(ctx, command))
}

// command converts a command line without the leading "kubectl" into a command that runs kubectl or the terdut plugin.
// It splits the line at spaces, so arguments must not contain any. It removes single quotes, which are there only so
// that the printed line works in a shell. It adds a timeout to commands that wait.
func (d *demo) command(ctx context.Context, command string) *exec.Cmd {
	words := strings.Fields(strings.ReplaceAll(command, "'", ""))
	if words[0] == "wait" || words[0] == "delete" || slices.Contains(words, "--wait") {
		words = append(words, "--timeout="+patience.String())
	}
	if words[0] == "terdut" {
		plugin := exec.CommandContext(ctx, filepath.Join(logs, "kubectl-terdut"), words[1:]...)
		// Pass the kubeconfig in the environment, because the plugin would repeat a --kubeconfig flag in the commands
		// that it suggests.
		plugin.Env = append(os.Environ(), "KUBECONFIG="+d.plane.AdminKubeconfig())
		return plugin
	}
	return d.plane.Kubectl(ctx, words...)
}

// output runs a command and returns its combined standard output and standard error. If the command fails, the error
// contains that output.
func output(command *exec.Cmd) (string, error) {
	text, err := command.CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("%s: %w", strings.TrimSpace(string(text)), err)
	}
	return string(text), nil
}
