package runner

import (
	"cmp"
	"context"
	"slices"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

// Probe is a short run at a constant rate that measures the steady state of a system. It has no faults, drain or verdict.
type Probe struct {
	Scenario *scenarios.Scenario
	System   *scenarios.System
	// Down are servers that are killed at the start, and Failover is how long the cluster is given to recover.
	Down     []string
	Failover sim.Time
	// Rate is the messages per second of all producers, shared in the scenario's proportions; 0 saturates the system.
	Rate float64
	// Rough shortens the run, for a figure that decides nothing.
	Rough bool
}

// Tolerance is the fraction of the rate by which a backlog may grow in a steady state. Batches make a probe that uneven.
const Tolerance = 0.01

// A probe ends when it has seen enough, or has used up a budget. The budgets stand for about half a CPU second and probeMemory.
const (
	probeMemory = 300e6

	enoughTime     = 10 * sim.Second
	enoughMessages = 500
	longestProbe   = 200 * sim.Second

	messageBudget = 300_000
	byteBudget    = 200e6
	eventBudget   = 450_000
	// overdraft is the multiple of the budgets that a probe may use to last for roundTrips times the unloaded latency.
	overdraft  = 3
	roundTrips = 20

	// The ramp is a light load that opens connections and refreshes metadata.
	rampTime = 2 * sim.Second
	rampRate = 2000

	floodRate = 2_000_000
)

// Run runs the probe. A cluster that does not start is an InputError.
func (p Probe) Run(ctx context.Context) (m *Measurement, err error) {
	defer job{sc: p.Scenario, sys: p.System, seed: p.Scenario.Seed}.recoverPanic(&err)
	release, ok := admitted.reserve(ctx, probeMemory)
	if !ok {
		return nil, ctx.Err()
	}
	defer release()
	sc, sys := p.steady()
	x, err := prepare(manner{stop: stopOf(ctx)}, sc, sys, sc.Seed, "", nil)
	if err != nil {
		return nil, err
	}
	defer x.release()
	if !x.setup() && !x.stopped() {
		return nil, &InputError{i18n.Errorf("%s does not start: %s", sys.Name, i18n.Text{En: x.notReady, Zh: x.notReadyZH})}
	}
	x.origin = x.w.Now()
	for _, name := range p.Down {
		for _, service := range x.w.HostNamed(name).Services() {
			service.Kill()
		}
	}
	x.driver.StartLoad()
	x.w.K.Run(x.origin + p.Failover + rampTime)
	samples, short := p.sample(x)
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	if broken := x.w.Trace.Violations; len(broken) > 0 {
		panic(broken[0].Invariant + ": " + broken[0].Detail)
	}
	m = x.measurement(samples)
	m.Short = short
	return m, nil
}

// steady returns the scenario and the system with the probe's load. Consumers run from the start and never fail.
func (p Probe) steady() (*scenarios.Scenario, *scenarios.System) {
	sc, sys := *p.Scenario, *p.System
	load := sys.PeakLoad()
	sc.Faults, sc.Operations, sc.Duration = nil, nil, p.Failover+rampTime
	// Unlike the rate max, a flood is finite even if a library answers at once.
	flood := min(floodRate, float64(sc.HardwareOf(&sys).NIC)*float64(len(sys.Hosts))/load.MessageSize)
	ramp := float64(load.Producers)
	if p.Rate > 0 {
		ramp = min(p.Rate/4, rampRate, byteBudget/50/load.MessageSize)
		sc.Duration += sim.Time(min(float64(enoughTime), messageBudget/p.Rate*float64(sim.Second))) // only sizes the history
	}
	sys.Streams = slices.Clone(sys.Streams)
	for i := range sys.Streams {
		s := &sys.Streams[i]
		s.Backlog, s.Producers, s.Consumers = 0, slices.Clone(s.Producers), slices.Clone(s.Consumers)
		for k := range s.Producers {
			g := &s.Producers[k]
			share := load.Share(g)
			step := func(from sim.Time, total float64) models.RateStep {
				micros := int64(total * share * 1e6)
				return models.RateStep{From: from, Milli: micros / 1000, Micro: micros % 1000}
			}
			g.Rate = []models.RateStep{step(0, min(ramp, float64(load.Producers))), step(p.Failover, ramp), step(p.Failover+rampTime, cmp.Or(p.Rate, flood))}
			if p.Rate == 0 && g.Send != models.Sync { // what waits in libraries must not use up the budget
				window := 1 + int(min(messageBudget, byteBudget/load.MessageSize))/10/load.Producers
				g.MaxInFlight = min(window, cmp.Or(g.MaxInFlight, 1000))
			}
		}
		for k := range s.Consumers {
			g := &s.Consumers[k]
			g.Start, g.Drain, g.FailPPM, g.PoisonPPM, g.Poison = 0, false, 0, 0, nil
		}
	}
	return &sc, &sys
}

// sample runs the load and returns the samples of its last two thirds. short says that the budget ended it too early.
func (p Probe) sample(x *execution) (samples []probeSample, short bool) {
	h, size := x.driver.History(), p.System.PeakLoad().MessageSize
	start, events, before := x.w.Now(), x.w.K.Events(), h.Messages()
	acks, deliveries := x.latencies(start-rampTime/2, start)
	least := min(enoughTime, roundTrips*max(percentile(acks, 50), percentile(deliveries, 50)))
	step := sim.Millisecond
	if p.Rate > 0 {
		step = min(enoughTime/50, 1+sim.Time(min(1000, byteBudget/100/size)/p.Rate*float64(sim.Second)))
	}
	for !x.stopped() {
		samples = append(samples, x.probeSample())
		elapsed, sent := x.w.Now()-start, float64(h.Messages()-before)
		used := max(sent/messageBudget, sent*size/byteBudget, float64(x.w.K.Events()-events)/eventBudget)
		short = elapsed < least || sent < enoughMessages/5
		enough := elapsed >= enoughTime && sent >= enoughMessages
		overrun := x.driver.Unsent() > overdraft*messageBudget || elapsed >= longestProbe
		if p.Rough {
			used *= 3
		}
		samples = slices.DeleteFunc(samples, func(s probeSample) bool { return s.meters.At < start+elapsed/3 })
		if len(samples) > 2 && (overrun || used >= overdraft || (enough || used >= 1 && !short) && !p.inDoubt(samples)) {
			return samples, short
		}
		x.w.K.Run(x.w.Now() + max(step, elapsed/50))
	}
	return nil, true
}

// inDoubt reports whether a backlog grows that may yet level off. That of clients grows slowly while batches grow to
// their final size, and that of asynchronous followers during each of their rounds.
func (p Probe) inDoubt(samples []probeSample) bool {
	clients := max(growth(samples, func(s probeSample) int { return s.unacked }), growth(samples, func(s probeSample) int { return s.unconsumed }))
	followers := growth(samples, func(s probeSample) int { return s.unreplicated })
	return !p.Rough && max(clients, followers) > Tolerance*p.Rate && clients < 4*Tolerance*p.Rate
}
