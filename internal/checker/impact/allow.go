package impact

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// This file has the words with which a scenario forbids and allows problems.

const (
	// NoProblems is the check that fails a run on a problem.
	NoProblems = Metric + " == 0"
	// AllowKey is the key of a scenario that lists the kinds of problems which fail no run.
	AllowKey = "allowProblems"
)

// KindNames returns the names of all kinds, in the order of reports.
func KindNames() (names []string) {
	for _, g := range Grounds {
		names = append(names, string(g.Kind))
	}
	return names
}

// SpellAllowance returns the line of a scenario that allows some kinds of problems, by system. The variants of a system share its entry.
// A file can have the key only once, so callers pass all problems of all its systems.
func SpellAllowance(bySystem map[string][]result.ObjectionKind) string {
	byName := map[string][]result.ObjectionKind{}
	for system, kinds := range bySystem { //mqsim:unordered into a map
		if name, _ := result.SplitVariant(system); len(kinds) > 0 {
			byName[name] = append(byName[name], kinds...)
		}
	}

	var entries []string
	for _, name := range slices.Sorted(maps.Keys(byName)) {
		isAbsent := func(kind string) bool { return !slices.Contains(byName[name], result.ObjectionKind(kind)) }
		entries = append(entries, fmt.Sprintf("%s: [%s]", name, strings.Join(slices.DeleteFunc(KindNames(), isAbsent), ", ")))
	}
	return fmt.Sprintf("%s: {%s}", AllowKey, strings.Join(entries, ", "))
}

// AdviseAllowance says what to do with that line if the problems that have failed a check are intended.
func AdviseAllowance(failed result.Expectation, line string) i18n.Text {
	if failed.Implied {
		return i18n.Textf("any problem fails a run; if this is intended, set in the scenario or case: %s", line)
	}
	return i18n.Textf("if this is intended, remove the check, and set in the scenario or case: %s", line)
}
