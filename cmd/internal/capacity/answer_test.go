package capacity

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/result"
)

func TestSizingOpensWithTheMachines(t *testing.T) {
	sys := measure(t, scenario(t, `model: kafka, version: "4.1", controllers: 3, zones: [a, b, c], producer: {acks: 1}`, "disk.bandwidth=500kB"), 40)
	z := sys.Sizing
	assert.Equal(t, []int{6, 6, 9}, []int{z.GivenMachines, z.Machines, z.MachinesAtLowEnd}, "three controllers beside 3, 3 and 6 brokers")

	require.Equal(t, zoneDown, sys.Impact.Failure)
	assert.InDelta(t, 25, float(sys.Impact.WriteDowntime), 18, "the session timeout of 9 s, and at most a request's of 30 s")
	for _, format := range []string{"table", "markdown", "html"} {
		answer, _, _ := strings.Cut(text(t, sys, format), "limited by")
		assert.Regexp(t, `machines.*lost.*x.* ?6\D+9\D.*brokers=3 \(6 machines\) carries 40 messages/s.*power loss in zone`, answer, format)
	}
}

func TestTheAnswerFitsATerminal(t *testing.T) {
	r := &Report{Systems: []System{{
		Name:   "rabbitmq",
		States: []State{{Failure: noFailure, Rate: 182_000}, {Failure: brokerDown, Rate: 151_000, Down: []string{"n1"}}},
		Sizing: &Sizing{Machines: 12},
		Impact: &Impact{WriteDowntime: result.Never, ReadDowntime: result.Never},
	}}}

	for _, lang := range []string{"en", "zh"} {
		for _, width := range []int{80, 120} {
			var out strings.Builder
			require.NoError(t, r.wordAnswer(lang).fitTable(lang, width).Write(&out, width))
			for line := range strings.Lines(layout.Release(out.String())) {
				assert.LessOrEqual(t, layout.Columns(strings.TrimSuffix(line, "\n")), width, out.String())
			}
			assert.Contains(t, out.String(), "12")
			if width == 120 {
				assert.Contains(t, out.String(), "151,000/s")
			}
		}
	}
}

func TestOfflinePartitionsCarryNoTarget(t *testing.T) {
	const groups = `model: rocketmq, version: "5.5", brokerGroups: 2, slaves: `
	sys := measure(t, scenario(t, groups+"0", "network.bandwidth=1MB", "workload.consumersPerTopic=0"), 10)
	down := sys.States[1]
	require.Greater(t, down.Rate, 10.0, "the other master takes the load")
	assert.Equal(t, 6, down.Offline)
	assert.False(t, down.summarize().Exceeds(State{Rate: 1}.summarize()))
	assert.False(t, sys.Sizing.Carried)
	assert.Zero(t, sys.Sizing.Machines)
	assert.Regexp(t, `none.*6 offline.*does NOT carry 10 messages/s: without broker-\S+, it has 6 queues offline`, text(t, sys, "markdown"))
	assert.Positive(t, sys.Impact.Lost, "an asynchronous flush, and no consumer has read them")
	assert.Equal(t, result.Fail, (&Report{Systems: []System{sys}}).Results().Results[1].Verdict)

	assert.True(t, measure(t, scenario(t, groups+"1", "network.bandwidth=1MB"), 10).Sizing.Carried, "a slave serves the queues of its master")
}
