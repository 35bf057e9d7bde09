package kafka

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models/kafka/metadata"
	"github.com/mqsim/mqsim/models/kafka/wire"
)

// reassign moves partitions to other brokers. Null replicas cancel a reassignment: the partition moves back.
func (k *call) reassign(q *kmsg.AlterPartitionAssignmentsRequest) {
	r, m := kmsg.NewPtrAlterPartitionAssignmentsResponse(), &wire.AlterReassignmentsRequest{TimeoutMs: q.TimeoutMillis}
	var at []place
	for _, t := range q.Topics {
		topic := kmsg.AlterPartitionAssignmentsResponseTopic{Topic: t.Topic}
		for _, p := range t.Partitions {
			move, e := wire.Reassignment{TopicPartition: k.c.part(t.Topic, p.Partition), Replicas: p.Replicas}, wire.None
			switch s := k.g.partitionState(move.TopicPartition); {
			case !k.g.exists(move.TopicPartition):
				e = wire.UnknownTopicOrPartition
			case p.Replicas != nil:
			case s == nil || !s.Reassigning():
				e = noReassignmentInProgress
			default:
				move.Replicas = sliceutil.Without(s.Replicas, s.Adding)
			}
			if e == wire.None {
				m.Parts, at = append(m.Parts, move), append(at, place{len(r.Topics), len(topic.Partitions)})
			}
			topic.Partitions = append(topic.Partitions,
				kmsg.AlterPartitionAssignmentsResponseTopicPartition{Partition: p.Partition, ErrorCode: int16(e)})
		}
		r.Topics = append(r.Topics, topic)
	}
	k.c.ask(m, func(a wire.Response) {
		x := a.(*wire.AlterReassignmentsResponse)
		r.ErrorCode = int16(x.Err)
		for i, p := range x.Parts {
			r.Topics[at[i].topic].Partitions[at[i].part].ErrorCode = int16(p.Err)
			if p.Err == wire.None {
				k.g.c.Reassigned(p.TopicPartition, m.Parts[i].Replicas)
			}
		}
		k.answer(r)
	})
}

// partitionState is a partition as the active controller knows it; nil if there is no such partition or controller.
func (g *Gateway) partitionState(tp wire.TopicPartition) *metadata.State {
	if node := g.c.Controller(); node != nil {
		return node.Image().Partition(tp)
	}
	return nil
}
