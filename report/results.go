package report

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/internal/text/layout"
	"github.com/mqsim/mqsim/result"
)

// The table of results has one row for each system: the worst incident of each side, the harm to messages, and the throughput.

// measure is a column with the cells of all systems.
type measure struct {
	column
	cells []cell
	// others has, for each system, the range of its other seeds or an empty cell. It is nil in a column that never shows one.
	others []cell
	// fixed columns are in the table however narrow it is. Others become a line below it.
	fixed bool
}

// The lengths of the curve at the end of a row.
const minCurve, maxCurve = 9, 40

// results prints the table, with the curve if there is room for it.
func (t *table) results() {
	all := t.measures()
	if t.beside(all).Width() > t.width {
		all = slices.DeleteFunc(all, func(m measure) bool { return !m.fixed && t.inOneLine(m) == "" })
	}
	var below []string
	for i := len(all) - 1; i >= 0 && t.beside(all).Width() > t.width; i-- {
		if !all[i].fixed {
			below = slices.Insert(below, 0, t.inOneLine(all[i]))
			all = slices.Delete(all, i, i+1)
		}
	}
	if room := min(t.width-t.beside(all).Width()-2, maxCurve); room >= minCurve && !t.o.Verbose {
		all = append(all, t.curves(room)...)
	}
	t.line()
	t.table(t.beside(all), "", t.width)
	for _, text := range below {
		t.paragraph(cell{}, cell{text: text}, 2)
	}
	for _, note := range t.notes {
		t.paragraph(cell{}, cell{note, faint}, 2)
	}
}

// inOneLine lists the cells of a column that are not zero; "" if there is none.
func (t *table) inOneLine(m measure) string {
	var items []string
	for i, c := range m.cells {
		value, span, _ := strings.Cut(c.text, "\n")
		if others := m.otherSeeds(i).text; others != "" {
			span = t.say(colon, labelOtherSeeds, others)
		}
		if figure, _, _ := strings.Cut(value, glue); figure != "0" && figure != "-" || span != "" {
			items = append(items, unbroken(t.s.systems[i].name+" "+t.join(brackets, value, span)))
		}
	}
	if len(items) == 0 {
		return ""
	}
	return t.say(colon, t.oneLine(m.Title), t.join(semicolon, items...))
}

// note adds a footnote to the table, once.
func (t *table) note(text string) {
	if !slices.Contains(t.notes, text) {
		t.notes = append(t.notes, text)
	}
}

// otherSeeds returns the range of a system's other seeds, or an empty cell.
func (m *measure) otherSeeds(system int) cell {
	if m.others == nil {
		return cell{}
	}
	return m.others[system]
}

// row is that of a system, or that of its other seeds.
type row struct {
	system     *system
	otherSeeds bool
	cells      []cell
}

// rows returns a row for each system, followed by one for its other seeds if a column has their range. The first column has the names.
func (t *table) rows(all []measure) (rows []row) {
	for i, y := range t.s.systems {
		own, others := row{system: y}, row{system: y, otherSeeds: true}
		for _, m := range all {
			own.cells, others.cells = append(own.cells, m.cells[i]), append(others.cells, m.otherSeeds(i))
		}
		if rows = append(rows, own); slices.ContainsFunc(others.cells, func(c cell) bool { return c.text != "" }) {
			others.cells[0] = cell{unbroken("  " + t.say(labelOtherSeeds)), faint}
			rows = append(rows, others)
		}
	}
	return rows
}

// beside makes a table of columns. Titles of one line stand in the lower line of the head.
func (t *table) beside(all []measure) *layout.Table {
	cols := make([]column, len(all))
	tall := slices.ContainsFunc(all, func(m measure) bool { return strings.Contains(m.Title, "\n") })
	for i, m := range all {
		if cols[i] = m.column; tall && !strings.Contains(m.Title, "\n") {
			cols[i].Title = glue + "\n" + m.Title
		}
	}
	var cells [][]cell
	for _, r := range t.rows(all) {
		cells = append(cells, r.cells)
	}
	return gridOf(t.st, cols, cells)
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

// measures are the columns of the results: availability, harms, throughput, and the metrics that the scenario's
// expectations are about. Their footnotes are left in t.notes.
func (t *table) measures() []measure {
	t.notes = nil
	all := []measure{
		t.names(),
		t.measure(t.say(labelWrites), false, func(y *system) cell { return t.serviceCell(y, result.WriteSide) }),
		t.measure(t.say(labelReads), false, func(y *system) cell { return t.serviceCell(y, result.ReadSide) }),
	}
	if !t.s.ratesByPhase() {
		all = append(all, t.measure(t.say(labelThroughput), true, func(y *system) cell { return t.metricCell("kept_throughput", y.over(keptThroughput)) }))
	}
	for i := range all {
		all[i].fixed = true
	}
	for i, y := range t.s.systems {
		all[1].others = append(all[1].others, t.serviceRange(y, result.WriteSide))
		all[2].others = append(all[2].others, t.serviceRange(y, result.ReadSide))
		if r := shownRun(y); r == nil {
			all[1].cells[i] = cell{t.say(labelInvalid), loud}
		} else if r.Ledger == nil {
			t.note(t.say("This result has no per-message records, so downtime is the longest gap between two successful requests from any client."))
		}
	}
	all = slices.Insert(all, 3, t.harmMeasures()...)
	for _, name := range t.s.asked() {
		all = append(all, t.measure(name, true, func(y *system) cell { return t.metricCell(name, y.stat(name)) }))
		if name == "amplification" {
			t.note(t.say("amplification: bytes sent between servers for each byte of payload"))
		}
	}
	return all
}

// harmNotes explain the columns whose titles do not.
var harmNotes = map[result.HarmKind]i18n.Msg{
	expired:              "expired or deleted: by a TTL, a limit or retention; the metric lost has them",
	result.HarmDiscarded: "erased: consumed, and then removed from the log by the failure",
}

// harmMeasures has lost messages, failed sends, and each other harm that is notable in some run.
func (t *table) harmMeasures() (all []measure) {
	for i := range harmColumns {
		c := &harmColumns[i]
		shown := slices.ContainsFunc(t.s.systems, func(y *system) bool {
			return t.o.detailed() && y.over(c.count).max > 0 || y.spread.changesHarm(c) ||
				slices.ContainsFunc(y.valid(), func(r *result.Result) bool { return t.s.notable(r, c) })
		})
		if !shown && c.kind != result.HarmLost && c.kind != result.HarmFailed {
			continue
		}
		paint := plain
		if c.rank <= rankFailed {
			paint = bad
		}
		m := t.measure(t.say(c.title), true, func(y *system) cell { return t.countCell(y.over(c.count), paint) })
		for _, y := range t.s.systems {
			m.others = append(m.others, t.harmRange(y, c, paint))
		}
		m.fixed = c.kind == result.HarmLost
		all = append(all, m)
		if note, ok := harmNotes[c.kind]; ok {
			t.note(t.say(note))
		}
	}
	return all
}

// keptThroughput is that metric. Results of releases without it have the same figure as throughput, unless they lost messages.
func keptThroughput(r *result.Result) (result.Number, bool) {
	v, ok := r.Metrics["kept_throughput"]
	if !ok && r.Metrics["lost"] == 0 {
		v, ok = r.Metrics["throughput"]
	}
	return v, ok && !v.IsNever()
}

// metricCell is the median of a metric, with its range over the seeds below.
func (t *table) metricCell(name string, s stat) cell {
	if s.n == 0 {
		return cell{text: "-"}
	}
	lo, hi := tableValue(name, s.min), tableValue(name, s.max)
	return cell{text: tableValue(name, s.median) + spread(lo, hi, strings.TrimSuffix(lo, "/s")+t.st.dash+hi)}
}

// tableValue is valueText with separators in counts, like the other columns.
func tableValue(metric string, v result.Number) string {
	if m, _ := result.LookupMetric(metric); m.Unit == result.UnitCount && v >= result.Int(1000) {
		return figure(metric, v)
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

// countCell is a number of messages, painted if it is not 0.
func (t *table) countCell(s stat, p paint) cell {
	if s.n == 0 {
		return cell{text: "-"}
	}
	lo, hi := plainNumber(s.min, 0), plainNumber(s.max, 0)
	c := cell{text: plainNumber(s.median, 0) + spread(lo, hi, lo+t.st.dash+hi)}
	if s.max > 0 {
		c.paint = p
	}
	return c
}

// curves is the column of the kept throughput over time, or none if no run has a series.
func (t *table) curves(room int) []measure {
	m := measure{column: column{Title: t.say(labelAcks)}}
	if t.s.ratesByPhase() { // no column of throughput stands beside it
		m.Title = t.say(labelRateCurve)
	}
	if r := shownRun(t.s.systems[0]); r != nil && r.Ledger != nil {
		room = min(room, max(minCurve, int(r.Ledger.Writes.Due/4))) // else cells between two messages would look like outages
	}
	full, drawn := fullRate(t.s, room), false
	for _, y := range t.s.systems {
		c := cell{}
		if curve := curveOf(y, room); curve != nil {
			c.text, drawn = curve.draw(t.st, full), true
		}
		m.cells = append(m.cells, c)
	}
	if !drawn {
		return nil
	}
	return []measure{m}
}

// covered are the metrics that the table shows in other words, or whose zero is the normal case.
var covered = strings.Fields(`lost violations corrupted phantom skipped stranded duplicates reordered waiting failover
	write_outage read_outage write_outage_partial read_outage_partial write_unavailable read_unavailable write_served
	read_served write_downtime read_downtime write_degraded read_degraded read_lagging failed_sends weak_acks given_up
	rejected acked attempted unknown send_status not_attempted throughput kept_throughput read_idle`)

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
		if occurs && !inOtherTable && len(names) < maxAsked && !slices.Contains(covered, name) {
			names = append(names, name)
		}
	}
	return names
}
