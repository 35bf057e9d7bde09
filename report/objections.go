package report

import (
	"slices"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/result"
)

// This file words what keeps the systems of a report from being all clear.

// objection is one of a system, with the run that stands for it.
type objection struct {
	result.Objection
	run *result.Result
}

// listObjections returns the objections of all seeds, each once: from the shown run, or else from the first that has it.
func (y *system) listObjections() (list []objection) {
	for _, r := range y.listShownFirst() {
		earlier := list
		for _, o := range impact.Objections(r) {
			if !slices.ContainsFunc(earlier, func(e objection) bool { return e.Kind == o.Kind && e.Name == o.Name }) {
				list = append(list, objection{o, r})
			}
		}
	}
	return list
}

// wordObjection names the seed of an objection, unless that is the shown one.
func (l language) wordObjection(y *system, o objection) string {
	if o.run == shownRun(y) {
		return l.in(o.Text)
	}
	return l.say(brackets, o.Text, seedFlag(o.run.Seed))
}

// wordObjections tells all objections of a system in one line; "" if it has none.
func (l language) wordObjections(y *system) (text string) {
	for _, o := range y.listObjections() {
		if figure := impact.FindGround(o.Kind).Figure; figure.Harm != "" && o.run != shownRun(y) {
			text = l.join(comma, text, l.in(summary.DescribeHarm(figure, y.everySeed)))
		} else {
			text = l.join(comma, text, l.wordObjection(y, o))
		}
	}
	return released(text)
}

// wordOwnObjections is wordObjections for the formats whose entries are the seeds that were asked for, and not the worst of the others.
func (y *system) wordOwnObjections() string {
	own := *y
	own.shown = impact.FindWorstRun(y.valid())
	return languageOf("en").wordObjections(&own)
}

// summarizeObjections tells those of all systems of a scenario.
func (t *table) summarizeObjections() string {
	return released(t.join(semicolon, t.bySystem(func(y *system) []string { return []string{t.wordObjections(y)} })...))
}

// remarkOnObjections tells those objections of a system that the report has nowhere else. A baseline lacks the details.
func (t *table) remarkOnObjections(y *system) (lines []string) {
	for _, o := range y.listObjections() {
		if t.isToldElsewhere(y, o) {
			continue
		}

		if i := slices.IndexFunc(o.run.Exits, func(e result.Exit) bool { return o.Kind == impact.Exited && e.Host == o.Name }); i >= 0 {
			o.Text = o.run.Exits[i].Text
		}
		text := keepUnits(t.wordObjection(y, o))
		if o.Kind == impact.Stuck && t.o.detailed() {
			text = t.join(period, text, whyStuck(o.run))
		}
		lines = append(lines, text)
	}
	return lines
}

// isToldElsewhere reports whether an alarm, the answer, the timeline or a column has an objection.
func (t *table) isToldElsewhere(y *system, o objection) bool {
	switch o.Kind {
	case impact.NeverReturned, impact.Missed:
		return slices.Contains(y.runs, o.run)
	case impact.WritesUnrecovered, impact.ReadsUnrecovered: // the answer for a single system is its heading
		return len(t.s.systems) == 1 && o.run == shownRun(y)
	case impact.Exited:
		return t.o.detailed() && o.run == shownRun(y) && len(o.run.Story) > 0
	}
	return impact.FindGround(o.Kind).Figure.Harm != ""
}

// whyStuck is the rule by which a cluster need not converge, if nothing else can be the reason: neither another rule
// nor a permanent fault.
func whyStuck(r *result.Result) (why string) {
	if slices.ContainsFunc(r.Faults, func(f result.Fault) bool { return f.To.IsNever() }) {
		return ""
	}
	for _, p := range r.Promises {
		if p.Cause == "stuck" {
			if why != "" {
				return ""
			}
			why = p.Why
		}
	}
	return why
}

// wordNotes tells the objections and lower bounds of a system in one line, for the formats that have only figures.
func (y *system) wordNotes() string {
	return languageOf("en").join(semicolon, y.wordOwnObjections(), wordBounds(y.runs[0]))
}

// wordNotes tells those of a single result and its other seeds.
func wordNotes(r *result.Result) string {
	return sections(&result.File{Results: []*result.Result{r}})[0].systems[0].wordNotes()
}
