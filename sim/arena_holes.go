package sim

// A generated body is a function of its id, so a chunk need not store it. The chunk records a hole in its place, and a
// read of the hole returns the bytes that FillBody writes. Memory then does not depend on the size of messages.
//
// An offset (Ref.Off, hole.end, chunk.size) counts the holes. An index into chunk.data does not:
//
//	offset  0      10        110    120
//	        | head |  body   | tail |     holes = {{}, {end: 110, at: 10}}
//	index   0      10        10     20
//
// holes[0] is an empty sentinel, so every real hole has a predecessor. A chunk is packed if holes is not nil.

// hole is a body that its chunk does not store. Its start follows from the previous hole; see holeStart.
type hole struct {
	end uint32 // the offset of the first byte after it
	at  uint32 // the index of that byte in data
	id  MsgID
}

// holeStart returns the offset of hole i, or the size of the chunk if i is len(c.holes). i must be at least 1.
func (c *chunk) holeStart(i int) uint32 {
	if i == len(c.holes) {
		return c.size
	}
	return c.holes[i-1].end + c.holes[i].at - c.holes[i-1].at // the previous hole's end, plus the bytes stored since
}

// holeFrom returns the index of the first hole that ends after off, or len(c.holes). The chunk must be packed.
//
// Reads are mostly sequential, so it first tries its previous result, c.hint, and the hole after that. The hint affects
// only speed: any value in [1, len(c.holes)] gives the same result.
func (c *chunk) holeFrom(off uint32) int {
	holes := c.holes
	i := c.hint
	if holes[i-1].end <= off {
		if i == len(holes) || holes[i].end > off {
			return i
		}
		i++
		if i == len(holes) || holes[i].end > off {
			c.hint = i
			return i
		}
	}
	c.hint = c.searchHole(off)
	return c.hint
}

// searchHole is holeFrom without the hint: a binary search. Most messages are of one size, so it first narrows the range
// to where the hole would be if all were.
func (c *chunk) searchHole(off uint32) int {
	holes := c.holes
	// The result is always in [lo, hi].
	lo := 1
	hi := len(holes)
	guess := 1 + int(uint64(off)*uint64(hi-1)/uint64(c.size))
	if guess < hi {
		if guess > 2 && holes[guess-2].end <= off {
			lo = guess - 1
		}
		if guess+1 < hi && holes[guess+1].end > off {
			hi = guess + 1
		}
	}
	for lo < hi {
		mid := (lo + hi) / 2
		if holes[mid].end > off {
			hi = mid
		} else {
			lo = mid + 1
		}
	}
	return lo
}

// locate translates an offset into an index of data. stored is the number of bytes from there to the next hole or the end
// of the chunk. If off lies in a hole, stored is 0 and at is the index of the first byte after that hole.
func (c *chunk) locate(off uint32) (at, stored uint32) {
	if c.holes == nil {
		return off, c.size - off
	}
	i := c.holeFrom(off)
	start := c.holeStart(i)
	clamped := min(off, start)
	return c.holes[i-1].at + clamped - c.holes[i-1].end, start - clamped
}

// packedID returns the id of the body if r is a hole or a prefix of one.
func (c *chunk) packedID(r Ref) (MsgID, bool) {
	if c.holes == nil {
		return 0, false
	}
	i := c.holeFrom(r.Off)
	startsHole := i < len(c.holes) && c.holeStart(i) == r.Off
	if startsHole && r.end() <= uint64(c.holes[i].end) {
		return c.holes[i].id, true
	}
	return 0, false
}

// Read copies the first len(dst) bytes of r, or all if there are fewer, and returns their number. It generates the bytes
// of holes.
func (a *Arena) Read(dst []byte, r Ref) int {
	n := min(len(dst), int(r.Len))
	if n == 0 {
		return 0
	}
	c := a.chunks[r.Chunk]
	if c.holes == nil {
		return copy(dst[:n], c.data[r.Off:])
	}
	dst = dst[:n]
	for len(dst) > 0 { // each round copies one run of stored bytes, or fills from one hole
		at, stored := c.locate(r.Off)
		k := copy(dst, c.data[at:at+stored])
		if stored == 0 {
			i := c.holeFrom(r.Off)
			h := c.holes[i]
			k = min(len(dst), int(h.end-r.Off))
			fillBodyFrom(dst[:k], h.id, int(r.Off-c.holeStart(i)))
		}
		dst = dst[k:]
		r.Off += uint32(k)
	}
	return n
}

// Frame returns the bytes of a packed extent without its bodies. They are the arena's own, so the caller must not change
// them once r is shared. It returns nil if r is not packed or begins with a body.
func (a *Arena) Frame(r Ref) []byte {
	c := a.chunks[r.Chunk]
	if c.holes == nil {
		return nil
	}
	from, stored := c.locate(r.Off)
	if stored == 0 {
		return nil
	}
	firstBody := c.holeFrom(r.Off)
	to, _ := c.locate(r.Off + r.Len)
	c.hint = firstBody // the caller reads the bodies next, so move the hint back from the end of r
	return c.data[from:to:to]
}
