package report

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/advice/migration"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/result"
)

// This file has the table of reruns, which says what the same faults do after a change. reruns_text.go words its rows.

// rerunRow is a system as it is, or a change of it.
type rerunRow struct {
	label    string
	isChange bool
	figures  summary.Row
	// below has what a reader must know before making the change.
	below []string
	// seeds are those of the figures. Early releases did not record them.
	seeds []uint64
}

// advisedRun returns the result that has the reruns of a system, or nil. That of a run with other seeds has them for all.
func (y *system) advisedRun() *result.Result {
	return impact.FindWorstRun(y.valid())
}

// listReruns returns one entry for each change of a system that was rerun, those that help first. Earlier releases kept some with other seeds.
func (y *system) listReruns() (list []result.Advice) {
	r := y.advisedRun()
	if r == nil {
		return nil
	}
	for _, run := range append([]*result.Result{r}, r.Spread.Explained()...) {
		for _, a := range slices.Concat(run.Advice, run.Rejected) {
			if !slices.ContainsFunc(list, func(other result.Advice) bool { return slices.Equal(other.Set, a.Set) }) {
				list = append(list, a)
			}
		}
	}
	return list
}

// isFix reports whether a change is offered. Earlier releases also offered some that do not recover.
func isFix(a result.Advice) bool { return a.For != "" && !a.Stuck }

// listRerunRows returns the rows of all systems. Only -v has the changes that are no fix.
func (t *table) listRerunRows() (rows []rerunRow) {
	for _, y := range t.s.systems {
		list := sliceutil.Filter(y.listReruns(), func(a result.Advice) bool { return isFix(a) || t.o.Verbose })
		if len(list) == 0 {
			continue
		}

		r := y.advisedRun()
		rows = append(rows, rerunRow{label: t.say(labelAsItIs, unbroken(y.name)), figures: readUnchanged(y, list[0])})
		for i, a := range list {
			rows = append(rows, rerunRow{label: t.labelChange(r, a), isChange: true, figures: readChanged(r, a), below: t.wordConditions(r, a, list[:i])})
		}
	}
	return rows
}

// isOfShownSeed reports whether the row of an entry is the shown seed. Before 0.9.0, it had the worst figures of all seeds.
func isOfShownSeed(a result.Advice) bool { return a.Shown != nil || !a.Rejection.IsZero() }

// readUnchanged returns the row with which the entries of a system compare.
func readUnchanged(y *system, a result.Advice) summary.Row {
	switch {
	case isOfShownSeed(a):
		return summary.ReadRun(shownRun(y))
	case hasWorstSeeds(a):
		return summary.ReadRerun(y.advisedRun(), a.Without)
	}
	return nil
}

// readChanged returns the row of an entry; nil if the change was given up before it had run with the shown seed.
func readChanged(r *result.Result, a result.Advice) summary.Row {
	switch {
	case a.Shown != nil:
		return summary.ReadRerun(r, *a.Shown)
	case hasWorstSeeds(a) && !isOfShownSeed(a):
		return summary.ReadRerun(r, a.With)
	}
	return nil
}

// hasWorstSeeds reports whether an entry has all figures of its runs. One of an early release has only those of its own metric.
func hasWorstSeeds(a result.Advice) bool {
	return isOfShownSeed(a) || len(a.Without.Harms) > 0 || a.Without.Writes != result.Service{} || a.Without.Reads != result.Service{}
}

// measureReruns returns the columns of the table.
func (t *table) measureReruns(rows []rerunRow) []measure {
	labels := measure{column: column{Title: t.titleReruns(rows)}}
	for _, row := range rows {
		label := cell{text: row.label}
		if !row.isChange {
			label.paint = strong
		}
		labels.cells = append(labels.cells, label)
	}

	all := []measure{labels}
	for _, c := range summary.Columns {
		if t.showsInReruns(c, rows) {
			all = append(all, t.fillColumn(c, sliceutil.Map(rows, func(row rerunRow) summary.Row { return row.figures })))
		}
	}
	return all
}

// titleReruns names the seeds of the rows. Earlier releases reran fewer seeds than a report has, and not always the shown one.
func (t *table) titleReruns(rows []rerunRow) string {
	seeds := slices.MaxFunc(rows, func(a, b rerunRow) int { return len(a.seeds) - len(b.seeds) }).seeds
	switch {
	case len(seeds) > 1:
		return t.say(brackets, labelWhatIf, t.say("worst of %d seeds", len(seeds)))
	case len(seeds) == 1 && !slices.Equal(seeds, t.s.seeds):
		return t.say(brackets, labelWhatIf, t.say(labelSeed, seeds[0]))
	}
	return t.say(labelWhatIf)
}

// showsInReruns reports whether the table has a column: the service, the failed sends, each loss that a row has, any other figure
// that a fix is for, and any notable count that a change clearly raises.
func (t *table) showsInReruns(c summary.Column, rows []rerunRow) bool {
	isTarget := slices.ContainsFunc(t.s.systems, func(y *system) bool {
		return y.advisedRun() != nil && slices.ContainsFunc(y.advisedRun().Advice, func(a result.Advice) bool { return a.For == c.Key })
	})
	switch {
	case isTarget || (c.IsFixed && c.Key != "peak_lag"): // the lag mostly follows the downtime
		return true
	case c.Harm.Harm == "":
		return false
	}

	var unchanged result.Number
	return slices.ContainsFunc(rows, func(row rerunRow) bool {
		n := row.figures[c.Key].Number
		if !row.isChange {
			unchanged = n
		}
		isRaised := n >= impact.Threshold(t.s.systems[0].runs[0], c.Harm.Metric) && impact.IsClearlyLess(unchanged, n)
		return isRaised || (n > 0 && (c.Harm.IsLoss() || c.Harm.Harm == result.HarmWaiting))
	})
}

// noteReruns returns the sentences below the table. They also stand in its place if no change has helped.
func (t *table) noteReruns() (notes []string) {
	var unhelped []string
	var hasMigration bool
	for _, y := range t.s.systems {
		list := y.listReruns()
		if len(list) > 0 && !slices.ContainsFunc(list, isFix) {
			unhelped = append(unhelped, unbroken(y.name))
		}
		hasMigration = hasMigration || slices.ContainsFunc(list, func(a result.Advice) bool { return isFix(a) && a.Plan != nil })
	}

	if hasMigration {
		notes = append(notes, t.say(migration.Caveat))
	}
	if hasMigration && !t.o.detailed() {
		notes[0] = t.join(sentences, notes[0], t.say("-v lists its changes and conditions."))
	}
	if len(unhelped) > 0 && !t.o.Verbose {
		notes = append(notes, t.say("No fix was found for %s. -v shows what was tried, and --what-if tests a change of yours.", t.list(unhelped)))
	}
	return notes
}

// printReruns prints the table, and the sentences below it.
func (t *table) printReruns() {
	rows, notes := t.listRerunRows(), t.noteReruns()
	if len(rows) > 0 {
		t.printRerunRows(rows)
	} else if len(notes) > 0 {
		t.line()
	}
	for _, text := range notes {
		t.paragraph(cell{}, cell{text: text}, 2)
	}
}

// printRerunRows prints the table. A label for which its figures leave no room stands above them.
func (t *table) printRerunRows(rows []rerunRow) {
	const indent = "  "
	all := t.measureReruns(rows)
	labels := &all[0]
	room := min(t.width, rerunsWidth) - t.measureWidth(all[1:]) - len(indent)

	above := make([]cell, len(rows))
	margins := make([]string, len(rows))
	for i, row := range rows {
		if row.isChange {
			margins[i] = indent
		}
		labels.cells[i].text = unbroken(margins[i] + row.label)
		if layout.Columns(labels.cells[i].text) > room {
			above[i], labels.cells[i] = cell{keepUnits(row.label), labels.cells[i].paint}, cell{}
		}
	}

	t.printColumns(all, func(i int, lines []string, isLast bool) {
		t.paragraph(cell{text: margins[i]}, above[i], len(margins[i]))
		t.lines(lines)
		for _, text := range rows[i].below {
			if isLast {
				t.paragraph(cell{text: indent + indent}, cell{keepUnits(text), faint}, 2*len(indent))
			}
		}
	})
}

// rerunsWidth keeps the figures near their change on a wide terminal.
const rerunsWidth = 100

// markdownReruns has a further column for what stands below a row on a terminal.
func (t *table) markdownReruns() {
	if rows := t.listRerunRows(); len(rows) > 0 {
		below := measure{cells: sliceutil.Map(rows, func(row rerunRow) cell { return cell{text: strings.Join(row.below, "\n")} })}
		t.markdownTable(append(t.measureReruns(rows), below))
	}
	for _, text := range t.noteReruns() {
		t.markdownParagraph(text)
	}
}

// whatIf is the command that shows the first fix, or "" if there is none.
func (t *table) whatIf() string {
	for _, y := range t.s.systems {
		if fixes := sliceutil.Filter(y.listReruns(), isFix); len(fixes) > 0 {
			seed := shownRun(y).Seed
			if fixes[0].Shown == nil && len(fixes[0].Seeds) > 0 { // the first has the problem
				seed = fixes[0].Seeds[0]
			}
			return t.commandWith(y.name, seed, fixes[0].Set)
		}
	}
	return ""
}

// Explained returns the run of each system whose reruns a report shows, so it suits runner.Options.AdviseOn.
func Explained(f *result.File) (runs []*result.Result) {
	for _, s := range sections(f) {
		for _, y := range s.systems {
			runs = sliceutil.AppendNew(runs, y.advisedRun())
		}
	}
	return runs
}
