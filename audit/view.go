package audit

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/importer"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/internal/text/layout"
	"github.com/mqsim/mqsim/result"
)

// view is the audit of a cluster in one language, in reading order. Every format for people prints the same view.
type view struct {
	Name, Size string
	// Verdict sums the audit up, and Level is the class of its colour.
	Verdict, Level string
	ReadingTitle   string
	Reading        []section
	Findings       []findingView
	Failures       grid
	Notes          []section
}

// section is a labelled text or list.
type section struct {
	Label string
	Text  string
	Rows  []row
}

// row is an entry of a list: a name, a text about it, and a place in the files.
type row struct{ Name, Text, At string }

// grid is a table with the lines that explain its marks.
type grid struct {
	Title  string
	Header []string
	Rows   [][]string
	Legend []string
}

type findingView struct {
	Number       int
	Severity     Severity
	Label, Title string // Label is the severity in the view's language
	Fields       []field
}

// field is a labelled part of a finding.
type field struct {
	Label string
	Lines []string
	Code  bool // the lines are settings
}

// translator returns texts in one language.
type translator string

func (t translator) say(format i18n.Msg, args ...any) string {
	return i18n.Sprintf(string(t), format, args...)
}
func (t translator) in(text result.Text) string { return text.In(string(t)) }

func (t translator) all(texts []result.Text) (out []string) {
	for _, text := range texts {
		out = append(out, t.in(text))
	}
	return out
}

func (t translator) list(label i18n.Msg, items []Item) []section {
	if len(items) == 0 {
		return nil
	}
	s := section{Label: t.say(label)}
	for _, item := range items {
		r := row{t.in(item.Name), t.in(item.Text), item.At.short()}
		if item.At.Line == 1 && strings.HasPrefix(r.Name, item.At.File) { // the item is the file itself
			r.At = ""
		}
		s.Rows = append(s.Rows, r)
	}
	return []section{s}
}

// line returns a row as one line of plain text.
func (t translator) line(r row) string {
	text := r.Name
	if r.Text != "" {
		text += t.say(": ") + r.Text
	}
	if r.At == "" {
		return text
	}
	return t.say("%s (%s)", text, r.At)
}

// short returns file:line, or "" for the zero Place.
func (p Place) short() string {
	if p == (Place{}) {
		return ""
	}
	return p.File + ":" + strconv.Itoa(p.Line)
}

const findingsTitle i18n.Msg = "Findings"

var severityNames = map[Severity]i18n.Msg{Critical: "critical", High: "high", Medium: "medium"}

var originNames = map[importer.Origin]i18n.Msg{
	importer.FromFile: "scenario", importer.FromFlag: "command line", importer.FromImage: "image default",
	importer.FromChart: "chart default", importer.FromOperator: "operator default",
	importer.FromBroker: "built-in default", importer.Assumed: "assumed",
}

func (c *Cluster) view(t translator) *view {
	v := &view{Name: c.Name, Size: t.in(c.Size), ReadingTitle: t.say("What was understood"), Failures: c.failureGrid(t)}
	v.Verdict, v.Level = c.verdict(t)
	topics := i18n.Msg("Topics")
	if c.Model == rabbitmq {
		topics = "Queues"
	}
	r := &c.Reading
	settings := section{Label: t.say("Settings")}
	for _, s := range c.decidingSettings() {
		settings.Rows = append(settings.Rows, row{Name: s.assignment(t), At: s.origin(t)})
	}
	v.Reading = slices.Concat(t.list("Servers", r.Servers), t.list("Zones", r.Zones), t.list(topics, r.Topics),
		[]section{settings}, t.list("Skipped", r.Skipped), t.list("Not read", r.omitted(false)), t.list("Uncertain", r.omitted(true)),
		t.list("Warnings about the files", r.Warnings))
	v.Reading = slices.DeleteFunc(v.Reading, func(s section) bool { return len(s.Rows) == 0 })
	for i := range c.Findings {
		f := &c.Findings[i]
		shown := f.view(i+1, t)
		if !f.aspect.IsZero() && slices.ContainsFunc(c.Findings, func(o Finding) bool { return o.Title == f.Title && o.aspect != f.aspect }) {
			shown.Title = t.say("%s (%s)", f.Title, f.aspect)
		}
		if f.Introduced {
			shown.Title = t.say("%s (only with the fixes above)", shown.Title)
		}
		v.Findings = append(v.Findings, shown)
	}
	v.Notes = slices.Concat(t.list("Inconclusive: these failures could not be simulated", c.inconclusive()),
		t.list("To shorten outages", adviceItems(c.Shorter)), t.list("Also recommended", adviceItems(c.Also...)))
	var limits []Item
	for _, text := range c.Caveats {
		limits = append(limits, Item{Name: text})
	}
	v.Notes = append(v.Notes, t.list("Limits of the simulation", limits)...)
	if len(c.Design) > 0 {
		v.Notes = append(v.Notes, section{Label: t.say("By design"), Text: t.in(i18n.Join(c.Design, "; "))})
	}
	v.Notes = append(v.Notes, section{Label: t.say("Assumed"), Text: t.in(i18n.Join(c.Assumed, "; "))})
	return v
}

// omitted returns the items of Unread that are assumptions, or the others.
func (r *Reading) omitted(assumed bool) []Item {
	return slices.DeleteFunc(slices.Clone(r.Unread), func(item Item) bool { return item.Assumed != assumed })
}

// decidingSettings returns the settings of the reading, and those that only findings name.
func (c *Cluster) decidingSettings() []Setting {
	list := slices.Clone(c.Reading.Settings)
	for i := range c.Findings {
		for _, s := range c.Findings[i].Settings {
			if s.Of.IsZero() && !slices.ContainsFunc(list, func(known Setting) bool { return known.Key == s.Key }) {
				list = append(list, s)
			}
		}
	}
	return list
}

func (s Setting) origin(t translator) string {
	if s.From == importer.FromFile && s.At != (Place{}) {
		return s.At.short()
	}
	if !s.source.IsZero() {
		return t.in(s.source)
	}
	return cmp.Or(t.say(originNames[s.From]), string(s.From))
}

// assignment returns the key with its value.
func (s Setting) assignment(t translator) string {
	text := s.Key + "=" + s.Value
	if s.Value == "" {
		text = t.say("%s is not set", s.Key)
	}
	if !s.Of.IsZero() {
		text = t.say("%s for %s", text, s.Of)
	}
	return text
}

// line describes the setting in a finding: its value, its origin and the place to change it.
func (s Setting) line(t translator) string {
	switch text := s.assignment(t); {
	case s.From == importer.FromFile || s.From == importer.FromFlag || s.At == Place{}:
		return t.say("%s (%s)", text, s.origin(t))
	case s.Value == "":
		return t.say("%s (%s)", text, s.At.short())
	case s.Under != "":
		return t.say("%s (%s; not set under %s in %s)", text, s.origin(t), s.Under, s.At.File)
	default:
		return t.say("%s (%s; not set in %s)", text, s.origin(t), s.At.File)
	}
}

func adviceItems(list ...Advice) (items []Item) {
	for _, a := range list {
		if !a.Change.IsZero() {
			items = append(items, Item{Name: a.Change, Text: a.Why})
		}
	}
	return items
}

// verdict sums the audit up. It gives an all-clear only if every failure was simulated and all files were read.
func (c *Cluster) verdict(t translator) (text, level string) {
	var counts []result.Text
	present := slices.DeleteFunc(slices.Clone(c.Findings), func(f Finding) bool { return f.Introduced })
	for _, severity := range severities {
		n := 0
		for i := range present {
			if present[i].severity() == severity {
				n++
			}
		}
		if n > 0 {
			counts, level = append(counts, i18n.Textf("%d %s", n, severityNames[severity])), cmp.Or(level, string(severity))
		}
	}
	var unread []result.Text
	for _, item := range c.Reading.omitted(false) {
		unread = appendNew(unread, item.Name)
	}
	switch n := len(present); {
	case n > 0:
		found := i18n.Pluralf(n, "%d finding: %s.", "%d findings: %s.", n, i18n.Join(counts, ", "))
		if more := len(c.Findings) - n; more > 0 {
			found = i18n.Pluralf(more, "%s The fixes lead to %d more finding.", "%s The fixes lead to %d more findings.", found, more)
		}
		return t.in(found), level
	case len(c.inconclusive()) > 0:
		return t.say("No verdict: some failures could not be simulated."), string(High)
	case slices.ContainsFunc(c.Reading.Unread, func(item Item) bool { return item.OverLimit }):
		return t.say("No verdict: a part of the configuration exceeds a limit of mqsim and was left out."), string(High)
	case len(unread) > 0:
		return t.in(i18n.Pluralf(len(unread), "Nothing found in what was read. This result is conditional: %s was not read and can change it.",
			"Nothing found in what was read. This result is conditional: %s were not read and can change it.", abridged(unread))), string(Medium)
	case len(c.Reading.Unread) > 0:
		return t.say("Nothing found in what was simulated. This result is conditional: the real cluster can differ in what is listed as uncertain."), string(Medium)
	case slices.ContainsFunc(c.Events, func(e Event) bool { return e.LossOnly || e.Inherent && (e.Lost || larger(e.Writes, e.Reads).IsNever()) }):
		return t.say("Nothing found: apart from the failures marked * or -, no simulated failure loses an acknowledged message or causes an outage of more than a minute."), "clean"
	}
	return t.say("Nothing found: no simulated failure loses an acknowledged message or causes an outage of more than a minute."), "clean"
}

// inconclusive lists the failures that could not be simulated, one item for each reason. A healthy run that fails is a
// finding instead.
func (c *Cluster) inconclusive() (items []Item) {
	var names [][]result.Text
	for i := range c.Events {
		e := &c.Events[i]
		if e.Unplayed == "" || e.ID == healthyID && e.Found {
			continue
		}
		k := slices.IndexFunc(items, func(item Item) bool { return item.Text == e.unplayed() })
		if k < 0 {
			k, items, names = len(items), append(items, Item{Text: e.unplayed()}), append(names, nil)
		}
		names[k] = append(names[k], e.Text)
		items[k].Name = i18n.Join(names[k], "; ")
		if len(names[k]) > 3 {
			items[k].Name = i18n.Textf("%s, and %d more failures", names[k][0], len(names[k])-1)
		}
	}
	return items
}

func (f *Finding) view(number int, t translator) findingView {
	v := findingView{Number: number, Severity: f.severity(), Label: t.say(severityNames[f.severity()]), Title: t.in(f.Title)}
	add := func(label i18n.Msg, code bool, lines ...string) {
		if len(lines) > 0 && lines[0] != "" {
			v.Fields = append(v.Fields, field{t.say(label), lines, code})
		}
	}
	var settings []string
	for _, s := range f.Settings {
		settings = appendNew(settings, s.line(t))
	}
	add("Affects", false, t.in(f.Affects))
	add("Effect", false, t.all(f.Effects)...)
	add("Cause", false, t.in(f.Cause))
	if add("Now", false, settings...); len(settings) == 0 {
		add("Where", false, strings.Join(f.At, ", "))
	}
	add("Fix", true, t.all(f.Change)...)
	add("Result", false, t.in(f.After))
	add("Trade-off", false, t.in(f.Price))
	add("Note", false, t.in(f.Note))
	return v
}

// text returns the fields of a finding as plain text.
func (f *findingView) text() string {
	var b strings.Builder
	for _, field := range f.Fields {
		fmt.Fprintf(&b, "%s: %s\n", field.Label, strings.Join(field.Lines, "; "))
	}
	return b.String()
}

// failureGrid shows the downtime and the loss of every failure, and what all fixes together make of them.
func (c *Cluster) failureGrid(t translator) grid {
	fixed := slices.ContainsFunc(c.Findings, func(f Finding) bool { return !f.After.IsZero() })
	g := grid{Title: t.say("Longest downtime by failure"),
		Header: []string{t.say("failure"), t.say("writes"), t.say("reads"), t.say("loss")}}
	if fixed {
		g.Title = t.say("Longest downtime by failure: now -> with all fixes")
	}
	var worse []result.Text
	figures := func(writes, reads result.Number, lost, expired bool, unplayed result.Text) []string {
		if !unplayed.IsZero() {
			g.Legend = appendNew(g.Legend, t.say("? could not be simulated"))
			return []string{"?", "?", "?"}
		}
		cells := []string{t.downtime(writes), t.downtime(reads), t.say("no")}
		if writes.IsNever() && reads == 0 {
			cells[1] = "n/a"
			g.Legend = appendNew(g.Legend, t.say("n/a nothing is written, so no consumer waits for a message"))
		}
		if expired {
			cells[2] = t.say("expired")
		} else if lost {
			cells[2] = t.say("yes")
		}
		return cells
	}
	for i := range c.Events {
		e := &c.Events[i]
		if e.ID == healthyID && e.Found && (e.Unplayed != "" || larger(e.Writes, e.Reads) == 0) {
			continue // the finding tells it: clients cannot start, or the files show a fault that the simulation does not have
		}
		name, cells := t.in(e.Text), figures(e.Writes, e.Reads, e.Lost, e.Expired, e.unplayed())
		if e.Inherent {
			name += layout.Glue + "*"
			g.Legend = appendNew(g.Legend, t.say("* no finding: this failure calls for monitoring or for servers elsewhere, not for a setting"))
		}
		if e.Introduced {
			name += layout.Glue + "+"
			g.Legend = appendNew(g.Legend, t.say("+ only the cluster with the fixes can have this failure"))
		}
		for k, after := range figures(e.WritesAfter, e.ReadsAfter, e.LostAfter, e.ExpiredAfter, e.UnplayedAfter) {
			if e.Introduced {
				cells[k] = after
			} else if fixed && after != cells[k] {
				cells[k] += " -> " + after
			}
		}
		if e.LossOnly && e.Unplayed == "" {
			cells[0], cells[1] = "-", "-"
			g.Legend = appendNew(g.Legend, t.say("- clients on the minority side have to wait, so only loss counts"))
		}
		g.Rows = append(g.Rows, append([]string{name}, cells...))
		longer := func(before, after result.Number) bool {
			return !before.IsNever() && after.Cmp(before+result.Int(10)) > 0
		}
		// Without writes, no read could be late.
		if fixed && !e.Introduced && !e.LossOnly && e.Unplayed == "" && (longer(e.Writes, e.WritesAfter) || longer(e.Reads, e.ReadsAfter) && !e.Writes.IsNever()) {
			worse = append(worse, e.Text)
		}
	}
	if len(worse) > 0 {
		g.Legend = append(g.Legend, t.say("Trade-off: the fixes lengthen the downtime of these failures: %s", i18n.Join(worse, "; ")))
	}
	return g
}

func (t translator) downtime(n result.Number) string {
	if n == 0 {
		return t.say("none")
	}
	return t.in(duration(n))
}
