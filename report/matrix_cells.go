package report

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/result"
)

// This file measures a cell of the matrix, and collects its details.

// outcome is the worst that one system suffered in one case, with any seed.
type outcome struct {
	*system
	// worst is the seed behind the cell of availability, and service is its worse side.
	worst       *result.Result
	service     result.Service
	undelivered int64
	price       price
	objections  []objection
	// seeds has the seed behind the figure of each table.
	seeds map[result.Show]uint64
}

func measureOutcome(y *system, show result.Show) *outcome {
	runs := y.everySeed
	if len(runs) == 0 {
		runs = []*result.Result{{Seed: y.runs[0].Seed}} // an invalid run has no figures
	}

	worst := impact.FindLeastAvailable(runs)
	lossiest := slices.MaxFunc(runs, func(a, b *result.Result) int {
		return cmp.Compare(impact.CountUndelivered(a), impact.CountUndelivered(b))
	})
	p := measurePrice(runs, show)
	return &outcome{
		system: y, worst: worst, service: impact.MeasureWorseSide(worst), undelivered: impact.CountUndelivered(lossiest), price: p,
		objections: y.listObjections(),
		seeds:      map[result.Show]uint64{result.ShowDowntime: worst.Seed, result.ShowLoss: lossiest.Seed, result.ShowRate: p.seed},
	}
}

func (o *outcome) has(kind result.ObjectionKind) bool {
	return slices.ContainsFunc(o.objections, func(x objection) bool { return x.Kind == kind })
}

func (o *outcome) hasInvalidRun() bool {
	return len(o.valid()) < len(o.runs) || len(o.runs[0].InvalidSeeds()) > 0
}

// findFailure returns the first run that does not meet its expectations, or nil.
func (o *outcome) findFailure() *result.Result {
	if i := slices.IndexFunc(o.everySeed, func(r *result.Result) bool { return r.Verdict == result.Fail }); i >= 0 {
		return o.everySeed[i]
	}
	return nil
}

// composeCell gives a cell the ranges of its figures, and the causes of the run that its own report shows.
func (t *table) composeCell(o *outcome) *MatrixCell {
	if len(o.everySeed) == 0 {
		return &MatrixCell{Seed: o.runs[0].Seed}
	}

	told, rows := o.summarize(), summary.ListRows(o.everySeed)
	c := &MatrixCell{Seed: shownRun(o.system).Seed, Causes: t.wordLines(told.Losses)}
	var ranges []string
	for _, column := range summary.Columns {
		if t.isInCell(column, rows) {
			ranges = append(ranges, t.say(column.Name)+" "+column.WordRange(rows))
		}
	}

	switch selectTable(t.s.Case.Show) {
	case result.ShowRate:
		ranges, c.Causes = append(ranges, t.rangeText(o.price.stat, t.selectFormat(o.price.show))), append(c.Causes, t.explainPrice(o)...)
	case result.ShowDowntime:
		c.Causes = append(c.Causes, t.wordLines(told.Waits)...)
	}
	c.Range = released(t.join(semicolon, ranges...))
	return c
}

// isInCell reports whether the details of a cell have a figure. Downtime alone does not tell a client that waits from one whose sends fail.
func (t *table) isInCell(c summary.Column, rows []summary.Row) bool {
	switch {
	case c.Group == summary.GroupAvailability || c.Group == summary.GroupDowntime:
		return t.s.Case.Show == result.ShowDowntime && rows[0].Has(c.Key)
	case c.Key == "lost" && t.s.Case.Show == result.ShowLoss:
		return true
	}
	return c.IsGrave() && slices.Max(c.ListValues(rows)) > 0
}

func (t *table) wordLines(lines []result.BlockLine) (list []string) {
	for _, l := range lines {
		list = append(list, t.join(colon, t.in(l.Figure), t.in(l.What), t.in(l.Cause)))
	}
	return list
}
