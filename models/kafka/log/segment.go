package log

import (
	"errors"
	"math"

	"github.com/mqsim/mqsim/sim"
)

// segment is one .log file with its two indexes (LogSegment). What every append asks for comes first.
type segment struct {
	base        int64
	file        *file
	firstTS     int64 // largest timestamp of its first append, None: not known yet
	maxTS       int64 // largest timestamp so far, None: not known
	maxTSOffset int64 // last offset of the batch that had it
	sinceIndex  int64 // bytes appended since the last index entry
	index       offsetIndex
	times       timeIndex

	txns    txnIndex
	arena   *sim.Arena
	created int64    // wall clock when it was opened, milliseconds
	written sim.Time // of its last append by a leader, on the world's clock; 0 if there was none
	gone    bool
}

func (s *segment) size() int64 { return s.file.Size() }

// createSegment makes the three files of an empty segment.
func createSegment(fs *volume, dir string, base, now int64, o *Options) (*segment, error) {
	return createSegmentAs(fs, dir, base, now, o, "")
}

// createSegmentAs makes them under names with another suffix behind their own.
func createSegmentAs(fs *volume, dir string, base, now int64, o *Options, suffix string) (*segment, error) {
	f, err := fs.Create(fileName(dir, base, logSuffix) + suffix)
	if err != nil {
		return nil, err
	}
	s := &segment{base: base, arena: fs.arena(), file: f, created: now, firstTS: None, maxTS: None, maxTSOffset: base}
	return s, s.createIndexes(fs, dir, o, suffix)
}

// createIndexes makes empty index files, whatever was there.
func (s *segment) createIndexes(fs *volume, dir string, o *Options, suffix string) (err error) {
	if s.index, err = createOffsetIndex(fs, fileName(dir, s.base, indexSuffix)+suffix, s.base, o.IndexBytes); err != nil {
		return err
	}
	s.times, err = createTimeIndex(fs, fileName(dir, s.base, timeIndexSuffix)+suffix, s.base, o.IndexBytes)
	return err
}

// openSegment opens the files of an existing segment. damaged says that an index is missing or
// cannot be right, so that the segment must be recovered.
func openSegment(fs *volume, dir string, base, now int64) (s *segment, damaged bool, err error) {
	s = &segment{base: base, arena: fs.arena(), created: now, firstTS: None, maxTS: None, maxTSOffset: base}
	s.file = fs.Open(fileName(dir, base, logSuffix))
	index := fs.Open(fileName(dir, base, indexSuffix))
	times := fs.Open(fileName(dir, base, timeIndexSuffix))
	if index == nil || times == nil {
		return s, true, nil
	}
	s.index, err = openOffsetIndex(index, base, s.size())
	if err == nil {
		s.times, err = openTimeIndex(times, base)
	}
	if err == nil {
		s.txns, err = openTxnIndex(fs, dir, base)
	}
	if errors.Is(err, ErrMalformed) {
		return s, true, nil
	}
	if err != nil {
		return s, false, err
	}
	s.maxTS, s.maxTSOffset = s.times.last()
	return s, false, nil
}

// shouldRoll says whether an append needs a new segment (LogSegment.shouldRoll). maxTS and last are
// those of the append, size its bytes.
func (s *segment) shouldRoll(o *Options, size, maxTS, last, now int64) bool {
	have := s.size()
	if have > o.SegmentBytes-size || s.index.full() || s.times.full() || last-s.base > math.MaxInt32 {
		return true
	}
	if have == 0 {
		return false
	}
	if s.firstTS >= 0 { // the usual case of waited
		return maxTS-s.firstTS > o.SegmentMillis
	}
	return s.waited(maxTS, now) > o.SegmentMillis
}

// waited is the age of the segment in its records' time, or by the wall clock if those have none
// (LogSegment.timeWaitedForRoll).
func (s *segment) waited(maxTS, now int64) int64 {
	if s.firstTS == None && s.size() > 0 {
		if h, err := s.headerAt(0); err == nil {
			s.firstTS = h.MaxTimestamp()
		}
	}
	if s.firstTS >= 0 {
		return maxTS - s.firstTS
	}
	return now - s.created
}

// headerAt is the batch header at a position.
func (s *segment) headerAt(pos int64) (*Header, error) {
	var few [4]sim.Ref
	refs, err := s.file.Read(pos, HeaderSize, few[:0])
	if err != nil {
		return nil, err
	}
	if len(refs) == 1 && refs[0].Len == HeaderSize {
		return (*Header)(s.arena.Bytes(refs[0])), nil
	}
	h, n := new(Header), 0
	for _, r := range refs {
		n += copy(h[n:], s.arena.Bytes(r))
	}
	if n < HeaderSize {
		return nil, ErrCorruptMessage
	}
	return h, nil
}

// append writes a run of batches; refs are its extents. The rule of the indexes takes it as one step up to
// 3.9 and 4.0.0, and each batch as one from 4.1 and the later 4.0.x on (KAFKA-806).
func (s *segment) append(o *Options, refs []sim.Ref, r *run) error {
	pos := s.size()
	if err := s.file.Append(refs...); err != nil {
		return err
	}
	if pos == 0 {
		s.firstTS = r.maxTS
	}
	if !o.IndexPerBatch {
		s.indexed(o, pos, r)
		return nil
	}
	one := run{headers: make([]*Header, 0, 1)}
	for _, h := range r.headers {
		one.begin()
		one.add(h)
		s.indexed(o, pos, &one)
		pos += one.size
	}
	return nil
}

// indexed adds the index entries for a run that begins at pos: one when more than index.interval.bytes
// were appended since the last, for the run's last offset and the position where it begins
// (LogSegment.append).
func (s *segment) indexed(o *Options, pos int64, r *run) {
	if r.maxTS > s.maxTS {
		s.maxTS, s.maxTSOffset = r.maxTS, r.maxTSOffset
	}
	if s.sinceIndex > o.IndexInterval && !s.index.full() && !s.times.full() {
		s.index.append(r.last, pos)
		s.times.maybeAppend(s.maxTS, s.maxTSOffset, false)
		s.sinceIndex = 0
	}
	s.sinceIndex += r.size
}

// becomeInactive is what happens to the segment before the new one: its last time entry is
// written, and the indexes are cut to size (LogSegment.onBecomeInactiveSegment).
func (s *segment) becomeInactive() error {
	if s.maxTS >= 0 {
		s.times.maybeAppend(s.maxTS, s.maxTSOffset, true)
	}
	if err := s.index.trim(); err != nil {
		return err
	}
	return s.times.trim()
}

// grow makes room in the indexes of the segment that will be appended to.
func (s *segment) grow(o *Options) error {
	if err := s.index.grow(o.IndexBytes); err != nil {
		return err
	}
	return s.times.grow(o.IndexBytes)
}

// position finds the first batch whose last offset is at or above offset
// (FileRecords.searchForOffsetWithSize). At the end of the file there is none.
func (s *segment) position(offset int64) (int64, error) {
	_, pos := s.index.lookup(offset)
	for pos+HeaderSize <= s.size() {
		h, err := s.headerAt(pos)
		if err != nil {
			return 0, err
		}
		if h.LastOffset() >= offset {
			return pos, nil
		}
		size := h.Size()
		if size < HeaderSize {
			return 0, ErrCorruptMessage
		}
		pos += size
	}
	return s.size(), nil
}

// truncateTo drops the batch that contains offset and all behind it (LogSegment.truncateTo).
func (s *segment) truncateTo(o *Options, offset, now int64, why string) error {
	pos, err := s.position(offset)
	if err != nil {
		return err
	}
	s.index.truncateTo(offset)
	s.times.truncateTo(offset)
	if err := s.grow(o); err != nil {
		return err
	}
	if err := s.txns.truncateTo(offset); err != nil {
		return err
	}
	if err := s.file.Truncate(pos, why); err != nil {
		return err
	}
	if pos == 0 {
		s.created, s.firstTS = now, None
	}
	s.sinceIndex = 0
	if s.maxTS >= 0 {
		s.maxTS, s.maxTSOffset = s.times.last()
	}
	return nil
}

// nextOffset reads the offset after the segment's last whole batch, from its last index entry on
// (LogSegment.readNextOffset). No checksum is verified. A torn batch at the end, which a clean stop
// does not leave, stays where it is, and appends go behind it.
func (s *segment) nextOffset() (int64, error) {
	next, pos := s.base, int64(0)
	if n := len(s.index.entries); n > 0 {
		pos = int64(s.index.entries[n-1].pos)
	}
	for pos+HeaderSize <= s.size() {
		h, err := s.headerAt(pos)
		if err != nil {
			return 0, err
		}
		size := h.Size()
		if size < HeaderSize || !h.sane() {
			return 0, ErrCorruptMessage
		}
		if pos+size > s.size() {
			break
		}
		next = h.NextOffset()
		pos += size
	}
	return next, nil
}

// files are the segment's files in the order in which a flush syncs them (LogSegment.flush). With indexFsync, the two
// mapped indexes are synced twice (AbstractIndex.flush).
func (s *segment) files(indexFsync bool) []*file {
	list := []*file{s.file, s.index.file, s.times.file}
	if indexFsync {
		list = []*file{s.file, s.index.file, s.index.file, s.times.file, s.times.file}
	}
	if s.txns.file != nil {
		list = append(list, s.txns.file)
	}
	return list
}

func (s *segment) close() {
	s.file.Close()
	if s.index.file != nil {
		s.index.file.Close()
	}
	if s.times.file != nil {
		s.times.file.Close()
	}
	if s.txns.file != nil {
		s.txns.file.Close()
	}
}
