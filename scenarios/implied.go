package scenarios

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/verdict"
)

// This file keeps a scenario from passing because of what its file leaves out. The commands that judge a user's file ask for that.
// Those that only show a run, or that write their own scenarios, do not.

// HasChecks reports whether the file expects anything, of any of its systems.
func (s *Scenario) HasChecks() bool {
	expect := s.root.get("expect")
	return expect != nil && slices.ContainsFunc(expect.pairs, func(p pair) bool {
		return !strings.HasPrefix(p.key, "x-") && len(p.value.items) > 0
	})
}

// ImplyChecks gives each system the check `problems == 0`, unless the file has checks.
func (s *Scenario) ImplyChecks() {
	if s.HasChecks() {
		return
	}

	for _, sys := range s.Systems {
		sys.Expect = []verdict.Expectation{verdict.NoProblems()}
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
