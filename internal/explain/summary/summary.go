// Package summary composes the explanation of a system: its setup, what happened in one run and why, and what other seeds add.
// Reports, the web UI and served sessions print the same one. It reads only results, so a stored one gives the same explanation.
package summary

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

// System is the runs of one system.
type System struct {
	// Chosen is the run that a report shows. Runs has it and the other valid seeds, which may have only figures.
	Chosen *result.Result
	Runs   []*result.Result
	// NameSeeds says that the report has no single seed, so that a block has to name even that of Chosen.
	NameSeeds bool
	// HasInvalidRuns says that Runs lacks some seeds, because they prove nothing.
	HasInvalidRuns bool
	// OtherSeedsOnly leaves out what a timeline of Chosen has told.
	OtherSeedsOnly bool

	alone bool // other seeds may exist, but Runs lacks them
}

// Summary is a block with the runs behind it.
type Summary struct {
	result.Block
	// LongestWaits has the lines on the longest wait of each side, and Losses those on losses.
	LongestWaits, Losses []result.BlockLine
}

// composer holds the state of one call of Compose.
type composer struct {
	System
	Summary
	findings  []finding
	incidents []*result.Incident // those of Chosen that count
	waits     []*wait
	toldSeeds []uint64 // the other seeds whose wait has a line
}

// Compose returns the summary of a system.
func Compose(sys System) Summary {
	c := &composer{System: sys}
	c.findings = c.listFindings()

	own := sliceutil.Filter(c.findings, func(f finding) bool { return f.Run == c.Chosen })
	if !c.OtherSeedsOnly {
		c.Setup = FindSetup(c.Chosen)
		c.tellFailedOperations()
		c.tellWaits(sliceutil.Filter(own, func(f finding) bool { return f.incident != nil }))
		for _, f := range sliceutil.Filter(own, func(f finding) bool { return f.incident == nil }) {
			c.tellHarm(f)
		}
		c.tellSideEffects()
	}

	for _, f := range sliceutil.Filter(c.findings, func(f finding) bool { return f.Run != c.Chosen }) {
		if f.incident == nil {
			c.tellHarm(f)
		} else {
			c.tellOtherWait(f)
		}
	}
	c.tellWorseSeeds()
	c.Heading = i18n.Typeset(c.wordHeading())
	return c.Summary
}

// ComposeAlone returns the explanation of a single run. Its heading claims nothing about other seeds.
func ComposeAlone(r *result.Result) *result.Block {
	s := Compose(System{Chosen: r, Runs: []*result.Result{r}, alone: true})
	return &s.Block
}

// FindSetup returns the line that describes the system of a run. It is zero if the result has no timeline.
func FindSetup(r *result.Result) (setup result.Text) {
	if len(r.Story) > 0 && r.Story[0].Kind == result.MomentScene {
		return r.Story[0].Text
	}
	return setup
}

// finding is a harm that the block accounts for. If it is a wait, incident is the longest of its kind.
type finding struct {
	impact.Finding
	incident *result.Incident
}

// ListFindings returns what the explanation of a run and its other seeds accounts for, each with a run that has its causes.
func ListFindings(chosen *result.Result, runs []*result.Result) (list []impact.Finding) {
	sys := System{Chosen: chosen, Runs: runs}
	for _, f := range sys.listFindings() {
		list = append(list, f.Finding)
	}
	return list
}

// listFindings returns the notable harms, and those on which an expectation fails.
func (sys *System) listFindings() (list []finding) {
	for _, selected := range impact.Select(sys.Chosen, sys.Runs) {
		f := finding{Finding: selected}
		if whole := sys.findExplained(f.Run); f.Measure(whole) > 0 || f.Open {
			f.Run = whole
		}
		if f.Open {
			f.incident = impact.FindOpen(f.Run, f.Side)
		} else if f.Harm == "" {
			f.incident = impact.FindLongest(f.Run, f.Side, f.Kind)
		}
		list = append(list, f)
	}

	for _, failed := range listFailed(sys.Chosen) {
		i := slices.IndexFunc(list, func(f finding) bool {
			return !f.Open && f.Harm == failed.Harm && f.Side == failed.Side && f.Kind == failed.Kind
		})
		if i < 0 {
			list = append(list, failed)
		} else {
			list[i] = failed
		}
	}
	return slices.DeleteFunc(list, func(f finding) bool { return sys.OtherSeedsOnly && f.Run == sys.Chosen })
}

// findExplained returns the run with the same seed that has causes, if there is one.
func (sys *System) findExplained(r *result.Result) *result.Result {
	for _, whole := range sys.Chosen.Spread.Explained() {
		if whole.Seed == r.Seed {
			return whole
		}
	}
	return r
}

// addLine adds a line on a run, and returns it. That of another seed stands under its flag.
func (c *composer) addLine(r *result.Result, line result.BlockLine) result.BlockLine {
	if r != c.Chosen {
		line.What = i18n.Chain(comma, line.Figure, line.What)
		line.Figure = wordSeed(r)
	}
	c.Lines = append(c.Lines, line)
	return line
}

// tellFailedOperations tells the commands that did not succeed. One that fails halfway can be the cause of all that follows.
func (c *composer) tellFailedOperations() {
	failed := sliceutil.Filter(c.Chosen.Operations, func(o result.Operation) bool { return !o.OK })
	for _, o := range failed[:min(len(failed), maxReasons)] {
		what := i18n.Textf("the operation %s did not succeed", o.Do)
		if len(o.Hosts) > 0 {
			what = i18n.Textf("the operation %s on %s did not succeed", o.Do, ListNames(o.Hosts))
		}
		c.addLine(c.Chosen, result.BlockLine{Figure: wordPeriod([2]result.Number{o.At, o.At}), What: what, Cause: o.AnswerText()})
	}

	if n := len(failed) - maxReasons; n > 0 {
		what := i18n.Pluralf(n, "%d more operation did not succeed; see --timeline", "%d more operations did not succeed; see --timeline", n)
		c.addLine(c.Chosen, result.BlockLine{What: what})
	}
}
