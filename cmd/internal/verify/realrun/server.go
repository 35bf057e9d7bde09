package realrun

import (
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/cmd/internal/verify/product"
	"github.com/mqsim/mqsim/cmd/internal/verify/sandbox"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
)

// server is the shadow of one incarnation of a broker or coordinator.
type server struct {
	noIO
	process
}

func (r *run) installServers() {
	for _, simulated := range r.spec.Cluster.Servers() {
		h := r.world.AddHost(simulated.Name, sim.HostSpec{Cores: 1, Server: true})
		h.Install(serviceOf(simulated).Name, sim.Range{}, func() sim.Program { return &server{process: process{run: r}} })
		r.servers = append(r.servers, h)
	}
}

func serviceOf(h *sim.Host) *sim.Service { return h.Services()[0] }

// Servers implements models.Cluster.
func (r *run) Servers() []*sim.Host { return r.servers }

// booting reports whether a server or its operating system is starting, or a server is shutting down.
func (r *run) booting() bool {
	return slices.ContainsFunc(r.servers, func(h *sim.Host) bool {
		return (h.Powered() && !h.Up) || (serviceOf(h).Running() && !serviceOf(h).Ready)
	})
}

func (r *run) startServers() {
	stages := map[int][]string{}
	for _, h := range r.servers {
		stage := r.spec.Servers[h.Name].Stage
		stages[stage] = append(stages[stage], h.Name)
	}
	for stage := 0; stage < len(stages) && r.err == nil; stage++ {
		r.progress(i18n.Textf("starting %s", i18n.Names(stages[stage])))
		for _, host := range stages[stage] {
			r.firstStart(host)
		}
		for _, host := range stages[stage] {
			service, why := serviceOf(r.world.HostNamed(host)), i18n.Textf("%s has not finished booting", host)
			r.require(func() (bool, i18n.Text) { return service.Ready, why })
		}
	}
}

func (r *run) firstStart(host string) {
	spec, service := r.spec.Servers[host], serviceOf(r.world.HostNamed(host))
	if spec.Format == nil {
		service.Start()
		return
	}
	format := &process{onLine: func(string) {}}
	format.onExit = func(status string) {
		if status != sandbox.Success {
			format.abort(status)
			return
		}
		service.Start()
	}
	r.start(format, host, product.Program{Args: spec.Format, Env: spec.Env}, spec.Ready)
}

// Boot starts the real server.
func (s *server) Boot(p *sim.Proc) {
	r, host, began := s.run, p.Host.Name, p.Now()
	s.shadow, s.onExit = p, s.exited
	s.onLine = func(string) {
		if !p.Service.Ready && !s.stopping {
			r.noteBoot(host, began)
			r.operator.invalidate()
			p.Ready()
		}
	}
	r.start(&s.process, host, r.spec.Servers[host].Program, r.spec.Servers[host].Ready)
}

// exited handles a server that has ended by itself, as Kafka does if it finds its old ZooKeeper session.
func (s *server) exited(status string) {
	if s.run.origin == 0 {
		s.abort(status)
		return
	}
	s.run.noteError(s.host, status)
	s.shadow.Service.Respawn = s.run.spec.Respawn
	s.shadow.Crash(status)
	s.shadow.Service.Respawn = 0
}

// Stop begins a graceful shutdown.
func (s *server) Stop() {
	s.stopping, s.shadow.Service.Ready = true, false
	s.signal(sandbox.Terminate)
}

// promote restarts a RocketMQ slave with the configuration of a master.
func (r *run) promote(op *models.Operation, done func(models.OpAnswer)) {
	if len(op.Hosts) != 1 || r.spec.Servers[op.Hosts[0].Name].Promoted == nil {
		done(models.Refused(sim.Detailf("promote-slave needs exactly one slave")))
		return
	}
	h := op.Hosts[0]
	spec, service := r.spec.Servers[h.Name], serviceOf(h)
	args := spec.Promoted[op.Args["role"]]
	spec.Promoted = nil
	took, _ := strconv.ParseInt(op.Args["took"], 10, 64) // absent if 0
	h.After(sim.Time(took), func() {
		service.Stop()
		poll(h, func() bool { return !service.Running() }, func() {
			spec.Args = args
			service.Start()
			poll(h, func() bool { return service.Ready }, func() { done(models.OpAnswer{OK: true}) })
		})
	})
}

func poll(h *sim.Host, condition func() bool, then func()) {
	if condition() {
		then()
		return
	}
	h.After(tick, func() { poll(h, condition, then) })
}
