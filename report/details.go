package report

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// details are the parts of a result that -v adds, for the run of each system that the timeline tells: what was
// injected, what the configuration does not promise, how it was configured and what is assumed.
func (t *table) details() {
	t.each(t.say(labelIncidents), t.incidentLines)
	t.printRules()
	t.each(t.say(labelFaults), func(r *result.Result) (lines []string) {
		for _, f := range r.Faults {
			lines = append(lines, t.faultLine(f))
		}
		return lines
	})
	t.each(t.say(labelOperations), t.operationLines)
	t.each(t.say(brackets, t.say(labelGuarantees), t.say("what can happen, not what did")), t.promiseLines)
	t.stories()
	t.each(t.say(labelConfiguration), func(r *result.Result) []string {
		var settings []string
		for name, value := range r.Config.Set { //mqsim:unordered sorted below
			settings = append(settings, name+"="+value)
		}
		if len(settings) == 0 {
			return nil
		}
		slices.Sort(settings)
		return []string{strings.Join(settings, ", ")}
	})
	t.each(t.say(labelAssumptions), func(r *result.Result) []string { return r.Fidelity })
}

// promiseLines are the rows of a promise table; causes that one setting allows for one reason share theirs.
func (t *table) promiseLines(r *result.Result) (lines []string) {
	var rules []result.Promise
	for _, p := range r.Promises {
		cause := p.Cause
		p.Cause = ""
		i := slices.Index(rules, p)
		if i < 0 {
			i = len(rules)
			rules, lines = append(rules, p), append(lines, cause)
			continue
		}
		if !slices.Contains(strings.Split(lines[i], ", "), cause) {
			lines[i] += ", " + cause
		}
	}
	for i, p := range rules {
		judged := t.say("guaranteed not to happen")
		if p.Class != result.Violation {
			judged = t.judged(p.Class, p.By)
		}
		lines[i] = t.say(colon, lines[i], t.join(period, judged, p.Why))
	}
	return lines
}

// stories prints the biography of one lost message for each cause of each system.
func (t *table) stories() {
	for _, y := range t.s.systems {
		told := map[string]bool{}
		for _, r := range y.listShownFirst() {
			for _, l := range r.Losses {
				if len(l.Story) == 0 || told[l.Cause] {
					continue
				}
				told[l.Cause] = true
				t.line()
				t.line(t.st.paint(strong, t.say(labelTrace)), " ", t.say(colon, t.join(comma, l.Examples[0], r.System, y.nameOtherSeed(t.language, r)), l.Cause))
				copyLines(t.page, t.st, t.language, l.Copies, t.width, "  ")
				t.line()
				storyLines(t.page, t.st, l.Story, t.width, "  ")
			}
		}
	}
}

func (t *table) faultLine(f result.Fault) string {
	state := t.say(labelTookEffect)
	if !f.TookHold {
		state = t.say("DID NOT TAKE EFFECT")
	}
	if f.Absorbed {
		state = t.say(comma, state, labelAbsorbed)
	}
	if !f.Healed {
		state = t.say(comma, state, t.say("not lifted"))
	}
	hit := t.say("packets, calls or processes affected: %s", i18n.Number(f.Touched))
	when := seconds(f.From) + t.st.dash + seconds(f.To) + glue + "s"
	if f.To.IsNever() {
		when = t.say("from %s s on", seconds(f.From))
	}
	return t.say(colon, f.Name, t.join(comma, f.Action+" "+strings.Join(f.Hosts, "+"), when, state, f.Note, hit))
}

func (t *table) operationLines(r *result.Result) (lines []string) {
	for _, o := range r.Operations {
		state := t.say("succeeded")
		if !o.OK {
			state = t.say("failed")
		}
		command := strings.TrimSpace(o.Do + " " + strings.Join(o.Hosts, "+"))
		lines = append(lines, t.join(comma, command, seconds(o.At)+glue+"s", t.join(colon, state, o.Answer)))
	}
	return lines
}

// each prints a heading and the lines of each system; systems with the same line share it.
func (t *table) each(heading string, lines func(*result.Result) []string) {
	type shared struct {
		text  string
		names []string
	}
	var all []shared
	for _, y := range t.s.systems {
		for _, text := range lines(cmp.Or(shownRun(y), y.runs[0])) {
			i := slices.IndexFunc(all, func(s shared) bool { return s.text == text })
			if i < 0 {
				i = len(all)
				all = append(all, shared{text: text})
			}
			if name := unbroken(y.name); !slices.Contains(all[i].names, name) {
				all[i].names = append(all[i].names, name)
			}
		}
	}
	var items []string
	for _, s := range all {
		who := t.list(s.names)
		if n := len(t.s.systems); n > 1 && len(s.names) == n {
			who = t.say(allSystems, n)
		}
		items = append(items, t.say(colon, who, s.text))
	}
	t.headed(heading, items)
}
