package quorum

import (
	"github.com/mqsim/mqsim/models/rabbitmq/erlang"
	"github.com/mqsim/mqsim/models/rabbitmq/fifo"
	"github.com/mqsim/mqsim/models/rabbitmq/stats"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// What the state machine asks of its leader: Queue is its fifo.Env.

// Deliver sends a message to a consumer's channel.
func (q *Queue) Deliver(c *fifo.Consumer, id uint64, x *fifo.Message) {
	if !q.ra.Leads() {
		return
	}
	n := q.n
	d := n.pool.Deliv.Get()
	d.To, d.From, d.Tag, d.NoAck, d.Seq = c.Channel, q.ra.Process().Pid, c.Tag, c.NoAck, id
	d.Queue, d.Redelivered = q.name, x.Deliveries > 0 && !n.rules.NoFlag
	d.Published = q.published(x)
	q.checkFlag(x, d.Redelivered || q.redelivers) // the answer to a gap is the same delivery
	d.Ra, d.Again = true, q.redelivers
	d.Local = !d.Again && q.ra.HasMember(c.Channel.Node())
	q.ra.Process().Spend(wire.CostRaDeliver)
	n.Cast(c.Channel, d)
}

func (q *Queue) published(x *fifo.Message) wire.Published {
	q.ra.Fetch(x.Index, 1)
	return q.n.pool.Published(x.Cmd.Exch, x.Cmd.Key, &x.Cmd.Content)
}

// checkFlag checks the flag of a delivery. Messages with a priority have no order that could tell old ones from new ones.
func (q *Queue) checkFlag(x *fifo.Message, redelivered bool) {
	if x.Cmd.Props == nil || x.Cmd.Props.Priority == 0 {
		q.reached.Deliver(q.n.VM, q.name, x.Index, redelivered)
	}
}

// Monitor watches a channel, also one that is gone by the time at which its first command is applied.
func (q *Queue) Monitor(pid wire.Pid) {
	n := q.n
	if !q.ra.Leads() {
		return
	}
	switch up := n.NodeUp(int(pid.Node())); {
	case !up:
		q.command(&wire.Command{Kind: wire.RaDown, From: pid, NoConn: true})
	case !n.Alive(pid):
		q.command(&wire.Command{Kind: wire.RaDown, From: pid})
	case int(pid.Node()) != n.Index:
		n.Cast(pid, &wire.Monitor{To: pid}) // it may have ended while nobody could tell
	}
}

// Got answers a basic.get.
func (q *Queue) Got(c *wire.Command, x *fifo.Message) {
	if !q.ra.Led() {
		return
	}
	r := q.reply(c, q.Ready())
	if x != nil {
		again := x.Deliveries > 0
		q.checkFlag(x, again)
		r.Got = &wire.Got{Redelivered: again && !q.n.rules.NoFlag, Published: q.published(x)}
	}
	q.n.Cast(c.From, r)
}

// Purged answers a queue.purge.
func (q *Queue) Purged(c *wire.Command, list []fifo.Message) {
	if !q.ra.Led() {
		for i := range list {
			q.n.Observe(erlang.Purged, q.name, list[i].Cmd.Body) // the leader may not live to apply it
		}
		return
	}
	if q.n.P.W.Watching() || q.n.Observed() {
		for i := range list {
			stats.Gone(q.n.VM, erlang.Purged, q.name, list[i].Cmd.Body)
		}
	}
	q.n.Cast(c.From, q.reply(c, len(list)))
}

// registered answers a channel that is about to publish: with PreconditionFailed if the queue rejects publishes.
func (q *Queue) registered(c *wire.Command) {
	if !q.ra.Led() {
		return
	}
	r := q.reply(c, 0)
	if q.Rejecting() {
		r.Code = wire.PreconditionFailed
	}
	q.n.Cast(c.From, r)
}

func (q *Queue) reply(c *wire.Command, messages int) *wire.Reply {
	return &wire.Reply{To: c.From, From: q.ra.Process().Pid, ID: uint32(c.Seq), Code: wire.ReplySuccess, Messages: uint32(messages)}
}

// Full tells a publishing channel whether its messages are taken.
func (q *Queue) Full(pid wire.Pid, full bool) {
	switch {
	case !q.ra.Leads():
	case full:
		q.ra.Event(pid, wire.RaFull)
	default:
		q.ra.Event(pid, wire.RaRoom)
	}
}

// Expires sets the timer for the next message that expires.
func (q *Queue) Expires(at int64) {
	if q.ra.Leads() {
		q.ra.Process().After(max(sim.Time(at-q.n.Micros())*sim.Microsecond, 0), timerExpire)
	}
}

// configure lets the group take over what arguments and policy say now.
func (q *Queue) configure() {
	r := q.n.meta.Get(q.name)
	if r == nil || !q.ra.Leads() {
		return
	}
	if c := q.n.config(r); c != q.Config() {
		q.command(&wire.Command{Kind: wire.RaConfig, Tag: c.Encode()})
	}
}
