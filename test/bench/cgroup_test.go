//go:build bench

package bench

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// memoryLimit runs programs with the memory limit and the GOMEMLIMIT that the chart gives the operator's container.
type memoryLimit struct {
	// cgroup is the directory of the cgroup that enforces the limit. It is empty if the test may not create one.
	cgroup string
}

// containerMemory is the chart's memory limit in MiB.
const containerMemory = 256

// newMemoryLimit creates a cgroup that is removed when the test ends. That needs root. Without it, the limit is not
// enforced, and the test relies on its memory budgets. CI sets REQUIRE_PROGRAMS, which makes the test fail instead.
func newMemoryLimit(t *testing.T) *memoryLimit {
	root, limit, swap, noSwap := "/sys/fs/cgroup", "memory.max", "memory.swap.max", 0
	if _, err := os.Stat(filepath.Join(root, "cgroup.controllers")); err != nil {
		// In cgroup v1, the second limit applies to the sum of memory and swap.
		root, limit, swap, noSwap = "/sys/fs/cgroup/memory", "memory.limit_in_bytes", "memory.memsw.limit_in_bytes", containerMemory<<20
	}
	cgroup, err := os.MkdirTemp(root, "terdut-bench-")
	if err == nil {
		t.Cleanup(func() {
			if removeErr := os.Remove(cgroup); removeErr != nil {
				t.Error(removeErr)
			}
		})
		err = setControl(cgroup, limit, containerMemory<<20)
	}
	if err == nil {
		// The file does not exist if the kernel does not account for swap.
		if swapErr := setControl(cgroup, swap, noSwap); !errors.Is(swapErr, os.ErrNotExist) {
			err = swapErr
		}
	}
	switch {
	case err == nil:
		return &memoryLimit{cgroup: cgroup}
	case os.Getenv("REQUIRE_PROGRAMS") != "":
		t.Fatalf("create a cgroup with a memory limit: %v", err)
	}
	t.Logf("the memory limit is not enforced: %v", err)
	return &memoryLimit{}
}

func setControl(cgroup, name string, value int) error {
	file, err := os.OpenFile(filepath.Join(cgroup, name), os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	_, err = fmt.Fprint(file, value)
	return errors.Join(err, file.Close())
}

// command returns a command that runs within the limit. If l is nil, the command has no limit.
func (l *memoryLimit) command(path string, args ...string) *exec.Cmd {
	cmd := exec.Command(path, args...)
	if l == nil {
		return cmd
	}
	if l.cgroup != "" {
		// The shell joins the cgroup before the program starts, so that all of the program's memory counts.
		const enter = `echo $$ >"$0/cgroup.procs" && exec "$@"`
		cmd = exec.Command("sh", append([]string{"-c", enter, l.cgroup, path}, args...)...)
	}
	cmd.Env = append(os.Environ(), fmt.Sprintf("GOMEMLIMIT=%dMiB", containerMemory))
	return cmd
}
