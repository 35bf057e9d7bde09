package txn

import (
	"encoding/binary"
	"slices"

	"github.com/mqsim/mqsim/models/kafka/log"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// state is TransactionState, with its numbers in the log.
type state int8

const (
	empty state = iota
	ongoing
	prepareCommit
	prepareAbort
	completeCommit
	completeAbort
)

// deciding says that markers are being written.
func (s state) deciding() bool { return s == prepareCommit || s == prepareAbort }

// outcome says whether a transaction ended, or is about to end, that way.
func (s state) outcome(commit bool) bool {
	if commit {
		return s == prepareCommit || s == completeCommit
	}
	return s == prepareAbort || s == completeAbort
}

// txn is what is known of one transactional.id (TransactionMetadata).
type txn struct {
	id        string
	partition int32 // of Topic
	pid       int64
	epoch     int16
	timeoutMs int32
	state     state
	parts     []wire.TopicPartition
	started   int64 // wall clock, milliseconds
	pending   bool  // a change is being stored
	gone      bool  // another coordinator has it
	markers   int   // that are still to be written
	owed      state // is reached, and could not be stored yet; empty: nothing is
}

// change is what a record brings.
type change struct {
	state state
	epoch int16
	parts []wire.TopicPartition
}

func (k *Coordinator) create(id string) *txn {
	t := k.txns[id]
	if t == nil {
		t = &txn{id: id, partition: k.PartitionOf(id), pid: -1, epoch: -1}
		k.txns[id] = t
		k.order = append(k.order, t)
	}
	return t
}

// store appends a transaction's next state, and takes it over when all replicas in sync have it
// (TransactionStateManager.appendTransactionToLog).
func (k *Coordinator) store(t *txn, c change, done func(wire.Error)) {
	now := k.env.Wall()
	started := t.started
	if c.state == ongoing && t.state != ongoing {
		started = now
	}
	t.pending = true
	next := *t
	next.state, next.epoch, next.parts, next.started = c.state, c.epoch, c.parts, started
	k.builder.Add(now, key(t.id), value(&next, now))
	b := k.builder.Build(log.None, log.None, log.None)
	k.env.Append(t.partition, b, func(e wire.Error) {
		t.pending = false
		switch {
		case t.gone:
			e = wire.NotCoordinator
		case e == wire.None:
			t.state, t.epoch, t.parts, t.started = c.state, c.epoch, c.parts, started
		default:
			e = shown(e)
		}
		done(e)
	})
}

// shown maps errors of the append to what a client is told (updateCacheCallback).
func shown(e wire.Error) wire.Error {
	switch e {
	case wire.UnknownTopicOrPartition, wire.NotEnoughReplicas, wire.NotEnoughReplicasAfterAppend, wire.RequestTimedOut:
		return wire.CoordinatorNotAvailable
	case wire.NotLeaderOrFollower, wire.KafkaStorageError:
		return wire.NotCoordinator
	}
	return e
}

// decide stores the outcome, answers, and has the markers written.
func (k *Coordinator) decide(t *txn, commit bool, epoch int16, done func(wire.Error)) {
	next := prepareAbort
	if commit {
		next = prepareCommit
	}
	k.store(t, change{state: next, epoch: epoch, parts: t.parts}, func(e wire.Error) {
		done(e)
		if e == wire.None {
			k.mark(t)
		}
	})
}

// fence aborts a transaction in a newer epoch, so that its producer cannot go on (prepareFenceProducerEpoch).
func (k *Coordinator) fence(t *txn, done func(wire.Error)) {
	k.decide(t, false, t.epoch+1, done)
}

// mark writes a marker to each partition; after the last the transaction is complete.
func (k *Coordinator) mark(t *txn) {
	commit, epoch := t.state == prepareCommit, k.owned[t.partition]
	t.markers = len(t.parts)
	finish := func() {
		next := completeAbort
		if commit {
			next = completeCommit
		}
		k.complete(t, next)
	}
	if t.markers == 0 {
		finish()
	}
	for _, tp := range t.parts {
		k.env.Mark(wire.TxnMarker{TopicPartition: tp, ProducerID: t.pid, Epoch: t.epoch, Commit: commit, CoordinatorEpoch: epoch}, func() {
			if t.markers--; t.markers == 0 && !t.gone {
				finish()
			}
		})
	}
}

// complete stores that the markers are written, again and again while the topic does not take it.
func (k *Coordinator) complete(t *txn, next state) {
	t.owed = empty
	k.store(t, change{state: next, epoch: t.epoch}, func(e wire.Error) {
		if e == wire.CoordinatorNotAvailable {
			t.owed = next
			if !k.retrying {
				k.retrying = true
				k.env.After(storeAgain, timerRetry, 0)
			}
		}
	})
}

// storeAgain is the pause before that is tried again.
const storeAgain = 100 * sim.Millisecond

// union is a with what b has beyond it.
func union(a, b []wire.TopicPartition) []wire.TopicPartition {
	out := slices.Clone(a)
	for _, tp := range b {
		if !slices.Contains(out, tp) {
			out = append(out, tp)
		}
	}
	return out
}

// key is TransactionLogKey version 0.
func key(id string) []byte {
	b := binary.BigEndian.AppendUint16(make([]byte, 2, 4+len(id)), uint16(len(id)))
	return append(b, id...)
}

// value is TransactionLogValue version 0.
func value(t *txn, now int64) []byte {
	b := binary.BigEndian.AppendUint64(make([]byte, 2, 64), uint64(t.pid))
	b = binary.BigEndian.AppendUint16(b, uint16(t.epoch))
	b = binary.BigEndian.AppendUint32(b, uint32(t.timeoutMs))
	b = append(b, byte(t.state))
	b = binary.BigEndian.AppendUint32(b, uint32(len(t.parts)))
	for _, tp := range t.parts { // a topic with one partition each: the reader joins them
		b = binary.BigEndian.AppendUint16(b, uint16(len(tp.Topic)))
		b = append(b, tp.Topic...)
		b = binary.BigEndian.AppendUint32(b, 1)
		b = binary.BigEndian.AppendUint32(b, uint32(tp.Partition))
	}
	b = binary.BigEndian.AppendUint64(b, uint64(now))
	return binary.BigEndian.AppendUint64(b, uint64(t.started))
}

// load replays a partition of Topic up to the end of its log (loadTransactionMetadata).
func (k *Coordinator) load(partition int32) {
	l := k.env.Log(partition)
	if l == nil {
		return
	}
	for at := l.Start(); at < l.End(); {
		got, err := l.Read(at, 5<<20, l.End(), true, nil)
		if err != nil || got.Batches == 0 {
			return
		}
		c := log.NewCursor(&k.env.World().Arena, got.Refs)
		for c.Next() {
			r := c.Records()
			for r.Next() {
				k.replay(r.Record.Key(), r.Record.Value())
			}
		}
		at = got.Next
	}
}

func (k *Coordinator) replay(key, value []byte) {
	if len(key) < 4 || len(value) < 21 {
		return
	}
	t := k.create(string(key[4:]))
	v := value[2:]
	t.pid, t.epoch = int64(binary.BigEndian.Uint64(v)), int16(binary.BigEndian.Uint16(v[8:]))
	t.timeoutMs, t.state = int32(binary.BigEndian.Uint32(v[10:])), state(v[14])
	n := binary.BigEndian.Uint32(v[15:])
	t.parts = nil
	v = v[19:]
	for range n {
		name := int(binary.BigEndian.Uint16(v))
		topic := string(v[2 : 2+name])
		t.parts = append(t.parts, wire.TopicPartition{Topic: topic, Partition: int32(binary.BigEndian.Uint32(v[6+name:]))})
		v = v[10+name:]
	}
	t.started = int64(binary.BigEndian.Uint64(v[8:]))
}
