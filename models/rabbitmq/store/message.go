package store

import (
	"encoding/binary"

	"github.com/mqsim/mqsim/sim"
)

// Message is what a queue process gives to its backing queue.
type Message struct {
	ID   uint64 // rabbit_guid of the message; the same in all queues that get it
	Body sim.Ref
	*Route
	Mode      uint8  // property delivery_mode; 0: absent
	Expiry    int64  // when it expires, in microseconds of the host's clock; 0: never
	Tag       uint64 // comes back in Process.Confirmed
	Confirm   bool   // the publisher waits for a confirm
	Delivered bool   // it counts as delivered before (mirrors: mms, process_instruction publish)
}

// Route is what messages of a queue have in common: where they were published to, and the properties that few
// have.
type Route struct {
	Exch, Key  string
	Headers    string // the encoded field table; "": none
	Expiration string // property expiration; "": none
	Priority   uint8  // property priority; 0: none
}

// A stored message is #basic_message{} of rabbit.hrl (3.12) as term_to_binary makes it: head, body, tail.
// {basic_message, {resource, <<"/">>, exchange, Exch}, [Key], {content, 60, none, Props,
// rabbit_framing_amqp_0_9_1, [Body]}, Id, true | false}.
var (
	termHead   = "\x83h\x06" + atom("basic_message") + "h\x04" + atom("resource") + "m\x00\x00\x00\x01/" + atom("exchange")
	termKeys   = "l\x00\x00\x00\x01"
	termBody   = "jh\x06" + atom("content") + "a\x3c" + atom("none")
	termFrames = atom("rabbit_framing_amqp_0_9_1") + "l\x00\x00\x00\x01"
)

// The end of it: lengths are known to the compiler.
const (
	termID    = "jm\x00\x00\x00\x10"
	termTrue  = "d\x00\x04true"
	termFalse = "d\x00\x05false"
	noID      = "\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00"
)

func atom(s string) string { return string([]byte{'d', 0, byte(len(s))}) + s }

const idSize = 16

// maxProps bounds the names and the properties of a message that is read: more is damage. A name can exceed AMQP's 255 bytes,
// because it includes its virtual host.
const maxProps = 1 << 18

func binaryTerm(b []byte, n int) []byte {
	b = append(b, 'm')
	return binary.BigEndian.AppendUint32(b, uint32(n))
}

// Flags of the properties that the model's messages can have (amqp0-9-1.xml, class basic), in their order.
const (
	hasHeaders    = 1 << 13
	hasMode       = 1 << 12
	hasPriority   = 1 << 11
	hasExpiration = 1 << 8
)

// appendProps are the property flags and what they announce (rabbit_framing_amqp_0_9_1).
func appendProps(b []byte, r *Route, mode uint8) []byte {
	at := len(b)
	flags := uint16(0)
	b = append(b, 0, 0)
	if r.Headers != "" {
		flags |= hasHeaders
		b = append(b, r.Headers...)
	}
	if mode != 0 {
		flags |= hasMode
		b = append(b, mode)
	}
	if r.Priority != 0 {
		flags |= hasPriority
		b = append(b, r.Priority)
	}
	if r.Expiration != "" {
		flags |= hasExpiration
		b = append(append(b, byte(len(r.Expiration))), r.Expiration...)
	}
	binary.BigEndian.PutUint16(b[at:], flags)
	return b
}

func propsSize(r *Route, mode uint8) int {
	n := 2 + len(r.Headers)
	if mode != 0 {
		n++
	}
	if r.Priority != 0 {
		n++
	}
	if r.Expiration != "" {
		n += 1 + len(r.Expiration)
	}
	return n
}

// readProps is the reverse of appendProps; ok is false if the bytes are nothing that it writes.
func readProps(b string, m *stored) (ok bool) {
	if len(b) < 2 {
		return false
	}
	flags := uint16(b[0])<<8 | uint16(b[1])
	b = b[2:]
	if flags&hasHeaders != 0 {
		if len(b) < 4 {
			return false
		}
		n := 4 + int64(binary.BigEndian.Uint32([]byte(b[:4])))
		if n > int64(len(b)) || n == 4 {
			return false
		}
		m.Headers, b = b[:n], b[n:]
	}
	if flags&hasMode != 0 {
		if len(b) == 0 || b[0] == 0 {
			return false
		}
		m.mode, b = b[0], b[1:]
	}
	if flags&hasPriority != 0 {
		if len(b) == 0 || b[0] == 0 {
			return false
		}
		m.Priority, b = b[0], b[1:]
	}
	if flags&hasExpiration != 0 {
		if len(b) < 2 || b[0] == 0 || len(b) < 1+int(b[0]) {
			return false
		}
		m.Expiration, b = b[1:1+int(b[0])], b[1+int(b[0]):]
	}
	return b == "" && flags&^(hasHeaders|hasMode|hasPriority|hasExpiration) == 0
}

func appendHead(b []byte, r *Route, mode uint8, size uint32) []byte {
	b = append(b, termHead...)
	b = append(binaryTerm(b, len(r.Exch)), r.Exch...)
	b = append(b, termKeys...)
	b = append(binaryTerm(b, len(r.Key)), r.Key...)
	b = append(b, termBody...)
	b = appendProps(binaryTerm(b, propsSize(r, mode)), r, mode)
	b = append(b, termFrames...)
	return binaryTerm(b, int(size))
}

func putID(b []byte, id uint64) {
	binary.BigEndian.PutUint64(b, 0)
	binary.BigEndian.PutUint64(b[8:], id)
}

func getID(b []byte) uint64 { return binary.BigEndian.Uint64(b[8:]) }

// Ends of messages whose id is zero.
var (
	tailTrue  = [len(termID) + idSize + len(termTrue)]byte([]byte(termID + noID + termTrue))
	tailFalse = [len(termID) + idSize + len(termFalse)]byte([]byte(termID + noID + termFalse))
)

// putTail writes the end of a message and says how long it is.
func putTail(b []byte, id uint64, persistent bool) int {
	n := len(tailTrue)
	if persistent {
		*(*[len(tailTrue)]byte)(b) = tailTrue
	} else {
		*(*[len(tailFalse)]byte)(b) = tailFalse
		n = len(tailFalse)
	}
	putID(b[len(termID):], id)
	return n
}

func tailSize(persistent bool) int {
	if persistent {
		return len(tailTrue)
	}
	return len(tailFalse)
}

// stored is a decoded message.
type stored struct {
	Route
	id   uint64
	mode uint8
	body sim.Ref
}

// decode reads a stored message; ok is false if the bytes are not exactly one.
func decode(r *reader, n int64) (m stored, ok bool) {
	end := r.off + n
	m, size := r.head(end)
	if size < 0 {
		return m, false
	}
	m.body = r.take(size)
	if !r.literal(termID, end) || r.off+idSize > end {
		return m, false
	}
	m.id = getID(r.bytes(idSize))
	switch end - r.off {
	case int64(len(termTrue)):
		return m, r.literal(termTrue, end)
	case int64(len(termFalse)):
		return m, r.literal(termFalse, end)
	}
	return m, false
}

// head reads what comes before the body, and how long that is; -1 if it is no message. Messages of one route, mode and
// size share the extent, which is understood once.
func (r *reader) head(end int64) (m stored, size int64) {
	r.settle()
	if r.i == len(r.refs) {
		return m, -1
	}
	x, whole := r.refs[r.i], r.at == 0
	if whole && x == r.known && r.off+int64(x.Len)+r.size <= end {
		r.at, r.off = x.Len, r.off+int64(x.Len)
		return r.common, r.size
	}
	text := func() (string, bool) {
		n := r.binary(end)
		if n < 0 || n > maxProps {
			return "", false
		}
		return string(r.bytes(int(n))), true
	}
	var ok bool
	if !r.literal(termHead, end) {
		return m, -1
	}
	if m.Exch, ok = text(); !ok || !r.literal(termKeys, end) {
		return m, -1
	}
	if m.Key, ok = text(); !ok || !r.literal(termBody, end) {
		return m, -1
	}
	if p, ok := text(); !ok || !readProps(p, &m) || !r.literal(termFrames, end) {
		return m, -1
	}
	size = r.binary(end)
	if whole && size >= 0 && r.refs[r.i] == x && r.at == x.Len {
		r.known, r.common, r.size = x, m, size
	}
	return m, size
}

// literal steps over bytes that must be there.
func (r *reader) literal(text string, end int64) bool {
	return r.off+int64(len(text)) <= end && string(r.bytes(len(text))) == text
}

// binary reads the head of a binary term and says how long it is; -1 if it is none that fits.
func (r *reader) binary(end int64) int64 {
	if r.off+5 > end {
		return -1
	}
	b := r.bytes(5)
	if n := int64(binary.BigEndian.Uint32(b[1:])); b[0] == 'm' && r.off+n <= end {
		return n
	}
	return -1
}

// routes interns what messages of one queue have in common, and what those of one route, mode and size have.
type routes struct {
	last  formKey
	form  form   // its
	again uint32 // the one that was asked for last: it saves a classic queue 1.5 % of its instructions
	list  []Route
	index map[Route]uint32
	forms map[formKey]form
}

// form is what all stored messages of one route, mode and size have in common.
type form struct {
	head     sim.Ref // the extent before the body
	embedded bool    // they are small enough for the index
}

type formKey struct {
	size  uint32
	route uint32
	mode  uint8
}

func (t *routes) of(r *Route) uint32 {
	if i := int(t.again); i < len(t.list) && t.list[i] == *r {
		return t.again
	}
	i, ok := t.index[*r]
	if !ok {
		if t.index == nil {
			t.index = map[Route]uint32{}
		}
		i = uint32(len(t.list))
		t.list = append(t.list, *r)
		t.index[*r] = i
	}
	t.again = i
	return i
}

// formOf is the form of a message, until the next call.
func (v *Vhost) formOf(e *entry) *form {
	t := &v.routes
	if t.last.size != e.body.Len || t.last.route != e.route || t.last.mode != e.mode || t.form.head.Len == 0 {
		v.reform(formKey{e.body.Len, e.route, e.mode})
	}
	return &t.form
}

// reform finds another form, or makes it. Where a body goes is decided by properties and body together
// (rabbit_queue_index, determine_persist_to).
func (v *Vhost) reform(k formKey) {
	t := &v.routes
	f, ok := t.forms[k]
	if !ok {
		if t.forms == nil {
			t.forms = map[formKey]form{}
		}
		r := &t.list[k.route]
		f = form{v.arena.Put(appendHead(nil, r, k.mode, k.size)), propsSize(r, k.mode)+int(k.size) < v.cfg.Embed}
		t.forms[k] = f
	}
	t.last, t.form = k, f
}

// reader walks the extents of a file.
type reader struct {
	a    *sim.Arena
	refs []sim.Ref
	off  int64 // position in the file
	end  int64
	i    int    // extent
	at   uint32 // position in it
	buf  []byte

	known  sim.Ref // the head that was read last, if it was an extent: common and size are what it says
	common stored
	size   int64
}

func read(a *sim.Arena, f *sim.File, from, to int64) (reader, error) {
	refs, err := f.Read(from, int(to-from), nil)
	r := reader{a: a, refs: refs, off: from, end: from}
	for _, x := range refs {
		r.end += int64(x.Len)
	}
	return r, err
}

func (r *reader) left() int64 { return r.end - r.off }

// take is the next n bytes as one extent; a copy only if they lie in several.
func (r *reader) take(n int64) sim.Ref {
	if n == 0 {
		return sim.Ref{}
	}
	r.settle()
	if x := r.refs[r.i]; n <= int64(x.Len-r.at) {
		out := x.Slice(r.at, r.at+uint32(n))
		r.at += uint32(n)
		r.off += n
		return out
	}
	out, b := r.a.Alloc(int(n))
	copy(b, r.bytes(int(n)))
	return out
}

func (r *reader) settle() {
	for r.i < len(r.refs) && r.at == r.refs[r.i].Len {
		r.i, r.at = r.i+1, 0
	}
}

// bytes are the next n bytes, valid until the next call. There must be as many.
func (r *reader) bytes(n int) []byte {
	r.settle()
	if n == 0 {
		return nil
	}
	if x := r.refs[r.i]; n <= int(x.Len-r.at) {
		out := r.a.Bytes(x.Slice(r.at, r.at+uint32(n)))
		r.at += uint32(n)
		r.off += int64(n)
		return out
	}
	r.buf = r.buf[:0]
	for n > 0 {
		r.settle()
		k := min(n, int(r.refs[r.i].Len-r.at))
		r.buf = append(r.buf, r.a.Peek(r.refs[r.i].Slice(r.at, r.at+uint32(k)))...)
		r.at += uint32(k)
		r.off += int64(k)
		n -= k
	}
	return r.buf
}

// skip steps over n bytes.
func (r *reader) skip(n int64) {
	for n > 0 {
		r.settle()
		k := min(n, int64(r.refs[r.i].Len-r.at))
		r.at += uint32(k)
		r.off += k
		n -= k
	}
}
