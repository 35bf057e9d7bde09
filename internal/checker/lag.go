package checker

import (
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/sim"
)

// lagCounter counts how many acknowledged messages each group has yet to process.
type lagCounter struct {
	*facts
	changes [][]int64 // by group and cell; nil for a group that does not count
	ends    finger
	next    []int // by slot: the first passing that may still be later
}

// countLag returns, for the end of each cell, the lag of the group that lags most. Groups that start after the load count only if
// there are no others.
func (g *gauge) countLag() []int64 {
	c := &lagCounter{facts: g.facts, changes: make([][]int64, len(g.h.Groups)), ends: g.cells.finger(), next: make([]int, len(g.progress))}
	hasReaders := g.hasReaders()
	for group, start := range g.groupStart {
		if g.sel.reads(g.facts, group) && (start < g.Duration || !hasReaders) {
			c.changes[group] = make([]int64, len(g.cells.from))
		}
	}

	acks := g.cells.finger()
	for _, id := range g.h.Acked {
		s := g.h.Send(id)
		if !g.sel.sent(id, s) {
			continue
		}
		acks.at(s.Done)
		for _, group := range g.h.Audience(id) {
			if c.changes[group] != nil && g.owed(group, id, g.subEver) {
				c.add(group, id, s, &acks)
			}
		}
	}

	lag := make([]int64, len(g.cells.from))
	for _, changes := range c.changes {
		var sum int64
		for cell, change := range changes {
			sum += change
			lag[cell] = max(lag[cell], sum)
		}
	}
	return lag
}

// add lets a message wait for a group: from its ack until the group first receives it. One that never arrives stops waiting once
// the group has passed it, by receiving one of the same partition that was acknowledged later. Calls come in order of the acks.
func (c *lagCounter) add(group int, id sim.MsgID, s *workload.Send, acked *finger) {
	until := never
	if got := c.h.Received(group, id); got > 0 {
		until = c.h.Deliveries[got-1].At
	} else if part := c.partOf(id, s); part != workload.NoPart {
		until = c.findPassing(c.slot(group, part), s.Done)
	}
	if left := c.h.Groups[group].Until; left > 0 {
		until = min(until, left)
	}

	if until >= acked.to {
		c.changes[group][acked.cell]++
		if until != never {
			c.changes[group][c.ends.at(until)]--
		}
	}
}

// findPassing returns when a group first received a message of a partition that was acknowledged after ack. It is never if it did not.
func (c *lagCounter) findPassing(slot int, ack sim.Time) sim.Time {
	passings, next := c.progress[slot].passings, &c.next[slot]
	for ; *next < len(passings); *next++ {
		if d := &c.h.Deliveries[passings[*next]]; c.h.Send(d.ID).Done > ack {
			return d.At
		}
	}
	return never
}
