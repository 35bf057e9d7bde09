package store

import (
	"math"
	"slices"
)

// Undispatched marks a message that is in the log and in no queue, or that stands further ahead in its queue than its
// offset says, because others are in none: a group that has come so far does not get it.
const Undispatched = "undispatched"

// Unconfirmed marks a message beyond the confirm offset that recovery has dispatched, so that pulls return it.
const Unconfirmed = "dispatched-unconfirmed"

// DeletedBeforeDispatch marks the offsets of messages whose CommitLog file was deleted before they were dispatched. Later
// messages take their positions in the queue.
const DeletedBeforeDispatch = "deleted-before-dispatch"

// MissingOnSlave marks the offsets that a slave's queue leaves out because its log differs from its master's. It marks all
// later ones too: they have moved up, so a consumer that arrives with any of these offsets skips messages.
const MissingOnSlave = "missing-on-slave"

// RevivedEntry marks the offsets whose places in the queue are taken by entries that a truncation had left behind.
const RevivedEntry = "revived-entry"

// Overtruncated marks a queue from the first entry that DLedger's recovery has removed although its record is in the log.
const Overtruncated = "overtruncated"

// Inherited marks the offsets that a new DLedger master has recovered, or has given a wrong place in their queue.
const Inherited = "inherited"

// gap is a stretch of a queue that recovery has left Undispatched or dispatched while Unconfirmed: from the first such
// record to the newest that recovery has read.
type gap struct {
	queueKey
	what     string
	at       int64 // in the log: where the first record begins
	from, to int64 // offsets in the queue
}

// passed is told of a record that recovery reads and does not dispatch. It may have its entry from before.
func (s *Store) passed(c *Cursor, off int64) {
	r := &c.Record
	if t := r.SysFlag() & SysTransaction; t != 0 && t != SysCommit {
		return
	}
	if q := s.queues[queueKey{string(r.Topic), r.QueueID()}]; q == nil || off >= q.maxPhys {
		what := Undispatched
		if s.opt.LedgerMiscount && s.opt.LedgerScanFails { // the same scan should have rebuilt the entry
			what = Overtruncated
		}
		s.widen(gap{queueKey{string(r.Topic), r.QueueID()}, what, off, r.QueueOffset(), r.QueueOffset() + 1})
	}
}

// noteLogged is told of each record that DLedger's recovery reads.
func (s *Store) noteLogged(r *Record) {
	if q := s.queues[queueKey{string(r.Topic), r.QueueID()}]; q != nil {
		q.logged = max(q.logged, r.QueueOffset()+1)
	}
}

// tellInherited tells how far an overtruncation can reach in the queues of a new master. What it stores beyond that is in its place.
func (s *Store) tellInherited() {
	for _, q := range s.ordered {
		reach := max(q.logged, q.Min())
		if !s.opt.LedgerMiscount || reach == 0 {
			continue
		}

		if first, _ := q.Entry(q.Min()); first.Size == math.MaxInt32 { // the queue was emptied, and its blank entries hide the later ones
			reach = math.MaxInt64
		}
		s.hooks.Misdispatched(Inherited, q.Topic, q.ID, 0, reach)
	}
}

// redispatch dispatches a record that recovery has read.
func (s *Store) redispatch(c *Cursor, off int64) {
	r := s.requestOf(c, off)
	s.dispatch(&r, false)
	if end := off + int64(r.size); s.opt.Confirm && end > s.cp.confirm && r.q.maxPhys == end {
		s.widen(gap{queueKey{r.q.Topic, r.q.ID}, Unconfirmed, off, r.queueOff, r.queueOff + 1})
	}
}

// widen adds a gap, or extends the one of the same queue and kind.
func (s *Store) widen(next gap) {
	i := slices.IndexFunc(s.gaps, func(g gap) bool { return g.queueKey == next.queueKey && g.what == next.what })
	if i < 0 {
		s.gaps = append(s.gaps, next)
		return
	}
	g := &s.gaps[i]
	g.to = max(g.to, next.to)
	if next.what == Overtruncated { // the truncation comes last, and reaches further back
		g.at, g.from = min(g.at, next.at), min(g.from, next.from)
	}
}

// tellGaps tells of the gaps that stay when dispatch begins at an offset of the log.
func (s *Store) tellGaps(dispatch int64) {
	for _, g := range s.gaps {
		if g.what == Unconfirmed || g.at < dispatch {
			s.hooks.Misdispatched(g.what, g.topic, g.id, g.from, g.to)
		}
	}
	s.gaps = nil
}
