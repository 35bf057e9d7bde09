package realrun

import (
	"os"
	"path/filepath"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/verify/agent"
	"github.com/mqsim/mqsim/cmd/internal/verify/product"
	"github.com/mqsim/mqsim/cmd/internal/verify/sandbox"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/sim"
)

// process is a real process.
type process struct {
	run    *run
	number int
	host   string
	// shadow is its counterpart in the world; nil for a tool, which no fault hits.
	shadow *sim.Proc
	onLine func(line string)
	onExit func(status string)

	paused, stopping, gone bool
}

// start starts p on a host. Only the lines that contain the marker reach onLine.
func (r *run) start(p *process, host string, program product.Program, marker string) {
	r.mirror() // its predecessor may just have been killed
	r.processes = append(r.processes, p)
	p.run, p.number, p.host = r, len(r.processes), host
	dir := filepath.Join(r.spec.Dir, host)
	r.machine.Do(sandbox.Request{Process: p.number, Start: &sandbox.Command{
		Host: host, Args: program.Args, Env: program.Env, Dir: dir, Log: filepath.Join(dir, LogFile), Marker: marker,
	}})
}

func (p *process) tell(m agent.Message) {
	p.run.machine.Do(sandbox.Request{Process: p.number, Input: m.String()})
}

func (p *process) signal(s sandbox.Signal) {
	p.run.machine.Do(sandbox.Request{Process: p.number, Signal: s})
}

func (p *process) handle(e sandbox.Event) {
	switch {
	case p.shadow != nil && !p.shadow.Alive(): // what a killed client had not told its application is gone
	case e.Exit == "":
		p.onLine(e.Line)
	case p.stopping:
		p.gone = true
		p.shadow.Exit()
	default:
		p.gone = true
		p.onExit(e.Exit)
	}
}

// abort ends the run because the process has ended, and quotes the end of its output.
func (p *process) abort(status string) {
	const quoted = 8
	log, _ := os.ReadFile(filepath.Join(p.run.spec.Dir, p.host, LogFile))
	var lines []string
	for line := range strings.Lines(string(log)) {
		if strings.TrimSpace(line) != "" && line[0] != '\t' { // not a stack trace
			lines = append(lines, line)
		}
	}
	p.run.fail(i18n.Errorf("%s ended unexpectedly (%s): %s", p.host, status, strings.Join(lines[max(0, len(lines)-quoted):], " ")))
}

// mirror does to the real hosts, processes and links what the injector has done to their shadows.
func (r *run) mirror() {
	if !r.changed {
		return
	}
	r.changed = false
	r.mirrorPower() // first, or a killed process would close its connections
	for _, p := range r.processes {
		switch {
		case p.shadow == nil || p.gone:
		case !p.shadow.Alive():
			p.gone = true
			p.signal(sandbox.Kill)
		case p.shadow.Service.Paused() && !p.paused:
			p.paused = true
			p.signal(sandbox.Pause)
		case !p.shadow.Service.Paused() && p.paused:
			p.paused = false
			p.signal(sandbox.Resume)
		}
	}
	for _, from := range r.world.Hosts {
		for _, to := range r.world.Hosts {
			r.setCut(sandbox.Link{From: from.Name, To: to.Name}, from != to && r.world.Net.WouldDrop(from, to, sim.PortClient))
		}
	}
}

func (r *run) setCut(link sandbox.Link, cut bool) {
	switch {
	case cut && !r.cuts[link]:
		r.machine.Do(sandbox.Request{Cut: &link})
	case !cut && r.cuts[link]:
		r.machine.Do(sandbox.Request{Heal: &link})
	}
	r.cuts[link] = cut
}

// noIO is the part of a sim.Program that a shadow does not need: it has no simulated timers, sockets or files.
type noIO struct{}

func (noIO) Timer(uint16, uint32)              {}
func (noIO) Accept(*sim.Conn)                  {}
func (noIO) Connected(*sim.Conn, error)        {}
func (noIO) Receive(*sim.Conn, any)            {}
func (noIO) Closed(*sim.Conn, sim.CloseReason) {}
func (noIO) Synced(uint32, error)              {}
