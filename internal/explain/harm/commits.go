package harm

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/sim"
)

// This file explains why a group read offsets of a log a second time.

// uncommitted returns why the later reading of b began before a message that the reading of a had delivered.
func (q *inquiry) uncommitted(a, b receipt) blocker.Cause {
	old, next := a.reading, b.reading
	for _, r := range q.readings[holding{nil, q.group, old.Part}] {
		if r.From > old.From && r.From <= next.From && r.Offset <= a.Offset {
			if c := q.movedBack(a, r); c.Found() {
				return c
			}
		}
	}
	otherServer := old.Server != nil && next.Source != nil && old.Server != next.Source
	switch end := q.endOf(old); {
	case end.at > next.From+inFlight:
		return q.readByTwo(old, next)
	case a.done > end.at+inFlight && (end.Kind == blocker.DeadMember || (end.Kind == blocker.Eviction && q.paused(a.host, end.at, end.at).Found())):
		return ruleReadOn.Because(end.Cause)
	case end.graceful && a.done < end.at-inFlight && otherServer:
		return cmp.Or(q.failedCommit(a, end), q.rule(blocker.OffsetsElsewhere).At(next.Source, old.Server, next.Source), q.beforeCommit(a, end))
	default:
		return cmp.Or(q.failedCommit(a, end), q.beforeCommit(a, end))
	}
}

// failedCommit says that a commit of a message was due and could not reach its server. That is the cause, whatever
// ended the reading afterwards.
func (q *inquiry) failedCommit(a receipt, end ending) blocker.Cause {
	r := a.reading
	removed := end.Kind == blocker.DeadMember || end.Kind == blocker.Eviction
	if !end.Found() || removed || a.done > end.at || r.Start == sim.FromFile {
		return blocker.Cause{}
	}
	since, until := end.at-inFlight, end.at
	switch set := q.ClientSettings[r.Consumer.Name]; {
	case r.Tried > a.Offset:
		since = min(since, a.done)
	case end.Kind == blocker.ClientDown && !end.graceful: // it tried no last commit, so an earlier one must have been due
		if set != nil && r.Interval != "" {
			since = end.at - set.Time(models.ConsumerSection, r.Interval)
		}
		if a.done > since {
			until = since
		}
	}

	why := q.unreachable(r.Consumer, r.Server, since, until)
	for former := r.Former; former != nil; former = former.Next {
		if a.done <= min(since, former.Until) { // its commit was overdue, and had been meant for that server
			why = cmp.Or(why, q.unreachable(r.Consumer, former.Host, a.done, former.Until))
		}
	}
	return ruleCommitFailed.Because(why, r.Consumer, end.Cause)
}

// beforeCommit says that a reading ended before a message was committed.
func (q *inquiry) beforeCommit(a receipt, end ending) blocker.Cause {
	r := a.reading
	periodic := func(rule *blocker.Rule) blocker.Cause {
		return rule.Because(end.Cause).Set(q.ClientSettings[r.Consumer.Name], models.ConsumerSection, r.Interval)
	}
	switch local := q.rule(blocker.LocalOffsets); {
	case local != nil && local.Setting == "consumer."+r.Interval:
		return periodic(local)
	case end.graceful && r.Rejoining:
		return ruleClosedInRebalance.Because(end.Cause)
	case end.Kind == blocker.Rebalance && a.done > end.at:
		return ruleFinishedAfterRevoke.Because(end.Cause)
	case end.Kind == blocker.ClientDown && r.Interval != "" && r.Tried <= a.Offset && (end.graceful || q.History.Consumers[a.Consumer].Process == 0):
		return periodic(ruleBeforeAutoCommit)
	}
	return ruleUncommitted.Because(end.Cause)
}

// movedBack returns why a reading began before a message although its consumer did not fail to commit it.
func (q *inquiry) movedBack(a receipt, r *sim.Reading) blocker.Cause {
	switch lost := r.Before; {
	case r.Start == sim.OutOfRange || r.Start == sim.Truncated:
		return rulePositionReset.At(r.Consumer, r.Consumer)
	case lost.Offset <= a.Offset || lost.On == nil || lost.At < a.taken:
		return blocker.Cause{}
	case lost.On == r.Source && lost.At > r.From-together: // it arrived while the response was on its way
		return blocker.Cause{}
	}
	return q.commitLost(r)
}

// commitLost returns why the server on which a reading began lacked a commit that had been stored.
func (q *inquiry) commitLost(r *sim.Reading) blocker.Cause {
	lost := r.Before
	expired := func(m sim.Mishap) bool {
		return m.What == "offsets-expired" && m.Text == r.Part && m.At >= lost.At && m.At <= r.From
	}
	e := q.died(lost.On, lost.At, r.From)
	switch unsaved := q.rule(blocker.OffsetsNotSaved); {
	case r.Start == sim.NoCommit && slices.ContainsFunc(q.Trace.Mishaps, expired):
		return q.rule(blocker.OffsetsExpired).At(nil).Under(q.Settings)
	case r.Source != lost.On && q.rule(blocker.OffsetsElsewhere) != nil:
		return q.rule(blocker.OffsetsElsewhere).At(r.Source, lost.On, r.Source)
	case e != nil && unsaved != nil && len(e.Host.Disk(0).Corrupted()) > 0:
		return ruleOffsetsDamaged.At(e.Host, e.Host)
	case e != nil && unsaved != nil:
		// A kill loses only what the server had not saved. With a machine or a disk, older files can go too.
		if e.Kind != "host-down" && !wasShutDown(e) && e.Host.Disk(0).Stats.Wiped == 0 {
			return unsaved.Because(death(e)).Under(q.Settings)
		}
		return ruleBackWithoutOffsets.Because(death(e))
	}
	return after(death(e), ruleCommitLost.At(lost.On, lost.On))
}

// readByTwo returns why one reading began while another of the same partition went on.
func (q *inquiry) readByTwo(old, next *sim.Reading) blocker.Cause {
	h, at := old.Consumer, next.From
	away, both := cmp.Or(q.paused(h, at, at), q.separated(h, next.Source, at-inFlight, at)), q.rule(blocker.SelfAssigned)
	switch {
	case away.Found() || both == nil:
		return so(away, ruleUnnoticedTakeover.At(h, h))
	case h != next.Consumer && q.Rules.SameIdentity(q.ClientSettings[h.Name], q.ClientSettings[next.Consumer.Name]):
		return q.under(q.rule(blocker.SameIdentity).Because(both.At(nil)), h)
	}
	return so(cmp.Or(q.missingMembers(next.Consumer, at), q.missingMembers(h, at)), both.At(nil))
}

// missingMembers says that the share which a consumer had at a time came from a list that lacked running members.
func (q *inquiry) missingMembers(consumer *sim.Host, at sim.Time) blocker.Cause {
	asked := q.latest(consumer.Name, at, "queues-divided")
	if asked == nil || asked.At <= q.Origin {
		return blocker.Cause{}
	}
	running := 0
	for _, c := range q.History.Consumers {
		if e := q.latest(c.Name, asked.At, "queues-divided", "process-died", "host-down"); c.Group == q.group && e != nil && e.Kind == asked.Kind {
			running++
		}
	}
	if listed, _ := strconv.Atoi(asked.About[1]); listed >= running {
		return blocker.Cause{}
	}
	return ruleMembersMissing.At(nil, blocker.Named(asked.Text))
}
