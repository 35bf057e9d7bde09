package sim

// A generated body follows from its id, so a chunk can leave it out without loss. It keeps a hole in its place, and
// whoever reads there gets the bytes that FillBody writes. Memory then does not depend on the size of messages.

// hole is a body that its chunk leaves out. It begins where the bytes of data since the hole before have ended.
type hole struct {
	end uint32 // the offset behind it
	at  uint32 // where in data the bytes behind it begin
	id  MsgID
}

// holeStart is the offset of hole i, or the size of the chunk if i is behind the last one.
func (c *chunk) holeStart(i int) uint32 {
	if i == len(c.holes) {
		return c.size
	}
	return c.holes[i-1].end + c.holes[i].at - c.holes[i-1].at
}

// holeFrom returns the index of the first hole that ends behind off, or len(c.holes).
func (c *chunk) holeFrom(off uint32) int {
	holes, i := c.holes, c.last
	if holes[i-1].end <= off {
		if i == len(holes) || holes[i].end > off {
			return i
		}
		if i++; i == len(holes) || holes[i].end > off {
			c.last = i
			return i
		}
	}
	c.last = c.searchHole(off)
	return c.last
}

// searchHole is holeFrom without a hint. Most messages are of one size, so it begins where the hole would be if all were.
func (c *chunk) searchHole(off uint32) int {
	holes := c.holes
	lo, hi := 1, len(holes)
	if guess := 1 + int(uint64(off)*uint64(hi-1)/uint64(c.size)); guess < hi {
		if guess > 2 && holes[guess-2].end <= off {
			lo = guess - 1
		}
		if guess+1 < hi && holes[guess+1].end > off {
			hi = guess + 1
		}
	}
	for lo < hi {
		if m := int(uint(lo+hi) >> 1); holes[m].end > off {
			hi = m
		} else {
			lo = m + 1
		}
	}
	return lo
}

// locate returns where in data the byte at off is, and how many bytes follow there before a hole. Within a hole that is
// none, and the position is that of the bytes behind it.
func (c *chunk) locate(off uint32) (at, room uint32) {
	if c.holes == nil {
		return off, c.size - off
	}
	i := c.holeFrom(off)
	start := c.holeStart(i)
	inData := min(off, start)
	return c.holes[i-1].at + inData - c.holes[i-1].end, start - inData
}

// packedID returns the id of the body that r is, if r begins with a hole and lies within it.
func (c *chunk) packedID(r Ref) (MsgID, bool) {
	if c.holes == nil {
		return 0, false
	}
	i := c.holeFrom(r.Off)
	if i == len(c.holes) || c.holeStart(i) != r.Off || r.end() > uint64(c.holes[i].end) {
		return 0, false
	}
	return c.holes[i].id, true
}

// Read copies the first len(dst) bytes of r, or all if there are fewer, and returns their number.
func (a *Arena) Read(dst []byte, r Ref) int {
	n := min(len(dst), int(r.Len))
	if n == 0 {
		return 0
	}
	c := a.chunks[r.Chunk]
	if c.holes == nil {
		return copy(dst[:n], c.data[r.Off:])
	}
	for dst = dst[:n]; len(dst) > 0; {
		at, room := c.locate(r.Off)
		k := copy(dst, c.data[at:at+room])
		if room == 0 {
			h := c.holes[c.last]
			k = min(len(dst), int(h.end-r.Off))
			fillBodyFrom(dst[:k], h.id, int(r.Off-c.holeStart(c.last)))
		}
		dst, r.Off = dst[k:], r.Off+uint32(k)
	}
	return n
}

// Frame returns the bytes of a packed extent without its bodies. It returns nil if r is not packed or begins with a body.
func (a *Arena) Frame(r Ref) []byte {
	c := a.chunks[r.Chunk]
	if c.holes == nil {
		return nil
	}
	from, room := c.locate(r.Off)
	if room == 0 {
		return nil
	}
	first := c.last
	to, _ := c.locate(r.Off + r.Len)
	c.last = first // its bodies are asked for next
	return c.data[from:to:to]
}
