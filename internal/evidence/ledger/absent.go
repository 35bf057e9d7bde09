package ledger

import (
	"slices"

	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// markAbsent makes all closed lanes of a client that never returned down until the run ends. No message has to wait for
// that, because a producer that is gone sends none. client is the producer, or -1 for a group; since is 0 if it is not absent.
func (s *laneSet) markAbsent(client int32, since sim.Time) {
	for _, n := range s.list {
		if since > 0 {
			n.stayDown(client, since, s.ledger.run.Ended)
		}
	}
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
