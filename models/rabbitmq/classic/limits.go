package classic

import (
	"math"

	"github.com/mqsim/mqsim/models/rabbitmq/stats"
	"github.com/mqsim/mqsim/models/rabbitmq/tables"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// What limits do to the messages of a classic queue (rabbit_amqqueue_process.erl: maybe_deliver_or_enqueue,
// maybe_drop_head, drop_expired_msgs, maybe_expire).

// applyLimits takes over the limits of arguments and policy, which may drop messages at once.
func (q *Master) applyLimits() {
	q.limits = q.n.meta.Limits(q.rec)
	q.st.s.SetLazy(q.lazy())
	q.keepLimits()
	q.touched()
}

// lazy says whether the queue is in lazy mode; from 3.12 on there is none, and store.Config.RAM holds for all.
func (q *Replica) lazy() bool { return q.limits.Mode == "lazy" && q.n.rules.Store.RAM == 0 }

// over says whether so many ready messages and bytes are too many.
func (q *Master) over(length int, bytes int64) bool {
	most, limited := q.limits.MaxLength.Get()
	size, sized := q.limits.MaxBytes.Get()
	return (limited && int64(length) > most) || (sized && bytes > size)
}

// limitsNew says whether there may be a limit for a new message.
func (q *Master) limitsNew(m *wire.ToQueue) bool {
	return q.limits.Overflow != "" || q.limits.TTL != 0 || m.Props != nil
}

// refuses nacks a new message that would exceed a limit of a queue with overflow: reject-publish (maxlength.md). One that
// it takes gets its expiry.
func (q *Master) refuses(m *wire.ToQueue) bool {
	l := &q.limits
	m.Expiry = q.expiry(&m.BasicMessage)
	if (l.Overflow != wire.RejectPublish && l.Overflow != wire.RejectPublishDLX) ||
		!q.over(q.st.length()+1, q.st.s.ReadyBytes()+q.n.rules.Store.Bodies.Size(m.Body)) {
		return false
	}
	q.n.Observe(wire.DeadMaxLen, q.name, m.Body)
	if l.Overflow == wire.RejectPublishDLX {
		q.deadLetter(&m.BasicMessage, wire.DeadMaxLen)
	}
	if m.Seq > 0 { // without confirms the mirrors are not told either (rabbit_amqqueue_process:send_reject_publish)
		q.reject(m.From, m.Seq)
		i := q.gm.broadcast(wire.GMDiscard)
		i.From, i.ID = m.From, m.ID
	}
	q.n.pool.ToQueue.Put(m)
	return true
}

// keepLimits drops the oldest messages while there are too many, and those that have expired.
func (q *Master) keepLimits() {
	if q.limits.Overflow == "" || q.limits.Overflow == "drop-head" {
		for q.st.length() > 0 && q.over(q.st.length(), q.st.s.ReadyBytes()) {
			q.dropHead(wire.DeadMaxLen)
		}
	}
	q.dropExpired()
}

// dropHead takes the oldest message out of the queue: to the dead letter exchange if there is one.
func (q *Master) dropHead(reason string) {
	e, ok := q.st.fetch()
	if !ok {
		return
	}
	q.giveAway(&e.BasicMessage, reason)
	q.st.ack(e.Seq)
	q.gm.broadcast(wire.GMDrop).Len = uint32(q.st.length())
}

// giveAway publishes a message that leaves the queue without a consumer to the dead letter exchange, or notes that
// it is gone.
func (q *Master) giveAway(m *wire.BasicMessage, reason string) {
	q.n.Observe(reason, q.name, m.Body)
	if q.deadLetter(m, reason) {
		return
	}

	hasNoTTL := reason == wire.DeadExpired && q.expiry(m) == 0
	if hasNoTTL && q.n.P.Host.Disk(0).Stats.Damaged > 0 {
		stats.NoteDamagedExpiry(q.n.VM, q.name, m.Body)
	} else {
		stats.Dropped(q.n.VM, reason, q.name, m.Body)
	}
}

// expiry is when a new message expires: the lower of the queue's time and the message's own (ttl.md); 0: never.
func (q *Master) expiry(m *wire.BasicMessage) int64 {
	ttl := q.limits.TTL
	if m.Props != nil {
		ttl = m.Props.Lower(ttl)
	}
	if ms, ok := ttl.Get(); ok {
		return q.n.Micros() + 1000*ms
	}
	return 0
}

// longestTimer is the longest timer in microseconds; a later expiry takes several (rabbit_misc:send_after).
const longestTimer = 1000 * math.MaxUint32

// dropExpired drops expired messages from the head of the queue. An expired message behind an unexpired one stays until it reaches
// the head (ttl.md, "Only when expired messages reach the head of a queue").
func (q *Master) dropExpired() {
	for {
		at := q.st.s.HeadExpiry()
		if at == 0 {
			return
		}
		if left := at - q.n.Micros(); left > 0 {
			if now := q.n.P.Now(); q.ttlAt <= now {
				q.ttlAt = now + sim.Time(min(left, longestTimer))*sim.Microsecond
				q.pr.At(q.ttlAt, timerTTL)
			}
			return
		}
		q.dropHead(wire.DeadExpired)
	}
}

// headExpired is the message drop_expired. It waits in the mailbox during a synchronisation (rabbit_mirror_queue_sync:master_go),
// so the mirrors get no copy of a message that the master has dropped.
type headExpired struct{}

// ttlTimer: the head of a queue may have expired.
func (q *Master) ttlTimer() {
	// dropExpired arms the next timer itself if it runs just when this one is due. Arming another would double the timers.
	isReplaced := q.ttlAt > q.n.P.Now()
	if q.ended || isReplaced {
		return
	}
	q.ttlAt = 0
	if at := q.st.s.HeadExpiry(); at != 0 && at <= q.n.Micros() {
		q.Handle(headExpired{})
	} else {
		q.dropExpired() // arms the timer for the present head
	}
	q.pr.Poke()
}

// touched notes that somebody used the queue: one with x-expires goes when nobody has for that long.
func (q *Master) touched() {
	if ms, ok := q.limits.Expires.Get(); ok {
		q.unusedAt = q.n.P.Now() + sim.Time(ms)*sim.Millisecond
		q.pr.At(q.unusedAt, timerUnused)
	}
}

func (q *Master) unusedTimer() {
	if q.ended || len(q.consumers) > 0 || q.limits.Expires == 0 || q.n.P.Now() < q.unusedAt {
		return
	}
	if q.n.stats.InSetup {
		q.touched()
		return
	}
	q.deleteItself(stats.Unused)
}

func (q *Master) deleteItself(reason string) {
	stats.DeletesItself(q.n.VM, q.name, reason)
	q.n.meta.Transact(&tables.Change{Op: tables.Delete, Name: q.name}, nil)
}

// deadLetter publishes a message to the queue's dead letter exchange; false if it has none.
func (q *Master) deadLetter(m *wire.BasicMessage, reason string) bool {
	return q.limits.DeadLetters && q.n.dead.Publish(q.pr.Pid, q.name, &q.limits, m, reason)
}

// LimitsChanged: arguments and policies may say something else about the queues of this node.
func (n *Queues) LimitsChanged() {
	for _, q := range n.masters() {
		if !q.ended {
			q.applyLimits()
		}
	}
}
