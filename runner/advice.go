package runner

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/advice"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

// Advice says how far Run looks for mitigations. Each is verified by running it, so the search costs further runs.
type Advice uint8

// How far the search goes.
const (
	NoAdvice   Advice = iota
	SomeAdvice        // until one mitigation is found for each run, within a budget
	FullAdvice        // until every mitigation that could help was tried
)

// lightRate is the number of messages per second to which trials lower a heavier load.
const lightRate = 20

// advise adds mitigations to the results of all jobs, and to the main harms that other seeds have shown.
func (p *pool) advise(ctx context.Context) {
	var wg sync.WaitGroup
	var next, finished atomic.Int64
	shared := &trials{known: map[runKey]*measurement{}, slots: make(chan struct{}, workers(p.opt.Jobs)), meter: p.opt.Meter}
	p.opt.Meter.stage()
	for i, j := range p.jobs {
		key := runKeyOf(j.sc, j.sys.Name, j.seed)
		for _, d := range append([]*judged{p.done[i]}, p.done[i].others...) {
			key.seed = d.res.Seed
			shared.known[key] = d.measured
		}
	}
	wanted := p.wantsAdvice()
	for range min(workers(p.opt.Jobs), len(p.jobs)) {
		wg.Go(func() {
			for i := int(next.Add(1)) - 1; i < len(p.jobs); i = int(next.Add(1)) - 1 {
				j, d, full := p.jobs[i], p.done[i], p.opt.Advice == FullAdvice
				if p.opt.AdviceProgress != nil {
					p.opt.AdviceProgress(int(finished.Load()), len(p.jobs), j.sc.Name+" "+j.sys.Name)
				}
				for _, run := range append([]*judged{d}, d.replays...) {
					if (run == d || len(run.fixFor) > 0) && p.errs[i] == nil && wanted(run.res) {
						p.errs[i] = j.advise(ctx, run, d.seedsBeside(run.res.Seed), shared, full)
					}
				}
				d.short = ctx.Err() != nil
				finished.Add(1)
			}
		})
	}
	wg.Wait()
}

// wantsAdvice returns a function that reports whether Options.AdviseOn has chosen a result.
func (p *pool) wantsAdvice() func(*result.Result) bool {
	if p.opt.AdviseOn == nil {
		return func(*result.Result) bool { return true }
	}
	chosen := p.opt.AdviseOn(collect(p.opt, p.jobs, p.done))
	return func(r *result.Result) bool { return slices.Contains(chosen, r) }
}

// advise adds mitigations to a run of the job's system. A run with another seed is there only for some of its harms.
func (j job) advise(ctx context.Context, d *judged, otherSeeds []uint64, shared *trials, full bool) (err error) {
	defer j.recoverPanic(&err)
	shown := *d.res
	shown.Metrics = asReported(d.res.Metrics, d.res.Harms)
	subject := advice.Subject{Result: &shown, OtherSeeds: otherSeeds, Only: d.fixFor, Safest: d.safest, Mitigations: slices.Concat(
		advice.UpgradesPast(d.res, j.sys.Table, models.AgainstDowntime, d.defects...),
		advice.Around(d.mitigations, j.sc, j.sys, d.res), advice.Upgrades(d.res, j.sys.Table))}
	subject.Mitigations = advice.PutDefaultsFirst(advice.CauseFirst(subject.Mitigations, &shown), j.sys.Set)
	for _, s := range j.sys.Streams {
		for _, g := range s.Consumers {
			subject.Processing = max(subject.Processing, result.Seconds(int64(g.Process)))
		}
	}
	divisor := j.lightDivisor()
	if divisor > 1 {
		subject.LightRate, subject.LightShare = result.Number(peakRate(j.sys)/divisor), result.Percent(1, divisor)
	}
	changed, described := map[string]*scenarios.Scenario{"": j.sc}, map[string]string{}
	configuration := func(set []string) string {
		key := strings.Join(set, "\n")
		if _, ok := changed[key]; !ok {
			changed[key] = j.with(set)
		}
		if changed[key] == nil {
			return ""
		}
		if _, ok := described[key]; !ok {
			ofScenario := slices.DeleteFunc(slices.Clone(set), func(change string) bool { return change[0] != '/' })
			described[key] = inForce(changed[key].System(j.sys.Name)) + strings.Join(ofScenario, "\n")
		}
		return described[key]
	}
	original := configuration(nil)
	subject.Changes = func(set []string) bool { return !slices.Contains([]string{"", original}, configuration(set)) }
	subject.Same = func(a, b []string) bool { return configuration(a) == configuration(b) }
	scenarioOf := func(t advice.Trial) *scenarios.Scenario { return changed[strings.Join(t.Set, "\n")] }
	measure := func(t advice.Trial) *measurement {
		sc := scenarioOf(t)
		if t.Light {
			return shared.run(ctx, sc, lighter(sc.System(j.sys.Name), divisor), t.Seed)
		}
		return shared.once(ctx, sc, j.sys.Name, t)
	}
	subject.Run = func(t advice.Trial) *result.Result { return measure(t).result }
	subject.LosesInPause = func(set []string, length sim.Time, seed uint64) bool {
		sc := scenarioOf(advice.Trial{Set: set}).WithPause(length)
		r := shared.run(ctx, sc, lighter(sc.System(j.sys.Name), divisor), seed).result
		return r != nil && (r.Metrics["lost"] > 0 || r.Metrics["skipped"] > 0)
	}
	subject.FallsBehind = func(t advice.Trial) bool { return measure(t).fallsBehind }
	subject.Prepare = func(list []advice.Trial) { inParallel(list, func(t advice.Trial) { measure(t) }) }
	subject.OnLimit = func() { d.res.SearchLimited = true }
	d.res.Advice = advice.Find(subject, full)
	d.res.NoFix = len(d.res.Advice) == 0 && ctx.Err() == nil && advice.IsNeeded(&shown)
	if ctx.Err() == nil {
		d.res.Unfixed = d.listUnfixed()
	}
	d.res.SearchLimited = d.res.SearchLimited && (d.res.NoFix || len(d.res.Unfixed) > 0)
	return nil
}

// listUnfixed names the losses and the outage for which a fix was sought in vain.
func (d *judged) listUnfixed() (names []string) {
	sought := d.fixFor
	if len(sought) == 0 {
		sought = impact.ListUnfixed(d.res, nil)
	}

	for _, harm := range sought {
		needsFix := harm.IsLoss() || (harm.Rank == impact.RankDown && harm.Measure(d.res) >= impact.BriefStop)
		if needsFix && !slices.ContainsFunc(d.res.Advice, harm.IsFixedBy) {
			names = append(names, harm.Target())
		}
	}
	return names
}

// with returns the job's scenario with changes to its system; nil if they are refused, or cannot be tested.
func (j job) with(set []string) *scenarios.Scenario {
	changed, named := *j.sc, make([]string, len(set))
	for i, change := range set {
		named[i] = models.ChangePath("systems."+j.sys.Name, change)
	}
	if changed.SetAll(named) != nil || zoneless(changed.System(j.sys.Name)) > zoneless(j.sys) {
		return nil
	}
	return &changed
}

// zoneless counts the servers that are in none of a system's zones. An added one would escape every fault of a zone.
func zoneless(sys *scenarios.System) (n int) {
	for _, h := range sys.Hosts {
		if len(sys.Zones) > 0 && sys.ZoneOf(h) == "" {
			n++
		}
	}
	return n
}

// inForce lists the settings of all streams and clients of a system, whether they are written or defaults.
func inForce(sys *scenarios.System) string {
	var b strings.Builder
	list := func(set *models.Resolved) {
		set.Visit(func(s *models.Setting, text string, _ bool) { b.WriteString(s.Name + "=" + text + "\n") })
	}
	b.WriteString(sys.Set.Version())
	fmt.Fprintln(&b, sys.Zones)
	for _, h := range sys.System.Hosts {
		list(sys.Set.ForHost(h.Host))
	}
	for i := range sys.Streams {
		s := &sys.Streams[i]
		set := sys.Set.ForStream(s)
		for _, g := range s.Producers {
			list(set.With(models.ProducerSection, g.Settings))
			fmt.Fprintln(&b, g.Heartbeat, g.Send, g.Declare, g.Stay, g.RequireSendOK) // keys of the scenario language
		}
		for _, g := range s.Consumers {
			list(set.With(models.ConsumerSection, g.Settings))
			fmt.Fprintln(&b, g.Prefetch, g.Ack, g.Declare, g.Stay)
		}
	}
	return b.String()
}

// fallsBehind reports whether the mean wait of some stream's messages, from their due time to their delivery, rose in each
// of the last two tenths of a load. After a burst or an outage it falls instead.
func fallsBehind(h *workload.History, duration sim.Time) bool {
	type sum struct{ wait, n sim.Time }
	var waits [][3]sum // by stream, then by tenth from the last one back
	tenth := max(duration/10, 1)
	for i := len(h.Deliveries) - 1; i >= 0 && h.Deliveries[i].At >= duration-3*tenth; i-- {
		d := &h.Deliveries[i]
		if s := h.Send(d.ID); d.Flags&workload.First != 0 && s != nil && s.Due > duration-3*tenth && s.Due <= duration {
			for int(s.Stream) >= len(waits) {
				waits = append(waits, [3]sum{})
			}
			w := &waits[s.Stream][(duration-s.Due)/tenth]
			w.wait, w.n = w.wait+d.At-s.Due, w.n+1
		}
	}
	return slices.ContainsFunc(waits, func(w [3]sum) bool {
		rose := func(k int) bool {
			return w[k].n > 0 && w[k+1].n > 0 && w[k].wait/w[k].n > w[k+1].wait/w[k+1].n+tenth/50
		}
		return rose(0) && rose(1)
	})
}

// asReported returns metrics with the figures of a report for skipped and erased messages. The metric skipped includes
// those that were dead-lettered as configured. Erased messages have no metric.
func asReported(metrics result.Metrics, harms []result.Harm) result.Metrics {
	metrics = maps.Clone(metrics)
	delete(metrics, "skipped")
	delete(metrics, impact.Metric) // a trial does not have it
	for i := range harms {
		if f := impact.FigureOf(impact.KindOf(&harms[i])); f.Metric == "skipped" || f.Metric == "" {
			metrics[f.Target()] += result.Int(harms[i].Count - harms[i].Shared)
		}
	}
	return metrics
}

// peakRate is the sum of the producers' highest rates, in millionths of a message per second; 0 for a closed loop.
func peakRate(sys *scenarios.System) (sum int64) {
	for _, s := range sys.Streams {
		for _, g := range s.Producers {
			var peak int64
			for _, step := range g.Rate {
				if step.Max {
					return 0
				}
				peak = max(peak, step.Micros())
			}
			sum += peak
		}
	}
	return sum
}

// lightDivisor is by how much trials may divide the load, such that every partition keeps some traffic.
func (j job) lightDivisor() int64 {
	setsRate := func(o faults.Operation) bool { return o.Do == "set-rate" }
	if slices.ContainsFunc(j.sc.OperationsOf(j.sys.Name), setsRate) {
		return 1
	}
	load := loadOf(j.sys.Streams)
	divisor := peakRate(j.sys) / int64(result.Int(int64(max(lightRate, 4*load.Partitions, 4*load.Producers))))
	if divisor < 6 {
		return 1 // not worth a baseline of its own
	}
	return divisor
}

// lighter returns a copy of a system whose producers send a fraction of their load.
func lighter(sys *scenarios.System, divisor int64) *scenarios.System {
	light := *sys
	light.Streams = slices.Clone(sys.Streams)
	for i := range light.Streams {
		s := &light.Streams[i]
		s.Producers = slices.Clone(s.Producers)
		for k := range s.Producers {
			g := &s.Producers[k]
			g.Rate = slices.Clone(g.Rate)
			for n, step := range g.Rate {
				g.Rate[n] = step.Part(0, divisor)
			}
		}
	}
	return &light
}
