package timeline

import (
	"slices"
	"sort"
	"strings"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/explain/runview"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// rocketMQStoreEvent describes how a broker manages its disk space.
func (b *builder) rocketMQStoreEvent(i int, e runview.Event) entry {
	out := entry{kind: result.MomentFailure, weight: essential}
	switch e.Kind {
	case "store-full":
		out.text = annotate(i18n.Textf("%s finds its disk too full at a periodic check and rejects messages", e.Host),
			b.timer(models.Broker, "diskSpaceWarningLevelRatio"))
		if len(b.leaders.ledBy(e.Host, e.At)) == 0 && b.run.Settings.Str(models.Topology, "mode") != "dledger" {
			out.text = i18n.Textf("%s finds its disk too full at a periodic check, which does not keep a slave from replicating", e.Host)
		}
	case "store-writable":
		out.kind, out.weight = result.MomentUndone, notable
		out.text = i18n.Textf("%s finds enough free disk space at its next check and accepts messages again", e.Host)
	case "file-forced-out":
		out.weight = notable
		out.text = annotate(i18n.Textf("%s deletes its oldest CommitLog file early to free disk space", e.Host),
			b.timer(models.Broker, "diskSpaceCleanForciblyRatio"))
	case "file-expired":
		if b.losesToRetention() && len(b.leaders.ledBy(e.Host, e.At)) > 0 {
			b.gather(i, sameHost(e))
			out.weight = notable
			out.text = annotate(i18n.Textf("%s deletes expired CommitLog files", e.Host), b.timer(models.Broker, "fileReservedTime"))
		}
	}
	return out
}

// rocketMQClusterEvent describes replication, and how NameServers and controllers react to failures.
func (b *builder) rocketMQClusterEvent(i int, e runview.Event) entry {
	out := entry{kind: result.MomentNoticed, weight: relevant}
	switch e.Kind {
	case "master-elected":
		if elected, _, _ := strings.Cut(e.Text, " "); b.isDown(elected, e.At) {
			out.weight = notable
			out.text = i18n.Textf("the controller, unaware that %s has failed, elects it master, which makes it the only member of the SyncStateSet", elected)
		} else if old, _ := b.leaders.before(brokerGroup(elected), e.At); old != elected && b.run.RoleAt(old, e.At) == "master" {
			out.text = i18n.Textf("the controller elects %s, although the master, %s, is running", elected, old)
		}
	case "master-registered":
		if b.lacksWritePermission(i, e) {
			out.weight, out.text = notable, i18n.Textf("the master of broker-%s registers anew, which restores its write permission", e.Partition)
		}
	case "route-removed":
		g := b.gatherWitnesses(i)
		out.text = i18n.Pluralf(len(g.hosts), "%s removes %s from its routes", "%s remove %s from their routes", names(g.hosts), names(g.about))
		if strings.Contains(e.Text, "silent for") || strings.Contains(e.Text, "idle for") {
			out.text = i18n.Textf("%s after missed heartbeats", out.text)
		}
	case "slave-silent":
		slaves := b.gather(i, sameHost(e)).about
		out.weight = incidental
		out.text = annotate(i18n.Textf("%s closes the silent replication connection of %s", e.Host, names(slaves)),
			b.timer(models.Broker, "haHousekeepingInterval"))
	case "slave-ahead", "slave-in-step":
		return b.slaveProgress(i, e)
	case "sync-state-set":
		out.kind = result.MomentInSync
		out.text = i18n.Textf("the SyncStateSet of %s becomes {%s}", b.partitions([]string{e.Partition}),
			strings.Join(b.syncStateSet(e), ", "))
	}
	return out
}

// lacksWritePermission reports whether an operator has removed the permission of the broker group that registers in event i.
func (b *builder) lacksWritePermission(i int, e runview.Event) bool {
	for _, f := range slices.Backward(b.run.Faults) {
		if (f.Action == "wipe-write-perm" || f.Action == "add-write-perm") && f.OK && f.Op.Group == e.Partition && f.From < e.At {
			return f.Action == "wipe-write-perm" && !slices.ContainsFunc(b.run.Events[:i], func(o runview.Event) bool {
				return o.Kind == e.Kind && o.Partition == e.Partition && o.At > f.From
			})
		}
	}
	return false
}

// rocketMQClientEvent describes where producers and consumers turn, and what brokers do about consumers.
func (b *builder) rocketMQClientEvent(i int, e runview.Event) entry {
	out := entry{kind: result.MomentFailure, weight: essential}
	switch e.Kind {
	case "send-diverted":
		hosts := b.gather(i, func(o runview.Event) bool { return o.Partition == e.Partition }).hosts
		out.kind, out.weight = result.MomentNoticed, notable
		out.text = i18n.Pluralf(len(hosts), "a send to %[2]s does not succeed, and %[1]s retries it on another broker group",
			"sends to %[2]s do not succeed, and %[1]s retry them on another broker group", names(hosts), b.partitions([]string{e.Partition}))
	case "member-silent", "stale-member-silent":
		g := b.gather(i, func(o runview.Event) bool { return o.Partition == e.Partition && slices.Equal(o.About, e.About) })
		who := names(e.About)
		if e.Kind != "member-silent" {
			who = i18n.Textf("an earlier connection of %s", who)
		}
		out.weight = relevant
		out.text = i18n.Pluralf(len(g.hosts), "%s removes %s from group %s after %s s of silence", "%s remove %s from group %s after %s s of silence",
			names(g.hosts), who, e.Partition, e.Text)
	case "offset-moved":
		b.gather(i, sameHost(e))
		out.text = i18n.Textf("the offset of %s is out of range on %s, and the broker resets it",
			e.Host, b.partitions([]string{e.Partition}))
	case "reads-from":
		out.kind, out.weight, out.text = result.MomentReads, notable, b.source(e)
		if b.run.Model == "rocketmq" && !out.text.IsZero() && b.run.RoleAt(e.Text, e.At) == "slave" && b.returnsAtOnce(i) {
			out.text = i18n.Textf("%s receives messages from the slave %s, and then returns to the master", e.Host, e.Text)
		}
	}
	return out
}

// source describes a consumer that starts to read from a replica, or returns from it to the master.
func (b *builder) source(e runview.Event) i18n.Text {
	key, server := e.Host+" "+e.Partition, e.Text
	previous := b.sources[key]
	switch role := b.run.RoleAt(server, e.At); {
	case server == previous:
	case b.run.Model == "kafka":
		b.sources[key] = server
		return i18n.Textf("%s fetches %s from the follower %s", e.Host, e.Partition, server)
	case role == "slave":
		b.sources[key] = server
		if redirected := slices.Contains(e.About, "true"); redirected {
			return i18n.Textf("%s reads from the slave %s: it was redirected for lagging too far (slaveReadEnable=true)", e.Host, server)
		}
		return i18n.Textf("%s reads from the slave %s", e.Host, server)
	case previous != "":
		delete(b.sources, key)
		return i18n.Textf("%s reads from the master %s again", e.Host, server)
	}
	return i18n.Text{}
}

// returnsAtOnce reports whether the consumer that reads from a slave in event i reads from the master a moment later.
// It then merges the events of that moment.
func (b *builder) returnsAtOnce(i int) bool {
	first := b.run.Events[i]
	var later []int
	for j := i + 1; j < len(b.run.Events) && b.run.Events[j].At-first.At < simultaneous; j++ {
		if e := b.run.Events[j]; e.Kind == first.Kind && e.Host == first.Host && e.Partition == first.Partition {
			later = append(later, j)
		}
	}
	if b.ongoing || len(later) == 0 || b.run.RoleAt(b.run.Events[later[len(later)-1]].Text, first.At) != "master" {
		return false
	}
	for _, j := range later {
		b.merged[j] = true
	}
	delete(b.sources, first.Host+" "+first.Partition)
	return true
}

// initialSources tells which RocketMQ consumers already read from a slave when the load begins.
func (b *builder) initialSources(since sim.Time) {
	if since != 0 || b.run.Model != "rocketmq" {
		return
	}
	setup := b.run.Events[:sort.Search(len(b.run.Events), func(i int) bool { return b.run.Events[i].At >= 0 })]
	for i, e := range setup {
		if e.Kind != "reads-from" || slices.ContainsFunc(setup[i+1:], func(o runview.Event) bool {
			return o.Kind == e.Kind && o.Host == e.Host && o.Partition == e.Partition
		}) {
			continue
		}
		if text := b.source(e); !text.IsZero() {
			b.add(entry{host: e.Host, kind: result.MomentReads, weight: notable, text: text})
		}
	}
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

// slaveProgress tells how far a RocketMQ slave is. Brokers compare only offsets, so equal ones need not mean that the slave
// has the master's messages.
func (b *builder) slaveProgress(i int, e runview.Event) entry {
	out := entry{kind: result.MomentInSync, weight: relevant}
	slave := e.About[0]
	master, _ := b.leaders.before(e.Partition, e.At)
	replaced := master != "" && master != e.Host
	switch {
	case e.Kind == "slave-ahead" && (replaced || b.wasAhead(slave, i)): // the master does not see that offset, or it has been told
	case e.Kind == "slave-ahead":
		out.text = i18n.Textf("%s has a longer log than %s, so it copies nothing, yet its offset counts as replicated (quirk inflated-slave-offset)", slave, e.Host)
	case b.wasAhead(slave, i):
		out.text = i18n.Textf("the log of %s has grown to the length of that of %s, but their contents differ", e.Host, slave)
	case replaced:
		out.text = i18n.Textf("%s replicates from %s, although the master is %s", slave, e.Host, master)
	default:
		out.text = i18n.Textf("%s catches up with %s", slave, e.Host)
	}
	return out
}

// wasAhead reports whether the last news of a slave before event i was that its log is longer than that of the event's host.
func (b *builder) wasAhead(slave string, i int) bool {
	for _, e := range slices.Backward(b.run.Events[:i]) {
		switch {
		case e.Kind == "slave-ahead" && e.About[0] == slave:
			return e.Host == b.run.Events[i].Host
		case e.Kind == "slave-in-step" && e.About[0] == slave, e.Kind == "host-down" && e.Host == slave:
			return false
		}
	}
	return false
}

// pageCacheAssumption qualifies a run in which the slow or stalled disk of a master did not hold up writes.
func (b *builder) pageCacheAssumption(r *result.Result) {
	i := slices.IndexFunc(b.run.Faults, func(f faults.Window) bool {
		isMaster := func(host string) bool { return len(b.leaders.ledBy(host, f.From)) > 0 }
		return faults.KindOf(f.Action).SlowsDisk && f.TookHold && slices.ContainsFunc(f.Hosts, isMaster)
	})
	if i < 0 || b.value(models.Broker, "flushDiskType") != "ASYNC_FLUSH" ||
		slices.ContainsFunc(r.Incidents, func(in result.Incident) bool { return in.Side == result.WriteSide }) {
		return
	}
	b.add(entry{at: b.run.Faults[i].From, kind: result.MomentNoticed, weight: essential,
		text: i18n.T("mqsim assumes that the page cache absorbs the writes (ASYNC_FLUSH); a real broker may block and reject sends as busy")})
}
