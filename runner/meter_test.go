package runner

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/scenarios"
)

func TestMeterTellsTheTimeLeft(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var m Meter
		requireReading := func(share, seconds float64) {
			t.Helper()
			got, left, ok := m.Read()
			require.True(t, ok)
			require.InDelta(t, share, got, 0.001)
			require.InDelta(t, seconds, left.Seconds(), 0.001)
		}
		m.stage()
		short, long := m.plan(Estimate{Time: time.Second}, 1), m.plan(Estimate{Time: 3 * time.Second}, 1)
		short.begin()
		_, _, ok := m.Read()
		require.False(t, ok)

		time.Sleep(5 * time.Second) // this machine is ten times as slow as the estimates
		short.advance(0.5)
		requireReading(0.125, 35)

		long.begin() // on a second core, where it will end last
		time.Sleep(5 * time.Second)
		short.advance(0.5)
		long.advance(1.0 / 6)
		requireReading(0.375, 25)

		short.end()
		time.Sleep(25 * time.Second)
		long.advance(5.0 / 6)
		long.endLoad()
		require.False(t, m.Checking())
		time.Sleep(briefCheck)
		require.True(t, m.Checking())
		requireReading(1, 0)

		next := m.plan(Estimate{Time: time.Second}, 1)
		next.begin()
		require.False(t, m.Checking())
		time.Sleep(time.Second)
		next.advance(0.5)
		requireReading(0.9, 1)
		time.Sleep(time.Minute) // the time left does not count up while nothing moves
		requireReading(0.9, 1)
	})
}

// The runs tell the meter of their load: in the end, exactly what was planned for them has been done. Reruns do not count.
func TestMeterFollowsRuns(t *testing.T) {
	const scenario = `{name: x, duration: 10s, workload: {producerRate: 10}, systems: {kafka: {version: "4.2"}},
  faults: [{at: 2s, duration: 5s, action: pause, selector: primary}]}`
	opt := Options{Scenarios: inline(t, scenario), Check: true, Ablate: true, Meter: new(Meter)}
	run(t, opt)
	require.InEpsilon(t, opt.Estimates()[0].Time.Seconds(), opt.Meter.finished, 0.001)
	require.Empty(t, opt.Meter.running)
}

// The estimate of a run at full load is an upper bound. Weighed by it, the comparison's last minute was "41 minutes".
func TestMeterWeighsNoRunAtFullLoadAgainstOthers(t *testing.T) {
	sc, problems := scenarios.Load("x.yaml", []byte(`{name: x, duration: 2s, workload: {producerRate: max}, systems: {kafka: {version: "4.2"}}}`))
	require.Empty(t, problems)

	var m Meter
	m.stage()
	full := m.plan(EstimateOf(sc, sc.System("kafka")), 1)
	full.begin()
	full.advance(0.5)
	share, _, ok := m.Read()
	require.True(t, ok, "alone, its weight does not matter")
	require.InDelta(t, 0.5, share, 0.001)

	m.plan(Estimate{Time: time.Second}, 1)
	_, _, ok = m.Read()
	require.False(t, ok)
}
