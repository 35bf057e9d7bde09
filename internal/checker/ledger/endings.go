package ledger

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// This file decides whether the failures of a write lane have ended. It counts sends and not seconds, so that a low rate hides none.

// rhythm sums up the gaps between failures. A gap is the number of sends that succeeded between two of them, if any did.
type rhythm struct{ shortest, longest, sum, count int }

func (r *rhythm) add(gap int) {
	if gap > 0 {
		r.shortest, r.longest = min(cmp.Or(r.shortest, gap), gap), max(r.longest, gap)
		r.sum, r.count = r.sum+gap, r.count+1
	}
}

// isBrokenBy reports whether so many successes show that the failures have stopped. Regular ones have stopped as soon as the
// next is overdue; irregular ones can pause by chance.
func (r *rhythm) isBrokenBy(gap int) bool {
	return r.count == 0 || gap > r.longest+irregularity*(r.sum-r.count*r.shortest)/r.count
}

// streamFailures are the failed sends of all producers of a stream. Together they show far sooner than one lane that failures have stopped.
type streamFailures struct {
	rhythm
	since int      // the successes after the last failure
	began sim.Time // earlier failures belong to another event
}

func (l *Ledger) measureFailures(stream int) *streamFailures {
	if known := l.failures[stream]; known != nil {
		return known
	}

	failed, gaps := l.countGaps(stream)
	between := gaps[1:len(failed)]
	f := &streamFailures{since: gaps[len(failed)], began: distantPast}
	for i, gap := range slices.Sorted(slices.Values(between)) {
		if i == len(between)-1 && f.count > few && f.isBrokenBy(gap) { // one pause that is unlike all others separates two events
			f.began = failed[slices.Index(between, gap)+1]
		} else {
			f.add(gap)
		}
	}
	if f.count < trickle { // so few gaps say little, but any partition can have to wait for its turn
		f.add(len(l.index.PartsOf(stream)))
	}

	l.failures[stream] = f
	return f
}

// countGaps returns when the failed sends of a stream were due, and how many succeeded before each of them and after the last.
func (l *Ledger) countGaps(stream int) (failed []sim.Time, gaps []int) {
	var served []sim.Time
	for _, p := range l.index.Writers(stream) {
		for _, s := range l.h.Sends(p) {
			if s.Outcome() == models.Acked && s.Part == s.FirstPart() { // a retry elsewhere shows that the first choice still fails
				served = append(served, s.Due)
			} else {
				failed = append(failed, s.Due)
			}
		}
		for _, m := range l.missedBy(p) {
			failed = append(failed, m.Due)
		}
	}
	slices.Sort(failed)

	gaps = make([]int, len(failed)+1)
	for _, due := range served {
		i, _ := slices.BinarySearch(failed, due)
		gaps[i]++
	}
	return failed, gaps
}

// progress counts what a producer has done so far.
type progress struct {
	successes int
	turns     int // changes of the partition
}

// laneFailures are the failed sends that a producer has addressed to one partition.
type laneFailures struct {
	rhythm            // among the successes of the producer, on whichever partition
	began    sim.Time // when the first was due
	failed   progress // at the last of them
	chosen   progress // at the last send of any outcome
	total    int
	relapses int // how often one followed a success on the partition

	// These describe the failures after the last success on the partition.
	ongoing  bool
	since    sim.Time
	repeated bool // the producer has succeeded elsewhere, and then failed here again
	rerouted bool // a send was addressed to it meanwhile, and a retry stored that elsewhere

	continues bool // they had not ended when the load did; closeLane decides that
}

// noteOutcome takes the next send of a lane. isStoredHere says that it succeeded, and on the lane's own partition.
func (w *writer) noteOutcome(n *lane, op *operation, isStoredHere bool) {
	f := &n.failedSends
	if w.current != n {
		w.current, w.progress.turns = n, w.progress.turns+1
	}
	f.chosen = w.progress

	switch {
	case isStoredHere:
		f.ongoing = false
	case op.served:
		f.rerouted, f.failed = true, w.progress
	case f.ongoing:
		f.repeated = f.repeated || w.progress.successes > f.failed.successes
	default:
		f.ongoing, f.since, f.repeated, f.rerouted = true, op.begin, false, false
		f.relapses += min(f.total, 1)
	}

	if op.served {
		w.progress.successes++
		return
	}
	if f.total == 0 {
		f.began = op.begin
	} else {
		f.add(w.progress.successes - f.failed.successes)
	}
	f.failed, f.total = w.progress, f.total+1
}

// closeLane ends a lane, whose last span stays open unless a later success has ended its failures. Success on another
// partition ends them only if the producer has stopped choosing this one.
func (w *writer) closeLane(n *lane) {
	f := &n.failedSends
	isDead := f.ongoing && f.repeated && w.keepsFailing(n)
	f.continues = isDead || w.keepsRelapsing(n)
	n.close(n.endsUnserved() && (isDead || w.lastServed <= n.lastBad))

	switch isAvoided := f.rerouted || f.sum > f.total*trickle*len(w.unrouted.parts); {
	case isDead && !isAvoided: // the breaks in which the producer was elsewhere have ended nothing
		n.leaveOpen(result.Down, func(s *span) bool { return s.to >= f.since && s.kind == result.Down })
	case f.continues: // only some sends fail, and at a low rate each has become a span that is too short to be downtime
		n.leaveOpen(result.Degraded, func(s *span) bool { return s.to >= f.began && (s.kind != result.Down || s.to-s.from <= n.limit) })
	}
}

// keepsFailing reports whether the next failure of a lane was still to be expected when the load ended.
func (w *writer) keepsFailing(n *lane) bool {
	f := &n.failedSends
	all, tooMany := w.measureFailures(w.h.Producers[w.producer].Stream), trickle*len(w.unrouted.parts)
	since := w.progress.successes - f.failed.successes
	isOver := n.lastBad < all.began || all.isBrokenBy(all.since) || (since > tooMany && f.isBrokenBy(since))

	// A producer can avoid a failed broker for a while, and then try it again. So it must also have paused for longer than ever.
	hasLeft := w.progress.turns-f.chosen.turns >= tooMany && all.since > all.longest
	return !isOver && !hasLeft
}

// keepsRelapsing reports whether a partition fails until the end, although it also succeeds. A few outages with good service
// between them are not that.
func (w *writer) keepsRelapsing(n *lane) bool {
	f := &n.failedSends
	return f.relapses >= few && (f.relapses >= trickle || f.longest < trickle) && w.keepsFailing(n)
}

// leaveOpen marks the last span of a lane as open, and joins it with those before it that belong to the same failure.
func (n *lane) leaveOpen(kind result.IncidentKind, belongs func(*span) bool) {
	k := len(n.spans) - 1
	for ; k > 0 && belongs(&n.spans[k]) && belongs(&n.spans[k-1]); k-- {
		whole, last := &n.spans[k-1], &n.spans[k]
		whole.kind, whole.to, whole.after = kind, max(whole.to, last.to), last.after
		whole.add(last.impact)
	}

	n.spans = n.spans[:k+1]
	if k >= 0 {
		n.spans[k].open = true
	}
}
