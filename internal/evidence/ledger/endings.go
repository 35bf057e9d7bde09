package ledger

import (
	"cmp"

	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// This file decides whether the failures of a write lane have ended. It counts sends and not seconds, so that the
// answer is the same at every rate.

// rhythm sums up the distances, in sends, between the occurrences of an event.
type rhythm struct{ shortest, longest, sum, count int }

func (r *rhythm) add(distance int) {
	if r.count == 0 || distance < r.shortest {
		r.shortest = distance
	}
	r.longest, r.sum, r.count = max(r.longest, distance), r.sum+distance, r.count+1
}

// isBrokenBy reports whether an event that has not occurred for so many sends has stopped. A regular one has stopped as
// soon as it is overdue; an irregular one can be late by chance.
func (r *rhythm) isBrokenBy(distance int) bool {
	return r.count > 0 && distance > r.longest+irregularity*(r.sum-r.count*r.shortest)/r.count
}

// route records the order in which a producer uses its partitions.
type route struct {
	current *lane
	turns   int // how often it has changed the partition
	// failures is the rhythm of its failed sends, on whichever partition, and lastFailure the sequence number of the latest.
	failures    rhythm
	lastFailure int
}

// choices records how a producer uses one partition.
type choices struct {
	rhythm         // of its turns, among all sends of the producer; consecutive sends are one turn
	last, turn int // the sequence number of the latest send, and route.turns by then
	// failedAt is when the first of the sends that have failed since the last success was due; distantFuture if there is none.
	failedAt sim.Time
	// repeated says that the producer succeeded elsewhere after that, and then failed here again.
	repeated bool
}

// choose notes a send that the producer has addressed to the partition of a lane.
func (w *writer) choose(n *lane, seq int, op *operation) {
	c, r := &n.choices, &w.route
	switch {
	case c.count == 0:
		c.add(len(w.unrouted.parts)) // until the sends show otherwise, each partition has its turn
		c.failedAt = distantFuture
	case r.current != n:
		c.add(seq - c.last)
	}
	if r.current != n {
		r.current, r.turns = n, r.turns+1
	}
	c.last, c.turn = seq, r.turns

	if op.served {
		c.failedAt, c.repeated = distantFuture, false
		return
	}
	c.failedAt = min(c.failedAt, op.begin)
	c.repeated = c.repeated || w.lastServed > c.failedAt
	r.failures.add(seq - cmp.Or(r.lastFailure, seq))
	r.lastFailure = seq
}

// hasLeft reports whether the producer has stopped choosing a partition by its last send. Either it has broken its rhythm,
// or it has used the others too often for chance. One that avoids a failed broker for a while, and then tries it again,
// must also have gone without a failure for longer than ever before.
func (w *writer) hasLeft(n *lane) bool {
	sends, r := len(w.h.Sends(w.producer)), &w.route
	avoids := r.turns-n.choices.turn >= trickle*len(w.unrouted.parts) && sends-r.lastFailure > r.failures.longest
	return avoids || n.choices.isBrokenBy(sends-n.choices.last)
}

// closeLane ends a lane, whose last span stays open unless a later success has ended its failures. Success on another
// partition ends them only if the producer has stopped choosing this one.
func (w *writer) closeLane(n *lane) {
	isChosen := !w.hasLeft(n)
	isDead := isChosen && n.endsUnserved() && n.choices.repeated
	n.close(isDead || (n.endsUnserved() && w.lastServed <= n.lastBad))

	switch {
	case isDead: // the breaks in which the producer was elsewhere have ended nothing
		n.leaveOpen(result.Down, func(s *span) bool { return s.kind == result.Down && s.to >= n.choices.failedAt })
	case isChosen && n.relapses.continues(): // at a low rate, each few failures have become a span of their own
		n.leaveOpen(result.Degraded, func(s *span) bool { return s.to >= n.relapses.from && (s.kind != result.Down || s.messages < trickle) })
	}
}

// leaveOpen marks the last span of a lane as open, and joins it with those before it that belong to the same failure.
func (n *lane) leaveOpen(kind result.IncidentKind, belongs func(*span) bool) {
	k := len(n.spans) - 1
	for ; k > 0 && belongs(&n.spans[k]) && belongs(&n.spans[k-1]); k-- {
		whole, last := &n.spans[k-1], &n.spans[k]
		whole.kind, whole.to, whole.after = kind, max(whole.to, last.to), last.after
		whole.add(last.impact)
	}

	if n.spans = n.spans[:k+1]; k >= 0 {
		n.spans[k].open = true
	}
}

// relapses records the failures of a lane between which it has never recovered, although some sends succeeded.
type relapses struct {
	rhythm        // of the successes between them
	failures  int // since from
	successes int // since the last failure
	from, to  sim.Time
}

// note takes the next send of a lane.
func (r *relapses) note(o *operation, limit sim.Time) {
	switch {
	case o.echo:
	case o.served && r.successes >= trickle*few && o.begin-r.to >= limit:
		*r = relapses{}
	case o.served && r.failures > 0:
		r.successes++
	case !o.served:
		if r.failures == 0 {
			r.from = o.begin
		} else if r.successes > 0 {
			r.add(r.successes)
		}
		r.failures, r.successes, r.to = r.failures+1, 0, o.begin
	}
}

// continues reports whether the successes at the end of a lane are no more than those that failures have followed again and again.
func (r *relapses) continues() bool {
	return r.count > few && r.failures >= trickle && !r.isBrokenBy(r.successes)
}
