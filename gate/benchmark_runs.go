package gate

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/result"
)

// This file takes the figures of a scenario's own runs from the table of results, each at its worst over the seeds of a side.

// listValidRuns returns the runs of all seeds that prove something.
func (s sample) listValidRuns() (runs []*result.Result) {
	for _, r := range s.results {
		runs = append(runs, r.WithOtherSeeds()...)
	}
	return slices.DeleteFunc(runs, func(r *result.Result) bool { return r.Verdict == result.Invalid })
}

// chooseColumns returns those that all systems and cases of a scenario share, on both sides. A harm that has clearly moved gets one.
func (c *Comparison) chooseColumns(family string) []summary.Column {
	var runs []*result.Result
	for _, s := range c.samples {
		if c.findFamily(s.now.results[0].Scenario) == family {
			runs = slices.Concat(runs, s.base.listValidRuns(), s.now.listValidRuns())
		}
	}

	hasMoved := func(metric string) bool {
		return slices.ContainsFunc(c.Rows, func(r Row) bool { return c.findFamily(r.Scenario) == family && r.Metric == metric && r.Class != Within })
	}
	return summary.ChooseColumns(runs, hasMoved)
}

// selectSamples returns the runs of the cluster's scenario or its cases, apart from those that are invalid now.
func (p *clusterPair) selectSamples() []pair {
	return slices.DeleteFunc(slices.Clone(p.samples), func(s pair) bool {
		first := s.now.results[0]
		return p.findFamily(first.Scenario) != p.now.Record.Scenario || first.System != p.name.System || s.now.invalid()
	})
}

// labelRun names the runs of a scenario or of a case.
func (c *Comparison) labelRun(scenario string) i18n.Text {
	if parent := c.parents[scenario]; parent != "" {
		return i18n.Textf("case %s", strings.TrimPrefix(scenario, parent+"."))
	}
	return i18n.Textf("scenario %s", scenario)
}

// listRunFigures returns a figure for each of some columns that the new runs measure.
func (c *Comparison) listRunFigures(s pair, columns []summary.Column) (list []Figure) {
	first := s.now.results[0]
	was, is := summary.ReadWorst(s.base.listValidRuns()), summary.ReadWorst(s.now.listValidRuns())
	for _, column := range columns {
		key := column.Key
		if !is.Has(key) {
			continue
		}

		var before *result.Number
		if was.Has(key) {
			before = new(was[key].Number)
		}
		f := newFigure(runPrefix+first.Scenario, c.labelRun(first.Scenario), key, before, new(is[key].Number), chooseNoise(key))
		f.IsBaseOpen, f.IsNewOpen = was[key].IsLowerBound, is[key].IsLowerBound
		if f.IsBaseOpen != f.IsNewOpen {
			f.Class = figureMoved
		}

		if column.Word(was) == column.Word(is) {
			f.Class = figureUnchanged
		} else if r := c.findJudgement(first, column, f); r != nil {
			f.Class, r.tabulated = r.Class, true
		}
		list = append(list, f)
	}
	return list
}

// findJudgement returns the row of the comparison that a figure shows, or nil. A row is about all seeds, so the worst one can have
// moved the other way.
func (c *Comparison) findJudgement(run *result.Result, column summary.Column, f Figure) *Row {
	metrics := []string{column.Key, column.Harm.Metric}
	if column.Key == summary.Throughput {
		metrics = []string{"throughput"}
	}

	for i, r := range c.Rows {
		isAboutIt := r.Scenario == run.Scenario && r.System == run.System && slices.Contains(metrics, r.Metric)
		if isAboutIt && r.Class != Within && f.Base != nil && r.New.Cmp(r.Base) == f.New.Cmp(*f.Base) {
			return &c.Rows[i]
		}
	}
	return nil
}
