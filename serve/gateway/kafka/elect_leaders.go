package kafka

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/wire"
)

// electLeaders is kafka-leader-election.
func (k *call) electLeaders(q *kmsg.ElectLeadersRequest) {
	m := &wire.ElectLeadersRequest{Type: q.ElectionType, TimeoutMs: q.TimeoutMillis, All: q.Topics == nil}
	for _, t := range q.Topics {
		for _, p := range t.Partitions {
			m.Parts = append(m.Parts, k.c.part(t.Topic, p))
		}
	}
	k.c.ask(m, func(a wire.Response) {
		x, r := a.(*wire.ElectLeadersResponse), kmsg.NewPtrElectLeadersResponse()
		r.ErrorCode = int16(x.Err)
		at := map[string]int{}
		for _, p := range x.Parts {
			name := k.g.names.out(p.Topic)
			if name == "" || (m.All && p.Err == wire.ElectionNotNeeded) {
				continue
			}
			i, ok := at[name]
			if !ok {
				i = len(r.Topics)
				at[name] = i
				topic := kmsg.NewElectLeadersResponseTopic()
				topic.Topic = name
				r.Topics = append(r.Topics, topic)
			}
			part := kmsg.NewElectLeadersResponseTopicPartition()
			part.Partition, part.ErrorCode = p.Partition, int16(p.Err)
			r.Topics[i].Partitions = append(r.Topics[i].Partitions, part)
		}
		k.answer(r)
	})
}
