package sim

// ChunkSize was the size of the chunks that arenas passed on to each other.
//
// Deprecated: An arena sizes its chunks itself.
const ChunkSize = 1 << 20

// Chunk was memory that served one arena after another.
//
// Deprecated: Arenas leave their memory to the garbage collector.
type Chunk struct{}

// NewChunk returns the zero Chunk.
//
// Deprecated: See Chunk.
func NewChunk([]byte) Chunk { return Chunk{} }

// Release forgets all extents.
//
// Deprecated: Use Reset.
func (a *Arena) Release() []Chunk {
	a.Reset()
	return nil
}

// Repeat forgets the extents of first.
//
// Deprecated: Use first.Reset.
func (a *Arena) Repeat(first *Arena) { first.Reset() }

// Room is Alloc.
//
// Deprecated: Use Alloc.
func (a *Arena) Room(n int) (Ref, []byte) { return a.Alloc(n) }

// Copy makes an extent with the bytes of r, and with its marks. It may be changed until its Ref is shared.
//
// Deprecated: Use Clone, which leaves bodies packed.
func (a *Arena) Copy(r Ref) (Ref, []byte) {
	n, b := a.Alloc(int(r.Len))
	a.Read(b, r)
	a.copyMarks(n, r)
	return n, b
}

// Body fills dst with the body of message id and, in a watched run, remembers where it lies.
//
// Deprecated: Use NewBody, which takes no memory for the bytes.
func (w *World) Body(dst Ref, id MsgID) {
	FillBody(w.Arena.Bytes(dst), id)
	if w.watch != nil && w.Watched(id) {
		w.Arena.Mark(dst, id)
	}
}
