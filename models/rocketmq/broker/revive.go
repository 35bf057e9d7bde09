package broker

import (
	"encoding/json"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// reviveGroup is the group that reads the revive queues, with offsets like any other (PopAckConstants.REVIVE_GROUP).
const reviveGroup = "CID_RMQ_SYS_REVIVE_GROUP"

// Pauses of PopReviveService: a check point is looked at when the queue has come so far beyond its time, and a queue
// that gets nothing counts as up to date after a while.
const (
	reviveBehind = 2000 // ms: ackTimeInterval + SECOND
	reviveQuiet  = 3000
)

// reviver is PopReviveService for one revive queue. The real one reads everything behind its offset anew in each round;
// this one keeps what it has read.
type reviver struct {
	armed    bool
	next     int64     // to read
	arrivals []arrival // behind the last check point that was dealt with
	points   []*point
	byKey    map[pointKey]*point
}

// arrival is a message of a revive queue: its offset, and the time for which it was meant, in ms.
type arrival struct{ offset, at int64 }

// startRevival reads from behind the last check point that was dealt with.
func (p *pops) startRevival() {
	p.revive = make([]reviver, p.cfg.ReviveQueues)
	for i := range p.revive {
		r, q := &p.revive[i], wire.Queue{Topic: reviveTopic, ID: int32(i)}
		r.byKey = map[pointKey]*point{}
		if at, ok := p.b.offsets.get(reviveGroup, q); ok {
			r.next = at + 1
		}
		if p.b.store.queueMax(reviveTopic, q.ID) > r.next {
			p.armRevival(i, p.cfg.ReviveEvery)
		}
	}
}

func (p *pops) armRevival(i int, d sim.Time) {
	if r := &p.revive[i]; !r.armed {
		r.armed = true
		p.b.p.After(d, timerRevive, uint32(i))
	}
}

// turnRevival is one round: what has arrived is read, and messages whose time is over without an acknowledgement go to
// the retry topic.
func (p *pops) turnRevival(i int) {
	r, q := &p.revive[i], wire.Queue{Topic: reviveTopic, ID: int32(i)}
	r.armed = false
	p.readRevival(r, q)
	end := int64(0) // how far the queue has come
	for _, a := range r.arrivals {
		end = max(end, a.at)
	}
	if now := p.b.p.Wall(); now-end > reviveQuiet {
		end = now
	}
	done := int64(-1)
	for len(r.points) > 0 && end-r.points[0].due() > reviveBehind {
		x := r.points[0]
		r.points = r.points[1:]
		delete(r.byKey, x.key())
		for k, d := range x.Diffs {
			if x.Acked&(1<<k) == 0 {
				p.bringBack(x, x.Start+int64(d))
			}
		}
		p.b.commit(reviveGroup, q, x.At)
		done = x.At
	}
	r.arrivals = slices.DeleteFunc(r.arrivals, func(a arrival) bool { return a.offset <= done })
	if len(r.points) > 0 {
		p.armRevival(i, p.cfg.ReviveEvery)
	}
}

// readRevival matches acknowledgements with check points (consumeReviveMessage). One without a check point means nothing.
func (p *pops) readRevival(r *reviver, id wire.Queue) {
	q := p.b.store.Queue(id.Topic, id.ID)
	if q == nil {
		return
	}
	for ; ; r.next++ {
		r.next = min(max(r.next, q.Min()), q.Max())
		e, ok := q.Entry(r.next)
		if !ok {
			return
		}
		if !p.b.store.Record(e.Offset, &p.cur) {
			continue
		}
		text, _ := store.Property(p.cur.Record.Properties, propDeliverMs)
		at, _ := strconv.ParseInt(string(text), 10, 64)
		r.arrivals = append(r.arrivals, arrival{r.next, at})
		if tag, _ := store.Property(p.cur.Record.Properties, store.PropTags); string(tag) == pointTag {
			x := &point{}
			if json.Unmarshal(p.cur.BodyBytes(), x) == nil {
				x.At = r.next
				r.add(x)
			}
			continue
		}
		var a ack
		if json.Unmarshal(p.cur.BodyBytes(), &a) == nil && r.byKey[a.key()] != nil {
			r.byKey[a.key()].acknowledge(a.Offset)
		}
	}
}

// add takes a check point; one that was delivered twice counts from its second time on.
func (r *reviver) add(x *point) {
	if old := r.byKey[x.key()]; old != nil {
		*old = *x
		return
	}
	r.points, r.byKey[x.key()] = append(r.points, x), x
}

// bringBack stores a message again for its group (reviveRetry). A message that is gone is not missed.
func (p *pops) bringBack(x *point, offset int64) {
	b, topic := p.b, x.Topic
	q := b.store.Queue(topic, x.Queue)
	if q == nil {
		return
	}
	e, ok := q.Entry(offset)
	if !ok || !b.store.Record(e.Offset, &p.cur) {
		b.p.Probe("rocketmq-popped-message-gone")
		return
	}
	m := b.messageOf(&p.cur)
	if !isRetry(topic) {
		if id, ok := b.p.W.Arena.BodyID(m.Body); ok && b.cfg.OnRevive != nil {
			b.cfg.OnRevive(id, b.cfg.Name+"/"+topic+"-"+strconv.Itoa(int(x.Queue)), offset)
		}
		topic = PopRetryTopic(topic, x.Group)
	}
	if b.topics.get(topic) == nil {
		b.retryTopic(topic)
		if _, ok := b.offsets.get(x.Group, wire.Queue{Topic: topic}); !ok {
			b.commit(x.Group, wire.Queue{Topic: topic}, 0)
		}
	}
	m.Topic, m.QueueID, m.Reconsume, m.Due = topic, 0, p.cur.Record.Reconsume()+1, true
	b.p.Compute(costDeliver)
	if b.store.put(&m).Status == store.PutOK {
		b.p.Probe("rocketmq-popped-message-back")
		return
	}
	again := point{Broker: x.Broker, Group: x.Group, Diffs: []int32{0}, Invisible: b.p.Wall() - x.PopTime + 10_000, Num: 1, PopTime: x.PopTime,
		Queue: x.Queue, Start: offset, Topic: x.Topic, revive: x.revive}
	p.write(&again) // rePutCK
}
