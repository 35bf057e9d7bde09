package serve

import (
	"errors"
	"maps"
	"net"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/serve/gateway"
	"github.com/mqsim/mqsim/sim"
)

// worker is a process of the application. It reaches the servers on loopback ports of its own, so its connections belong
// to its host in the world, whatever names its clients give themselves.
type worker struct {
	Name      string            `json:"name"`
	Addresses []gateway.Address `json:"addresses"` // by door
}

func workersNamed(names []string) (all []worker) {
	for _, name := range names {
		all = append(all, worker{Name: name})
	}
	return all
}

// admitWorkers gives the workers their hosts.
func (s *stage) admitWorkers() {
	for _, w := range s.head.Workers {
		s.net.Expect(w.Name)
		s.net.Supervise(w.Name, nil)
		s.net.ReachAs(w.Name, w.Addresses)
	}
}

// listenForWorkers checks the names of the workers and opens their ports.
func (s *Server) listenForWorkers() (err error) {
	for i, name := range s.opt.Workers {
		switch {
		case s.opt.Virtual:
			return i18n.Errorf("a virtual cluster cannot have workers")
		case slices.Contains(s.opt.Workers[:i], name):
			err = errors.Join(err, i18n.Errorf("two workers are named %s", name))
		default:
			err = errors.Join(err, s.stage.checkClientName(name))
		}
	}
	if err != nil {
		return err
	}
	for i := range s.head.Workers {
		w := &s.head.Workers[i]
		for door := range s.stage.gate.Doors() {
			l := &listener{s: s, number: door, worker: w.Name, addr: &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)}}
			if err := l.open(); err != nil {
				return err
			}
			s.listeners = append(s.listeners, l)
			w.Addresses = append(w.Addresses, gateway.Address{Host: l.addr.IP.String(), Port: int32(l.addr.Port)})
		}
		s.stage.net.ReachAs(w.Name, w.Addresses)
	}
	return nil
}

// Workers returns the names of Options.Workers.
func (s *Server) Workers() []string { return slices.Clone(s.opt.Workers) }

// BootstrapFor is Bootstrap for a worker, which has ports of its own.
func (s *Server) BootstrapFor(worker string) string {
	var addresses []string
	for _, l := range s.listeners {
		if l.worker == worker && s.stage.gate.Doors()[l.number].Bootstrap {
			addresses = append(addresses, net.JoinHostPort(l.addr.IP.String(), strconv.Itoa(l.addr.Port)))
		}
	}
	return s.stage.proto.join(addresses)
}

// Process is the real process of a worker.
type Process interface {
	// Kill ends it at once, and Pause freezes or resumes it. They run in the world's goroutine and must not block.
	Kill()
	Pause(frozen bool)
	// Stop asks it to shut down, and returns when it has ended.
	Stop()
}

// Supervise passes the faults of a worker on to its process. The caller restarts that when HoldsDown allows it.
func (s *Server) Supervise(worker string, p Process) error {
	s.OnStop(worker, p.Stop)
	return s.Between(func(live *runner.Live) {
		live.World().OnEmit(func(e sim.DomainEvent) {
			switch {
			case e.Host == nil || e.Host.Name != worker:
			case e.Kind == "process-died" || e.Kind == "host-down":
				p.Kill()
			case e.Kind == "process-paused" || e.Kind == "process-resumed":
				p.Pause(e.Kind == "process-paused")
			}
		})
	})
}

// HoldsDown reports whether a fault keeps a worker from starting.
func (s *Server) HoldsDown(worker string) (down bool) {
	_ = s.Between(func(live *runner.Live) { // after the session there are no faults
		if h := live.World().HostNamed(worker); h != nil {
			p := h.Service(models.ClientService)
			down = !h.Up || p.Paused() || live.Faults().HoldsDown(p) || s.stage.net.Stopping(worker)
		}
	})
	return down
}

// Conclude says that the test is over, although workers may still shut down. Faults that were still to come do not
// start, and count as they would at the end of the session.
func (s *Server) Conclude() { s.putQuietly(input{kind: concluded}) }

// restartAsStop returns the restart of workers as a short graceful stop, and any other command as it is. The operation
// restart is for servers: it waits until they are ready.
func (s *stage) restartAsStop(c Command) Command {
	isOther := func(host string) bool {
		return !slices.ContainsFunc(s.head.Workers, func(w worker) bool { return w.Name == host })
	}
	if c.Do != "restart" || len(c.Hosts) == 0 || slices.ContainsFunc(c.Hosts, isOther) {
		return c
	}
	keys := map[string]string{"duration": "1s"}
	maps.Copy(keys, c.With)
	return Command{Do: "stop", Hosts: c.Hosts, With: keys}
}
