package sim

import "slices"

// span says that the bytes of a file from an offset on are those of a Ref. Files have some for each message, so it takes
// only 16 bytes.
type span struct {
	place   uint64 // the offset, and in the lowest chunkBits the chunk
	from, n uint32 // Ref.Off and Ref.Len
}

// chunkBits leaves room for files of 1 TiB, and for more chunks than fit in memory.
const chunkBits = 24

func newSpan(off int64, r Ref) span {
	return span{uint64(off)<<chunkBits | uint64(r.Chunk), r.Off, r.Len}
}

func (s span) off() int64    { return int64(s.place >> chunkBits) }
func (s span) end() int64    { return s.off() + int64(s.n) }
func (s span) chunk() uint32 { return uint32(s.place) & (1<<chunkBits - 1) }
func (s span) ref() Ref      { return Ref{s.chunk(), s.from, s.n} }

// clip is the part of s inside [from, to); false if there is none.
func (s span) clip(from, to int64) (span, bool) {
	lo, hi := max(s.off(), from), min(s.end(), to)
	if lo >= hi {
		return span{}, false
	}
	return newSpan(lo, s.ref().Slice(uint32(lo-s.off()), uint32(hi-s.off()))), true
}

// follows says that r continues s in the file and in the arena, so that both are one span.
func (s span) follows(off int64, r Ref) bool {
	return s.end() == off && s.chunk() == r.Chunk && s.from+s.n == r.Off
}

// leafSpans bounds a leaf: an insertion in the middle of a file moves at most so many spans, an
// append moves none.
const leafSpans = 256

// nearSpans is how far behind the place that was found last the next one usually is: a few messages.
const nearSpans = 8

// extents is the content of a file: spans in order of offset that do not overlap; what no span
// covers is a hole and reads as zeros. It is a list of leaves, none of them empty.
type extents struct {
	leaves             [][]span
	lastLeaf, lastSpan int      // what find found last
	owed               *Table   // has bytes to bring; nil: all are here
	spare              [][]span // leaves without spans, for use again
}

// same says whether two files are made of the same spans. Files that grew by the same appends have the
// same leaves too; others count as different.
func (x *extents) same(y *extents) bool {
	return x.owed == nil && y.owed == nil && slices.EqualFunc(x.leaves, y.leaves, slices.Equal)
}

// recycle empties y; its leaves serve x.
func (x *extents) recycle(y *extents) {
	if len(y.leaves) > 0 {
		x.reuse(y)
	}
}

func (x *extents) reuse(y *extents) {
	for _, l := range y.leaves {
		if cap(l) >= leafSpans {
			x.spare = append(x.spare, l[:0])
		}
	}
	clear(y.leaves)
	y.leaves = y.leaves[:0]
}

// leaf is an empty leaf with room for at least n spans.
func (x *extents) leaf(n int) []span {
	if k := len(x.spare); k > 0 {
		l := x.spare[k-1]
		x.spare = x.spare[:k-1]
		return l
	}
	return make([]span, 0, n)
}

// end is the offset after the last span.
func (x *extents) end() int64 {
	if n := len(x.leaves); n > 0 {
		l := x.leaves[n-1]
		return l[len(l)-1].end()
	}
	return 0
}

// newest is the bytes of a range if all of it lies in the last span and no bytes are owed.
func (x *extents) newest(from, to int64) (Ref, bool) {
	n := len(x.leaves)
	if n == 0 || x.owed != nil {
		return Ref{}, false
	}
	leaf := x.leaves[n-1]
	last := &leaf[len(leaf)-1]
	if from < last.off() || to > last.end() {
		return Ref{}, false
	}
	return last.ref().Slice(uint32(from-last.off()), uint32(to-last.off())), true
}

// find is the position of the first span that ends after off; li is len(x.leaves) if there is none.
func (x *extents) find(off int64) (li, si int) {
	n := len(x.leaves)
	if n == 0 || off >= x.end() {
		return n, 0
	}
	if x.leaves[0][0].end() > off { // the header
		return 0, 0
	}
	if x.lastLeaf < n {
		leaf := x.leaves[x.lastLeaf]
		si = x.lastSpan
		if si < len(leaf) && (leaf[si].off() <= off || (si > 0 && leaf[si-1].end() <= off)) { // not before it
			for ; si < min(len(leaf), x.lastSpan+nearSpans); si++ {
				if leaf[si].end() > off {
					x.lastSpan = si
					return x.lastLeaf, si
				}
			}
		}
	}
	li, si = x.search(off)
	x.lastLeaf, x.lastSpan = li, si
	return li, si
}

// search is find for an offset before the end, wherever it is.
func (x *extents) search(off int64) (li, si int) {
	n := len(x.leaves)
	li = n - 1
	if x.leaves[li][0].off() > off {
		lo, hi := 0, n-1 // the last leaf ends after off
		for lo < hi {
			m := int(uint(lo+hi) >> 1)
			if l := x.leaves[m]; l[len(l)-1].end() > off {
				hi = m
			} else {
				lo = m + 1
			}
		}
		li = lo
	}
	leaf := x.leaves[li]
	lo, hi := 0, len(leaf)
	for lo < hi {
		if m := int(uint(lo+hi) >> 1); leaf[m].end() > off {
			hi = m
		} else {
			lo = m + 1
		}
	}
	return li, lo
}

// push adds a span at or after the end.
func (x *extents) push(off int64, r Ref) {
	if r.Len == 0 {
		return
	}
	n := len(x.leaves)
	if n == 0 {
		x.grow(4, newSpan(off, r))
		return
	}
	leaf := x.leaves[n-1]
	if last := &leaf[len(leaf)-1]; last.follows(off, r) {
		last.n += r.Len
		return
	}
	if len(leaf) == leafSpans {
		x.grow(leafSpans, newSpan(off, r))
		return
	}
	x.leaves[n-1] = append(leaf, newSpan(off, r))
}

// grow adds a leaf with room for n spans, which begins with s.
func (x *extents) grow(n int, s span) { x.leaves = append(x.leaves, append(x.leaf(n), s)) }

// put makes r the content from off on, whatever was there.
func (x *extents) put(off int64, r Ref) {
	if r.Len == 0 {
		return
	}
	if off >= x.end() {
		x.push(off, r)
		return
	}
	li, si := x.cut(off, off+int64(r.Len))
	if pl, ps, ok := x.before(li, si); ok {
		if prev := &x.leaves[pl][ps]; prev.follows(off, r) {
			prev.n += r.Len
			return
		}
	}
	x.insert(li, si, newSpan(off, r))
}

// before is the position of the span before (li, si).
func (x *extents) before(li, si int) (int, int, bool) {
	if si > 0 {
		return li, si - 1, true
	}
	if li > 0 {
		return li - 1, len(x.leaves[li-1]) - 1, true
	}
	return 0, 0, false
}

// insert puts s before the span at (li, si).
func (x *extents) insert(li, si int, s span) {
	if si == 0 && li > 0 { // the end of the leaf before is the same place
		li--
		si = len(x.leaves[li])
	}
	if li == len(x.leaves) {
		x.leaves = append(x.leaves, append(make([]span, 0, 4), s))
		return
	}
	leaf := slices.Insert(x.leaves[li], si, s)
	if len(leaf) <= leafSpans {
		x.leaves[li] = leaf
		return
	}
	half := len(leaf) / 2
	right := append(x.leaf(leafSpans), leaf[half:]...)
	x.leaves[li] = leaf[:half]
	x.leaves = slices.Insert(x.leaves, li+1, right)
}

// cut makes a hole of [from, to) and returns the position of the first span after it.
func (x *extents) cut(from, to int64) (li, si int) {
	x.settle()
	li, si = x.find(from)
	if li == len(x.leaves) {
		return li, si
	}
	if s := x.leaves[li][si]; s.off() < from {
		x.leaves[li][si], _ = s.clip(s.off(), from)
		si++
		if right, ok := s.clip(to, s.end()); ok {
			x.insert(li, si, right)
			return x.find(to)
		}
	}
	for li < len(x.leaves) {
		leaf := x.leaves[li]
		k := si
		for k < len(leaf) && leaf[k].end() <= to {
			k++
		}
		leaf = slices.Delete(leaf, si, k)
		x.leaves[li] = leaf
		if si < len(leaf) { // the rest of the file is in this leaf and those after it
			leaf[si], _ = leaf[si].clip(to, leaf[si].end())
			return li, si
		}
		if len(leaf) == 0 {
			x.leaves = slices.Delete(x.leaves, li, li+1)
		} else {
			li++
		}
		si = 0
	}
	return li, 0
}

// truncate drops everything from size on.
func (x *extents) truncate(size int64) {
	if end := x.end(); end > size {
		x.cut(size, end)
	}
}

// cursor walks the spans of a range, clipped to it. The extents must not change meanwhile.
type cursor struct {
	x        *extents
	li, si   int
	from, to int64
}

func (x *extents) scan(from, to int64) cursor {
	x.settle()
	return x.settled(from, to)
}

// settled is scan of a range in which no bytes are owed.
func (x *extents) settled(from, to int64) cursor {
	li, si := x.find(from)
	return cursor{x, li, si, from, to}
}

// copyOut copies the bytes of the cursor's range, with zeros for its holes.
func (c cursor) copyOut(a *Arena, b []byte) {
	from, at := c.from, c.from
	for s, ok := c.next(); ok; s, ok = c.next() {
		clear(b[at-from : s.off()-from])
		a.Read(b[s.off()-from:], s.ref())
		at = s.end()
	}
	clear(b[at-from:])
}

func (c *cursor) next() (span, bool) {
	if c.li >= len(c.x.leaves) {
		return span{}, false
	}
	leaf := c.x.leaves[c.li]
	s := leaf[c.si]
	if c.si++; c.si == len(leaf) {
		c.li, c.si = c.li+1, 0
	}
	return s.clip(c.from, c.to)
}
