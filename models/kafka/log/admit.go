package log

import (
	"encoding/binary"
	"hash/crc32"

	"github.com/mqsim/mqsim/sim"
)

// Admit puts a batch into the arena that an outside client has encoded, as its header says no leader has had it yet: some
// libraries leave other numbers where the leader's will stand. The checksum, which does not cover these, is checked here
// once for all replicas, and so are the records.
func Admit(a *sim.Arena, encoded []byte) (Batch, error) {
	if len(encoded) < HeaderSize {
		return Batch{}, ErrCorruptMessage
	}
	h := (*Header)(encoded)
	switch {
	case h.Magic() != magicV2 || h.Size() != int64(len(encoded)):
		return Batch{}, ErrCorruptMessage
	case crc32.Checksum(encoded[atAttributes:], castagnoli) != h.CRC():
		return Batch{}, ErrCorruptMessage
	case h.Count() <= 0 || h.LastOffsetDelta() != h.Count()-1 || h.Control():
		return Batch{}, ErrInvalidRecord
	}
	b, bytes := a.Alloc(len(encoded))
	copy(bytes, encoded)
	binary.BigEndian.PutUint64(bytes[atBaseOffset:], 0)
	binary.BigEndian.PutUint32(bytes[atLeaderEpoch:], 1<<32-1)
	r := RecordsOf(a, b)
	newest := int64(None)
	for next := int64(0); r.Next(); next++ {
		if r.Record.Offset != next || !r.Record.sound() {
			return Batch{}, ErrInvalidRecord
		}
		newest = max(newest, r.Record.Timestamp())
	}
	if r.Err() != nil && r.Err() != ErrCompressed {
		return Batch{}, ErrInvalidRecord
	}
	if r.Err() == nil && newest != h.MaxTimestamp() { // brokers correct it (LogValidator)
		binary.BigEndian.PutUint64(bytes[atMaxTimestamp:], uint64(newest))
		putCRC(bytes)
	}
	a.MarkVerified(b)
	return b, nil
}

// HeaderOf is the header of a batch in the arena.
func HeaderOf(a *sim.Arena, b Batch) *Header { return headerOf(a, b) }
