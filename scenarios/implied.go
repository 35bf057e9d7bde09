package scenarios

import (
	"slices"

	"github.com/mqsim/mqsim/internal/checker"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

// This file keeps a scenario from passing because of what its file leaves out. The commands that judge a user's file ask for that.
// Those that only show a run, or that write their own scenarios, do not.

// HasChecks reports whether the file expects anything of any system that runs.
func (s *Scenario) HasChecks() bool {
	return slices.ContainsFunc(s.Systems, func(sys *System) bool { return len(sys.Expect) > 0 })
}

// ImplyChecks makes each system fail on any problem that the file does not allow.
func (s *Scenario) ImplyChecks() {
	for _, sys := range s.Systems {
		sys.Allowance = &checker.Allowance{Kinds: s.ListAllowedProblems(sys.Name)}
		for _, e := range sys.Expect {
			mayNeverRun := e.Seed != nil && *e.Seed != s.Seed
			if e.DemandsHarm() && !mayNeverRun {
				sys.Allowance.Demands = append(sys.Allowance.Demands, e)
			}
		}
	}
}

// ListAllowedProblems returns the kinds that allowProblems names for a system.
func (s *Scenario) ListAllowedProblems(system string) []result.ObjectionKind {
	return slices.Concat(s.allowed["all"], s.allowed[system])
}

// readAllowedProblems reads the kinds of problems that fail no run, by the name of a system or under "all".
func (s *Scenario) readAllowedProblems(root *object) {
	o := root.d.object(root.field(impact.AllowKey), impact.AllowKey)
	if o == nil {
		return
	}

	s.allowed = map[string][]result.ObjectionKind{}
	for _, name := range append([]string{"all"}, s.names...) {
		_, nodes := o.words(name)
		for i, n := range nodes {
			kind := o.d.wordOf(n, index(join(impact.AllowKey, name), i), "", impact.KindNames())
			s.allowed[name] = append(s.allowed[name], result.ObjectionKind(kind))
		}
	}
	o.done()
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

// JudgeStrictly lets no scenario pass beside a problem that its file does not allow, or because its faults miss a system.
func JudgeStrictly(list ...*Scenario) {
	for _, s := range list {
		s.ImplyChecks()
		s.RequireFaults()
	}
}
