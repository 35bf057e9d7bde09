package proctree

import (
	"errors"
	"io"
	"os/exec"
	"sync"
	"syscall"
	"unsafe"

	"golang.org/x/sys/windows"
)

// Tree is a running command with its descendants. Its methods do nothing once it has ended.
type Tree struct {
	shell *exec.Cmd

	mu  sync.Mutex
	job windows.Handle // its processes are killed when it is closed; 0 from then on
}

// Start runs a command of cmd.exe, with more environment variables. output receives its standard output and error.
func Start(command string, env []string, output io.Writer) (*Tree, error) {
	job, err := windows.CreateJobObject(nil, nil)
	if err != nil {
		return nil, err
	}
	t := &Tree{shell: exec.Command("cmd.exe"), job: job}
	t.shell.SysProcAttr = &syscall.SysProcAttr{CmdLine: `cmd.exe /D /S /C "` + command + `"`, CreationFlags: windows.CREATE_NEW_PROCESS_GROUP}
	connect(t.shell, env, output)
	if err := t.shell.Start(); err != nil {
		return nil, errors.Join(err, windows.CloseHandle(job))
	}
	if err := t.confine(); err != nil {
		err = errors.Join(err, t.shell.Process.Kill())
		t.Wait()
		return nil, err
	}
	return t, nil
}

// confine puts the shell into the job.
func (t *Tree) confine() error {
	var limits windows.JOBOBJECT_EXTENDED_LIMIT_INFORMATION
	limits.BasicLimitInformation.LimitFlags = windows.JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE
	_, err := windows.SetInformationJobObject(t.job, windows.JobObjectExtendedLimitInformation, uintptr(unsafe.Pointer(&limits)), uint32(unsafe.Sizeof(limits)))
	if err != nil {
		return err
	}
	shell, err := windows.OpenProcess(windows.PROCESS_SET_QUOTA|windows.PROCESS_TERMINATE, false, uint32(t.shell.Process.Pid))
	if err != nil {
		return err
	}
	return errors.Join(windows.AssignProcessToJobObject(t.job, shell), windows.CloseHandle(shell))
}

// Kill ends all processes at once.
func (t *Tree) Kill() {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.job != 0 {
		_ = windows.CloseHandle(t.job) // the handle is valid
		t.job = 0
	}
}

// Terminate sends Ctrl-Break. Without a console that is not possible, and the tree is killed.
func (t *Tree) Terminate() {
	t.mu.Lock()
	sent := t.job != 0 && windows.GenerateConsoleCtrlEvent(windows.CTRL_BREAK_EVENT, uint32(t.shell.Process.Pid)) == nil
	t.mu.Unlock()
	if !sent {
		t.Kill()
	}
}

// Pause does nothing, because Windows has no documented way to freeze a job.
func (t *Tree) Pause(bool) {}

// Wait waits until the tree has ended, and returns the command's exit code.
func (t *Tree) Wait() int {
	_ = t.shell.Wait() // the exit code says all
	t.Kill()
	return t.shell.ProcessState.ExitCode()
}

// NotRunnable reports whether an exit code says that the shell could not start a program.
func NotRunnable(code int) bool { return code == 9009 }

// Tie does nothing on Windows, where a process outlives this one unless it is a Tree.
func Tie(int) (untie func(), err error) { return func() {}, nil }
