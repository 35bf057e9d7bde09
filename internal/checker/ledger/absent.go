package ledger

import (
	"slices"

	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// markAbsent makes all closed lanes of a client that never returned down until the run ends. No message has to wait for
// that, because a producer that is gone sends none. client is the producer, or -1 for a group; since is 0 if it is not absent.
// It first enters the stalls after which the client did return.
func (s *laneSet) markAbsent(client int32, since sim.Time) {
	for _, n := range s.list {
		for _, x := range s.ledger.h.Stalls {
			own := x.Read == (n.side == result.ReadSide) && x.Client == n.owner
			if own && (x.Part == n.part || x.Part == workload.NoPart) {
				n.addStall(client, x)
			}
		}
		if since > 0 {
			n.stayDown(client, since, s.ledger.run.Ended)
		}
	}
}

// openStalled gives a group the lanes on which it has missed messages, even if it received none there.
func (s *laneSet) openStalled(group int) {
	for _, x := range s.ledger.h.Stalls {
		if x.Read && x.Client == group {
			n := s.of(x.Part)
			n.traffic = max(n.traffic, 1)
		}
	}
}

// addStall adds downtime that no message shows. It takes in the downtime that it overlaps, and whatever lies within it.
func (n *lane) addStall(client int32, x workload.Stall) {
	// It ends with a success, which the lane lacks if the client returned under a new name.
	for i := range n.spans {
		n.spans[i].open = n.spans[i].open && n.spans[i].to > x.To
	}

	whole := span{lane: n, kind: result.Down, from: x.From, to: x.To, absent: true}
	n.spans = slices.DeleteFunc(n.spans, func(s span) bool {
		overlaps := s.kind == result.Down && s.from < x.To && x.From < s.to
		if !overlaps && (s.from < x.From || s.to > x.To) {
			return false
		}
		whole.from, whole.to = min(whole.from, s.from), max(whole.to, s.to)
		whole.open = whole.open || s.open
		whole.add(s.impact)
		return true
	})

	whole.before, whole.after, whole.blocked = whole.from, whole.to, whole.to
	if whole.messages == 0 {
		whole.worst = operation{id: noMessage, client: client}
	}
	n.spans = append(n.spans, whole)
}

// stayDown ends the lane with open downtime, which takes in the downtime that leads up to it.
func (n *lane) stayDown(client int32, from, to sim.Time) {
	last := span{lane: n, kind: result.Down, from: from, to: to, before: from, after: distantFuture, blocked: to, open: true, absent: true}
	var waited impact
	n.spans = slices.DeleteFunc(n.spans, func(s span) bool {
		leadsUp := s.kind == result.Down && s.to >= from-n.limit
		if leadsUp || s.from >= from {
			last.from, last.before = min(last.from, s.from), min(last.before, s.before)
			waited.add(s.impact)
			return true
		}
		return false
	})
	for i := range n.spans {
		n.spans[i].to, n.spans[i].open = min(n.spans[i].to, from), false
	}
	last.impact = waited
	if waited.messages == 0 {
		last.worst = operation{id: noMessage, client: client}
	}
	n.spans = append(n.spans, last)
}
