package broker

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// PopConfig are the settings of pop consumption (5.x), named as in BrokerConfig.java.
type PopConfig struct {
	ReviveQueues int      `setting:"reviveQueueNum"`
	ReviveEvery  sim.Time `setting:"reviveInterval"`
	RetryShare   uint64   `setting:"popFromRetryProbability"` // per cent
	Merge        bool     `setting:"enablePopBufferMerge"`
	Stay         sim.Time `setting:"popCkStayBufferTime"`
	StayOut      sim.Time `setting:"popCkStayBufferTimeOut"`
	Mode         bool     // defaultMessageRequestMode is POP
	Share        int      `setting:"defaultPopShareQueueNum"`
}

// Timer kinds of pops.
const (
	timerWheel  uint16 = 80 + iota // a slot of the timer is due
	timerRevive                    // revive queue arg
	timerPolled                    // a held pop may have waited long enough
	timerWoken                     // pops run again
	timerMerged                    // a check point has been in memory for too long
	timerAssign                    // routes are asked for again
)

// PopRetryTopic is where messages of a topic come back to a group that pops (KeyBuilder.buildPopRetryTopicV1).
func PopRetryTopic(topic, group string) string { return RetryTopic(group) + "_" + topic }

func isRetry(topic string) bool { return strings.HasPrefix(topic, retryPrefix) }

// pops is pop consumption at one broker: PopMessageProcessor and the services behind it. A pop takes messages off a
// queue for everybody: the group's offset moves on at once, and a check point in the log remembers who has to
// acknowledge what until when. Nothing exists before the first pop.
type pops struct {
	b      *Broker
	cfg    *PopConfig
	held   []heldPop // in order of arrival
	woken  []heldPop
	number int64 // ckMessageNumber
	queues map[popQueue]*taken
	merged map[pointKey]*point
	order  []*point // of merged, by time

	wheel  wheel
	revive []reviver

	expression string // of match
	match      func(int64) bool
	get        store.Get
	cur        store.Cursor
}

// popQueue is a queue as a group sees it.
type popQueue struct {
	group string
	wire.Queue
}

// taken are the pops of a queue whose offset is not committed, in order.
type taken struct{ points []*point }

// heldPop is a pop that waits for a message (PopLongPollingService).
type heldPop struct {
	c     *sim.Conn
	m     *wire.PopMessageRequest
	until int64 // ms since 1970
}

// popService begins pop consumption.
func (b *Broker) popService() *pops {
	if b.pops == nil {
		b.pops = &pops{b: b, cfg: b.cfg.Pop, queues: map[popQueue]*taken{}, merged: map[pointKey]*point{}}
		b.pops.startWheel()
		b.pops.startRevival()
	}
	return b.pops
}

// Pops says whether consumers have popped here.
func (b *Broker) Pops() bool { return b.pops != nil }

// resumePops begins it on a new master if there is something to go on with.
func (b *Broker) resumePops() {
	b.pops = nil
	if b.cfg.Pop != nil && b.store.queueMax(timerTopic, 0) > 0 {
		b.popService()
	}
}

// handlePop executes the requests of pop consumers and of those who leave the division of queues to the broker.
func (b *Broker) handlePop(c *sim.Conn, m any) bool {
	switch m := m.(type) {
	case *wire.PopMessageRequest:
		b.popMessage(c, m)
	case *wire.AckMessageRequest:
		b.acknowledge(c, m)
	case *wire.AssignmentRequest:
		b.assign(c, m)
	case *wire.TimerCheckpointRequest:
		r := &wire.TimerCheckpointResponse{RespHeader: wire.RespHeader{Opaque: m.Opaque}}
		if b.pops == nil {
			r.Code, r.Remark = wire.SystemError, "The checkpoint is null"
		} else {
			r.TimerCheckpoint = b.pops.timerCheckpoint()
		}
		b.reply(c, r)
	default:
		return false
	}
	return true
}

// popTimer runs the services; false if the kind is not theirs.
func (b *Broker) popTimer(kind uint16, arg uint32) bool {
	p := b.pops
	switch {
	case kind < timerWheel || kind > timerAssign:
		return false
	case b.phase != serving:
	case kind == timerAssign:
		b.refreshRoutes()
	case p == nil: // of a time when this broker was master
	case kind == timerPolled:
		p.polled()
	case kind == timerWoken:
		p.wakeUp()
	case !b.cfg.isMaster():
	case kind == timerWheel:
		p.turnWheel()
	case kind == timerRevive:
		p.turnRevival(int(arg))
	case kind == timerMerged:
		p.unmerge(false)
	}
	return true
}

// popLate is by how many ms a pop may be over when it comes (PopMessageRequestHeader.isTimeoutTooMuch).
const popLate = 500

// popMessage executes POP_MESSAGE (PopMessageProcessor.processRequest).
func (b *Broker) popMessage(c *sim.Conn, m *wire.PopMessageRequest) {
	r := &wire.PopMessageResponse{RespHeader: wire.RespHeader{Opaque: m.Opaque}}
	t := b.topics.get(m.Topic)
	switch {
	case b.p.Wall()-m.BornTime-m.PollTime > popLate:
		b.p.Probe("rocketmq-pop-from-the-past") // the client's clock is that far behind, or the network
		r.Code, r.Remark = wire.PollingTimeout, "the broker pop message is timeout too much"
	case t == nil:
		r.Code, r.Remark = wire.TopicNotExist, "topic["+m.Topic+"] not exist, apply first please!"
	case t.cfg.Perm&wire.PermRead == 0:
		r.Code, r.Remark = wire.NoPermission, "the topic["+m.Topic+"] peeking message is forbidden"
	default:
		b.popService().pop(c, m, r)
		return
	}
	b.reply(c, r)
}

func (p *pops) pop(c *sim.Conn, m *wire.PopMessageRequest, r *wire.PopMessageResponse) {
	b := p.b
	r.PopTime, r.Invisible = b.p.Wall(), m.Invisible
	r.ReviveQueue = int32(p.number % int64(p.cfg.ReviveQueues))
	p.number++
	// A fifth of all pops looks at the retry topic first, the others only if there is room.
	retry, draw := PopRetryTopic(m.Topic, m.Group), b.p.Rand("pop").Below(100)
	first := draw < p.cfg.RetryShare
	if first {
		p.takeTopic(m, r, retry, int32(draw))
	}
	if m.QueueID < 0 {
		p.takeTopic(m, r, m.Topic, int32(draw))
	} else {
		p.take(m, r, wire.Queue{Topic: m.Topic, ID: m.QueueID})
	}
	if !first && r.Count < m.MaxMsgs {
		p.takeTopic(m, r, retry, int32(draw))
	}
	if r.Count == 0 {
		p.poll(c, m, r)
		return
	}
	b.replyToPull(c, r)
	if r.Rest > 0 {
		p.wake(m.Topic, m.QueueID, m.Group, nil)
	}
}

// takeTopic goes round the queues of a topic, from a random one on.
func (p *pops) takeTopic(m *wire.PopMessageRequest, r *wire.PopMessageResponse, topic string, from int32) {
	if t := p.b.topics.get(topic); t != nil {
		for i := range t.cfg.ReadQueues {
			p.take(m, r, wire.Queue{Topic: topic, ID: (from + i) % t.cfg.ReadQueues})
		}
	}
}

// take reads what a queue has and leaves a check point (popMsgFromQueue).
func (p *pops) take(m *wire.PopMessageRequest, r *wire.PopMessageResponse, q wire.Queue) {
	key, g := popQueue{m.Group, q}, &p.get
	offset := p.offset(key, m.FromFirst)
	match := p.filter(m, q.Topic)
	g.Accept = nil
	if m.Filter != nil && q.Topic == m.Topic {
		g.Accept = m.Filter.Properties
	}
	for {
		if r.Count >= m.MaxMsgs {
			r.Rest += max(p.b.store.queueMax(q.Topic, q.ID)-offset, 0)
			return
		}
		p.b.store.read(q.Topic, q.ID, offset, int(m.MaxMsgs-r.Count), match, g)
		switch g.Status {
		case store.Found:
			x := &point{Broker: p.b.cfg.Name, Group: m.Group, Invisible: m.Invisible, PopTime: r.PopTime, Queue: q.ID, Start: offset, Topic: q.Topic,
				next: g.Next, revive: r.ReviveQueue}
			for p.cur.Reset(&p.b.p.W.Arena, g.Refs); p.cur.Left() > 0 && p.cur.Next(false) == store.Good; {
				x.Diffs = append(x.Diffs, int32(p.cur.Record.QueueOffset()-offset))
			}
			x.Num = int8(len(x.Diffs))
			p.remember(key, x)
			r.Parts = append(r.Parts, wire.PopPart{Queue: q, Start: offset, Count: int32(x.Num)})
			r.Refs, r.Count, r.Bytes = append(r.Refs, g.Refs...), r.Count+int32(x.Num), r.Bytes+int32(g.Bytes)
			r.Rest += g.Max - g.Next
			return
		case store.OffsetTooSmall, store.OffsetOverflowBadly, store.OffsetFoundNull:
			p.b.p.Probe("rocketmq-pop-offset-corrected")
			delete(p.queues, key)
			p.b.commit(m.Group, q, g.Next)
		case store.NoMatchedMessage, store.MessageWasRemoving:
			p.advance(key, &point{next: g.Next, stored: true}) // addCkMock
		default:
			return
		}
		if g.Next <= offset {
			return
		}
		offset = g.Next
	}
}

// offset is where a group goes on in a queue (getPopOffset): where the last pop ended, else the committed offset, else
// where the queue begins or, unless that is in memory, with its last message.
func (p *pops) offset(key popQueue, fromFirst bool) int64 {
	b := p.b
	at, ok := b.offsets.get(key.group, key.Queue)
	if !ok {
		at = b.store.queueMin(key.Topic, key.ID)
		if !fromFirst && !isRetry(key.Topic) && (at > 0 || b.store.onDiskOnly(key.Topic, key.ID)) {
			at = max(b.store.queueMax(key.Topic, key.ID)-1, 0)
		}
		b.commit(key.group, key.Queue, at)
	}
	if t := p.queues[key]; t != nil {
		at = max(at, t.points[len(t.points)-1].next)
	}
	return at
}

// filter is what the subscription in a request lets pass; messages that come back have passed it.
func (p *pops) filter(m *wire.PopMessageRequest, topic string) func(int64) bool {
	if topic != m.Topic {
		return nil
	}
	if m.Filter != nil {
		return m.Filter.Tags
	}
	if m.Expression != p.expression {
		p.expression, p.match = m.Expression, TagMatch(m.Expression)
	}
	return p.match
}

// poll holds a pop that found nothing, unless it has waited long enough.
func (p *pops) poll(c *sim.Conn, m *wire.PopMessageRequest, r *wire.PopMessageResponse) {
	h := heldPop{c, m, m.BornTime + m.PollTime}
	if left := h.until - p.b.p.Wall(); left > 0 {
		p.held = append(p.held, h)
		p.b.p.After(sim.Time(left)*sim.Millisecond, timerPolled, 0)
		return
	}
	r.Code, r.Remark = wire.PollingTimeout, "NO_MESSAGE_IN_QUEUE"
	p.b.reply(c, r)
}

// polled runs the pops again whose time is over; they are answered if there is still nothing.
func (p *pops) polled() {
	now := p.b.p.Wall()
	p.held = slices.DeleteFunc(p.held, func(h heldPop) bool {
		if h.until > now {
			return false
		}
		p.woken = append(p.woken, h)
		return true
	})
	p.wakeUp()
}

// arrived: a queue has a new message. Of each group one pop of any queue is woken and one of this queue. Messages of a
// retry topic wake nobody: a pop that comes by finds them (notifyMessageArrivingWithRetryTopic).
func (p *pops) arrived(q *store.Queue, tagsCode int64) {
	switch {
	case q.Topic == timerTopic:
		p.fillWheel(true)
	case q.Topic == reviveTopic:
		p.armRevival(int(q.ID), p.cfg.ReviveEvery)
	}
	if len(p.held) == 0 {
		return
	}
	var few [4]string
	groups := few[:0]
	for i := range p.held {
		if m := p.held[i].m; m.Topic == q.Topic && !slices.Contains(groups, m.Group) {
			groups = append(groups, m.Group)
		}
	}
	for _, group := range groups {
		p.wake(q.Topic, -1, group, &tagsCode)
		p.wake(q.Topic, q.ID, group, &tagsCode)
	}
}

// wake runs the pop of a group again that has waited longest, if the message suits it.
func (p *pops) wake(topic string, queue int32, group string, tagsCode *int64) {
	first := -1
	for i := range p.held {
		h := &p.held[i]
		if d, ok := h.c.Data.(*peer); ok && d.c == h.c && h.m.Topic == topic && h.m.QueueID == queue && h.m.Group == group &&
			(first < 0 || h.until < p.held[first].until) {
			first = i
		}
	}
	if first < 0 {
		return
	}
	if match := p.filter(p.held[first].m, topic); tagsCode != nil && match != nil && !match(*tagsCode) {
		return
	}
	if len(p.woken) == 0 {
		p.b.p.After(0, timerWoken, 0)
	}
	p.woken = append(p.woken, p.held[first])
	p.held = slices.Delete(p.held, first, first+1)
}

func (p *pops) wakeUp() {
	list := p.woken
	p.woken = nil
	for _, h := range list {
		if d, ok := h.c.Data.(*peer); ok && d.c == h.c {
			p.b.p.Compute(wire.CostPull)
			p.pop(h.c, h.m, &wire.PopMessageResponse{RespHeader: wire.RespHeader{Opaque: h.m.Opaque}})
		}
	}
}
