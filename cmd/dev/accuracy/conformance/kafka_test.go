package conformance

import (
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"io"
	"net"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// kafkaVersion is the release whose responses are recorded.
const kafkaVersion = "4.1.0"

func TestKafka(t *testing.T) {
	cases, served := map[string]func(*probe){}, map[string]string{}
	var responses []kafkaResponse
	for name, run := range map[string]func(*kafka){
		"versions": (*kafka).versions, "topics": (*kafka).topics, "produce": (*kafka).produce, "offsets": (*kafka).offsets,
		"idempotence": (*kafka).idempotence, "groups": (*kafka).groups, "configs": (*kafka).configs, "admin": (*kafka).admin,
		"transactions": (*kafka).transactions, "creation": (*kafka).creation, "codecs": (*kafka).codecs,
		"timestamps": (*kafka).timestamps, "commits": (*kafka).commits, "consumer": (*kafka).consumer,
		"exactly-once": (*kafka).exactlyOnce, "security": (*kafka).security, "cluster": (*kafka).cluster,
		"compaction": (*kafka).compaction, "topic-ids": (*kafka).topicIDs,
	} {
		cases[name] = func(p *probe) {
			conn, err := p.dial()
			require.NoError(p, err)
			defer func() { require.NoError(p, conn.Close()) }()
			run(&kafka{p, conn, &responses})
			served = p.observed
		}
	}
	check(t, "kafka", kafkaVersion, cases, "kafka.broker.log.cleaner.backoff.ms=500")
	if *record != "" {
		return
	}
	ours := versionsIn(served)
	for key := range int16(kmsg.MaxKey) {
		name := kmsg.NameForKey(key)
		sent := slices.ContainsFunc(responses, func(r kafkaResponse) bool { return r.key == key })
		assert.True(t, sent || ours[name] == "", "%s is served, but no case sends it", name)
	}
	t.Run("Java parser", func(t *testing.T) { checkWithJava(t, client4, responses) })
}

// versionsIn returns the versions of each request that the broker of a transcript offers.
func versionsIn(transcript map[string]string) map[string]string {
	versions := map[string]string{}
	for item := range strings.FieldsSeq(transcript["versions/offered"]) {
		name, span, _ := strings.Cut(item, ":")
		versions[name] = span
	}
	return versions
}

// kafka is a connection to a broker.
type kafka struct {
	*probe
	conn      net.Conn
	responses *[]kafkaResponse // of all connections of the test
}

// ask sends a request in the version that it has, and reads the response.
func ask[R kmsg.Response](k *kafka, q kmsg.Request) R {
	k.write(q)
	return k.read(q).decode(k.T).(R)
}

func (k *kafka) write(q kmsg.Request) {
	_, err := k.conn.Write(kmsg.NewRequestFormatter(kmsg.FormatterClientID("conformance")).AppendRequest(nil, q, 1))
	require.NoError(k, err)
}

// read returns the response to q, and adds it to k.responses.
func (k *kafka) read(q kmsg.Request) kafkaResponse {
	a := apiVersion{q.Key(), q.GetVersion()}
	var size uint32
	require.NoError(k, binary.Read(k.conn, binary.BigEndian, &size), "%s: %s", k.name, a)
	r := kafkaResponse{a, k.name, make([]byte, size)}
	_, err := io.ReadFull(k.conn, r.data)
	require.NoError(k, err)
	*k.responses = append(*k.responses, r)
	return r
}

func (r kafkaResponse) decode(t *testing.T) kmsg.Response {
	decoded, body := kmsg.ResponseForKey(r.key), r.data[4:]
	decoded.SetVersion(r.version)
	if decoded.IsFlexible() && r.key != kmsg.ApiVersions.Int16() {
		body = body[1:]
	}
	require.NoError(t, decoded.ReadFrom(body))
	return decoded
}

// Errors that say that a broker is not ready yet.
var notYet = []int16{3, 5, 6, 14, 15, 16, 51}

func (k *kafka) create(name string, partitions int32, replicas int16, configs ...string) kmsg.CreateTopicsResponseTopic {
	topic := kmsg.CreateTopicsRequestTopic{Topic: name, NumPartitions: partitions, ReplicationFactor: replicas}
	for c := range slices.Chunk(configs, 2) {
		topic.Configs = append(topic.Configs, kmsg.CreateTopicsRequestTopicConfig{Name: c[0], Value: &c[1]})
	}
	return ask[*kmsg.CreateTopicsResponse](k, &kmsg.CreateTopicsRequest{Version: 5, TimeoutMillis: 30000, Topics: []kmsg.CreateTopicsRequestTopic{topic}}).Topics[0]
}

// topic creates the case's topic and waits for its leader.
func (k *kafka) topic(configs ...string) {
	require.Zero(k, k.create(k.name, 1, 1, configs...).ErrorCode)
	k.until(func() bool { return k.offset(-1, 0).ErrorCode == 0 })
}

func (k *kafka) offset(timestamp int64, isolation int8) kmsg.ListOffsetsResponseTopicPartition {
	return ask[*kmsg.ListOffsetsResponse](k, &kmsg.ListOffsetsRequest{Version: 7, ReplicaID: -1, IsolationLevel: isolation,
		Topics: []kmsg.ListOffsetsRequestTopic{{Topic: k.name,
			Partitions: []kmsg.ListOffsetsRequestTopicPartition{{CurrentLeaderEpoch: -1, Timestamp: timestamp}}}}}).Topics[0].Partitions[0]
}

// epoch is the timestamp of records. It is in the past, within the retention of every case's topic.
const epoch = 946_684_800_000

// batch is a record batch with one record.
func batch(timestamp int64, value []byte, change func(*kmsg.RecordBatch)) []byte {
	record := kmsg.Record{Value: value}
	record.Length = int32(len(record.AppendTo(nil)) - 1)
	b := kmsg.RecordBatch{Magic: 2, FirstTimestamp: timestamp, MaxTimestamp: timestamp, ProducerID: -1, ProducerEpoch: -1, FirstSequence: -1,
		PartitionLeaderEpoch: -1, NumRecords: 1, Records: record.AppendTo(nil)}
	if change != nil {
		change(&b)
	}
	b.Length = int32(len(b.AppendTo(nil)) - 12)
	b.CRC = int32(crc32.Checksum(b.AppendTo(nil)[21:], crc32.MakeTable(crc32.Castagnoli)))
	return b.AppendTo(nil)
}

// send produces a batch and returns the error code and the offset.
func (k *kafka) send(acks int16, partition int32, transaction *string, records []byte) []int64 {
	r := ask[*kmsg.ProduceResponse](k, &kmsg.ProduceRequest{Version: 9, Acks: acks, TimeoutMillis: 30000, TransactionID: transaction,
		Topics: []kmsg.ProduceRequestTopic{{Topic: k.name, Partitions: []kmsg.ProduceRequestTopicPartition{{Partition: partition, Records: records}}}},
	}).Topics[0].Partitions[0]
	return []int64{int64(r.ErrorCode), r.BaseOffset}
}

func (k *kafka) fetch(offset int64, leaderEpoch int32, isolation int8) kmsg.FetchResponseTopicPartition {
	return ask[*kmsg.FetchResponse](k, &kmsg.FetchRequest{Version: 11, ReplicaID: -1, MaxBytes: 1 << 20, SessionEpoch: -1, IsolationLevel: isolation,
		Topics: []kmsg.FetchRequestTopic{{Topic: k.name, Partitions: []kmsg.FetchRequestTopicPartition{
			{FetchOffset: offset, CurrentLeaderEpoch: leaderEpoch, PartitionMaxBytes: 1 << 20}}}}}).Topics[0].Partitions[0]
}

// coordinator waits for the coordinator of a group (kind 0) or a transaction (kind 1) with the case's name.
func (k *kafka) coordinator(kind int8) {
	k.until(func() bool {
		return ask[*kmsg.FindCoordinatorResponse](k, &kmsg.FindCoordinatorRequest{Version: 3, CoordinatorKey: k.name, CoordinatorType: kind}).ErrorCode == 0
	})
}

func (k *kafka) producer(transaction *string) (r *kmsg.InitProducerIDResponse) {
	k.until(func() bool {
		r = ask[*kmsg.InitProducerIDResponse](k, &kmsg.InitProducerIDRequest{Version: 4, TransactionalID: transaction, TransactionTimeoutMillis: 60000,
			ProducerID: -1, ProducerEpoch: -1})
		return !slices.Contains(notYet, r.ErrorCode)
	})
	require.Zero(k, r.ErrorCode)
	return r
}

func (k *kafka) versions() {
	r := ask[*kmsg.ApiVersionsResponse](k, &kmsg.ApiVersionsRequest{Version: 3, ClientSoftwareName: "conformance", ClientSoftwareVersion: "1"})
	var offered []string
	for _, api := range r.ApiKeys {
		offered = append(offered, fmt.Sprintf("%s:%d-%d", kmsg.NameForKey(api.ApiKey), api.MinVersion, api.MaxVersion))
	}
	k.note("offered", strings.Join(offered, " "))
	k.note("invalid software name", ask[*kmsg.ApiVersionsResponse](k, &kmsg.ApiVersionsRequest{Version: 3, ClientSoftwareName: "a b", ClientSoftwareVersion: "1"}).ErrorCode)
}

func (k *kafka) topics() {
	k.topic()
	k.note("exists", k.create(k.name, 1, 1).ErrorCode)
	k.note("invalid name", k.create("a b", 1, 1).ErrorCode)
	k.note("no partitions", k.create("t1", 0, 1).ErrorCode)
	k.note("no replicas", k.create("t2", 1, 0).ErrorCode)
	k.note("too many replicas", k.create("t3", 1, 2).ErrorCode)
	k.note("unknown setting", k.create("t4", 1, 1, "bogus", "1").ErrorCode)
	k.note("invalid setting", k.create("t5", 1, 1, "retention.ms", "soon").ErrorCode)
	k.note("invalid policy", k.create("t6", 1, 1, "cleanup.policy", "never").ErrorCode)
	created := k.create("t.7", -1, -1)
	k.note("defaults", created.ErrorCode, created.NumPartitions, created.ReplicationFactor)
	k.note("colliding name", k.create("t_7", 1, 1).ErrorCode)
	for _, name := range []string{"missing", "a b"} {
		k.note("metadata of "+name, ask[*kmsg.MetadataResponse](k, &kmsg.MetadataRequest{Version: 9, Topics: []kmsg.MetadataRequestTopic{{Topic: &name}}}).Topics[0].ErrorCode)
	}
	for _, count := range []int32{1, 3, 2} {
		k.note(fmt.Sprint("grow to ", count), ask[*kmsg.CreatePartitionsResponse](k, &kmsg.CreatePartitionsRequest{Version: 2, TimeoutMillis: 30000,
			Topics: []kmsg.CreatePartitionsRequestTopic{{Topic: k.name, Count: count}}}).Topics[0].ErrorCode)
	}
	for _, what := range []string{"delete", "delete again"} {
		k.note(what, ask[*kmsg.DeleteTopicsResponse](k, &kmsg.DeleteTopicsRequest{Version: 4, TimeoutMillis: 30000, TopicNames: []string{k.name}}).Topics[0].ErrorCode)
	}
}

func (k *kafka) produce() {
	k.topic("max.message.bytes", "1000", "retention.ms", "-1")
	good := batch(epoch, []byte("a"), nil)
	k.note("first", k.send(-1, 0, nil, good))
	k.note("acks 2", k.send(2, 0, nil, good))
	k.note("missing partition", k.send(1, 5, nil, good))
	k.note("too large", k.send(1, 0, nil, batch(epoch, make([]byte, 2000), nil)))
	damaged := slices.Clone(good)
	damaged[len(damaged)-2]++
	k.note("wrong checksum", k.send(1, 0, nil, damaged))
	k.note("wrong count", k.send(1, 0, nil, batch(epoch, nil, func(b *kmsg.RecordBatch) { b.NumRecords = 2 })))
	k.note("control batch", k.send(1, 0, nil, batch(epoch, nil, func(b *kmsg.RecordBatch) { b.Attributes = 0x20 })))
	k.note("far future", k.send(1, 0, nil, batch(1<<45, nil, nil)))
	k.name += "-compacted"
	k.topic("cleanup.policy", "compact")
	k.note("no key", k.send(1, 0, nil, good))
}

func (k *kafka) offsets() {
	k.topic("retention.ms", "-1")
	for _, t := range []int64{10, 30, 20} {
		k.send(-1, 0, nil, batch(epoch+t, []byte("a"), nil))
	}
	for what, t := range map[string]int64{"latest": -1, "earliest": -2, "max timestamp": -3, "between": epoch + 15, "after all": epoch + 99} {
		r := k.offset(t, 0)
		k.note(what, r.ErrorCode, r.Offset, r.Timestamp)
	}
	fetch := func(what string, offset int64, leaderEpoch int32) {
		r := k.fetch(offset, leaderEpoch, 0)
		k.note(what, r.ErrorCode, r.HighWatermark, r.LogStartOffset, len(r.RecordBatches))
	}
	fetch("fetch", 1, -1)
	fetch("fetch at the end", 3, -1)
	fetch("fetch past the end", 4, -1)
	fetch("fetch with a later epoch", 0, 9)
	for _, offset := range []int64{9, 2, 1} {
		r := ask[*kmsg.DeleteRecordsResponse](k, &kmsg.DeleteRecordsRequest{Version: 2, TimeoutMillis: 30000, Topics: []kmsg.DeleteRecordsRequestTopic{
			{Topic: k.name, Partitions: []kmsg.DeleteRecordsRequestTopicPartition{{Offset: offset}}}}}).Topics[0].Partitions[0]
		k.note(fmt.Sprint("delete before ", offset), r.ErrorCode, r.LowWatermark)
	}
	k.note("earliest after deleting", k.offset(-2, 0).Offset)
	fetch("fetch what is deleted", 0, -1)
}

func (k *kafka) idempotence() {
	k.topic("retention.ms", "-1")
	id := k.producer(nil).ProducerID
	for _, step := range []struct {
		what     string
		epoch    int16
		sequence int32
	}{{"first", 0, 0}, {"second", 0, 1}, {"repeated", 0, 0}, {"gap", 0, 5}, {"new epoch with a gap", 1, 3}, {"new epoch", 1, 0}, {"old epoch", 0, 2}} {
		k.note(step.what, k.send(-1, 0, nil, batch(epoch, nil, func(b *kmsg.RecordBatch) {
			b.ProducerID, b.ProducerEpoch, b.FirstSequence = id, step.epoch, step.sequence
		})))
	}
	r := ask[*kmsg.DescribeProducersResponse](k, &kmsg.DescribeProducersRequest{Topics: []kmsg.DescribeProducersRequestTopic{{Topic: k.name, Partitions: []int32{0}}}})
	active := r.Topics[0].Partitions[0].ActiveProducers[0]
	k.note("described", active.ProducerEpoch, active.LastSequence, active.CurrentTxnStartOffset)
}

func (k *kafka) groups() {
	k.topic()
	k.coordinator(0)
	join := func(member string, timeout int32) (r *kmsg.JoinGroupResponse) {
		k.until(func() bool {
			r = ask[*kmsg.JoinGroupResponse](k, &kmsg.JoinGroupRequest{Version: 5, Group: k.name, MemberID: member, SessionTimeoutMillis: timeout,
				RebalanceTimeoutMillis: 10000, ProtocolType: "custom", Protocols: []kmsg.JoinGroupRequestProtocol{{Name: "p"}}})
			return !slices.Contains(notYet, r.ErrorCode)
		})
		return r
	}
	first := join("", 30000)
	me := first.MemberID
	k.note("join without an id", first.ErrorCode)
	k.note("join with a short timeout", join("", 1).ErrorCode)
	k.note("join with an unknown id", join("unknown", 30000).ErrorCode)
	joined := join(me, 30000)
	k.note("join", joined.ErrorCode, joined.Generation, joined.LeaderID == me, len(joined.Members))
	synced := ask[*kmsg.SyncGroupResponse](k, &kmsg.SyncGroupRequest{Version: 3, Group: k.name, Generation: 1, MemberID: me,
		GroupAssignment: []kmsg.SyncGroupRequestGroupAssignment{{MemberID: me, MemberAssignment: []byte("all")}}})
	k.note("sync", synced.ErrorCode, string(synced.MemberAssignment))
	k.note("heartbeat of another generation", ask[*kmsg.HeartbeatResponse](k, &kmsg.HeartbeatRequest{Version: 3, Group: k.name, Generation: 7, MemberID: me}).ErrorCode)
	commit := func(what, member string, generation int32, topic string, metadata []byte) {
		k.note(what, ask[*kmsg.OffsetCommitResponse](k, &kmsg.OffsetCommitRequest{Version: 7, Group: k.name, Generation: generation, MemberID: member,
			Topics: []kmsg.OffsetCommitRequestTopic{{Topic: topic, Partitions: []kmsg.OffsetCommitRequestTopicPartition{
				{Offset: 5, LeaderEpoch: -1, Metadata: new(string(metadata))}}}}}).Topics[0].Partitions[0].ErrorCode)
	}
	commit("commit", me, 1, k.name, []byte("note"))
	commit("commit of an outsider", "", -1, k.name, nil)
	commit("commit to a missing topic", me, 1, "missing", nil)
	commit("commit with long metadata", me, 1, k.name, make([]byte, 5000))
	for _, p := range ask[*kmsg.OffsetFetchResponse](k, &kmsg.OffsetFetchRequest{Version: 7, Group: k.name,
		Topics: []kmsg.OffsetFetchRequestTopic{{Topic: k.name, Partitions: []int32{0, 1}}}}).Topics[0].Partitions {
		k.note(fmt.Sprint("committed ", p.Partition), p.ErrorCode, p.Offset, *p.Metadata)
	}
	look := func(when string) {
		g := ask[*kmsg.DescribeGroupsResponse](k, &kmsg.DescribeGroupsRequest{Version: 5, Groups: []string{k.name}}).Groups[0]
		k.note("describe "+when, g.ErrorCode, g.State, g.ProtocolType, g.Protocol, len(g.Members))
		k.note("delete "+when, ask[*kmsg.DeleteGroupsResponse](k, &kmsg.DeleteGroupsRequest{Version: 2, Groups: []string{k.name}}).Groups[0].ErrorCode)
	}
	look("with a member")
	k.note("leave", ask[*kmsg.LeaveGroupResponse](k, &kmsg.LeaveGroupRequest{Version: 2, Group: k.name, MemberID: me}).ErrorCode)
	look("when empty")
	look("when gone")
}

func (k *kafka) configs() {
	k.topic("retention.ms", "1000000")
	describe := func(topic string, names ...string) kmsg.DescribeConfigsResponseResource {
		return ask[*kmsg.DescribeConfigsResponse](k, &kmsg.DescribeConfigsRequest{Version: 4, Resources: []kmsg.DescribeConfigsRequestResource{
			{ResourceType: kmsg.ConfigResourceTypeTopic, ResourceName: topic, ConfigNames: names}}}).Resources[0]
	}
	for _, name := range []string{"retention.ms", "cleanup.policy", "segment.bytes", "max.message.bytes", "compression.type", "message.timestamp.type"} {
		for _, c := range describe(k.name, name).Configs {
			k.note(name, *c.Value, c.Source)
		}
	}
	k.note("missing topic", describe("missing").ErrorCode)
	alter := func(what string, op kmsg.IncrementalAlterConfigOp, name, value string) {
		k.note(what, ask[*kmsg.IncrementalAlterConfigsResponse](k, &kmsg.IncrementalAlterConfigsRequest{Version: 1,
			Resources: []kmsg.IncrementalAlterConfigsRequestResource{{ResourceType: kmsg.ConfigResourceTypeTopic, ResourceName: k.name,
				Configs: []kmsg.IncrementalAlterConfigsRequestResourceConfig{{Name: name, Op: op, Value: &value}}}}}).Resources[0].ErrorCode)
	}
	alter("set an unknown one", kmsg.IncrementalAlterConfigOpSet, "bogus", "1")
	alter("set an invalid value", kmsg.IncrementalAlterConfigOpSet, "min.insync.replicas", "0")
	alter("append to a number", kmsg.IncrementalAlterConfigOpAppend, "retention.ms", "1")
	alter("append", kmsg.IncrementalAlterConfigOpAppend, "cleanup.policy", "compact")
	policy := func() string { return *describe(k.name, "cleanup.policy").Configs[0].Value }
	k.until(func() bool { return policy() != "delete" })
	k.note("appended", policy())
}

func (k *kafka) admin() {
	k.topic()
	cluster := ask[*kmsg.DescribeClusterResponse](k, &kmsg.DescribeClusterRequest{})
	k.note("cluster", cluster.ErrorCode, len(cluster.Brokers))
	k.note("ACLs", ask[*kmsg.DescribeACLsResponse](k, &kmsg.DescribeACLsRequest{Version: 2, ResourceType: 1, ResourcePatternType: 1, Operation: 1, PermissionType: 1}).ErrorCode)
	k.note("elect the leader", ask[*kmsg.ElectLeadersResponse](k, &kmsg.ElectLeadersRequest{Version: 2, TimeoutMillis: 30000,
		Topics: []kmsg.ElectLeadersRequestTopic{{Topic: k.name, Partitions: []int32{0}}}}).Topics[0].Partitions[0].ErrorCode)
	for what, replicas := range map[string][]int32{"reassign to a missing broker": {99}, "cancel no reassignment": nil} {
		k.note(what, ask[*kmsg.AlterPartitionAssignmentsResponse](k, &kmsg.AlterPartitionAssignmentsRequest{TimeoutMillis: 30000,
			Topics: []kmsg.AlterPartitionAssignmentsRequestTopic{{Topic: k.name,
				Partitions: []kmsg.AlterPartitionAssignmentsRequestTopicPartition{{Replicas: replicas}}}}}).Topics[0].Partitions[0].ErrorCode)
	}
	dir := ask[*kmsg.DescribeLogDirsResponse](k, &kmsg.DescribeLogDirsRequest{Version: 2, Topics: []kmsg.DescribeLogDirsRequestTopic{{Topic: k.name, Partitions: []int32{0}}}}).Dirs[0]
	k.note("log directory", dir.ErrorCode, len(dir.Topics), dir.Topics[0].Partitions[0].Size)
	k.note("credentials of an unknown user", ask[*kmsg.DescribeUserSCRAMCredentialsResponse](k, &kmsg.DescribeUserSCRAMCredentialsRequest{
		Users: []kmsg.DescribeUserSCRAMCredentialsRequestUser{{Name: "nobody"}}}).Results[0].ErrorCode)
}

func (k *kafka) transactions() {
	k.topic("retention.ms", "-1")
	k.coordinator(1)
	p := k.producer(&k.name)
	end := func(commit bool) int16 {
		return ask[*kmsg.EndTxnResponse](k, &kmsg.EndTxnRequest{Version: 3, TransactionalID: k.name, ProducerID: p.ProducerID,
			ProducerEpoch: p.ProducerEpoch, Commit: commit}).ErrorCode
	}
	records := batch(epoch, nil, func(b *kmsg.RecordBatch) {
		b.Attributes, b.ProducerID, b.ProducerEpoch, b.FirstSequence = 0x10, p.ProducerID, p.ProducerEpoch, 0
	})
	k.note("commit nothing", end(true))
	k.note("add a partition", ask[*kmsg.AddPartitionsToTxnResponse](k, &kmsg.AddPartitionsToTxnRequest{Version: 3, TransactionalID: k.name,
		ProducerID: p.ProducerID, ProducerEpoch: p.ProducerEpoch,
		Topics: []kmsg.AddPartitionsToTxnRequestTopic{{Topic: k.name, Partitions: []int32{0}}}}).Topics[0].Partitions[0].ErrorCode)
	k.note("produce", k.send(-1, 0, &k.name, records))
	k.note("ends while open", k.offset(-1, 0).Offset, k.offset(-1, 1).Offset)
	for _, s := range ask[*kmsg.DescribeTransactionsResponse](k, &kmsg.DescribeTransactionsRequest{TransactionalIDs: []string{k.name, "missing"}}).TransactionStates {
		k.note("describe "+s.TransactionalID, s.ErrorCode, s.State, len(s.Topics))
	}
	k.note("abort", end(false))
	k.until(func() bool { return k.offset(-1, 1).Offset > 0 })
	r := k.fetch(0, -1, 1)
	k.note("fetch after the abort", r.LastStableOffset, len(r.AbortedTransactions))
	k.note("next epoch", k.producer(&k.name).ProducerEpoch-p.ProducerEpoch)
	k.note("fenced", end(true))
}
