package runner

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"sync"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

// This file does the reruns that package advice asks for. They are run as other seeds are, so their figures are those of --set.

// rerunner is shared by the tables of one Run.
type rerunner struct {
	opt   Options
	slots chan struct{} // one for each run that may go on at the same time
}

func newRerunner(opt Options) *rerunner {
	opt = opt.forOtherSeeds()
	opt.Plain, opt.unexplained = true, true
	return &rerunner{opt: opt, slots: make(chan struct{}, workers(opt.Jobs))}
}

// run returns the figures of a job; nil if it was interrupted or proves nothing. A change can make a run too large, which is
// no error of the command.
func (re *rerunner) run(ctx context.Context, j job) (*result.Result, error) {
	re.slots <- struct{}{}
	defer func() { <-re.slots }()
	if ctx.Err() != nil {
		return nil, nil
	}
	estimate := EstimateOf(j.sc, j.sys)
	release, ok := admitted.reserve(ctx, estimate.Memory)
	if !ok {
		return nil, nil
	}
	defer release()
	task := re.opt.Meter.plan(estimate, 1)
	task.begin()
	defer task.end()

	d, err := runJob(ctx, j, re.opt, task, func(*judged) {})
	if _, isRefused := errors.AsType[*InputError](err); err != nil && !isRefused {
		return nil, err
	}
	if err != nil || d.cut || d.res.Verdict == result.Invalid {
		return nil, nil
	}
	return d.res, nil
}

// changedRuns are the scenarios and runs of one system.
type changedRuns struct {
	*rerunner
	job
	scenarios map[string]*scenarios.Scenario // by set; nil for one that is not admitted
	described map[string]string              // by set
	results   map[runKey]*result.Result
	err       error // a bug of mqsim in a rerun
}

func newChangedRuns(shared *rerunner, j job) *changedRuns {
	return &changedRuns{
		rerunner: shared, job: j, scenarios: map[string]*scenarios.Scenario{"": j.sc}, described: map[string]string{}, results: map[runKey]*result.Result{},
	}
}

// runKey identifies a rerun.
type runKey struct {
	set  string
	seed uint64
}

// scenarioWith is job.with, which it calls once for each set.
func (c *changedRuns) scenarioWith(set []string) *scenarios.Scenario {
	key := strings.Join(set, "\n")
	if _, known := c.scenarios[key]; !known {
		c.scenarios[key] = c.with(set)
	}
	return c.scenarios[key]
}

// describe is advice.Subject.Configuration.
func (c *changedRuns) describe(set []string) string {
	sc, key := c.scenarioWith(set), strings.Join(set, "\n")
	if sc != nil && c.described[key] == "" {
		ofScenario := slices.DeleteFunc(slices.Clone(set), func(change string) bool { return change[0] != '/' })
		c.described[key] = inForce(sc.System(c.sys.Name)) + strings.Join(ofScenario, "\n")
	}
	return c.described[key]
}

// runSeeds is advice.Subject.Run. The seeds that have not run yet do so in parallel.
func (c *changedRuns) runSeeds(ctx context.Context, set []string, seeds []uint64) []*result.Result {
	sc, changes := c.scenarioWith(set), strings.Join(set, "\n")
	runs, errs := make([]*result.Result, len(seeds)), make([]error, len(seeds))
	var wg sync.WaitGroup
	for i, seed := range seeds {
		var known bool
		runs[i], known = c.results[runKey{changes, seed}]
		if !known {
			wg.Go(func() { runs[i], errs[i] = c.run(ctx, job{sc: sc, sys: sc.System(c.sys.Name), seed: seed}) })
		}
	}
	wg.Wait()

	c.err = cmp.Or(c.err, cmp.Or(errs...))
	for i, seed := range seeds {
		c.results[runKey{changes, seed}] = runs[i]
	}
	if slices.Contains(runs, nil) {
		return nil
	}
	return runs
}

// pauseSeeds is with how many seeds a pause is tried. Whether it loses messages depends on the phases of timers.
const pauseSeeds = 3

// losesInPause is advice.Subject.LosesInPause. A light load is enough to show that.
func (c *changedRuns) losesInPause(ctx context.Context, set []string, length sim.Time) bool {
	sc := c.scenarioWith(set).WithPause(length)
	sys := lighter(sc.System(c.sys.Name), c.lightDivisor())
	for i := range uint64(pauseSeeds) {
		r, err := c.run(ctx, job{sc: sc, sys: sys, seed: c.seed + i})
		c.err = cmp.Or(c.err, err)
		if r != nil && impact.CountUndelivered(r) > 0 {
			return true
		}
	}
	return false
}
