// Package sandbox runs processes on the hosts of a private network, in unprivileged Linux namespaces.
//
// Open starts this program again as the first process of new user, PID, mount and network namespaces. That process, the
// supervisor, routes between one network namespace per host; no interface leads outside. The caller reaches it only
// through a pipe. When the pipe closes, for whatever reason, the supervisor exits and the kernel kills all the others.
//
// Only disks that can lose unflushed data need root. The caller mounts them, and the processes stay in the user namespace.
package sandbox

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

// MaxHosts is how many hosts the network has addresses for.
const MaxHosts = 64

// Self is the path with which a Command runs this program.
const Self = "/proc/self/exe"

// Address returns the address of the host with an index in Config.Hosts. The range is reserved for documentation.
func Address(host int) string { return fmt.Sprintf("192.0.2.%d", 4*host+2) }

// Config describes a sandbox.
type Config struct {
	Hosts []string
	// Scratch lists directories that are removed when the sandbox ends, even if its owner was killed.
	Scratch []string
	// Disks has, by host, the directory that MountDisks puts on a disk of its own. That needs root and loop devices.
	Disks map[string]string
}

// Command describes a process.
type Command struct {
	Host string
	Args []string // the first is the path of the program
	Env  []string // nothing is inherited
	Dir  string
	// Log is the file to which the output is appended.
	Log string
	// Marker selects the lines of standard output that become events: those that contain it.
	Marker string
}

// Signal is sent to a process and its children.
type Signal string

// The signals.
const (
	Kill      Signal = "KILL"
	Terminate Signal = "TERM"
	Pause     Signal = "STOP"
	Resume    Signal = "CONT"
)

// Link is one direction between two hosts.
type Link struct{ From, To string }

// Limit is the bandwidth of a host's link in each direction, in bytes per second; 0: none.
type Limit struct {
	Host      string
	Bandwidth int64
}

// PowerLoss is the failure of one host.
type PowerLoss struct {
	Host string
	// DropUnflushed leaves only what was flushed on its disk, which must be in Config.Disks.
	DropUnflushed bool
}

// Request is one instruction to the supervisor. The caller numbers the processes.
type Request struct {
	Process int      `json:"process,omitempty"`
	Start   *Command `json:"start,omitempty"`
	Input   string   `json:"input,omitempty"` // a line for its standard input
	Signal  Signal   `json:"signal,omitempty"`
	// Cut silently drops the packets of a link, until Heal.
	Cut  *Link `json:"cut,omitempty"`
	Heal *Link `json:"heal,omitempty"`
	// Limit holds until the next one for its host.
	Limit *Limit `json:"limit,omitempty"`
	// PowerOff silences hosts and then kills their processes. After PowerOn, a host responds again and knows no old connection.
	PowerOff []PowerLoss `json:"power_off,omitempty"`
	PowerOn  string      `json:"power_on,omitempty"`
	// Flush makes all that was written to the disks durable.
	Flush bool `json:"flush,omitempty"`
}

// Event is a line of a process, its end, or the failure of a request.
type Event struct {
	Process int    `json:"process,omitempty"`
	Line    string `json:"line,omitempty"`
	Exit    string `json:"exit,omitempty"` // as os.ProcessState prints it
	Failure string `json:"failure,omitempty"`
}

// Success is the Exit of a process that succeeded.
const Success = "exit status 0"

// Sandbox is a running supervisor.
type Sandbox struct {
	// Events is closed when the supervisor has ended.
	Events <-chan Event

	supervisor *exec.Cmd
	requests   io.WriteCloser
	disks      map[string]string
	mounter    *mounter // nil without disks
}

// Open creates the namespaces. The program must call Main when it starts.
func Open(config Config) (*Sandbox, error) {
	cmd := supervisorCommand()
	if cmd == nil {
		return nil, i18n.Errorf("real brokers run in Linux namespaces, which %s does not have; use a Linux virtual machine", runtime.GOOS)
	}
	requests, err := cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	out, err := cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}

	events := make(chan Event, 1024)
	s := &Sandbox{Events: events, supervisor: cmd, requests: requests, disks: config.Disks}
	if err := s.start(); err != nil {
		return nil, err
	}
	go decodeEvents(out, events)

	err = json.NewEncoder(requests).Encode(config)
	if first, ok := <-events; !ok {
		err = io.ErrUnexpectedEOF
	} else if first.Failure != "" {
		err = errors.New(first.Failure)
	}
	if err != nil {
		s.Close()
		return nil, unavailable(err)
	}
	return s, nil
}

func (s *Sandbox) start() (err error) {
	if len(s.disks) > 0 {
		s.mounter, err = startWithMounter(s.supervisor)
		return err
	}
	if err := s.supervisor.Start(); err != nil {
		return unavailable(err)
	}
	return nil
}

// MountDisks covers each directory of Config.Disks with a disk that has a copy of its files. Only the sandbox sees the disks.
func (s *Sandbox) MountDisks() error {
	for host, dir := range s.disks {
		if err := s.mounter.add(host, dir); err != nil {
			return err
		}
	}
	return nil
}

func decodeEvents(r io.Reader, events chan<- Event) {
	defer close(events)
	for in := json.NewDecoder(r); ; {
		var e Event
		if in.Decode(&e) != nil {
			return
		}
		events <- e
	}
}

func unavailable(err error) error {
	return i18n.Errorf("cannot set up unprivileged user, network and PID namespaces (%w); containers often forbid them, "+
		"and so can the sysctls user.max_user_namespaces and kernel.apparmor_restrict_unprivileged_userns", err)
}

// Probe returns the reason why this machine cannot run a sandbox, or nil.
func Probe() error {
	s, err := Open(Config{Hosts: []string{"probe"}})
	if err == nil {
		s.Close()
	}
	return err
}

// ProbeDisks returns the reason why a sandbox on this machine cannot have so many disks, or nil.
func ProbeDisks(count int) error {
	dir, err := os.MkdirTemp("", "mqsim-probe-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(dir) }() // if no supervisor has

	config := Config{Scratch: []string{dir}, Disks: map[string]string{}}
	for i := range count {
		host := fmt.Sprint(i)
		config.Disks[host] = filepath.Join(dir, host)
		if err := os.Mkdir(config.Disks[host], 0o700); err != nil {
			return err
		}
	}

	s, err := Open(config)
	if err != nil {
		return err
	}
	defer s.Close()
	return s.MountDisks()
}

// Do sends a request. Requests are executed in order, and a failure arrives as an event.
func (s *Sandbox) Do(r Request) {
	_ = json.NewEncoder(s.requests).Encode(r) // fails only if the supervisor has ended, which closes Events
}

// Close kills all processes and waits until they are gone.
func (s *Sandbox) Close() {
	_ = s.requests.Close()
	for range s.Events {
	}
	_ = s.supervisor.Wait()
	if s.mounter != nil {
		s.mounter.close()
	}
}
