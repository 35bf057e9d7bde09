package capacity

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// text returns a system's report in a format, with single blanks between its words.
func text(t *testing.T, sys System, format string) string {
	t.Helper()
	var b strings.Builder
	require.NoError(t, (&Report{Systems: []System{sys}}).Write(&b, format, report.Options{Lang: "en"}))
	return strings.Join(strings.Fields(b.String()), " ")
}

func TestAssumptionsAreMarked(t *testing.T) {
	sys := measure(t, scenario(t, kafka, slowDisk, "hardware=nvme", "assumed=[hardware, load]"), 0)
	assert.Equal(t, []string{"cpu.cores", "disk.fsync", "network.bandwidth", "load"}, sys.Setup.Assumed)
	assert.Nil(t, sys.States[0].Headroom)
	assert.Nil(t, sys.CatchUp)
	for _, format := range []string{"table", "markdown", "html"} {
		out := text(t, sys, format)
		assert.Contains(t, out, "3 brokers, each with 16 cores (assumed), 1 disk of 2 MB/s, fsync", format)
		assert.Contains(t, out, "6 partitions, 12 producers (assumed)", format)
		assert.Contains(t, out, "The p99 is a lower bound", format)
		assert.NotContains(t, out, "the scenario sends", format)
		assert.Equal(t, 1, strings.Count(out, "headroom"), "only the note that there is none")
	}
}

func TestOnlyAMarkedRateHasALegend(t *testing.T) {
	for lang, legend := range map[string]string{"en": "A rate marked *", "zh": "带 * 的速率"} {
		notes := func(s State) string {
			r := &Report{Systems: []System{{States: []State{{Rate: 100}, s}}}}
			return strings.Join(r.view(lang).Notes, "\n")
		}
		assert.Contains(t, notes(State{Rate: 80, Basis: byCalculation}), legend)
		assert.NotContains(t, notes(State{Rate: 80}), "*")
	}
}

func TestTargetWithinRange(t *testing.T) {
	states := []State{{Rate: 100, Range: []float64{40, 120}}, {Rate: 80, Range: []float64{30, 90}}}
	for target, want := range map[float64]bool{30: false, 35: true, 80: true, 90: true, 100: false} {
		assert.Equal(t, want, withinRange(target, states), target)
	}
	assert.False(t, withinRange(50, append(states, State{})), "an outage is certain")

	sys := measure(t, scenario(t, kafka, slowDisk), 180)
	assert.True(t, sys.Sizing.Carried && sys.Sizing.WithinRange)
	assert.Contains(t, text(t, sys, "table"), "The target lies within the range")
	assert.Greater(t, sys.Sizing.AtLowEnd, sys.Sizing.Smallest)
	assert.Less(t, sys.Sizing.AtLowEnd, 2*sys.Sizing.Smallest, "a disk is arithmetic")
}

func TestCompressionCountsByTheStatedRatio(t *testing.T) {
	sc := scenario(t, kafka+", producer: {compression.type: lz4}", slowDisk)
	plain := measure(t, sc, 0)
	assert.True(t, plain.Setup.Uncompressed)
	assert.Contains(t, text(t, plain, "table"), "counted as uncompressed")

	r, err := Run(t.Context(), Options{Scenarios: []*scenarios.Scenario{sc}, CompressionRatio: 4})
	require.NoError(t, err)
	small := r.Systems[0]
	assert.False(t, small.Setup.Uncompressed)
	assert.InEpsilon(t, 4*plain.States[0].Rate, small.States[0].Rate, 0.06)
	assert.InEpsilon(t, plain.CatchUp.Backlog/4, small.CatchUp.Backlog, 0.06)
	assert.Equal(t, plain.MessageSize, small.MessageSize)
	assert.NotEqual(t, plain.Digest, small.Digest)
}

func TestOnlyCompressedStreamsShrink(t *testing.T) {
	for _, c := range []struct {
		system, size string
		want         uint32
	}{
		{kafka, "10kB", 10_000},
		{kafka + ", producer: {compression.type: zstd}", "10kB", 2500},
		{kafka + ", producer: {compression.type: zstd}", "10B", smallestBody},
		{kafka + ", producer: {compression.type: zstd}, topic: {compression.type: uncompressed}", "10kB", 10_000},
		{rocketmq, "10kB", 2500},
		{rocketmq, "1kB", 1000},
		{quorum, "10kB", 10_000},
	} {
		sys := scenario(t, c.system, "workload.messageSize="+c.size).Systems[0]
		assert.Equal(t, c.want, compressed(sys, 4).Streams[0].MessageSize, c.system)
	}
}

func TestAdviceIsWhatRunsSupport(t *testing.T) {
	testflag.Long(t)
	for flush, helps := range map[string]bool{"SYNC_FLUSH": true, "ASYNC_FLUSH": false} {
		system := rocketmq + ", broker: {brokerRole: SYNC_MASTER, flushDiskType: " + flush + "}, producer: {send: sync}"
		sys := measure(t, scenario(t, system, "disk.fsync=20ms", "network.latency=3ms"), 0)
		assert.Equal(t, helps, strings.Contains(text(t, sys, "table"), "With disk.fsync="), flush)
	}
}

func TestClientsAndPoolsAreNamed(t *testing.T) {
	testflag.Long(t)
	const small = "workload={partitionsPerTopic: 6, producersPerTopic: 1, consumersPerTopic: 3, producerRate: 100, messageSize: 100B}"
	client := measureHealthy(t, scenario(t, kafka+", producer: {linger.ms: 200, batch.size: 131072}", small, "cpu.speed=0.05"))
	require.NotNil(t, client.Limit, client.Why.En)
	assert.True(t, client.Limit.Client, client.Why.En)
	assert.Contains(t, client.Why.En, "limits the client, not the cluster")
	require.NotEmpty(t, client.Helps)
	assert.Contains(t, client.Helps[0].En, "times the clients")

	system := kafka + ", broker: {num.network.threads: 1}"
	pool := measureHealthy(t, scenario(t, system, "cpu={speed: 0.01, cores: 16}", "workload.producersPerTopic=12", "workload.consumersPerTopic=6"))
	require.NotNil(t, pool.Limit, pool.Why.En)
	assert.Equal(t, result.Thread, pool.Limit.Kind)
	assert.Equal(t, "num.network.threads", pool.Limit.Setting, pool.Why.En)
	assert.Contains(t, sentences(pool.Helps...).En, "With broker.num.network.threads=4")
}

func TestHeadroomIsARange(t *testing.T) {
	s := State{Rate: 173000, Range: []float64{69000, 240000}, Headroom: new(result.Number)}
	for load, want := range map[float64]string{97656: "0.7-2.4×", 69001: "0.9-3.4×", 10000: "6.9-24×", 10: "6.9k-24k×"} {
		assert.Equal(t, want, s.headroomText(load))
	}
	assert.Equal(t, "-", State{Headroom: new(result.Number)}.headroomText(10), "nothing is sustained")
}
