package gate

import (
	"maps"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/internal/explain/summary"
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
	var runs, failures [][]Figure
	var limits []i18n.Text
	for _, figures := range groupBySituation(b.Figures) {
		switch f := figures[0]; {
		case slices.Contains(auditrecord.States[:], f.Situation):
			f.place(&system)
			if !f.Limit.IsZero() {
				limits = append(limits, i18n.Textf("%s (%s)", f.Limit, f.Label))
			}
		case strings.HasPrefix(f.Situation, runPrefix):
			runs = append(runs, figures)
		default:
			failures = append(failures, figures)
		}
	}

	for _, c := range summary.Columns {
		if f, isMeasured := findWorst(slices.Concat(runs...), c); isMeasured {
			f.place(&system)
		}
	}
	if len(runs) > 0 || system.Healthy.Value != nil {
		s.systems = append(s.systems, system)
	}

	if len(runs) == 1 { // the row of the system has it
		runs = nil
	}
	for _, figures := range slices.Concat(runs, failures) {
		row := benchtable.Row{Name: qualify(figures[0].Label)}
		for _, f := range figures {
			f.place(&row)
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

// groupBySituation returns the figures of each situation, which follow each other.
func groupBySituation(figures []Figure) (groups [][]Figure) {
	for _, f := range figures {
		if last := len(groups) - 1; last >= 0 && groups[last][0].Situation == f.Situation {
			groups[last] = append(groups[last], f)
		} else {
			groups = append(groups, []Figure{f})
		}
	}
	return groups
}

// place puts a figure into its column of a row.
func (f Figure) place(row *benchtable.Row) {
	state, column := slices.Index(auditrecord.States[:], f.Situation), slices.Index(auditrecord.FailureMetrics, f.Metric)
	switch {
	case state >= 0:
		*[]*benchtable.Figure{&row.Healthy, &row.BrokerDown}[state] = f.makeCell()
	case strings.HasPrefix(f.Situation, runPrefix):
		if row.Results == nil {
			row.Results = map[string]benchtable.Figure{}
		}
		row.Results[f.Metric] = f.makeCell()
	case column >= 0:
		*[]*benchtable.Figure{&row.Lost, &row.Writes, &row.Reads}[column] = f.makeCell()
	}
}

// findWorst returns a column in the worst case of each side. That need not be the same case, so the figure has the class of the one that
// explains its move: the worst one now if it has got worse, and otherwise the one that was the worst.
func findWorst(figures []Figure, c summary.Column) (worst Figure, isMeasured bool) {
	figures = slices.DeleteFunc(figures, func(f Figure) bool { return f.Metric != c.Key })
	if len(figures) == 0 {
		return worst, false
	}

	compareHarm := func(a, b *result.Number) int { return -c.Better * a.Cmp(*b) }
	is := slices.MaxFunc(figures, func(a, b Figure) int { return compareHarm(a.New, b.New) })
	figures = slices.DeleteFunc(figures, func(f Figure) bool { return f.Base == nil })
	if len(figures) == 0 {
		return is, true
	}

	was := slices.MaxFunc(figures, func(a, b Figure) int { return compareHarm(a.Base, b.Base) })
	worst = is
	if compareHarm(is.New, was.Base) < 0 {
		worst = was
	}
	worst.Base, worst.IsBaseOpen = was.Base, was.IsBaseOpen
	worst.New, worst.IsNewOpen = is.New, is.IsNewOpen
	if c.Format(*worst.Base) == c.Format(*worst.New) && worst.IsBaseOpen == worst.IsNewOpen {
		worst.Class = figureUnchanged
	}
	return worst, true
}

func (f Figure) makeCell() benchtable.Figure {
	cell := benchtable.Figure{Value: f.New, IsLowerBound: f.IsNewOpen, Note: f.wordNote()}
	isEqual := f.Base != nil && f.New != nil && *f.Base == *f.New && f.IsBaseOpen == f.IsNewOpen
	if f.Class != figureUnchanged && !isEqual {
		cell.Was, cell.WasLowerBound = f.Base, f.IsBaseOpen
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
		sentences = append(sentences, i18n.Pluralf(seeds, "Each result is that of the system's worst case, with %d seed.",
			"Each result is that of the system's worst case, on the worst of up to %d seeds.", seeds))
	case cases == 1:
		sentences = append(sentences, i18n.Pluralf(seeds, "The results are those of %d seed.", "Each result is the worst of up to %d seeds.", seeds))
	}
	if !slices.ContainsFunc(systems, func(b Benchmark) bool { return !b.isOfNewScenario }) {
		sentences = append(sentences, i18n.T("The scenario is new, so it is judged by its expectations alone."))
	}
	if slices.ContainsFunc(systems, func(b Benchmark) bool { return slices.Contains(b.Assumed, auditrecord.AssumedLoad) }) {
		sentences = append(sentences, i18n.T("The throughput is measured with an assumed load."))
	}
	return sentences
}

// arrangeTables returns the tables of some rows, with a title for their names. Side by side, the columns would fit neither a log nor a
// comment. So a scenario's throughput stands below its other results, and the failures of an audit stand last.
func arrangeTables(subject i18n.Text, rows []benchtable.Row) []*benchtable.Table {
	results, rates := &benchtable.Table{Subject: subject}, &benchtable.Table{Subject: subject}
	failures := &benchtable.Table{Subject: subject}
	for _, row := range rows {
		if row.Results == nil && row.Healthy.Value == nil {
			failures.Rows = append(failures.Rows, row)
			continue
		}

		others := benchtable.Row{Name: row.Name, Results: maps.Clone(row.Results)}
		row.Results = maps.Clone(row.Results)
		maps.DeleteFunc(others.Results, func(key string, _ benchtable.Figure) bool { return strings.HasPrefix(key, summary.Throughput) })
		maps.DeleteFunc(row.Results, func(key string, _ benchtable.Figure) bool { return !strings.HasPrefix(key, summary.Throughput) })
		if len(others.Results) > 0 {
			results.Rows = append(results.Rows, others)
		}
		if len(row.Results) > 0 || row.Healthy.Value != nil {
			rates.Rows = append(rates.Rows, row)
		}
	}
	return slices.DeleteFunc([]*benchtable.Table{results, rates, failures}, func(t *benchtable.Table) bool { return len(t.Rows) == 0 })
}

// The titles of the first column.
const (
	bySystem    i18n.Msg = "system"
	bySituation i18n.Msg = "situation"
)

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
	writeTables := func(subject i18n.Msg, rows []benchtable.Row) {
		for i, t := range arrangeTables(subject.Text(), rows) {
			if i > 0 {
				w.WriteString("\n")
			}
			head, body := t.Text(lang).Lines(textWidth - len(indent))
			write(slices.Concat(head, slices.Concat(body...)))
		}
	}

	w.WriteString("\n" + indent + s.title + "\n")
	writeTables(bySystem, s.systems)
	if len(s.caption) > 0 {
		write(layout.Wrap(joinSentences(s.caption).In(lang), textWidth-len(indent)))
	}
	if len(s.changed) > 0 && len(s.systems) > 0 {
		w.WriteString("\n")
	}
	writeTables(bySituation, s.changed)

	notes := s.assumptions
	if len(s.unchanged) > 0 {
		notes = append([]i18n.Text{i18n.Textf("%s; -v shows them.", countUnchanged(len(s.unchanged)))}, notes...)
	}
	for _, note := range notes {
		write(layout.Wrap(note.In(lang), textWidth-len(indent)))
	}
}

func joinSentences(sentences []i18n.Text) i18n.Text { return i18n.Chain("%s %s", sentences...) }
