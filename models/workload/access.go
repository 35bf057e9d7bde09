package workload

import "github.com/mqsim/mqsim/sim"

// Period is a part of the time since the start of the load.
type Period struct{ From, To sim.Time }

// Stint is a period in which one consumer held a partition for its group.
type Stint struct {
	Period
	Consumer int
}

// Access is what only the cluster knows of how a group could read a partition. No history shows it while the group is busy.
// The lists may leave out the times in which no message waited.
type Access struct {
	// Stints may also leave out the times in which the holder was not behind.
	Stints []Stint
	// A failure kept the group from reading in the Unreachable periods, and a faulty network delayed it in the Slowed ones.
	Unreachable, Slowed []Period
}
