package runner

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// This file repeats each run with other seeds, to show how far its conclusion holds.

// AffordableSeeds, as Options.OtherSeeds, repeats a run with up to nine other seeds: fewer or none if it is heavy. The
// number follows from the simulated work and Scenario.MaxOtherSeeds, so it is the same on every machine.
const AffordableSeeds = -1

const (
	mostOtherSeeds = 9
	// seedBudget is the work that the other seeds of one run may take together, in simulated events.
	seedBudget = 8_000_000
	// payloadPerEvent is how much payload takes as long to generate and check as an event takes to handle.
	payloadPerEvent = 1024
)

// otherSeeds returns with how many other seeds a run is repeated.
func (o *Options) otherSeeds(sc *scenarios.Scenario, r *result.Result) int {
	switch {
	case r.Verdict == result.Invalid:
		return 0
	case o.OtherSeeds != AffordableSeeds:
		return o.OtherSeeds
	}
	work := int64(r.EventsTotal) + r.Metrics["attempted"].Whole()*r.Load.MessageSize/payloadPerEvent
	return min(cmp.Or(sc.MaxOtherSeeds, mostOtherSeeds), int(seedBudget/max(work, 1)))
}

// Repeat returns a result with the figures of its other seeds, without running its own seed again. The result must be the
// only one that Run returned for the same options, apart from OtherSeeds. No harm of another seed is explained.
func Repeat(ctx context.Context, opt Options, first *result.Result) (*result.Result, error) {
	r := *first
	p := newPool(opt, plan(opt))
	p.done[0] = &judged{res: &r}
	if err := cmp.Or(p.repeat(ctx), ctx.Err()); err != nil {
		return nil, err
	}
	r.Spread = p.done[0].spread()
	return &r, nil
}

// Judge returns the figures and the verdicts that Run has for the same scenarios, systems and seeds. It saves the reruns that find
// causes and fixes, and writes no files.
func Judge(ctx context.Context, opt Options) (*result.File, error) {
	f, err := Run(ctx, Options{
		Scenarios: opt.Scenarios, Systems: opt.Systems, Seeds: opt.Seeds, OtherSeeds: opt.OtherSeeds, Set: opt.Set,
		Jobs: opt.Jobs, Check: opt.Check, Meter: opt.Meter, Plain: true, verdictOnly: true,
	})
	if err := cmp.Or(err, ctx.Err()); err != nil {
		return nil, err
	}
	return f, nil
}

// spread gives each valid result of the pool its Spread. After an interruption none has one.
func (p *pool) spread(ctx context.Context) error {
	err := p.repeat(ctx)
	if err == nil && !p.opt.verdictOnly {
		err = p.explainOthers(ctx)
	}
	if err != nil || ctx.Err() != nil {
		p.cutShort()
		return err
	}
	for _, d := range p.done {
		d.res.Spread = d.spread()
	}
	return nil
}

// forOtherSeeds returns those of the options that also hold for the runs with other seeds.
func (o *Options) forOtherSeeds() Options {
	return Options{Jobs: o.Jobs, Random: o.Random, ShuffleTies: o.ShuffleTies, Mutate: o.Mutate, Brief: o.Brief, Advice: o.Advice, Meter: o.Meter}
}

// repeat runs each job with its other seeds, for their figures only. After an error or an interruption it keeps none.
func (p *pool) repeat(ctx context.Context) error {
	opt := p.opt.forOtherSeeds()
	opt.Plain, opt.unexplained, opt.Progress = true, true, p.opt.SeedProgress
	jobs, owners := p.repetitions()
	if opt.Progress != nil && len(jobs) > 0 {
		opt.Progress(0, len(jobs), "")
	}
	others := newPool(opt, jobs)
	others.run(ctx)
	if others.complete() < len(jobs) {
		return errors.Join(others.errs...)
	}
	for k, d := range others.done {
		own := p.done[owners[k]]
		own.others = append(own.others, d)
	}
	return nil
}

// repetitions lists the runs with other seeds, and for each the index of the job that it repeats. The systems of a
// group stay in one group for each seed.
func (p *pool) repetitions() (jobs []job, owners []int) {
	for from := 0; from < len(p.jobs); from = p.jobs[from].group.to {
		for n := 1; ; n++ {
			g := &group{from: len(jobs)}
			for i := from; i < p.jobs[from].group.to; i++ {
				if j := p.jobs[i]; n <= p.opt.otherSeeds(j.sc, p.done[i].res) {
					jobs, owners = append(jobs, job{j.sc, j.sys, j.seed + uint64(n), g}), append(owners, i)
				}
			}
			g.to, g.open = len(jobs), len(jobs)-g.from
			if g.open == 0 {
				break
			}
		}
	}
	return jobs, owners
}

// cutShort notes that there was no time for the other seeds.
func (p *pool) cutShort() {
	for _, d := range p.done {
		d.short, d.others, d.replays = true, nil, nil
		d.worst = nil
	}
}

// explainOthers runs those other seeds again, with explanations, that the report shows, or from which it takes a problem.
func (p *pool) explainOthers(ctx context.Context) error {
	opt := p.opt.forOtherSeeds()
	opt.Plain, opt.Ablate, opt.VetoOnly = p.opt.Plain, p.opt.Ablate, p.opt.VetoOnly

	var jobs []job
	var wanted []*judged
	for i, d := range p.done {
		d.selectReplays(p.opt.ShowWorst)
		for _, replay := range d.replays {
			alone := &group{from: len(jobs), to: len(jobs) + 1, open: 1}
			jobs, wanted = append(jobs, job{p.jobs[i].sc, p.jobs[i].sys, replay.res.Seed, alone}), append(wanted, replay)
		}
	}

	explained := newPool(opt, jobs)
	explained.run(ctx)
	if explained.complete() < len(jobs) {
		return errors.Join(explained.errs...)
	}

	for k, d := range explained.done {
		checked := wanted[k].res // beside the other systems
		d.res.Verdict, d.res.Expectations = checked.Verdict, checked.Expectations
		d.hasLoss = wanted[k].hasLoss
		*wanted[k] = *d
	}
	return nil
}

// selectReplays chooses the other seeds that need causes: the worst one if that is to be shown, and those with a problem that the
// shown one lacks. They have only their figures as yet.
func (d *judged) selectReplays(showsWorst bool) {
	own := *d.res
	own.Spread = d.spread()
	runs, shown := own.WithOtherSeeds(), &own
	if showsWorst && len(runs) > 1 {
		shown = impact.FindWorstRun(runs)
		d.worst = new(shown.Seed)
	}

	findings := impact.Select(shown, runs)
	for _, other := range d.others {
		replay, selected := &judged{res: other.res}, other.res.Seed == shown.Seed
		for _, f := range findings {
			if f.Run.Seed == other.res.Seed {
				selected = true
				replay.hasLoss = replay.hasLoss || (f.Rank == impact.RankLoss && !f.IsNotable(&own))
			}
		}
		if selected {
			d.replays = append(d.replays, replay)
		}
	}
}

// spread is what a result keeps of its other seeds; nil if it proves nothing itself.
func (d *judged) spread() *result.SeedSpread {
	if d.res.Verdict == result.Invalid {
		return nil
	}
	s := &result.SeedSpread{Worst: d.worst}
	for _, other := range d.others {
		r := other.res
		run := result.SeedRun{Seed: r.Seed, Verdict: r.Verdict}
		if r.Verdict != result.Invalid {
			run.Metrics, run.Incidents, run.Harms, run.Exits, run.Faults = r.Metrics, r.Incidents, r.Harms, r.Exits, r.Faults
			run.Objections, run.Stuck = r.Objections, r.StuckText()
			run.Outages, run.Phases = r.Outages, r.Phases
			run.Failed = slices.DeleteFunc(slices.Clone(r.Expectations), func(e result.Expectation) bool { return e.Pass })
		}
		s.Runs = append(s.Runs, run)
	}
	for _, replay := range d.replays {
		if s.Loss == nil && replay.hasLoss {
			s.Loss = replay.res
		} else {
			s.Others = append(s.Others, replay.res)
		}
	}
	return s
}

// figuresOf returns what a spread needs of a result. The rest would keep megabytes of each repetition in memory.
func figuresOf(r *result.Result) *result.Result {
	figures := &result.Result{
		Seed: r.Seed, Verdict: r.Verdict, Metrics: r.Metrics, Incidents: longestOfEachKind(r.Incidents), Harms: r.Harms, Exits: r.Exits,
		Outages: r.Outages, Objections: r.Objections, Faults: r.Faults, Window: r.Window, Phases: result.Phases{},
		Ledger: &result.Ledger{}, // it says that incidents and harms are known
	}
	figures.SetStuck(r.StuckText())
	for _, phase := range []string{"steady", "fault", "recovery"} {
		if all, ok := r.Phases[phase]; ok {
			figures.Phases[phase] = maps.Clone(all)
			maps.DeleteFunc(figures.Phases[phase], func(name string, _ result.Number) bool {
				return !strings.HasSuffix(name, "throughput") && name != "p50"
			})
		}
	}
	return figures
}

// longestOfEachKind returns the longest incident of each side, kind and subscriber. Open ones count apart.
func longestOfEachKind(incidents []result.Incident) (longest []result.Incident) {
	index := map[[4]any]int{}
	for _, in := range incidents {
		key := [4]any{in.Side, in.Kind, in.Subscriber, in.Open}
		if i, known := index[key]; !known {
			index[key], longest = len(longest), append(longest, in)
		} else if in.Length() > longest[i].Length() {
			longest[i] = in
		}
	}
	return longest
}
