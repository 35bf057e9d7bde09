package sim

import (
	"bytes"
	"cmp"
	"slices"
	"testing"
)

func TestArenaExtents(t *testing.T) {
	a := NewArena()
	r := NewRand(1, "arena")
	type kept struct {
		ref Ref
		val []byte
	}
	var all []kept
	total := uint64(0)
	for i := range 600 {
		n := int(r.Below(5000))
		if i%50 == 0 {
			n = int(r.Below(3 * maxChunk)) // own chunks, the very first extent among them
		}
		ref, b := a.Alloc(n)
		if len(b) != n || cap(b) != n || int(ref.Len) != n || ref.Off%granule != 0 {
			t.Fatalf("extent of %d bytes: %+v, len %d, cap %d", n, ref, len(b), cap(b))
		}
		for j := range b {
			if b[j] != 0 {
				t.Fatal("a fresh extent is not zero: extents overlap")
			}
			b[j] = byte(i + j)
		}
		all = append(all, kept{ref, bytes.Clone(b)})
		total += uint64(n)
	}
	for _, k := range all {
		if !bytes.Equal(a.Bytes(k.ref), k.val) {
			t.Fatalf("extent %+v changed", k.ref)
		}
		if n := k.ref.Len; n > 10 {
			if !bytes.Equal(a.Bytes(k.ref.Slice(3, n-2).Slice(1, n-5)), k.val[4:n-2]) {
				t.Fatalf("slice of %+v", k.ref)
			}
		}
	}
	if a.Size() != total {
		t.Errorf("size %d, want %d", a.Size(), total)
	}
}

func TestArenaEdges(t *testing.T) {
	var a Arena // the zero value works
	if a.Bytes(Ref{}) != nil || a.Verified(Ref{}) != nil {
		t.Error("the zero Ref has bytes")
	}
	a.MarkVerified(Ref{})
	a.Mark(Ref{}, 1)
	a.Marked(Ref{}, func(MsgID) { t.Error("the zero Ref is marked") })
	if ref, b := a.Alloc(0); ref != (Ref{}) || b != nil {
		t.Error("an empty extent is not the zero Ref")
	}
	src := []byte("abc")
	ref := a.Put(src)
	src[0] = 'x'
	if string(a.Bytes(ref)) != "abc" {
		t.Error("Put does not copy")
	}
	for _, s := range [][2]uint32{{2, 1}, {0, 4}} {
		func() {
			defer func() {
				if recover() == nil {
					t.Errorf("Slice(%d, %d) of 3 bytes", s[0], s[1])
				}
			}()
			ref.Slice(s[0], s[1])
		}()
	}
}

func TestArenaVerified(t *testing.T) {
	a := NewArena()
	var refs []Ref
	for i := range 5000 {
		ref, _ := a.Alloc(1 + i%700)
		refs = append(refs, ref)
		if i%2 == 0 {
			a.MarkVerified(ref)
			a.MarkVerified(ref)
		}
	}
	for i, ref := range refs {
		if (a.Verified(ref) != nil) != (i%2 == 0) {
			t.Fatalf("extent %d %+v: verified %v", i, ref, a.Verified(ref))
		}
		if ref.Len > 1 && a.Verified(ref.Slice(1, ref.Len)) != nil {
			t.Fatalf("%+v is verified from its second byte on", ref)
		}
	}
}

func TestArenaMarks(t *testing.T) {
	a := NewArena()
	r := NewRand(3, "marks")
	type m struct {
		ref Ref
		id  MsgID
	}
	var marks []m
	for i := range 400 {
		n := 1 + int(r.Below(20_000))
		if i%40 == 7 {
			n = 2 * maxChunk
		}
		ref, _ := a.Alloc(n)
		if i%3 != 0 { // a body inside of an extent, and sometimes one inside of another
			x := uint32(r.Below(uint64(n)))
			marks = append(marks, m{ref.Slice(x, x+uint32(r.Below(uint64(n)-uint64(x)))+1), NewMsgID(1, uint32(i))})
		}
		if i%5 == 0 {
			marks = append(marks, m{ref, NewMsgID(2, uint32(i))})
		}
	}
	for _, i := range r.Perm(len(marks)) { // in any order
		a.Mark(marks[i].ref, 0)
		a.Mark(marks[i].ref, marks[i].id) // again: replaced
	}
	slices.SortFunc(marks, func(x, y m) int {
		return cmp.Compare(rangeKey(x.ref.Off, x.ref.Len), rangeKey(y.ref.Off, y.ref.Len))
	})
	for range 3000 {
		c := uint32(r.Below(uint64(len(a.chunks))))
		size := uint64(len(a.chunks[c].data))
		q := Ref{Chunk: c, Off: uint32(r.Below(size))}
		q.Len = uint32(r.Below(min(50_000, size-uint64(q.Off)) + 1))
		var got, want []MsgID
		a.Marked(q, func(id MsgID) { got = append(got, id) })
		for _, x := range marks {
			if q.Len > 0 && x.ref.Chunk == c && x.ref.end() > uint64(q.Off) && uint64(x.ref.Off) < q.end() {
				want = append(want, x.id)
			}
		}
		if !slices.Equal(got, want) {
			t.Fatalf("%+v: marked %v, want %v", q, got, want)
		}
	}
}

// A copy has the bytes and the marks, each at its place, and may be changed.
func TestArenaClone(t *testing.T) {
	a := NewArena()
	r := a.Put([]byte("head, body one, body two"))
	a.Mark(r.Slice(6, 14), 1)
	a.Mark(r.Slice(16, 24), 2)
	c := a.Clone(r)
	a.Bytes(c)[4] = '-'
	if string(a.Bytes(c)) != "head- body one, body two" || string(a.Bytes(r)) != "head, body one, body two" {
		t.Errorf("%q of %q", a.Bytes(c), a.Bytes(r))
	}
	var ids []MsgID
	a.Marked(c.Slice(0, 9), func(id MsgID) { ids = append(ids, id) })
	a.Marked(c.Slice(19, 24), func(id MsgID) { ids = append(ids, id) })
	if !slices.Equal(ids, []MsgID{1, 2}) {
		t.Errorf("marks %v", ids)
	}
}
