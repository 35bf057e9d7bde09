package outage

import (
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/sim"
)

// This file takes the time that subscribers spend on their own work out of the waits for stored messages.

// OwnTime tells how a subscriber has spent a period in which a stored message waited for it.
type OwnTime interface {
	// Measure returns how much of the period was its own time.
	Measure(m *Message, from, to sim.Time) sim.Time
	// ListRest returns the other parts of the period, in order of time.
	ListRest(m *Message, from, to sim.Time) []workload.Period
}

// workPerRest is how much longer than it rests a consumer must work to count as fully busy. Even such a consumer rests while it
// fetches. One that rests more has run out of messages, so its work does not explain why others wait.
const workPerRest = 7

// measureOwnTime returns the own time that can excuse a late message. Nothing excuses one that was given up.
func (t *Traffic) measureOwnTime(m *Message) sim.Time {
	stored := max(m.Since, m.Stored)
	isGivenUp := !m.Served && !m.IsWaiting
	if t.OwnTime == nil || stored >= m.End || isGivenUp {
		return 0
	}
	return t.OwnTime.Measure(m, stored, m.End)
}

// isOnlyBehind reports whether a late message has waited for a fully busy subscriber, whose short rests add up, and in no outage.
func (f *Figures) isOnlyBehind(m *Late) bool {
	limit := f.Limit(m.Client)
	isStoredLate := m.Stored-m.Since > limit
	if m.own == 0 || isStoredLate || m.End-m.Since-m.own > limit+m.own/workPerRest {
		return false
	}

	var down sim.Time
	for _, s := range f.laneOf(m.Client, m.Part).spansWithin(m.Since, m.End) {
		down += min(s.To, m.End) - max(s.From, m.Since)
		if down > limit {
			return false
		}
	}
	return true
}

// stall is a period in which a subscriber was not fully busy, and how long it rested in it.
type stall struct {
	workload.Period
	rest sim.Time
}

// listStalls joins the rests of a subscriber unless it was fully busy between them. It works as a leaky bucket, which rests fill
// and work drains. A stall lasts until the bucket was last at its fullest, and work of over a limit always ends it.
func listStalls(rests []workload.Period, limit sim.Time) (list []stall) {
	var level, peak, rested, previous sim.Time
	for _, r := range rests {
		level -= r.From - previous
		if len(list) == 0 || level < 0 {
			list = append(list, stall{Period: r})
			level, peak = 0, 0
			rested = 0
		}

		previous = r.To
		rested += r.To - r.From
		level = min(limit, level+workPerRest*(r.To-r.From))
		if last := &list[len(list)-1]; level >= peak {
			peak = level
			last.To, last.rest = r.To, rested
		}
	}
	return list
}

// dropOwnTime returns what remains of a wait for stored messages in the silences of the lane.
func (n *lane) dropOwnTime(own OwnTime, w wait) (waits []wait) {
	for i := n.findSilence(w.from); i < len(n.silences) && n.silences[i].from < w.to; i++ {
		from, to := max(n.silences[i].from, w.from), min(n.silences[i].to, w.to)
		for _, s := range listStalls(own.ListRest(w.last, from, to), n.limit) {
			if isBrief := s.rest <= n.limit && 2*s.rest <= to-from; isBrief {
				continue
			}

			piece := wait{from: s.From, to: s.To, lead: s.From - from}
			if w.to-s.To <= n.limit {
				piece.to, piece.last = to, w.last
			}
			waits = append(waits, piece)
		}
	}
	return waits
}
