package gate

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/report/benchtable"
)

// This file writes a comparison for a reviewer: the verdict with its reasons, the changed lines and the tables. What they rest on is folded.

// GitHub refuses a comment of more than 65,536 characters, and a job's summary of more than 1 MiB. These limits are in bytes, and leave
// room for what a job adds.
const (
	CommentLimit = 64_000
	SummaryLimit = 1_000_000
)

// Markdown returns the comparison in the language en or zh. all lists every figure that moved. If that takes more than limit bytes,
// each list and table keeps as many of its first entries as fit, and counts the others.
func (c *Comparison) Markdown(lang string, all bool, limit int) string {
	for most := math.MaxInt; ; {
		page := &markdownPage{Comparison: c, lang: lang, all: all, most: most}
		page.write()
		if page.text.Len() <= limit || page.longest == 0 {
			return page.text.String()
		}
		most = page.longest * 2 / 3
	}
}

// markdownPage is one attempt to write a comparison.
type markdownPage struct {
	*Comparison
	text strings.Builder
	lang string
	all  bool
	// most is how many entries a list or table may have, and longest is how many the longest one has.
	most, longest int
}

func (m *markdownPage) write() {
	sections := m.listSections(m.all)
	notes := m.listNotes(nil)
	selectNotes := func(areBackground bool) (lines []string) {
		for _, n := range notes {
			if n.isBackground == areBackground {
				lines = append(lines, m.escape(n.text))
			}
		}
		return lines
	}

	m.writeHeading()
	m.writeReasons()
	m.writeChanges()
	writeSome(m, sections, func(shown []section) {
		for i := range shown {
			m.writeSection(&shown[i])
		}
	})
	m.writeRows()
	m.writeList(selectNotes(false))

	if lines := m.acceptances(); len(lines) > 0 {
		m.writeBlock(i18n.Sprintf(m.lang, "If that is intended, add this to %s:", layout.Code("mqsim-accepted.txt")))
		writeSome(m, lines, func(shown []string) { m.writeBlock("    " + strings.Join(shown, "\n    ")) }) // no line can end an indented block
	}

	var background []string
	for _, s := range sections {
		for _, text := range s.assumptions {
			if len(sections) > 1 {
				text = i18n.Textf(colon, s.title, text)
			}
			background = append(background, m.escape(text))
		}
	}
	background = append(background, selectNotes(true)...)
	if len(background) > 0 {
		m.fold(i18n.T("What was compared, and what was assumed"), func() { m.writeList(background) })
	}
}

func (m *markdownPage) writeHeading() {
	sign := map[string]string{"ok": "✅", "regression": "❌", "different": "❌"}[m.outcome()]
	verdict := verdicts[m.outcome()].Text()
	if n := len(m.notJudged(warning)); n > 0 && m.outcome() == "ok" {
		verdict = i18n.Pluralf(n, "%s, but %d item is not judged", "%s, but %d items are not judged", verdict, n)
	}
	m.writeBlock("### " + cmp.Or(sign, "⚠️") + " " + i18n.Sprintf(m.lang, colon, "mqsim compare", verdict))

	headline := []rune(i18n.Sprintf(m.lang, "%s.", m.headline()))
	m.writeBlock(strings.ToUpper(string(headline[:1])) + string(headline[1:]))
}

// writeReasons lists, for each system, what fails, what was not judged and what is solved. Systems that fail come first.
func (m *markdownPage) writeReasons() {
	var subjects []string
	lines := map[string][]string{}
	hasOneChange := len(m.listChangedLines()) == 1 // so the table below says what the cause is
	add := func(sign string, reasons []reason) {
		for _, r := range reasons {
			family := m.findFamily(r.run.Scenario)
			subject := strings.TrimSuffix(i18n.Sprintf(m.lang, colon, m.findTitle(family), r.run.System), i18n.Sprintf(m.lang, colon, "", ""))
			if family != r.run.Scenario {
				r.why = i18n.Textf(colon, m.labelRun(r.run.Scenario), r.why)
			}

			line := sign + " " + m.escape(r.why)
			if !r.cause.IsZero() && !hasOneChange {
				line += "<br>" + m.escape(i18n.Textf("changed: %s", r.cause))
			}
			if lines[subject] == nil {
				subjects = append(subjects, subject)
			}
			lines[subject] = append(lines[subject], line)
		}
	}

	add("❌", m.listFailures())
	add("❌", slices.DeleteFunc(m.listWorseFigures(), func(r reason) bool { return !r.isTabulated })) // writeRows has the others
	add("⚠️", wordDoubts(slices.DeleteFunc(m.notJudged(warning), func(n NotJudged) bool {            // the changed lines have a mark of their own
		return n.Reason == NotSimulated && len(n.Keys) > 0 && m.isUnsimulatedEdit(n.Scenario, n.Keys[0])
	})))
	add("✅", m.listProblems(solved, Problem.isGain))
	writeSome(m, subjects, func(shown []string) {
		for _, subject := range shown {
			m.writeBlock("**" + layout.Escape(subject) + "**")
			m.writeList(lines[subject])
		}
	})
}

// writeChanges writes the changed settings with their places.
func (m *markdownPage) writeChanges() {
	changes := m.foldChanges()
	if len(changes) == 0 {
		return
	}

	m.writeBlock("#### " + i18n.T("What has changed").In(m.lang))
	writeSome(m, m.listChangedLines(), func(shown []Difference) {
		t := &layout.Table{}
		for _, title := range []i18n.Msg{"where", "setting", "before", "after"} {
			t.Columns = append(t.Columns, layout.Column{Title: title.In(m.lang)})
		}
		for _, d := range shown {
			t.Rows = append(t.Rows, m.layOutChange(d))
		}
		m.writeTable(t)
	})

	var undetailed []string
	for _, x := range changes {
		if len(x.keys) == 0 || !x.known {
			x.keys = nil
			undetailed = append(undetailed, m.escape(i18n.Textf("%s changed: %s", x.scenario, x.text(false))))
		}
	}
	m.writeList(undetailed)
}

// listChangedLines returns the changed keys. A stream, fault or operation that was added or removed counts once.
func (c *Comparison) listChangedLines() (list []Difference) {
	for _, x := range c.foldChanges() {
		list = append(list, x.keys...)
	}
	return slices.CompactFunc(list, func(a, b Difference) bool {
		return a.ofWholeEntry && b.ofWholeEntry && a.Scenario == b.Scenario && a.entry() == b.entry()
	})
}

func (m *markdownPage) layOutChange(d Difference) []layout.Cell {
	key := d.Key
	was := valueText(d.Base)
	is := valueText(d.New)
	switch {
	case d.ofWholeEntry && d.Base == "":
		key, is = d.entry(), i18n.T("(added)")
	case d.ofWholeEntry:
		key, was = d.entry(), i18n.Raw("-")
		is = i18n.T("(removed)")
	}

	where := layout.Escape(m.findTitle(d.Scenario))
	if at := m.locateChange(d); at != "" {
		where = layout.Code(at)
	}
	if m.parents[d.Scenario] != "" {
		where += "<br>" + m.escape(m.labelRun(d.Scenario))
	}

	after := m.escape(is)
	if m.isUnsimulatedEdit(d.Scenario, d.Key) {
		after += "<br>⚠️ " + i18n.T("not simulated, or overridden").In(m.lang)
	}
	return layout.Row(where, layout.Code(key), m.escape(was), after)
}

// isUnsimulatedEdit reports whether a key is that of a deployment's changed line which has no effect on the simulation.
func (c *Comparison) isUnsimulatedEdit(scenario, key string) bool {
	for _, p := range c.clusters {
		for _, e := range p.now.Source.Unsimulated {
			if p.name.Scenario == scenario && e.Name == key {
				return true
			}
		}
	}
	return false
}

// locateChange returns the file:line of a changed key. The results of a scenario know no lines, so its audit tells those of the settings.
// Any other key gets only its file, if that is known.
func (c *Comparison) locateChange(d Difference) (at string) {
	if d.at != "" {
		return d.at
	}

	for _, p := range c.clusters {
		if p.name.Scenario != c.findFamily(d.Scenario) {
			continue
		}
		if i := slices.IndexFunc(p.keys, func(o Difference) bool { return o.Key == d.Key && o.New == d.New && o.at != "" }); i >= 0 {
			return p.keys[i].at
		}
		if p.throughput != nil && p.now.isOfScenario() {
			at, _ = splitPlace(p.throughput.At)
		}
	}
	return at
}

func (m *markdownPage) writeSection(s *section) {
	writeRows := func(subject i18n.Msg, rows []benchtable.Row) {
		writeSome(m, rows, func(shown []benchtable.Row) {
			for _, t := range arrangeTables(subject.Text(), shown) {
				m.writeTable(t.Markdown(m.lang))
			}
		})
	}

	m.writeBlock("#### " + layout.Escape(s.title))
	writeRows(bySystem, s.systems)
	if len(s.caption) > 0 {
		m.writeBlock(m.escape(joinSentences(s.caption)))
	}
	writeRows(bySituation, s.changed)
	if len(s.unchanged) > 0 {
		m.fold(countUnchanged(len(s.unchanged)), func() { writeRows(bySituation, s.unchanged) })
	}
}

const columns i18n.Msg = "| | scenario | system | figure | baseline | new | change | budget |"

// writeRows writes the figures that have moved and that no benchmark table has.
func (m *markdownPage) writeRows() {
	rows := slices.Concat(m.listed(Regression, m.all), m.listed(Within, m.all), m.listed(Improvement, m.all), m.listed(Cost, m.all))
	if len(rows) > 0 && len(m.Benchmarks) > 0 {
		m.writeBlock("#### " + i18n.T("Other figures that have moved").In(m.lang))
	}

	writeSome(m, rows, func(shown []Row) {
		t := &layout.Table{}
		for i, title := range strings.Split(strings.Trim(columns.In(m.lang), "|"), "|") {
			t.Columns = append(t.Columns, layout.Column{Title: strings.TrimSpace(title), Right: i > 3})
		}
		for _, r := range shown {
			was, is := r.values()
			if r.Class == Cost {
				r.Budget = i18n.Sprintf(m.lang, "cost of redundancy")
			}
			sign := map[Class]string{Regression: "❌", Within: "·", Cost: "·", Improvement: "✅"}[r.Class]
			t.Rows = append(t.Rows, layout.Row(sign, layout.Escape(r.Scenario), layout.Escape(r.System), m.escape(r.name()),
				was.In(m.lang), is.In(m.lang), cmp.Or(r.change(), "-"), r.Budget))
		}
		m.writeTable(t)
	})
}

// writeSome lets write have as many entries as the page allows, if there are any, and counts the others.
func writeSome[T any](m *markdownPage, entries []T, write func(shown []T)) {
	shown := entries[:min(len(entries), m.most)]
	m.longest = max(m.longest, len(shown))
	if len(shown) > 0 {
		write(shown)
	}
	if n := len(entries) - len(shown); n > 0 {
		m.writeBlock("*" + i18n.Pluralf(n, "%d more does not fit here.", "%d more do not fit here.", n).In(m.lang) + "*")
	}
}

func (m *markdownPage) writeList(lines []string) {
	writeSome(m, lines, func(shown []string) { m.writeBlock("- " + strings.Join(shown, "\n- ")) })
}

// writeTable writes a table without the blanks that align its source, which would count against the limit.
func (m *markdownPage) writeTable(t *layout.Table) {
	var source strings.Builder
	_ = t.Markdown(&source) // a Builder has no errors

	var lines []string
	for line := range strings.Lines(source.String()) {
		lines = append(lines, strings.Join(strings.Fields(line), " "))
	}
	m.writeBlock(strings.Join(lines, "\n"))
}

func (m *markdownPage) fold(summary i18n.Text, write func()) {
	m.writeBlock("<details><summary>" + summary.In(m.lang) + "</summary>")
	write()
	m.writeBlock("</details>")
}

// writeBlock writes some Markdown, after a blank line.
func (m *markdownPage) writeBlock(text string) {
	if m.text.Len() > 0 {
		m.text.WriteString("\n")
	}
	m.text.WriteString(text + "\n")
}

func (m *markdownPage) escape(text i18n.Text) string { return layout.Escape(text.In(m.lang)) }
