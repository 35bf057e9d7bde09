package runner

import (
	"cmp"
	"context"
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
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
	// Storage asks for Measurement.Storage.
	Storage bool
}

// Tolerance is the fraction of the rate by which a backlog may grow in a steady state. Batches make a probe that uneven.
const Tolerance = 0.01

const (
	// probeMemory is what a cluster takes that has had up to reusableBudgets budgets of messages, and one more probe.
	probeMemory     = 500e6
	reusableBudgets = 4

	floodRate = 2_000_000

	// The warm-up is a light load that opens connections, refreshes metadata and writes to every partition.
	warmUpRate    = 2000
	longestWarmUp = sim.Minute
	// unloadedRate is the highest rate at which the latency of an idle cluster is taken.
	unloadedRate = 200
	// patience is how long a backlog may stand still before it counts as permanent.
	patience = 2 * sim.Second
)

// Run runs the probe on a cluster of its own. A cluster that does not start is an InputError.
func (p Probe) Run(ctx context.Context) (*Measurement, error) {
	var b Bench
	defer b.Close()
	return b.Run(ctx, p)
}

// Bench runs probes one after another, and keeps the cluster between those that differ only in their rates. That saves
// its start, its failover and its warm-up. The zero value is ready for use.
type Bench struct {
	x       *execution // nil: no cluster is kept
	release func()
	last    Probe

	residue  int      // the backlog that the cluster does not work off, such as messages that the failure lost
	unloaded sim.Time // the median latency under a light load
}

// Close discards the cluster.
func (b *Bench) Close() {
	if b.x != nil {
		b.x.release()
	}
	if b.release != nil {
		b.release()
	}
	*b = Bench{}
}

// Run runs a probe. A cluster that does not start is an InputError.
func (b *Bench) Run(ctx context.Context, p Probe) (m *Measurement, err error) {
	defer job{sc: p.Scenario, sys: p.System, seed: p.Scenario.Seed}.recoverPanic(&err)
	events := uint64(0)
	if b.x != nil && b.reusableFor(p) {
		events = b.x.w.K.Events()
	} else if err := b.start(ctx, p); err != nil {
		b.Close()
		return nil, err
	}
	b.last = p
	x := b.x
	var stored storageSample
	if p.Storage {
		stored = x.sampleStorage()
	}
	// Unlike the rate max, a flood is finite even if a library answers at once.
	flood := min(floodRate, float64(p.Scenario.HardwareOf(p.System).NIC)*float64(len(p.System.Hosts))/p.System.PeakLoad().MessageSize)
	x.offer(cmp.Or(p.Rate, flood))
	w := p.sample(x, b.unloaded)
	if !x.stopped() && p.mayLevelOff(w) {
		x.offer(2 * p.Rate) // doubles the backlog
		x.w.K.Run(x.w.Now() + p.backlogTime(w))
		x.offer(p.Rate)
		w = p.sample(x, b.unloaded)
	}

	if err := ctx.Err(); err != nil {
		return nil, err
	}
	if broken := x.w.Trace.Violations; len(broken) > 0 {
		panic(broken[0].Invariant + ": " + broken[0].Detail)
	}
	m = x.measurement(w, p.Rate)
	m.Events = x.w.K.Events() - events
	if p.Storage {
		m.Storage = x.measureStorage(stored, w, m.Partitions)
	}
	return m, nil
}

// reusableFor stops the load, and reports whether the cluster then is as good as a new one for a probe.
func (b *Bench) reusableFor(p Probe) bool {
	last, h := b.last, b.x.driver.History()
	switch sent := float64(h.Messages()); {
	case p.System != last.System || p.Failover != last.Failover || !slices.Equal(p.Down, last.Down) || p.Rate == 0 || last.Rate == 0:
		return false
	case max(sent/messageBudget, sent*p.System.PeakLoad().MessageSize/byteBudget/4) > reusableBudgets: // bodies are not stored
		return false
	case b.x.backlog()-b.residue > messageBudget/2: // a new cluster is cheaper
		return false
	}
	if b.x.workOff(b.residue) > b.residue {
		return false
	}
	if b.x.driver.Touring() {
		b.warmUp(p)
	}
	return true
}

// start brings up a new cluster, lets it fail over and warms it up.
func (b *Bench) start(ctx context.Context, p Probe) (err error) {
	b.Close()
	release, ok := admitted.reserve(ctx, probeMemory)
	if !ok {
		return ctx.Err()
	}
	b.release = release
	sc, sys := p.steady()
	if b.x, err = prepare(manner{stop: stopOf(ctx)}, sc, sys, sc.Seed, "", nil); err != nil {
		return err
	}
	x := b.x
	if !x.setup() && !x.stopped() {
		return &InputError{i18n.Errorf("%s does not start: %s", sys.Name, x.notReady)}
	}
	x.origin = x.w.Now()
	for _, name := range p.Down {
		for _, service := range x.w.HostNamed(name).Services() {
			service.Kill()
		}
	}
	x.driver.StartLoad()
	x.offer(p.light(float64(sys.PeakLoad().Producers)))
	x.w.K.Run(x.origin + p.Failover)
	x.tour()
	b.warmUp(p)
	return ctx.Err()
}

// light returns a rate, at most the given one, that the system carries if it is anywhere near carrying the probe's.
func (p Probe) light(most float64) float64 {
	return min(cmp.Or(p.Rate/4, most), most, byteBudget/50/p.System.PeakLoad().MessageSize)
}

// tour has a message sent to each partition that has a leader. The first write to a partition costs fsyncs, and with
// thousands of partitions, random batches would take longer than a probe to reach them all.
func (x *execution) tour() {
	led := make([][]int32, len(x.sys.Streams))
	x.holdings(func(_ uint32, replica models.Holding) {
		if replica.Leads {
			led[replica.Stream] = append(led[replica.Stream], replica.Partition)
		}
	})
	for stream, partitions := range led {
		x.driver.Tour(stream, partitions)
	}
}

// warmUp ends the tour, waits until its backlog is gone, and takes the latency of the idle cluster.
func (b *Bench) warmUp(p Probe) {
	x := b.x
	x.offer(p.light(warmUpRate))
	for end := x.w.Now() + longestWarmUp; x.driver.Touring() && x.w.Now() < end && !x.stopped(); {
		x.w.K.Run(x.w.Now() + 100*sim.Millisecond)
	}
	x.workOff(0)
	start := x.w.Now()
	x.offer(p.light(unloadedRate))
	x.w.K.Run(start + 2*sim.Second)
	b.residue = x.workOff(0)
	acks, deliveries := x.latencies(start+sim.Second, x.w.Now())
	b.unloaded = max(percentile(acks, 50), percentile(deliveries, 50))
}

// backlog counts the acknowledgements, deliveries and replications that are outstanding.
func (x *execution) backlog() int {
	s := x.probeSample()
	return s.unacked + s.unconsumed + s.unreplicated
}

// workOff stops the load, runs until the backlog is down to a goal or stands still, and returns it.
func (x *execution) workOff(goal int) (backlog int) {
	x.offer(0)
	start, moved := x.w.Now(), x.w.Now()
	for backlog = x.backlog(); backlog > goal && x.w.Now() < min(moved+patience, start+longestWarmUp) && !x.stopped(); {
		x.w.K.Run(x.w.Now() + max(20*sim.Millisecond, (x.w.Now()-start)/4))
		if now := x.backlog(); now != backlog {
			backlog, moved = now, x.w.Now()
		}
	}
	return backlog
}

// offer sets the messages per second of all producers.
func (x *execution) offer(rate float64) {
	load, producers := x.sys.PeakLoad(), x.driver.History().Producers
	for _, s := range x.sys.Streams {
		for _, g := range s.Producers {
			var hosts []*sim.Host
			for _, p := range producers[:g.Count] {
				hosts = append(hosts, x.w.HostNamed(p.Name))
			}
			producers = producers[g.Count:]
			if len(hosts) > 0 {
				micros := int64(rate * load.Share(&g) * 1e6)
				_ = x.driver.SetRate(hosts, []models.RateStep{{Milli: micros / 1000, Micro: micros % 1000}}) // all hosts are producers
			}
		}
	}
}

// steady returns the scenario and the system for a probe. Consumers run from the start and never fail.
func (p Probe) steady() (*scenarios.Scenario, *scenarios.System) {
	sc, sys := *p.Scenario, *p.System
	load := sys.PeakLoad()
	sc.Faults, sc.Operations, sc.Duration = nil, nil, sim.Millisecond // the duration only sizes the history
	sys.Streams = slices.Clone(sys.Streams)
	for i := range sys.Streams {
		s := &sys.Streams[i]
		s.Backlog, s.Producers, s.Consumers = 0, slices.Clone(s.Producers), slices.Clone(s.Consumers)
		for k := range s.Producers {
			g := &s.Producers[k]
			share := int64(load.Share(g) * 1e9) // a rate that only keeps the proportions, until offer replaces it
			g.Rate = []models.RateStep{{}, {From: sim.Hour, Milli: share / 1000, Micro: share % 1000}}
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
