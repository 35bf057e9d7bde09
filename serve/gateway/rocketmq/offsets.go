package rocketmq

import (
	"cmp"
	"fmt"
	"math"
	"strings"

	"github.com/mqsim/mqsim/models/rocketmq/broker"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
)

func (k *call) queue() wire.Queue {
	return wire.Queue{Topic: k.q.text("topic"), ID: k.q.small("queueId", -1)}
}

// offset responds with an offset.
func (k *call) offset(m wire.Response) {
	r := answerTo(m)
	if x, ok := m.(*wire.OffsetResponse); ok && x.Code == wire.Success {
		r.setNumber("offset", x.Offset)
	}
	k.tell(r)
}

// queryOffset returns a group's offset. Without one, RocketMQ 5 responds with 0 only if the queue has a message there.
func (k *call) queryOffset() {
	group, q := k.q.text("consumerGroup"), k.queue()
	k.c.ask(&wire.QueryOffsetRequest{Group: group, Queue: q}, func(m wire.Response) {
		b := k.g.c.Broker(k.c.host)
		if b != nil && k.g.strict && b.Offset(group, q) < 0 && (b.QueueEnd(q) == 0 || k.q.text("setZeroIfNotFound") == "false") {
			k.tell(&command{code: int(wire.QueryNotFound), remark: "Not found, maybe this group consumer boot first"})
			return
		}
		k.offset(m)
	})
}

func (k *call) maxOffset() { k.c.ask(&wire.MaxOffsetRequest{Queue: k.queue()}, k.offset) }

func (k *call) minOffset() { k.c.ask(&wire.MinOffsetRequest{Queue: k.queue()}, k.offset) }

// searchOffset finds the first message at or after a time, or with the boundary UPPER the last one at or before it.
func (k *call) searchOffset() {
	m := &wire.SearchOffsetRequest{Queue: k.queue(), Timestamp: k.q.number("timestamp", 0)}
	upper := k.g.five && strings.EqualFold(k.q.text("boundaryType"), "upper")
	if upper && m.Timestamp < math.MaxInt64 {
		m.Timestamp++
	}
	k.c.ask(m, func(r wire.Response) {
		if x, ok := r.(*wire.OffsetResponse); ok && upper {
			x.Offset = max(x.Offset-1, 0)
		}
		k.offset(r)
	})
}

func (k *call) earliestTime() {
	q := k.queue()
	k.broker(func(b *broker.Broker) {
		r := &command{}
		first, _ := ends(b.Messages(), q.Topic, q.ID)
		r.setNumber("timestamp", cmp.Or(storedAt(b.Messages(), q.Topic, q.ID, first), -1))
		k.show(r)
	})
}

func (k *call) updateOffset() {
	k.c.NoteBackgroundAck()
	m := &wire.UpdateOffsetRequest{Group: k.q.text("consumerGroup"), Queue: k.queue(), Offset: k.q.number("commitOffset", 0)}
	at := place{m.Group, m.Topic, k.c.brokers, m.ID}
	_, reset := k.g.resets[at]
	switch b := k.g.c.Broker(k.c.host); {
	case k.g.strict && k.g.group(m.Group).configs[k.c.brokers] == nil:
		k.refuse(wire.SubscriptionGroupNotExist, "Group "+m.Group+" not exist!")
	case k.g.five && !k.g.opt.Legacy && b != nil && !b.HasTopic(m.Topic):
		k.refuse(wire.TopicNotExist, "Topic "+m.Topic+" not exist!")
	case !k.q.has("commitOffset"):
		k.refuse(k.g.invalid(), "Offset is null, topic is "+m.Topic)
	case reset: // the consumer has not learnt of the reset yet
		k.succeed()
	case k.q.oneway():
		k.g.account.told(k.c, at, m.Offset)
		k.c.ask(m, nil)
	default:
		k.g.account.told(k.c, at, m.Offset)
		k.c.ask(m, k.pass)
	}
}

// resetOffset moves a group to a time, or to the end, in the queues of a topic.
func (k *call) resetOffset() {
	k.topic(k.q.text("topic"), func(b *broker.Broker, t *wire.TopicConfig) {
		if k.g.strict {
			k.resetAtBroker(b, t, k.q.text("group"))
		} else {
			k.resetAtConsumers(b, t, k.q.text("group"))
		}
	})
}

// resetTarget is the offset of the request's timestamp in a queue.
func (k *call) resetTarget(b *broker.Broker, q wire.Queue) int64 {
	if at := k.q.number("timestamp", 0); at >= 0 {
		return b.Messages().Search(q.Topic, q.ID, at)
	}
	return b.QueueEnd(q)
}

// resetAtBroker is useServerSideResetOffset: the broker commits the offsets, and each queue's next pull learns of them.
func (k *call) resetAtBroker(b *broker.Broker, t *wire.TopicConfig, group string) {
	only, offset := k.q.small("queueId", -1), k.q.number("offset", -1)
	low, high := ends(b.Messages(), t.Topic, only)
	switch {
	case b.Config().Role == broker.Slave:
		k.refuse(wire.SystemError, "Can not reset offset in slave broker")
		return
	case k.g.group(group).configs[k.c.brokers] == nil:
		k.refuse(wire.SubscriptionGroupNotExist, "Group "+group+" does not exist")
		return
	case only >= 0 && offset != -1 && (offset < low || offset > high+1):
		k.refuse(wire.SystemError, fmt.Sprintf("Target offset %d not in consume queue range [%d-%d]", offset, low, high))
		return
	}
	var table byQueue
	for id := range t.ReadQueues {
		if only >= 0 && id != only {
			continue
		}
		q, to := wire.Queue{Topic: t.Topic, ID: id}, offset
		if only < 0 || offset == -1 {
			to = k.resetTarget(b, q)
		}
		at := place{group, t.Topic, k.c.brokers, id}
		k.g.resets[at] = to
		k.g.account.moved(at, to)
		k.c.ask(&wire.UpdateOffsetRequest{Group: group, Queue: q, Offset: to}, nil)
		table.put(k.named(t.Topic, id), to)
	}
	k.c.look(func() { k.show(&command{body: table.table("")}) })
}

// resetAtConsumers tells the consumers, which commit the offsets (Broker2Client.resetOffset). Without a consumer,
// mqadmin commits them itself.
func (k *call) resetAtConsumers(b *broker.Broker, t *wire.TopicConfig, group string) {
	var table byQueue
	for id := range t.WriteQueues {
		q := wire.Queue{Topic: t.Topic, ID: id}
		now, to := b.Offset(group, q), k.resetTarget(b, q)
		if now < 0 {
			k.show(&command{code: int(wire.SystemError), remark: "THe consumer group <" + group + "> not exist"})
			return
		}
		if !k.q.on("isForce") {
			to = min(to, now)
		}
		k.g.account.moved(place{group, t.Topic, k.c.brokers, id}, to)
		table.put(k.named(t.Topic, id), to)
	}
	at, members := k.q.number("timestamp", 0), k.g.members(k.c.Door, group)
	if members == nil {
		k.show(&command{code: int(wire.ConsumerNotOnline), remark: fmt.Sprintf("Consumer not online, so can not reset offset, Group: %s Topic: %s Timestamp: %d", group, t.Topic, at)})
		return
	}
	body := table.table("")
	for _, c := range members {
		q := &command{code: resetConsumerClientOffset, flag: flagOneway, body: body}
		q.set("topic", t.Topic)
		q.set("group", group)
		q.setNumber("timestamp", at)
		c.call(q)
	}
	k.show(&command{body: body})
}
