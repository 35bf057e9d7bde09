package client

import (
	"cmp"
	"strconv"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// Consumer is one incarnation of a consumer: one connection, and a channel for each queue of its stream,
// so that the loss of one queue does not close the channel of another.
type Consumer struct {
	cluster *Cluster
	spec    *models.ConsumerSpec
	sink    models.ConsumerSink
	proc    *sim.Proc
	s       session
	cfg     consumerConfig
	subs    []subscription

	// Of a blocking client:
	working int       // deliveries that the application has not finished
	closed  *sim.Conn // a connection whose end it notices only after the current message
	cutOff  bool      // a connection has ended while a heartbeat was overdue, and none has outlasted a message since
}

type subState uint8

const (
	subIdle    subState = iota // nothing was asked, or it is tried again later
	subOpening                 // channel.open, basic.qos, basic.consume or the first basic.get wait for an answer
	subOpen                    // it consumes
)

// subscription is one queue on its channel.
type subscription struct {
	queue   string
	tag     string
	stream  bool   // the queue is a stream: the client keeps its own offset
	resume  uint64 // of a stream: behind the last message that was processed
	first   uint64 // offset of delivery tag 1 of this channel, plus 1
	declare bool   // on every new channel; an exclusive queue belongs to the connection that does so
	state   subState
	channel bool   // the channel is open
	gen     uint16 // of the channel: deliveries of an older one cannot be acknowledged any more
	retry   uint16 // of attempts: a timer of an older one is void
	reading *sim.Reading

	requeuedAt sim.Time // when it last requeued a message; 0: never
}

// attempt is the argument of a timer of subscription i.
func (s *subscription) attempt(i int) uint32 { return uint32(i)<<16 | uint32(s.retry) }

// NewConsumer makes a consumer that begins to connect when it boots.
func NewConsumer(c *Cluster, spec *models.ConsumerSpec, sink models.ConsumerSink) *Consumer {
	x := &Consumer{cluster: c, spec: spec, sink: sink, cfg: readConsumer(spec)}
	for i, q := range c.Streams[spec.Stream].Queues {
		declare := q.Exclusive || spec.Declare == "reconnect"
		x.subs = append(x.subs, subscription{queue: q.Name, declare: declare, stream: q.Args.IsStream(), tag: spec.Name + "-" + strconv.Itoa(i)})
	}
	return x
}

// Boot begins to connect.
func (c *Consumer) Boot(proc *sim.Proc) {
	c.proc = proc
	c.s.boot(proc, c, c.cluster.route(c.spec.Index, c.spec.At, c.spec.Stay), c.spec.Reconnect,
		askedFor(0, c.spec.Set, models.ConsumerSection))
	c.s.deaf = !c.cfg.CancelNotify
}

// Ready says that every queue of the stream is consumed.
func (c *Consumer) Ready() bool {
	for i := range c.subs {
		if c.subs[i].state != subOpen {
			return false
		}
	}
	return c.s.isReady()
}

// opened: the connection is open; every queue gets its channel.
func (c *Consumer) opened() {
	for i := range c.subs {
		c.subs[i].channel = false
		c.subscribe(i)
	}
}

func number(i int) wire.Chan { return wire.Chan{Channel: uint16(i + 1)} }

// subscribe asks for a queue, on a fresh channel if there is none.
func (c *Consumer) subscribe(i int) {
	s := &c.subs[i]
	s.retry++
	s.state = subOpening
	if s.channel {
		c.consume(i)
		return
	}
	c.s.send(&wire.ChannelOpen{Chan: number(i)})
}

// begin consumes, after declaring the queue if the application does that.
func (c *Consumer) begin(i int) {
	if !c.subs[i].declare {
		c.consume(i)
		return
	}
	for k := range c.cluster.Streams[c.spec.Stream].Queues {
		if q := &c.cluster.Streams[c.spec.Stream].Queues[k]; q.Name == c.subs[i].queue {
			c.s.send(q.Declaration(uint16(i+1), false))
		}
	}
}

func (c *Consumer) consume(i int) {
	if c.polls() {
		c.get(i)
		return
	}
	s := &c.subs[i]
	c.s.send(&wire.Consume{Chan: number(i), Queue: s.queue, Tag: s.tag, NoAck: c.spec.Ack == models.AckAuto,
		CancelOnFailover: c.cfg.CancelOnFailover, Priority: c.cfg.Priority, Offset: c.offset(s)})
}

// offset is where a stream is read from: as the application asks at first, then behind what it has processed, which a
// broker does not remember for AMQP clients (streams.md, consuming).
func (c *Consumer) offset(s *subscription) string {
	switch {
	case !s.stream:
		return ""
	case s.resume > 0:
		return strconv.FormatUint(s.resume, 10)
	}
	return c.cfg.StreamOffset
}

// channel takes a method of a channel.
func (c *Consumer) channel(method wire.Method) {
	i := int(method.Number()) - 1
	if i < 0 || i >= len(c.subs) {
		return
	}
	s := &c.subs[i]
	switch m := method.(type) {
	case *wire.ChannelOpenOk:
		s.channel = true
		s.gen++
		if c.cfg.Prefetch > 0 {
			c.s.send(&wire.Qos{Chan: number(i), Prefetch: c.cfg.Prefetch})
			return
		}
		c.begin(i)
	case *wire.QosOk:
		c.begin(i)
	case *wire.QueueDeclareOk:
		for _, q := range c.cluster.Streams[c.spec.Stream].Queues {
			if q.Name == s.queue {
				for _, b := range q.binds(uint16(i + 1)) {
					c.s.send(b)
				}
			}
		}
		c.consume(i)
	case *wire.ConsumeOk:
		c.assigned(i)
	case *wire.GetOk:
		c.proc.Compute(deliveryCost(c.s.conn, m.Body))
		c.got(i, m)
	case *wire.GetEmpty:
		c.got(i, nil)
	case *wire.Cancel:
		c.proc.Notice("consumer-cancelled", s.queue, "")
		c.ended(i)
	case *wire.ChannelClose:
		s.channel = false
		c.s.send(&wire.ChannelCloseOk{Chan: m.Chan})
		c.ended(i)
	}
}

// assigned: a queue is consumed from now on.
func (c *Consumer) assigned(i int) {
	c.subs[i].state = subOpen
	c.subs[i].reading = c.proc.BeginReading(c.spec.Group, c.subs[i].queue, sim.Subscribed, -1, c.s.node())
	c.s.ready()
	c.proc.EmitDetail("consumer-assigned", c.subs[i].queue, sim.Rewordf("through %s", "via %s", c.s.node().Name))
}

// ended: a queue cannot be consumed now. A connection on which nothing is consumed is given up for the
// next node; otherwise only this queue is tried again after the same pause.
func (c *Consumer) ended(i int) {
	s := &c.subs[i]
	s.state = subIdle
	s.reading.Close(sim.Cancelled)
	for k := range c.subs {
		if c.subs[k].state != subIdle {
			s.retry++
			c.proc.After(c.s.pause, timerRetry, s.attempt(i))
			return
		}
	}
	c.s.fail()
}

// lost: what was delivered and not acknowledged comes again to somebody. What amqp091-go had buffered goes with the connection
// (consumers.buffer); with automatic acknowledgement the broker has forgotten it. The Java client hands everything on before it
// tells the application (ConsumerDispatcher.handleShutdownSignal waits behind it in the channel's work).
func (c *Consumer) lost() {
	if b, ok := c.sink.(models.BufferedSink); ok {
		b.Forget(c.forgotten)
	}
	for i := range c.subs {
		s := &c.subs[i]
		s.state, s.channel = subIdle, false
		if r := s.reading; r != nil && r.End == sim.NotEnded {
			r.Error = c.s.reason
			r.Close(cmp.Or(c.s.end, sim.ConnectionBroken))
		}
		s.gen++
		s.retry++
	}
}

// blocked concerns connections that publish.
func (c *Consumer) blocked(bool) {}

// deliver takes a message that a queue has pushed.
func (c *Consumer) deliver(i int, m *wire.Deliver) {
	s := &c.subs[i]
	if s.state != subOpen {
		return
	}
	d := models.Delivery{Body: m.Body, Offset: -1, Redelivered: m.Redelivered}
	if m.Offset > 0 {
		d.Offset = int64(m.Offset - 1)
		s.first = m.Offset - m.Tag + 1
	}
	tag := m.Tag
	c.cluster.Pool.Deliver.Put(m)
	c.hand(i, tag, d)
}

// hand gives a message of queue i to the application.
func (c *Consumer) hand(i int, tag uint64, d models.Delivery) {
	d.Stream, d.Partition = c.spec.Stream, int32(i)
	d.Token = uint64(c.subs[i].gen)<<48 | uint64(i)<<32 | tag&(1<<32-1)
	if c.spec.Ack == models.AckBefore {
		c.ack(i, tag)
		c.noteEarly(d.Body)
	}
	if c.cfg.Blocking {
		c.working++
		c.s.busy = true
	}
	c.sink.Delivered(d)
}

// noteEarly writes into the biography of a message that the broker may forget it from now on.
func (c *Consumer) noteEarly(body sim.Ref) {
	w := c.proc.W
	if !w.Watching() {
		return
	}
	if id, ok := w.Arena.BodyID(body); ok {
		w.Note(id, "process-buffer", c.proc.Host, sim.Phrase("acknowledged before it was processed"))
		w.Note(id, "terms", c.proc.Host, sim.Phrase("ack: before; the consumer had not processed the message"))
	}
}

// forgotten is told of each buffered delivery that goes with the connection.
func (c *Consumer) forgotten(d models.Delivery) {
	if c.cfg.Blocking {
		c.working--
	}
	c.noteForgotten(d)
}

// resumeIO lets a blocking client use its connection between two messages.
func (c *Consumer) resumeIO() {
	c.working--
	c.s.busy = c.working > 0
	if conn := c.closed; conn != nil {
		c.closed = nil
		c.s.connectionClosed(conn)
		return
	}
	c.s.sendDueBeat()
}

func (c *Consumer) noteForgotten(d models.Delivery) {
	w := c.proc.W
	if !w.Watching() || c.spec.Ack != models.AckAuto {
		return
	}
	if id, ok := w.Arena.BodyID(d.Body); ok {
		w.Note(id, "process-buffer", c.proc.Host, sim.Phrase("still in the client's buffer when the connection closed"))
		w.Note(id, "terms", c.proc.Host, sim.Phrase("ack: auto; the consumer had not processed the message"))
	}
}

func (c *Consumer) ack(i int, tag uint64) {
	m := c.cluster.Pool.Ack.Get()
	m.Channel, m.Tag = uint16(i+1), tag
	c.s.send(m)
}

// Processed acknowledges a delivery, or gives it back. On the channel of an earlier connection there is
// nothing to acknowledge any more (confirms.md, Delivery Tags).
func (c *Consumer) Processed(token uint64, ok bool) {
	if c.cfg.Blocking {
		defer c.resumeIO()
	}
	i := int(token >> 32 & 0xffff)
	s := &c.subs[i]
	if uint16(token>>48) != s.gen || !s.channel {
		return
	}
	c.cutOff = false
	if c.spec.Ack != models.AckAuto && c.spec.Ack != models.AckBefore {
		c.settle(i, token&(1<<32-1), ok)
	}
	if c.polls() {
		c.get(i)
	}
}

func (c *Consumer) settle(i int, tag uint64, ok bool) {
	s := &c.subs[i]
	if s.stream {
		s.resume = max(s.resume, s.first+tag-1)
	}
	if ok || s.stream { // a stream takes nothing back
		c.ack(i, tag)
		return
	}
	m := c.cluster.Pool.Nack.Get()
	m.Channel, m.Tag, m.Requeue = uint16(i+1), tag, c.cfg.Requeue
	c.s.send(m)
	if c.cfg.Requeue {
		s.requeuedAt = c.proc.Now()
	}
}

// Timer runs the session, what is tried again, and the pauses between polls.
func (c *Consumer) Timer(kind uint16, arg uint32) {
	if kind != timerRetry && kind != timerPoll {
		c.s.timer(kind, arg)
		return
	}
	i := int(arg >> 16)
	switch s := &c.subs[i]; {
	case s.attempt(i) != arg || !c.s.isOpen():
	case kind == timerRetry && s.state == subIdle:
		c.subscribe(i)
	case kind == timerPoll && s.state == subOpen:
		c.proc.Paused("poll")
		c.get(i)
	}
}

// Period implements sim.Periodic.
func (c *Consumer) Period(kind uint16, arg uint32) sim.Time {
	if kind == timerPoll {
		return c.cfg.PollPause
	}
	return c.s.period(kind, arg)
}

// Accept is never called: clients do not listen.
func (c *Consumer) Accept(conn *sim.Conn) {}

// Connected is the answer to Dial.
func (c *Consumer) Connected(conn *sim.Conn, err error) { c.s.connected(conn, err) }

// Receive takes what the node sent.
func (c *Consumer) Receive(conn *sim.Conn, m any) {
	if d, ok := m.(*wire.Deliver); ok && c.s.reads(conn) {
		c.proc.Compute(deliveryCost(conn, d.Body))
		c.deliver(int(d.Channel)-1, d)
		return
	}
	c.s.receive(conn, m)
}

// Closed is the end of a connection.
func (c *Consumer) Closed(conn *sim.Conn, why sim.CloseReason) {
	if c.s.busy && conn == c.s.conn && !c.s.stopping {
		c.closed = conn
		c.cutOff = c.proc.Now()-c.s.lastSent > c.s.interval
		c.lost()
		return
	}
	c.s.connectionClosed(conn)
}

// Synced is never called: clients have no files.
func (c *Consumer) Synced(arg uint32, err error) {}

// Stop closes the connection in order.
func (c *Consumer) Stop() { c.s.stop() }
