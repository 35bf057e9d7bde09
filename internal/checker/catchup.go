package checker

import (
	"slices"

	"github.com/mqsim/mqsim/sim"
)

// catchUp is the time from the end of the last fault until the replicas' lag has fallen from its peak to what is usual:
// the lag before the first fault, or the given number of messages.
func (in *Input) catchUp(usual int64) sim.Time {
	_, faults, _ := in.phases()
	if len(faults) == 0 || len(in.Behind) == 0 {
		return 0
	}
	healed := max(0, faults[len(faults)-1].to)
	if in.Booting || healed/Step >= sim.Time(len(in.Behind)) {
		return never
	}
	for _, lag := range in.Behind[:max(0, faults[0].from/Step)] {
		usual = max(usual, lag)
	}
	after := in.Behind[healed/Step:]
	peak := slices.Index(after, slices.Max(after))
	switch steps := slices.IndexFunc(after[peak:], func(lag int64) bool { return lag <= usual }); steps {
	case 0:
		return 0
	case -1:
		return never
	default:
		return sim.Time(peak+steps+1)*Step - healed%Step
	}
}
