package process

import (
	"os/exec"
	"syscall"
)

// attach configures a command to run in its own process group, and to be killed when its parent exits. It preserves
// other attributes that the caller has set, such as the user to run as.
func attach(cmd *exec.Cmd) {
	if cmd.SysProcAttr == nil {
		cmd.SysProcAttr = &syscall.SysProcAttr{}
	}
	cmd.SysProcAttr.Setpgid, cmd.SysProcAttr.Pdeathsig = true, syscall.SIGKILL
}
