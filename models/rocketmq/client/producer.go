package client

import (
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

const (
	timerGiveUp = timerLibrary + iota // a send failed without a request
	timerBatch                        // a batch has been gathered for long enough
)

// defaultTopicQueueNums is how many queues a producer wants of a topic that its send creates (DefaultMQProducer).
const defaultTopicQueueNums = 4

// Indexes of Cluster.Statuses.
const (
	StatusNone uint8 = iota
	StatusOK
	StatusFlushDisk
	StatusFlushSlave
	StatusNoSlave
)

// StatusOf is the index of a stored status in Cluster.Statuses.
func StatusOf(c wire.Code) uint8 {
	switch c {
	case wire.FlushDiskTimeout:
		return StatusFlushDisk
	case wire.FlushSlaveTimeout:
		return StatusFlushSlave
	case wire.SlaveNotAvailable:
		return StatusNoSlave
	}
	return StatusOK
}

// Producer is one incarnation of a Java producer: DefaultMQProducerImpl.
type Producer struct {
	cluster *Cluster
	sink    models.ProducerSink
	proc    *sim.Proc
	pub     *publish
	sends   []send
	free    uint32 // of sends, the one that was used last, plus 1; 0: none
	topic   string
	props   []byte // of every message, with a UNIQ_KEY of zeros
	cfg     producerConfig
	net     instance
	spec    *models.ProducerSpec
	faults  faultTable
	waiting []uint32 // sends that wait for a route
	flushed []uint32 // scratch
	warm    bool     // connections were opened ahead of the first send
	booted  sim.Time
	next    gathering
	pool    pool           // defaultAsyncSenderExecutor, with one thread for each core
	avoided []*brokerGroup // those from which a retry has turned away, until they store a message again
}

// send is one message on its way, over all its attempts.
type send struct {
	m     models.Message
	body  sim.Ref
	begun sim.Time
	sent  sim.Time // of the present attempt
	pub   *publish // of the first attempt
	to    outlet
	at    *remote        // the master that the present attempt went to
	batch *batch         // m is its first message; nil: there is only m
	best  *models.Answer // one that was not good enough (retryAnotherBrokerWhenNotStoreOK); nil: none
	tries int32
	first int32  // as models.Answer.FirstTry
	last  ending // of the latest attempt, if it failed
	free  uint32 // of an unused one: the next such, as in Producer
	fixed bool   // a MessageQueueSelector chose the queue (sendSelectImpl)
	doubt bool   // an attempt may have been stored
}

// NewProducer makes a producer that begins to connect when it boots.
func NewProducer(c *Cluster, spec *models.ProducerSpec, sink models.ProducerSink) *Producer {
	return &Producer{cluster: c, spec: spec, sink: sink, cfg: readProducer(c, spec)}
}

// Boot starts the library.
func (p *Producer) Boot(proc *sim.Proc) {
	p.proc, p.booted = proc, proc.Now()
	p.net.producer, p.topic = p.cfg.Group, p.cluster.Topics[p.spec.Stream]
	p.props = p.cfg.appendPrepared(p.cfg.appendTags(p.cfg.appendWait(append(p.props[:0], zeroKey+"\x02"...))))
	if p.cfg.DelayLevel > 0 {
		p.props = store.AppendProperty(p.props, store.PropDelay, strconv.Itoa(int(p.cfg.DelayLevel)))
	}
	p.faults = faultTable{rules: p.cfg.isolation}
	p.pool = pool{}
	if p.cfg.pooled {
		p.pool.size = proc.Host.CPU.Cores()
	}
	p.net.boot(proc, p.cluster, &p.cfg.net, p, []string{p.topic})
	p.net.topics[0].creates = p.cluster.Automatic[p.spec.Stream]
}

// Ready says that there is a route with a master, and that its connections stand; or that nobody creates the topic.
func (p *Producer) Ready() bool {
	if !p.pub.ok() {
		return p.net.topics[0].creates && !p.net.topics[0].asking
	}
	for i := range p.pub.queues {
		if r := p.pub.queues[i].master(); r == nil || r.state != remoteOpen {
			return false
		}
	}
	return true
}

// Send is send(msg, callback), or send(msg) and sendOneway in their modes. The library takes every
// message; what it cannot send fails later.
func (p *Producer) Send(m models.Message) bool {
	if m.Size > p.cfg.MaxSize {
		p.sink.Answered(m.ID, models.Answer{Outcome: models.Rejected, Partition: -1, Offset: -1, Reason: endedAs(wire.MessageIllegal).String()}) // Validators.checkMessage
		return true
	}
	body := p.proc.W.NewBody(m.ID, int(m.Size))
	addressed := m.Partition >= 0 || m.Key >= 0
	fixed := addressed && !m.Movable
	if p.cfg.batches() && !addressed {
		p.gather(m, body)
		return true
	}
	i := p.slot()
	s := &p.sends[i]
	s.m, s.body, s.begun, s.fixed = m, body, p.proc.Now(), fixed
	if !p.pool.full() {
		p.begin(i)
	} else {
		p.pool.push(i)
	}
	return true
}

// begin asks for a route if there is none, and makes the first attempt.
func (p *Producer) begin(i uint32) {
	if !p.pub.ok() {
		// tryToFindTopicPublishInfo asks the NameServer before it gives up.
		p.waiting = append(p.waiting, i)
		p.net.askRoute(0)
		return
	}
	p.first(i)
}

func (p *Producer) slot() uint32 {
	if p.free == 0 {
		p.sends = append(p.sends, send{})
		return uint32(len(p.sends) - 1)
	}
	i := p.free - 1
	p.free = p.sends[i].free
	return i
}

// first is the beginning of sendDefaultImpl and sendSelectImpl.
func (p *Producer) first(i uint32) {
	s := &p.sends[i]
	s.pub = p.pub
	switch {
	case s.m.Partition >= 0:
		group, queue := p.cluster.Queue(s.m.Stream, s.m.Partition)
		s.to = outlet{p.net.named(group), queue}
		if s.fixed && !s.pub.has(s.to) {
			s.last = noQueue
			p.later(i) // the selector finds no such queue in the list
			return
		}
	case s.m.Key >= 0: // SelectMessageQueueByHash
		s.to = s.pub.queues[int(s.m.Key)%len(s.pub.queues)]
	default:
		s.to = p.choose(s.pub, nil)
	}
	s.first = 1 + p.cluster.Partition(s.m.Stream, s.to.name, s.to.queue)
	p.attempt(i)
}

func (p *publish) has(t outlet) bool {
	for _, q := range p.queues {
		if q == t {
			return true
		}
	}
	return false
}

// later ends a send that failed inside the library.
func (p *Producer) later(i uint32) { p.proc.After(giveUpAfter, timerGiveUp, i) }

// giveUpAfter is how long an exception out of the library takes its caller: an assumption.
const giveUpAfter = 100 * sim.Microsecond

// attempt is sendKernelImpl.
func (p *Producer) attempt(i uint32) {
	s := &p.sends[i]
	now := p.proc.Now()
	s.tries++
	s.sent = now
	left := s.begun + p.cfg.Timeout - now
	// Unlike in sendDefaultImpl, there is no retry within the very millisecond of the timeout. A real client is rarely that fast.
	if left <= 0 && s.tries > 1 {
		p.proc.Probe("rocketmq-producer-budget-gone")
		s.last = budgetGone
		p.giveUp(i) // RemotingTooMuchRequestException
		return
	}
	s.at = s.to.master()
	if s.at == nil {
		// "The broker[a] not exist". A synchronous send tries another queue; an asynchronous one has
		// only this attempt, and a retry of it ends at the NameServer, which knows no such request.
		p.proc.Probe("rocketmq-producer-no-master")
		s.last = noMaster
		p.later(i)
		return
	}
	req := p.request(s)
	if p.cfg.oneWay {
		p.net.oneway(s.at, callSend, req, i)
		return
	}
	if !p.cfg.sync {
		p.fault(s.to.name, 0, false, false)
	} else if p.cfg.PerRequest > 0 && !s.fixed && int(s.tries) <= p.cfg.Retries {
		left = min(left, p.cfg.PerRequest) // sendDefaultImpl@5.3.3: the last attempt has all that is left
	}
	p.net.invoke(s.at, callSend, req, left, p.cfg.sync, i)
	p.net.awaitConnect(&p.pool, s.at)
}

// request builds SEND_MESSAGE_V2 or SEND_BATCH_MESSAGE. Retries carry the same UNIQ_KEYs.
func (p *Producer) request(s *send) *wire.SendMessageRequest {
	req := p.cluster.Pool.Send.Get()
	req.Group, req.Topic = p.cfg.Group, p.topic
	req.DefaultTopicNums, req.QueueID = defaultTopicQueueNums, s.to.queue
	req.BornTimestamp = p.proc.Wall()
	req.MaxReconsumeTimes = -1
	req.WaitStore, req.DelayLevel = p.cfg.WaitStore, p.cfg.DelayLevel
	if s.batch != nil {
		p.addBatch(req, s)
		return req
	}
	req.Properties = p.properties(req.Properties[:0], s.m.ID)
	req.Body, req.SysFlag = s.body, p.cfg.sysFlag()
	return req
}

// addBatch makes the request one for a batch.
func (p *Producer) addBatch(req *wire.SendMessageRequest, s *send) {
	req.Properties = p.cfg.appendWait(req.Properties[:0])
	if p.cfg.AutoBatch {
		req.Properties = p.cfg.appendTags(req.Properties) // MessageAccumulation.batch
	}
	req.Batch = append(req.Batch[:0], s.batch.refs...)
}

// zeroKey is a UNIQ_KEY: 16 bytes in hex (MessageClientIDSetter.java). Here they end with the number of the
// message.
const zeroKey = "UNIQ_KEY\x017F000001000100000000000000000000"

// properties appends those of a message.
func (p *Producer) properties(b []byte, id sim.MsgID) []byte {
	at := len(b) + len(zeroKey)
	b = append(b, p.props...)
	for ; id > 0; id >>= 4 {
		at--
		b[at] = "0123456789ABCDEF"[id&15]
	}
	return b
}

func (c *producerConfig) appendWait(b []byte) []byte {
	if c.WaitStore {
		return append(b, "WAIT\x01true\x02"...)
	}
	return append(b, "WAIT\x01false\x02"...)
}

func (c *producerConfig) appendTags(b []byte) []byte {
	if c.Tags == "" {
		return b
	}
	return append(append(append(b, "TAGS\x01"...), c.Tags...), 2)
}

// Receive takes an answer.
func (p *Producer) Receive(c *sim.Conn, m any) {
	r, ok := m.(*wire.SendMessageResponse)
	if !ok {
		p.net.receive(c, m)
		return
	}
	if kind, i := p.net.answered(c, r.Opaque); kind == callSend {
		p.net.callBack()
		p.sent(i, r)
	}
	p.cluster.Pool.Sent.Put(r)
}

// sent is the callback of MQClientAPIImpl.sendMessageAsync, or what sendDefaultImpl's loop does with the answer to an
// attempt.
func (p *Producer) sent(i uint32, m *wire.SendMessageResponse) {
	if !m.Code.Stored() {
		p.refused(i, m.Code)
		return
	}
	s := &p.sends[i]
	p.fault(s.to.name, p.proc.Now()-s.sent, false, false)
	if len(p.avoided) > 0 && m.Code == wire.Success {
		p.avoided = slices.DeleteFunc(p.avoided, func(g *brokerGroup) bool { return g == s.to.brokerGroup })
	}
	a := models.Answer{Outcome: models.Acked, Status: StatusOf(m.Code), Offset: m.QueueOffset,
		Partition: p.cluster.Partition(s.m.Stream, s.to.name, m.QueueID)}
	if p.cfg.DelayLevel > 0 {
		a.Offset = -1 // the response has the offset in the queue of the delay level
	}
	if p.cluster.Acked != nil {
		p.cluster.Acked(s.m.Stream, a.Partition, s.at.host.Name)
	}
	if (m.Code != wire.Success || p.cfg.Transactions) && !p.settled(i, m, &a) {
		return
	}
	p.answer(i, a)
}

// settled says whether the answer to a message that is stored, but not as well as it should be, or in a transaction, is
// the last one.
func (p *Producer) settled(i uint32, m *wire.SendMessageResponse, a *models.Answer) bool {
	s := &p.sends[i]
	if p.cfg.Transactions && m.Code != wire.Success {
		a.Outcome, a.Reason = models.Rejected, m.Code.String()
	}
	if m.Code != wire.Success && p.cfg.sync && p.cfg.RetryNotOK && !s.fixed {
		best := *a
		s.best = &best
		p.mark(s, sim.RetriedWeak, m.Code.String())
		p.again(i)
		return false
	}
	if p.cfg.Transactions {
		p.decide(s, m, a)
	}
	return true
}

// refused: the broker answered with an error.
func (p *Producer) refused(i uint32, code wire.Code) {
	s := &p.sends[i]
	p.fault(s.to.name, p.proc.Now()-s.sent, true, p.cfg.sync)
	s.doubt, s.last = s.doubt || code == wire.SystemError, endedAs(code)
	if p.cfg.sync && p.retried(code) {
		if code == wire.SystemError && p.proc.Now()-s.sent > 2*sim.Second { // an immediate one is a rejection
			p.mark(s, sim.RetriedError, s.last.String())
		}
		p.again(i)
		return
	}
	p.giveUp(i) // MQBrokerException; an asynchronous send never retries an answer
}

// ended is the end of a call for which no such answer came.
func (p *Producer) ended(kind callKind, i uint32, resp wire.Response, how failure) {
	if kind != callSend {
		return
	}
	s := &p.sends[i]
	switch how {
	case answered:
		p.refused(i, resp.Result())
	case handedOver:
		p.answer(i, models.Answer{Outcome: models.Acked, Partition: p.cluster.Partition(s.m.Stream, s.to.name, s.to.queue), Offset: -1})
	default:
		s.doubt, s.last = s.doubt || how != unreachable, failedAs(how)
		if how != unreachable {
			p.mark(s, sim.RetriedInDoubt, s.last.String())
		}
		p.fault(s.to.name, p.proc.Now()-s.sent, true, false)
		p.again(i)
	}
}

// mark records a retry for the messages of a send.
func (p *Producer) mark(s *send, what sim.MarkKind, status string) {
	if s.batch == nil {
		p.proc.Mark(s.m.ID, what, status)
		return
	}
	for _, id := range s.batch.ids {
		p.proc.Mark(id, what, status)
	}
}

// retried says whether a code is one of DefaultMQProducer.retryResponseCodes.
func (p *Producer) retried(c wire.Code) bool {
	switch c {
	case wire.TopicNotExist, wire.ServiceNotAvailable, wire.SystemError, wire.NoPermission, wire.NoBuyerID, wire.NotInCurrentUnit:
		return true
	case wire.SystemBusy:
		return !p.cfg.BusyThrown
	}
	return false
}

// again is the next attempt, if there is one: of the loop in sendDefaultImpl, or of onExceptionImpl. The
// former begins with the list of now, both avoid the group that failed last.
func (p *Producer) again(i uint32) {
	s := &p.sends[i]
	retries := p.cfg.AsyncRetries
	switch {
	case p.cfg.oneWay, p.cfg.sync && s.fixed:
		retries = 0
	case p.cfg.sync:
		retries = p.cfg.Retries
	case p.cfg.ConnectThrown && s.tries == 1 && s.last == failedAs(unreachable):
		retries = 0
	}
	if int(s.tries) > retries {
		p.giveUp(i)
		return
	}
	if !s.fixed {
		// An asynchronous retry keeps the number of the queue that was chosen first: only the broker is
		// another one.
		queue := s.to.queue
		if p.cfg.sync && p.cfg.LatencyFaults && p.cfg.isolation.levels { // TopicPublishInfo.resetIndex
			s.pub.next = uint32(p.net.rnd.Below(1 << 31))
		}
		failed := s.to.brokerGroup
		s.to = p.choose(s.pub, failed)
		p.noteRetry(s, failed)
		if !p.cfg.sync {
			s.to.queue = queue
		} else {
			p.mark(s, sim.Diverted, s.to.name)
		}
	}
	p.attempt(i)
}

// noteRetry tells the timeline of the first of a series of retries on another broker group. One without time left is none.
func (p *Producer) noteRetry(s *send, failed *brokerGroup) {
	if next := s.to.brokerGroup; next != failed && p.proc.Now() < s.begun+p.cfg.Timeout && !slices.Contains(p.avoided, failed) {
		p.avoided = append(p.avoided, failed)
		p.proc.Notice("send-diverted", failed.name, next.name)
	}
}

// giveUp ends a send with an exception.
func (p *Producer) giveUp(i uint32) {
	s := &p.sends[i]
	switch {
	case s.best != nil:
		p.answer(i, *s.best)
	case s.doubt:
		p.answer(i, models.Answer{Outcome: models.Unknown, Partition: -1, Offset: -1, Reason: s.last.String()})
	default:
		p.answer(i, models.Answer{Outcome: models.Rejected, Partition: -1, Offset: -1, Reason: s.last.String()})
	}
}

func (p *Producer) answer(i uint32, a models.Answer) {
	s := &p.sends[i]
	id, batch := s.m.ID, s.batch
	a.FirstTry = s.first
	*s = send{free: p.free}
	p.free = i + 1
	if batch != nil {
		p.answerBatch(batch, a)
		return
	}
	p.tell(id, a)
}

// tell gives the application its answer.
func (p *Producer) tell(id sim.MsgID, a models.Answer) {
	if p.cluster.Status != nil && a.Status != StatusNone {
		p.cluster.Status(a.Status)
	}
	p.sink.Answered(id, a)
}

func (p *Producer) fault(group string, latency sim.Time, failed, refused bool) {
	if p.cfg.LatencyFaults {
		p.faults.update(group, latency, failed, refused, p.proc.Now())
	}
}

// routeTaken goes on with the sends that waited for a route: there is one now, or they fail.
func (p *Producer) routeTaken(t int, known, changed bool) {
	if changed {
		p.pub = p.net.publish(p.net.topics[0].route)
	}
	if p.pub.ok() && !p.warm {
		// Connections are opened here rather than by the heartbeat a second later, so that a client
		// that is ready has its handshakes behind it.
		p.warm = true
		p.net.heartbeat(beatFirst)
	}
	if len(p.waiting) == 0 {
		return
	}
	list := p.waiting
	p.waiting, p.flushed = p.flushed[:0], nil
	for _, i := range list {
		if p.pub.ok() {
			p.first(i)
		} else {
			p.sends[i].last = noRoute
			p.giveUp(i)
		}
	}
	p.flushed = list[:0]
}

func (p *Producer) wantsRoute(int) bool { return !p.pub.ok() }
func (p *Producer) notified()           {}

// Timer runs the library.
func (p *Producer) Timer(kind uint16, arg uint32) {
	if p.net.timer(kind) {
		return
	}
	if kind == timerBatch {
		p.batchDue(arg)
		return
	}
	if p.cfg.sync && p.sends[arg].at == nil && !p.sends[arg].fixed {
		p.again(arg)
		return
	}
	p.giveUp(arg)
}

// Period implements sim.Periodic.
func (p *Producer) Period(kind uint16, _ uint32) sim.Time { return p.net.period(kind) }

// Accept is never called: clients do not listen.
func (p *Producer) Accept(*sim.Conn) {}

// Connected is the answer to Dial.
func (p *Producer) Connected(c *sim.Conn, err error) { p.net.connectedTo(c, err) }

// Closed is the end of a connection.
func (p *Producer) Closed(c *sim.Conn, why sim.CloseReason) { p.net.closed(c, why) }

// Synced is never called: clients have no files.
func (p *Producer) Synced(uint32, error) {}

// Stop is DefaultMQProducer.shutdown: what is in flight is not waited for.
func (p *Producer) Stop() {
	p.net.close()
	p.proc.Exit()
}
