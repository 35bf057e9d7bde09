package kafka

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/kafka/log"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/serve/gateway"
	"github.com/mqsim/mqsim/serve/internal/history"
	"github.com/mqsim/mqsim/sim"
)

// History is the record of the session for the checker, which knows records and not batches. It also tells the cluster
// what kind of clients it had, on which its guarantees depend.
func (g *Gateway) History() *workload.History {
	l, s := &g.account, g.account.readers.Session()
	s.Producers, s.Deliveries, s.Stored = nil, nil, nil
	for _, m := range l.makers {
		s.Producers = append(s.Producers, m.producer())
	}
	for _, d := range l.deliveries {
		if x := l.find(d.first); x.visible() {
			for n := range d.count {
				offset := d.offset + int64(n)
				s.Deliveries = append(s.Deliveries, history.Delivery{At: d.at, ID: x.inHistory(d.first) + sim.MsgID(n), Offset: offset,
					Reader: int32(d.reader.Number()), Part: d.part, Requested: offset >= d.committed || l.ambiguous(d.reader)})
			}
		}
	}
	g.audit(s)
	s.Explain = g.explainer()
	s.Committed = func(group string, stream, part int32) int64 {
		return l.commits[position{group, wire.TopicPartition{Topic: g.c.Streams()[stream].Name, Partition: part}}]
	}
	l.nameSubscribers()
	g.used()
	return l.readers.History(gateway.Streams(g.c, g.c.Streams()), g.c.Statuses())
}

// visible reports whether a batch is for applications that wait for commits. The protocol leaves it to the clients to
// skip the others.
func (x *batch) visible() bool { return !x.aborted && (!x.txn || x.committing) }

// invalid are the errors for which a batch itself is to blame.
var invalid = []wire.Error{wire.MessageTooLarge, wire.RecordListTooLarge, wire.InvalidRecord, wire.InvalidTimestamp}

// producer lists the records that a client sent.
func (m *maker) producer() *history.Producer {
	p := &history.Producer{Name: m.client.Host.Name, Left: m.client.Until(), Cut: m.client.Cut(), Finished: m.client.Finished(),
		Messages: make([]history.Message, 0, m.next)}
	copies := make([]history.Copy, m.next)
	for i := range m.batches {
		x := &m.batches[i]
		x.number = uint32(len(p.Messages))
		if x.regrouped {
			continue
		}
		one := history.Message{Due: x.due, Sent: x.sent, Done: x.done, Stream: int32(m.stream), Part: x.part, Size: x.ref.Len / x.count,
			Answer: models.Answer{Outcome: x.outcome, Partition: x.part, Offset: -1}, Flow: uint32(x.pid), Unconfirmed: x.unconfirmed,
			Invalid: slices.Contains(invalid, x.reason), Conn: x.conn}
		if m.eventTime {
			one.Due = x.sent
		}
		switch {
		case x.withdrawn:
			one.Released = history.Aborted
		case x.aborted:
			one.Answer.Reason = "transaction aborted"
		case x.outcome != models.Acked && x.reason != wire.None:
			one.Answer.Reason = x.reason.String()
		}
		for n := range x.count {
			if x.base >= 0 {
				one.Answer.Offset = x.base + int64(n)
			}
			one.Copies = append(copies[len(p.Messages):][:0:1], history.Copy{Stream: one.Stream})
			p.Messages = append(p.Messages, one)
		}
	}
	return p
}

// inHistory is the id by which the history knows a record of the batch.
func (x *batch) inHistory(id sim.MsgID) sim.MsgID {
	return sim.NewMsgID(id.Producer(), id.Seq()-x.first+x.number)
}

// audit finds what a new consumer would be given. The files of a deleted topic show what was stored until then.
func (g *Gateway) audit(s *history.Session) {
	l, seen := &g.account, map[*batch]bool{}
	g.c.ServedBatches(func(stream int, partition int32, _ *log.Header, b log.Batch) {
		start, _ := g.c.Retained(stream, partition)
		deleted := g.names.out(g.c.Streams()[stream].Name) == ""
		l.runs(b, start, func(first sim.MsgID, offset int64, count uint32) {
			x := l.find(first)
			seen[x] = true
			for n := uint32(0); n < count && x.visible() && !x.regrouped; n++ {
				id := x.inHistory(first) + sim.MsgID(n)
				s.Stored = append(s.Stored, history.Stored{Stream: stream, Part: partition, Offset: offset + int64(n), ID: id, Intact: true})
				if deleted {
					s.Message(id).Copies[0].Removed = history.Deleted
				}
			}
		})
	})
	g.truncated = g.countTruncated(seen)
}

// Truncated returns how many acknowledged records were delivered, and are now missing from the part of their log that
// retention and compaction have not touched. It is known once History has been called.
func (g *Gateway) Truncated() int { return g.truncated }

// countTruncated computes Truncated from the batches that the audit has seen.
func (g *Gateway) countTruncated(seen map[*batch]bool) (records int) {
	l := &g.account
	for _, d := range l.deliveries {
		if x := l.find(d.first); !seen[x] && x.outcome == models.Acked {
			seen[x] = true
			if start, cleaned := g.c.Retained(d.reader.Stream, x.part); d.offset >= max(start, cleaned) {
				records += int(x.count)
			}
		}
	}
	return records
}

// explainer returns the function that finds the records which retention, DeleteRecords or compaction have removed: they
// lie where the log has been cleaned, and no later batch was given their offset.
func (g *Gateway) explainer() func(sim.MsgID, *history.Message, *history.Copy) {
	type partition struct{ stream, number int32 }
	stored := map[partition][]*batch{}
	for _, m := range g.account.makers {
		for i := range m.batches {
			x := &m.batches[i]
			if h := log.HeaderOf(&g.W.Arena, x.ref); x.unconfirmed && h.LeaderEpoch() != log.None {
				x.base = h.BaseOffset() // the leader wrote it into the batch
			}
			if at := (partition{int32(m.stream), x.part}); x.base >= 0 && !x.regrouped {
				stored[at] = append(stored[at], x)
			}
		}
	}
	overwritten := map[*batch]bool{}
	for _, list := range stored { //mqsim:unordered each partition for itself
		slices.SortStableFunc(list, func(a, b *batch) int { return cmp.Or(cmp.Compare(a.base, b.base), cmp.Compare(a.came, b.came)) })
		latest := sim.Time(0) // when the last batch with a lower offset arrived
		for i, x := range list {
			overlaps := i+1 < len(list) && list[i+1].base < x.base+int64(x.count) && list[i+1].came > x.came
			overwritten[x] = g.Faulted() && (overlaps || (!x.unconfirmed && latest > x.done))
			latest = max(latest, x.came)
		}
	}
	return func(id sim.MsgID, m *history.Message, c *history.Copy) {
		x := g.account.find(g.Fate(id))
		if x.base < 0 || overwritten[x] {
			return
		}
		start, cleaned := g.c.Retained(int(m.Stream), m.Part)
		switch offset := x.base + int64(id.Seq()-x.number); {
		case offset < g.trimmed[wire.TopicPartition{Topic: g.c.Streams()[m.Stream].Name, Partition: m.Part}]:
			c.Removed = history.Deleted
		case offset < start:
			c.Removed = history.Retention
		case offset < cleaned:
			c.Removed = history.Compacted
		}
	}
}

// Audit enters what a fresh reader would be given.
func (g *Gateway) Audit(h *workload.History) { history.Evaluated(h).Audit(h) }

// Fate is the message that stands for another one in the world's marks: both lie in one batch.
func (g *Gateway) Fate(id sim.MsgID) sim.MsgID {
	m := g.account.makers[id.Producer()]
	after, _ := slices.BinarySearchFunc(m.batches, id.Seq(), func(b batch, seq uint32) int {
		if b.number <= seq {
			return -1
		}
		return 1
	})
	return sim.NewMsgID(id.Producer(), m.batches[after-1].first)
}

// used tells the cluster about its clients.
func (g *Gateway) used() {
	producers, consumers := map[int][]models.ProducerGroup{}, map[int][]models.ConsumerGroup{}
	for _, m := range g.account.makers {
		acks := map[int16]string{-1: "all", 0: "0", 1: "1"}[m.acks]
		producers[m.stream] = append(producers[m.stream], models.ProducerGroup{Count: 1, Settings: models.Settings{
			{Name: "acks", Value: acks}, {Name: "enable.idempotence", Value: strconv.FormatBool(!m.plain)}}})
	}
	for _, r := range g.account.readers.Readers() {
		consumers[r.Stream] = append(consumers[r.Stream], models.ConsumerGroup{Count: 1, Group: r.Group, Ack: models.AckAuto})
	}
	for i := range g.c.Streams() {
		g.c.Used(i, producers[i], consumers[i])
	}
}
