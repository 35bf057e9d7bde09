package rocketmq

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// This file has the requests that a broker relays to another client.

// relayTimeout is how long the broker waits for that client (Broker2Client.callClient).
const relayTimeout = 10 * sim.Second

// relay sends a request to another client of the broker, and calls done with its response, or with nil after
// relayTimeout. The request waits for a round trip on that client's connection, so that faults delay it.
func (k *call) relay(to *conn, q *command, done func(response *command)) {
	pending := true
	finish := func(r *command) {
		if pending {
			pending = false
			delete(to.relayed, q.opaque)
			done(r)
		}
	}
	k.c.After(relayTimeout, func() { finish(nil) })
	to.look(func() {
		to.call(q)
		if pending {
			to.relayed[q.opaque] = finish
		}
	})
}

// pushReply hands a reply to the producer that sent the request (ReplyMessageProcessor.java). The broker has tried to
// store it, and only a refusal of the request itself is reported.
func (k *call) pushReply(properties []byte, stored *wire.SendMessageResponse) {
	code, remark, response := stored.Code, stored.Remark, &command{}
	if code.Stored() {
		k.g.sendResponse(response, k.g.messageID(k.c.Door, stored.LogOffset), stored.QueueID, stored.QueueOffset)
	} else {
		k.g.sendResponse(response, "0", k.q.small(sendFields(k.q).queue, 0), 0)
	}
	k.g.c.Pool().Sent.Put(stored)
	if code == wire.InvalidParameter || code == wire.SystemBusy {
		k.show(&command{code: int(code), remark: remark})
		return
	}
	id, _ := store.Property(properties, "REPLY_TO_CLIENT")
	i := slices.IndexFunc(k.g.greeted, func(c *conn) bool {
		return c.Door == k.c.Door && c.greeting.ClientID == string(id) && len(c.greeting.Producers) > 0
	})
	if i < 0 {
		k.show(&command{code: int(wire.SystemError), remark: fmt.Sprintf("push reply message fail, channel of <%s> not found.", id)})
		return
	}
	now, from, to := strconv.FormatInt(k.g.wall(), 10), sendFields(k.q), &sendV1
	push := &command{code: pushReplyMessage, body: k.q.body}
	for _, f := range []field{{to.group, from.group}, {to.topic, from.topic}, {to.template, from.template}, {to.queues, from.queues},
		{to.queue, from.queue}, {to.sysFlag, from.sysFlag}, {to.born, from.born}, {to.flag, from.flag}, {to.reconsume, from.reconsume}} {
		if k.q.has(f.value) {
			push.set(f.name, k.q.text(f.value))
		}
	}
	push.set(to.properties, string(store.AppendProperty(properties, "PUSH_REPLY_TIME", now)))
	push.set("bornHost", k.c.address())
	push.set("storeHost", hostPort(k.g.Address(k.c.Door)))
	push.set("storeTimestamp", now)
	push.set("unitMode", "false")
	k.relay(k.g.greeted[i], push, func(r *command) {
		if r == nil || r.code != 0 {
			response.code, response.remark = int(wire.SystemError), fmt.Sprintf("push reply message to %s fail.", id)
		}
		k.show(response)
	})
}

// callConsumer relays mqadmin consumerStatus, or a message that a consumer is to process at once
// (AdminBrokerProcessor.callConsumer).
func (k *call) callConsumer() {
	group, id := k.q.text("consumerGroup"), k.q.text("clientId")
	k.c.look(func() {
		q := &command{code: k.q.code, fields: slices.Clone(k.q.fields), body: k.q.body}
		if q.code == consumeMessageDirectly {
			messageID := k.q.text("msgId")
			at, err := strconv.ParseInt(messageID[max(len(messageID)-16, 0):], 16, 64)
			q.body = k.g.record(k.c.host, at)
			if err != nil || q.body == nil {
				k.show(&command{code: int(wire.SystemError), remark: "can not find message by the id " + messageID})
				return
			}
			k.g.rehost(q.body)
			q.fields = slices.DeleteFunc(q.fields, func(f field) bool { return f.name == "brokerName" })
			q.set("brokerName", k.g.brokerName(k.c.brokers))
		}
		members := k.g.members(k.c.Door, group)
		i := slices.IndexFunc(members, func(c *conn) bool { return c.greeting.ClientID == id })
		if i < 0 {
			k.show(&command{code: int(wire.SystemError), remark: fmt.Sprintf("The Consumer <%s> <%s> not online", group, id)})
			return
		}
		k.relay(members[i], q, func(r *command) {
			if r == nil {
				r = &command{code: int(wire.ConsumeMsgTimeout), remark: fmt.Sprintf("consumer <%s> <%s> Timeout", group, id)}
			}
			k.show(r)
		})
	})
}
