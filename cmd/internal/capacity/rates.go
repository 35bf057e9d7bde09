package capacity

import (
	"context"
	"math"
	"slices"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// This file measures the two rates that compare --against judges.

const (
	// firstClients is the number of producers, and of consumers in each group, with which an assumed load begins.
	firstClients = 12
	// mostClients bounds their doubling, which ends once it gains less than clientGain.
	mostClients, clientGain = 200, 1.15
)

// MeasureRates is for mqsim compare. It finds the sustainable rates of a system, healthy and with a broker down, and nothing else.
// If the scenario's load is assumed, it adds clients until they are not the limit.
func MeasureRates(ctx context.Context, sc *scenarios.Scenario, sys *scenarios.System) (*auditrecord.Rates, error) {
	c := cluster{name: sys.Name, bench: new(runner.Bench)}.of(sc, sys)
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
	out := &auditrecord.Rates{Load: number(c.statedRate()), Assumed: setup.Assumed, Setup: i18n.Join(setup.items(sys.Model), "; ")}
	out.States[0], out.States[1] = healthy.summarize(), healthy.summarize()
	if healthy.rate() == 0 {
		return out, nil
	}

	down, err := worstOf(ctx, c.listBrokerFailures(saturated.Measurement), lightRate(healthy.rate()))
	if err != nil {
		return nil, err
	}
	guess, err := down.guessAfterFailure(ctx, healthy.rate())
	if err == nil {
		err = down.settle(ctx, guess)
	}
	if err != nil {
		return nil, err
	}

	out.States[1] = down.summarize()
	return out, nil
}

// saturate returns the search of the healthy cluster with enough clients, and its run at the highest rate.
func (c *cluster) saturate(ctx context.Context) (*search, *trial, error) {
	best := &search{cluster: c, failure: noFailure}
	if c.sc.Assumed.Load {
		best.cluster = c.withTotalClients(firstClients)
	}
	saturated, err := best.survey(ctx, 0)

	for clients := 2 * firstClients; err == nil && c.sc.Assumed.Load && clients <= mostClients && !saturated.fillsServer(); clients *= 2 {
		more := &search{cluster: c.withTotalClients(clients), failure: noFailure}
		t, err := more.survey(ctx, 0)
		if err != nil || t.Acked <= clientGain*saturated.Acked {
			return best, saturated, err
		}
		best, saturated = more, t
	}
	return best, saturated, err
}

// fillsServer reports whether a resource of a server is saturated.
func (t *trial) fillsServer() bool {
	limit, isSaturated := t.suspects().Limit()
	return isSaturated && !limit.Client
}

// withTotalClients divides some producers, and as many consumers for each group, among the streams by their shares of the load.
func (c *cluster) withTotalClients(total int) *cluster {
	more := c.withStreams(func(s *models.Stream) {
		s.Producers, s.Consumers = slices.Clone(s.Producers), slices.Clone(s.Consumers)
		producers := 0
		for k := range s.Producers {
			g := &s.Producers[k]
			g.Count = max(g.Count, int(math.Ceil(float64(total)*c.load.Share(g))))
			producers += g.Count
		}
		for k := range s.Consumers {
			s.Consumers[k].Count = max(s.Consumers[k].Count, producers)
		}
	})
	return c.of(c.sc, more.sys)
}

// settle closes the bracket, and decides the stated rate if that lies within it.
func (s *search) settle(ctx context.Context, guess float64) error {
	if err := s.find(ctx, guess, highestRate); err != nil || s.best == nil {
		return err
	}
	return s.decide(ctx, s.statedRate())
}

func (s *search) summarize() auditrecord.Rate {
	return auditrecord.Rate{Value: number(s.rate()), Limit: s.state().limitLabel(), Noise: s.failure.noise()}
}
