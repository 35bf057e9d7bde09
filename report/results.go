package report

import (
	"maps"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/result"
)

// This file fills the table of results with the columns and values of package summary. A row is the shown run of a system.

// results returns the columns of that table, after one with the names of the systems.
func (t *table) results() []measure {
	rows := make([]summary.Row, len(t.s.systems))
	var runs []*result.Result
	for i, y := range t.s.systems {
		if r := shownRun(y); r != nil {
			runs, rows[i] = append(runs, r), t.readRow(r)
		}
	}

	all := []measure{t.names()}
	for _, c := range t.chooseColumns(runs) {
		all = append(all, t.fillColumn(c, rows))
	}
	for i, row := range rows {
		if row == nil {
			all[1].cells[i] = cell{t.say(labelInvalid), loud}
		}
	}
	return all
}

// chooseColumns returns those of a table of some runs, followed by the metrics that the scenario's expectations are about.
// Beside the timeline, or an expectation on it, any amount of a harm gets a column.
func (t *table) chooseColumns(runs []*result.Result) []summary.Column {
	columns := summary.ChooseColumns(runs, func(metric string) bool { return t.o.detailed() || t.s.expects(metric) })
	return append(sliceutil.Map(columns, t.renameBeside), sliceutil.Map(t.s.asked(), defineMetric)...)
}

// defineMetric returns a column for any metric.
func defineMetric(name string) summary.Column {
	m, _ := result.LookupMetric(name)
	return summary.Column{Key: name, Better: m.Better, Format: func(v result.Number) string { return tableValue(name, v) }}
}

// readRow returns the row of a run, with the metrics that the scenario asks for.
func (t *table) readRow(r *result.Result) summary.Row {
	row := readMetrics(r, t.s.asked()...)
	maps.Copy(row, summary.ReadRun(r))
	return row
}

// readMetrics returns a row with those of some metrics that a run has.
func readMetrics(r *result.Result, names ...string) summary.Row {
	row := summary.Row{}
	for _, name := range names {
		if v, ok := r.Metrics[name]; ok {
			row[name] = summary.Value{Number: v}
		}
	}
	return row
}

// fillColumn returns a column with a cell for each row.
func (t *table) fillColumn(c summary.Column, rows []summary.Row) measure {
	m := measure{column: column{Title: c.Key, Right: true}}
	if c.Title != "" {
		m.Title = t.say(c.Title)
	}

	for _, row := range rows {
		value := cell{text: t.styleFigure(c.Word(row))}
		if c.IsGrave() && row[c.Key].Number > 0 {
			value.paint = bad
		}
		m.cells = append(m.cells, value)
	}
	return m
}

// styleFigure writes a figure of package summary with the signs of the report's style. It does not break.
func (t *table) styleFigure(text string) string {
	return unbroken(strings.NewReplacer("–", t.st.dash, "≥", t.st.atLeast).Replace(text))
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
	failed_sends weak_acks given_up rejected acked attempted unknown send_status not_attempted throughput kept_throughput peak_lag`)

// maxAsked is how many metrics of expectations get a column.
const maxAsked = 2

// asked returns the metrics that the scenario's expectations are about and that no other column covers.
// A benchmark without faults whose consumers fall behind also gets their rate.
func (s *section) asked() (names []string) {
	if s.isBenchmark() && !s.hasPhases() && !s.expects("delivered_rate") && slices.ContainsFunc(s.systems, (*system).consumersFallBehind) {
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
