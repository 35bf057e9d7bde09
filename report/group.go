package report

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/result"
)

// section is one scenario of a file: all its systems with all their seeds.
type section struct {
	result.Scenario
	seeds   []uint64
	systems []*system
	// expected has the words of its expectations, among them the metrics that they are about.
	expected []string
}

// system is one system of a scenario.
type system struct {
	name    string
	section *section
	runs    []*result.Result // by seed
	// everySeed has the valid ones of these, followed by the other seeds of a single run.
	everySeed []*result.Result
	shown     *result.Result   // see shownRun
	summary   *summary.Summary // see summarize
}

// sections sorts the results by scenario and system, each in order of first appearance.
func sections(f *result.File) []*section {
	var out []*section
	for _, r := range f.Results {
		i := slices.IndexFunc(out, func(s *section) bool { return s.Name == r.Scenario })
		if i < 0 {
			i = len(out)
			out = append(out, &section{Scenario: f.ScenarioNamed(r.Scenario)})
		}
		out[i].add(r)
	}
	for _, s := range out {
		slices.Sort(s.seeds)
		for _, y := range s.systems {
			slices.SortStableFunc(y.runs, func(a, b *result.Result) int { return cmp.Compare(a.Seed, b.Seed) })
			y.everySeed = y.valid()
			if len(y.runs) == 1 && len(y.everySeed) == 1 {
				y.everySeed = y.runs[0].WithOtherSeeds()
			}
		}
	}
	return out
}

// expects reports whether an expectation is about a metric.
func (s *section) expects(metric string) bool { return slices.Contains(s.expected, metric) }

func (s *section) add(r *result.Result) {
	for _, e := range r.Expectations {
		for _, word := range summary.SplitCheck(e.Check) {
			if !s.expects(word) {
				s.expected = append(s.expected, word)
			}
		}
	}
	if !slices.Contains(s.seeds, r.Seed) {
		s.seeds = append(s.seeds, r.Seed)
	}
	for _, y := range s.systems {
		if y.name == r.System {
			y.runs = append(y.runs, r)
			return
		}
	}
	s.systems = append(s.systems, &system{name: r.System, section: s, runs: []*result.Result{r}})
}

// valid are the runs that prove something; only these are counted anywhere.
func (y *system) valid() []*result.Result {
	return slices.DeleteFunc(slices.Clone(y.runs), func(r *result.Result) bool {
		return r.Verdict == result.Invalid || len(r.Broken) > 0
	})
}

// allClear reports whether a system has a valid run, and is all clear with every seed.
func (y *system) allClear() bool {
	return len(y.everySeed) > 0 && !slices.ContainsFunc(y.everySeed, func(r *result.Result) bool { return !impact.AllClear(r) })
}

// figureOf measures a run; ok is false if it has no such figure.
type figureOf = func(*result.Result) (value result.Number, ok bool)

func metricOf(name string) figureOf {
	return func(r *result.Result) (result.Number, bool) {
		v, ok := r.Metrics[name]
		return v, ok
	}
}

// stat is a metric over the seeds of a system.
type stat struct {
	n                int // runs that have the metric
	median, min, max result.Number
}

// stat collects one metric of the valid runs.
func (y *system) stat(name string) stat { return y.over(metricOf(name)) }

// over collects a figure of the valid runs. Of a run and its other seeds it takes the shown one, so that all tables agree.
func (y *system) over(figure figureOf) stat {
	return collect(sliceutil.Map(y.valid(), (*result.Result).Shown), figure)
}

// collect takes a figure from those runs that have it.
func collect(runs []*result.Result, figure figureOf) stat {
	var all []result.Number
	for _, r := range runs {
		if v, ok := figure(r); ok {
			all = append(all, v)
		}
	}
	return statOf(all)
}

// statOf takes the lower of the two middle values as median: a value that some run had.
func statOf(all []result.Number) stat {
	if len(all) == 0 {
		return stat{}
	}
	slices.SortFunc(all, result.Number.Cmp)
	return stat{n: len(all), median: all[(len(all)-1)/2], min: all[0], max: all[len(all)-1]}
}

func (s stat) spread() bool { return s.n > 1 && s.min != s.max }

// shownRun is the run of a system that a report shows and explains, or nil if none is valid. It is the worst of its seeds, unless one
// seed was asked for, or the result has causes only for that.
func shownRun(y *system) *result.Result {
	if y.shown == nil && len(y.everySeed) > 0 {
		y.shown = impact.FindWorstRun(y.valid()).Shown()
	}
	return y.shown
}

// showsWorstSeed reports whether the shown run was chosen from several.
func (y *system) showsWorstSeed() bool {
	return len(y.runs) > 1 || (y.runs[0].Spread != nil && y.runs[0].Spread.Worst != nil)
}

// columnOfTable returns the figure in a column of the table of results.
func columnOfTable(key string) figureOf {
	return func(r *result.Result) (result.Number, bool) {
		v, ok := summary.ReadRun(r)[key]
		return v.Number, ok
	}
}

// listShownFirst returns the runs of every seed, the shown one first.
func (y *system) listShownFirst() []*result.Result {
	if len(y.everySeed) == 0 {
		return nil
	}
	return sliceutil.AppendNew([]*result.Result{shownRun(y)}, y.everySeed...)
}
