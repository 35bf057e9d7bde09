package kafka

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/serve/gateway"
)

func (k *call) commit(q *kmsg.OffsetCommitRequest) {
	m := &wire.OffsetCommitRequest{Group: q.Group, Generation: q.Generation, Member: q.MemberID, Instance: word(q.InstanceID)}
	var errs []wire.Error
	for _, t := range q.Topics {
		for _, p := range t.Partitions {
			errs = append(errs, k.addOffset(m, t.Topic, p.Partition, p.Offset, p.LeaderEpoch, p.Metadata))
		}
	}
	k.g.account.commit(m)
	k.commitOffsets(m, m, errs, func(next func() int16) {
		r := kmsg.NewPtrOffsetCommitResponse()
		for _, t := range q.Topics {
			topic := kmsg.OffsetCommitResponseTopic{Topic: t.Topic}
			for _, p := range t.Partitions {
				topic.Partitions = append(topic.Partitions, kmsg.OffsetCommitResponseTopicPartition{Partition: p.Partition, ErrorCode: next()})
			}
			r.Topics = append(r.Topics, topic)
		}
		k.answer(r)
	})
}

// addOffset adds a position to a commit, unless a broker rejects it before it asks the coordinator.
func (k *call) addOffset(m *wire.OffsetCommitRequest, topic string, partition int32, offset int64, epoch int32, metadata *string) wire.Error {
	tp := k.c.part(topic, partition)
	switch {
	case k.g.legacy:
	case (!k.g.exists(tp) && !k.c.knows(tp)) || k.g.names.out(tp.Topic) != topic:
		return wire.UnknownTopicOrPartition
	case int64(len(word(metadata))) > k.g.setting("offset.metadata.max.bytes"):
		return wire.OffsetMetadataTooLarge
	}
	k.g.account.usesGroup(k.c.Client, tp, m.Group)
	m.Parts = append(m.Parts, wire.CommitPart{TopicPartition: tp, Offset: offset, LeaderEpoch: epoch, Metadata: word(metadata)})
	return wire.None
}

// commitOffsets sends a request that holds a commit. done calls next for the error of each position of the client's
// request, in order; errs are those that addOffset returned.
func (k *call) commitOffsets(request wire.Request, m *wire.OffsetCommitRequest, errs []wire.Error, done func(next func() int16)) {
	var stored *wire.OffsetCommitResponse
	i := 0
	next := func() int16 {
		e := errs[0]
		errs = errs[1:]
		if e == wire.None {
			e = stored.Parts[i].Err
			i++
		}
		return int16(e)
	}
	if len(m.Parts) == 0 {
		k.c.look(func() { done(next) })
		return
	}
	k.c.ask(request, func(a wire.Response) {
		stored = a.(*wire.OffsetCommitResponse)
		k.g.account.coordinatorResponds(k.c.Conn, m.Group, stored.Parts[0].Err)
		if stored.Parts[0].Err != wire.None || !k.c.ResponseLost(gateway.Commit) {
			done(next)
		}
	})
}
