package store

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/sim"
)

// These tests follow CommitLog.GroupCommitService.doCommit and FlushDiskWatcher.run of RocketMQ 4.9, and doCommit of 5.3 for RetryFlush.

// recordingEnv notes the turns of the group commit loop that a store asks for, and the waits that it reports.
type recordingEnv struct {
	Env
	tick  uint16 // the kind of that timer
	turns int
	waits []sim.Time
}

func (r *rig) record() *recordingEnv {
	e := &recordingEnv{Env: r.s().env, tick: r.opt.TimerBase + timerGroupTick}
	r.s().env = e
	return e
}

func (e *recordingEnv) After(d sim.Time, kind uint16, arg uint32) {
	if kind == e.tick {
		e.turns++
	}
	e.Env.After(d, kind, arg)
}

func (e *recordingEnv) Waited(_, _ string, since sim.Time) { e.waits = append(e.waits, since) }

func TestGroupCommitTakesOneTurnForEachFileThatNobodyWaitsFor(t *testing.T) {
	r := stored(t, 0, syncFlush)
	r.wait(sim.Second)
	env := r.record()
	r.do(func(s *Store) {
		for range 20 { // three files
			m := r.message("T", 0, 1000, nil)
			s.Put(&m)
		}
	})
	r.wait(sim.Second)
	require.Equal(t, r.s().MaxOffset(), r.s().FlushedOffset())
	require.Equal(t, 3, env.turns)
}

func TestOnlySendsThatTimeOutAreCountedAndEachOnce(t *testing.T) {
	r := stored(t, 0, syncFlush)
	env := r.record()
	r.await(1)
	r.wait(sim.Second)
	r.host.Disk(0).Stall(sim.OpSync, "**")
	r.await(2)
	r.wait(sim.Second)
	r.await(3)
	r.wait(2 * r.opt.SyncFlushTO)
	require.Equal(t, []string{"1=PUT_OK", "2=FLUSH_DISK_TIMEOUT", "3=FLUSH_DISK_TIMEOUT"}, r.answers)
	require.EqualValues(t, 2, r.s().Stats().FlushTimeouts)
	require.Len(t, env.waits, 2)
}

func TestRetriedFlushOutlastsAShortFailureOnly(t *testing.T) {
	r := stored(t, 0, func(o *Options) { o.FlushDisk, o.FsyncErrors, o.RetryFlush = SyncFlush, true, true })
	r.wait(sim.Second)
	disk := r.host.Disk(0)
	failure := disk.Fail(sim.OpSync, "**/commitlog/*", 100)
	r.await(1)
	r.wait(900 * sim.Millisecond)
	require.Empty(t, r.answers)
	disk.Undo(failure)
	r.wait(sim.Second)
	require.Equal(t, []string{"1=PUT_OK"}, r.answers)

	disk.Fail(sim.OpSync, "**/commitlog/*", 100)
	before := r.s().Stats().FlushErrors
	r.await(2)
	r.wait(sim.Minute)
	require.Equal(t, []string{"1=PUT_OK", "2=FLUSH_DISK_TIMEOUT"}, r.answers)
	require.EqualValues(t, 1000, r.s().Stats().FlushErrors-before)
}

func TestFlushThatSucceedsIsNotRetried(t *testing.T) {
	r := stored(t, 0, func(o *Options) { o.FlushDisk, o.RetryFlush = SyncFlush, true })
	r.wait(sim.Second)
	r.await(1)
	r.wait(100 * sim.Millisecond)
	require.Equal(t, []string{"1=PUT_OK"}, r.answers)
}
