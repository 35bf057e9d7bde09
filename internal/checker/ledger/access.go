package ledger

import "github.com/mqsim/mqsim/models/workload"

// reading is one partition as one subscriber reads it.
type reading struct {
	group int
	part  uint32
}

// access is the workload.Access of a reading, ready to be searched.
type access struct {
	stints              []workload.Stint
	unreachable, slowed timeSet
}

// findAccess asks the cluster about a reading, once. The answer is empty if the run cannot tell.
func (l *Ledger) findAccess(k reading) *access {
	if l.accesses[k] != nil {
		return l.accesses[k]
	}

	var told workload.Access
	if l.run.Access != nil && k.part != workload.NoPart {
		told = l.run.Access(k.group, k.part)
	}
	l.accesses[k] = &access{stints: told.Stints, unreachable: unite(told.Unreachable), slowed: unite(told.Slowed)}
	return l.accesses[k]
}
