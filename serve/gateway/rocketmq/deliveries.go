package rocketmq

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/models/rocketmq/broker"
	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/serve/gateway"
	"github.com/mqsim/mqsim/serve/internal/history"
	"github.com/mqsim/mqsim/sim"
)

// This file records what consumers received, and what they asked not to receive or to receive again.

// progress is how a group reads a queue.
type progress struct {
	open []given          // delivered and not committed, in order of their offsets
	told map[*conn]uint64 // when each client last committed
	next int64            // the offset after the highest that was delivered
	// again is the offset below which a reset has asked for messages again. Each is repeated once, so from is the next one.
	from, again int64
	skipped     [][2]int64 // ranges that a reset has moved the group past
}

type given struct {
	offset   int64
	delivery int
	to       *conn
	at       uint64
}

// receipt is a popped message, and claim a message of a group.
type (
	receipt struct {
		place
		offset int64
	}
	claim struct {
		group string
		id    sim.MsgID
	}
)

func (l *account) progress(at place) *progress {
	if l.queues[at] == nil {
		l.queues[at] = &progress{told: map[*conn]uint64{}}
	}
	return l.queues[at]
}

func (p *progress) search(offset int64) (int, bool) {
	return slices.BinarySearchFunc(p.open, offset, func(x given, offset int64) int { return cmp.Compare(x.offset, offset) })
}

// wants reports whether a group is owed a message. It is not if any subscription that the group has used rejects the
// message, or if a reset has skipped it.
func (l *account) wants(group string, id sim.MsgID) bool {
	group, _, _ = strings.Cut(group, "/")
	m := l.sent[id]
	if m == nil {
		return true
	}
	topic := l.g.c.Streams()[m.stream].Name
	if p := l.queues[place{group, topic, m.brokers, m.queue}]; p != nil {
		offset := l.Session().Message(id).Answer.Offset
		if slices.ContainsFunc(p.skipped, func(r [2]int64) bool { return offset >= r[0] && offset < r[1] }) {
			return false
		}
	}
	return !slices.ContainsFunc(l.g.group(group).filters[topic], func(s *subscription) bool { return !s.passes(m.properties) })
}

// told records the offset up to which a client has processed a queue.
func (l *account) told(c *conn, at place, offset int64) {
	if p := l.queues[at]; p != nil {
		l.clock++
		p.told[c] = l.clock
		i, _ := p.search(offset)
		p.open = p.open[i:]
	}
}

// moved records that an administrator has reset a group's offset.
func (l *account) moved(at place, to int64) {
	p := l.progress(at)
	p.from, p.again = to, p.next
	if to > p.next {
		p.skipped = append(p.skipped, [2]int64{p.next, to})
	}
}

// rewind records that offsets were deleted, so that a group reads those queues from the start.
func (l *account) rewind(deleted func(place) bool) {
	for at := range l.queues { //mqsim:unordered each on its own
		if deleted(at) {
			l.moved(at, 0)
		}
	}
}

// leaves records that a client has left a group, after it has committed its offsets.
func (l *account) leaves(c *conn, group string) {
	l.Leave(c.Client, l.subscriber(c, group))
	for at, p := range l.queues { //mqsim:unordered each on its own
		if at.group == group && p.told[c] > 0 {
			p.told[c] = signedOff
		}
	}
}

// signedOff is later than any delivery.
const signedOff = 1<<64 - 1

// subscriber is the name under which a client reads. Each member of a broadcasting group is a subscriber of its own.
func (l *account) subscriber(c *conn, group string) string {
	if l.g.group(group).broadcasts {
		return group + "/" + c.Client.Name
	}
	return group
}

// polls records that a member of a group asks for messages, which makes it a subscriber even if it never gets any.
func (l *account) polls(c *conn, at place) {
	stream := l.g.c.Stream(at.topic)
	if stream < 0 || !l.g.group(at.group).subscribed[at.topic] {
		return
	}
	l.NoteRead(c.Conn, l.subscriber(c, at.group), at)
	if c.greeting != nil && c.consumer(at.group) != nil {
		l.Reader(c.Client, l.subscriber(c, at.group), stream)
	}
}

// deliver records that a client receives the message under the cursor, which was sent to topic. It returns the number
// of the delivery, or -1 if the application does not see the message or the report does not have it.
func (l *account) deliver(c *conn, at place, topic string, s *subscription, cur *store.Cursor) int {
	r, stream, x := &cur.Record, l.g.c.Stream(topic), l.g.group(at.group)
	l.body = cur.Body(l.body[:0])
	if stream < 0 || len(l.body) == 0 || !s.hasTag(r.Properties) {
		return -1
	}
	part, offset := int32(-1), int64(-1)
	if topic == at.topic {
		part, offset = l.part(stream, at.broker, at.queue), r.QueueOffset()
	}
	// A consumer that names no subscription in its heartbeats chooses its queues and offsets itself, as mqadmin does.
	reader := l.Reader(c.Client, l.subscriber(c, at.group), stream)
	reader.Kind = history.Group
	if !x.subscribed[topic] {
		reader.Kind = history.Standalone
	}
	n := l.Deliver(reader, part, offset, l.body[0], r.Reconsume() > 0)
	if n < 0 {
		return -1
	}
	l.g.Charge(gateway.DeliveryCost)
	c.NoteDelivered()
	p := l.progress(at)
	reset := offset >= p.from && offset < p.again
	p.next = max(p.next, r.QueueOffset()+1)
	if reset && !x.broadcasts {
		p.from = offset + 1
	}
	l.Session().Deliveries[n].Requested = r.Reconsume() > 0 || reset || reader.Kind == history.Standalone
	return n
}

// pulled is deliver for a pull. Libraries fetch up to a thousand messages ahead. If the group reads a message again
// while its first consumer is connected or has left in order, and that consumer has since committed a lower offset,
// then the application had not seen the message.
func (l *account) pulled(c *conn, at place, s *subscription, cur *store.Cursor) {
	topic := at.topic
	if topic == broker.RetryTopic(at.group) {
		origin, _ := store.Property(cur.Record.Properties, "RETRY_TOPIC")
		topic = string(origin)
	}
	n := l.deliver(c, at, topic, s, cur)
	if n < 0 || l.g.group(at.group).broadcasts {
		return
	}
	l.clock++
	p, next := l.progress(at), given{cur.Record.QueueOffset(), n, c, l.clock}
	i, again := p.search(next.offset)
	if !again {
		p.open = slices.Insert(p.open, i, next)
		return
	}
	if old := &p.open[i]; p.told[old.to] > old.at && (p.told[old.to] == signedOff || old.to.Open()) {
		l.Void(old.delivery)
	}
	p.open[i] = next
}

// popped is deliver for a pop. A message that returns is a retry, unless the group had acknowledged it.
func (l *account) popped(c *conn, at place, topic string, s *subscription, cur *store.Cursor) {
	if n := l.deliver(c, at, topic, s, cur); n >= 0 {
		d := &l.Session().Deliveries[n]
		l.receipts[receipt{at, cur.Record.QueueOffset()}] = d.ID
		d.Requested = d.Requested && (d.Offset >= 0 || !l.acked[claim{at.group, d.ID}])
	}
}

// acknowledged records that a client acknowledges a popped message.
func (l *account) acknowledged(at place, offset int64) {
	if id, ok := l.receipts[receipt{at, offset}]; ok {
		delete(l.receipts, receipt{at, offset})
		l.acked[claim{at.group, id}] = true
	}
}

// deleting records that a master deletes a topic. Only the messages that it still has count as deleted, so a cleanup
// does not hide an earlier loss. Offsets start at 0 again, so the old ones are erased from the history.
func (l *account) deleting(b *broker.Broker, topic string) {
	stream, brokers := l.g.c.Stream(topic), b.Config().Name
	if stream < 0 || b.Config().Role == broker.Slave {
		return
	}
	b.Messages().Bodies(topic, func(_ int32, body sim.Ref) { l.remove(stream, body) })
	b.Delayed(func(body sim.Ref) { l.remove(stream, body) })
	for at := range l.queues { //mqsim:unordered each on its own
		if at.topic == topic && at.broker == brokers {
			delete(l.queues, at)
		}
	}
	l.deletions[deletion{stream, brokers}] = l.g.Now()
}

// deletion is a topic of a broker group.
type deletion struct {
	stream  int
	brokers string
}

// remove marks the message with a body as deleted, if it was sent to the stream.
func (l *account) remove(stream int, body sim.Ref) {
	l.g.W.Arena.Marked(body, func(id sim.MsgID) {
		if c := l.Session().Message(id).Copy(stream); c != nil {
			c.Removed = history.Deleted
		}
	})
}

// settleDeletions completes the history for what clients have removed. It marks the messages that a master still has
// but no route leads to, because a client deleted the route or reduced readQueueNums.
func (l *account) settleDeletions() {
	for _, h := range l.g.c.Brokers() {
		b := l.g.c.Broker(h)
		for stream, s := range l.g.c.Streams() {
			if b == nil || b.Config().Role == broker.Slave || !b.HasTopic(s.Name) {
				continue
			}
			if readable, unrouted := b.Topic(s.Name).ReadQueues, l.unrouted[s.Name] && !l.g.routed(s.Name); unrouted || int(readable) < s.Partitions {
				b.Messages().Bodies(s.Name, func(queue int32, body sim.Ref) {
					if unrouted || queue >= readable {
						l.remove(stream, body)
					}
				})
			}
		}
	}
	s := l.Session()
	deleted := func(id sim.MsgID) bool {
		m := l.sent[id]
		at, ok := l.deletions[deletion{m.stream, m.brokers}]
		return ok && s.Message(id).Sent <= at && (s.Message(id).Answer.Offset >= 0 || s.Message(id).Copies[0].Removed != "")
	}
	for i := range s.Deliveries {
		if d := &s.Deliveries[i]; deleted(d.ID) {
			d.Offset = -1
		}
	}
	for id := range l.sent { //mqsim:unordered each on its own
		if deleted(id) {
			s.Message(id).Answer.Offset = -1
		}
	}
}
