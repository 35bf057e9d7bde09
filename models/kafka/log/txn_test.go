package log

import (
	"fmt"
	"testing"

	"github.com/mqsim/mqsim/sim"
	"github.com/stretchr/testify/require"
)

// These tests follow ProducerAppendInfo.appendEndTxnMarker and ProducerStateManager.isProducerExpired of Kafka 3.9.

// txnRig appends to a log as transactional producers and their coordinator do.
type txnRig struct {
	*rig
	seq map[int64]int32
}

func (r *txnRig) write(pid int64, n int) {
	for range n {
		r.now += 10
		r.build.AddBody(r.now, nil, sim.NewMsgID(0, r.rig.seq), 50)
		r.rig.seq++
	}
	b := r.build.BuildTransactional(pid, 0, r.seq[pid])
	r.seq[pid] += int32(n)
	r.do(func(l *Log) {
		_, err := l.AppendAsLeader(b, 0, r.now)
		require.NoError(r.t, err)
	})
}

func (r *txnRig) end(pid int64, commit bool) {
	m := Marker{Commit: commit, CoordinatorEpoch: 3}
	b := r.build.BuildMarker(r.now, pid, 0, m)
	r.do(func(l *Log) {
		_, err := l.AppendMarker(b, m, 0, r.now)
		require.NoError(r.t, err)
		l.SetHighWatermark(l.End())
	})
}

func (r *txnRig) state() string {
	l := r.log()
	return fmt.Sprintf("stable %d of %d, aborted %v", l.LastStable(), l.End(), l.Aborted(0, l.End(), nil))
}

// TestTransactions: the last stable offset waits for the oldest open transaction; aborted ones are listed with their
// offsets; a clean stop, a kill with its recovery and a truncation all leave the same.
func TestTransactions(t *testing.T) {
	o := DefaultOptions()
	o.SegmentBytes = 600 // several segments
	r := &txnRig{newRig(t, 1, o), map[int64]int32{}}
	r.start()
	r.write(1, 2) // 0 1
	r.write(2, 1) // 2
	r.write(1, 1) // 3
	r.do(func(l *Log) { l.SetHighWatermark(l.End()) })
	require.Equal(t, "stable 0 of 4, aborted []", r.state())
	r.end(1, true) // 4
	require.Equal(t, "stable 2 of 5, aborted []", r.state(), "producer 2 is not through")
	r.write(3, 3)   // 5 6 7
	r.end(2, false) // 8
	require.Equal(t, "stable 5 of 9, aborted [{2 2 8 5}]", r.state())
	r.write(2, 1)   // 9
	r.end(3, false) // 10
	r.end(2, true)  // 11
	r.end(9, false) // 12: wrote nothing here
	const all = "stable 13 of 13, aborted [{2 2 8 5} {3 5 10 9}]"
	require.Equal(t, all, r.state())
	require.Greater(t, r.log().Segments(), 1)

	r.kill()
	r.do(func(l *Log) { l.SetHighWatermark(l.End()) })
	require.Equal(t, all, r.state(), "after a recovery")
	r.stop()
	r.start()
	r.do(func(l *Log) { l.SetHighWatermark(l.End()) })
	require.Equal(t, all, r.state(), "after a clean stop")

	r.do(func(l *Log) {
		_, err := l.TruncateTo(10, "test", r.now)
		require.NoError(t, err)
		l.SetHighWatermark(10)
	})
	require.Equal(t, "stable 5 of 10, aborted [{2 2 8 5}]", r.state(), "a truncation opens transactions again")
	r.do(func(l *Log) {
		_, err := l.AppendMarker(r.build.BuildMarker(r.now, 2, 0, Marker{}), Marker{CoordinatorEpoch: 2}, 0, r.now)
		require.ErrorIs(t, err, ErrCoordinatorFenced)
	})
}

func TestAbortedTransactionBeginsAtItsFirstBatch(t *testing.T) {
	r := &txnRig{newRig(t, 1, DefaultOptions()), map[int64]int32{}}
	r.start()
	r.write(1, 1)
	r.write(1, 1)
	r.end(1, false)
	require.Equal(t, "stable 3 of 3, aborted [{1 0 2 3}]", r.state())
}

func TestProducerWithAnOpenTransactionDoesNotExpire(t *testing.T) {
	r := &txnRig{newRig(t, 1, DefaultOptions()), map[int64]int32{}}
	r.start()
	r.write(1, 1)
	r.write(2, 1)
	r.end(2, true)
	r.log().ExpireProducers(r.now + r.opt.ProducerIDMillis)
	left := r.log().Producers().Active()
	require.Len(t, left, 1)
	require.EqualValues(t, 1, left[0].ID)
}
