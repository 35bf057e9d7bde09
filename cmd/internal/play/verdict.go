package play

import (
	"context"
	"errors"
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// Judgement is what mqsim run concludes about a scenario, on all its systems and seeds.
type Judgement struct {
	Verdict result.Verdict `json:"verdict"`
	// Checks are the scenario's expectations, and those of mqsim's own checks that fail.
	Checks []Check `json:"checks"`
	// Invalid says why runs prove nothing.
	Invalid []i18n.Text `json:"invalid,omitempty"`
}

// Check is an expectation of a system. Its value is that of Seed: the first on which it fails, or else the scenario's.
type Check struct {
	result.Expectation
	System string `json:"system"`
	Seed   uint64 `json:"seed,string"`
	// Failures counts those of the Seeds on which it fails.
	Failures int `json:"failures"`
	Seeds    int `json:"seeds"`
}

// judge adds the verdict of a scenario, or the reason why there is none.
func (a *Answer) judge(ctx context.Context, sc *scenarios.Scenario, r *Request, jobs int) error {
	scenarios.JudgeStrictly(sc)
	if slices.ContainsFunc(r.Edits, func(e Edit) bool { return e.Fault != nil }) {
		for _, sys := range sc.Systems {
			sys.LacksFault = false // a click hits one cluster, and is meant to spare the others
		}
	}

	f, err := runner.Judge(ctx, runner.Options{Scenarios: []*scenarios.Scenario{sc}, Jobs: jobs, OtherSeeds: runner.AffordableSeeds})
	if errors.Is(err, context.DeadlineExceeded) {
		a.Problems = r.listProblems(errTooLong())
		return nil
	}
	if err != nil {
		return err
	}

	a.Judgement = &Judgement{Verdict: f.Worst(), Checks: []Check{}}
	for _, run := range f.Results {
		if run.Worst() == result.Invalid {
			a.Judgement.Invalid = append(a.Judgement.Invalid, wordInvalidity(run))
		} else {
			a.Judgement.Checks = append(a.Judgement.Checks, listChecks(run)...)
		}
	}
	for i := range a.Judgement.Checks {
		if c := &a.Judgement.Checks[i]; c.Implied {
			c.Because = impact.AdviseAllowance(c.Expectation, spellAllowance(f))
		}
	}
	return nil
}

// spellAllowance returns the line that allows the problems of all seeds.
func spellAllowance(f *result.File) string {
	kinds := map[string][]result.ObjectionKind{}
	for _, r := range f.Results {
		for _, run := range r.WithOtherSeeds() {
			kinds[r.System] = append(kinds[r.System], impact.ListKinds(run)...)
		}
	}
	return impact.SpellAllowance(kinds)
}

func wordInvalidity(r *result.Result) i18n.Text {
	if reasons := r.InvalidTexts(); len(reasons) > 0 {
		return i18n.Textf("%s: the run is INVALID: %s", r.System, reasons[0])
	}
	seed := append(r.InvalidSeeds(), r.Seed)[0]
	return i18n.Textf("%s: the run is INVALID with seed %d; mqsim run says why", r.System, seed)
}

func listChecks(r *result.Result) (list []Check) {
	runs := r.WithOtherSeeds()
	for _, c := range r.OnEverySeed() {
		check := Check{Expectation: c.Expectation, System: r.System, Seed: c.Seed, Seeds: len(runs)}
		for _, run := range runs {
			if slices.ContainsFunc(run.Expectations, func(e result.Expectation) bool { return e.IsSame(c.Expectation) && !e.Pass }) {
				check.Failures++
			}
		}
		if c.Line > 0 || !c.Pass {
			list = append(list, check)
		}
	}
	return list
}
