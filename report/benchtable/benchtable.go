// Package benchtable is the benchmark table: a row for each system, with its results, or its loss and downtime in an audit, and its sustainable throughput.
// The reports of compare --against and of capacity --target open with it. It only lays out what its caller has measured and judged.
package benchtable

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/result"
)

// Table is a benchmark table. A column that no row fills is left out.
type Table struct {
	// Subject is the title of the first column; "system" if it is zero.
	Subject i18n.Text
	// Extra has the titles of the caller's own columns, which follow the first.
	Extra []i18n.Text
	Rows  []Row
}

// Row has the figures of a system, or those of one failure.
type Row struct {
	Name i18n.Text
	// Extra has a cell for each of the table's extra columns. A newline begins a second line.
	Extra []i18n.Text
	// Results are the figures of a scenario's run, by the keys of summary.Columns.
	Results map[string]Figure
	// Lost, Writes and Reads are those of an audit: a count of messages, and downtimes in seconds. result.Never lasts until the repair.
	Lost, Writes, Reads Figure
	// Healthy and BrokerDown are sustainable throughputs in messages per second.
	Healthy, BrokerDown Figure
}

// Figure is one cell. The zero value was not measured.
type Figure struct {
	Value *result.Number
	// Was is the former value of a figure that has changed.
	Was *result.Number
	// IsLowerBound and WasLowerBound are those of a summary.Value.
	IsLowerBound, WasLowerBound bool
	Mark                        Mark
	// Note is a few words on a second line.
	Note i18n.Text
}

// Mark is the judgement of a figure.
type Mark int

// The marks.
const (
	Unmarked Mark = iota
	Worse
	Better
)

// style is what differs between a terminal and Markdown.
type style struct {
	signs  map[Mark]string
	escape func(string) string
	keep   func(string) string // lets no line break within a former value
}

// Text returns the table for a terminal, in the language en or zh. Its lines need layout.Release.
func (t *Table) Text(lang string) *layout.Table {
	grid := t.layOut(lang, style{map[Mark]string{Worse: "✗ ", Better: "✓ "}, func(text string) string { return text }, layout.Keep})
	grid.Rule = "─"
	return grid
}

// Markdown returns the table with cells in Markdown, in which names stay text.
func (t *Table) Markdown(lang string) *layout.Table {
	return t.layOut(lang, style{map[Mark]string{Worse: "❌ ", Better: "✅ "}, layout.Escape, strings.NewReplacer(" ", "&nbsp;").Replace})
}

func (t *Table) layOut(lang string, st style) *layout.Table {
	grid := &layout.Table{Rows: make([][]layout.Cell, len(t.Rows))}
	add := func(title i18n.Text, isNumber bool, word func(Row) string) {
		if !slices.ContainsFunc(t.Rows, func(r Row) bool { return word(r) != "" }) {
			return
		}
		grid.Columns = append(grid.Columns, layout.Column{Title: st.escape(title.In(lang)), Right: isNumber})
		for i, r := range t.Rows {
			grid.Rows[i] = append(grid.Rows[i], layout.Cell{Text: cmp.Or(word(r), "-")})
		}
	}

	add(cmp.Or(t.Subject, i18n.T("system")), false, func(r Row) string { return st.escape(r.Name.In(lang)) })
	for i, title := range t.Extra {
		add(title, true, func(r Row) string { return st.escape(r.Extra[i].In(lang)) })
	}
	for _, c := range summary.Columns {
		add(c.Name.Text(), true, func(r Row) string { return r.Results[c.Key].wordResult(c, lang, st) })
	}
	add(i18n.T("lost messages"), true, func(r Row) string { return r.Lost.word(result.UnitCount, lang, st) })
	add(i18n.T("write downtime"), true, func(r Row) string { return r.Writes.word(result.UnitSeconds, lang, st) })
	add(i18n.T("read downtime"), true, func(r Row) string { return r.Reads.word(result.UnitSeconds, lang, st) })
	add(i18n.T("sustainable throughput"), true, func(r Row) string { return r.Healthy.word(result.UnitRate, lang, st) })
	add(i18n.T("with a broker down"), true, func(r Row) string { return r.BrokerDown.word(result.UnitRate, lang, st) })
	return grid
}

// maxDigits is how many digits a figure gets at most, to tell it from its former value.
const maxDigits = 5

// word returns the cell of a figure that is not among the results.
func (f Figure) word(unit result.Unit, lang string, st style) string {
	digits := 2
	if unit == result.UnitRate {
		digits = 3
	}
	for digits < maxDigits && f.Was != nil && wordValue(f.Was, unit, digits) == wordValue(f.Value, unit, digits) {
		digits++
	}
	return f.compose(wordValue(f.Value, unit, digits).In(lang), wordValue(f.Was, unit, digits).In(lang), lang, st)
}

// wordResult returns the cell in a column of the table of results.
func (f Figure) wordResult(c summary.Column, lang string, st style) string {
	word := func(value *result.Number, isLowerBound bool) string {
		if value == nil {
			return ""
		}
		return c.Word(summary.Row{c.Key: {Number: *value, IsLowerBound: isLowerBound}})
	}
	return f.compose(word(f.Value, f.IsLowerBound), word(f.Was, f.WasLowerBound), lang, st)
}

// compose returns the text of a cell. It can break only before the former value and within the note.
func (f Figure) compose(is, was, lang string, st style) string {
	text := layout.Keep(st.signs[f.Mark] + is)
	if f.Was != nil {
		text = cmp.Or(text, "-") + " " + st.keep(i18n.Sprintf(lang, "(was %s)", was))
	}
	if text != "" && !f.Note.IsZero() {
		text += "\n"
	}
	return text + st.escape(f.Note.In(lang))
}

func wordValue(value *result.Number, unit result.Unit, digits int) i18n.Text {
	switch {
	case value == nil:
		return i18n.Text{}
	case value.IsNever():
		return i18n.T("until repair")
	}
	return Quantity(*value, unit, digits)
}
