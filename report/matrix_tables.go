package report

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

// This file words the outcomes of a matrix, in a table for each question.

// The tones of an entry.
const (
	toneShort = "short"
	toneLong  = "long"
	toneStuck = "stuck"
	toneLost  = "lost"
)

// A failover of any kind has a brief outage. A long one takes more than the detection of a crash.
var briefOutage, longOutage = result.Int(3), result.Int(15)

func (t *table) addTables(m *Matrix) {
	for _, show := range []result.Show{result.ShowDowntime, result.ShowLoss, result.ShowRate} {
		part := MatrixTable{Show: show, Entries: make([][]MatrixEntry, len(m.Rows))}
		for k, column := range m.Columns {
			loses := slices.ContainsFunc(m.listOutcomes(k), func(o *outcome) bool { return o.undelivered > 0 })
			hasColumn := selectTable(column.Show) == show && !m.isSecondRate(k)
			if hasColumn || (show == result.ShowLoss && loses) {
				part.Columns = append(part.Columns, k)
			}
		}
		if len(part.Columns) == 0 {
			continue
		}

		for i, row := range m.outcomes {
			for _, k := range part.Columns {
				e := t.wordEntry(row[k], show)
				if show == result.ShowRate && m.isSecondRate(k+1) && row[k+1] != nil {
					e.Note = t.say(colon, m.Columns[k+1].Label, t.wordEntry(row[k+1], show).Text)
				}
				part.Entries[i] = append(part.Entries[i], e)
			}
		}

		part.Question, part.Hint = t.askQuestion(m, part)
		m.Tables, m.Legend = append(m.Tables, part), append(m.Legend, t.join(brackets, part.Question, part.Hint))
	}
}

// isSecondRate reports whether a case measures a rate again, for one of the systems of the case before it. Its column would be
// nearly empty, so its figure goes into that system's cell.
func (m *Matrix) isSecondRate(k int) bool {
	if k == 0 || k == len(m.Columns) || m.Columns[k].Show != result.ShowRate || m.Columns[k-1].Show != result.ShowRate {
		return false
	}
	hasBoth := func(row []*outcome) bool { return row[k] != nil && row[k-1] != nil }
	return len(m.listOutcomes(k)) == 1 && len(m.listOutcomes(k-1)) > 1 && slices.ContainsFunc(m.outcomes, hasBoth)
}

func (t *table) askQuestion(m *Matrix, part MatrixTable) (question, hint string) {
	switch part.Show {
	case result.ShowLoss:
		return t.say("How many acknowledged messages never arrive?"), ""
	case result.ShowRate:
		return t.askForPrice(m)
	}

	outcomes := m.listOutcomes(part.Columns...)
	hint = t.say("all outages together")
	if slices.ContainsFunc(outcomes, func(o *outcome) bool { return hitsSomeLonger(o.downtime) }) {
		hint = t.say("longest outage of all producers or consumers / all outages together")
	}
	return t.say("How long are clients down?"), hint
}

// hitsSomeLonger reports whether some clients were down for clearly longer than all of them.
func hitsSomeLonger(d impact.Downtime) bool {
	if open := max(d.OpenWrites, d.OpenReads); open > impact.None {
		return open == impact.Some
	}
	if d.IsStuck() {
		return max(d.Writes, d.Reads) == impact.Some
	}

	last, all := roundToSeconds(d.Total), roundToSeconds(d.Stopped) // as the cell prints them
	return last >= briefOutage && last > all && impact.Exceeds(d.Total, d.Stopped)
}

func roundToSeconds(n result.Number) result.Number {
	second := result.Int(1)
	return (n + second/2) / second * second
}

func (t *table) wordEntry(o *outcome, show result.Show) (e MatrixEntry) {
	switch {
	case o == nil:
		return MatrixEntry{Text: t.say("n/a")}
	case len(o.everySeed) == 0:
		e.Text = t.say("invalid run")
	case show == result.ShowLoss:
		e = t.wordLoss(o)
	case show == result.ShowRate:
		e = t.wordPrice(o.price)
	default:
		e = t.wordDowntime(o)
	}

	e.Seed = o.seeds[show]
	return e
}

func (t *table) wordDowntime(o *outcome) MatrixEntry {
	d := o.downtime
	e := MatrixEntry{Text: t.wordOutage(d), Value: d.Total}

	switch slow := t.wordSlowService(o); {
	case d.IsStuck():
		e.Tone = toneStuck
	case d.Longest.Open || d.Total >= longOutage:
		e.Tone = toneLong
	case d.Total >= briefOutage:
		e.Tone = toneShort
	case slow != "":
		e.Text, e.Tone = t.join(comma, e.Text, slow), toneShort
	}
	return e
}

// wordOutage is "9 / 30 s", or one figure if that says as much.
func (t *table) wordOutage(d impact.Downtime) string {
	if hitsSomeLonger(d) {
		return t.wordStop(d) + " / " + t.wordTotal(d)
	}
	return t.wordTotal(d)
}

// wordStop tells for how long all producers or all consumers were down. A plain figure shares the unit of the one that follows it.
func (t *table) wordStop(d impact.Downtime) string {
	switch seconds := d.Stopped.Fixed(0); {
	case d.StoppedAtEnd:
		return t.say("over %s s", seconds)
	case d.IsStuck():
		return t.say("%s s", seconds)
	default:
		return seconds
	}
}

// wordTotal tells the downtime: the sum of the outages of any client.
func (t *table) wordTotal(d impact.Downtime) string {
	switch {
	case d.OpenWrites+d.OpenReads > impact.None:
		return t.nameSide(d.OpenWrites, d.OpenReads, labelUnrecovered)
	case d.IsStuck():
		return t.nameSide(d.Writes, d.Reads, labelUntilRepair)
	case d.Longest.Open:
		return t.say("over %s s", d.Total.Fixed(0))
	}
	return t.say("%s s", d.Total.Fixed(0))
}

// nameSide puts the side on which more clients were down before the end of their downtime.
func (t *table) nameSide(writes, reads impact.Reach, end i18n.Msg) string {
	switch {
	case writes > reads:
		return t.say(colon, labelWrites, end)
	case reads > writes:
		return t.say(colon, labelReads, end)
	}
	return t.say(end)
}

// wordSlowService tells why a cell without downtime is not healthy; "" if it is.
func (t *table) wordSlowService(o *outcome) string {
	lasts := func(side result.Side, kind result.IncidentKind) bool {
		f := impact.Figure{Side: side, Kind: kind}
		return f.Measure(f.FindWorst(o.everySeed)) >= briefOutage
	}

	switch {
	case slices.ContainsFunc(o.everySeed, impact.FigureOf(result.HarmWeak).IsNotable):
		return t.say("weak acks")
	case slices.ContainsFunc(o.everySeed, impact.FigureOf(result.HarmFailed).IsNotable):
		return t.say("sends fail")
	case lasts(result.WriteSide, result.Degraded) || lasts(result.ReadSide, result.Degraded):
		return t.say("but slow")
	case lasts(result.ReadSide, result.Lagging):
		return t.say("reads lag")
	}
	return ""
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
