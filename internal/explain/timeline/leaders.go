package timeline

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/explain/runview"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// leaders records which host led each partition, queue or broker group over time.
type leaders struct {
	partitions []string
	changes    map[string][]leadership
}

// leadership begins at a time. Its host is empty if the partition has no leader from then on.
type leadership struct {
	at   sim.Time
	host string
}

func leadersOf(run *runview.Run) leaders {
	l := leaders{changes: map[string][]leadership{}}
	record := func(partition, host string, at sim.Time) {
		if l.changes[partition] == nil {
			l.partitions = append(l.partitions, partition)
		}
		l.changes[partition] = append(l.changes[partition], leadership{at, host})
	}
	for _, p := range run.Start.Leaders {
		record(p.Partition, p.Host, -1)
	}
	if run.Model == "rocketmq" {
		for _, c := range run.Roles {
			// A master that thaws has not been elected again, although it does not know of its successor yet.
			if c.At >= 0 && c.Role == "master" && run.RoleAt(c.Host, c.At-1) != "paused" {
				record(brokerGroup(c.Host), c.Host, c.At)
			}
		}
		return l
	}
	for _, e := range run.Events {
		switch {
		case e.At < 0 || isInternal(e.Partition):
		case e.Kind == "leader-elected":
			record(e.Partition, e.Host, e.At)
		case e.Kind == "leader-lost":
			record(e.Partition, "", e.At)
		case e.Kind == "mirror-joined": // after a split brain, the earlier master may be the one that remains
			if leader, _ := l.before(e.Partition, e.At); leader == e.Host {
				record(e.Partition, l.survivingMaster(run, e), e.At)
			}
		}
	}
	return l
}

// survivingMaster returns the latest earlier master of a queue that is still one when a node joins as a mirror, or "".
func (l *leaders) survivingMaster(run *runview.Run, joined runview.Event) string {
	for _, c := range slices.Backward(l.changes[joined.Partition]) {
		if role := run.RoleAt(c.host, joined.At); c.host != joined.Host && (role == "master" || role == "home") {
			return c.host
		}
	}
	return ""
}

// brokerGroup returns the group of a RocketMQ broker: a for broker-a-1.
func brokerGroup(host string) string {
	group, _, _ := strings.Cut(strings.TrimPrefix(host, "broker-"), "-")
	return group
}

// isInternal reports whether a partition or queue belongs to the broker itself, like __consumer_offsets.
func isInternal(partition string) bool {
	return strings.HasPrefix(partition, "__") || strings.HasPrefix(partition, "rabbit_") ||
		strings.HasPrefix(partition, "rabbitmq_")
}

// before returns the leader of a partition just before a time, and the last host that had led it.
func (l *leaders) before(partition string, at sim.Time) (leader, last string) {
	for _, c := range l.changes[partition] {
		if c.at >= at {
			break
		}
		leader = c.host
		if leader != "" {
			last = leader
		}
	}
	return leader, last
}

// ledBy returns the partitions that a host led just before a time.
func (l *leaders) ledBy(host string, at sim.Time) (led []string) {
	for _, p := range l.partitions {
		if leader, _ := l.before(p, at); leader == host {
			led = append(led, p)
		}
	}
	return led
}

// changesNear reports whether a partition gets or loses a leader at about that time.
func (l *leaders) changesNear(partition string, at sim.Time) bool {
	return slices.ContainsFunc(l.changes[partition], func(c leadership) bool {
		return c.at >= 0 && max(c.at-at, at-c.at) < slack
	})
}

// isDown reports whether a host is dead or frozen at a time.
func (b *builder) isDown(host string, at sim.Time) bool {
	role := b.run.RoleAt(host, at)
	return role == "down" || role == "paused"
}

// withRole names a host with what it was doing just before a time: "broker-1 (leader of t0-0)".
func (b *builder) withRole(host string, at sim.Time) i18n.Text {
	var leads, serves i18n.Text
	role := b.run.RoleAt(host, at-1)
	led := b.leaders.ledBy(host, at)
	switch {
	case b.isDown(host, at-1) || b.run.Is(host, runview.Client):
		return i18n.Raw(host)
	case b.run.Is(host, runview.Coordinator):
		if role == "leader" {
			leads = i18n.T("ZooKeeper leader")
		}
	case len(led) > 0 && role == "home":
		leads = i18n.Textf("host of %s", b.partitions(led))
	case len(led) > 0 && role == "master":
		leads = i18n.Textf(masterOf, b.partitions(led))
	case len(led) > 0 && role != "slave":
		leads = i18n.Textf(b.terms.leaderOf, b.partitions(led))
	case role == "follower" || role == "slave":
		leads = i18n.Raw(role)
	case role == "mirror":
		leads = i18n.T("a mirror")
	case role == "out-of-sync":
		leads = i18n.T("a follower, outside the ISR of at least one partition")
	}
	if slices.ContainsFunc(b.controllers, func(t term) bool { return t.host == host && t.from <= at && at <= t.to }) {
		serves = i18n.T("active controller")
	}
	return annotate(i18n.Raw(host), leads, serves, b.coordinated(host, at))
}

// coordinated names the groups whose coordinator a Kafka broker is just before a time, if their reads suffer later.
func (b *builder) coordinated(host string, at sim.Time) i18n.Text {
	if b.result == nil {
		return i18n.Text{}
	}
	var groups []string
	for _, in := range b.result.Incidents {
		if b.run.Offsets[in.Subscriber] == "" || timeOf(in.To) < at {
			continue
		}
		// The trace does not have the leaders of internal topics from before the load, but each change names the previous one.
		later := b.run.EventsIn(b.run.Offsets[in.Subscriber], at)
		i := slices.IndexFunc(later, func(i int) bool {
			return b.run.Events[i].Kind == "leader-elected" || b.run.Events[i].Kind == "leader-lost"
		})
		if i < 0 || b.run.Events[later[i]].At > timeOf(in.To) {
			continue
		}
		if e := b.run.Events[later[i]]; (e.Kind == "leader-lost" && e.Host == host) || strings.Contains(e.Text, " after "+host+",") {
			groups = sliceutil.AppendNew(groups, in.Subscriber)
		}
	}
	if len(groups) == 0 {
		return i18n.Text{}
	}
	return i18n.Pluralf(len(groups), "coordinator of group %s", "coordinator of groups %s", names(groups))
}

// election is a host that begins to lead partitions.
type election struct {
	host       string
	manner     manner
	partitions []string
}

// manner is how a host came to lead.
type manner uint8

const (
	elected manner = iota
	reelected
	preferred
	electedDown
	electedUnclean
	promoted
	promotedUnsynced
)

var elections = map[manner]i18n.Msg{
	elected:          "%s is elected leader of %s",
	reelected:        "%s leads %s again",
	preferred:        "%s takes the leadership of %s back (preferred leader election)",
	electedDown:      "the controller, unaware that %s is down, elects it leader of %s",
	electedUnclean:   "%s, which is not in the ISR, is elected leader of %s (unclean election)",
	promoted:         "the mirror on %s is promoted to master of %s",
	promotedUnsynced: "the unsynchronised mirror on %s is promoted to master of %s",
}

// elections adds one entry for the leaders that are elected together with event i, unless a fault lies between them.
func (b *builder) elections(i int) {
	first := b.run.Events[i]
	var all []election
	var seen, rivals []string
	for j := i; j < len(b.run.Events) && b.run.Events[j].At-first.At < simultaneous; j++ {
		e := b.run.Events[j]
		if e.Kind == "fault-start" && e.At > first.At {
			break
		}
		if (e.Kind != "leader-elected" && e.Kind != "promoted") || isInternal(e.Partition) || b.merged[j] {
			continue
		}
		b.merged[j] = true
		if b.superseded(j) {
			continue
		}
		if key := e.Host + " " + e.Partition; !slices.Contains(seen, key) { // a promotion is also an election
			seen = append(seen, key)
			how := b.mannerOf(e, first.At)
			k := slices.IndexFunc(all, func(o election) bool { return o.host == e.Host && o.manner == how })
			if k < 0 {
				k, all = len(all), append(all, election{host: e.Host, manner: how})
			}
			all[k].partitions = append(all[k].partitions, e.Partition)
			if _, last := b.leaders.before(e.Partition, e.At); e.Kind == "promoted" && b.staysMaster(last, e.Partition, e.At) {
				rivals = sliceutil.AppendNew(rivals, last)
			}
		}
	}
	var text i18n.Text
	for _, e := range all {
		sortNames(e.partitions)
		text = i18n.Chain(semicolon, text, i18n.Textf(elections[e.manner], e.host, b.partitions(e.partitions)))
	}
	if len(all) > few {
		text = i18n.Textf("new leaders are elected for %d partitions or queues", len(seen))
	}
	if len(all) == 0 {
		return
	}
	if isr := b.run.InSyncAt(all[0].partitions[0], first.At); len(seen) == 1 && len(isr) > 0 && all[0].manner == elected {
		text = annotate(text, describeISR(isr))
	}
	b.add(entry{at: first.At, host: first.Host, kind: result.MomentTakesOver, weight: notable, text: withRivals(text, rivals)})
}

// superseded reports whether the leader that is elected in event i is replaced, or loses the partition, at once.
func (b *builder) superseded(i int) bool {
	e := b.run.Events[i]
	for _, o := range b.run.Events[i+1:] {
		if o.At-e.At > slack || o.Kind == "fault-start" {
			break
		}
		if o.Partition == e.Partition && ((o.Kind == "leader-elected" && o.Host != e.Host) || (o.Kind == "leader-lost" && b.run.Model == "kafka")) {
			return true
		}
	}
	return false
}

// mannerOf tells how the leader of an election came to lead. at is the time of the entry.
func (b *builder) mannerOf(e runview.Event, at sim.Time) manner {
	_, last := b.leaders.before(e.Partition, e.At)
	switch {
	case e.Kind == "promoted" && strings.Contains(e.Text, "without a full copy"):
		return promotedUnsynced
	case e.Kind == "promoted":
		return promoted
	case b.run.Model == "kafka" && b.isKilled(e.Host, at):
		return electedDown
	case last == e.Host:
		return reelected
	case strings.Contains(e.Text, "unclean"):
		return electedUnclean
	case b.run.Model == "kafka" && (strings.Contains(e.Text, "preferred") || b.isPreferred(e, last)):
		return preferred
	}
	return elected
}

// isPreferred reports whether an election returns a partition to its first leader while the previous one stays in the
// ISR. Apart from a reassignment, only a preferred leader election does that. A KRaft controller does not name the kind.
func (b *builder) isPreferred(e runview.Event, previous string) bool {
	_, isr, _ := strings.Cut(e.Text, "ISR [")
	isr, _, _ = strings.Cut(isr, "]")
	first, _ := b.leaders.before(e.Partition, 0)
	return e.Host == first && slices.Contains(strings.Split(isr, ","), strings.TrimPrefix(previous, "broker-")) &&
		!slices.ContainsFunc(b.run.Faults, func(f faults.Window) bool { return f.Action == "reassign" })
}

// staysMaster reports whether the replaced master of a partition keeps running as one, because it has not heard of
// its successor. A RabbitMQ master that has lost all of its mirrors has the role home.
func (b *builder) staysMaster(host, partition string, at sim.Time) bool {
	later := at + transition
	for _, role := range []string{b.run.RoleAt(host, at), b.run.RoleAt(host, later)} {
		if role != "master" && role != "home" {
			return false
		}
	}
	// A host has one role, which it may owe to another queue.
	return slices.Equal(b.leaders.ledBy(host, at), []string{partition}) && len(b.leaders.ledBy(host, later)) == 0
}

func withRivals(text i18n.Text, rivals []string) i18n.Text {
	if len(rivals) == 0 {
		return text
	}
	return i18n.Textf("%s, while %s still acts as master (split brain)", text, names(rivals))
}

// masters adds the changes of RocketMQ's masters, which the roles of its brokers show in all modes.
func (b *builder) masters(since sim.Time) {
	for _, c := range b.run.Roles {
		if c.At >= since && c.Role == "slave" && b.roleBefore(c.Host, c.At) == "master" {
			text := i18n.Textf("%s steps down and becomes a slave", c.Host)
			b.add(entry{at: c.At, host: c.Host, kind: result.MomentInSync, weight: relevant, text: text, repeats: text})
		}
	}
	for _, group := range b.leaders.partitions {
		for _, c := range b.leaders.changes[group] {
			_, last := b.leaders.before(group, c.at)
			if c.at < since || (c.host == last && b.roleBefore(c.host, c.at) != "slave") {
				continue
			}
			text := i18n.Textf("%s becomes master of %s", c.host, b.partitions([]string{group}))
			if c.host != last && b.outsideSyncStateSet(c.host, group, c.at) {
				text = i18n.Textf("%s, although it is not in the SyncStateSet (enableElectUncleanMaster=true)", text)
			}
			if c.host != last && b.staysMaster(last, group, c.at) {
				text = withRivals(text, []string{last})
			}
			b.add(entry{at: c.at, host: c.host, kind: result.MomentTakesOver, weight: notable, text: text})
		}
	}
}

// outsideSyncStateSet reports whether a new master was missing from the SyncStateSet that its election replaced.
func (b *builder) outsideSyncStateSet(host, group string, at sim.Time) bool {
	if b.value(models.Broker, "enableElectUncleanMaster") != "true" {
		return false
	}
	for _, e := range slices.Backward(b.run.Events) {
		if e.Kind == "sync-state-set" && e.Partition == group && e.At <= at {
			if set := b.syncStateSet(e); !slices.Equal(set, []string{host}) {
				return !slices.Contains(set, host)
			}
		}
	}
	return false
}

// roleBefore returns the role that a host had before a time, whether or not it was frozen.
func (b *builder) roleBefore(host string, at sim.Time) (role string) {
	for _, c := range b.run.Roles {
		if c.Host == host && c.At < at && c.Role != "paused" {
			role = c.Role
		}
	}
	return role
}

func describeISR(hosts []string) i18n.Text {
	ids := make([]string, len(hosts))
	for i, h := range hosts {
		ids[i] = strings.TrimPrefix(h, "broker-")
	}
	return i18n.Raw("ISR [" + strings.Join(ids, ",") + "]")
}

// isrChanges adds the replicas that leave or rejoin an ISR, except where an election tells it.
func (b *builder) isrChanges(since sim.Time) {
	type change struct {
		at                     sim.Time
		joins                  bool
		hosts, partitions, isr []string
	}
	var all []*change
	last := map[string][]string{}
	for _, s := range b.run.InSync {
		old, known := last[s.Partition]
		last[s.Partition] = s.Hosts
		if !known || s.At < since || len(s.Hosts) == 0 || isInternal(s.Partition) || b.leaders.changesNear(s.Partition, s.At) {
			continue
		}
		hosts, joins := sliceutil.Without(s.Hosts, old), true
		if len(hosts) == 0 {
			hosts, joins = sliceutil.Without(old, s.Hosts), false
		}
		if len(hosts) == 0 {
			continue
		}
		i := slices.IndexFunc(all, func(c *change) bool {
			return s.At-c.at < simultaneous && c.joins == joins && slices.Equal(c.hosts, hosts)
		})
		// A change cannot be told before an earlier one of the same partition.
		if i < 0 || slices.ContainsFunc(all[i+1:], func(c *change) bool { return slices.Contains(c.partitions, s.Partition) }) {
			i, all = len(all), append(all, &change{at: s.At, joins: joins, hosts: hosts, isr: s.Hosts})
		}
		all[i].partitions = sliceutil.AppendNew(all[i].partitions, s.Partition)
	}
	for _, c := range all {
		sortNames(c.hosts)
		sortNames(c.partitions)
		text := i18n.Pluralf(len(c.hosts), "%s leaves the ISR of %s", "%s leave the ISR of %s",
			names(c.hosts), names(c.partitions))
		if c.joins {
			text = i18n.Pluralf(len(c.hosts), "%s catches up and joins the ISR of %s",
				"%s catch up and join the ISR of %s", names(c.hosts), names(c.partitions))
		}
		key := text
		if len(c.partitions) == 1 {
			text = annotate(text, describeISR(c.isr))
		}
		if !c.joins && b.lagged(c.hosts[0], c.at) {
			text = i18n.Textf("%s after lagging for longer than %s", text, b.timer(models.Broker, "replica.lag.time.max.ms"))
		}
		b.add(entry{at: c.at, host: c.hosts[0], kind: result.MomentInSync, weight: relevant, text: text, repeats: key})
	}
}

// lagged reports whether a leader asked, just before a time, to remove a follower from the ISR because of its lag.
func (b *builder) lagged(follower string, at sim.Time) bool {
	return slices.ContainsFunc(b.run.Events, func(e runview.Event) bool {
		return e.Kind == "follower-lagged" && e.Text == follower && e.At <= at && at-e.At < simultaneous
	})
}
