package capacity

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

// This file measures what clients suffer while a failure happens. The probes begin only after its failover.

// Impact is what one power loss does to the clients of the given cluster, at worst over a few seeds.
type Impact struct {
	// Failure is the state whose servers lose power: that without a zone, or else that without a broker.
	Failure Failure       `json:"state"`
	Lost    result.Number `json:"lost"`
	// WriteDowntime and ReadDowntime are the metrics of those names; null if an outage lasts until the repair.
	WriteDowntime result.Number `json:"write_downtime"`
	ReadDowntime  result.Number `json:"read_downtime"`
}

const (
	failsAt = 10 * sim.Second
	// failureLength outlasts the default timeouts of all brokers, and recoveryTime the boot that follows.
	failureLength, recoveryTime = 155 * sim.Second, 60 * sim.Second

	// What a failure loses was acknowledged just before it, so only that moment has the full rate, and at most so many messages or bytes.
	peakLength   = sim.Second
	peakMessages = 10_000
	peakBytes    = 100e6
	// quietRate is the load before and after it, with which the downtime is measured.
	quietRate = 40

	// otherSeeds repeat the run, because with one seed a periodic flush can come just before the failure.
	otherSeeds = 2
)

// measureImpact cuts the power of the servers that are down in a state, while the cluster takes a rate.
func (s *search) measureImpact(ctx context.Context, rate float64) (*Impact, error) {
	sc := *s.sc
	err := sc.SetAll([]string{
		fmt.Sprintf("faults=[{at: %s, duration: %s, action: power-loss, crash: all, selector: %s, systems: [%q]}]",
			failsAt, failureLength, strings.Join(s.down, "+"), s.sys.Name),
		fmt.Sprintf("duration=%s", failsAt+failureLength+recoveryTime),
	})
	if err != nil {
		return nil, err
	}

	sys := *s.sys
	sys.Streams = s.shapeLoad(rate)
	sc.Systems, sc.Warmup = []*scenarios.System{&sys}, failsAt/2
	sc.Drain.Quiet = 20 * sim.Second

	s.bench.Close() // its memory
	f, err := runner.Run(ctx, runner.Options{Scenarios: []*scenarios.Scenario{&sc}, OtherSeeds: otherSeeds, Jobs: 1, Plain: true, Brief: true})
	if err != nil || f.Results[0].Verdict == result.Invalid {
		return nil, err
	}

	worst := &Impact{Failure: s.failure}
	for _, r := range f.Results[0].WithOtherSeeds() {
		worst.Lost = max(worst.Lost, r.Metrics["lost"])
		worst.WriteDowntime = longer(worst.WriteDowntime, r, result.WriteSide)
		worst.ReadDowntime = longer(worst.ReadDowntime, r, result.ReadSide)
	}
	return worst, nil
}

// longer returns the downtime of a side in a run, unless a known one is longer. If only the repair ended an outage, it is result.Never,
// because the length of the failure is arbitrary.
func longer(known result.Number, r *result.Result, side result.Side) result.Number {
	s, _ := impact.MeasureService(r, side)
	if known.IsNever() || s.Outage.Length >= result.Seconds(int64(failureLength)) {
		return result.Never
	}
	return max(known, s.Down.Length)
}

// shapeLoad returns the streams with a light load that rises to a rate just before the failure.
func (c *cluster) shapeLoad(rate float64) []models.Stream {
	peak := min(peakLength, sim.Time(min(peakMessages, peakBytes/c.load.MessageSize)/rate*float64(sim.Second)))
	load, streams := c.sys.PeakLoad(), slices.Clone(c.sys.Streams)
	for i := range streams {
		s := &streams[i]
		s.Backlog, s.Producers = 0, slices.Clone(s.Producers)
		for k := range s.Producers {
			g := &s.Producers[k]
			step := func(from sim.Time, total float64) models.RateStep {
				micros := int64(total * load.Share(g) * 1e6)
				return models.RateStep{From: from, Milli: micros / 1000, Micro: micros % 1000}
			}
			g.Rate = []models.RateStep{step(0, min(rate, quietRate)), step(failsAt-peak, rate), step(failsAt, min(rate, quietRate))}
		}
	}
	return streams
}
