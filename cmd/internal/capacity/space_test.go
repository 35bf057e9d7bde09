package capacity

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/scenarios"
)

func loadText(t *testing.T, text string, sets ...string) *scenarios.Scenario {
	t.Helper()
	sc, problems := scenarios.Load("test.yaml", []byte("name: test\n"+text))
	require.Empty(t, problems)
	require.NoError(t, sc.SetAll(sets))
	return sc
}

// spaceOf returns the space for a scenario's own rate.
func spaceOf(t *testing.T, sc *scenarios.Scenario) *Space {
	t.Helper()
	clusters, err := Options{Scenarios: []*scenarios.Scenario{sc}}.clusters()
	require.NoError(t, err)
	c := clusters[0]
	defer c.bench.Close()
	space, err := c.measureSpace(t.Context(), c.statedRate(), c.statedRate())
	require.NoError(t, err)
	return space
}

// The margins allow for a broker's own files, such as its metadata, and for peaks that coincide only by chance.
func TestARunNeedsTheEstimatedSpace(t *testing.T) {
	testflag.Long(t)
	const (
		stream = "\nstreams: [{name: t, partitions: %d, messageSize: %s, producers: [{%s}], consumers: [%s]}]\n"
		broker = `duration: 150s
systems: {kafka: {version: "4.1", brokers: 1, broker: {log.retention.check.interval.ms: 5000},
  topic: {replication.factor: 1, segment.bytes: 1048576, file.delete.delay.ms: 5000, `
		node = "duration: 100s\nsystems: {rabbitmq: {version: '4.1', nodes: 1, broker: {disk_free_limit: 20MB}, consumer: {prefetch: 100}, queue: {"
	)
	for name, text := range map[string]string{
		"retention.ms":    broker + "retention.ms: 60000}}}" + fmt.Sprintf(stream, 2, "10kB", "rate: 30", "{}"),
		"retention.bytes": broker + "retention.bytes: 8000000}}}" + fmt.Sprintf(stream, 2, "10kB", "rate: 30", "{}"),
		"compaction":      broker + "cleanup.policy: compact, min.compaction.lag.ms: 60000}}}" + fmt.Sprintf(stream, 1, "10kB", "rate: 30, keys: 50", "{}"),
		"fileReservedTime": "duration: 70m\nsystems: {rocketmq: {version: '5.3', slaves: 0, broker: {fileReservedTime: 1, mappedFileSizeCommitLog: 4194304}}}" +
			fmt.Sprintf(stream, 1, "40kB", "rate: 1", "{start: 59m}"),
		"stream": node + "x-queue-type: stream, x-max-age: 50s, x-stream-max-segment-size-bytes: 5000000}}}" + fmt.Sprintf(stream, 1, "50kB", "rate: 30", "{}"),
		"WAL":    node + "x-queue-type: quorum}}}" + fmt.Sprintf(stream, 1, "50kB", "rate: 120", "{}"),
	} {
		t.Run(name, func(t *testing.T) {
			need := spaceOf(t, loadText(t, text)).Brokers[0].need()
			for share, isEnough := range map[float64]bool{1.05: true, 0.7: false} {
				m := run(t, loadText(t, text, fmt.Sprintf("disk.capacity=%.0fB", share*need)))
				assert.Equal(t, isEnough, m["write_downtime"]+m["failed_sends"]+m["lost"] == 0, "%v of %v bytes", share, need)
			}
		})
	}
}

func TestSpaceFollowsTheRuleOfEachBroker(t *testing.T) {
	const (
		week, gib = 7 * 24 * 3600, 1 << 30
		load      = "duration: 10s\nworkload: {partitionsPerTopic: 2, producerRate: 10, messageSize: 100B}\nsystems: {x: {%s}}"
		unread    = "workload.consumersPerTopic=0"
		classic   = "model: rabbitmq, version: '4.1', nodes: 1, consumer: {prefetch: 100}"
		single    = kafka + ", brokers: 1, topic: {replication.factor: 1"
	)
	for _, c := range []struct {
		system string
		sets   []string
		want   float64 // 0: unlimited
	}{
		// A batch of one record has 70 bytes of headers. The segments roll after a week, and are deleted a week later.
		{single + "}", nil, 2 * week * 10 * 170},
		{single + "}, disks: 2", nil, week * 10 * 170},
		{single + ", retention.ms: -1}", nil, 0},
		{single + ", retention.ms: -1, retention.bytes: 1073741824, segment.bytes: 1048576}", nil, 2 * gib},
		{classic, nil, 50e6},
		{classic, []string{unread}, 0},
		{classic + ", queue: {x-max-length: 1000000}", []string{unread}, 50e6 + 2*100e6},
		{classic + ", policy: {message-ttl: 100000000}", []string{unread}, 50e6 + 100e6},
		{classic + ", queue: {x-queue-type: stream}", nil, 0},
		{classic + ", queue: {x-queue-type: quorum}", []string{"workload.messageSize=100kB"}, 50e6 + gib/2 + 2*4096*100e3},
	} {
		got := spaceOf(t, loadText(t, fmt.Sprintf(load, c.system), c.sets...)).Brokers[0]
		assert.Equal(t, c.want == 0, got.Unlimited, c.system)
		assert.InDelta(t, c.want, got.Bytes, c.want/20, c.system)
	}
}

func TestOnlyAStatedDiskCanBeTooSmall(t *testing.T) {
	testflag.Long(t)
	const system = kafka + ", brokers: 3, topic: {replication.factor: 2, min.insync.replicas: 1}"
	overloaded := func(sys System) bool { return len((&Report{Systems: []System{sys}}).Overloaded()) > 0 }

	// A week of 1 MB/s is 605 GB, and three brokers share two replicas of it.
	sys := measure(t, scenario(t, system, "network.bandwidth=2MB", "hardware=cloud-ssd"), 100)
	assert.InEpsilon(t, 410e9, sys.Space[0].Brokers[0].need(), 0.05)
	assert.True(t, sys.Sizing.Carried)
	assert.False(t, overloaded(sys))

	sys = measure(t, scenario(t, system, "network.bandwidth=2MB", "disk.capacity=250GB"), 100)
	assert.False(t, sys.Sizing.Carried)
	assert.True(t, overloaded(sys))
	assert.Equal(t, 6, sys.Sizing.Smallest, "two of the twelve replicas fit on a disk")
	assert.Regexp(t, `does NOT carry 100 messages/s: broker-\d needs 4\d0 GB, and its disk has 250 GB`, text(t, sys, "markdown"))

	sys = measure(t, scenario(t, system, "network.bandwidth=2MB", "disk.capacity=1GB"), 100)
	assert.Zero(t, sys.Sizing.Smallest, "no disk holds a partition")
	assert.Contains(t, text(t, sys, "markdown"), "runs out of space after about 25 minutes")
}
