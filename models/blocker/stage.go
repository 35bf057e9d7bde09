package blocker

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/result"
)

// Stage is the place of a cause in the chain that leads from a fault to what clients suffer.
type Stage uint8

// The stages.
const (
	// Circumstance is a cause that can arise with or without a fault, such as a backlog. Only a rerun can tie it to one.
	Circumstance Stage = iota
	// Aftermath is a state of a broker or a client that only a failure or an operator brings about, such as a stale route.
	Aftermath
	// Failure is a cause that says itself what has failed, such as a host without power.
	Failure
)

// stages has the kinds that are no Circumstance.
var stages = map[Kind]Stage{
	ServerDown: Failure, ServerStarting: Failure, ServerStopping: Failure, ServerPaused: Failure, ClientDown: Failure, NoMajority: Failure,
	Overloaded: Failure, DiskFull: Failure, DiskSlow: Failure, DiskFailed: Failure, Partitioned: Failure, SlowNetwork: Failure, IdleDropped: Failure,

	AwaitingTables: Aftermath, MinorityPaused: Aftermath, SplitBrain: Aftermath, Corruption: Aftermath, QueueDown: Aftermath, MirrorSync: Aftermath,
	NoController: Aftermath, Undetected: Aftermath, Election: Aftermath, NoEligible: Aftermath, NoFailover: Aftermath, FailedReplica: Aftermath,
	TooFewInSync: Aftermath, TCPBackoff: Aftermath, StaleRoute: Aftermath, DeadConnection: Aftermath, Reconnecting: Aftermath,
	NoCoordinator: Aftermath, DeadMember: Aftermath, Rebalance: Aftermath, Subscription: Aftermath, OffsetAhead: Aftermath,
}

// StageOf returns the stage of a reason. It is a Failure if any of its rules names one.
func StageOf(r *result.Reason) Stage {
	namesFailure := func(id string) bool {
		rule := Lookup(id)
		return rule != nil && (stages[rule.Kind] == Failure || rule.Traits&NamesFault != 0)
	}
	if slices.ContainsFunc(append(strings.Fields(r.Because), r.Rule), namesFailure) {
		return Failure
	}
	return stages[Kind(r.Blocker)]
}
