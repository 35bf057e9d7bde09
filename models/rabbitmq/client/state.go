package client

import (
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
)

// Connection is the state of a client's connection. Reading it changes nothing.
type Connection struct {
	// Node is the node that the client is connected to or tries next, out of Nodes.
	Node  *sim.Host
	Nodes []*sim.Host
	// Open says that the handshake is complete, and Ready that the client has set up its channels.
	Open, Ready bool
	// Stopping says that the application is shutting down.
	Stopping bool
	// Heartbeat is the negotiated timeout.
	Heartbeat sim.Time
	// Pause is the length of the pause before the next connection attempt; 0 if the client is not in one.
	Pause sim.Time
	// Declaring says that a producer waits for a queue declaration, or reconnects because its last one failed.
	Declaring bool
	// Stuck says that the heartbeat has timed out, and that a blocked publish keeps the producer on its connection.
	Stuck bool
	// StuckByDefaults says that it is stuck only because it has both the blocking publish of amqp091-go and, by default, the
	// longer heartbeat timeout of other libraries.
	StuckByDefaults bool
}

func (s *session) connection() Connection {
	c := Connection{Node: s.node(), Nodes: s.route, Open: s.isOpen(), Ready: s.isReady(), Stopping: s.stopping, Heartbeat: s.interval, Stuck: s.stuck}
	c.StuckByDefaults = s.stuck && s.filledLate && s.want == proposed
	if s.state == sessionDown {
		c.Pause = s.pause
	}
	return c
}

// ConsumerHeartbeat returns the timeout, in seconds, that a consumer with some settings negotiates with a node.
func ConsumerHeartbeat(consumer, node *models.Resolved) int {
	return int(negotiate(askedFor(0, consumer, models.ConsumerSection), uint16(node.Int(models.Broker, "heartbeat"))))
}

// Connection returns the state of the producer's connection.
func (p *Producer) Connection() Connection {
	c := p.s.connection()
	c.Declaring = p.declaring
	return c
}

// Connection returns the state of the consumer's connection.
func (c *Consumer) Connection() Connection { return c.s.connection() }

// Subscribed reports whether the consumer believes that it consumes from a queue.
func (c *Consumer) Subscribed(queue string) bool {
	for i := range c.subs {
		if c.subs[i].queue == queue {
			return c.subs[i].state == subOpen
		}
	}
	return false
}

// Prefetch returns the consumer's limit of unacknowledged deliveries; 0 is no limit.
func (c *Consumer) Prefetch() int {
	if c.AutoAcks() {
		return 0
	}
	return int(c.cfg.Prefetch)
}

// AutoAcks reports whether the consumer uses automatic acknowledgement, to which no prefetch limit applies.
func (c *Consumer) AutoAcks() bool { return c.spec.Ack == models.AckAuto }

// Starved reports whether a blocking client has lost a connection, and needs longer for a message than its heartbeat
// timeout.
func (c *Consumer) Starved(process sim.Time) bool {
	return c.cutOff && c.s.interval > 0 && process > c.s.interval
}

// DeadConnection marks the queues of a consumer that has not noticed by the end of the run that its node has failed.
const DeadConnection = "dead-connection"

// NoteDeadConnection records that mishap if it applies.
func (c *Consumer) NoteDeadConnection() {
	if !c.s.isOpen() || !c.proc.Host.Link(c.s.node(), sim.PortClient).HalfOpen {
		return
	}
	c.Befall(DeadConnection)
}

// Requeueing marks a queue whose consumer has just requeued a message. Such a consumer has nothing in hand until the next
// delivery arrives, yet it is not idle.
const Requeueing = "requeueing"

// redeliveryTime is the longest that a working queue is expected to take from a requeue to the next delivery.
const redeliveryTime = 2 * sim.Second

// NoteRequeueing records the mishap Requeueing for the queues to which it applies now.
func (c *Consumer) NoteRequeueing() {
	for i := range c.subs {
		if s := &c.subs[i]; s.requeuedAt > 0 && c.proc.Now()-s.requeuedAt <= redeliveryTime {
			c.befall(s, Requeueing)
		}
	}
}

// Befall records a mishap for all queues of the consumer.
func (c *Consumer) Befall(what string) {
	for i := range c.subs {
		c.befall(&c.subs[i], what)
	}
}

func (c *Consumer) befall(s *subscription, what string) {
	c.proc.W.Befall(sim.Mishap{Host: c.proc.Host, What: what, Part: s.queue, To: sim.Whole, Group: c.spec.Group})
}
