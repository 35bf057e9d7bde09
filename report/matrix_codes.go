package report

import (
	"strings"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

// This file fills the Figures of a cell. No report shows them, but programs that import this package read them.

func (t *table) encodeCell(c *MatrixCell, o *outcome) {
	switch d := o.downtime; {
	case len(o.everySeed) == 0:
		c.Figures = []string{"-"}
	case t.s.Case.Show == result.ShowRate:
		c.Figures = []string{strings.TrimSuffix(rateText(roundToDigits(o.price.worst, 2)), "/s")}
	case selectTable(t.s.Case.Show) == result.ShowRate:
		c.Figures = []string{t.wordPrice(o.price).Text}
	case t.s.Case.Show == result.ShowLoss:
		c.Figures = []string{t.wordLoss(o).Text}
	default:
		c.Figures = []string{t.encodeDowntime(o, result.WriteSide, d.Writes), t.encodeDowntime(o, result.ReadSide, d.Reads)}
	}
}

// encodeDowntime is the seconds of the total stop, followed by those of a longer partial one in brackets: "9 (until repair)".
func (t *table) encodeDowntime(o *outcome, side result.Side, stuck impact.Reach) string {
	word := func(e result.Extent, untilRepair bool) string {
		switch {
		case e.Open:
			return e.Length.Fixed(0) + "+"
		case untilRepair:
			return t.say("until repair")
		}
		return e.Length.Fixed(0)
	}
	s := impact.MeasureWorst(shownRun(o.system), o.everySeed, side)
	total, partial := word(s.Stopped, stuck == impact.All), word(s.Down, stuck > impact.None)

	// A partition that is only idle because its writes fail would charge that outage twice.
	onlyIdle := side == result.ReadSide && collect(o.everySeed, metricOf("read_downtime")).max < briefOutage
	switch {
	case o.over(duration{side, stopOf}.figure).n == 0:
		return "-"
	case total == partial || (stuck == impact.None && (onlyIdle || !impact.Exceeds(s.Down.Length, s.Stopped.Length))):
		return total
	case s.Stopped.Length < briefOutage:
		return "(" + partial + ")"
	}
	return total + " (" + partial + ")"
}
