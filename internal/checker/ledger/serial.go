package ledger

import (
	"slices"
	"sort"

	"github.com/mqsim/mqsim/internal/base/interval"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// A serial producer waits for each response before its next send. While one send is blocked, it writes to no partition,
// and afterwards its partitions resume in the order of its backlog. The stalls of its lanes then overlap without saying
// anything about the partitions, so all of its traffic is also followed as one lane.

// closeSerial replaces what the lanes of a serial producer show during its stalls with those stalls.
func (w *writer) closeSerial() {
	w.serial.close(w.serial.endsUnserved())
	stalls := slices.DeleteFunc(w.serial.spans, func(s span) bool {
		return s.kind != result.Down || s.to-s.from <= w.limit || w.keepsUp(s.from, s.to)
	})
	lanes := w.lanes.list
	if len(lanes) < 2 {
		return
	}
	for _, n := range lanes {
		for i := range n.spans {
			stalls = w.bridge(stalls, &n.spans[i])
		}

		// A success elsewhere ends no stall that stands for the failures of this lane.
		if k := len(stalls) - 1; k >= 0 && n.unrecovered && n.failing && stalls[k].to >= n.lastBad {
			stalls[k].open = true
		}
	}
	for i, n := range lanes {
		w.replaceByStalls(n, stalls, i == 0)
	}
}

// replaceByStalls gives a lane the stalls of its producer in place of its own spans during them. Only one lane may count their messages.
func (w *writer) replaceByStalls(n *lane, stalls []span, countsMessages bool) {
	periods := interval.NewTree(stalls, func(all span) (sim.Time, sim.Time) { return all.from - w.limit, all.caughtUp() })
	n.spans = slices.DeleteFunc(n.spans, func(s span) bool {
		return !s.mostlyWeak() && slices.ContainsFunc(periods.Touching(s.from, s.to), func(all span) bool {
			return s.from >= all.from-w.limit && s.to <= all.caughtUp() && (all.open || !s.open || s.to <= all.to+w.limit)
		})
	})
	for k := range n.spans {
		s := &n.spans[k]
		stalled := slices.ContainsFunc(periods.Touching(s.from, s.to), func(all span) bool { return s.from < all.to && all.from < s.to })
		if (stalled && s.failed == 0) || (!stalled && s.trickle > 0 && 2*s.failed < s.messages && !w.keepsUp(s.from, s.to)) {
			s.kind, s.trickle = result.Degraded, 0 // its messages waited for their turn
		}
	}
	for _, s := range stalls {
		s.lane = n
		if !countsMessages {
			s.messages, s.failed, s.trickle = 0, 0, 0
		}
		n.spans = append(n.spans, s)
	}
}

// bridge joins the stalls between which the producer got a burst through, but did not get as far as one of its partitions.
func (w *writer) bridge(stalls []span, own *span) []span {
	first := sort.Search(len(stalls), func(i int) bool { return stalls[i].to-w.limit >= own.from })
	end := sort.Search(len(stalls), func(i int) bool { return stalls[i].from+w.limit > own.to })
	if own.kind != result.Down || end-first < 2 {
		return stalls
	}
	var out []span
	for _, s := range stalls[first:end] {
		n := len(out) - 1
		if n < 0 || s.from-out[n].to >= w.limit {
			out = append(out, s)
			continue
		}
		out[n].to, out[n].after, out[n].open, out[n].trickle = s.to, s.after, s.open, out[n].trickle+s.trickle
		out[n].add(s.impact)
	}
	return slices.Replace(stalls, first, end, out...)
}

// keepsUp reports whether the producer kept up with its schedule in a period, so that no send held up another.
func (w *writer) keepsUp(from, to sim.Time) bool {
	sends := w.h.Sends(w.producer)
	first := sort.Search(len(sends), func(i int) bool { return sends[i].Due >= from })
	for first > 0 && sends[first-1].Done > from {
		first--
	}
	for i := first; i < len(sends) && sends[i].Due <= to; i++ {
		if s := &sends[i]; s.Done > from && s.Done-s.Due > w.limit && w.nextDue(s.Due) < s.Done {
			return false
		}
	}
	return true
}
