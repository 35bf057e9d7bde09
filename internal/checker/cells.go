package checker

import (
	"slices"

	"github.com/mqsim/mqsim/sim"
)

// Step is the resolution of series.
const Step = 100 * sim.Millisecond

// cells cut all time into pieces: the steps of the series, cut again where the window, a fault or an
// operation begins or ends. What is counted by cell is counted once, and adds up to the metrics of every
// phase and to every point of a series.
type cells struct {
	from  []sim.Time // when each begins, in order; the first begins before every instant
	first []int32    // cell in which each step begins; the last step has no end
}

func newCells(in *Input) *cells {
	c := &cells{from: []sim.Time{before, in.Warmup, in.Duration}}
	for i := range in.Faults {
		c.from = append(c.from, in.Faults[i].From, in.Faults[i].To)
	}
	steps := in.steps() + 1
	for k := range steps {
		c.from = append(c.from, sim.Time(k)*Step)
	}
	slices.Sort(c.from)
	c.from = slices.Compact(c.from)
	c.first = make([]int32, 0, steps)
	for i, at := range c.from {
		if at == sim.Time(len(c.first))*Step && len(c.first) < steps {
			c.first = append(c.first, int32(i))
		}
	}
	return c
}

// steps is how many steps the longest possible series has.
func (in *Input) steps() int { return int(max(in.Ended, in.Duration)/Step) + 1 }

// at is the cell of an instant.
func (c *cells) at(t sim.Time) int {
	i := 0
	if t >= 0 {
		i = int(c.first[min(int(t/Step), len(c.first)-1)])
	}
	for i+1 < len(c.from) && c.from[i+1] <= t {
		i++
	}
	return i
}

// step is the step to which a cell belongs: -1 before the start of the load.
func (c *cells) step(cell int) int {
	if c.from[cell] < 0 {
		return -1
	}
	return min(int(c.from[cell]/Step), len(c.first)-1)
}

// in marks the cells of some periods, which begin and end where cells do.
func (c *cells) in(p periods) []bool {
	marked := make([]bool, len(c.from))
	for i, at := range c.from {
		marked[i] = p.has(at)
	}
	return marked
}

// finger finds the cells of instants that mostly follow each other.
type finger struct {
	*cells
	cell     int
	from, to sim.Time
}

func (c *cells) finger() finger { return finger{cells: c} }

func (f *finger) at(t sim.Time) int {
	if t < f.from || t >= f.to {
		f.move(t)
	}
	return f.cell
}

func (f *finger) move(t sim.Time) {
	f.cell = f.cells.at(t)
	f.from, f.to = f.cells.from[f.cell], never
	if f.cell+1 < len(f.cells.from) {
		f.to = f.cells.from[f.cell+1]
	}
}
