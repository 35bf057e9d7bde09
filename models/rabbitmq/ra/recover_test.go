package ra_test

import (
	"encoding/binary"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/internal/consensus"
	"github.com/mqsim/mqsim/models/rabbitmq/ra"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// These tests follow ra_log_wal:recover_wal, ra_log_segment:recover_index and ra_snapshot:init of Ra 2.6, which RabbitMQ 3.12 uses.
// The records of meta.dets are mqsim's own. So is ending a segment at any damage, and a write-ahead log at a damaged header: Ra fails on most of those.

// disk is a storage whose member "a" has entries 1 to 3 in its write-ahead log.
type disk struct {
	t    *testing.T
	w    *sim.World
	h    *sim.Host
	prog func() *program
}

const (
	root    = "quorum/rabbit@n1/"
	segment = root + "2F_a/00000001.segment"
)

func newDisk(t *testing.T) *disk {
	d := &disk{t: t}
	d.w, d.h, d.prog = world(t, 1, ra.Options{SegmentMax: 4})
	d.prog().write("a", 1, 3, 1)
	d.w.K.Run(d.w.Now() + sim.Second)
	return d
}

// restart returns what the next process finds of member "a".
func (d *disk) restart() *ra.Log {
	d.h.Service("server").Kill()
	d.h.Service("server").Start()
	d.w.K.Run(d.w.Now() + sim.Second)
	return d.prog().log("a")
}

func (d *disk) read(path string) []byte {
	contents, err := d.prog().FS().Open(path).Contents()
	require.NoError(d.t, err)
	return contents.Append(nil, 0, contents.Len())
}

func (d *disk) put(path string, b []byte) {
	f := d.prog().FS().Open(path)
	if f == nil {
		var err error
		f, err = d.prog().FS().Create(path)
		require.NoError(d.t, err)
	}
	require.NoError(d.t, f.Truncate(0, "test"))
	require.NoError(d.t, f.WriteRefAt(0, d.w.Arena.Put(b)))
}

func flipLast(b []byte) []byte { b[len(b)-1] ^= 1; return b }

func TestTornVoteIsCutOffAndTheOneBeforeCounts(t *testing.T) {
	for _, damage := range []func([]byte) []byte{flipLast, func(b []byte) []byte { return b[: len(b)-1 : len(b)-1] }} {
		d := newDisk(t)
		require.NoError(t, d.prog().log("a").Save(2, 1))
		require.NoError(t, d.prog().log("a").Save(3, 2))
		d.put(root+"meta.dets", damage(d.read(root+"meta.dets")))
		require.Equal(t, consensus.Term(2), d.restart().Term)
		require.NoError(t, d.prog().log("a").Save(4, 2))
		require.Equal(t, consensus.Term(4), d.restart().Term)
	}
}

func TestSegmentEndsAtItsFirstDamagedEntry(t *testing.T) {
	const third, data = 8 + 2*32, 8 + 4*32   // the third place of the index, and its end
	for name, c := range map[string]struct { //mqsim:unordered each on its own
		damage func([]byte) []byte
		left   int // entries; -1: the file is deleted
	}{
		"checksum":       {flipLast, 2},
		"torn entry":     {func(b []byte) []byte { return b[:len(b)-1] }, 2},
		"offset":         {func(b []byte) []byte { b[third+16] = 0xff; return b }, 2},
		"length":         {func(b []byte) []byte { b[third+24] = 1; return b }, 2},
		"unused place":   {func(b []byte) []byte { clear(b[third-32 : third-24]); return b }, 1},
		"not a command":  {func(b []byte) []byte { clear(b[third+24 : third+32]); return b }, 2},
		"only the index": {func(b []byte) []byte { return b[:data] }, 0},
		"torn index":     {func(b []byte) []byte { return b[:data-1] }, -1},
		"torn head":      {func(b []byte) []byte { return b[:7] }, -1},
		"magic":          {func(b []byte) []byte { b[0]++; return b }, -1},
	} {
		d := newDisk(t)
		d.restart()
		d.put(segment, c.damage(d.read(segment)))
		found := 0
		ra.Scan(d.prog().FS(), &d.w.Arena, func(*wire.Command, []byte) { found++ }, nil)
		require.Equal(t, max(c.left, 0), found, name)
		require.Len(t, d.restart().Entries, found, name)
		require.Equal(t, c.left >= 0, d.prog().FS().Exists(segment), name)
	}
}

func TestEntriesBehindADamagedOneStayGoneWhenItIsReplaced(t *testing.T) {
	const secondChecksum = 8 + 32 + 28
	d := newDisk(t)
	d.restart()
	b := d.read(segment)
	b[secondChecksum]++
	d.put(segment, b)
	require.Len(t, d.restart().Entries, 1)
	d.prog().write("a", 2, 1, 2)
	d.w.K.Run(d.w.Now() + sim.Second)
	d.restart() // moves the new entry to the segment
	entries := d.restart().Entries
	require.Len(t, entries, 2)
	require.Equal(t, consensus.Term(2), entries[1].Term)
}

func TestReplacingTheLastPlaceOfASegmentLeavesItsDataAlone(t *testing.T) {
	d := newDisk(t)
	for term := range consensus.Term(2) {
		d.prog().write("a", 4, 1, term+1)
		d.w.K.Run(d.w.Now() + sim.Second)
		d.restart()
		require.Len(t, d.restart().Entries, 4)
		d.put(segment, flipLast(d.read(segment)))
		require.Len(t, d.restart().Entries, 3)
	}
}

func TestWriteAheadLogEndsAtItsFirstDamagedFrame(t *testing.T) {
	const wal, second = root + "00000001.wal", 5 + 5 + len("2F_a") // after the magic and the writer's name, plus the first record
	record := func(b []byte) int { return wire.RecordHead + int(binary.BigEndian.Uint32(b[second+4:])) }
	for name, c := range map[string]struct { //mqsim:unordered each on its own
		damage func([]byte) []byte
		left   int
	}{
		"checksum":       {flipLast, 2},
		"torn":           {func(b []byte) []byte { return b[:len(b)-1] }, 2},
		"magic":          {func(b []byte) []byte { b[0]++; return b }, 0},
		"length":         {func(b []byte) []byte { b[len(b)-record(b)+4] = 1; return b }, 2},
		"unknown writer": {func(b []byte) []byte { b[second+record(b)+2] = 1; return b }, 1},
		"writer's high":  {func(b []byte) []byte { b[second+record(b)] |= 1; return b }, 1},
	} {
		d := newDisk(t)
		d.put(wal, c.damage(d.read(wal)))
		require.Len(t, d.restart().Entries, c.left, name)
	}
}

// ra_log_wal:is_last_record drops a record with a wrong checksum only if fewer than 13 bytes, or 13 zeros, follow it.
func TestWrongChecksumBeforeTheLastRecordIsRefused(t *testing.T) {
	const wal = root + "00000001.wal"
	for after, want := range map[string]error{ //mqsim:unordered each on its own
		strings.Repeat("x", 12):          nil,
		strings.Repeat("x", 13):          ra.ErrChecksum,
		strings.Repeat("\x00", 12) + "x": ra.ErrChecksum,
		strings.Repeat("\x00", 13) + "x": nil,
	} {
		d := newDisk(t)
		d.put(wal, append(flipLast(d.read(wal)), after...))
		for range 2 { // a refusal leaves the file for the next boot
			_, err := ra.Recover(d.prog(), d.prog().opt)
			require.ErrorIs(t, err, want, "%q", after)
		}
	}
}

// ra_log_wal:validate_checksum takes a checksum of zero for none, so a hole does not keep a node from booting.
func TestRecordWithoutAChecksumIsNotRefused(t *testing.T) {
	const wal, first = root + "00000001.wal", 5 + 5 + len("2F_a") // after the magic and the writer's name
	d := newDisk(t)
	file := d.read(wal)
	clear(file[first : first+wire.RecordHead])
	d.put(wal, file)

	_, err := ra.Recover(d.prog(), d.prog().opt)
	require.NoError(t, err)
}

func TestWriteAheadLogEndsAtAnEntryThatIsNoCommand(t *testing.T) {
	d := newDisk(t)
	e, _ := ra.Seal(&d.w.Arena, nil, 4, 1, &wire.Command{Kind: 0xff})
	d.prog().log("a").Write(4, []wire.Entry{e})
	d.w.K.Run(d.w.Now() + sim.Second)
	require.Len(t, d.restart().Entries, 3)
}

func TestFramesEndWhereTheVisitorSays(t *testing.T) {
	d, visits := newDisk(t), 0
	wal := sim.NewContents(&d.w.Arena, d.w.Arena.Put(d.read(root+"00000001.wal")))
	_, err := ra.Frames(wal, func(string, consensus.Index, consensus.Term, int, []byte) bool { visits++; return false })
	require.NoError(t, err)
	require.Equal(t, 1, visits)
}

func TestEntriesAfterAGapOrOfADeletedMemberAreDropped(t *testing.T) {
	d := newDisk(t)
	d.prog().write("b", 1, 1, 1)
	d.prog().write("a", 5, 1, 1)
	d.w.K.Run(d.w.Now() + sim.Second)
	d.prog().log("b").Delete("deleted")
	require.Len(t, d.restart().Entries, 3)
	require.Nil(t, d.prog().s.Find("b"))
	require.Equal(t, 3, int(binary.BigEndian.Uint64(d.read(segment)[8+2*32:])))
	require.Zero(t, binary.BigEndian.Uint64(d.read(segment)[8+3*32:]), "entry 5 is not copied to the segment")
}

func TestNewWriteAheadLogGetsTheNextNumber(t *testing.T) {
	d := newDisk(t)
	d.put(root+"00000109.wal", nil)
	d.put(root+"copy.wal", nil) // has no number
	d.restart()
	require.True(t, d.prog().FS().Exists(root+"00000110.wal"))
}

func TestNewestWholeSnapshotCountsAndReleasesItsSegments(t *testing.T) {
	const snapshots = root + "2F_a/snapshots/"
	d := newDisk(t)
	l := d.restart()
	require.NoError(t, l.Compact(1, 1, nil, extentsOf(&d.w.Arena, "old")))
	old := d.read(snapshots + d.prog().FS().List(snapshots[:len(snapshots)-1])[0] + "/snapshot.dat")
	require.NoError(t, l.Compact(2, 1, nil, extentsOf(&d.w.Arena, "new")))
	d.put(snapshots+"0/snapshot.dat", old)
	d.put(snapshots+"x/snapshot.dat", old)
	d.put(snapshots+"y/snapshot.dat", old[:9])
	l = d.restart()
	require.Equal(t, "new", string(l.Snapshot.Data().Bytes(0, 100)))
	require.Equal(t, uint64(3), l.Entries[0].Cmd.Seq)
	require.NoError(t, l.Compact(2, 1, nil, nil))
	require.Len(t, d.restart().Entries, 1, "the segment still has entry 3")
}

func TestFullSegmentStaysUntilASnapshotCoversItsLastEntry(t *testing.T) {
	d := newDisk(t)
	d.prog().write("a", 4, 1, 1)
	d.w.K.Run(d.w.Now() + sim.Second)
	d.restart()
	for _, index := range []consensus.Index{3, 4} {
		require.NoError(t, d.restart().Compact(index, 1, nil, nil))
		require.Equal(t, index < 4, d.prog().FS().Exists(segment))
	}
}
