package runner

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/mqsim/mqsim/internal/explain/usage"
	"github.com/mqsim/mqsim/sim"
)

// lagWindow samples the replicas' lag, which is given as the time that 100,000 messages/s take to cause it.
func lagWindow(length sim.Time, lag func(at sim.Time) sim.Time) (w window) {
	for at := sim.Time(0); at <= length; at += length / 30 {
		w.samples = append(w.samples, probeSample{meters: &usage.Reading{At: at}, unreplicated: int(100_000 * lag(at) / sim.Second)})
	}
	return w
}

func TestASawtoothIsNoGrowingLag(t *testing.T) {
	p := Probe{Rate: 100_000}
	for round := 100 * sim.Millisecond; round < lagSwing; round += 10 * sim.Millisecond {
		for phase := sim.Time(0); phase < round; phase += 5 * sim.Millisecond {
			for length := 30 * sim.Millisecond; length <= 900*sim.Millisecond; length += 30 * sim.Millisecond {
				w := lagWindow(length, func(at sim.Time) sim.Time { return (at + phase) % round })
				if p.isDecided(w, true, true) {
					assert.LessOrEqual(t, w.replicaTrend(), Tolerance*p.Rate, "rounds of %v from %v, for %v", round, phase, length)
				}
			}
		}
	}
}

func TestALagThatGrowsIsFoundWithinASwing(t *testing.T) {
	for _, length := range []sim.Time{30 * sim.Millisecond, 300 * sim.Millisecond, 3 * sim.Second} {
		w := lagWindow(length, func(at sim.Time) sim.Time { return at / 20 })
		assert.InEpsilon(t, 5000, w.replicaTrend(), 0.01, length)
	}

	w := lagWindow(600*sim.Millisecond, func(at sim.Time) sim.Time { return at/4 + at%(110*sim.Millisecond) })
	assert.InEpsilon(t, 25_000, w.replicaTrend(), 0.2, "beneath a sawtooth")
}
