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

// Without returns the parts of the periods, which must be in order of time, that none of some others covers.
func (list Periods) Without(others Periods) (rest Periods) {
	others = others.Join(0)
	for _, p := range list {
		for _, o := range others {
			if o[0] >= p[1] || o[1] <= p[0] {
				continue
			}
			if o[0] > p[0] {
				rest = append(rest, [2]result.Number{p[0], o[0]})
			}
			p[0] = o[1]
		}
		if p[0] < p[1] {
			rest = append(rest, p)
		}
	}
	return rest
}

// ListPeriods returns all occurrences of some incidents.
func ListPeriods(incidents ...*result.Incident) (list Periods) {
	for _, in := range incidents {
		list = append(append(list, in.Occurrences...), [2]result.Number{in.From, in.To})
	}
	return list
}
