package report

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/result"
)

// This file prints the block of each system, which package summary composes. Every format prints the same ones.

// block is that of a system in the report's language, with its reruns. Its fields are exported for the HTML template.
type block struct {
	Name, Heading, Setup string
	Lines                []blockLine
	Reruns               *rerunTable
}

// blockLine is a text with the period or count that stands before it.
type blockLine struct{ Figure, Text string }

// allSeeds returns what package summary needs of a system that has a valid run.
func (y *system) allSeeds() summary.System {
	return summary.System{Chosen: shownRun(y), Runs: y.everySeed, NameSeeds: len(y.runs) > 1, HasInvalidRuns: len(y.valid()) < len(y.runs)}
}

// blocks returns the block of each system that has a valid run. The many cases of a matrix have only those with something to tell.
func (t *table) blocks(otherSeedsOnly bool) (list []block) {
	for _, y := range t.s.systems {
		if len(y.everySeed) == 0 {
			continue
		}

		sys := y.allSeeds()
		sys.OtherSeedsOnly = otherSeedsOnly
		told := summary.Compose(sys)
		if len(told.Lines) == 0 && (otherSeedsOnly || t.s.Case != nil) {
			continue
		}

		b := block{Name: y.name, Heading: t.keep(told.Heading), Setup: t.keep(told.Setup)}
		for _, l := range told.Lines {
			b.Lines = append(b.Lines, blockLine{Figure: t.keep(l.Figure), Text: t.keep(summary.WordSentence(l))})
		}
		if !otherSeedsOnly { // otherwise they follow the timeline
			b.Reruns = t.composeReruns(sys.Chosen)
		}
		list = append(list, b)
	}
	return list
}

// hasSetups reports whether the block of every system names its broker and version.
func (t *table) hasSetups() bool {
	return t.s.Case == nil && !slices.ContainsFunc(t.s.systems, func(y *system) bool {
		return len(y.everySeed) == 0 || summary.FindSetup(shownRun(y)).IsZero()
	})
}

// keep returns a text of a block in the report's style. No line breaks within a time or a flag.
func (t *table) keep(text result.Text) string {
	return strings.NewReplacer("–", t.st.dash, "--seed ", unbroken("--seed ")).Replace(keepUnits(t.in(text)))
}

// printBlocks prints blocks, with the figures of each in a column.
func (t *table) printBlocks(list []block) {
	for _, b := range list {
		t.line()
		t.titled(b.Name, b.Heading, 4)
		t.paragraph(cell{text: "  "}, cell{b.Setup, faint}, 2)

		figures := 0
		for _, l := range b.Lines {
			figures = max(figures, layout.Columns(l.Figure))
		}
		for _, l := range b.Lines {
			t.printLine("  "+released(layout.Pad(l.Figure, figures, true)), l.Text)
		}
		t.printReruns(b.Reruns)
	}
}

func (t *table) printLine(label, text string) {
	t.paragraph(cell{label + "  ", faint}, cell{text: keepUnits(text)}, layout.Columns(label)+2)
}
