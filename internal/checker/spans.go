package checker

import (
	"math/bits"
	"slices"

	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// spans are latencies, by the cell to which they belong.
type spans struct {
	cells [][]sim.Time
	usual int // how many a cell mostly has

	// The last answer of measure: without faults the steady phase is the whole run.
	marked    []bool
	quantiled []sim.Time
}

// newSpans makes room for n latencies.
func newSpans(cells, n int) spans {
	return spans{cells: make([][]sim.Time, cells), usual: n/cells*3/2 + 8}
}

func (s *spans) add(took sim.Time, cell int) {
	list := &s.cells[cell]
	if *list == nil {
		*list = make([]sim.Time, 0, s.usual)
	}
	*list = append(*list, took)
}

// rank is that of a quantile among n spans, by the nearest-rank definition: ceil(per * n / 1000), a latency
// that some message really had.
func rank(n, perMille int) int { return (n*perMille + 999) / 1000 }

// quantiles are the spans at some ranks, in order, among those of marked cells; nil if these have none.
//
// Nothing is sorted but what lies near a rank: spans are counted in classes less than 1 % wide, which tells
// the class of each rank, and only the members of those classes are compared.
func (s *spans) quantiles(marked []bool, perMille ...int) []sim.Time {
	var counts [classes]int
	n := 0
	for cell, list := range s.cells {
		if marked[cell] {
			n += len(list)
			for _, took := range list {
				counts[class(took)]++
			}
		}
	}
	if n == 0 {
		return nil
	}
	var near [classes]bool
	var members []sim.Time
	at := make([]int, 0, len(perMille)) // index in members
	c, before, others := 0, 0, 0        // others: of those before class c that are no members
	for _, per := range perMille {
		r := rank(n, per)
		for ; before+counts[c] < r; c++ {
			before += counts[c]
			if !near[c] {
				others += counts[c]
			}
		}
		near[c] = true
		at = append(at, r-1-others)
	}
	for cell, list := range s.cells {
		if marked[cell] {
			for _, took := range list {
				if near[class(took)] {
					members = append(members, took)
				}
			}
		}
	}
	slices.Sort(members)
	out := make([]sim.Time, 0, len(at))
	for _, i := range at {
		out = append(out, members[i])
	}
	return out
}

// class orders spans by their highest eight bits.
func class(took sim.Time) int {
	shift := bits.Len64(uint64(took)|0xff) - 8
	return shift<<7 + int(took>>(shift&63))
}

const classes = (63-8)<<7 + 1<<8

// measure reports the quantiles of the spans of marked cells; null if there are none.
func (s *spans) measure(m result.Metrics, prefix string, marked []bool) {
	if s.marked == nil || !slices.Equal(s.marked, marked) {
		s.marked, s.quantiled = marked, s.quantiles(marked, 500, 990, 999, 1000)
	}
	for i, name := range [...]string{"p50", "p99", "p999", "max"} {
		m[prefix+name] = result.Never
		if len(s.quantiled) > 0 {
			m[prefix+name] = seconds(s.quantiled[i])
		}
	}
}

// spread summarises the spans of the cells in [first, end).
func (s *spans) spread(first, end int) result.Spread {
	part := spans{cells: s.cells[first:end]}
	sum, n := sim.Time(0), sim.Time(0)
	for _, list := range part.cells {
		n += sim.Time(len(list))
		for _, took := range list {
			sum += took
		}
	}
	if n == 0 {
		none := result.Never
		return result.Spread{Mean: none, P50: none, P75: none, P95: none, P99: none, P999: none, Max: none}
	}
	q := part.quantiles(slices.Repeat([]bool{true}, end-first), 500, 750, 950, 990, 999, 1000)
	return result.Spread{Mean: seconds(sum / n), P50: seconds(q[0]), P75: seconds(q[1]), P95: seconds(q[2]), P99: seconds(q[3]),
		P999: seconds(q[4]), Max: seconds(q[5])}
}

// bySteps are the quantiles of the first n steps of a series.
func (s *spans) bySteps(c *cells, n int) (p50, p99 []result.Number) {
	var step []sim.Time
	for k, cell := 0, int(c.first[0]); k < n; k++ {
		step = step[:0]
		for ; cell < int(c.first[k+1]); cell++ {
			step = append(step, s.cells[cell]...)
		}
		if len(step) == 0 {
			p50, p99 = append(p50, result.Never), append(p99, result.Never)
			continue
		}
		middle, high := rank(len(step), 500)-1, rank(len(step), 990)-1
		p50 = append(p50, seconds(nth(step, middle)))
		p99 = append(p99, seconds(nth(step[middle:], high-middle)))
	}
	return p50, p99
}

// nth is the element of a list that k others precede in order. It comes to its place, and none behind it is
// smaller (Hoare's Find).
func nth(list []sim.Time, k int) sim.Time {
	for from, to := 0, len(list)-1; from < to; {
		pivot, i, j := list[(from+to)/2], from, to
		for i <= j {
			for list[i] < pivot {
				i++
			}
			for list[j] > pivot {
				j--
			}
			if i <= j {
				list[i], list[j] = list[j], list[i]
				i, j = i+1, j-1
			}
		}
		if k > j {
			from = i
		}
		if k < i {
			to = j
		}
	}
	return list[k]
}
