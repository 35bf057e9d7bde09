package result

import "slices"

// This file judges a result on every seed that ran. Result.Verdict and Result.Expectations are those of its own seed alone.

// Worse returns the graver of two verdicts. An invalid run outranks a failed one, because it says nothing about expectations.
func (v Verdict) Worse(other Verdict) Verdict {
	if v == Invalid || other == Pass {
		return v
	}
	return other
}

// Worst returns the verdict of all runs, which decides the exit code.
func (f *File) Worst() Verdict {
	worst := Pass
	for _, r := range f.Results {
		worst = worst.Worse(r.Worst())
	}
	return worst
}

// Worst returns the gravest verdict of a run and its other seeds. A broken invariant makes it invalid.
func (r *Result) Worst() Verdict {
	if len(r.Broken) > 0 {
		return Invalid
	}

	worst := r.Verdict
	for _, run := range r.otherVerdicts() {
		worst = worst.Worse(run.Verdict)
	}
	return worst
}

// InvalidSeeds returns the other seeds whose runs prove nothing.
func (r *Result) InvalidSeeds() (seeds []uint64) {
	for _, run := range r.otherVerdicts() {
		if run.Verdict == Invalid {
			seeds = append(seeds, run.Seed)
		}
	}
	return seeds
}

// Checked is an expectation as one seed saw it.
type Checked struct {
	Expectation
	Seed uint64
}

// OnEverySeed returns each expectation of a run and its other seeds once: from the first seed that fails it, or else from its own.
func (r *Result) OnEverySeed() (list []Checked) {
	for _, e := range r.Expectations {
		list = append(list, Checked{e, r.Seed})
	}
	for _, run := range r.otherVerdicts() {
		for _, e := range run.Failed {
			switch i := slices.IndexFunc(list, func(c Checked) bool { return c.IsSame(e) }); {
			case i < 0:
				list = append(list, Checked{e, run.Seed})
			case list[i].Pass:
				list[i] = Checked{e, run.Seed}
			}
		}
	}
	return list
}

// IsSame reports whether two outcomes are of one check of a scenario.
func (e Expectation) IsSame(other Expectation) bool {
	return e.Check == other.Check && e.During == other.During && e.After == other.After && e.Line == other.Line
}

// otherVerdicts is OtherRuns without the work of restoring a baseline's metrics.
func (r *Result) otherVerdicts() []SeedRun {
	if r.Spread != nil {
		return r.Spread.Runs
	}
	return r.OtherSeeds
}
