package cli

import (
	"fmt"
	"path/filepath"
	"strings"

	"github.com/mqsim/mqsim/gate"
	"github.com/mqsim/mqsim/result"
)

// annotations are GitHub's workflow commands for what went wrong. They go to standard error, which the runner
// reads too, so that a piped report stays whole. It shows ten a step: the tenth says how many more there are.
type annotations struct {
	a *app
	n int
}

const maxAnnotations = 9

func (x *annotations) add(place, title, text string) {
	if x.n++; x.n <= maxAnnotations {
		fmt.Fprintf(x.a.streams.err, "::error %stitle=%s::%s\n", place, property(title), data(text))
	}
}

func (x *annotations) end() {
	if more := x.n - maxAnnotations; more > 0 {
		fmt.Fprintf(x.a.streams.err, "::error title=mqsim::and %d more\n", more)
	}
}

// annotate says which expectations failed, at their line, and which runs prove nothing.
func (a *app) annotate(f *result.File) {
	if a.env("GITHUB_ACTIONS") != "true" {
		return
	}
	x := annotations{a: a}
	defer x.end()
	for _, r := range f.Results {
		file := property(a.inRepository(f.ScenarioNamed(r.Scenario).File))
		for _, e := range r.OnEverySeed() {
			if !e.Pass {
				text := fmt.Sprintf("%s: %s, was %s with seed %d", r.System, e.Check, e.Actual, e.Seed)
				x.add(fmt.Sprintf("file=%s,line=%d,", file, max(1, e.Line)), "mqsim "+r.Scenario, text)
			}
		}
		for _, why := range r.Invalid {
			x.add("file="+file+",line=1,", "mqsim "+r.Scenario+" INVALID", r.System+": "+why)
		}
		for _, seed := range r.InvalidSeeds() {
			x.add("file="+file+",line=1,", "mqsim "+r.Scenario+" INVALID", fmt.Sprintf("%s: --seed %d shows why", r.System, seed))
		}
		for _, b := range r.Broken {
			x.add("file="+file+",line=1,", "mqsim "+r.Scenario+" BROKEN INVARIANT", r.System+": "+b.Invariant+": "+b.Detail)
		}
	}
}

// annotateComparison says what got worse, and warns of what could not be judged. adjust moves a line to the one that has changed.
func (a *app) annotateComparison(c *gate.Comparison, adjust func(file string, line int) int) {
	if a.env("GITHUB_ACTIONS") != "true" {
		return
	}

	x := annotations{a: a}
	defer x.end()
	for _, note := range c.Annotations(a.lang.value) {
		place := ""
		if note.File != "" {
			place = fmt.Sprintf("file=%s,line=%d,", property(a.inRepository(note.File)), adjust(note.File, max(1, note.Line)))
		}

		if note.IsWarning {
			_, _ = fmt.Fprintf(a.err, "::warning %stitle=mqsim compare::%s\n", place, data(note.Text))
		} else {
			x.add(place, "mqsim compare", note.Text)
		}
	}
}

// inRepository is a scenario's path as GitHub names files: from the root of the repository.
func (a *app) inRepository(file string) string {
	if root := a.env("GITHUB_WORKSPACE"); root != "" {
		if full, err := filepath.Abs(file); err == nil {
			if inside, err := filepath.Rel(root, full); err == nil && !strings.HasPrefix(inside, "..") {
				file = inside
			}
		}
	}
	return filepath.ToSlash(filepath.Clean(file))
}

// data and property escape as GitHub's workflow commands ask.
var (
	dataEscapes     = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A")
	propertyEscapes = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A", ":", "%3A", ",", "%2C")
)

func data(s string) string     { return dataEscapes.Replace(s) }
func property(s string) string { return propertyEscapes.Replace(s) }
