package gate

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

// sample is what one file has of a scenario and system.
type sample struct {
	results []*result.Result
	// runs are the results and their other seeds: one for each seed, in order of seed.
	runs []result.SeedRun
	// hasEarlierMeasure says that a release before 0.9.0 has measured them.
	hasEarlierMeasure bool
}

func sampleOf(results []*result.Result) sample {
	s := sample{results: results}
	for _, r := range results {
		s.runs = append(s.runs, ownRun(r))
	}
	for _, r := range results {
		for _, run := range r.OtherRuns() {
			s.runs = append(s.runs, withoutImplied(run))
		}
	}
	slices.SortStableFunc(s.runs, func(a, b result.SeedRun) int { return cmp.Compare(a.Seed, b.Seed) })
	s.runs = slices.CompactFunc(s.runs, sameSeed)

	for i, run := range s.runs {
		if run.Metrics.HasEarlierMeasure() {
			s.runs[i].Metrics, s.hasEarlierMeasure = renameEarlier(run.Metrics), true
		}
	}
	return s
}

// ownRun returns the run of a result's own seed, as a comparison sees it.
func ownRun(r *result.Result) result.SeedRun { return withoutImplied(asSeedRun(r)) }

func asSeedRun(r *result.Result) result.SeedRun {
	failed := slices.DeleteFunc(slices.Clone(r.Expectations), func(e result.Expectation) bool { return e.Pass })
	return result.SeedRun{Seed: r.Seed, Verdict: r.Verdict, Metrics: r.Metrics, Objections: r.Objections, Failed: failed}
}

// withoutImplied takes back the check on problems that a command has added. A comparison fails only on those that are new.
func withoutImplied(run result.SeedRun) result.SeedRun {
	written := slices.DeleteFunc(slices.Clone(run.Failed), func(e result.Expectation) bool { return e.Implied })
	failsOnlyImplied := len(written) == 0 && len(run.Failed) > 0
	if run.Verdict == result.Fail && failsOnlyImplied {
		run.Verdict = result.Pass
	}
	run.Failed = written
	return run
}

func sameSeed(a, b result.SeedRun) bool { return a.Seed == b.Seed }

// valid returns the runs whose figures count. Those of invalid runs count only if there are no others.
func (s sample) valid() []result.SeedRun {
	if s.invalid() {
		return slices.DeleteFunc(slices.Clone(s.runs), func(r result.SeedRun) bool { return r.Metrics == nil })
	}
	return slices.DeleteFunc(slices.Clone(s.runs), func(r result.SeedRun) bool { return r.Verdict == result.Invalid })
}

// invalid reports whether no run proves anything.
func (s sample) invalid() bool {
	return !slices.ContainsFunc(s.runs, func(r result.SeedRun) bool { return r.Verdict != result.Invalid })
}

// chosen returns the result with a seed, or nil if it is only one of the other seeds.
func (s sample) chosen(seed uint64) *result.Result {
	if i := slices.IndexFunc(s.results, func(r *result.Result) bool { return r.Seed == seed }); i >= 0 {
		return s.results[i]
	}
	return nil
}

// shared returns those of the runs whose seed is also among others, or all of them if there is none.
func shared(runs, others []result.SeedRun) []result.SeedRun {
	both := slices.DeleteFunc(slices.Clone(runs), func(r result.SeedRun) bool {
		return !slices.ContainsFunc(others, func(o result.SeedRun) bool { return sameSeed(r, o) })
	})
	if len(both) == 0 {
		return runs
	}
	return both
}

// valueOf returns a metric of a run; false if the run has not measured it.
func valueOf(run result.SeedRun, metric string) (result.Number, bool) {
	if kind, isObjection := strings.CutPrefix(metric, objectionPrefix); isObjection {
		found := impact.Filter(run.Objections, result.ObjectionKind(kind))
		return result.Int(int64(min(1, len(found)))), run.Objections != nil
	}

	v, ok := run.Metrics[metric]
	if whole, _, isPart := strings.Cut(metric, "."); isPart && !ok {
		_, ok = run.Metrics[whole] // a part such as lost.CAUSE is left out if it is 0
	}
	about, _ := result.LookupMetric(metric)
	return v, ok && (!v.IsNever() || about.Better < 0)
}

// series is a figure on each seed that has it.
type series struct {
	seeds  []uint64
	values []result.Number
}

// seriesOf returns a metric of the runs, divided by the metric per unless that is "".
func seriesOf(runs []result.SeedRun, metric, per string) (s series) {
	for _, run := range runs {
		v, ok := valueOf(run, metric)
		if per != "" {
			ok = ok && !v.IsNever() && run.Metrics[per] > 0
			v = result.Ratio(int64(v), int64(run.Metrics[per]))
		}
		if ok {
			s.seeds, s.values = append(s.seeds, run.Seed), append(s.values, v)
		}
	}
	return s
}

// mean is Never if any value is.
func (s series) mean() result.Number {
	var whole, rest result.Number // summed apart, because the sum itself could overflow
	n := result.Number(len(s.values))
	for _, v := range s.values {
		if v.IsNever() {
			return result.Never
		}
		whole, rest = whole+v/n, rest+v%n
	}
	return whole + rest/n
}

// span returns the lowest and the highest value, or zeros if they are equal.
func (s series) span() [2]result.Number {
	low, high := slices.MinFunc(s.values, result.Number.Cmp), slices.MaxFunc(s.values, result.Number.Cmp)
	if low == high {
		return [2]result.Number{}
	}
	return [2]result.Number{low, high}
}

func (s series) zero() bool {
	return !slices.ContainsFunc(s.values, func(v result.Number) bool { return v != 0 })
}
