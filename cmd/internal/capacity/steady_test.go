package capacity

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

var clusters = flag.Int("clusters", 0, "how many random clusters of any size TestRandomClusters measures; 0: a few small ones")

func load(t *testing.T, text string) *scenarios.Scenario {
	t.Helper()
	sc, problems := scenarios.Load("test.yaml", []byte(text))
	require.Empty(t, problems)
	return sc
}

// carries reports whether an ordinary run sustains a rate in a state, over a window of some seconds.
func carries(t *testing.T, text string, s State, rate float64, seconds int) bool {
	t.Helper()
	start := 1
	if len(s.Down) > 0 {
		start = 60
		text += fmt.Sprintf("\nfaults: [{at: 1s, action: kill, selector: %s}]\n", strings.Join(s.Down, "+"))
	}
	sc := load(t, text)
	require.NoError(t, sc.SetAll([]string{
		fmt.Sprintf("duration=%ds", start+2*seconds), fmt.Sprintf("warmup=%ds", start+seconds), "drain={quiet: 1ms, limit: 1ms}",
		fmt.Sprintf("workload.producerRate=[{from: 0s, rate: 10}, {from: %ds, rate: %.0f}]", start, rate),
	}))
	f, err := runner.Run(t.Context(), runner.Options{Scenarios: []*scenarios.Scenario{sc}, Plain: true, Brief: true, Advice: runner.NoAdvice})
	require.NoError(t, err)
	r := f.Results[0]
	return float(min(r.Metrics["throughput"], r.Metrics["delivered_rate"])) >= 0.98*rate && r.Metrics["e2e_p99"].Cmp(latency(sc.SLO)) <= 0 &&
		(r.Limit == nil || !r.Limit.PageCacheOnly)
}

// requireSteady checks that no failure raises the rate beyond what the search resolves, and that no rate rests on a burst.
func requireSteady(t *testing.T, sys System) {
	t.Helper()
	for _, s := range sys.States {
		assert.LessOrEqual(t, s.Rate, resolution*sys.States[0].Rate, s.Failure)
		for _, p := range s.Runs {
			if p.Offered == s.Rate {
				assert.InEpsilon(t, p.Offered, p.Acked, 0.05, s.Failure)
			}
		}
	}
}

// randomCluster returns a scenario that a disk or a link limits, and its healthy capacity by arithmetic.
func randomCluster(rnd *rand.Rand, mostBrokers, mostPartitions int) (text string, capacity float64) {
	const size, bandwidth = 10_000, 2e6
	// A full fetch response takes seconds on so slow a link, so the default SLO would be the limit.
	const links = "network: {bandwidth: 2MB, clientBandwidth: 10Gbit}\nslo: 10s"
	brokers, factor := 3*(1+rnd.IntN(mostBrokers/3)), 2+rnd.IntN(2)
	partitions := brokers * (1 + rnd.IntN(mostPartitions/brokers))
	zones := ""
	if factor == 3 && rnd.IntN(2) == 0 && brokers%9 != 0 { // with a multiple of three in each rack, Kafka itself leads unevenly
		zones = "zones: [a, b, c]"
	}
	// The partitioner must not evade a full link, which the arithmetic leaves out.
	system := fmt.Sprintf("%s, brokers: %d, topic: {replication.factor: %d}, producer: {partitioner.adaptive.partitioning.enable: false}", kafka, brokers, factor)
	hardware := []string{"disk: {bandwidth: 2MB}", links}[rnd.IntN(2)]
	capacity = float64(brokers) * bandwidth / float64(factor*size) // a leader sends to factor-1 followers and one consumer
	// Followers fill a link only through many connections; see TestFollowersNeedSeveralConnectionsToFillALink.
	if hardware == links {
		system += fmt.Sprintf(", broker: {num.replica.fetchers: %d}", 2+24/brokers)
		partitions = max(partitions, 30*brokers)
	}
	if rnd.IntN(4) == 0 {
		groups := 1 + brokers/3
		system, zones, partitions, hardware = fmt.Sprintf("%s, brokerGroups: %d", rocketmq, groups), "", 4, links
		capacity = float64(groups) * bandwidth / (2 * size)
	}
	return fmt.Sprintf(`name: random
duration: 60s
seed: %d
workload: {partitionsPerTopic: %d, producersPerTopic: %d, consumersPerTopic: %d, producerRate: 10, messageSize: 10kB}
systems: {x: {%s}}
%s
%s`, rnd.IntN(1000), partitions, 2+rnd.IntN(brokers), 2+rnd.IntN(2), system, hardware, zones), capacity
}

func TestRandomClusters(t *testing.T) {
	testflag.Long(t)
	n, mostBrokers, mostPartitions := testflag.Size(2, 4), 6, 36
	if *clusters > 0 {
		n, mostBrokers, mostPartitions = *clusters, 30, 2000
	}
	for seed := range n {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			text, arithmetic := randomCluster(rand.New(rand.NewPCG(uint64(seed), 69)), mostBrokers, mostPartitions)
			sys := measure(t, load(t, text), 0)
			t.Logf("%s\narithmetic %.0f, healthy %v, worst failure %v", text, arithmetic, sys.States[0].Rate, sys.States[len(sys.States)-1].Rate)
			assert.InEpsilon(t, arithmetic, sys.States[0].Rate, 0.1)
			requireSteady(t, sys)
			for _, s := range []State{sys.States[0], sys.States[len(sys.States)-1]} {
				assert.True(t, carries(t, text, s, 0.9*s.Rate, 20), "%s: a long run carries 10 %% less", s.Failure)
				assert.False(t, carries(t, text, s, 1.1*s.Rate, 20), "%s: a long run does not carry 10 %% more", s.Failure)
			}
		})
	}
}

func readCase(t *testing.T, name string) string {
	t.Helper()
	data, err := os.ReadFile("testdata/" + name + ".yaml")
	require.NoError(t, err)
	return string(data)
}

// measureCase measures a file of testdata. These clusters have the size of real ones.
func measureCase(t *testing.T, name string) System {
	t.Helper()
	testflag.Campaign(t)
	sys := measure(t, load(t, readCase(t, name)), 0)
	t.Log(text(t, sys, "markdown"))
	requireSteady(t, sys)
	return sys
}

func TestThirtyBrokersFillTheirDisksInEveryState(t *testing.T) {
	sys := measureCase(t, "thirty-brokers")
	for _, s := range sys.States {
		assert.InEpsilon(t, 30*250e6/3/1.01, s.Bytes, 0.05, s.Failure)
		assert.Equal(t, result.Disk, s.Limit.Kind)
	}
	assert.InEpsilon(t, 1000e6*600*36/360*1.01, sys.CatchUp.Backlog, 0.03)
}

func TestFirstWritesToManyPartitionsAreNotMeasured(t *testing.T) {
	for _, s := range measureCase(t, "many-partitions").States {
		assert.Greater(t, s.Bytes, int64(2*50e6), s.Failure)
		assert.LessOrEqual(t, s.Bytes, int64(250e6), s.Failure)
		assert.NotEqual(t, tooSlow, s.Shortfall, s.Failure)
	}
}

func TestQuorumQueuesNeedTheirDiskTwice(t *testing.T) {
	healthy := measureCase(t, "large-quorum-messages").States[0]
	assert.InEpsilon(t, 100e6/2, healthy.Bytes, 0.1) // a run of a minute at a higher rate acknowledges 50 to 53 MB/s
	assert.Equal(t, byCalculation, healthy.Basis)
	assert.Contains(t, healthy.Why.En, "counts twice")
}

func TestSlowConsumersAreNamedWhenOnlyDeliveriesAreLate(t *testing.T) {
	c := &cluster{sc: load(t, `
name: slow
duration: 1s
streams: [{name: s, producers: [{rate: 1}], consumers: [{process: 5ms}]}]
systems: {kafka: {version: "4.1"}}`)}
	c.sys = c.sc.Systems[0]
	assert.True(t, c.waitsForConsumers(&trial{Measurement: &measurement{EndToEnd: 2 * c.sc.SLO}, shortfall: tooSlow}))
	assert.False(t, c.waitsForConsumers(&trial{Measurement: &measurement{P99: 2 * c.sc.SLO}, shortfall: tooSlow}))
}

func TestOneProducerLimitsSmallMessages(t *testing.T) {
	sys := measureCase(t, "small-messages")
	healthy := sys.States[0]
	assert.True(t, healthy.Limit.Client, healthy.Why.En)
	assert.Less(t, healthy.Rate, 400e6/110)
	assert.NotEmpty(t, healthy.Helps)
	assert.InEpsilon(t, 200_000*110*600.0, sys.CatchUp.Backlog, 0.03)
}

// A follower's connection moves at the smaller of its shares of two links, and pauses between responses. One connection therefore fills neither link.
func TestFollowersNeedSeveralConnectionsToFillALink(t *testing.T) {
	const arithmetic = 3 * 2e6 / (2 * 10_000)
	healthy := func(fetchers int) State {
		return measureHealthy(t, load(t, fmt.Sprintf(`name: fetchers
duration: 60s
slo: 10s
network: {bandwidth: 2MB, clientBandwidth: 10Gbit}
workload: {partitionsPerTopic: 90, producersPerTopic: 3, consumersPerTopic: 3, producerRate: 10, messageSize: 10kB}
systems:
  x: {%s, broker: {num.replica.fetchers: %d}, topic: {replication.factor: 2}, producer: {partitioner.adaptive.partitioning.enable: false}}
`, kafka, fetchers)))
	}
	one, many := healthy(1), healthy(10)
	assert.InEpsilon(t, arithmetic, many.Rate, 0.1)
	assert.Less(t, one.Rate, 0.9*arithmetic)
	assert.Contains(t, one.Why.En, " % full at this rate, but at ")
}

// With the default of one fetcher, the arithmetic is only an upper bound.
func TestSurvivorsShareTheLeadersOfAFailedBroker(t *testing.T) {
	states := measureCase(t, "placement").States
	assert.InDelta(t, 0.8*125e6, states[0].Bytes, 0.2*125e6)
	assert.Greater(t, states[1].Rate, 0.8*states[0].Rate)
	for _, s := range states[:2] {
		assert.True(t, carries(t, readCase(t, "placement"), s, 0.9*s.Rate, 3), s.Failure)
		assert.False(t, carries(t, readCase(t, "placement"), s, 1.1*s.Rate, 3), s.Failure)
	}
}
