package gate

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

// This file judges each kind of objection as a loss: a figure that is 1 on a seed that has it, and otherwise 0.

// objectionPrefix and a kind make the metric of such a figure.
const objectionPrefix = "objection."

// judgeObjections returns a row for each kind that has become more or less frequent. counted has the rows of the budgets.
func (p pair) judgeObjections(budgets []Budget, counted []Row) (rows []Row) {
	for _, g := range impact.Grounds {
		row, moved := p.row(Budget{Metric: objectionPrefix + string(g.Kind), Absolute: true, byDefault: true})

		// A metric says more about its messages. It only misses a kind that replaces another.
		isTold := func(r Row) bool { return r.Metric == g.Figure.Metric && r.Class == Regression }
		isLeftToMetric := g.Figure.Metric != "" && (row.Class != Regression || slices.ContainsFunc(counted, isTold))
		if !moved || isLeftToMetric || isBudgeted(g.Figure, row, budgets) {
			continue
		}

		row.Percent, row.seeds, row.Example = result.Never, [2]int{len(p.base.valid()), len(p.now.valid())}, p.now.findExample(g.Kind)
		rows = append(rows, row)
	}
	return rows
}

// isBudgeted reports whether the caller allows more messages with a harm. A percentage allows none that are new.
func isBudgeted(f impact.Figure, row Row, budgets []Budget) bool {
	if f.Harm == result.HarmDiscarded { // they have no metric, and are the consumed part of a loss
		f = impact.FigureOf(result.HarmLost)
	}
	return slices.ContainsFunc(budgets, func(b Budget) bool { return b.Metric == f.Metric && b.allowed(float64(row.Base)) > 0 })
}

// findExample returns the first run with a kind of objection, and its words; the zero Run if there is none.
func (s sample) findExample(kind result.ObjectionKind) Run {
	for _, run := range s.valid() {
		if found := impact.Filter(run.Objections, kind); len(found) > 0 {
			return Run{Scenario: s.results[0].Scenario, System: s.results[0].System, Seed: run.Seed}.because(found[0].Text)
		}
	}
	return Run{}
}

// declineObjections names the objections that no metric counts, if the baseline is too old to say whether they are new.
func (c *Comparison) declineObjections(p pair) {
	if p.base.results[0].Objections != nil || p.base.invalid() || p.identical() {
		return
	}

	for _, g := range impact.Grounds {
		if example := p.now.findExample(g.Kind); example != (Run{}) && g.Figure.Metric == "" {
			c.decline(example, NotRecorded, nil, i18n.Textf("%s. A baseline from before 0.6.0 does not record whether that is new; renew it", g.Label))
		}
	}
}
