package client

import (
	"github.com/mqsim/mqsim/models/kafka/log"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// batch is ProducerBatch: records of one partition that live and die together.
type batch struct {
	next    *batch // in the list that it is in: its queue, or a request
	after   *batch // in queue.pending
	q       *queue
	builder *log.Builder
	built   log.Batch // once it is drained
	ids     []sim.MsgID
	memory  int64 // taken from buffer.memory
	created sim.Time
	ready   sim.Time // when the application has appended its last record
	tried   sim.Time // last failure, or creation
	pause   sim.Time // back-off that holds from tried on
	batchState
}

// batchState is what has happened to a batch.
type batchState struct {
	full    bool // no more records
	drained bool // its bytes are fixed, unless an epoch bump renumbers it
	done    bool // the application was told, though the batch is in flight
	// maybeStored: some transmission was not answered by a refusal before the append.
	maybeStored bool

	last      wire.Error // of the latest attempt
	attempts  int32      // failed ones
	epoch     int32      // leader epoch of the newest metadata when it was last looked at
	changedAt int32      // attempts when that epoch changed last

	sequenced bool // has a producer id, epoch and sequence
	reset     bool // was renumbered (ProducerBatch.sequenceHasBeenReset)
	pepoch    int16
	seq       int32
	pid       int64
}

func (b *batch) count() int32 { return int32(len(b.ids)) }

// lastSeq is the sequence of the last record; it wraps from 2^31-1 to 0.
func (b *batch) lastSeq() int32 { return addSeq(b.seq, b.count()-1) }

func addSeq(seq, n int32) int32 { return int32((int64(seq) + int64(n)) & (1<<31 - 1)) }

// backingOff is RecordAccumulator.shouldBackoff: a retry waits, unless the partition's leader has
// changed since (KIP-951).
func (b *batch) backingOff(now sim.Time) bool {
	return b.attempts > 0 && b.pauses(now)
}

func (b *batch) pauses(now sim.Time) bool {
	if e := b.q.epoch; b.epoch != e {
		b.epoch, b.changedAt = e, b.attempts
	}
	return b.attempts != b.changedAt && now < b.tried+b.pause
}

// batches is a list. The next of one that is in no list is nil.
type batches struct{ first, last *batch }

func (l *batches) push(b *batch) {
	if l.first == nil {
		l.first = b
	} else {
		l.last.next = b
	}
	l.last = b
}

func (l *batches) pop() *batch {
	b := l.first
	l.first, b.next = b.next, nil
	return b
}

// queue is the deque of batches of one partition, with what TransactionManager knows of it.
type queue struct {
	tp wire.TopicPartition
	batches
	next   *queue // in Producer.active
	length int
	listed bool // in Producer.active
	muted  bool
	leader *link // by the newest metadata, nil: none that can be reached
	epoch  int32 // of that leader

	// idempotence (TxnPartitionEntry)
	seq        int32 // of the next batch
	lastAcked  int32 // -1: none
	pid        int64 // that sequences count for
	pepoch     int16
	pending    *batch // the first that is sequenced and not completed; the others follow in order of sequence
	unresolved bool   // a batch expired after a transmission: was it stored?
	rewrite    bool   // sequences restart at the next epoch bump
	txn        partState
}

// end is the last batch, nil if there is none.
func (q *queue) end() *batch {
	if q.first == nil {
		return nil
	}
	return q.last
}

func (q *queue) add(b *batch) {
	q.push(b)
	q.length++
}

func (q *queue) take() *batch {
	q.length--
	return q.pop()
}

// putBack puts a batch to the front, but behind those of lower sequence.
func (q *queue) putBack(b *batch) {
	at := &q.first
	if b.sequenced {
		for *at != nil && (*at).sequenced && (*at).seq < b.seq {
			at = &(*at).next
		}
	}
	b.next = *at
	*at = b
	if b.next == nil {
		q.last = b
	}
	q.length++
}

// Sizes of MemoryRecords: what a record may take at most beside key and value.
const maxRecordOverhead = 21

// upperBound is AbstractRecords.estimateSizeInBytesUpperBound.
func upperBound(key []byte, size int) int {
	return log.HeaderSize + maxRecordOverhead + len(key) + size
}

// append is RecordAccumulator.append: into the last batch of the partition if it has room, else into a
// new one, if buffer.memory has room for that. It answers how much longer the batch is now, 0 if there is no
// memory.
func (p *Producer) append(q *queue, key []byte, id sim.MsgID, size int) int {
	now := p.proc.Wall()
	if p.proc.Host.Wall() < p.proc.Now()-sim.Second {
		p.cluster.SlowClock = true
	}
	for b := q.end(); ; {
		before := 0 // the first record brings the header along
		if b == nil || b.full {
			b = p.newBatch(q, int64(max(p.cfg.BatchSize, upperBound(key, size))))
			if b == nil {
				return 0
			}
		} else {
			before = b.builder.Size()
		}
		if !b.builder.AddBodyWithin(int(b.memory), now, key, id, size) {
			p.close(b)
			continue
		}
		b.ready = p.proc.AppWork(sendCost(b, size))
		b.ids = append(b.ids, id)
		after := b.builder.Size()
		if int64(after) >= b.memory {
			p.close(b)
		} else if b != q.first { // RecordAppendResult.batchIsFull is also true behind another batch
			p.net.wake()
		}
		return after - before
	}
}

// close ends a batch that has no room left: it may grow to what was allocated for it.
func (p *Producer) close(b *batch) {
	b.full = true
	p.pass()
}

// open says whether a partition's last batch takes a record of that size without a key; one that does not is
// closed.
func (p *Producer) open(q *queue, size int) bool {
	b := q.end()
	if b == nil || b.full {
		return false
	}
	if int64(b.builder.SizeWith(p.proc.Wall(), nil, size)) > b.memory {
		p.close(b)
		return false
	}
	return true
}

// newBatch begins a batch; nil if there is no memory for it.
func (p *Producer) newBatch(q *queue, memory int64) *batch {
	p.pass() // an exhausted buffer makes every batch sendable
	if memory > p.free {
		p.refused, p.upkeep = memory, true
		return nil
	}
	b := p.batches.Get()
	if b.builder == nil {
		b.builder = log.NewBuilder(p.proc.W)
	}
	if p.cfg.txnID != "" {
		p.txn.join(q)
	}
	now := p.proc.Now()
	b.q, b.memory, b.created, b.tried = q, memory, now, now
	p.free -= memory
	q.add(b)
	if !q.listed {
		p.list(q)
	}
	return b
}

// list puts a queue among those with batches, in order of partition.
func (p *Producer) list(q *queue) {
	at := &p.active
	for *at != nil && (*at).tp.Partition < q.tp.Partition {
		at = &(*at).next
	}
	q.listed, q.next, *at = true, *at, q
}

// release gives a batch's memory back and keeps the batch for another time.
func (p *Producer) release(b *batch) {
	if !b.drained {
		b.builder.Reset()
	}
	p.free += b.memory
	b.batchState, b.ids = batchState{}, b.ids[:0]
	b.next = nil
	p.batches.Keep(b)
	if p.refused > 0 && p.free >= p.refused {
		p.pass()
	}
}
