package store

import (
	"fmt"
	"math"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/sim"
)

// These tests follow CommitLog.recoverNormally, recoverAbnormally and GroupCommitService, and DefaultMessageStore.start of RocketMQ 4.9;
// recoverNormally and DefaultMessageStore.truncateDirtyFiles of 5.3; and commitLogRecoverMaxNum of 5.5.

// stored has that many records of about 1 KB, seven in each file, all dispatched.
func stored(t *testing.T, records int, change func(*Options)) *rig {
	opt := smallOptions()
	if change != nil {
		change(&opt)
	}
	r := newRig(t, 1, opt)
	r.start()
	for range records {
		r.put("T", 0, 1000, nil)
		r.wait(5 * sim.Millisecond)
	}
	return r
}

func (r *rig) restart() {
	r.stop()
	r.start()
}

func TestImpossibleFileSizesAreRefused(t *testing.T) {
	// This check is mqsim's own: a CommitLog file holds a record and the blank at its end, and a ConsumeQueue file whole entries.
	for _, c := range []struct {
		log, queue int64
		ok         bool
	}{
		{log: Overhead + blankSize, queue: EntrySize, ok: true},
		{log: Overhead + blankSize - 1, queue: EntrySize, ok: false},
		{log: 4096, queue: 0, ok: false},
		{log: 4096, queue: EntrySize + 1, ok: false},
	} {
		r := stored(t, 0, func(o *Options) { o.FileSize, o.QueueFileSize = c.log, c.queue })
		require.Equal(t, c.ok, r.err == nil, "%+v", c)
	}
}

func TestCleanRestartReadsTheLastFilesOnly(t *testing.T) {
	for name, c := range map[string]struct { //mqsim:unordered each on its own
		change func(*Options)
		first  int64
	}{
		"three files":            {nil, 3}, // the file that is allocated ahead is one of them
		"commitLogRecoverMaxNum": {func(o *Options) { o.RecoverFiles = 2 }, 4},
		"a larger limit":         {func(o *Options) { o.RecoverFiles = 9 }, 3},
		"from the last dispatch": {func(o *Options) { o.DispatchOnRecover = true }, 5},
	} {
		r := stored(t, 38, c.change)
		r.restart()
		require.Equal(t, c.first*r.opt.FileSize, r.rec.From, name)
		require.Zero(t, r.rec.Dispatched, name)
		require.Len(t, r.queued("T", 0), 38, name)
	}
}

func TestCleanRestartDispatchesWhatTheQueuesLackSince532(t *testing.T) {
	r := stored(t, 10, func(o *Options) { o.DispatchOnRecover = true })
	r.do(func(s *Store) { require.NoError(t, s.Queue("T", 0).truncateAt(0)) })
	r.restart()
	require.Equal(t, int64(10), r.rec.Dispatched)
	require.Len(t, r.queued("T", 0), 10)
}

func TestRecoveryAfterACrashBeginsAtTheLastFileBeforeTheCheckpoint(t *testing.T) {
	r := stored(t, 20, nil)
	s := r.s()
	first := func(file int) int64 {
		at, err := firstTime(s.log.files[file].f, 0)
		require.NoError(t, err)
		return at
	}
	// The checkpoint's time, and the file at which recovery begins. StoreCheckpoint.getMinTimestamp subtracts 3 s.
	for checkpoint, want := range map[int64]int{first(2) + 3000: 2, first(2) + 2999: 1, 0: 0} { //mqsim:unordered each on its own
		s.cp.physic, s.cp.logics = checkpoint, checkpoint
		require.Equal(t, want, s.recoverFrom(), checkpoint)
	}
}

func TestFileIsAsOldAsTheFirstRecordOfTheNext(t *testing.T) {
	r := stored(t, 10, nil)
	next, err := firstTime(r.s().log.files[1].f, 0)
	require.NoError(t, err)
	r.wait(sim.Second)
	r.kill()
	files := r.s().log.files
	require.Equal(t, []int64{next, r.b.p.Wall()}, []int64{files[0].modified, files[1].modified})
}

func TestDamagedRecordEndsTheLogAndItsQueues(t *testing.T) {
	r := stored(t, 10, nil)
	size := r.s().MaxOffset() % r.opt.FileSize / 3
	r.stop()
	require.Equal(t, 1, r.host.Disk(0).Corrupt("**/commitlog/00000000000000000000", sim.DamageFlip, 2*size+500, 1))
	r.start()
	require.Equal(t, 2*size, r.s().MaxOffset())
	require.Len(t, r.queued("T", 0), 2)
}

func TestQueuesWithoutALogAreDeleted(t *testing.T) {
	r := stored(t, 3, nil)
	r.stop()
	fs := r.host.Disk(0).FS()
	require.NoError(t, fs.Remove(r.opt.Dir+"/commitlog", "test"))
	r.start()
	require.Empty(t, r.queued("T", 0))
	require.Zero(t, r.put("T", 0, 10, nil).QueueOffset)
}

func TestRecordLongerThanTheScanWindowIsRecovered(t *testing.T) {
	r := stored(t, 0, func(o *Options) { o.FileSize = 8 << 20 })
	for _, size := range []int{scanWindow - 200, 100, scanWindow + 100, 100} {
		r.put("T", 0, size, nil)
	}
	end := r.s().MaxOffset()
	r.kill()
	require.Equal(t, end, r.s().MaxOffset())
}

func TestCutTakesQueuesFlushAndConfirmOffsetBack(t *testing.T) {
	r, size := confirmRig(t, 5)
	r.do(func(s *Store) { s.SetConfirmed(5 * size) })
	r.wait(20 * sim.Second)
	r.do(func(s *Store) {
		require.True(t, s.TruncateTo(5*size))
		require.True(t, s.TruncateTo(2*size))
		require.Equal(t, []int64{2 * size, 2 * size, 2 * size, 2}, []int64{s.Confirmed(), s.log.flushedTo, s.reputFrom, s.Queue("T", 0).Next()})
	})
	require.Len(t, r.queued("T", 0), 2)
}

func TestUnconfirmedRecordsKeepTheirQueueOffsetsAcrossFiles(t *testing.T) {
	for reuse, want := range map[bool]int64{false: 10, true: 0} { //mqsim:unordered each on its own
		r := stored(t, 10, func(o *Options) { o.Confirm, o.ReuseOffsets = true, reuse })
		r.restart()
		require.Equal(t, want, r.put("T", 0, 10, nil).QueueOffset)
	}
}

func TestCleanRestartKeepsTheConfirmOffset(t *testing.T) {
	r, size := confirmRig(t, 5)
	r.do(func(s *Store) { s.SetConfirmed(3 * size) })
	r.wait(sim.Second)
	r.restart()
	require.Equal(t, 3*size, r.s().Confirmed())
}

func TestIndexHoldsRecoveryBackOnlyIfItIsEnabledAndSafe(t *testing.T) {
	s := stored(t, 20, nil).s()
	s.cp.physic, s.cp.logics, s.cp.index = math.MaxInt64, math.MaxInt64, 0
	for _, c := range []struct {
		enabled, safe bool
		file          int
	}{
		{enabled: true, safe: true, file: 0},
		{enabled: true, safe: false, file: 2},
		{enabled: false, safe: true, file: 2},
	} {
		s.opt.IndexEnable, s.opt.IndexSafe = c.enabled, c.safe
		require.Equal(t, c.file, s.recoverFrom(), "%+v", c)
	}
}

func TestRecoveryDoesNotBeginAtAFileWithoutAMagic(t *testing.T) {
	s := stored(t, 20, nil).s()
	s.cp.physic, s.cp.logics = math.MaxInt64, math.MaxInt64
	s.log.files[2].f.Store(atMagic, []byte{0})
	require.Equal(t, 1, s.recoverFrom())
}

func TestCutBehindADamagedRecordIsBlamedOnTheDamage(t *testing.T) {
	r := newRig(t, 1, smallOptions())
	r.w.Watch([]sim.MsgID{sim.NewMsgID(0, 1)})
	r.start()
	r.put("T", 0, 1000, nil)
	r.put("T", 0, 1000, nil)
	log := fileName("store/commitlog", 0)
	require.Equal(t, 1, r.host.Disk(0).Corrupt(log, sim.DamageFlip, 500, 1))
	r.kill()
	var details []string
	for _, note := range r.w.Notes() {
		details = append(details, note.Detail)
	}
	require.Contains(t, details, log+": "+WhyDamage)
}

// Recovery truncates all queues even if they end with the log, and ConsumeQueue.truncateDirtyLogicFiles does not test a file's first entry.
func TestQueueWhoseFileLostItsBytesGoesOnAtOffsetOne(t *testing.T) {
	r := stored(t, 3, nil)
	r.put("T", 1, 10, nil)
	r.stop()
	require.Equal(t, 1, r.host.Disk(0).Corrupt("consumequeue/T/0/*", sim.DamageZero, 0, 3*EntrySize))
	r.start()
	require.EqualValues(t, 1, r.put("T", 0, 10, nil).QueueOffset)
}

func TestStoreStartsAndFlushesOnlyWhenDispatchHasCaughtUp(t *testing.T) {
	r := stored(t, 38, syncFlush)
	disk := r.host.Disk(0)
	r.stop()
	require.Equal(t, 1, disk.Corrupt("consumequeue/T/0/*", sim.DamageDelete, 0, 0))
	r.wait(sim.Minute)
	r.host.PowerOff(sim.CrashAll) // empties the page cache
	unreadable := disk.Fail(sim.OpRead, fileName("commitlog", 0), 100)
	r.opt.Role = Slave
	r.host.PowerOn(sim.Second)
	r.wait(2 * sim.Second)
	if !r.svc.Running() {
		r.svc.Start()
	}
	r.wait(sim.Second)
	require.NoError(t, r.err)
	r.do(func(s *Store) {
		record, _ := s.ReadRange(s.LastFileStart(), int(s.MaxOffset()-s.LastFileStart())/3, nil)
		require.True(t, s.PutRaw(s.MaxOffset(), record))
	})
	r.wait(3 * sim.Second)
	require.False(t, r.b.started)
	require.Less(t, r.s().FlushedOffset(), r.s().MaxOffset())

	disk.Undo(unreadable)
	r.wait(2 * sim.Second)
	require.True(t, r.b.started)
	require.Len(t, r.queued("T", 0), 38)
}

func TestDLedgerStartsNoFlushServiceOfTheCommitLog(t *testing.T) {
	r := newRig(t, 1, ledgerOptions())
	r.start()
	require.False(t, r.s().timed.on || r.s().group.on)
}

func TestPhaseOfDispatchLiesWithinItsInterval(t *testing.T) {
	opt, phases := smallOptions(), map[sim.Time]bool{}
	opt.ReputInterval = 2
	for seed := range uint64(20) {
		r := newRig(t, seed, opt)
		r.start()
		phases[r.s().phase] = true
	}
	require.Equal(t, map[sim.Time]bool{0: true, 1: true}, phases)
}

func syncFlush(o *Options) { o.FlushDisk = SyncFlush }

func (r *rig) await(token uint32) {
	r.put("T", 0, 10, nil)
	r.do(func(s *Store) { s.AwaitFlush(s.WroteOffset(), token) })
}

func TestEachSendOnAStalledDiskTimesOutOnceAtItsOwnTime(t *testing.T) {
	r := stored(t, 1, syncFlush)
	stall := r.host.Disk(0).Stall(sim.OpSync, "**")
	r.await(1)
	r.wait(sim.Second)
	r.await(2)
	r.wait(r.opt.SyncFlushTO - sim.Second/2)
	require.Equal(t, []string{"1=FLUSH_DISK_TIMEOUT"}, r.answers)
	r.host.Disk(0).Undo(stall)
	r.wait(sim.Minute)
	require.Equal(t, []string{"1=FLUSH_DISK_TIMEOUT", "2=PUT_OK"}, r.answers)
	require.EqualValues(t, 1, r.s().stats.FlushTimeouts)
}

func TestSendThatTwoFlushesDoNotCoverIsAFlushTimeout(t *testing.T) {
	// The index is the number of full files before the record. A flush covers one file. From 5.2 on, see RetryFlush.
	for files, want := range []string{"1=PUT_OK", "1=PUT_OK", "1=FLUSH_DISK_TIMEOUT"} {
		r := stored(t, 0, syncFlush)
		r.do(func(s *Store) {
			for range 7*files + 1 {
				m := r.message("T", 0, 1000, nil)
				s.Put(&m)
			}
			s.AwaitFlush(s.WroteOffset(), 1)
		})
		r.wait(sim.Second)
		require.Equal(t, []string{want}, r.answers)
	}
}

func TestLongQueueOfSendsIsAnsweredInOrder(t *testing.T) {
	r := stored(t, 0, func(o *Options) { o.FlushDisk, o.FileSize = SyncFlush, 1<<20 })
	var want []string
	for i := range 700 {
		r.await(uint32(i))
		if i == 400 {
			r.wait(3 * sim.Millisecond)
		}
		want = append(want, fmt.Sprint(i, "=PUT_OK"))
	}
	r.wait(sim.Second)
	require.Equal(t, want, r.answers)
}

func TestSyncFlushAlsoFlushesWhatNobodyWaitsFor(t *testing.T) {
	r := stored(t, 1, syncFlush)
	r.wait(2 * r.opt.GroupCommitTick)
	require.Equal(t, r.s().MaxOffset(), r.s().log.flushedTo)
	require.False(t, r.s().group.ticking)
}

func TestAsyncFlushDoesNotWait(t *testing.T) {
	r := stored(t, 0, nil)
	r.await(1)
	require.Equal(t, []string{"1=PUT_OK"}, r.answers)
}
