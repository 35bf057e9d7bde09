package timeline

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/explain/runview"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// hostEvent describes what happens to a machine or its process without being injected.
func (b *builder) hostEvent(i int, e runview.Event) entry {
	out := entry{kind: result.MomentFailure, weight: essential}
	switch e.Kind {
	case "process-died":
		return b.exit(i, e)
	case "shutdown-begun": // an operator's command for several brokers does not tell when it is the turn of each
		if slices.ContainsFunc(b.run.Faults, func(f faults.Window) bool {
			return f.Operation && (f.Action == "restart" || f.Action == "stop") && f.From+simultaneous <= e.At && e.At <= f.To
		}) {
			out.kind, out.weight = result.MomentOperation, relevant
			out.text = i18n.Textf("%s begins its controlled shutdown", e.Host)
		}
	case "disk-full":
		if !b.faultHolds(e.Host, e.At, func(f *faults.Window) bool {
			return f.Action == "disk-full" && f.Spec.Free <= 0 && (f.Spec.Fill < 0 || f.Spec.Fill >= 1_000_000)
		}) {
			out.text = i18n.Textf("the disk of %s becomes full", e.Host)
		}
	case "host-up":
		if b.run.Is(e.Host, runview.Client) {
			hosts := b.gather(i, func(o runview.Event) bool { return b.run.Is(o.Host, runview.Client) }).hosts
			out.kind, out.weight = result.MomentBack, incidental
			out.text = i18n.Pluralf(len(hosts), "the machine of %s has booted", "the machines of %s have booted", names(hosts))
		}
	}
	return out
}

// messageStore is a process within a RabbitMQ node, which can outlive it.
const messageStore = "message store"

// exit describes the end of a process, unless a fault already tells it.
func (b *builder) exit(i int, e runview.Event) entry {
	out := entry{kind: result.MomentFailure, weight: essential}
	process, reason, _ := strings.Cut(e.Text, ": ")
	injected := b.faultHolds(e.Host, e.At, func(f *faults.Window) bool { return stopsHost(f) && f.From == e.At })
	switch {
	case injected || reason == "killed":
	case b.run.Is(e.Host, runview.Client) && strings.HasPrefix(reason, "killed"):
		out.text = i18n.Textf("%s is killed, because it has not shut down within its grace period", e.Host)
	case b.run.Is(e.Host, runview.Client):
		return b.clientRestart(e)
	case e.Partition != "":
		out.text = i18n.Textf("the process of queue %s on %s crashes (%s)", e.Partition, e.Host, e.Message)
	case process == messageStore:
		out.text = i18n.Textf("the virtual host on %s crashes (%s)", e.Host, e.Message)
	case strings.HasPrefix(reason, "stopped"):
		return b.shutdown(i, e)
	case b.exitedBefore(i):
		out.text = i18n.Textf("%s is restarted automatically and exits again (%s)", e.Host, withoutService(e.Message))
	default:
		out.text = b.noteMissingSupervisor(i, i18n.Textf("%s exits on its own (%s)", e.Host, withoutService(e.Message)))
	}
	return out
}

// noteMissingSupervisor adds to the text of the exit in event i that nothing restarts the process, if that is so.
func (b *builder) noteMissingSupervisor(i int, text i18n.Text) i18n.Text {
	next := b.nextOfProcess(i, 1)
	if next < 0 || b.run.Model == "kafka" || !b.staysDownUntilDrain(b.run.Events[i], b.run.Events[next]) {
		return text
	}
	return i18n.Textf("%s; no supervisor is simulated, so it stays down until mqsim restarts it at the end of the load, at %s",
		text, clock(result.Seconds(b.run.Duration)))
}

// FindExits returns the servers whose process ended on its own since the load began, in order of time.
func FindExits(run *runview.Run) (exits []result.Exit) {
	b := &builder{run: run}
	for i, e := range run.Events {
		if e.At < 0 || !isOwnExit(e) || run.Is(e.Host, runview.Client) {
			continue
		}

		if k := slices.IndexFunc(exits, func(exit result.Exit) bool { return exit.Host == e.Host }); k >= 0 {
			if e.At <= run.Ended { // later repetitions would only count how long mqsim waits for the cluster to settle
				exits[k].Times++
			}
			continue
		}
		text := i18n.Textf("%s exits on its own at %s (%s)", e.Host, clock(result.Seconds(e.At)), withoutService(e.Message))
		exits = append(exits, result.Exit{Host: e.Host, At: result.Seconds(e.At), Times: 1, Text: i18n.Typeset(b.noteMissingSupervisor(i, text))})
	}

	for i, exit := range exits {
		if exit.Times > 1 {
			exits[i].Text = i18n.Textf("%s; it exits %d times in all", exit.Text, exit.Times)
		}
	}
	return exits
}

// isOwnExit reports whether an event is the end of a process that was neither killed nor shut down.
func isOwnExit(e runview.Event) bool {
	process, reason, _ := strings.Cut(e.Text, ": ")
	return e.Kind == "process-died" && e.Partition == "" && process != messageStore && reason != "killed" && !strings.HasPrefix(reason, "stopped")
}

// clientRestart tells when it is a client's turn in a rolling restart.
func (b *builder) clientRestart(e runview.Event) entry {
	out := entry{kind: result.MomentOperation, weight: relevant}
	for _, f := range b.run.Faults {
		restarts := f.Action == "restart-client" && f.Op != nil && len(f.Hosts) <= maxConsumers && slices.Contains(f.Hosts, e.Host)
		if restarts && f.From+simultaneous <= e.At && e.At <= f.To {
			out.text = i18n.Textf("%s has shut down, and is started again at %s", e.Host, clock(result.Seconds(e.At+f.Op.Took)))
		}
	}
	return out
}

// shutdown describes the graceful end of a server in event i.
func (b *builder) shutdown(i int, e runview.Event) entry {
	out := entry{kind: result.MomentOperation, weight: essential}
	restarts := func(f faults.Window) bool { return f.Action == "restart" && f.From <= e.At && e.At <= f.To }
	switch took, next := b.slowShutdown(i), b.nextOfProcess(i, 1); {
	case took > 0:
		out.kind, out.text = result.MomentFailure, i18n.Textf("%s completes its shutdown only now, after %s", e.Host, Length(result.Seconds(took)))
	case b.faultHolds(e.Host, e.At, func(f *faults.Window) bool { return f.Action == "stop" }):
	case slices.ContainsFunc(b.run.Faults, restarts) && !b.ongoing && next >= 0 && b.run.Events[next].Kind == "process-ready":
		b.merged[next] = true
		out.text = i18n.Textf("%s shuts down, and is up again at %s", e.Host, clock(result.Seconds(b.run.Events[next].At)))
	default:
		out.text = i18n.Textf("%s shuts down", e.Host)
	}
	return out
}

// slowShutdown returns for how long a stop fault has been waiting for the end of a process in event i, if that is long.
func (b *builder) slowShutdown(i int) sim.Time {
	e, since := b.run.Events[i], sim.Time(0)
	if j := b.nextOfProcess(i, -1); j >= 0 {
		since = b.run.Events[j].At
	}
	for _, f := range b.run.Faults {
		if !f.Operation && f.Action == "stop" && f.TookHold && slices.Contains(f.Hosts, e.Host) && f.From >= since &&
			(e.At-f.From >= prolonged || (f.From <= e.At && f.To < e.At)) {
			return e.At - f.From
		}
	}
	return 0
}

// nextOfProcess returns the next start or end of a process on the host of event i, or with step -1 the previous one;
// -1 if there is none.
func (b *builder) nextOfProcess(i, step int) int {
	for j := i + step; j >= 0 && j < len(b.run.Events); j += step {
		e := &b.run.Events[j]
		if e.Host == b.run.Events[i].Host && e.Partition == "" &&
			(e.Kind == "process-ready" || e.Kind == "process-died" || e.Kind == "host-down") {
			return j
		}
	}
	return -1
}

// exitedBefore reports whether the process that ends in event i has not been ready since it last ended by itself.
func (b *builder) exitedBefore(i int) bool {
	j := b.nextOfProcess(i, -1)
	return j >= 0 && isOwnExit(b.run.Events[j])
}

// withoutService removes the name of the process from the message of its end.
//
//mqsim:typography the sentence names the host instead
func withoutService(t i18n.Text) i18n.Text {
	trim := func(s string) string {
		return strings.TrimLeft(strings.TrimPrefix(s, models.ServerService), ": \uff1a")
	}
	return i18n.Text{En: trim(t.En), Zh: trim(t.Zh)}
}

// staysDownUntilDrain reports whether nothing in the load restarts a process after its exit. next is its next event.
func (b *builder) staysDownUntilDrain(exit, next runview.Event) bool {
	return !b.ongoing && exit.At < b.run.Duration && next.At >= b.run.Duration && !slices.ContainsFunc(b.run.Faults, func(f faults.Window) bool {
		return f.To >= exit.At && ((stopsHost(&f) && slices.Contains(f.Hosts, exit.Host)) || f.Action == "restart" || f.Action == "start")
	})
}

// startup adds the servers that finish starting together with event i, and how long that took.
func (b *builder) startup(i int) {
	e := b.run.Events[i]
	if b.run.Is(e.Host, runview.Client) || b.neverStopped(e.Host, i) {
		return
	}
	start, booted := b.startOf(e.Host, i)
	hosts := b.gather(i, func(o runview.Event) bool {
		j := slices.IndexFunc(b.run.Events, func(x runview.Event) bool { return x.At == o.At && x.Host == o.Host })
		other, _ := b.startOf(o.Host, j)
		return o.Host == e.Host || (!b.run.Is(o.Host, runview.Client) && other == start)
	}).hosts
	n, who := len(hosts), names(hosts)
	text := i18n.Pluralf(n, "%s is up again", "%s are up again", who)
	key := text
	switch {
	case booted >= 0 && start >= 0:
		text = i18n.Textf("%s; booting the OS took %s and starting the process %s",
			text, Length(result.Seconds(booted-start)), Length(result.Seconds(e.At-booted)))
	case start >= 0:
		text = i18n.Textf("%s, %s after the restart at %s", text, Length(result.Seconds(e.At-start)), clock(result.Seconds(start)))
	}
	b.add(entry{at: e.At, host: hosts[0], kind: result.MomentBack, weight: notable, text: text, repeats: key})
}

// neverStopped reports whether host ran without interruption until event i. A ZooKeeper server also becomes ready when
// its ensemble regains a quorum.
func (b *builder) neverStopped(host string, i int) bool {
	if j := b.nextOfProcess(i, -1); j >= 0 && b.run.Events[j].Kind == "process-ready" && b.run.Events[j].Text == b.run.Events[i].Text {
		return true
	}
	return !slices.ContainsFunc(b.run.Faults, func(f faults.Window) bool { return slices.Contains(f.Hosts, host) }) &&
		!slices.ContainsFunc(b.run.Events[:i], func(e runview.Event) bool {
			return e.Host == host && (e.Kind == "process-died" || e.Kind == "host-down")
		})
}

// startOf returns when the fault ended that had kept a host down before event i, and when the host's operating system
// had booted. Either is -1 if it does not apply.
func (b *builder) startOf(host string, i int) (start, booted sim.Time) {
	ready := b.run.Events[i].At
	start, booted = -1, -1
	down := sim.Time(0)
	for _, j := range slices.Backward(b.run.EventsOf(host, ready)) {
		e := &b.run.Events[j]
		if j < i && (e.Kind == "process-died" || e.Kind == "host-down" || e.Kind == "process-ready") {
			down = e.At
			break
		}
		if j < i && e.Kind == "host-up" {
			booted = max(booted, e.At)
		}
	}
	for j := range b.run.Faults {
		if f := &b.run.Faults[j]; stopsHost(f) && slices.Contains(f.Hosts, host) && f.To >= down && f.To <= ready {
			start = max(start, f.To)
		}
	}
	if booted < start {
		booted = -1
	}
	return start, booted
}
