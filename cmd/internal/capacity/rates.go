package capacity

import (
	"context"
	"slices"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// This file measures the two rates that compare --against judges.

// MeasureRates is for mqsim compare. It finds the sustainable rates of a system, healthy and with a broker down, and checks a stated disk.
// They are those of Run, unless parts of an assumed load are stated.
func MeasureRates(ctx context.Context, sc *scenarios.Scenario, sys *scenarios.System, stated Load) (*auditrecord.Rates, error) {
	c := cluster{name: sys.Name, stated: stated, bench: new(runner.Bench)}.of(sc, sys)
	defer c.bench.Close()

	healthy, saturated, err := c.saturate(ctx)
	if err == nil {
		err = healthy.settle(ctx, saturated.firstGuess())
	}
	if err != nil {
		return nil, err
	}

	c = healthy.cluster
	setup := c.setup(saturated.Measurement)
	out := &auditrecord.Rates{Load: number(c.statedRate()), Assumed: setup.Assumed, Setup: i18n.Join(setup.items(sys.Model, c.load.MessageSize), "; ")}
	if out.Load > 0 {
		out.Assumed = slices.DeleteFunc(out.Assumed, func(what string) bool { return what == assumedLoad })
	}
	out.States[0], out.States[1] = healthy.state().summarize(), healthy.state().summarize()
	if healthy.rate() == 0 {
		return out, nil
	}

	if c.statedDisk() > 0 {
		space, err := c.measureSpace(ctx, c.statedRate(), healthy.rate())
		if err != nil {
			return nil, err
		}
		if !space.fits() {
			out.Shortage = space.describe()
		}
	}

	down, guess, err := healthy.chooseFailure(ctx, c.listBrokerFailures(saturated.Measurement))
	if err == nil {
		err = down.settle(ctx, guess)
	}
	if err != nil {
		return nil, err
	}

	out.States[1] = down.state().summarize()
	return out, nil
}

// settle closes the bracket, and decides the stated rate if that lies within it.
func (s *search) settle(ctx context.Context, guess float64) error {
	if err := s.find(ctx, guess, highestRate); err != nil || s.best == nil {
		return err
	}
	return s.decide(ctx, s.statedRate())
}

func (s State) summarize() auditrecord.Rate {
	return auditrecord.Rate{Value: number(s.Rate), Limit: s.limitLabel(), Noise: s.Failure.noise(), Offline: s.Offline}
}
