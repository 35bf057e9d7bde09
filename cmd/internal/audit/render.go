package audit

import (
	"cmp"
	"fmt"
	"io"
	"reflect"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/internal/base/textfile"
	"github.com/mqsim/mqsim/report"
)

// Formats are the formats of an audit, the default first.
var Formats = []string{"table", "markdown", "json", "junit", "junit-strict", "html", "sarif"}

// Write renders the report in one of the Formats. A table and Markdown are brief unless o.Verbose is set.
func (r *Report) Write(w io.Writer, format string, o report.Options) error {
	t := translator(cmp.Or(o.Lang, "en"))
	switch format {
	case "json":
		return textfile.WriteJSON(w, r.Report)
	case "sarif":
		return textfile.WriteJSON(w, r.sarif(t))
	case "junit", "junit-strict":
		return r.junit(w, format == "junit-strict")
	case "html":
		return r.html(w, t)
	}
	var b strings.Builder
	screen := &terminal{&b, t, max(50, min(cmp.Or(o.Width, 80), 100)), o.Color}
	if format == "markdown" {
		markdownSections(&b, t, r.overview(t))
	} else {
		screen.sections("", r.overview(t))
	}
	for i, c := range r.Clusters {
		v := briefViewOf(c, t)
		if o.Verbose {
			v = viewOf(c, t)
		}
		if k := slices.IndexFunc(r.Clusters[:i], func(other *auditrecord.Cluster) bool { return haveSameOutcome(c, other) }); k >= 0 {
			v.Verdict = t.say("%s The findings and the downtime are the same as for %s.", v.Verdict, r.Clusters[k].Name)
			v.Findings, v.Caveat, v.Failures = nil, "", grid{}
		}
		if format == "markdown" {
			v.markdown(&b, t)
		} else {
			screen.print(v)
		}
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// overview lists the deployments that could not be audited, and the verdicts if there are several clusters.
func (r *Report) overview(t translator) []section {
	if len(r.Clusters) < 2 {
		return r.errorSections(t)
	}
	s := section{Label: t.say("Verdicts on %d clusters", len(r.Clusters))}
	for _, c := range r.Clusters {
		verdict, _ := wordVerdict(c, t)
		s.Rows = append(s.Rows, row{Name: c.Name, Text: verdict})
	}
	return append(r.errorSections(t), s)
}

// haveSameOutcome reports whether two clusters have findings, and differ in them only by their places in the files.
func haveSameOutcome(c, other *auditrecord.Cluster) bool {
	return len(c.Findings) > 0 && reflect.DeepEqual(failureGridOf(c, "en"), failureGridOf(other, "en")) &&
		slices.EqualFunc(c.Findings, other.Findings, func(a, b auditrecord.Finding) bool {
			a.At, a.Settings, b.At, b.Settings = nil, nil, nil, nil // the reading of each cluster shows its settings
			return reflect.DeepEqual(findingViewOf(&a, 0, "en"), findingViewOf(&b, 0, "en"))
		})
}

// table lays a grid out, with each cell passed through escape.
func (g *grid) table(escape func(string) string) *layout.Table {
	t := &layout.Table{}
	for _, title := range g.Header {
		t.Columns = append(t.Columns, layout.Column{Title: title})
	}
	for _, texts := range g.Rows {
		cells := layout.Row(texts...)
		for i := range cells {
			cells[i].Text = escape(cells[i].Text)
		}
		t.Rows = append(t.Rows, cells)
	}
	return t
}

// terminal prints views as wrapped text.
type terminal struct {
	out *strings.Builder
	translator
	width int
	color bool
}

// wrap prints a text after a prefix, with its further lines after another.
func (p *terminal) wrap(first, next, text string) {
	for _, line := range layout.Wrap(text, p.width-max(layout.Columns(first), len(next))) {
		p.out.WriteString(first + line + "\n")
		first = next
	}
}

// heading prints a bold text, set off from what precedes it.
func (p *terminal) heading(text string) {
	if p.out.Len() > 0 {
		p.out.WriteByte('\n')
	}
	for _, line := range layout.Wrap(text, p.width) {
		if p.color {
			line = "\x1b[1m" + line + "\x1b[0m"
		}
		p.out.WriteString(line + "\n")
	}
}

func (p *terminal) print(v *view) {
	p.heading(v.Verdict)
	p.wrap("", "  ", v.Name+p.say(": ")+v.Size)
	for _, f := range v.Findings {
		p.heading(fmt.Sprintf("%d [%s] %s", f.Number, f.Label, f.Title))
		for _, field := range f.Fields {
			label := field.Label
			for _, line := range field.Lines {
				p.wrap("  "+layout.Pad(label, 11, false), strings.Repeat(" ", 15), line)
				label = ""
			}
		}
	}
	if v.Caveat != "" {
		p.wrap("\n", "", v.Caveat)
	}
	if v.Failures.Title != "" {
		p.heading(v.Failures.Title)
		p.grid(&v.Failures)
	}
	if len(v.Reading) > 0 {
		p.heading(v.ReadingTitle)
		p.sections("  ", v.Reading)
	}
	p.out.WriteByte('\n')
	p.sections("", v.Notes)
}

func (p *terminal) sections(indent string, list []section) {
	for _, s := range list {
		p.wrap(indent, indent+"  ", strings.TrimSpace(s.Label+p.say(": ")+s.Text))
		for _, r := range s.Rows {
			p.wrap(indent+"  ", indent+"    ", p.line(r))
		}
	}
}

func (p *terminal) grid(g *grid) {
	head, rows := g.table(func(s string) string { return s }).Lines(p.width - 2)
	for _, lines := range append([][]string{head}, rows...) {
		for _, line := range lines {
			p.out.WriteString("  " + line + "\n")
		}
	}
	for _, line := range g.Legend {
		p.wrap("  ", "    ", line)
	}
}

var severityMarks = map[auditrecord.Severity]string{auditrecord.Critical: "🔴", auditrecord.High: "🟠", auditrecord.Medium: "🟡"}

func markdownSections(b *strings.Builder, t translator, list []section) {
	for _, s := range list {
		b.WriteString(strings.TrimSpace("- "+s.Label+t.say(": ")+layout.Escape(s.Text)) + "\n")
		for _, r := range s.Rows {
			b.WriteString("  - " + t.line(row{layout.Code(r.Name), layout.Escape(r.Text), layout.Escape(r.At)}) + "\n")
		}
	}
	if len(list) > 0 {
		b.WriteByte('\n')
	}
}

func (v *view) markdown(b *strings.Builder, t translator) {
	text, colon := layout.Escape, t.say(": ")
	fmt.Fprintf(b, "## %s\n\n**%s**\n\n%s\n\n", text(v.Name), text(v.Verdict), text(v.Size))
	for _, f := range v.Findings {
		fmt.Fprintf(b, "%d. **%s** %s %s\n", f.Number, text(f.Title), severityMarks[f.Severity], f.Label)
		for _, field := range f.Fields {
			var lines []string
			for _, line := range field.Lines {
				switch {
				case field.Code:
					lines = append(lines, layout.Code(line))
				case field.Link:
					lines = append(lines, "<"+line+">")
				default:
					lines = append(lines, text(line))
				}
			}
			fmt.Fprintf(b, "    - %s%s%s\n", field.Label, colon, strings.Join(lines, t.say("; ")))
		}
		b.WriteByte('\n')
	}
	if v.Caveat != "" {
		b.WriteString(text(v.Caveat) + "\n\n")
	}
	if v.Failures.Title != "" {
		arrows := func(s string) string { return text(strings.ReplaceAll(s, " -> ", " → ")) }
		fmt.Fprintf(b, "### %s\n\n", arrows(v.Failures.Title))
		_ = v.Failures.table(arrows).Markdown(b) // writing to a builder cannot fail
		b.WriteByte('\n')
	}
	for _, line := range v.Failures.Legend {
		b.WriteString(text(line) + "\n\n")
	}
	if len(v.Reading) > 0 {
		fmt.Fprintf(b, "### %s\n\n", v.ReadingTitle)
	}
	markdownSections(b, t, slices.Concat(v.Reading, v.Notes))
}
