package txn

import (
	"fmt"
	"testing"

	"github.com/mqsim/mqsim/models/kafka/log"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
	"github.com/stretchr/testify/require"
)

// bench is a coordinator whose topic is a real log on a disk, and whose partitions take markers when it says so.
type bench struct {
	t       *testing.T
	w       *sim.World
	k       *Coordinator
	cfg     Config
	log     *log.Log
	now     int64
	next    int64
	fail    wire.Error // of appends
	marks   []wire.TxnMarker
	retries int // timers
	done    []func()
}

const id = "tx"

var p0, p1 = wire.TopicPartition{Topic: "t0"}, wire.TopicPartition{Topic: "t0", Partition: 1}

func newBench(t *testing.T, bump bool) *bench {
	w := sim.NewWorld(1, sim.NetSpec{})
	h := w.AddHost("b", sim.HostSpec{Disks: 1})
	d, err := log.OpenDir(h.Disk(0).FS(), "logs", 0, log.DirOptions{})
	require.NoError(t, err)
	l, _, err := d.Open(Topic, 0, log.DefaultOptions(), 0)
	require.NoError(t, err)
	b := &bench{t: t, w: w, log: l, now: 1700000000000, cfg: DefaultConfig()}
	b.cfg.BumpEpoch = bump
	b.elect(0)
	return b
}

// elect makes a new coordinator over what the topic holds.
func (b *bench) elect(epoch int32) {
	b.marks, b.done = nil, nil
	b.k = New(b.cfg, b)
	b.k.Elected(b.k.PartitionOf(id), epoch)
}

func (b *bench) Now() sim.Time                           { return sim.Time(b.now) * sim.Millisecond }
func (b *bench) Wall() int64                             { return b.now }
func (b *bench) World() *sim.World                       { return b.w }
func (b *bench) Log(int32) *log.Log                      { return b.log }
func (b *bench) NewID(done func(int64, wire.Error))      { b.next++; done(b.next, wire.None) }
func (b *bench) Emit(kind, part string, text sim.Detail) {}
func (b *bench) Probe(string)                            {}
func (b *bench) Mark(m wire.TxnMarker, done func()) {
	b.marks, b.done = append(b.marks, m), append(b.done, done)
}

func (b *bench) After(_ sim.Time, kind uint16, _ uint32) {
	if kind == timerRetry {
		b.retries++
	}
}

func (b *bench) Append(_ int32, batch log.Batch, done func(wire.Error)) {
	if b.fail == wire.None {
		_, err := b.log.AppendAsLeader(batch, 0, b.now)
		require.NoError(b.t, err)
	}
	done(b.fail)
}

// marked says that all markers are written.
func (b *bench) marked() {
	list := b.done
	b.marks, b.done = nil, nil
	for _, f := range list {
		f()
	}
}

func (b *bench) init(pid int64, epoch int16) (int64, int16, wire.Error) {
	var r *wire.InitProducerIdResponse
	b.k.InitProducerID(&wire.InitProducerIdRequest{Transactional: id, TimeoutMs: 60000, ProducerID: pid, Epoch: epoch},
		func(m wire.Response) { r = m.(*wire.InitProducerIdResponse) })
	return r.ProducerID, r.Epoch, r.Err
}

func (b *bench) add(pid int64, epoch int16, parts ...wire.TopicPartition) wire.Error {
	var e wire.Error
	b.k.AddPartitions(&wire.AddPartitionsToTxnRequest{Transactional: id, ProducerID: pid, Epoch: epoch, Parts: parts},
		func(m wire.Response) { e = m.(*wire.AddPartitionsToTxnResponse).Err })
	return e
}

func (b *bench) end(pid int64, epoch int16, commit bool) (int16, wire.Error) {
	var r *wire.EndTxnResponse
	b.k.End(&wire.EndTxnRequest{Transactional: id, ProducerID: pid, Epoch: epoch, Commit: commit},
		func(m wire.Response) { r = m.(*wire.EndTxnResponse) })
	return r.Epoch, r.Err
}

func TestCommit(t *testing.T) {
	b := newBench(t, false)
	pid, epoch, e := b.init(-1, -1)
	require.Equal(t, "1 0 NONE", fmt.Sprint(pid, epoch, e))
	require.Equal(t, wire.None, b.add(pid, epoch, p0))
	require.Equal(t, wire.None, b.add(pid, epoch, p1, p0))
	_, e = b.end(pid, epoch, true)
	require.Equal(t, wire.None, e, "the client is told before the markers are written")
	require.Len(t, b.marks, 2)
	require.True(t, b.marks[0].Commit)
	require.Equal(t, wire.ConcurrentTransactions, b.add(pid, epoch, p0), "the next one waits for them")
	_, e = b.end(pid, epoch, false)
	require.Equal(t, wire.InvalidTransactionState, e)
	b.marked()
	require.Equal(t, wire.None, b.add(pid, epoch, p0))
}

// TestFencing: a new session aborts what the one before left open, and shuts it out.
func TestFencing(t *testing.T) {
	for _, bump := range []bool{false, true} {
		b := newBench(t, bump)
		pid, epoch, _ := b.init(-1, -1)
		b.add(pid, epoch, p0)
		_, _, e := b.init(-1, -1)
		require.Equal(t, wire.ConcurrentTransactions, e, "first the old transaction is aborted")
		require.Len(t, b.marks, 1)
		require.False(t, b.marks[0].Commit)
		require.Equal(t, epoch+1, b.marks[0].Epoch, "in an epoch in which the old session cannot write any more")
		b.marked()
		_, next, e := b.init(-1, -1)
		require.Equal(t, wire.None, e)
		require.Greater(t, next, epoch)
		require.Equal(t, wire.ProducerFenced, b.add(pid, epoch, p0))
		_, e = b.end(pid, epoch, true)
		require.Equal(t, wire.ProducerFenced, e)
	}
}

// TestNewCoordinator goes on where the old one was: what was decided is marked, what is open stays open until it is
// too old.
func TestNewCoordinator(t *testing.T) {
	b := newBench(t, false)
	pid, epoch, _ := b.init(-1, -1)
	b.add(pid, epoch, p0, p1)
	b.end(pid, epoch, true)
	b.elect(7)
	require.Len(t, b.marks, 2)
	require.Equal(t, int32(7), b.marks[1].CoordinatorEpoch)
	require.True(t, b.marks[1].Commit)
	b.marked()
	require.Equal(t, wire.None, b.add(pid, epoch, p1))
	b.elect(8)
	require.Empty(t, b.marks)
	b.now += 60000
	b.k.Timer(timerAbort, 0)
	require.Empty(t, b.marks)
	b.now++
	b.k.Timer(timerAbort, 0)
	require.Equal(t, []wire.TxnMarker{{TopicPartition: p1, ProducerID: pid, Epoch: epoch + 1, CoordinatorEpoch: 8}}, b.marks)
}

// TestNoReplicas: while the topic takes no records nothing is decided, and the client may try again.
func TestNoReplicas(t *testing.T) {
	b := newBench(t, true)
	pid, epoch, _ := b.init(-1, -1)
	b.add(pid, epoch, p0)
	b.fail = wire.NotEnoughReplicas
	require.Equal(t, wire.None, b.add(pid, epoch, p0), "it takes part already: nothing has to be stored")
	require.Equal(t, wire.CoordinatorNotAvailable, b.add(pid, epoch, p0, p1))
	_, e := b.end(pid, epoch, true)
	require.Equal(t, wire.CoordinatorNotAvailable, e)
	require.Empty(t, b.marks)
	b.fail = wire.None
	next, e := b.end(pid, epoch, true)
	require.Equal(t, "1 NONE", fmt.Sprint(next, e))
	b.fail = wire.NotEnoughReplicas
	b.marked()
	require.Equal(t, wire.ConcurrentTransactions, b.add(pid, next, p0), "that it is complete must be stored too")
	b.fail = wire.None
	b.k.Timer(timerRetry, 0)
	require.Equal(t, wire.None, b.add(pid, next, p0))
}

// Bug 6.24 late-end-txn, KAFKA-17754: the request to commit is lost with its connection and sent again; the first
// one arrives after all, when the next transaction is open, and commits that half way. With an epoch for each
// transaction (KIP-890) it is refused.
func TestLateEndTxn(t *testing.T) {
	for _, bump := range []bool{false, true} {
		b := newBench(t, bump)
		pid, epoch, _ := b.init(-1, -1)
		b.add(pid, epoch, p0)
		next, e := b.end(pid, epoch, true)
		require.Equal(t, wire.None, e)
		b.marked()
		if !bump {
			next = epoch
		}
		require.Equal(t, wire.None, b.add(pid, next, p1), "the next transaction has begun")
		_, e = b.end(pid, epoch, true) // the late one
		if bump {
			require.Equal(t, wire.ProducerFenced, e)
			require.Empty(t, b.marks)
		} else {
			require.Equal(t, wire.None, e)
			require.Equal(t, p1, b.marks[0].TopicPartition, "committed, though the producer is not done")
		}
	}
}

// Each retry timer tries all transactions, so more than one would multiply with every round.
func TestOneRetryTimerServesAllTransactions(t *testing.T) {
	b := newBench(t, false)
	b.fail = wire.NotEnoughReplicas
	for _, name := range []string{"a", "b", "c"} {
		x := &txn{id: name}
		b.k.order = append(b.k.order, x)
		b.k.complete(x, completeCommit)
	}
	require.Equal(t, 1, b.retries)
	b.k.Timer(timerRetry, 0)
	require.Equal(t, 2, b.retries)
}

// A producer that is fenced in its last epoch is followed by one with a new id, once the markers are written.
func TestExhaustedEpoch(t *testing.T) {
	b := newBench(t, false)
	pid, _, _ := b.init(-1, -1)
	b.k.txns[id].epoch = 1<<15 - 2
	require.Equal(t, wire.None, b.add(pid, 1<<15-2, p0))
	for range 2 {
		_, _, e := b.init(-1, -1)
		require.Equal(t, wire.ConcurrentTransactions, e)
	}

	b.marked()
	next, epoch, e := b.init(-1, -1)
	require.Equal(t, wire.None, e)
	require.NotEqual(t, pid, next)
	require.Zero(t, epoch)
}
