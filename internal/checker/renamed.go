package checker

import (
	"regexp"
	"strings"

	"github.com/mqsim/mqsim/result"
)

// This file migrates the checks that name a metric of a release before 0.9.0.

// metricWord matches a name where a check has a metric: at its start, or on its right side, where a factor and a system may precede it.
var metricWord = regexp.MustCompile(`(^\s*|[<>=*]\s*(?:[\w.-]+\.)?)([a-z_]+)(\s|[<>=!]|$)`)

// Migrate returns a check in today's metrics, and the names that it has replaced.
func Migrate(check string) (migrated string, replaced []string) {
	migrated = check
	for {
		at := findReplaced(migrated)
		if at == nil {
			break
		}
		name := migrated[at[0]:at[1]]
		successor, _ := result.FindSuccessor(name)
		migrated, replaced = migrated[:at[0]]+successor+migrated[at[1]:], append(replaced, name)
	}
	if len(replaced) == 0 || !strings.HasPrefix(strings.TrimSpace(check), replaced[0]) {
		return migrated, replaced
	}
	return migrateBound(replaced[0], migrated), replaced
}

// findReplaced returns where a check has its first metric that is gone, or nil.
func findReplaced(check string) []int {
	for _, m := range metricWord.FindAllStringSubmatchIndex(check, -1) {
		if _, isGone := result.FindSuccessor(check[m[4]:m[5]]); isGone {
			return m[4:6]
		}
	}
	return nil
}

// migrateBound adapts the value of a check whose successor measures something else.
func migrateBound(name, check string) string {
	left, op, right, err := splitAtOp(check)
	if err != nil || right == "" {
		return check
	}

	switch {
	case strings.HasSuffix(name, "_resumed"): // an outage that did not end fails every upper bound
		flag, err := result.ParseNumber(right)
		if err == nil && (Expectation{Op: op}).compare(one, flag) {
			return left + " < 1000h"
		}
		return left + " > 0s"
	case name == "read_lagging" || strings.HasSuffix(name, "_degraded"): // these were 0 while no message waited for longer than a second
		e, err := parser{}.parse(check)
		if err != nil || e.Right != nil || e.Low >= one {
			return check
		}
		if e.DemandsHarm() {
			return left + " > 1s"
		}
		return left + " <= " + showValue(max(one, e.High), result.UnitSeconds)
	}
	return check
}
