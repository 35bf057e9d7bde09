package capacity

import (
	"context"
	"math"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/sim"
)

const (
	// resolution is the ratio of two rates that the search does not tell apart. It is below compare's default budget.
	resolution = 1.04
	// aim is the fraction of an estimated limit at which it is confirmed.
	aim = 0.98

	// curvePoint is the fraction of a capacity at which the latency curve gets a point.
	curvePoint = 0.6

	lowestRate  = 0.1
	highestRate = 1e9
)

// trial is a probe at a fixed rate, with its verdict.
type trial struct {
	*runner.Measurement
	offered   float64
	shortfall Shortfall
}

// search brackets the sustainable rate of a cluster in one state.
type search struct {
	*cluster
	failure  Failure
	zone     string
	down     []string
	failover sim.Time
	among    int // how many failures of its kind were compared

	trials []*trial
	best   *trial // the highest sustained rate
	above  *trial // the lowest higher rate, which was not sustained
	outage bool   // not even a light load is sustained
	space  *Space // for the target, in the healthy state
}

func (s *search) rate() float64 {
	if s.best == nil {
		return 0
	}
	return s.best.offered
}

// probe runs the state at a rate; 0 saturates it. A rough run is shorter.
func (s *search) probe(ctx context.Context, rate float64, rough bool) (*trial, error) {
	if s.progress != nil {
		offered := "max"
		if rate > 0 {
			offered = figure(rate) + "/s"
		}
		s.progress(i18n.Join([]i18n.Text{i18n.Raw(s.name), s.failure.label(), i18n.Raw(offered)}, ", "))
	}
	m, err := s.bench.Run(ctx, runner.Probe{Scenario: s.sc, System: s.sys, Down: s.down, Failover: s.failover, Rate: rate, Rough: rough})
	if err != nil {
		return nil, err
	}
	s.countRewrites(m.Resources)
	return &trial{Measurement: m, offered: rate, shortfall: s.shortfall(m, rate)}, nil
}

// try runs a rate above the sustained ones, and narrows the bracket.
func (s *search) try(ctx context.Context, rate float64) error {
	t, err := s.probe(ctx, rate, false)
	if err != nil {
		return err
	}
	s.trials = append(s.trials, t)
	if t.shortfall == "" {
		s.best = t
	} else {
		s.above = t
	}
	return nil
}

// survey makes a rough run, which does not move the bracket. If it is sustained, it is a point of the latency curve.
func (s *search) survey(ctx context.Context, rate float64) (*trial, error) {
	t, err := s.probe(ctx, rate, true)
	if err == nil && rate > 0 && t.shortfall == "" {
		s.trials = append(s.trials, t)
	}
	return t, err
}

// shortfall returns why a run did not sustain its rate, or "".
func (c *cluster) shortfall(m *runner.Measurement, rate float64) Shortfall {
	disk, _ := m.Resources.PageCacheOnly()
	slack := max(runner.Tolerance*rate, float64(sim.Second)/float64(m.Window)) // at least one message
	switch {
	case m.Acked == 0:
		return noWrites
	case m.Failed > slack/10:
		return failedSends
	case m.Unacked > slack:
		return producersLag
	case m.Unreplicated > slack:
		return followersLag
	case m.Unconsumed > slack && m.Delivered == 0:
		return noReads
	case m.Unconsumed > slack:
		return consumersLag
	case disk.Load() > result.Int(100):
		return pageCacheOnly
	case slices.ContainsFunc(m.Resources, overfull):
		return linkFull
	case m.Unsteady:
		return unsteady
	case m.P99 > c.sc.SLO+m.SendDelay || m.EndToEnd > c.sc.SLO+m.DeliveryDelay:
		return tooSlow
	}
	return ""
}

// overfull reports whether a link gets more than it can carry, beyond what the edges of a window can add.
func overfull(r result.Resource) bool {
	return r.Capacity > 0 && float64(r.Demand) > (1+2*runner.Tolerance)*float64(r.Capacity)
}

// find narrows the bracket, starting at a guess, until it is closed or a rate that is enough has been sustained.
func (s *search) find(ctx context.Context, guess, enough float64) error {
	for step := 0; !s.closed() && s.rate() < enough; step++ {
		if step > 0 || guess <= s.rate() || (s.above != nil && guess >= s.above.offered) {
			guess = s.next(step)
		}
		if err := s.try(ctx, min(round(guess), enough)); err != nil {
			return err
		}
	}
	return nil
}

// closed reports whether the rate is known: a slightly higher one failed, or would not fit through a disk or a link.
func (s *search) closed() bool {
	if s.best == nil {
		return s.outage || (s.above != nil && s.above.offered <= lowestRate)
	}
	return (s.above != nil && s.above.offered <= s.rate()*resolution) || fullest(s.best.Resources, bandwidths...)*resolution >= 1
}

// next chooses the rate to try. Estimates usually close the bracket in a few steps; after those it bisects.
func (s *search) next(step int) float64 {
	const estimates, nudge = 4, resolution - 0.01 // leaves room for rounding
	low := s.rate()
	if s.above == nil {
		// Batches grow with the load, so a busy thread may take much more.
		growth := max(aim/fullest(s.best.Resources), math.Pow(nudge, float64(max(1, step*step))))
		return low * min(growth, aim/fullest(s.best.Resources, bandwidths...), 4)
	}
	high := s.above.offered
	switch estimate := aim * s.above.carried(); {
	case step < estimates && estimate > low/resolution && s.above.shortfall != tooSlow:
		return min(max(estimate, low*nudge, high/100), high/nudge)
	case low < high/2: // back off ever faster
		return max(high/math.Pow(1.15, float64(max(1, step*step/4))), math.Sqrt(low*high), lowestRate)
	}
	return math.Sqrt(low * high)
}

// carried estimates the rate that passed all stages of an overloaded run.
func (t *trial) carried() float64 {
	rate := min(t.Acked-max(0, t.Unreplicated), t.Lasting/max(1, fullest(t.Resources, bandwidths...)))
	if t.Unconsumed > 0 {
		rate = min(rate, t.Acked*t.Delivered/(t.Delivered+t.Unconsumed))
	}
	return rate
}

// measure closes the bracket. It also decides those of the given rates that lie within it, and fills the latency curve.
func (s *search) measure(ctx context.Context, guess float64, rates ...float64) error {
	if err := s.find(ctx, guess, highestRate); err != nil || s.best == nil {
		return err
	}
	for _, rate := range rates {
		if err := s.decide(ctx, rate); err != nil {
			return err
		}
	}
	for _, rate := range []float64{lightRate(s.rate()), round(s.rate() * curvePoint)} {
		if slices.ContainsFunc(s.trials, func(t *trial) bool { return t.offered > rate/1.4 && t.offered < rate*1.4 }) {
			continue
		}
		if _, err := s.survey(ctx, rate); err != nil {
			return err
		}
	}
	return nil
}

// decide runs a rate if it lies within the closed bracket.
func (s *search) decide(ctx context.Context, rate float64) error {
	if s.brackets(rate) {
		return s.try(ctx, rate)
	}
	return nil
}

// brackets reports whether the closed bracket leaves open if a rate is sustained.
func (s *search) brackets(rate float64) bool {
	return rate > s.rate() && rate < s.rate()*resolution && (s.above == nil || rate < s.above.offered)
}

// firstGuess estimates the capacity from a saturated run. Its clients may have been too few to fill anything.
func (t *trial) firstGuess() float64 {
	if load := fullest(t.Resources); load >= 0.5 {
		return max(1, aim*t.Acked/load)
	}
	return max(1, aim*t.Acked)
}

// guessAfterFailure returns the healthy capacity, or less if the links and disks that are left cannot carry that.
func (s *search) guessAfterFailure(ctx context.Context, healthy float64) (float64, error) {
	if s.outage {
		return 0, nil
	}
	t, err := s.survey(ctx, round(healthy*curvePoint))
	if err != nil {
		return 0, err
	}
	if ceiling := t.Lasting / fullest(t.Resources, bandwidths...); ceiling > 0 && ceiling < healthy {
		return aim * ceiling, nil
	}
	return healthy, nil
}

var bandwidths = []result.ResourceKind{result.NetworkIn, result.NetworkOut, result.Disk}

// fullest returns the highest load, as a fraction, of the resources of some kinds, or of all.
func fullest(resources result.Resources, kinds ...result.ResourceKind) (load float64) {
	for _, r := range resources {
		if len(kinds) == 0 || slices.Contains(kinds, r.Kind) {
			load = max(load, float(r.Load())/100)
		}
	}
	return load
}

// round keeps three significant digits.
func round(v float64) float64 { return significant(v, 3) }

func significant(v float64, digits int) float64 {
	v, _ = strconv.ParseFloat(strconv.FormatFloat(v, 'g', digits, 64), 64) // it reads what was just written
	return v
}
