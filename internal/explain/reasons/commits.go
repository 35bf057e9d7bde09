package reasons

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
)

// This file explains why a group read offsets of a log a second time.

// uncommitted returns why the later reading of b began before a message that the reading of a had delivered.
func (f *facts) uncommitted(a, b receipt) blocker.Blocker {
	old, next := a.reading, b.reading
	for _, r := range f.readings[holding{nil, f.h.Consumers[a.Consumer].Group, old.Part}] {
		if r.From > old.From && r.From <= next.From && r.Offset <= a.Offset {
			if cause := f.movedBack(a, r); cause.Found() {
				return cause
			}
		}
	}
	end := f.endOf(old)
	if end.at > next.From+inFlight {
		return f.readByTwo(old, next)
	}
	if f.model == "kafka" && a.done > max(b.done, end.at) && (end.Kind == blocker.DeadMember || end.Kind == blocker.Eviction && f.paused(a.host, end.at, end.at).Found()) {
		late := end.Within("%s; it later went on from its old position in partitions that it no longer owned, and repeated what the new owner had processed")
		if late.Setting == "" && f.paused(a.host, end.at, end.at).Found() { // it notices its eviction at the next poll()
			return f.consumerSetting(late, a.host, "max.poll.records")
		}
		return late
	}
	// A commit that was due and never stored is the cause, whatever ended the reading afterwards.
	since, until, committable := end.at-inFlight, end.at, end.at
	switch set := f.Driver.SettingsOf(old.Consumer.Name); {
	case end.Setting == "consumer.max.poll.interval.ms" && set != nil: // its last chance to commit was its last poll()
		since = end.at - sim.Time(set.Int(models.ConsumerSection, "max.poll.interval.ms"))*sim.Millisecond
		until, committable = since, since
	case old.Tried > a.Offset:
		since = min(since, a.done)
	case end.Kind == blocker.ClientDown && !end.graceful: // it tried no last commit, so an earlier one must have been due
		since = end.at - f.commitInterval(old)
		if a.done > since { // else one was due after this message, and has failed
			until = since
		}
	}
	if why := f.unreachable(old.Consumer, old.Server, since, until); why.Found() && a.done <= committable && end.Kind != blocker.DeadMember && old.Start != sim.FromFile {
		why.Text = i18n.Textf("%s could not commit its offsets because %s; then %s", old.Consumer.Name, why.Text, end.Text)
		return why
	}
	switch {
	case old.Start == sim.FromFile || old.Interval == "persistConsumerOffsetInterval":
		return f.consumerSetting(end.Within("%s, and resumed from the offsets in its local file, which it saves only periodically"), old.Consumer, old.Interval)
	case f.model == "kafka" && end.Kind == blocker.DeadMember && a.done > end.at+inFlight:
		return end.Within("%s; it went on reading without being able to commit, and the group read the same records again after the rebalance")
	case end.Kind == blocker.Rebalance && a.done > end.at:
		return end.Within("%s, but finished the message that it was processing, which the new owner received too")
	case end.Kind == blocker.Rebalance && old.Error != "":
		return end.Within("%s, and its last commit failed with %s", old.Error)
	case end.Kind == blocker.Rebalance && old.Interval != "" && f.cooperative(old.Consumer):
		return end.Within("%s; a cooperative member goes on processing during a rebalance, and its automatic commits do not cover that before it hands partitions over")
	case end.Kind == blocker.Rebalance && end.at >= next.From-inFlight && (f.model != "kafka" || old.Tried > a.Offset):
		return end.Within("%s, and the new owner fetched the offset before the last commit had arrived")
	case f.model == "rocketmq" && end.graceful && a.done < end.at-sim.Second && old.Server != nil && next.Source != nil && old.Server != next.Source:
		return blocker.New(blocker.NotGuaranteed, next.Source, "%s had sent its offsets to %s, but the group resumed from those of %s, which were older",
			old.Consumer.Name, old.Server.Name, next.Source.Name)
	case f.model == "kafka" && end.graceful && f.leftUnfinished(a, end.at) && old.Interval != "":
		return f.consumerSetting(end.Within("%s with unfinished records, so it made no last commit, and what it had processed since the previous automatic commit was read again"), old.Consumer, old.Interval)
	case f.model == "kafka" && end.graceful && f.leftUnfinished(a, end.at):
		return end.Within("%s in the middle of the records of a poll(), so it did not commit those that it had processed")
	case end.Kind == blocker.ClientDown && !end.graceful && old.Interval != "" && f.h.Consumers[a.Consumer].Process == 0:
		return f.consumerSetting(end.Within("%s before its next automatic commit"), old.Consumer, old.Interval)
	}
	return end.Within("%s before it had committed what it had processed")
}

// commitInterval returns for how long a reading may go without trying to commit what it has processed.
func (f *facts) commitInterval(r *sim.Reading) sim.Time {
	if set := f.Driver.SettingsOf(r.Consumer.Name); set != nil && r.Interval != "" && set.Has(models.ConsumerSection, r.Interval) {
		return sim.Time(set.Int(models.ConsumerSection, r.Interval)) * sim.Millisecond
	}
	return inFlight
}

// leftUnfinished reports whether the consumer of a receipt abandoned a message that it received between that one and a time.
func (f *facts) leftUnfinished(a receipt, until sim.Time) bool {
	times := f.unfinished[a.Consumer]
	i, _ := slices.BinarySearch(times, a.taken-f.Origin)
	return i < len(times) && f.Origin+times[i] <= until
}

// cooperative reports whether a Kafka consumer keeps its partitions while its group rebalances.
func (f *facts) cooperative(consumer *sim.Host) bool {
	return strings.HasPrefix(f.consumerSetting(blocker.Blocker{Kind: blocker.Rebalance}, consumer, "partition.assignment.strategy").Value, "Cooperative")
}

// movedBack returns why a reading began before a message although its consumer did not fail to commit it.
func (f *facts) movedBack(a receipt, r *sim.Reading) blocker.Blocker {
	h, lost := r.Consumer, r.Before
	switch {
	case r.Start == sim.OutOfRange && f.model != "kafka" && r.Offset > 0:
		return blocker.New(blocker.OffsetAhead, h, "the position of %s was outside the queue, so the broker moved it back", h.Name)
	case r.Start == sim.OutOfRange:
		return f.consumerSetting(blocker.New(blocker.OffsetAhead, h,
			"the position of %s was outside the log, so it started again at the beginning", h.Name), h, "auto.offset.reset")
	case r.Start == sim.Truncated:
		return blocker.New(blocker.OffsetAhead, h, "the log had been truncated below the position of %s, so it read these offsets again", h.Name)
	case lost.Offset <= a.Offset || lost.On == nil || lost.At < a.taken:
		return blocker.Blocker{}
	case lost.On == r.Source && lost.At > r.From-together: // it arrived while the response was on its way
		return blocker.Blocker{}
	}
	expired := func(m sim.Mishap) bool {
		return m.What == "offsets-expired" && m.Text == r.Part && m.At >= lost.At && m.At <= r.From
	}
	death := f.died(lost.On, lost.At, r.From)
	switch {
	case r.Start == sim.NoCommit && slices.ContainsFunc(f.World.Trace.Mishaps, expired):
		return blocker.New(blocker.NotGuaranteed, nil, "the group's committed offsets had expired, so it consumed the log again from the beginning").
			Set(f.Settings, models.Broker, "offsets.retention.minutes")
	case f.model == "kafka":
		b := blocker.New(blocker.NotGuaranteed, lost.On, "the offsets had been committed to %s, but __consumer_offsets no longer had them when the group resumed", lost.On.Name)
		if death != nil {
			return followedBy(describeDeath(death), b)
		}
		return b
	case r.Source != lost.On && r.Start == sim.NoCommit || r.Source != lost.On && r.Source.Disk(0).Stats.Wiped > 0 && r.Offset == 0:
		return blocker.New(blocker.NotGuaranteed, r.Source, "the offsets had been committed to %s, but the group resumed on %s, which had none, and started from the beginning",
			lost.On.Name, r.Source.Name).Cite("SlaveSynchronize.java")
	case r.Source != lost.On:
		return f.offsetsNotCopied(a, r)
	case death != nil:
		return f.offsetsNotSaved(a, r, death)
	case f.roleAt(lost.On, r.From) == "slave":
		return blocker.New(blocker.NotGuaranteed, lost.On,
			"the offsets had been committed to %s, but older ones then replaced them: a slave copies those of its master", lost.On.Name).Cite("SlaveSynchronize.java")
	}
	return blocker.New(blocker.NotGuaranteed, lost.On,
		"the offsets had been committed to %s, but an older commit then replaced them: a broker stores whatever offset arrives last", lost.On.Name).
		Cite("ConsumerOffsetManager.java")
}

// offsetsNotCopied says why the RocketMQ broker on which a reading began lacked a commit that another one had stored.
func (f *facts) offsetsNotCopied(a receipt, r *sim.Reading) blocker.Blocker {
	lost := r.Before
	b := blocker.New(blocker.NotGuaranteed, r.Source, "the offsets had been committed to %s, but the group resumed from those of %s, which were older",
		lost.On.Name, r.Source.Name).Cite("SlaveSynchronize.java")
	switch why := f.unreachable(lost.On, r.Source, a.done, a.done); {
	case f.roleAt(lost.On, lost.At) == "slave":
		return b.Within("%s: they did not include the commits to the slave")
	case f.roleAt(lost.On, lost.At) == "master" && f.roleAt(r.Source, lost.At) == "master":
		return b.Within("%s: both were masters, each with its own offsets")
	case why.Found():
		b.Text = i18n.Textf("%s, because %s", b.Text, why.Text)
		return b
	}
	return b.Within("%s: brokers copy offsets only periodically")
}

// offsetsNotSaved says why a RocketMQ broker came back from a failure without a commit that it had stored.
func (f *facts) offsetsNotSaved(a receipt, r *sim.Reading, death *sim.DomainEvent) blocker.Blocker {
	const flush, longestCommitDelay = "flushConsumerOffsetInterval", 5 * sim.Second
	h := death.Host
	switch committed := min(r.Before.At, a.done+longestCommitDelay); {
	case h.Disk(0).Stats.Wiped > 0 && f.first(h.Name, death.At, r.From, "host-down", "disk-wiped") != nil:
		return blocker.New(blocker.ServerDown, h, "%s lost its disk with the group's committed offsets", h.Name)
	case slices.ContainsFunc(h.Disk(0).Corrupted(), func(path string) bool { return strings.HasSuffix(path, "consumerOffset.json") }):
		return blocker.New(blocker.DiskFailed, h, "consumerOffset.json on %s was damaged or deleted, so the broker restarted without the group's latest committed offsets", h.Name)
	case wasShutDown(death) || death.At-committed > sim.Time(f.Settings.Int(models.Broker, flush))*sim.Millisecond:
		return describeDeath(death).Within("%s, and came back without the group's latest committed offsets, so the group resumed from older ones")
	}
	return describeDeath(death).Within("%s before it had written the group's committed offsets to disk, so the group resumed from older ones").
		Set(f.Settings, models.Broker, flush).Cite("ConsumerOffsetManager.java")
}

// readByTwo returns why one reading began while another of the same partition went on.
func (f *facts) readByTwo(old, next *sim.Reading) blocker.Blocker {
	h, at := old.Consumer, next.From
	if why := cmp.Or(f.paused(h, at, at), f.separated(h, next.Source, at-inFlight, at)); why.Found() {
		return because(why, blocker.New(blocker.DeadMember, h, "another consumer took over from %s, which did not notice that, and both read the same messages", h.Name))
	}
	if f.model == "kafka" {
		return blocker.New(blocker.Rebalance, h, "the coordinator had reassigned the partitions of %s, which went on reading them until it noticed that", h.Name)
	}
	both := blocker.New(blocker.Rebalance, nil, "two consumers had each assigned the same queue to itself, and both read it").Cite("RebalanceImpl.java")
	if set := f.Driver.SettingsOf(h.Name); set != nil {
		if h != next.Consumer && sameClientID(set, f.Driver.SettingsOf(next.Consumer.Name)) {
			return f.consumerSetting(both.As(blocker.SharedClientID).Within("%s: they have the same client ID"), h, "instanceName")
		}
		heartbeat := sim.Time(set.Int(models.ConsumerSection, "heartbeatBrokerInterval")) * sim.Millisecond
		poll := sim.Time(set.Int(models.ConsumerSection, "pollNameServerInterval")) * sim.Millisecond
		if why := cmp.Or(f.missingMembers(next.Consumer, at, heartbeat), f.missingMembers(h, at, heartbeat), f.routesDiffered(at-poll, at)); why.Found() {
			return because(why, both)
		}
	}
	if slow := f.impaired(h, next.Source, at, at, sim.Second); slow.Found() {
		both.Text = i18n.Textf("%s: each member rebalances by itself, which takes a request to a broker, and %s", both.Text, slow.Text)
		return both
	}
	return both.Within("%s: each member rebalances by itself, at its own time")
}

// sameClientID reports whether the settings of two RocketMQ consumers give them one client ID. Since 4.9 the default
// instanceName is replaced with a unique one.
func sameClientID(a, b *models.Resolved) bool {
	const section = models.ConsumerSection
	ip, instance := a.Str(section, "clientIP"), a.Str(section, "instanceName")
	return b != nil && ip != "" && ip == b.Str(section, "clientIP") && instance == b.Str(section, "instanceName") &&
		(instance != "DEFAULT" || !a.AtLeast("4.9.0"))
}

// missingMembers says that the share which a consumer had at a time came from a list that lacked running members.
func (f *facts) missingMembers(consumer *sim.Host, at, heartbeat sim.Time) blocker.Blocker {
	asked := f.latest(consumer.Name, at, "queues-divided")
	if asked == nil || asked.At <= f.Origin {
		return blocker.Blocker{}
	}
	running, group := 0, f.consumerNamed(consumer.Name).Group
	for _, c := range f.h.Consumers {
		if c.Group == group && f.hadAssignment(c.Name, asked.At) {
			running++
		}
	}
	if listed, _ := strconv.Atoi(asked.About[1]); listed >= running {
		return blocker.Blocker{}
	}
	if f.first(asked.Text, max(f.Origin, asked.At-heartbeat), asked.At, "process-ready") != nil {
		return blocker.New(blocker.Rebalance, nil, "after its restart, %s knew only the members whose heartbeats it had received since", asked.Text)
	}
	return blocker.New(blocker.Rebalance, nil, "%s listed only those members of the group whose heartbeat it had received on their current connection", asked.Text)
}

// hadAssignment reports whether the process that a RocketMQ consumer ran at a time had taken a share of the queues.
func (f *facts) hadAssignment(consumer string, at sim.Time) bool {
	e := f.latest(consumer, at, "queues-divided", "process-died", "host-down")
	return e != nil && e.Kind == "queues-divided"
}

// routesDiffered says that within a period one NameServer had removed a broker that it could not reach, and another reached it.
func (f *facts) routesDiffered(from, to sim.Time) blocker.Blocker {
	for _, e := range f.World.Trace.Events {
		if e.Kind != "route-removed" || e.At > to {
			continue
		}
		broker := f.World.HostNamed(serverName.FindString(e.Text))
		if broker == nil || !f.separated(e.Host, broker, e.At, e.At).Found() || !f.separated(e.Host, broker, from, to).Found() {
			continue
		}
		if slices.ContainsFunc(f.World.Hosts, func(h *sim.Host) bool {
			return strings.HasPrefix(h.Name, "namesrv") && !f.separated(h, broker, e.At, to).Found()
		}) {
			return blocker.New(blocker.Partitioned, e.Host, "the NameServers gave different routes, as %s had removed %s and another had not", e.Host.Name, broker.Name)
		}
	}
	return blocker.Blocker{}
}
