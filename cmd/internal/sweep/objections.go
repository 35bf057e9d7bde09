package sweep

import (
	"fmt"
	"slices"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

// This file counts and tells the runs that are not all clear. They are no findings if their configuration allows the harm.

// ObjectionTally counts the runs with one kind of objection.
type ObjectionTally struct {
	Kind  result.ObjectionKind `json:"kind"`
	Runs  int                  `json:"runs"`
	First uint64               `json:"first_seed"`
}

func (c *Column) countObjections(l *Line) {
	kinds := l.Objections
	if kinds == nil { // a line of an earlier release
		kinds = impact.ListKinds(&result.Result{Metrics: l.Metrics, Stuck: l.Stuck})
	}

	for _, kind := range kinds {
		i := slices.IndexFunc(c.Objections, func(t ObjectionTally) bool { return t.Kind == kind })
		if i < 0 {
			i, c.Objections = len(c.Objections), append(c.Objections, ObjectionTally{Kind: kind, First: l.Seed})
		}
		c.Objections[i].Runs++
	}
}

func (s *Summary) tabulateObjections(scenario string, say language) [][]string {
	rows := [][]string{say.row("system", "problem", "runs", "first seed")}
	for _, c := range s.of(scenario) {
		for _, t := range c.Objections {
			rows = append(rows, []string{c.System, say.text(impact.FindGround(t.Kind).Label), fmt.Sprint(t.Runs), fmt.Sprint(t.First)})
		}
	}
	return rows
}

// conclude returns the last sentence of a sweep without findings.
func (s *Summary) conclude(say language) string {
	if slices.ContainsFunc(s.Columns, func(c *Column) bool { return len(c.Objections) > 0 }) {
		return say.text("No run violated a guarantee or an invariant, but some runs had problems.")
	}
	return say.text("No run violated a guarantee or an invariant, and every cluster recovered.")
}
