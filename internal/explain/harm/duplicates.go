package harm

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/checker/ledger"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// duplicates compares each duplicate with the previous delivery from the same place. Without one, the message came
// through a retry topic or was stored twice.
func (q *inquiry) duplicates() finder {
	deliveries := q.History.Deliveries
	if q.repeats == nil {
		q.repeats = map[int]map[sim.MsgID][]int{}
		for k := range deliveries {
			if d := &deliveries[k]; d.Flags&(workload.First|workload.Corrupted) == 0 {
				if q.repeats[q.groupOf(d)] == nil {
					q.repeats[q.groupOf(d)] = map[sim.MsgID][]int{}
				}
				q.repeats[q.groupOf(d)][d.ID] = append(q.repeats[q.groupOf(d)][d.ID], k)
			}
		}
	}
	repeats := q.repeats[q.group]
	return func(v ledger.Victim) blocker.Cause {
		again, first := q.receiptAt(int(v.Delivery)), q.History.Received(q.group, v.ID)-1
		samePlace := func(k int) bool { return deliveries[k].Part == again.Part && deliveries[k].Offset == again.Offset }
		previous := first
		n, _ := slices.BinarySearch(repeats[v.ID], int(v.Delivery))
		for _, k := range slices.Backward(repeats[v.ID][:n]) {
			if samePlace(k) {
				previous = k
				break
			}
		}
		switch {
		case again.Part == workload.NoPart || deliveries[previous].Part == workload.NoPart:
			return cmp.Or(q.throughRetryTopic(q.receiptAt(first), again), q.storedTwice(v.ID))
		case samePlace(previous):
			return q.repeated(q.receiptAt(previous), again)
		case q.harm.By == "resend" || q.harm.Class == result.Known:
			return blocker.Cause{}
		}
		return q.storedTwice(v.ID)
	}
}

// storedTwice says why a broker or the producer's library repeated a message that had been stored.
func (q *inquiry) storedTwice(id sim.MsgID) blocker.Cause {
	for i, m := range q.marks[id] {
		switch m.What {
		case sim.DelayEnded:
			if slices.ContainsFunc(q.marks[id][:i], func(o *sim.Mark) bool { return o.What == m.What && o.Text == m.Text }) {
				return q.rule(blocker.ReleasedTwice).At(m.Host, m.Host)
			}
		case sim.RetriedError:
			if c := q.rule(blocker.RetriedError).At(nil, m.Text).Under(q.Settings); c.Found() {
				return c
			}
		case sim.RetriedWeak:
			return q.under(q.rule(blocker.RetriedWeak).At(nil, m.Text), m.Host)
		case sim.RetriedInDoubt:
			return q.rule(blocker.RetriedInDoubt).At(nil)
		}
	}
	return q.inPlaceOfLine(q.rule(blocker.AppendedTwice).At(nil))
}

// repeated returns why a message was delivered twice from the same place.
func (q *inquiry) repeated(a, b receipt) blocker.Cause {
	switch {
	case a.Offset >= 0 && q.Rules.For(blocker.NoGroups) != nil:
		if a.Consumer != b.Consumer {
			return q.rule(blocker.NoGroups).At(nil)
		}
	case a.reading == nil && b.reading == nil:
		return q.handedOutTwice(a, b)
	case a.reading == nil || b.reading == nil:
	case a.Offset < 0 && q.harm.By == "ack: after": // otherwise it was stored twice, or in both halves of a split cluster
		if x, y := a.Flags&workload.Redelivered, b.Flags&workload.Redelivered; x > y || (x == y && b.taken < a.taken) {
			a, b = b, a
		}
		return q.unacknowledged(a, b)
	case a.Offset >= 0 && a.reading != b.reading:
		if b.reading.From < a.reading.From {
			a, b = b, a
		}
		return q.uncommitted(a, b)
	}
	return blocker.Cause{}
}

// unacknowledged returns why a queue delivered a message as b that it had delivered as a.
func (q *inquiry) unacknowledged(a, b receipt) blocker.Cause {
	end := q.endOf(a.reading)
	if c := q.requeuedByQueue(a, b, end); c.Found() {
		return c
	}
	var requeued blocker.Cause
	if end.at <= b.taken+inFlight {
		requeued = ruleUnacknowledged.Because(end.Cause)
	}
	cutOff := cmp.Or(q.unreachable(a.host, a.reading.Server, a.done, a.done+inFlight), q.paused(a.host, a.done, a.done+inFlight))
	if requeued.Found() && (a.done >= end.at-inFlight || cutOff.Found()) {
		return requeued
	}
	if q.fromBothSides(a, b) {
		return ruleBothSidesDelivered.At(nil)
	}
	// The acknowledgement had left the consumer in time. The queue outlived all but the last failure without a redelivery.
	var last *sim.DomainEvent
	for e := q.firstDeath(q.Faults.brokers, a.taken-inFlight, b.taken); e != nil; e = q.firstDeath(q.Faults.brokers, e.At+1, b.taken) {
		last = e
	}
	return cmp.Or(ruleAcksNotStored.Because(death(last)), requeued)
}

// fromBothSides reports whether two deliveries came from different sides of a network partition, after a mirror had been promoted during it.
func (q *inquiry) fromBothSides(a, b receipt) bool {
	e := q.latest(a.reading.Part, min(a.taken, b.taken), "promoted")
	apart := func(at sim.Time) bool { return q.separated(a.reading.Server, b.reading.Server, at, at).Found() }
	return e != nil && apart(e.At) && apart(max(a.taken, b.taken))
}

// requeuedByQueue returns the event of the queue that took a message back before the reading of a had ended.
func (q *inquiry) requeuedByQueue(a, b receipt, end ending) blocker.Cause {
	r := a.reading
	from := max(r.From, min(a.taken, end.at)-inFlight)
	if e := q.first(r.Part, from, b.taken, "promoted"); e != nil && (e.At < end.at || a.done < end.at-inFlight || end.Kind == blocker.QueueDown) {
		if q.separated(b.reading.Server, e.Host, b.taken, b.taken).Found() { // the new master cannot have delivered it
			return ruleBothSidesDelivered.At(nil)
		}
		return q.rule(blocker.Promoted).At(e.Host, e.Host)
	}
	if e := q.first(r.Part, from, b.taken, "process-died"); e != nil && e.At <= end.at {
		return ruleQueueCrashed.At(e.Host)
	}
	leader := q.latest(r.Part, b.taken, "leader-elected") // only the queue's own view of a node takes its messages away
	markedDown := slices.ContainsFunc(q.events(r.Server.Name, from, min(b.taken, end.at-inFlight)), func(e *sim.DomainEvent) bool {
		return e.Kind == "node-down" && (leader == nil || leader.Host == e.Host)
	})
	if markedDown && (end.Kind != blocker.Eviction || b.taken < end.at-inFlight) {
		return ruleNodeMarkedDown.At(r.Server, a.host, r.Server)
	}
	return blocker.Cause{}
}
