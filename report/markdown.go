package report

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/result"
)

var markdownFormat = format{
	Name: "markdown",
	doc:  "GitHub-flavoured Markdown, for a step summary or a pull request",
	Render: func(w io.Writer, f *result.File, o Options) error {
		t := newTable(w, f, Options{Lang: o.Lang, Timeline: o.Timeline, Verbose: o.Verbose}, unlimited)
		p, f := t.page, t.f
		all := sections(f)
		if text := incomplete(f, o.Lang); text != "" {
			p.line(signOf[result.Invalid], " ", text)
			p.line()
		}
		matrices := t.composeMatrices(all)
		if !isOneMatrix(matrices, all) {
			t.markdownOverview(all)
		}
		for i, s := range all {
			m := findMatrix(matrices, s)
			if m != nil && m.cases[0] == s {
				if i > 0 {
					p.line()
				}
				t.markdownMatrix(m)
			}
			if m != nil && s.verdict() == result.Pass && !o.detailed() {
				continue
			}

			if i > 0 || m != nil {
				p.line()
			}
			t.s = s
			// Of many scenarios those that hold are folded, so that the others are seen.
			fold := len(all) > 3 && s.verdict() == result.Pass
			if fold {
				p.line("<details><summary>", t.sign(), " ", t.heading(), "</summary>")
				p.line()
			}
			t.markdown()
			if fold {
				p.line()
				p.line("</details>")
			}
		}
		if len(f.Results) == 0 {
			p.line(t.say(noResults))
		}
		return p.Flush()
	},
}

// markdown renders one section as the terminal does: the results, then each system. What failed comes first, and
// details are folded.
func (t *table) markdown() {
	t.line("### ", t.sign(), " ", t.heading())
	t.markdownParagraph(t.lesson())
	for _, text := range t.setting() {
		t.markdownParagraph(text)
	}
	for _, text := range t.answer() {
		t.line()
		t.line("**", escaped(text), "**")
	}
	urgent := t.s.verdict() != result.Pass || len(t.alarms()) > 0
	if urgent {
		t.markdownChecks()
	}
	t.markdownTable(t.results())
	for _, text := range t.remarks() {
		t.markdownParagraph(text)
	}
	if t.s.isBenchmark() {
		t.markdownTable(t.throughputMeasures())
		for _, text := range t.throughputNotes() {
			t.markdownParagraph(text)
		}
	}
	if strips := t.drawStrips(Options{}.columns()); len(strips) > 0 {
		t.line()
		for _, line := range strips { // no name of a system can end an indented block, as it could a fence
			t.line("    ", line)
		}
	}
	for _, b := range t.blocks(false) {
		t.markdownBlock(b)
	}
	t.markdownReruns()
	for _, text := range t.caveats() {
		t.markdownParagraph(text)
	}
	if !urgent {
		t.markdownChecks()
	}
	t.line()
	t.line("<details", t.unfolded(), "><summary>", t.label("Timeline"), "</summary>")
	for _, a := range t.accounts(false) {
		t.markdownAccount(a)
	}
	t.line()
	t.line("</details>")
	t.line()
	t.line("<details><summary>", t.label("Performance"), "</summary>")
	t.markdownTable(t.performanceMeasures())
	t.line()
	t.line("</details>")
	for _, y := range t.s.systems {
		t.markdownDetails(y)
	}
	t.markdownCommand(labelTry, t.whatIf())
	t.markdownCommand(labelReproduce, t.command())
}

// signOfHarm marks expectations that are met beside harm.
const signOfHarm = "🔶"

// sign marks a section. Meeting the expectations earns no green tick unless every seed is all clear and meets them too.
func (t *table) sign() string {
	if t.s.verdict() == result.Pass && t.summarizeObjections()+t.seedSummary() != "" {
		return signOfHarm
	}
	return signOf[t.s.verdict()]
}

// escaped is a text of the terminal report as Markdown.
func escaped(text string) string { return layout.Escape(released(text)) }

func (t *table) markdownParagraph(text string) {
	if text != "" {
		t.line()
		t.line(escaped(text))
	}
}

func (t *table) markdownCommand(label i18n.Msg, command string) {
	if command != "" {
		t.markdownParagraph(t.say(label))
		t.line("```sh\n", command, "\n```")
	}
}

func (t *table) heading() string {
	heading := layout.Escape(t.s.Name)
	if title := t.s.Title.In(string(t.language)); title != "" {
		heading += ": " + layout.Escape(title)
	}
	return heading
}

// markdownOverview begins a report of several scenarios with those that do not hold.
func (t *table) markdownOverview(all []*section) {
	if len(all) < 2 {
		return
	}
	t.line("## ", t.worstSign(all), " ", t.overview(all))
	t.line()
	for _, t.s = range all {
		if v := t.s.verdict(); v != result.Pass {
			t.line("- ", signOf[v], " ", layout.Escape(t.say(colon, t.s.Name, strings.Join(t.s.troubled(), ", "))))
		}
		if text := t.seedSummary(); text != "" {
			t.line("- 🔶 ", escaped(t.say(comma, t.s.Name, text)))
		}
	}
	t.line()
}

func (t *table) worstSign(all []*section) string {
	var signs []string
	for _, t.s = range all {
		signs = append(signs, t.sign())
	}
	worstFirst := []string{signOf[result.Invalid], signOf[result.Fail], signOfHarm, signOf[result.Pass]}
	return worstFirst[slices.IndexFunc(worstFirst, func(sign string) bool { return slices.Contains(signs, sign) })]
}

// unfolded is the attribute that opens the timeline if it was asked for.
func (t *table) unfolded() string {
	if t.o.detailed() {
		return " open"
	}
	return ""
}

func (t *table) markdownBlock(b block) {
	t.line()
	t.line(t.join(colon, t.join(brackets, "**"+layout.Escape(b.Name)+"**", escaped(b.Seed)), escaped(b.Setup)))
	if len(b.Lines) > 0 {
		t.line()
	}
	for _, l := range b.Lines {
		t.line("- ", escaped(t.join(colon, l.Figure, l.Text)))
	}
}

// markdownAccount is a list of what happened to one system.
func (t *table) markdownAccount(a *account) {
	t.line()
	t.line(t.join(colon, "**"+layout.Escape(a.name)+"**", escaped(a.scene)))
	t.line()
	item := func(prefix string, e entry) {
		t.line("- ", prefix, escaped(e.text))
		for _, note := range t.notesOn(e) {
			t.line("  - ", escaped(note))
		}
	}
	if a.sameAs != "" {
		t.line("- ", escaped(t.sameEvents(a)))
	}
	for _, e := range a.events {
		item("`"+clock(e.at)+"` ", e)
	}
	for _, e := range a.harms {
		item("", e)
	}
}

func (t *table) markdownTable(all []measure) {
	g := &layout.Table{}
	for _, m := range all {
		g.Columns = append(g.Columns, column{Title: layout.Escape(m.Title), Right: m.Right})
	}
	for _, cells := range byRow(all) {
		var texts []string
		for _, c := range cells {
			texts = append(texts, layout.Escape(c.text))
		}
		g.Rows = append(g.Rows, layout.Row(texts...))
	}
	t.line()
	_ = g.Markdown(t) // the page remembers its first error
}

func (t *table) markdownChecks() {
	checks := slices.DeleteFunc(t.s.checks(), (*check).routine)
	warnings := t.bySystem(t.seedWarnings)
	if len(checks)+len(t.alarms())+len(warnings) == 0 {
		return
	}
	failed := slices.DeleteFunc(slices.Clone(checks), func(c *check) bool { return len(c.failed) == 0 })
	t.line()
	if len(checks) > 0 || t.s.verdict() != result.Pass {
		t.line("**", t.say(labelExpectations), "** ", t.tally(len(checks)-len(failed), len(failed)))
	}
	for _, c := range failed {
		line := t.say(colon, layout.Escape(c.system), t.say(comma, layout.Code(c.label()), escaped(t.actual(c))))
		if c.Line > 0 {
			line = t.say(brackets, line, layout.Code(fmt.Sprintf("%s:%d", t.s.File, c.Line)))
		}
		for _, text := range t.explain(c) {
			line = t.say(semicolon, line, escaped(text))
		}
		t.line("- ❌ ", line)
	}
	for _, a := range t.alarms() {
		t.line("- ⚠️ ", a.kind, " ", escaped(a.text))
	}
	for _, text := range warnings {
		t.line("- 🔶 ", escaped(text))
	}
}

// markdownDetails folds the faults, incidents and losses of a system, and the rules behind them.
func (t *table) markdownDetails(y *system) {
	r := shownRun(y)
	if r == nil {
		return
	}
	var lines []string
	for _, f := range r.Faults {
		lines = append(lines, t.faultLine(f))
	}
	lines = append(lines, t.incidentLines(r)...)
	for _, l := range r.Losses {
		lines = append(lines, t.lossLine(l))
	}
	for _, why := range r.Why {
		lines = append(lines, t.in(why.Text)+prefixed(" ", bracketed(why.Source)))
	}
	t.line()
	t.line("<details><summary>", layout.Escape(t.say(brackets, y.name, t.say(labelSeed, r.Seed))), "</summary>")
	t.line()
	for _, line := range lines {
		t.line("- ", escaped(line))
	}
	t.line()
	t.line("</details>")
}

// lossLine is a group of lost messages with what allows the loss, and examples.
func (t *table) lossLine(l result.Loss) string {
	return t.say("%s, %s, for example %s", t.lostBy(l), t.judged(l.Class, l.By), strings.Join(l.Examples, ", "))
}
