package capacity

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/internal/base/textfile"
	"github.com/mqsim/mqsim/report"
)

// Formats are the formats of a report; the first is the default.
var Formats = []string{"table", "markdown", "json", "html", "benchmark-action"}

// Write renders the report in one of Formats.
func (r *Report) Write(w io.Writer, format string, look report.Options) error {
	switch format {
	case "json":
		return textfile.WriteJSON(w, r)
	case "benchmark-action":
		return textfile.WriteJSON(w, r.benchmarks())
	case "html":
		return r.html(w, cmp.Or(look.Lang, "en"))
	case "markdown":
		return r.view(look.Lang).markdown(w, look.Lang)
	}
	return r.view(look.Lang).text(w, look)
}

func (v view) text(w io.Writer, look report.Options) error {
	var b strings.Builder
	width := min(max(cmp.Or(look.Width, 80), 60), 120)
	paragraph := func(indent, text string) {
		b.WriteString(indent + layout.Release(strings.Join(layout.Wrap(text, width-len(indent)-2), "\n  "+indent)) + "\n")
	}
	paragraph("", v.Title)
	b.WriteString("\n")
	if v.Answer != nil {
		if err := v.Answer.fitTable(look.Lang, width).Write(&b, width); err != nil {
			return err
		}
		b.WriteString("\n")
		for _, item := range append(v.Answer.Items, v.Answer.Note) {
			paragraph("", item)
		}
		b.WriteString("\n")
	}

	v.Table.Rule = "─"
	for _, row := range v.Table.Rows {
		row[1].Text, row[3].Text = layout.Keep(row[1].Text), layout.Keep(row[3].Text)
	}
	if err := v.Table.Write(&b, width); err != nil {
		return err
	}
	for _, s := range v.Sections {
		b.WriteString("\n")
		paragraph("", s.Title)
		for _, item := range s.Items {
			paragraph("  ", item)
		}
	}
	b.WriteString("\n")
	for _, note := range v.Notes {
		paragraph("", note)
	}
	text := layout.Release(b.String())
	if look.ASCII {
		text = strings.NewReplacer("×", "x", "─", "-").Replace(text)
	}
	_, err := io.WriteString(w, text)
	return err
}

func (v view) markdown(w io.Writer, lang string) error {
	var b strings.Builder
	b.WriteString("### " + layout.Escape(v.Title) + "\n\n")
	if v.Answer != nil {
		if err := v.Answer.Table.Markdown(lang).Markdown(&b); err != nil {
			return err
		}
		b.WriteString("\n")
		for _, item := range v.Answer.Items {
			b.WriteString("- " + layout.Escape(item) + "\n")
		}
		b.WriteString("\n" + layout.Escape(v.Answer.Note) + "\n\n")
	}

	for _, row := range v.Table.Rows {
		for i := range row {
			row[i].Text = layout.Escape(row[i].Text)
		}
	}
	if err := v.Table.Markdown(&b); err != nil {
		return err
	}
	for _, s := range v.Sections {
		b.WriteString("\n**" + layout.Escape(s.Title) + "**\n\n")
		for _, item := range s.Items {
			b.WriteString("- " + layout.Escape(item) + "\n")
		}
	}
	for _, note := range v.Notes {
		b.WriteString("\n" + layout.Escape(note) + "\n")
	}
	_, err := io.WriteString(w, layout.Release(b.String()))
	return err
}

// benchmark is an entry for github-action-benchmark's tool customBiggerIsBetter.
type benchmark struct {
	Name  string  `json:"name"`
	Unit  string  `json:"unit"`
	Value float64 `json:"value"`
	Range string  `json:"range,omitempty"`
	Extra string  `json:"extra"`
}

func (r *Report) benchmarks() (entries []benchmark) {
	for _, sys := range r.Systems {
		for _, s := range sys.States {
			e := benchmark{Name: r.Scenario + " / " + sys.Name + " / " + string(s.Failure), Unit: "messages/s", Value: s.Rate, Extra: s.Why.En}
			if s.Range != nil {
				e.Range = figure(s.Range[0]) + ".." + figure(s.Range[1])
			}
			if i := slices.IndexFunc(s.Runs, func(p Point) bool { return p.Offered == s.Rate }); i >= 0 {
				e.Extra = fmt.Sprintf("%s MB/s (%s), p50 >= %s s, p99 >= %s s\n%s", megabytes(float64(s.Bytes)), s.Basis, s.Runs[i].P50, s.Runs[i].P99, e.Extra)
			}
			if sys.Setup.assumes(assumedLoad) {
				e.Extra += "\n" + i18n.Join(sys.Setup.items(sys.Model, sys.MessageSize), "; ").En
			}
			entries = append(entries, e)
		}
	}
	return entries
}
