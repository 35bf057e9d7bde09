package runner

import (
	"slices"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/models"
)

// crashes are the faults after which a process does not run at all. Replication is designed for those; what a frozen server, a
// partial network partition or a damaged file leaves working depends on the details.
var crashes = []string{"kill", "stop", "power-loss", "wipe", "client-crash"}

// needsRepair reports whether the run ends with a fault that the configuration does not tolerate. If not, the cluster has to
// converge and deliver every message.
func (x *execution) needsRepair() bool {
	lasting := slices.DeleteFunc(slices.Clone(x.inject.Windows), func(w *faults.Window) bool {
		isUndone := !w.Permanent && w.Action != "disk-corrupt"
		return isUndone || (!w.TookHold && !w.Absorbed)
	})
	if len(lasting) == 0 {
		return false
	}

	if slices.ContainsFunc(lasting, func(w *faults.Window) bool { return !slices.Contains(crashes, w.Action) }) {
		return true
	}
	c, ok := x.cluster.(models.Redundant)
	return !ok || !c.ToleratesCrashes()
}
