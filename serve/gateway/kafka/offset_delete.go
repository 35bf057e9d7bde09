package kafka

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/wire"
)

func (k *call) deleteOffsets(q *kmsg.OffsetDeleteRequest) {
	m := &wire.OffsetDeleteRequest{Group: q.Group}
	for _, t := range q.Topics {
		for _, p := range t.Partitions {
			m.Parts = append(m.Parts, k.c.part(t.Topic, p.Partition))
		}
	}
	k.c.ask(m, func(a wire.Response) {
		x, r := a.(*wire.OffsetDeleteResponse), kmsg.NewPtrOffsetDeleteResponse()
		r.ErrorCode = int16(x.Err)
		for i, p := range x.Parts {
			if i == 0 || p.Topic != x.Parts[i-1].Topic {
				topic := kmsg.NewOffsetDeleteResponseTopic()
				topic.Topic = k.g.names.out(p.Topic)
				r.Topics = append(r.Topics, topic)
			}
			part := kmsg.NewOffsetDeleteResponseTopicPartition()
			part.Partition, part.ErrorCode = p.Partition, int16(p.Err)
			if !k.g.legacy && !k.g.exists(p.TopicPartition) && !k.c.knows(p.TopicPartition) {
				part.ErrorCode = int16(wire.UnknownTopicOrPartition)
			}
			topic := &r.Topics[len(r.Topics)-1]
			topic.Partitions = append(topic.Partitions, part)
		}
		k.answer(r)
	})
}
