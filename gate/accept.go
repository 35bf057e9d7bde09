package gate

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/base/textfile"
)

// This file lets a change fail because it newly allows a loss, and lets a repository accept what fails.

// Accepted are the lines of a file of accepted changes: "SCENARIO KEY=VALUE" for a setting that weakens a cluster,
// "SCENARIO SYSTEM.failure=ID" for a regression that no setting explains, and "SCENARIO SYSTEM removed" for a system that the
// new result lacks. With compare --against, a path from the root of the repository stands for SCENARIO.
type Accepted []string

// ParseAccepted reads such a file. A # begins a comment.
func ParseAccepted(name, text string) (Accepted, error) {
	var all Accepted
	var problems []error
	for i, line := range strings.Split(text, "\n") {
		line, _, _ = strings.Cut(line, "#")
		switch words := strings.Fields(line); { // the name of a queue or a system can have several words
		case len(words) == 0:
		case !utf8.ValidString(line):
			_, column := textfile.Position([]byte(line), textfile.IndexInvalid([]byte(line)))
			problems = append(problems, i18n.Errorf("%s:%d:%d: %s", name, i+1, column, textfile.NotUTF8))
		case strings.Contains(strings.Join(words[1:], ""), "=") && !strings.Contains(words[0], "="), len(words) > 2 && words[len(words)-1] == "removed":
			all = append(all, strings.Join(words, " "))
		default:
			column := strings.Index(line, words[0]) + 1
			problems = append(problems, i18n.Errorf("%s:%d:%d: expected SCENARIO KEY=VALUE or SCENARIO SYSTEM removed", name, i+1, column))
		}
	}
	return all, errors.Join(problems...)
}

// AddedSince returns the lines that an earlier version of the file lacks. One that is written once more counts again, so the
// line that a report prints always works.
func (a Accepted) AddedSince(earlier Accepted) (added Accepted) {
	spent := map[string]int{}
	for _, line := range earlier {
		spent[line]++
	}

	for _, line := range a {
		spent[line]--
		if spent[line] < 0 {
			added = append(added, line)
		}
	}
	return added
}

// spellLine returns a line about a scenario that ParseAccepted reads back unchanged.
func spellLine(scenario, rest string) string {
	return strings.Join(strings.Fields(strings.ReplaceAll(scenario+" "+rest, "#", "%23")), " ")
}

// acceptance is the line that accepts a changed key.
func (d Difference) acceptance() string {
	return spellLine(cmp.Or(d.path, d.Scenario), d.Key+"="+d.New)
}

// removal is the line that accepts a missing run.
func (r Run) removal() string { return spellLine(cmp.Or(r.path, r.Scenario), r.System+" removed") }

// exemption is the line that accepts a regression which no changed key explains.
func (r Run) exemption(id string) string {
	return spellLine(cmp.Or(r.path, r.Scenario), r.System+".failure="+id)
}

// listForms returns the ways to write a line. The first is the one to print: it names a path if that is known, because the
// scenarios and clusters of two environments often have the same name.
func (c *Comparison) listForms(line string) (forms []string) {
	subject, rest, _ := strings.Cut(line, " ")
	names := c.aliases[subject]
	if parent := c.parents[subject]; c.aliases[parent] != nil {
		names = []string{c.aliases[parent][0] + ":" + strings.TrimPrefix(subject, parent+".")}
	}

	for _, name := range names {
		forms = append(forms, spellLine(name, rest))
	}
	return append(forms, line)
}

// Enforce decides the verdict again. What is accepted neither fails nor warns. If all changed keys of a system are accepted,
// so are its figures and its verdict. With failOnLoss, any other setting that newly allows a loss fails.
func (c *Comparison) Enforce(accepted Accepted, failOnLoss bool) {
	shared := c.findSharedLines()
	isListed := func(line string) bool {
		forms := slices.Concat(c.listForms(line), c.listForms(cmp.Or(shared[line], line)), c.listForms(cmp.Or(c.formerLines[line], line)))
		return sliceutil.Overlap(forms, accepted)
	}

	c.Missing = slices.DeleteFunc(c.Missing, func(r Run) bool { return isListed(r.removal()) })
	for i := range c.NotJudged {
		n := &c.NotJudged[i]
		if needsLine := n.isRisk() || n.leavesIncomplete(); needsLine && n.Reason != OtherMeasure { // only a new baseline settles that
			n.acceptance = slices.DeleteFunc(n.acceptance, isListed)
			n.Accepted = len(n.acceptance) == 0
			n.fails = failOnLoss && n.Reason == AllowsLoss && !n.Accepted
		}
	}
	for i := range c.Audited {
		if p := &c.Audited[i]; p.fails() && !p.isFinal {
			p.acceptance = slices.DeleteFunc(p.acceptance, isListed)
			p.Accepted = len(p.acceptance) == 0 || (p.allKeys != nil && len(slices.DeleteFunc(slices.Clone(p.allKeys), isListed)) == 0)
		}
	}

	for _, w := range c.worsened {
		w.acceptance = slices.DeleteFunc(w.acceptance, isListed)
		if len(w.acceptance) == 0 {
			c.waive(w.Run)
		}
	}
	c.tabulate()
	c.conclude(c.regressed(), "regression")
}

// RequireSimulated lets a changed setting that is not simulated leave the comparison incomplete. Call it before Enforce, which can accept that.
func (c *Comparison) RequireSimulated() {
	for i := range c.NotJudged {
		c.NotJudged[i].needsApproval = c.NotJudged[i].Reason == NotSimulated
	}
}

// worsening is a system whose figures or verdict fail.
type worsening struct {
	Run
	acceptance []string // the lines of Accepted that it lacks
}

// noteWorsening notes that the runs of a system fail, and which changed keys accept that.
func (c *Comparison) noteWorsening(r Run, keys []Difference) {
	w := &worsening{Run: r}
	for _, d := range keys {
		w.acceptance = append(w.acceptance, d.acceptance())
	}
	if len(keys) == 0 {
		w.acceptance = []string{r.exemption("figures")}
	}
	c.worsened = append(c.worsened, w)
}

// waive accepts the figures and the verdict of a system.
func (c *Comparison) waive(system Run) {
	for i, r := range c.Rows {
		if r.Class == Regression && r.Scenario == system.Scenario && r.System == system.System {
			c.Rows[i].Class = Waived
		}
	}
	if i := slices.IndexFunc(c.Failed, func(r Run) bool { return r.Scenario == system.Scenario && r.System == system.System }); i >= 0 {
		c.Accepted = append(c.Accepted, c.Failed[i])
		c.Failed = slices.Delete(c.Failed, i, i+1)
	}
}

// acceptances returns the lines that would accept what fails the comparison or leaves it incomplete.
func (c *Comparison) acceptances() (lines []string) {
	if c.Verdict != "regression" && c.Verdict != "incomplete" {
		return nil
	}

	for _, n := range c.NotJudged {
		if n.fails || n.leavesIncomplete() {
			lines = append(lines, n.acceptance...)
		}
	}
	for _, r := range c.Missing {
		lines = append(lines, r.removal())
	}
	for _, p := range c.Audited {
		if p.fails() {
			lines = append(lines, p.acceptance...)
		}
	}
	for _, w := range c.worsened {
		lines = append(lines, w.acceptance...)
	}

	shared := c.findSharedLines()
	for i, line := range lines {
		lines[i] = c.listForms(cmp.Or(shared[line], line))[0]
	}
	slices.Sort(lines)
	return slices.Compact(lines)
}
