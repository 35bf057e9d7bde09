package report

import (
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/result"
)

// This file gives each system of the table two rows, for writes and for reads, each with a strip of its rate over time.

// The lengths of a strip.
const minStrip, maxStrip = 10, 40

var (
	sides      = []result.Side{result.WriteSide, result.ReadSide}
	sideLabels = map[result.Side]i18n.Msg{result.WriteSide: labelWrites, result.ReadSide: labelReads}
)

// splitBySide returns the columns of the results with two rows for each of theirs. The stops of both sides become one
// column, which is the last.
func (t *table) splitBySide(all []measure) (split []measure) {
	names, stops := measure{}, measure{column: column{Title: t.say(labelStop), Right: true}}
	for i := range all[0].cells {
		names.cells = append(names.cells, cell{t.say(labelWrites), faint}, cell{t.say(labelReads), faint})
		stops.cells = append(stops.cells, all[1].cells[i], all[2].cells[i])
	}

	for _, m := range append(all[:1:1], all[3:]...) {
		spaced := measure{column: m.column}
		for _, c := range m.cells {
			spaced.cells = append(spaced.cells, c, cell{})
		}
		split = append(split, spaced)
	}
	return append(split, names, stops)
}

// drawStrips returns the column of strips for rows that are split by side, or none if no run has a series. All have one
// time axis and one scale, and show the chosen seed.
func (t *table) drawStrips(rows []row, length int) []measure {
	var end result.Number
	for _, y := range t.s.systems {
		if r := shownRun(y); r != nil && r.Series != nil {
			end = max(end, r.Window[1])
			if r.Ledger != nil {
				length = min(length, max(minStrip, int(r.Ledger.Writes.Due/4))) // else cells between two messages would look like outages
			}
		}
	}
	if end == 0 {
		return nil
	}

	last := seconds(end) + glue + "s"
	m := measure{column: column{Title: "0" + strings.Repeat(glue, max(1, length-1-layout.Columns(last))) + last}, isDrawn: true}
	full := fullRate(t.s, length)
	for _, y := range rows {
		r := shownRun(y.system)
		for _, side := range sides {
			var strip cell
			if r != nil && r.Series != nil && !y.medians && y.figure(downtimeOf(side)).n > 0 {
				cells := max(1, int(int64(length)*int64(r.Window[1])/int64(end)))
				strip.text = curveOf([]*result.Result{r}, side, cells).draw(t.st, full*countCopies(r, side))
			}
			m.cells = append(m.cells, strip)
		}
	}
	return []measure{m}
}

// countCopies returns how many successes a message has on a side: one for each consumer group that is owed it.
func countCopies(r *result.Result, side result.Side) int64 {
	if side == result.WriteSide || r.Ledger == nil {
		return 1
	}

	var owed int64
	for _, reads := range r.Ledger.Reads {
		owed += reads.Owed
	}
	messages := max(1, r.Metrics["acked"].Whole()+r.Load.Backlog)
	return max(1, (owed+messages/2)/messages)
}
