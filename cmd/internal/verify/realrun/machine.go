package realrun

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"os"
	"path/filepath"
	"time"

	"github.com/mqsim/mqsim/cmd/internal/verify/install"
	"github.com/mqsim/mqsim/cmd/internal/verify/product"
	"github.com/mqsim/mqsim/cmd/internal/verify/sandbox"
	"github.com/mqsim/mqsim/sim"
)

// Machine runs the processes of a cluster. It is all that a run sees of the outside, so a run can be repeated from its events.
type Machine interface {
	Do(sandbox.Request)
	// Next waits for an event. If there is none by the deadline, it returns an empty one with that time.
	Next(deadline sim.Time) (Event, error)
	// Strain returns how strained the machine was since the last call.
	Strain() Strain
}

// Event is one line of a history: what a process said, and when, in nanoseconds since the sandbox was opened.
type Event struct {
	At   sim.Time `json:"at"`
	Host string   `json:"host"`
	sandbox.Event
}

// HistoryFile is the name of the file with the events of a run, and LogFile that of each host's output.
const (
	HistoryFile = "history.jsonl"
	LogFile     = "output.log"
)

// Sandbox is the Machine of a real run.
type Sandbox struct {
	meter
	ctx     context.Context
	box     *sandbox.Sandbox
	opened  time.Time
	history *os.File
	hosts   map[int]string // by process
	held    *Event         // arrived after the last deadline
}

// Options say where the files of a cluster lie.
type Options struct {
	// Keep keeps the cluster's directory, except for the servers' data, when the sandbox ends.
	Keep bool
	// Disks gives each server a disk of its own; see DropsUnflushed.
	Disks bool
}

// Open writes the files of a cluster and creates its hosts.
func Open(ctx context.Context, c *product.Cluster, opt Options) (*Sandbox, error) {
	config := sandbox.Config{Hosts: c.Hosts, Disks: map[string]string{}}
	for _, host := range c.Hosts {
		dir := filepath.Join(c.Dir, host, product.DataDir)
		config.Scratch = append(config.Scratch, dir)
		if opt.Disks && c.Servers[host] != nil {
			config.Disks[host] = dir
		}
	}
	dirs := config.Scratch
	if !opt.Keep {
		config.Scratch = []string{c.Dir}
	}
	box, err := sandbox.Open(config)
	if err != nil {
		return nil, err
	}
	s := &Sandbox{ctx: ctx, box: box, hosts: map[int]string{}}
	if err = prepare(ctx, c, dirs); err == nil {
		err = box.MountDisks()
	}
	if err == nil {
		s.history, err = os.Create(filepath.Join(c.Dir, HistoryFile))
	}
	if err != nil {
		box.Close()
		return nil, err
	}
	s.opened = time.Now()
	return s, nil
}

func prepare(ctx context.Context, c *product.Cluster, dirs []string) error {
	for _, dir := range dirs {
		if err := os.MkdirAll(dir, 0o755); err != nil {
			return err
		}
	}
	for name, text := range c.Files {
		path := filepath.Join(c.Dir, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, []byte(text), 0o600)); err != nil {
			return err
		}
	}
	if c.Compile == nil {
		return nil
	}
	return install.Exec(ctx, c.Dir, c.Compile[0], c.Compile[1:]...)
}

// Close ends all processes.
func (s *Sandbox) Close() {
	s.box.Close()
	_ = s.history.Close() // each write was checked
}

// Do implements Machine.
func (s *Sandbox) Do(r sandbox.Request) {
	if r.Start != nil {
		s.hosts[r.Process] = r.Start.Host
	}
	s.box.Do(r)
}

func (s *Sandbox) now() sim.Time { return sim.Time(time.Since(s.opened)) }

// Next implements Machine.
func (s *Sandbox) Next(deadline sim.Time) (Event, error) {
	if s.held == nil {
		select {
		case <-s.ctx.Done():
			return Event{}, s.ctx.Err()
		case <-time.After(time.Duration(deadline - s.now())):
		case e, open := <-s.box.Events:
			if !open {
				return Event{}, io.ErrUnexpectedEOF
			}
			s.held = &Event{At: s.now(), Host: s.hosts[e.Process], Event: e}
		}
	}
	s.late = max(s.late, s.now()-deadline)
	if s.held == nil || s.held.At > deadline {
		return Event{At: deadline}, nil
	}
	e := *s.held
	s.held = nil
	out := json.NewEncoder(s.history)
	out.SetEscapeHTML(false)
	return e, out.Encode(e)
}
