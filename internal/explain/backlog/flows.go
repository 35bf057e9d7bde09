package backlog

import (
	"cmp"
	"slices"
	"sort"

	"github.com/mqsim/mqsim/internal/explain/sample"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/sim"
)

// This file counts the messages that enter and leave the backlog of a group.

// arrival is a message that entered a backlog: when it was acknowledged, or delivered if that was earlier.
type arrival struct {
	due, at sim.Time
	done    sim.Time // when it was processed or left for a retry; workload.Never if it did neither
	initial bool     // it is part of the scenario's initial backlog
	dropped bool     // it was lost, skipped or expired
}

// flow is the traffic of one lane. Each list is in order of time.
type flow struct {
	arrivals []arrival
	// kept is when those messages arrived that were not dropped, and done when they left.
	kept, done []sim.Time
}

// flowsOf returns the flows of all lanes.
func flowsOf(h *workload.History, index *workload.Index) map[lane]*flow {
	type owed struct {
		id    sim.MsgID
		group int
	}
	failed := map[owed]sim.Time{}
	for _, d := range slices.Backward(h.Failures) {
		failed[owed{d.ID, h.Consumers[d.Consumer].Group}] = d.At
	}
	arrivals, sole := map[lane][]arrival{}, solePartitions(h, index)
	add := func(g int, part uint32, a arrival) { arrivals[laneOf(g, part)] = append(arrivals[laneOf(g, part)], a) }
	for p := range h.Producers {
		for seq, send := range h.Sends(p) {
			id := sim.NewMsgID(uint32(p), uint32(seq))
			for _, g := range h.Audience(id) {
				a := arrival{
					due: send.Due + h.Producers[p].Deferral, at: h.Deliverable(id),
					done: cmp.Or(failed[owed{id, g}], workload.Never), initial: send.Backlog(),
				}
				switch i := h.Received(g, id) - 1; {
				case i < 0:
				case h.Deliveries[i].Part == workload.NoPart:
					a.done = min(a.done, h.Deliveries[i].At)
				case h.Producers[p].Reached(h.Parts()[h.Deliveries[i].Part].Stream):
					a.at, a.done = min(a.at, h.Taken(i)), h.Deliveries[i].At
					add(g, h.Deliveries[i].Part, a)
					continue
				default: // a dead letter
					add(g, h.Deliveries[i].Part, arrival{due: h.Taken(i), at: h.Taken(i), done: h.Deliveries[i].At})
				}
				part, routed := sole[g]
				if !routed {
					part = send.Part
				}
				if send.Outcome() == models.Acked && h.Owes(g, id) {
					a.at = min(a.at, a.done)
					add(g, part, a)
				}
			}
		}
	}
	flows := map[lane]*flow{}
	for k, list := range arrivals { //mqsim:unordered each sets its own lane
		flows[k] = newFlow(list)
	}
	return flows
}

// newFlow orders some arrivals. An unprocessed message counts as dropped if a later one was processed.
func newFlow(arrivals []arrival) *flow {
	slices.SortStableFunc(arrivals, func(x, y arrival) int { return cmp.Compare(x.at, y.at) })
	f := &flow{arrivals: arrivals}
	for i, a := range slices.Backward(arrivals) {
		if a.done != workload.Never {
			f.done = append(f.done, a.done)
		} else if len(f.done) > 0 {
			arrivals[i].dropped = true
			continue
		}
		f.kept = append(f.kept, a.at)
	}
	slices.Reverse(f.kept)
	slices.Sort(f.done)
	return f
}

// solePartitions returns the partition of each group that reads a single one.
func solePartitions(h *workload.History, index *workload.Index) map[int]uint32 {
	sole := map[int]uint32{}
	for g := range h.Groups {
		if read := index.PartsOf(index.Streams(g)...); len(read) == 1 {
			sole[g] = read[0]
		}
	}
	return sole
}

// upTo counts the instants of a sorted list that are not after t.
func upTo(times []sim.Time, t sim.Time) int {
	return sort.Search(len(times), func(i int) bool { return times[i] > t })
}

// arriving returns the messages that arrive in (from, to].
func (f *flow) arriving(from, to sim.Time) []arrival {
	first, end := sample.Between(f.arrivals, func(a arrival) sim.Time { return a.at }, from, to)
	return f.arrivals[first:end]
}

// onset returns when the backlog of an instant began to build up: the last time before it at which no message was overdue.
func (w *Work) onset(lanes []lane, t sim.Time) sim.Time {
	for {
		oldest := t
		for _, k := range lanes {
			if f := w.flows[k]; upTo(f.done, t) < len(f.kept) {
				oldest = min(oldest, f.kept[upTo(f.done, t)])
			}
		}
		if t-oldest <= w.ev.Patience() || oldest <= 0 {
			return oldest - 1
		}
		t = oldest
	}
}

// step is a change of a count at an instant.
type step struct {
	at sim.Time
	by int
}

// largestRise returns the period in which the sum of some steps grows most, and by how much.
func largestRise(steps []step) (from, to sim.Time, by int) {
	slices.SortFunc(steps, func(x, y step) int { return cmp.Or(cmp.Compare(x.at, y.at), x.by-y.by) })
	sum, begin := 0, 0
	for i, s := range steps {
		sum += s.by
		if sum <= 0 {
			sum, begin = 0, i+1
		} else if sum > by {
			from, to, by = steps[begin].at, s.at, sum
		}
	}
	return from, to, by
}
