package conformance

import (
	"encoding/json"
	"fmt"
	"io"
	"reflect"
	"regexp"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/serve"
)

// survey collects the responses of four brokers to every request that they advertise, in every version. Only one of them
// is the leader or the coordinator that a request needs, and one has no replica of the partition.
type survey struct {
	*testing.T
	server    *serve.Server
	served    []apiVersion
	ids       map[string][16]byte // of the topics that exist
	responses []kafkaResponse
}

// existing names the topic, the group and the transaction of a survey.
const existing = "orders"

func newSurvey(t *testing.T, set ...string) *survey {
	server, err := serve.Start(serve.Options{Brokers: 4, Virtual: true, Topics: map[string]int{existing: 1}, Set: set})
	require.NoError(t, err)
	t.Cleanup(server.Discard)
	s := &survey{T: t, server: server}
	k := s.connect(0, existing)
	for _, api := range ask[*kmsg.ApiVersionsResponse](k, &kmsg.ApiVersionsRequest{}).ApiKeys {
		for version := api.MinVersion; version <= api.MaxVersion; version++ {
			if a := (apiVersion{api.ApiKey, version}); a.key == kmsg.Produce.Int16() && version < 3 {
				s.requireRefusal(a) // advertised only for librdkafka, as by a real broker (KAFKA-18659)
			} else {
				s.served = append(s.served, a)
			}
		}
	}
	s.ids = map[string][16]byte{existing: k.topicID()}
	k.coordinator(0)
	k.coordinator(1)
	return s
}

func (s *survey) connect(broker int, situation string) *kafka {
	conn, err := s.server.DialContext(s.Context(), "tcp", s.server.Addresses()[broker])
	require.NoError(s, err)
	require.NoError(s, conn.SetDeadline(time.Now().Add(time.Minute)))
	return &kafka{&probe{T: s.T, name: situation}, conn, &s.responses}
}

func (s *survey) requireRefusal(a apiVersion) {
	k := s.connect(0, "refused")
	k.write(s.requestAbout(a, existing, maxDepth))
	_, err := k.conn.Read(make([]byte, 1))
	require.ErrorIs(s, err, io.EOF, "%s", a)
}

// requestAbout returns a request in which every topic, group and transaction has the given name. Below depth, its
// fields are null or empty.
func (s *survey) requestAbout(a apiVersion, name string, depth int) kmsg.Request {
	q := kmsg.RequestForKey(a.key)
	filler{text: name, fields: map[string]any{
		"Records": batch(time.Now().UnixMilli(), []byte("a"), nil), "MaxBytes": 1 << 20, "PartitionMaxBytes": 1 << 20,
		"TimeoutMillis": 1000, "SessionTimeoutMillis": 10000, "RebalanceTimeoutMillis": 100, "TransactionTimeoutMillis": 10000,
		"CurrentLeaderEpoch": -1, "LastFetchedEpoch": -1, "SessionEpoch": -1, "Generation": -1, "ProducerID": -1, "ProducerEpoch": -1,
		"ResourceType": kmsg.ConfigResourceTypeTopic, "EndpointType": 1,
	}}.fill(reflect.ValueOf(q).Elem(), depth)
	switch q := q.(type) {
	case *kmsg.ProduceRequest:
		q.Acks = -1 // 0 has no response
	case *kmsg.FetchRequest:
		for i := range q.Topics {
			q.Topics[i].TopicID = s.ids[name]
		}
	case *kmsg.JoinGroupRequest:
		q.MemberID = ""
	}
	q.SetVersion(a.version)
	return q
}

func (s *survey) run() {
	s.askAll("unknown names", "unknown", maxDepth)
	s.askAll("invalid names", "", maxDepth)
	s.askAll("empty requests", "", 0)
	s.askAll("empty list elements", "other", 1)
	s.askAll("existing names", existing, maxDepth)
	s.moveLeader()
	s.askAll("after a leader change", existing, maxDepth)
}

// askAll sends every request to every broker. Each has a new connection, because some errors close it.
func (s *survey) askAll(situation, name string, depth int) {
	for _, a := range s.served {
		about := name
		if key := kmsg.Key(a.key); name != "" && (key == kmsg.DeleteTopics || (key == kmsg.Metadata && name != existing)) {
			about += "-2" // they would delete or create the topic of the other requests
		}
		for broker := range s.server.Addresses() {
			k := s.connect(broker, situation)
			ask[kmsg.Response](k, s.requestAbout(a, about, depth))
			require.NoError(s, k.conn.Close())
		}
	}
}

// moveLeader restarts the leader gracefully, and then asks it as a client that has not noticed.
func (s *survey) moveLeader() {
	metadata := ask[*kmsg.MetadataResponse](s.connect(0, existing), &kmsg.MetadataRequest{Version: 9,
		Topics: []kmsg.MetadataRequestTopic{{Topic: new(existing)}}})
	old := metadata.Topics[0].Partitions[0]
	require.NoError(s, s.server.Order(serve.Command{Do: "stop", Hosts: []string{"primary"}, With: map[string]string{"duration": "10s"}}))
	(&probe{T: s.T, name: "the restart"}).until(func() bool {
		state, err := s.server.State()
		return err == nil && state.Healthy
	})
	k := s.connect(int(old.Leader)-1, "the old leader responds")
	for _, a := range s.versionsOf(kmsg.Produce, kmsg.Fetch) {
		q, want := s.requestAbout(a, existing, maxDepth), wire.NotLeaderOrFollower
		if fetch, ok := q.(*kmsg.FetchRequest); ok {
			if a.version < 9 { // it has no leader epoch (KIP-320)
				continue
			}
			fetch.Topics[0].Partitions[0].CurrentLeaderEpoch, want = old.LeaderEpoch, wire.FencedLeaderEpoch
		}
		k.write(q)
		assert.True(s, hasError(s.T, k.read(q), want), "%s at the old leader lacks the error %v", a, want)
	}
}

func (s *survey) versionsOf(keys ...kmsg.Key) []apiVersion {
	return slices.DeleteFunc(slices.Clone(s.served), func(a apiVersion) bool { return !slices.Contains(keys, kmsg.Key(a.key)) })
}

// checkCoverage fails the test unless every advertised version has a response, and the usual errors occurred in every
// version of the requests that can get them.
func (s *survey) checkCoverage() {
	got := map[apiVersion][]kafkaResponse{}
	for _, r := range s.responses {
		got[r.apiVersion] = append(got[r.apiVersion], r)
	}
	require.NotEmpty(s, s.served)
	for _, a := range s.served {
		assert.NotEmpty(s, got[a], "%s is advertised, but has no response", a)
	}
	for code, keys := range map[wire.Error][]kmsg.Key{
		wire.NotLeaderOrFollower: {kmsg.Produce, kmsg.Fetch, kmsg.ListOffsets, kmsg.DeleteRecords, kmsg.OffsetForLeaderEpoch},
		wire.UnknownTopicOrPartition: {kmsg.Produce, kmsg.Fetch, kmsg.ListOffsets, kmsg.DeleteRecords, kmsg.OffsetForLeaderEpoch,
			kmsg.OffsetCommit, kmsg.DeleteTopics, kmsg.DescribeConfigs, kmsg.DescribeProducers},
		wire.InvalidTopic: {kmsg.Metadata, kmsg.CreateTopics},
		wire.NotCoordinator: {kmsg.JoinGroup, kmsg.SyncGroup, kmsg.Heartbeat, kmsg.LeaveGroup, kmsg.OffsetCommit, kmsg.OffsetFetch,
			kmsg.OffsetDelete, kmsg.DescribeGroups, kmsg.DeleteGroups, kmsg.ConsumerGroupHeartbeat, kmsg.ConsumerGroupDescribe,
			kmsg.InitProducerID, kmsg.AddPartitionsToTxn, kmsg.AddOffsetsToTxn, kmsg.TxnOffsetCommit, kmsg.EndTxn, kmsg.DescribeTransactions},
	} {
		for _, a := range s.versionsOf(keys...) {
			want := code
			if code == wire.UnknownTopicOrPartition && a.key == kmsg.Fetch.Int16() && a.version >= 13 {
				want = wire.UnknownTopicID
			}
			if !slices.ContainsFunc(got[a], func(r kafkaResponse) bool { return hasError(s.T, r, want) }) {
				s.Errorf("no response to %s has the error %v", a, want)
			}
		}
	}
}

// hasError reports whether a response has an error code at any depth.
func hasError(t *testing.T, r kafkaResponse, code wire.Error) bool {
	text, err := json.Marshal(r.decode(t))
	require.NoError(t, err)
	return regexp.MustCompile(fmt.Sprintf(`"ErrorCode":%d\b`, code)).Match(text)
}
