package log

import (
	"hash/crc32"
	"slices"

	"github.com/mqsim/mqsim/sim"
)

// Limits of FileLogInputStream: with no more bytes than a header up to its magic there is no
// batch, and a length field below a legacy record's overhead is garbage.
const (
	minTail   = 17
	minLength = 14
)

// Cursor walks over the batches of a byte range, given as extents: what a file read or a fetch
// response holds. Usually each batch is an extent or part of one; after damage, torn writes or
// truncation extents may begin and end anywhere. A Cursor does not allocate unless a batch is split
// in such a way.
//
//	c := NewCursor(a, refs)
//	for c.Next() { use c.Header, c.Records() }
//	err := c.Err()
type Cursor struct {
	// Header is the present batch's.
	Header *Header

	a      *sim.Arena
	refs   []sim.Ref
	batch  Batch // the present one, if it is not split
	sealed bool  // its CRC is known to be right
	start  place // of the present batch
	at     place // the first unread byte
	pos    int64 // the present batch's position in the range
	size   int64 // of the present batch
	need   int64 // size of the batch of which the range holds only the beginning, 0: unknown
	err    error
}

// place is a byte in a list of extents.
type place struct {
	ref, off uint32
}

// NewCursor stands before the first batch of the range.
func NewCursor(a *sim.Arena, refs []sim.Ref) Cursor { return Cursor{a: a, refs: refs} }

// Reset lets c stand before the first batch of another range.
func (c *Cursor) Reset(a *sim.Arena, refs []sim.Ref) { *c = Cursor{a: a, refs: refs} }

// Next goes to the next batch. It ends before a batch of which the range holds only the beginning,
// as FileLogInputStream.nextBatch does; Rest then says how many bytes are left. It does not look
// at the CRC.
func (c *Cursor) Next() bool {
	c.pos += c.size
	c.size = 0
	if int(c.at.ref) == len(c.refs) {
		return false
	}
	b := c.refs[c.at.ref]
	b.Off, b.Len = b.Off+c.at.off, b.Len-c.at.off
	known := c.a.Verified(b.Slice(0, min(b.Len, HeaderSize)))
	if len(known) < HeaderSize {
		return c.search()
	}
	h := (*Header)(known)
	size := h.Size()
	if size > int64(b.Len) {
		return c.search()
	}
	c.Header, c.size, c.sealed = h, size, true
	c.start = c.at
	if c.at.off += uint32(size); uint32(size) == b.Len {
		c.at = place{ref: c.at.ref + 1}
	}
	b.Len = uint32(size)
	c.batch = b
	return true
}

// search is Next where extents begin and end anywhere.
func (c *Cursor) search() bool {
	c.sealed = false
	left := c.Rest()
	if c.err != nil || left <= minTail {
		return false
	}
	c.start = c.normal(c.at)
	if left < HeaderSize {
		c.err = c.judgeStump(left)
		return false
	}
	if h, ok := c.extent(c.start, HeaderSize); ok {
		c.Header = (*Header)(c.a.Bytes(h))
	} else {
		c.Header = new(Header)
		c.copyFrom(c.start, c.Header[:])
	}
	size := c.Header.Size()
	switch {
	case size-lengthOverhead < minLength:
		c.err = ErrCorruptMessage
	case size > left:
		c.need = size
	case size < HeaderSize || c.Header.Magic() != magicV2 || !c.Header.sane():
		c.err = ErrCorruptMessage
	default:
		c.size = size
		c.at = c.skip(c.start, size)
		c.batch, _ = c.extent(c.start, size)
		return true
	}
	return false
}

// judgeStump looks at a range that is too short for a header: its length field alone may say that
// it is garbage rather than the beginning of a batch.
func (c *Cursor) judgeStump(left int64) error {
	var h Header
	c.copyFrom(c.start, h[:left])
	size := h.Size()
	if size-lengthOverhead < minLength || size <= left {
		return ErrCorruptMessage
	}
	return nil
}

// Err is ErrCorruptMessage if the range holds something that is no batch.
func (c *Cursor) Err() error { return c.err }

// Pos is the position of the present batch in the range, or, when Next returned false, the end of
// the last whole batch.
func (c *Cursor) Pos() int64 { return c.pos }

// Rest is the number of bytes behind the present batch.
func (c *Cursor) Rest() int64 {
	n := -int64(c.at.off)
	for _, r := range c.refs[c.at.ref:] {
		n += int64(r.Len)
	}
	return n
}

// Size is the number of bytes of the present batch.
func (c *Cursor) Size() int64 { return c.size }

// normal is p, or the beginning of the next extent with bytes if p is the end of one.
func (c *Cursor) normal(p place) place {
	for int(p.ref) < len(c.refs) && p.off == c.refs[p.ref].Len {
		p = place{ref: p.ref + 1}
	}
	return p
}

// taken are the extents of all batches up to the present one. It leaves the cursor's as they are.
func (c *Cursor) taken() []sim.Ref {
	out := slices.Clone(c.refs[:c.at.ref])
	if c.at.off > 0 {
		out = append(out, c.refs[c.at.ref].Slice(0, c.at.off))
	}
	return out
}

// skip is the place n bytes behind p.
func (c *Cursor) skip(p place, n int64) place {
	for n > 0 {
		rest := int64(c.refs[p.ref].Len - p.off)
		if n <= rest {
			return place{p.ref, p.off + uint32(n)}
		}
		n -= rest
		p = place{ref: p.ref + 1}
	}
	return p
}

// from is what is left of an extent from p on.
func (c *Cursor) from(p place) sim.Ref { return c.refs[p.ref].Slice(p.off, c.refs[p.ref].Len) }

// copyFrom fills dst with the bytes from p on.
func (c *Cursor) copyFrom(p place, dst []byte) {
	for len(dst) > 0 {
		dst = dst[c.a.Read(dst, c.from(p)):]
		p = place{ref: p.ref + 1}
	}
}

// extent is the range of n bytes from p as one extent; false if it is split.
func (c *Cursor) extent(p place, n int64) (sim.Ref, bool) {
	p = c.normal(p)
	r := c.refs[p.ref]
	if int64(r.Len-p.off) < n {
		return sim.Ref{}, false
	}
	return r.Slice(p.off, p.off+uint32(n)), true
}

// Valid says whether the CRC of the present batch is right. It is computed unless it is known.
func (c *Cursor) Valid() bool { return c.sealed || c.checksum() == c.Header.CRC() }

// checksum computes the CRC of the present batch.
func (c *Cursor) checksum() (crc uint32) {
	p := c.skip(c.start, atAttributes)
	for n := c.size - atAttributes; n > 0; p = (place{ref: p.ref + 1}) {
		r := c.from(p)
		r.Len = uint32(min(n, int64(r.Len)))
		crc = crc32.Update(crc, castagnoli, c.a.Peek(r))
		n -= int64(r.Len)
	}
	return crc
}

// Extent is the present batch where it lies; false if it is split over several extents.
func (c *Cursor) Extent() (Batch, bool) { return c.batch, c.batch.Len > 0 }

// Records is an iterator over the records of the present batch. A batch that is split over extents is
// joined by a copy, so that keys and values are contiguous.
func (c *Cursor) Records() Records {
	var r Records
	c.Open(&r)
	return r
}

// Open is Records in place.
func (c *Cursor) Open(r *Records) {
	r.open(c.a, c.Header, c.whole())
}

// whole is the present batch as one extent, a copy if it is split.
func (c *Cursor) whole() Batch {
	if c.batch.Len == 0 {
		b, bytes := c.a.Alloc(int(c.size))
		c.copyFrom(c.start, bytes)
		c.batch = b
	}
	return c.batch
}
