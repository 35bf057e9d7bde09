package realrun

import (
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/verify/sandbox"
	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/sim"
)

// DropsUnflushed reports whether a fault takes what a server has not flushed, for which the server needs a disk of its own.
// A wipe needs none, since its host never returns.
func DropsUnflushed(f faults.Spec) bool {
	return f.Action == "power-loss" && f.Crash != sim.CrashNone.String()
}

// mirrorPower switches the real hosts off and on as their shadows are. Those that have failed together do so in one request.
// A host returns with a new network stack, which resets old connections. Torn writes and a drive's volatile cache are not played.
func (r *run) mirrorPower() {
	var losses []sandbox.PowerLoss
	for _, h := range r.world.Hosts {
		switch {
		case !h.Up && !r.off[h]:
			losses = append(losses, sandbox.PowerLoss{Host: h.Name, DropUnflushed: r.losesUnflushed(h)})
		case h.Up && r.off[h]:
			r.machine.Do(sandbox.Request{PowerOn: h.Name})
		}
		r.off[h] = !h.Up
	}

	if losses != nil {
		r.machine.Do(sandbox.Request{PowerOff: losses})
	}
}

// losesUnflushed reports whether the fault that has just switched a host off takes its unflushed data.
func (r *run) losesUnflushed(h *sim.Host) bool {
	return slices.Contains(r.servers, h) && slices.ContainsFunc(r.injector.Windows, func(w *faults.Window) bool {
		return w.Spec != nil && w.TookHold && w.To < 0 && DropsUnflushed(*w.Spec) && slices.Contains(w.Hosts, h.Name)
	})
}

// wiped reports whether a host has lost its disk.
func (r *run) wiped(host string) bool {
	return slices.ContainsFunc(r.injector.Windows, func(w *faults.Window) bool {
		return faults.KindOf(w.Action).WipesDisk && slices.Contains(w.Hosts, host)
	})
}
