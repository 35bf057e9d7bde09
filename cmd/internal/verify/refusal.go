package verify

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/shell"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/scenarios"
)

// refusal is something that cannot be done for real, with what to change.
type refusal struct {
	system       string
	at           models.Pos
	path         string
	text, advice i18n.Text
	// sets are the arguments of --set that make the change. If there are none, the first of candidates that does is taken.
	sets, candidates []string
}

// problems words the refusals.
func (c *checker) problems() (problems scenarios.Problems) {
	remaining := map[[2]string]*checker{}
	for _, r := range c.refusals {
		if i := slices.IndexFunc(r.candidates, func(set string) bool {
			key := [2]string{r.system, set}
			if _, tried := remaining[key]; !tried {
				remaining[key] = c.after(r.system, set)
			}
			return remaining[key] != nil && !slices.ContainsFunc(remaining[key].refusals, r.isLike)
		}); i >= 0 {
			r.sets = r.candidates[i : i+1]
		}
		p := r.problem(c.scenario.File)
		if !slices.ContainsFunc(problems, func(q scenarios.Problem) bool { return q.Summary() == p.Summary() }) {
			problems = append(problems, p)
		}
	}
	return problems
}

// after checks a system again with one --set. It returns nil if that makes the scenario invalid.
func (c *checker) after(system, set string) *checker {
	changed := *c.scenario
	if changed.SetAll([]string{set}) != nil {
		return nil
	}
	again := &checker{scenario: &changed}
	again.check(&target{system: changed.System(system)})
	return again
}

func (r refusal) isLike(other refusal) bool { return r.path == other.path && r.text == other.text }

func (r refusal) problem(file string) scenarios.Problem {
	text := i18n.Textf("%s; %s", r.text, r.advice)
	if len(r.sets) > 0 {
		var flags []string
		for _, set := range r.sets {
			flags = append(flags, "--set "+shell.Word(set))
		}
		text = i18n.Textf("%s (%s)", text, strings.Join(flags, " "))
	}
	if r.at.Src > 0 {
		file = "--set"
	}
	return scenarios.Problem{File: file, Line: r.at.Line, Col: r.at.Col, Path: r.path, Text: text}
}
