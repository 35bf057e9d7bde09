package audit

import (
	"context"
	"slices"

	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// longLoad is the length of the load, in seconds, with which a run is repeated if it ended before a timeout expired.
const longLoad = 600

// trial is one run: a failure of a plan with a seed.
type trial struct {
	plan    *plan
	failure *failure
	seed    uint64
}

// player runs trials, each at most once.
type player struct {
	opt    Options
	done   int
	known  map[trialKey]outcome
	others map[trialKey][]*result.Result // the figures of a known trial with other seeds
}

type trialKey struct {
	scenario string
	seed     uint64
}

func newPlayer(opt Options) *player {
	return &player{opt: opt, known: map[trialKey]outcome{}, others: map[trialKey][]*result.Result{}}
}

// play returns the outcome of each failure on a plan, over its seeds and timings.
func (pl *player) play(ctx context.Context, p *plan, failures ...*failure) ([]outcome, error) {
	var trials []trial
	var owners []int
	out := make([]outcome, len(failures))
	for i, f := range failures {
		f, out[i].bySeed = p.like(f), map[uint64][]effect{}
		for _, t := range append([]timing{usual}, p.timings(f)...) {
			trials, owners = append(trials, trial{p, f.timed(t), 1}), append(owners, i)
		}
	}
	firsts, err := pl.run(ctx, trials...)
	if err != nil {
		return nil, err
	}

	// One loss fails the audit, so the search needs other seeds only until it has found one.
	seeksLoss := p.opt.SeeksLoss
	for i, t := range trials {
		seeksLoss = seeksLoss && !t.failure.loses(&firsts[i])
	}
	for i, t := range trials {
		o := &out[owners[i]]
		o.merge(firsts[i])
		o.bySeed[t.seed] = append(o.bySeed[t.seed], t.failure.problemsIn(&firsts[i])...)
		if err := pl.addOtherSeeds(ctx, t, o, t.countOtherSeeds(&firsts[i], seeksLoss)); err != nil {
			return nil, err
		}
		seeksLoss = seeksLoss && !t.failure.loses(o)
	}
	return out, nil
}

// run returns the outcomes of trials. The error is scenarios.Problems if a plan is no valid scenario.
func (pl *player) run(ctx context.Context, trials ...trial) ([]outcome, error) {
	out, err := pl.runFor(ctx, trials, 0)
	var again []trial
	var at []int
	for i := range out {
		hasFixedLength := trials[i].failure.lagging || trials[i].failure.id == briefFreezeID
		if !hasFixedLength && out[i].waitsForTimeout() {
			again, at = append(again, trials[i]), append(at, i)
		}
	}
	if err != nil || len(again) == 0 {
		return out, err
	}
	longer, err := pl.runFor(ctx, again, longLoad)
	for i := range longer {
		out[at[i]] = longer[i]
	}
	return out, err
}

// runFor runs trials in parallel, with a load of at least some seconds.
func (pl *player) runFor(ctx context.Context, trials []trial, least int) ([]outcome, error) {
	keys := make([]trialKey, len(trials))
	var batch []*scenarios.Scenario
	var fresh []int
	for i, t := range trials {
		page := t.plan.scenario(t.failure, max(least, t.failure.seconds))
		keys[i] = trialKey{page.String(), t.seed}
		if _, known := pl.known[keys[i]]; known || slices.Contains(keys[:i], keys[i]) {
			continue
		}
		sc, problems := page.Load(t.plan.Name)
		if len(problems) > 0 {
			return nil, problems
		}
		sc.Seed = t.seed
		batch, fresh = append(batch, sc), append(fresh, i)
	}
	if len(batch) > 0 {
		file, err := runner.Run(ctx, pl.options(batch...))
		if err != nil {
			return nil, err
		}
		pl.done += len(batch)
		results := file.Summarize().Results
		pl.inspect(results)
		for i, r := range results {
			t := trials[fresh[i]]
			pl.known[keys[fresh[i]]] = t.plan.measure(t.failure, r, max(least, t.failure.seconds))
		}
	}
	out := make([]outcome, len(trials))
	for i, key := range keys {
		out[i] = pl.known[key]
	}
	return out, nil
}

// options returns how the audit runs its scenarios.
func (pl *player) options(list ...*scenarios.Scenario) runner.Options {
	return runner.Options{Scenarios: list, Jobs: pl.opt.Jobs, Plain: true, Brief: true, Progress: pl.progress}
}

func (pl *player) inspect(runs []*result.Result) {
	for _, r := range runs {
		if pl.opt.Inspect != nil {
			pl.opt.Inspect(r)
		}
	}
}

func (pl *player) progress(done, total int, _ string) {
	if pl.opt.Progress != nil {
		pl.opt.Progress(pl.done+done, pl.done+total)
	}
}
