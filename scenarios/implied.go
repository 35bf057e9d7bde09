package scenarios

import (
	"slices"

	"github.com/mqsim/mqsim/internal/checker"
)

// This file keeps a scenario from passing because of what its file leaves out. The commands that judge a user's file ask for that.
// Those that only show a run, or that write their own scenarios, do not.

// HasChecks reports whether the file expects anything of any system that runs.
func (s *Scenario) HasChecks() bool {
	return slices.ContainsFunc(s.Systems, func(sys *System) bool { return len(sys.Expect) > 0 })
}

// ImplyChecks gives the check `problems == 0` to each system that has none. One that names another seed than the scenario's may never
// run, so it does not count.
func (s *Scenario) ImplyChecks() {
	runs := func(e checker.Expectation) bool { return e.Seed == nil || *e.Seed == s.Seed }
	for _, sys := range s.Systems {
		if !slices.ContainsFunc(sys.Expect, runs) {
			sys.Expect = append(sys.Expect, checker.NoProblems())
		}
	}
}

// RequireFaults makes a run INVALID if the file has faults and none applies to its system, unless `withoutFaults` lists that.
// In a file without faults, the same holds for operations.
func (s *Scenario) RequireFaults() {
	for _, sys := range s.Systems {
		declared, applied := len(s.Faults), len(s.FaultsOf(sys.Name))
		if declared == 0 {
			declared, applied = len(s.Operations), len(s.OperationsOf(sys.Name))
		}
		sys.LacksFault = declared > 0 && applied == 0 && !slices.Contains(s.withoutFaults, sys.Name)
	}
}

// JudgeStrictly lets no scenario pass because its file lacks checks, or because its faults miss a system.
func JudgeStrictly(list ...*Scenario) {
	for _, s := range list {
		s.ImplyChecks()
		s.RequireFaults()
	}
}
