package entry

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/internal/consensus"
)

// FuzzHeaders: what is taken for an entry, or for a unit of the index, can be one, and is written again as it was read.
func FuzzHeaders(f *testing.F) {
	h := Header{Size: HeaderSize + 12, Index: 3, Term: 2, Pos: 180}
	b := make([]byte, HeaderSize)
	h.Put(b)
	f.Add(b)
	h.PutUnit(b)
	f.Add(b[:UnitSize])
	f.Add([]byte{0xFF, 0xFF, 0xFF, 0xFF, 0, 0, 0, 8})
	f.Fuzz(func(t *testing.T, b []byte) {
		for _, c := range []struct {
			parse func([]byte) (Header, bool)
			put   func(*Header, []byte)
		}{{Parse, (*Header).Put}, {ParseUnit, (*Header).PutUnit}} {
			h, ok := c.parse(b)
			if !ok {
				continue
			}
			require.GreaterOrEqual(t, h.Size, int32(HeaderSize))
			require.GreaterOrEqual(t, min(h.Index, h.Term, h.Pos), int64(0))
			again := make([]byte, HeaderSize)
			c.put(&h, again)
			back, ok := c.parse(again)
			require.True(t, ok)
			require.Equal(t, h, back)
		}
	})
}

// FuzzProperties: term, vote and commit that a file names are written again as they were read.
func FuzzProperties(f *testing.F) {
	f.Add(Vote(7, 2))
	f.Add(Vote(3, consensus.None))
	f.Add(Checkpoint(12, 9))
	f.Add([]byte("#Tue\r\ncommittedIndex = 4\ncurrTerm=x\n"))
	f.Fuzz(func(t *testing.T, data []byte) {
		if term, vote, ok := ParseVote(data); ok {
			again, whom, ok := ParseVote(Vote(term, vote))
			require.True(t, ok)
			require.Equal(t, term, again)
			require.Equal(t, vote, whom)
		}
		if committed, ok := ParseCheckpoint(data); ok {
			again, ok := ParseCheckpoint(Checkpoint(committed, committed))
			require.True(t, ok)
			require.Equal(t, committed, again)
		}
	})
}
