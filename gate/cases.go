package gate

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/result"
)

// This file tells a change once if it reaches several cases of a scenario. The JSON keeps an entry for each case.

// findParents returns the name of the scenario for that of each case.
func findParents(base, now *result.File) map[string]string {
	parents := map[string]string{}
	for _, s := range slices.Concat(base.Scenarios, now.Scenarios) {
		if s.Case != nil {
			parents[s.Name] = s.Case.Of
		}
	}
	return parents
}

// findFamily returns the scenario that has a case, and any other name as it is.
func (c *Comparison) findFamily(name string) string { return cmp.Or(c.parents[name], name) }

// findSharedLines returns, for the line that accepts a changed key of a case, the line of its scenario. That stands for it only if
// another case or the scenario's audit has the same change, so a value that was accepted for one case is not accepted for all.
func (c *Comparison) findSharedLines() map[string]string {
	members := map[string][]string{}
	for _, d := range c.Differences {
		own := d.acceptance()
		d.Scenario = c.findFamily(d.Scenario)
		if all := d.acceptance(); !slices.Contains(members[all], own) {
			members[all] = append(members[all], own)
		}
	}

	shared := map[string]string{}
	for all, lines := range members {
		for _, own := range lines {
			if len(lines) > 1 {
				shared[own] = all
			}
		}
	}
	return shared
}

// foldChanges returns the changed scenarios, with the keys that cases share moved to their scenario.
func (c *Comparison) foldChanges() (list []changedScenario) {
	shared := c.findSharedLines()
	for _, x := range c.changes {
		if len(x.keys) == 0 {
			list = append(list, x)
		}

		for _, d := range x.keys {
			if shared[d.acceptance()] != "" {
				d.Scenario = c.findFamily(d.Scenario)
			}
			i := slices.IndexFunc(list, func(o changedScenario) bool { return o.scenario == d.Scenario })
			if i < 0 {
				i, list = len(list), append(list, changedScenario{scenario: d.Scenario, known: x.known})
			}
			if !slices.ContainsFunc(list[i].keys, func(o Difference) bool { return o.Key == d.Key && o.Base == d.Base && o.New == d.New }) {
				list[i].keys = append(list[i].keys, d)
			}
		}
	}
	return list
}

// foldDoubts returns what was not judged, with one entry for the cases of a scenario that have the same doubt. What leaves
// the verdict incomplete comes first.
func (c *Comparison) foldDoubts() []NotJudged {
	type doubt struct {
		family, systems, why string
		accepted             bool
	}

	var list []NotJudged
	seen := map[doubt]int{}
	for _, n := range c.NotJudged {
		if c.parents[n.Scenario] != "" {
			n.cases = 1
		}

		key := doubt{c.findFamily(n.Scenario), strings.Join(n.Systems, " "), n.Why.En, n.Accepted}
		if i, known := seen[key]; known {
			list[i].parent, list[i].cases = key.family, list[i].cases+n.cases
		} else {
			seen[key], list = len(list), append(list, n)
		}
	}

	decisive := slices.DeleteFunc(slices.Clone(list), func(n NotJudged) bool { return !n.leavesIncomplete() })
	return append(decisive, slices.DeleteFunc(list, NotJudged.leavesIncomplete)...)
}
