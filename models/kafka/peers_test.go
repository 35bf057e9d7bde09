package kafka_test

import (
	"fmt"
	"os"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/repo"
	"github.com/mqsim/mqsim/result"
)

// These tests run whole scenarios, and check mqsim's own verdicts, causes and caveats.
// The cached controller follows NodeToControllerRequestThread.doWork and handleResponse of Kafka 4.3.

func readFile(t *testing.T, name string) string {
	text, err := os.ReadFile(name)
	require.NoError(t, err)
	return string(text)
}

func storyOf(r *result.Result) (text string) {
	for _, m := range r.Story {
		text += m.Text.En + " " + m.Because.En + "\n"
	}
	return text
}

// A heartbeat that times out before the broker knows the new controller makes the channel cache the frozen one again.
// A real 4.1.0 with this session timeout fenced two healthy brokers in that way. The network is that of the busy machine
// in testdata/truth: on an even one both voters stand at once, and the brokers hear of the new epoch before a heartbeat times out.
func TestHeartbeatsToAFrozenControllerFenceHealthyBrokers(t *testing.T) {
	const text = `
name: frozen-controller
duration: 25s
network: {latency: 25ms, jitter: 20ms}
systems: {kafka: {version: "4.1", controllers: 3, broker: {broker.session.timeout.ms: %d}}}
workload: {producerRate: 2, consumersPerTopic: 0}
faults: [{at: 3s, duration: 20s, action: pause, selector: controller}]
`
	fencing := func(session int) (runs int) {
		for _, r := range overSeeds(t, fmt.Sprintf(text, session), 8) {
			if slices.ContainsFunc(r.Events, func(e result.Event) bool { return e.Kind == "broker-fenced" }) {
				runs++
			}
		}
		return runs
	}
	runs := fencing(6000)
	require.Positive(t, runs)
	require.Less(t, runs, 8)
	require.Zero(t, fencing(18000))
}

func TestCausesAreNamed(t *testing.T) {
	for file, cause := range map[string]string{
		"testdata/measured/stale-controller.yaml":                                                 "has kept the address of the former controller",
		repo.Path("cmd/internal/sweep/testdata/found/kafka-static-leader-misses-partitions.yaml"): "has kept the old assignment",
		repo.Path("cmd/internal/sweep/testdata/found/kafka-cleaner-reseals-damage.yaml"):          "verifies no checksums",
		repo.Path("cmd/internal/sweep/testdata/found/kafka-command-outlasts-the-drain.yaml"):      "",
	} {
		r := overSeeds(t, readFile(t, file), 0)[0]
		require.Equal(t, result.Pass, r.Verdict, "%s: %v", file, r.Invalid)
		require.Contains(t, storyOf(r), cause, file)
	}
}

// A consumer before 2.0 waits for 305 s on a connection that died with its broker's power, which is longer than the default drain.
func TestRequestOnADeadConnectionOutlastsTheRun(t *testing.T) {
	runs := overSeeds(t, `
name: dead-connection
duration: 30s
boot: {os: 1s}
workload: {producerRate: 3, partitionsPerTopic: 3}
systems:
  kafka:
    version: "0.10"
    topic: {replication.factor: 1, flush.messages: 1}
    broker: {offsets.topic.num.partitions: 1}
faults: [{at: 3200ms, action: power-loss, selector: broker-1, duration: 10s}]
`, 4)
	var anomalies []result.Loss
	for _, r := range runs {
		require.Equal(t, result.Pass, r.Verdict, "%v %+v", r.Invalid, r.Anomalies)
		anomalies = append(anomalies, r.Anomalies...)
	}
	require.True(t, slices.ContainsFunc(anomalies, func(a result.Loss) bool { return a.By == "request.timeout.ms" }), "%+v", anomalies)
}

func TestSizeLimitOfOldFollowersIsNoted(t *testing.T) {
	const text = `
name: limits
duration: 2s
workload: {producerRate: 1}
systems: {kafka: {version: "%s", coordination: zookeeper, hosts: {broker-1: {message.max.bytes: 10485760}}}}
`
	require.Contains(t, fmt.Sprint(overSeeds(t, fmt.Sprintf(text, "2.4"), 0)[0].Caveats), "KAFKA-9617")
	require.Empty(t, overSeeds(t, fmt.Sprintf(text, "2.8"), 0)[0].Caveats)
}
