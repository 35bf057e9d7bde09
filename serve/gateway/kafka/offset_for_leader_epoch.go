package kafka

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/wire"
)

func (k *call) epochEnds(q *kmsg.OffsetForLeaderEpochRequest) {
	m := &wire.OffsetsForLeaderEpochRequest{Replica: -1}
	for _, t := range q.Topics {
		for _, p := range t.Partitions {
			tp := k.c.part(t.Topic, p.Partition)
			m.Parts = append(m.Parts, wire.EpochPart{TopicPartition: tp, CurrentLeaderEpoch: p.CurrentLeaderEpoch, LeaderEpoch: p.LeaderEpoch})
		}
	}
	k.c.ask(m, func(a wire.Response) {
		r, i := kmsg.NewPtrOffsetForLeaderEpochResponse(), 0
		for _, t := range q.Topics {
			topic := kmsg.NewOffsetForLeaderEpochResponseTopic()
			topic.Topic = t.Topic
			for _, asked := range t.Partitions {
				p := &a.(*wire.OffsetsForLeaderEpochResponse).Parts[i]
				part := kmsg.NewOffsetForLeaderEpochResponseTopicPartition()
				part.Partition, part.ErrorCode, part.LeaderEpoch, part.EndOffset = asked.Partition, int16(p.Err), p.LeaderEpoch, p.EndOffset
				topic.Partitions = append(topic.Partitions, part)
				i++
			}
			r.Topics = append(r.Topics, topic)
		}
		k.answer(r)
	})
}
