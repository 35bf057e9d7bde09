package playback

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// troubles returns the faults that took effect.
func (s *samples) troubles() []result.PictureTrouble {
	out := []result.PictureTrouble{}
	for _, f := range s.Injector.Windows {
		if f.Operation || !f.TookHold || f.From < s.Origin {
			continue
		}
		t := result.PictureTrouble{
			From: s.seconds(f.From), To: result.Never, Action: f.Action, Hosts: slices.Clone(f.Hosts), Words: s.Describe(f),
		}
		if f.To >= 0 {
			t.To = s.seconds(f.To)
		}
		if f.Action == "partition" && len(f.Against) == 0 {
			cuts := s.cuts[t.From]
			if f.Spec == nil || (len(f.Spec.Groups) == 0 && f.Spec.Shape == "") { // cuts between other hosts are not its own
				cuts = slices.DeleteFunc(slices.Clone(cuts), func(c cut) bool {
					return !slices.Contains(t.Hosts, c.from) && !slices.Contains(t.Hosts, c.to)
				})
			}
			out = slices.Concat(out, sides(t, cuts, false), sides(t, cuts, true))
			continue
		}
		if n := len(f.Against); n > 0 {
			t.Hosts, t.Peers = t.Hosts[:len(f.Hosts)-n], slices.Clone(f.Against)
		}
		t.OneWay = len(t.Peers) > 0 && f.Spec != nil && f.Spec.Direction != "" && f.Spec.Direction != "both"
		out = append(out, t)
	}
	return out
}

// cut is a network path on which some or all packets are dropped.
type cut struct{ from, to string }

// maxHosts bounds the hosts between which cuts are looked for.
const maxHosts = 60

// currentCuts returns the paths between servers and clients that are cut now.
func currentCuts(w *sim.World) (out []cut) {
	hosts := slices.DeleteFunc(slices.Clone(w.Hosts), func(h *sim.Host) bool {
		return !h.Spec.Server && h.Service(models.ClientService) == nil
	})
	hosts = hosts[:min(len(hosts), maxHosts)]
	ports := []sim.PortClass{sim.PortClient, sim.PortReplication, sim.PortCoordination, sim.PortMetadata}
	for _, a := range hosts {
		for _, b := range hosts {
			if a != b && slices.ContainsFunc(ports, func(p sim.PortClass) bool { return w.Net.WouldDrop(a, b, p) }) {
				out = append(out, cut{a.Name, b.Name})
			}
		}
	}
	return out
}

// sides describes the one-way or the two-way cuts of a network partition as faults that name both ends. Hosts that
// cannot reach the same peers form one side.
func sides(t result.PictureTrouble, cuts []cut, oneWay bool) (out []result.PictureTrouble) {
	unreachable := map[string][]string{}
	var targets, others []string
	for _, c := range cuts {
		if slices.Contains(cuts, cut{c.to, c.from}) == oneWay {
			continue
		}
		switch {
		case unreachable[c.from] != nil:
		case slices.Contains(t.Hosts, c.from):
			targets = append(targets, c.from)
		default:
			others = append(others, c.from)
		}
		unreachable[c.from] = append(unreachable[c.from], c.to)
	}
	described := map[cut]bool{}
	for hosts := append(targets, others...); len(hosts) > 0; {
		side, fresh := t, false
		side.Hosts, side.Peers, side.OneWay = nil, unreachable[hosts[0]], oneWay
		for _, h := range hosts {
			if !slices.Equal(unreachable[h], side.Peers) {
				continue
			}
			side.Hosts = append(side.Hosts, h)
			for _, peer := range side.Peers {
				fresh = fresh || !described[cut{h, peer}]
				described[cut{h, peer}], described[cut{peer, h}] = true, true
			}
		}
		hosts = slices.DeleteFunc(hosts, func(h string) bool { return slices.Contains(side.Hosts, h) })
		if fresh {
			out = append(out, side)
		}
	}
	return out
}

// sessions returns the sessions that expired because of a fault, each from the start of that fault.
func (r *Run) sessions() (out []result.PictureSession) {
	for _, e := range r.World.Trace.Events {
		var host, keeper string
		switch {
		case e.At < r.Origin || e.Host == nil:
			continue
		case e.Kind == "session-expired":
			host, keeper = e.Host.Name, "zookeeper"
		case e.Kind == "broker-fenced":
			host, keeper = e.Host.Name, "controller"
		case e.Kind == "route-removed":
			host, _, _ = strings.Cut(e.Text, " ")
			keeper = "namesrv"
		default:
			continue
		}
		from := sim.Time(-1)
		for _, f := range r.Injector.Windows {
			silences := f.To < 0 || f.To >= e.At || faults.KindOf(f.Action).Crashes
			if !f.Operation && f.TookHold && f.From <= e.At && silences && slices.Contains(f.Hosts, host) {
				from = max(from, f.From)
			}
		}
		s := result.PictureSession{Host: host, Keeper: keeper, From: r.seconds(from), To: r.seconds(e.At)}
		known := func(o result.PictureSession) bool { return o.Host == host && o.From == s.From }
		if from >= 0 && !slices.ContainsFunc(out, known) {
			out = append(out, s)
		}
	}
	return out
}

// lostPower reports whether a host lost power in (from, to].
func (r *Run) lostPower(h *sim.Host, from, to sim.Time) bool {
	return slices.ContainsFunc(r.World.Trace.Events, func(e sim.DomainEvent) bool {
		return e.Host == h && e.Kind == "host-down" && e.At > from && e.At <= to
	})
}

// wiped reports whether a host lost its disks in (from, to].
func (r *Run) wiped(h *sim.Host, from, to sim.Time) bool {
	return slices.ContainsFunc(r.Injector.Windows, func(f *faults.Window) bool {
		return faults.KindOf(f.Action).WipesDisk && f.From > from && f.From <= to && slices.Contains(f.Hosts, h.Name)
	})
}
