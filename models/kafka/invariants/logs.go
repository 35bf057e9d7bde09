package invariants

import (
	"fmt"
	"sort"

	"github.com/mqsim/mqsim/models/kafka/log"
	"github.com/mqsim/mqsim/sim"
)

// Logs checks the logs of one partition's replicas at the end of a run, whatever happened in it. A log that is compacted is
// not looked at, and one with a wrong checksum no further.
type Logs struct {
	of        *Partition
	first     *log.Log        // the others are compared with it
	skip      bool            // enough is known of the present log
	producers []producerState // the one seen last in front
}

// producerState is the last sequence number of an idempotent producer.
type producerState struct {
	id     int64
	epoch  int16
	number int32
}

// Logs begins a check.
func (p *Partition) Logs() *Logs { return &Logs{of: p} }

// Check looks at a replica's log. One that shares its extents with the first needs no walk of its own.
func (x *Logs) Check(l *log.Log) {
	if l.Options().Compact || (x.first != nil && x.first.Same(l)) {
		return
	}
	x.Begin(l)
	x.eachBatch(l, x.Batch)
	if x.first != l && !x.of.cluster.LogsMayDiffer && !x.of.lostTail {
		x.compare(l)
	}
}

// Begin says that the batches of l follow, for a caller who walks over them anyway.
func (x *Logs) Begin(l *log.Log) {
	x.skip, x.producers = l.Options().Compact, x.producers[:0]
	if !x.skip && x.first == nil {
		x.first = l
	}
}

// Batch is kafka-I9 for the next batch of a log: none repeats the sequence numbers of an idempotent producer (KIP-98,
// ProducerStateManager).
func (x *Logs) Batch(h *log.Header) {
	if x.skip || h.ProducerID() == log.None || h.Control() {
		return
	}
	p := x.producer(h.ProducerID(), h.ProducerEpoch())
	if seq := h.BaseSequence(); seq <= p.number && seq != 0 {
		x.of.cluster.w.Violate("kafka-I9", fmt.Sprintf("%s: producer %d appended sequence %d again at offset %d", x.of.name, p.id, seq, h.BaseOffset()))
		x.skip = true
	}
	p.number = h.LastSequence()
}

// producer is what is known of a producer, now in front.
func (x *Logs) producer(id int64, epoch int16) *producerState {
	i := 0
	for i < len(x.producers) && (x.producers[i].id != id || x.producers[i].epoch != epoch) {
		i++
	}
	if i == len(x.producers) {
		x.producers = append(x.producers, producerState{id, epoch, log.None})
	}
	x.producers[0], x.producers[i] = x.producers[i], x.producers[0]
	return &x.producers[0]
}

// compare is kafka-I4: two replicas that have the same epoch at the same offset have the same bytes up to there (KIP-101,
// KIP-279).
func (x *Logs) compare(l *log.Log) {
	start, end := max(x.first.Start(), l.Start()), commonEnd(x.first, l)
	a, b := within(x.batches(x.first), start, end), within(x.batches(l), start, end)
	for i := range min(len(a), len(b)) {
		if a[i] != b[i] {
			x.of.cluster.w.Violate("kafka-I4", fmt.Sprintf("%s: two replicas have different batches: offset %d of epoch %d and offset %d of epoch %d",
				x.of.name, a[i].base, a[i].epoch, b[i].base, b[i].epoch))
			return
		}
	}
}

// appended is a batch as one replica has it.
type appended struct {
	base, next int64
	epoch      int32
	crc        uint32
}

// batches are all batches of a log.
func (x *Logs) batches(l *log.Log) (list []appended) {
	x.eachBatch(l, func(h *log.Header) {
		list = append(list, appended{h.BaseOffset(), h.NextOffset(), h.LeaderEpoch(), h.CRC()})
	})
	return list
}

// within are the batches between two offsets.
func within(list []appended, start, end int64) []appended {
	from := sort.Search(len(list), func(i int) bool { return list[i].base >= start })
	to := sort.Search(len(list), func(i int) bool { return list[i].next > end })
	return list[from:max(from, to)]
}

// commonEnd is the offset up to which both logs have the same newest epoch that they share, 0 for none.
func commonEnd(a, b *log.Log) int64 {
	list := a.Epochs().Entries()
	for i := len(list) - 1; i >= 0; i-- {
		if e, end := b.EndOffsetFor(list[i].Epoch); e == list[i].Epoch {
			_, own := a.EndOffsetFor(e)
			return min(own, end)
		}
	}
	return 0
}

// eachBatch walks over the batches of a log until one is damaged.
func (x *Logs) eachBatch(l *log.Log, visit func(h *log.Header)) {
	var refs []sim.Ref
	for at := l.Start(); at < l.End(); {
		got, err := l.Read(at, 1<<20, l.End(), true, refs)
		if err != nil || got.Batches == 0 {
			return
		}
		refs = got.Refs
		c := log.NewCursor(&x.of.cluster.w.Arena, got.Refs)
		for c.Next() {
			if !c.Valid() {
				return
			}
			visit(c.Header)
		}
		at = got.Next
	}
}
