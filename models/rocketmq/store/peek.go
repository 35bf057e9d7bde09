package store

import (
	"github.com/mqsim/mqsim/models/rocketmq/dledger/entry"
	"github.com/mqsim/mqsim/sim"
)

// ResetToEntries is Reset for records that each follow the header of a DLedger entry.
func (c *Cursor) ResetToEntries(a *sim.Arena, refs []sim.Ref) {
	c.head = entry.HeaderSize
	c.Reset(a, refs)
}

// Peek visits the records of the CommitLog from a position on, each with its range of bytes, and returns the position
// after the last one. It is for observers: it takes no time and meets no fault.
func (s *Store) Peek(from int64, visit func(at, size int64, c *Cursor)) (next int64) {
	c := Cursor{head: s.cur.head}
	for _, m := range s.log.files {
		start := max(from, m.from)
		c.Reset(s.a, m.f.Peek(start-m.from, m.readable()))
		for at := start; c.Left() > 0 && c.Next(false) == Good; at = from {
			from = start + c.Pos()
			visit(at, from-at, &c)
		}
	}
	return from
}
