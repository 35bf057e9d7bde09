package faults

import (
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
)

// verbs are the operations that need no broker: what an operator does to machines and clients.
var verbs = map[string]func(in *Injector, o *Operation, hosts []*sim.Host, answer func(models.OpAnswer)){
	"start":           (*Injector).roll,
	"stop":            (*Injector).roll,
	"restart":         (*Injector).roll,
	"wait":            (*Injector).wait,
	"set-rate":        (*Injector).setRate,
	"wipe-and-rejoin": (*Injector).wipeAndRejoin,
	"reset-node":      (*Injector).resetNode,
	"pause-client":    (*Injector).pauseClients,
	"resume-client":   (*Injector).resumeClients,
	"restart-client":  (*Injector).restartClients,
}

func (in *Injector) setRate(o *Operation, hosts []*sim.Host, answer func(models.OpAnswer)) {
	if err := in.Rate(hosts, o.Rate); err != nil {
		answer(models.Refused(sim.ErrorDetail(err)))
		return
	}
	answer(models.Succeeded(sim.Detailf("rate changed")))
}

// wipeAndRejoin stops one server after the other in order, removes every file of it, and starts it: it has
// to get back from the others what it held.
func (in *Injector) wipeAndRejoin(_ *Operation, hosts []*sim.Host, answer func(models.OpAnswer)) {
	in.eachInTurn(countHosts, hosts, answer, func(h *sim.Host, then func(), _ func(sim.Detail)) {
		p := service(h, "")
		in.whenStopped(p, func() {
			for _, d := range h.Disks {
				d.Wipe()
			}
			in.w.EmitDetail(h, "disk-wiped", "", sim.Detailf("the operator removed every file"))
			p.Start()
			in.poll(func() bool { return p.Ready }, then)
		})
	})
}

// nextCommand is how long a person takes to type it; by then the others know of a stopped node.
const nextCommand = sim.Second

// resetNode is what an operator does to a node that shall begin anew (rabbitmqctl stop_app, reset, join_cluster, start_app):
// it is stopped in order, leaves the cluster, loses its files, and joins as a blank one.
func (in *Injector) resetNode(o *Operation, hosts []*sim.Host, answer func(models.OpAnswer)) {
	if h := in.w.HostNamed(o.Node); h != nil {
		hosts = []*sim.Host{h}
	}
	in.eachInTurn(countNodes, hosts, answer, func(h *sim.Host, then func(), fail func(sim.Detail)) {
		wasRunning := service(h, "").Running()
		rejoined := func(a models.OpAnswer) {
			if a.OK {
				then()
				return
			}
			fail(sim.Rewordf("%[1]s", "%s; it failed halfway, after removing %s from the cluster", a.Detail(), h.Name))
		}
		forget := func() {
			in.c.Do(&models.Operation{Do: "forget-node", Args: map[string]string{"node": h.Name}}, func(a models.OpAnswer) {
				switch {
				case a.OK:
					in.wipeAndRejoin(o, []*sim.Host{h}, rejoined)
				case wasRunning:
					fail(sim.Rewordf("%[1]s", "%s; it failed halfway, after shutting down %s", a.Detail(), h.Name))
				default:
					fail(a.Detail())
				}
			})
		}
		in.whenStopped(service(h, ""), func() { in.at(in.w.Now()+nextCommand, forget) })
	})
}

// whenStopped stops a program in order, if it runs, and calls then when it has ended.
func (in *Injector) whenStopped(p *sim.Service, then func()) {
	if !p.Running() {
		then()
		return
	}
	in.onExit(p, then)
	p.Stop()
}

// hostStep carries out a command on one host, and ends by calling either then or fail.
type hostStep func(h *sim.Host, then func(), fail func(why sim.Detail))

// eachInTurn does something to one host after the other. A machine that is off cannot be worked on.
func (in *Injector) eachInTurn(count func(int) sim.Detail, hosts []*sim.Host, answer func(models.OpAnswer), do hostStep) {
	var next func(i int)
	next = func(i int) {
		fail := func(why sim.Detail) { answer(failedAfter(hosts[:i], why)) }
		switch {
		case i == len(hosts):
			answer(models.Succeeded(count(len(hosts))))
		case !hosts[i].Up:
			fail(sim.Rewordf("%s is switched off", "%s is powered off", hosts[i].Name))
		default:
			do(hosts[i], func() { next(i + 1) }, fail)
		}
	}
	next(0)
}

// failedAfter is the response to a command that fails when it has already been carried out on the hosts in done, which may be empty.
func failedAfter(done []*sim.Host, why sim.Detail) models.OpAnswer {
	if len(done) == 0 {
		return models.Refused(why)
	}
	var names []string
	for _, h := range done {
		names = append(names, h.Name)
	}
	return models.Refused(sim.Rewordf("%[1]s", "%s; it had already been carried out on %s", why, i18n.Names(names)))
}

func (in *Injector) pauseClients(_ *Operation, hosts []*sim.Host, answer func(models.OpAnswer)) {
	in.eachClient(hosts, answer, func(p *sim.Service) sim.Detail {
		switch {
		case !p.Running():
			return sim.Rewordf("%s does not run", "%s is not running", p.Host.Name)
		case p.Paused():
			return sim.Rewordf("%s is paused already", "%s is already paused", p.Host.Name)
		}
		p.Pause()
		return sim.Detail{}
	})
}

func (in *Injector) resumeClients(_ *Operation, hosts []*sim.Host, answer func(models.OpAnswer)) {
	in.eachClient(hosts, answer, func(p *sim.Service) sim.Detail {
		if !p.Paused() {
			return sim.Detailf("%s is not paused", p.Host.Name)
		}
		p.Resume()
		return sim.Detail{}
	})
}

// eachClient does something to every client at once; the first that refuses ends it.
func (in *Injector) eachClient(hosts []*sim.Host, answer func(models.OpAnswer), do func(*sim.Service) (refused sim.Detail)) {
	for i, h := range hosts {
		p := h.Service(models.ClientService)
		if p == nil {
			answer(failedAfter(hosts[:i], sim.Rewordf("%s is no client", "%s is not a client", h.Name)))
			return
		}
		if why := do(p); why.String() != "" {
			answer(failedAfter(hosts[:i], why))
			return
		}
	}
	answer(models.Succeeded(countClients(len(hosts))))
}

// restartClients is a rolling deployment: it shuts one client after the other down and starts a new instance in its
// place, which takes o.Took. The next client follows after o.Pause.
func (in *Injector) restartClients(o *Operation, hosts []*sim.Host, answer func(models.OpAnswer)) {
	for _, h := range hosts {
		if !in.isClient(h) {
			answer(models.Refused(sim.Rewordf("%s is no client", "%s is not a client", h.Name)))
			return
		}
	}
	in.eachInTurn(countClients, hosts, answer, func(h *sim.Host, then func(), _ func(sim.Detail)) {
		p := h.Service(models.ClientService)
		in.whenStopped(p, func() {
			in.after(o.Took, func() {
				p.Start()
				if h == hosts[len(hosts)-1] {
					then()
					return
				}
				in.after(o.Pause, then)
			})
		})
	})
}

// after calls f after a delay, or at once if there is none.
func (in *Injector) after(delay sim.Time, f func()) {
	if delay == 0 {
		f()
		return
	}
	in.at(in.w.Now()+delay, f)
}

func countHosts(n int) sim.Detail {
	if n == 1 {
		return sim.Detailf("1 host")
	}
	return sim.Detailf("%d hosts", n)
}

func countNodes(n int) sim.Detail {
	if n == 1 {
		return sim.Detailf("1 node")
	}
	return sim.Detailf("%d nodes", n)
}

func countClients(n int) sim.Detail {
	if n == 1 {
		return sim.Detailf("1 client")
	}
	return sim.Detailf("%d clients", n)
}
