package report

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/result"
)

// account is what a report tells about one system: its timeline, and the harm to its messages.
type account struct {
	name, scene string
	run         *result.Result
	// sameAs names an earlier system that had the same events; only the incidents are then listed.
	sameAs        string
	events, harms []entry
	omitted       int // events that only -v shows
}

// entry is a moment in the report's language.
type entry struct {
	at                        result.Number
	kind, text, cause, reruns string
}

// accounts returns the account of each system. One without a valid run shows its first, whose events explain why it is
// invalid. With all, nothing is left out or shared.
func (t *table) accounts(all bool) (list []*account) {
	for _, y := range t.s.systems {
		list = append(list, &account{name: y.name, run: cmp.Or(shownRun(y), y.runs[0])})
	}
	for _, a := range list {
		t.fill(a, all)
	}
	for i := len(list) - 1; i >= 0 && !all; i-- {
		t.shorten(list[i], list[:i])
	}
	return slices.DeleteFunc(list, func(a *account) bool { return a.scene == "" && len(a.events)+len(a.harms) == 0 })
}

func (t *table) fill(a *account, minor bool) {
	for _, m := range a.run.Story {
		e := entry{m.T, m.Kind, t.in(m.Text), t.in(m.Because), t.in(m.Reruns)}
		switch {
		case m.Kind == result.MomentScene:
			a.scene = t.join(semicolon, e.text, t.in(m.Details))
		case m.Kind == result.MomentLost || m.Kind == result.MomentHarm:
			a.harms = append(a.harms, e)
		case m.Minor && !minor:
			a.omitted++
		default:
			a.events = append(a.events, e)
		}
	}
	if a.run.Ledger == nil {
		a.harms = append(a.harms, t.failedSends(a.run)...)
	}
	slices.SortStableFunc(a.harms, func(x, y entry) int { return strings.Compare(y.kind, x.kind) }) // losses first
	if slices.ContainsFunc(t.s.systems, (*system).showsWorstSeed) && a.scene != "" && a.run.Verdict != result.Invalid {
		a.scene = t.join(semicolon, a.scene, t.say("the timeline shows the worst run, seed %d", a.run.Seed))
	}
}

// failedSends tells the failed sends of a result that has no ledger.
func (t *table) failedSends(r *result.Result) (list []entry) {
	for _, g := range r.GivenUp {
		text := i18n.Pluralf(g.Count, "%s send fails (%s)", "%s sends fail (%s)", i18n.Number(g.Count), g.Status)
		list = append(list, entry{r.Ended, result.MomentHarm, t.in(text), t.in(g.Why), ""})
	}
	return list
}

// isIncident reports whether an entry tells what clients suffered.
func (e entry) isIncident() bool {
	return slices.Contains([]string{result.MomentResumed, result.MomentPause, result.MomentStands, result.MomentImpaired}, e.kind)
}

// sameTime is how far apart the same event may be in two systems.
const sameTime = result.Number(500_000)

// shorten leaves out the events that an earlier system has too.
func (t *table) shorten(a *account, earlier []*account) {
	context := func(a *account) []entry { return slices.DeleteFunc(slices.Clone(a.events), entry.isIncident) }
	same := func(x, y entry) bool { return x.text == y.text && max(x.at-y.at, y.at-x.at) <= sameTime }
	own := context(a)
	if i := slices.IndexFunc(earlier, func(o *account) bool { return slices.EqualFunc(own, context(o), same) }); i >= 0 && len(own) > 2 {
		a.sameAs = earlier[i].name
		a.events = slices.DeleteFunc(a.events, func(e entry) bool { return !e.isIncident() })
	}
}

// sameEvents is the line that stands for the events of an earlier system.
func (t *table) sameEvents(a *account) string {
	if len(a.events)+len(a.harms) == 0 {
		return t.say("the same events as in %s, without downtime or delay", a.sameAs)
	}
	return t.say("the same events as in %s, and:", a.sameAs)
}

// timelines prints the account of each system.
func (t *table) timelines() {
	list := t.accounts(t.o.Verbose)
	width, omitted := 0, 0
	for _, a := range list {
		for _, e := range a.events {
			width = max(width, layout.Columns(clock(e.at)))
		}
	}
	indent := strings.Repeat(" ", width+4)
	for _, a := range list {
		t.line()
		t.titled(a.name, a.scene, 4)
		if a.sameAs != "" {
			t.paragraph(cell{text: "  "}, cell{t.sameEvents(a), faint}, 4)
		}
		var previous string
		once := func(e entry) entry { // a long cause is not printed twice in a row
			if e.cause == previous && layout.Columns(e.cause) > t.width {
				e.cause = t.say("the same as the previous one")
			} else {
				previous = e.cause
			}
			return e
		}
		for _, e := range t.joinSimultaneous(a.events, t.width-len(indent)) {
			at := clock(e.at)
			t.entry(cell{"  " + strings.Repeat(" ", width-layout.Columns(at)) + at + "  ", faint}, once(e), indent)
		}
		for _, e := range a.harms {
			t.entry(cell{text: "  "}, once(e), "    ")
		}
		omitted += a.omitted
	}
	if omitted > 0 {
		t.line()
		t.line(t.st.paint(faint, t.in(i18n.Pluralf(omitted, "-v shows %s more event.", "-v shows %s more events.", i18n.Number(omitted)))))
	}
}

// entry prints a sentence, and its cause below it.
func (t *table) entry(first cell, e entry, indent string) {
	text := cell{text: keepUnits(e.text)}
	if e.kind == result.MomentLost {
		text.paint = bad
	}
	t.paragraph(first, text, len(indent))
	for _, note := range t.notesOn(e) {
		t.paragraph(cell{text: indent}, cell{text: keepUnits(note)}, len(indent))
	}
}

// notesOn returns the lines that explain an entry.
func (t *table) notesOn(e entry) (notes []string) {
	if e.cause != "" {
		notes = append(notes, t.say(labelCause, e.cause))
	}
	if e.reruns != "" {
		notes = append(notes, t.say("Reruns: %s", e.reruns))
	}
	return notes
}

// joinSimultaneous puts events with the same time into one line, as far as they fit.
func (t *table) joinSimultaneous(events []entry, width int) (lines []entry) {
	for _, e := range events {
		if n := len(lines) - 1; n >= 0 && !e.isIncident() && e.cause == "" && lines[n].cause == "" && !lines[n].isIncident() && clock(lines[n].at) == clock(e.at) {
			if both := t.join(semicolon, lines[n].text, e.text); layout.Columns(both) <= width {
				lines[n].text = both
				continue
			}
		}
		lines = append(lines, e)
	}
	return lines
}

// clock is a time of the timeline.
func clock(n result.Number) string { return n.Fixed(1) + " s" }

var quantity = regexp.MustCompile(`(\d) (s|ms)\b`)

// keepUnits prevents a line break between a time and its unit.
func keepUnits(s string) string { return quantity.ReplaceAllString(s, "${1}"+glue+"$2") }
