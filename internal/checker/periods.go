package checker

import (
	"cmp"
	"math"
	"slices"
	"sort"

	"github.com/mqsim/mqsim/sim"
)

const (
	never  = sim.Time(math.MaxInt64)
	before = sim.Time(math.MinInt64) // before every instant
)

// period is [from, to).
type period struct{ from, to sim.Time }

// periods are sorted and disjoint; nil is all time.
type periods []period

func (p periods) has(t sim.Time) bool {
	if p == nil {
		return true
	}
	i := sort.Search(len(p), func(i int) bool { return p[i].to > t })
	return i < len(p) && p[i].from <= t
}

// clip cuts the periods to [from, to). The result is never nil.
func (p periods) clip(from, to sim.Time) periods {
	if p == nil {
		p = periods{{before, never}}
	}
	out := periods{}
	first := sort.Search(len(p), func(i int) bool { return p[i].to > from })
	for _, s := range p[first:] {
		if s.from >= to {
			break
		}
		s.from, s.to = max(s.from, from), min(s.to, to)
		if s.from < s.to {
			out = append(out, s)
		}
	}
	return out
}

func (p periods) length() sim.Time {
	var sum sim.Time
	for _, s := range p {
		sum += s.to - s.from
	}
	return sum
}

// union makes sorted, disjoint periods of any.
func union(list []period) periods {
	list = slices.Clone(list)
	slices.SortFunc(list, func(a, b period) int { return cmp.Compare(a.from, b.from) })
	out := periods{}
	for _, s := range list {
		if n := len(out); n > 0 && s.from <= out[n-1].to {
			out[n-1].to = max(out[n-1].to, s.to)
		} else if s.from < s.to {
			out = append(out, s)
		}
	}
	return out
}
