package kafka

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	model "github.com/mqsim/mqsim/models/kafka"
)

// api is a kind of request with the versions that are offered.
type api struct {
	key      kmsg.Key
	min, max int16
	serve    func(*call, kmsg.Request)

	since    string // the first release that offers it
	max4     int16  // the highest version from release 4.0 on, if that is another one
	min4     int16  // the lowest version from release 4.0 on, if that is another one (KIP-896)
	kraft    bool   // only clusters with KRaft offer it
	consumer bool   // only clusters with the consumer protocol do
	revised  bool   // its responses have changed since recordings of revision 1
}

// table lists all requests that clients may send. ApiVersions is derived from it, and each has a file of its name.
// Newer versions of Produce, OffsetCommit and OffsetFetch name topics by their ids, and newer ones of the
// transactional requests need transaction.version 2; clients do without.
func table() []api {
	return []api{
		{key: kmsg.Produce, min: 3, max: 11, serve: on((*call).produce)},
		{key: kmsg.Fetch, min: 4, max: 12, serve: on((*call).fetch)}, // see also fetchVersions
		{key: kmsg.ListOffsets, min: 1, max: 9, max4: 10, serve: on((*call).listOffsets)},
		{key: kmsg.Metadata, max: 12, max4: 13, serve: on((*call).metadata)},
		{key: kmsg.OffsetCommit, min: 2, max: 9, serve: on((*call).commit)},
		{key: kmsg.OffsetFetch, min: 1, max: 9, serve: on((*call).fetchOffsets)},
		{key: kmsg.FindCoordinator, max: 5, serve: on((*call).findCoordinator)},
		{key: kmsg.JoinGroup, max: 9, serve: on((*call).join)},
		{key: kmsg.Heartbeat, max: 4, serve: on((*call).heartbeat)},
		{key: kmsg.LeaveGroup, max: 5, serve: on((*call).leave)},
		{key: kmsg.SyncGroup, max: 5, serve: on((*call).sync)},
		{key: kmsg.DescribeGroups, max: 5, max4: 6, serve: on((*call).describeGroups), revised: true},
		{key: kmsg.ListGroups, max: 5, serve: on((*call).listGroups), revised: true},
		{key: kmsg.SASLHandshake, max: 1, serve: on((*call).saslHandshake)},
		{key: kmsg.ApiVersions, max: 4, serve: on((*call).apiVersions), revised: true},
		{key: kmsg.CreateTopics, min4: 2, max: 7, serve: on((*call).createTopics), revised: true},
		{key: kmsg.DeleteTopics, min4: 1, max: 6, serve: on((*call).deleteTopics), revised: true},
		{key: kmsg.DeleteRecords, max: 2, serve: on((*call).deleteRecords), since: "0.11"},
		{key: kmsg.InitProducerID, max: 5, serve: on((*call).initProducerID), since: "0.11"},
		{key: kmsg.OffsetForLeaderEpoch, min: 2, max: 4, serve: on((*call).epochEnds)},
		{key: kmsg.AddPartitionsToTxn, max: 3, serve: on((*call).addPartitions), since: "0.11"},
		{key: kmsg.AddOffsetsToTxn, max: 4, serve: on((*call).addOffsets), since: "0.11"},
		{key: kmsg.EndTxn, max: 4, serve: on((*call).endTxn), since: "0.11"},
		{key: kmsg.WriteTxnMarkers, min4: 1, max: 1, serve: on((*call).writeTxnMarkers), since: "0.11"},
		{key: kmsg.TxnOffsetCommit, max: 4, serve: on((*call).commitInTxn), since: "0.11"},
		{key: kmsg.DescribeACLs, min4: 1, max: 3, serve: on((*call).describeACLs), since: "0.11"},
		{key: kmsg.CreateACLs, min4: 1, max: 3, serve: on((*call).createACLs), since: "0.11"},
		{key: kmsg.DeleteACLs, min4: 1, max: 3, serve: on((*call).deleteACLs), since: "0.11"},
		{key: kmsg.DescribeConfigs, min4: 1, max: 4, serve: on((*call).describeConfigs), revised: true},
		{key: kmsg.AlterConfigs, max: 2, serve: on((*call).replaceConfigs), revised: true},
		{key: kmsg.DescribeLogDirs, min4: 1, max: 4, serve: on((*call).describeLogDirs), since: "1.0"},
		{key: kmsg.SASLAuthenticate, max: 2, serve: on((*call).saslAuthenticate)},
		{key: kmsg.CreatePartitions, max: 3, serve: on((*call).createPartitions), kraft: true, revised: true},
		{key: kmsg.DeleteGroups, max: 2, serve: on((*call).deleteGroups)},
		{key: kmsg.ElectLeaders, max: 2, serve: on((*call).electLeaders)},
		{key: kmsg.IncrementalAlterConfigs, max: 1, serve: on((*call).alterConfigs), revised: true},
		{key: kmsg.AlterPartitionAssignments, serve: on((*call).reassign), kraft: true},
		{key: kmsg.ListPartitionReassignments, serve: on((*call).listReassignments), kraft: true},
		{key: kmsg.OffsetDelete, serve: on((*call).deleteOffsets)},
		{key: kmsg.DescribeUserSCRAMCredentials, serve: on((*call).describeCredentials), since: "2.7"},
		{key: kmsg.AlterUserSCRAMCredentials, serve: on((*call).alterCredentials), since: "2.7"},
		{key: kmsg.DescribeQuorum, max: 1, serve: on((*call).describeQuorum), kraft: true},
		{key: kmsg.DescribeCluster, max: 1, serve: on((*call).describeCluster), since: "2.8"},
		{key: kmsg.DescribeProducers, serve: on((*call).describeProducers), since: "2.8"},
		{key: kmsg.DescribeTransactions, serve: on((*call).describeTransactions), since: "3.0"},
		{key: kmsg.ListTransactions, max: 1, serve: on((*call).listTransactions), since: "3.0"},
		{key: kmsg.ConsumerGroupHeartbeat, max: 1, serve: on((*call).consumerHeartbeat), consumer: true},
		{key: kmsg.ConsumerGroupDescribe, max: 1, serve: on((*call).describeConsumerGroups), consumer: true, revised: true},
	}
}

// on makes a method for one kind of request one for any.
func on[T kmsg.Request](serve func(*call, T)) func(*call, kmsg.Request) {
	return func(k *call, r kmsg.Request) { serve(k, r.(T)) }
}

// offered returns the rows of the table that a cluster offers, with the versions of its release.
func offered(c *model.Cluster) map[kmsg.Key]*api {
	out := map[kmsg.Key]*api{}
	for _, a := range table() {
		if (a.consumer && !c.ServesConsumerProtocol()) || (a.kraft && !c.KRaft()) || (a.since != "" && !c.AtLeast(a.since)) {
			continue
		}
		if c.AtLeast("4.0") {
			a.min, a.max = max(a.min, a.min4), max(a.max, a.max4)
		}
		out[a.key] = &a
	}
	return out
}
