package report

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/result"
)

// This file draws the faults, writes, reads and lag of the shown runs as strips on one time axis.

// The lengths of a strip.
const minStrip, maxStrip = 10, 60

var sides = []result.Side{result.WriteSide, result.ReadSide}

// strip is a line on the time axis, between its labels and its note.
type strip struct {
	system, label, cells, note string
	paint                      paint
}

// drawStrips returns the lines of all strips, or none if no run has a series. They have one time axis, and those of a kind have one scale.
func (t *table) drawStrips(width int) (lines []string) {
	var runs []*result.Result
	for _, y := range t.s.systems {
		if r := shownRun(y); r != nil && r.Series != nil && r.Window[1] > 0 {
			runs = append(runs, r)
		}
	}
	if len(runs) == 0 {
		return nil
	}

	names, labels, notes := measureMargins(t.listStrips(newAxis(runs, minStrip), runs))
	isNameAbove := width-names-labels-notes < 2*minStrip
	if isNameAbove {
		names = 0
	}
	for _, s := range t.listStrips(newAxis(runs, width-names-labels-notes), runs) {
		if isNameAbove && s.system != "" {
			lines, s.system = append(lines, t.st.paint(strong, s.system)), ""
		}
		margin := t.st.paint(strong, layout.Pad(s.system, names, false)) + t.st.paint(faint, layout.Pad(s.label, labels, false))
		lines = append(lines, strings.TrimRight(released(margin+t.st.paint(s.paint, s.cells)+prefixed(" ", t.st.paint(faint, s.note))), " "))
	}
	return lines
}

// measureMargins returns the widths that the texts around some strips take, with their gaps.
func measureMargins(all []strip) (names, labels, notes int) {
	for _, s := range all {
		names = max(names, layout.Columns(prefixed("  ", s.system)))
		labels = max(labels, layout.Columns(prefixed("  ", s.label)))
		notes = max(notes, layout.Columns(prefixed(" ", s.note)))
	}
	return names, labels, notes
}

// listStrips returns the axis and the strips of some runs. A system has its own marks of faults only if they differ from those above.
func (t *table) listStrips(a axis, runs []*result.Result) []strip {
	all := []strip{{cells: a.drawTicks(), paint: faint}}
	var above []string
	for _, r := range runs {
		if marks := a.drawMarks(t.st, r); !slices.Equal(marks, above) {
			above = marks
			all = append(all, t.labelMarks(marks)...)
		}

		own := t.drawRates(a, r)
		if len(t.s.systems) > 1 {
			own[0].system = r.System
		}
		all = append(all, own...)
	}
	return all
}

func (t *table) labelMarks(marks []string) (all []strip) {
	if len(marks) == 0 {
		marks = []string{t.say("none")}
	}
	for _, line := range marks {
		all = append(all, strip{cells: line})
	}
	all[0].label = t.say(labelFaultMarks)
	return all
}

// drawRates returns the strips of writes and of reads, and that of the lag if consumers were ever more than a second behind the load.
func (t *table) drawRates(a axis, r *result.Result) []strip {
	row := summary.ReadRun(r)
	all := []strip{{label: t.say(labelWrites), cells: drawLevels(t.st, a.average(r, r.Series.Acked), a.fullRate)}}
	if row.Has("read_downtime") {
		reads, groups := listReads(r)
		all = append(all, strip{label: t.say(labelReads), cells: drawLevels(t.st, a.average(r, reads), a.fullRate*groups)})
	}

	const notable = 10 // messages; fewer are in flight at any time
	if peak := row["peak_lag"].Whole(); peak > max(notable, a.fullRate/rateScale) && row.Has("read_downtime") {
		lag := a.highest(r, r.Series.Lag)
		for i := range lag {
			if lag[i] <= peak/100 { // the messages in flight would hide where the backlog ends
				lag[i] = 0
			}
		}
		note := t.say("up to %[1]s", summary.FindColumn("peak_lag").Word(row))
		all = append(all, strip{label: t.say(labelLag), cells: drawLevels(t.st, lag, a.fullLag), note: note})
	}
	return all
}

// listReads returns the series of deliveries to all consumer groups, and how many of these are owed a message on average.
// The first delivery to any group would hide the outage of another.
func listReads(r *result.Result) (series []int64, groups int64) {
	if r.Series.Received == nil || r.Ledger == nil {
		return r.Series.Delivered, 1
	}

	var owed int64
	for _, reads := range r.Ledger.Reads {
		owed += reads.Owed
	}
	messages := max(1, r.Metrics["acked"].Whole()+r.Load.Backlog)
	return r.Series.Received, max(1, (owed+messages/2)/messages)
}

// drawLevels prints a cell for each value. A cell is empty only if its value is 0.
func drawLevels(st style, values []int64, full int64) string {
	top := int64(len(st.levels) - 1)
	var b strings.Builder
	for _, v := range values {
		level := int64(0)
		if v > 0 {
			level = max(1, min(top, (2*v*top+full)/(2*full))) // the nearest one
		}
		b.WriteString(st.levels[level])
	}
	return b.String()
}
