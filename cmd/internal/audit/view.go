package audit

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/advice/migration"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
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
	// Caveat follows the findings if one of them has a plan.
	Caveat   string
	Failures grid
	Notes    []section
	// Essential are those of the Notes that formats without notes show too.
	Essential []section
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
	Severity     auditrecord.Severity
	Label, Title string // Label is the severity in the view's language
	Fields       []field
}

// field is a labelled part of a finding.
type field struct {
	Label  string
	Lines  []string
	Code   bool // the lines are settings
	Link   bool // the lines are addresses of manuals
	detail bool // a brief report leaves it out
}

// translator returns texts in one language.
type translator string

func (t translator) say(format i18n.Msg, args ...any) string {
	return i18n.Sprintf(string(t), format, args...)
}
func (t translator) in(text result.Text) string { return text.In(string(t)) }

func (t translator) all(texts []result.Text) []string {
	return sliceutil.Map(texts, t.in)
}

func (t translator) list(label i18n.Msg, items []auditrecord.Item) []section {
	if len(items) == 0 {
		return nil
	}
	s := section{Label: t.say(label)}
	for _, item := range items {
		r := row{t.in(item.Name), t.in(item.Text), item.At.Short()}
		if item.At.Line == 1 && strings.HasPrefix(r.Name, item.At.File) { // the item is the file itself
			r.At = ""
		}
		if item.ID != "" && item.ID != r.Name && !item.OverLimit {
			r.Text += " [" + item.ID + "]"
		}
		s.Rows = append(s.Rows, r)
	}
	return []section{s}
}

// sentence returns a section of one paragraph, or none if there is nothing to say.
func (t translator) sentence(label i18n.Msg, clauses ...result.Text) []section {
	text := t.in(i18n.Join(clauses, "; "))
	if text == "" {
		return nil
	}
	return []section{{Label: t.say(label), Text: text}}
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

const (
	findingsTitle     i18n.Msg = "Findings"
	inconclusiveTitle i18n.Msg = "Inconclusive: these failures could not be simulated"
)

var severityNames = map[auditrecord.Severity]i18n.Msg{auditrecord.Critical: "critical", auditrecord.High: "high", auditrecord.Medium: "medium"}

var originNames = map[importer.Origin]i18n.Msg{
	importer.FromFile: "scenario", importer.FromFlag: "command line", importer.FromImage: "image default",
	importer.FromChart: "chart default", importer.FromOperator: "operator default",
	importer.FromBroker: "built-in default", importer.Assumed: "assumed",
}

func viewOf(c *auditrecord.Cluster, t translator) *view {
	v := &view{Name: c.Name, Size: t.in(c.Size), ReadingTitle: t.say("What was understood"), Failures: failureGridOf(c, t)}
	v.Verdict, v.Level = wordVerdict(c, t)
	topics := i18n.Msg("Topics")
	if c.Model == rabbitmq {
		topics = "Queues"
	}
	r := &c.Reading
	settings := section{Label: t.say("Settings")}
	for _, s := range listDecidingSettings(c) {
		settings.Rows = append(settings.Rows, row{Name: wordAssignment(s, t), At: wordOrigin(s, t)})
	}
	v.Reading = slices.Concat(t.list("Read", named(raw(r.Files))), t.list("Servers", r.Servers), t.list("Zones", r.Zones), t.list(topics, r.Topics),
		[]section{settings}, t.list("Skipped", r.Skipped), t.list("Not read", listOmitted(r, false)), t.list("Uncertain", listOmitted(r, true)),
		t.list("Warnings about the files", r.Warnings), t.list("Ignored", c.Ignored))
	v.Reading = slices.DeleteFunc(v.Reading, func(s section) bool { return len(s.Rows) == 0 })
	for i := range c.Findings {
		f := &c.Findings[i]
		shown := findingViewOf(f, i+1, t)
		if !f.Aspect.IsZero() && slices.ContainsFunc(c.Findings, func(o auditrecord.Finding) bool { return o.Title == f.Title && o.Aspect != f.Aspect }) {
			shown.Title = t.say("%s (%s)", f.Title, f.Aspect)
		}
		if f.Plan != nil {
			v.Caveat = t.say(migration.Caveat)
		}
		v.Findings = append(v.Findings, shown)
	}
	v.Notes = slices.Concat(t.list(inconclusiveTitle, listInconclusive(c)),
		t.list("To shorten downtime", adviceItems(c.Shorter)), t.list("Also recommended", adviceItems(c.Also...)))
	v.Essential = slices.Concat(t.sentence("Expected", c.Expected...), t.sentence("Assumed", c.Assumed...))
	v.Notes = slices.Concat(v.Notes, t.list("Limits of the simulation", named(c.Caveats)), t.sentence("By design", c.Design...), v.Essential)
	return v
}

// named returns an item for each name.
func named(names []result.Text) (items []auditrecord.Item) {
	for _, name := range names {
		items = append(items, auditrecord.Item{Name: name})
	}
	return items
}

// listOmitted returns the items of Unread that are assumptions, or the others.
func listOmitted(r *auditrecord.Reading, assumed bool) []auditrecord.Item {
	return slices.DeleteFunc(slices.Clone(r.Unread), func(item auditrecord.Item) bool { return item.Assumed != assumed })
}

// listDecidingSettings returns the settings of the reading, and those that only findings name.
func listDecidingSettings(c *auditrecord.Cluster) []auditrecord.Setting {
	list := slices.Clone(c.Reading.Settings)
	for i := range c.Findings {
		for _, s := range c.Findings[i].Settings {
			if s.Of.IsZero() && !slices.ContainsFunc(list, func(known auditrecord.Setting) bool { return known.Key == s.Key }) {
				list = append(list, s)
			}
		}
	}
	return list
}

func wordOrigin(s auditrecord.Setting, t translator) string {
	if s.From == importer.FromFile && s.LineUnknown {
		return t.say("computed in %s", s.At.File)
	}
	if s.From == importer.FromFile && s.At != (auditrecord.Place{}) {
		return s.At.Short()
	}
	if !s.DefaultOf.IsZero() {
		return t.in(s.DefaultOf)
	}
	return cmp.Or(t.say(originNames[s.From]), string(s.From))
}

// wordAssignment returns the key with its value.
func wordAssignment(s auditrecord.Setting, t translator) string {
	text := s.Key + "=" + s.Value
	if s.Value == "" {
		text = t.say("%s is not set", s.Key)
	}
	if !s.Of.IsZero() {
		text = t.say("%s for %s", text, s.Of)
	}
	return text
}

// wordSetting describes the setting in a finding: its value, its origin and the place to change it.
func wordSetting(s auditrecord.Setting, t translator) string {
	switch text := wordAssignment(s, t); {
	case s.From == importer.FromFile || s.From == importer.FromFlag || s.At == auditrecord.Place{}:
		return t.say("%s (%s)", text, wordOrigin(s, t))
	case s.Value == "":
		return t.say("%s (%s)", text, s.At.Short())
	case s.Under != "":
		return t.say("%s (%s; not set under %s in %s)", text, wordOrigin(s, t), s.Under, s.At.File)
	default:
		return t.say("%s (%s; not set in %s)", text, wordOrigin(s, t), s.At.File)
	}
}

func adviceItems(list ...auditrecord.Advice) (items []auditrecord.Item) {
	for _, a := range list {
		if !a.Change.IsZero() {
			items = append(items, auditrecord.Item{Name: a.Change, Text: a.Why})
		}
	}
	return items
}

// listInconclusive lists the failures that could not be simulated, one item for each reason. A healthy run that fails is a
// finding instead.
func listInconclusive(c *auditrecord.Cluster) (items []auditrecord.Item) {
	var names [][]result.Text
	for i := range c.Events {
		e := &c.Events[i]
		if e.Unplayed.IsZero() || (e.ID == healthyID && e.Found) {
			continue
		}
		k := slices.IndexFunc(items, func(item auditrecord.Item) bool { return item.Text == e.Unplayed })
		if k < 0 {
			k = len(items)
			items, names = append(items, auditrecord.Item{Text: e.Unplayed}), append(names, nil)
		}
		names[k] = append(names[k], e.Text)
		items[k].Name = i18n.Join(names[k], "; ")
		if len(names[k]) > 3 {
			items[k].Name = i18n.Textf("%s, and %d more failures", names[k][0], len(names[k])-1)
		}
	}
	return items
}

func findingViewOf(f *auditrecord.Finding, number int, t translator) findingView {
	v := findingView{Number: number, Severity: severityOf(f), Label: t.say(severityNames[severityOf(f)]), Title: t.in(f.Title)}
	add := func(label i18n.Msg, x field, lines ...string) {
		if len(lines) > 0 && lines[0] != "" {
			x.Label, x.Lines = t.say(label), lines
			v.Fields = append(v.Fields, x)
		}
	}
	var settings []string
	for _, s := range f.Settings {
		settings = sliceutil.AppendNew(settings, wordSetting(s, t))
	}
	add("Affects", field{}, t.in(f.Affects))
	add("Effect", field{}, t.all(f.Effects)...)
	add("Cause", field{detail: len(f.Change) > 0 && f.Plan == nil}, t.in(f.Cause))
	add("Now", field{}, settings...)
	if len(settings) == 0 && f.ID != blockedPublish && f.ID != requireSendOK { // those are in the application
		add("Where", field{}, f.At...)
	}

	var links []string
	if f.Plan == nil {
		add("Fix", field{Code: true}, t.all(f.Change)...)
		add("Where", field{}, t.in(f.Where))
		add("Result", field{}, t.in(f.After))
	} else {
		links = f.Plan.Links
		add("Migration", field{}, t.in(f.Plan.Goal))
		add("Settings", field{Code: true}, t.all(f.Change)...)
		add("Result", field{}, t.say("on a new cluster, %s", f.After))
	}
	add("Cost", field{}, t.in(f.Price))
	add("Note", field{}, t.in(f.Note))
	add("Docs", field{Link: true}, links...)
	add("Check", field{}, strings.Join(f.Checks, ", "))
	return v
}

// maxListed bounds the lines of a field and the places of a result in JUnit and SARIF. Code hosts reject large results.
const maxListed = 20

// text returns the fields of a finding as plain text.
func (f *findingView) text(t translator) string {
	var b strings.Builder
	for _, field := range f.Fields {
		fmt.Fprintf(&b, "%s: %s\n", field.Label, strings.Join(t.atMost(maxListed, field.Lines), "; "))
		if field.Link { // a case or an alert is read without the rest of the report
			b.WriteString(t.say(migration.Caveat) + "\n")
		}
	}
	return b.String()
}

func (t translator) downtime(n result.Number) string {
	switch {
	case n == 0:
		return t.say("none")
	case n.Cmp(result.Int(1)) < 0: // a handover would be rounded to zero
		return t.say("%s s", n.Fixed(2))
	}
	return t.in(duration(n))
}
