package report

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/result"
)

// performanceMeasures are the columns of the second table, which -v, Markdown and HTML have.
func (t *table) performanceMeasures() []measure {
	return []measure{
		t.names(),
		t.measure(t.say(labelAcked), true, func(y *system) cell { return t.metricCell("acked", y.stat("acked")) }),
		t.measure(t.say(labelAvailability), true, func(y *system) cell {
			writes, reads := y.over(availabilityOf(result.WriteSide)), y.over(availabilityOf(result.ReadSide))
			return t.pairCell(writes, reads, func(n result.Number) string { return percent(n, 1) + "%" })
		}),
		t.measure(t.say(labelGap), true, func(y *system) cell {
			return t.pairCell(y.stat("write_outage"), y.stat("read_outage"), span)
		}),
		t.measure(t.say(labelLatency), true, func(y *system) cell { return t.pairCell(y.stat("p50"), y.stat("p99"), span) }),
		t.measure(t.say(labelAmplification), true, func(y *system) cell { return t.metricCell("amplification", y.stat("amplification")) }),
	}
}

// pairCell is two figures, with their ranges over the seeds below.
func (t *table) pairCell(a, b stat, format func(result.Number) string) cell {
	pair := func(x, y result.Number) string {
		texts := []string{"-", "-"}
		if a.n > 0 {
			texts[0] = format(x)
		}
		if b.n > 0 {
			texts[1] = format(y)
		}
		return unbroken(strings.Join(texts, " / "))
	}
	lo, hi := pair(a.min, b.min), pair(a.max, b.max)
	return cell{text: pair(a.median, b.median) + spread(lo, hi, lo+t.st.dash+"\n"+hi)}
}

// performance prints the second table, and each system's acknowledgements over time with the faults below.
func (t *table) performance() {
	all := t.performanceMeasures()
	for _, part := range [][]measure{all[1:4], all[4:]} {
		if t.beside(all).Width() <= t.width {
			t.line()
			t.table(t.beside(all), "", t.width)
			break
		}
		t.line()
		t.table(t.beside(slices.Concat(all[:1], part)), "", t.width)
	}
	indent := 0
	for _, y := range t.s.systems {
		indent = max(indent, min(layout.Columns(y.name), t.width/2)+2)
	}
	cells := min(t.width-indent, maxCells)
	full := fullRate(t.s, cells)
	var below []string // the marks of the faults, printed once for systems that share them
	flush := func() {
		for _, m := range below {
			t.line(strings.Repeat(" ", indent), t.st.paint(faint, m))
		}
	}
	for _, y := range t.s.systems {
		c := curveOf(y.valid(), result.WriteSide, cells)
		if c == nil {
			continue
		}
		m := marks(t.st, y.valid(), cells)
		if below == nil {
			t.line()
			t.line(strings.Repeat(" ", indent), t.st.paint(faint, t.say("acknowledgements over time")))
		} else if !slices.Equal(m, below) {
			flush()
		}
		below = append([]string{}, m...)
		t.line(y.name, strings.Repeat(" ", max(1, indent-layout.Columns(y.name))), c.draw(t.st, full))
	}
	flush()
}

// maxCells is the length of the longest curve: two cells a second in a run of a minute.
const maxCells = 120
