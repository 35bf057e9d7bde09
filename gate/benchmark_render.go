package gate

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/report/benchtable"
	"github.com/mqsim/mqsim/result"
)

// This file arranges the Benchmarks in tables, and writes those for a terminal.

// textWidth is that of a job's log.
const textWidth = 120

// section has the tables of one scenario or deployment.
type section struct {
	title string
	// systems has a row for each system. The other two have one for each case of a scenario and each failure of an audit.
	systems, changed, unchanged []benchtable.Row
	// caption says what the figures are of, and assumptions say what they rest on.
	caption, assumptions []i18n.Text
}

// listSections arranges the Benchmarks. With all, no row counts as unchanged.
func (c *Comparison) listSections(all bool) (list []section) {
	var names []string
	groups := map[string][]Benchmark{}
	for _, b := range c.Benchmarks {
		if groups[b.Scenario] == nil {
			names = append(names, b.Scenario)
		}
		groups[b.Scenario] = append(groups[b.Scenario], b)
	}

	for _, name := range names {
		s := section{title: c.findTitle(name), caption: wordCaption(groups[name])}
		for _, b := range groups[name] {
			s.add(b, len(groups[name]) > 1, all)
		}
		list = append(list, s)
	}
	return list
}

// findTitle returns the name of a deployment with its blanks, which the lines of Accepted cannot have.
func (c *Comparison) findTitle(scenario string) string {
	for _, p := range c.clusters {
		if p.name.Scenario == scenario && !p.now.isOfScenario() {
			return p.now.Name
		}
	}
	return scenario
}

// add takes the figures of one system.
func (s *section) add(b Benchmark, isAmongOthers, all bool) {
	qualify := func(text i18n.Text) i18n.Text {
		if isAmongOthers {
			return i18n.Textf(colon, b.System, text)
		}
		return text
	}

	system := benchtable.Row{Name: i18n.Raw(b.System)}
	var runs, details [][]Figure
	var limits []i18n.Text
	for _, figures := range groupBySituation(b.Figures) {
		switch f := figures[0]; {
		case slices.Contains(auditrecord.States[:], f.Situation):
			*selectCell(&system, f) = f.makeCell()
			if !f.Limit.IsZero() {
				limits = append(limits, i18n.Textf("%s (%s)", f.Limit, f.Label))
			}
		case strings.HasPrefix(f.Situation, runPrefix):
			runs = append(runs, figures)
		default:
			details = append(details, figures)
		}
	}

	for _, metric := range auditrecord.FailureMetrics {
		if f, isMeasured := findWorst(slices.Concat(runs...), metric); isMeasured {
			*selectCell(&system, f) = f.makeCell()
		}
	}
	if len(runs) > 0 || system.Healthy.Value != nil {
		s.systems = append(s.systems, system)
	}

	if len(runs) > 1 {
		details = slices.Concat(runs, details)
	}
	for _, figures := range details {
		row := benchtable.Row{Name: qualify(figures[0].Label)}
		for _, f := range figures {
			*selectCell(&row, f) = f.makeCell()
		}
		if all || slices.ContainsFunc(figures, func(f Figure) bool { return f.Class != figureUnchanged }) {
			s.changed = append(s.changed, row)
		} else {
			s.unchanged = append(s.unchanged, row)
		}
	}

	notes := b.Notes
	if len(limits) > 0 {
		notes = append([]i18n.Text{i18n.Textf("The throughput is limited by: %s.", i18n.Join(limits, "; "))}, notes...)
	}
	if len(notes) > 0 {
		s.assumptions = append(s.assumptions, qualify(joinSentences(notes)))
	}
}

// groupBySituation returns the figures that have a column, for each situation. Those of one situation follow each other.
func groupBySituation(figures []Figure) (groups [][]Figure) {
	for _, f := range figures {
		last := len(groups) - 1
		switch {
		case selectCell(new(benchtable.Row), f) == nil:
		case last >= 0 && groups[last][0].Situation == f.Situation:
			groups[last] = append(groups[last], f)
		default:
			groups = append(groups, []Figure{f})
		}
	}
	return groups
}

// selectCell returns the place of a figure in a row; nil if the table has no column for it.
func selectCell(row *benchtable.Row, f Figure) *benchtable.Figure {
	if state := slices.Index(auditrecord.States[:], f.Situation); state >= 0 {
		return []*benchtable.Figure{&row.Healthy, &row.BrokerDown}[state]
	}
	if column := slices.Index(auditrecord.FailureMetrics, f.Metric); column >= 0 {
		return []*benchtable.Figure{&row.Lost, &row.Writes, &row.Reads}[column]
	}
	return nil
}

// findWorst returns a metric in the worst case of each side. That need not be the same case, so the figure has the class of the one that
// explains its move: the worst one now if it has grown, and otherwise the one that was the worst.
func findWorst(figures []Figure, metric string) (worst Figure, isMeasured bool) {
	figures = slices.DeleteFunc(figures, func(f Figure) bool { return f.Metric != metric })
	if len(figures) == 0 {
		return worst, false
	}

	orZero := func(value *result.Number) result.Number { return *cmp.Or(value, new(result.Number)) }
	is := slices.MaxFunc(figures, func(a, b Figure) int { return a.New.Cmp(*b.New) })
	was := slices.MaxFunc(figures, func(a, b Figure) int { return orZero(a.Base).Cmp(orZero(b.Base)) })
	worst = is
	if is.New.Cmp(orZero(was.Base)) < 0 {
		worst = was
	}
	if worst.Base == nil || was.Situation != is.Situation {
		worst.Base, worst.New = was.Base, is.New
		if worst.Base != nil && *worst.Base == *worst.New {
			worst.Class = figureUnchanged
		}
	}
	return worst, true
}

func (f Figure) makeCell() benchtable.Figure {
	cell := benchtable.Figure{Value: f.New, Note: f.wordNote()}
	if f.Class != figureUnchanged && (f.Base == nil || f.New == nil || *f.Base != *f.New) {
		cell.Was = f.Base
	}
	cell.Mark = map[Class]benchtable.Mark{Regression: benchtable.Worse, Improvement: benchtable.Better}[f.Class]
	return cell
}

func (f Figure) wordNote() i18n.Text {
	var parts []i18n.Text
	if f.Class == Waived {
		parts = append(parts, i18n.T("accepted"))
	}
	if f.Offline > 0 {
		parts = append(parts, i18n.Pluralf(f.Offline, "%d partition or queue offline", "%d partitions or queues offline", f.Offline))
	}

	switch {
	case f.CostOf != nil && f.Class == Cost:
		parts = append(parts, i18n.Textf("the cost of %s", i18n.Names(f.CostOf)))
	case f.CostOf != nil:
		parts = append(parts, i18n.Textf("partly the cost of %s", i18n.Names(f.CostOf)))
	}
	return i18n.Join(parts, "; ")
}

// wordCaption says what the table of some systems shows.
func wordCaption(systems []Benchmark) (sentences []i18n.Text) {
	var seeds, cases int
	for _, b := range systems {
		seeds, cases = max(seeds, b.seeds), max(cases, b.cases)
	}

	switch {
	case cases > 1:
		sentences = append(sentences, i18n.Pluralf(seeds, "Loss and downtime are those of each system's worst case, with %d seed.",
			"Loss and downtime are those of each system's worst case, as means of up to %d seeds.", seeds))
	case cases == 1:
		sentences = append(sentences, i18n.Pluralf(seeds, "Loss and downtime are those of the scenario's run, with %d seed.",
			"Loss and downtime are those of the scenario's runs, as means of up to %d seeds.", seeds))
	}
	if !slices.ContainsFunc(systems, func(b Benchmark) bool { return !b.isOfNewScenario }) {
		sentences = append(sentences, i18n.T("The scenario is new, so it is judged by its expectations alone."))
	}
	if slices.ContainsFunc(systems, func(b Benchmark) bool { return slices.Contains(b.Assumed, auditrecord.AssumedLoad) }) {
		sentences = append(sentences, i18n.T("The throughput is measured with an assumed load."))
	}
	return sentences
}

func tabulateSituations(rows []benchtable.Row) *benchtable.Table {
	return &benchtable.Table{Subject: i18n.T("situation"), Rows: rows}
}

func countUnchanged(n int) i18n.Text {
	return i18n.Pluralf(n, "%d situation is the same or within the noise", "%d situations are the same or within the noise", n)
}

func (s *section) writeText(w *strings.Builder, lang string) {
	const indent = "  "
	write := func(lines []string) {
		for _, line := range lines {
			w.WriteString(indent + layout.Release(line) + "\n")
		}
	}
	writeTable := func(t *benchtable.Table) {
		if len(t.Rows) > 0 {
			head, body := t.Text(lang).Lines(textWidth - len(indent))
			write(slices.Concat(head, slices.Concat(body...)))
		}
	}

	w.WriteString("\n" + indent + s.title + "\n")
	writeTable(&benchtable.Table{Rows: s.systems})
	if len(s.caption) > 0 {
		write(layout.Wrap(joinSentences(s.caption).In(lang), textWidth-len(indent)))
	}
	if len(s.changed) > 0 && len(s.systems) > 0 {
		w.WriteString("\n")
	}
	writeTable(tabulateSituations(s.changed))

	notes := s.assumptions
	if len(s.unchanged) > 0 {
		notes = append([]i18n.Text{i18n.Textf("%s; -v shows them.", countUnchanged(len(s.unchanged)))}, notes...)
	}
	for _, note := range notes {
		write(layout.Wrap(note.In(lang), textWidth-len(indent)))
	}
}

func joinSentences(sentences []i18n.Text) i18n.Text { return i18n.Chain("%s %s", sentences...) }
