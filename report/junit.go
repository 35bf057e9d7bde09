package report

import (
	"fmt"
	"io"
	"path"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/junit"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/result"
)

var junitFormat = format{
	Name:   "junit",
	doc:    "JUnit XML with one test case per expectation, for GitLab, Jenkins and GitHub Actions",
	Render: func(w io.Writer, f *result.File, _ Options) error { return writeJUnit(w, f, false) },
}

var strictJUnitFormat = format{
	Name:   "junit-strict",
	doc:    "JUnit XML that conforms to the schema of Jenkins' xUnit plugin: omits file, line and properties",
	Render: func(w io.Writer, f *result.File, _ Options) error { return writeJUnit(w, f, true) },
}

// writeJUnit writes one suite a scenario. Times are virtual seconds, so that equal runs give equal bytes; the
// text of a failure stands in its element, where every reader finds it.
func writeJUnit(w io.Writer, f *result.File, strict bool) error {
	all := junit.Suites{Name: "mqsim", Strict: strict}
	total := result.Number(0)
	for _, s := range sections(f) {
		suite, time := suiteOf(f, s)
		total += time
		all.Suites = append(all.Suites, suite)
	}
	if text := incomplete(f, "en"); text != "" {
		c := junit.Case{Class: "mqsim", Name: "every run came to its end", Time: "0.000", Error: &junit.Problem{Message: "INTERRUPTED", Type: "interrupted", Text: text + "\n"}}
		all.Suites = append(all.Suites, junit.Suite{Name: "mqsim", Time: "0.000", Cases: []junit.Case{c}})
	}
	all.Time = total.Fixed(3)
	return all.Write(w)
}

func suiteOf(f *result.File, s *section) (junit.Suite, result.Number) {
	suite := junit.Suite{Name: s.Name}
	properties := []junit.Property{{Name: "mqsim", Value: f.Version}, {Name: "seeds", Value: seedList(s.seeds)}}
	total := result.Number(0)
	for _, y := range s.systems {
		for _, r := range y.runs {
			total += r.Ended
			if text := languageOf("en").throughputLine(r); text != "" {
				suite.Output += fmt.Sprintf("%s (seed %d): %s\n", r.System, r.Seed, text)
			}
			if text := wordBounds(r); text != "" {
				suite.Output += fmt.Sprintf("%s: %s\n", r.System, text)
			}
			properties = append(properties, junit.Property{Name: "digest." + r.System, Value: r.Digest})
			suite.Cases = append(suite.Cases, casesOf(s, y, r)...)
		}
	}
	// The test cases are the expectations, which can be met beside any harm.
	en := &table{language: languageOf("en"), s: s}
	if text := en.join(semicolon, en.bySystem(func(y *system) []string { return []string{y.wordOwnObjections()} })...); text != "" {
		suite.Output += "Problems: " + released(text) + "\n"
	}
	suite.Properties = &junit.Properties{List: sliceutil.AppendNew(nil, properties...)}
	suite.Time = total.Fixed(3)
	return suite, total
}

// casesOf is one case per expectation, which fails if any of the run's seeds does not meet it. A run that proves nothing is one error.
func casesOf(s *section, y *system, r *result.Result) []junit.Case {
	many := len(s.seeds) > 1
	base := junit.Case{Class: s.Name + "." + r.System, Time: "0.000"}
	name := func(text string) string {
		text = r.System + ": " + text
		if many {
			text += fmt.Sprintf(" (seed %d)", r.Seed)
		}
		return text
	}
	if s.File != "" {
		base.File = path.Clean(s.File) // readers link it to the repository's file of that name
	}
	if r.Verdict == result.Invalid || len(r.Broken) > 0 {
		c := base
		c.Name = name("the run is valid")
		text := append([]string(nil), r.Invalid...)
		for _, b := range r.Broken {
			text = append(text, "invariant "+b.Invariant+" broken at "+b.T.String()+" s: "+b.Detail)
		}
		c.Error = &junit.Problem{Message: "INVALID", Type: "invalid", Text: strings.Join(text, "\n") + "\n"}
		return []junit.Case{c}
	}
	var out []junit.Case
	if seeds := r.InvalidSeeds(); len(seeds) > 0 {
		c := base
		c.Name = name("the runs with other seeds are valid")
		c.Error = &junit.Problem{Message: "INVALID", Type: "invalid", Text: strings.Join(seedArguments(seeds), " ") + " shows why\n"}
		out = append(out, c)
	}
	for i, x := range r.OnEverySeed() {
		c := base
		c.Name = name(check{Expectation: x.Expectation}.label())
		if i == 0 {
			c.Time = r.Ended.Fixed(3)
		}
		if x.Line > 0 {
			c.Line = strconv.Itoa(x.Line)
		}
		if !x.Pass {
			c.Failure = &junit.Problem{Message: "was " + x.Actual, Type: "expectation", Text: failureText(s, y, r, x)}
		}
		out = append(out, c)
	}
	return out
}

func failureText(s *section, y *system, r *result.Result, x result.Checked) string {
	place := ""
	if x.Line > 0 {
		place = fmt.Sprintf("%s:%d: ", s.File, x.Line)
	}
	text := fmt.Sprintf("%s%s: %s, was %s with seed %d\n", place, r.System, check{Expectation: x.Expectation}.label(), x.Actual, x.Seed)
	if because := x.Because.In("en"); because != "" {
		text += "because " + because + "\n"
	}
	for _, c := range y.checks() {
		if optOut := c.wordOptOut(); c.IsSame(x.Expectation) && !optOut.IsZero() {
			text += released(optOut.En) + "\n"
		}
	}
	if setup := summary.FindSetup(r); !setup.IsZero() {
		text += setup.In("en") + "\n"
	}
	if x.Seed != r.Seed { // the losses and the timeline are those of the run's own seed
		return text
	}
	for _, l := range r.Losses {
		text += fmt.Sprintf("%d lost: %s (%s%s), for example %s\n", l.Count, l.Cause, l.Class, prefixed(" by ", l.By), strings.Join(l.Examples, " "))
	}
	for _, m := range r.Story {
		if m.Kind != result.MomentScene && !m.Minor {
			text += clock(m.T) + "  " + m.Sentence().In("en") + "\n"
		}
	}
	return text
}

func prefixed(prefix, text string) string {
	if text == "" {
		return ""
	}
	return prefix + text
}
