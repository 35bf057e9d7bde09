package store

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/internal/consensus"
	"github.com/mqsim/mqsim/sim"
)

// Recovery in these tests follows CommitLog.recoverAbnormally of RocketMQ. The notes on undispatched messages are mqsim's own.

// TestStartTellsWhatNoQueueGets takes the files of queue A away from a store that was stopped. Dispatch goes on where B
// ends: what A had before that is in the log and in no queue.
func TestStartTellsWhatNoQueueGets(t *testing.T) {
	ledger := testOptions()
	ledger.Ledger, ledger.LedgerIndexSize = "n0", 1<<10
	for name, opt := range map[string]Options{"classic": testOptions(), "DLedger": ledger} {
		for _, c := range []struct {
			puts string // queues, in the order of the log
			want []string
		}{
			{"AAAB", []string{"undispatched A/0 0..3"}},
			{"AABA", []string{"undispatched A/0 0..3"}},
			{"BAAA", nil},
		} {
			t.Run(name+"/"+c.puts, func(t *testing.T) {
				r := newRig(t, 1, opt)
				r.start()
				for i, topic := range c.puts {
					r.put(string(topic), 0, 100, nil)
					if opt.Ledger != "" {
						r.do(func(s *Store) { s.LedgerCommit(consensus.Index(i + 1)) })
					}
				}
				r.wait(opt.ReputInterval * 2)
				r.stop()
				require.Empty(t, r.misdispatched)
				fs, dir := r.host.Disk(0).FS(), opt.Dir+"/consumequeue/A/0"
				for _, file := range fs.List(dir) {
					require.NoError(t, fs.Remove(dir+"/"+file, "test"))
				}
				r.start()
				require.Equal(t, c.want, r.misdispatched)
			})
		}
	}
}

// TestRecoveryThatBeginsBehindAQueue blanks a queue from its third entry on and kills the broker. Recovery reads the newest
// records only, and gives them the free places: they stand ahead of their offsets.
func TestRecoveryThatBeginsBehindAQueue(t *testing.T) {
	opt := smallOptions()
	opt.RecoverFiles = 2 // the newest is empty: it was made ahead
	r := newRig(t, 1, opt)
	r.start()
	for range 20 {
		r.put("A", 0, 500, nil)
	}
	r.wait(2 * opt.ReputInterval)
	r.do(func(s *Store) {
		require.Greater(t, len(s.log.files), 1)
		s.Queue("A", 0).files.files[0].f.Store(2*EntrySize, make([]byte, 18*EntrySize))
	})
	r.kill()
	require.Equal(t, []string{"undispatched A/0 2..20"}, r.misdispatched)
	require.Less(t, r.s().Queue("A", 0).Max(), int64(20))
	require.Greater(t, r.s().Queue("A", 0).Max(), int64(2))
}

func TestMessageThatRecoveryCutIsNotNotedAsUndispatched(t *testing.T) {
	r := newRig(t, 1, smallOptions())
	r.w.Watch([]sim.MsgID{sim.NewMsgID(0, 2)})
	r.start()
	for range 3 {
		r.put("T", 0, 500, nil)
	}
	require.Equal(t, 1, r.host.Disk(0).Corrupt(fileName("store/commitlog", 0), sim.DamageFlip, 300, 1))
	r.kill()
	notes := r.w.Notes()
	require.Equal(t, "removed", notes[len(notes)-1].What)
}

// A queue that has lost its files gets its messages again only if dispatch begins before them (DefaultMessageStore.start).
func TestDispatchBeginsWhereTheQueuesEndUnlessTheVersionTakesTheConfirmOffset(t *testing.T) {
	for _, c := range []struct {
		name                          string
		fromEnd, controller, restored bool
	}{{"4.9", false, false, true}, {"5.x", true, false, false}, {"controller mode", false, true, false}} {
		opt := testOptions()
		opt.ReputFromEnd, opt.Confirm = c.fromEnd, c.controller
		opt.CheckpointEvery = sim.Second
		r := newRig(t, 1, opt)
		r.start()
		for _, topic := range "BAAA" {
			r.put(string(topic), 0, 100, nil)
		}
		r.do(func(s *Store) { s.SetConfirmed(s.log.max()) })
		r.wait(2 * opt.CheckpointEvery)
		r.stop()

		require.NoError(t, r.host.Disk(0).FS().Remove(fileName(opt.Dir+"/consumequeue/A/0", 0), "test"))
		r.start()
		require.Equal(t, c.restored, r.s().Queue("A", 0) != nil, c.name)
	}
}
