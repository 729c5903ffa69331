// Package process starts programs that end with the test process at the latest.
package process

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"syscall"
	"time"
)

// Process is a started program.
type Process struct {
	pid  int
	done chan struct{}
	code int // valid when done is closed
}

// Start starts a command in a process group of its own, so that Ctrl-C at a terminal reaches the test process only. The
// caller must not call the methods of cmd.
func Start(cmd *exec.Cmd) (*Process, error) {
	p := &Process{done: make(chan struct{})}
	attach(cmd)
	started := make(chan error)
	go func() {
		// The kernel ends the program with the thread that started it, which therefore must stay.
		runtime.LockOSThread()
		defer runtime.UnlockOSThread()
		err := cmd.Start()
		if err == nil {
			p.pid = cmd.Process.Pid
		}
		started <- err
		if err == nil {
			p.code = exitCode(cmd.Wait())
			close(p.done)
		}
	}()
	if err := <-started; err != nil {
		return nil, fmt.Errorf("start %s: %w", cmd.Path, err)
	}
	return p, nil
}

// exitCode returns 128 plus the signal for a program that was killed, as a shell does.
func exitCode(err error) int {
	exit := &exec.ExitError{}
	if !errors.As(err, &exit) {
		return 0
	}
	if status, ok := exit.Sys().(syscall.WaitStatus); ok && status.Signaled() {
		return 128 + int(status.Signal())
	}
	return exit.ExitCode()
}

// PID returns the process ID, which is also that of the process group.
func (p *Process) PID() int { return p.pid }

// Done returns a channel that is closed when the program has ended.
func (p *Process) Done() <-chan struct{} { return p.done }

// ExitCode waits for the end of the program.
func (p *Process) ExitCode() int {
	<-p.done
	return p.code
}

// Stop sends SIGTERM to the process group, and SIGKILL after the grace period. It returns when the program has ended.
func (p *Process) Stop(grace time.Duration) {
	select {
	case <-p.done:
		return
	default:
	}
	_ = syscall.Kill(-p.pid, syscall.SIGTERM) // an error means that it has ended
	select {
	case <-p.done:
	case <-time.After(grace):
	}
	_ = syscall.Kill(-p.pid, syscall.SIGKILL) // its children, too
	<-p.done
}

// LastLine returns the last line of a log, which usually has the reason when a program does not start.
func LastLine(log string) string {
	content, err := os.ReadFile(log)
	if err != nil {
		return err.Error()
	}
	lines := strings.Split(strings.TrimSpace(string(content)), "\n")
	return lines[len(lines)-1]
}
