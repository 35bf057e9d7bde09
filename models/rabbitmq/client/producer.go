package client

import (
	"strings"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// publishing is the channel of a producer.
const publishing = 1

// Producer is one incarnation of a publisher: one connection with one channel.
type Producer struct {
	cluster *Cluster
	spec    *models.ProducerSpec
	sink    models.ProducerSink
	proc    *sim.Proc
	s       session

	cfg     producerConfig
	declare string
	own     bool // the exchange is this producer's, made for its to:
	queues  []Queue
	to      []*wire.Header // of messages for each queue, and of those for none in particular

	steps     []wire.Message // what is still to be said on the channel before publishing, in order
	declared  bool           // this incarnation has declared its queues
	declaring bool           // it has sent a declaration since it was last ready
	open      outstanding
	writing   *publish // without confirms: the publish that a full socket blocks
	turn      int
	refused   bool
}

// NewProducer makes a producer that begins to connect when it boots.
func NewProducer(c *Cluster, spec *models.ProducerSpec, sink models.ProducerSink) *Producer {
	p := &Producer{cluster: c, spec: spec, sink: sink, cfg: readProducer(spec), queues: c.Streams[spec.Stream].Queues, declare: spec.Declare}
	k, props := &p.cfg, (*wire.Props)(nil)
	if k.Priority > 0 || k.Expiration != "" {
		props = c.Pool.Prioritised("", k.Expiration, k.Priority)
	}
	if len(spec.To) > 0 {
		k.Exchange, p.own = exchangeName(c, spec.Stream, spec.To), true
	}
	for i := range p.queues {
		p.to = append(p.to, c.Pool.Header(k.Exchange, p.queues[i].Name, k.Mode, props))
	}
	p.to = append(p.to, c.Pool.Header(k.Exchange, k.Key, k.Mode, props))
	return p
}

// exchangeName names the fanout exchange that leads to the queues of several streams.
func exchangeName(c *Cluster, stream int, to []int) string {
	var b strings.Builder
	b.WriteString("to-" + c.Streams[stream].Name)
	for _, i := range to {
		b.WriteString("+" + c.Streams[i].Name)
	}
	return b.String()
}

// Boot begins to connect.
func (p *Producer) Boot(proc *sim.Proc) {
	p.proc = proc
	p.s.boot(proc, p, p.cluster.route(p.spec.Index, p.spec.At, p.spec.Stay), p.spec.Reconnect,
		askedFor(p.spec.Heartbeat, p.spec.Set, models.ProducerSection))
	p.s.window, p.s.interrupts = !p.cfg.Confirms && !p.cfg.Tx, p.cfg.Interrupts
}

// Ready says that the channel takes messages.
func (p *Producer) Ready() bool { return p.s.isReady() }

// opened: the connection is open.
func (p *Producer) opened() {
	p.open.reset()
	p.steps = append(p.steps[:0], &wire.ChannelOpen{Chan: wire.Chan{Channel: publishing}})
	if p.declare == "reconnect" || p.declare == "passive" || (p.declare == "once" || p.declare == "") && !p.declared {
		for i := range p.queues {
			if !p.queues[i].Exclusive { // that is its consumer's business
				p.steps = append(p.steps, p.queues[i].Declaration(publishing, p.declare == "passive"))
				if p.declare != "passive" {
					p.steps = append(p.steps, p.queues[i].binds(publishing)...)
				}
			}
		}
	}
	if p.own && !p.declared {
		p.bind()
	}
	switch {
	case p.cfg.Tx:
		p.steps = append(p.steps, &wire.TxSelect{Chan: wire.Chan{Channel: publishing}})
	case p.cfg.Confirms:
		p.steps = append(p.steps, &wire.ConfirmSelect{Chan: wire.Chan{Channel: publishing}})
	}
	p.s.send(p.steps[0])
}

// bind makes the exchange of a producer with several streams; it belongs to the producer, whatever
// declare: says about queues.
func (p *Producer) bind() {
	ch := wire.Chan{Channel: publishing}
	p.steps = append(p.steps, &wire.ExchangeDeclare{Chan: ch, Exchange: p.cfg.Exchange, Type: "fanout", Durable: true})
	for _, stream := range append([]int{p.spec.Stream}, p.spec.To...) {
		for _, q := range p.cluster.Streams[stream].Queues {
			p.steps = append(p.steps, &wire.QueueBind{Chan: ch, Queue: q.Name, Exchange: p.cfg.Exchange})
		}
	}
}

// binds are the methods that bind the queue.
func (q *Queue) binds(channel uint16) []wire.Message {
	var out []wire.Message
	for _, b := range q.Bindings {
		out = append(out, &wire.QueueBind{Chan: wire.Chan{Channel: channel}, Queue: q.Name, Exchange: b.Exchange, Key: b.Key})
	}
	return out
}

// Declaration is the method that declares the queue on a channel.
func (q *Queue) Declaration(channel uint16, passive bool) *wire.QueueDeclare {
	return &wire.QueueDeclare{Chan: wire.Chan{Channel: channel}, Queue: q.Name, Passive: passive, Durable: q.Durable,
		Exclusive: q.Exclusive, AutoDelete: q.AutoDelete, Args: q.Args}
}

// channel takes a method of the channel. The answers to the steps are synchronous: one after the other.
func (p *Producer) channel(method wire.Method) {
	switch m := method.(type) {
	case *wire.Nack:
		tag, multiple := m.Tag, m.Multiple
		p.cluster.Pool.Nack.Put(m)
		p.confirmed(tag, multiple, true)
	case *wire.Return:
		if id, ok := p.proc.W.Arena.BodyID(m.Body); ok {
			p.open.markReturned(id)
		}
	case *wire.ChannelOpenOk, *wire.QueueDeclareOk, *wire.ExchangeDeclareOk, *wire.QueueBindOk, *wire.ConfirmSelectOk, *wire.TxSelectOk:
		p.stepDone()
	case *wire.TxCommitOk:
		tag, _ := p.open.oldest()
		p.confirmed(tag, false, false)
		p.goOn()
	case *wire.ChannelClose:
		p.s.send(&wire.ChannelCloseOk{Chan: m.Chan})
		p.s.fail()
	}
}

func (p *Producer) stepDone() {
	if len(p.steps) == 0 {
		return
	}
	if p.steps = p.steps[1:]; len(p.steps) > 0 {
		if _, ok := p.steps[0].(*wire.QueueDeclare); ok {
			p.declaring = true
		}
		p.s.send(p.steps[0])
		return
	}
	p.declared, p.declaring = true, false
	p.s.ready()
	p.goOn()
}

// goOn tells an application that had to wait that it need not any more.
func (p *Producer) goOn() {
	p.finishWrite()
	if p.refused && p.takes() {
		p.refused = false
		p.sink.CanSend()
	}
}

// finishWrite reports a publish without confirms as successful, once the socket has taken it.
func (p *Producer) finishWrite() {
	if x := p.writing; x != nil && !p.s.full() {
		p.writing = nil
		p.sink.Answered(x.id, models.Answer{Outcome: models.Acked, Partition: x.partition, Offset: -1})
	}
}

// takes: a commit is a synchronous method, behind which nothing can be published.
func (p *Producer) takes() bool {
	if !p.s.isReady() || p.s.isBlocked || p.s.stuck || p.s.full() {
		return false
	}
	_, committing := p.open.oldest()
	return !p.cfg.Tx || !committing
}

// blocked: the node does not read what is published; a well-behaved application waits until it is told
// that it does again (connection-blocked.md).
func (p *Producer) blocked(on bool) {
	if !on {
		p.goOn()
	}
}

// How a publish ends that nobody confirms.
const (
	Nacked      = "basic.nack"
	Returned    = "basic.return"
	Unconfirmed = "ShutdownSignalException" // the connection or channel closed first
)

// lost: what is not confirmed may or may not be stored.
func (p *Producer) lost() {
	if x := p.writing; x != nil {
		p.writing = nil
		p.open.add(x.id, x.partition)
	}
	for {
		tag, ok := p.open.oldest()
		if !ok {
			break
		}
		x, _ := p.open.take(tag)
		p.sink.Answered(x.id, models.Answer{Outcome: models.Unknown, Returned: x.returned, Partition: x.partition, Offset: -1, Reason: Unconfirmed})
	}
	p.steps = p.steps[:0]
}

// Send publishes a message. The library has no queue of its own: without a usable channel it refuses.
func (p *Producer) Send(m models.Message) bool {
	p.finishWrite()
	if !p.takes() {
		p.refused = true
		return false
	}
	partition := p.choose(&m)
	pub := p.cluster.Pool.Publish.Get()
	pub.Channel, pub.Mandatory = publishing, p.cfg.Mandatory || m.Mandatory
	pub.Body = p.proc.W.NewBody(m.ID, int(m.Size))
	to := int(partition)
	if to < 0 {
		to = len(p.queues)
	}
	pub.Header = p.to[to]
	written := p.proc.AppWork(publishCost(p.s.conn, pub.Body))
	p.s.publish(written+p.s.conn.LoneDelay(lonePublish(&p.queues[0])), pub)
	if p.cfg.Tx {
		p.s.send(&wire.TxCommit{Chan: wire.Chan{Channel: publishing}})
	} else if !p.cfg.Confirms {
		p.proc.W.Note(m.ID, "terms", p.proc.Host, sim.Phrase("confirms: false; the client reports success without a confirm from the broker"))
		p.writing = &publish{id: m.ID, partition: partition}
		p.finishWrite()
		return true
	}
	p.open.add(m.ID, partition)
	return true
}

// choose picks a queue: the one that the workload names, that of the key, or the next in turn; -1 where an
// exchange or a routing key decides.
func (p *Producer) choose(m *models.Message) int32 {
	n := int32(len(p.queues))
	switch {
	case p.cfg.Exchange != "" || p.cfg.Key != "":
		return -1
	case m.Partition >= 0:
		return m.Partition
	case m.Key >= 0:
		return m.Key % n
	}
	p.turn++
	return int32(p.turn-1) % n
}

// Choices implements models.Chooser.
func (p *Producer) Choices(keys int) (partitions []int32) {
	if p.cfg.Exchange != "" || p.cfg.Key != "" {
		return nil
	}
	for i := range p.queues {
		if keys == 0 || i < keys {
			partitions = append(partitions, int32(i))
		}
	}
	return partitions
}

// confirmed ends one publish, or with multiple every one up to the tag (confirms.md).
func (p *Producer) confirmed(tag uint64, multiple, nack bool) {
	if !multiple {
		if x, ok := p.open.take(tag); ok {
			p.answer(x, nack)
		}
		return
	}
	for {
		t, ok := p.open.oldest()
		if !ok || t > tag {
			return
		}
		x, _ := p.open.take(t)
		p.answer(x, nack)
	}
}

// answer tells the application. An ack after a return says only that nobody wanted the message; a nack
// says that the node could not take responsibility, not that nothing is stored.
func (p *Producer) answer(x publish, nack bool) {
	a := models.Answer{Outcome: models.Acked, Partition: x.partition, Offset: -1, Nacked: nack, Returned: x.returned}
	switch {
	case nack:
		a.Outcome, a.Reason = models.Unknown, Nacked
	case x.returned:
		a.Outcome, a.Reason = models.Rejected, Returned
	default:
		if p.cluster.Acked != nil {
			p.cluster.Acked(p.s.node(), p.spec.Stream, x.partition)
		}
	}
	p.sink.Answered(x.id, a)
}

// Timer runs the session.
func (p *Producer) Timer(kind uint16, arg uint32) { p.s.timer(kind, arg) }

// Period implements sim.Periodic.
func (p *Producer) Period(kind uint16, arg uint32) sim.Time { return p.s.period(kind, arg) }

// Accept is never called: clients do not listen.
func (p *Producer) Accept(c *sim.Conn) {}

// Connected is the answer to Dial.
func (p *Producer) Connected(c *sim.Conn, err error) { p.s.connected(c, err) }

// Receive takes what the node sent.
func (p *Producer) Receive(c *sim.Conn, m any) {
	if a, ok := m.(*wire.Ack); ok && p.s.reads(c) {
		tag, multiple := a.Tag, a.Multiple
		p.cluster.Pool.Ack.Put(a)
		p.confirmed(tag, multiple, false)
	} else {
		p.s.receive(c, m)
	}
	p.goOn() // a write may have waited for the node
}

// Closed is the end of a connection.
func (p *Producer) Closed(c *sim.Conn, why sim.CloseReason) { p.s.connectionClosed(c) }

// Synced is never called: clients have no files.
func (p *Producer) Synced(arg uint32, err error) {}

// Stop closes the connection in order.
func (p *Producer) Stop() { p.s.stop() }
