package faults

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/sim"
)

// This file is the injector's interface for a served cluster, whose faults are ordered while it runs.

// AllClients is the selector that names every client of a served cluster.
const AllClients = "clients"

// Order starts a fault now. done receives nil once it has started, or the reason why it cannot.
func (in *Injector) Order(s *Spec, done func(error)) {
	in.at(in.w.Now(), func() {
		if _, err := actions[s.Action].targets(in, s); err != nil {
			done(err)
			return
		}
		in.inject(s)
		done(nil)
	})
}

// Operate starts an operation now. done receives its window once it has been answered.
func (in *Injector) Operate(o *Operation, done func(*Window)) {
	in.at(in.w.Now(), func() {
		i := len(in.Windows)
		in.operate(o, func() { done(in.Windows[i]) })
	})
}

// Plan calls fire each time that s is due, with its times counted from now, until cancel is called. Only the name and
// the timing of s are used.
func (in *Injector) Plan(s *Spec, fire func()) (cancel func()) {
	cancelled, fired := false, 0
	var due func()
	due = func() {
		if cancelled || in.healed {
			return
		}
		fire()
		fired++
		if s.Every > 0 && fired != s.Times {
			in.at(in.w.Now()+s.Every, due)
		}
	}
	if s.When == nil {
		in.at(in.w.Now()+in.draw("fault/"+s.Name, s.At), due)
		return func() { cancelled = true }
	}
	w := &waiter{when: s.When, fire: due, label: s.Name}
	in.waiting = append(in.waiting, w)
	return func() { cancelled, w.done = true, true }
}

// Hosts resolves the selector of s at this moment.
func (in *Injector) Hosts(s *Spec) ([]*sim.Host, error) {
	return in.resolve(s.Selector, s.Mode, s.Value)
}

// Adopt extends the active network faults to a client that did not exist when they started.
func (in *Injector) Adopt(client *sim.Host) {
	for _, x := range in.active {
		if t, ok := x.sidesFor(client); ok {
			first, second := x.effect.undo, actions[x.spec.Action].apply(in, x.spec, t).undo
			x.effect.undo = func(boot *sim.Range) { first(boot); second(boot) }
		}
	}
}

// CutsNewClients reports whether Adopt would partition a new client from a port of a server, in either direction.
func (in *Injector) CutsNewClients(server *sim.Host, class sim.PortClass) bool {
	return slices.ContainsFunc(in.active, func(x *held) bool {
		t, ok := x.sidesFor(nil)
		ports := classes(x.spec.Port)
		return ok && x.spec.Action == "partition" && x.spec.Style != "reset" && (ports == 0 || ports&(1<<class) != 0) &&
			(slices.Contains(t.a, server) || slices.Contains(t.b, server))
	})
}

// sidesFor returns the links of a new client that the fault affects, if there are any.
func (x *held) sidesFor(client *sim.Host) (t target, ok bool) {
	s, one := x.spec, []*sim.Host{client}
	namesClients := func(sel Selector) bool {
		return slices.ContainsFunc(sel.Terms, func(t Term) bool { return t.Word == AllClients })
	}
	between := len(s.Between) == 2
	switch {
	case x.target.a == nil:
		return t, false
	case namesClients(s.Selector), between && namesClients(s.Between[0]):
		return target{a: one, b: x.target.b}, true
	case between:
		ok = namesClients(s.Between[1])
	default:
		ok = s.Action != "partition" || s.Clients != "reach-all"
	}
	return target{a: x.target.a, b: one}, ok
}

// Lift ends the active faults of these hosts, or all of them if hosts is empty. done receives their number.
func (in *Injector) Lift(hosts []string, done func(n int)) {
	in.at(in.w.Now(), func() {
		n := 0
		for _, x := range slices.Clone(in.active) {
			if len(hosts) == 0 || sliceutil.Overlap(hosts, x.win.Hosts) {
				in.undo(x)
				n++
			}
		}
		done(n)
	})
}

// Holding returns the active faults.
func (in *Injector) Holding() (out []*Window) {
	for _, x := range in.active {
		out = append(out, x.win)
	}
	return out
}

// Since returns the world's time at t = 0.
func (in *Injector) Since() sim.Time { return in.origin }
