package report

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/result"
)

// This file marks what only a served session has: figures that are lower bounds.

// markBound returns the sign that precedes a metric which is only a lower bound, and otherwise "".
func (t *table) markBound(y row, metric string) string {
	if slices.ContainsFunc(y.runs, func(r *result.Result) bool { return slices.Contains(r.LowerBounds, metric) }) {
		return t.st.atLeast
	}
	return ""
}

// wordBounds names those metrics, for the formats that have only figures; "" if there are none.
func wordBounds(r *result.Result) string {
	return prefixed("lower bounds: ", strings.Join(r.LowerBounds, ", "))
}
