package sim

import (
	"fmt"
	"math"
	"slices"
)

// Ref is a range of bytes in an Arena: a handle without pointers. The zero Ref has no bytes.
type Ref struct {
	Chunk, Off, Len uint32
}

// Slice is the part [from, to) of r.
func (r Ref) Slice(from, to uint32) Ref {
	if from > to || to > r.Len {
		panic("sim: slice outside of an extent")
	}
	return Ref{Chunk: r.Chunk, Off: r.Off + from, Len: to - from}
}

func (r Ref) end() uint64 { return uint64(r.Off) + uint64(r.Len) }

const (
	firstChunk  = 4 << 10 // each further chunk of a sequence is twice as large, up to maxChunk
	maxChunk    = 256 << 10
	granule     = 16           // extents start at a multiple of this
	largeExtent = maxChunk / 4 // larger extents get a chunk of their own: the waste stays below a quarter
)

// Arena holds the shared bytes of a run. Extents are immutable once their Ref is shared, and live
// until the run ends. The zero Arena is ready for use.
type Arena struct {
	chunks []*chunk
	// The chunks that new extents go into: those without a generated body, those of Pack, and bodies on their own.
	plain, packed, bodies *chunk

	bytes uint64
	draft []byte
	peek  []byte
}

// chunk is a sequence of extents. Its bytes are those of data, with the bodies of holes between them.
type chunk struct {
	data  []byte
	holes []hole // nil unless the chunk is packed; the first one is empty
	hint  int    // the hole at which holeFrom starts to search
	size  uint32 // with the holes
	index uint32 // in Arena.chunks

	verified []uint64 // a bit for each granule of data: an extent begins there whose checksum was found right
	checked  rangeSet // the bodies within data that BodyID found right
	marked   rangeSet // ranges that hold a watched body
	marks    []MsgID  // of each of them: whose
	longest  uint32   // the length of the longest
}

// NewArena is an empty arena.
func NewArena() *Arena { return new(Arena) }

// Reset forgets all extents.
func (a *Arena) Reset() { *a = Arena{} }

// Size is the number of bytes in all extents, without padding.
func (a *Arena) Size() uint64 { return a.bytes }

// Alloc makes an extent of n zero bytes, which may be filled until the Ref is shared.
func (a *Arena) Alloc(n int) (Ref, []byte) {
	if n < 0 || uint64(n) > math.MaxUint32 {
		panic(fmt.Sprintf("sim: extent of %d bytes", n))
	}
	if n == 0 {
		return Ref{}, nil
	}
	a.bytes += uint64(n)
	c := a.plain
	if c == nil || !c.fits(n) {
		c = a.chunkAfter(&a.plain, n)
	}
	c.align()
	r, at := Ref{Chunk: c.index, Off: c.size, Len: uint32(n)}, len(c.data)
	c.data, c.size = c.data[:at+n], c.size+r.Len
	return r, c.data[at : at+n : at+n]
}

// fits reports whether an aligned extent of n bytes has room in data.
func (c *chunk) fits(n int) bool { return n <= cap(c.data)-aligned(len(c.data)) }

func aligned(n int) int { return (n + granule - 1) &^ (granule - 1) }

// align pads data to the next granule.
func (c *chunk) align() {
	n := aligned(len(c.data))
	c.data, c.size = c.data[:n], c.size+uint32(n-len(c.data))
}

// chunkAfter adds a chunk with room for n bytes. It succeeds *open, unless the extent is large.
func (a *Arena) chunkAfter(open **chunk, n int) *chunk {
	c := &chunk{index: uint32(len(a.chunks))}
	a.chunks = append(a.chunks, c)
	if n > largeExtent {
		c.data = make([]byte, 0, n)
		return c
	}
	size := firstChunk
	if *open != nil {
		size = min(2*aligned(len((*open).data)), maxChunk)
	}
	c.data, *open = make([]byte, 0, max(size, aligned(n), firstChunk)), c
	return c
}

// Put makes an extent with a copy of b.
func (a *Arena) Put(b []byte) Ref {
	r, dst := a.Alloc(len(b))
	copy(dst, b)
	return r
}

// Bytes are the bytes of r. They are read only once r is shared. If r overlaps a packed body they are generated for each
// call, so ask for no more than is needed.
func (a *Arena) Bytes(r Ref) []byte {
	if b, ok := a.kept(r); ok {
		return b
	}
	b := make([]byte, r.Len)
	a.Read(b, r)
	return b
}

// Peek is Bytes without an allocation. The next call may overwrite the result.
func (a *Arena) Peek(r Ref) []byte {
	if b, ok := a.kept(r); ok {
		return b
	}
	a.peek = slices.Grow(a.peek[:0], int(r.Len))[:r.Len]
	a.Read(a.peek, r)
	return a.peek
}

// kept returns the bytes of r where they lie; false if r overlaps a hole.
func (a *Arena) kept(r Ref) ([]byte, bool) {
	if r.Len == 0 {
		return nil, true
	}
	c := a.chunks[r.Chunk]
	at := r.Off
	if c.holes != nil {
		var room uint32
		at, room = c.locate(r.Off)
		if room < r.Len {
			return nil, false
		}
	}
	return c.data[at : at+r.Len : at+r.Len], true
}

// Join copies extents of a known total size into one piece.
func (a *Arena) Join(refs []Ref, size int) []byte {
	out := make([]byte, 0, size)
	for _, r := range refs {
		out = append(out, a.Bytes(r)...)
	}
	return out
}

// MarkVerified remembers that the checksum of the extent that begins where r does was found right.
// Extents are immutable, so it stays right for every replica that shares them.
func (a *Arena) MarkVerified(r Ref) {
	if r.Len == 0 {
		return
	}
	c := a.chunks[r.Chunk]
	if c.verified == nil {
		c.verified = make([]uint64, cap(c.data)/granule/64+1)
	}
	at, _ := c.locate(r.Off)
	c.verified[at/granule/64] |= 1 << (at / granule % 64)
}

// Verified are the bytes of r if it begins an extent that MarkVerified was told of, else nil. How much of
// it r is the caller has to know: the checksum of a part is another one.
func (a *Arena) Verified(r Ref) []byte {
	if r.Len == 0 {
		return nil
	}
	c := a.chunks[r.Chunk]
	at, room := c.locate(r.Off)
	if i := at / granule; room == 0 || at%granule != 0 || int(i/64) >= len(c.verified) || c.verified[i/64]>>(i%64)&1 == 0 {
		return nil
	}
	if room < r.Len {
		return a.Bytes(r)
	}
	return c.data[at : at+r.Len : at+r.Len]
}
