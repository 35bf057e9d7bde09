package compare

import (
	"bytes"
	"context"
	"maps"
	"slices"

	"github.com/mqsim/mqsim/gate"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// This file runs the scenarios of both sides.

// compareRuns runs the scenarios of the work tree, and compares those that have changed with the revision's.
func (ch *Change) compareRuns(ctx context.Context) (*gate.Comparison, *result.File, error) {
	base, now := ch.base, ch.now
	equal := map[string]bool{}
	for _, is := range now.scenarios {
		is.RequireFaults()
		i := slices.IndexFunc(base.scenarios, func(was *scenarios.Scenario) bool { return was.Name == is.Name })
		is.ImplyChecks()
		if i < 0 {
			continue
		}

		for _, sys := range is.Systems {
			if base.scenarios[i].System(sys.Name) != nil {
				sys.Allowance = nil // the comparison fails on those of its problems that are new
			}
		}
		keepSeeds(base.scenarios[i], is)
		was := base.scenarios[i]
		equal[is.Name] = bytes.Equal(was.Entry().Data, is.Entry().Data) && maps.Equal(was.HiddenKeys(), is.HiddenKeys())
		needsSeeds := !equal[is.Name] || is.HasChecks() // to compare them, or to meet the checks on each
		if !needsSeeds && ch.opt.writesOnly("table", "json", "verdict-markdown") {
			is.MaxOtherSeeds = scenarios.NoOtherSeeds
		}
	}

	base.scenarios = slices.DeleteFunc(base.scenarios, func(s *scenarios.Scenario) bool { return equal[s.Name] })
	baseRuns, err := ch.runSide(ctx, base, false)
	if err != nil {
		return nil, nil, err
	}
	showsFixes := !ch.opt.writesOnly("table", "json", "verdict-markdown", failureHistory, rateHistory)
	runs, err := ch.runSide(ctx, now, showsFixes)
	if err != nil {
		return nil, nil, err
	}

	changed := *runs
	changed.Results = slices.DeleteFunc(slices.Clone(runs.Results), func(r *result.Result) bool { return equal[r.Scenario] })

	// The revision has not run its own cases on request. So any that the gate would excuse has been taken out by the change.
	changed.Scenarios = slices.Clone(runs.Scenarios)
	for i := range changed.Scenarios {
		changed.Scenarios[i].OnRequest = nil
	}
	addHiddenKeys(baseRuns, base)
	addHiddenKeys(&changed, now)
	return gate.Compare(baseRuns, &changed, ch.opt.Budgets, true), runs, nil
}

// addHiddenKeys lets the gate tell whether a value has changed that results do not have.
func addHiddenKeys(runs *result.File, s *side) {
	for i := range runs.Scenarios {
		ran := &runs.Scenarios[i]
		if k := slices.IndexFunc(s.scenarios, func(sc *scenarios.Scenario) bool { return sc.Name == ran.Name }); k >= 0 {
			ran.HiddenKeys = s.scenarios[k].HiddenKeys()
		}
	}
}

// keepSeeds raises the limit of a scenario's other seeds to that of the revision, since fewer seeds could hide what its change does.
func keepSeeds(was, is *scenarios.Scenario) {
	const noLimit = 0
	if is.MaxOtherSeeds != noLimit && (was.MaxOtherSeeds == noLimit || was.MaxOtherSeeds > is.MaxOtherSeeds) {
		is.MaxOtherSeeds = was.MaxOtherSeeds
	}
}

// runSide runs scenarios as for a baseline.
func (ch *Change) runSide(ctx context.Context, s *side, withFixes bool) (*result.File, error) {
	opt := runner.Options{Scenarios: s.scenarios, Jobs: ch.opt.Audit.Jobs, OtherSeeds: runner.AffordableSeeds, Follow: runner.Examples}
	return ch.opt.Simulate(ctx, opt, withFixes)
}
