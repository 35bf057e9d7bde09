package ledger

import (
	"cmp"
	"slices"
	"sort"

	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/sim"
)

// timeSet is disjoint periods in order of time. It measures any part of itself with a binary search.
type timeSet struct {
	periods []workload.Period
	before  []sim.Time // by period: the length of all earlier ones
}

// unite returns the union of some periods, and reorders them.
func unite(list []workload.Period) (s timeSet) {
	slices.SortFunc(list, func(a, b workload.Period) int { return cmp.Compare(a.From, b.From) })
	for _, p := range list {
		if p.From >= p.To {
			continue
		}
		if last := len(s.periods) - 1; last >= 0 && p.From <= s.periods[last].To {
			s.periods[last].To = max(s.periods[last].To, p.To)
			continue
		}
		s.before = append(s.before, s.measureUntil(p.From))
		s.periods = append(s.periods, p)
	}
	return s
}

func (s timeSet) measure(from, to sim.Time) sim.Time {
	return max(0, s.measureUntil(to)-s.measureUntil(from))
}

func (s timeSet) measureUntil(t sim.Time) sim.Time {
	i := sort.Search(len(s.periods), func(i int) bool { return s.periods[i].From >= t }) - 1
	if i < 0 {
		return 0
	}
	return s.before[i] + min(s.periods[i].To, t) - s.periods[i].From
}

// listWithin returns the parts of a period that are in the set.
func (s timeSet) listWithin(from, to sim.Time) (list []workload.Period) {
	first := sort.Search(len(s.periods), func(i int) bool { return s.periods[i].To > from })
	for _, p := range s.periods[first:] {
		p.From, p.To = max(p.From, from), min(p.To, to)
		if p.From >= p.To {
			break
		}
		list = append(list, p)
	}
	return list
}

// listOutside returns the parts of a period that are not in the set.
func (s timeSet) listOutside(from, to sim.Time) (list []workload.Period) {
	for _, p := range append(s.listWithin(from, to), workload.Period{From: to, To: to}) {
		if from < p.From {
			list = append(list, workload.Period{From: from, To: p.From})
		}
		from = p.To
	}
	return list
}
