package channel

import (
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
)

// Direct reply-to: replies go from channel to channel, and no queue has them (rabbit_channel.erl, deliver_reply).

// consumeReplies makes a consumer the one of this channel's replies.
func (ch *channel) consumeReplies(m *wire.Consume) {
	switch {
	case !m.NoAck:
		ch.fail(wire.PreconditionFailed, "reply consumer cannot acknowledge")
	case ch.replies != "":
		ch.fail(wire.PreconditionFailed, "reply consumer already set")
	default:
		ch.replies = m.Tag
		if m.Tag == "" {
			ch.replies = ch.n.serverName("amq.ctag")
		}
		ch.d.send(&wire.ConsumeOk{Chan: ch.tag(), Tag: ch.replies})
	}
}

// lookAtReplies answers a server that asks whether somebody still waits for its reply (declare_fast_reply_to).
func (ch *channel) lookAtReplies(queue string) {
	if to := wire.ReplyChannel(queue); queue != wire.ReplyQueue && (!ch.n.knows(to) || !ch.n.Alive(to)) {
		ch.fail(wire.NotFound, "no "+rs("queue", queue))
		return
	}
	ch.recent = queue
	ch.d.send(&wire.QueueDeclareOk{Chan: ch.tag(), Queue: queue, Consumers: 1})
}

// knows says whether there is a node on which a process could be.
func (n *Server) knows(pid wire.Pid) bool { return !pid.IsZero() && int(pid.Node()) < len(n.Peers) }

// reply sends a message on if its key leads to a channel. One whose client has gone is dropped.
func (ch *channel) reply(m *wire.Publish, key string) {
	if to := wire.ReplyChannel(key); ch.n.knows(to) {
		ch.n.Cast(to, &wire.DirectReply{To: to, Published: m.Published})
	}
}

// replied gives the client a reply. It counts as no delivery: nobody acknowledges it.
func (ch *channel) replied(m *wire.DirectReply) {
	if ch.replies != "" {
		d := ch.n.pool.Deliver.Get()
		*d = wire.Deliver{Chan: ch.tag(), ConsumerTag: ch.replies, Tag: ch.dtag + 1, Published: m.Published}
		ch.d.send(d)
	}
}
