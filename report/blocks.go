package report

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/result"
)

// This file prints the block of each system, which package summary composes. Every format prints the same ones.

// block is that of a system in the report's language. Its fields are exported for the HTML template.
type block struct {
	// Seed names the run that it tells, if the report has several.
	Name, Seed, Setup string
	Lines             []blockLine
}

// blockLine is a text with the period or count that stands before it.
type blockLine struct{ Figure, Text string }

// allSeeds returns what package summary needs of a system that has a valid run.
func (y *system) allSeeds() summary.System {
	return summary.System{Chosen: shownRun(y), Runs: y.everySeed, HasInvalidRuns: len(y.valid()) < len(y.runs)}
}

// summarize returns the summary of a system that has a valid run.
func (y *system) summarize() *summary.Summary {
	if y.summary == nil {
		y.summary = new(summary.Compose(y.allSeeds()))
	}
	return y.summary
}

// blocks returns the block of each system that has a valid run. After the timelines, only what other seeds add is left to tell.
func (t *table) blocks(otherSeedsOnly bool) (list []block) {
	for _, y := range t.s.systems {
		if len(y.everySeed) == 0 {
			continue
		}

		told, sys := *y.summarize(), y.allSeeds()
		b := block{Name: y.name}
		if otherSeedsOnly {
			sys.OtherSeedsOnly = true
			told = summary.Compose(sys)
		} else if y.showsWorstSeed() {
			b.Seed = unbroken(t.say(labelSeed, sys.Chosen.Seed))
		}

		b.Setup = t.keep(told.Setup)
		for _, l := range slices.Concat(told.Lines, y.wordRanges()) {
			b.Lines = append(b.Lines, blockLine{Figure: t.keep(l.Figure), Text: t.keep(summary.WordSentence(l))})
		}
		if b.Setup != "" || len(b.Lines) > 0 {
			list = append(list, b)
		}
	}
	return list
}

// wordRanges returns the line with the ranges over the seeds, or none if these agree. With --seeds, it has the medians too.
func (y *system) wordRanges() []result.BlockLine {
	ranges := summary.WordRanges(y.allSeeds(), len(y.runs) > 1)
	if ranges.IsZero() {
		return nil
	}
	return []result.BlockLine{{Figure: i18n.Textf("%d seeds", len(y.everySeed)), What: ranges}}
}

// hasSetups reports whether the block of every system names its broker and version.
func (t *table) hasSetups() bool {
	return !slices.ContainsFunc(t.s.systems, func(y *system) bool {
		return len(y.everySeed) == 0 || summary.FindSetup(shownRun(y)).IsZero()
	})
}

// keep returns a text of a block in the report's style. No line breaks within a time or a flag.
func (t *table) keep(text result.Text) string {
	return strings.NewReplacer("–", t.st.dash, "≥", t.st.atLeast, "--seed ", unbroken("--seed ")).Replace(keepUnits(t.in(text)))
}

// printBlocks prints blocks, with the figures of all in one column.
func (t *table) printBlocks(list []block) {
	figures := 0
	for _, b := range list {
		for _, l := range b.Lines {
			figures = max(figures, layout.Columns(l.Figure))
		}
	}

	for _, b := range list {
		t.line()
		t.titled(t.join(brackets, b.Name, b.Seed), b.Setup, 2)
		for _, l := range b.Lines {
			t.printLine("  "+released(layout.Pad(l.Figure, figures, true)), l.Text)
		}
	}
}

func (t *table) printLine(label, text string) {
	t.paragraph(cell{label + "  ", faint}, cell{text: keepUnits(text)}, layout.Columns(label)+2)
}
