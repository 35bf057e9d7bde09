package report

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/result"
)

// This file marks what only a served session has: figures that are lower bounds, or that count attempts.

// markBound returns the sign that precedes a metric which is only a lower bound, and otherwise "".
func (t *table) markBound(runs []*result.Result, metric string) string {
	if slices.ContainsFunc(runs, func(r *result.Result) bool { return slices.Contains(r.LowerBounds, metric) }) {
		return t.st.atLeast
	}
	return ""
}

// wordBounds names the metrics of both kinds, for the formats that have only figures; "" if there are none.
func wordBounds(r *result.Result) string {
	text := prefixed("lower bounds: ", strings.Join(r.LowerBounds, ", "))
	if r.CountsAttempts {
		return "failed_sends and given_up count failed attempts" + prefixed("; ", text)
	}
	return text
}
