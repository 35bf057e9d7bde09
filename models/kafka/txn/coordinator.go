// Package txn is Kafka's transaction coordinator (KIP-98): it knows of each transactional.id which producer id and
// epoch it has, which partitions its transaction wrote to, and how far that is, and keeps this in records of
// __transaction_state. It follows branch 3.9: core/src/main/scala/kafka/coordinator/transaction/
// TransactionCoordinator.scala, TransactionMetadata.scala and TransactionStateManager.scala.
//
// A transaction ends in two steps. First PrepareCommit or PrepareAbort is stored: from then on the outcome is decided,
// and the client is told. Then every partition gets a marker, and Complete is stored. A new coordinator reads the topic
// and goes on where the old one was.
//
//	coordinator.go   who owns which partition of the topic; requests
//	state.go         the transitions and their records
//
// Left out: the expiry of transactional ids, and the verification of partitions by their leaders.
package txn

import (
	"github.com/mqsim/mqsim/models/kafka/log"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// Topic is the internal topic that holds transactions.
const Topic = "__transaction_state"

// Config holds the settings of the coordinator.
type Config struct {
	Partitions int32    `setting:"transaction.state.log.num.partitions"`
	AbortCheck sim.Time `setting:"transaction.abort.timed.out.transaction.cleanup.interval.ms"`
	// BumpEpoch: each transaction has an epoch of its own (KIP-890, transaction.version 2), so that a late
	// request of one cannot touch the next.
	BumpEpoch bool `since:"4.0"`
}

// DefaultConfig is 3.9's.
func DefaultConfig() Config { return Config{Partitions: 50, AbortCheck: 10 * sim.Second} }

// Env is what the coordinator sees of its broker.
type Env interface {
	Now() sim.Time
	Wall() int64
	After(d sim.Time, kind uint16, arg uint32)
	World() *sim.World
	// Append writes to a partition of Topic with acks=all.
	Append(partition int32, b log.Batch, done func(err wire.Error))
	// Log is the broker's replica of a partition of Topic.
	Log(partition int32) *log.Log
	// NewID takes a producer id.
	NewID(done func(id int64, err wire.Error))
	// Mark has the leader of a partition append a marker, however often that must be tried; done follows unless the
	// marker was refused as that of an earlier coordinator or producer.
	Mark(m wire.TxnMarker, done func())
	Emit(kind, part string, text sim.Detail)
	Probe(name string)
}

// Timer kinds of Coordinator.Timer.
const (
	timerAbort uint16 = iota // look for transactions that are too old
	timerRetry               // store once more that the markers are written
	TimerKinds               // kinds in use: 0 to TimerKinds-1
)

// Coordinator is the transaction coordinator of one incarnation of a broker.
type Coordinator struct {
	cfg     Config
	env     Env
	owned   map[int32]int32 // partition of Topic -> coordinator epoch
	txns    map[string]*txn
	order   []*txn
	builder *log.Builder
	looking bool

	retrying bool // timerRetry is armed; one serves all transactions
}

// New makes a coordinator that owns nothing.
func New(cfg Config, env Env) *Coordinator {
	return &Coordinator{cfg: cfg, env: env, owned: map[int32]int32{}, txns: map[string]*txn{}, builder: log.NewBuilder(env.World())}
}

// PartitionOf is the partition of Topic that a transactional.id belongs to.
func (k *Coordinator) PartitionOf(id string) int32 {
	return wire.Abs(wire.JavaHash(id)) % k.cfg.Partitions
}

// Elected: this broker leads a partition of Topic in that epoch; what is in it is read, and what was decided but not
// marked is marked (TransactionCoordinator.onElection).
func (k *Coordinator) Elected(partition, epoch int32) {
	k.Resigned(partition)
	k.owned[partition] = epoch
	k.load(partition)
	for _, t := range k.order {
		if t.partition == partition && t.state.deciding() {
			k.env.Probe("kafka-txn-resumed")
			k.mark(t)
		}
	}
	if !k.looking {
		k.looking = true
		k.env.After(k.cfg.AbortCheck, timerAbort, 0)
	}
}

// Resigned: another broker leads the partition.
func (k *Coordinator) Resigned(partition int32) {
	delete(k.owned, partition)
	kept := k.order[:0]
	for _, t := range k.order {
		if t.partition == partition {
			delete(k.txns, t.id)
			t.gone = true
		} else {
			kept = append(kept, t)
		}
	}
	clear(k.order[len(kept):])
	k.order = kept
}

// Timer is a timer that the environment armed.
func (k *Coordinator) Timer(kind uint16, _ uint32) {
	if kind == timerAbort {
		k.abortTimedOut()
		return
	}
	k.retrying = false
	for _, t := range k.order {
		if t.owed != empty && !t.pending {
			k.complete(t, t.owed)
		}
	}
}

// Period is sim.Periodic for the check for timed-out transactions.
func (k *Coordinator) Period(kind uint16) sim.Time {
	if kind == timerAbort {
		return k.cfg.AbortCheck
	}
	return 0
}

// abortTimedOut ends what is open for longer than its transaction.timeout.ms (abortTimedOutTransactions).
func (k *Coordinator) abortTimedOut() {
	k.env.After(k.cfg.AbortCheck, timerAbort, 0)
	for _, t := range k.order {
		if t.state == ongoing && !t.pending && k.env.Wall()-t.started > int64(t.timeoutMs) {
			k.env.Probe("kafka-txn-timed-out")
			k.env.Emit("transaction-aborted", "", sim.Detailf("%s was open for longer than transaction.timeout.ms", t.id))
			k.fence(t, func(err wire.Error) {
				if err != wire.None {
					k.env.Emit("transaction-abort-failed", "", sim.Detailf("%s was not aborted, because the write to the transaction log failed", t.id))
				}
			})
		}
	}
}

// find is the transaction of a producer that must be the present one.
func (k *Coordinator) find(id string, pid int64, epoch int16) (*txn, wire.Error) {
	if _, ok := k.owned[k.PartitionOf(id)]; !ok {
		return nil, wire.NotCoordinator
	}
	t := k.txns[id]
	switch {
	case t == nil || t.pid != pid:
		return nil, wire.InvalidProducerIDMapping
	case t.epoch != epoch:
		return nil, wire.ProducerFenced
	case t.pending:
		return nil, wire.ConcurrentTransactions
	}
	return t, wire.None
}

// InitProducerID begins a session of a transactional producer: whoever had the id before is fenced, and what it left
// open is aborted first (handleInitProducerId).
func (k *Coordinator) InitProducerID(m *wire.InitProducerIdRequest, reply func(wire.Response)) {
	answer := func(t *txn, e wire.Error) {
		r := &wire.InitProducerIdResponse{RespHeader: wire.RespHeader{Corr: m.Corr}, Err: e, ProducerID: -1, Epoch: -1}
		if e == wire.None {
			r.ProducerID, r.Epoch = t.pid, t.epoch
		}
		reply(r)
	}
	partition := k.PartitionOf(m.Transactional)
	if _, ok := k.owned[partition]; !ok {
		answer(nil, wire.NotCoordinator)
		return
	}
	t := k.txns[m.Transactional]
	switch {
	case t != nil && (t.pending || t.state.deciding()):
		answer(nil, wire.ConcurrentTransactions)
	case t == nil || t.epoch >= wire.ExhaustedEpoch:
		if t != nil && t.state == ongoing {
			k.fence(t, func(wire.Error) { answer(nil, wire.ConcurrentTransactions) })
			return
		}
		k.env.NewID(func(id int64, e wire.Error) {
			if _, ok := k.owned[partition]; !ok {
				e = wire.NotCoordinator
			}
			if e != wire.None {
				answer(nil, e)
				return
			}
			t := k.create(m.Transactional)
			t.pid, t.timeoutMs = id, m.TimeoutMs
			k.store(t, change{state: empty}, func(e wire.Error) { answer(t, e) })
		})
	case m.ProducerID >= 0 && (m.ProducerID != t.pid || m.Epoch != t.epoch):
		answer(nil, wire.ProducerFenced)
	case t.state == ongoing:
		k.fence(t, func(e wire.Error) {
			if e == wire.None {
				e = wire.ConcurrentTransactions // try again when it is aborted
			}
			answer(nil, e)
		})
	default:
		t.timeoutMs = m.TimeoutMs
		k.store(t, change{state: empty, epoch: t.epoch + 1}, func(e wire.Error) { answer(t, e) })
	}
}

// AddPartitions enters partitions before the first record of the transaction gets there
// (handleAddPartitionsToTransaction).
func (k *Coordinator) AddPartitions(m *wire.AddPartitionsToTxnRequest, reply func(wire.Response)) {
	answer := func(e wire.Error) {
		reply(&wire.AddPartitionsToTxnResponse{RespHeader: wire.RespHeader{Corr: m.Corr}, Err: e, Parts: m.Parts})
	}
	t, e := k.find(m.Transactional, m.ProducerID, m.Epoch)
	switch {
	case e != wire.None:
		answer(e)
	case t.state.deciding():
		answer(wire.ConcurrentTransactions)
	case t.state == ongoing && len(union(t.parts, m.Parts)) == len(t.parts): // they have entered before
		answer(wire.None)
	default:
		parts := t.parts
		if t.state != ongoing {
			parts = nil
		}
		k.store(t, change{state: ongoing, epoch: t.epoch, parts: union(parts, m.Parts)}, answer)
	}
}

// End commits or aborts: the client is told as soon as that is decided durably (handleEndTransaction).
func (k *Coordinator) End(m *wire.EndTxnRequest, reply func(wire.Response)) {
	bump := k.cfg.BumpEpoch && !m.KeepsEpoch
	answer := func(t *txn, e wire.Error) {
		r := &wire.EndTxnResponse{RespHeader: wire.RespHeader{Corr: m.Corr}, Err: e, ProducerID: -1, Epoch: -1}
		if e == wire.None && bump {
			r.ProducerID, r.Epoch = t.pid, t.epoch
		}
		reply(r)
	}
	t, e := k.find(m.Transactional, m.ProducerID, m.Epoch)
	if e == wire.ProducerFenced && bump {
		// The repetition of a request whose answer was lost: its epoch is the one before.
		if t := k.txns[m.Transactional]; m.Epoch == t.epoch-1 && t.state.outcome(m.Commit) {
			answer(t, wire.None)
			return
		}
	}
	switch {
	case e != wire.None:
		answer(nil, e)
	case t.state == ongoing:
		epoch := t.epoch
		if bump {
			epoch++ // the markers carry it, and the next transaction has it
		}
		k.decide(t, m.Commit, epoch, func(e wire.Error) { answer(t, e) })
	case t.state == completeCommit && m.Commit, t.state == completeAbort && !m.Commit:
		answer(t, wire.None)
	case t.state == prepareCommit && m.Commit, t.state == prepareAbort && !m.Commit:
		answer(nil, wire.ConcurrentTransactions)
	default:
		k.env.Probe("kafka-txn-invalid-state")
		answer(nil, wire.InvalidTransactionState)
	}
}
