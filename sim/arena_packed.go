package sim

import (
	"bytes"
	"encoding/binary"
	"slices"
)

// This file makes extents with holes. A Ref to one works like any other.

const (
	maxHoles      = 4 << 10 // a chunk with more takes no further extent
	maxPackedSize = 1 << 30 // nor does one with more bytes
)

// packedChunk returns a packed chunk with room for an extent that keeps n bytes: *open or its successor.
func (a *Arena) packedChunk(open **chunk, n int) *chunk {
	old := *open
	if old != nil && old.fits(n) && len(old.holes) < maxHoles && old.size < maxPackedSize {
		return old
	}
	c := a.chunkAfter(open, n)
	expected := 1
	if old != nil && c == *open {
		expected = min(len(old.holes)*cap(c.data)/cap(old.data), maxHoles)*9/8 + 1
	}
	c.holes, c.hint = make([]hole, 1, expected), 1
	return c
}

// keep appends bytes, for which there is room.
func (c *chunk) keep(b []byte) { c.data, c.size = append(c.data, b...), c.size+uint32(len(b)) }

// omit appends the first n bytes of a body.
func (c *chunk) omit(id MsgID, n uint32) {
	c.size += n
	c.holes = append(c.holes, hole{end: c.size, at: uint32(len(c.data)), id: id})
}

// since returns what c has got since its size was off, as a new extent.
func (a *Arena) since(c *chunk, off uint32) Ref {
	a.bytes += uint64(c.size - off)
	return Ref{Chunk: c.index, Off: off, Len: c.size - off}
}

// Body makes an extent of n bytes that is the body of id.
func (a *Arena) Body(id MsgID, n int) Ref {
	if n < idSize {
		r, b := a.Alloc(n)
		FillBody(b, id)
		return r
	}
	c := a.packedChunk(&a.bodies, 0)
	off := c.size
	c.omit(id, uint32(n))
	return a.since(c, off)
}

// PackedBody says where a body lies in an extent.
type PackedBody struct{ Off, Len uint32 }

// Draft returns n bytes of any content in which to prepare an extent for Pack. The next call reuses them.
func (a *Arena) Draft(n int) []byte {
	a.draft = slices.Grow(a.draft[:0], n)[:n]
	return a.draft
}

// Pack makes an extent with a copy of b, which has bodies at the given places, in ascending order. It compares every byte
// that it leaves out, and makes a plain copy if one differs from what FillBody writes.
func (a *Arena) Pack(b []byte, bodies []PackedBody) Ref {
	kept := len(b)
	for _, at := range bodies {
		if _, ok := generatedID(b[at.Off:][:at.Len]); !ok {
			return a.Put(b)
		}
		kept -= int(at.Len)
	}
	if len(bodies) == 0 {
		return a.Put(b)
	}
	c := a.packedChunk(&a.packed, kept)
	c.align()
	off, from := c.size, uint32(0)
	for _, at := range bodies {
		c.keep(b[from:at.Off])
		c.omit(MsgID(binary.BigEndian.Uint64(b[at.Off:])), at.Len)
		from = at.Off + at.Len
	}
	c.keep(b[from:])
	return a.since(c, off)
}

// Compress is Pack for a caller that does not know where the bodies are. It finds those of at least SealSize bytes.
func (a *Arena) Compress(b []byte) Ref {
	var bodies []PackedBody
	for at := 0; at+SealSize <= len(b); at++ {
		if _, ok := generatedID(b[at : at+SealSize]); ok {
			n := bodyPrefix(b[at:])
			bodies = append(bodies, PackedBody{uint32(at), uint32(n)})
			at += n - 1
		}
	}
	return a.Pack(b, bodies)
}

// bodyPrefix returns how many bytes at the beginning of b are those of the body whose id it begins with.
func bodyPrefix(b []byte) int {
	n := idSize
	for key := pieceKey(MsgID(binary.BigEndian.Uint64(b))); ; key = splitmix(key) {
		const step = 64
		p := piece(key)
		for len(p) > 0 && bytes.HasPrefix(b[n:], p[:step]) {
			p, n = p[step:], n+step
		}
		if len(p) == 0 {
			continue
		}
		for n < len(b) && b[n] == p[0] {
			p, n = p[1:], n+1
		}
		return n
	}
}

// Clone makes an extent with the bytes of r and with its marks. r is an extent as it was made. The Bytes of a part outside
// its bodies may be changed until the Ref is shared.
func (a *Arena) Clone(r Ref) Ref {
	from := a.chunks[r.Chunk]
	if from.holes == nil {
		n := a.Put(a.Bytes(r))
		a.copyMarks(n, r)
		return n
	}
	var bodies []PackedBody
	for i := from.holeFrom(r.Off); i < len(from.holes) && uint64(from.holes[i].end) <= r.end(); i++ {
		start := from.holeStart(i)
		bodies = append(bodies, PackedBody{start - r.Off, from.holes[i].end - start})
	}
	n := a.Pack(a.Peek(r), bodies)
	a.copyMarks(n, r)
	return n
}

// Sequence makes extents that follow each other in the arena, so that a file which they are appended to, and each of its
// replicas, needs one span for thousands of them. The zero Sequence is ready for use.
type Sequence struct{ open *chunk }

// Wrap appends to dst the extents of a record: copies of head and tail, with body between them.
func (s *Sequence) Wrap(a *Arena, dst []Ref, head []byte, body Ref, tail []byte) []Ref {
	c := a.packedChunk(&s.open, len(head)+len(tail))
	off := c.size
	c.keep(head)
	if body.Len > 0 {
		if id, ok := a.chunks[body.Chunk].packedID(body); ok {
			c.omit(id, body.Len)
			a.copyMarks(Ref{c.index, c.size - body.Len, body.Len}, body)
		} else {
			dst, off = append(dst, a.since(c, off), body), c.size
		}
	}
	c.keep(tail)
	return append(dst, a.since(c, off))
}
