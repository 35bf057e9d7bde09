package broker

import (
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// sendQueue is sendThreadPoolQueue with the append lock behind it. The broker keeps it, not the
// scheduler of the process, because BrokerFastFailure answers requests that still wait.
type sendQueue struct {
	items []queuedSend
	head  int
	begun int      // the items before this one have had a thread
	turn  bool     // Timer(timerSend) is under way or waits for the lock
	since sim.Time // when the one that has or wants the lock began to
	armed bool     // Timer(timerFast)
	turns int      // so far; the send threads take them in order

	shed   Shedding // why the last send was rejected as busy, and when
	shedAt sim.Time
}

type queuedSend struct {
	c     *sim.Conn
	m     *wire.SendMessageRequest // nil: answered already
	ready sim.Time                 // when its thread asks for the lock
}

func (q *sendQueue) len() int { return len(q.items) - q.head }

// SendQueue says how many sends wait, for how long the first of them has, and for how long somebody has had the append lock.
func (b *Broker) SendQueue() (waiting int, first, lock sim.Time) {
	q := &b.queue
	waiting = q.len()
	if waiting > 0 && q.items[q.head].m != nil {
		first = b.p.Now() - q.items[q.head].m.Arrived
	}
	if q.turn {
		lock = b.p.Now() - q.since
	}
	return waiting, first, lock
}

// fastFailureStep is the period of BrokerFastFailure.
const fastFailureStep = 10 * sim.Millisecond

// send puts a request into the queue, or refuses it (SendMessageProcessor.rejectRequest, checked when it
// is taken from the wire).
func (b *Broker) send(c *sim.Conn, m *wire.SendMessageRequest) {
	// RequestTask.createTimestamp is from when the process reads it: one that was frozen meanwhile finds nothing late, and
	// stores what its senders have given up.
	m.Arrived = b.p.Now()
	switch {
	case b.cfg.BusyOnSlave && !b.cfg.isMaster():
		b.p.Probe("rocketmq-put-on-slave")
		b.refuse(c, m, wire.SystemBusy, "[REJECTREQUEST]system busy, start flow control for a while")
	case b.pageCacheBusy():
		b.shed(c, m, LockHeld, "[REJECTREQUEST]system busy, start flow control for a while")
	case b.store.poolDeficient():
		b.shed(c, m, PoolExhausted, "[REJECTREQUEST]system busy, start flow control for a while")
	case b.queue.len() >= b.cfg.SendCapacity:
		b.shed(c, m, QueueFull, "[OVERLOAD]system busy, start flow control for a while")
	default:
		b.queue.items = append(b.queue.items, queuedSend{c: c, m: m})
		if b.queue.turn {
			b.beginSends()
		} else {
			b.nextSend()
		}
		if !b.queue.armed && b.cfg.FastFailure {
			b.queue.armed = true
			b.p.At(max(m.Arrived+b.cfg.SendQueueWait, b.p.Now()), timerFast, 0)
		}
	}
}

// pageCacheBusy is isOSPageCacheBusy: somebody has had the append lock for a second.
func (b *Broker) pageCacheBusy() bool {
	return b.queue.turn && b.p.Now()-b.queue.since > b.cfg.PageCacheBusy
}

func (b *Broker) refuse(c *sim.Conn, m *wire.SendMessageRequest, code wire.Code, remark string) {
	if !m.Oneway {
		r := b.pool.Sent.Get()
		r.Opaque, r.Code, r.Remark = m.Opaque, code, remark
		b.reply(c, r)
	}
	b.pool.PutSend(m)
}

// shed rejects a send with SYSTEM_BUSY.
func (b *Broker) shed(c *sim.Conn, m *wire.SendMessageRequest, why Shedding, remark string) {
	b.queue.shed, b.queue.shedAt = why, b.p.Now()
	b.refuse(c, m, wire.SystemBusy, remark)
}

// nextSend asks for the lock for the head of the queue.
func (b *Broker) nextSend() {
	if b.cfg.BlockingSends > 0 && b.blocked >= b.cfg.BlockingSends {
		return // every thread of the pool waits for a flush or a slave
	}
	q := &b.queue
	for q.head < len(q.items) && q.items[q.head].m == nil {
		q.head++
	}
	if q.head == len(q.items) {
		q.begun = 0
		q.items, q.head = q.items[:0], 0
		return
	}
	if q.head >= 1024 && 2*q.head >= len(q.items) {
		n := copy(q.items, q.items[q.head:])
		clear(q.items[n:])
		q.begun -= q.head
		q.items, q.head = q.items[:n], 0
	}
	q.turn, q.since = true, b.p.Now()
	q.turns++
	b.beginSends()
	_, locked := sendCosts(q.items[q.head].m)
	b.p.WorkFrom(q.items[q.head].ready, lanePut, locked, timerSend, 0)
}

// beginSends gives the first sends of the queue a thread each. These work side by side until they need the lock.
func (b *Broker) beginSends() {
	q, senders := &b.queue, b.threads.senders
	for q.begun = max(q.begun, q.head); q.begun < min(len(q.items), q.head+senders.Size()); q.begun++ {
		if it := &q.items[q.begun]; it.m != nil {
			outside, _ := sendCosts(it.m)
			it.ready = senders.At(q.turns+q.begun-q.head).Do(it.m.Arrived, outside)
		}
	}
}

// sendThread has the send that has or wants the lock.
func (b *Broker) sendThread() *sim.Thread { return b.threads.senders.At(b.queue.turns) }

// sendTurn appends the message at the head of the queue.
func (b *Broker) sendTurn() {
	q := &b.queue
	q.turn = false
	for q.head < len(q.items) {
		it := q.items[q.head]
		q.items[q.head] = queuedSend{}
		q.head++
		if it.m != nil {
			b.append(it.c, it.m)
			break
		}
	}
	if b.p.Alive() {
		b.sendThread().HoldUntil(b.p.Clock(), b.p.Held())
		b.nextSend()
	}
}

// fastFailure answers what waited too long (BrokerFastFailure.cleanExpiredRequest).
func (b *Broker) fastFailure() {
	q := &b.queue
	q.armed = false
	busy := b.pageCacheBusy()
	now := b.p.Now()
	for i := q.head; i < len(q.items); i++ {
		it := q.items[i]
		if it.m == nil {
			continue
		}
		switch {
		case busy:
			b.p.Probe("rocketmq-page-cache-busy")
			b.shed(it.c, it.m, LockHeld, "[PCBUSY_CLEAN_QUEUE]broker busy, start flow control for a while")
		case now-it.m.Arrived >= b.cfg.SendQueueWait:
			b.p.Probe("rocketmq-send-queue-timeout")
			b.shed(it.c, it.m, WaitedTooLong, "[TIMEOUT_CLEAN_QUEUE]broker busy, start flow control for a while")
		default:
			q.armed = true
			b.p.At(max(it.m.Arrived+b.cfg.SendQueueWait, now+fastFailureStep), timerFast, 0)
			return
		}
		q.items[i] = queuedSend{}
	}
}

// append stores one message and begins its waits (asyncSendMessage, handlePutMessageResult).
func (b *Broker) append(c *sim.Conn, m *wire.SendMessageRequest) {
	if !b.cfg.isMaster() {
		// DefaultMessageStore.checkStoreStatus: the log is not touched.
		b.p.Probe("rocketmq-put-on-slave")
		b.refuse(c, m, wire.ServiceNotAvailable, "service not available now. It may be caused by one of the following reasons: the broker's disk is full")
		return
	}
	name, id := m.Topic, m.QueueID
	if strings.HasPrefix(name, retryPrefix) {
		if len(m.Batch) > 0 {
			b.refuse(c, m, wire.MessageIllegal, "batch request does not support retry group "+m.Group)
			return
		}
		name, id = b.retryOrDead(m)
	}
	t := b.sendTopic(name, m.DefaultTopicNums)
	if t == nil {
		b.refuse(c, m, wire.TopicNotExist, "topic["+name+"] not exist, apply first please!")
		return
	}
	if id < 0 {
		id = b.anyQueue(t)
	}
	if id >= max(t.cfg.WriteQueues, t.cfg.ReadQueues) {
		b.refuse(c, m, wire.SystemError, "request queueId["+strconv.Itoa(int(id))+"] is illegal")
		return
	}
	m.Topic, m.QueueID, m.BornHost = name, id, HostAddr(c.Peer)
	half := m.SysFlag&store.SysTransaction == store.SysPrepared
	if half {
		b.prepare(&m.Message)
	}
	if m.Timed && !half && !b.schedule(&m.Message) {
		b.refuse(c, m, wire.MessageIllegal, "timer message illegal, the delay time should not be bigger than the max delay 259200000ms")
		return
	}
	copies, ok := b.copiesWanted()
	if m.WaitStore && !ok {
		b.refuse(c, m, wire.SystemError, "the broker can not find enough in-sync replicas")
		return
	}
	var r store.Put
	if len(m.Batch) > 0 {
		r = b.putBatch(m)
	} else {
		r = b.store.put(&m.Message)
	}
	if r.Status != store.PutOK {
		code, remark := refusal(r.Status)
		b.refuse(c, m, code, remark)
		return
	}
	m.LogOffset = r.Offset
	if !half && m.DelayLevel <= 0 && (!m.Timed || m.Topic != timerTopic) {
		t.queues[id].offsets.Given(b.truth, t.cfg.Topic, id, r.QueueOffset, m.Count())
	}
	m.QueueID = id
	if b.p.W.Watching() {
		b.noteTerms(m, copies)
	}
	if m.WaitStore || b.ledger != nil {
		b.await(c, m, copies, &r)
		return
	}
	b.accepted(c, m, wire.Success, r.QueueOffset)
}

// anyQueue draws a queue for a message whose sender left that to the broker.
func (b *Broker) anyQueue(t *topic) int32 {
	return int32(b.p.Rand("queue").Below(uint64(max(t.cfg.WriteQueues, 1))))
}

// sendWait is a message that is stored and not answered: its flush and its replication run in parallel
// (CommitLog.asyncPutMessage).
type sendWait struct {
	c       *sim.Conn
	m       *wire.SendMessageRequest
	pending uint8 // bits below
	code    wire.Code
	thread  *sim.Thread // that has stored it
	offset  int64
	end     int64  // of the record
	copies  int    // that it wants, the master's included
	free    uint32 // of an unused one: the next such, as in Broker
}

const (
	waitsFlush uint8 = 1 << iota
	waitsSlave
)

// await begins the waits that the configuration asks for. The message is in the log whatever they give.
// Before 4.7 the wait for the slave begins when that for the disk is over (CommitLog.handleDiskFlush,
// handleHA).
func (b *Broker) await(c *sim.Conn, m *wire.SendMessageRequest, copies int, r *store.Put) {
	pending, code := uint8(0), wire.Success
	if b.store.syncFlush() {
		pending |= waitsFlush
	}
	if b.ledger != nil {
		pending = waitsSlave
	} else if b.waitsFor(copies) && !b.cfg.NoSlaveWait {
		if b.cfg.BlockingSends > 0 && pending != 0 || b.master.SlaveOK(r.End()) {
			pending |= waitsSlave
		} else {
			code = wire.SlaveNotAvailable
		}
	}
	if pending == 0 {
		if code == wire.Success {
			b.succeeds(m, r.End(), copies)
		}
		b.accepted(c, m, code, r.QueueOffset)
		return
	}
	if b.freeWait == 0 {
		b.waits = append(b.waits, sendWait{})
		b.freeWait = uint32(len(b.waits))
	}
	i := b.freeWait - 1
	w := &b.waits[i]
	b.freeWait = w.free
	w.c, w.m, w.pending, w.code, w.offset, w.end, w.copies = c, m, pending, code, r.QueueOffset, r.End(), copies
	w.thread = b.sendThread()
	b.blocked++
	if pending&waitsFlush != 0 {
		b.store.awaitFlush(r.End(), i)
		if b.cfg.BlockingSends > 0 {
			return
		}
	}
	switch {
	case b.ledger != nil:
		b.ledger.Wait(b.store.entry, i)
	case pending&waitsSlave != 0:
		b.master.Wait(r.End(), copies, i)
	}
}

// flushed and replicated end one wait; if both failed the replica's status wins.
func (b *Broker) flushed(i uint32, ok bool) {
	w := &b.waits[i]
	if !ok && w.code == wire.Success {
		w.code = wire.FlushDiskTimeout
	}
	if b.cfg.BlockingSends > 0 && w.pending&waitsSlave != 0 {
		w.pending = waitsSlave
		if b.master.SlaveOK(w.end) {
			b.master.Wait(w.end, w.copies, i)
			return
		}
		w.code = wire.SlaveNotAvailable
		b.waited(i, waitsSlave)
		return
	}
	b.waited(i, waitsFlush)
}

func (b *Broker) replicated(i uint32, ok bool) {
	if !ok {
		b.waits[i].code = wire.FlushSlaveTimeout
	}
	b.waited(i, waitsSlave)
}

func (b *Broker) waited(i uint32, what uint8) {
	w := &b.waits[i]
	w.pending &^= what
	if w.pending != 0 {
		return
	}
	if w.code == wire.Success {
		b.succeeds(w.m, w.end, w.copies)
	}
	if b.cfg.BlockingSends > 0 {
		woken := b.p.Clock() + sim.WakeUp
		w.thread.HoldUntil(woken, max(0, woken-w.thread.Free()))
	}
	b.accepted(w.c, w.m, w.code, w.offset)
	b.forget(i)
	if b.cfg.BlockingSends > 0 && !b.queue.turn && b.queue.len() > 0 {
		b.nextSend()
	}
}

// forget ends a wait that is not answered, or has been.
func (b *Broker) forget(i uint32) {
	w := &b.waits[i]
	w.c, w.m, w.free = nil, nil, b.freeWait
	b.freeWait = i + 1
	b.blocked--
}

// accepted answers a send whose messages are stored, the first at offset, and gives the request back.
func (b *Broker) accepted(c *sim.Conn, m *wire.SendMessageRequest, code wire.Code, offset int64) {
	if !m.Oneway {
		r := b.pool.Sent.Get()
		r.Opaque, r.Code, r.QueueID, r.QueueOffset, r.Count = m.Opaque, code, m.QueueID, offset, int32(m.Count())
		r.LogOffset = m.LogOffset
		b.p.Background(wire.CostRespond)
		b.reply(c, r)
	}
	b.pool.PutSend(m)
}
