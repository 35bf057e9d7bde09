package kafka

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/broker"

	"github.com/mqsim/mqsim/models/kafka/wire"
)

func (k *call) describeProducers(q *kmsg.DescribeProducersRequest) {
	k.c.inspect(func(b *broker.Broker) {
		r := kmsg.NewPtrDescribeProducersResponse()
		for _, t := range q.Topics {
			topic := kmsg.DescribeProducersResponseTopic{Topic: t.Topic}
			for _, number := range t.Partitions {
				part, tp := kmsg.DescribeProducersResponseTopicPartition{Partition: number}, k.c.part(t.Topic, number)
				switch p := b.Partition(tp); {
				case !validTopic(t.Topic):
					part.ErrorCode = int16(wire.InvalidTopic)
				case !b.Knows(tp):
					part.ErrorCode = int16(wire.UnknownTopicOrPartition)
				case p == nil || p.Log == nil:
					part.ErrorCode = int16(wire.NotLeaderOrFollower)
				default:
					for _, x := range p.Log.Producers().Active() {
						part.ActiveProducers = append(part.ActiveProducers, kmsg.DescribeProducersResponseTopicPartitionActiveProducer{
							ProducerID: x.ID, ProducerEpoch: int32(x.Epoch), LastSequence: x.LastSequence, LastTimestamp: x.LastTimestamp,
							CoordinatorEpoch: x.CoordinatorEpoch, CurrentTxnStartOffset: x.TxnFirstOffset})
					}
				}
				topic.Partitions = append(topic.Partitions, part)
			}
			r.Topics = append(r.Topics, topic)
		}
		k.answer(r)
	})
}
