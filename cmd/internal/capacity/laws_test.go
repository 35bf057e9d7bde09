package capacity

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/scenarios"
)

// This file holds two laws: more of a resource never lowers the sustainable throughput, and a safer setting never raises it.

// lawSystems have the changes that make each one safer.
var lawSystems = []struct {
	system string
	safer  []string
}{
	{`model: kafka, version: "4.4", topic: {replication.factor: 3}, producer: {acks: all}`, []string{"x.topic.flush.messages=1"}},
	{`model: kafka, version: "3.9", coordination: kraft, topic: {replication.factor: 1}, producer: {acks: all}`, []string{"x.topic.replication.factor=3"}},
	{`model: rocketmq, version: "5.5", slaves: 1`, []string{"x.broker.flushDiskType=SYNC_FLUSH"}},
	{`model: rocketmq, version: "4.9", slaves: 1`, []string{"x.broker.brokerRole=SYNC_MASTER"}},
	{`model: rocketmq, version: "5.5", mode: controller, slaves: 2`, []string{"x.broker.allAckInSyncStateSet=true"}},
	{`model: rabbitmq, version: "4.2", nodes: 3, producer: {delivery_mode: 1}`, []string{"x.producer.delivery_mode=2"}},
	{`model: rabbitmq, version: "4.2", nodes: 3, queue: {x-queue-type: quorum, x-quorum-initial-group-size: 1}`,
		[]string{"x.queue.x-quorum-initial-group-size=3"}},
}

func oneOf[T any](rnd *rand.Rand, values ...T) T { return values[rnd.IntN(len(values))] }

// findRate returns the sustainable throughput of a healthy cluster.
func findRate(t *testing.T, sc *scenarios.Scenario) float64 {
	clusters, err := Options{Scenarios: []*scenarios.Scenario{sc}}.clusters()
	require.NoError(t, err)
	defer clusters[0].bench.Close()

	healthy, saturated, err := clusters[0].saturate(t.Context())
	require.NoError(t, err)
	require.NoError(t, healthy.settle(t.Context(), saturated.firstGuess()))
	require.Positive(t, healthy.rate())
	return healthy.rate()
}

// lawNoise is the factor by which two rates may differ by chance: each search ends up to one step below the true rate, and a
// change of the cluster moves its batches. The laws of the comparison allow the same tenth.
const lawNoise = 1.1

// cheapLawSeeds draw a cluster of each broker whose rate is low, and so takes few messages to measure.
var cheapLawSeeds = []int{1, 4, 5}

func TestRandomClustersObeyTheLaws(t *testing.T) {
	testflag.Long(t)
	for seed := range 6 * len(lawSystems) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			if !slices.Contains(cheapLawSeeds, seed) {
				testflag.Campaign(t)
			}
			t.Parallel()
			rnd, setup := rand.New(rand.NewPCG(uint64(seed), 0)), lawSystems[seed%len(lawSystems)]
			cores := oneOf(rnd, 1, 2, 4, 8)
			disk, link := oneOf(rnd, 100, 400), oneOf(rnd, 1, 10)
			base := []string{
				fmt.Sprint("cpu.cores=", cores), fmt.Sprint("disk.bandwidth=", disk, "MB"), fmt.Sprint("network.bandwidth=", link, "Gbit"),
				"network.tls=" + oneOf(rnd, "none", "all"), "workload.messageSize=" + oneOf(rnd, "200B", "1KiB", "4KiB"),
				"workload.partitionsPerTopic=" + oneOf(rnd, "3", "6", "12"), "workload.producersPerTopic=" + oneOf(rnd, "2", "6"),
			}
			measure := func(change ...string) float64 {
				sc := scenario(t, setup.system, base...)
				require.NoError(t, sc.SetAll(change))
				return findRate(t, sc)
			}

			// excess is the rate that should be the lower one, over the other.
			check := func(change []string, excess float64) {
				assert.LessOrEqual(t, excess, lawNoise, "%v, for {%s} with %v", change, setup.system, base)
			}

			rate := measure()
			for _, more := range [][]string{
				{fmt.Sprint("cpu.cores=", cores*oneOf(rnd, 2, 8))},
				{fmt.Sprint("disk.bandwidth=", 4*disk, "MB"), "disk.fsync=500us"},
				{fmt.Sprint("network.bandwidth=", 4*link, "Gbit")},
			} {
				check(more, rate/measure(more...))
			}
			check(setup.safer, measure(setup.safer...)/rate)
		})
	}
}

func TestAHigherCPULimitDoesNotLowerTheThroughput(t *testing.T) {
	testflag.Campaign(t)
	for _, c := range []struct {
		system, less, more string
		load               []string
	}{
		{`model: kafka, version: "4.0", topic: {replication.factor: 3, min.insync.replicas: 2}`, "4", "32", []string{
			"network.tls=servers", "workload.partitionsPerTopic=4", "workload.producersPerTopic=24", "workload.consumersPerTopic=24", "workload.messageSize=1KiB",
		}},
		{`model: rocketmq, version: "5.5"`, "0.9", "1", []string{"workload.messageSize=1KiB", "x.producer.send=sync"}},
		{`model: rabbitmq, version: "4.2", nodes: 1`, "2", "2.1", []string{"workload.partitionsPerTopic=1", "workload.messageSize=1KiB"}},
	} {
		less := findRate(t, scenario(t, c.system, append(c.load, "cpu.cores="+c.less)...))
		more := findRate(t, scenario(t, c.system, append(c.load, "cpu.cores="+c.more)...))
		assert.GreaterOrEqual(t, more/less, 1/lawNoise, c.system)
	}
}
