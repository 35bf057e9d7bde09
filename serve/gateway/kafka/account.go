package kafka

import (
	"slices"

	"github.com/mqsim/mqsim/models"
	model "github.com/mqsim/mqsim/models/kafka"
	"github.com/mqsim/mqsim/models/kafka/log"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/serve/gateway"
	"github.com/mqsim/mqsim/sim"
)

// account records what clients sent, were told and were given, by batches: the records of one share their fate. The
// first record's id stands for all in the world's marks.
type account struct {
	n          *gateway.Net
	w          *sim.World
	readers    *gateway.Account
	clients    map[*gateway.Client]*reads
	members    []member
	makers     []*maker
	makerOf    map[makerKey]int
	deliveries []delivery
	open       map[int64]*transaction // by producer id
	commits    map[position]int64     // the highest offset that a group has asked to commit
}

// position is a partition as a group reads it.
type position struct {
	group string
	wire.TopicPartition
}

type makerKey struct {
	client *gateway.Client
	stream int
}

// maker is a client that sends to a topic.
type maker struct {
	makerKey
	next    uint32 // sequence number of its next record
	batches []batch
	acks    int16 // the weakest
	plain   bool  // it sent without idempotence
	// eventTime: its timestamps are not the times at which it sends, so they say nothing about its waits.
	eventTime bool
}

// batch is one that a client sent, over all attempts that the protocol shows to be the same.
type batch struct {
	first, count    uint32 // records
	number          uint32 // of its first record in the history, which leaves out what was regrouped
	due, sent, done sim.Time
	came            sim.Time  // when its first attempt arrived
	ref             log.Batch // of its last attempt
	conn            uint32    // likewise
	base            int64
	part            int32
	outcome         models.Outcome
	reason          wire.Error
	from, to        int64 // timestamps of its records

	unconfirmed bool // acks=0
	regrouped   bool // its records came again in a later batch
	txn         bool // it belongs to a transaction
	committing  bool // whose producer has asked for the commit
	aborted     bool
	withdrawn   bool // aborted because the application wanted that

	pid   int64
	epoch int16
	seq   int32
	crc   uint32
}

// transaction holds the stored batches of a producer that wait for their commit.
type transaction struct {
	epoch   int16
	batches []shipment
	offsets []*wire.OffsetCommitRequest // count only if it is committed: after an abort, the group reads again on purpose
}

// shipment finds a batch. stream is -1 if its topic does not exist.
type shipment struct{ stream, maker, batch int }

// delivery is a run of records of one batch that a client was given.
type delivery struct {
	at        sim.Time
	first     sim.MsgID
	count     uint32
	part      int32
	offset    int64
	committed int64 // see account.commits
	reader    *gateway.Reader
}

func newAccount(n *gateway.Net) account {
	return account{n: n, w: n.W, readers: gateway.NewAccount(n), clients: map[*gateway.Client]*reads{}, makerOf: map[makerKey]int{},
		open: map[int64]*transaction{}, commits: map[position]int64{}}
}

func (l *account) now() sim.Time { return l.n.Now() }

// remembered is how many batches are looked through for an earlier attempt: clients have fewer in flight.
const remembered = 64

// begin notes that a batch came in.
func (l *account) begin(k *gateway.Client, stream int, part int32, b log.Batch, unconfirmed bool, acks int16) shipment {
	at, ok := l.makerOf[makerKey{k, stream}]
	if !ok {
		at, l.makerOf[makerKey{k, stream}] = len(l.makers), len(l.makers)
		l.makers = append(l.makers, &maker{makerKey: makerKey{k, stream}, acks: -1})
	}
	m, h := l.makers[at], log.HeaderOf(&l.w.Arena, b)
	x := batch{first: m.next, count: uint32(h.Count()), done: workload.Never, base: -1, part: part, unconfirmed: unconfirmed,
		pid: h.ProducerID(), epoch: h.ProducerEpoch(), seq: h.BaseSequence(), crc: h.CRC(), txn: h.Transactional(),
		from: h.BaseTimestamp(), to: h.MaxTimestamp()}
	i := len(m.batches) - 1
	for ; i >= 0 && i >= len(m.batches)-remembered; i-- {
		if m.batches[i].again(&x) {
			break
		}
	}
	if i < 0 || i < len(m.batches)-remembered {
		x.due, x.came = l.due(m, x.from), l.now()
		l.regroup(m, &x)
		i = len(m.batches)
		m.batches = append(m.batches, x)
		m.next += x.count
		l.n.Due(x.due, int64(x.count))
	}
	if m.batches[i].outcome != models.Acked {
		m.batches[i].sent, m.batches[i].ref, m.batches[i].conn = l.now(), b, k.SentOn()
	}
	m.plain = m.plain || x.pid == log.None
	if acks == 0 || (acks == 1 && m.acks == -1) {
		m.acks = acks
	}
	l.w.Arena.Mark(b, sim.NewMsgID(uint32(at), m.batches[i].first))
	s := shipment{stream: stream, maker: at, batch: i}
	if unconfirmed {
		l.end(s, wire.None, -1)
	}
	return s
}

// Ended is the end of a connection. The protocol has no request for closing a producer, so its last connection tells.
func (c *conn) Ended(byClient bool) {
	if !byClient || c.Client == nil || c.Client.Here() || c.Client.Cut() == workload.Never {
		return
	}
	var leaders []*sim.Host
	for _, m := range c.g.account.makers {
		if m.client == c.Client {
			leaders = c.g.c.Select("leader", c.g.c.PartitionName(m.stream, m.batches[len(m.batches)-1].part), false)
			if len(leaders) == 0 {
				return
			}
		}
	}
	for _, leader := range leaders {
		c.Client.NoteShutdown(leader)
	}
}

// due is when the application gave a batch to its library, which wrote the time into it. While no broker leads, a
// record does not leave the library, and only its timestamp tells how long it has waited.
func (l *account) due(m *maker, timestamp int64) sim.Time {
	now := l.now()
	age := l.w.Epoch + int64((l.n.Origin()+now)/sim.Millisecond) - timestamp
	const tolerance = 1000 // milliseconds
	if age < -tolerance || age > int64((now-m.client.Came)/sim.Millisecond)+60*tolerance {
		m.eventTime = true
	}
	if m.eventTime {
		return now
	}
	return max(now-sim.Time(max(age, 0))*sim.Millisecond, m.client.Came)
}

// again says whether next is another try of a batch. An idempotent producer numbers its batches; of others only one that
// was not acknowledged is sent again, with the same bytes.
func (x *batch) again(next *batch) bool {
	if x.regrouped || x.part != next.part || x.pid != next.pid || x.count != next.count {
		return false
	}
	if x.pid != log.None {
		return x.epoch == next.epoch && x.seq == next.seq
	}
	return x.crc == next.crc && x.outcome != models.Acked
}

// regroup finds the refused batches whose records come again in next. A library that is not idempotent, such as librdkafka
// as it comes, puts them together with what has come since. Only the timestamps tell, as the records may be compressed.
func (l *account) regroup(m *maker, next *batch) {
	left := next.count
	for i := len(m.batches) - 1; i >= max(0, len(m.batches)-remembered) && next.pid == log.None; i-- {
		x := &m.batches[i]
		if x.regrouped || x.pid != log.None || x.part != next.part || x.outcome != models.Rejected || !x.reason.Retriable() ||
			x.from < next.from || x.to > next.to || x.count > left {
			continue
		}
		x.regrouped = true
		left -= x.count
		l.n.Due(x.due, -int64(x.count))
		l.n.Again(x.done, x.outcome, models.Pending, int64(x.count))
	}
}

func (l *account) at(s shipment) *batch { return &l.makers[s.maker].batches[s.batch] }

// end notes the response to a batch.
func (l *account) end(s shipment, e wire.Error, base int64) {
	if s.stream < 0 {
		return
	}
	x := l.at(s)
	if x.outcome == models.Acked || x.aborted {
		return
	}
	x.base, x.reason = base, e
	switch e {
	case wire.None:
		if !x.txn {
			l.told(x, models.Acked)
			return
		}
		l.told(x, models.Pending)
		t := l.transaction(x.pid, x.epoch)
		t.batches = append(t.batches, s)
	case wire.RequestTimedOut, wire.NotEnoughReplicasAfterAppend, wire.UnknownServerError:
		l.told(x, models.Unknown)
	default:
		l.told(x, models.Rejected)
	}
}

// told notes what the client knows of a batch from now on.
func (l *account) told(x *batch, o models.Outcome) {
	l.n.Again(x.done, x.outcome, o, int64(x.count))
	x.done, x.outcome = l.now(), o
}

// transaction returns the open transaction of a producer. A newer epoch ends that of an older one: the coordinator has
// aborted it, unless its commit had arrived.
func (l *account) transaction(pid int64, epoch int16) *transaction {
	t := l.open[pid]
	if t != nil && t.epoch >= epoch {
		return t
	}
	if t != nil {
		for _, s := range t.batches {
			if x := l.at(s); x.committing {
				l.told(x, models.Unknown)
			} else {
				x.aborted, x.withdrawn = true, !l.n.Faulted()
				l.told(x, models.Rejected)
			}
		}
	}
	l.open[pid] = &transaction{epoch: epoch}
	return l.open[pid]
}

// committing notes that a producer asks for a commit. How long it kept the transaction open is no wait.
func (l *account) committing(pid int64, epoch int16) {
	if t := l.open[pid]; t != nil && t.epoch == epoch {
		for _, s := range t.batches {
			if x := l.at(s); !x.committing {
				x.committing, x.due, x.sent = true, x.due+l.now()-x.done, x.sent+l.now()-x.done
			}
		}
	}
}

// decide ends the transaction of a producer.
func (l *account) decide(pid int64, epoch int16, commit bool) {
	t := l.transaction(pid, epoch)
	if t.epoch != epoch {
		return
	}
	for _, s := range t.batches {
		x := l.at(s)
		x.aborted, x.withdrawn = !commit, !commit && !x.committing
		if x.aborted {
			l.told(x, models.Rejected)
		} else {
			l.told(x, models.Acked)
		}
	}
	if commit {
		for _, m := range t.offsets {
			l.commit(m)
		}
	}
	t.batches, t.offsets = nil, nil
}

// deliver notes what a client is given. Records below the offset that it asked for, which a whole batch may hold, are
// not for its application.
func (l *account) deliver(to *gateway.Conn, tp wire.TopicPartition, refs []sim.Ref) {
	at := l.reads(to.Client).partitions[tp]
	if at == nil || at.reader == nil {
		return
	}
	c := log.NewCursor(&l.w.Arena, refs)
	for c.Next() {
		if b, whole := c.Extent(); whole {
			l.runs(b, at.from, func(first sim.MsgID, offset int64, count uint32) {
				l.n.NoteDelivery()
				to.NoteDelivered()
				to.NoteServed(model.Use{TopicPartition: tp, Read: true}) // also by a follower
				l.n.Charge(gateway.DeliveryCost * int64(count))
				l.deliveries = append(l.deliveries, delivery{l.now(), first, count, tp.Partition, offset,
					l.commits[position{at.group, tp}], at.reader})
			})
		}
	}
}

// runs visits the records of a client's batch from an offset on, in runs without the gaps that compaction leaves.
func (l *account) runs(b log.Batch, from int64, visit func(first sim.MsgID, offset int64, count uint32)) {
	h := log.HeaderOf(&l.w.Arena, b)
	l.w.Arena.Marked(b, func(id sim.MsgID) {
		run := func(first, next int64) {
			first = max(first, from)
			if first < next {
				visit(id+sim.MsgID(first-h.BaseOffset()), first, uint32(next-first))
			}
		}
		if h.Count() == h.LastOffsetDelta()+1 {
			run(h.BaseOffset(), h.NextOffset())
			return
		}
		for r := log.RecordsOf(&l.w.Arena, b); r.Next(); {
			run(r.Record.Offset, r.Record.Offset+1)
		}
	})
}

// find is the batch of a record.
func (l *account) find(id sim.MsgID) *batch {
	m := l.makers[id.Producer()]
	i, ok := slices.BinarySearchFunc(m.batches, id.Seq(), func(b batch, seq uint32) int { return int(int64(b.first) - int64(seq)) })
	if !ok {
		i--
	}
	return &m.batches[i]
}
