package sweep

import (
	"cmp"
	"flag"
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// This file states that objections follow from what happened to clients, and not from the rate, the seed or the faults beside it.

var objectionDraws = flag.Int("objections", 0, "random scenarios for each property of objections (default 12, or 120 with -exhaustive)")

// eachDraw runs a subtest for each seed, with the random numbers of that seed.
func eachDraw(t *testing.T, check func(t *testing.T, seed int, random *rand.Rand)) {
	for i := range cmp.Or(*objectionDraws, testflag.Size(12, 120)) {
		seed := *first + i
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			check(t, seed, rand.New(rand.NewPCG(uint64(seed), 0)))
		})
	}
}

func pickOne[T any](random *rand.Rand, options ...T) T { return options[random.IntN(len(options))] }

func runText(t *testing.T, text string) *result.Result {
	sc, problems := scenarios.Load("drawn.yaml", []byte(text))
	require.Empty(t, problems, text)

	file, err := runner.Run(t.Context(), runner.Options{Scenarios: []*scenarios.Scenario{sc}, Plain: true})
	require.NoError(t, err)
	require.Empty(t, file.Results[0].Invalid, text)
	return file.Results[0]
}

// drawDeadPartition returns a system, the keys of its producers, and a fault that takes some of its partitions from them for good.
// The producers cannot avoid those, because they send by key or to each queue in turn.
func drawDeadPartition(seed int, random *rand.Rand) (system, producers, fault string) {
	keys := fmt.Sprint("keys: ", pickOne(random, 30, 100, 10_000))
	crash := "action: " + pickOne(random, "kill", "stop", "power-loss") + ", selector: primary"
	cut := "action: partition, between: [producers, primary]"

	switch seed % 3 {
	case 0:
		timeouts := pickOne(random, "", ", request.timeout.ms: 500, delivery.timeout.ms: 1000", ", request.timeout.ms: 2000, retries: 0")
		return `kafka: {version: "4.1", brokers: 3, topic: {replication.factor: 1}, broker: {offsets.topic.num.partitions: 1}}`,
			keys + timeouts, pickOne(random, crash, cut)
	case 1:
		return `rocketmq: {version: "5.3", brokerGroups: 2, slaves: 0}`, pickOne(random, keys, "send: sync", "send: async", keys+", send: async"), cut
	}
	return `rabbitmq: {version: "4.2", nodes: 3}`, "at: n2" + pickOne(random, "", ", "+keys), crash
}

func TestDeadPartitionObjectsAtEveryRate(t *testing.T) {
	eachDraw(t, func(t *testing.T, seed int, random *rand.Rand) {
		system, producers, fault := drawDeadPartition(seed, random)
		partitions, count := 2+random.IntN(4), 1+random.IntN(2)

		for _, rate := range []float64{0.2, 0.5, 1, 3, 20} {
			// After the fault, each producer has some fifteen messages for each partition, and at least 20 s pass.
			duration := 10 + max(20, int(float64(15*partitions*count)/rate)) + random.IntN(10)
			text := fmt.Sprintf(`
name: dead
seed: %d
duration: %ds
systems: {%s}
streams: [{name: orders, partitions: %d, producers: [{count: %d, rate: %v, %s}]}]
faults: [{at: 10s, permanent: true, %s}]
`, 1+random.IntN(1000), duration, system, partitions, count, rate, producers, fault)

			r := runText(t, text)
			assert.Contains(t, impact.ListKinds(r), impact.WritesUnrecovered, text)
			cell := impact.MeasureWorst([]*result.Result{r}, result.WriteSide)
			assert.True(t, cell.Down.Open, "the table hides it: %s", text)
		}
	})
}

// Retries on the other broker group save the last sends to four of the dead queues. The fifth must not be told as a part of their downtime.
func TestDeadPartitionObjectsBesideDowntimeThatEnded(t *testing.T) {
	r := runText(t, `
name: dead
seed: 885
duration: 43s
systems: {rocketmq: {version: "5.3", brokerGroups: 2, slaves: 0}}
streams: [{name: orders, partitions: 5, producers: [{rate: 3, send: async}]}]
faults: [{at: 10s, permanent: true, action: partition, between: [producers, primary]}]
`)
	assert.Contains(t, impact.ListKinds(r), impact.WritesUnrecovered)
}

// With many producers and partitions, some never meet again after the repair. That must not pass for a dead partition.
func TestRepairedPartitionDoesNotObject(t *testing.T) {
	testflag.Long(t)
	eachDraw(t, func(t *testing.T, seed int, random *rand.Rand) {
		system, _, fault := drawDeadPartition(seed, random)
		producers := "keys: 10000" + []string{", request.timeout.ms: 500, delivery.timeout.ms: 1000", ", send: async", ", at: n2"}[seed%3]
		partitions, count := pickOne(random, 24, 48), pickOne(random, 3, 10)

		// Service is back for the last 25 s, in which each producer sends about twice for each partition. By key, it misses one in seven.
		// Producers send the same keys, so each needs some fifty sends to show the recovery: a third of them used to fail.
		text := fmt.Sprintf(`
name: repaired
seed: %d
duration: 100s
boot: {os: 1s}
systems: {%s}
streams: [{name: orders, partitions: %d, producers: [{count: %d, rate: %d, %s}]}]
faults: [{at: 10s, duration: 60s, %s}]
`, seed, system, partitions, count, 1+2*partitions*count/25, producers, fault)

		assert.NotContains(t, impact.ListKinds(runText(t, text)), impact.WritesUnrecovered, text)
	})
}

// drawFailure returns a system and faults of which many stop its clients for over 30 s, or destroy messages.
func drawFailure(seed int, random *rand.Rand) (system, faults string) {
	system = [][]string{
		{
			`kafka: {version: "4.1", broker: {broker.session.timeout.ms: 45000, offsets.topic.num.partitions: 1}}`,
			`kafka: {version: "4.1", topic: {replication.factor: 1}, broker: {offsets.topic.num.partitions: 1}}`,
		},
		{`rocketmq: {version: "4.9", slaves: 1}`, `rocketmq: {version: "5.3", mode: controller, slaves: 2}`},
		{`rabbitmq: {version: "4.2", nodes: 3, queue: {x-queue-type: quorum}}`, `rabbitmq: {version: "4.2", nodes: 3}`},
	}[seed%3][random.IntN(2)]

	action := pickOne(random, "kill", "power-loss", "wipe", "pause", "partition")
	length := pickOne(random, "permanent: true", "duration: 10s", "duration: 50s")
	return system, fmt.Sprintf("{at: 10s, action: %s, selector: primary, %s}", action, length)
}

// The harmless fault hits a producer that never sends. It begins before the failure, with it or after it, and ends at any time.
func TestHarmlessFaultChangesNoObjection(t *testing.T) {
	testflag.Long(t)
	eachDraw(t, func(t *testing.T, seed int, random *rand.Rand) {
		system, faults := drawFailure(seed, random)
		head := fmt.Sprintf(`
name: beside
seed: %d
duration: 120s
systems: {%s}
streams:
  - {name: orders, partitions: %d, producers: [{rate: %v}], consumers: [{}]}
  - {name: unused, partitions: 1, producers: [{rate: 0}]}
`, seed, system, 1+random.IntN(3), pickOne(random, 0.5, 2, 10))
		alone := runText(t, head+"faults: ["+faults+"]")

		for range 3 {
			action := pickOne(random, "delay, latency: 1ms", "power-loss", "pause")
			harmless := fmt.Sprintf("{at: %ds, duration: %ds, action: %s, selector: producer-1, optional: true}",
				pickOne(random, 2, 10, 14), 30+random.IntN(25), action)
			text := head + "faults: [" + faults + ", " + harmless + "]"

			beside := runText(t, text)
			assert.Equal(t, impact.ListKinds(alone), impact.ListKinds(beside), text)
		}
	})
}
