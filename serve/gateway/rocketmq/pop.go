package rocketmq

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rocketmq/broker"
	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
)

// requestMode is SetMessageRequestModeRequestBody: how the consumers of a group read a topic if the broker assigns
// their queues.
type requestMode struct {
	Topic string `json:"topic"`
	Group string `json:"consumerGroup"`
	Mode  string `json:"mode"`
	Share int    `json:"popShareQueueNum"`
}

// setRequestMode is mqadmin setConsumeMode.
func (k *call) setRequestMode() {
	var m requestMode
	switch {
	case !k.readBody(&m):
	case strings.HasPrefix(m.Topic, retryPrefix):
		k.refuse(wire.NoPermission, "retry topic is not allowed to set mode")
	default:
		k.topic(m.Topic, func(*broker.Broker, *wire.TopicConfig) {
			if k.requireGroup(m.Group) != nil {
				k.g.group(m.Group).modes[[2]string{k.c.brokers, m.Topic}] = m
				k.show(&command{})
			}
		})
	}
}

// assignment tells a consumer with clientRebalance=false which queues it reads, and whether it pulls or pops.
func (k *call) assignment() {
	var q struct {
		Topic    string `json:"topic"`
		Group    string `json:"consumerGroup"`
		ClientID string `json:"clientId"`
		Strategy string `json:"strategyName"`
		Model    string `json:"messageModel"`
	}
	if !k.readBody(&q) {
		return
	}
	settings := k.g.c.Settings(k.c.host)
	mode := cmp.Or(k.g.group(q.Group).modes[[2]string{k.c.brokers, q.Topic}], requestMode{
		Mode: settings.Str(models.Broker, "defaultMessageRequestMode"), Share: int(settings.Int(models.Broker, "defaultPopShareQueueNum"))})
	o := &wire.AssignmentOptions{Pop: mode.Mode == "POP", Share: mode.Share, Broadcast: q.Model == "BROADCASTING", Circle: q.Strategy == "AVG_BY_CIRCLE"}
	k.c.ask(&wire.AssignmentRequest{Group: q.Group, Topic: q.Topic, ClientID: q.ClientID, Options: o}, func(m wire.Response) {
		body := map[string]any{} // without assignments, the consumer keeps its queues
		if x, ok := m.(*wire.AssignmentResponse); ok && x.Code == wire.Success && (o.Broadcast || o.Circle || q.Strategy == "AVG") {
			list, mode := []any{}, "PULL"
			if x.Pop {
				mode = "POP"
			}
			for _, a := range x.Queues {
				list = append(list, map[string]any{"messageQueue": queueName{k.g.brokerName(a.Broker), a.ID, q.Topic}, "mode": mode})
			}
			body["messageQueueAssignments"] = list
		}
		k.tell(&command{body: encodeJSON(body)})
	})
}

// span limits a time span in milliseconds to what the broker's timer can wait.
func span(ms int64) int64 { return min(max(ms, 0), broker.MaxDelayMs) }

// pop takes messages that stay invisible to the group until they are acknowledged or their time is over.
func (k *call) pop() {
	q, now := k.q, k.g.wall()
	m := &wire.PopMessageRequest{Group: q.text("consumerGroup"), Topic: q.text("topic"), QueueID: max(q.small("queueId", 0), -1),
		MaxMsgs: q.small("maxMsgNums", 0), Invisible: span(q.number("invisibleTime", 0)), PollTime: span(q.number("pollTime", 0)),
		BornTime: min(max(cmp.Or(q.number("bornTime", 0), now), 0), now+broker.MaxDelayMs), FromFirst: q.small("initMode", 0) == 0, Expression: q.text("exp")}
	s := k.g.compile(tagType, "*")
	if m.Expression != "" {
		s = k.g.compile(q.text("expType"), m.Expression)
	}
	switch t := k.knownTopic(m.Topic); {
	case m.MaxMsgs > 32:
		k.refuse(k.g.invalid(), "pop message's num is greater than 32")
	case t != nil && m.QueueID >= t.ReadQueues:
		k.refuse(k.g.invalid(), fmt.Sprintf("queueId[%d] is illegal", m.QueueID))
	case k.mayConsume(m.Group) == nil:
	case s.err != nil:
		k.refuse(wire.SubscriptionParseFailed, "parse the consumer's subscription failed")
	case q.on("order"):
		k.unsupported("POP_MESSAGE(order=true)")
	default:
		m.Filter = &s.filter
		k.g.c.UsedPop()
		k.g.group(m.Group).uses(m.Topic, s)
		k.g.group(m.Group).subscribed[m.Topic] = true
		k.g.account.polls(k.c, place{m.Group, m.Topic, k.c.brokers, m.QueueID})
		k.c.ask(m, func(r wire.Response) { k.popped(m, s, r.(*wire.PopMessageResponse)) })
	}
}

// knownTopic returns a topic of the broker without a request; nil if the broker does not have it or does not run.
func (k *call) knownTopic(name string) *wire.TopicConfig {
	if b := k.g.c.Broker(k.c.host); b != nil {
		return b.Topic(name)
	}
	return nil
}

// popped responds with the records, and with the fields from which the client builds their receipts. A message from
// the retry topic appears under its original topic, and carries its receipt in the property POP_CK.
func (k *call) popped(q *wire.PopMessageRequest, s *subscription, m *wire.PopMessageResponse) {
	r := answerTo(m)
	records, cur := k.g.W.Arena.Join(m.Refs, int(m.Bytes)), store.NewCursor(&k.g.W.Arena, m.Refs)
	var starts, offsets []string
	for _, part := range m.Parts {
		at, retry := place{q.Group, part.Topic, k.c.brokers, part.ID}, 0
		if strings.HasPrefix(part.Topic, retryPrefix) {
			retry = 1
		}
		delete(k.g.resets, at)
		var list []string
		for range part.Count {
			from := cur.Pos()
			if cur.Left() == 0 || cur.Next(false) != store.Good {
				break
			}
			record, offset := records[from:cur.Pos()], cur.Record.QueueOffset()
			k.g.rehost(record)
			if part.Topic != q.Topic {
				receipt := fmt.Sprintf("%d %d %d %d %d %s %d %d", part.Start, m.PopTime, m.Invisible, m.ReviveQueue, retry,
					k.g.brokerName(k.c.brokers), part.ID, offset)
				properties := store.AppendProperty(slices.Clone(cur.Record.Properties), propReceipt, receipt)
				record = rewrite(record, q.Topic, part.ID, properties)
			}
			r.body, list = append(r.body, record...), append(list, strconv.FormatInt(offset, 10))
			k.g.account.popped(k.c, at, q.Topic, s, &cur)
			k.count(q.Group)
		}
		starts = append(starts, fmt.Sprintf("%d %d %d", retry, part.ID, part.Start))
		offsets = append(offsets, fmt.Sprintf("%d %d %s", retry, part.ID, strings.Join(list, ",")))
	}
	setReceipt(r, m.Receipt)
	r.setNumber("restNum", m.Rest)
	r.set("startOffsetInfo", strings.Join(starts, ";"))
	r.set("msgOffsetInfo", strings.Join(offsets, ";"))
	k.answer(r, uint32(m.Code)+uint32(m.Count)<<16)
}

func setReceipt(r *command, x wire.Receipt) {
	r.setNumber("popTime", x.PopTime)
	r.setNumber("invisibleTime", x.Invisible)
	r.setNumber("reviveQid", int64(x.ReviveQueue))
}

// ack acknowledges a popped message, or changes for how long it is invisible.
func (k *call) ack() {
	m := &wire.AckMessageRequest{Group: k.q.text("consumerGroup"), Queue: k.queue(), Offset: k.q.number("offset", -1)}
	_, err := fmt.Sscan(k.q.text("extraInfo"), &m.Start, &m.PopTime, &m.Invisible, &m.ReviveQueue)
	t, low, high := k.knownTopic(m.Topic), int64(0), int64(0)
	if t != nil {
		low, high = ends(k.g.c.Log(k.c.host), m.Topic, m.ID)
	}
	if k.q.code == changeInvisibleTime {
		m.Again, high = max(span(k.q.number("invisibleTime", 0)), 1), high-1
	}
	switch revives := k.g.c.Settings(k.c.host).Int(models.Broker, "reviveQueueNum"); {
	case t != nil && (m.ID < 0 || m.ID >= t.ReadQueues):
		k.refuse(wire.MessageIllegal, fmt.Sprintf("queueId[%d] is illegal", m.ID))
	case t != nil && (m.Offset < low || m.Offset > high):
		k.refuse(wire.NoMessage, fmt.Sprintf("offset is illegal, key:%s@%d, commit:%d", m.Topic, m.ID, m.Offset))
	case err != nil || m.ReviveQueue < 0 || int64(m.ReviveQueue) >= revives || m.Invisible != span(m.Invisible) ||
		m.PopTime < 0 || m.PopTime > k.g.wall()+broker.MaxDelayMs:
		k.refuse(wire.SystemError, "extraInfo is not the receipt of a message")
	default:
		if m.Again == 0 {
			k.c.NoteBackgroundAck()
			k.g.account.acknowledged(place{m.Group, m.Topic, k.c.brokers, m.ID}, m.Offset)
		}
		k.c.ask(m, func(response wire.Response) {
			r := answerTo(response)
			if m.Renewed > 0 {
				setReceipt(r, wire.Receipt{PopTime: m.Renewed, Invisible: m.Again, ReviveQueue: m.ReviveQueue})
			}
			k.show(r)
		})
	}
}
