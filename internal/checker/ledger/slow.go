package ledger

import (
	"slices"

	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// This file divides the bad operations outside of downtime into lag and degraded service.

// addSlow records the bad operations outside of downtime. resumed is the end of the previous stall, and backlog is
// what that has left to be worked off.
func (n *lane) addSlow(ops []operation, resumed sim.Time, backlog span, open bool) {
	ops = slices.DeleteFunc(slices.Clone(ops), func(o operation) bool { return !o.bad })
	for len(ops) > 0 {
		k, to := 1, max(resumed, ops[0].begin, ops[0].until())
		for ; k < len(ops) && ops[k].begin-to <= longStall*n.limit; k++ {
			to = max(to, ops[k].until())
		}
		for _, s := range n.slowSpans(ops[:k], resumed) {
			s.open = open && k == len(ops)
			if s.messages == 0 || n.extendLast(&s) {
				continue
			}
			if s.kind == result.Lagging && backlog.messages > 0 && s.from-resumed >= n.limit && s.from < backlog.to {
				s.from = resumed // no new message had arrived yet
			}
			queued := n.side == result.WriteSide && backlog.to-resumed > settling*n.limit
			if (s.kind == result.Lagging || queued) && s.from-resumed < n.limit {
				s.add(backlog.impact)
			}
			n.spans = append(n.spans, s)
		}
		ops = ops[k:]
	}
}

// slowSpans describes one period of slow service. The delay of a retry is no part of a backlog's lag.
func (n *lane) slowSpans(ops []operation, resumed sim.Time) []span {
	whole := n.slowSpan(ops, resumed)
	setAside := func(o operation) bool { return o.delayed || (o.retried && o.end-o.blocked > n.limit) }
	hasBacklog := slices.ContainsFunc(ops, func(o operation) bool { return !o.retried && !o.delayed })
	if whole.kind != result.Lagging || !hasBacklog || !slices.ContainsFunc(ops, setAside) {
		return []span{whole}
	}
	lag := n.slowSpan(slices.DeleteFunc(slices.Clone(ops), setAside), resumed)
	return []span{n.slowSpan(slices.DeleteFunc(slices.Clone(ops), func(o operation) bool { return !setAside(o) }), resumed), lag}
}

// slowSpan sums up bad operations, of which there is at least one, as lag or as degraded service.
func (n *lane) slowSpan(ops []operation, resumed sim.Time) span {
	s := span{lane: n, kind: result.Degraded, from: max(ops[0].begin, resumed)}
	s.to = s.from
	var overtaken int64
	var passed impact // of overtaken messages that were never delivered, whose wait is not that of a backlog
	for _, o := range ops {
		s.to = max(s.to, o.until())
		if o.delayed || o.end-o.blocked > n.limit {
			overtaken++
			if !o.served && n.side == result.ReadSide {
				passed.add(impact{messages: 1, wait: o.end - o.begin, worst: o})
				o.end = o.blocked
			}
		}
		s.count(&o)
	}
	if n.side == result.ReadSide && overtaken*2 <= s.messages {
		s.kind = result.Lagging
	} else if passed.wait > s.wait {
		s.wait, s.worst = passed.wait, passed.worst
	}
	return s
}

// extendLast adds slow service to the lane's last span if it continues it.
func (n *lane) extendLast(s *span) bool {
	if len(n.spans) == 0 {
		return false
	}
	last := &n.spans[len(n.spans)-1]
	switch {
	case s.from-last.to >= n.limit:
		return false
	case last.kind == s.kind:
		last.to, last.open = max(last.to, s.to), s.open
	case last.kind != result.Down || s.to > last.caughtUp() || s.mostlyWeak() || (s.open && s.failed > 0 && !last.open):
		return false
	}
	last.add(s.impact)
	return true
}
