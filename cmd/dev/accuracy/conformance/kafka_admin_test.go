package conformance

import (
	"fmt"
	"strings"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// The cases of this file concern administration.

func (k *kafka) creation() {
	k.topic()
	create := func(what string, dry bool, topics ...kmsg.CreateTopicsRequestTopic) {
		r := ask[*kmsg.CreateTopicsResponse](k, &kmsg.CreateTopicsRequest{Version: 5, TimeoutMillis: 30000, ValidateOnly: dry, Topics: topics})
		k.note(what, len(r.Topics), r.Topics[0].ErrorCode)
	}
	named := func(name string, partitions int32) kmsg.CreateTopicsRequestTopic {
		return kmsg.CreateTopicsRequestTopic{Topic: name, NumPartitions: partitions, ReplicationFactor: 1}
	}
	remove := func(name string) int16 {
		return ask[*kmsg.DeleteTopicsResponse](k, &kmsg.DeleteTopicsRequest{Version: 4, TimeoutMillis: 30000, TopicNames: []string{name}}).Topics[0].ErrorCode
	}
	create("named twice", false, named("twice", 1), named("twice", 1))
	create("validate an existing one", true, named(k.name, 1))
	create("validate 1500 partitions", true, named("ghost", 1500))
	k.note("delete what was validated", remove("ghost"))
	create("two underscores", false, named("__x", 1))
	create("one broker twice", false, kmsg.CreateTopicsRequestTopic{Topic: "doubled", NumPartitions: -1, ReplicationFactor: -1,
		ReplicaAssignment: []kmsg.CreateTopicsRequestTopicReplicaAssignment{{Replicas: []int32{1, 1}}}})
	long := strings.Repeat("n", 245)
	k.note("a long name again", k.create(long, 1, 1).ErrorCode, remove(long), k.create(long, 1, 1).ErrorCode)
	k.note("unknown codec", k.create("t8", 1, 1, "compression.type", "bogus").ErrorCode)
	k.note("by metadata", ask[*kmsg.MetadataResponse](k, &kmsg.MetadataRequest{Version: 9, AllowAutoTopicCreation: true,
		Topics: []kmsg.MetadataRequestTopic{{Topic: new("automatic")}}}).Topics[0].ErrorCode)
	k.note("grow a missing one", ask[*kmsg.CreatePartitionsResponse](k, &kmsg.CreatePartitionsRequest{Version: 2, TimeoutMillis: 30000,
		Topics: []kmsg.CreatePartitionsRequestTopic{{Topic: "missing", Count: 2}}}).Topics[0].ErrorCode)
	k.note("number of settings", len(ask[*kmsg.DescribeConfigsResponse](k, &kmsg.DescribeConfigsRequest{Version: 4,
		Resources: []kmsg.DescribeConfigsRequestResource{{ResourceType: kmsg.ConfigResourceTypeTopic, ResourceName: k.name}}}).Resources[0].Configs))
}

func (k *kafka) cluster() {
	k.topic("retention.ms", "-1")
	k.send(-1, 0, nil, batch(epoch, nil, nil))
	for what, p := range map[string]kmsg.OffsetForLeaderEpochRequestTopicPartition{"the first epoch": {}, "a later epoch": {LeaderEpoch: 5},
		"an unknown current epoch": {CurrentLeaderEpoch: 5}, "a missing partition": {Partition: 5}} {
		r := ask[*kmsg.OffsetForLeaderEpochResponse](k, &kmsg.OffsetForLeaderEpochRequest{Version: 4, ReplicaID: -1,
			Topics: []kmsg.OffsetForLeaderEpochRequestTopic{{Topic: k.name, Partitions: []kmsg.OffsetForLeaderEpochRequestTopicPartition{p}}}}).Topics[0].Partitions[0]
		k.note("end of "+what, r.ErrorCode, r.LeaderEpoch, r.EndOffset)
	}
	replace := func(what string, kind kmsg.ConfigResourceType, resource, name, value string) {
		k.note(what, ask[*kmsg.AlterConfigsResponse](k, &kmsg.AlterConfigsRequest{Version: 2, Resources: []kmsg.AlterConfigsRequestResource{
			{ResourceType: kind, ResourceName: resource, Configs: []kmsg.AlterConfigsRequestResourceConfig{{Name: name, Value: &value}}}}}).Resources[0].ErrorCode)
	}
	replace("replace settings", kmsg.ConfigResourceTypeTopic, k.name, "retention.ms", "-1")
	replace("replace by an unknown setting", kmsg.ConfigResourceTypeTopic, k.name, "bogus", "1")
	replace("replace those of a missing topic", kmsg.ConfigResourceTypeTopic, "missing", "retention.ms", "1")
	replace("a dynamic broker setting", kmsg.ConfigResourceTypeBroker, "1", "log.cleaner.threads", "2")
	replace("a static broker setting", kmsg.ConfigResourceTypeBroker, "1", "auto.create.topics.enable", "false")
	for _, topic := range []string{"__cluster_metadata", k.name} {
		r := ask[*kmsg.DescribeQuorumResponse](k, &kmsg.DescribeQuorumRequest{Version: 1,
			Topics: []kmsg.DescribeQuorumRequestTopic{{Topic: topic, Partitions: []kmsg.DescribeQuorumRequestTopicPartition{{}}}}})
		k.note("quorum of "+topic, r.ErrorCode, r.Topics[0].Partitions[0].ErrorCode, r.Topics[0].Partitions[0].HighWatermark > 0)
	}
	moves := ask[*kmsg.ListPartitionReassignmentsResponse](k, &kmsg.ListPartitionReassignmentsRequest{TimeoutMillis: 30000})
	k.note("reassignments", moves.ErrorCode, len(moves.Topics))
	k.note("controller endpoints", ask[*kmsg.DescribeClusterResponse](k, &kmsg.DescribeClusterRequest{Version: 1, EndpointType: 2}).ErrorCode)
	k.note("elect in a missing topic", ask[*kmsg.ElectLeadersResponse](k, &kmsg.ElectLeadersRequest{Version: 2, TimeoutMillis: 30000,
		Topics: []kmsg.ElectLeadersRequestTopic{{Topic: "missing", Partitions: []int32{0}}}}).Topics[0].Partitions[0].ErrorCode)
	k.note("producers of a missing topic", ask[*kmsg.DescribeProducersResponse](k, &kmsg.DescribeProducersRequest{
		Topics: []kmsg.DescribeProducersRequestTopic{{Topic: "missing", Partitions: []int32{0}}}}).Topics[0].Partitions[0].ErrorCode)
	k.name = "missing"
	k.note("fetch and offset", k.fetch(0, -1, 0).ErrorCode, k.offset(-1, 0).ErrorCode)
}

func (k *kafka) security() {
	k.note("create an ACL", ask[*kmsg.CreateACLsResponse](k, &kmsg.CreateACLsRequest{Version: 2, Creations: []kmsg.CreateACLsRequestCreation{
		{ResourceType: 2, ResourceName: "t", ResourcePatternType: 3, Principal: "User:a", Host: "*", Operation: 3, PermissionType: 3}}}).Results[0].ErrorCode)
	k.note("delete ACLs", ask[*kmsg.DeleteACLsResponse](k, &kmsg.DeleteACLsRequest{Version: 2, Filters: []kmsg.DeleteACLsRequestFilter{
		{ResourceType: 1, ResourcePatternType: 1, Operation: 1, PermissionType: 1}}}).Results[0].ErrorCode)
	for _, iterations := range []int32{1, 4096} {
		k.note(fmt.Sprint("credential with iterations ", iterations), ask[*kmsg.AlterUserSCRAMCredentialsResponse](k, &kmsg.AlterUserSCRAMCredentialsRequest{
			Upsertions: []kmsg.AlterUserSCRAMCredentialsRequestUpsertion{{Name: "app", Mechanism: 1, Iterations: iterations, Salt: []byte("salt"),
				SaltedPassword: make([]byte, 32)}}}).Results[0].ErrorCode)
	}
	var described kmsg.DescribeUserSCRAMCredentialsResponseResult
	k.until(func() bool {
		described = ask[*kmsg.DescribeUserSCRAMCredentialsResponse](k, &kmsg.DescribeUserSCRAMCredentialsRequest{
			Users: []kmsg.DescribeUserSCRAMCredentialsRequestUser{{Name: "app"}}}).Results[0]
		return described.ErrorCode == 0
	})
	k.note("described", described.CredentialInfos[0].Mechanism, described.CredentialInfos[0].Iterations)
	for _, what := range []string{"delete the credential", "delete it again"} {
		k.note(what, ask[*kmsg.AlterUserSCRAMCredentialsResponse](k, &kmsg.AlterUserSCRAMCredentialsRequest{
			Deletions: []kmsg.AlterUserSCRAMCredentialsRequestDeletion{{Name: "app", Mechanism: 1}}}).Results[0].ErrorCode)
	}
	k.note("token before a handshake", ask[*kmsg.SASLAuthenticateResponse](k, &kmsg.SASLAuthenticateRequest{Version: 1}).ErrorCode)
	conn, err := k.dial()
	require.NoError(k, err)
	fresh := &kafka{k.probe, conn, k.responses}
	k.note("handshake", ask[*kmsg.SASLHandshakeResponse](fresh, &kmsg.SASLHandshakeRequest{Version: 1, Mechanism: "PLAIN"}).ErrorCode)
	require.NoError(k, conn.Close())
}
