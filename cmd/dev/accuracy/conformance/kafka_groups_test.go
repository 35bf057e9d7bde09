package conformance

import (
	"fmt"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// The cases of this file concern the coordinators of groups and transactions.

// listed returns the protocol type, state and type of the case's group, if it passes a filter of states.
func (k *kafka) listed(states ...string) []string {
	for _, g := range ask[*kmsg.ListGroupsResponse](k, &kmsg.ListGroupsRequest{Version: 5, StatesFilter: states}).Groups {
		if g.Group == k.name {
			return []string{g.ProtocolType, g.GroupState, g.GroupType}
		}
	}
	return nil
}

// committed returns the error code and the offset of the case's group.
func (k *kafka) committed() []int64 {
	p := ask[*kmsg.OffsetFetchResponse](k, &kmsg.OffsetFetchRequest{Version: 7, Group: k.name, RequireStable: true,
		Topics: []kmsg.OffsetFetchRequestTopic{{Topic: k.name, Partitions: []int32{0}}}}).Topics[0].Partitions[0]
	return []int64{int64(p.ErrorCode), p.Offset}
}

func (k *kafka) deleteOffset(what, group, topic string) {
	r := ask[*kmsg.OffsetDeleteResponse](k, &kmsg.OffsetDeleteRequest{Group: group,
		Topics: []kmsg.OffsetDeleteRequestTopic{{Topic: topic, Partitions: []kmsg.OffsetDeleteRequestTopicPartition{{}}}}})
	codes := []int16{r.ErrorCode}
	for _, t := range r.Topics {
		codes = append(codes, t.Partitions[0].ErrorCode)
	}
	k.note(what, codes)
}

// commits uses a group without members.
func (k *kafka) commits() {
	k.topic()
	k.coordinator(0)
	commit := func(partition int32) int16 {
		return ask[*kmsg.OffsetCommitResponse](k, &kmsg.OffsetCommitRequest{Version: 7, Group: k.name, Generation: -1,
			Topics: []kmsg.OffsetCommitRequestTopic{{Topic: k.name,
				Partitions: []kmsg.OffsetCommitRequestTopicPartition{{Partition: partition, Offset: 3, LeaderEpoch: -1}}}}}).Topics[0].Partitions[0].ErrorCode
	}
	k.until(func() bool { return commit(0) == 0 })
	k.until(func() bool { return ask[*kmsg.ListGroupsResponse](k, &kmsg.ListGroupsRequest{}).ErrorCode == 0 })
	k.note("missing partition", commit(7))
	k.note("listed", k.listed(), k.listed("Stable"))
	k.note("protocol type", ask[*kmsg.DescribeGroupsResponse](k, &kmsg.DescribeGroupsRequest{Version: 5, Groups: []string{k.name}}).Groups[0].ProtocolType)
	k.deleteOffset("delete of a missing group", "missing", k.name)
	k.deleteOffset("delete of a missing topic", k.name, "missing")
	k.deleteOffset("delete", k.name, k.name)
	k.note("after deleting", k.committed())
	join := func(group, protocolType string) int16 {
		return ask[*kmsg.JoinGroupResponse](k, &kmsg.JoinGroupRequest{Version: 3, Group: group, SessionTimeoutMillis: 30000,
			RebalanceTimeoutMillis: 100, ProtocolType: protocolType, Protocols: []kmsg.JoinGroupRequestProtocol{{Name: "p"}}}).ErrorCode
	}
	k.note("join without a group", join("", "custom"))
	k.note("join with another protocol type", join(k.name, "custom"), join(k.name, "connect"))
	k.note("sync of an unknown member", ask[*kmsg.SyncGroupResponse](k, &kmsg.SyncGroupRequest{Version: 3, Group: k.name, MemberID: "x"}).ErrorCode)
	k.note("leave of an unknown member", ask[*kmsg.LeaveGroupResponse](k, &kmsg.LeaveGroupRequest{Version: 2, Group: k.name, MemberID: "x"}).ErrorCode)
	k.note("coordinator of an unknown type", ask[*kmsg.FindCoordinatorResponse](k, &kmsg.FindCoordinatorRequest{Version: 3, CoordinatorKey: k.name, CoordinatorType: 2}).ErrorCode)
	k.name = "__consumer_offsets"
	k.note("produce", k.send(1, 0, nil, batch(epoch, nil, nil)))
}

// consumer uses the protocol of KIP-848.
func (k *kafka) consumer() {
	k.topic()
	k.coordinator(0)
	beat := func(change func(*kmsg.ConsumerGroupHeartbeatRequest)) (r *kmsg.ConsumerGroupHeartbeatResponse) {
		q := &kmsg.ConsumerGroupHeartbeatRequest{Version: 1, Group: k.name, MemberID: "me", RebalanceTimeoutMillis: 10000,
			SubscribedTopicRegex: new("consum.r"), Topics: []kmsg.ConsumerGroupHeartbeatRequestTopic{}}
		change(q)
		k.until(func() bool {
			r = ask[*kmsg.ConsumerGroupHeartbeatResponse](k, q)
			return !slices.Contains(notYet, r.ErrorCode)
		})
		return r
	}
	type request = kmsg.ConsumerGroupHeartbeatRequest
	k.note("no member id", beat(func(q *request) { q.MemberID = "" }).ErrorCode)
	k.note("no subscription", beat(func(q *request) { q.SubscribedTopicRegex = nil }).ErrorCode)
	k.note("no rebalance timeout", beat(func(q *request) { q.RebalanceTimeoutMillis = -1 }).ErrorCode)
	k.note("invalid pattern", beat(func(q *request) { q.SubscribedTopicRegex = new("(") }).ErrorCode)
	k.note("unknown assignor", beat(func(q *request) { q.ServerAssignor = new("bogus") }).ErrorCode)
	r := &kmsg.ConsumerGroupHeartbeatResponse{}
	k.until(func() bool {
		r = beat(func(q *request) { q.MemberEpoch = r.MemberEpoch })
		return r.Assignment != nil && len(r.Assignment.Topics) > 0
	})
	k.note("assigned", r.ErrorCode, r.HeartbeatIntervalMillis, r.Assignment.Topics[0].Partitions)
	k.note("unknown member", beat(func(q *request) { q.MemberID, q.MemberEpoch = "other", 1 }).ErrorCode)
	groups := ask[*kmsg.ConsumerGroupDescribeResponse](k, &kmsg.ConsumerGroupDescribeRequest{Version: 1, Groups: []string{k.name, "missing"}}).Groups
	for _, g := range groups {
		k.note("describe "+g.Group, g.ErrorCode, g.State, g.AssignorName, len(g.Members))
	}
	k.note("listed", k.listed())
	k.deleteOffset("delete the offset of a subscribed topic", k.name, k.name)
	left := beat(func(q *request) { q.MemberEpoch = -1 })
	k.note("leave", left.ErrorCode, left.MemberEpoch)
}

// exactlyOnce commits offsets in a transaction.
func (k *kafka) exactlyOnce() {
	k.topic()
	k.coordinator(0)
	k.coordinator(1)
	p := k.producer(&k.name)
	k.note("timeout of an hour", ask[*kmsg.InitProducerIDResponse](k, &kmsg.InitProducerIDRequest{Version: 4, TransactionalID: new("slow"),
		TransactionTimeoutMillis: 3_600_000, ProducerID: -1, ProducerEpoch: -1}).ErrorCode)
	add := func(id int64, epoch int16) int16 {
		return ask[*kmsg.AddOffsetsToTxnResponse](k, &kmsg.AddOffsetsToTxnRequest{Version: 3, TransactionalID: k.name, ProducerID: id,
			ProducerEpoch: epoch, Group: k.name}).ErrorCode
	}
	commit := func(topic string) int16 {
		return ask[*kmsg.TxnOffsetCommitResponse](k, &kmsg.TxnOffsetCommitRequest{Version: 3, TransactionalID: k.name, Group: k.name,
			ProducerID: p.ProducerID, ProducerEpoch: p.ProducerEpoch, Generation: -1, Topics: []kmsg.TxnOffsetCommitRequestTopic{{Topic: topic,
				Partitions: []kmsg.TxnOffsetCommitRequestTopicPartition{{Offset: 4, LeaderEpoch: -1}}}}}).Topics[0].Partitions[0].ErrorCode
	}
	k.note("add a missing partition", ask[*kmsg.AddPartitionsToTxnResponse](k, &kmsg.AddPartitionsToTxnRequest{Version: 3, TransactionalID: k.name,
		ProducerID: p.ProducerID, ProducerEpoch: p.ProducerEpoch,
		Topics: []kmsg.AddPartitionsToTxnRequestTopic{{Topic: k.name, Partitions: []int32{5}}}}).Topics[0].Partitions[0].ErrorCode)
	k.note("add offsets of another producer", add(p.ProducerID+99, 0))
	k.note("add offsets in another epoch", add(p.ProducerID, p.ProducerEpoch+1))
	k.note("add offsets", add(p.ProducerID, p.ProducerEpoch))
	k.until(func() bool { return commit(k.name) == 0 })
	k.note("commit to a missing topic", commit("missing"))
	k.note("while open", k.committed())
	list := ask[*kmsg.ListTransactionsResponse](k, &kmsg.ListTransactionsRequest{StateFilters: []string{"Ongoing", "Bogus"}, ProducerIDFilters: []int64{p.ProducerID}})
	k.note("listed", list.ErrorCode, list.UnknownStateFilters, len(list.TransactionStates))
	k.note("end", ask[*kmsg.EndTxnResponse](k, &kmsg.EndTxnRequest{Version: 3, TransactionalID: k.name, ProducerID: p.ProducerID,
		ProducerEpoch: p.ProducerEpoch, Commit: true}).ErrorCode)
	k.until(func() bool { return k.committed()[0] == 0 })
	k.note("after the commit", k.committed())
	for partition := range int32(2) {
		k.note(fmt.Sprint("marker in partition ", partition), ask[*kmsg.WriteTxnMarkersResponse](k, &kmsg.WriteTxnMarkersRequest{Version: 1,
			Markers: []kmsg.WriteTxnMarkersRequestMarker{{ProducerID: p.ProducerID, ProducerEpoch: p.ProducerEpoch,
				Topics: []kmsg.WriteTxnMarkersRequestMarkerTopic{{Topic: k.name, Partitions: []int32{partition}}}}}}).Markers[0].Topics[0].Partitions[0].ErrorCode)
	}
}
