package reasons

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/blocker"
	"github.com/mqsim/mqsim/internal/i18n"
	"github.com/mqsim/mqsim/internal/ledger"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
	"github.com/mqsim/mqsim/workload"
)

// duplicates returns the function that finds the cause of one duplicate of a harm. rule is the harm's line of the
// guarantee table, which the checker chose by the message's own evidence if it was stored twice.
func (f *facts) duplicates(h *result.Harm, victims []ledger.Victim, rule blocker.Blocker) func(ledger.Victim) blocker.Blocker {
	group := f.h.Consumers[f.h.Deliveries[victims[0].Delivery].Consumer].Group
	repeats := map[sim.MsgID][]int{} // the deliveries after the first
	for k := range f.h.Deliveries {
		if d := &f.h.Deliveries[k]; d.Flags&(workload.First|workload.Corrupted) == 0 && f.h.Consumers[d.Consumer].Group == group {
			repeats[d.ID] = append(repeats[d.ID], k)
		}
	}
	return func(v ledger.Victim) blocker.Blocker {
		again, first := f.receiptAt(int(v.Delivery)), f.h.Received(group, v.ID)-1
		n, _ := slices.BinarySearch(repeats[v.ID], int(v.Delivery))
		earlier := repeats[v.ID][:n]
		for i := len(earlier); i >= 0; i-- {
			k := first
			if i > 0 {
				k = earlier[i-1]
			}
			if d := &f.h.Deliveries[k]; d.Part == again.Part && d.Offset == again.Offset && d.Part != workload.NoPart {
				if b := f.repeated(f.receiptAt(k), again, h); b.Found() {
					return b
				}
				break
			}
		}
		if a := f.receiptAt(first); a.Part == workload.NoPart || again.Part == workload.NoPart {
			if b := f.throughRetryTopic(a, again, group, h); b.Found() || f.model == "rocketmq" && h.By != "popInvisibleTime" {
				return cmp.Or(b, f.sentAgain(v.ID))
			}
			return rule
		}
		if h.By == "resend" || h.Class == result.Known || h.By == "transactionOpBatchInterval" {
			return rule
		}
		return cmp.Or(f.sentAgain(v.ID), rule)
	}
}

// sentAgain says why RocketMQ's library stored a message more than once.
func (f *facts) sentAgain(id sim.MsgID) blocker.Blocker {
	marks := f.marks[id]
	if len(marks) == 0 {
		return blocker.Blocker{}
	}
	switch m := marks[0]; m.What {
	case sim.RetriedWeak:
		return blocker.New(blocker.NotGuaranteed, nil,
			"the broker had stored the message but returned %s, so the producer sent it again, and the broker does not deduplicate messages", m.Text).
			Set(f.Driver.SettingsOf(m.Host.Name), models.ProducerSection, "retryAnotherBrokerWhenNotStoreOK").Cite("DefaultMQProducerImpl.java")
	case sim.RetriedInDoubt:
		return blocker.New(blocker.NotGuaranteed, nil,
			"the producer retried sends that got no response, and the unanswered attempts were stored too").Cite("DefaultMQProducerImpl.java")
	}
	return blocker.Blocker{}
}

// repeated returns why a message was delivered twice from the same place.
func (f *facts) repeated(a, b receipt, h *result.Harm) blocker.Blocker {
	if c, ok := f.finder.(blocker.Competition); ok && !c.Competes(f.h.Parts()[b.Part].Name) {
		if a.Consumer != b.Consumer {
			return blocker.New(blocker.NotGuaranteed, nil, "the consumers of a stream do not compete: each of them receives every message").Cite("streams.md")
		}
		rule := blocker.New(blocker.NotGuaranteed, nil,
			"a stream keeps no position for its consumers, so a consumer that subscribes again reads from the offset that it asks for").Cite("streams.md")
		if a.reading != nil && a.reading != b.reading {
			return followedBy(f.endOf(a.reading).Blocker, rule)
		}
		return rule
	}
	switch {
	case (a.reading == nil || b.reading == nil) && f.model == "rocketmq":
		return f.poppedTwice(a, b)
	case a.reading == nil || b.reading == nil:
		return blocker.Blocker{}
	case a.Offset < 0:
		if h.By != "ack: after" { // stored twice, or in both halves of a split cluster
			return blocker.Blocker{}
		}
		if x, y := a.Flags&workload.Redelivered, b.Flags&workload.Redelivered; x > y || x == y && b.taken < a.taken {
			a, b = b, a
		}
		return f.unacknowledged(a, b)
	case a.reading == b.reading:
		return blocker.Blocker{}
	case b.reading.From < a.reading.From:
		a, b = b, a
	}
	return f.uncommitted(a, b)
}

// poppedTwice returns why RocketMQ's consumers popped the same offset twice.
func (f *facts) poppedTwice(a, b receipt) blocker.Blocker {
	if a.reading != nil || b.reading != nil {
		return blocker.New(blocker.NotGuaranteed, nil, "the group read the same queue both by pulling and by POP, and each way delivered these messages")
	}
	// Only a POP offset that went back hands an offset out twice. A message may have waited in its consumer since it was stored.
	h := f.newMaster(a.Part, f.Origin+f.h.Send(a.ID).Due, max(a.taken, b.taken))
	if h == nil {
		e := f.masterDeath(a.Part, f.Origin+f.h.Send(a.ID).Due, max(a.taken, b.taken))
		if e == nil {
			return blocker.New(blocker.Unknown, nil, "mqsim cannot tell")
		}
		// The master was down and had no successor, so a slave served the queue.
		return followedBy(describeDeath(e), blocker.New(blocker.NotGuaranteed, nil,
			"another broker of the group served the queue from an older POP offset, since offsets are copied only periodically, and handed these messages out again").
			Cite("SlaveSynchronize.java"))
	}
	return blocker.New(blocker.NotGuaranteed, h,
		"%s took up the role of master with an older POP offset, since offsets are saved and copied only periodically, and handed these messages out again", h.Name).
		Cite("SlaveSynchronize.java")
}

// newMaster returns the broker that became master of a queue within a period, by promotion or by a restart, or nil.
func (f *facts) newMaster(part uint32, from, to sim.Time) *sim.Host {
	for _, c := range f.World.Trace.Roles {
		if c.At >= from && c.At <= to && c.Role == "master" &&
			strings.HasPrefix(c.Host.Name, f.brokersOf(part)) && f.first(c.Host.Name, c.At, c.At, "process-resumed") == nil {
			return c.Host
		}
	}
	return nil
}

// masterDeath returns the first end, within a period, of a broker that was then master of a queue, or nil.
func (f *facts) masterDeath(part uint32, from, to sim.Time) *sim.DomainEvent {
	role := map[*sim.Host]string{}
	for _, c := range f.World.Trace.Roles {
		if c.Role == "down" && role[c.Host] == "master" && c.At >= from && c.At <= to && strings.HasPrefix(c.Host.Name, f.brokersOf(part)) {
			return f.died(c.Host, c.At, c.At)
		}
		role[c.Host] = c.Role
	}
	return nil
}

// followedBy joins an event, if one was found, and the rule that made it harmful.
func followedBy(event, rule blocker.Blocker) blocker.Blocker {
	if event.Found() {
		rule.Text = i18n.Textf("%s; %s", event.Text, rule.Text)
	}
	return rule
}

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
		if late.Setting == "" { // no commit would have helped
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
		until = since
	}
	if why := f.unreachable(old.Consumer, old.Server, since, until); why.Found() && a.done <= committable && end.Kind != blocker.DeadMember && old.Start != sim.FromFile {
		why.Text = i18n.Textf("%s could not commit its offsets because %s; then %s", old.Consumer.Name, why.Text, end.Text)
		return why
	}
	switch {
	case old.Start == sim.FromFile || old.Interval == "persistConsumerOffsetInterval":
		return f.consumerSetting(end.Within("%s, and resumed from the offsets in its local file, which it saves only periodically"), old.Consumer, old.Interval)
	case end.Kind == blocker.Rebalance && a.done > end.at:
		return end.Within("%s, but finished the message that it was processing, which the new owner received too")
	case end.Kind == blocker.Rebalance && old.Error != "":
		return end.Within("%s, and its last commit failed with %s", old.Error)
	case end.Kind == blocker.Rebalance && old.Interval != "" && f.cooperative(old.Consumer):
		return end.Within("%s; a cooperative member goes on processing during a rebalance, and its automatic commits do not cover that before it hands partitions over")
	case end.Kind == blocker.Rebalance && end.at >= next.From-inFlight:
		return end.Within("%s, and the new owner fetched the offset before the last commit had arrived")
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
		return blocker.New(blocker.NotGuaranteed, r.Source,
			"the offsets had been committed to %s, but the group resumed from those of %s, which were older: brokers copy offsets only periodically",
			lost.On.Name, r.Source.Name).Cite("SlaveSynchronize.java")
	case death != nil:
		return describeDeath(death).Within("%s before it had written the group's committed offsets to disk, so the group resumed from older ones").
			Set(f.Settings, models.Broker, "flushConsumerOffsetInterval").Cite("ConsumerOffsetManager.java")
	}
	return blocker.New(blocker.NotGuaranteed, lost.On,
		"the offsets had been committed to %s, but an older commit then replaced them: a broker stores whatever offset arrives last", lost.On.Name).
		Cite("ConsumerOffsetManager.java")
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
	both := blocker.New(blocker.Rebalance, nil, "two consumers had each assigned the same queue to itself, and both read it: each member rebalances by itself, at its own time").Cite("RebalanceImpl.java")
	if set := f.Driver.SettingsOf(h.Name); set != nil {
		heartbeat := sim.Time(set.Int(models.ConsumerSection, "heartbeatBrokerInterval")) * sim.Millisecond
		if m := cmp.Or(f.askedRestarted(next.Consumer, at, heartbeat), f.askedRestarted(h, at, heartbeat)); m != nil {
			return because(blocker.New(both.Kind, m, "after its restart, %s knew only the members whose heartbeats it had received since", m.Name), both)
		}
		poll := sim.Time(set.Int(models.ConsumerSection, "pollNameServerInterval")) * sim.Millisecond
		return because(f.routesDiffered(at-poll, at), both)
	}
	return both
}

// askedRestarted returns the broker whose list of members a consumer had last used by a time, if that broker had restarted
// less than a heartbeat interval before it was asked; otherwise nil.
func (f *facts) askedRestarted(consumer *sim.Host, at, heartbeat sim.Time) *sim.Host {
	asked := f.latest(consumer.Name, at, "queues-divided")
	if asked == nil || f.first(asked.Text, max(f.Origin, asked.At-heartbeat), asked.At, "process-ready") == nil {
		return nil
	}
	return f.World.HostNamed(asked.Text)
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

// unacknowledged returns why a queue delivered a message as b that it had delivered as a.
func (f *facts) unacknowledged(a, b receipt) blocker.Blocker {
	r, end := a.reading, f.endOf(a.reading)
	from := max(r.From, min(a.taken, end.at)-inFlight)
	if e := f.first(r.Part, from, b.taken, "promoted"); e != nil && (e.At < end.at || a.done < end.at-inFlight || end.Kind == blocker.QueueDown) {
		return blocker.New(blocker.Redelivery, e.Host,
			"the mirror on %s was promoted, and requeued all messages whose acknowledgement it had not seen", e.Host.Name).Cite("ha.md")
	}
	if e := f.first(r.Part, from, b.taken, "process-died"); e != nil && e.At <= end.at {
		return blocker.New(blocker.QueueDown, e.Host, "the process of the queue crashed, and the queue then redelivered what was still unacknowledged")
	}
	leader := f.latest(r.Part, b.taken, "leader-elected") // only the queue's own view of a node takes its messages away
	if slices.ContainsFunc(f.events(r.Server.Name, from, max(from, min(b.taken, end.at-inFlight))), func(e *sim.DomainEvent) bool {
		return e.Kind == "node-down" && (leader == nil || leader.Host == e.Host)
	}) && (end.Kind != blocker.Eviction || b.taken < end.at-inFlight) {
		return blocker.New(blocker.Redelivery, r.Server,
			"%s was connected to %s, which the other nodes marked as down, so the queue requeued its unacknowledged messages", a.host.Name, r.Server.Name)
	}
	cutOff := f.unreachable(a.host, r.Server, a.done, a.done+inFlight)
	if end.at <= b.taken+inFlight && (a.done >= end.at-inFlight || cutOff.Found() || f.paused(a.host, a.done, a.done+inFlight).Found()) {
		return end.Within("%s, and the queue redelivered what was still unacknowledged")
	}
	// The acknowledgement had left the consumer in time.
	if e := f.death(a.taken-f.Origin-inFlight, b.taken-f.Origin, isBroker); e != nil {
		return describeDeath(e).Within("%s before the queue had stored the consumer's last acknowledgements")
	}
	if end.at <= b.taken+inFlight {
		return end.Within("%s, and the queue redelivered what was still unacknowledged")
	}
	return blocker.Blocker{}
}

// throughRetryTopic returns the cause of a duplicate of which one delivery came from RocketMQ's retry topic.
func (f *facts) throughRetryTopic(a, b receipt, group int, h *result.Harm) blocker.Blocker {
	if m := f.marked(a.ID, b.done, sim.ExpiredInFlight); m != nil {
		return f.consumerSetting(blocker.New(blocker.Redelivery, nil,
			"the messages were not acknowledged within popInvisibleTime, which also runs while they wait in the consumer, so the broker delivered them again"),
			m.Host, "popInvisibleTime").Cite("PopReviveService.java")
	}
	var origins []receipt // the deliveries from the message's own queue, whether or not they failed
	for _, d := range f.ofGroup(f.failed[a.ID], group, b.At) {
		origins = append(origins, f.receiptOf(d, d.At))
	}
	origins = slices.DeleteFunc(append(origins, a, b), func(r receipt) bool { return r.Part == workload.NoPart })
	if len(origins) > 1 {
		if x, y := origins[0], origins[1]; x.Part != y.Part || x.Offset != y.Offset {
			return f.sentAgain(a.ID)
		}
		if cause := f.repeated(origins[0], origins[1], h); cause.Found() {
			return cause
		}
	}
	if e := f.died(a.host, a.done, a.done+inFlight); e != nil {
		return describeDeath(e).Within("%s before it had committed what it had processed")
	}
	if h.By == "popInvisibleTime" {
		if e := f.masterDeath(f.h.Send(a.ID).Part, a.taken-sim.Second, b.taken); e != nil {
			return describeDeath(e).Within("%s before it had stored the last acknowledgements of popped messages")
		}
		return blocker.Blocker{}
	}
	if a.Part != b.Part || f.model != "rocketmq" {
		return blocker.Blocker{}
	}
	a.reading, b.reading = f.retryReading(a, group), f.retryReading(b, group)
	switch {
	case a.reading == nil || b.reading == nil:
		return f.escaped()
	case a.reading == b.reading:
		since := f.h.Send(a.ID).Done // the message enters the delay queue with its first failure
		if failures := f.ofGroup(f.failed[a.ID], group, a.At); len(failures) > 0 {
			since = failures[0].At
		}
		if h := f.newMaster(f.h.Send(a.ID).Part, f.Origin+since, b.taken); h != nil {
			return blocker.New(blocker.Redelivery, h,
				"these messages had failed; %s took up the role of master with an older offset of the delay queue, and moved them to the retry topic a second time", h.Name).
				Cite("ScheduleMessageService.java")
		}
		return cmp.Or(f.sentAgain(a.ID), blocker.New(blocker.Redelivery, nil, "a message that had failed was stored twice in the retry topic"))
	case b.reading.From < a.reading.From:
		a, b = b, a
	}
	first := *a.Delivery // its offset in the retry queue is not recorded, but the later reading began at or before it
	first.Offset, a.Delivery = b.reading.Offset, &first
	return f.uncommitted(a, b)
}

// escaped explains two retries of which one did not come from the message's own broker group.
func (f *facts) escaped() blocker.Blocker {
	b := blocker.New(blocker.Redelivery, nil,
		"the acting master forwarded the retries of these failed messages to another broker group, and their own broker group delivered them too").
		Set(f.Settings, models.Broker, "enableRemoteEscape")
	if b.Value != "true" {
		return blocker.Blocker{}
	}
	return b
}

// retryReading returns the reading of the retry queue from which a consumer received a message, or nil.
func (f *facts) retryReading(r receipt, group int) *sim.Reading {
	part := f.h.Send(r.ID).Part
	if part == workload.NoPart {
		return nil
	}
	brokers, _, _ := strings.Cut(f.h.Parts()[part].Name, "/")
	return f.readingAt(holding{r.host, group, brokers + "/%RETRY%" + f.h.Groups[group].Name + "-0"}, r.taken)
}
