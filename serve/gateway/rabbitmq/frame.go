package rabbitmq

import (
	"bytes"
	"encoding/binary"
	"math/bits"

	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/serve/gateway"
)

// Types of frames. Around a payload are type, channel and size, and the end octet.
const (
	frameMethod    = 1
	frameHeader    = 2
	frameBody      = 3
	frameHeartbeat = 8
	frameEnd       = 0xce

	frameHead  = 7
	frameExtra = frameHead + 1
)

// frameMax is what the nodes propose (rabbit's frame_max). It includes frameExtra, but RabbitMQ also accepts a payload of
// that size, which some clients send (rabbit_reader, FRAME_SIZE_FUDGE).
const frameMax = 131072

// greeting opens a connection, and is the answer to any other.
var greeting = []byte{'A', 'M', 'Q', 'P', 0, 0, 9, 1}

// Framing tells frames apart. Of one that is too large only the head is kept: the gateway answers it, and ends the connection.
var Framing = gateway.Framing{Head: frameHead, Rest: func(head []byte) (rest, keep int, err error) {
	if bytes.HasPrefix(head, greeting[:4]) {
		return len(greeting) - frameHead, frameHead, nil
	}
	if n := int64(binary.BigEndian.Uint32(head[3:])); n <= frameMax {
		return int(n) + 1, frameHead, nil
	}
	return 0, frameHead, nil
}}

// frame is one that came in.
type frame struct {
	kind    byte
	channel uint16
	payload []byte
}

// readFrame takes a frame apart; ok is false if it is none.
func readFrame(b []byte) (f frame, ok bool) {
	if len(b) < frameExtra || int(binary.BigEndian.Uint32(b[3:])) != len(b)-frameExtra || b[len(b)-1] != frameEnd {
		return f, false
	}
	return frame{b[0], binary.BigEndian.Uint16(b[1:]), b[frameHead : len(b)-1]}, true
}

// appendFrame adds a frame whose payload fill writes.
func appendFrame(b []byte, kind byte, channel uint16, fill func(b []byte) []byte) []byte {
	b = binary.BigEndian.AppendUint16(append(b, kind), channel)
	return append(sized(b, fill), frameEnd)
}

// sized adds what fill writes behind its length.
func sized(b []byte, fill func(b []byte) []byte) []byte {
	at := len(b) + 4
	b = fill(append(b, 0, 0, 0, 0))
	binary.BigEndian.PutUint32(b[at-4:], uint32(len(b)-at))
	return b
}

// appendShort appends as much of s as a short string holds.
func appendShort(b []byte, s string) []byte {
	s = s[:min(len(s), wire.MaxShort)]
	return append(append(b, byte(len(s))), s...)
}

func appendLong(b []byte, s string) []byte {
	return append(binary.BigEndian.AppendUint32(b, uint32(len(s))), s...)
}

// flags are up to eight bits, the first one lowest.
func flags(on ...bool) (b byte) {
	for i, x := range on {
		if x {
			b |= 1 << i
		}
	}
	return b
}

// reader reads the fields of methods. What is not there is zero, and makes it bad.
type reader struct {
	b   []byte
	bad bool
}

func (r *reader) take(n int) []byte {
	if n < 0 || n > len(r.b) {
		r.b, r.bad = nil, true
		return make([]byte, max(min(n, 8), 0))
	}
	out := r.b[:n]
	r.b = r.b[n:]
	return out
}

func (r *reader) octet() byte      { return r.take(1)[0] }
func (r *reader) short() uint16    { return binary.BigEndian.Uint16(r.take(2)) }
func (r *reader) long() uint32     { return binary.BigEndian.Uint32(r.take(4)) }
func (r *reader) longLong() uint64 { return binary.BigEndian.Uint64(r.take(8)) }
func (r *reader) text() string     { return string(r.take(int(r.octet()))) }
func (r *reader) flag(i uint) bool { return len(r.b) > 0 && r.b[0]>>i&1 == 1 }

func (r *reader) table() wire.Table {
	t, ok := wire.ReadTable(r.take(int(r.long())))
	r.bad = r.bad || !ok
	return t
}

// arguments are a table in order of its keys, as the nodes take those of bindings; "": it has no fields.
func (r *reader) arguments() string {
	if t := r.table(); len(t) > 0 {
		return string(t.Sorted().Bytes())
	}
	return ""
}

// properties are those of a message, each as it is encoded; nil: it is not set.
type properties [14][]byte

// Those that the nodes look at, and how all are encoded, in their order.
const (
	propHeaders       = 2
	propMode          = 3
	propPriority      = 4
	propCorrelationID = 5
	propReplyTo       = 6
	propExpiration    = 7
	propMessageID     = 8
	propUserID        = 11

	propertyKinds = "ssFBBssssTssss" // s: a short string
)

// readProperties reads the flags and what they announce.
func readProperties(r *reader) (p properties) {
	set := r.short()
	if set&3 != 0 { // more flags than there are properties
		r.bad = true
	}
	for i := range p {
		if set>>(15-i)&1 == 0 {
			continue
		}
		at := r.b
		switch propertyKinds[i] {
		case 's':
			r.text()
		case 'F':
			r.table()
		case 'B':
			r.octet()
		case 'T':
			r.longLong()
		}
		p[i] = at[:len(at)-len(r.b)]
	}
	return p
}

func (p *properties) append(b []byte) []byte {
	at := len(b)
	b = append(b, 0, 0)
	set := uint16(0)
	for i, x := range p {
		if x != nil {
			set |= bits.Reverse16(1 << i)
			b = append(b, x...)
		}
	}
	binary.BigEndian.PutUint16(b[at:], set)
	return b
}

// headers returns the encoded headers, by which nodes route; "" if there are none.
func (p *properties) headers() string {
	if b := p[propHeaders]; len(b) > 4 {
		return string(b)
	}
	return ""
}

// text is a property that is a short string.
func (p *properties) text(i int) string {
	if p[i] == nil {
		return ""
	}
	return string(p[i][1:])
}

// octet is a property that is a small number; 0: it is not set.
func (p *properties) octet(i int) uint8 {
	if p[i] == nil {
		return 0
	}
	return p[i][0]
}
