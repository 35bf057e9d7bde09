package store

import (
	"math"

	"github.com/mqsim/mqsim/models/internal/consensus"
	"github.com/mqsim/mqsim/models/rocketmq/dledger/entry"
	"github.com/mqsim/mqsim/sim"
)

// ledger is the part of a store that DLedger's file store is (DLedgerMmapFileStore.java): the commit log
// is a list of entries with an index of them, and what is committed is what readers see. Entries count
// from 0 in the files and from 1 in package consensus.
type ledger struct {
	dir       string
	index     mappedQueue
	begin     int64 // ledgerBeginIndex, as recovery found it
	last      int64 // ledgerEndIndex, -1 without an entry
	term      int64 // of the entries that Put appends
	committed int64 // committedIndex, -1 without one
	pos       int64 // committedPos: the end of that entry
	runs      []consensus.Run

	armed     bool // timerLedger
	flushing  int  // syncs under way
	saved     int64
	saveArmed bool
}

// LedgerDir is where the files of DLedger are below a store directory.
func LedgerDir(dir, self string) string { return dir + "/dledger-" + self }

// head is what stands before each record of the log.
func (s *Store) head() int64 {
	if s.ledger != nil {
		return entry.HeaderSize
	}
	return 0
}

// openLedger makes the store one of DLedger.
func (s *Store) openLedger() {
	dir := LedgerDir(s.opt.Dir, s.opt.Ledger)
	s.log.dir, s.log.ahead = dir+"/data", false
	s.opt.FlushDisk = AsyncFlush
	s.ledger = &ledger{dir: dir, last: -1, committed: -1, saved: -1}
	s.ledger.index = mappedQueue{fs: s.fs, dir: dir + "/index", size: s.opt.LedgerIndexSize}
	s.cur.head = entry.HeaderSize
}

// recoverLedger finds the end of the entries: each has to stand where it says, with the index behind the
// one before and no smaller term. The index is written anew where it differs
// (DLedgerMmapFileStore.recover). Terms are read from all files, the time is that of the last three.
// queuesEnd is the end of the newest record that the queues had on disk.
func (s *Store) recoverLedger(rec *Recovery, queuesEnd int64) error {
	l := s.ledger
	if err := l.index.load(); err != nil {
		return err
	}
	end, whole, from := int64(0), true, s.planRedispatch(rec)
	counted := int64(0) // end, without the headers in the last file
	for i := 0; i < len(s.log.files) && whole; i++ {
		m := s.log.files[i]
		end, counted = m.from, m.from
		at, v, err := scanRecords(s.a, m.f, s.opt.FileSize, s.opt.CheckCRC, entry.HeaderSize, func(pos int64, c *Cursor) {
			e := c.entry
			if i == 0 && m.from > 0 && pos == entry.HeaderSize { // retention has deleted the files before this one
				l.begin, l.last = e.Index, e.Index-1
			}
			if e.Pos != m.from+pos-entry.HeaderSize || e.Index != l.last+1 || e.Term < l.lastTerm() {
				whole = false
			}
			if !whole {
				return
			}
			rec.Records++
			if i >= from {
				r := s.requestOf(c, m.from+pos)
				s.dispatch(&r, false)
			} else {
				s.passed(c, m.from+pos)
			}
			s.noteLogged(&c.Record)
			l.push(e.Term)
			counted += int64(c.Record.Size())
			end = e.Pos + int64(e.Size)
			if !s.indexed(&e) {
				s.writeIndex(&e)
			}
		})
		if err != nil {
			return err
		}
		if i >= len(s.log.files)-3 {
			rec.Scanned += at
		}
		whole = whole && v == Blank
		if whole {
			end = m.from + s.opt.FileSize
		}
	}
	rec.End = end
	if l.last < 0 {
		end = 0
	}
	if err := s.endLedgerAt(end); err != nil {
		return err
	}
	return s.trimLedgerQueues(rec, queuesEnd, end, counted)
}

// endLedgerAt cuts the log and its index off after the last recovered entry, and restores the committed position.
func (s *Store) endLedgerAt(end int64) error {
	l := s.ledger
	s.log.flushedTo = end
	if err := s.log.truncate(end, WhyRecovery); err != nil {
		return err
	}
	if err := l.index.truncate((l.last+1)*entry.UnitSize, WhyRecovery); err != nil {
		return err
	}
	l.index.flushedTo = (l.last + 1) * entry.UnitSize
	if at := s.savedCommit(); at >= 0 {
		s.LedgerCommit(consensus.Index(min(at, l.last) + 1))
	}
	return nil
}

// planRedispatch sets rec.From, and returns the first file whose records recovery dispatches again, or the number of files.
func (s *Store) planRedispatch(rec *Recovery) int {
	files := s.log.files
	if !rec.Abnormal || !s.opt.LedgerQueues || len(files) == 0 {
		return len(files)
	}

	first := s.recoverFrom()
	rec.From = files[first].from
	if s.opt.LedgerMiscount && s.opt.LedgerScanFails {
		return len(files)
	}
	return first
}

// trimLedgerQueues removes the entries of records beyond the end of the log. After a crash, DLedgerCommitLog.dledgerRecoverAbnormally
// takes the bytes that it has counted for that end.
func (s *Store) trimLedgerQueues(rec *Recovery, queuesEnd, end, counted int64) error {
	if s.opt.LedgerScanFails {
		counted = rec.From
	}

	known := queuesEnd
	if s.opt.CheckpointOffset { // ConsumeQueueStore.getDispatchFromPhyOffset
		known = s.cp.logicsOffset
	}

	miscounts := rec.Abnormal && s.opt.LedgerQueues && s.opt.LedgerMiscount && counted < end && known >= counted
	if miscounts {
		end = counted
	} else if queuesEnd <= end {
		return nil
	}

	for _, q := range s.ordered {
		had := q.Max()
		if err := q.truncateAt(end); err != nil {
			return err
		}
		if miscounts && q.Max() < had {
			s.widen(gap{queueKey{q.Topic, q.ID}, Overtruncated, end, q.Max(), math.MaxInt64})
		}
	}
	return nil
}

func (l *ledger) lastTerm() int64 {
	if n := len(l.runs); n > 0 {
		return int64(l.runs[n-1].Term)
	}
	return 0
}

// push notes one more entry.
func (l *ledger) push(term int64) {
	l.last++
	if len(l.runs) == 0 || l.lastTerm() != term {
		l.runs = append(l.runs, consensus.Run{First: consensus.Index(l.last + 1), Term: consensus.Term(term)})
	}
}

// indexed says whether the index has an entry as its header says.
func (s *Store) indexed(e *entry.Header) bool {
	var want, got [entry.UnitSize]byte
	e.PutUnit(want[:])
	m := s.ledger.index.at(e.Index*entry.UnitSize, false)
	if m == nil {
		return false
	}
	_, err := m.f.ReadAt(got[:], e.Index*entry.UnitSize-m.from)
	return err == nil && got == want
}

// writeIndex puts an entry into the index, at its place.
func (s *Store) writeIndex(e *entry.Header) bool {
	q := &s.ledger.index
	at := e.Index * entry.UnitSize
	m := q.at(at, false)
	if m == nil {
		var err error
		if m, err = q.grow(at - at%q.size); err != nil {
			return false
		}
	}
	var b [entry.UnitSize]byte
	e.PutUnit(b[:])
	m.f.Store(at-m.from, b[:])
	m.wrote = max(m.wrote, at-m.from+entry.UnitSize)
	return true
}

// LedgerState is what a member of the group starts from, without term and vote. The terms of deleted entries are
// unknown, so a log that has lost some is compared with others from its first entry on.
func (s *Store) LedgerState() consensus.State {
	l := s.ledger
	st := consensus.State{Runs: l.runs, Last: consensus.Index(l.last + 1)}
	if l.begin > 0 && len(l.runs) > 0 {
		st.Snapshot, st.SnapshotTerm = l.runs[0].First, l.runs[0].Term
	}
	return st
}

// LedgerLast is the newest entry.
func (s *Store) LedgerLast() consensus.Index { return consensus.Index(s.ledger.last + 1) }

// LedgerTerm sets the term of the entries that Put appends.
func (s *Store) LedgerTerm(t consensus.Term) { s.ledger.term = int64(t) }

// locate reads the place of an entry from the index.
func (s *Store) locate(index int64) (pos int64, size int32, ok bool) {
	m := s.ledger.index.at(index*entry.UnitSize, false)
	var b [entry.UnitSize]byte
	if m == nil || index > s.ledger.last {
		return 0, 0, false
	}
	if _, err := m.f.ReadAt(b[:], index*entry.UnitSize-m.from); err != nil {
		return 0, 0, false
	}
	e, ok := entry.ParseUnit(b[:])
	return e.Pos, e.Size, ok
}

// LedgerRead appends the extents of an entry, header and record, to dst.
func (s *Store) LedgerRead(i consensus.Index, dst []sim.Ref) ([]sim.Ref, int, bool) {
	pos, size, ok := s.locate(int64(i) - 1)
	m := s.log.at(pos, pos == 0)
	if !ok || m == nil {
		return dst, 0, false
	}
	out, err := m.f.Read(pos-m.from, int(size), dst)
	return out, int(size), err == nil
}

// LedgerAppend stores an entry that the leader sent; false if it does not fit here or the file could not
// be made (DLedgerMmapFileStore.appendAsFollower).
func (s *Store) LedgerAppend(refs []sim.Ref) bool {
	if s.closing {
		return false
	}
	c := Cursor{head: entry.HeaderSize}
	c.Reset(s.a, refs)
	var head [entry.HeaderSize]byte
	n := c.Left()
	if n < entry.HeaderSize {
		return false
	}
	e, ok := entry.Parse(c.take(entry.HeaderSize, head[:]))
	if !ok || int64(e.Size) != n {
		return false
	}
	f, err := s.ledgerFile(n)
	if err != nil || f.from+f.wrote != e.Pos || e.Index != s.ledger.last+1 {
		return false
	}
	if !s.writeIndex(&e) {
		return false
	}
	f.f.StoreRef(f.wrote, refs...)
	f.wrote += n
	f.modified = s.env.Wall()
	s.ledger.push(e.Term)
	s.ledgerWrote()
	return true
}

// ledgerFile is the file for an entry of n bytes: the rest of one without room is filled
// (MmapFileList.preAppend).
func (s *Store) ledgerFile(n int64) (*mappedFile, error) {
	f, err := s.log.lastFor(0)
	if err != nil || n+blankSize <= s.opt.FileSize-f.wrote {
		return f, err
	}
	s.blank(f, s.env.Wall())
	return s.log.lastFor(0)
}

// LedgerTruncate removes the entries from i on (DLedgerMmapFileStore.truncate). What the queues have of
// them goes too: only a member whose disk lost committed entries meets that.
func (s *Store) LedgerTruncate(i consensus.Index) error {
	l := s.ledger
	pos, _, ok := s.locate(int64(i) - 1)
	if !ok {
		return nil
	}
	l.last = int64(i) - 2
	for len(l.runs) > 0 && l.runs[len(l.runs)-1].First >= i {
		l.runs = l.runs[:len(l.runs)-1]
	}
	if err := s.log.truncate(pos, WhyTruncated); err != nil {
		return err
	}
	if err := l.index.truncate((l.last+1)*entry.UnitSize, WhyTruncated); err != nil {
		return err
	}
	s.log.flushedTo, l.index.flushedTo = min(s.log.flushedTo, pos), min(l.index.flushedTo, (l.last+1)*entry.UnitSize)
	s.pending, s.pendingAt = s.pending[:0], 0
	if l.committed > l.last {
		l.committed, l.pos = l.last, pos
	}
	s.reputFrom = min(s.reputFrom, pos)
	for _, q := range s.ordered {
		if q.maxPhys <= pos {
			continue
		}
		if err := q.truncateAt(pos); err != nil {
			return err
		}
	}
	return nil
}

// WhyTruncated: a leader has other entries.
const WhyTruncated = "truncated-by-new-leader"

// LedgerCommit moves the committed position: dispatch and readers go up to it.
func (s *Store) LedgerCommit(i consensus.Index) {
	l := s.ledger
	pos, size, ok := s.locate(int64(i) - 1)
	if !ok || int64(i)-1 <= l.committed {
		return
	}
	l.committed, l.pos = int64(i)-1, pos+int64(size)
	s.armReput()
	if s.serving && !l.saveArmed {
		l.saveArmed = true
		s.after(entry.SaveEvery, timerLedgerSave)
	}
}

// ledgerWrote arms the flusher (DLedgerMmapFileStore.FlushDataService); it sleeps while nothing is dirty.
func (s *Store) ledgerWrote() {
	l := s.ledger
	if !l.armed && l.flushing == 0 {
		l.armed = true
		s.after(entry.FlushEvery, timerLedger)
	}
}

func (s *Store) ledgerTurn() {
	l := s.ledger
	l.armed = false
	for _, q := range []*mappedQueue{&s.log, &l.index} {
		if s.flush(q, 0, ownLedger) {
			l.flushing++
		}
	}
}

func (s *Store) ledgerFlushed() {
	l := s.ledger
	if l.flushing--; l.flushing == 0 {
		data, _ := s.log.flushable(0)
		index, _ := l.index.flushable(0)
		if data != nil || index != nil {
			s.ledgerWrote()
		}
	}
}

// saveLedger writes the checkpoint (persistCheckPoint); nothing is synced.
func (s *Store) saveLedger() {
	l := s.ledger
	l.saveArmed = false
	if l.saved == l.committed {
		return
	}
	if writeMeta(s.fs, l.dir+"/checkpoint", entry.Checkpoint(l.last, l.committed)) == nil {
		l.saved = l.committed
	}
}

func (s *Store) savedCommit() int64 {
	at := int64(-1)
	ReadMeta(s.fs.FS, s.ledger.dir+"/checkpoint", func(data []byte) (ok bool) {
		at, ok = entry.ParseCheckpoint(data)
		return ok
	})
	return at
}

// SaveVote writes term and vote of a member: the file is not synced.
func (s *Store) SaveVote(t consensus.Term, vote consensus.Member) {
	_ = writeMeta(s.fs, s.ledger.dir+"/currterm", entry.Vote(t, vote)) // logged only
}

// LoadVote reads them.
func (s *Store) LoadVote() (t consensus.Term, vote consensus.Member) {
	ReadMeta(s.fs.FS, s.ledger.dir+"/currterm", func(data []byte) (ok bool) {
		t, vote, ok = entry.ParseVote(data)
		return ok
	})
	return t, vote
}

// SetRole is a change of brokerRole while the broker runs. A new master begins its queue offsets behind
// what is dispatched (DefaultMessageStore.recoverTopicQueueTable).
func (s *Store) SetRole(r Role) {
	s.opt.Role = r
	if r != Slave {
		s.recoverOffsets()
		s.tellInherited()
	}
}
