// Package capacity finds the highest rate that a cluster sustains: healthy, with a broker down and with a zone down.
// It searches with short runs at fixed rates (runner.Probe), and aims each by the resources that the last one used.
//
// Such short runs have limits beyond those in docs/reference/capacity.md:
//   - A stream with less than 1 % of the messages can fall behind unnoticed, since that is within runner.Tolerance.
//   - Where leaders are uneven, Kafka's adaptive partitioner can move messages away from a full link, and a long run then carries more.
//   - With few Kafka brokers and the default of one fetcher, a link can limit the rate while it is only 70 to 85 % busy. More
//     num.replica.fetchers fill it. The size of this effect was not measured on a real cluster.
//   - A link between zones can limit the rate, but is named only among the changes that help (improve.go).
//
// It may import importer, exit, limits and the packages outside cmd.
package capacity

import (
	"cmp"
	"context"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/mqsim/mqsim"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// Options say what to measure.
type Options struct {
	// Scenarios are one scenario, or its variants for the values of Vary.
	Scenarios []*scenarios.Scenario
	Vary      *result.Variation
	// Systems are the names of the systems to measure; empty: all.
	Systems []string
	// Target, unless zero, is a rate for which the smallest cluster is wanted.
	Target Target
	// CompressionRatio, unless zero, is by how much producers that compress shrink their messages.
	CompressionRatio float64
	// Jobs is how many systems are measured at a time; 0: one per core, up to four.
	Jobs int
	// Progress is told of each run, and how many systems are done. Calls may come from several goroutines.
	Progress func(done, total int, run i18n.Text)
}

// cluster is a system that is being measured.
type cluster struct {
	name     string
	sc       *scenarios.Scenario
	sys      *scenarios.System  // with the message sizes after compression
	load     scenarios.PeakLoad // with those before it
	ratio    float64            // see Options.CompressionRatio
	stated   Load               // what is known about an assumed load
	clients  int                // the producers of an assumed load, once they have been doubled
	bench    *runner.Bench
	progress func(run i18n.Text)
}

// Run measures the systems. The report does not depend on Jobs.
func Run(ctx context.Context, opt Options) (*Report, error) {
	clusters, err := opt.clusters()
	if err != nil {
		return nil, &runner.InputError{Err: err}
	}
	sc := opt.Scenarios[0]
	r := &Report{
		Schema: Schema, Version: result.Version, Engine: mqsim.Engine(), Scenario: sc.Name, Seed: sc.Seed, Keys: sc.Keys(), Vary: opt.Vary,
		Systems: make([]System, len(clusters)),
	}
	if opt.CompressionRatio > 0 && r.Keys != nil {
		r.Keys["--compression-ratio"] = figure(opt.CompressionRatio)
	}
	var wg sync.WaitGroup
	var done atomic.Int32
	errs, slots := make([]error, len(clusters)), make(chan struct{}, cmp.Or(max(0, opt.Jobs), min(4, runtime.GOMAXPROCS(0))))
	for i, c := range clusters {
		if opt.Progress != nil {
			c.progress = func(run i18n.Text) { opt.Progress(int(done.Load()), len(clusters), run) }
		}
		slots <- struct{}{}
		wg.Go(func() {
			r.Systems[i], errs[i] = c.measure(ctx, opt.Target.rate(c.load.MessageSize))
			c.bench.Close()
			done.Add(1)
			<-slots
		})
	}
	wg.Wait()
	if err := cmp.Or(errs...); err != nil {
		return nil, err
	}
	return r, nil
}

// clusters lists the chosen systems, each with its variants.
func (opt Options) clusters() (clusters []*cluster, err error) {
	if len(opt.Scenarios) == 0 {
		return nil, i18n.Errorf("nothing was selected")
	}
	for _, name := range opt.Scenarios[0].Names() {
		for _, sc := range opt.Scenarios {
			sys := sc.System(name)
			if sys == nil || (len(opt.Systems) > 0 && !slices.Contains(opt.Systems, name)) {
				continue
			}
			c := cluster{name: name, ratio: opt.CompressionRatio, bench: new(runner.Bench)}.of(sc, sys)
			if opt.Vary != nil {
				c.name = result.VariantName(name, sc.Variant)
			}
			if c.load.Producers == 0 {
				return nil, i18n.Errorf("%s has no producers, so there is no rate to measure", c.name)
			}
			clusters = append(clusters, c)
		}
	}
	if opt.CompressionRatio > 0 && !slices.ContainsFunc(clusters, (*cluster).compresses) {
		return nil, i18n.Errorf("a compression ratio is given, but no producer compresses; set Kafka's producer.compression.type, " +
			"or reduce messageSize if the application compresses")
	}
	return clusters, nil
}

// of returns a cluster like c for a system of a scenario.
func (c cluster) of(sc *scenarios.Scenario, sys *scenarios.System) *cluster {
	sys = c.assumeLoad(sc, sys)
	c.sc, c.load = sc, sys.PeakLoad()
	c.sys = compressed(sys, c.ratio)
	return &c
}

// measure answers all questions about the cluster. target is 0 if there is none.
func (c *cluster) measure(ctx context.Context, target float64) (System, error) {
	out := System{
		Name: c.name, Model: c.sys.Model, Digest: c.digest(), SLO: result.Seconds(int64(c.sc.SLO)),
		MessageSize: float(number(c.load.MessageSize)), Load: float(number(c.written().PeakLoad().Rate)), Notes: c.notes(),
	}
	healthy, saturated, err := c.saturate(ctx)
	if err != nil {
		return out, err
	}
	c = healthy.cluster
	out.Config, out.Setup = saturated.Config, c.setup(saturated.Measurement)
	if err := healthy.measure(ctx, saturated.firstGuess(), c.statedRate(), target); err != nil {
		return out, err
	}
	if out.Space, err = healthy.listSpace(ctx, c.statedRate(), target); err != nil {
		return out, err
	}
	state := healthy.state()
	if state.Helps, err = healthy.improvements(ctx, state.Limit); err != nil {
		return out, err
	}
	out.States = append(out.States, state)
	var failures []*search
	for _, candidates := range c.listFailures(saturated.Measurement, healthy.rate()) {
		s, guess, err := healthy.chooseFailure(ctx, candidates)
		if err == nil {
			err = s.measure(ctx, guess, c.statedRate(), target)
		}
		if err != nil {
			return out, err
		}
		failures, out.States = append(failures, s), append(out.States, s.state())
	}
	if c.statedRate() > 0 && healthy.rate() > 0 {
		out.CatchUp = c.catchUp(healthy.best, failures[0], c.statedRate())
	}
	if target == 0 {
		return out, nil
	}

	healthy.space = out.spaceAt(target)
	out.Sizing, err = c.sizeWithRange(ctx, target, append([]*search{healthy}, failures...), out.States)
	if err == nil && len(failures) > 0 {
		out.Impact, err = failures[len(failures)-1].measureImpact(ctx, min(target, aim*healthy.rate()))
	}
	return out, err
}

// statedRate is the rate that the cluster has to carry; 0 if it is max, or was only assumed.
func (c *cluster) statedRate() float64 {
	if c.sc.Assumed.Load {
		return c.stated.Rate.rate(c.load.MessageSize)
	}
	return float(number(c.load.Rate))
}

// notes returns what a reader must know about all figures of the cluster.
func (c *cluster) notes() []i18n.Text {
	notes := c.sc.Caveats(c.sys)
	if c.load.Consumers == 0 {
		notes = append(notes, i18n.T("The load has no consumers, so its rates last only until memory or disks are full."))
	}
	if c.sc.Assumed.Load {
		notes = append(notes, i18n.T("The load is assumed, so there is no headroom or catch-up. Write your own, and remove `load` from `assumed`."))
	}
	if producers, _ := c.sc.AssumesClients(); producers {
		notes = append(notes, i18n.T("As in `mqsim compare`, all partitions or queues get equal shares, and clients are added until a server is saturated "+
			"or more do not help."))
	}
	if note := c.compressionNote(); !note.IsZero() {
		notes = append(notes, note)
	}
	if len(c.sys.Zones) == 0 {
		notes = append(notes, i18n.T("No zones are set; to measure the loss of one, add `zones: [a, b, c]`."))
	}
	return notes
}
