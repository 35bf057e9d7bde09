//go:build unix

package proctree

import (
	"fmt"
	"os"
	"os/signal"
	"strconv"
	"syscall"
	"time"
)

// guardName is the first argument of a guard. It is not "mqsim", so that 'killall mqsim' leaves the guards to clean up.
const guardName = "worker-guard"

// watcherName is the same for the guard of a process that it has not started.
const watcherName = "command-guard"

// Any program that imports this package can be a guard, without the cost of initializing the rest.
func init() {
	if len(os.Args) == 2 && os.Args[0] == guardName {
		os.Exit(guard(os.Args[1]))
	}
	if len(os.Args) == 2 && os.Args[0] == watcherName {
		if pid, err := strconv.Atoi(os.Args[1]); err == nil && pid > 1 {
			watch(pid)
		}
		os.Exit(0)
	}
}

// watch kills a process with its descendants, and its group if it leads one, when standard input ends without a byte.
func watch(pid int) {
	if _, err := os.Stdin.Read([]byte{0}); err != nil {
		_ = syscall.Kill(pid, syscall.SIGSTOP) // it may have ended
		signalAll(pid, pid, syscall.SIGKILL)
		_ = syscall.Kill(pid, syscall.SIGKILL)
	}
}

// checkInterval is how often a guard looks for processes that have outlived the command.
const checkInterval = 20 * time.Millisecond

// guard runs a command, passes on the signals that it reads, and returns the command's exit code when no process is left.
func guard(command string) int {
	signal.Notify(make(chan os.Signal, 1), syscall.SIGINT, syscall.SIGTERM, syscall.SIGHUP) // it ends only after the command
	group, err := startShell(command)
	if err != nil {
		_, _ = fmt.Fprintln(os.Stderr, err)
		return notExecutable
	}
	orders, exited := make(chan syscall.Signal), make(chan int, 1)
	go readOrders(orders)
	go reap(group, exited)
	var code int
	var check <-chan time.Time
	forSurvivors := syscall.SIGKILL
	for {
		select {
		case s := <-orders:
			signalAll(os.Getpid(), group, s)
			switch s {
			case syscall.SIGTERM:
				forSurvivors = 0 // a script may end before its children have shut down
			case syscall.SIGKILL:
				forSurvivors = s
			}
		case code = <-exited:
			check = time.After(0)
		case <-check:
			if !signalAll(os.Getpid(), group, forSurvivors) {
				return code
			}
			check = time.After(checkInterval)
		}
	}
}

// startShell starts the command as the leader of a new process group.
func startShell(command string) (pid int, err error) {
	adoptOrphans()
	null, err := os.Open(os.DevNull)
	if err != nil {
		return 0, err
	}
	defer null.Close() //nolint:errcheck // it was not even read
	return syscall.ForkExec("/bin/sh", []string{"sh", "-c", command},
		&syscall.ProcAttr{Env: os.Environ(), Files: []uintptr{null.Fd(), 1, 2}, Sys: &syscall.SysProcAttr{Setpgid: true}})
}

// readOrders reads signals. The kernel closes the pipe when the parent dies, however that happens.
func readOrders(orders chan<- syscall.Signal) {
	for order := []byte{0}; ; {
		if _, err := os.Stdin.Read(order); err != nil {
			orders <- syscall.SIGKILL
			return
		}
		orders <- syscall.Signal(order[0])
	}
}

// reap waits for all children, and sends the exit code of one.
func reap(command int, exited chan<- int) {
	for {
		var status syscall.WaitStatus
		switch pid, err := syscall.Wait4(-1, &status, 0, nil); {
		case err == syscall.ECHILD:
			return
		case pid != command:
		case status.Signaled():
			exited <- 128 + int(status.Signal())
		default:
			exited <- status.ExitStatus()
		}
	}
}

// process is an entry of the system's table of processes.
type process struct{ pid, parent, group int }

// signalAll signals a process group and the descendants of root that are outside it. It reports whether it reached any.
func signalAll(root, group int, s syscall.Signal) (reached bool) {
	if s == syscall.SIGKILL || s == syscall.SIGSTOP { // the group must not work on while the table is read
		_ = syscall.Kill(-group, syscall.SIGSTOP) // it may be empty
	}
	children := map[int][]process{}
	for _, p := range processes() {
		children[p.parent] = append(children[p.parent], p)
	}
	for queue := children[root]; len(queue) > 0; queue = queue[1:] {
		p := queue[0]
		queue = append(queue, children[p.pid]...)
		if p.group != group && syscall.Kill(p.pid, s) == nil {
			reached = true
		}
		delete(children, p.pid) // the table is not read at one instant, so it could have a cycle
	}
	return syscall.Kill(-group, s) == nil || reached
}
