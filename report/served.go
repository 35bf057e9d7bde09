package report

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/result"
)

// This file marks what only a served session has: figures that are lower bounds, and warnings about its clients.

// markBound returns the sign that precedes a metric which is only a lower bound, and otherwise "".
func (t *table) markBound(y row, metric string) string {
	if slices.ContainsFunc(y.runs, func(r *result.Result) bool { return slices.Contains(r.LowerBounds, metric) }) {
		return t.st.atLeast
	}
	return ""
}

// servedNotes is the warnings and lower bounds of a session in one line, for the formats that have only figures.
func servedNotes(r *result.Result) string {
	var notes []string
	for _, a := range r.NeverReturned {
		notes = append(notes, a.Text.En)
	}
	for _, m := range r.Missed {
		notes = append(notes, m.Text.En)
	}
	if len(r.LowerBounds) > 0 {
		notes = append(notes, "lower bounds: "+strings.Join(r.LowerBounds, ", "))
	}
	return strings.Join(notes, "; ")
}
