// Package proctree runs a shell command together with the processes that it starts. They are killed, terminated and
// paused as one, and they end when the command does. They also end with this process, even if that is killed.
//
//	tree_unix.go     a tree is run by a guard, a second process of this executable
//	guard_unix.go    the guard
//	table_*.go       how the guard finds its descendants
//	tree_windows.go  a tree is a job object
package proctree

import (
	"io"
	"os"
	"os/exec"
	"time"
)

// connect gives a command its environment and its output.
func connect(cmd *exec.Cmd, env []string, output io.Writer) {
	cmd.Env, cmd.Stdout, cmd.Stderr = append(os.Environ(), env...), output, output
	cmd.WaitDelay = time.Second // a process that has escaped may hold the output open
}
