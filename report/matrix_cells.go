package report

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/evidence/impact"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/result"
)

// This file fills a cell of the matrix, from the measures of the case's own table.

const (
	signLoss    = "!"
	signFailed  = "x"
	signInvalid = "?"

	labelUntilRepair i18n.Msg = "until repair"
)

// cellMarks are what a cell shows in any column, if some seed has it.
var cellMarks = []struct {
	sign    string
	meaning i18n.Msg
	applies func(*system) bool
}{
	{signLoss, "loses or skips acknowledged messages", func(y *system) bool { return findLargestLoss(y) != nil }},
	{"*", "stays split, or does not fully recover", func(y *system) bool {
		return slices.ContainsFunc(y.listObjections(), func(o objection) bool { return o.Kind == impact.Stuck })
	}},
	{signFailed, "an expectation fails", func(y *system) bool {
		return slices.ContainsFunc(y.everySeed, func(r *result.Result) bool { return r.Verdict == result.Fail })
	}},
	{signInvalid, "a run is invalid", func(y *system) bool { return len(y.valid()) < len(y.runs) || len(y.invalidSeeds()) > 0 }},
}

func (t *table) composeCell(y *system) *MatrixCell {
	c := &MatrixCell{Figures: []string{"-"}, Seed: y.runs[0].Seed}
	for _, mark := range cellMarks {
		if mark.applies(y) {
			c.Marks += mark.sign
		}
	}

	if len(y.everySeed) > 0 {
		switch t.s.Case.Show {
		case result.ShowLoss:
			t.fillLoss(c, y)
		case result.ShowRate:
			t.fillRate(c, y)
		default:
			t.fillDowntime(c, y)
		}
	}
	if c.Marks != "" {
		c.Severity = "harmed"
	}
	return c
}

// briefOutage is a downtime that a failover of any kind has.
var briefOutage = result.Int(3)

func (t *table) fillDowntime(c *MatrixCell, y *system) {
	var ranges []string
	var longest result.Number
	c.Figures = nil
	for _, side := range sides {
		measure := func(r *result.Result) result.Number {
			s, _ := impact.MeasureService(r, side)
			return max(s.Stopped.Length, s.Down.Length)
		}
		worst := slices.MaxFunc(y.everySeed, func(a, b *result.Result) int { return measure(a).Cmp(measure(b)) })
		if measure(worst) > longest {
			longest, c.Seed = measure(worst), worst.Seed
		}

		figure := t.wordDowntime(y, worst, side)
		if y.over(duration{side, stopOf}.figure).n == 0 {
			figure = "-"
		}
		c.Figures = append(c.Figures, figure)
		ranges = append(ranges, t.say(sideLabels[side])+" "+t.join(brackets, strings.SplitN(t.stopCell(row{system: y}, side).text, "\n", 2)...))
	}

	switch figures := strings.Join(c.Figures, " "); {
	case strings.Contains(figures, t.say(labelUntilRepair)) || strings.Contains(figures, "+"):
		c.Severity = "lasting"
	case longest >= briefOutage:
		c.Severity = "down"
	}

	told := summary.Compose(y.allSeeds())
	c.Range, c.Causes = released(strings.ReplaceAll(t.join(semicolon, ranges...), "\n", ", ")), t.wordLines(told.LongestWaits)
	if loss := findLargestLoss(y); loss != nil {
		c.Seed = loss.FindWorst(y.everySeed).Seed
		c.Range, c.Causes = t.join(semicolon, t.in(summary.DescribeHarm(loss.Figure, y.everySeed)), c.Range), append(t.wordLines(told.Losses), c.Causes...)
	}
}

// wordDowntime is the seconds of the total stop, followed by those of a longer partial one in brackets: "9 (until repair)".
func (t *table) wordDowntime(y *system, worst *result.Result, side result.Side) string {
	word := func(e result.Extent, untilRepair bool) string {
		switch {
		case e.Open:
			return e.Length.Fixed(0) + "+"
		case untilRepair:
			return t.say(labelUntilRepair)
		}
		return e.Length.Fixed(0)
	}
	s := impact.MeasureWorst(shownRun(y), y.everySeed, side)
	partlyLasts, allLast := impact.LastsUntilRepair(worst, side)
	total, partial := word(s.Stopped, allLast), word(s.Down, partlyLasts)

	// A partition that is only idle because its writes fail would charge that outage twice.
	onlyIdle := side == result.ReadSide && collect(y.everySeed, metricOf("read_downtime")).max < briefOutage
	switch {
	case total == partial || onlyIdle || (!partlyLasts && !impact.Exceeds(s.Down.Length, s.Stopped.Length)):
		return total
	case s.Stopped.Length < briefOutage:
		return "(" + partial + ")"
	}
	return total + " (" + partial + ")"
}

// findLargestLoss returns the kind of loss of which some seed has most, or nil.
func findLargestLoss(y *system) (largest *harmColumn) {
	var most result.Number
	for i := range harmColumns {
		if n := collect(y.everySeed, harmColumns[i].count).max; harmColumns[i].Rank == impact.RankLoss && n > most {
			largest, most = &harmColumns[i], n
		}
	}
	return largest
}

func (t *table) fillLoss(c *MatrixCell, y *system) {
	c.Figures = []string{"0"}
	if loss := findLargestLoss(y); loss != nil {
		worst := loss.FindWorst(y.everySeed)
		c.Figures, c.Seed = []string{plainNumber(loss.Measure(worst), 0)}, worst.Seed
		c.Causes = t.wordLines(summary.Compose(y.allSeeds()).Losses)
		if loss.Measure(worst) == worst.Metrics["acked"] {
			c.Figures[0] = t.say("all %[1]s", c.Figures[0])
		}
	}

	for i := range harmColumns {
		column := &harmColumns[i]
		if column.Harm == result.HarmLost || (column.Rank == impact.RankLoss && collect(y.everySeed, column.count).max > 0) {
			c.Range = t.join(semicolon, c.Range, t.oneLine(t.say(column.title))+" "+t.harmCell(row{system: y}, column).text)
		}
	}
}

// fillRate counts what is both stored and delivered, without what only the page cache absorbs. Two digits are all that the estimate has.
func (t *table) fillRate(c *MatrixCell, y *system) {
	measure := func(r *result.Result) (result.Number, bool) {
		rate := r.Metrics["throughput"]
		if pageCacheOnly(r) {
			rate = r.Metrics["sustainable_throughput"]
		}
		if _, consumed := impact.MeasureService(r, result.ReadSide); consumed {
			rate = min(rate, r.Metrics["delivered_rate"])
		}
		return rate, true
	}
	word := func(n result.Number) string {
		unit := result.Number(1)
		for n/unit >= 100 {
			unit *= 10
		}
		return rateText((n + unit/2) / unit * unit)
	}

	rates := collect(y.everySeed, measure)
	c.Figures, c.Range = []string{strings.TrimSuffix(word(rates.min), "/s")}, t.rangeText(rates, word)
	c.Causes = []string{released(t.say(colon, labelLimit, t.bottleneckText(shownRun(y))))}
}

func (t *table) wordLines(lines []result.BlockLine) (list []string) {
	for _, l := range lines {
		list = append(list, t.say(colon, l.What, l.Cause))
	}
	return list
}
