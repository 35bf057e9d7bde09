package osiris

import (
	"encoding/binary"
	"errors"
	"hash/crc32"

	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// A chunk: magic 5 and version 0, type, number of entries and of records, timestamp, epoch, id, CRC and length of the
// entries, length of the trailer, 4 bytes reserved; the entries, each behind its length; the trailer, which says how
// far each writer has got.
const (
	chunkHead = 48
	magic     = 0x50
	userChunk = 0
)

// ErrChunk says that bytes are no whole chunk.
var ErrChunk = errors.New("not a chunk of a stream")

// Writer is a publishing channel with the number of its last write: a repeated one is not written again.
type Writer struct {
	Pid wire.Pid
	Seq uint64
}

// Entry is a message in a chunk.
type Entry struct {
	Offset    uint64
	Exch, Key string
	wire.Content
}

// A message is stored as AMQP 1.0 (rabbit_msg_record): a header with durable, annotations with exchange and routing
// key, and the body as one data section.
const (
	sectionHead  = "\x00\x53\x70\xc0\x02\x01"
	sectionNotes = "\x00\x53\x72\xd1"
	sectionData  = "\x00\x53\x75\xb0"
	longString   = 0xb1 // str32-utf8, for a name that its virtual host makes longer than 255 bytes
)

func encodeHead(b []byte, m *wire.BasicMessage) []byte {
	b = append(b, sectionHead...)
	b = append(b, 0x42-m.Mode/2) // true is 0x41
	b = append(b, sectionNotes...)
	at := len(b)
	b = append(b, 0, 0, 0, 0, 0, 0, 0, 4) // the size and the count
	for i, s := range [4]string{"x-exchange", m.Exch, "x-routing-key", m.Key} {
		if len(s) > wire.MaxShort {
			b = binary.BigEndian.AppendUint32(append(b, longString), uint32(len(s)))
		} else {
			b = append(b, 0xa3-byte(i%2)*2, byte(len(s))) // a symbol, and a string
		}
		b = append(b, s...)
	}
	binary.BigEndian.PutUint32(b[at:], uint32(len(b)-at-4))
	b = append(b, sectionData...)
	return binary.BigEndian.AppendUint32(b, m.Body.Len)
}

// decodeHead reads what precedes the body of an entry, and returns where that begins.
func decodeHead(b []byte, e *Entry) (body int, ok bool) {
	at := len(sectionHead) + 1 + len(sectionNotes) + 8
	if len(b) < at || string(b[:len(sectionHead)]) != sectionHead {
		return 0, false
	}
	e.Mode = 2 * (0x42 - b[len(sectionHead)])
	for i := range 4 {
		if len(b) < at+5 { // the data section follows even the shortest string
			return 0, false
		}
		from, size := at+2, int64(b[at+1])
		if b[at] == longString {
			from, size = at+5, int64(binary.BigEndian.Uint32(b[at+1:]))
		}
		if size > int64(len(b)-from) {
			return 0, false
		}

		at = from + int(size)
		switch s := b[from:at]; i {
		case 1:
			e.Exch = string(s)
		case 3:
			e.Key = string(s)
		}
	}
	at += len(sectionData) + 4
	return at, at <= len(b)
}

// build makes a chunk of messages.
func build(a *sim.Arena, epoch, id uint64, now int64, list []*wire.StreamWrite, writers []Writer) wire.Chunk {
	const writerSize = 2 + 10 + 8
	size := 0
	heads := make([][]byte, len(list))
	sum, data := uint32(0), 0
	for i, m := range list {
		h := encodeHead(make([]byte, 4, 96), &m.BasicMessage)
		n := len(h) - 4 + int(m.Body.Len)
		binary.BigEndian.PutUint32(h, uint32(n))
		heads[i] = h
		size += len(h)
		data += 4 + n
		sum = crc32.Update(crc32.Update(sum, crc32.IEEETable, h), crc32.IEEETable, a.Peek(m.Body))
	}
	ref, b := a.Alloc(chunkHead + size + writerSize*len(writers))
	b[0], b[1] = magic, userChunk
	binary.BigEndian.PutUint16(b[2:], uint16(len(list)))
	binary.BigEndian.PutUint32(b[4:], uint32(len(list)))
	binary.BigEndian.PutUint64(b[8:], uint64(now))
	binary.BigEndian.PutUint64(b[16:], epoch)
	binary.BigEndian.PutUint64(b[24:], id)
	binary.BigEndian.PutUint32(b[32:], sum)
	binary.BigEndian.PutUint32(b[36:], uint32(data))
	binary.BigEndian.PutUint32(b[40:], uint32(writerSize*len(writers)))
	c := wire.Chunk{ID: id, Epoch: epoch, Time: now, Records: len(list), Size: chunkHead + data + writerSize*len(writers)}
	at, from := chunkHead, 0
	for i, m := range list {
		at += copy(b[at:], heads[i])
		c.Refs = append(c.Refs, ref.Slice(uint32(from), uint32(at)))
		from = at
		if m.Body.Len > 0 {
			c.Refs = append(c.Refs, m.Body)
		}
	}
	for _, w := range writers {
		t := b[at : at : at+writerSize]
		t = append(t, 0, 10) // a sequence, and the length of the writer's name
		t = binary.BigEndian.AppendUint16(t, w.Pid.Node())
		t = binary.BigEndian.AppendUint32(t, w.Pid.Creation())
		t = binary.BigEndian.AppendUint32(t, w.Pid.Serial())
		binary.BigEndian.AppendUint64(t, w.Seq)
		at += writerSize
	}
	if at > from {
		c.Refs = append(c.Refs, ref.Slice(uint32(from), uint32(at)))
	}
	return c
}

// header reads the first bytes of a chunk; trailer is where its trailer begins.
func header(b []byte) (c wire.Chunk, trailer int, err error) {
	if len(b) < chunkHead || b[0] != magic || b[1] != userChunk {
		return c, 0, ErrChunk
	}
	c.Records = int(binary.BigEndian.Uint32(b[4:]))
	c.Time = int64(binary.BigEndian.Uint64(b[8:]))
	c.Epoch, c.ID = binary.BigEndian.Uint64(b[16:]), binary.BigEndian.Uint64(b[24:])
	trailer = chunkHead + int(binary.BigEndian.Uint32(b[36:]))
	c.Size = trailer + int(binary.BigEndian.Uint32(b[40:]))
	if c.Records == 0 || c.Records > c.Size {
		return c, 0, ErrChunk
	}
	return c, trailer, nil
}

// check verifies a whole chunk and visits its entries: where each begins behind its length, and how long it is.
func check(b []byte, visit func(at, n int)) error {
	c, trailer, err := header(b)
	if err != nil || len(b) < c.Size || crc32.ChecksumIEEE(b[chunkHead:trailer]) != binary.BigEndian.Uint32(b[32:]) {
		return ErrChunk
	}
	at := chunkHead
	for range c.Records {
		if at+4 > trailer {
			return ErrChunk
		}
		n := int(binary.BigEndian.Uint32(b[at:]))
		if n > trailer-at-4 {
			return ErrChunk
		}
		visit(at+4, n)
		at += 4 + n
	}
	return nil
}

// chunkIn returns the header and the bytes of the chunk at an offset of a segment. The next call overwrites the bytes.
func chunkIn(segment *sim.Contents, at int) (wire.Chunk, []byte, error) {
	c, _, err := header(segment.Bytes(at, chunkHead))
	if err != nil || c.Size > segment.Len()-at {
		return c, nil, ErrChunk
	}
	return c, segment.Bytes(at, c.Size), nil
}

// writersOf reads the trailer of a chunk.
func writersOf(b []byte, visit func(Writer)) {
	_, at, err := header(b)
	for ; err == nil && at+20 <= len(b); at += 20 {
		p := wire.NewPid(binary.BigEndian.Uint16(b[at+2:]), binary.BigEndian.Uint32(b[at+4:]), binary.BigEndian.Uint32(b[at+8:]))
		visit(Writer{p, binary.BigEndian.Uint64(b[at+12:])})
	}
}
