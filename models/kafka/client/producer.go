package client

import (
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// Producer is one incarnation of a Java producer: KafkaProducer, RecordAccumulator and Sender.
type Producer struct {
	proc     *sim.Proc
	sink     models.ProducerSink
	listener listener // what became of batches

	// accumulator
	active  *queue   // the first with batches; others follow in order of partition
	queues  []*queue // by partition
	batches sim.FreeList[batch]
	free    int64 // of buffer.memory
	refused int64 // what a Send needed and did not find; one that came before the metadata needs 1

	// sender
	sender  *sim.Thread
	located bool // the metadata has the topic
	armed   bool // a pass is scheduled
	upkeep  bool // it has more to do than to send
	closing bool

	// idempotence
	bump       bool // the epoch must be bumped
	asking     bool // InitProducerId is in flight
	pepoch     int16
	pid        int64 // -1: none yet
	unresolved int   // partitions with an unresolved sequence
	requests   sim.FreeList[produceRequest]
	rounds     uint64 // counts requests to one broker each
	sticky     sticky
	cfg        producerConfig
	net        network
	blocked    blocked
	askFailed  int
	askAt      sim.Time // end of its back-off
	txn        transaction
	cluster    *Cluster
	spec       *models.ProducerSpec

	turnedAway sim.Time // when a record last had to wait for the end of a transaction
}

// blocked is the send() that waits for metadata or memory, if any: the application calls it again with
// the same message.
type blocked struct {
	id    sim.MsgID
	since sim.Time
	holds bool
	over  bool // for longer than max.block.ms
}

// NewProducer makes a producer that begins to connect when it boots.
func NewProducer(c *Cluster, spec *models.ProducerSpec, sink models.ProducerSink) *Producer {
	p := &Producer{cluster: c, spec: spec, sink: sink, listener: sink, cfg: readProducer(spec)}
	switch {
	case spec.OneWay:
		p.listener = nobody{}
	case p.cfg.txnID != "":
		p.listener = &p.txn
	}
	return p
}

// listener is told what became of a record that was sent: the application, its transaction, which tells it at the
// end, or nobody.
type listener interface {
	Answered(id sim.MsgID, a models.Answer)
}

// nobody stands for an application that sends one-way.
type nobody struct{}

func (nobody) Answered(sim.MsgID, models.Answer) {}

// Boot starts the library: it connects to a bootstrap server and asks for metadata.
func (p *Producer) Boot(proc *sim.Proc) {
	p.proc, p.sender = proc, proc.Thread("sender")
	p.free = p.cfg.BufferMemory
	p.sticky.partition = -1
	p.pid, p.pepoch, p.upkeep = -1, -1, true
	p.cfg.net.closeIdle(p.spec.Set, models.ProducerSection, proc.Host)
	p.net.boot(proc, &p.cfg.net, p, p.cluster.bootstrap(p.spec.At, p.spec.Stay),
		[]string{p.cluster.Topics[p.spec.Stream]})
	p.net.sleeps = true
}

func (p *Producer) topic() *topicMeta { return &p.net.meta.topics[0] }

// Ready says that the producer knows the topic and, if it is idempotent, has its producer id.
func (p *Producer) Ready() bool {
	if len(p.queues) == 0 || p.cfg.idempotent && p.pid < 0 {
		return false
	}
	for i := range p.queues {
		if l := p.net.link(p.topic().part(int32(i)).leader); l == nil || (l.state != linkReady && !l.idled) {
			return false
		}
	}
	return true
}

// LimitsBuffer says that send() blocks when buffer.memory is used up.
func (p *Producer) LimitsBuffer() {}

// Send is KafkaProducer.send without its blocking: where the Java call would wait for metadata or for
// memory it returns false; after max.block.ms the call ends with a TimeoutException, and nothing was begun.
func (p *Producer) Send(m models.Message) bool {
	if !p.located {
		p.refused, p.upkeep = 1, true
		return p.block(m.ID)
	}
	if p.cfg.txnID != "" && !p.beginTxn() {
		return p.block(m.ID)
	}
	var key []byte
	if m.Key >= 0 {
		key = keyBytes(m.Key)
	}
	size := int(m.Size)
	if upperBound(key, size) > p.cfg.longest {
		return p.reject(m.ID, wire.MessageTooLarge.String()) // RecordTooLargeException out of send()
	}
	partition := m.Partition
	keyless := partition < 0 && key == nil
	if keyless {
		partition = p.sticky.choose(p, size)
	} else if partition < 0 {
		partition = partitionForKey(key, len(p.queues))
	}
	if int(partition) >= len(p.queues) {
		return p.reject(m.ID, Blocked)
	}
	q := p.queues[partition]
	if p.senderWins(q) {
		p.close(q.end())
	}
	grown := p.append(q, key, m.ID, size)
	if grown == 0 {
		return p.block(m.ID)
	}
	if keyless {
		p.sticky.noteAppend(p, q, grown)
	}
	p.blocked.holds = false
	if p.spec.OneWay {
		p.proc.W.Note(m.ID, "terms", p.proc.Host, OneWay+"; the application does not wait for the result")
		p.sink.Answered(m.ID, models.Answer{Outcome: models.Acked, Partition: partition, Offset: -1})
	}
	return true
}

// senderWins reports whether the Sender takes the open batch of a partition before the application can add a record. Without linger.ms,
// the first record has woken it, and the two threads race (RecordAccumulator.ready). Records that it has once separated get separate
// responses, so waiting senders stay apart.
func (p *Producer) senderWins(q *queue) bool {
	b := q.end()
	isReady := p.cfg.Linger == 0 && b != nil && !b.full
	hasSpareRequest := q.leader != nil && q.leader.inFlight+q.length < p.cfg.net.maxInFlight // for the record that would follow
	return isReady && hasSpareRequest && p.sender.Free() <= p.proc.Now() && p.proc.LosesRace("sender")
}

// reject ends a send() by an exception: nothing was begun.
func (p *Producer) reject(id sim.MsgID, reason string) bool {
	p.blocked.holds = false
	p.sink.Answered(id, models.Answer{Outcome: models.Rejected, Partition: -1, Offset: -1, Reason: reason})
	return true
}

// block is a send() that would have to wait; it reports whether that has lasted for too long.
func (p *Producer) block(id sim.MsgID) bool {
	if b := &p.blocked; !b.holds || b.id != id {
		*b = blocked{id: id, since: p.proc.Now(), holds: true}
	}
	if p.blocked.over {
		switch {
		case !p.located:
			p.proc.Notice("send-blocked", "", "metadata")
		case p.refused > 1:
			p.proc.Notice("send-blocked", "", "buffer.memory")
		}
		return p.reject(id, Blocked)
	}
	p.net.need(p.blocked.since+p.cfg.MaxBlock, noPause)
	return false
}

// unblock ends a send() that has waited for max.block.ms: the application's next try is told.
func (p *Producer) unblock(now sim.Time) {
	b := &p.blocked
	if !b.holds || b.over {
		return
	}
	if by := b.since + p.cfg.MaxBlock; now < by {
		p.net.need(by, noPause)
		return
	}
	p.proc.Probe("kafka-producer-max-block")
	b.over = true
	p.sink.CanSend()
}

// pass schedules a pass of the Sender after the present callback, or for when its thread is free. Batches grow meanwhile.
func (p *Producer) pass() {
	if !p.armed {
		p.armed = true
		p.proc.At(max(p.proc.Now(), p.sender.Free()), timerPass, 0)
	}
}

// Timer runs the library's thread.
func (p *Producer) Timer(kind uint16, arg uint32) {
	switch kind {
	case timerAlarm:
		p.net.alarmed()
	case timerPass:
		p.armed = false
		p.net.wake()
		p.run()
	}
}

// Accept is never called: clients do not listen.
func (p *Producer) Accept(c *sim.Conn) {}

// Connected is the answer to Dial.
func (p *Producer) Connected(c *sim.Conn, err error) { p.net.connectedTo(c, err) }

// Receive takes an answer.
func (p *Producer) Receive(c *sim.Conn, m any) {
	answer, ok := m.(*wire.ProduceResponse)
	if !ok {
		p.net.receive(c, m)
		return
	}
	if l, call := p.net.match(c, answer.Corr); call != nil {
		p.proc.Charge(sim.WakeUp)
		p.produced(l, call.produce, answer)
		p.goOn()
	}
}

// Closed is the end of a connection.
func (p *Producer) Closed(c *sim.Conn, why sim.CloseReason) { p.net.closed(c) }

// Synced is never called: clients have no files.
func (p *Producer) Synced(arg uint32, err error) {}

// Stop is KafkaProducer.close: everything that was sent is completed first.
func (p *Producer) Stop() {
	p.closing, p.upkeep = true, true
	p.pass()
}

// metadataChanged makes the queues of a topic that grew and goes on with what waited for a leader.
func (p *Producer) metadataChanged() {
	t := p.topic()
	for i := len(p.queues); i < len(t.parts); i++ {
		p.queues = append(p.queues, &queue{
			tp: wire.TopicPartition{Topic: t.name, Partition: int32(i)}, epoch: -1, lastAcked: -1, pid: -1, pepoch: -1,
		})
	}
	p.located = p.net.meta.known && len(p.queues) > 0
	// Connections are opened here rather than at the first send, so that a client that is ready has
	// its handshakes behind it, as one that has sent before.
	for i := range t.parts {
		if l := p.net.listed(t.parts[i].leader); l != nil && !p.warm() {
			p.net.connect(l)
		}
	}
	p.findLeaders()
	p.pass()
}

// findLeaders takes over from the metadata where each partition's batches go.
func (p *Producer) findLeaders() {
	for i, q := range p.queues {
		at := p.topic().part(int32(i))
		q.leader, q.epoch = p.net.listed(at.leader), at.epoch
	}
}

// warm says that the producer has been used: from then on it connects only when it has to send.
func (p *Producer) warm() bool { return p.free != p.cfg.BufferMemory || p.sticky.partition >= 0 }

func (p *Producer) connected(l *link) { p.pass() }

// deadline is the alarm's share of the Sender.
func (p *Producer) deadline(now sim.Time) {
	p.expireBatches(now)
	p.unblock(now)
	p.run()
}

// answered dispatches the answers to the Sender's other requests, and what became of all those that got none.
func (p *Producer) answered(l *link, c *call, resp wire.Response, err wire.Error) {
	switch c.kind {
	case callProduce:
		p.unanswered(l, c.produce, err)
	case callInitProducer:
		p.gotProducerID(resp, err)
	case callFindCoordinator, callAddPartitions, callEndTxn:
		p.txnAnswered(c.kind, resp, err)
	}
	p.goOn()
}

// goOn has a pass of the Sender follow an answer, unless it would find nothing to do.
func (p *Producer) goOn() {
	if p.active != nil || p.upkeep {
		p.pass()
	}
}
