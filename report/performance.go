package report

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/result"
)

// performanceMeasures are the columns of the second table, which -v, Markdown and HTML have.
func (t *table) performanceMeasures() []measure {
	return []measure{
		t.names(),
		t.measure(t.say(labelAcked), true, func(y *system) cell { return t.metricCell("acked", y.stat("acked")) }),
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

// performance prints the second table, in two parts if it would otherwise break the names of the systems.
func (t *table) performance() {
	all := t.performanceMeasures()
	parts := [][]measure{all}
	if t.beside(all).Width() > t.width {
		parts = [][]measure{all[:3], slices.Concat(all[:1], all[3:])}
	}
	for _, part := range parts {
		t.line()
		t.table(t.beside(part), "", t.width)
	}
}
