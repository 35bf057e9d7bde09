package report

import (
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/internal/text/layout"
	"github.com/mqsim/mqsim/result"
)

// The table of results has one row for each system: the worst incident of each side, and the harm to messages.

// measure is a column with the cells of all systems.
type measure struct {
	column
	cells []cell
	// minor is set for a column that may be left out for lack of room: it has the largest count in it.
	minor *result.Number
}

// unsent stands for the failed messages that were never sent, which have a column of their own.
const unsent result.HarmKind = result.Unsent

// expired stands for the lost messages that a TTL, a length limit or retention removed.
const expired result.HarmKind = "expired"

// harmColumns are the kinds of harm, with the metric that stands in for them in a result without a ledger.
var harmColumns = []struct {
	kind   result.HarmKind
	title  i18n.Msg
	metric string
	paint  paint
}{
	{result.HarmLost, labelLost, "lost", bad},
	{expired, labelExpired, "", bad},
	{result.HarmSkipped, labelSkipped, "skipped", bad},
	{result.HarmCorrupted, labelCorrupted, "corrupted", bad},
	{result.HarmPhantom, labelPhantom, "phantom", bad},
	{result.HarmFailed, labelFailed, "given_up", bad},
	{unsent, labelUnsent, "", bad},
	{result.HarmUnknown, labelUnknown, "", plain},
	{result.HarmWeak, labelWeak, "", plain},
	{result.HarmWaiting, labelUnread, "", plain},
	{result.HarmDuplicate, labelDuplicated, "duplicates", plain},
	{result.HarmReordered, labelReordered, "reordered", plain},
}

// The lengths of the curve at the end of a row.
const minCurve, maxCurve = 9, 40

// results prints the table. Harms to a few messages give way to the curve, as the timelines tell them too. Other
// columns that do not fit go to a second table.
func (t *table) results() {
	all, notes := t.measures(), t.footnotes()
	var omitted []string
	for t.beside(all).Width()+2+minCurve > t.width {
		least := -1
		for i, m := range all {
			if m.minor != nil && (least < 0 || *m.minor < *all[least].minor) {
				least = i
			}
		}
		if least < 0 {
			break
		}
		if *all[least].minor > 0 {
			omitted = append(omitted, t.oneLine(all[least].Title))
		}
		all = slices.Delete(all, least, least+1)
	}
	if len(omitted) > 0 {
		notes = append(notes, t.say("These counts are small and are listed only below: %s.", t.list(omitted)))
	}
	for rest := all[1:]; len(rest) > 0; {
		n := len(rest)
		for n > 1 && t.beside(slices.Concat(all[:1], rest[:n])).Width() > t.width {
			n--
		}
		shown := slices.Concat(all[:1], rest[:n])
		if rest = rest[n:]; len(rest) == 0 && !t.o.Verbose {
			if room := min(t.width-t.beside(shown).Width()-2, maxCurve); room >= minCurve {
				shown = append(shown, t.curves(room)...)
			}
		}
		t.line()
		t.table(t.beside(shown), "", t.width)
	}
	for _, note := range notes {
		t.paragraph(cell{}, cell{note, faint}, 2)
	}
}

// beside makes a table of columns. Titles of one line stand in the lower line of the head.
func (t *table) beside(all []measure) *layout.Table {
	cols, rows := make([]column, len(all)), make([][]cell, len(t.s.systems))
	tall := slices.ContainsFunc(all, func(m measure) bool { return strings.Contains(m.Title, "\n") })
	for i, m := range all {
		if cols[i] = m.column; tall && !strings.Contains(m.Title, "\n") {
			cols[i].Title = glue + "\n" + m.Title
		}
		for j, c := range m.cells {
			rows[j] = append(rows[j], c)
		}
	}
	return gridOf(t.st, cols, rows)
}

// measure makes a column. A system without a valid run has no figures.
func (t *table) measure(title string, right bool, value func(y *system) cell) measure {
	m := measure{column: column{Title: title, Right: right}}
	for _, y := range t.s.systems {
		c := cell{text: "-"}
		if len(y.valid()) > 0 {
			c = value(y)
		}
		m.cells = append(m.cells, c)
	}
	return m
}

func (t *table) names() measure {
	m := measure{column: column{Title: t.say(labelSystem)}}
	for _, y := range t.s.systems {
		m.cells = append(m.cells, cell{unbroken(y.name), strong})
	}
	return m
}

// measures are the columns of the results: both sides, every harm that any system has, and the metrics that the
// scenario's expectations are about.
func (t *table) measures() []measure {
	all := []measure{
		t.names(),
		t.measure(t.say(labelWrites), false, func(y *system) cell { return t.serviceCell(y, result.WriteSide) }),
		t.measure(t.say(labelReads), false, func(y *system) cell { return t.serviceCell(y, result.ReadSide) }),
	}
	for i, y := range t.s.systems {
		if len(y.valid()) == 0 {
			all[1].cells[i] = cell{t.say(labelInvalid), loud}
		}
	}
	for _, h := range harmColumns {
		count := func(y *system) stat { return y.over(harmOf(h.kind, h.metric)) }
		occurs := slices.ContainsFunc(t.s.systems, func(y *system) bool { return count(y).max > 0 })
		if occurs || h.kind == result.HarmLost || h.kind == result.HarmFailed {
			m := t.measure(t.say(h.title), true, func(y *system) cell { return t.countCell(count(y), h.paint) })
			if most, few := t.s.few(count); few && (h.paint == plain || h.kind == result.HarmFailed || h.kind == unsent) {
				m.minor = &most
			}
			all = append(all, m)
		}
	}
	for _, name := range t.s.asked() {
		all = append(all, t.measure(name, true, func(y *system) cell {
			s := y.stat(name)
			if s.n == 0 {
				return cell{text: "-"}
			}
			lo, hi := tableValue(name, s.min), tableValue(name, s.max)
			return cell{text: tableValue(name, s.median) + spread(lo, hi, lo+t.st.dash+hi)}
		}))
	}
	return all
}

// few returns the largest count of any system, and whether it is below one percent of the messages everywhere and is
// also told in the timelines.
func (s *section) few(count func(*system) stat) (most result.Number, few bool) {
	few = true
	for _, y := range s.systems {
		n := count(y).max
		told := len(y.runs) == 1 && y.runs[0].Ledger != nil
		most, few = max(most, n), few && (n == 0 || told && n < result.Int(y.runs[0].Ledger.Writes.Due)/100)
	}
	return most, few
}

// tableValue is valueText with separators in counts, like the other columns.
func tableValue(metric string, v result.Number) string {
	if m, _ := result.LookupMetric(metric); m.Unit == result.UnitCount && v >= result.Int(1000) {
		return figure(metric, v)
	}
	return valueText(metric, v)
}

// dropping measures the longest period in which messages were acknowledged and dropped, if that exceeds the SLO.
func dropping(r *result.Result) (longest result.Number, ok bool) {
	if r.Ledger == nil {
		return 0, false
	}
	for _, h := range r.Harms {
		length := h.Last - h.First
		switch {
		case h.Kind != result.HarmLost:
			continue
		case h.Cause == "process-buffer" && h.Unconfirmed():
			length = blockedFor(h.Reasons, r.Ledger.SLO)
		case !h.DroppedAtOnce():
			continue
		}
		if length > r.Ledger.SLO {
			longest = max(longest, length)
		}
	}
	return longest, true
}

// blockedFor returns the longest period that blockers cover, apart from gaps up to a limit. The other reasons of a loss
// are about messages that a broker had received, or stand for several servers and so for no one period.
func blockedFor(reasons []result.Reason, gap result.Number) (longest result.Number) {
	reasons = slices.DeleteFunc(slices.Clone(reasons), func(x result.Reason) bool { return x.Blocker == "not-guaranteed" || x.Combined })
	slices.SortFunc(reasons, func(a, b result.Reason) int { return a.From.Cmp(b.From) })
	var from, to result.Number
	for i, x := range reasons {
		if i == 0 || x.From > to+gap {
			from = x.From
		}
		to = max(to, x.To)
		longest = max(longest, to-from)
	}
	return longest
}

// dropsSome reports whether a fifth of the messages that were acknowledged at the same times as lost ones were kept.
func dropsSome(r *result.Result) bool {
	if r.Series == nil { // a summary
		return false
	}
	var lost, acked int64
	for i, n := range r.Series.Lost {
		if inside := i > 0 && r.Series.Lost[i-1] > 0 && i+1 < len(r.Series.Lost) && r.Series.Lost[i+1] > 0; inside && i < len(r.Series.Acked) {
			lost, acked = lost+n, acked+r.Series.Acked[i]
		}
	}
	return 5*lost < 4*acked
}

// harmOf counts the messages of a run that suffered one kind of harm.
func harmOf(kind result.HarmKind, metric string) func(*result.Result) (result.Number, bool) {
	return func(r *result.Result) (n result.Number, ok bool) {
		if r.Ledger == nil {
			n, ok = r.Metrics[metric]
			return n, ok
		}
		for _, h := range r.Harms {
			if h.Kind == result.HarmFailed && h.Status == result.Unsent {
				h.Kind = unsent
			} else if h.Expired() {
				h.Kind = expired
			}
			if h.Kind == kind {
				n += result.Int(h.Count)
			}
		}
		return n, true
	}
}

// longestIncident returns the longest incident of a side and kind, or nil. For a result without a ledger, the longest
// gap between two successes stands in for downtime.
func longestIncident(r *result.Result, side result.Side, kind result.IncidentKind) (longest *result.Incident) {
	if gap := r.Metrics[string(side)+"_outage"]; r.Ledger == nil && kind == result.Down && gap > 0 {
		open := slices.ContainsFunc(r.Outages, func(o result.Outage) bool {
			return o.Open && o.Kind == string(side) && o.Scope == "full" && o.To-o.From >= gap
		})
		return &result.Incident{Side: side, Kind: kind, To: gap, Open: open}
	}
	for i := range r.Incidents {
		if in := &r.Incidents[i]; in.Side == side && in.Kind == kind && (longest == nil || in.Worse(longest)) {
			longest = in
		}
	}
	return longest
}

// lengthOf measures the longest incident of a side and kind, in the runs that have traffic on that side.
func lengthOf(side result.Side, kind result.IncidentKind) func(*result.Result) (result.Number, bool) {
	return func(r *result.Result) (result.Number, bool) {
		if in := longestIncident(r, side, kind); in != nil {
			return in.Length(), true
		}
		_, measured := r.Metrics[string(side)+"_outage"]
		return 0, measured && (side == result.WriteSide || !onlyDeadLetters(r))
	}
}

// onlyDeadLetters reports whether messages were consumed although none was routed to a subscriber.
func onlyDeadLetters(r *result.Result) bool {
	return r != nil && r.Model == "rabbitmq" && r.Ledger != nil && len(r.Ledger.Reads) > 0 && r.Metrics["delivered"] > 0 &&
		!slices.ContainsFunc(r.Ledger.Reads, func(s result.ReadOutcomes) bool { return s.Owed > 0 })
}

// isPartial reports whether an incident left some partitions, producers or subscribers unaffected.
func isPartial(r *result.Result, in *result.Incident) bool {
	spared := func(s result.ReadOutcomes) bool {
		return s.InTime > 0 && !slices.ContainsFunc(r.Incidents, func(o result.Incident) bool {
			return o.Subscriber == s.Subscriber && o.Kind == in.Kind && o.From < in.To && in.From < o.To
		})
	}
	together := map[string]bool{} // with those of other incidents that take up nearly all of its time
	for _, o := range r.Incidents {
		if o.Side == in.Side && o.Kind == in.Kind && o.Subscriber == in.Subscriber && min(o.To, in.To)-max(o.From, in.From) >= in.Length()/10*9 {
			for _, name := range o.Partitions {
				together[name] = true
			}
		}
	}
	return len(together) < in.PartitionsOf || in.Side == result.WriteSide && len(in.Clients) < in.ClientsOf ||
		in.Side == result.ReadSide && r.Ledger != nil && slices.ContainsFunc(r.Ledger.Reads, spared)
}

var incidentLabels = []struct {
	kind  result.IncidentKind
	label i18n.Msg
}{{result.Down, labelDown}, {result.Degraded, labelDegraded}, {result.Lagging, labelLagging}}

// serviceCell is the worst incident of a side. A milder one follows in a second line if it lasted much longer.
func (t *table) serviceCell(y *system, side result.Side) cell {
	var lines []string
	var longest result.Number
	for _, k := range incidentLabels {
		s := y.over(lengthOf(side, k.kind))
		if s.max == 0 || s.max <= 2*longest {
			continue
		}
		longest = s.max
		length, mark := span(s.median), ""
		for _, r := range y.valid() {
			if in := longestIncident(r, side, k.kind); in != nil && in.Length() == s.median {
				if in.Open || in.Quiet > 0 {
					length = t.st.atLeast + span(s.median)
				}
				if isPartial(r, in) {
					mark = "*"
				}
				if in.Repeats > 1 && len(y.valid()) == 1 {
					mark += " (" + strconv.Itoa(in.Repeats) + "x)"
				}
			}
		}
		lines = append(lines, unbroken(t.say(k.label, length+mark))+spread(span(s.min), span(s.max), between(t.st, s.min, s.max)))
	}
	if s := y.over(dropping); side == result.WriteSide && s.median > longest {
		length := span(s.median)
		if dropsSome(shownRun(y)) {
			length += "*"
		}
		lines = append(lines, unbroken(t.say(labelDropping, length)))
	}
	isPause := func(m result.Moment) bool { return m.Kind == result.MomentPause }
	switch r := shownRun(y); {
	case len(lines) > 0:
		return cell{text: strings.Join(lines, "\n")}
	case y.over(lengthOf(side, result.Down)).n == 0:
		return cell{text: "-"}
	case side == result.WriteSide && r.Ledger != nil && slices.ContainsFunc(r.Story, isPause):
		return cell{text: unbroken(t.say(labelPaused, strings.Replace(span(r.Ledger.SLO), ".0", "", 1)))}
	case y.stat("lost").max > 0:
		return cell{text: unbroken(t.say(labelNoOutage))} // not green: it may have served by dropping messages
	}
	return cell{unbroken(t.say(labelNoOutage)), good}
}

// footnotes explain the marks in the table.
func (t *table) footnotes() (notes []string) {
	cells := slices.Concat(t.measures()[1].cells, t.measures()[2].cells)
	marked := func(mark string) bool {
		return slices.ContainsFunc(cells, func(c cell) bool { return strings.Contains(c.text, mark) })
	}
	if marked("x)") {
		notes = append(notes, t.say("(Nx) the longest of N such incidents"))
	}
	if marked("*") {
		notes = append(notes, t.say("* that incident affected only some of the partitions, queues or clients"))
	}
	if slices.ContainsFunc(t.s.systems, func(y *system) bool { return y.over(dropping).median > 0 }) &&
		marked(unbroken(t.say(labelDropping, ""))) {
		note := t.say("dropped writes: acknowledged but not stored")
		for _, y := range t.s.systems {
			if r := shownRun(y); r != nil && slices.ContainsFunc(r.Harms, func(h result.Harm) bool { return h.Unconfirmed() }) {
				note = t.say("dropped writes: they seemed to succeed but were not stored")
			}
		}
		notes = append(notes, note)
	}
	if slices.ContainsFunc(t.s.systems, func(y *system) bool { return y.over(harmOf(expired, "")).max > 0 }) {
		notes = append(notes, t.say("expired or deleted: removed unread by a TTL, a length limit or retention; the metric lost includes them"))
	}
	if slices.ContainsFunc(t.s.systems, func(y *system) bool { return onlyDeadLetters(shownRun(y)) }) {
		notes = append(notes, t.say("- reads are not measured: the consumers receive only dead letters, for which mqsim sets no due time"))
	}
	if marked(t.st.atLeast) {
		notes = append(notes, t.say("%s a lower bound: service had not resumed when the traffic or the run ended", t.st.atLeast))
	}
	if slices.ContainsFunc(t.s.systems, func(y *system) bool { return shownRun(y) != nil && shownRun(y).Ledger == nil }) {
		notes = append(notes, t.say("This result has no per-message records, so downtime is the longest gap between two successful requests from any client."))
	}
	return notes
}

// spread is a second line with the range over the seeds, if its ends look different.
func spread(lo, hi, both string) string {
	if lo == hi {
		return ""
	}
	return "\n" + both
}

// countCell is a number of messages, painted if it is not 0.
func (t *table) countCell(s stat, p paint) cell {
	if s.n == 0 {
		return cell{text: "-"}
	}
	lo, hi := plainNumber(s.min, 0), plainNumber(s.max, 0)
	c := cell{text: plainNumber(s.median, 0) + spread(lo, hi, lo+t.st.dash+hi)}
	if s.max > 0 {
		c.paint = p
	}
	return c
}

// curves is the column of the acknowledgements over time, or none if no run has a series.
func (t *table) curves(room int) []measure {
	m := measure{column: column{Title: t.say(labelAcks)}}
	if r := shownRun(t.s.systems[0]); r != nil && r.Ledger != nil {
		room = min(room, max(minCurve, int(r.Ledger.Writes.Due/4))) // else cells between two messages would look like outages
	}
	full, drawn := fullRate(t.s, room), false
	for _, y := range t.s.systems {
		c := cell{}
		if curve := curveOf(y, room); curve != nil {
			c.text, drawn = curve.draw(t.st, full), true
		}
		m.cells = append(m.cells, c)
	}
	if !drawn {
		return nil
	}
	return []measure{m}
}

// covered are the metrics that the table shows in other words, or whose zero is the normal case.
var covered = strings.Fields(`lost violations corrupted phantom skipped stranded duplicates reordered waiting failover
	write_outage read_outage write_outage_partial read_outage_partial write_unavailable read_unavailable write_served
	read_served write_downtime read_downtime write_degraded read_degraded read_lagging failed_sends weak_acks given_up
	rejected acked attempted unknown send_status not_attempted`)

// maxAsked is how many metrics of expectations get a column.
const maxAsked = 2

// asked returns the metrics that the scenario's expectations are about and that no other column covers.
func (s *section) asked() (names []string) {
	notName := func(r rune) bool { return !strings.ContainsRune("abcdefghijklmnopqrstuvwxyz_0123456789", r) }
	for _, c := range s.checks() {
		for _, name := range strings.FieldsFunc(c.Check, notName) {
			occurs := slices.ContainsFunc(s.systems, func(y *system) bool { return y.stat(name).max != 0 })
			if occurs && len(names) < maxAsked && !slices.Contains(covered, name) && !slices.Contains(names, name) {
				names = append(names, name)
			}
		}
	}
	return names
}
