package kafka

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// flexibleHeader is the length of a frame's size, correlation ID and empty list of tagged fields.
const flexibleHeader = 9

func TestProduceNamesTheNewLeaderFromVersion10(t *testing.T) {
	for version, want := range map[int16]bool{9: false, 10: true} {
		partition := kmsg.NewProduceResponseTopicPartition()
		partition.CurrentLeader.LeaderID = 2
		sent := &kmsg.ProduceResponse{Brokers: []kmsg.ProduceResponseBroker{{NodeID: 2}},
			Topics: []kmsg.ProduceResponseTopic{{Partitions: []kmsg.ProduceResponseTopicPartition{partition}}}}
		got := kmsg.ProduceResponse{Version: version}
		require.NoError(t, got.ReadFrom(Encode(sent, version, 1)[flexibleHeader:]))
		assert.Equal(t, want, len(got.Brokers) > 0, "endpoints in version %d", version)
		assert.Equal(t, want, got.Topics[0].Partitions[0].CurrentLeader.LeaderID == 2, "leader in version %d", version)
	}
}

func TestFetchHasEndpointsFromVersion16(t *testing.T) {
	for version, want := range map[int16]bool{12: false, 15: false, 16: true} {
		partition := kmsg.NewFetchResponseTopicPartition()
		partition.CurrentLeader.LeaderID = 2
		sent := &kmsg.FetchResponse{Brokers: []kmsg.FetchResponseBroker{{NodeID: 2}},
			Topics: []kmsg.FetchResponseTopic{{Partitions: []kmsg.FetchResponseTopicPartition{partition}}}}
		got := kmsg.FetchResponse{Version: version}
		require.NoError(t, got.ReadFrom(Encode(sent, version, 1)[flexibleHeader:]))
		assert.Equal(t, want, len(got.Brokers) > 0, "endpoints in version %d", version)
		assert.EqualValues(t, 2, got.Topics[0].Partitions[0].CurrentLeader.LeaderID, "leader in version %d", version)
	}
}

func TestStringsThatNoRecordHoldsAreRefused(t *testing.T) {
	commit := func(client, metadata int) error {
		q := kmsg.OffsetCommitRequest{Version: 8, Topics: []kmsg.OffsetCommitRequestTopic{
			{Partitions: []kmsg.OffsetCommitRequestTopicPartition{{Metadata: kmsg.StringPtr(strings.Repeat("m", metadata))}}}}}
		return readRequest(&kmsg.OffsetCommitRequest{Version: 8}, strings.Repeat("c", client), q.AppendTo(nil))
	}
	assert.NoError(t, commit(maxClientID, 1<<15-1))
	assert.Error(t, commit(1, 1<<15))
	assert.Error(t, commit(maxClientID+1, 1))
}
