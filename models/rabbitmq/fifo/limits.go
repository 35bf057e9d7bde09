package fifo

import (
	"encoding/json"
	"slices"

	"github.com/mqsim/mqsim/models/rabbitmq/wire"
)

// What limits do to messages that wait (rabbit_fifo.erl: evaluate_limit, expire_msgs).

// Encode is what an RaConfig carries.
func (c *Config) Encode() string {
	b, err := json.Marshal(c)
	if err != nil {
		panic(err)
	}
	return string(b)
}

// Config is what the queue is configured with.
func (q *Machine) Config() Config { return q.cfg }

func (q *Machine) configure(text string) {
	c := Config{Priorities: q.cfg.Priorities, Bodies: q.cfg.Bodies}
	if json.Unmarshal([]byte(text), &c) == nil {
		if q.cfg.Limits.Expires == 0 { // nobody has said until now when consumers left
			q.lastActive = q.now
		}
		q.cfg = c
		if !c.Limits.KeepsDeadLetters() {
			q.dead = deadLetters{} // switch_from: they are deleted
		}
	}
}

// Timed says whether a command is to carry the leader's time.
func (q *Machine) Timed(c *wire.Command) bool {
	l := &q.cfg.Limits
	return l.TTL != 0 || l.Expires != 0 || c.Kind == wire.RaExpire || c.Kind == wire.RaConfig || (c.Kind == wire.RaDown && l.Disconnected != 0) ||
		(c.Props != nil && c.Props.Expiration != "")
}

// Unused says whether nobody has consumed for as long as x-expires allows (is_expired); a consumer whose node is not
// connected does not count.
func (q *Machine) Unused(now int64) bool {
	ms, ok := q.cfg.Limits.Expires.Get()
	return ok && now > q.lastActive+1000*ms && !slices.ContainsFunc(q.consumers, func(c *Consumer) bool { return !c.Suspected })
}

// next is the message that is delivered, dropped or expired next.
func (q *Machine) next() *Message {
	switch {
	case len(q.returns) > 0:
		return &q.returns[0]
	case q.ready.len > 0:
		return &q.ready.first(q.cfg.Priorities).messages()[0]
	}
	return nil
}

// nextExpiry is when a message expires next, in microseconds of the leader's clock; 0: none does. With strict priorities that
// can be the first one of any priority.
func (q *Machine) nextExpiry() (at int64) {
	if m := q.next(); m != nil {
		at = m.Expiry
	}
	if q.cfg.Priorities == StrictPriorities {
		for i := range q.ready.levels {
			if list := q.ready.levels[i].messages(); len(list) > 0 && list[0].Expiry != 0 && (at == 0 || list[0].Expiry < at) {
				at = list[0].Expiry
			}
		}
	}
	return at
}

// expiry is when a new message expires: after the lower of the queue's time and its own.
func (q *Machine) expiry(c *wire.Command) int64 {
	ttl := q.cfg.Limits.TTL
	if c.Props != nil {
		ttl = c.Props.Lower(ttl)
	}
	if ms, ok := ttl.Get(); ok && c.Time > 0 {
		return c.Time + 1000*ms
	}
	return 0
}

// expire drops what has expired at the head; what is behind a living message stays (ttl.md).
func (q *Machine) expire() {
	for m := q.next(); m != nil && m.Expiry != 0 && m.Expiry <= q.now; m = q.next() {
		x, _ := q.take()
		q.discard(&x, wire.DeadExpired)
	}
	if q.cfg.Priorities == StrictPriorities {
		q.expireLevels()
	}
}

// expireLevels drops what has expired at the head of each priority (rabbit_fifo_pq:take_while).
func (q *Machine) expireLevels() {
	for i := range q.ready.levels {
		l := &q.ready.levels[i]
		for len(l.messages()) > 0 && l.messages()[0].Expiry != 0 && l.messages()[0].Expiry <= q.now {
			x := q.ready.take(l, StrictPriorities)
			q.bytes -= q.cfg.Bodies.Size(x.Cmd.Body)
			q.discard(&x, wire.DeadExpired)
		}
	}
}

// over says whether more wait than tenths of the limits; dead letters that are kept count (is_over_limit).
func (q *Machine) over(tenths int64) bool {
	n, limited := q.cfg.Limits.MaxLength.Get()
	b, sized := q.cfg.Limits.MaxBytes.Get()
	return (limited && int64(q.Ready()+q.Dead())*10 > n*tenths) || (sized && (q.bytes+q.dead.bytes)*10 > b*tenths)
}

// keepLimits drops the oldest messages beyond a limit, or with overflow: reject-publish tells the publishers to stop.
// What is under way is taken all the same, so the queue exceeds its limit; they may go on at four fifths of it.
func (q *Machine) keepLimits() {
	if q.cfg.Limits.Overflow == wire.RejectPublish {
		if full := q.over(10) || q.full && q.over(8); full != q.full {
			q.full = full
			for i := range q.enqueuers {
				q.env.Full(q.enqueuers[i].pid, full)
			}
		}
		return
	}
	for q.over(10) && q.Ready() > 0 {
		m, _ := q.take()
		q.env.Dropped(&m, wire.DeadMaxLen)
	}
}

// Rejecting reports whether the queue has told its publishers to stop.
func (q *Machine) Rejecting() bool { return q.full }

// StateEnter repeats for a new leader what the old one was told: who is refused, and when the next message expires.
func (q *Machine) StateEnter() {
	if q.cfg.Limits.Overflow == wire.RejectPublish {
		for i := range q.enqueuers {
			q.env.Full(q.enqueuers[i].pid, q.full)
		}
	}
	if at := q.nextExpiry(); at != 0 {
		q.env.Expires(at)
	}
}
