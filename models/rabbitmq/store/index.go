package store

import (
	"encoding/binary"
	"math"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/sim"
)

// Records of rabbit_queue_index.hrl. The journal has entries of 8 bytes, 2 bits of kind and 62 of
// sequence number; a publish is followed by id, expiry, size and the embedded message. In a segment a
// publish has 2 bytes, bit 1, persistence and 14 bits of number in the segment, followed by the same; and
// what is 01 with 14 bits says delivered the first time and acknowledged the second time.
const (
	jPubPersist = 0
	jPubTrans   = 1
	jDeliver    = 2
	jAck        = 3

	journalHead = 8                  // all of a delivery or an ack
	pubBody     = idSize + 8 + 4 + 4 // id, expiry, size, embedded size
	recordSize  = journalHead + pubBody
	segHead     = 2

	maxSegmentEntries = 1 << 14

	journalName   = "journal.jif"
	stubName      = ".queue_name"
	stubHead      = "VHOST: /\nQUEUE: "
	segmentSuffix = ".idx"
)

// index is the queue index of one queue: a journal and segments of equal length in messages.
type index struct {
	journal *sim.File
	dirty   int  // entries since the last flush to the segments
	fresh   bool // the journal's name is not durable
	written bool // the file has bytes that no sync covers

	unconfirmed []uint64 // sequence numbers whose confirm waits for the journal
	inflight    []uint64 // those that the running sync covers

	buf []sim.Ref // journal entries in process memory (fhc, write_buffer infinity)
	end sheet     // the end of it: what is no extent yet

	segs []segment
	seg0 uint64 // number of segs[0]

	two index2 // of version 2 instead of journal and buffers
}

// sheet is a stretch of the arena on which small entries are written one behind the other, so that neighbours are
// one extent.
type sheet struct {
	from, to uint32 // what is in no extent yet
	ref      sim.Ref
	b        []byte
}

const (
	sheetSize  = 2048
	maxPublish = recordSize + len(tailFalse) + journalHead // of a message without head and body
)

// segment is what is known of one segment.
type segment struct {
	unacked int  // publishes without ack, journal included
	dirty   int  // messages about which the journal knows more
	file    bool // there is a file
	fresh   bool // its name is not durable
}

// waiting says that a confirm waits for the journal.
func (x *index) waiting() bool { return len(x.unconfirmed) > 0 }

// unsynced says that something is not on the platter.
func (x *index) unsynced() bool { return len(x.buf) > 0 || x.end.from < x.end.to || x.written }

func (x *index) close() {
	if x.journal != nil {
		x.journal.Close()
		x.journal = nil
	}
	x.two.close()
	*x = index{}
}

func (q *Queue) segment(seq uint64) *segment {
	x := &q.index
	n := seq >> (q.segBits & 63)
	if n < x.seg0 || n-x.seg0 >= uint64(len(x.segs)) {
		x.reach(n)
	}
	return &x.segs[n-x.seg0]
}

// reach makes the list of segments long enough for number n.
func (x *index) reach(n uint64) {
	switch {
	case len(x.segs) == 0:
		x.seg0 = n
	case n < x.seg0:
		x.segs = append(make([]segment, x.seg0-n, x.seg0-n+uint64(len(x.segs))), x.segs...)
		x.seg0 = n
	}
	for n-x.seg0 >= uint64(len(x.segs)) {
		x.segs = append(x.segs, segment{})
	}
}

// note marks an entry as known to the journal, and forgets about one whose whole life is in the journal
// (qi, add_to_journal and action_to_entry).
func (q *Queue) note(seq uint64, e *entry, flags uint16) *segment {
	s := q.segment(seq)
	if e.flags&fJournal == 0 {
		s.dirty++
	}
	e.flags |= flags
	if e.flags&fJournal == fJournal {
		e.flags &^= fJournal
		s.dirty--
	}
	q.index.dirty++
	return s
}

// journalPublish appends a publish with its body to the journal (qi, publish), and that it was delivered.
func (q *Queue) journalPublish(seq uint64, e *entry, head sim.Ref) {
	x := &q.index
	if len(x.end.b)-int(x.end.to) < maxPublish {
		q.turnOver()
	}
	s := &x.end
	b, at := (*[maxPublish]byte)(s.b[s.to:]), recordSize
	putRecord((*[recordSize]byte)(b[:]), seq, e, q.expiry(e), head)
	e.rec = s.ref.Slice(s.to, s.to+recordSize)
	if e.flags&fEmbedded != 0 {
		x.buf = append(x.buf, s.ref.Slice(s.from, s.to+recordSize), head, e.body)
		s.from = s.to + recordSize
		at += putTail(b[recordSize:], e.id, e.flags&fPersistent != 0)
	}
	flags := fJPub
	if e.flags&fDelivered != 0 {
		binary.BigEndian.PutUint64(b[at:], jDeliver<<62|seq)
		at += journalHead
		x.dirty++
		flags |= fJDel
	}
	s.to += uint32(at)
	q.note(seq, e, flags).unacked++
	if e.flags&fConfirm != 0 {
		x.unconfirmed = append(x.unconfirmed, seq)
	}
}

// putRecord writes the record of a publish: all that comes before an embedded message.
func putRecord(b *[recordSize]byte, seq uint64, e *entry, expiry int64, head sim.Ref) {
	kind, embedded := uint64(jPubTrans), 0
	if e.flags&fPersistent != 0 {
		kind = jPubPersist
	}
	if e.flags&fEmbedded != 0 {
		embedded = int(head.Len+e.body.Len) + tailSize(kind == jPubPersist)
	}
	binary.BigEndian.PutUint64(b[:], kind<<62|seq)
	putID(b[journalHead:], e.id)
	binary.BigEndian.PutUint64(b[recExpiry:], uint64(expiry))
	binary.BigEndian.PutUint32(b[recExpiry+8:], e.body.Len)
	binary.BigEndian.PutUint32(b[recExpiry+12:], uint32(embedded))
}

// recExpiry is where the records of both versions have the expiry.
const recExpiry = journalHead + idSize

// expires notes when a message expires: in its record, or in 8 bytes until it has one.
func (q *Queue) expires(e *entry, at int64) {
	var b [8]byte
	binary.BigEndian.PutUint64(b[:], uint64(at))
	e.rec = q.v.arena.Put(b[:])
	e.flags |= fExpires
}

func (q *Queue) expiry(e *entry) int64 {
	if e.flags&fExpires == 0 {
		return 0
	}
	return q.readExpiry(e)
}

func (q *Queue) readExpiry(e *entry) int64 {
	b := q.v.arena.Bytes(e.rec)
	if len(b) > 8 {
		b = b[recExpiry:]
	}
	return int64(min(be64(b), math.MaxInt64)) // the field is unsigned
}

func (q *Queue) journalDeliver(seq uint64, e *entry) {
	if q.v2 { // it keeps one number for all (next_deliver_seq_id)
		return
	}
	q.mark(jDeliver<<62 | seq)
	q.note(seq, e, fJDel)
}

func (q *Queue) journalAck(seq uint64, e *entry) {
	if q.v2 {
		q.ack2(seq, e)
		return
	}
	q.mark(jAck<<62 | seq)
	q.note(seq, e, fJAck).unacked--
}

// mark adds a delivery or an ack to the end of the buffer.
func (q *Queue) mark(word uint64) {
	s := &q.index.end
	if len(s.b)-int(s.to) < journalHead {
		q.turnOver()
	}
	binary.BigEndian.PutUint64(s.b[s.to:], word)
	s.to += journalHead
}

// turnOver begins the next sheet.
func (q *Queue) turnOver() {
	q.spill()
	s := &q.index.end
	s.ref, s.b = q.v.arena.Alloc(sheetSize)
	s.from, s.to = 0, 0
}

// spill makes what is at the end of the buffer an extent.
func (q *Queue) spill() {
	x := &q.index
	if s := &x.end; s.from < s.to {
		x.buf = append(x.buf, s.ref.Slice(s.from, s.to))
		s.from = s.to
	}
}

func segmentName(n uint64) string { return strconv.FormatUint(n, 10) + segmentSuffix }

func segmentNumber(name string) (uint64, bool) {
	text, ok := strings.CutSuffix(name, segmentSuffix)
	if !ok {
		return 0, false
	}
	n, err := strconv.ParseUint(text, 10, 48)
	return n, err == nil
}

// pub is a decoded publish record of journal or segment.
type pub struct {
	id         uint64
	expiry     int64
	size       uint32
	persistent bool
	embedded   bool
	whole      bool // not embedded, or the embedded message can be read
	m          stored
}

// readPub reads what follows the head of a publish record; ok is false if the record is not complete.
func readPub(r *reader, persistent bool) (p pub, ok bool) {
	if r.left() < pubBody {
		return p, false
	}
	b := r.bytes(pubBody)
	p = pub{id: getID(b), expiry: int64(be64(b[idSize:])), size: binary.BigEndian.Uint32(b[24:]), persistent: persistent, whole: true}
	n := int64(binary.BigEndian.Uint32(b[28:]))
	if n == 0 {
		return p, true
	}
	if r.left() < n {
		return p, false
	}
	p.embedded = true
	end := r.off + n
	p.m, p.whole = decode(r, n)
	p.whole = p.whole && p.m.id == p.id && p.m.body.Len == p.size
	r.skip(end - r.off)
	return p, true
}

// scanJournal visits the entries of a journal until it ends, or breaks off in the middle of one. An
// entry that is all zeros ends it too: it comes from a dirty shutdown (qi, load_journal_entries). It returns
// the end of the last whole entry.
func scanJournal(r *reader, publish func(seq uint64, p pub), mark func(seq uint64, kind uint64)) (valid int64) {
	for valid = r.off; r.left() >= journalHead; valid = r.off {
		w := binary.BigEndian.Uint64(r.bytes(journalHead))
		kind, seq := w>>62, w&(1<<62-1)
		if kind == jDeliver || kind == jAck {
			mark(seq, kind)
			continue
		}
		p, ok := readPub(r, kind == jPubPersist)
		if !ok || w == 0 && p.id == 0 && p.size == 0 && !p.embedded {
			return valid
		}
		publish(seq, p)
	}
	return valid
}

// scanSegment visits the records of a segment and returns the end of the last whole one.
func scanSegment(r *reader, entries int, publish func(rel uint64, p pub), mark func(rel uint64)) (valid int64) {
	valid = r.off
	for r.left() >= segHead {
		w := binary.BigEndian.Uint16(r.bytes(segHead))
		rel := uint64(w & (maxSegmentEntries - 1))
		if rel >= uint64(entries) {
			return valid
		}
		switch {
		case w&0x8000 != 0:
			p, ok := readPub(r, w&0x4000 != 0)
			if !ok {
				return valid
			}
			publish(rel, p)
		case w&0x4000 != 0:
			mark(rel)
		default:
			return valid
		}
		valid = r.off
	}
	return valid
}
