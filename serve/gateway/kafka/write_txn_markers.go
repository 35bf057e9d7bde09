package kafka

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/wire"
)

// writeTxnMarkers is how kafka-transactions aborts a hanging transaction.
func (k *call) writeTxnMarkers(q *kmsg.WriteTxnMarkersRequest) {
	m := &wire.WriteTxnMarkersRequest{}
	for _, x := range q.Markers {
		for _, t := range x.Topics {
			for _, p := range t.Partitions {
				m.Markers = append(m.Markers, wire.TxnMarker{TopicPartition: k.c.part(t.Topic, p), ProducerID: x.ProducerID,
					Epoch: x.ProducerEpoch, Commit: x.Committed, CoordinatorEpoch: x.CoordinatorEpoch})
			}
		}
	}
	respond := func(results []wire.PartError) {
		r := kmsg.NewPtrWriteTxnMarkersResponse()
		for _, x := range q.Markers {
			marker := kmsg.WriteTxnMarkersResponseMarker{ProducerID: x.ProducerID}
			for _, t := range x.Topics {
				topic := kmsg.WriteTxnMarkersResponseMarkerTopic{Topic: t.Topic}
				for _, p := range t.Partitions {
					topic.Partitions = append(topic.Partitions,
						kmsg.WriteTxnMarkersResponseMarkerTopicPartition{Partition: p, ErrorCode: int16(results[0].Err)})
					results = results[1:]
				}
				marker.Topics = append(marker.Topics, topic)
			}
			r.Markers = append(r.Markers, marker)
		}
		k.answer(r)
	}
	if len(m.Markers) == 0 {
		k.c.look(func() { respond(nil) })
		return
	}
	k.c.ask(m, func(a wire.Response) { respond(a.(*wire.WriteTxnMarkersResponse).Parts) })
}
