package report

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

// The table of results has, for each system, the downtime of each side, the harm to messages, and the throughput.

// measure is a column with the cells of all rows.
type measure struct {
	column
	cells []cell
	// fixed columns stay in the table even if cells have to break. Others become a line below it.
	fixed bool
	// isDrawn says that its title and cells need a font of fixed width.
	isDrawn bool
	// figures are what its cells show, and better is the direction in which they improve: -1 less, 1 more, 0 neither.
	figures []figureOf
	better  int
	// side is set in a column of downtime.
	side result.Side
}

// row is that of a system, or that of its medians.
type row struct {
	*system
	medians bool
}

// rows returns a row for each system. With --seeds, one for its medians follows.
func (s *section) rows() (rows []row) {
	for _, y := range s.systems {
		rows = append(rows, row{system: y})
		if len(y.valid()) > 1 {
			rows = append(rows, row{system: y, medians: true})
		}
	}
	return rows
}

// figure returns the range that the row shows of a figure: that over all seeds, or their median.
func (y row) figure(of figureOf) stat {
	s := collect(y.everySeed, of)
	if y.medians {
		s.min, s.max = s.median, s.median
	}
	return s
}

// rangeText is "13–40", or a single value if both ends look the same; "-" if nothing was measured.
func (t *table) rangeText(s stat, format func(result.Number) string) string {
	if s.n == 0 {
		return "-"
	}
	low, high := format(s.min), format(s.max)
	if low == high {
		return high
	}
	return strings.TrimSuffix(low, "/s") + t.st.dash + high
}

// results prints the table with its strips. Columns that leave no room for them become lines below it.
func (t *table) results() {
	rows := t.s.rows()
	all := t.measures(rows)
	room := func() int { return t.width - t.beside(t.splitBySide(all)).Width() - 2 }

	var below []string
	for i := len(all) - 1; i >= 0 && room() < minStrip; i-- {
		if !all[i].fixed {
			below = slices.Insert(below, 0, t.inOneLine(rows, all[i]))
			all = slices.Delete(all, i, i+1)
		}
	}

	shown := t.splitBySide(all)
	if room() >= minStrip {
		shown = append(shown, t.drawStrips(rows, min(room(), maxStrip))...)
	}
	t.line()
	t.table(t.beside(shown), "", t.width)
	for _, text := range below {
		t.paragraph(cell{}, cell{text: text}, 2)
	}
}

// inOneLine lists the cells of a column that are not zero; "" if there are none.
func (t *table) inOneLine(rows []row, m measure) string {
	var items []string
	for i, c := range m.cells {
		if figure, _, _ := strings.Cut(c.text, glue); figure != "0" && figure != "-" && !rows[i].medians {
			items = append(items, unbroken(rows[i].name+" "+c.text))
		}
	}
	if len(items) == 0 {
		return ""
	}
	return t.say(colon, t.oneLine(m.Title), t.join(semicolon, items...))
}

// byRow returns the cells of some columns, row by row.
func byRow(all []measure) [][]cell {
	rows := make([][]cell, len(all[0].cells))
	for _, m := range all {
		for i, c := range m.cells {
			rows[i] = append(rows[i], c)
		}
	}
	return rows
}

// beside makes a table of columns. Titles of one line stand in the lower line of the head.
func (t *table) beside(all []measure) *layout.Table {
	cols := make([]column, len(all))
	tall := slices.ContainsFunc(all, func(m measure) bool { return strings.Contains(m.Title, "\n") })
	for i, m := range all {
		cols[i] = m.column
		if tall && m.Title != "" && !strings.Contains(m.Title, "\n") {
			cols[i].Title = glue + "\n" + m.Title
		}
	}
	return gridOf(t.st, cols, byRow(all))
}

// measure makes a column. A system without a valid run has no figures.
func (t *table) measure(title string, right bool, value func(y *system) cell) measure {
	m := measure{column: column{Title: title, Right: right}}
	for _, y := range t.s.systems {
		c := cell{text: "-"}
		if len(y.valid()) > 0 {
			c = value(y)
		}
		m.cells = append(m.cells, c)
	}
	return m
}

func (t *table) names() measure {
	m := measure{column: column{Title: t.say(labelSystem)}}
	for _, y := range t.s.systems {
		m.cells = append(m.cells, cell{unbroken(y.name), strong})
	}
	return m
}

// measures are the columns of the results: the downtime, the harms that are notable on some seed, the throughput, and the
// metrics that the scenario's expectations are about.
func (t *table) measures(rows []row) []measure {
	all := []measure{{column: column{Title: t.say(labelSystem)}, fixed: true}}
	for _, y := range rows {
		name := cell{unbroken(y.name), strong}
		if y.medians {
			name = cell{unbroken("  " + t.say(labelMedian)), faint}
		}
		all[0].cells = append(all[0].cells, name)
	}
	add := func(title string, m measure, value func(row) cell) {
		m.column = column{Title: title, Right: true}
		for _, y := range rows {
			switch {
			case len(y.everySeed) > 0:
				m.cells = append(m.cells, value(y))
			case len(all) == 1:
				m.cells = append(m.cells, cell{t.say(labelInvalid), loud})
			default:
				m.cells = append(m.cells, cell{text: "-"})
			}
		}
		all = append(all, m)
	}
	add(t.say(labelWriteDowntime), measureStops(rows, result.WriteSide), func(y row) cell { return t.serviceCell(y, result.WriteSide) })
	add(t.say(labelReadDowntime), measureStops(rows, result.ReadSide), func(y row) cell { return t.serviceCell(y, result.ReadSide) })
	for i := range harmColumns {
		c := &harmColumns[i]
		if fixed := c.Harm == result.HarmLost || c.Harm == result.HarmFailed; fixed || t.hasColumn(c) {
			add(t.nameColumn(c), measure{fixed: fixed, figures: []figureOf{c.count}, better: -1}, func(y row) cell { return t.harmCell(y, c) })
		}
	}
	if !t.s.ratesByPhase() {
		m := measure{figures: []figureOf{keptThroughput}, better: 1}
		add(t.nameBeside(labelThroughput), m, func(y row) cell { return cell{text: t.rangeText(y.figure(keptThroughput), rateText)} })
	}
	for _, name := range t.s.asked() {
		add(name, measureMetric(name), func(y row) cell { return t.rangeCell(y, name) })
	}
	return all
}

// measureMetric returns the column of a metric, as yet without title and cells.
func measureMetric(name string) measure {
	m, _ := result.LookupMetric(name)
	return measure{figures: []figureOf{metricOf(name)}, better: m.Better}
}

// rangeCell is the range of a metric.
func (t *table) rangeCell(y row, name string) cell {
	return cell{text: t.rangeText(y.figure(metricOf(name)), func(v result.Number) string { return tableValue(name, v) })}
}

// hasColumn reports whether a harm is notable with some seed of some system. Beside the timeline, or an expectation on it, any amount is.
func (t *table) hasColumn(c *harmColumn) bool {
	return slices.ContainsFunc(t.s.systems, func(y *system) bool {
		return ((t.o.detailed() || t.s.expects(c.Metric)) && y.over(c.count).max > 0) || slices.ContainsFunc(y.everySeed, c.IsNotable)
	})
}

// harmCell is a number of messages, painted if the harm is grave and some seed has it.
func (t *table) harmCell(y row, c *harmColumn) cell {
	s := y.figure(c.count)
	out := cell{text: t.markBound(y, c.Metric) + t.rangeText(s, func(n result.Number) string { return plainNumber(n, 0) })}
	if s.max > 0 && c.Rank <= impact.RankFailed {
		out.paint = bad
	}
	return out
}

// keptThroughput is that metric. Results of releases without it have the same figure as throughput, unless they lost messages.
func keptThroughput(r *result.Result) (result.Number, bool) {
	v, ok := r.Metrics["kept_throughput"]
	if !ok && r.Metrics["lost"] == 0 {
		v, ok = r.Metrics["throughput"]
	}
	return v, ok && !v.IsNever()
}

// metricCell is the median of a metric in the further tables, with its range over the seeds of --seeds below.
func (t *table) metricCell(name string, s stat) cell {
	if s.n == 0 {
		return cell{text: "-"}
	}
	value := func(v result.Number) string { return tableValue(name, v) }
	return cell{text: value(s.median) + spread(value(s.min), value(s.max), t.rangeText(s, value))}
}

// tableValue is valueText with separators in counts, like the other columns.
func tableValue(metric string, v result.Number) string {
	if m, _ := result.LookupMetric(metric); m.Unit == result.UnitCount && v >= result.Int(1000) && !v.IsNever() {
		return i18n.Number(v.Whole())
	}
	return valueText(metric, v)
}

// spread is a second line with the range over the seeds, if its ends look different.
func spread(lo, hi, both string) string {
	if lo == hi {
		return ""
	}
	return "\n" + both
}

// covered are the metrics that the report shows in other words, or whose zero is the normal case.
var covered = strings.Fields(`lost problems violations corrupted phantom skipped stranded duplicates reordered waiting
	write_downtime read_downtime write_availability read_availability write_outage read_outage writes_stopped reads_stopped
	failed_sends weak_acks given_up rejected acked attempted unknown send_status not_attempted throughput kept_throughput`)

// maxAsked is how many metrics of expectations get a column.
const maxAsked = 2

// asked returns the metrics that the scenario's expectations are about and that no other column covers.
// A benchmark without faults whose consumers fall behind also gets their rate.
func (s *section) asked() (names []string) {
	if s.isBenchmark() && !s.ratesByPhase() && !s.expects("delivered_rate") && slices.ContainsFunc(s.systems, (*system).consumersFallBehind) {
		names = append(names, "delivered_rate")
	}
	for _, name := range s.expected {
		occurs := slices.ContainsFunc(s.systems, func(y *system) bool { return y.stat(name).max != 0 })
		inOtherTable := slices.Contains(s.throughputMetrics(), name)
		_, isGone := result.FindSuccessor(name)
		if occurs && !inOtherTable && !isGone && len(names) < maxAsked && !slices.Contains(covered, name) {
			names = append(names, name)
		}
	}
	return names
}
