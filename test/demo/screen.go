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
	// patience is how long something may take that needs a second on an idle machine.
	patience = 2 * time.Minute
)

// say prints lines below the title of the step.
func say(format string, args ...any) {
	for line := range strings.SplitSeq(strings.TrimSpace(fmt.Sprintf(format, args...)), "\n") {
		fmt.Println(strings.TrimRight(indent+line, " "))
	}
}

// during prints what is being done, and then how long it took. A long command gets a second line, as a shell accepts it.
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

// run runs kubectl commands as an administrator, and prints them. Of those that get something, it prints the answer.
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

// play runs kubectl commands, and prints what they are for.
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

// kubectl runs a command and returns what it prints.
func (d *demo) kubectl(ctx context.Context, command string) (string, error) {
	return output(d.command(ctx, command))
}

// command returns a command of kubectl or of the plugin. Its words have no spaces. Single quotes, with which a shell needs it,
// are removed.
func (d *demo) command(ctx context.Context, command string) *exec.Cmd {
	words := strings.Fields(strings.ReplaceAll(command, "'", ""))
	if words[0] == "wait" || words[0] == "delete" || slices.Contains(words, "--wait") {
		words = append(words, "--timeout="+patience.String())
	}
	if words[0] == "terdut" {
		plugin := exec.CommandContext(ctx, filepath.Join(logs, "kubectl-terdut"), words[1:]...)
		plugin.Env = append(os.Environ(), "KUBECONFIG="+d.plane.AdminKubeconfig()) // it would repeat a flag in its suggestions
		return plugin
	}
	return d.plane.Kubectl(ctx, words...)
}

// output runs a command and returns what it prints; on failure, the error contains it.
func output(command *exec.Cmd) (string, error) {
	text, err := command.CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("%s: %w", strings.TrimSpace(string(text)), err)
	}
	return string(text), nil
}
