package harm

import (
	"slices"

	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/sim"
)

// This file explains the duplicates of brokers that keep retries, and messages that they have handed out, themselves.

// handedOutTwice returns why brokers that keep a group's position handed an offset out twice.
func (q *inquiry) handedOutTwice(a, b receipt) blocker.Cause {
	if _, next := q.masters(a.Part, q.due(a.ID), max(a.taken, b.taken)); next != nil {
		return q.rule(blocker.OlderPosition).At(next, next)
	}
	var brokers []string
	for _, h := range q.brokersOf(a.Part) {
		if slices.ContainsFunc(q.marks[a.ID], func(m *sim.Mark) bool { return m.What == sim.Popped && m.Text == h.Name }) {
			brokers = append(brokers, h.Name)
		}
	}
	if len(brokers) > 1 {
		return q.rule(blocker.SeparatePositions).At(nil, blocker.Named(brokers...))
	}
	return blocker.CannotTell.At(nil)
}

// throughRetryTopic returns the cause of a duplicate of which one delivery came from a retry topic.
func (q *inquiry) throughRetryTopic(a, b receipt) blocker.Cause {
	if m := q.marked(a.ID, sim.ExpiredInFlight, b.done); m != nil {
		return q.under(q.rule(blocker.ExpiredInFlight).At(nil), m.Host)
	}
	// The deliveries from the message's own queue, whether or not they failed.
	origins := slices.DeleteFunc(append(q.rivals(q.failed[a.ID], b), a, b), func(r receipt) bool { return r.Part == workload.NoPart })
	if len(origins) > 1 {
		if x, y := origins[0], origins[1]; x.Part != y.Part || x.Offset != y.Offset {
			return q.storedTwice(a.ID)
		}
		if c := q.repeated(origins[0], origins[1]); c.Found() {
			return c
		}
	}
	if e := q.died(a.host, a.done, a.done+inFlight); e != nil {
		return ruleUncommitted.Because(death(e))
	}
	if r := q.rule(blocker.AckMissed); r != nil {
		master, _ := q.masters(q.History.Send(a.ID).Part, a.taken, a.taken)
		return after(q.unreachable(a.host, master, a.done, b.taken), r.At(nil))
	}
	if a.Part != b.Part {
		return blocker.Cause{}
	}
	return q.retriedTwice(a, b)
}

// retriedTwice returns the cause of two deliveries from a retry topic.
func (q *inquiry) retriedTwice(a, b receipt) blocker.Cause {
	part := q.History.Send(a.ID).Part
	queue := q.Rules.RetryQueue(q.partition(part), q.History.Groups[q.group].Name)
	a.reading, b.reading = q.readingAt(holding{a.host, q.group, queue}, a.taken), q.readingAt(holding{b.host, q.group, queue}, b.taken)
	master, next := q.masters(part, q.acked(a.ID), b.taken)
	switch {
	case a.reading == nil || b.reading == nil: // one came from other brokers
		c := q.rule(blocker.RetryForwarded).At(nil).Under(q.Settings)
		missed := func(h *sim.Host) bool { return h.Spec.Server && q.unreachable(h, master, q.due(a.ID), b.taken).Found() }
		if c.Found() && slices.ContainsFunc(q.Hosts, missed) {
			return c
		}
		return blocker.Cause{}
	case a.reading == b.reading && next != nil:
		return q.rule(blocker.RetryRescheduled).At(next, next)
	case a.reading == b.reading:
		return blocker.Cause{}
	case b.reading.From < a.reading.From:
		a, b = b, a
	}
	first := *a.Delivery // its offset in the retry queue is not recorded, but the later reading began at or before it
	first.Offset, a.Delivery = b.reading.Offset, &first
	return q.uncommitted(a, b)
}
