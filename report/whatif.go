package report

import (
	"io"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/internal/base/textfile"
	"github.com/mqsim/mqsim/result"
)

// WriteWhatIf renders what a change of settings changes, as a table or as JSON.
func WriteWhatIf(w io.Writer, f *result.WhatIf, format string, o Options) error {
	if format == "json" {
		return textfile.WriteJSON(w, f)
	}
	p, st, l := newPage(w), newStyle(o), languageOf(o.Lang)
	p.line(l.say("%s: what if %s", st.paint(strong, f.Scenario), strings.Join(f.Change, ", ")))
	for _, pair := range f.Pairs {
		p.line()
		p.line(l.say("%s, seed %d", st.paint(strong, pair.System), pair.Seed))
		if pair.Before == result.Invalid || pair.After == result.Invalid {
			p.line("  ", st.paint(loud, l.say("One of the runs is INVALID, so the comparison proves nothing.")))
		}
		changes(p, st, pair, o)
		if len(pair.Failed) > 0 {
			p.line("  ", l.say("These expectations describe the original settings and no longer hold:"))
		}
		for _, e := range pair.Failed {
			p.line("    ", l.say("%s (now %s)", e.Check, l.in(e.ActualText())))
		}
		for _, said := range l.divergence(pair.FirstEvent) {
			indent := "  "
			for _, line := range layout.Wrap(said, o.columns()-4) {
				p.line(indent, line)
				indent = "    "
			}
		}
	}
	return p.Flush()
}

// divergence says where two runs first differ.
func (l language) divergence(at *result.Parting) []string {
	if at == nil {
		return []string{l.say("Both runs have the same events.")}
	}
	event := func(e *result.Event) string {
		if e == nil {
			return l.say("no further event")
		}
		return strings.TrimRight(unbroken(e.T.Fixed(3)+" s "+e.Host+" "+e.Kind)+" "+l.in(e.Message()), " ")
	}
	return []string{
		l.say("The first event that differs:"),
		l.say(colon, labelBefore, event(at.Before)), l.say(colon, labelAfter, event(at.After)),
	}
}

const (
	labelBefore i18n.Msg = "before"
	labelAfter  i18n.Msg = "after"
)

// aspects are the questions that a change of settings is asked, each with its metrics; all others only
// stand in the verbose form.
var aspects = []struct {
	title   i18n.Msg
	metrics []string
}{
	{"availability", []string{"write_degraded", "read_degraded", "read_lagging", "write_served", "read_served", "split_brain", "problems"}},
	{"messages", []string{"acked", "lost", "stranded", "skipped", "failed_sends", "weak_acks", "duplicates", "reordered",
		"phantom", "corrupted", "violations", "rpo"}},
	{"latency", []string{"p50", "p99", "e2e_p50", "e2e_p99"}},
	{"rates and bytes", []string{"kept_throughput", "throughput", "delivered_rate", "network_bytes", "amplification", "disk_bytes", "fsyncs"}},
}

// changes prints the downtime and the metrics that differ, by aspect: before, after, and whether that is better.
func changes(p page, st style, pair result.WhatIfPair, o Options) {
	var rows [][]cell
	var lastTitle i18n.Msg
	l := languageOf(o.Lang)
	addRow := func(title i18n.Msg, name string, c result.Change) {
		head := ""
		if title != lastTitle {
			head, lastTitle = unbroken(title.In(o.Lang)), title
		}
		word, colour := "", plain
		switch d := c.After.Cmp(c.Before) * c.Better; {
		case d > 0:
			word, colour = l.say("better"), good
		case d < 0:
			word, colour = l.say("worse"), bad
		}
		before, after := valueIn(o.Lang, c.Metric, c.Before), valueIn(o.Lang, c.Metric, c.After)
		rows = append(rows, []cell{{head, faint}, {text: name}, {text: before}, {text: after}, {word, colour}})
	}
	addDowntime := func(name string, before, after result.Number) {
		if c := (result.Change{Metric: "write_downtime", Before: before, After: after, Better: -1}); tells(c) { // the metric only gives the unit
			addRow(aspects[0].title, unbroken(name), c)
		}
	}
	addDowntime(l.say("write downtime (incl. partial)"), pair.DowntimeBefore.Writes, pair.DowntimeAfter.Writes)
	addDowntime(l.say("read downtime (incl. partial)"), pair.DowntimeBefore.Reads, pair.DowntimeAfter.Reads)

	left := slices.Clone(pair.Changes)
	put := func(title i18n.Msg, wanted func(result.Change) bool) {
		for _, c := range pair.Changes {
			if wanted(c) {
				left = slices.DeleteFunc(left, func(o result.Change) bool { return o.Metric == c.Metric })
				addRow(title, c.Metric, c)
			}
		}
	}
	for _, a := range aspects {
		put(a.title, func(c result.Change) bool {
			name, _, _ := strings.Cut(c.Metric, ".")
			return slices.Contains(a.metrics, name) && (o.Verbose || tells(c))
		})
	}
	if o.Verbose {
		rest := slices.Clone(left)
		put("others", func(c result.Change) bool { return slices.Contains(rest, c) })
	}
	if len(rows) > 0 {
		cols := []column{{}, {}, {Title: l.say(labelBefore), Right: true}, {Title: l.say(labelAfter), Right: true}, {}}
		p.table(gridOf(st, cols, rows), "  ", o.columns())
	}
	if n := len(left); n > 0 && !o.Verbose {
		p.line("  ", st.paint(faint, l.say("-v lists %d more metrics that differ.", n)))
	}
}

// tells says whether a change is more than a shift by a few microseconds: any change of a count of
// messages is, of anything else one of a hundredth.
func tells(c result.Change) bool {
	if valueText(c.Metric, c.Before) == valueText(c.Metric, c.After) {
		return false
	}
	m, _ := result.LookupMetric(c.Metric)
	if m.Unit == result.UnitCount && c.Metric != "fsyncs" || c.Before.IsNever() || c.After.IsNever() {
		return true
	}
	return 100*max(c.After-c.Before, c.Before-c.After) >= max(c.Before, c.After)
}

// valueIn is valueText in a language.
func valueIn(lang, metric string, v result.Number) string {
	if v.IsNever() {
		return languageOf(lang).say("never")
	}
	return valueText(metric, v)
}

// valueText prints a metric in its unit.
func valueText(metric string, v result.Number) string {
	m, _ := result.LookupMetric(metric)
	if v.IsNever() {
		return "never"
	}
	switch m.Unit {
	case result.UnitSeconds:
		return span(v)
	case result.UnitPercent:
		return percent(v, 1) + glue + "%"
	case result.UnitBytes:
		return bytesText(v)
	case result.UnitByteRate:
		return bytesText(v) + "/s"
	case result.UnitRate:
		if v < result.Int(10) {
			return strings.TrimSuffix(strings.TrimRight(v.Fixed(pickDigits(10*v)), "0"), ".") + "/s"
		}
		return plainNumber(v+result.Int(1)/2, 0) + "/s"
	case result.UnitFactor:
		return plainNumber(v, 2)
	}
	return v.String()
}

// bytesText prints a number of bytes in the largest unit that keeps three digits.
func bytesText(v result.Number) string {
	for _, u := range []struct {
		size int64
		name string
	}{{1e9, "GB"}, {1e6, "MB"}, {1e3, "kB"}} {
		if v >= result.Int(u.size) {
			n := result.Number(int64(v) / u.size)
			return n.Fixed(pickDigits(n)) + glue + u.name
		}
	}
	return v.Fixed(0) + glue + "B"
}

// pickDigits keeps three digits of a number from 1 to 1000.
func pickDigits(n result.Number) int {
	switch {
	case n < result.Int(10):
		return 2
	case n < result.Int(100):
		return 1
	}
	return 0
}
