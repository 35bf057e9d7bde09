package kafka

import (
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// deleteRecords raises log start offsets, and responds when the running replicas have followed (DelayedDeleteRecords).
func (k *call) deleteRecords(q *kmsg.DeleteRecordsRequest) {
	g, m := k.g, &wire.DeleteRecordsRequest{}
	for _, t := range q.Topics {
		for _, p := range t.Partitions {
			m.Parts = append(m.Parts, wire.LogStart{TopicPartition: k.c.part(t.Topic, p.Partition), Offset: p.Offset})
		}
	}
	k.c.ask(m, func(a wire.Response) {
		results := a.(*wire.DeleteRecordsResponse).Parts
		for _, p := range results {
			if p.Err == wire.None {
				g.trimmed[p.TopicPartition] = p.Offset
			}
		}
		followed := func() bool { return !slices.ContainsFunc(results, g.lags) }
		k.await(sim.Time(q.TimeoutMillis)*sim.Millisecond, followed, func(bool) {
			r := kmsg.NewPtrDeleteRecordsResponse()
			for _, t := range q.Topics {
				topic := kmsg.DeleteRecordsResponseTopic{Topic: t.Topic}
				for _, asked := range t.Partitions {
					p := results[0]
					results = results[1:]
					switch {
					case internal(t.Topic):
						p.Err = wire.InvalidTopic
					case g.lags(p):
						p.Err = wire.RequestTimedOut
					}
					if p.Err != wire.None {
						p.Offset = -1
					}
					topic.Partitions = append(topic.Partitions,
						kmsg.DeleteRecordsResponseTopicPartition{Partition: asked.Partition, LowWatermark: p.Offset, ErrorCode: int16(p.Err)})
				}
				r.Topics = append(r.Topics, topic)
			}
			k.answer(r)
		})
	})
}

// lags reports whether the log of a running replica still starts below a new log start offset.
func (g *Gateway) lags(p wire.LogStart) bool {
	return p.Err == wire.None && slices.ContainsFunc(g.c.Replicas(p.TopicPartition), func(id int32) bool {
		b := g.c.Broker(id)
		if b == nil || !b.Serving() {
			return false
		}
		replica := b.Partition(p.TopicPartition)
		return replica != nil && replica.Log != nil && replica.Log.Start() < p.Offset
	})
}
