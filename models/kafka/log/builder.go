package log

import (
	"encoding/binary"
	"math"
	"slices"

	"github.com/mqsim/mqsim/sim"
)

// RecordHeader is an application header of a record; a nil Value is null.
type RecordHeader struct {
	Key   string
	Value []byte
}

// Builder collects the records of one batch. What surrounds their values is encoded as they are added;
// message bodies are generated when the batch is built. A Builder
// is reused for batch after batch and then allocates nothing but the batch.
type Builder struct {
	w       *sim.World
	records []pending
	bodies  []sim.PackedBody // of the batch that is being built
	text    []byte           // the records, without bodies
	bytes   int              // size of the records section so far
	baseTS  int64
	maxTS   int64
}

// pending is a record that was added: text[from:to] and, if size is not None, the body of id behind it.
type pending struct {
	id       sim.MsgID
	from, to int32
	size     int32
}

// NewBuilder returns a builder of batches in a world's arena.
func NewBuilder(w *sim.World) *Builder { return &Builder{w: w} }

// Size is the number of bytes of the batch if it were built now.
func (b *Builder) Size() int { return HeaderSize + b.bytes }

// Reset forgets the records.
func (b *Builder) Reset() { b.records, b.text, b.bytes = b.records[:0], b.text[:0], 0 }

// SizeWith is what Size would be with one more record, without headers.
func (b *Builder) SizeWith(timestamp int64, key []byte, size int) int {
	end := len(b.text)
	b.begin(timestamp, key, size)
	_, n := b.end(end, size+1)
	b.text = b.text[:end]
	return b.Size() + n
}

// AddBody adds a record whose value is the size bytes of the body of message id. The timestamp is
// in milliseconds since 1970; a nil key is null.
func (b *Builder) AddBody(timestamp int64, key []byte, id sim.MsgID, size int) {
	b.AddBodyWithin(math.MaxInt, timestamp, key, id, size)
}

// AddBodyWithin is AddBody unless the batch would be longer than most bytes then
// (MemoryRecordsBuilder.hasRoomFor). It reports whether it has added the record.
func (b *Builder) AddBodyWithin(most int, timestamp int64, key []byte, id sim.MsgID, size int) bool {
	end := len(b.text)
	b.begin(timestamp, key, size)
	from, n := b.end(end, size+1)
	if b.Size()+n > most {
		b.text = b.text[:end]
		return false
	}
	b.add(timestamp, n, pending{id: id, from: int32(from), to: int32(len(b.text)), size: int32(size)})
	return true
}

// Add adds a record with any value; a nil key or value is null.
func (b *Builder) Add(timestamp int64, key, value []byte, headers ...RecordHeader) {
	end, size := len(b.text), len(value)
	if value == nil {
		size = None
	}
	b.begin(timestamp, key, size)
	b.text = append(b.text, value...)
	b.text = binary.AppendVarint(b.text, int64(len(headers)))
	for _, h := range headers {
		b.text = appendField(b.text, []byte(h.Key))
		b.text = appendField(b.text, h.Value)
	}
	from, n := b.end(end, 0)
	b.add(timestamp, n, pending{from: int32(from), to: int32(len(b.text)), size: None})
}

// lengthRoom is what the length of a record may take. It is known when all else of it is encoded.
const lengthRoom = binary.MaxVarintLen32

// begin encodes a record at the end of the text, up to the length of its value.
func (b *Builder) begin(timestamp int64, key []byte, size int) {
	if len(b.records) == 0 {
		b.baseTS, b.maxTS = timestamp, timestamp
	}
	at := len(b.text) + lengthRoom
	t := slices.Grow(b.text, lengthRoom+1+4*binary.MaxVarintLen64+len(key))
	t = t[:cap(t)]
	t[at] = 0 // attributes: none are defined for records
	at = putVarint(t, at+1, timestamp-b.baseTS)
	at = putVarint(t, at, int64(len(b.records)))
	at = putField(t, at, key)
	at = putVarint(t, at, int64(size))
	b.text = t[:at]
}

// end puts the length before the record whose room begins at from; rest bytes will follow the text. It returns
// where the record begins now, and its size.
func (b *Builder) end(from, rest int) (start, size int) {
	from += lengthRoom
	length := len(b.text) - from + rest
	n := varintSize(int64(length))
	putVarint(b.text, from-n, int64(length))
	return from - n, n + length
}

// add takes in a record of n bytes.
func (b *Builder) add(timestamp int64, n int, p pending) {
	b.records = append(b.records, p)
	b.bytes += n
	b.maxTS = max(b.maxTS, timestamp)
}

// Build encodes the records as a client sends them (base offset 0, leader epoch -1) and empties
// the builder. Without idempotence all three producer fields are None. It panics on an empty batch.
func (b *Builder) Build(producerID int64, producerEpoch int16, baseSequence int32) Batch {
	return b.build(0, producerID, producerEpoch, baseSequence)
}

// BuildControl encodes the records as a control batch, as only brokers write them.
func (b *Builder) BuildControl() Batch { return b.build(attrControl, None, None, None) }

func (b *Builder) build(attributes int16, producerID int64, producerEpoch int16, baseSequence int32) Batch {
	if len(b.records) == 0 {
		panic("kafka log: batch without records")
	}
	header := fields{
		epoch: None, attributes: attributes, lastDelta: int32(len(b.records) - 1), count: int32(len(b.records)),
		baseTimestamp: b.baseTS, maxTimestamp: b.maxTS,
		producerID: producerID, producerEpoch: producerEpoch, baseSequence: baseSequence,
	}
	defer b.Reset()
	a := &b.w.Arena
	dst := a.Draft(b.Size())
	b.encode(dst)
	putHeader(dst, &header)
	batch := packBatch(a, dst, b.bodies, len(b.records))
	if b.w.Watching() {
		b.mark(batch)
	}
	return batch
}

// encode writes the records into a batch, and notes where their bodies are.
func (b *Builder) encode(dst []byte) {
	b.bodies = b.bodies[:0]
	at := HeaderSize
	for i := range b.records {
		p := &b.records[i]
		at += copy(dst[at:], b.text[p.from:p.to])
		if p.size != None {
			sim.FillBody(dst[at:][:p.size], p.id)
			b.bodies = append(b.bodies, sim.PackedBody{Off: uint32(at), Len: uint32(p.size)})
			at += int(p.size)
			dst[at] = 0 // no application headers
			at++
		}
	}
	if at != len(dst) {
		panic("kafka log: a record is not as long as it was measured")
	}
}

// mark tells the arena where the watched messages of a new batch lie.
func (b *Builder) mark(batch Batch) {
	bodies := b.bodies
	for _, p := range b.records {
		if p.size == None {
			continue
		}
		if at := bodies[0]; b.w.Watched(p.id) {
			b.w.Arena.Mark(batch.Slice(at.Off, at.Off+at.Len), p.id)
		}
		bodies = bodies[1:]
	}
}

func appendField(dst, b []byte) []byte {
	if b == nil {
		return binary.AppendVarint(dst, None)
	}
	return append(binary.AppendVarint(dst, int64(len(b))), b...)
}
