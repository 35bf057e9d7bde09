package runner

import (
	"fmt"
	"os"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/scenarios"
)

// growing is a scenario of one system that runs for some seconds, with some faults.
func growing(t *testing.T, seconds int, workload, system, faults string) *scenarios.Scenario {
	text := fmt.Sprintf("name: growth\ntitle: {en: a, zh: b}\nseed: 1\nduration: %ds\nworkload: {messageSize: 100B, producersPerTopic: 1, %s}\nsystems:\n  it: {%s}\n%s",
		seconds, workload, system, faults)
	sc, problems := scenarios.Load("growth.yaml", []byte(text))
	require.Empty(t, problems, text)
	return sc
}

// A run that has more of something costs more because more happens in it, and an event costs what it did. What an event
// allocates is counted, as that is the same on every machine: a list that is made anew for each member shows in it.
func TestAnEventCostsTheSameInALargeRun(t *testing.T) {
	testflag.Long(t)
	const (
		rocketmq = `model: rocketmq, version: "4.9", consumer: {group: g}`
		stream   = `model: rabbitmq, version: "3.13", queue: {x-queue-type: stream}, consumer: {prefetch: 100}`
	)
	kills := func(n int) string {
		return fmt.Sprintf("faults: [{name: f, at: 3s, every: 20s, times: %d, duration: 5s, action: kill, selector: primary}]\n", n)
	}
	for _, c := range []struct {
		name         string
		small, large *scenarios.Scenario
	}{
		{"members of a group",
			growing(t, 5, "topics: 10, producerRate: 50, consumersPerTopic: 1", rocketmq, ""),
			growing(t, 5, "topics: 40, producerRate: 50, consumersPerTopic: 1", rocketmq, "")},
		{"restarts of a node",
			growing(t, 200, "topics: 1, producerRate: 20, consumersPerTopic: 1", `model: rabbitmq, version: "3.12"`, kills(9)),
			growing(t, 1600, "topics: 1, producerRate: 20, consumersPerTopic: 1", `model: rabbitmq, version: "3.12"`, kills(79))},
		{"restarts of a stream",
			growing(t, 200, "topics: 1, producerRate: 20, consumersPerTopic: 1", stream, kills(9)),
			growing(t, 1600, "topics: 1, producerRate: 20, consumersPerTopic: 1", stream, kills(79))},
	} {
		t.Run(c.name, func(t *testing.T) {
			small, large := bytesPerEvent(t, c.small), bytesPerEvent(t, c.large)
			t.Logf("%.0f and %.0f bytes for each event", small, large)
			require.Less(t, large, 1.6*small, "bytes for each event")
		})
	}
}

func bytesPerEvent(t *testing.T, sc *scenarios.Scenario) float64 {
	// Two collections empty stepPieces, so that what earlier runs left there does not change the count.
	runtime.GC()
	runtime.GC()
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	x, err := execute(sc, sc.Systems[0], 1, "", nil)
	require.NoError(t, err)
	runtime.ReadMemStats(&after)
	defer x.release()
	require.Empty(t, x.notReady.En+x.stuck.En)
	return float64(after.TotalAlloc-before.TotalAlloc) / float64(x.w.K.Events())
}

// The disk is full, so the application sends hundreds of messages of 64 KiB again, ten times a second. A copy of the body
// for each try took 2.8 GB.
func TestAMessageThatIsSentAgainTakesNoFurtherMemory(t *testing.T) {
	const file = "testdata/random-wide-rocketmq-700065.yaml"
	data, err := os.ReadFile(file)
	require.NoError(t, err)
	sc, problems := scenarios.Load(file, data)
	require.Empty(t, problems.String())
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	x, err := execute(sc, sc.Systems[0], sc.Seed, "", nil)
	require.NoError(t, err)
	defer x.release()
	runtime.ReadMemStats(&after)
	require.Greater(t, len(x.driver.History().Refusals), 10_000)
	require.Less(t, after.TotalAlloc-before.TotalAlloc, uint64(200<<20))
}

// A broker that makes thousands of logs is busy with its disk for longer than its session lasts, and its heartbeats go out
// all the same.
func TestABrokerWithThousandsOfPartitionsStaysInItsCluster(t *testing.T) {
	sc := growing(t, 3, "topics: 1, partitionsPerTopic: 2000, producerRate: 10, consumersPerTopic: 1",
		`model: kafka, version: "3.9", coordination: kraft, brokers: 1, topic: {replication.factor: 1}`, "")
	x, err := execute(sc, sc.Systems[0], 1, "", nil)
	require.NoError(t, err)
	defer x.release()
	require.Empty(t, x.notReady.En+x.stuck.En)
	for _, e := range x.w.Trace.Events {
		require.False(t, strings.HasSuffix(e.Kind, "-fenced"), "%v %s %s", e.At, e.Host.Name, e.Text)
	}
}

// In a cluster of 25 nodes some are asked for a mirror before they have heard of the queue.
func TestEveryNodeOfALargeClusterGetsItsMirrors(t *testing.T) {
	sc := growing(t, 1, "topics: 10, producerRate: 20, consumersPerTopic: 1", `model: rabbitmq, version: "3.12", nodes: 25, policy: {ha-mode: all}`, "")
	x, err := execute(sc, sc.Systems[0], 1, "", nil)
	require.NoError(t, err)
	defer x.release()
	require.Empty(t, x.notReady.En+x.stuck.En)
}

// Messages that fail wait in a queue with a TTL, and then return. That queue needs one timer, however long it goes on.
func TestExpiringMessagesTakeNoMoreEventsAsARunGoesOn(t *testing.T) {
	countEvents := func(seconds int) uint64 {
		sc := inline(t, fmt.Sprintf(`name: retries
duration: %ds
drain: {quiet: 1s, limit: 1s}
systems: {rabbitmq: {version: "3.12", nodes: 1}}
streams:
  - name: pay
    queue: {x-dead-letter-exchange: "", x-dead-letter-routing-key: retry-0, x-max-length: 1000}
    producers: [{rate: 20}]
    consumers: [{poison: 30%%, requeue: false, process: 20ms, prefetch: 10}]
  - {name: retry, queue: {x-message-ttl: 10000, x-dead-letter-exchange: "", x-dead-letter-routing-key: pay-0}}
`, seconds))[0]
		x, err := execute(sc, sc.Systems[0], 1, "", nil)
		require.NoError(t, err)
		defer x.release()
		return x.w.K.Events()
	}

	// The consumer is saturated after a minute, so that twice the time is about twice the work.
	require.Less(t, countEvents(400), 3*countEvents(200))
}
