package runner

import (
	"slices"

	"github.com/mqsim/mqsim/internal/checker"
	"github.com/mqsim/mqsim/scenarios"
)

// This file estimates the runs of one Run, which may keep more in memory than each would alone.

// RunEstimate is what a run takes as a part of a Run: with its repetitions, and with what other runs have left in memory.
type RunEstimate struct {
	Estimate
	Scenario, System string
}

// Estimates returns an estimate for each run that the options ask for.
func (o *Options) Estimates() []RunEstimate { return o.estimates(plan(*o)) }

func (o *Options) estimates(jobs []job) []RunEstimate {
	alone := map[*scenarios.System]Estimate{}
	var all Estimate
	histories := map[*group]int64{}
	for _, j := range jobs {
		if _, known := alone[j.sys]; !known {
			alone[j.sys] = EstimateOf(j.sc, j.sys)
		}
		all.hold(alone[j.sys])
		histories[j.group] += alone[j.sys].Messages * historyBytes
	}
	list := make([]RunEstimate, len(jobs))
	for i, j := range jobs {
		own := alone[j.sys]
		e := own
		if o.Trace != nil || o.History != nil { // these are written when all runs are over
			e.Memory, e.load.Memory = all.Memory, all.load.Memory
		} else {
			others := histories[j.group] - own.Messages*historyBytes
			e.hold(Estimate{Memory: others, load: Cost{Memory: others}})
		}
		if o.Check || (o.Ablate && j.mayAblate()) { // a second run beside the first
			e.hold(own)
		}
		if o.Check {
			e.Time, e.load.Time = 2*e.Time, 2*e.load.Time
		}
		list[i] = RunEstimate{e, j.sc.Name, j.sys.Name}
	}
	return list
}

// hold adds the memory of something that exists at the same time.
func (e *Estimate) hold(other Estimate) {
	e.Memory, e.load.Memory = e.Memory+other.Memory, e.load.Memory+other.load.Memory
}

// mayAblate reports whether the schedule is more than one kill, after which execution.ablate reruns nothing.
func (j job) mayAblate() bool {
	faults := j.sc.FaultsOf(j.sys.Name)
	return len(faults)+len(j.sc.OperationsOf(j.sys.Name)) > 1 || (len(faults) == 1 && faults[0].Action != "kill")
}

// comparesSystems reports whether an expectation looks at another system, whose history must then stay in memory.
func comparesSystems(sc *scenarios.Scenario) bool {
	return slices.ContainsFunc(sc.Systems, func(sys *scenarios.System) bool {
		return slices.ContainsFunc(sys.Expect, func(e checker.Expectation) bool { return e.Left.System != "" || len(e.Systems()) > 0 })
	})
}
