package checker

import (
	"sync"

	"github.com/mqsim/mqsim/models"
)

// This file decides whether a run had to make progress. Safety is required of every run.

// stuck is the word of a cluster that does not converge, in a table of guarantees and among the anomalies.
const stuck = "stuck"

var lastingFault = sync.OnceValue(func() *models.Promise {
	return new(models.Allow(models.Circumstance("a fault that lasts"), "replication",
		"A fault that the configuration does not tolerate was never undone. The messages wait until the cluster is repaired."))
})

// excuseWaiting returns the line by which the cluster may still owe deliveries at the end: a lasting fault, or a state
// that it is known not to leave by itself. It returns nil if progress was required.
func (in *Input) excuseWaiting() *models.Promise {
	switch {
	case in.NeedsRepair:
		return lastingFault()
	case !in.Stuck.IsZero():
		return holding(in.Promises, stuck, 0, nil)
	}
	return nil
}

// failedToRecover reports whether the cluster had to converge, and did not.
func (in *Input) failedToRecover() bool { return !in.Stuck.IsZero() && in.excuseWaiting() == nil }
