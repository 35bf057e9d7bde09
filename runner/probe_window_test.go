package runner

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/mqsim/mqsim/internal/explain/usage"
	"github.com/mqsim/mqsim/sim"
)

// lagWindow samples a partition that gets 100,000 messages/s. Its replica's lag is given as the time in which they add up to it.
func lagWindow(length sim.Time, lag func(at sim.Time) sim.Time) (w window) {
	messages := func(in sim.Time) int64 { return int64(100_000 * in / sim.Second) }
	for at := sim.Time(0); at <= length; at += length / 30 {
		end, copied := messages(sim.Second+at), messages(sim.Second+at-lag(at))
		w.samples = append(w.samples, probeSample{meters: &usage.Reading{At: at}, ends: []int64{end}, copied: []int64{copied}, unreplicated: int(end - copied)})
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
	for _, length := range []sim.Time{150 * sim.Millisecond, 300 * sim.Millisecond, 3 * sim.Second} {
		batches := length / 40
		w := lagWindow(length, func(at sim.Time) sim.Time { return at/20 + at%batches })
		assert.InEpsilon(t, 5000, w.replicaTrend(), 0.2, length)
		assert.True(t, Probe{Rate: 100_000}.isDecided(w, true, true), "a follower that never pauses needs no longer run")
	}

	const round = 110 * sim.Millisecond
	w := lagWindow(600*sim.Millisecond, func(at sim.Time) sim.Time { return at - at/round*round*2/3 })
	assert.InEpsilon(t, 100_000/3, w.replicaTrend(), 0.2, "each round copies two thirds of what is new")
}
