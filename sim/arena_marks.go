package sim

import (
	"math"
	"slices"
)

// Mark remembers that r holds the body of id. Only watched runs call it. Marking the same range
// again replaces its id.
func (a *Arena) Mark(r Ref, id MsgID) {
	if r.Len == 0 {
		return
	}
	c := a.chunks[r.Chunk]
	i, found := c.marked.at(rangeKey(r.Off, r.Len))
	if found {
		c.marks[i] = id
		return
	}
	c.marked.insert(i, rangeKey(r.Off, r.Len))
	c.marks = slices.Insert(c.marks, i, id)
	c.longest = max(c.longest, r.Len)
}

// copyMarks gives the extent to the marks of from, which has the same bytes.
func (a *Arena) copyMarks(to, from Ref) {
	c := a.chunks[from.Chunk]
	if len(c.marks) == 0 {
		return
	}
	for i, _ := c.marked.at(rangeKey(from.Off, 0)); i < len(c.marks); i++ {
		off, size := uint32(c.marked.keys[i]>>32), uint32(c.marked.keys[i])
		if uint64(off)+uint64(size) > from.end() {
			break
		}
		a.Mark(Ref{to.Chunk, to.Off + off - from.Off, size}, c.marks[i])
	}
}

// Marked visits the id of every marked range that shares a byte with r, in order of address.
func (a *Arena) Marked(r Ref, visit func(id MsgID)) {
	if r.Len == 0 || int(r.Chunk) >= len(a.chunks) {
		return
	}
	c := a.chunks[r.Chunk]
	// A mark that overlaps r starts less than the longest mark's length before it.
	i, _ := c.marked.at(rangeKey(r.Off-min(r.Off, c.longest), 0))
	for ; i < len(c.marks); i++ {
		off, n := c.marked.keys[i]>>32, c.marked.keys[i]&math.MaxUint32
		if off >= r.end() {
			return
		}
		if off+n > uint64(r.Off) {
			visit(c.marks[i])
		}
	}
}

// rangeKey names a range of a chunk. It orders by start, then length, and is not 0 for a range
// that has bytes.
func rangeKey(off, n uint32) uint64 { return uint64(off)<<32 | uint64(n) }

// rangeSet is a set of range keys, one per chunk, in ascending order. Bodies are checked about in the order
// in which they were made, and whoever reads a log asks for them about in that order, so a search begins
// where the last one ended; a hash set of the same keys was a cache miss for each question.
type rangeSet struct {
	keys []uint64
	last int // where the last search ended
}

// nearby is how many keys a search passes before it begins in the middle.
const nearby = 12

// at is the index of key, or where it would be inserted.
func (s *rangeSet) at(key uint64) (int, bool) {
	i := s.last
	for range nearby {
		switch {
		case i < len(s.keys) && s.keys[i] < key:
			i++
		case i > 0 && s.keys[i-1] >= key:
			i--
		default:
			s.last = i
			return i, i < len(s.keys) && s.keys[i] == key
		}
	}
	i, ok := slices.BinarySearch(s.keys, key)
	s.last = i
	return i, ok
}

// insert adds a key where at said that it belongs.
func (s *rangeSet) insert(i int, key uint64) {
	if i == len(s.keys) { // nearly always
		s.keys = append(s.keys, key)
		return
	}
	s.keys = slices.Insert(s.keys, i, key)
}
