package report

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

// check is one expectation of one system over all its valid seeds.
type check struct {
	result.Expectation
	system string
	failed []uint64 // seeds
	// actual is what the shown run saw, unless only another one failed.
	actual string
	owner  *system
}

func (c check) key() string {
	return c.Check + "\x00" + c.During + "\x00" + c.After + "\x00" + strconv.Itoa(c.Line)
}

// isRoutine reports whether an expectation is one that mqsim adds to a scenario.
func isRoutine(e result.Expectation) bool {
	return e.Implied || (e.Line == 0 && e.Check == "violations == 0")
}

// routine reports whether it is such an expectation, and is met.
func (c *check) routine() bool { return isRoutine(c.Expectation) && len(c.failed) == 0 }

var decimal = regexp.MustCompile(`\d+(\.\d+)?`)

// rounded shortens the figures of an actual value as the table does, unless two different figures would then look equal.
func rounded(e result.Expectation) string {
	if e.ActualText().Zh != "" { // it is a sentence
		return e.Actual
	}

	round := func(figure string) string {
		n, err := result.ParseNumber(figure)
		if err != nil || n < second || strings.Contains(e.Check, "ms") { // the bound is finer than the table
			return figure
		}
		return seconds(n)
	}
	seen := map[string]string{}
	for _, figure := range decimal.FindAllString(e.Check+" "+e.Actual, -1) {
		if other, ok := seen[round(figure)]; ok && other != figure {
			return e.Actual
		}
		seen[round(figure)] = figure
	}
	words := strings.Split(e.Actual, " ")
	for i, word := range words {
		if figure := decimal.FindString(word); figure != "" && strings.HasPrefix(word, figure) { // not the version in a system's name
			words[i] = round(figure) + word[len(figure):]
		}
	}
	return strings.Join(words, " ")
}

// label is the check with its phase.
func (c check) label() string {
	text := c.Check
	if c.During != "" {
		text += " during " + c.During
	}
	if c.After != "" {
		text += " after " + c.After
	}
	return text
}

// checks gathers the expectations of a section in the order of systems and file.
func (s *section) checks() (all []*check) {
	for _, y := range s.systems {
		all = append(all, y.checks()...)
	}
	return all
}

func (y *system) checks() (all []*check) {
	for _, r := range y.listShownFirst() {
		for _, e := range r.Expectations {
			i := slices.IndexFunc(all, func(c *check) bool { return c.IsSame(e) })
			if i < 0 {
				i = len(all)
				all = append(all, &check{Expectation: e, system: y.name, actual: rounded(e), owner: y})
			}
			if c := all[i]; !e.Pass {
				if len(c.failed) == 0 {
					c.actual = rounded(e)
				}
				c.failed = append(c.failed, r.Seed)
			}
		}
	}
	return all
}

// failures begins a report with what failed; the places and reasons stand at the end.
func (t *table) failures() {
	var failed []*check
	for _, c := range t.s.checks() {
		if len(c.failed) > 0 {
			failed = append(failed, c)
		}
	}
	if len(failed) == 0 {
		return
	}
	t.line()
	for i, c := range failed {
		if i == maxFailures {
			t.line("  ", t.st.paint(bad, t.say("and %d more", len(failed)-i)))
			break
		}
		first := "  " + t.st.cross + " "
		t.paragraph(cell{first, bad}, cell{text: t.failureText(c)}, layout.Columns(first))
	}
}

// maxFailures is how many failed expectations begin a report.
const maxFailures = 5

// expectations prints those that failed with their place and value, then those that hold: their number, or all of them.
func (t *table) expectations(whole bool) {
	checks := t.s.checks()
	if !whole {
		checks = slices.DeleteFunc(checks, (*check).routine)
	}
	if len(checks) == 0 {
		return
	}
	var failed, held []*check
	for _, c := range checks {
		if len(c.failed) > 0 {
			failed = append(failed, c)
		} else {
			held = append(held, c)
		}
	}
	tail := t.tally(len(held), 0)
	if len(failed) > 0 {
		tail = t.st.paint(bad, t.tally(len(held), len(failed)))
	}
	t.line(t.st.paint(strong, t.say(labelExpectations)), "  ", tail)
	for _, c := range failed {
		t.failure(c)
	}
	if whole {
		t.held(held)
	}
}

// tally counts the expectations.
func (t *table) tally(met, failed int) string {
	if failed > 0 {
		return t.say("%d met, %d FAILED", met, failed)
	}
	return t.say("%d met", met)
}

// failureText is a failed expectation with the actual value.
func (t *table) failureText(c *check) string {
	return t.say(colon, unbroken(c.system), t.say(comma, c.label(), t.actual(c)))
}

// actual is the value of a check that has failed, and on how many seeds it has.
func (t *table) actual(c *check) string {
	value, seeds := t.explainValue(c), len(c.owner.everySeed)
	switch {
	case len(t.s.seeds) > 1 || c.failed[0] != shownRun(c.owner).Seed:
		return t.say("was %s with seed %d, fails with %d of %d seeds", value, c.failed[0], len(c.failed), seeds)
	case seeds > 1:
		return t.say("was %s, fails with %d of %d seeds", value, len(c.failed), seeds)
	}
	return t.say("was %s", value)
}

// explain returns the lines below a check that has failed: its reason, and what to write if the failure is intended.
func (l language) explain(c *check) (lines []string) {
	if reason := l.in(c.Because); reason != "" {
		lines = append(lines, l.say("reason for this expectation: %s", reason))
	}
	if optOut := c.wordOptOut(); !optOut.IsZero() {
		lines = append(lines, l.in(optOut))
	}
	return lines
}

// wordOptOut says how a scenario can allow the problems that have failed a check. The text is zero for any other check.
func (c *check) wordOptOut() i18n.Text {
	isOfSession := c.Implied && !c.Because.IsZero() // its reason names the flags
	if len(c.failed) == 0 || c.Check != impact.NoProblems || isOfSession {
		return i18n.Text{}
	}

	kinds := map[string][]result.ObjectionKind{}
	for _, y := range c.owner.section.systems {
		for _, r := range y.everySeed {
			kinds[y.name] = append(kinds[y.name], impact.ListKinds(r)...)
		}
	}

	const shortLine = 70 // a longer one may wrap, which YAML allows
	line := impact.SpellAllowance(kinds)
	if len(line) <= shortLine {
		line = unbroken(line)
	}
	return impact.AdviseAllowance(c.Expectation, line)
}

const allSystems i18n.Msg = "all %d systems"

// failure prints "✗ kafka-acks1: lost == 0, was 3   primary-crash.yaml:58" and the scenario's reason.
func (t *table) failure(c *check) {
	text, place := t.failureText(c), ""
	if c.Line > 0 {
		file := t.s.File
		if file == "" {
			file = t.s.Name
		}
		place = file + ":" + strconv.Itoa(c.Line)
	}
	first := "  " + t.st.cross + " "
	indent := layout.Columns(first)
	lines := layout.Wrap(text, t.width-indent)
	last := len(lines) - 1
	if room := t.width - indent - layout.Columns(lines[last]) - 2; layout.Columns(place) <= room {
		lines[last] += strings.Repeat(" ", room+2-layout.Columns(place)) + t.st.paint(faint, place)
	} else if place != "" {
		lines = append(lines, t.st.paint(faint, place))
	}
	for i, line := range lines {
		if i == 0 {
			t.line(t.st.paint(bad, first), line)
			continue
		}
		t.line(strings.Repeat(" ", indent), line)
	}
	for _, line := range t.explain(c) {
		t.paragraph(cell{text: strings.Repeat(" ", indent)}, cell{line, faint}, indent)
	}
}

// held prints one line a system, and one for the checks that every system passed.
func (t *table) held(held []*check) {
	byLabel := map[string]int{}
	for _, c := range held {
		byLabel[c.key()]++
	}
	common := func(c *check) bool { return len(t.s.systems) > 1 && byLabel[c.key()] == len(t.s.systems) }
	var everywhere []string
	for _, c := range held {
		if common(c) && c.system == t.s.systems[0].name {
			everywhere = append(everywhere, unbroken(c.label()))
		}
	}
	if len(everywhere) > 0 {
		t.heldLine(t.say(allSystems, len(t.s.systems)), everywhere)
	}
	for _, y := range t.s.systems {
		var own []string
		for _, c := range held {
			if c.system == y.name && !common(c) {
				own = append(own, t.heldText(c))
			}
		}
		if len(own) > 0 {
			t.heldLine(y.name, own)
		}
	}
}

// heldText is a check with its value, where the check does not say it already.
func (t *table) heldText(c *check) string {
	text := c.label()
	if !strings.Contains(c.Check, "==") && c.actual != "" && len(t.s.seeds) == 1 {
		text += " (" + c.actual + ")"
	}
	return t.whole(text, 5) // a comma follows
}

func (t *table) heldLine(who string, checks []string) {
	first := "  " + t.st.tick + " "
	t.paragraph(cell{first, good}, cell{text: t.say(colon, unbroken(who), strings.Join(checks, ", "))}, layout.Columns(first))
}
