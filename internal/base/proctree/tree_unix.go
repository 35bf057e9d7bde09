//go:build unix

package proctree

import (
	"io"
	"os/exec"
	"strconv"
	"syscall"
)

// Tree is a running command with its descendants. Its methods do nothing once it has ended.
type Tree struct {
	guard  *exec.Cmd
	orders io.Writer // each byte is a signal
}

// Start runs a command of /bin/sh, with more environment variables. output receives its standard output and error.
func Start(command string, env []string, output io.Writer) (*Tree, error) {
	return startGuard(guardName, command, env, output)
}

// Tie makes a running process and its descendants end if this process dies before it has called untie. Unlike a tree, that
// process keeps its parent, its group and its terminal.
func Tie(pid int) (untie func(), err error) {
	t, err := startGuard(watcherName, strconv.Itoa(pid), nil, nil)
	if err != nil {
		return nil, err
	}
	return func() {
		t.signal(0)
		t.Wait()
	}, nil
}

func startGuard(name, argument string, env []string, output io.Writer) (*Tree, error) {
	self, err := executable()
	if err != nil {
		return nil, err
	}
	// In a group of its own, the guard outlives a signal to this process's group.
	guard := &exec.Cmd{Path: self, Args: []string{name, argument}, SysProcAttr: &syscall.SysProcAttr{Setpgid: true}}
	connect(guard, env, output)
	orders, err := guard.StdinPipe()
	if err != nil {
		return nil, err
	}
	return &Tree{guard, orders}, guard.Start()
}

func (t *Tree) signal(s syscall.Signal) {
	_, _ = t.orders.Write([]byte{byte(s)}) // it fails if the tree has ended
}

// Kill sends SIGKILL.
func (t *Tree) Kill() { t.signal(syscall.SIGKILL) }

// Terminate sends SIGTERM, and resumes a tree that is paused. From then on the tree lasts until its last process has ended.
func (t *Tree) Terminate() {
	t.signal(syscall.SIGTERM)
	t.signal(syscall.SIGCONT)
}

// Pause sends SIGSTOP or SIGCONT.
func (t *Tree) Pause(frozen bool) {
	if frozen {
		t.signal(syscall.SIGSTOP)
	} else {
		t.signal(syscall.SIGCONT)
	}
}

// Wait waits until the tree has ended, and returns the command's exit code as a shell reports it.
func (t *Tree) Wait() int {
	_ = t.guard.Wait() // the exit code says all
	return t.guard.ProcessState.ExitCode()
}

// The exit codes of a shell that cannot execute or find a program.
const (
	notExecutable = 126
	notFound      = 127
)

// NotRunnable reports whether an exit code says that the shell could not start a program.
func NotRunnable(code int) bool { return code == notExecutable || code == notFound }
