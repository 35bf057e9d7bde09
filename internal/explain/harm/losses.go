package harm

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/checker/autopsy"
	"github.com/mqsim/mqsim/internal/checker/ledger"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/sim"
)

// ofReplicas are the causes of a loss whose events a message's trace shows.
var ofReplicas = []string{
	autopsy.UnreplicatedTail, autopsy.TruncatedByLeader, autopsy.UnsyncedMirror, autopsy.Stranded, autopsy.UnsyncedPageCache, autopsy.DiskLost,
}

// losses finds the event at which the line, to which the trace of a lost message has led, took effect.
func (q *inquiry) losses() finder {
	switch h := q.harm; {
	case h.Unconfirmed() && h.Cause == autopsy.ProcessBuffer:
		return func(v ledger.Victim) blocker.Cause { return ruleUnnoticed.Because(q.neverStored(v), h.By) }
	case h.By == "ack: auto" || h.By == "ack: before":
		return func(v ledger.Victim) blocker.Cause {
			return after(cmp.Or(q.abandonedBy(v.ID), q.neverArrived(v)), q.line)
		}
	case h.By == "mandatory: false":
		return q.withoutQueue
	case q.rule(blocker.JumpedAfterRetention) != nil:
		return q.behindRetention
	case q.rule(blocker.DeliveryLimit) != nil:
		return q.overDeliveryLimit
	case q.rule(blocker.DeadLetterDropped) != nil:
		return q.undeliveredDeadLetter
	case slices.Contains(ofReplicas, h.Cause) || q.rule(blocker.LeaderAlone) != nil:
		return q.replicaLoss
	}
	return q.onLosingSide
}

// neverStored says what kept a message, whose producer waits for no response, from being stored.
func (q *inquiry) neverStored(v ledger.Victim) blocker.Cause {
	sent, p := q.History.Send(v.ID).Done, int(v.ID.Producer())
	waits := q.Samples.Writes(p, v.Part)
	if c := causeAt(waits, sent); decisive(c) {
		if e := q.downSince(c.Host, q.Origin+sent+inFlight); e != nil && absent(c.Kind) && !c.Has(blocker.Exited) {
			return ruleNotUpYet.Because(death(e))
		}
		if c.OnlyDelays() || c.Kind == blocker.MemoryAlarm || c.Kind == blocker.DiskAlarm { // these lose nothing by themselves
			until := q.Origin + within(waits, sent, sent)[0].To + resolution
			return join(ruleStillWaiting, c, death(q.firstDeath(q.holders(v), q.Origin+sent, until)))
		}
		return c
	}
	if x := q.traces[v.ID]; x != nil && len(x.Reached) == 1 {
		if e := q.first(x.Reached[0], q.Origin+sent, workload.Never, "host-down", "process-died"); e != nil && !wasShutDown(e) {
			return ruleNotWritten.Because(death(e))
		}
	}
	hosts := q.brokersOf(v.Part)
	if producer := q.hosts[q.History.Producers[p].Name]; producer != nil {
		hosts = append(hosts, producer)
	}
	if e := q.firstDeath(hosts, q.Origin+sent-inFlight, q.Origin+sent+reaction); e != nil {
		if e.Host.Spec.Server && wasShutDown(e) {
			return ruleSentToStopping.At(nil)
		}
		return ruleUnderWay.Because(death(e))
	}
	return longest(within(waits, sent-resolution, sent+resolution), sent-resolution, sent+resolution)
}

// holders returns the hosts whose memory a message that was never stored is known to have been in: its producer, and the
// brokers that it reached.
func (q *inquiry) holders(v ledger.Victim) (hosts []*sim.Host) {
	names := []string{q.History.Producers[v.ID.Producer()].Name}
	if x := q.traces[v.ID]; x != nil {
		names = append(names, x.Reached...)
	}
	for _, name := range names {
		if h := q.hosts[name]; h != nil {
			hosts = append(hosts, h)
		}
	}
	return hosts
}

// neverArrived returns what kept a message that its queue had already deleted from every application: a connection that
// was dead when it was sent, or else the next end of a subscription.
func (q *inquiry) neverArrived(v ledger.Victim) blocker.Cause {
	if len(q.failed[v.ID]) > 0 {
		return blocker.Cause{}
	}
	for group := range q.History.Groups {
		if c := causeAt(q.Samples.Reads(group, v.Part), q.History.Send(v.ID).Done+inFlight); c.Kind == blocker.IdleDropped {
			return c
		}
	}
	first, sent := ending{at: workload.Never}, q.due(v.ID)
	for _, r := range q.readingsOf(v.Part) {
		end := q.endOf(r)
		if r.From <= sent && end.at >= sent {
			if c := q.cutOnWay(v.ID, r, end.at); c.Found() {
				return c
			}
		}
		if end.at >= sent-inFlight && end.at < first.at {
			first = end
		}
	}
	return first.Cause
}

// cutOnWay returns a network partition that lay between a message and a reading from its send until the reading ended.
func (q *inquiry) cutOnWay(id sim.MsgID, r *sim.Reading, end sim.Time) blocker.Cause {
	hops := []link{{r.Consumer, r.Server}}
	if x := q.traces[id]; x != nil && !slices.Contains(x.Reached, r.Server.Name) {
		for _, name := range x.Reached {
			hops = append(hops, link{r.Server, q.hosts[name]})
		}
	}
	for _, hop := range hops {
		if cuts := within(q.Faults.cuts[hop], q.due(id), q.due(id)+together); len(cuts) > 0 && cuts[0].To >= end-inFlight {
			return cuts[0].Cause
		}
	}
	return blocker.Cause{}
}

// withoutQueue says that a message was unroutable because its queue was gone.
func (q *inquiry) withoutQueue(v ledger.Victim) (gone blocker.Cause) {
	sent := q.History.Send(v.ID).Done
	for group := range q.History.Groups {
		gone = cmp.Or(gone, ofKind(within(q.Samples.Reads(group, v.Part), sent, sent+reaction), blocker.Unroutable))
	}
	return after(gone, q.line)
}

// behindRetention says that a consumer may have jumped over a message before retention deleted it.
func (q *inquiry) behindRetention(v ledger.Victim) blocker.Cause {
	c := q.rule(blocker.JumpedAfterRetention).Because(q.line)
	for _, r := range q.readingsOf(v.Part) {
		if r.Start == sim.OutOfRange && r.From > q.due(v.ID) && q.under(c, r.Consumer).Found() {
			return c
		}
	}
	return blocker.Cause{}
}

// overDeliveryLimit says what used up the deliveries that a queue allows for a message.
func (q *inquiry) overDeliveryLimit(v ledger.Victim) blocker.Cause {
	if failures := len(q.failed[v.ID]); failures > 0 && failures >= len(q.dropped[v.ID]) {
		return ruleFailedRepeatedly.Because(q.line)
	}
	return q.inPlaceOfLine(q.rule(blocker.DeliveryLimit).Because(q.abandonedBy(v.ID)))
}

// undeliveredDeadLetter says which queue could not receive a message that another had dead-lettered.
func (q *inquiry) undeliveredDeadLetter(v ledger.Victim) blocker.Cause {
	e := q.first(q.partition(v.Part), q.due(v.ID)-reaction, workload.Never, "dead-letter-dropped")
	if e == nil {
		return blocker.Cause{}
	}
	return after(q.rule(blocker.DeadLetterDropped).At(nil, e.Text, e.About[0]), q.line)
}

// onLosingSide says that a message waited at a second master until the end of a split brain restarted that server.
func (q *inquiry) onLosingSide(v ledger.Victim) blocker.Cause {
	r, acked := q.rule(blocker.LosingSide), q.History.Send(v.ID).Done
	if r == nil {
		return blocker.Cause{}
	}
	for _, group := range q.History.Audience(v.ID) {
		split := ofKind(within(q.Samples.Reads(group, v.Part), acked-resolution, acked+rejoin), blocker.SplitBrain)
		e := q.first(split.Host, q.acked(v.ID)-resolution, workload.Never, "node-paused", "process-died", "host-down")
		if e != nil && e.Kind == "node-paused" {
			return r.At(e.Host, e.Host).Under(q.Settings)
		}
	}
	return blocker.Cause{}
}
