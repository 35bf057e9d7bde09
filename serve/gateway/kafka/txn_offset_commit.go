package kafka

import (
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/wire"
)

// commitInTxn is what sendOffsetsToTransaction sends to the group's coordinator.
func (k *call) commitInTxn(q *kmsg.TxnOffsetCommitRequest) {
	m := &wire.TxnOffsetCommitRequest{Transactional: q.TransactionalID, ProducerID: q.ProducerID, Epoch: q.ProducerEpoch}
	m.Group, m.Generation, m.Member, m.Instance = q.Group, q.Generation, q.MemberID, word(q.InstanceID)
	var errs []wire.Error
	for _, t := range q.Topics {
		for _, p := range t.Partitions {
			errs = append(errs, k.addOffset(&m.OffsetCommitRequest, t.Topic, p.Partition, p.Offset, p.LeaderEpoch, p.Metadata))
		}
	}
	if t := k.g.account.transaction(q.ProducerID, q.ProducerEpoch); t.epoch == q.ProducerEpoch {
		t.offsets = append(t.offsets, &wire.OffsetCommitRequest{Group: m.Group, Parts: slices.Clone(m.Parts)})
	}
	k.commitOffsets(m, &m.OffsetCommitRequest, errs, func(next func() int16) {
		r := kmsg.NewPtrTxnOffsetCommitResponse()
		for _, t := range q.Topics {
			topic := kmsg.TxnOffsetCommitResponseTopic{Topic: t.Topic}
			for _, p := range t.Partitions {
				topic.Partitions = append(topic.Partitions, kmsg.TxnOffsetCommitResponseTopicPartition{Partition: p.Partition, ErrorCode: next()})
			}
			r.Topics = append(r.Topics, topic)
		}
		k.answer(r)
	})
}
