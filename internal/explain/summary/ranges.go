package summary

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

// WordRanges tells how far the figures of a system differ between its seeds: "write downtime 16–19 s, lost 0–603". It is zero if they
// do not. It has the downtime, the losses and the unread messages, and any other figure of which the chosen run does not give a fair idea.
func WordRanges(sys System, withMedians bool) (text result.Text) {
	rows, shown := ListRows(sys.Runs), ReadRun(sys.Chosen)
	for _, c := range ChooseColumns(sys.Runs, func(string) bool { return false }) {
		values := c.ListValues(rows)
		if len(values) == 0 || c.Format(values[0]) == c.Format(values[len(values)-1]) {
			continue
		}
		isProblem := c.Harm.IsLoss() || c.Harm.Harm == result.HarmWaiting
		if c.Group != GroupDowntime && !isProblem && !c.hidesWorse(shown, values) {
			continue
		}

		var median result.Text
		if withMedians {
			median = i18n.Textf("median %s", c.Format(values[(len(values)-1)/2])+c.Unit) // the lower of two, which some run had
		}
		text = i18n.Chain(comma, text, i18n.Chain(brackets, i18n.Textf("%s %s", c.Name.Text(), c.WordRange(rows)), median))
	}
	return i18n.Typeset(text)
}

// WordWorseSeeds tells the figures of a rerun of r that are clearly worse on another seed than on the shown one. It is zero if none is.
func WordWorseSeeds(r *result.Result, a result.Advice) (text result.Text) {
	if a.Shown == nil {
		return text
	}

	shown, worst := ReadRerun(r, *a.Shown), ReadRerun(r, a.With)
	for _, c := range Columns {
		if (c.IsFixed || c.IsGrave()) && worst.Has(c.Key) && c.hidesWorse(shown, []result.Number{worst[c.Key].Number}) {
			text = i18n.Chain(comma, text, i18n.Textf("%s %s", c.Name.Text(), c.Word(worst)))
		}
	}
	return i18n.Typeset(text)
}

// hidesWorse reports whether one of some values is clearly worse than that of a row. A few messages make no difference.
// Where there is downtime, its range stands for those of the lag and the throughput.
func (c Column) hidesWorse(row Row, values []result.Number) bool {
	switch own := row[c.Key].Number; {
	case (c.Key == "peak_lag" || c.IsThroughput()) && row["write_downtime"].Number+row["read_downtime"].Number > 0:
		return false
	case c.Better > 0:
		return impact.IsClearlyLess(slices.Min(values), own)
	case c.Group == GroupDowntime:
		return impact.IsClearlyLess(own+briefBreak, slices.Max(values))
	case c.Harm.IsLoss():
		return impact.IsClearlyLess(own, slices.Max(values))
	default:
		return impact.IsClearlyLess(own+result.Int(impact.FewMessages), slices.Max(values))
	}
}
