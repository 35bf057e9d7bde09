package kafka

import (
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/wire"
)

func (k *call) addPartitions(q *kmsg.AddPartitionsToTxnRequest) {
	m := &wire.AddPartitionsToTxnRequest{Transactional: q.TransactionalID, ProducerID: q.ProducerID, Epoch: q.ProducerEpoch}
	for _, t := range q.Topics {
		for _, p := range t.Partitions {
			m.Parts = append(m.Parts, k.c.part(t.Topic, p))
		}
	}
	unknown := func(tp wire.TopicPartition) bool { return !k.g.legacy && !k.g.exists(tp) && !k.c.knows(tp) }
	respond := func(e wire.Error) {
		r := kmsg.NewPtrAddPartitionsToTxnResponse()
		for _, t := range q.Topics {
			topic := kmsg.AddPartitionsToTxnResponseTopic{Topic: t.Topic}
			for _, p := range t.Partitions {
				part := kmsg.AddPartitionsToTxnResponseTopicPartition{Partition: p, ErrorCode: k.fenced(e, 2)}
				if unknown(k.c.part(t.Topic, p)) {
					part.ErrorCode = int16(wire.UnknownTopicOrPartition)
				}
				topic.Partitions = append(topic.Partitions, part)
			}
			r.Topics = append(r.Topics, topic)
		}
		k.answer(r)
	}
	if slices.ContainsFunc(m.Parts, unknown) {
		k.c.look(func() { respond(wire.OperationNotAttempted) })
		return
	}
	k.c.ask(m, func(a wire.Response) { respond(a.(*wire.AddPartitionsToTxnResponse).Err) })
}
