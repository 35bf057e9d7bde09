package gate

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

var severity = map[result.Verdict]int{result.Pass: 0, result.Fail: 1, result.Invalid: 2}

// verdictChange is a verdict that has become more frequent.
type verdictChange struct {
	was result.Verdict
	// run has the worse verdict, and result is its whole result if it has one.
	run    result.SeedRun
	result *result.Result
	// seeds have the verdict, of so many.
	seeds, of int
}

// worseVerdict returns how the verdicts have got worse, or nil. That is a regression if a chosen seed has a verdict that
// no seed of the baseline had, or if more seeds have it than chance explains. Otherwise it is doubtful.
func (p pair) worseVerdict() (change *verdictChange, doubtful bool) {
	for _, verdict := range []result.Verdict{result.Invalid, result.Fail} {
		s := shift{before: reaching(p.base.runs, verdict), after: reaching(p.now.runs, verdict), paired: slices.EqualFunc(p.base.runs, p.now.runs, sameSeed)}
		if s.rise() <= 0 {
			continue
		}
		mildest := slices.MinFunc(p.base.runs, func(a, b result.SeedRun) int { return cmp.Compare(severity[a.Verdict], severity[b.Verdict]) })
		found := &verdictChange{was: mildest.Verdict, run: p.now.runs[slices.Index(s.after, 1)], seeds: s.above(0), of: len(s.after)}
		reaches := func(r *result.Result) bool { return severity[ownRun(r).Verdict] >= severity[verdict] }
		if i := slices.IndexFunc(p.now.results, reaches); i >= 0 {
			found.result = p.now.results[i]
			found.run = ownRun(found.result)
		}
		isNew := slices.Max(s.before) == 0
		if (isNew && found.result != nil) || (p.sampled() && s.evidence() == strong) {
			return found, false
		}
		if change == nil && (isNew || s.evidence() != absent) {
			change = found
		}
	}
	return change, change != nil
}

// reaching has a 1 for each run with a verdict or a worse one, and a 0 for each other.
func reaching(runs []result.SeedRun, verdict result.Verdict) []float64 {
	marks := make([]float64, len(runs))
	for i, run := range runs {
		if severity[run.Verdict] >= severity[verdict] {
			marks[i] = 1
		}
	}
	return marks
}

// text says how the verdict changed, and the first reason.
func (v *verdictChange) text() i18n.Text {
	text := i18n.Textf("%s became %s", v.was, v.run.Verdict)
	if v.of > 1 {
		text = i18n.Textf("%s became %s on %d of %d seeds", v.was, v.run.Verdict, v.seeds, v.of)
	}
	return v.addReason(text)
}

// addReason appends the first reason for the verdict.
func (v *verdictChange) addReason(text i18n.Text) i18n.Text {
	if r := v.result; r != nil && len(r.Invalid) > 0 {
		return i18n.Textf(colon, text, r.InvalidTexts()[0])
	}
	if failed := v.run.Failed; len(failed) > 0 {
		return i18n.Textf("%s: %s was %s", text, failed[0].Check, failed[0].ActualText())
	}
	return text
}

// RequirePass fails the comparison if a new run fails or is invalid on any seed, whatever the baseline did. That cannot be accepted,
// so call it after Enforce. The file may have further runs, of scenarios that are unchanged and were therefore not compared.
func (c *Comparison) RequirePass(now *result.File) {
	c.equalRuns = len(now.Results) - c.Runs - len(c.Added)
	for _, r := range now.Results {
		runs := append([]result.SeedRun{asSeedRun(r)}, r.OtherRuns()...) // its own seed has the reasons, so it comes first
		worst := slices.MaxFunc(runs, func(a, b result.SeedRun) int { return cmp.Compare(severity[a.Verdict], severity[b.Verdict]) })
		if len(r.Broken) > 0 {
			worst.Verdict = result.Invalid
		}
		if worst.Verdict == result.Pass {
			continue
		}

		c.Verdict = "regression"
		if !slices.ContainsFunc(c.Failed, func(worse Run) bool { return worse.Scenario == r.Scenario && worse.System == r.System }) {
			v := verdictChange{run: worst, result: r}
			unmet := Run{Scenario: r.Scenario, System: r.System, Seed: worst.Seed}
			c.Unmet = append(c.Unmet, unmet.because(v.addReason(i18n.Textf("%s", worst.Verdict))))
		}
	}
}
