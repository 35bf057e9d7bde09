package impact

import (
	"fmt"
	"slices"
	"strings"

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

// SpellAllowance returns the line of a scenario that allows some kinds of problems in a system and all its variants.
func SpellAllowance(system string, kinds []result.ObjectionKind) string {
	isAbsent := func(name string) bool { return !slices.Contains(kinds, result.ObjectionKind(name)) }
	name, _ := result.SplitVariant(system)
	return fmt.Sprintf("%s: {%s: [%s]}", AllowKey, name, strings.Join(slices.DeleteFunc(KindNames(), isAbsent), ", "))
}
