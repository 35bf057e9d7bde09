package gate

import (
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

// This file lists what fails a comparison, with its place in the files.

// Annotation is a line of Problems or Warnings with its place.
type Annotation struct {
	// File and Line are those of the setting that causes it, or else of its cluster. File is empty if neither is known.
	File      string
	Line      int
	Text      string
	IsWarning bool
}

// Annotations returns the problems and then the warnings, in the language en or zh.
func (c *Comparison) Annotations(lang string) []Annotation {
	return append(c.annotateProblems(lang), c.annotateDoubts(lang, warning)...)
}

func (c *Comparison) annotateProblems(lang string) (list []Annotation) {
	if len(c.Incomparable) > 0 {
		for _, text := range c.ChangedKeys(lang) {
			list = append(list, Annotation{Text: text})
		}
	}

	list = append(list, c.annotateFailures(lang)...)
	for _, r := range c.shown(Regression, false) {
		list = append(list, c.annotate(Run{Scenario: r.Scenario, System: r.System}, r.text().In(lang)))
	}
	return list
}

// annotateFailures returns all that fails the comparison and is no figure of a run.
func (c *Comparison) annotateFailures(lang string) (list []Annotation) {
	for _, p := range c.Audited {
		if p.fails() {
			list = append(list, c.annotate(Run{Scenario: p.Scenario, System: p.System, at: p.at}, i18n.Sprintf(lang, colon, p.Scenario+" "+p.System, p.Why)))
		}
	}
	list = append(list, c.annotateDoubts(lang, failing)...)

	add := func(format i18n.Msg, runs []Run) {
		for _, r := range runs {
			list = append(list, c.annotate(r, i18n.Sprintf(lang, format, r.text())))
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

func (c *Comparison) annotateDoubts(lang string, w weight) (list []Annotation) {
	for _, n := range c.notJudged(w) {
		a := c.annotate(Run{Scenario: n.Scenario, System: n.Systems[0], at: n.at}, n.text().In(lang))
		a.IsWarning = w == warning
		list = append(list, a)
	}
	return list
}

// annotate places a text about a run.
func (c *Comparison) annotate(r Run, text string) Annotation {
	i := slices.IndexFunc(c.clusters, func(p *clusterPair) bool {
		return p.throughput != nil && p.name.Scenario == c.findFamily(r.Scenario) && p.name.System == r.System
	})
	if r.at == "" && i >= 0 {
		r.at = c.clusters[i].throughput.At
	}

	a := Annotation{Text: text}
	if end := strings.LastIndexByte(r.at, ':'); end >= 0 {
		a.File = r.at[:end]
		a.Line, _ = strconv.Atoi(r.at[end+1:])
	}
	return a
}
