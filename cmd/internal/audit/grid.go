package audit

import (
	"slices"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/result"
)

// failureTable builds the grid of a cluster's failures.
type failureTable struct {
	grid
	translator
	fixed       bool // a fix was simulated
	unconfirmed bool // without the fixes, producers wait for no acknowledgement
}

// failureGridOf shows the downtime and the loss of every failure, and what all fixes together make of them.
func failureGridOf(c *auditrecord.Cluster, t translator) grid {
	g := failureTable{translator: t, unconfirmed: c.Unconfirmed}
	g.fixed = slices.ContainsFunc(c.Findings, func(f auditrecord.Finding) bool {
		return !f.After.IsZero() && f.Plan == nil && ruleOf(f.ID).basis == simulated
	})
	g.Title, g.Header = t.say("Downtime by failure"), []string{t.say("failure"), t.say("writes"), t.say("reads"), t.say("loss")}
	if g.fixed {
		g.Title = t.say("Downtime by failure: now -> with all fixes")
	}
	var worse []result.Text
	for i := range c.Events {
		e := &c.Events[i]
		if e.ID == healthyID && e.Found && (!e.Unplayed.IsZero() || larger(e.Writes, e.Reads) == 0) {
			continue // the finding tells it: clients cannot start, or the files show a fault that the simulation does not have
		}
		g.addRow(e)
		if g.fixed && !g.unnoticed(e) && isLengthened(e) {
			worse = append(worse, e.Text)
		}
	}
	if len(worse) > 0 {
		g.Legend = append(g.Legend, t.say("Trade-off: the fixes lengthen the downtime of these failures: %s", i18n.Join(worse, "; ")))
	}
	return g.grid
}

func (g *failureTable) explain(mark i18n.Msg) { g.Legend = sliceutil.AppendNew(g.Legend, g.say(mark)) }

// unnoticed reports whether producers kept sending messages that were lost, so that their downtime says nothing.
func (g *failureTable) unnoticed(e *auditrecord.Event) bool {
	return g.unconfirmed && e.Lost && !e.Expired && !e.Writes.IsNever()
}

func (g *failureTable) addRow(e *auditrecord.Event) {
	name, cells := g.in(e.Text), g.figures(e.Downtime, e.Lost, e.Expired, e.Unplayed)
	if g.unnoticed(e) {
		cells[0] = g.say("unnoticed")
		g.explain("unnoticed: producers wait for no acknowledgement, so an outage shows as loss and not as downtime")
	}
	if e.Inherent {
		name += layout.Glue + "*"
		g.explain("* no finding: this failure calls for monitoring or for servers elsewhere, not for a setting")
	}
	for k, after := range g.figures(e.DowntimeAfter, e.LostAfter, e.ExpiredAfter, e.UnplayedAfter) {
		if g.fixed && after != cells[k] {
			cells[k] += " -> " + after
		}
	}
	if e.LossOnly && e.Unplayed.IsZero() {
		cells[0], cells[1] = "-", "-"
		g.explain("- a safe cluster makes clients wait in this failure, so only loss counts")
	}
	g.Rows = append(g.Rows, append([]string{name}, cells...))
}

// figures returns the cells for writes, reads and loss.
func (g *failureTable) figures(downtime result.Downtime, lost, expired bool, unplayed result.Text) []string {
	if !unplayed.IsZero() {
		g.explain("? could not be simulated")
		return []string{"?", "?", "?"}
	}
	cells := []string{g.downtime(downtime.Writes), g.downtime(downtime.Reads), g.say("no")}
	if expired {
		cells[2] = g.say("expired")
	} else if lost {
		cells[2] = g.say("yes")
	}
	return cells
}

// isLengthened reports whether the fixes add more than ten seconds to the downtime of an event.
func isLengthened(e *auditrecord.Event) bool {
	if e.LossOnly || !e.Unplayed.IsZero() {
		return false
	}
	longer := func(before, after result.Number) bool {
		return !before.IsNever() && after.Cmp(before+result.Int(10)) > 0
	}
	return longer(e.Downtime.Writes, e.DowntimeAfter.Writes) || longer(e.Downtime.Reads, e.DowntimeAfter.Reads)
}
