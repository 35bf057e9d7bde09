package runner

import (
	"slices"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/models"
)

// needsRepair reports whether the run ends with a fault that the configuration does not tolerate. If not, the cluster has to
// converge and deliver every message.
func (x *execution) needsRepair() bool {
	lasting := slices.DeleteFunc(slices.Clone(x.inject.Windows), func(w *faults.Window) bool {
		isUndone := !w.Permanent && !faults.KindOf(w.Action).Once
		return isUndone || (!w.TookHold && !w.Absorbed)
	})
	if len(lasting) == 0 {
		return false
	}

	// Replication is designed for a process that does not run at all. What a frozen server, a partial network partition or a
	// damaged file leaves working depends on the details.
	if slices.ContainsFunc(lasting, func(w *faults.Window) bool { return !faults.KindOf(w.Action).EndsProcess }) {
		return true
	}
	c, ok := x.cluster.(models.Redundant)
	return !ok || !c.ToleratesCrashes()
}
