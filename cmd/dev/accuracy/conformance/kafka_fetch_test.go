package conformance

import (
	"fmt"
	"slices"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// topicID returns the ID of the case's topic.
func (k *kafka) topicID() [16]byte {
	return ask[*kmsg.MetadataResponse](k, &kmsg.MetadataRequest{Version: 12, Topics: []kmsg.MetadataRequestTopic{{Topic: &k.name}}}).Topics[0].TopicID
}

// fetcher is a consumer's side of a fetch session. With the epoch -1 it has none.
type fetcher struct {
	*kafka
	version        int16
	session, epoch int32
	labels         map[[16]byte]string // of topic IDs, which a real broker draws at random
	forget         []kmsg.FetchRequestForgottenTopic
}

// next sends the session's next request, which adds or moves a partition of some topics, and notes the response.
func (f *fetcher) next(what string, partition int32, offset int64, topics ...[16]byte) {
	q := kmsg.NewPtrFetchRequest()
	q.Version, q.ReplicaID, q.SessionID, q.SessionEpoch, q.ForgottenTopics = f.version, -1, f.session, f.epoch, f.forget
	for _, id := range topics {
		p := kmsg.NewFetchRequestTopicPartition()
		p.Partition, p.FetchOffset, p.PartitionMaxBytes = partition, offset, 1<<20
		q.Topics = append(q.Topics, kmsg.FetchRequestTopic{Topic: f.name, TopicID: id, Partitions: []kmsg.FetchRequestTopicPartition{p}})
	}

	r := ask[*kmsg.FetchResponse](f.kafka, q)
	if r.SessionID != 0 {
		f.session, f.epoch, f.forget = r.SessionID, f.epoch+1, nil
	}

	var partitions []string
	for _, t := range r.Topics {
		for _, p := range t.Partitions {
			partitions = append(partitions,
				fmt.Sprintf("%s-%d: %d %d %d;", t.Topic+f.labels[t.TopicID], p.Partition, p.ErrorCode, p.HighWatermark, len(p.RecordBatches)))
		}
	}
	slices.Sort(partitions)
	f.note(what, r.ErrorCode, r.SessionID != 0, partitions)
}

// topicIDs fetches by topic ID (KIP-516), while the topic is deleted and created again.
func (k *kafka) topicIDs() {
	write := func(value string) {
		require.Zero(k, k.send(-1, 0, nil, batch(time.Now().UnixMilli(), []byte(value), nil))[0])
	}
	k.topic()
	write("a")
	first, unknown := k.topicID(), [16]byte{1, 2, 3}
	labels := map[[16]byte]string{first: "first", unknown: "unknown"}
	begin := func(version int16, epoch int32) *fetcher {
		return &fetcher{kafka: k, version: version, epoch: epoch, labels: labels}
	}

	for version := int16(13); version <= 18; version++ {
		begin(version, -1).next(fmt.Sprint("version ", version), 0, 0, first, unknown)
	}
	single := begin(13, -1)
	single.next("unknown partition", 7, 0, first)
	single.next("zero ID", 0, 0, [16]byte{})

	for _, versions := range [][2]int16{{12, 13}, {13, 12}} {
		mixed := begin(versions[0], 0)
		mixed.next(fmt.Sprint("session of version ", versions[0]), 0, 0, first)
		mixed.version = versions[1]
		mixed.next(fmt.Sprint("session changes to version ", versions[1]), 0, 1, first)
	}

	s := begin(17, 0)
	s.next("session begins", 0, 1, first, unknown)
	s.next("session repeats an error", 0, 0)
	s.forget = []kmsg.FetchRequestForgottenTopic{{TopicID: unknown, Partitions: []int32{0}}}
	s.next("session forgets", 0, 0)
	write("b")
	s.next("session gets a record", 0, 0)
	s.next("session is at the end", 0, 2, first)

	ask[*kmsg.DeleteTopicsResponse](k, &kmsg.DeleteTopicsRequest{Version: 5, TimeoutMillis: 30000, TopicNames: []string{k.name}})
	k.until(func() bool { return k.offset(-1, 0).ErrorCode == 3 })
	single.next("deleted", 0, 0, first)
	s.next("deleted in a session", 0, 0)

	k.topic()
	write("longer")
	second := k.topicID()
	labels[second] = "second"
	single.next("recreated", 0, 0, first, second)
	s.next("recreated in a session", 0, 0)
	s.forget = []kmsg.FetchRequestForgottenTopic{{TopicID: first, Partitions: []int32{0}}}
	s.next("session replaces the ID", 0, 0, second)
}
