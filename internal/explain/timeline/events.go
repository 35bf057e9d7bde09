package timeline

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/explain/runview"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// events adds what the cluster and the clients did from a time on.
func (b *builder) events(since sim.Time) {
	b.initialShares(since)
	b.initialSources(since)
	for i, e := range b.run.Events {
		if e.At < since || b.merged[i] || isInternal(e.Partition) {
			continue
		}
		switch e.Kind {
		case "leader-elected", "promoted":
			if b.run.Model != "rocketmq" {
				b.elections(i)
			}
		case "consumer-assigned", "queues-assigned":
			b.rebalance(i)
		case "process-ready":
			b.startup(i)
		default:
			for _, describe := range []func(int, runview.Event) entry{b.failure, b.clientFailure, b.detection, b.recovery} {
				if found := describe(i, e); !found.text.IsZero() {
					found.at, found.host, found.repeats = e.At, e.Host, cmp.Or(found.repeats, found.text.En)
					b.add(found)
					break
				}
			}
		}
	}
	if b.run.Model == "rocketmq" {
		b.masters(since)
	}
	b.isrChanges(since)
}

// group is several events of one kind that happened together.
type group struct{ hosts, partitions, about []string }

// gather merges event i with the following ones of its kind that happen at about the same time and that match.
func (b *builder) gather(i int, match func(runview.Event) bool) (g group) {
	first := b.run.Events[i]
	for j := i; j < len(b.run.Events) && b.run.Events[j].At-first.At < simultaneous; j++ {
		e := b.run.Events[j]
		if e.Kind != first.Kind || b.merged[j] || isInternal(e.Partition) || match != nil && !match(e) {
			continue
		}
		b.merged[j] = true
		g.hosts, g.partitions = appendNew(g.hosts, e.Host), appendNew(g.partitions, e.Partition)
		g.about = appendNew(g.about, e.About...)
	}
	sortNames(g.hosts)
	sortNames(g.partitions)
	slices.Sort(g.about)
	return g
}

// gatherWitnesses merges the hosts that report the same thing as event i or, if there is only one, all that it reports.
func (b *builder) gatherWitnesses(i int) group {
	first := b.run.Events[i]
	g := b.gather(i, func(e runview.Event) bool { return slices.Equal(e.About, first.About) })
	if len(g.hosts) == 1 {
		g.about = appendNew(g.about, b.gather(i, func(e runview.Event) bool { return e.Host == first.Host }).about...)
		slices.Sort(g.about)
	}
	return g
}

// failure describes what goes wrong on a server without being injected.
func (b *builder) failure(i int, e runview.Event) entry {
	out := entry{kind: result.MomentFailure, weight: essential}
	sameHost := func(o runview.Event) bool { return o.Host == e.Host }
	sameText := func(o runview.Event) bool { return o.Text == e.Text }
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
	case "store-full":
		out.text = annotate(i18n.Textf("%s finds its disk too full at a periodic check and rejects messages", e.Host),
			b.timer(models.Broker, "diskSpaceWarningLevelRatio"))
		if len(b.leaders.ledBy(e.Host, e.At)) == 0 && b.run.Settings.Str(models.Topology, "mode") != "dledger" {
			out.text = i18n.Textf("%s finds its disk too full at a periodic check, which does not keep a slave from replicating", e.Host)
		}
		if r := b.result; r != nil && r.Ledger != nil && r.Ledger.Writes.Failed+r.Ledger.Writes.Unknown == 0 && len(b.leaders.partitions) > 1 &&
			e.At < b.run.Duration && len(b.leaders.ledBy(e.Host, e.At)) > 0 &&
			!slices.ContainsFunc(r.Harms, func(h result.Harm) bool { return h.Kind == result.HarmLost }) {
			out.text = i18n.Textf("%s; no send fails, and another broker group stores the messages", out.text)
		}
	case "file-forced-out":
		out.weight = notable
		out.text = annotate(i18n.Textf("%s deletes its oldest CommitLog file early to free disk space", e.Host),
			b.timer(models.Broker, "diskSpaceCleanForciblyRatio"))
	case "segments-deleted":
		if led := b.leaders.ledBy(e.Host, e.At); b.losesToRetention() && slices.Contains(led, e.Partition) {
			g := b.gather(i, func(o runview.Event) bool { return sameHost(o) && slices.Contains(led, o.Partition) })
			out.weight, out.repeats = notable, e.Kind+e.Host
			out.text = i18n.Textf("retention deletes the oldest segments of %s on %s", names(g.partitions), e.Host)
		}
	case "file-expired":
		if b.losesToRetention() && len(b.leaders.ledBy(e.Host, e.At)) > 0 {
			b.gather(i, sameHost)
			out.weight = notable
			out.text = annotate(i18n.Textf("%s deletes expired CommitLog files", e.Host), b.timer(models.Broker, "fileReservedTime"))
		}
	case "queue-deleted":
		queues := b.gather(i, sameText).partitions
		out.text = i18n.Pluralf(len(queues), "%s is deleted, because %s", "%s are deleted, because %s", names(queues), queueDeletions[e.Text])
	case "replica-offline":
		out.text = i18n.Textf("a log directory of %s fails, so its replicas of %s go offline",
			e.Host, names(b.gather(i, sameHost).partitions))
	case "replica-stuck":
		out.text = i18n.Textf("%s stops replicating %s, because the leader sends a corrupt batch", e.Host, e.Partition)
	case "alarm-set":
		if out.text = i18n.Textf("%s raises a memory alarm, which blocks all publishers", e.Host); e.Text == "disk" {
			out.text = i18n.Textf("%s raises a disk alarm at its periodic check of free space, which blocks all publishers", e.Host)
			if slices.ContainsFunc(b.run.Events, func(o runview.Event) bool { return o.Kind == "process-ready" && sameHost(o) && o.At == e.At }) {
				out.text = i18n.Textf("%s raises a disk alarm as it starts, which blocks all publishers", e.Host)
			}
		}
	case "node-paused":
		out.text = pauseOfNodes(b.gather(i, sameText).hosts, e.Text)
	case "tables-awaited":
		out.text = b.waitForTables(i)
	case "leader-lost":
		lost := slices.DeleteFunc(b.gather(i, nil).partitions, func(p string) bool {
			leader, _ := b.leaders.before(p, e.At+simultaneous/2)
			return leader != ""
		})
		if len(lost) == 0 {
			break
		}
		out.kind, out.weight = result.MomentInSync, notable
		out.text = i18n.Pluralf(len(lost), "%s goes offline: no replica is eligible to be its leader",
			"%s go offline: no replica is eligible to be their leader", names(lost))
	case "truncated":
		out.kind, out.weight = result.MomentInSync, notable
		var format i18n.Msg = "%s truncates its log of %s where it differs from the leader's"
		if b.run.Model == "kafka" && b.run.Settings.Quirk("truncate-hw") {
			format = "%s truncates its log of %s before it follows the leader"
		}
		out.text = i18n.Textf(format, e.Host, names(b.gather(i, sameHost).partitions))
	case "log-cut":
		out.kind, out.weight = result.MomentInSync, relevant
		g := b.gather(i, nil)
		out.text = i18n.Textf("log recovery on %s discards an incomplete or corrupt tail of %s", names(g.hosts), names(g.partitions))
	case "sync-started":
		out.kind, out.weight = result.MomentInSync, relevant
		out.text = b.mirrorSync(i)
	}
	return out
}

// losesToRetention reports whether retention has deleted messages that a group had not read.
func (b *builder) losesToRetention() bool {
	return b.result != nil && slices.ContainsFunc(b.result.Harms, func(h result.Harm) bool { return h.Cause == "retention" }) ||
		slices.ContainsFunc(b.run.Events, func(e runview.Event) bool { return e.Kind == "offset-reset" && len(e.About) > 2 })
}

// queueDeletions say why RabbitMQ deletes a queue on its own, by the setting that asks for it.
var queueDeletions = map[string]i18n.Msg{
	"auto-delete": "the last consumer has left (auto-delete)",
	"exclusive":   "the connection of the consumer has closed (exclusive)",
	"x-expires":   "there has been no consumer for too long (x-expires)",
}

// exit describes the end of a server's process, unless a fault already tells it.
func (b *builder) exit(i int, e runview.Event) entry {
	out := entry{kind: result.MomentFailure, weight: essential}
	_, reason, _ := strings.Cut(e.Text, ": ")
	injected := b.faultHolds(e.Host, e.At, func(f *faults.Window) bool { return stopsHost(f) && f.From == e.At })
	switch {
	case injected || reason == "killed":
	case b.run.Is(e.Host, runview.Client):
		for _, f := range b.run.Faults { // the command does not tell when it is the turn of each, or how long its shutdown takes
			if f.Operation && f.Action == "restart-client" && f.Op != nil && len(f.Hosts) <= maxConsumers && slices.Contains(f.Hosts, e.Host) &&
				f.From+simultaneous <= e.At && e.At <= f.To {
				out.kind, out.weight = result.MomentOperation, relevant
				out.text = i18n.Textf("%s has shut down, and is started again at %s", e.Host, clock(seconds(e.At+f.Op.Took)))
				out.because = b.slowClose(i)
			}
		}
	case e.Partition != "":
		out.text = i18n.Textf("the process of queue %s on %s crashes (%s)", e.Partition, e.Host, e.Message)
	case !strings.HasPrefix(reason, "stopped") && b.exitedBefore(i):
		out.text = i18n.Textf("%s is restarted automatically and exits again (%s)", e.Host, withoutService(e.Message))
	case !strings.HasPrefix(reason, "stopped"):
		out.text = i18n.Textf("%s exits on its own (%s)", e.Host, withoutService(e.Message))
		if j := b.nextOfProcess(i, 1); j >= 0 && b.run.Model != "kafka" && b.staysDownUntilDrain(e, b.run.Events[j]) {
			out.text = i18n.Textf("%s; no supervisor is simulated, so it stays down until mqsim restarts it at the end of the load, at %s",
				out.text, clock(seconds(b.run.Duration)))
		}
		if reason == "SIGBUS" && b.faultHolds(e.Host, e.At, func(f *faults.Window) bool { return f.Action == "disk-full" }) {
			out.because = i18n.T("it writes to a memory-mapped file, for which the full disk has no space")
		}
	case b.slowShutdown(i) > 0:
		out.text = i18n.Textf("%s completes its shutdown only now, after %s", e.Host, Length(seconds(b.slowShutdown(i))))
		out.because = b.whySlowShutdown(e, b.slowShutdown(i))
	case !b.faultHolds(e.Host, e.At, func(f *faults.Window) bool { return f.Action == "stop" }):
		out.kind, out.text = result.MomentOperation, i18n.Textf("%s shuts down", e.Host)
		restarted := slices.ContainsFunc(b.run.Faults, func(f faults.Window) bool {
			return f.Operation && f.Action == "restart" && f.From <= e.At && e.At <= f.To
		})
		if j := b.nextOfProcess(i, 1); restarted && !b.ongoing && j >= 0 && b.run.Events[j].Kind == "process-ready" {
			b.merged[j] = true
			out.text = i18n.Textf("%s shuts down, and is up again at %s", e.Host, clock(seconds(b.run.Events[j].At)))
		}
	}
	return out
}

// minShutdown is how long a graceful shutdown has to take before the timeline tells its end.
const minShutdown = 10 * sim.Second

// slowShutdown returns for how long a stop fault has been waiting for the end of a process in event i, if that is long.
func (b *builder) slowShutdown(i int) sim.Time {
	e, since := b.run.Events[i], sim.Time(0)
	if j := b.nextOfProcess(i, -1); j >= 0 {
		since = b.run.Events[j].At
	}
	for _, f := range b.run.Faults {
		if !f.Operation && f.Action == "stop" && f.TookHold && slices.Contains(f.Hosts, e.Host) && f.From >= since &&
			(e.At-f.From >= minShutdown || f.From <= e.At && f.To < e.At) {
			return e.At - f.From
		}
	}
	return 0
}

// whySlowShutdown returns what held up the controlled shutdown of a Kafka broker that exits in an event. It returns
// nothing if a fault slowed the broker itself meanwhile, because that may have taken the time.
func (b *builder) whySlowShutdown(e runview.Event, took sim.Time) (cause i18n.Text) {
	slowed := slices.ContainsFunc(b.run.Faults, func(f faults.Window) bool {
		return slices.Contains([]string{"disk-stall", "disk-slow", "pause", "cpu"}, f.Action) &&
			slices.Contains(f.Hosts, e.Host) && f.From < e.At && e.At-took < f.To
	})
	switch led := b.leaders.ledBy(e.Host, e.At-simultaneous); {
	case b.run.Model != "kafka" || slowed:
	case timeWithController(b.run, e.At-took, e.At) < took/2:
		cause = i18n.T("a controlled shutdown waits for an active controller to move the broker's leaderships, and the broker serves until then")
	case len(led) > 0 && took >= minShutdown:
		cause = i18n.Textf("its controlled shutdown has tried in vain to move the leadership of %s", b.partitions(led))
	}
	return cause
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
	if j < 0 || b.run.Events[j].Kind != "process-died" {
		return false
	}
	_, reason, _ := strings.Cut(b.run.Events[j].Text, ": ")
	return reason != "killed" && !strings.HasPrefix(reason, "stopped")
}

// withoutService removes the name of the process from the message of its end.
func withoutService(t i18n.Text) i18n.Text {
	trim := func(s string) string {
		return strings.TrimLeft(strings.TrimPrefix(s, models.ServerService), ": \uff1a")
	}
	return i18n.Text{En: trim(t.En), Zh: trim(t.Zh)}
}

func pauseOfNodes(hosts []string, why string) i18n.Text {
	n, who := len(hosts), names(hosts)
	switch winner, autoheal := strings.CutPrefix(why, "autoheal: "); {
	case autoheal:
		return i18n.Pluralf(n, "autoheal picks the side of %s and restarts %s, which discards its state",
			"autoheal picks the side of %s and restarts %s, which discard their state",
			strings.TrimSuffix(winner, " won"), who)
	case why == "pause_minority":
		return i18n.Pluralf(n, "%s sees no majority of the nodes and pauses (pause_minority)",
			"%s see no majority of the nodes and pause (pause_minority)", who)
	case why == "pause_if_all_down":
		return i18n.Pluralf(n, "%s sees none of the listed nodes and pauses (pause_if_all_down)",
			"%s see none of the listed nodes and pause (pause_if_all_down)", who)
	}
	return i18n.Pluralf(n, "%s detects a partial partition and pauses", "%s detect a partial partition and pause", who)
}

// mirrorSync describes the synchronisations that begin together with event i, and how long they take.
func (b *builder) mirrorSync(i int) i18n.Text {
	queues := b.gather(i, nil).partitions
	pending := queues
	for k, e := range b.run.Events[i:] {
		goesOn := func(o runview.Event) bool { // with a mirror that has started a moment later
			return o.Kind == b.run.Events[i].Kind && o.Partition == e.Partition && o.At-b.run.Events[i].At <= simultaneous
		}
		if first := b.run.Events[i]; len(queues) == 1 && e.Host == first.Host && (e.Kind == "host-down" || e.Kind == "process-died" && e.Partition == "") {
			return i18n.Textf("mirror synchronisation of %s begins, and is cut short when %s goes down at %s", names(queues), e.Host, clock(seconds(e.At)))
		}
		if e.Kind != "sync-finished" || slices.ContainsFunc(b.run.Events[i+k:], goesOn) {
			continue
		}
		if pending = without(pending, []string{e.Partition}); len(pending) == 0 {
			return i18n.Pluralf(len(queues), "the mirrors of %s are synchronised, which takes %s", "the mirrors of %s are synchronised, which takes up to %s",
				names(queues), Length(seconds(e.At-b.run.Events[i].At)))
		}
	}
	return i18n.Textf("mirror synchronisation of %s begins", names(queues))
}

// minTableWait is how long a booting RabbitMQ node has to wait for its peers before the timeline tells it.
const minTableWait = 2 * sim.Second

func (b *builder) waitForTables(i int) i18n.Text {
	first := b.run.Events[i]
	until := b.run.Ended
	for _, e := range b.run.Events[i+1:] {
		if e.Host == first.Host && (e.Kind == "tables-loaded" || e.Kind == "process-died" || e.Kind == "host-down") {
			until = e.At
			break
		}
	}
	// With all peers up, the time goes to the node's own slow disk.
	absent := slices.ContainsFunc(b.run.HostsOf(runview.Broker), func(h string) bool { return h != first.Host && b.isKilled(h, first.At) })
	slowed := b.faultHolds(first.Host, first.At, func(f *faults.Window) bool { return strings.HasPrefix(f.Action, "disk-") })
	if until-first.At < minTableWait || slowed && !absent {
		return i18n.Text{}
	}
	return i18n.Textf("%s cannot finish booting: it is waiting for the schema tables of its peers", first.Host)
}

// addSlowLink makes the expiry of a session a failure of its own if the broker was running, and only its links were impaired.
func (b *builder) addSlowLink(expiry *entry, broker string, at sim.Time) {
	slows := func(f *faults.Window) bool {
		return f.Action == "bandwidth" || f.Action == "loss" || f.Action == "delay"
	}
	other := func(f faults.Window) bool {
		return !slows(&f) && f.From <= at && (f.Operation || f.Action == "partition" || slices.Contains(f.Hosts, broker))
	}
	if b.faultHolds(broker, at, slows) && !b.isKilled(broker, at) && !slices.ContainsFunc(b.run.Faults, other) {
		expiry.kind, expiry.weight, expiry.repeats = result.MomentFailure, essential, expiry.text.En
		expiry.because = i18n.Textf("%s is running, but none of its heartbeats has arrived in time over the impaired network", broker)
	}
}

// staysDownUntilDrain reports whether nothing in the load restarts a process after its exit. next is its next event.
func (b *builder) staysDownUntilDrain(exit, next runview.Event) bool {
	return !b.ongoing && exit.At < b.run.Duration && next.At >= b.run.Duration && !slices.ContainsFunc(b.run.Faults, func(f faults.Window) bool {
		return f.To >= exit.At && (stopsHost(&f) && slices.Contains(f.Hosts, exit.Host) || f.Action == "restart" || f.Action == "start")
	})
}

// detection describes how the cluster learns of a failure.
func (b *builder) detection(i int, e runview.Event) entry {
	out := entry{kind: result.MomentNoticed, weight: relevant}
	switch e.Kind {
	case "session-expired":
		if hosts := b.gather(i, nil).hosts; hosts[0] != "" {
			out.text = i18n.Pluralf(len(hosts), "the ZooKeeper session of %s expires",
				"the ZooKeeper sessions of %s expire", names(hosts))
			b.addSlowLink(&out, hosts[0], e.At)
		}
	case "broker-fenced":
		out.text = i18n.Textf("the controller fences %s", names(b.gather(i, nil).hosts))
		b.addSlowLink(&out, e.Host, e.At)
	case "node-down":
		g := b.gatherWitnesses(i)
		out.text = i18n.Pluralf(len(g.hosts), "%s marks %s down", "%s mark %s down", names(g.hosts), names(g.about))
		if strings.Contains(e.Text, "tick") {
			out.text = annotate(out.text, b.timer(models.Broker, "net_ticktime"))
		}
	case "master-elected":
		if elected, _, _ := strings.Cut(e.Text, " "); b.isDown(elected, e.At) {
			out.weight = notable
			out.text = i18n.Textf("the controller, unaware that %s has failed, elects it master, which makes it the only member of the SyncStateSet", elected)
		} else if old := b.runningMaster(elected, e.At); old != "" && !slices.ContainsFunc(b.run.Faults, func(f faults.Window) bool {
			return f.Operation && f.From <= e.At || stopsHost(&f) && slices.Contains(f.Hosts, old)
		}) {
			out.weight = notable
			out.text = i18n.Textf("the controller elects %s: the master, %s, is running, but the controller has no current heartbeat from it", elected, old)
		}
	case "slave-silent":
		slaves := b.gather(i, func(o runview.Event) bool { return o.Host == e.Host }).about
		out.weight = incidental
		out.text = annotate(i18n.Textf("%s closes the silent replication connection of %s", e.Host, names(slaves)),
			b.timer(models.Broker, "haHousekeepingInterval"))
	case "route-removed":
		g := b.gatherWitnesses(i)
		out.text = i18n.Pluralf(len(g.hosts), "%s removes %s from its routes", "%s remove %s from their routes",
			names(g.hosts), names(g.about))
		if !strings.Contains(e.Text, "silent for") && !strings.Contains(e.Text, "idle for") {
			if strings.Contains(e.Text, "connection closed") && !slices.ContainsFunc(g.about, func(h string) bool { return b.isDown(h, e.At) }) {
				out.text = i18n.Textf("%s until the next registration, because the connection has closed", out.text)
			}
			break
		}
		out.text = i18n.Textf("%s after missed heartbeats", out.text)
		if len(g.hosts) == 1 && b.faultHolds(e.Host, e.At-simultaneous, func(f *faults.Window) bool { return f.Action == "pause" }) {
			out.because = i18n.T("it has handled no heartbeat while it was frozen; it lists a running broker again when that next registers")
		}
	case "partition-detected":
		if !strings.HasPrefix(e.Text, "autoheal") {
			hosts := b.gather(i, func(o runview.Event) bool { return !strings.HasPrefix(o.Text, "autoheal") }).hosts
			out.weight = notable
			out.text = i18n.Pluralf(len(hosts), "%s reconnects and detects that the cluster was partitioned",
				"%s reconnect and detect that the cluster was partitioned", names(hosts))
		}
	case "sync-state-set":
		out.kind = result.MomentInSync
		out.text = i18n.Textf("the SyncStateSet of %s becomes {%s}", b.partitions([]string{e.Partition}),
			strings.Join(b.syncStateSet(e), ", "))
	}
	return out
}

// syncStateSet returns the hosts of a SyncStateSet, which its event lists by the IDs that the controller has assigned.
func (b *builder) syncStateSet(set runview.Event) (hosts []string) {
	for id := range strings.SplitSeq(strings.Trim(set.Text, "{}"), ", ") {
		host := id
		for _, e := range b.run.Events {
			if e.Kind == "replica-id" && e.Partition == set.Partition && e.Text == id {
				host = e.Host
			}
		}
		hosts = append(hosts, host)
	}
	slices.Sort(hosts)
	return hosts
}

// timer names the setting that decides when something happens, with its value; nothing if the version lacks it.
func (b *builder) timer(section models.Section, name string) i18n.Text {
	if value := (&system{run: b.run}).value(section, name); value != "" && (!b.run.External || section == models.Broker) {
		return i18n.Raw(name + "=" + value)
	}
	return i18n.Text{}
}

// minVacancy is how long a cluster has to be without an active controller before the timeline tells it.
const minVacancy = 10 * sim.Second

// recovery describes how the cluster returns to normal.
func (b *builder) recovery(i int, e runview.Event) entry {
	out := entry{kind: result.MomentBack, weight: notable}
	switch e.Kind {
	case "controller-elected":
		out.kind = result.MomentTakesOver
		out.text = i18n.Textf("%s becomes the active controller", e.Host)
		terms := controllerTerms(b.run)
		if k := slices.IndexFunc(terms, func(t term) bool { return t.from == e.At }); k > 0 && e.At-terms[k-1].to >= minVacancy {
			out.text = i18n.Textf("%s; there was none for %s", out.text, Length(seconds(e.At-terms[k-1].to)))
		}
	case "zk-leader-elected":
		out.kind, out.weight = result.MomentTakesOver, relevant
		out.text = i18n.Textf("%s is elected ZooKeeper leader", e.Host)
	case "client-reconnected":
		if b.run.Model == "rabbitmq" && b.run.Is(e.Host, runview.Client) {
			hosts := b.gather(i, func(o runview.Event) bool { return o.Text == e.Text }).hosts
			out.weight, out.repeats = incidental, e.Kind+names(hosts).En // it may be to another node each time
			out.text = i18n.Pluralf(len(hosts), "%s reconnects to %s", "%s reconnect to %s", names(hosts), strings.TrimPrefix(e.Text, "to "))
		}
	case "host-up":
		if b.run.Is(e.Host, runview.Client) {
			hosts := b.gather(i, func(o runview.Event) bool { return b.run.Is(o.Host, runview.Client) }).hosts
			out.weight = incidental
			out.text = i18n.Pluralf(len(hosts), "the machine of %s has booted", "the machines of %s have booted", names(hosts))
		}
	case "node-resumed":
		hosts := b.gather(i, nil).hosts
		out.text = i18n.Pluralf(len(hosts), "%s starts again", "%s start again", names(hosts))
	case "alarm-cleared":
		out.kind = result.MomentUndone
		if out.text = i18n.Textf("the memory alarm of %s clears", e.Host); e.Text == "disk" {
			out.text = i18n.Textf("the disk alarm of %s clears at its next check of free space", e.Host)
		}
	case "store-writable":
		out.kind, out.text = result.MomentUndone, i18n.Textf("%s finds enough free disk space at its next check and accepts messages again", e.Host)
	case "slave-ahead", "slave-in-step":
		return b.slaveProgress(i, e)
	case "reassignment-finished":
		out.kind = result.MomentInSync
		out.text = i18n.Textf("the reassignment of %s completes", names(b.gather(i, nil).partitions))
	}
	return out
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
		return o.Host == e.Host || !b.run.Is(o.Host, runview.Client) && other == start
	}).hosts
	n, who := len(hosts), names(hosts)
	text := i18n.Pluralf(n, "%s is up again", "%s are up again", who)
	key := text.En
	switch {
	case booted >= 0 && start >= 0:
		text = i18n.Textf("%s; booting the OS took %s and starting the process %s",
			text, Length(seconds(booted-start)), Length(seconds(e.At-booted)))
	case start >= 0:
		text = i18n.Textf("%s, %s after the restart at %s", text, Length(seconds(e.At-start)), clock(seconds(start)))
	}
	b.add(entry{at: e.At, host: hosts[0], kind: result.MomentBack, weight: notable, text: text, repeats: key,
		because: b.slowStartup(e, max(start, booted))})
}

// slowStartup explains a Kafka broker that had to wait for the metadata quorum before it loaded its logs, or for its
// registration afterwards.
func (b *builder) slowStartup(ready runview.Event, start sim.Time) i18n.Text {
	loaded := sim.Time(-1)
	for _, e := range b.run.Events {
		if e.Kind == "logs-loaded" && e.Host == ready.Host && e.At >= start && e.At <= ready.At {
			loaded = e.At
		}
	}
	if start < 0 || loaded < 0 {
		return i18n.Text{}
	}
	var awaited i18n.Text
	elected := sim.Time(-1) // the quorum's last election before the logs were loaded
	for _, e := range b.run.Events {
		switch {
		case e.At > start && e.At <= loaded && (e.Kind == "zk-leader-elected" || e.Kind == "controller-elected" && strings.HasPrefix(e.Text, "quorum")):
			elected = e.At
		case e.At <= loaded || e.At > ready.At || ready.At-loaded < 2*simultaneous:
		case e.Host == ready.Host && (e.Kind == "broker-fenced" || e.Kind == "session-expired"):
			awaited = i18n.Textf("its previous session had ended at %s", clock(seconds(e.At)))
		case e.Kind == "controller-elected" || e.Kind == "zk-leader-elected":
			awaited = i18n.Textf("the metadata quorum had a leader again at %s", clock(seconds(e.At)))
		}
	}
	const longStart = 10 * sim.Second // a shorter start needs no explanation
	quorum := i18n.Textf("%s could finish starting only after the metadata quorum had a leader again at %s", ready.Host, clock(seconds(elected)))
	switch waited := elected >= 0 && loaded-elected < (elected-start)/4 && (elected-start > longStart || !awaited.IsZero()); {
	case waited && awaited.IsZero():
		return quorum
	case waited:
		return i18n.Textf("%s, and could register only after %s", quorum, awaited)
	case awaited.IsZero():
		return awaited
	}
	return i18n.Textf("the process took %s to start, and could register only after %s", Length(seconds(loaded-start)), awaited)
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
	for _, e := range b.run.Events[:i] {
		switch {
		case e.Host != host:
		case e.Kind == "process-died" || e.Kind == "host-down" || e.Kind == "process-ready":
			down, booted = e.At, -1
		case e.Kind == "host-up":
			booted = e.At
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
