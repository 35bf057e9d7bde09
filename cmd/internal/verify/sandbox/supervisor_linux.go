package sandbox

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/vishvananda/netlink"
	"golang.org/x/sys/unix"
)

const supervisorName = "mqsim-sandbox"

// maxInput is how many lines may wait for a process that does not read.
const maxInput = 1 << 16

func supervisorCommand() *exec.Cmd {
	return &exec.Cmd{Path: Self, Args: []string{supervisorName}, Stderr: os.Stderr, SysProcAttr: &syscall.SysProcAttr{
		Setsid:      true, // Ctrl-C is for the owner
		Cloneflags:  unix.CLONE_NEWUSER | unix.CLONE_NEWPID | unix.CLONE_NEWNS | unix.CLONE_NEWNET,
		UidMappings: []syscall.SysProcIDMap{{HostID: os.Geteuid(), Size: 1}},
		GidMappings: []syscall.SysProcIDMap{{HostID: os.Getegid(), Size: 1}},
	}}
}

// EndWithParent makes the kernel kill a command that runs outside a sandbox when this process ends.
func EndWithParent(cmd *exec.Cmd) { cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: unix.SIGKILL} }

// Main runs the supervisor and exits if Open has started this process. Otherwise it returns.
func Main() {
	if os.Args[0] != supervisorName || os.Getpid() != 1 {
		return
	}
	signal.Notify(make(chan os.Signal, 1), unix.SIGPIPE) // outlive the owner, to clean up
	s := &supervisor{processes: map[int]*process{}}
	in := json.NewDecoder(os.Stdin)
	if in.Decode(&s.Config) == nil {
		s.emit(Event{Failure: s.serve(in).Error()})
	}
	s.cleanUp()
	os.Exit(0)
}

type supervisor struct {
	Config
	network   network
	processes map[int]*process
	output    sync.Mutex
	mounter   *os.File // nil without disks
	mounting  sync.Mutex
}

// cleanUp reports no errors, since the owner may be gone.
func (s *supervisor) cleanUp() {
	for _, p := range s.processes {
		p.signal(Kill)
		<-p.ended
	}
	for _, h := range s.network {
		h.resetting.Wait()
	}

	for _, dir := range s.Disks {
		_ = unix.Unmount(dir, unix.MNT_DETACH|unix.UMOUNT_NOFOLLOW)
	}
	for _, dir := range s.Scratch {
		_ = os.RemoveAll(dir)
	}
}

type process struct {
	pid   int
	input chan string
	ended chan struct{}
}

func (s *supervisor) emit(e Event) {
	s.output.Lock()
	defer s.output.Unlock()
	_ = json.NewEncoder(os.Stdout).Encode(e) // if the owner is gone, serve finds out
}

// serve executes requests until one fails or the pipe closes.
func (s *supervisor) serve(in *json.Decoder) (err error) {
	if len(s.Disks) > 0 {
		unix.CloseOnExec(mounterFD)
		s.mounter = os.NewFile(mounterFD, "mounter")
	}
	if err := unix.Mount("proc", "/proc", "proc", unix.MS_NOSUID|unix.MS_NODEV|unix.MS_NOEXEC, ""); err != nil {
		return fmt.Errorf("mount /proc: %w", err)
	}
	if s.network, err = newNetwork(s.Hosts); err != nil {
		return err
	}
	s.emit(Event{})
	for err == nil {
		var r Request
		if err = in.Decode(&r); err == nil {
			err = s.execute(r)
		}
	}
	return err
}

func (s *supervisor) execute(r Request) error {
	switch p := s.processes[r.Process]; {
	case r.Start != nil:
		return s.start(r.Process, r.Start)
	case r.Cut != nil:
		return s.network.changeCut(*r.Cut, netlink.RuleAdd)
	case r.Heal != nil:
		return s.network.changeCut(*r.Heal, netlink.RuleDel)
	case r.Limit != nil:
		return s.network.limit(*r.Limit)
	case r.PowerOff != nil:
		return s.powerOff(r.PowerOff)
	case r.PowerOn != "":
		return s.powerOn(s.network[r.PowerOn])
	case r.Flush:
		return s.flush()
	case r.Signal != "":
		p.signal(r.Signal)
	case len(p.input) == maxInput:
		return fmt.Errorf("process %d: %w", r.Process, unix.ENOBUFS)
	default:
		p.input <- r.Input
	}
	return nil
}

func (p *process) signal(name Signal) {
	select {
	case <-p.ended:
	default:
		_ = unix.Kill(-p.pid, unix.SignalNum("SIG"+string(name))) // it may have ended just now
	}
}

func (s *supervisor) start(id int, c *Command) error {
	log, err := os.OpenFile(c.Log, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o644)
	if err != nil {
		return err
	}
	out, stdout := io.Pipe()
	cmd := &exec.Cmd{Path: c.Args[0], Args: c.Args, Env: append([]string{}, c.Env...), Dir: c.Dir, Stdout: stdout, Stderr: log,
		WaitDelay: time.Second, SysProcAttr: &syscall.SysProcAttr{Setpgid: true}}
	in, err := cmd.StdinPipe()
	if err != nil {
		return err
	}
	if err := s.network[c.Host].run(cmd.Start); err != nil {
		return err
	}
	p := &process{pid: cmd.Process.Pid, input: make(chan string, maxInput), ended: make(chan struct{})}
	s.processes[id] = p
	go func() {
		for line := range p.input {
			_, _ = io.WriteString(in, line+"\n") // the end of the process is an event of its own
		}
	}()
	go func() {
		_ = cmd.Wait()
		close(p.ended)
		_ = stdout.Close()
	}()
	go func() {
		s.forward(id, io.TeeReader(out, log), c.Marker)
		_, _ = out.Close(), log.Close()
		<-p.ended
		s.emit(Event{Process: id, Exit: cmd.ProcessState.String()})
	}()
	return nil
}

// forward emits the complete lines that contain a marker.
func (s *supervisor) forward(id int, output io.Reader, marker string) {
	for lines := bufio.NewReader(output); ; {
		line, err := lines.ReadString('\n')
		if err != nil {
			return
		}
		if strings.Contains(line, marker) {
			s.emit(Event{Process: id, Line: strings.TrimSpace(line)})
		}
	}
}
