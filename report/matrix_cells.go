package report

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/result"
)

// This file measures a cell of the matrix, and collects its details.

// outcome is the worst that one system suffered in one case, with any seed.
type outcome struct {
	*system
	// leastAvailable is the seed behind the cell of availability, and service is its worse side.
	leastAvailable *result.Result
	service        result.Service
	undelivered    int64
	price          price
	objections     []objection
	// seeds has the seed behind the figure of each table.
	seeds map[result.Show]uint64
}

func measureOutcome(y *system, show result.Show) *outcome {
	runs := slices.Concat(y.everySeed, y.runs[0].Spread.Explained()) // only these other seeds have the reasons of their incidents
	if len(runs) == 0 {
		runs = []*result.Result{{Seed: y.runs[0].Seed}} // an invalid run has no figures
	}

	worst := impact.FindLeastAvailable(runs)
	lossiest := slices.MaxFunc(runs, func(a, b *result.Result) int {
		return cmp.Compare(impact.CountUndelivered(a), impact.CountUndelivered(b))
	})
	p := measurePrice(runs, show)
	return &outcome{
		system: y, leastAvailable: worst, service: impact.MeasureWorseSide(worst), undelivered: impact.CountUndelivered(lossiest), price: p,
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

func (t *table) composeCell(o *outcome) *MatrixCell {
	c := &MatrixCell{Seed: o.seeds[selectTable(t.s.Case.Show)]}
	if len(o.everySeed) == 0 {
		return c
	}

	told := summary.Compose(o.allSeeds())
	ranges := t.listHarmRanges(o)
	c.Causes = t.wordLines(told.Losses)
	if o.undelivered > 0 {
		c.Seed = o.seeds[result.ShowLoss]
	}

	switch selectTable(t.s.Case.Show) {
	case result.ShowRate:
		ranges, c.Causes = append(ranges, t.rangeText(o.price.stat, t.selectFormat(o.price.show))), append(c.Causes, t.explainPrice(o)...)
	case result.ShowDowntime:
		for _, side := range sides {
			lines := strings.SplitN(t.serviceCell(row{system: o.system}, side).text, "\n", 2)
			ranges = append(ranges, t.say(sideLabels[side])+" "+t.join(brackets, lines...))
		}
		for _, r := range o.runs[0].Spread.Explained() {
			if r.Seed == o.seeds[result.ShowDowntime] { // the cell has the figure of this seed, so it needs its causes
				told = summary.Compose(summary.System{Chosen: r, Runs: []*result.Result{r}})
			}
		}
		c.Causes = append(c.Causes, t.wordLines(told.LongestWaits)...)
	}

	c.Range = released(strings.ReplaceAll(t.join(semicolon, ranges...), "\n", ", "))
	return c
}

// listHarmRanges includes failed sends, because downtime alone does not tell a client that waits from one that fails.
func (t *table) listHarmRanges(o *outcome) (list []string) {
	for i := range harmColumns {
		column := &harmColumns[i]
		asked := column.Harm == result.HarmLost && t.s.Case.Show == result.ShowLoss
		if asked || (column.Rank <= impact.RankFailed && collect(o.everySeed, column.count).max > 0) {
			list = append(list, t.oneLine(t.say(column.title))+" "+t.harmCell(row{system: o.system}, column).text)
		}
	}
	return list
}

func (t *table) wordLines(lines []result.BlockLine) (list []string) {
	for _, l := range lines {
		list = append(list, t.join(colon, t.in(l.Figure), t.in(l.What), t.in(l.Cause)))
	}
	return list
}
