package rocketmq

import (
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/models/rocketmq/wire"
)

// Request codes that other code refers to (RequestCode.java).
const (
	sendMessage               = 10
	pullMessage               = 11
	updateBrokerConfig        = 25
	getMaxOffset              = 30
	heartBeat                 = 34
	unregisterClient          = 35
	checkTransactionState     = 39
	notifyConsumerIDsChanged  = 40
	lockBatchMQ               = 41
	unlockBatchMQ             = 42
	resetConsumerClientOffset = 220
	consumeMessageDirectly    = 309
	sendMessageV2             = 310
	sendBatchMessage          = 320
	sendReplyMessage          = 324
	sendReplyMessageV2        = 325
	pushReplyMessage          = 326
	addWritePermOfBroker      = 327
	changeInvisibleTime       = 200053
)

// handler is a request that is served.
type handler struct {
	code  int
	name  string
	serve func(*call)
	needs string // the fields without which it fails
	flags uint8
}

// Flags of a handler.
const (
	nameServer uint8 = 1 << iota // a name server serves it, not a broker
	since5                       // RocketMQ 4 does not have it
	recent                       // legacy recordings have its refusal
)

var handlers = []handler{
	{sendMessage, "SEND_MESSAGE", (*call).send, "topic queueId", 0},
	{pullMessage, "PULL_MESSAGE", (*call).pull, "consumerGroup topic queueId queueOffset", 0},
	{12, "QUERY_MESSAGE", (*call).queryMessage, "topic key", 0},
	{14, "QUERY_CONSUMER_OFFSET", (*call).queryOffset, "consumerGroup topic queueId", 0},
	{15, "UPDATE_CONSUMER_OFFSET", (*call).updateOffset, "consumerGroup topic queueId", 0},
	{17, "UPDATE_AND_CREATE_TOPIC", (*call).createTopic, "topic readQueueNums writeQueueNums perm", 0},
	{21, "GET_ALL_TOPIC_CONFIG", (*call).allTopics, "", recent},
	{updateBrokerConfig, "UPDATE_BROKER_CONFIG", (*call).updateBrokerConfig, "", recent},
	{26, "GET_BROKER_CONFIG", (*call).brokerConfig, "", recent},
	{28, "GET_BROKER_RUNTIME_INFO", (*call).brokerStatus, "", 0},
	{29, "SEARCH_OFFSET_BY_TIMESTAMP", (*call).searchOffset, "topic queueId timestamp", 0},
	{getMaxOffset, "GET_MAX_OFFSET", (*call).maxOffset, "topic queueId", 0},
	{31, "GET_MIN_OFFSET", (*call).minOffset, "topic queueId", 0},
	{32, "GET_EARLIEST_MSG_STORETIME", (*call).earliestTime, "topic queueId", recent},
	{33, "VIEW_MESSAGE_BY_ID", (*call).viewMessage, "offset", 0},
	{heartBeat, "HEART_BEAT", (*call).heartbeat, "", 0},
	{unregisterClient, "UNREGISTER_CLIENT", (*call).unregister, "", 0},
	{36, "CONSUMER_SEND_MSG_BACK", (*call).sendBack, "group offset delayLevel", 0},
	{37, "END_TRANSACTION", (*call).endTransaction, "producerGroup commitLogOffset commitOrRollback", 0},
	{38, "GET_CONSUMER_LIST_BY_GROUP", (*call).consumerList, "consumerGroup", 0},
	{lockBatchMQ, "LOCK_BATCH_MQ", (*call).lock, "", 0},
	{unlockBatchMQ, "UNLOCK_BATCH_MQ", (*call).lock, "", 0},
	{46, "CHECK_CLIENT_CONFIG", (*call).checkSubscription, "", recent},
	{100, "PUT_KV_CONFIG", (*call).putKV, "namespace key value", nameServer | recent},
	{101, "GET_KV_CONFIG", (*call).getKV, "namespace key", nameServer | recent},
	{102, "DELETE_KV_CONFIG", (*call).deleteKV, "namespace key", nameServer | recent},
	{105, "GET_ROUTEINFO_BY_TOPIC", (*call).route, "", nameServer},
	{106, "GET_BROKER_CLUSTER_INFO", (*call).clusterInfo, "", nameServer},
	{200, "UPDATE_AND_CREATE_SUBSCRIPTIONGROUP", (*call).updateGroup, "", 0},
	{201, "GET_ALL_SUBSCRIPTIONGROUP_CONFIG", (*call).allGroups, "", recent},
	{202, "GET_TOPIC_STATS_INFO", (*call).topicStats, "topic", 0},
	{203, "GET_CONSUMER_CONNECTION_LIST", (*call).consumers, "consumerGroup", 0},
	{204, "GET_PRODUCER_CONNECTION_LIST", (*call).producers, "producerGroup", 0},
	{205, "WIPE_WRITE_PERM_OF_BROKER", (*call).writePerm, "", nameServer},
	{206, "GET_ALL_TOPIC_LIST_FROM_NAMESERVER", (*call).topicList, "", nameServer},
	{207, "DELETE_SUBSCRIPTIONGROUP", (*call).deleteGroup, "groupName", recent},
	{208, "GET_CONSUME_STATS", (*call).consumeStats, "consumerGroup", 0},
	{215, "DELETE_TOPIC_IN_BROKER", (*call).deleteTopic, "", recent},
	{216, "DELETE_TOPIC_IN_NAMESRV", (*call).deleteRoute, "", nameServer | recent},
	{219, "GET_KVLIST_BY_NAMESPACE", (*call).listKV, "namespace", nameServer | recent},
	{222, "INVOKE_BROKER_TO_RESET_OFFSET", (*call).resetOffset, "topic group", 0},
	{224, "GET_TOPICS_BY_CLUSTER", (*call).topicList, "cluster", nameServer | recent},
	{300, "QUERY_TOPIC_CONSUME_BY_WHO", (*call).whoConsumes, "topic", 0},
	{307, "GET_CONSUMER_RUNNING_INFO", (*call).callConsumer, "consumerGroup", recent},
	{consumeMessageDirectly, "CONSUME_MESSAGE_DIRECTLY", (*call).callConsumer, "consumerGroup msgId", recent},
	{sendMessageV2, "SEND_MESSAGE_V2", (*call).send, "b e", 0},
	{319, "GET_NAMESRV_CONFIG", (*call).nameServerConfig, "", nameServer | recent},
	{sendBatchMessage, "SEND_BATCH_MESSAGE", (*call).send, "b e", 0},
	{sendReplyMessage, "SEND_REPLY_MESSAGE", (*call).send, "topic queueId", recent},
	{sendReplyMessageV2, "SEND_REPLY_MESSAGE_V2", (*call).send, "b e", recent},
	{addWritePermOfBroker, "ADD_WRITE_PERM_OF_BROKER", (*call).writePerm, "", nameServer},
	{351, "GET_TOPIC_CONFIG", (*call).topicConfig, "topic", since5 | recent},
	{352, "GET_SUBSCRIPTIONGROUP_CONFIG", (*call).showGroup, "group", since5 | recent},
	{361, "LITE_PULL_MESSAGE", (*call).pull, "consumerGroup topic queueId queueOffset", 0},
	{400, "QUERY_ASSIGNMENT", (*call).assignment, "", since5 | recent},
	{401, "SET_MESSAGE_REQUEST_MODE", (*call).setRequestMode, "", since5 | recent},
	{200050, "POP_MESSAGE", (*call).pop, "consumerGroup topic", since5 | recent},
	{200051, "ACK_MESSAGE", (*call).ack, "consumerGroup topic queueId extraInfo offset", since5 | recent},
	{changeInvisibleTime, "CHANGE_MESSAGE_INVISIBLETIME", (*call).ack, "consumerGroup topic queueId extraInfo offset invisibleTime", since5 | recent},
}

// Requests returns the names of the requests that are served, by code.
func Requests() map[int]string {
	out := map[int]string{}
	for _, h := range handlers {
		out[h.code] = h.name
	}
	return out
}

// dispatch serves a request, or refuses it as a server that does not have it.
func (k *call) dispatch() {
	code := k.q.code
	refuse := func() { k.refuse(wire.RequestCodeNotSupported, " request type "+strconv.Itoa(code)+" not supported") }
	i := slices.IndexFunc(handlers, func(h handler) bool { return h.code == code })
	if i < 0 || (k.g.opt.Legacy && handlers[i].flags&recent != 0) {
		k.g.Logf("a request with code %d (RequestCode.java) from %s was refused: mqsim does not implement it", code, k.c.Client.Name)
		refuse()
		return
	}
	h := &handlers[i]
	switch {
	case h.flags&nameServer != 0 != k.c.names:
		k.g.Logf("%s from %s was refused, because %s does not serve it: clients must be configured with the addresses of the name servers",
			h.name, k.c.Client.Name, k.c.host.Name)
		refuse()
		return
	case h.flags&since5 != 0 && !k.g.five:
		k.g.Logf("%s from %s was refused, because RocketMQ 4 does not have it: use --set rocketmq.version=5.3",
			h.name, k.c.Client.Name)
		refuse()
		return
	}
	for name := range strings.FieldsSeq(h.needs) {
		if !k.q.has(name) && !k.g.opt.Legacy {
			k.refuse(wire.SystemError, "the custom field <"+name+"> is null")
			return
		}
	}
	h.serve(k)
}

// unsupported refuses a variant of a request that the real broker serves. what is its name in the protocol.
func (k *call) unsupported(what string) {
	k.g.Logf("a request from %s was refused: mqsim does not implement %s", k.c.Client.Name, what)
	k.refuse(wire.SystemError, "mqsim does not implement "+what)
}

// invalid is the response code for an invalid parameter.
func (g *Gateway) invalid() wire.Code {
	if g.strict {
		return wire.InvalidParameter
	}
	return wire.SystemError
}

// recode gives the broker's refusal of a queue id the code of the served version.
func (g *Gateway) recode(h *wire.RespHeader) {
	if h.Code == wire.SystemError && strings.HasSuffix(h.Remark, "] is illegal") {
		h.Code = g.invalid()
	}
}
