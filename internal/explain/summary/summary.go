// Package summary composes the block of a system: what happened to it on all its seeds, and why. Reports, the page and
// served sessions print the same blocks. It reads only results, so a stored one gives the same block.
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
	// OtherSeedsOnly leaves out what a timeline of Chosen has told.
	OtherSeedsOnly bool
}

// Summary is a block with the runs behind it.
type Summary struct {
	result.Block
	// Targets are the harms that get a fix.
	Targets []impact.Finding
	// LongestWaits has the lines on the longest wait of each side, and Losses those on losses.
	LongestWaits, Losses []result.BlockLine

	findings []finding
}

// composer holds the state of one call of Compose.
type composer struct {
	System
	Summary
	incidents []*result.Incident // those of Chosen that count
	waits     []*wait
	origins   []result.Text // the faults that a line has named
}

// Compose returns the summary of a system. Its heading is zero if nothing notable happened.
func Compose(sys System) Summary {
	c := &composer{System: sys}

	var harms []finding
	var own []*result.Incident // the longest of each kind that needs a cause
	c.findings = c.listFindings()
	for _, f := range c.findings {
		if f.Main {
			c.Targets = append(c.Targets, f.Finding)
		}
		if f.incident != nil && f.Run == c.Chosen {
			own = append(own, f.incident)
		} else {
			harms = append(harms, f)
		}
	}

	if len(own) > 0 {
		c.tellWaits(own)
	}
	for _, f := range sliceutil.Filter(harms, func(f finding) bool { return f.incident == nil }) {
		c.tellHarm(f)
	}
	c.tellOtherWaits(sliceutil.Filter(harms, func(f finding) bool { return f.incident != nil }))
	c.Heading = c.wordHeading(harms)
	return c.Summary
}

// ComposeAlone returns the block of a single run, or nil if it has nothing to tell.
func ComposeAlone(r *result.Result) *result.Block {
	if s := Compose(System{Chosen: r, Runs: []*result.Result{r}}); !s.Heading.IsZero() {
		return &s.Block
	}
	return nil
}

// finding is a harm that the block accounts for. If it is a wait, incident is the longest of its kind.
type finding struct {
	impact.Finding
	incident *result.Incident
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

// nameSeed returns the flag that repeats a run, unless the reader takes its seed for granted.
func (sys *System) nameSeed(r *result.Result) result.Text {
	if r == sys.Chosen && !sys.NameSeeds {
		return result.Text{}
	}
	return wordSeed(r)
}

func (c *composer) addLine(figure result.Text, what i18n.Msg, cause result.Text) {
	c.Lines = append(c.Lines, result.BlockLine{Figure: figure, What: what.Text(), Cause: cause})
}
