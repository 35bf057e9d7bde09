package store

import "github.com/mqsim/mqsim/internal/base/i18n"

// What controller mode adds to the log (CommitLog.java and DefaultMessageStore.java@5.3.3): the confirm offset, up to
// which dispatch and so consumers go, and cutting off what a new master does not have.

// Confirmed is the confirm offset.
func (s *Store) Confirmed() int64 {
	if s.confirmAll {
		return s.log.max()
	}
	return s.cp.confirm
}

// SetConfirmed moves it; the next checkpoint has it.
func (s *Store) SetConfirmed(off int64) {
	s.cp.confirm = off
	s.armReput()
}

// ConfirmAll makes the log's end the confirm offset.
func (s *Store) ConfirmAll(on bool) {
	s.confirmAll = on
	s.armReput()
}

// clampConfirm corrects the offset of the checkpoint to what recovery found: after an unclean stop to the end of the
// last record that was dispatched because it was confirmed.
func (s *Store) clampConfirm(end int64, abnormal bool) {
	if !s.opt.Confirm {
		return
	}
	if abnormal {
		end = s.confirmedTo
	}
	s.cp.confirm = max(min(s.cp.confirm, end), s.log.min(), 0)
}

// recoverOffsets is recoverTopicQueueTable: the next message of a queue comes behind its newest entry, in controller
// mode behind what is in the log and not confirmed yet (ConsumeQueueStore.compensateForHA).
func (s *Store) recoverOffsets() {
	for _, q := range s.ordered {
		q.next = q.Max()
		if s.opt.Broken.ReusesLast && q.next > 0 {
			q.next--
		}
		q.correctMin(max(s.log.min(), 0))
	}
	if s.opt.Confirm && !s.opt.ReuseOffsets {
		s.records(s.reputFrom, func(off int64, c *Cursor) {
			if r := s.requestOf(c, off); r.tran == 0 || r.tran == SysCommit {
				r.q.next = r.queueOff + 1
			}
		})
	}
}

// records visits the records from an offset on and returns where they end.
func (s *Store) records(from int64, visit func(off int64, c *Cursor)) int64 {
	for from < s.log.max() {
		m := s.log.at(from, from == 0)
		if m == nil {
			return from
		}
		from = max(from, m.from)
		refs, err := m.f.Read(from-m.from, int(m.readable()-(from-m.from)), nil)
		if err != nil {
			return from
		}
		var c Cursor
		for c.Reset(s.a, refs); ; {
			v := Bad
			if c.Left() > 0 {
				v = c.Next(false)
			}
			if v == Good {
				visit(from, &c)
				from += int64(c.Record.Size())
				continue
			}
			if v != Blank {
				return from
			}
			from = m.from + s.opt.FileSize
			break
		}
	}
	return from
}

// TruncateHalf removes the beginning of a record at the end of the log, and says where it was
// (AutoSwitchHAService.truncateInvalidMsg). It is looked for only if dispatch has something before it: -1 otherwise.
func (s *Store) TruncateHalf() int64 {
	if s.Behind() <= 0 {
		return -1
	}
	end := s.records(s.reputFrom, func(int64, *Cursor) {})
	s.cut(end, WhyRecovery)
	return end
}

// WhyEpochs is the reason for cutting what another master does not have.
const WhyEpochs = string(i18n.Msg("the log diverges from that of the new master at this offset"))

// TruncateTo removes what lies behind an offset (DefaultMessageStore.truncateFiles); false if no record begins there.
// The bytes stay on the disk: if what follows does not cover them a later recovery takes them for valid (#10666).
func (s *Store) TruncateTo(off int64) bool {
	if off >= s.log.max() {
		return true
	}
	var c Cursor
	if off%s.opt.FileSize != 0 && !s.Record(off, &c) {
		return false
	}
	s.cut(off, WhyEpochs)
	return true
}

// cut removes what lies behind an offset from log and queues (truncateDirtyFiles).
func (s *Store) cut(off int64, why string) {
	if off >= s.log.max() {
		return
	}
	s.noteCut(off, why)
	for _, q := range s.ordered {
		if q.maxPhys >= off {
			_ = q.truncateAt(off) // logged only
		}
	}
	_ = s.log.truncate(off, why)
	s.log.flushedTo = min(s.log.flushedTo, off)
	s.cp.confirm = min(s.cp.confirm, off)
	s.pending, s.pendingAt = s.pending[:0], 0
	s.recoverOffsets()
	s.reputFrom = min(s.reputFrom, off)
	s.armReput()
}

// Epochs of the log, epochFileCheckpoint, are written like a table of the config directory.
func (s *Store) epochPath() string { return s.opt.Dir + "/epochFileCheckpoint" }

// SaveEpochs writes the file; ReadEpochs reads it, or the one before it.
func (s *Store) SaveEpochs(text []byte) { _ = writeMeta(s.fs, s.epochPath(), text) } // logged only

// ReadEpochs gives the text to ok.
func (s *Store) ReadEpochs(ok func(text []byte) bool) { ReadMeta(s.fs.FS, s.epochPath(), ok) }
