package kafka

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// metadataTopic is the log of the KRaft quorum.
const metadataTopic = "__cluster_metadata"

// describeQuorum is kafka-metadata-quorum.
func (k *call) describeQuorum(q *kmsg.DescribeQuorumRequest) {
	k.c.look(func() {
		r := kmsg.NewPtrDescribeQuorumResponse()
		for _, t := range q.Topics {
			topic := kmsg.DescribeQuorumResponseTopic{Topic: t.Topic}
			for _, p := range t.Partitions {
				part := kmsg.DescribeQuorumResponseTopicPartition{Partition: p.Partition, ErrorCode: int16(wire.UnknownTopicOrPartition)}
				if t.Topic == metadataTopic && p.Partition == 0 {
					part = k.g.quorumState()
				}
				topic.Partitions = append(topic.Partitions, part)
			}
			r.Topics = append(r.Topics, topic)
		}
		k.answer(r)
	})
}

func (g *Gateway) quorumState() (p kmsg.DescribeQuorumResponseTopicPartition) {
	node := g.c.Controller()
	if node == nil {
		p.ErrorCode, p.LeaderID = int16(wire.NotLeaderOrFollower), -1
		return p
	}
	leader := node.Raft()
	p.LeaderID, p.LeaderEpoch, p.HighWatermark = leader.Leader(), leader.Epoch(), leader.HW()
	state := func(id int32, end, fetched int64) kmsg.DescribeQuorumResponseTopicPartitionReplicaState {
		s := kmsg.DescribeQuorumResponseTopicPartitionReplicaState{ReplicaID: id, LogEndOffset: end, LastFetchTimestamp: fetched, LastCaughtUpTimestamp: -1}
		if end >= p.HighWatermark {
			s.LastCaughtUpTimestamp = fetched
		}
		return s
	}
	p.CurrentVoters = append(p.CurrentVoters, state(p.LeaderID, leader.End(), g.wall()))
	leader.Progress(func(id int32, end int64, fetched sim.Time) {
		p.CurrentVoters = append(p.CurrentVoters, state(id, end, g.W.Epoch+int64(fetched/sim.Millisecond)))
	})
	for id := range int32(len(g.Doors())) { // the leader does not keep track of observers, so they speak for themselves
		if b := g.c.Broker(id + 1); b != nil && b.Serving() && !b.Node().Voter() {
			p.Observers = append(p.Observers, state(id+1, b.Node().Raft().End(), -1))
		}
	}
	return p
}
