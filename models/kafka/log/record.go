package log

import "github.com/mqsim/mqsim/sim"

// Record is one message of a batch as the iterator shows it. Most readers want to know where it lies, so all
// else is decoded for those who ask. The slices are parts of the arena.
type Record struct {
	Offset int64
	Body   sim.Ref // where the value lies; of a compressed batch, the whole section

	batch      *Header
	b          []byte     // the whole section; of a packed batch, without the values
	packedIn   *sim.Arena // nil unless the batch is packed
	time       int64      // timestamp in relation to the batch's
	key, value int        // where in the section their lengths stand
	tail, end  int        // where the number of application headers stands, and where the record ends
}

// Timestamp is in milliseconds since 1970.
func (r *Record) Timestamp() int64 {
	if r.batch.Attributes()&attrLogAppendTime != 0 {
		return r.batch.MaxTimestamp()
	}
	return r.batch.BaseTimestamp() + r.time
}

// Key is nil if it is null.
func (r *Record) Key() []byte {
	b, _ := field(r.b, r.key)
	return b
}

// Value is nil if it is null.
func (r *Record) Value() []byte {
	if r.packedIn != nil {
		return r.packedIn.Bytes(r.Body)
	}
	b, _ := field(r.b, r.value)
	return b
}

// tombstone reports whether the value is null.
func (r *Record) tombstone() bool { return r.packedIn == nil && r.Value() == nil }

// Records iterates over the records of one batch without allocating. It is strict: lengths must
// fit exactly, offsets must rise and stay within the batch. Only application headers are looked at by
// those who ask for them: they lie behind the value, in memory that is seldom in the cache.
type Records struct {
	// Record is the present one.
	Record Record

	section sim.Ref
	omitted uint32 // bytes of the values so far that Record.b leaves out
	left    int32  // records that should follow
	last    int32  // offset delta of the record before
	err     error
	fetched byte // what fetch read
}

// open lets r stand before the first record of a batch.
func (r *Records) open(a *sim.Arena, h *Header, b Batch) {
	section := b.Slice(HeaderSize, b.Len)
	if frame := a.Frame(b); frame != nil && a.Verified(b.Slice(0, HeaderSize)) != nil { // see packBatch
		r.Record.b, r.Record.packedIn = frame[HeaderSize:], a
	} else {
		r.Record.b, r.Record.packedIn = a.Bytes(section), nil
	}
	r.Record.batch, r.Record.end, r.omitted = h, 0, 0
	r.section, r.left, r.last, r.err = section, h.Count(), -1, nil
	if codec := registered[h.Codec()]; codec != nil {
		r.Record.b, r.err = codec.Decode(r.Record.b)
	}
	switch {
	case h.Codec() != 0 && registered[h.Codec()] == nil:
		r.err, r.left = ErrCompressed, 0
	case r.err != nil || r.left < 0 || h.LastOffsetDelta() < 0:
		r.err, r.left = ErrCorruptMessage, 0
	case r.left > 1 && r.Record.packedIn == nil:
		r.fetch()
	}
}

// fetch asks for the beginnings of all records at once. Read one after the other, each would wait for memory; most
// records of a batch are of one size.
func (r *Records) fetch() {
	b := r.Record.b
	for at, step := 0, max(1, len(b)/int(r.left)); at < len(b); at += step {
		r.fetched ^= b[at]
	}
}

// RecordsOf is an iterator over a batch.
func RecordsOf(a *sim.Arena, b Batch) Records {
	var r Records
	r.open(a, headerOf(a, b), b)
	return r
}

// Err says why the iteration ended early: ErrCorruptMessage or ErrCompressed.
func (r *Records) Err() error { return r.err }

// Next goes to the next record.
func (r *Records) Next() bool {
	if r.left == 0 {
		if r.err == nil && r.Record.end != len(r.Record.b) {
			r.err = ErrCorruptMessage // bytes behind the last record
		}
		return false
	}
	if !r.parse() {
		r.err, r.left = ErrCorruptMessage, 0
		return false
	}
	r.left--
	return true
}

// parse decodes the record behind the present one (DefaultRecord.readFrom). Whatever does not fit leads
// beyond the record's end.
func (r *Records) parse() bool {
	x := &r.Record
	b := x.b
	length, at := varint(b, x.end, 32)
	x.end = at + int(length)
	x.time, at = varint(b, at+1, 64) // the attributes carry nothing
	delta, at := varint(b, at, 32)
	x.key = at
	n, at := varint(b, at, 32)
	at += int(max(n, 0))
	x.value = at
	size, at := varint(b, at, 32)
	x.Body = sim.Ref{Chunk: r.section.Chunk, Off: r.section.Off + r.omitted + uint32(at), Len: uint32(max(size, 0))}
	if x.batch.Codec() != 0 {
		x.Body = r.section
	}
	x.tail = at + int(max(size, 0))
	if x.packedIn != nil {
		x.tail, x.end, r.omitted = at, x.end-int(size), r.omitted+x.Body.Len
	}
	if x.tail >= x.end || x.end > len(b) || n < None || size < None || delta <= int64(r.last) || delta > int64(x.batch.LastOffsetDelta()) {
		return false
	}
	x.Offset = x.batch.BaseOffset() + delta
	r.last = int32(delta)
	return true
}

// field reads a length and that many bytes; -1 is null.
func field(b []byte, at int) (v []byte, next int) {
	n, at := varint(b, at, 32)
	switch {
	case n == None:
		return nil, at
	case n < 0 || n > int64(len(b)-at):
		return nil, len(b) + 1
	}
	next = at + int(n)
	return b[at:next:next], next
}

// headers are the number of application headers and what follows it.
func (r *Record) headers() []byte { return r.b[r.tail:r.end] }

// sound says whether the application headers fit exactly.
func (r *Record) sound() bool {
	b := r.headers()
	count, at := varint(b, 0, 32)
	for ; count > 0 && at < len(b); count-- {
		var key []byte
		if key, at = field(b, at); key == nil {
			return false // a header key may be empty but not null
		}
		_, at = field(b, at)
	}
	return count == 0 && at == len(b)
}

// Headers is the number of application headers; of damaged ones there are none.
func (r *Record) Headers() int {
	if !r.sound() {
		return 0
	}
	n, _ := varint(r.headers(), 0, 32)
	return int(n)
}

// Header is the i-th application header.
func (r *Record) Header(i int) (key string, value []byte) {
	b := r.headers()
	_, at := varint(b, 0, 32)
	for ; ; i-- {
		k, next := field(b, at)
		v, next := field(b, next)
		if i == 0 {
			return string(k), v
		}
		at = next
	}
}
