package harm

import (
	"cmp"
	"slices"
	"strconv"
	"sync"

	"github.com/mqsim/mqsim/internal/checker/ledger"
	"github.com/mqsim/mqsim/internal/explain/sample"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// This file explains the messages that a group has passed over, or had not reached when the run ended.

// skips finds why a group passed over a message.
func (q *inquiry) skips() finder {
	switch q.harm.By {
	case "ack: before":
		return func(v ledger.Victim) blocker.Cause { return after(q.abandonedBy(v.ID), q.line) }
	case "inconsistent subscriptions":
		c := ofKind(q.reads(timeOf(q.harm.First), timeOf(q.harm.Last)+resolution), blocker.Inconsistent)
		return func(ledger.Victim) blocker.Cause { return c }
	}
	if first := q.Origin + timeOf(q.harm.First); len(q.harm.Partitions) == 1 {
		if e := q.first(q.harm.Partitions[0], first-reaction, first+reaction, "queue-deleted"); e != nil {
			return func(ledger.Victim) blocker.Cause { return ruleQueueDeleted.At(nil, e.Part) }
		}
	}

	erasure := sync.OnceValue(q.discards)
	return func(v ledger.Victim) blocker.Cause {
		c := cmp.Or(q.outOfRetries(v), q.jumpedOver(v))
		if c.Found() || !v.Erased {
			return c
		}
		if event := erasure()(v); event.Rule != q.line.Rule {
			return after(event, q.line)
		}
		return q.line
	}
}

// outOfRetries says that consumers failed on a message more often than they may retry it.
func (q *inquiry) outOfRetries(v ledger.Victim) blocker.Cause {
	failures := slices.DeleteFunc(slices.Clone(q.failed[v.ID]), func(d *workload.Delivery) bool { return q.groupOf(d) != q.group })
	if len(failures) <= 1 {
		return blocker.Cause{}
	}
	first := q.receiptOf(failures[0], failures[0].At)
	c := q.under(q.rule(blocker.OutOfRetries).At(nil), first.host)
	most, _ := strconv.Atoi(c.Value)
	if most < 0 { // the library's default applies
		most = q.History.Consumers[first.Consumer].Retries
		c.Value = strconv.Itoa(most)
	}
	if first.reading == nil || most <= 0 || len(failures) <= most {
		return blocker.Cause{}
	}
	return c
}

// jumpedOver says that the reading which began after a message had no valid position to begin at.
func (q *inquiry) jumpedOver(v ledger.Victim) blocker.Cause {
	var next *sim.Reading
	for _, r := range q.readings[holding{nil, q.group, q.partition(v.Part)}] {
		if r.Offset <= v.Offset {
			next = nil
		} else if next == nil {
			next = r
		}
	}
	switch {
	case v.Offset < 0 || next == nil || q.due(v.ID) > next.From:
	case next.Start == sim.NoCommit && (q.rule(blocker.ShorterLog) == nil || q.acked(v.ID) > q.newestBefore(next, v.Part)):
		return q.under(q.rule(blocker.NoCommit).At(nil), next.Consumer)
	case next.Start == sim.OutOfRange:
		return q.under(q.rule(blocker.ShorterLog).At(nil), next.Consumer)
	}
	return blocker.Cause{}
}

// newestBefore returns the latest acknowledgement among the messages of a partition that the group had got before a
// reading. If a log was cut short, the group has passed over earlier messages by reading on in it.
func (q *inquiry) newestBefore(r *sim.Reading, part uint32) sim.Time {
	newest, known := q.newest[r]
	if known {
		return newest
	}
	for _, d := range q.History.Deliveries {
		if d.Part == part && q.groupOf(&d) == q.group && q.Origin+d.At < r.From && q.History.Send(d.ID) != nil {
			newest = max(newest, q.acked(d.ID))
		}
	}
	q.newest[r] = newest
	return newest
}

// unread returns what kept the group from its backlog in the last part of the time in which it waited.
func (q *inquiry) unread() []Share {
	from, to := timeOf(q.harm.Last), max(timeOf(q.harm.Last)+resolution, timeOf(q.result.Ended))
	if q.harm.Status == result.Retrying {
		return []Share{{Cause: ruleRetryPending.At(nil), From: timeOf(q.harm.First), To: from}}
	}
	all := slices.DeleteFunc(q.reads(from, to), func(s Share) bool { return !decisive(s.Cause) })
	if len(all) == 0 {
		return nil
	}
	to = slices.MaxFunc(all, func(a, b Share) int { return cmp.Compare(a.To, b.To) }).To
	since := to - (to-from)/lastPart
	c := longest(q.reads(since, to), since, to)
	if c.Kind == blocker.Rebalance { // evictions bring rebalances about
		c = cmp.Or(ofKind(all, blocker.Eviction), c)
	}
	if c.Kind == blocker.SlowConsumer && q.keepFailing() {
		c = ruleKeepsFailing.At(nil)
	}
	return []Share{{Cause: c, From: from, To: to}}
}

// keepFailing reports whether the examples of the harm have failed repeatedly, and enough messages have failed to account for it.
func (q *inquiry) keepFailing() bool {
	return len(q.harm.Examples) > 0 && int64(len(q.failed)) >= q.harm.Count && !slices.ContainsFunc(q.harm.Examples, func(name string) bool {
		id, known := sample.Message(q.History, name)
		return !known || len(q.failed[id]) <= 1
	})
}

// reads returns what kept the group from reading the harm's partitions within a period of the history.
func (q *inquiry) reads(from, to sim.Time) (all []Share) {
	for i, part := range q.History.Parts() {
		if len(q.harm.Partitions) == 0 || slices.Contains(q.harm.Partitions, part.Name) {
			all = append(all, within(q.Samples.Reads(q.group, uint32(i)), from, to)...)
		}
	}
	return all
}
