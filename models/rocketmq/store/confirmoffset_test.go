package store

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/sim"
)

// These tests follow CommitLog (recoverNormally, recoverAbnormally), ConsumeQueueStore.compensateForHA,
// DefaultMessageStore.truncateFiles and AutoSwitchHAService.truncateInvalidMsg of RocketMQ 5.3.

// confirmRig is the store of a slave in controller mode with n messages of 1000 bytes that its master sent.
func confirmRig(t *testing.T, n int) (*rig, int64) {
	m := newRig(t, 1, smallOptions())
	m.start()
	for range n {
		m.put("T", 0, 1000, nil)
	}
	opt := smallOptions()
	opt.Role, opt.Confirm, opt.CheckpointEvery = Slave, true, sim.Second
	r := newRig(t, 2, opt)
	r.w.Arena = m.w.Arena
	r.start()
	refs, size := m.s().ReadRange(0, 8000, nil)
	r.do(func(s *Store) { s.PutRaw(0, refs) })
	return r, int64(size) / int64(n)
}

// Consumers see what is confirmed, also if the confirm offset lies within a record, and a new master gives no queue
// offset out again that a record behind it has.
func TestDispatchEndsAtTheConfirmOffset(t *testing.T) {
	r, size := confirmRig(t, 5)
	r.wait(2 * sim.Millisecond)
	require.Empty(t, r.queued("T", 0))
	r.do(func(s *Store) { s.SetConfirmed(2*size + 10) })
	r.wait(2 * sim.Millisecond)
	require.Len(t, r.queued("T", 0), 2)
	require.Equal(t, int64(-1), r.s().Stuck())
	r.do(func(s *Store) { s.recoverOffsets() })
	require.Equal(t, int64(5), r.s().Queue("T", 0).Next())
	r.do(func(s *Store) { s.ConfirmAll(true) })
	r.wait(2 * sim.Millisecond)
	require.Len(t, r.queued("T", 0), 5)
}

// TestConfirmOffsetAfterPowerLoss: with asynchronous flushes the log may end before the confirm offset of the
// checkpoint. The offset is that of the last record that was found and was confirmed then, and what replication
// brings next is not visible before it is confirmed (#6703).
func TestConfirmOffsetAfterPowerLoss(t *testing.T) {
	r, size := confirmRig(t, 5)
	r.do(func(s *Store) { s.SetConfirmed(4 * size) })
	r.wait(1500 * sim.Millisecond) // the checkpoint is on the disk, the log is not flushed for less than four pages
	r.power(sim.CrashAll)
	require.LessOrEqual(t, r.s().Confirmed(), r.s().MaxOffset())
	require.Zero(t, r.s().Confirmed()%size)
	require.Equal(t, int(r.s().Confirmed()/size), len(r.queued("T", 0)))

	r, size = confirmRig(t, 5)
	r.do(func(s *Store) { s.SetConfirmed(3*size + 1) })
	r.wait(1500 * sim.Millisecond)
	r.kill()
	require.Equal(t, 5*size, r.s().MaxOffset(), "a kill loses nothing")
	require.Equal(t, 3*size, r.s().Confirmed())
	require.Len(t, r.queued("T", 0), 3)
}

// TestTruncatedTailComesBack: cutting a log moves positions only. If the process dies before anything is written over
// the old bytes, recovery takes them for valid (#10666).
func TestTruncatedTailComesBack(t *testing.T) {
	r, size := confirmRig(t, 5)
	r.do(func(s *Store) {
		require.False(t, s.TruncateTo(size+1), "no record begins there")
		require.True(t, s.TruncateTo(2*size))
	})
	require.Equal(t, 2*size, r.s().MaxOffset())
	r.kill()
	require.Equal(t, 5*size, r.s().MaxOffset())
	require.Len(t, r.logged(), 5)
}

// TruncateHalf finds the beginning of a record that a lost connection left, if dispatch has come to it.
func TestTruncateHalf(t *testing.T) {
	r, size := confirmRig(t, 5)
	r.do(func(s *Store) {
		refs, _ := s.ReadRange(0, 700, nil)
		s.PutRaw(5*size, refs)
		s.SetConfirmed(5 * size)
	})
	r.wait(2 * sim.Millisecond)
	r.do(func(s *Store) {
		require.Equal(t, int64(-1), s.TruncateHalf(), "nothing lies before dispatch")
		s.SetConfirmed(5*size + 700)
		require.Equal(t, 5*size, s.TruncateHalf())
		require.Equal(t, 5*size, s.MaxOffset())
	})
}

func TestRecordThatEndsAtTheConfirmOffsetIsConfirmedAfterACrash(t *testing.T) {
	r, size := confirmRig(t, 5)
	r.do(func(s *Store) { s.SetConfirmed(3 * size) })
	r.wait(1500 * sim.Millisecond)
	r.kill()
	require.Equal(t, 3*size, r.s().Confirmed())
}

// CommitLog.recoverNormally does not look at the confirm offset; recoverAbnormally does.
func TestOnlyRecoveryAfterACrashStopsAtTheConfirmOffset(t *testing.T) {
	r := stored(t, 3, func(o *Options) { o.Confirm, o.DispatchOnRecover = true, true })
	r.kill()
	require.Zero(t, r.rec.Dispatched)
	require.Empty(t, r.misdispatched)
	r.restart()
	require.EqualValues(t, 3, r.rec.Dispatched)
	require.Equal(t, []string{"dispatched-unconfirmed T/0 0..3"}, r.misdispatched)
}

// withoutFirstFile has ten records in two files, of which the first is deleted, and has been restarted.
func withoutFirstFile(t *testing.T, change func(*Options)) *rig {
	r := stored(t, 10, change)
	r.stop()
	require.NoError(t, r.host.Disk(0).FS().Remove(fileName(r.opt.Dir+"/commitlog", 0), WhyRetention))
	r.start()
	return r
}

func TestConfirmOffsetIsRaisedToTheStartOfTheLogInControllerModeOnly(t *testing.T) {
	r := withoutFirstFile(t, func(o *Options) { o.Confirm = true })
	require.Equal(t, r.opt.FileSize, r.s().Confirmed())
	require.Zero(t, withoutFirstFile(t, nil).s().Confirmed())
}

// CommitLog.getData takes the offset 0 for the first file, and has nothing for any other offset that was deleted.
func TestRecordsAreVisitedFromAnOffsetInTheLogOrFromZero(t *testing.T) {
	s := withoutFirstFile(t, nil).s()
	first, size := s.MinOffset(), (s.MaxOffset()-s.MinOffset())/3
	for _, c := range []struct {
		from int64
		want []int64
	}{
		{from: 0, want: []int64{first, first + size, first + 2*size}},
		{from: first + 2*size, want: []int64{first + 2*size}},
		{from: size, want: nil}, // in the deleted file
	} {
		var got []int64
		s.records(c.from, func(off int64, _ *Cursor) { got = append(got, off) })
		require.Equal(t, c.want, got)
	}
}

func TestNewMasterCountsUndispatchedMessagesInControllerModeOnly(t *testing.T) {
	for _, c := range []struct {
		controller bool
		sysFlag    int32
		next       int64
	}{
		{controller: false, next: 0},
		{controller: true, next: 1},
		{controller: true, sysFlag: SysCommit, next: 1},
		{controller: true, sysFlag: SysPrepared, next: 0},
	} {
		r := stored(t, 0, func(o *Options) { o.Confirm = c.controller })
		m := r.message("T", 0, 10, nil)
		m.SysFlag = c.sysFlag
		r.do(func(s *Store) {
			s.Put(&m)
			s.SetRole(SyncMaster)
			require.Equal(t, c.next, s.Queue("T", 0).Next(), "%+v", c)
		})
	}
}

func TestBrokenRuleReusesNoOffsetOfAnEmptyQueue(t *testing.T) {
	r := stored(t, 2, func(o *Options) { o.Broken.ReusesLast = true })
	r.do(func(s *Store) {
		empty := s.queue("T", 1)
		s.SetRole(SyncMaster)
		require.Equal(t, []int64{1, 0}, []int64{s.Queue("T", 0).Next(), empty.Next()})
	})
}

func TestLogCanBeCutAtTheStartOfAFileWithoutAWholeRecord(t *testing.T) {
	r, _ := confirmRig(t, 1)
	r.do(func(s *Store) {
		half, _ := s.ReadRange(0, 700, nil)
		require.True(t, s.TruncateTo(0))
		require.True(t, s.PutRaw(0, half))
		require.True(t, s.TruncateTo(0))
		require.Zero(t, s.MaxOffset())
	})
}

func TestLogWithoutAHalfRecordIsNotCutAndIsStillFlushed(t *testing.T) {
	r, size := confirmRig(t, 5)
	r.do(func(s *Store) {
		s.SetConfirmed(5 * size)
		require.Equal(t, 5*size, s.TruncateHalf())
	})
	r.wait(2 * r.opt.FlushThorough)
	require.Equal(t, 5*size, r.s().FlushedOffset())
}

// ConsumeQueue.truncateDirtyLogicFiles sets the flushed position with the write position.
func TestQueueThatEndsAtACutIsTruncatedToo(t *testing.T) {
	r, size := confirmRig(t, 5)
	r.do(func(s *Store) { s.SetConfirmed(2 * size) })
	r.wait(2 * sim.Millisecond)
	r.do(func(s *Store) {
		file := s.Queue("T", 0).files.last()
		require.Zero(t, file.flushed)
		require.True(t, s.TruncateTo(2*size))
		require.Equal(t, []int64{2 * EntrySize, 2 * EntrySize}, []int64{file.wrote, file.flushed})
	})
}
