package sim

import (
	"bytes"
	"testing"
)

func TestBodyProvesItsID(t *testing.T) {
	for _, n := range []int{8, 9, 15, 16, 31, 39, 40, 41, 64, 100, 1024, 4099} {
		for _, id := range []MsgID{0, 1, NewMsgID(7, 20418), 1<<64 - 1} {
			body := make([]byte, n)
			FillBody(body, id)
			if got, ok := BodyID(body); got != id || !ok {
				t.Fatalf("%d bytes of %v: got %v %v", n, id, got, ok)
			}
			for i := range body {
				body[i] ^= 1 << (i % 8)
				// Below 16 bytes too little follows the id to prove it: another id may fit.
				if got, ok := BodyID(body); ok && (n >= 16 || i >= 8) {
					t.Fatalf("%d bytes of %v, byte %d damaged: still the body of %v", n, id, i, got)
				}
				if CheckBody(body, id) {
					t.Fatalf("%d bytes of %v, byte %d damaged: passes", n, id, i)
				}
				body[i] ^= 1 << (i % 8)
			}
		}
	}
}

func TestBodyShorterThanItsID(t *testing.T) {
	id := MsgID(0x0102030405060708)
	for n := range 8 {
		body := make([]byte, n)
		FillBody(body, id)
		if !bytes.Equal(body, []byte{1, 2, 3, 4, 5, 6, 7, 8}[:n]) {
			t.Errorf("%d bytes: %v", n, body)
		}
		if _, ok := BodyID(body); ok || !CheckBody(body, id) {
			t.Errorf("%d bytes: BodyID %v, CheckBody %v", n, ok, CheckBody(body, id))
		}
	}
}

// A body is part of the format of results: its bytes must never change.
func TestBodyGolden(t *testing.T) {
	body := make([]byte, 45)
	FillBody(body, NewMsgID(0, 20418))
	want := []byte{
		0, 0, 0, 0, 0, 0, 0x4f, 0xc2,
		0x6e, 0x77, 0x76, 0xdc, 0x3f, 0x09, 0xe8, 0xee, 0xa7, 0x6b, 0xf7, 0xe6, 0x75, 0x1a, 0x62, 0x0c,
		0x66, 0xe9, 0xfe, 0xdc, 0x2c, 0x44, 0x0b, 0x5e, 0x6b, 0x11, 0x35, 0x8d, 0xd5, 0x22, 0x45, 0x36,
		0x6a, 0x0f, 0x18, 0xa5, 0xd4,
	}
	if !bytes.Equal(body, want) {
		t.Errorf("got %#v", body)
	}
	// A body of another length begins alike.
	long := make([]byte, 4096)
	FillBody(long, NewMsgID(0, 20418))
	if !bytes.HasPrefix(long, body) {
		t.Error("the stream depends on the length")
	}
	// It does not repeat itself, and other ids have other streams.
	other := make([]byte, 4096)
	FillBody(other, NewMsgID(0, 20419))
	same, ones := 0, 0
	seen := make(map[string]bool)
	for i := 8; i < len(long); i += 8 {
		seen[string(long[i:i+8])] = true
		seen[string(other[i:i+8])] = true
	}
	for i := 8; i < len(long); i++ {
		if long[i] == other[i] {
			same++
		}
		for b := long[i]; b != 0; b &= b - 1 {
			ones++
		}
	}
	if len(seen) != 2*511 || same > 40 || ones < 15_900 || ones > 16_800 {
		t.Errorf("%d words of 1022, %d equal bytes, %d bits set", len(seen), same, ones)
	}
}

// Neighbours are what a misplaced read confuses, so their streams differ; so do the pieces of a long one.
func TestNeighboursHaveTheirOwnStreams(t *testing.T) {
	for _, from := range []uint32{0, 1 << 20} {
		seen := map[*byte]bool{}
		for i := range uint32(40_000) {
			p := &piece(pieceKey(NewMsgID(3, from+i)))[0]
			if seen[p] {
				t.Fatalf("message %d has the stream of another", from+i)
			}
			seen[p] = true
		}
	}
	long := make([]byte, 40*pieceSize)
	FillBody(long, 9)
	seen := map[string]bool{}
	for rest := long[8:]; len(rest) >= pieceSize; rest = rest[pieceSize:] {
		if p := string(rest[:pieceSize]); seen[p] {
			t.Fatalf("the piece %d bytes before the end stands in the body twice", len(rest))
		} else {
			seen[p] = true
		}
	}
}

func TestBodiesDoNotAllocate(t *testing.T) {
	body := make([]byte, 1027)
	if n := testing.AllocsPerRun(100, func() {
		FillBody(body, 5)
		if _, ok := BodyID(body); !ok {
			t.Fatal("not a body")
		}
	}); n != 0 {
		t.Errorf("%v allocations", n)
	}
}

// An extent that was found right says nothing about its parts, nor about a damaged copy.
func TestArenaRemembersBodies(t *testing.T) {
	a, id := NewArena(), NewMsgID(3, 9)
	good, b := a.Alloc(100)
	FillBody(b, id)
	bad, damaged := a.Alloc(100)
	FillBody(damaged, id)
	damaged[99] ^= 1
	for range 2 {
		if got, ok := a.BodyID(good); !ok || got != id {
			t.Errorf("%v %v", got, ok)
		}
		for _, r := range []Ref{bad, good.Slice(1, 100), good.Slice(0, 7), {}} {
			if _, ok := a.BodyID(r); ok {
				t.Errorf("%+v is a body", r)
			}
		}
	}
}

// TestASealNamesAnyBytes: what an outside client sends has an id like any body, and a flipped bit does not pass.
func TestASealNamesAnyBytes(t *testing.T) {
	for _, data := range []string{"", "x", "an order of 12 books"} {
		body := append(make([]byte, SealSize), data...)
		id := NewMsgID(3, 7)
		Seal(body, id)
		if got, ok := BodyID(body); !ok || got != id {
			t.Errorf("%q: BodyID %v, %v", data, got, ok)
		}
		for i := range body {
			body[i] ^= 4
			if got, ok := BodyID(body); ok {
				t.Errorf("%q: byte %d is another one, and BodyID says %v", data, i, got)
			}
			body[i] ^= 4
		}
	}
}
