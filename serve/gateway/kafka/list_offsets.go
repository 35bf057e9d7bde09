package kafka

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/wire"
)

// The special timestamps for tiered storage, which is never enabled (KIP-405, KIP-1005).
const (
	earliestLocal = -4
	latestTiered  = -5
)

// timestampSince is the first version of ListOffsets that knows each special timestamp.
var timestampSince = map[int64]int16{wire.LatestTimestamp: 0, wire.EarliestTimestamp: 0, wire.MaxTimestamp: 7, earliestLocal: 8, latestTiered: 9}

func (k *call) listOffsets(q *kmsg.ListOffsetsRequest) {
	m := &wire.ListOffsetsRequest{Replica: -1, Committed: q.IsolationLevel == 1}
	named := map[wire.TopicPartition]int{}
	for _, t := range q.Topics {
		for _, p := range t.Partitions {
			part := wire.ListOffsetsPart{TopicPartition: k.c.part(t.Topic, p.Partition), CurrentLeaderEpoch: p.CurrentLeaderEpoch, Timestamp: p.Timestamp}
			if k.version < 4 {
				part.CurrentLeaderEpoch = -1
			}
			if p.Timestamp < wire.MaxTimestamp {
				part.Timestamp = wire.EarliestTimestamp
			}
			m.Parts = append(m.Parts, part)
			named[part.TopicPartition]++
			k.g.account.listsOffset(k.c.Conn, part.TopicPartition)
		}
	}
	k.c.ask(m, func(a wire.Response) {
		r, results := kmsg.NewPtrListOffsetsResponse(), a.(*wire.ListOffsetsResponse).Parts
		for _, t := range q.Topics {
			topic := kmsg.ListOffsetsResponseTopic{Topic: t.Topic}
			for _, asked := range t.Partitions {
				p := results[0]
				results = results[1:]
				if p.Err != wire.None && k.g.account.starting(k.c.Client, p.TopicPartition) != "" {
					k.g.account.fetchFailed(k.c.Client, p.TopicPartition, p.Err)
				}
				switch since, known := timestampSince[asked.Timestamp]; {
				case named[p.TopicPartition] > 1:
					p.Err = wire.InvalidRequest
				case asked.Timestamp < 0 && (!known || k.version < since):
					p.Err = wire.UnsupportedVersion
				}
				if p.Err != wire.None || asked.Timestamp == latestTiered || (p.Offset < 0 && !k.g.legacy) {
					p.Timestamp, p.Offset, p.LeaderEpoch = -1, -1, -1
				}
				topic.Partitions = append(topic.Partitions, kmsg.ListOffsetsResponseTopicPartition{Partition: asked.Partition,
					ErrorCode: int16(p.Err), Timestamp: p.Timestamp, Offset: p.Offset, LeaderEpoch: p.LeaderEpoch})
			}
			r.Topics = append(r.Topics, topic)
		}
		k.answer(r)
	})
}
