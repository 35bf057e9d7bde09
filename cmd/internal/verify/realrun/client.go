package realrun

import (
	"encoding/binary"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/cmd/internal/verify/agent"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
)

// backlogWindow limits the open sends of a backlog on RocketMQ. A burst times out on a cold broker, and is then stored twice.
const backlogWindow = 4

// pullRetry is how long a RocketMQ consumer may take to repeat a pull that was rejected.
const pullRetry = 5 * sim.Second

// client is the shadow of one incarnation of a producer or consumer. It joins the application to the agent.
type client struct {
	noIO
	process
	config   agent.Message
	producer models.ProducerSink // nil for a consumer
	consumer models.ConsumerSink // nil for a producer
	began    sim.Time
	onLoaded func() // starts the application, if that has waited
	ready    bool
	open     map[sim.MsgID]bool // sends without an answer

	stream int
	index  int // among the producers, or among the consumers

	// A producer has the partitions that it could choose when it was last asked.
	choices []string
	asked   bool // it has not responded yet

	// A consumer has the number of its group, and the partitions that its group has assigned to it.
	group     int
	assigned  []string
	heartbeat sim.Time // of a RocketMQ consumer
}

// bufferingClient is a Kafka producer, whose library limits what is in flight.
type bufferingClient struct{ *client }

func (bufferingClient) LimitsBuffer() {}

// NewProducer implements models.Cluster.
func (r *run) NewProducer(spec *models.ProducerSpec, sink models.ProducerSink) models.Producer {
	c := &client{process: process{run: r}, config: r.spec.ProducerConfig(spec), producer: sink, open: map[sim.MsgID]bool{},
		index: spec.Index, stream: spec.Stream}
	r.producers = append(r.producers, c)
	if r.spec.System.Model == "kafka" {
		return bufferingClient{c}
	}
	return c
}

// NewConsumer implements models.Cluster.
func (r *run) NewConsumer(spec *models.ConsumerSpec, sink models.ConsumerSink) models.Consumer {
	c := &client{process: process{run: r}, config: r.spec.ConsumerConfig(spec), consumer: sink,
		stream: spec.Stream, index: spec.Index, group: r.driver.History().Consumers[spec.Index].Group}
	if r.spec.System.Model == "rocketmq" {
		c.heartbeat = spec.Set.Time(models.ConsumerSection, "heartbeatBrokerInterval")
	}
	return c
}

// Boot starts the agent.
func (c *client) Boot(p *sim.Proc) {
	c.shadow, c.onLine, c.onExit, c.began = p, c.receive, c.abort, p.Now()
	c.run.startAgent(&c.process, p.Host.Name)
	c.tell(c.config)
	if c.consumer != nil {
		c.run.consumers = append(c.run.consumers, c)
	}
	if c.producer != nil && c.run.spec.Compile != nil { // no send falls due in a JVM that is still loading
		application := p.Service.OnBoot
		p.Service.OnBoot = func(*sim.Proc) { p.Service.OnBoot = application }
		c.onLoaded = func() { application(p) }
	}
}

// Stop closes the client library.
func (c *client) Stop() {
	c.stopping, c.ready = true, false
	c.tell(agent.New("stop"))
}

// Ready reports whether a producer takes messages, or a consumer has subscribed.
func (c *client) Ready() bool { return c.ready }

// Send implements models.Producer.
func (c *client) Send(m models.Message) bool {
	if !c.ready || (c.run.origin == 0 && c.run.spec.System.Model == "rocketmq" && len(c.open) >= backlogWindow) {
		return false
	}
	send := agent.New("send", "id", uint64(m.ID), "size", m.Size)
	if m.Partition >= 0 {
		field := "partition"
		if m.Movable && c.run.spec.System.Model == "rocketmq" { // its library retries on other queues only if it has chosen the first
			field = "first"
		}
		send.Set(field, c.run.spec.Partitions[m.Stream][m.Partition])
	}
	if m.Mandatory && c.run.spec.System.Model == "rabbitmq" {
		send.Set("mandatory", "true")
	}
	if m.Key >= 0 {
		send.Set("key", strconv.Itoa(int(m.Key)))
	}
	c.open[m.ID] = true
	c.tell(send)
	return true
}

// Processed implements models.Consumer. The plan refuses applications that fail.
func (c *client) Processed(token uint64, _ bool) { c.tell(agent.New("done", "token", int64(token))) }

func (c *client) receive(line string) {
	switch m := agent.Parse(line); m.Verb {
	case "started":
		c.run.noteBoot(c.host, c.began)
		if c.heartbeat > 0 {
			c.run.subscribed = max(c.run.subscribed, c.run.world.Now()+c.heartbeat+pullRetry)
		}
		if c.onLoaded != nil {
			c.onLoaded()
		}
	case "ready":
		c.ready = !c.stopping
		if c.producer != nil {
			c.producer.CanSend()
		}
	case "assigned":
		c.ready, c.assigned = !c.stopping, m.List("partitions")
	case "choices":
		c.choices, c.asked = m.List("partitions"), false
	case "blocked":
		c.ready = false
	case "sent":
		c.answer(m)
	case "deliver":
		c.deliver(m)
	case "forget":
		c.ready = false
		c.consumer.(models.BufferedSink).Forget(func(models.Delivery) {})
	case "error":
		if !c.stopping { // it closes its own connection
			c.run.noteError(c.host, m.Get("text"))
		}
	}
}

// answer ends a send. An error leaves its outcome unknown: a library does not say what became of its earlier attempts.
func (c *client) answer(m agent.Message) {
	id, reason := sim.MsgID(m.Int("id")), m.Get("error")
	if !c.open[id] {
		return
	}
	delete(c.open, id)
	a := models.Answer{Outcome: models.Acked, Offset: m.Int("offset"), Reason: reason, Nacked: reason == "basic.nack", Returned: reason == "basic.return",
		Status: uint8(max(0, slices.Index(c.run.Statuses(), m.Get("status"))))}
	_, a.Partition = c.run.spec.Locate(m.Get("partition"))
	_, first := c.run.spec.Locate(m.Get("first"))
	a.FirstTry = 1 + first
	switch {
	case a.Returned:
		a.Outcome = models.Rejected
	case reason != "":
		a.Outcome = models.Unknown
	case a.Status > models.StatusOK:
		reason = m.Get("status")
	}
	if reason != "" {
		c.run.noteError(c.host, reason)
	}
	c.producer.Answered(id, a)
}

func (c *client) deliver(m agent.Message) {
	d := models.Delivery{Offset: m.Int("offset"), Redelivered: m.Get("redelivered") == "true", Token: uint64(m.Int("token"))}
	c.run.heard[reading{c.group, m.Get("partition")}] = true
	if m.Int("id") == agent.ProbeID {
		c.Processed(d.Token, true)
		return
	}
	d.Stream, d.Partition = c.run.spec.Locate(m.Get("partition"))
	if id := m.Int("id"); id >= 0 { // the agent has checked the rest of the body
		d.Body = c.run.world.Arena.Put(binary.BigEndian.AppendUint64(nil, uint64(id)))
	}
	c.consumer.Delivered(d)
}
