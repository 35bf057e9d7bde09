package kafka

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/wire"
)

// deleteTopics frees the names of topics. The brokers keep their files, see names.
func (k *call) deleteTopics(q *kmsg.DeleteTopicsRequest) {
	k.c.look(func() {
		n := &k.g.names
		r := kmsg.NewPtrDeleteTopicsResponse()
		asked := q.Topics
		for _, name := range q.TopicNames {
			asked = append(asked, kmsg.DeleteTopicsRequestTopic{Topic: &name})
		}
		key := func(t *kmsg.DeleteTopicsRequestTopic) string { return word(t.Topic) + string(t.TopicID[:]) }
		twice, answered := repeated(asked, key), map[string]bool{}
		for _, t := range asked {
			if answered[key(&t)] {
				continue
			}
			answered[key(&t)] = true
			item, e := kmsg.DeleteTopicsResponseTopic{Topic: t.Topic, TopicID: t.TopicID}, wire.None
			if t.Topic == nil && k.g.c.Exists(n.ids[t.TopicID]) {
				item.Topic = orNull(n.out(n.ids[t.TopicID]))
			}
			switch name := word(item.Topic); {
			case twice[key(&t)] || (t.Topic == nil) == (t.TopicID == [16]byte{}):
				e = wire.InvalidRequest
			case item.Topic == nil:
				e = wire.UnknownTopicID
			case internal(name):
				e, item.ErrorMessage = wire.InvalidTopic, new("mqsim does not delete internal topics")
			case !k.g.c.Exists(n.in(name)):
				e = wire.UnknownTopicOrPartition
			default:
				item.TopicID = n.id(n.in(name))
				n.remove(name, len(n.outer))
			}
			item.ErrorCode = int16(e)
			r.Topics = append(r.Topics, item)
		}
		k.answer(r)
	})
}
