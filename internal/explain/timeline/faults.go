package timeline

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/explain/runview"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// faults adds the start and the end of every fault that took hold, and every operation.
func (b *builder) faults() {
	for _, f := range mergeHosts(b.run.Faults) {
		if f.Operation {
			if f.From >= 0 && f.Action != "wait" {
				text := Operation(b.run.Model, &f)
				b.add(entry{at: f.From, kind: result.MomentOperation, fault: f.Name, weight: essential, text: text, repeats: text})
			}
			continue
		}
		host, subject := "", b.hosts(f.Hosts)
		if len(f.Hosts) == 1 {
			host, subject = f.Hosts[0], b.withRole(f.Hosts[0], f.From)
		}
		start := entry{at: f.From, host: host, kind: result.MomentFault, fault: f.Name, weight: essential}
		end := entry{at: f.To, host: host, kind: result.MomentUndone, weight: notable}
		if f.Spec != nil && f.Spec.Every > 0 {
			start.repeats, end.repeats = seriesOf("start "+f.Name, f.Hosts...), seriesOf("end "+f.Name, f.Hosts...) // the hosts may differ each time
		}
		if f.TookHold {
			start.text = b.faultStart(&f, subject)
			if f.Permanent && f.To == runview.Never {
				start.text = annotate(start.text, i18n.T("permanently"))
			}
			b.add(start)
		}
		supervised := f.Action == "kill" && strings.HasPrefix(processOf(&f), "queue") // its supervisor restarts it, not the end of the fault
		if (f.TookHold || f.Absorbed) && !supervised && f.To > f.From && f.To <= b.run.Ended {
			b.faultEnd(&f, end)
		}
	}
}

// mergeHosts makes one window of those that one fault opened on several hosts at the same time.
func mergeHosts(windows []faults.Window) (merged []faults.Window) {
	for _, f := range windows {
		if n := len(merged) - 1; n >= 0 && !f.Operation && len(f.Sides) == 0 {
			if last := &merged[n]; last.Name == f.Name && last.From == f.From && last.To == f.To && last.TookHold == f.TookHold {
				last.Hosts = slices.Concat(last.Hosts, f.Hosts)
				continue
			}
		}
		merged = append(merged, f)
	}
	return merged
}

// faultEnd adds the end of a fault. It claims a recovery only for hosts on which no other such fault holds.
func (b *builder) faultEnd(f *faults.Window, e entry) {
	held := b.stillHeld(f)
	free := *f
	free.Hosts = sliceutil.Without(f.Hosts, held)
	if len(f.Sides) > 0 {
		free.Hosts = f.Hosts
	}
	switch {
	case len(held) > 0 && len(f.Sides) > 0:
		e.text = i18n.Textf("the network fault that began at %s ends, but another one still affects %s",
			clock(result.Seconds(f.From)), names(held))
	case len(free.Hosts) == 0 && stopsHost(f):
		e.text = i18n.Textf("the restart of %s is due, but another fault prevents it", names(held))
	case len(free.Hosts) == 0 && f.Action == "pause" && b.faultHolds(held[0], f.To, stopsHost):
		return // the frozen process is gone
	case len(free.Hosts) == 0:
		e.text = i18n.Textf("the fault that began at %s ends, but another one still affects %s",
			clock(result.Seconds(f.From)), names(held))
	default:
		e.text = endOfFault(&free, b.hosts(free.Hosts))
		if e.text.IsZero() {
			return
		}
		if f.Action == "disk-error" && len(f.Hosts) == 1 && b.hasOfflineDirectory(f.Hosts[0], f.To) {
			e.text = i18n.Textf("%s, but its failed log directory stays offline until it restarts", e.text)
		}
		if f.Action == "stop" && !b.ongoing && !slices.ContainsFunc(b.run.Events, func(o runview.Event) bool {
			return o.Kind == "process-died" && o.At >= f.From && o.At <= f.To && slices.Contains(f.Hosts, o.Host)
		}) {
			return // it is still shutting down
		}
		if stopsHost(f) && !cutsPower(f) && b.becomesReady(free.Hosts, f.To) {
			e.weight = detail // the entry for the end of the startup mentions it
		}
	}
	if f.To == b.run.Duration && !b.run.External {
		e.text = i18n.Textf("the load ends, and %s", e.text)
	}
	if end := (faultEnd{e.at, e.text}); !b.faultEnds[end] {
		b.faultEnds[end] = true
		b.add(e)
	}
}

// faultEnd is what makes the ends of two faults one entry.
type faultEnd struct {
	at   sim.Time
	text i18n.Text
}

// hasOfflineDirectory reports whether a Kafka broker runs with a failed log directory at a time.
func (b *builder) hasOfflineDirectory(host string, at sim.Time) (offline bool) {
	for _, e := range b.run.Events {
		if e.Host == host && e.At <= at && (e.Kind == "replica-offline" || e.Kind == "process-died" || e.Kind == "host-down") {
			offline = e.Kind == "replica-offline"
		}
	}
	return offline
}

// stillHeld returns the hosts of a fault on which another fault with the same effect outlasts it.
func (b *builder) stillHeld(f *faults.Window) (held []string) {
	for _, other := range b.windows.Touching(f.To, f.To) {
		o := &other
		same := (o.Action == f.Action && processOf(o) == processOf(f)) ||
			(stopsHost(f) && stopsHost(o) && (processOf(o) == processOf(f) || cutsPower(o))) ||
			(f.Action == "pause" && stopsHost(o)) ||
			(len(f.Sides) > 0 && o.Action == "partition")
		if o.Operation || !same || (!o.TookHold && !o.Absorbed) || o.To == f.To {
			continue
		}
		if cutsPower(f) && !cutsPower(o) {
			continue // the power does return, although the process stays down
		}
		if len(f.Sides) > 0 {
			held = sliceutil.AppendNew(held, o.Hosts...) // every link between the sides of f may belong to it too
			continue
		}
		held = sliceutil.AppendNew(held, sliceutil.Without(f.Hosts, sliceutil.Without(f.Hosts, o.Hosts))...)
	}
	return held
}

func cutsPower(f *faults.Window) bool { return faults.KindOf(f.Action).CutsPower }

func stopsHost(f *faults.Window) bool { return !f.Operation && faults.KindOf(f.Action).EndsProcess }

// processOf returns the process that a fault is aimed at, or "" for the main process of its hosts.
func processOf(f *faults.Window) string {
	switch s := f.Spec; {
	case s == nil || s.Process == "server":
		return ""
	case s.ProcArg != "":
		return s.Process + "(" + s.ProcArg + ")"
	default:
		return s.Process
	}
}

// isKilled reports whether a host is dead or frozen at a time, and is not about to finish starting. Kafka's roles do
// not show that once the host is elected.
func (b *builder) isKilled(host string, at sim.Time) bool {
	for _, i := range slices.Backward(b.run.EventsOf(host, at+transition)) {
		switch e := &b.run.Events[i]; e.Kind {
		case "process-died", "host-down", "process-paused":
			if e.At <= at {
				return true
			}
		case "process-ready", "process-resumed", "broker-registered":
			return false
		}
	}
	return false
}

// faultHolds reports whether a matching fault is in force on a host at a time.
func (b *builder) faultHolds(host string, at sim.Time, match func(*faults.Window) bool) bool {
	for i := range b.run.Faults {
		if f := &b.run.Faults[i]; !f.Operation && f.From <= at && at <= f.To && slices.Contains(f.Hosts, host) && match(f) {
			return true
		}
	}
	return false
}

// becomesReady reports whether every host is a server that becomes ready between the given time and the end of the load, without dying first.
func (b *builder) becomesReady(hosts []string, after sim.Time) bool {
	return !slices.ContainsFunc(hosts, func(h string) bool {
		i := slices.IndexFunc(b.run.Events, func(e runview.Event) bool {
			return e.Host == h && e.At > after && (e.Kind == "process-ready" || e.Kind == "process-died")
		})
		return i < 0 || b.run.Is(h, runview.Client) || b.run.Events[i].Kind != "process-ready" || b.run.Events[i].At >= b.run.Duration
	})
}
