package rocketmq

import (
	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
)

// maxPulled bounds how many messages a client may ask for at a time; a broker gives fewer by its own settings.
const maxPulled = 1024

// place is a queue of a broker group as a group of consumers reads it.
type place struct {
	group, topic, broker string
	queue                int32
}

// pull reads a queue. The broker holds the request while there is nothing, as the client allows it.
func (k *call) pull() {
	q := k.q
	at := place{q.text("consumerGroup"), q.text("topic"), k.c.brokers, q.small("queueId", -1)}
	s := k.pullSubscription(at)
	if s == nil {
		return
	}
	m := k.g.c.Pool().Pull.Get()
	m.Group, m.Topic, m.QueueID, m.Offset, m.Filter = at.group, at.topic, at.queue, q.number("queueOffset", 0), &s.filter
	m.MaxMsgs, m.SysFlag = min(max(q.small("maxMsgNums", 32), 1), maxPulled), q.small("sysFlag", 0)
	m.CommitOffset, m.SuspendTimeout, m.SubVersion = q.number("commitOffset", 0), q.small("suspendTimeoutMillis", 0), q.number("subVersion", 0)
	if _, reset := k.g.resets[at]; reset {
		m.SysFlag &^= wire.PullCommitOffset | wire.PullSuspend
	}
	if m.SysFlag&wire.PullCommitOffset != 0 {
		k.g.account.told(k.c, at, m.CommitOffset)
	}
	k.g.account.polls(k.c, at)
	k.c.ask(m, func(r wire.Response) { k.pulled(at, s, r.(*wire.PullMessageResponse)) })
}

// pullSubscription returns the subscription of a pull: its own, or that of the group's heartbeats. If the broker does
// not accept it, it refuses the request and returns nil (PullMessageProcessor.processRequest).
func (k *call) pullSubscription(at place) *subscription {
	config, x := k.mayConsume(at.group), k.g.group(at.group)
	if config == nil {
		return nil
	}
	r, registered := x.registered[k.c.Door][at.topic]
	s := r.subscription
	switch {
	case k.q.small("sysFlag", 0)&wire.PullSubscription != 0:
		s = k.g.compile(k.q.text("expressionType"), k.q.text("subscription"))
		if s.err != nil && s.expression == "" {
			k.refuse(wire.SubscriptionParseFailed, "parse the consumer's subscription failed")
			return nil
		}
		if s.err != nil {
			k.g.Logf("the expression %q is invalid (%v), so RocketMQ does not filter the pull", s.expression, s.err)
		}
		x.uses(at.topic, s)
	case !config.Broadcast && x.broadcasts:
		k.refuse(wire.NoPermission, "the consumer group["+at.group+"] can not consume by broadcast way")
		return nil
	case !registered: // the broker refuses it
		return k.g.compile(tagType, "*")
	case r.version < k.q.number("subVersion", 0) && !k.g.opt.Legacy:
		k.refuse(wire.SubscriptionNotLatest, "the consumer's subscription not latest")
		return nil
	case s.err != nil:
		k.refuse(wire.FilterDataNotExist, "The broker's consumer filter data is not exist!Your expression may be wrong!")
		return nil
	}
	if !k.allowsFilter(s) {
		return nil
	}
	return s
}

func (k *call) pulled(at place, s *subscription, m *wire.PullMessageResponse) {
	k.g.recode(&m.RespHeader)
	var body []byte
	read := m.Code == wire.Success || m.Code == wire.PullNotFound || m.Code == wire.PullRetryImmediately || m.Code == wire.PullOffsetMoved
	if to, reset := k.g.resets[at]; reset && read {
		delete(k.g.resets, at)
		k.c.ask(&wire.UpdateOffsetRequest{Group: at.group, Queue: wire.Queue{Topic: at.topic, ID: at.queue}, Offset: to}, nil)
		m.Code, m.Remark, m.NextOffset = wire.PullOffsetMoved, "OFFSET_RESET", to
	} else if m.Code == wire.Success {
		body = k.records(at, s, m)
	}
	r, sense := answerTo(m), uint32(m.Code)
	r.body = body
	if read {
		sense = uint32(m.NextOffset) // the client continues there
		r.setNumber("suggestWhichBrokerId", m.Suggest)
		r.setNumber("nextBeginOffset", m.NextOffset)
		r.setNumber("minOffset", m.MinOffset)
		r.setNumber("maxOffset", m.MaxOffset)
	}
	k.g.c.Pool().PutPulled(m)
	k.answer(r, sense)
}

// records returns a copy of the pulled records, and records their delivery.
func (k *call) records(at place, s *subscription, m *wire.PullMessageResponse) []byte {
	body := k.g.W.Arena.Join(m.Refs, int(m.Bytes))
	for cur := store.NewCursor(&k.g.W.Arena, m.Refs); cur.Left() > 0; {
		from := cur.Pos()
		if cur.Next(false) != store.Good {
			break // the client cannot read it either
		}
		k.g.rehost(body[from:cur.Pos()])
		k.g.account.pulled(k.c, at, s, &cur)
		k.count(at.group)
	}
	return body
}

// count adds a delivered message to the rates that mqadmin shows.
func (k *call) count(group string) {
	k.g.rates[k.c.Door].out.add(k.g.W.Now(), 1)
	k.g.group(group).meter(k.c.Door).add(k.g.W.Now(), 1)
}
