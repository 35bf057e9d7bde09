package kafka

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/wire"
)

func (k *call) listReassignments(q *kmsg.ListPartitionReassignmentsRequest) {
	wanted := map[wire.TopicPartition]bool{}
	for _, t := range q.Topics {
		for _, p := range t.Partitions {
			wanted[k.c.part(t.Topic, p)] = true
		}
	}
	k.c.look(func() {
		r, node := kmsg.NewPtrListPartitionReassignmentsResponse(), k.g.c.Controller()
		if node == nil {
			r.ErrorCode = int16(wire.RequestTimedOut)
			k.answer(r)
			return
		}
		for _, s := range node.Image().Partitions() {
			name := k.g.names.out(s.TP.Topic)
			if !s.Reassigning() || name == "" || (q.Topics != nil && !wanted[s.TP]) {
				continue
			}
			if n := len(r.Topics); n == 0 || r.Topics[n-1].Topic != name {
				r.Topics = append(r.Topics, kmsg.ListPartitionReassignmentsResponseTopic{Topic: name})
			}
			topic := &r.Topics[len(r.Topics)-1]
			topic.Partitions = append(topic.Partitions, kmsg.ListPartitionReassignmentsResponseTopicPartition{Partition: s.TP.Partition,
				Replicas: s.Replicas, AddingReplicas: s.Adding, RemovingReplicas: s.Removing})
		}
		k.answer(r)
	})
}
