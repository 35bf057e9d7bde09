package sim

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// record is bytes with bodies among them.
type record struct {
	content []byte
	bodies  []PackedBody
}

func drawRecord(t *rapid.T, first uint32, most int) (r record) {
	framing := rapid.SliceOfN(rapid.Byte(), 1, 20)
	r.content = framing.Draw(t, "head")
	for i, n := range rapid.SliceOfN(rapid.Uint32Range(SealSize, 3*pieceSize), 1, most).Draw(t, "sizes") {
		body := make([]byte, n)
		FillBody(body, NewMsgID(1, first+uint32(i)))
		r.bodies = append(r.bodies, PackedBody{uint32(len(r.content)), n})
		r.content = append(append(r.content, body...), framing.Draw(t, "between")...)
	}
	return r
}

// keptBytes is how much memory the extents of an arena take.
func keptBytes(a *Arena) (n int) {
	for _, c := range a.chunks {
		n += len(c.data)
	}
	return n
}

// requireContent asks an extent for each body, for a random range and for everything.
func requireContent(t *rapid.T, a *Arena, r Ref, want record) {
	compare := func(from, to uint32) {
		id, ok := BodyID(want.content[from:to])
		got, gotOK := a.BodyID(r.Slice(from, to))
		require.Equal(t, []any{id, ok}, []any{got, gotOK})
		require.Equal(t, string(want.content[from:to]), string(a.Bytes(r.Slice(from, to))))
		require.Equal(t, string(want.content[from:to]), string(a.Peek(r.Slice(from, to))))
	}
	require.Len(t, want.content, int(r.Len))
	for _, b := range want.bodies {
		compare(b.Off, b.Off+b.Len)
	}
	from := rapid.Uint32Range(0, r.Len).Draw(t, "from")
	compare(from, rapid.Uint32Range(from, r.Len).Draw(t, "to"))
	compare(0, r.Len)
}

// However an extent was packed, it reads as its bytes did, also if a body was damaged before. Only a damaged one takes memory.
func TestPackedExtentsReadAsTheirBytes(t *testing.T) {
	ways := map[string]func(a *Arena, r record) Ref{
		"Pack":     func(a *Arena, r record) Ref { return a.Pack(r.content, r.bodies) },
		"Compress": func(a *Arena, r record) Ref { return a.Compress(r.content) },
		"Clone":    func(a *Arena, r record) Ref { return a.Clone(a.Pack(r.content, r.bodies)) },
	}
	for name, pack := range ways {
		t.Run(name, rapid.MakeCheck(func(t *rapid.T) {
			a, damaged, framing := NewArena(), rapid.Bool().Draw(t, "damaged"), 0
			records := make([]record, rapid.IntRange(1, 6).Draw(t, "records"))
			refs := make([]Ref, len(records))
			for i := range records {
				r := drawRecord(t, uint32(100*i), 10)
				if last := r.bodies[0].Off + r.bodies[0].Len - 1; damaged {
					r.content[last]++
				}
				records[i], refs[i] = r, pack(a, r)
				framing += 20*(len(r.bodies)+1) + granule
			}
			for _, i := range rapid.Permutation([]int{0, 1, 2, 3, 4, 5}).Draw(t, "order") {
				if i < len(records) {
					requireContent(t, a, refs[i], records[i])
				}
			}
			if !damaged {
				require.LessOrEqual(t, keptBytes(a), 2*framing)
			}
		}))
	}
}

func TestFrameIsAnExtentWithoutItsBodies(t *testing.T) {
	a := NewArena()
	content := append(append([]byte("head"), a.Bytes(a.Body(7, 100))...), "tail"...)
	a.Pack(content, []PackedBody{{4, 100}})
	r := a.Pack(content, []PackedBody{{4, 100}})
	require.Equal(t, "headtail", string(a.Frame(r)))
	require.Nil(t, a.Frame(a.Put(content)))
	require.Nil(t, a.Frame(r.Slice(5, r.Len)))

	require.Nil(t, a.Verified(r))
	a.MarkVerified(r)
	require.Equal(t, content, a.Verified(r))
	require.Nil(t, a.Verified(r.Slice(4, r.Len)))
}

// The records of a sequence follow each other, whatever else the arena makes meanwhile, and carry the marks of their bodies.
func TestSequence(t *testing.T) {
	var s Sequence
	var file extents
	var want []byte
	a := NewArena()
	const records = 3 * maxHoles
	for i := range records {
		id := NewMsgID(2, uint32(i))
		body := a.Body(id, 8+i%50)
		a.Mark(body, id)
		refs := s.Wrap(a, nil, []byte("<"), body, []byte(">"))
		require.Len(t, refs, 1)
		a.Marked(refs[0], func(marked MsgID) { id -= marked })
		require.Zero(t, id)
		file.push(file.end(), refs[0])
		want = append(append(append(want, '<'), a.Bytes(body)...), '>')
	}
	require.Less(t, len(file.leaves[0]), 10)
	got := make([]byte, len(want))
	file.scan(0, file.end()).copyOut(a, got)
	require.Equal(t, want, got)

	foreign := a.Put([]byte("of a real client"))
	refs := s.Wrap(a, nil, []byte("<"), foreign, []byte(">"))
	require.Equal(t, foreign, refs[1], "it is not copied")
	require.Equal(t, "<of a real client>", string(NewContents(a, refs...).Bytes(0, 100)))
}
