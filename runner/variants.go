package runner

import (
	"slices"

	"github.com/mqsim/mqsim/result"
)

// groupVariants orders the results of each scenario by system, and then by value. A system that the values made no
// difference to is kept once, under its own name, if they made one to another system.
func groupVariants(results []*result.Result) []*result.Result {
	var groups [][]*result.Result
	for _, r := range results {
		i := slices.IndexFunc(groups, func(g []*result.Result) bool { return g[0].Scenario == r.Scenario && systemOf(g[0]) == systemOf(r) })
		if i < 0 {
			i, groups = len(groups), append(groups, nil)
		}
		groups[i] = append(groups[i], r)
	}
	out, anyAffected := []*result.Result{}, slices.ContainsFunc(groups, affected)
	for _, g := range groups {
		if name := g[0].System; anyAffected && !affected(g) {
			g = slices.DeleteFunc(g, func(r *result.Result) bool { return r.System != name })
			for _, r := range g {
				r.System = systemOf(r)
			}
		}
		out = append(out, g...)
	}
	return out
}

func systemOf(r *result.Result) string {
	system, _ := result.SplitVariant(r.System)
	return system
}

// affected reports whether the variants of a system differ, if only in an expectation that looks at another system.
func affected(runs []*result.Result) bool {
	verdicts := map[uint64]result.Verdict{}
	for _, r := range runs {
		if v, seen := verdicts[r.Seed]; r.Digest != runs[0].Digest || (seen && v != r.Verdict) {
			return true
		}
		verdicts[r.Seed] = r.Verdict
	}
	return false
}
