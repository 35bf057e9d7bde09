package report

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/advice/spelling"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/internal/base/shell"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/result"
)

// This file has the table of reruns, which says what the same faults do after a change.

// rerunTable is that table in the report's language. Its fields are exported for the HTML template.
type rerunTable struct {
	Titles []string
	Rows   []rerunRow
}

// rerunRow has a change and its figures, and below them its cost and its note.
type rerunRow struct {
	Cells, Below []string
}

// listReruns returns one entry for each change that was rerun, those that help first. Earlier releases kept some with other seeds.
func listReruns(r *result.Result) (list []result.Advice) {
	for _, run := range append([]*result.Result{r}, r.Spread.Explained()...) {
		for _, a := range slices.Concat(run.Advice, run.Rejected) {
			if !slices.ContainsFunc(list, func(other result.Advice) bool { return slices.Equal(other.Set, a.Set) }) {
				list = append(list, a)
			}
		}
	}
	return list
}

// composeReruns returns the table of a run; nil if it has none.
func (t *table) composeReruns(r *result.Result) *rerunTable {
	list := listReruns(r)
	if len(list) == 0 {
		return nil
	}

	columns := chooseHarmColumns(r, list)
	reruns := &rerunTable{Titles: []string{t.titleReruns(list[0])}}
	for _, c := range columns {
		reruns.Titles = append(reruns.Titles, t.say(c.title))
	}
	reruns.Titles = append(reruns.Titles, t.say(labelWrites), t.say(labelReads))

	showsLag := slices.ContainsFunc(r.WithOtherSeeds(), hasNotableLag)
	add := func(change string, worst result.WorstSeed, below []string) {
		cells := []string{change}
		for _, c := range columns {
			cells = append(cells, i18n.Number(worst.Harms[c.Key()].Whole()))
		}
		worst.Reads.Unrecovered = worst.Reads.Unrecovered || (worst.Reads.Stopped.Open && worst.Writes.Unrecovered) // as the heading says
		reads := t.wordService(worst.Reads, showsLag)
		if _, isMeasured := impact.MeasureService(r, result.ReadSide); !isMeasured && worst.Reads == (result.Service{}) { // no consumer ran
			reads = "-"
		}
		reruns.Rows = append(reruns.Rows, rerunRow{append(cells, t.wordService(worst.Writes, false), reads), below})
	}
	if hasWorstSeeds(list[0]) {
		add(t.say("nothing changes"), list[0].Without, nil)
	}
	for i, a := range list {
		if hasWorstSeeds(a) {
			add(t.wordChange(r, a), a.With, t.wordConditions(a, list[:i]))
			continue
		}
		gain := t.say(colon, a.For, valueText(a.For, a.Before)+t.st.arrow+valueText(a.For, max(a.After, a.Worst)))
		cells := append([]string{t.say(brackets, t.wordChange(r, a), gain)}, slices.Repeat([]string{"-"}, len(reruns.Titles)-1)...)
		reruns.Rows = append(reruns.Rows, rerunRow{cells, t.wordConditions(a, list[:i])})
	}
	return reruns
}

// hasWorstSeeds reports whether an entry has all figures of its runs. One of an early release has only those of its own metric.
func hasWorstSeeds(a result.Advice) bool {
	return len(a.Without.Harms) > 0 || a.Without.Writes != result.Service{} || a.Without.Reads != result.Service{}
}

func (l language) titleReruns(a result.Advice) string {
	seeds := sliceutil.Without(a.Seeds, a.LightSeeds)
	switch len(seeds) {
	case 0: // an early release did not record them
		return l.say(labelWhatIf)
	case 1:
		return l.say(brackets, labelWhatIf, l.say(labelSeed, seeds[0]))
	}
	return l.say(brackets, labelWhatIf, l.say("worst of %d seeds", len(seeds)))
}

// chooseHarmColumns returns the counts that the table shows: each loss that a row has, the failed sends, and any other
// count that is notable and differs between the rows.
func chooseHarmColumns(r *result.Result, list []result.Advice) (columns []harmColumn) {
	for _, c := range harmColumns {
		counts := []result.Number{list[0].Without.Harms[c.Key()]}
		for _, a := range list {
			counts = append(counts, a.With.Harms[c.Key()])
		}
		least, most := slices.Min(counts), slices.Max(counts)
		differs := most >= impact.Threshold(r, c.Metric) && impact.IsClearlyLess(least, most)
		if (c.IsLoss() && most > 0) || (!c.IsLoss() && differs) || c.Harm == result.HarmFailed {
			columns = append(columns, c)
		}
	}

	if !columns[0].IsLoss() { // the table says that nothing is lost
		columns = slices.Insert(columns, 0, harmColumns[0])
	}
	return columns
}

// wordService has the downtime, and below it the availability and the lag, as the report's first table has them.
func (t *table) wordService(s result.Service, showsLag bool) string {
	var lines []string
	down := result.Extent{Length: max(s.Down.Length, s.Stopped.Length), Open: s.Down.Open || s.Stopped.Open} // before 0.9.0, the stop could be longer
	if down.Length > 0 || !s.Unrecovered {                                                                   // otherwise only a test message has failed
		lines = append(lines, wordExtent(down))
	}
	if s.Unrecovered {
		lines = append(lines, unbroken(t.say(labelUnrecovered)))
	}

	lines = append(lines, t.wordAvailability(statOf([]result.Number{s.Availability()}))...)
	if showsLag {
		lines = append(lines, t.wordLag(statOf([]result.Number{s.PeakLag}))...)
	}

	// Rows from before 0.9.0 have these lengths instead.
	if impact.Exceeds(s.Slow.Length, down.Length) {
		lines = append(lines, unbroken(t.say(labelDegraded, wordExtent(s.Slow))))
	}
	if impact.Exceeds(s.Behind.Length, down.Length) {
		lines = append(lines, unbroken(t.say(labelLagging, wordExtent(s.Behind))))
	}
	return strings.Join(lines, "\n")
}

func wordExtent(e result.Extent) string {
	if e.Open {
		return summary.FormatSeconds(e.Length) + "+" + glue + "s"
	}
	return summary.FormatSeconds(e.Length) + glue + "s"
}

// wordChange words a change as an operator makes it. Earlier releases recorded only the goal of a migration.
func (l language) wordChange(r *result.Result, a result.Advice) string {
	switch {
	case !a.Action.IsZero():
		return l.in(a.Action)
	case a.Plan != nil:
		return l.in(a.Plan.Goal)
	}

	var changes []spelling.Change
	for _, set := range a.Set {
		changes = append(changes, spelling.Parse(strings.TrimPrefix(strings.TrimPrefix(set, r.System+"."), "*.")))
	}
	return l.in(spelling.Describe(r.Config.Set["version"], changes))
}

// wordConditions returns what stands below a row: why it is no fix, or else its cost. -v adds the details.
func (t *table) wordConditions(a result.Advice, above []result.Advice) (lines []string) {
	switch {
	case a.For == "" && impact.AddsLoss(a.Without, a.With):
		return []string{t.say("Not recommended: it brings a new or larger loss.")}
	case a.For == "":
		return []string{t.join(sentences, t.say("These recommended settings do not help here."), t.in(a.Note))}
	}

	var costs []string
	if a.Plan != nil {
		costs = append(costs, t.say("a migration"))
	}
	if a.Stuck {
		costs = append(costs, t.say("the cluster does not fully recover"))
	}
	for _, c := range a.Price {
		if c.Metric == "throughput" {
			costs = append(costs, t.say(labelThroughput)+" "+valueText(c.Metric, c.Before)+t.st.arrow+valueText(c.Metric, c.After))
		}
	}
	cost := t.join(semicolon, append(costs, t.selectTradeOffs(a, above)...)...)
	if !a.Note.IsZero() && a.Plan == nil && !t.o.Verbose { // a migration has the report's caveat
		cost = t.join(brackets, cost, t.say("-v has a note"))
	}
	if cost != "" {
		lines = append(lines, t.say("%s: %s.", labelCost, cost))
	}

	if t.o.Verbose {
		lines = append(lines, t.wordDetails(a)...)
	}
	return lines
}

// selectTradeOffs returns those of a change that are printed. The default report has only the first of a migration, which is that
// of its main change, and does not repeat those of the rows above.
func (t *table) selectTradeOffs(a result.Advice, above []result.Advice) []string {
	all := strings.Split(t.in(a.TradeOff), t.say(semicolon, "", ""))
	switch {
	case t.o.detailed() || a.TradeOff.IsZero():
		return all
	case a.Plan != nil:
		return all[:1]
	}

	own := sliceutil.Filter(all, func(clause string) bool {
		return !slices.ContainsFunc(above, func(other result.Advice) bool {
			return other.Plan == nil && strings.Contains(t.in(other.TradeOff), clause)
		})
	})
	if len(own) < len(all) {
		return append(own, t.say("the costs above"))
	}
	return own
}

// wordDetails has the note of a change, the vendor's pages on a migration, and the flags that run it.
func (t *table) wordDetails(a result.Advice) (lines []string) {
	if !a.Note.IsZero() {
		lines = append(lines, t.say(colon, labelNote, a.Note))
	}
	if a.Plan != nil && len(a.Plan.Links) > 0 {
		lines = append(lines, t.say(colon, labelDocs, strings.Join(a.Plan.Links, " ")))
	}

	var flags []string
	for _, set := range a.Set {
		flags = append(flags, t.whole("--set "+shell.Word(set), 6))
	}
	return append(lines, strings.Join(flags, " "))
}

// grid lays out the changes and their figures, with a function that prepares each text for the format.
func (reruns *rerunTable) grid(quote func(string) string) *layout.Table {
	g := &layout.Table{}
	for i, title := range reruns.Titles {
		g.Columns = append(g.Columns, column{Title: quote(title), Right: i > 0})
	}
	for _, row := range reruns.Rows {
		texts := sliceutil.Map(row.Cells, quote)
		g.Rows = append(g.Rows, layout.Row(texts...))
	}
	return g
}

func (t *table) printReruns(reruns *rerunTable) {
	if reruns == nil {
		return
	}
	const indent = "  "
	g := reruns.grid(keepUnits)
	g.Paint = func(s string) string { return t.st.paint(faint, s) }
	width := min(t.width, rerunsWidth) - len(indent)

	// The changes are broken between words here, since the grid would also break the name of a setting at its dots.
	// If the figures leave too little room, a change stands above them, and so does the title.
	room := width - measureFigures(g)
	above := make([]string, len(g.Rows))
	for i, row := range g.Rows {
		lines := layout.Wrap(row[0].Text, max(room, 1))
		row[0].Text = strings.Join(lines, "\n")
		isWide := slices.ContainsFunc(lines, func(line string) bool { return layout.Columns(line) > room })
		if isWide || (room < narrowestChange && len(lines) > 2) {
			above[i], row[0].Text = keepUnits(reruns.Rows[i].Cells[0]), ""
		}
	}
	t.line()
	if title := g.Columns[0].Title; layout.Columns(title) > room {
		t.line(indent, g.Paint(title))
		g.Columns[0].Title = ""
	}
	head, rows := g.Lines(width)
	for _, line := range head {
		t.line(indent, line)
	}
	for i, lines := range rows {
		t.paragraph(cell{text: indent}, cell{text: above[i]}, len(indent))
		for _, line := range lines {
			t.line(indent, line)
		}
		for _, text := range reruns.Rows[i].Below {
			t.paragraph(cell{text: indent + indent}, cell{keepUnits(text), faint}, 3*len(indent))
		}
	}
}

// measureFigures returns the width of a grid without its first column.
func measureFigures(g *layout.Table) int {
	const gap = 2
	figures := layout.Table{Columns: g.Columns[1:]}
	for _, row := range g.Rows {
		figures.Rows = append(figures.Rows, row[1:])
	}
	return gap + figures.Width()
}

// narrowestChange is the least width in which a long change is still easy to read.
const narrowestChange = 30

// rerunsWidth keeps the figures near their change on a wide terminal.
const rerunsWidth = 100

// markdownReruns has a further column for what stands below a row on a terminal.
func (t *table) markdownReruns(reruns *rerunTable) {
	if reruns == nil {
		return
	}
	g := reruns.grid(layout.Escape)
	g.Columns = append(g.Columns, column{})
	for i, row := range reruns.Rows {
		g.Rows[i] = append(g.Rows[i], layout.Cell{Text: layout.Escape(strings.Join(row.Below, "\n"))})
	}
	t.line()
	_ = g.Markdown(t) // the page remembers its first error
}

// showsMigration reports whether a table of the report has a migration that helps.
func (t *table) showsMigration() bool {
	return slices.ContainsFunc(t.s.systems, func(y *system) bool {
		return len(y.everySeed) > 0 && slices.ContainsFunc(listReruns(shownRun(y)), func(a result.Advice) bool { return a.Plan != nil && a.For != "" })
	})
}

// whatIf is the command that shows the first fix, or "" if there is none.
func (t *table) whatIf() string {
	for _, y := range t.s.systems {
		if r := shownRun(y); r != nil && len(r.Advice) > 0 {
			fix, seed := r.Advice[0], r.Seed
			if len(fix.Seeds) > 0 { // the first has the problem
				seed = fix.Seeds[0]
			}
			return t.commandWith(y.name, seed, fix.Set)
		}
	}
	return ""
}

// Explained returns the run of each system that a report explains. It shows the reruns of no other, so Explained suits runner.Options.AdviseOn.
func Explained(f *result.File) (runs []*result.Result) {
	for _, s := range sections(f) {
		for _, y := range s.systems {
			if len(y.everySeed) > 0 {
				runs = append(runs, shownRun(y))
			}
		}
	}
	return runs
}
