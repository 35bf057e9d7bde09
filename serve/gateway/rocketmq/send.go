package rocketmq

import (
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"slices"
	"strconv"
	"strings"

	model "github.com/mqsim/mqsim/models/rocketmq"
	"github.com/mqsim/mqsim/models/rocketmq/broker"
	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/serve/gateway"
)

// sendNames are the names of the fields of a send.
type sendNames struct {
	group, topic, template, queues, queue, sysFlag, born, flag, properties, reconsume, limit, batch string
}

// SendMessageRequestHeader.java and SendMessageRequestHeaderV2.java.
var (
	sendV1 = sendNames{"producerGroup", "topic", "defaultTopic", "defaultTopicQueueNums", "queueId", "sysFlag", "bornTimestamp", "flag", "properties", "reconsumeTimes", "maxReconsumeTimes", "batch"}
	sendV2 = sendNames{"a", "b", "c", "d", "e", "f", "g", "h", "i", "j", "l", "m"}
)

func sendFields(q *command) *sendNames {
	if q.code == sendMessage || q.code == sendReplyMessage {
		return &sendV1
	}
	return &sendV2
}

// Properties that only brokers look at here (MessageConst.java).
const (
	propPrepared = "TRAN_MSG"
	propReceipt  = "POP_CK"
)

const retryPrefix = "%RETRY%"

// recordCost is the memory that the brokers and the gateway need for a message, apart from its bytes.
const recordCost = 1000

// sysFlags are the bits of a client's sysFlag that say something about the body. The others are the broker's.
const sysFlags = 0x703

// send stores a message or a batch as it was encoded.
func (k *call) send() {
	k.c.NoteRequest(gateway.Produce)
	q, f := k.q, sendFields(k.q)
	topic, reply := q.text(f.topic), q.code == sendReplyMessage || q.code == sendReplyMessageV2
	batch := q.code == sendBatchMessage || (q.on(f.batch) && !reply)
	props := []byte(q.text(f.properties))
	if !reply && !k.g.opt.Legacy {
		props = k.g.complete(props, batch)
	}
	messages := []batchMessage{{properties: props, body: q.body}}
	if batch {
		messages = readBatch(q.body)
	}
	if !k.admit(topic, messages, batch, props) {
		return
	}

	m := k.g.c.Pool().Send.Get()
	m.Group, m.Topic, m.QueueID = q.text(f.group), topic, max(q.small(f.queue, -1), -1)
	m.DefaultTopicNums, m.MaxReconsumeTimes = max(q.small(f.queues, 4), 0), q.small(f.limit, -1)
	if q.text(f.template) != "TBW102" {
		m.DefaultTopicNums = -1
	}
	if group, retry := strings.CutPrefix(topic, retryPrefix); retry && !k.g.opt.Legacy {
		m.MaxReconsumeTimes = q.small(f.limit, k.findGroup(group).RetryMax)
	}
	if topic == model.ReplyTopic {
		m.DefaultTopicNums = 1
	}
	m.SysFlag, m.Flag, m.BornTimestamp, m.Reconsume = q.small(f.sysFlag, 0)&sysFlags, q.small(f.flag, 0), q.number(f.born, 0), q.small(f.reconsume, 0)
	m.Properties = append(m.Properties[:0], props...)
	wait, set := store.Property(props, store.PropWait)
	m.WaitStore = !set || string(wait) != "false"
	m.DelayLevel = delayLevel(props)
	m.Timed = k.g.five && !batch && m.DelayLevel <= 0 && broker.Timed(props)
	prepared, _ := store.Property(props, propPrepared)
	if string(prepared) == "true" && (m.Reconsume <= 0 || m.DelayLevel <= 0) {
		m.SysFlag |= store.SysPrepared
	}

	s := k.begin(m)
	a := &k.g.W.Arena
	if !batch {
		m.Body = a.Put(q.body)
		s.message(&messages[0], m.Body, m.BornTimestamp)
	}
	for i := range messages {
		if x := &messages[i]; batch {
			body := a.Put(x.body)
			m.Batch = wire.AppendBatchMessage(a, m.Batch, x.flag, x.properties, body)
			s.message(x, body, m.BornTimestamp)
		}
	}
	if reply {
		k.c.ask(m, func(r wire.Response) {
			k.g.recode(wire.HeadOf(r))
			k.pushReply(props, r.(*wire.SendMessageResponse))
		})
		return
	}
	if q.oneway() {
		s.handedOver()
		k.c.ask(m, nil)
		return
	}
	k.c.open = append(k.c.open, s)
	k.c.ask(m, func(r wire.Response) { k.sent(s, messages, props, r.(*wire.SendMessageResponse)) })
}

func delayLevel(properties []byte) int32 {
	level, _ := store.Property(properties, store.PropDelay)
	n, _ := strconv.ParseInt(string(level), 10, 32) // what is not a number means no delay
	return int32(n)
}

// complete returns the properties of a send as the broker stores them (SendMessageProcessor.java). A consumer needs
// CLUSTER to reply.
func (g *Gateway) complete(properties []byte, batch bool) []byte {
	set := func(name, value string) {
		properties = store.AppendProperty(store.WithoutProperty(properties, name), name, value)
	}
	set("CLUSTER", clusterName)
	if !g.five {
		return properties
	}
	properties = store.WithoutProperty(properties, propReceipt)
	set("MSG_REGION", region)
	set("TRACE_ON", "true")
	if key, _ := store.Property(properties, store.PropUniqKey); len(key) == 0 && !batch {
		g.lastKey++
		set(store.PropUniqKey, fmt.Sprintf("%024X", g.lastKey)) // shorter than a client's, whose numbers count sends
	}
	return properties
}

const region = "DefaultRegion"

// admit reports whether a send reaches the store, and else refuses it (AbstractSendMessageProcessor.msgCheck).
func (k *call) admit(topic string, messages []batchMessage, batch bool, properties []byte) bool {
	g, size := k.g, len(k.q.body)+2*len(properties) // the history has a copy of the properties
	group, retry := strings.CutPrefix(topic, retryPrefix)
	_, cancels := store.Property(properties, "TIMER_DEL_UNIQKEY")
	switch {
	case !k.checkTopic(topic):
	case model.Forbidden(topic):
		k.refuse(wire.NoPermission, "Sending message to topic["+topic+"] is forbidden.")
	case retry && k.requireGroup(group) == nil:
	case len(messages) == 0:
		k.refuse(wire.MessageIllegal, "the batch cannot be read")
	case !g.opt.Legacy && batch && delayLevel(properties) > 0:
		k.refuse(wire.MessageIllegal, "the message is illegal: a batch cannot have a delay level")
	case !g.opt.Legacy && len(k.q.body) == 0:
		k.refuse(wire.SystemError, "the message has no body")
	case g.five && cancels:
		k.unsupported("TIMER_DEL_UNIQKEY")
	case !g.Reserve(len(messages), int64(size+len(messages)*(gateway.MessageCost+recordCost))):
		k.refuse(wire.MessageIllegal, "the session has reached its memory limit (mqsim serve --memory)")
	default:
		if !g.five && broker.Timed(properties) {
			g.Logf("a timer message was delivered at once, because RocketMQ 4 has only delay levels: use --set rocketmq.version=5.3")
		}
		return true
	}
	return false
}

// sendResponse adds the fields of a successful send to r.
func (g *Gateway) sendResponse(r *command, id string, queue int32, offset int64) *command {
	r.set("msgId", id)
	r.setNumber("queueId", int64(queue))
	r.setNumber("queueOffset", offset)
	r.set("MSG_REGION", region)
	r.set("TRACE_ON", "true")
	return r
}

// sent answers with the address and the place of each record, of which msgId consists.
func (k *call) sent(s *sending, messages []batchMessage, properties []byte, m *wire.SendMessageResponse) {
	if m.Code.Stored() && k.c.AckLost() {
		return
	}
	k.c.open = slices.DeleteFunc(k.c.open, func(x *sending) bool { return x == s })
	k.g.recode(&m.RespHeader)
	s.ended(m)
	r := answerTo(m)
	if m.Code.Stored() {
		k.g.rates[k.c.Door].in.add(k.g.W.Now(), len(messages))
		var ids []string
		at := m.LogOffset
		for i := range messages {
			ids = append(ids, k.g.messageID(k.c.Door, at))
			x := &messages[i]
			at += int64(store.Overhead + len(s.topic) + len(x.body) + len(wire.AppendProperties(nil, x.properties, properties)))
		}
		k.g.sendResponse(r, strings.Join(ids, ","), m.QueueID, m.QueueOffset)
		if key, ok := store.Property(properties, store.PropUniqKey); ok && k.g.five {
			r.set("transactionId", string(key))
		}
	}
	code := m.Code
	k.g.c.Pool().Sent.Put(m)
	k.answer(r, uint32(code))
}

// messageID is MessageDecoder.createMessageId: where a broker is, and where in its log a record begins.
func (g *Gateway) messageID(door int, at int64) string {
	host := g.storeHost(door)
	return strings.ToUpper(hex.EncodeToString(binary.BigEndian.AppendUint64(host[:], uint64(at))))
}

// batchMessage is a message in a batch (MessageDecoder.encodeMessage).
type batchMessage struct {
	flag             int32
	properties, body []byte
}

// readBatch is MessageDecoder.decodeMessages; nil for what is no batch.
func readBatch(b []byte) (out []batchMessage) {
	be := binary.BigEndian
	for len(b) > 0 {
		if len(b) < 22 {
			return nil
		}
		size, body := uint64(be.Uint32(b)), uint64(be.Uint32(b[16:]))
		if size > uint64(len(b)) || 20+body+2 > size {
			return nil
		}
		m := batchMessage{flag: int32(be.Uint32(b[12:])), body: b[20 : 20+body]}
		props := b[20+body : size]
		if int(be.Uint16(props)) != len(props)-2 {
			return nil
		}
		m.properties = props[2:]
		out = append(out, m)
		b = b[size:]
	}
	return out
}

// sendBack lets the broker deliver a message again that a consumer could not process.
func (k *call) sendBack() {
	q, config := k.q, k.requireGroup(k.q.text("group"))
	if config == nil {
		return
	}
	m := &wire.SendBackRequest{Group: q.text("group"), Offset: q.number("offset", -1), OriginTopic: q.text("originTopic"), OriginMsgID: q.text("originMsgId"),
		DelayLevel: q.small("delayLevel", 0), MaxReconsumeTimes: q.small("maxReconsumeTimes", config.RetryMax)}
	if !k.g.opt.Legacy {
		m.OriginMsgID = k.g.messageID(k.c.Door, m.Offset) // the broker takes the id from the record
	}
	k.c.ask(m, k.pass)
}

// endTransaction tells the broker what became of a half message. Most clients send it oneway.
func (k *call) endTransaction() {
	q := k.q
	m := &wire.EndTransactionRequest{Group: q.text("producerGroup"), QueueOffset: q.number("tranStateTableOffset", -1), LogOffset: q.number("commitLogOffset", -1),
		State: q.small("commitOrRollback", 0) & store.SysTransaction, Checked: q.on("fromTransactionCheck")}
	key := q.text("transactionId")
	if key == "" {
		key = q.text("msgId")
	}
	m.Respond = !q.oneway() && m.State != 0 && !k.g.opt.Legacy
	if !m.Respond {
		k.g.account.decided(key, m.State)
		k.c.ask(m, nil)
		return
	}
	k.c.ask(m, func(r wire.Response) {
		if r.Result() == wire.Success {
			k.g.account.decided(key, m.State)
		}
		k.pass(r)
	})
}

// checkTransaction asks a producer for a transaction. The body is the message as it was sent
// (AbstractTransactionalMessageCheckListener.sendCheckMessage).
func (c *conn) checkTransaction(m *wire.CheckTransactionRequest) {
	record := c.g.record(c.host, m.LogOffset)
	if record == nil {
		return
	}
	q := &command{code: checkTransactionState, flag: flagOneway, body: addressed(record)}
	c.g.rehost(q.body)
	q.setNumber("tranStateTableOffset", m.QueueOffset)
	q.setNumber("commitLogOffset", m.LogOffset)
	if c.g.five {
		q.set("topic", "RMQ_SYS_TRANS_HALF_TOPIC")
		q.set("bname", c.g.brokerName(c.brokers))
	}
	q.set("msgId", string(m.Key))
	q.set("transactionId", string(m.Key))
	q.set("offsetMsgId", c.g.messageID(c.Door, m.LogOffset))
	c.call(q)
}

// addressed is a record of a message that waits in a queue of the broker's own, as if it lay where it was sent to.
func addressed(record []byte) []byte {
	r, ok := readRecord(record)
	topic, known := store.Property(r.properties, store.PropRealTopic)
	if !ok || !known {
		return record
	}
	queue, _ := store.Property(r.properties, store.PropRealQueue)
	id, _ := strconv.ParseInt(string(queue), 10, 32)
	return rewrite(record, string(topic), int32(id), r.properties)
}
