// Package summary composes what is told of a system: its row of the table, its setup, what happened in one run and why, and what other
// seeds add. Reports, the web UI and served sessions only draw that. It reads only results, so a stored one gives the same words.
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
	// HasInvalidRuns says that Runs lacks some seeds, because they prove nothing.
	HasInvalidRuns bool
	// OtherSeedsOnly leaves out what a timeline of Chosen has told.
	OtherSeedsOnly bool

	alone bool // other seeds may exist, but Runs lacks them
}

// Summary is a block, and some of its parts on their own.
type Summary struct {
	result.Block
	// Messages is the part of the heading that says what became of the messages. IsLossFree says that it is "no message was lost".
	Messages   result.Text
	IsLossFree bool
	// Waits has the lines on the longest outage or slow service of each kind with its main cause, and Losses those on losses.
	Waits, Losses []result.BlockLine
}

// composer holds the state of one call of Compose.
type composer struct {
	System
	Summary
	told []*period // the outages and the slow service that have a line
}

// Compose returns the summary of a system.
func Compose(sys System) Summary {
	c := &composer{System: sys}
	findings := c.listFindings()

	if !c.OtherSeedsOnly {
		own := sliceutil.Filter(findings, func(f finding) bool { return f.Run == c.Chosen })
		c.Setup = FindSetup(c.Chosen)
		waits := c.listWaitLines(own)
		c.tellInOrder(listFaultLines(c.Chosen, c.listCauses()), waits)
		c.tellFinalReason(c.Chosen)
		for _, f := range sliceutil.Filter(own, func(f finding) bool { return f.incident == nil }) {
			c.tellHarm(f)
		}
		c.tellDeliveredAnyway()
	}

	for _, f := range sliceutil.Filter(findings, func(f finding) bool { return f.Run != c.Chosen }) {
		if f.incident == nil {
			c.tellHarm(f)
		} else {
			c.tellOpenOutage(f)
		}
	}
	c.wordHeading()
	for _, lines := range [][]result.BlockLine{c.Lines, c.Waits, c.Losses} {
		for i, l := range lines {
			lines[i].What, lines[i].Cause = i18n.Typeset(l.What), i18n.Typeset(l.Cause)
		}
	}
	return c.Summary
}

// timedLine is a line, and the time at which its period begins.
type timedLine struct {
	result.BlockLine
	at result.Number
}

// tellInOrder adds lines in the order of time. A wait can begin just before its fault, with a message that was under way.
func (c *composer) tellInOrder(faults, waits []timedLine) {
	for i := range faults {
		if !faults[i].at.IsNever() {
			faults[i].at -= second
		}
	}
	for _, line := range slices.SortedStableFunc(slices.Values(slices.Concat(faults, waits)), func(a, b timedLine) int { return a.at.Cmp(b.at) }) {
		c.Lines = append(c.Lines, line.BlockLine)
	}
}

// ComposeAlone returns the explanation of a single run, with its row of the table. Its heading claims nothing about other seeds.
func ComposeAlone(r *result.Result) *result.Block {
	s := Compose(System{Chosen: r, Runs: []*result.Result{r}, alone: true})
	s.Row = WordRow(r)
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

// ListFindings returns what the explanation of a run and its other seeds accounts for.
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

// addLine adds a line on a run, and returns it. That of another seed stands under its flag.
func (c *composer) addLine(r *result.Result, line result.BlockLine) result.BlockLine {
	if r != c.Chosen {
		line.What = i18n.Chain(comma, line.Figure, line.What)
		line.Figure = wordSeed(r)
	}
	c.Lines = append(c.Lines, line)
	return line
}
