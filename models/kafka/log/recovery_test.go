package log

import (
	"encoding/binary"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/sim"
)

// These tests follow LogLoader.load and recoverLog, LogSegment.recover, UnifiedLog.truncateTo and rebuildProducerState,
// and LeaderEpochFileCache.assign of Kafka 3.9.

// segmented has four segments of two batches with one record each; batch i is of epoch i/2 and from the idempotent producer 7.
func segmented(t *testing.T) *rig {
	r := newRig(t, 1, DefaultOptions())
	r.opt.SegmentBytes, r.opt.IndexInterval = 400, 1
	r.start()
	for i := range int32(8) {
		b := r.idempotent(1, 100, 7, 0, i)
		r.do(func(l *Log) {
			_, err := l.AppendAsLeader(b, i/2, r.now)
			require.NoError(t, err)
			l.SetHighWatermark(l.End())
		})
	}
	require.Len(t, r.log().segments, 4)
	r.wait(sim.Second)
	return r
}

func (r *rig) truncate(to int64) (gone int64) {
	r.do(func(l *Log) {
		var err error
		gone, err = l.TruncateTo(to, WhyTruncated, r.now)
		require.NoError(r.t, err)
	})
	return gone
}

// resends reports whether the producer's batch with a sequence number is taken for a duplicate.
func (r *rig) resends(seq int32) (duplicate bool) {
	b := r.idempotent(1, 100, 7, 0, seq)
	r.do(func(l *Log) {
		info, err := l.AppendAsLeader(b, 9, r.now)
		require.NoError(r.t, err)
		duplicate = info.Duplicate
	})
	return duplicate
}

func TestTruncationTakesEveryOffsetOfTheLogBack(t *testing.T) {
	for _, c := range []struct{ start, to, gone int64 }{
		{start: 0, to: 3, gone: 5},
		{start: 0, to: 0, gone: 8},
		{start: 5, to: 3, gone: 3}, // below the log start offset, which moves back too
	} {
		r := segmented(t)
		r.do(func(l *Log) {
			require.NoError(t, l.FlushNow())
			l.start = c.start
		})
		require.Equal(t, c.gone, r.truncate(c.to))
		l := r.log()
		require.Equal(t, []int64{min(c.start, c.to), c.to, c.to, c.to}, []int64{l.start, l.end, l.hw, l.recovery})
		require.Len(t, l.epochs.entries, int(c.to+1)/2)
		r.kill()
		require.Equal(t, c.to, r.log().End())
	}
}

func TestTruncationAtTheEndDropsOnlyAnEmptyEpoch(t *testing.T) {
	r := segmented(t)
	r.do(func(l *Log) { require.NoError(t, l.AssignEpoch(9, 8)) })
	require.Zero(t, r.truncate(9))
	require.Equal(t, int64(8), r.log().End())
	require.Equal(t, int32(3), r.log().LatestEpoch())
}

func TestTruncationBelowTheFirstSegmentBeginsAnew(t *testing.T) {
	r := segmented(t)
	r.do(func(l *Log) { require.NoError(t, l.TruncateFully(20, WhyRetention, r.now)) })
	require.Empty(t, r.log().epochs.entries)
	require.LessOrEqual(t, r.log().recovery, int64(8))
	r.truncate(10)
	require.Equal(t, []int64{10, 10}, []int64{r.log().segments[0].base, r.log().End()})
}

func TestFullTruncationWritesTheEpochCheckpointEvenWithoutEpochs(t *testing.T) {
	r := newRig(t, 1, DefaultOptions())
	r.start()
	r.host.Disk(0).Fail(sim.OpWrite, epochFile+"*", 100)
	r.do(func(l *Log) { require.ErrorIs(t, l.TruncateFully(20, WhyRetention, r.now), ErrStorage) })
}

func TestProducerStateFollowsATruncation(t *testing.T) {
	for _, to := range []int32{1, 2, 3, 4} {
		r := segmented(t)
		r.truncate(int64(to))
		require.True(t, r.resends(to-1), to)
		require.False(t, r.resends(to), to)
	}
}

func TestProducerStateIsRebuiltWithoutAUsableSnapshot(t *testing.T) {
	r := segmented(t)
	r.stop()
	require.NotZero(t, r.host.Disk(0).Corrupt("**/*.snapshot", sim.DamageFlip, 8, 1))
	r.start()
	require.NoError(t, r.err)
	require.True(t, r.resends(7))
}

func TestOnlyTheNewestSnapshotAndThoseOfSegmentsOutliveARestart(t *testing.T) {
	r := segmented(t)
	r.truncate(7)
	r.stop()
	r.start()
	r.resends(7)
	r.stop()
	r.start()
	require.Equal(t, []int64{2, 4, 6, 8}, r.log().snapshots())
}

func TestRecoveryScansOnlyFromTheRecoveryPointAndOnlyAfterACrash(t *testing.T) {
	r := segmented(t)
	r.do(func(l *Log) { require.NoError(t, l.d.CheckpointRecoveryPoints()) })
	r.kill()
	require.Equal(t, Recovery{Segments: 1, Scanned: r.log().active().size(), Offsets: None, why: WhyRecovery}, r.rec)
	require.Equal(t, int64(6), r.log().recovery)
	r.stop()
	r.start()
	require.Equal(t, Recovery{Offsets: None}, r.rec)
	require.Equal(t, int64(8), r.log().recovery)
}

func TestRecoveryRebuildsTheIndexesAsTheyWere(t *testing.T) {
	r := segmented(t)
	index := func() []int64 {
		s := r.log().active()
		offset, position := s.index.lookup(7)
		return []int64{offset, position, s.maxTS, s.maxTSOffset}
	}
	before := index()
	r.kill()
	require.Equal(t, before, index())
}

func TestIndexWithoutItsSegmentIsDeleted(t *testing.T) {
	r := segmented(t)
	path := r.log().path
	r.stop()
	fs := r.host.Disk(0).FS()
	require.NoError(t, fs.Remove(path+"/00000000000000000000.log", "test"))
	r.start()
	require.False(t, fs.Exists(path+"/00000000000000000000.index"))
	require.Equal(t, int64(2), r.log().Start())
	require.Equal(t, EpochEntry{1, 2}, r.log().epochs.entries[0])
}

func TestEpochCacheSaysWhetherItChanged(t *testing.T) {
	c := EpochCache{}
	// assign(epoch, start offset) changes nothing if the latest entry has that epoch and begins no later.
	require.Equal(t, []bool{true, false, false, true, true}, []bool{c.assign(0, 0), c.assign(0, 0), c.assign(0, 1), c.assign(2, 5), c.assign(3, 7)})
	require.Panics(t, func() { c.assign(-1, 0) })
	require.Panics(t, func() { c.assign(0, -1) })
	// A truncation is a change only if it moves or removes an entry.
	require.Equal(t, []bool{false, true, false, true, false},
		[]bool{c.truncateFromStart(0), c.truncateFromStart(1), c.truncateFromStart(0), c.truncateFromStart(5), c.truncateFromEnd(8)})
	require.Equal(t, []EpochEntry{{2, 5}, {3, 7}}, c.entries)
	for offset, want := range map[int64]int32{4: None, 5: 2, 6: 2, 7: 3} { //mqsim:unordered each on its own
		got, _ := c.EpochAt(offset)
		require.Equal(t, want, got)
	}
}

func TestEpochThatBeginsEarlierReplacesItsEntry(t *testing.T) {
	c := EpochCache{entries: []EpochEntry{{2, 5}}}
	require.True(t, c.assign(2, 3))
	require.Equal(t, []EpochEntry{{2, 3}}, c.entries)
}

const partitionPath = dataDir + "/t0-0"

// text is the content of a file of the partition.
func (r *rig) text(name string) string {
	b, _, err := readText(&volume{FS: r.host.Disk(0).FS()}, partitionPath+"/"+name)
	require.NoError(r.t, err)
	return string(b)
}

// lose deletes the one file that has a name.
func (r *rig) lose(name string) {
	require.Equal(r.t, 1, r.host.Disk(0).Corrupt(name, sim.DamageDelete, 0, 0))
}

func TestOfflineDirectoryOpensAndTruncatesNothing(t *testing.T) {
	r := segmented(t)
	r.do(func(l *Log) {
		require.ErrorIs(t, l.fail(sim.ErrIO), ErrStorage)
		_, _, err := l.d.Open("t0", 1, r.opt, r.now)
		require.ErrorIs(t, err, ErrStorage)
		_, err = l.TruncateTo(3, WhyTruncated, r.now)
		require.ErrorIs(t, err, ErrStorage)
		require.ErrorIs(t, l.TruncateFully(20, WhyTruncated, r.now), ErrStorage)
		require.Equal(t, int64(8), l.End())
		require.Equal(t, []string{"t0-0"}, l.d.Partitions())
	})
}

func TestTruncationAtTheEndWritesOnlyTheEpochsThatChanged(t *testing.T) {
	r := segmented(t)
	epochs, writes := r.text(epochFile), 0
	r.point = func() { writes++ }
	r.truncate(8)
	require.Zero(t, writes)
	r.do(func(l *Log) { require.NoError(t, l.AssignEpoch(9, 8)) })
	r.truncate(8)
	r.wait(sim.Second)
	require.Equal(t, epochs, r.text(epochFile))
}

func TestPartitionKeepsItsFirstTopicID(t *testing.T) {
	r := newRig(t, 1, DefaultOptions())
	r.opt.TopicID = "first"
	r.start()
	r.opt.TopicID = "second"
	r.kill()
	require.Equal(t, "version: 0\ntopic_id: first\n", r.text(partitionFile))
}

func TestActiveSegmentWithoutAnIndexIsRecoveredOnce(t *testing.T) {
	for _, clean := range []bool{true, false} {
		r := segmented(t)
		r.do(func(l *Log) { require.NoError(t, l.d.CheckpointRecoveryPoints()) })
		if clean {
			r.stop()
		}
		r.lose("00000000000000000006.index")
		r.kill()
		require.Equal(t, 1, r.rec.Segments, "clean: %v", clean)
	}
}

func TestRecoveryPointAfterACleanStopIsTheEndUnlessTheLogWasDeleted(t *testing.T) {
	r := segmented(t)
	r.stop()
	r.lose(recoveryPointFile)
	r.start()
	require.Equal(t, int64(8), r.log().RecoveryPoint())

	r.stop()
	starts := AppendOffsets(nil, []OffsetEntry{{"t0", 0, 10}})
	require.NoError(t, writeAtomic(&volume{FS: r.host.Disk(0).FS()}, dataDir, logStartFile, starts, false))
	r.start()
	require.Equal(t, []int64{10, 8}, []int64{r.log().End(), r.log().RecoveryPoint()})
}

func TestLoadingStoresTheEpochsThatItCorrects(t *testing.T) {
	for _, c := range []struct {
		name   string
		change func(*rig)
		want   string
	}{
		{"an empty epoch", func(r *rig) { r.do(func(l *Log) { require.NoError(t, l.AssignEpoch(9, 8)) }) }, "0\n4\n0 0\n1 2\n2 4\n3 6\n"},
		{"a lost segment", func(r *rig) { r.lose("00000000000000000000.log") }, "0\n3\n1 2\n2 4\n3 6\n"},
		{"a lost checkpoint", func(r *rig) { r.lose(epochFile) }, "0\n4\n0 0\n1 2\n2 4\n3 6\n"},
	} {
		r := segmented(t)
		c.change(r)
		r.kill()
		require.Equal(t, c.want, r.text(epochFile), c.name)
	}
}

func TestLoadingSyncsCorrectedEpochsExceptIn37(t *testing.T) {
	for _, era := range []EpochFlush{EpochFlushInline, EpochFlushNoSync, EpochFlushBackground} {
		r := segmented(t)
		r.lose(epochFile)
		r.opt.EpochFlush = era
		r.kill()
		f := r.host.Disk(0).FS().Open(partitionPath + "/" + epochFile)
		require.Equal(t, era != EpochFlushNoSync, f.Durable() == f.Size(), era)
	}
}

func TestRecoveryThatFindsNoNewEpochLeavesTheCheckpointAlone(t *testing.T) {
	r := segmented(t)
	r.host.Disk(0).Fail(sim.OpWrite, epochFile+"*", 100)
	r.kill()
	require.NoError(t, r.err)
}

func TestReadErrorWhileLoadingIsNotTakenForDamage(t *testing.T) {
	for _, files := range []string{"*.log", "*.snapshot"} {
		r := segmented(t)
		r.host.Disk(0).Fail(sim.OpRead, files, 100)
		r.kill()
		require.ErrorIs(t, r.err, ErrStorage, files)
	}
}

// The checksum of a batch does not cover its base offset. The cut is mqsim's own simplification: LogSegment.recover keeps such a
// batch, and LogLoader.recoverLog empties the whole segment if the offset index refuses it.
func TestRecoveryCutsAtABatchThatRepeatsAnOffset(t *testing.T) {
	r := segmented(t)
	last := r.log().active()
	require.NoError(t, last.file.WriteAt(last.size()/2, binary.BigEndian.AppendUint64(nil, 6)))
	r.kill()
	require.Equal(t, []any{int64(7), whyHole}, []any{r.log().End(), r.rec.why})
}

func TestCutAtADamagedBatchIsBlamedOnTheDamage(t *testing.T) {
	r := segmented(t)
	require.Equal(t, 1, r.host.Disk(0).Corrupt("00000000000000000006.log", sim.DamageFlip, 100, 1))
	r.kill()
	require.Equal(t, []any{int64(6), WhyCorrupted}, []any{r.log().End(), r.rec.why})
}

// oneSegment has eight batches of one size, whose timestamps are so many milliseconds apart.
func oneSegment(t *testing.T, apart int64) *rig {
	r := newRig(t, 1, DefaultOptions())
	r.start()
	for range 8 {
		r.now += apart - 10 // a batch adds 10
		r.append(1, 100, 0)
	}
	return r
}

func TestRecoveryIndexesABatchAfterMoreThanTheInterval(t *testing.T) {
	r := oneSegment(t, 10)
	size := uint32(r.log().Size() / 8)
	r.opt.IndexInterval = int64(size)
	r.kill()
	require.Equal(t, []offsetEntry{{2, 2 * size}, {4, 4 * size}, {6, 6 * size}}, r.log().active().index.entries)
}

// This is mqsim's own simplification: LogSegment.recover throws at a full index, and the broker does not start.
func TestRecoveryStopsIndexingWhenEitherIndexIsFull(t *testing.T) {
	for _, c := range []struct {
		apart   int64
		entries int
	}{
		{apart: 10, entries: 2}, // the time index is full first
		{apart: 0, entries: 4},  // equal timestamps share an entry, so the offset index is full first
	} {
		r := oneSegment(t, c.apart)
		r.opt.IndexInterval, r.opt.IndexBytes = 1, 36 // four offsets; two times and the one that closes the segment
		r.kill()
		require.Equal(t, int64(8), r.log().End())
		require.Len(t, r.log().active().index.entries, c.entries)
	}
}

func TestLargestTimestampBelongsToTheFirstBatchThatHasIt(t *testing.T) {
	r := oneSegment(t, 0)
	r.kill()
	require.Zero(t, r.log().active().maxTSOffset)
}

// startAt raises the log start offset and stores it, with the recovery point.
func (r *rig) startAt(offset int64) {
	r.wait(sim.Second)
	r.do(func(l *Log) {
		require.NoError(r.t, l.AdvanceStart(offset))
		require.NoError(r.t, l.d.CheckpointLogStarts())
		require.NoError(r.t, l.d.CheckpointRecoveryPoints())
	})
}

func TestLogThatEndsAtItsStartKeepsItsSegments(t *testing.T) {
	r := segmented(t)
	r.startAt(8)
	r.kill()
	require.Equal(t, []int64{0, 2, 4, 6}, r.log().SegmentBases())
}

func TestRecoveryForgetsAProducerWhoseBatchesAreBelowTheLogStart(t *testing.T) {
	r := segmented(t)
	r.append(1, 100, 3)
	r.startAt(8)
	r.kill()
	require.Zero(t, r.log().Producers().Len())
}

func TestSnapshotRemembersOnlyTheLastBatchOfAProducer(t *testing.T) {
	r := newRig(t, 1, DefaultOptions())
	r.start()
	require.NoError(t, r.sends(0, 0))
	require.NoError(t, r.sends(0, 1))
	r.stop()
	r.start()
	require.True(t, r.resends(1))
	require.ErrorIs(t, r.sends(0, 0), ErrOutOfOrderSequence)
}

func TestLogWithoutProducersIsNotScannedForThem(t *testing.T) {
	r := oneSegment(t, 10)
	r.host.Disk(0).Fail(sim.OpRead, "*.log", 100)
	r.do(func(l *Log) { require.NoError(t, l.rebuildProducers(r.now)) })
}

func TestProducerStateAsOfAnOffsetReadsNothingFromThereOn(t *testing.T) {
	for _, end := range []int64{3, 4} {
		r := segmented(t)
		r.host.Disk(0).Fail(sim.OpRead, "00000000000000000004.log", 100)
		r.do(func(l *Log) { require.NoError(t, l.loadProducers(l.segments, 0, end, r.now)) })
		require.EqualValues(t, end-1, r.log().Producers().Active()[0].LastSequence)
	}
}
