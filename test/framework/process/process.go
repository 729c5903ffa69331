// Package process starts and stops the external programs that tests need. On Linux, the kernel kills these programs
// when the test process exits, so that they never outlive it.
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

// Process is a handle for a program that [Start] has started.
type Process struct {
	pid  int
	done chan struct{}
	// code is the exit code. It is valid only after the done channel has been closed.
	code int
}

// Start starts a command in its own process group, so that Ctrl-C in a terminal interrupts only the test process.
// Afterwards, the caller must use the returned Process instead of calling methods of cmd.
func Start(cmd *exec.Cmd) (*Process, error) {
	p := &Process{done: make(chan struct{})}
	attach(cmd)
	started := make(chan error)
	go func() {
		// Linux kills the child when the OS thread that started it exits. Lock this goroutine to its thread, so that
		// the thread stays alive until the child has exited.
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

// exitCode converts the result of exec.Cmd.Wait to an exit code. If the program was killed by a signal, it returns 128
// plus the signal number, as a shell does.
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

// PID returns the process ID, which is also the ID of the process group.
func (p *Process) PID() int { return p.pid }

// Done returns a channel that is closed when the program has exited.
func (p *Process) Done() <-chan struct{} { return p.done }

// ExitCode waits until the program exits, and returns its exit code.
func (p *Process) ExitCode() int {
	<-p.done
	return p.code
}

// Stop sends SIGTERM to the process group, followed by SIGKILL once the program has exited or the grace period has
// passed. It returns when the program has exited.
func (p *Process) Stop(grace time.Duration) {
	select {
	case <-p.done:
		return
	default:
	}
	// An error means that the process group has already exited.
	_ = syscall.Kill(-p.pid, syscall.SIGTERM)
	select {
	case <-p.done: // exited within the grace period
	case <-time.After(grace):
	}
	// Send SIGKILL even if the program has exited, to terminate any remaining child processes.
	_ = syscall.Kill(-p.pid, syscall.SIGKILL)
	<-p.done
}

// LastLine returns the last line of a log file. If a program fails to start, that line usually contains the reason.
func LastLine(log string) string {
	content, err := os.ReadFile(log)
	if err != nil {
		return err.Error()
	}
	lines := strings.Split(strings.TrimSpace(string(content)), "\n")
	return lines[len(lines)-1]
}
