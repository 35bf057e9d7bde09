package store

import (
	"encoding/binary"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rocketmq/dledger/entry"
	"github.com/mqsim/mqsim/sim"
)

// These tests are of mqsim's own way to read a file in windows. It ends where CommitLog.checkMessageAndReturnSize of RocketMQ 5.3 finds no record.

// rawRecord is a record of that size, without a topic, whose body is zeros.
func rawRecord(size int) []byte {
	b := make([]byte, size)
	binary.BigEndian.PutUint32(b[atTotal:], uint32(size))
	binary.BigEndian.PutUint32(b[atMagic:], magicMessage)
	binary.BigEndian.PutUint32(b[atBodyLen:], uint32(size-Overhead))
	return b
}

// rawEntry is an entry of DLedger around a record.
func rawEntry(record []byte) []byte {
	head := make([]byte, entry.HeaderSize)
	(&entry.Header{Size: int32(entry.HeaderSize + len(record))}).Put(head)
	return append(head, record...)
}

func flipped(b []byte, at int) []byte {
	b[at] ^= 1
	return b
}

// scanned counts the records and the reads of a scan over a file that has zeros behind its content.
func scanned(t *testing.T, head int64, content []byte) (records int, reads uint64) {
	r := stored(t, 0, nil)
	zeros, _ := r.w.Arena.Alloc(scanWindow)
	r.do(func(s *Store) {
		f, err := s.fs.Create("scanned")
		require.NoError(t, err)
		require.NoError(t, f.Append(r.w.Arena.Put(content), zeros, zeros))
		counter := r.host.Disk(0).Slow(sim.OpRead, "scanned", 1, 1)
		_, end, err := scanRecords(s.a, f, f.Size(), false, head, func(int64, *Cursor) { records++ })
		require.NoError(t, err)
		require.Equal(t, Bad, end)
		reads = r.host.Disk(0).Touched(counter)
	})
	return records, reads
}

func TestScanReadsOnOnlyIfItsWindowMayEndWithinARecord(t *testing.T) {
	for _, c := range []struct {
		name    string
		head    int64
		content []byte
		records int
		reads   uint64
	}{
		{"zeros behind a record", 0, rawRecord(200), 1, 1},
		{"a wrong size", 0, flipped(rawRecord(200), atTotal+3), 0, 1},
		{"a record longer than the window", 0, rawRecord(scanWindow + 1), 1, 2},
		{"the window ends within a magic", 0, slices.Concat(rawRecord(scanWindow-7), rawRecord(200)), 2, 2},
		{"the window ends behind what is no magic", 0, rawRecord(scanWindow - 8), 1, 1},
		{"an entry longer than the window", entry.HeaderSize, rawEntry(rawRecord(scanWindow)), 1, 2},
		{"an entry with a wrong magic", entry.HeaderSize, flipped(rawEntry(rawRecord(200)), 0), 0, 1},
		{"an entry without a record", entry.HeaderSize, rawEntry(nil), 0, 1},
	} {
		records, reads := scanned(t, c.head, c.content)
		require.Equal(t, []any{c.records, c.reads}, []any{records, reads}, c.name)
	}
}

func TestScanEndsAtAMagicWithAnyWrongByte(t *testing.T) {
	for i := range 4 {
		records, reads := scanned(t, 0, flipped(rawRecord(200), atMagic+i))
		require.Equal(t, []any{0, uint64(1)}, []any{records, reads}, "byte %d", i)
	}
}
