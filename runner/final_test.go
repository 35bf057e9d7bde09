package runner

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

func runText(t *testing.T, text []byte, seeds ...uint64) []*result.Result {
	sc, problems := scenarios.Load("recovery.yaml", text)
	require.Empty(t, problems)
	f, err := Run(t.Context(), Options{Scenarios: []*scenarios.Scenario{sc}, Seeds: seeds})
	require.NoError(t, err)
	return f.Results
}

// assertRecovery checks that the problem, the table's mark and the incidents agree, and that a failure has a cause.
func assertRecovery(t *testing.T, r *result.Result, recovered bool) {
	name := fmt.Sprint(r.System, ", seed ", r.Seed)
	writes, _ := impact.MeasureService(r, result.WriteSide)
	assert.Equal(t, !recovered, slices.Contains(impact.ListKinds(r), impact.WritesUnrecovered), name)
	assert.True(t, recovered || writes.Down.Open, name)
	if open := impact.FindOpen(r, result.WriteSide); open != nil {
		require.NotEmpty(t, open.Reasons, name)
		assert.NotEqual(t, "unknown", open.Reasons[0].Blocker, name)
	}
}

func TestTheFinalSendsDecideWhetherWritesRecovered(t *testing.T) {
	tenSeeds := []uint64{1, 2, 3, 4, 5, 6, 7, 8, 9, 10}
	for name, c := range map[string]struct {
		seeds     []uint64
		recovered bool
	}{"dead-at-the-end": {nil, false}, "sticky": {tenSeeds, false}, "few-sends": {tenSeeds, true}} {
		t.Run(name, func(t *testing.T) {
			text, err := os.ReadFile("testdata/recovery/" + name + ".yaml")
			require.NoError(t, err)
			for _, r := range runText(t, text, c.seeds...) {
				assertRecovery(t, r, c.recovered)
			}
		})
	}
}

func TestTheExplanationTellsAFailedFinalSend(t *testing.T) {
	text, err := os.ReadFile("testdata/recovery/dead-at-the-end.yaml")
	require.NoError(t, err)
	for _, r := range runText(t, text) {
		block := summary.ComposeAlone(r)
		assert.Contains(t, block.Heading.En, "writes did not recover")
		require.Len(t, block.Lines, 2, "the fault, and the failed send")
		assert.Equal(t, "at the end", block.Lines[1].Figure.En)
		assert.Contains(t, block.Lines[1].Cause.En, "down")
	}
}

// All 50 messages are sent and read before the brokers fail, so the final sends alone can tell the runs apart.
func TestFinalSendsInEverySendMode(t *testing.T) {
	for name, c := range map[string]struct{ system, producer string }{
		"Kafka, sync":            {`kafka: {version: "4.4", brokers: 3}`, "send: sync"},
		"Kafka, one-way":         {`kafka: {version: "4.4", brokers: 3}`, "send: oneway"},
		"Kafka, acks=0":          {`kafka: {version: "4.4", brokers: 3, producer: {acks: 0}}`, "keys: 2"},
		"Kafka, transactions":    {`kafka: {version: "4.4", brokers: 3, producer: {transactional.id: t}}`, "route: each"},
		"RocketMQ, sync":         {`rocketmq: {version: "5.5"}`, "send: sync"},
		"RocketMQ, async":        {`rocketmq: {version: "5.5"}`, "keys: 2"},
		"RocketMQ, one-way":      {`rocketmq: {version: "5.5"}`, "send: oneway"},
		"RabbitMQ, no confirms":  {`rabbitmq: {version: "4.3", producer: {confirms: false}}`, "keys: 2"},
		"RabbitMQ, transactions": {`rabbitmq: {version: "4.3", producer: {confirms: false, tx: true}}`, "send: sync"},
	} {
		for _, consumers := range []string{"[{count: 1}]", "[]"} {
			for fault, recovered := range map[string]bool{"duration: 1s": true, "permanent: true": false} {
				t.Run(fmt.Sprint(name, "/", consumers, "/", fault), func(t *testing.T) {
					r := runText(t, fmt.Appendf(nil, `
name: modes
duration: 12s
systems: {%s}
streams: [{name: t, partitions: 3, producers: [{rate: [{from: 0s, rate: 10}, {from: 5s, rate: 0}], %s}], consumers: %s}]
faults: [{at: 8s, action: pause, selector: brokers, mode: all, %s}]`, c.system, c.producer, consumers, fault))[0]

					assertRecovery(t, r, recovered)
					assert.Equal(t, result.Int(50), r.Metrics["attempted"])
					assert.Equal(t, result.Int(50), r.Metrics["acked"])
					assert.Zero(t, r.Metrics["write_downtime"]+r.Metrics["failed_sends"]+r.Metrics["phantom"]+r.Metrics["duplicates"])
				})
			}
		}
	}
}

// The producer's metadata can be older than the failure. Its send then fails, but it will not choose that partition again.
func TestAPartitionThatNoProducerChoosesIsNoProblem(t *testing.T) {
	for producer, recovered := range map[string]bool{"count: 1": true, "keys: 50": false} {
		r := runText(t, fmt.Appendf(nil, `
name: avoided
duration: 10s
systems: {kafka: {version: "4.4", brokers: 3, topic: {replication.factor: 1}}}
streams: [{name: t, partitions: 6, producers: [{rate: [{from: 0s, rate: 10}, {from: 5s, rate: 0}], %s}], consumers: [{count: 1}]}]
faults: [{at: 8s, action: kill, selector: broker-2, permanent: true}]`, producer))[0]
		assertRecovery(t, r, recovered)
	}
}

// The leader moves while the producer is idle, so its first send goes to the wrong broker, and is not retried.
func TestOldMetadataIsNoProblem(t *testing.T) {
	for _, settings := range []string{"acks: 0", "retries: 0, enable.idempotence: false"} {
		r := runText(t, fmt.Appendf(nil, `
name: idle
duration: 30s
systems: {kafka: {version: "4.4", brokers: 3, producer: {%s}}}
streams: [{name: t, partitions: 3, producers: [{rate: [{from: 0s, rate: 10}, {from: 5s, rate: 0}]}], consumers: [{count: 1}]}]
faults: [{at: 8s, action: pause, selector: broker-2, duration: 15s}]`, settings))[0]
		assertRecovery(t, r, true)
	}
}

func runOne(t *testing.T, duration, system, stream, faults string) *result.Result {
	return runText(t, fmt.Appendf(nil, `
name: one
duration: %s
systems: {%s}
streams: [{name: t, consumers: [{count: 1}], %s}]
faults: [%s]
expect: {all: [write_downtime < 100s, writes_stopped < 100s]}`, duration, system, stream, faults))[0]
}

const earlyLoad = "rate: [{from: 0s, rate: 5}, {from: 10s, rate: 0}]"

// The NameServers drop the dead master some 100 s after the load has ended.
func TestDowntimeThatOutlastsTheLoadIsALowerBound(t *testing.T) {
	r := runOne(t, "40s", `rocketmq: {version: "5.3", brokerGroups: 2, slaves: 1}`, "producers: [{rate: 5, send: sync}]",
		"{at: 10s, action: power-loss, selector: primary, permanent: true}")

	assertRecovery(t, r, true)
	assert.True(t, impact.ListOutages(r, result.WriteSide)[0].Stopped.Open)
	assert.Contains(t, summary.ComposeAlone(r).Heading.En, "writes were down for at least")
	for _, e := range r.Expectations {
		assert.Equal(t, e.Check == "violations == 0", e.Pass, e.Check)
	}
}

// The broker is down from 15 to 20 s, and no message is due from 20 to 50 s.
func TestDowntimeBeforeAPauseOfTheLoadEndsWithinThatPause(t *testing.T) {
	f := run(t, Options{OtherSeeds: 2, Scenarios: inline(t, `
name: pause
duration: 60s
systems: {rabbitmq: {version: "4.3", nodes: 3}}
streams: [{name: t, producers: [{rate: [{from: 0s, rate: 10}, {from: 20s, rate: 0}, {from: 50s, rate: 10}]}], consumers: [{count: 1}]}]
faults: [{at: 15s, duration: 5s, action: kill, selector: primary}]
expect: {all: [write_downtime < 10s, write_downtime < 40s, reads_stopped < 40s]}`)})

	runs := f.Results[0].WithOtherSeeds()
	require.Len(t, runs, 3)
	for _, r := range runs {
		failed := slices.DeleteFunc(slices.Clone(r.Expectations), func(e result.Expectation) bool { return e.Pass })
		require.Len(t, failed, 1, r.Seed)
		assert.Equal(t, "write_downtime < 10s", failed[0].Check)
	}
}

// The load ends while the producer waits on a dead connection. It reconnects later, to a node that has lost the queue.
func TestAFinalSendThatFailsForAnotherReasonTellsIt(t *testing.T) {
	r := runOne(t, "60s", `rabbitmq: {version: "4.2", nodes: 1}`, "producers: [{rate: 5}]", "{at: 34s, duration: 10s, action: wipe, selector: n1}")

	assertRecovery(t, r, false)
	isOfTheEnd := func(line result.BlockLine) bool {
		return line.Figure.En == "at the end" && strings.Contains(line.Cause.En, "no longer exists")
	}
	assert.True(t, slices.ContainsFunc(summary.ComposeAlone(r).Lines, isOfTheEnd))
	assert.Contains(t, fmt.Sprint(r.Story), "no longer exists")
}

func TestAFinalSendThatReachesNoQueueHasFailed(t *testing.T) {
	r := runOne(t, "20s", `rabbitmq: {version: "4.2", nodes: 1}`, "queue: {auto-delete: true}, producers: [{"+earlyLoad+"}]",
		"{at: 15s, duration: 2s, action: client-crash, selector: consumers}")
	assertRecovery(t, r, false)

	for _, confirms := range []string{"true", "false"} {
		neverRouted := runOne(t, "20s", `rabbitmq: {version: "4.2", nodes: 1, producer: {routing_key: nowhere, confirms: `+confirms+`}}`,
			"producers: [{"+earlyLoad+"}]", "")
		assertRecovery(t, neverRouted, true)
	}
}

func TestAFinalSendIsRetriedLikeTheLoad(t *testing.T) {
	for producer, recovered := range map[string]bool{"send: sync": true, "send: sync, keys: 50": false, "send: async": false} {
		r := runOne(t, "40s", `rocketmq: {version: "5.3", brokerGroups: 2}`, "producers: [{rate: 5, "+producer+"}]",
			"{at: 10s, action: disk-full, selector: primary, fill: 96%, permanent: true}")
		assertRecovery(t, r, recovered)
	}
}

func TestEveryProducerTestsEveryPartition(t *testing.T) {
	for fault, clients := range map[string]int{
		"action: kill, selector: broker-2":                   2,
		"action: partition, between: [producer-0, broker-1]": 1,
		"action: partition, between: [producer-1, broker-1]": 1,
	} {
		r := runOne(t, "20s", `kafka: {version: "4.3", brokers: 3, topic: {replication.factor: 1}}`,
			"partitions: 6, producers: [{count: 2, keys: 20, "+earlyLoad+"}]", "{at: 15s, permanent: true, "+fault+"}")

		open := impact.FindOpen(r, result.WriteSide)
		require.NotNil(t, open, fault)
		assert.Len(t, open.Partitions, 2, fault)
		assert.Equal(t, 6, open.PartitionsOf, fault)
		assert.Len(t, open.Clients, clients, fault)
	}
}

func TestARecordAboveTheHighWatermarkHasArrived(t *testing.T) {
	r := runOne(t, "20s", `kafka: {version: "4.3", brokers: 3, topic: {min.insync.replicas: 3}, producer: {acks: 0}}`,
		"partitions: 1, producers: [{rate: 3}]", "{at: 4s, action: kill, selector: replica, permanent: true}")

	assertRecovery(t, r, true)
	assert.Contains(t, impact.ListKinds(r), impact.ReadsUnrecovered)
}

func TestAFinalSendResumesNoDeliveries(t *testing.T) {
	r := runOne(t, "30s", `kafka: {version: "4.3", brokers: 3, producer: {transactional.id: x}}`,
		"partitions: 3, producers: [{count: 3, rate: [{from: 0s, rate: 5}, {from: 14s, rate: 0}]}]",
		"{at: 18s, action: client-crash, selector: consumer-0, permanent: true}, {at: 4s, action: client-crash, selector: producer-0}")

	assert.Positive(t, r.Metrics["reads_stopped"])
	assert.True(t, impact.MeasureWorst([]*result.Result{r}, result.ReadSide).Stopped.Open)
}

func TestFinalSendsLeaveTheTraceAsItIs(t *testing.T) {
	text, err := os.ReadFile("testdata/recovery/dead-at-the-end.yaml")
	require.NoError(t, err)
	sc, problems := scenarios.Load("recovery.yaml", text)
	require.Empty(t, problems)

	for _, sys := range sc.Systems {
		with, err := execute(sc, sys, 1, "", nil)
		require.NoError(t, err)
		without, err := prepare(manner{}, sc, sys, 1, "", nil)
		require.NoError(t, err)
		without.run()

		require.NotEmpty(t, with.driver.History().FinalSends)
		assert.Equal(t, without.hash(), with.hash())
		assert.Len(t, with.w.Trace.Events, len(without.w.Trace.Events))
	}
}
