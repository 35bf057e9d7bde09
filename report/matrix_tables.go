package report

import (
	"slices"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/result"
)

// This file words the outcomes of a matrix, in a table for each kind of figure.

// The tones of an entry.
const (
	toneShort = "short"
	toneLong  = "long"
	toneStuck = "stuck"
	toneLost  = "lost"
)

// From these percentages of late messages on, an entry has the tones short and long.
var someLate, manyLate = result.Int(1), result.Int(20)

func (t *table) addTables(m *Matrix) {
	for _, show := range []result.Show{result.ShowDowntime, result.ShowLoss, result.ShowRate} {
		part := MatrixTable{Show: show, Columns: m.selectColumns(show), Entries: make([][]MatrixEntry, len(m.Rows))}
		if len(part.Columns) == 0 {
			continue
		}

		for i := range m.Rows {
			for _, k := range part.Columns {
				part.Entries[i] = append(part.Entries[i], t.wordEntry(m, i, k, show))
			}
		}

		switch show {
		case result.ShowDowntime:
			t.describeAvailability(m, &part)
		case result.ShowLoss:
			t.describeLosses(&part)
		default:
			t.describePriceTable(m, &part)
		}
		m.Tables = append(m.Tables, part)
	}
}

// selectColumns returns the cases of a table. Cases that show losses have that table to themselves, because their consumers usually
// start late, and a 0 beside them could mean only that a message was read in time. Without such cases, it has those that lose messages.
func (m *Matrix) selectColumns(show result.Show) (columns []int) {
	takesLosers := show == result.ShowLoss && !m.shows(result.ShowLoss)
	for k, column := range m.Columns {
		loses := slices.ContainsFunc(m.listOutcomes(k), func(o *outcome) bool { return o.undelivered > 0 })
		hasColumn := selectTable(column.Show) == show && !m.isSecondRate(k)
		if hasColumn || (takesLosers && loses) {
			columns = append(columns, k)
		}
	}
	return columns
}

func (t *table) describeAvailability(m *Matrix, part *MatrixTable) {
	var slos, lengths []result.Number
	for _, o := range m.listOutcomes(part.Columns...) {
		for _, r := range o.valid() {
			lengths = append(lengths, r.Window[1])
			if r.Ledger != nil {
				slos = append(slos, r.Ledger.SLO)
			}
		}
	}

	slo := t.say("the SLO")
	slos = slices.Compact(slos)
	if len(slos) == 1 && slos[0] > 0 {
		slo = t.say("%s s", slos[0].String())
	}
	part.Heading = t.say("Availability")
	part.Hint = t.say("share of writes or of reads done within %s, whichever is lower, on the worst seed", slo)

	// The same outage is a smaller share of a longer run, so a milder failure can have the lower figure.
	if len(slices.Compact(slices.Clone(lengths))) > 1 {
		shortest, longest := slices.Min(lengths), slices.Max(lengths)
		part.Notes = append(part.Notes, t.say("Compare only within a column: the runs last from %s to %s s.", shortest.String(), longest.String()))
	}
}

func (t *table) describeLosses(part *MatrixTable) {
	part.Heading, part.Hint = t.say("Acknowledged messages lost or skipped"), t.say("on the worst seed")
	if slices.ContainsFunc(slices.Concat(part.Entries...), func(e MatrixEntry) bool { return e.Note != "" }) {
		part.Notes = append(part.Notes, t.say("Simulation only: tests on real brokers have not shown this loss."))
	}
}

func (t *table) wordEntry(m *Matrix, row, column int, show result.Show) (e MatrixEntry) {
	o := m.outcomes[row][column]
	switch {
	case o == nil:
		return MatrixEntry{Text: t.say("n/a")}
	case len(o.everySeed) == 0:
		e.Text = t.say("invalid run")
	case show == result.ShowLoss:
		e = t.wordLoss(o)
		if m.isOnlySimulated(row, column) {
			e.Note = t.say(labelOnlySimulated)
		}
	case show == result.ShowRate:
		e = t.wordPrice(o.price)
	default:
		e = t.wordAvailabilityEntry(o)
	}

	e.Seed = o.seeds[show]
	return e
}

// wordAvailabilityEntry has no figure for a run that did not recover, because that would tell only how long the run went on.
func (t *table) wordAvailabilityEntry(o *outcome) MatrixEntry {
	switch {
	case o.service.Unrecovered:
		return MatrixEntry{Text: t.say(labelUnrecovered), Tone: toneStuck}
	case !impact.HasAvailability(o.worst, result.WriteSide) && !impact.HasAvailability(o.worst, result.ReadSide):
		return MatrixEntry{Text: "-"}
	}

	e := MatrixEntry{Value: result.Int(100) - o.service.Unavailable}
	e.Text = summary.FormatPercent(e.Value) + "%"
	switch late := o.service.Unavailable; {
	case late >= manyLate:
		e.Tone = toneLong
	case late >= someLate:
		e.Tone = toneShort
	}
	return e
}

func (t *table) wordLoss(o *outcome) MatrixEntry {
	if o.undelivered == 0 {
		return MatrixEntry{Text: "0"}
	}

	e := MatrixEntry{Value: result.Int(o.undelivered), Tone: toneLost}
	e.Text = plainNumber(e.Value, 0)
	if slices.ContainsFunc(o.everySeed, func(r *result.Result) bool { return r.Metrics["lost"] == e.Value && r.Metrics["acked"] == e.Value }) {
		e.Text = t.say("all %[1]s", e.Text)
	}
	return e
}
