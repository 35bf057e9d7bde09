package client

import (
	"slices"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// longPass is after how much of its thread's time the Sender looks at responses and new records again.
const longPass = sim.Millisecond

// run is Sender.runOnce until nothing more can be sent: one request per broker and round, with one
// batch of each of its partitions.
func (p *Producer) run() {
	now := p.proc.Now()
	if p.upkeep {
		p.maintain(now)
	}
	for p.active != nil && p.round(now) {
		if p.proc.Charged() > longPass {
			p.pass() // which also strikes the queues that this round has emptied
			return
		}
	}
	if p.active != nil {
		p.keepWaiting()
	} else if p.closing && p.idle() && p.txn.state == txnIdle {
		p.net.close()
		p.proc.Exit()
	}
}

// maintain is all that a pass does beside sending, as long as there is something of that kind.
func (p *Producer) maintain(now sim.Time) {
	if p.refused > 0 && p.free >= p.refused && p.located {
		p.refused = 0
		p.sink.CanSend()
	}
	if p.unsettled() {
		p.settle(now)
	}
	p.upkeep = p.refused > 0 || p.closing || p.unsettled()
}

// keepWaiting asks for an alarm when the first batch of a partition expires.
func (p *Producer) keepWaiting() {
	for q := p.active; q != nil; q = q.next {
		p.net.need(p.waitsUntil(q.first), noPause)
	}
}

// idle says that every send was answered.
func (p *Producer) idle() bool {
	for _, l := range p.net.links {
		for c := l.calls; c != nil; c = c.next {
			if c.kind == callProduce {
				return false
			}
		}
	}
	for q := p.active; q != nil; q = q.next {
		if q.first != nil {
			return false
		}
	}
	return true
}

// round sends one request to each broker that something can be sent to, and strikes queues that have run empty
// off the list. It reports whether another round may send more.
func (p *Producer) round(now sim.Time) bool {
	p.rounds++
	sent, lost := false, false
	for at := &p.active; *at != nil; {
		q := *at
		if q.first == nil {
			q.listed, *at = false, q.next
			continue
		}
		if l := q.leader; l == nil {
			lost = true
		} else if !q.muted && l.round != p.rounds && p.sendable(q.first, now) && p.net.reach(l) && (p.cfg.acks != 0 || p.takesMore(l, now)) {
			l.round = p.rounds
			if p.drain(l, now) {
				sent = true
				continue // q may have run empty
			}
		}
		at = &q.next
	}
	if lost {
		p.net.wantMetadata()
	}
	return sent
}

// sendable is RecordAccumulator.batchReady.
func (p *Producer) sendable(b *batch, now sim.Time) bool {
	return (b.attempts == 0 && now >= b.tried+p.cfg.Linger) || p.ripe(b, now)
}

// ripe says whether a batch that was sent before, or whose linger is not over, can be sent now; it asks for an
// alarm when time alone is missing.
func (p *Producer) ripe(b *batch, now sim.Time) bool {
	if b.backingOff(now) {
		p.net.need(b.tried+b.pause, forRetry)
		return false
	}
	if due := b.tried + p.cfg.Linger; now < due && !b.full && b.next == nil && b.attempts == 0 && p.refused == 0 &&
		!p.closing && p.txn.state != txnEnding {
		p.net.need(due, noPause)
		return false
	}
	return true
}

// drain is RecordAccumulator.drainBatchesForOneNode: the first batch of every partition that the
// broker leads, whether its linger is over or not, up to max.request.size; where it stops, the next
// request goes on, so that no partition starves.
func (p *Producer) drain(l *link, now sim.Time) bool {
	r := p.requests.Get()
	if r.Room == nil {
		p.prepare(r)
	}
	r.Parts = r.Parts[:0]
	start := p.active
	if start.next != nil {
		start = p.turn(l)
	}
	bytes, end := 0, &r.batches
	for q := start; ; {
		if b := q.first; b != nil && q.leader == l && !q.muted && ((b.attempts == 0 && q.pending == nil && !p.upkeep) || p.maySend(q, b, now)) {
			l.turn = q.tp.Partition
			bytes += b.size()
			if bytes > p.cfg.MaxRequestSize && len(r.Parts) > 0 {
				break
			}
			l.turn++
			q.take()
			p.build(q, b)
			n := len(r.Parts)
			if n == cap(r.Parts) {
				p.lengthen(r)
			}
			r.Parts = r.Parts[:n+1]
			r.Parts[n].Partition, r.Parts[n].Batch = q.tp.Partition, b.built
			*end, end = b, &b.next
		}
		if q = q.next; q == nil {
			q = p.active
		}
		if q == start {
			break
		}
	}
	if len(r.Parts) == 0 {
		p.requests.Keep(r)
		return false
	}
	p.produce(l, r)
	return true
}

// turn is the queue at which l's next request begins.
func (p *Producer) turn(l *link) *queue {
	for q := p.active; q != nil; q = q.next {
		if q.tp.Partition >= l.turn {
			return q
		}
	}
	return p.active
}

func (b *batch) size() int {
	if b.drained {
		return int(b.built.Len)
	}
	return b.builder.Size()
}

// build closes a batch: from now on its bytes are fixed, unless an epoch bump renumbers it.
func (p *Producer) build(q *queue, b *batch) {
	b.epoch = q.epoch
	if b.drained {
		return
	}
	b.drained, b.full = true, true
	pid, epoch, seq := int64(-1), int16(-1), int32(-1)
	if p.cfg.idempotent {
		p.sequence(q, b)
		pid, epoch, seq = b.pid, b.pepoch, b.seq
	}
	if p.cfg.txnID != "" {
		b.built = b.builder.BuildTransactional(pid, epoch, seq)
	} else {
		b.built = b.builder.Build(pid, epoch, seq)
	}
}

// produceRequest is a request with its call and its answer. The broker is done with all of it when it has
// answered, so it is used again; one that got no answer may still be on its way and is not.
type produceRequest struct {
	wire.ProduceRequest
	call    call
	batches *batch // the first; one of each part
	answer  wire.ProduceResponse

	result [1]wire.ProduceResult
}

// prepare gives a new request what is the same each time.
func (p *Producer) prepare(r *produceRequest) {
	r.call.kind, r.call.timeout, r.call.produce = callProduce, p.cfg.net.RequestTimeout, r
	r.Client, r.Acks, r.TimeoutMs = p.cfg.net.client, p.cfg.acks, wire.Millis(p.cfg.net.RequestTimeout)
	p.lengthen(r)
	r.answer.Parts, r.Room = r.result[:0], &r.answer
}

// lengthen makes room for more batches; all are for one topic.
func (p *Producer) lengthen(r *produceRequest) {
	n := len(r.Parts)
	parts := make([]wire.ProducePart, 2*n+1)
	for i := copy(parts, r.Parts); i < len(parts); i++ {
		parts[i].Topic = p.topic().name
	}
	r.Parts = parts[:n]
}

// produce sends one request (Sender.sendProduceRequest).
func (p *Producer) produce(l *link, r *produceRequest) {
	r.Corr = p.net.number()
	if p.cfg.net.maxInFlight == 1 {
		for b := r.batches; b != nil; b = b.next {
			b.q.muted = true // Sender.guaranteeMessageOrder
		}
	}
	if p.proc.W.Watching() {
		p.noteSent(l, r)
	}
	size := r.Size()
	p.write(l, r, size)
	if p.cfg.acks == 0 {
		p.produceOneWay(l, r, size)
		return
	}
	p.net.begin(l, &r.call, &r.ProduceRequest, size)
}

// produceOneWay is produce with acks=0: the request is complete once the socket has taken it.
func (p *Producer) produceOneWay(l *link, r *produceRequest, size int) {
	l.conn.Send(&r.ProduceRequest, size)
	l.unread = append(l.unread, int32(size))
	for b := r.batches; b != nil; {
		next := b.next
		p.succeed(l, b, -1)
		b = next
	}
}

// The defaults of send.buffer.bytes and of the broker's socket.receive.buffer.bytes.
const (
	defaultSendBuffer   = 128 << 10
	brokerReceiveBuffer = 100 << 10
)

// socketRoom returns how many bytes of small requests a connection takes that the broker does not read. Behind a partition only the
// producer's buffer fills. Linux doubles a buffer's size and charges each packet an overhead, so real sockets took 1.2 to 2 times it.
func (p *Producer) socketRoom(c *sim.Conn) int {
	size := p.cfg.net.buffers.Send
	if size <= 0 {
		size = defaultSendBuffer
	}
	if !c.Retransmitting() {
		size += brokerReceiveBuffer
	}
	return c.Between(size/5*6, size*2)
}

// takesMore says that the socket of a connection takes another request with acks=0, for whose answer nobody waits. One
// that cannot be written for request.timeout.ms ends the connection (NetworkClient.handleTimedOutRequests).
func (p *Producer) takesMore(l *link, now sim.Time) bool {
	l.unread = slices.Delete(l.unread, 0, max(0, len(l.unread)-l.conn.Unread()))
	bytes := 0
	for _, size := range l.unread {
		bytes += int(size)
	}
	if bytes < p.socketRoom(l.conn) {
		l.clogged = 0
		return true
	}
	if l.clogged == 0 {
		p.proc.Probe("kafka-producer-socket-full")
		l.clogged = now
	}
	if now-l.clogged < p.cfg.net.RequestTimeout {
		p.net.need(now+lookAtSocket(now-l.clogged), noPause)
		return false
	}
	p.proc.Waited("request", l.host.Name, l.clogged)
	l.conn.Close()
	p.net.down(l, true)
	return false
}

// lookAtSocket is how soon a producer looks again at a socket that has been full for some time: soon enough to keep
// the link and the broker busy, and seldom if the broker is frozen.
func lookAtSocket(full sim.Time) sim.Time {
	return min(20*sim.Microsecond+full/8, 10*sim.Millisecond)
}

func (p *Producer) noteSent(l *link, r *produceRequest) {
	for b := r.batches; b != nil; b = b.next {
		for _, id := range b.ids {
			p.proc.W.NoteWith(id, "sent", p.proc.Host, "to", l.host)
		}
	}
}

// produced is Sender.handleProduceResponse.
func (p *Producer) produced(l *link, r *produceRequest, answer *wire.ProduceResponse) {
	failed := false
	for i, b := 0, r.batches; b != nil; i++ {
		next := b.next
		if result := answerFor(answer, i, b.q.tp.Partition); result.Err == wire.None && !b.done {
			p.succeed(l, b, result.BaseOffset)
		} else {
			failed = true
			p.turnedDown(l, b, result.Err)
		}
		b = next
	}
	if failed {
		p.takeHints(answer)
	}
	p.requests.Keep(r)
}

// unanswered is what follows for a request whose connection was lost.
func (p *Producer) unanswered(l *link, r *produceRequest, err wire.Error) {
	for b := r.batches; b != nil; {
		next := b.next
		p.turnedDown(l, b, err)
		b = next
	}
}

// takeHints learns from errors who leads now.
func (p *Producer) takeHints(answer *wire.ProduceResponse) {
	for i := range answer.Parts {
		r := &answer.Parts[i]
		if (r.Err == wire.NotLeaderOrFollower || r.Err == wire.FencedLeaderEpoch) &&
			p.net.hint(r.TopicPartition, r.HintLeader, r.HintEpoch, answer.Nodes) {
			p.findLeaders()
		}
	}
}

// turnedDown decides what becomes of a batch that was answered with an error (Sender.completeBatch). One that
// expired while in flight only leaves here.
func (p *Producer) turnedDown(l *link, b *batch, e wire.Error) {
	if b.done {
		p.leave(b)
		return
	}
	b.last = e
	if !refusal(e, p.cfg.acks) {
		b.maybeStored = true
	}
	now := p.proc.Now()
	retry := p.mayRetry(b, e, now)
	if e.InvalidMetadata() {
		p.net.wantMetadata()
	}
	switch {
	case retry:
		p.reenqueue(b, now)
		b.q.muted = false
	case e == wire.DuplicateSequenceNumber:
		// The broker has it, but no longer knows where.
		p.succeed(l, b, -1)
	default:
		p.noteFailed(b, e)
		p.fail(b, e, int64(b.attempts) < p.cfg.Retries, e.String())
		p.leave(b)
	}
}

// leave ends the life of a batch that was in flight.
func (p *Producer) leave(b *batch) {
	b.q.muted = false
	p.release(b)
}

// answerFor finds a partition's result; it usually stands where the request had it. All are of one topic.
func answerFor(a *wire.ProduceResponse, i int, partition int32) *wire.ProduceResult {
	if i < len(a.Parts) && a.Parts[i].Partition == partition {
		return &a.Parts[i]
	}
	for j := range a.Parts {
		if a.Parts[j].Partition == partition {
			return &a.Parts[j]
		}
	}
	return &wire.ProduceResult{Err: wire.UnknownServerError, BaseOffset: -1, HintLeader: -1}
}

// mayRetry is Sender.canRetry.
func (p *Producer) mayRetry(b *batch, e wire.Error, now sim.Time) bool {
	if now-b.created >= p.cfg.DeliveryTimeout || int64(b.attempts) >= p.cfg.Retries {
		return false
	}
	if p.cfg.idempotent {
		return p.mayRetrySequenced(b, e)
	}
	return e.Retriable()
}

// refusal says that an error means that nothing was appended. NOT_LEADER_OR_FOLLOWER is one for
// acks=1; with acks=all a leader also answers it to what it had appended before it stepped down
// (Partition.makeFollower), and the client cannot tell the two apart.
func refusal(e wire.Error, acks int16) bool {
	switch e {
	case wire.NotEnoughReplicas, wire.CorruptMessage, wire.UnknownTopicOrPartition, wire.LeaderNotAvailable,
		wire.MessageTooLarge, wire.RecordListTooLarge, wire.InvalidRecord, wire.InvalidTimestamp, wire.InvalidTopic,
		wire.InvalidRequiredAcks, wire.InvalidProducerEpoch, wire.OutOfOrderSequenceNumber, wire.UnknownProducerID,
		wire.PolicyViolation, wire.FencedLeaderEpoch, wire.UnsupportedVersion:
		return true
	case wire.NotLeaderOrFollower:
		return acks != -1
	}
	return false
}

// reenqueue is RecordAccumulator.reenqueue: to the front, so that without idempotence several failed
// requests come out in reverse order; with it, in order of sequence.
func (p *Producer) reenqueue(b *batch, now sim.Time) {
	b.attempts++
	b.tried = now
	b.pause = p.cfg.net.retry.draw(p.net.rnd, int(b.attempts)-1)
	b.q.putBack(b)
	if !b.q.listed {
		p.list(b.q)
	}
}

// succeed tells the application of a batch that a broker has taken. base is -1 when the offset is unknown.
func (p *Producer) succeed(l *link, b *batch, base int64) {
	if b.sequenced {
		p.settled(b)
	}
	if p.cluster.Acked != nil {
		p.cluster.Acked(p.spec.Stream, b.q.tp.Partition, l.id)
	}
	a := models.Answer{Outcome: models.Acked, Partition: b.q.tp.Partition, Offset: base}
	for _, id := range b.ids {
		p.listener.Answered(id, a)
		if base >= 0 {
			a.Offset++
		}
	}
	p.leave(b)
}

// fail tells the application that a batch is given up: rejected if it cannot have been stored
// (Sender.failBatch). adjust: its sequence number may be used again. reason is what the application catches.
func (p *Producer) fail(b *batch, e wire.Error, adjust bool, reason string) {
	b.done = true
	if p.cfg.idempotent {
		p.failedSequenced(b, e, adjust)
	}
	a := models.Answer{Outcome: models.Rejected, Partition: b.q.tp.Partition, Offset: -1, Reason: reason}
	if b.maybeStored {
		a.Outcome = models.Unknown
	}
	for _, id := range b.ids {
		p.listener.Answered(id, a)
	}
}

// TimedOut begins the reason of a message that waited too long in the library; it goes on with the error that the latest
// attempt met, if there was one.
const TimedOut = "TimeoutException"

// Blocked is the reason of a message that send() did not take for max.block.ms.
const Blocked = TimedOut + " out of send()"

func (b *batch) timeout() string {
	if b.last == wire.None {
		return TimedOut
	}
	return TimedOut + " after " + b.last.String()
}

func (p *Producer) noteFailed(b *batch, e wire.Error) {
	w := p.proc.W
	if !w.Watching() {
		return
	}
	for _, id := range b.ids {
		w.Note(id, "given-up", p.proc.Host, e.String())
	}
}

// expireBatches ends what is older than delivery.timeout.ms: in flight first, then what waits
// (Sender.getExpiredInflightBatches, RecordAccumulator.expiredBatches). It asks for the next alarm.
func (p *Producer) expireBatches(now sim.Time) {
	next := forever
	for _, l := range p.net.links {
		for c := l.calls; c != nil; c = c.next {
			if c.kind != callProduce {
				continue
			}
			for b := c.produce.batches; b != nil; b = b.next {
				if b.done {
					continue
				}
				if by := b.created + p.cfg.DeliveryTimeout; by > now {
					next = min(next, by)
					continue
				}
				b.maybeStored = true
				p.expired(b)
			}
		}
	}
	for q := p.active; q != nil; q = q.next {
		for b := q.first; b != nil; b = q.first {
			if by := p.waitsUntil(b); by > now {
				next = min(next, by)
				break
			}
			q.take()
			p.expired(b)
			p.release(b)
		}
	}
	if next < forever {
		p.net.need(next, noPause)
	}
}

// waitsUntil is when a batch that is not in flight expires. Before delivery.timeout.ms (KIP-91) it was
// request.timeout.ms after it was due or could have been tried again (ProducerBatch.maybeExpire@1.0).
func (p *Producer) waitsUntil(b *batch) sim.Time {
	switch {
	case p.cfg.waitTimeout == 0:
		return b.created + p.cfg.DeliveryTimeout
	case b.attempts == 0:
		return b.created + p.cfg.Linger + p.cfg.waitTimeout
	default:
		return b.tried + p.cfg.net.retry.first + p.cfg.waitTimeout
	}
}

// expired fails one batch with a TimeoutException.
func (p *Producer) expired(b *batch) {
	if p.cfg.waitTimeout == 0 { // the thread sleeps no longer than until the next batch expires (Sender.sendProducerData)
		p.net.wake()
	}
	retried := b.attempts > 0
	q := b.q
	p.noteFailed(b, wire.RequestTimedOut)
	p.fail(b, wire.RequestTimedOut, false, b.timeout())
	if p.cfg.idempotent && retried && !q.unresolved {
		q.unresolved = true
		p.unresolved++
		p.upkeep = true
	}
}
