// Package entry is how openmessaging/dledger 0.3.1.2 writes its files: a list of entries, an index with a unit
// of fixed size for each, and two small Java properties files. Entries count from 0 here and from 1 in package
// consensus.
//
// Sources: DLedgerEntry.java, DLedgerEntryCoder.java, DLedgerMmapFileStore.java, MmapFileList.java and
// MemberState.java of io.openmessaging.storage.dledger.
package entry

import (
	"encoding/binary"
	"fmt"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/models/internal/consensus"
	"github.com/mqsim/mqsim/sim"
)

// FlushEvery and SaveEvery are how often dirty files are flushed and the checkpoint is written
// (flushFileInterval and checkPointInterval of DLedgerConfig.java).
const (
	FlushEvery = 10 * sim.Millisecond
	SaveEvery  = 3 * sim.Second
)

const (
	// HeaderSize is what stands before each body: magic, size, index, term, position, channel, chain CRC, body
	// CRC, body length. The three fields before the body length are written as 0.
	HeaderSize = 48
	// Magic begins an entry and a unit of the index (DLedgerMmapFileStore.CURRENT_MAGIC).
	Magic = 1
	// Blank begins the filler at the end of a file; the size of the rest follows (MmapFileList.BLANK_MAGIC_CODE).
	Blank = 0xFFFFFFFF
	// BlankSize is what an entry has to leave free for the filler (MmapFileList.MIN_BLANK_LEN).
	BlankSize = 8
	// UnitSize is that of a unit of the index: magic, position, size, index, term.
	UnitSize = 32
)

// Header is the header of an entry. Size counts it and the body.
type Header struct {
	Size             int32
	Index, Term, Pos int64
}

// Parse reads a header; false if there is none.
func Parse(b []byte) (Header, bool) {
	be := binary.BigEndian
	if len(b) < HeaderSize || be.Uint32(b) != Magic {
		return Header{}, false
	}
	h := Header{int32(be.Uint32(b[4:])), int64(be.Uint64(b[8:])), int64(be.Uint64(b[16:])), int64(be.Uint64(b[24:]))}
	return h, h.possible()
}

// possible says whether a header can be one: damaged bytes give sizes and places that nothing has.
func (h *Header) possible() bool { return h.Size >= HeaderSize && min(h.Index, h.Term, h.Pos) >= 0 }

// Put encodes the header.
func (h *Header) Put(b []byte) {
	be := binary.BigEndian
	be.PutUint32(b, Magic)
	be.PutUint32(b[4:], uint32(h.Size))
	be.PutUint64(b[8:], uint64(h.Index))
	be.PutUint64(b[16:], uint64(h.Term))
	be.PutUint64(b[24:], uint64(h.Pos))
	clear(b[32:44])
	be.PutUint32(b[44:], uint32(h.Size-HeaderSize))
}

// ParseUnit reads a unit of the index; false if there is none.
func ParseUnit(b []byte) (Header, bool) {
	be := binary.BigEndian
	if len(b) < UnitSize || be.Uint32(b) != Magic {
		return Header{}, false
	}
	h := Header{Pos: int64(be.Uint64(b[4:])), Size: int32(be.Uint32(b[12:])), Index: int64(be.Uint64(b[16:])), Term: int64(be.Uint64(b[24:]))}
	return h, h.possible()
}

// PutUnit encodes the unit of the index.
func (h *Header) PutUnit(b []byte) {
	be := binary.BigEndian
	be.PutUint32(b, Magic)
	be.PutUint64(b[4:], uint64(h.Pos))
	be.PutUint32(b[12:], uint32(h.Size))
	be.PutUint64(b[16:], uint64(h.Index))
	be.PutUint64(b[24:], uint64(h.Term))
}

// Checkpoint is the file of that name: the newest entry and the newest committed one.
func Checkpoint(end, committed int64) []byte {
	return fmt.Appendf(nil, "endIndex=%d\ncommittedIndex=%d\n", end, committed)
}

// ParseCheckpoint reads the committed index.
func ParseCheckpoint(data []byte) (committed int64, ok bool) {
	return property(string(data), "committedIndex")
}

// Vote is the file currterm (MemberState.persistTerm).
func Vote(t consensus.Term, vote consensus.Member) []byte {
	text := fmt.Appendf(nil, "currTerm=%d\n", t)
	if vote != consensus.None {
		text = fmt.Appendf(text, "voteLeader=n%d\n", vote-1)
	}
	return text
}

// ParseVote reads it.
func ParseVote(data []byte) (t consensus.Term, vote consensus.Member, ok bool) {
	text := strings.Replace(string(data), "voteLeader=n", "voteLeader=", 1)
	n, ok := property(text, "currTerm")
	if v, voted := property(text, "voteLeader"); voted {
		vote = consensus.Member(v + 1)
	}
	return consensus.Term(max(n, 0)), vote, ok
}

// property reads one number of a Java properties file.
func property(text, key string) (int64, bool) {
	for line := range strings.Lines(text) {
		if k, v, _ := strings.Cut(strings.TrimSpace(line), "="); k == key {
			n, err := strconv.ParseInt(v, 10, 64)
			return n, err == nil
		}
	}
	return -1, false
}
