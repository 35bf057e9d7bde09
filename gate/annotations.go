package gate

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

// This file lists the reasons for a verdict, with their places in the files.

// Annotation is a line of Problems or Warnings with its place.
type Annotation struct {
	// File and Line are those of the setting that causes it, or else of its cluster. File is empty if neither is known.
	File      string
	Line      int
	Text      string
	IsWarning bool
}

// reason is something that the verdict says about a system.
type reason struct {
	run  Run
	line i18n.Text // names the system and the cause
	// why and cause are the parts of the line, for a report that names the system above it.
	why, cause  i18n.Text
	isTabulated bool // it is about a figure of a benchmark table
}

// Annotations returns the problems and then the warnings, in the language en or zh.
func (c *Comparison) Annotations(lang string) []Annotation {
	list := c.annotateProblems(lang)
	for _, r := range wordDoubts(c.notJudged(warning)) {
		a := c.annotate(r, lang)
		a.IsWarning = true
		list = append(list, a)
	}
	return list
}

func (c *Comparison) annotateProblems(lang string) (list []Annotation) {
	if len(c.Incomparable) > 0 {
		for _, text := range c.ChangedKeys(lang) {
			list = append(list, Annotation{Text: text})
		}
	}

	for _, r := range slices.Concat(c.listFailures(), c.listWorseFigures()) {
		list = append(list, c.annotate(r, lang))
	}
	return list
}

// listFailures returns all that fails the comparison and is no figure of a run.
func (c *Comparison) listFailures() []reason {
	list := slices.Concat(c.listProblems("%s", Problem.fails), wordDoubts(c.notJudged(failing)))
	add := func(format i18n.Msg, runs []Run) {
		for _, r := range runs {
			why := cmp.Or(r.Why.Text(), i18n.Textf("the run with seed %d", r.Seed))
			list = append(list, reason{run: r, line: i18n.Textf(format, r.text()), why: i18n.Textf(format, why)})
		}
	}

	add("worse: %s", c.Failed)
	add("does not pass: %s", c.Unmet)
	add("differs: %s", c.Different)
	add("missing: %s", c.Missing)
	if c.Verdict == "different" {
		add("new: %s", c.Added)
	}
	return list
}

// listProblems returns some problems of the audits, each labelled with a format.
func (c *Comparison) listProblems(format i18n.Msg, selected func(Problem) bool) (list []reason) {
	for _, p := range c.Audited {
		if selected(p) {
			line := i18n.Textf(format, i18n.Textf(colon, p.Scenario+" "+p.System, p.Why))
			run := Run{Scenario: p.Scenario, System: p.System, at: p.at}
			list = append(list, reason{run: run, line: line, why: i18n.Textf(format, cmp.Or(p.effect, p.Why)), cause: p.cause})
		}
	}
	return list
}

func (c *Comparison) listWorseFigures() (list []reason) {
	for _, r := range c.shown(Regression, false) {
		list = append(list, reason{run: Run{Scenario: r.Scenario, System: r.System}, line: r.text(), why: r.move(), isTabulated: r.tabulated})
	}
	return list
}

func wordDoubts(doubts []NotJudged) (list []reason) {
	for _, n := range doubts {
		r := reason{run: Run{Scenario: cmp.Or(n.parent, n.Scenario), System: strings.Join(n.Systems, ", "), at: n.at}, line: n.text(), why: n.Why.Text()}
		if !n.isRisk() {
			r.why = i18n.Textf("not judged: %s", r.why)
		}
		list = append(list, r)
	}
	return list
}

// annotate places a reason. One without a place of its own gets that of its first cluster.
func (c *Comparison) annotate(r reason, lang string) Annotation {
	system, _, _ := strings.Cut(r.run.System, ", ")
	i := slices.IndexFunc(c.clusters, func(p *clusterPair) bool {
		return p.throughput != nil && p.name.Scenario == c.findFamily(r.run.Scenario) && p.name.System == system
	})
	if r.run.at == "" && i >= 0 {
		r.run.at = c.clusters[i].throughput.At
	}

	a := Annotation{Text: r.line.In(lang)}
	a.File, a.Line = splitPlace(r.run.at)
	return a
}

// splitPlace reads a file:line.
func splitPlace(at string) (file string, line int) {
	if end := strings.LastIndexByte(at, ':'); end >= 0 {
		file = at[:end]
		line, _ = strconv.Atoi(at[end+1:])
	}
	return file, line
}
