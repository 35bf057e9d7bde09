package gate

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/report/benchtable"
	"github.com/mqsim/mqsim/result"
)

// This file writes a Benchmark for a terminal and as Markdown.

// textWidth is that of a job's log.
const textWidth = 120

var (
	textSigns     = map[Class]string{Regression: "✗", Improvement: "✓"}
	markdownSigns = map[Class]string{Regression: "❌", Improvement: "✅"}
)

// split returns the rows that have changed, and the others.
func (b *Benchmark) split() (changed, unchanged []Figure) {
	for _, f := range b.Figures {
		if f.Class == figureUnchanged {
			unchanged = append(unchanged, f)
		} else {
			changed = append(changed, f)
		}
	}
	return changed, unchanged
}

func countUnchanged(n int) i18n.Text {
	return i18n.Pluralf(n, "%d figure is the same or within the noise", "%d figures are the same or within the noise", n)
}

func (b *Benchmark) writeText(w *strings.Builder, lang string, all bool) {
	const indent = "  "
	rows, folded := b.split()
	if all {
		rows, folded = b.Figures, nil
	}

	w.WriteString("\n" + indent + b.Scenario + " " + b.System + "\n")
	if len(rows) > 0 {
		t := layOut(rows, lang, textSigns, func(text string) string { return text })
		t.Rule = "─"
		head, body := t.Lines(textWidth - len(indent))
		for _, line := range slices.Concat(head, slices.Concat(body...)) {
			w.WriteString(indent + layout.Release(line) + "\n")
		}
	}

	notes := b.Notes
	if len(folded) > 0 {
		notes = append([]i18n.Text{i18n.Textf("%s; -v shows them.", countUnchanged(len(folded)))}, notes...)
	}
	for _, note := range notes {
		for _, line := range layout.Wrap(note.In(lang), textWidth-len(indent)) {
			w.WriteString(indent + layout.Release(line) + "\n")
		}
	}
}

func (b *Benchmark) writeMarkdown(w *strings.Builder, lang string) {
	rows, folded := b.split()
	w.WriteString("\n#### " + layout.Escape(b.Scenario+" "+b.System) + "\n")
	if len(rows) > 0 {
		w.WriteString("\n")
		_ = layOut(rows, lang, markdownSigns, layout.Escape).Markdown(w) // a Builder has no errors
	}

	if len(folded) > 0 {
		w.WriteString("\n<details><summary>" + countUnchanged(len(folded)).In(lang) + "</summary>\n\n")
		_ = layOut(folded, lang, markdownSigns, layout.Escape).Markdown(w)
		w.WriteString("\n</details>\n")
	}
	if len(b.Notes) > 0 {
		w.WriteString("\n" + layout.Escape(i18n.Chain("%s %s", b.Notes...).In(lang)) + "\n")
	}
}

// layOut returns the table of some rows, without the columns that none of them fills.
func layOut(figures []Figure, lang string, signs map[Class]string, escape func(string) string) *layout.Table {
	t := &layout.Table{Columns: []layout.Column{{}}}
	for i, title := range []i18n.Msg{"situation", "figure", "before", "after", "change", "note"} {
		t.Columns = append(t.Columns, layout.Column{Title: title.In(lang), Right: i >= 2 && i <= 4})
	}
	for _, f := range figures {
		was, is := f.wordValues()
		t.Rows = append(t.Rows, layout.Row(signs[f.Class], escape(f.Label.In(lang)), escape(Row{Metric: f.Metric}.name().In(lang)),
			breakBeforeRange(was, lang), breakBeforeRange(is, lang), layout.Keep(f.wordChange().In(lang)), escape(f.wordNote().In(lang))))
	}

	for i := len(t.Columns) - 1; i >= 0; i-- {
		if slices.ContainsFunc(t.Rows, func(row []layout.Cell) bool { return row[i].Text != "" }) {
			continue
		}
		t.Columns = slices.Delete(t.Columns, i, i+1)
		for k, row := range t.Rows {
			t.Rows[k] = slices.Delete(row, i, i+1)
		}
	}
	return t
}

// breakBeforeRange puts the range of a value on a second line, so that it does not widen the column.
//
//mqsim:typography it only chooses where a cell breaks
func breakBeforeRange(value i18n.Text, lang string) string {
	return layout.Keep(strings.NewReplacer(" (", "\n(", "（", "\n（").Replace(value.In(lang)))
}

func (f Figure) wordValues() (was, is i18n.Text) {
	if f.row != nil {
		return f.row.values()
	}

	about, _ := result.LookupMetric(f.Metric)
	word := func(value *result.Number) i18n.Text {
		switch {
		case value == nil:
			return i18n.Raw("-")
		case value.IsNever():
			return i18n.T("until repair")
		}
		return benchtable.Quantity(*value, about.Unit, 3)
	}
	return word(f.Base), word(f.New)
}

func (f Figure) wordChange() i18n.Text {
	switch {
	case f.Base == nil || f.New == nil:
		return i18n.Text{}
	case *f.Base == *f.New:
		return i18n.T("same")
	case f.New.IsNever() || *f.Base == 0:
		return i18n.T("new")
	case f.Base.IsNever():
		return i18n.T("ends")
	}
	return i18n.Raw(Row{Percent: f.Percent}.change())
}

func (f Figure) wordNote() i18n.Text {
	var parts []i18n.Text
	if f.Class == Waived {
		parts = append(parts, i18n.T("accepted"))
	}

	switch {
	case f.CostOf != nil && f.Class == Cost:
		parts = append(parts, i18n.Textf("the cost of %s", i18n.Names(f.CostOf)))
	case f.CostOf != nil:
		parts = append(parts, i18n.Textf("partly the cost of %s", i18n.Names(f.CostOf)))
	case f.Class == Cost:
		parts = append(parts, i18n.T("cost of redundancy"))
	case f.row != nil && f.Class == Regression && !f.row.byDefault:
		parts = append(parts, i18n.Textf("budget %s", f.row.Budget))
	}

	if !f.Limit.IsZero() {
		parts = append(parts, i18n.Textf("limit: %s", f.Limit))
	}
	if f.IsLoadAssumed {
		parts = append(parts, i18n.T("assumed load"))
	}
	return i18n.Join(parts, "; ")
}
