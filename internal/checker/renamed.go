package checker

import (
	"regexp"
	"strings"

	"github.com/mqsim/mqsim/result"
)

// This file migrates the checks that name a metric of a release before 0.9.0.

// metricWords match a name where a check has a metric: at its start, and on its right side, where a factor and a system may precede it.
var metricWords = []*regexp.Regexp{regexp.MustCompile(`^\s*([a-z_]+)(?:[\s<>=!]|$)`), regexp.MustCompile(`[<>=*]\s*(?:[\w.-]+\.)?([a-z_]+)(?:\s|$)`)}

// Migrate returns a check in today's metrics, and the names that it has replaced.
func Migrate(check string, slo result.Number) (migrated string, replaced []string) {
	migrated = check
	for _, word := range metricWords {
		at := word.FindStringSubmatchIndex(migrated)
		if at == nil {
			continue
		}
		name := migrated[at[2]:at[3]]
		if successor, isGone := result.FindSuccessor(name); isGone {
			migrated, replaced = migrated[:at[2]]+successor+migrated[at[3]:], append(replaced, name)
		}
	}
	if len(replaced) == 0 || !strings.HasPrefix(strings.TrimSpace(check), replaced[0]) {
		return migrated, replaced
	}
	return migrateBound(replaced[0], migrated, slo), replaced
}

// migrateBound adapts the value of a check whose successor measures something else.
func migrateBound(name, check string, slo result.Number) string {
	left, op, right, err := splitAtOp(check)
	if err != nil || right == "" {
		return check
	}

	switch {
	case strings.HasSuffix(name, "_resumed"): // an outage that did not end fails every upper bound
		e, err := parser{}.parse("lost " + op.String() + " " + right) // any count will do
		if err == nil && e.compare(one, e.Low) {
			return left + " < 1000h"
		}
		return left + " > 0s"
	case name == "read_lagging" || strings.HasSuffix(name, "_degraded"): // these were 0 while no message waited for longer than the SLO
		e, err := parser{}.parse(check)
		if err != nil || e.Right != nil || e.Low >= slo {
			return check
		}
		if e.DemandsHarm() {
			return left + " > " + showValue(slo, result.UnitSeconds)
		}
		return left + " <= " + showValue(max(slo, e.High), result.UnitSeconds)
	}
	return check
}
