package reasons

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/evidence/ledger"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
	"github.com/mqsim/mqsim/verdict/autopsy"
	"github.com/mqsim/mqsim/workload"
)

// losses returns the function that finds the cause of one lost message of a harm. rule is the line of the guarantee
// table that the message's trace has led to; the function adds the event at which that rule took effect.
func (f *facts) losses(h *result.Harm, victims []ledger.Victim, rule blocker.Blocker) func(ledger.Victim) blocker.Blocker {
	var find func(ledger.Victim, blocker.Blocker) blocker.Blocker
	switch {
	case h.Unconfirmed() && h.Cause == autopsy.ProcessBuffer:
		find = f.unnoticed(h)
	case h.By == "acks=1" || f.model == "kafka" && h.Cause == autopsy.UnsyncedPageCache:
		otherwise := f.replicaLosses(victims)
		find = func(v ledger.Victim, rule blocker.Blocker) blocker.Blocker {
			return cmp.Or(f.onLeaderAlone(v, rule, h.Cause == autopsy.UnsyncedPageCache), otherwise(v, rule))
		}
	case h.By == "ack: auto" || h.By == "ack: before":
		find = f.acknowledgedEarly
	case h.Expired() && f.model == "rabbitmq":
		find = f.requeuedTooLate
		if len(victims) > 0 && !strings.Contains(h.By, "max-") && f.confirmedLate(victims[0].ID) {
			rule = rule.Within("%s; the TTL runs from when the queue receives a message, however late that is confirmed")
		}
	case h.Cause == autopsy.ProcessBuffer && f.model == "rabbitmq" && (strings.HasPrefix(h.By, "durable") || strings.HasPrefix(h.By, "delivery_mode")):
		find = f.onLosingSide
	case h.By == "mandatory: false":
		find = f.withoutQueue
	case h.By == "x-delivery-limit":
		find = f.overDeliveryLimit
	case strings.HasSuffix(h.By, "dead-letter-exchange"):
		find = f.undeliveredDeadLetter
	case slices.Contains(ofReplicas, h.Cause):
		find = f.replicaLosses(victims)
	default:
		return func(ledger.Victim) blocker.Blocker { return rule }
	}
	return func(v ledger.Victim) blocker.Blocker { return cmp.Or(find(v, rule), rule) }
}

// confirmedLate reports whether a RabbitMQ publisher waited long for the confirm of a message.
func (f *facts) confirmedLate(id sim.MsgID) bool {
	set := f.Driver.SettingsOf(f.h.Producers[id.Producer()].Name)
	return f.h.Send(id).Done-f.h.Send(id).Due > 5*f.SLO && (set == nil || set.Bool(models.ProducerSection, "confirms"))
}

// delays are the blockers that only hold a message up. It is lost if its connection then ends.
var delays = []blocker.Kind{
	blocker.MemoryAlarm, blocker.DiskAlarm, blocker.ServerPaused, blocker.DiskSlow, blocker.MirrorSync, blocker.SlowReplica, blocker.TCPBackoff,
}

// unnoticed returns the function that says why a message of a producer that waits for no response was never stored.
// The missing response explains only why the producer went on sending.
func (f *facts) unnoticed(h *result.Harm) func(ledger.Victim, blocker.Blocker) blocker.Blocker {
	const unaware i18n.Msg = "%s; the producer does not notice that with %s"
	keys, _ := f.keys(scope{producers: h.Clients})
	w := f.window(keys, timeOf(h.First)-Interval, timeOf(h.Last)+resolution)
	return func(v ledger.Victim, _ blocker.Blocker) (b blocker.Blocker) {
		sent, producer := f.h.Send(v.ID).Done, f.h.Producers[v.ID.Producer()].Name
		own := w.laneOf(key{client: int(v.ID.Producer()), part: v.Part})
		if met := within(own, sent, sent+1); len(met) > 0 && decisive(met[0].Blocker) {
			b = met[0].Blocker
		}
		involved := func(h *sim.Host) bool {
			return h.Name == producer || isBroker(h) && strings.HasPrefix(h.Name, f.brokersOf(v.Part))
		}
		onPath := b.Kind == blocker.SlowNetwork || b.Kind == blocker.Partitioned
		switch {
		case !b.Found():
			if e := f.diedHolding(v.ID, sent); e != nil {
				return describeDeath(e).As(blocker.NotGuaranteed).Within("they had not been written to disk yet when %s").Within(unaware, h.By)
			}
			if e := f.death(sent-inFlight, sent+sim.Second, involved); e != nil && f.model == "kafka" && isBroker(e.Host) && wasShutDown(e) {
				b = blocker.New(blocker.ServerStopping, nil, "they were sent to a broker that was shutting down and no longer took writes for their partition")
			} else if e != nil {
				b = describeDeath(e).Within("they were still on their way when %s")
			}
		case (onPath || slices.Contains(delays, b.Kind)) && !strings.Contains(b.Text.En, "reject"):
			until := sent
			for _, x := range within(w.log[key{client: int(v.ID.Producer()), part: v.Part}], sent, workload.Never) {
				if x.from <= until+resolution {
					until = x.to
				}
			}
			e := f.death(sent, until+sim.Second, func(h *sim.Host) bool {
				return involved(h) && (!onPath || b.Host == "" || h.Name == b.Host || h.Name == producer)
			})
			if e != nil && f.first(producer, f.Origin+sent, e.At, "heartbeat-timeout", "client-reconnected") == nil {
				b.Text = i18n.Textf("%s; the messages were still waiting in the connection when %s", b.Text, describeDeath(e).Text)
			} else if !onPath && f.first(producer, f.Origin+sent, f.Origin+until+sim.Second, "client-reconnected") != nil {
				b = b.Within("%s; the messages were still waiting in the connection of %s when that was closed", producer)
			}
		}
		for _, x := range within(own, sent-sim.Second, sent+sim.Second) { // at the edge of a blocker, between two samples
			if !b.Found() && decisive(x.Blocker) && !slices.Contains(delays, x.Kind) {
				b = x.Blocker
			}
		}
		return f.withFailure(b, sent).Within(unaware, h.By)
	}
}

// diedHolding returns the crash of the only RabbitMQ node that a message has reached, or nil. Without a confirm to send, a
// queue may keep a message in memory for long.
func (f *facts) diedHolding(id sim.MsgID, sent sim.Time) *sim.DomainEvent {
	if x := f.traceOf(id); x != nil && f.model == "rabbitmq" && len(x.Reached) == 1 {
		if e := f.first(x.Reached[0], f.Origin+sent, workload.Never, "host-down", "process-died"); e != nil && !wasShutDown(e) {
			return e
		}
	}
	return nil
}

// withFailure names the failure of the server that a blocker is about, if it had not recovered by an instant. All stages
// of its absence are then one cause.
func (f *facts) withFailure(b blocker.Blocker, at sim.Time) blocker.Blocker {
	server := b.Host
	if h := f.World.HostNamed(server); h == nil || !isBroker(h) { // a blocker of the client may be about a server too
		server = serverName.FindString(b.Text.En)
	}
	state := func(at sim.Time) *sim.DomainEvent {
		return f.latest(server, f.Origin+at, "process-ready", "process-died", "host-down")
	}
	e := state(at + inFlight)
	if e != nil && e.Kind == "process-ready" && isAbsence(b) { // the sample was a moment earlier
		e = state(at - inFlight)
	}
	if e == nil || e.Kind == "process-ready" || b.Kind == blocker.ServerStopping || strings.Contains(b.Text.En, describeDeath(e).Text.En) {
		return b
	}
	if down := f.first(e.Host.Name, e.At, e.At, "host-down"); down != nil {
		e = down
	}
	death := describeDeath(e).Text
	if !isAbsence(b) {
		b.Text = i18n.Textf("%s; %s", death, b.Text)
		return b
	}
	if core := cmp.Or(b.Core, b.Text); b.Host == e.Host.Name && strings.HasPrefix(core.En, b.Host) && !b.Exited {
		absent := i18n.Textf("%s and is not up again yet", death)
		b.Text = i18n.Text{En: strings.Replace(b.Text.En, core.En, absent.En, 1), Zh: strings.Replace(b.Text.Zh, core.Zh, absent.Zh, 1)}
		b.Kind, b.Core = blocker.ServerDown, absent
	}
	return b
}

// withoutQueue says that a message was unroutable because its queue was gone.
func (f *facts) withoutQueue(v ledger.Victim, rule blocker.Blocker) blocker.Blocker {
	sent := f.h.Send(v.ID).Done
	for group := range f.h.Groups {
		for _, x := range within(f.log[key{true, group, v.Part}], sent, sent+sim.Second) {
			if x.Kind == blocker.Unroutable {
				return followedBy(x.Blocker, rule)
			}
		}
	}
	return blocker.Blocker{}
}

// undeliveredDeadLetter says which queue could not receive a message that another had dead-lettered, and why.
func (f *facts) undeliveredDeadLetter(v ledger.Victim, rule blocker.Blocker) blocker.Blocker {
	if v.Part == workload.NoPart {
		return blocker.Blocker{}
	}
	e := f.first(f.h.Parts()[v.Part].Name, f.Origin+f.h.Send(v.ID).Due-sim.Second, workload.Never, "dead-letter-dropped")
	if e == nil {
		return blocker.Blocker{}
	}
	b := blocker.New(rule.Kind, nil, "they were dead-lettered (%s) while %s was unavailable", e.Text, e.About[0])
	if why := f.unreachable(e.Host, f.World.HostNamed(e.About[1]), e.At, e.At+sim.Second); why.Found() {
		b.Text = i18n.Textf("%s, because %s", b.Text, why.Text)
	}
	return followedBy(b, rule)
}

var formerLeader = regexp.MustCompile(` after (broker-\d+)`)

// ledUntil returns when a Kafka leader that an election replaced can last have acknowledged a message that it then lost.
func (f *facts) ledUntil(old *sim.Host, election *sim.DomainEvent) sim.Time {
	if e := f.latest(old.Name, election.At, "process-ready", "process-died", "host-down"); e != nil && e.Kind != "process-ready" {
		return election.At
	}
	until := election.At
	for _, e := range f.events(election.Part, election.At, workload.Never) {
		if e.Host == old {
			if e.Kind == "truncated" {
				until = e.At
			}
			break
		}
	}
	if e := f.died(old, election.At, until); e != nil {
		return e.At
	}
	return until
}

// onLeaderAlone says which Kafka leader had acknowledged a message by itself, and how it lost the leadership.
// If a power loss took the message unflushed, that is the cause unless the leader had been replaced before.
func (f *facts) onLeaderAlone(v ledger.Victim, rule blocker.Blocker, unflushed bool) blocker.Blocker {
	if v.Part == workload.NoPart {
		return blocker.Blocker{}
	}
	acked := f.Origin + f.h.Send(v.ID).Done
	var leader *sim.Host
	if x := f.traceOf(v.ID); x != nil && len(x.Replicas) == 1 { // in case the first election does not name its predecessor
		leader = f.World.HostNamed(x.Replicas[0].Host)
	}
	for _, next := range f.events(f.h.Parts()[v.Part].Name, 0, workload.Never) {
		if next.Kind != "leader-elected" {
			continue
		}
		old := leader
		if m := formerLeader.FindStringSubmatch(next.Text); m != nil { // the first leader of a partition has no election
			old = f.World.HostNamed(m[1])
		}
		if leader = next.Host; old == nil || old == leader || acked > f.ledUntil(old, next)+together {
			continue
		}
		death := f.died(old, acked-inFlight, next.At+sim.Second)
		why := cmp.Or(f.paused(old, min(acked, next.At), next.At), f.separated(old, next.Host, min(acked, next.At), next.At))
		var b blocker.Blocker
		switch {
		case unflushed && acked > next.At+together:
			return blocker.New(rule.Kind, old, "%s did not know that %s had replaced it as leader and went on acknowledging messages by itself, so the new leader never had them",
				old.Name, next.Host.Name)
		case unflushed:
			return b
		case acked > next.At+together:
			b = followedBy(why, blocker.New(rule.Kind, old,
				"%s did not know that %s had replaced it as leader and went on acknowledging messages by itself; it discarded them when it became a follower",
				old.Name, next.Host.Name))
		case why.Found() && (death == nil || acked < death.At-inFlight || f.separated(old, next.Host, acked, acked).Found()):
			b = why.Within("%[2]s acknowledged them without waiting for its followers; %[1]s, and the new leader, %[3]s, had not received them", old.Name, next.Host.Name)
		case death != nil:
			b = describeDeath(death).Within("the leader acknowledged them without waiting for its followers; %s, and the new leader, %s, had not received them", next.Host.Name)
		default:
			b = blocker.New(rule.Kind, old,
				"%s acknowledged them without waiting for its followers, and the leadership moved to %s before that broker had fetched them", old.Name, next.Host.Name)
		}
		if lag := f.hindered(old, next.Host, acked-inFlight); lag.Found() && acked <= next.At && lag.Text != why.Text {
			b.Text = i18n.Textf("%s, because %s", b.Text, lag.Text)
		}
		rule.Text, rule.Host = b.Text, old.Name
		return rule
	}
	return blocker.Blocker{}
}

// acknowledgedEarly adds the event that kept a consumer from finishing a message that its queue had already deleted. If no
// application had received it, that is the first end of a subscription to its queue after which it was still under way.
func (f *facts) acknowledgedEarly(v ledger.Victim, rule blocker.Blocker) blocker.Blocker {
	if len(f.failed[v.ID]) > 0 {
		return rule.Within("the application failed to process them; %s")
	}
	event := f.abandonedBy(v.ID, -1)
	if !event.Found() && v.Part != workload.NoPart {
		first, sent := ending{at: workload.Never}, f.Origin+f.h.Send(v.ID).Due
		for group := range f.h.Groups {
			if b := f.at(key{true, group, v.Part}, f.h.Send(v.ID).Done+Interval); b.Kind == blocker.IdleDropped {
				return followedBy(b, rule.As(b.Kind))
			}
			for _, r := range f.readings[holding{nil, group, f.h.Parts()[v.Part].Name}] {
				end := f.endOf(r)
				if end.at >= sent-inFlight && end.at < first.at {
					first = end
				}
				if r.From <= sent && !event.Found() {
					event = f.sentIntoPartition(v.ID, r, sent, end.at)
				}
			}
		}
		event = cmp.Or(event, first.Blocker)
	}
	return followedBy(event, rule)
}

// sentIntoPartition says that one network partition lay between a message and a consumer from the time at which the
// message was sent until the subscription ended, so it never arrived.
func (f *facts) sentIntoPartition(id sim.MsgID, r *sim.Reading, sent, end sim.Time) blocker.Blocker {
	hops := [][2]*sim.Host{{r.Consumer, r.Server}}
	if x := f.traceOf(id); x != nil && !slices.Contains(x.Reached, r.Server.Name) {
		for _, name := range x.Reached {
			hops = append(hops, [2]*sim.Host{r.Server, f.World.HostNamed(name)})
		}
	}
	for _, hop := range hops {
		if slices.ContainsFunc(f.cuts[hop], func(c cut) bool { return c.from <= min(sent+together, end) && c.to >= max(sent, end-inFlight) }) {
			return f.separated(hop[0], hop[1], sent, sent+together).Within("%s, so these deliveries never reached %s", r.Consumer.Name)
		}
	}
	return blocker.Blocker{}
}

// requeuedTooLate says that a message which a limit of its queue removed had been with a consumer before.
func (f *facts) requeuedTooLate(v ledger.Victim, rule blocker.Blocker) blocker.Blocker {
	x := f.traceOf(v.ID)
	if x == nil {
		return blocker.Blocker{}
	}
	i := slices.IndexFunc(x.Reached, func(name string) bool { return f.consumerNamed(name) != nil })
	switch {
	case i < 0:
		return blocker.Blocker{}
	case len(f.failed[v.ID]) > 0:
		return rule.Within("the application failed to process them and requeued them; %s")
	}
	return rule.Within("%[2]s held them unacknowledged until they were requeued; %[1]s", x.Reached[i])
}

// overDeliveryLimit says what used up the deliveries that a quorum queue allows for a message.
func (f *facts) overDeliveryLimit(v ledger.Victim, rule blocker.Blocker) blocker.Blocker {
	failures, dropped := f.failed[v.ID], f.dropped[v.ID]
	attempts := slices.Concat(failures, dropped)
	if len(attempts) == 0 {
		return blocker.Blocker{}
	}
	last := attempts[len(attempts)-1]
	rule = f.queueSetting(rule, f.h.Consumers[last.Consumer].Name, "delivery-limit", f.Origin+last.At+inFlight)
	if len(failures) >= len(dropped) {
		return rule.Within("the application failed to process them and requeued them again and again; %s")
	}
	return followedBy(f.abandonedBy(v.ID, -1).Within(
		"%s while it had these messages"), rule.Within(
		"every return to the queue counts as a delivery, even of a message that was only prefetched, and %s"))
}

// onLosingSide says that a transient message waited at a second master until autoheal restarted that node.
func (f *facts) onLosingSide(v ledger.Victim, _ blocker.Blocker) blocker.Blocker {
	acked := f.h.Send(v.ID).Done
	for _, group := range f.h.Audience(v.ID) {
		for _, x := range within(f.log[key{true, group, v.Part}], acked-sim.Second, acked+10*sim.Second) {
			if x.Kind != blocker.SplitBrain {
				continue
			}
			if e := f.first(x.Host, f.Origin+acked-resolution, workload.Never, "node-paused", "process-died", "host-down"); e != nil && strings.HasPrefix(e.Text, "autoheal") {
				return blocker.New(blocker.SplitBrain, e.Host, "%s accepted them in a split brain, and discarded them when autoheal restarted it, as it would persistent ones", x.Host).
					Set(f.Settings, models.Broker, "cluster_partition_handling").Cite("partitions.md")
			}
		}
	}
	return blocker.Blocker{}
}
