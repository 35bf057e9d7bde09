package sim

import (
	"encoding/binary"
	"slices"
)

// Table is a hash table that a program keeps in a mapped file: a header, slots of one word, and entries one behind the
// other. Each message changes a slot somewhere, thousands of times between two looks at the file. Therefore only the pages
// are dirty at once; the bytes follow when somebody looks.
type Table struct {
	f      File  // as it was before anybody closed it
	page   int64 // of the last entry
	header int64 // its size
	entry  int64 // that of an entry
	write  func(*Table)
	news   []span
	ref    Ref    // of room
	room   []byte // what is left of the extent for new bytes
}

// Table is for a table with such a header and such entries. write brings all bytes that are owed, with Word, Bytes and
// Put, in order of offset. It runs before anybody sees the file, even after the death of the process, and must not touch
// anything else.
func (f *File) Table(header, entry int64, write func(*Table)) Table {
	return Table{f: *f, header: header, entry: entry, write: write}
}

// Store counts as a store to a slot, to the next entry and to the header, the bytes of which write will bring. False:
// nothing happened, and the caller has to store them now, because something is to be read from the disk first, because it
// is disturbed, full, or made of real files, or because the file was cut.
func (t *Table) Store(slot, entry int64) bool {
	in, d := t.f.in, t.f.d
	if !t.f.ok() || len(in.absent) > 0 || len(d.faults) > 0 || !d.room(6) || !in.mapped || in.cut || d.dir != nil {
		return false
	}
	if in.ext.owed != t {
		in.ext.settle()
		in.ext.owed, t.page = t, -1
	}
	t.touch(slot, 4)
	if page := (entry + t.entry - 1) >> pageShift; page != t.page {
		t.page = page
		t.touch(entry, t.entry)
		t.touch(0, t.header)
	}
	t.f.dirtied(4 + t.entry + t.header)
	return true
}

// touch makes the pages of a range dirty, and takes space for holes.
func (t *Table) touch(off, n int64) {
	in := t.f.in
	known := len(in.pages)
	in.touch(off, off+n)
	for ; known < len(in.pages); known++ {
		if in.pages[known].pre.n == 0 {
			t.f.d.took(in, 1)
		}
	}
}

// settle brings the bytes that are owed.
func (x *extents) settle() {
	if x.owed != nil {
		x.bring()
	}
}

func (x *extents) bring() {
	t := x.owed
	x.owed = nil
	t.write(t)
	if len(t.news) > 4*len(x.leaves) {
		x.merge(t.news)
	} else {
		for _, s := range t.news {
			x.put(s.off(), s.ref())
		}
	}
	t.news = t.news[:0]
}

// Word is the number at an offset, in big-endian order, before what is owed.
func (t *Table) Word(off int64) uint32 {
	x := &t.f.in.ext
	if off >= x.end() {
		return 0
	}
	li, si := x.find(off)
	if x.leaves[li][si].off() >= off+4 {
		return 0 // a hole: most slots are empty
	}
	var b [4]byte
	cursor{x, li, si, off, off + 4}.copyOut(&t.f.d.w.Arena, b[:])
	return binary.BigEndian.Uint32(b[:])
}

// Expect makes room for so many more calls of Bytes and Put.
func (t *Table) Expect(n int) { t.news = slices.Grow(t.news, n) }

// Bytes are n new bytes at an offset, all of which the caller fills in.
func (t *Table) Bytes(off int64, n int) []byte {
	if n > len(t.room) {
		t.ref, t.room = t.f.d.w.Arena.Alloc(max(maxBlock, n))
	}
	b := t.room[:n:n]
	t.Put(off, Ref{t.ref.Chunk, t.ref.Off, uint32(n)})
	t.room = t.room[n:]
	t.ref.Off += uint32(n)
	return b
}

// Put makes an extent the content from an offset on.
func (t *Table) Put(off int64, r Ref) { t.news = append(t.news, newSpan(off, r)) }

// merge is put of many spans in order of offset, in one pass over the file.
func (x *extents) merge(news []span) {
	old := extents{leaves: x.leaves}
	x.leaves = nil
	c := old.scan(0, old.end())
	s, more := c.next()
	for _, n := range news {
		for ; more && s.off() < n.end(); s, more = c.next() {
			if before, ok := s.clip(s.off(), n.off()); ok {
				x.push(before.off(), before.ref())
			}
			if s.end() > n.end() {
				s, _ = s.clip(n.end(), s.end())
				break
			}
		}
		x.push(n.off(), n.ref())
	}
	for ; more; s, more = c.next() {
		x.push(s.off(), s.ref())
	}
	x.recycle(&old)
}
