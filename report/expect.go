package report

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/result"
)

// check is one expectation of one system over all its valid runs.
type check struct {
	result.Expectation
	system string
	runs   int
	failed []uint64 // seeds
	// actual is what the first failing run saw, else the first run.
	actual string
	owner  *system
}

func (c check) key() string {
	return c.Check + "\x00" + c.During + "\x00" + c.After + "\x00" + strconv.Itoa(c.Line)
}

func sameCheck(a, b result.Expectation) bool {
	return check{Expectation: a}.key() == check{Expectation: b}.key()
}

// isRoutine reports whether an expectation is the one that mqsim adds to every scenario.
func isRoutine(e result.Expectation) bool { return e.Line == 0 && e.Check == "violations == 0" }

// routine reports whether it is that expectation, and is met.
func (c *check) routine() bool { return isRoutine(c.Expectation) && len(c.failed) == 0 }

var decimal = regexp.MustCompile(`\d+(\.\d+)?`)

// rounded shortens the figures of an actual value as the table does, unless two different figures would then look equal.
func rounded(e result.Expectation) string {
	if e.ActualZH != "" { // it is a sentence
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
func (s *section) checks() []*check {
	var out []*check
	for _, y := range s.systems {
		first := len(out)
		for _, r := range y.valid() {
			for _, e := range r.Expectations {
				c := &check{Expectation: e, system: y.name, actual: rounded(e), owner: y}
				i := slices.IndexFunc(out[first:], func(o *check) bool { return o.key() == c.key() })
				if i < 0 {
					out = append(out, c)
				} else {
					c = out[first+i]
				}
				c.runs++
				if !e.Pass {
					if len(c.failed) == 0 {
						c.actual = rounded(e)
					}
					c.failed = append(c.failed, r.Seed)
				}
			}
		}
	}
	return out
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
		t.paragraph(cell{first, bad}, cell{text: t.failureText(c)}, Columns(first))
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

func (t *table) actual(c *check) string {
	value := t.explainValue(c)
	if c.owner != nil && len(c.owner.otherSeeds()) > 0 {
		return t.say("was %s, fails with %d of %d seeds", value, 1+c.owner.failing(c.Expectation), len(c.owner.everySeed))
	}
	if len(t.s.seeds) == 1 {
		return t.say("was %s", value)
	}
	return t.say("was %s with seed %d, fails with %d of %d seeds",
		value, c.failed[0], len(c.failed), c.runs)
}

const (
	allSystems      i18n.Msg = "all %d systems"
	expectedBecause i18n.Msg = "reason for this expectation: %s"
)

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
	indent := Columns(first)
	lines := Wrap(text, t.width-indent)
	last := len(lines) - 1
	if room := t.width - indent - Columns(lines[last]) - 2; Columns(place) <= room {
		lines[last] += strings.Repeat(" ", room+2-Columns(place)) + t.st.paint(faint, place)
	} else {
		lines = append(lines, t.st.paint(faint, place))
	}
	for i, line := range lines {
		if i == 0 {
			t.line(t.st.paint(bad, first), line)
			continue
		}
		t.line(strings.Repeat(" ", indent), line)
	}
	if reason := t.in(c.Because); reason != "" {
		t.paragraph(cell{text: strings.Repeat(" ", indent)}, cell{t.say(expectedBecause, reason), faint}, indent)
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
	t.paragraph(cell{first, good}, cell{text: t.say(colon, unbroken(who), strings.Join(checks, ", "))}, Columns(first))
}
