package impact

import (
	"slices"

	"github.com/mqsim/mqsim/result"
)

// This file finds when a run was disrupted: when messages were late or failed, on either side.

// Periods are pairs of a beginning and an end.
type Periods [][2]result.Number

// Join returns the union of the periods in order of time. A break of up to gap does not separate two of them.
func (list Periods) Join(gap result.Number) (joined Periods) {
	for _, p := range slices.SortedFunc(slices.Values(list), func(a, b [2]result.Number) int { return a[0].Cmp(b[0]) }) {
		if last := len(joined) - 1; last >= 0 && p[0] <= joined[last][1]+gap {
			joined[last][1] = max(joined[last][1], p[1])
		} else {
			joined = append(joined, p)
		}
	}
	return joined
}

// Total returns the length of the union of the periods.
func (list Periods) Total() (total result.Number) {
	for _, p := range list.Join(0) {
		total += p[1] - p[0]
	}
	return total
}

// ListPeriods returns all occurrences of some incidents.
func ListPeriods(incidents ...*result.Incident) (list Periods) {
	for _, in := range incidents {
		list = append(append(list, in.Occurrences...), [2]result.Number{in.From, in.To})
	}
	return list
}

// ListDisruptions returns the incidents of a run that a report tells. It leaves out the lag of a scenario
// that begins with a backlog.
func ListDisruptions(r *result.Result) (list []*result.Incident) {
	withoutLag := startsBehind(r)
	for i := range r.Incidents {
		if in := &r.Incidents[i]; in.Kind != result.Lagging || !withoutLag {
			list = append(list, in)
		}
	}
	return list
}
