package log

import (
	"github.com/mqsim/mqsim/sim"
)

// copier writes what a round of the cleaner retains of a group of segments into one new segment
// (Cleaner.cleanSegments, MemoryRecords.filterTo).
type copier struct {
	l     *Log
	keys  *offsetMap
	upTo  int64 // first offset that the round does not clean
	now   int64
	chunk int64
	out   *Cleaned

	to   *segment
	refs []sim.Ref
	run  run
	kept []Record
}

// copy makes BASE.log.cleaned with its indexes and syncs it. Bytes are appended chunk by chunk, as the
// broker's buffer has them, and the index rule sees each chunk as one append.
func (c *copier) copy(group []*segment) (*segment, error) {
	l := c.l
	to, err := createSegmentAs(l.d.fs, l.path, group[0].base, c.now, &l.opt, cleanedSuffix)
	if err != nil {
		return nil, err
	}
	c.to = to
	c.run.begin()
	for _, s := range group {
		sc := scan(l.d.arena, s.file, 0, s.size(), l.refs)
		inChunk := int64(0)
		for sc.next() {
			if inChunk += sc.Size(); inChunk > c.chunk && inChunk > sc.Size() {
				if err := c.flush(); err != nil {
					return nil, err
				}
				inChunk = sc.Size()
			}
			if err := c.batch(&sc.Cursor); err != nil {
				return nil, err
			}
		}
		l.refs = sc.refs
		c.out.Read += sc.filePos()
		switch {
		case sc.failure != nil:
			return nil, sc.failure
		case sc.Err() != nil:
			return nil, sc.Err()
		}
		if err := c.flush(); err != nil {
			return nil, err
		}
	}
	if err := to.becomeInactive(); err != nil {
		return nil, err
	}
	for _, f := range to.files(l.opt.IndexFsync) {
		if err := f.SyncNow(); err != nil {
			return nil, err
		}
	}
	return to, nil
}

// flush appends what was retained of a chunk.
func (c *copier) flush() error {
	if len(c.refs) == 0 {
		return nil
	}
	c.out.Written += c.run.size
	err := c.to.append(&c.l.opt, c.refs, &c.run)
	c.refs = c.refs[:0]
	c.run.begin()
	return err
}

// Resealed marks a corrupt batch that the cleaner has rewritten with a valid checksum: MemoryRecords.filterTo verifies none.
const Resealed = "resealed-by-cleaner"

// batch decides about one batch. It stays as it is if all its records stay; it is rewritten if some go
// or if it has its first tombstone; it stays as an empty header if it is the last of its producer or of
// the round, so that sequence numbers and the last offset survive.
func (c *copier) batch(b *Cursor) error {
	h := b.Header
	if h.Control() {
		c.add(b.whole())
		return nil
	}
	horizon, set := h.DeleteHorizon()
	c.kept = c.kept[:0]
	tombstones := false
	r, aborted := b.Records(), c.keys.isAborted(h)
	for r.Next() {
		if aborted || c.keys.superseded(&r.Record) || (r.Record.tombstone() && set && c.now >= horizon && r.Record.Offset <= c.keys.latest) {
			continue
		}
		tombstones = tombstones || r.Record.tombstone()
		c.kept = append(c.kept, r.Record)
	}
	if r.Err() != nil {
		return r.Err()
	}
	switch {
	case len(c.kept) == 0 && (c.lastOfProducer(h) || h.NextOffset() == c.upTo):
		c.add(emptied(c.l.d.arena, h))
	case len(c.kept) == 0:
	case len(c.kept) == int(h.Count()) && (!tombstones || set):
		c.add(b.whole())
	default:
		if tombstones && !set {
			horizon, set = c.now+c.l.opt.DeleteRetention, true
		}
		if !set {
			horizon = None
		}
		if !b.Valid() {
			c.l.d.w.Befall(sim.Mishap{What: Resealed, Part: PartitionDir(c.l.Topic, c.l.Partition), From: h.BaseOffset(), To: h.NextOffset()})
		}
		c.add(rebuilt(c.l.d.arena, h, c.kept, horizon))
	}
	return nil
}

// lastOfProducer says whether the batch is the last one of a producer whose state is kept
// (UnifiedLog.lastRecordsOfActiveProducers).
func (c *copier) lastOfProducer(h *Header) bool {
	if h.ProducerID() == None {
		return false
	}
	e := c.l.producers.find(h.ProducerID())
	return e != nil && e.n > 0 && e.newest().lastOffset == h.LastOffset()
}

func (c *copier) add(b Batch) {
	c.refs = append(c.refs, b)
	c.run.add(headerOf(c.l.d.arena, b))
}

// emptied is a batch's header without records (DefaultRecordBatch.writeEmptyHeader).
func emptied(a *sim.Arena, old *Header) Batch {
	b, bytes := newBatch(a, 0)
	putHeader(bytes, &fields{
		base: old.BaseOffset(), epoch: old.LeaderEpoch(), attributes: old.Attributes() & (attrLogAppendTime | attrTransactional),
		lastDelta: old.LastOffsetDelta(), baseTimestamp: None, maxTimestamp: old.MaxTimestamp(),
		producerID: old.ProducerID(), producerEpoch: old.ProducerEpoch(), baseSequence: old.BaseSequence(),
	})
	return b
}

// rebuilt is a batch with only some of its records. A horizon other than None is the time from which its
// tombstones may go; it takes the place of the base timestamp (KIP-534).
func rebuilt(a *sim.Arena, old *Header, kept []Record, horizon int64) Batch {
	f := fields{
		base: old.BaseOffset(), epoch: old.LeaderEpoch(), attributes: old.Attributes() &^ (attrDeleteHorizon | codecMask),
		lastDelta: old.LastOffsetDelta(), baseTimestamp: kept[0].Timestamp(), maxTimestamp: kept[0].Timestamp(),
		producerID: old.ProducerID(), producerEpoch: old.ProducerEpoch(), baseSequence: old.BaseSequence(),
		count: int32(len(kept)),
	}
	if horizon != None {
		f.baseTimestamp = horizon
		f.attributes |= attrDeleteHorizon
	}
	size := 0
	for i := range kept {
		f.maxTimestamp = max(f.maxTimestamp, kept[i].Timestamp())
		n := kept[i].size(&f)
		size += varintSize(int64(n)) + n
	}
	dst, at := a.Draft(HeaderSize+size), HeaderSize
	bodies := make([]sim.PackedBody, len(kept))
	for i := range kept {
		at, bodies[i] = kept[i].put(dst, at, &f)
	}
	putHeader(dst, &f)
	b := packBatch(a, dst, bodies, len(kept))
	for i := range kept {
		body := kept[i].Body
		body.Len = max(body.Len, 1) // a record without a value shares the mark of an outside client's batch
		remark(a, body, b)
	}
	return Recompress(a, b, old.Codec())
}

// size is that of a record behind its length field.
func (r *Record) size(f *fields) int {
	n := 1 + varintSize(r.Timestamp()-f.baseTimestamp) + varintSize(r.Offset-f.base)
	return n + fieldSize(r.Key()) + fieldSize(r.Value()) + len(r.headers())
}

func fieldSize(b []byte) int {
	if b == nil {
		return varintSize(None)
	}
	return varintSize(int64(len(b))) + len(b)
}

// put encodes a record with its length at dst[at:] and returns the place behind it, and that of its value.
func (r *Record) put(dst []byte, at int, f *fields) (int, sim.PackedBody) {
	at = putVarint(dst, at, int64(r.size(f)))
	dst[at] = 0
	at = putVarint(dst, at+1, r.Timestamp()-f.baseTimestamp)
	at = putVarint(dst, at, r.Offset-f.base)
	at = putField(dst, at, r.Key())
	value := r.Value()
	at = putField(dst, at, value)
	return at + copy(dst[at:], r.headers()), sim.PackedBody{Off: uint32(at - len(value)), Len: uint32(len(value))}
}

func putField(dst []byte, at int, b []byte) int {
	if b == nil {
		return putVarint(dst, at, None)
	}
	at = putVarint(dst, at, int64(len(b)))
	return at + copy(dst[at:], b)
}
