package rocketmq

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	model "github.com/mqsim/mqsim/models/rocketmq"
	"github.com/mqsim/mqsim/models/rocketmq/broker"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
)

// maxQueues bounds the queues of a topic on a broker.
const maxQueues = 1000

// validName reports whether a topic or a group may have a name (TopicValidator.java).
func validName(name string, longest int) bool {
	return name != "" && len(name) <= longest && !strings.ContainsFunc(name, func(r rune) bool {
		return (r < 'a' || r > 'z') && (r < 'A' || r > 'Z') && (r < '0' || r > '9') && !strings.ContainsRune("%|_-", r)
	})
}

// longestTopic is TopicValidator.TOPIC_MAX_LENGTH.
const longestTopic = 127

// IsUserTopic reports whether a name is valid for a topic, and not that of a group's retry or dead letter topic.
func IsUserTopic(name string) bool {
	return validName(name, longestTopic) && !strings.HasPrefix(name, "%RETRY%") && !strings.HasPrefix(name, "%DLQ%")
}

// checkTopic reports whether the name of a topic is valid, and else refuses the request.
func (k *call) checkTopic(name string) bool {
	if !validName(name, longestTopic) {
		k.refuse(k.g.invalid(), "The specified topic: "+name+", contains illegal characters or is too long, allowing only ^[%|a-zA-Z0-9_-]+$")
		return false
	}
	return true
}

// checkUserTopic is checkTopic for a request that must not name a system topic.
func (k *call) checkUserTopic(name string) bool {
	if system := (model.Internal(name) && name[0] != '%') || name == clusterName; system && !k.g.opt.Legacy {
		k.refuse(k.g.invalid(), "The topic["+name+"] is conflict with system topic.")
		return false
	}
	return k.checkTopic(name)
}

// createTopic is mqadmin updateTopic.
func (k *call) createTopic() {
	q, perm := k.q, k.q.small("perm", int32(wire.PermRead|wire.PermWrite))
	t := wire.TopicConfig{Topic: q.text("topic"), ReadQueues: q.small("readQueueNums", 8), WriteQueues: q.small("writeQueueNums", 8),
		Perm: uint8(perm) & (wire.PermRead | wire.PermWrite), Order: q.on("order")}
	switch {
	case !k.checkUserTopic(t.Topic):
	case min(t.ReadQueues, t.WriteQueues) < 0 || max(t.ReadQueues, t.WriteQueues) > maxQueues:
		k.unsupported(fmt.Sprintf("readQueueNums=%d, writeQueueNums=%d (0..%d)", t.ReadQueues, t.WriteQueues, maxQueues))
	case int32(t.Perm) != perm && !k.g.opt.Legacy:
		k.unsupported("perm=" + q.text("perm"))
	default:
		if attributes, ok := k.topicAttributes(t.Topic); ok {
			k.c.ask(&wire.CreateTopicRequest{TopicConfig: t}, func(m wire.Response) {
				k.g.attributes[[2]string{k.c.brokers, t.Topic}] = attributes
				delete(k.g.account.unrouted, t.Topic)
				k.pass(m)
			})
		}
	}
}

// topicAttributes applies the request's changes, such as "+message.type=FIFO", to the attributes of a topic. It refuses
// the request if it cannot. Only the gRPC proxy enforces the type of messages.
func (k *call) topicAttributes(topic string) (attributes map[string]string, ok bool) {
	attributes = map[string]string{}
	maps.Copy(attributes, k.g.attributes[[2]string{k.c.brokers, topic}])
	for change := range strings.SplitSeq(k.q.text("attributes"), ",") {
		key, value, _ := strings.Cut(change, "=")
		switch {
		case change == "" || !k.g.five:
		case strings.HasPrefix(change, "-") && attributes[change[1:]] != "":
			delete(attributes, change[1:])
		case key == "+message.type" && slices.Contains([]string{"UNSPECIFIED", "NORMAL", "FIFO", "DELAY", "TRANSACTION"}, value),
			change == "+queue.type=SimpleCQ", change == "+cleanup.policy=DELETE":
			attributes[key[1:]] = value
		case change == "+message.type=MIXED":
			k.refuse(k.g.invalid(), "MIXED message type is not supported.")
			return nil, false
		case change == "+queue.type=BatchCQ", change == "+cleanup.policy=COMPACTION", key == "+reserve.time":
			k.unsupported(change[1:])
			return nil, false
		default:
			k.refuse(wire.SystemError, "unsupported attribute: "+change)
			return nil, false
		}
	}
	return attributes, true
}

// deleteTopic is the first half of mqadmin deleteTopic.
func (k *call) deleteTopic() {
	topic := k.q.text("topic")
	if !k.checkUserTopic(topic) {
		return
	}
	k.c.ask(&wire.DeleteTopicRequest{Topic: topic}, func(m wire.Response) {
		delete(k.g.attributes, [2]string{k.c.brokers, topic})
		maps.DeleteFunc(k.g.resets, func(at place, _ int64) bool { return at.topic == topic && at.broker == k.c.brokers })
		k.pass(m)
	})
}

// deleteRoute is its second half, at a name server.
func (k *call) deleteRoute() {
	topic := k.q.text("topic")
	if cluster := k.q.text("clusterName"); cluster != "" && cluster != clusterName {
		k.succeed()
		return
	}
	k.g.account.unrouted[topic] = true
	k.c.ask(&wire.DeleteTopicRequest{Topic: topic}, k.pass)
}

// topicData returns a topic as TopicConfig.java has it.
func (k *call) topicData(t *wire.TopicConfig) map[string]any {
	attributes := map[string]string{}
	maps.Copy(attributes, k.g.attributes[[2]string{k.c.brokers, t.Topic}])
	return map[string]any{"topicName": t.Topic, "readQueueNums": t.ReadQueues, "writeQueueNums": t.WriteQueues, "perm": t.Perm,
		"order": t.Order, "topicFilterType": "SINGLE_TAG", "topicSysFlag": 0, "attributes": attributes}
}

func (k *call) topicConfig() {
	k.topic(k.q.text("topic"), func(_ *broker.Broker, t *wire.TopicConfig) { k.show(&command{body: encodeJSON(k.topicData(t))}) })
}

func (k *call) allTopics() {
	k.c.ask(&wire.AllTopicsRequest{}, func(m wire.Response) {
		all, table := m.(*wire.AllTopicsResponse), map[string]any{}
		for i := range all.Topics {
			table[all.Topics[i].Topic] = k.topicData(&all.Topics[i])
		}
		k.show(&command{body: encodeJSON(map[string]any{"dataVersion": dataVersion(all.Version), "topicConfigTable": table})})
	})
}
