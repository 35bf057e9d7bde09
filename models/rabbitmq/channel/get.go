package channel

import (
	"strconv"

	"github.com/mqsim/mqsim/models/rabbitmq/wire"
)

// basic.get, basic.recover and queue.purge, from the channel to the queue.

// get asks a queue for one message; it does not wait for one.
func (ch *channel) get(m *wire.Get) {
	r := ch.queue(ch.named(m.Queue))
	if r == nil {
		return
	}
	switch {
	case r.Args.IsStream():
		ch.fail(wire.NotImplemented, "basic.get not supported by stream queues "+rs("queue", r.Name))
		return
	case r.Args.IsQuorum() && r.Args.SingleActive:
		ch.fail(wire.ResourceLocked, "cannot obtain access to locked "+rs("queue", r.Name)+
			". basic.get operations are not supported by quorum queues with single active consumer")
		return
	}
	number := ch.dtag + 1 // names it at a quorum queue; the delivery's own may be higher by then
	ch.ask(r.Name, wire.Call{What: wire.CallGet, NoAck: m.NoAck, Tag: strconv.FormatUint(number, 10)}, func(x *wire.Reply) {
		if x.Got == nil {
			ch.answer(&wire.GetEmpty{Chan: ch.tag()})
			return
		}
		ch.dtag++
		if m.NoAck {
			if ch.n.P.W.Watching() {
				ch.n.noteForgotten(x.Got.Body)
			}
		} else {
			d := delivery{tag: ch.dtag, from: x.From, seq: x.Got.Seq, at: ch.n.P.Now()}
			if r.Args.IsQuorum() {
				d.from, d.seq = ch.fifo(r.Name).gets, number
				ch.fifo(r.Name).leader = int(x.From.Node())
			}
			ch.unacked = append(ch.unacked, d)
			ch.watchDeliveries()
		}
		ch.answer(&wire.GetOk{Chan: ch.tag(), Tag: ch.dtag, Redelivered: x.Got.Redelivered, Messages: x.Messages, Published: x.Got.Published})
	})
}

// recover gives everything back that the channel has not settled.
func (ch *channel) recover(m *wire.Recover) {
	if !m.Requeue {
		ch.fail(wire.NotImplemented, "requeue=false")
		return
	}
	ch.settleNow(0, true, wire.SettleRequeue)
	if !ch.ended {
		ch.d.send(&wire.RecoverOk{Chan: ch.tag()})
	}
}

// unknown: a delivery that the client settles is settled already, or was never made (collect_acks).
func (ch *channel) unknown(tag uint64) {
	ch.fail(wire.PreconditionFailed, "unknown delivery tag "+strconv.FormatUint(tag, 10))
}
