//go:build unix

package session

import (
	"os/exec"
	"syscall"
)

// ownProcessGroup makes a command's cancellation reach the processes that it starts, such as the JVM of a script. The
// returned function kills those that are left, so that they cannot connect to the cluster of a later run.
func ownProcessGroup(child *exec.Cmd) (kill func()) {
	child.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	child.Cancel = func() error { return syscall.Kill(-child.Process.Pid, syscall.SIGTERM) }
	return func() {
		if child.Process != nil {
			_ = syscall.Kill(-child.Process.Pid, syscall.SIGKILL) // it fails if none is left
		}
	}
}
