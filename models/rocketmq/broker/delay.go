package broker

import (
	"strconv"

	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/sim"
)

// delays is ScheduleMessageService: one consumer per delay level, on masters only.
type delays struct {
	offsets []int64 // next queue offset of each level; delayOffset.json
	armed   []bool  // Timer(timerDeliver, level) is under way
	dirty   bool
	versioned
}

// Steps of the service: the first look, the period of looks, the pause after a failed put
// (FIRST_DELAY_TIME, DELAY_FOR_A_WHILE, DELAY_FOR_A_PERIOD).
const (
	delayFirst  = sim.Second
	delayLook   = 100 * sim.Millisecond
	delayFailed = 10 * sim.Second
)

// costDeliver is the CPU time of storing one due message: an assumption, as a send's.
const costDeliver = 20 * sim.Microsecond

func (b *Broker) startDelays() {
	d := &b.delays
	for len(d.offsets) < len(b.cfg.DelayLevels) {
		d.offsets = append(d.offsets, 0)
	}
	d.armed = make([]bool, len(d.offsets))
	for level := range d.offsets {
		b.armDelay(level, delayFirst)
	}
}

// resumeDelays begins it on a broker that was a slave.
func (b *Broker) resumeDelays() {
	if len(b.delays.armed) == 0 {
		b.startDelays()
	}
	for level := range b.delays.armed {
		b.armDelay(level, delayFirst)
	}
}

func (b *Broker) armDelay(level int, in sim.Time) {
	if d := &b.delays; !d.armed[level] {
		d.armed[level] = true
		b.p.After(in, timerDeliver, uint32(level))
	}
}

// scheduled: the queue of a level got an entry. The real service looks every 100 ms; a level without
// entries sleeps here.
func (b *Broker) scheduled(level int) {
	if b.delivers() && level < len(b.delays.armed) {
		b.armDelay(level, delayLook)
	}
}

// deliver stores the due messages of a level under their real topics
// (DeliverDelayedMessageTimerTask.executeOnTimeup).
func (b *Broker) deliver(level int) {
	d := &b.delays
	d.armed[level] = false
	q := b.store.Queue(scheduleTopic, int32(level))
	if q == nil || b.phase != serving || !b.delivers() {
		return
	}
	// An offset outside of the queue is moved to its nearer end: a delayOffset.json that is older or newer
	// than the log.
	if at := min(max(d.offsets[level], q.Min()), q.Max()); at != d.offsets[level] {
		b.p.Probe("rocketmq-delay-offset-corrected")
		d.offsets[level] = at
	}
	for {
		e, ok := q.Entry(d.offsets[level])
		if !ok {
			return
		}
		if wait := sim.Time(e.TagsCode-b.p.Wall()) * sim.Millisecond; wait > 0 {
			b.armDelay(level, (min(wait, b.cfg.DelayLevels[level])+delayLook-1)/delayLook*delayLook)
			return
		}
		msg, ok := b.dueMessage(e)
		switch {
		case !ok:
		case !b.cfg.isMaster():
			b.escapeOne(level, &msg)
			return
		case b.deliverOne(&msg) < 0:
			b.armDelay(level, delayFailed)
			return
		}
		b.delivered(level)
	}
}

func (b *Broker) delivered(level int) {
	d := &b.delays
	b.markReleased(level)
	d.offsets[level]++
	d.dirty = true
	if d.changed(b.cfg.DelaySteps) {
		d.next(b.p.Wall(), b.topics.version.State)
	}
}

// markReleased records that the next message of a level has left it, unless that is the retry of a consumer.
func (b *Broker) markReleased(level int) {
	q := b.store.Queue(scheduleTopic, int32(level))
	if q == nil {
		return
	}
	var cur store.Cursor
	e, ok := q.Entry(b.delays.offsets[level])
	if !ok || !b.store.Record(e.Offset, &cur) || cur.Record.Reconsume() > 0 {
		return
	}
	if id, ok := b.p.W.Arena.BodyID(cur.BodyRef()); ok {
		b.p.Mark(id, sim.DelayEnded, strconv.FormatInt(e.Offset, 10))
	}
}

// dueMessage is a due message as it was before its delay (messageTimeup). A record that cannot be read is passed over.
func (b *Broker) dueMessage(e store.Entry) (msg store.Message, ok bool) {
	var cur store.Cursor
	if !b.store.Record(e.Offset, &cur) {
		return msg, false
	}
	msg = b.messageOf(&cur)
	msg.Properties, msg.Due = withoutWait(msg.Properties), true // RocketMQ serialises the properties before it clears DELAY
	return msg, toRealQueue(&msg)
}

// toRealQueue addresses a message that waited in a topic of the broker to where it was sent.
func toRealQueue(m *store.Message) bool {
	topic, ok := store.Property(m.Properties, store.PropRealTopic)
	id, ok2 := store.Property(m.Properties, store.PropRealQueue)
	n, err := strconv.Atoi(string(id))
	m.Topic, m.QueueID = string(topic), int32(n)
	return ok && ok2 && err == nil
}

// deliverOne stores it again, and returns its place in the queue; -1: the store refused it.
func (b *Broker) deliverOne(msg *store.Message) int64 {
	b.p.Compute(costDeliver)
	r := b.store.put(msg)
	if r.Status != store.PutOK {
		return -1
	}
	if t := b.topics.get(msg.Topic); t != nil && int(msg.QueueID) < len(t.queues) {
		t.queues[msg.QueueID].offsets.Given(b.truth, msg.Topic, msg.QueueID, r.QueueOffset, 1)
	}
	return r.QueueOffset
}
