package kafka_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

// These rules follow the source of Kafka 4.3.1. Each holds over several seeds.

// valuesOf returns a metric of one system's runs, in ascending order.
func valuesOf(runs []*result.Result, system, metric string) (values []result.Number) {
	for _, r := range runs {
		if r.System == system {
			values = append(values, r.Metrics[metric])
		}
	}
	slices.Sort(values)
	return values
}

// ClusterControlManager.registerBroker and BrokerHeartbeatTracker: only its timeout ends a session. A real 4.4.0 was down for 10.8 s.
func TestARestartedBrokerWaitsForItsOldSession(t *testing.T) {
	runs := overSeeds(t, `
name: clean-restart
duration: 20s
workload: {producerRate: 10}
systems:
  v4: {model: kafka, version: "4.4", boot: 3s, brokers: 1, topic: {replication.factor: 1}, broker: {offsets.topic.num.partitions: 1}}
  v3: {like: v4, version: "3.9", coordination: kraft}
operations: [{at: 2s, do: restart, selector: broker-1}]
`, 3)
	require.Greater(t, valuesOf(runs, "v4", "write_outage")[0], result.Int(9))
	require.Less(t, slices.Max(valuesOf(runs, "v3", "write_outage")), result.Int(7))
}

// TransactionManager.FindCoordinatorHandler takes the broker's own node ID, so one request timeout frees both roles of a silent broker.
func TestATransactionalProducerSharesItsConnection(t *testing.T) {
	runs := overSeeds(t, `
name: one-connection
duration: 70s
workload: {producerRate: 20}
systems:
  kafka:
    version: "4.4"
    topic: {min.insync.replicas: 2}
    broker: {offsets.topic.num.partitions: 1, transaction.state.log.num.partitions: 1}
    producer: {transactional.id: t, metadata.max.age.ms: 86400000}   # a refresh would begin another sleep of the network thread
faults: [{at: 2s..3s, duration: 65s, action: power-loss, selector: primary}]
`, 12)
	require.Less(t, slices.Max(valuesOf(runs, "kafka", "write_outage")), result.Int(45))
	require.Zero(t, slices.Max(valuesOf(runs, "kafka", "failed_sends")))
}

// CoordinatorPartitionWriter.append uses acks=1, where GroupMetadataManager of 3.9 is refused below min.insync.replicas.
func TestACommitBelowMinInSyncReplicasCountsLater(t *testing.T) {
	runs := overSeeds(t, `
name: commit-below-min-isr
duration: 70s
workload: {producerRate: 20}
systems:
  v4: {model: kafka, version: "4.4", broker: {min.insync.replicas: 2, offsets.topic.num.partitions: 1}}
  v3: {like: v4, version: "3.9", coordination: kraft}
faults:
  - {at: 10s, duration: 40s, action: stop, selector: broker-2+broker-3}
  - {at: 45s, duration: 10s, action: client-crash, selector: consumer-0}
`, 3)
	require.Zero(t, slices.Max(valuesOf(runs, "v4", "duplicates")))
	require.Positive(t, slices.Max(valuesOf(runs, "v3", "duplicates")))
}

// QuorumController.registerElectPreferred is a periodic task. Up to 3.9, the imbalance itself starts the interval.
func TestThePreferredLeaderReturnsAtAnyPhase(t *testing.T) {
	runs := overSeeds(t, `
name: balance
duration: 40s
workload: {producerRate: 2}
systems:
  v4: {model: kafka, version: "4.4", broker: {offsets.topic.num.partitions: 1, leader.imbalance.check.interval.seconds: 60}}
  v3: {like: v4, version: "3.9", coordination: kraft}
faults: [{at: 2s, duration: 2s, action: stop, selector: primary}]
`, 8)
	require.Equal(t, []result.Number{result.Int(1), result.Int(2)}, slices.Compact(valuesOf(runs, "v4", "elections")))
	require.Equal(t, []result.Number{result.Int(1)}, slices.Compact(valuesOf(runs, "v3", "elections")))
}

// Selector.connect sets send.buffer.bytes, and the broker's buffer is out of reach. A real 4.4.0 blocked after 260 such messages.
func TestOnlyTheProducersBufferFillsBehindAPartition(t *testing.T) {
	runs := overSeeds(t, `
name: acks-0
duration: 11s
workload: {producerRate: 100, messageSize: 500B}
systems:
  kafka: {version: "4.4", broker: {offsets.topic.num.partitions: 1}, producer: {acks: 0}}
faults: [{at: 1s, duration: 9s, action: partition, between: [producers, brokers]}]
`, 6)
	var blockedAfter []int64 // messages
	for _, r := range runs {
		i := slices.IndexFunc(r.Incidents, func(in result.Incident) bool { return in.Side == result.WriteSide })
		blockedAfter = append(blockedAfter, (100 * (r.Incidents[i].From - result.Int(1))).Whole())
	}
	require.Greater(t, slices.Min(blockedAfter), int64(230))
	require.Less(t, slices.Max(blockedAfter), int64(450))
	require.Less(t, slices.Min(blockedAfter), slices.Max(blockedAfter), "the buffer differs between connections")
}

// FollowerState's fetch timeout has no jitter, so only the followers' own delays decide whether they split the first vote.
func TestTheFirstVoteIsSplitOnSomeSeedsOnly(t *testing.T) {
	split := map[bool]bool{}
	for _, r := range overSeeds(t, `
name: controller-killed
duration: 8s
workload: {producerRate: 5}
systems: {kafka: {version: "4.4", controllers: 3, broker: {offsets.topic.num.partitions: 1}}}
faults: [{at: 3s, action: kill, selector: controller}]
`, 10) {
		i := slices.IndexFunc(r.Events, func(e result.Event) bool { return e.Kind == "controller-elected" && e.T > result.Int(3) })
		split[r.Events[i].T > result.Ratio(55, 10)] = true
	}
	require.Len(t, split, 2)
}

// GroupMetadataManager.throwIfClassicMemberCannotJoinConsumerGroup is in 4.2.2 and from 4.3.1. A consumer that it refuses gives up,
// so nobody takes over when the other member stops.
func TestADisabledMigrationKeepsClassicMembersOut(t *testing.T) {
	runs := overSeeds(t, `
name: classic-joins-late
duration: 45s
streams:
  - name: t0
    producers: [{rate: 10}]
    consumers: [{group: g, group.protocol: consumer}, {group: g, start: 5s}]
systems:
  v421: {model: kafka, version: "4.2.1", broker: {group.consumer.migration.policy: disabled, offsets.topic.num.partitions: 1}}
  v422: {like: v421, version: "4.2.2"}
  v430: {like: v421, version: "4.3.0"}
  v431: {like: v421, version: "4.3.1"}
  allowed: {like: v431, broker: {group.consumer.migration.policy: downgrade}}
faults: [{at: 15s, duration: 28s, action: stop, selector: consumer-0}]
`, 2)
	for system, refused := range map[string]bool{"v421": false, "v422": true, "v430": false, "v431": true, "allowed": false} {
		for _, outage := range valuesOf(runs, system, "read_outage") {
			require.Equal(t, refused, outage >= result.Int(27), "%s: %v s", system, outage)
		}
		require.Equal(t, []result.Number{0, 0}, valuesOf(runs, system, "violations"), system)
	}
}
