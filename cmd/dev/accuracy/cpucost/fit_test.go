package cpucost

import (
	"math"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

// quantity is something that a window has so much of per second: nanoseconds of CPU time, or units of work.
type quantity func(Window) float64

// term is a unit of work. A term without a constant is fitted, so that it does not distort the others, but no model charges it.
type term struct {
	constant string
	per      string // for the manual
	units    quantity
}

// regression explains the CPU time of some threads by the work that they do.
type regression struct {
	title string
	data  string // the file, if it is not that of the broker
	time  quantity
	where func(Window) bool // nil: all windows
	terms []term
}

// fitted has the nanoseconds for each term, and the errors of the loads as shares of their CPU time at the higher rate, in order.
type fitted struct {
	costs, errors []float64
}

// fit takes the difference between the two rates of each load. That removes idle work, and most of the wake-ups that vanish under load.
// Each difference is weighted by the inverse of its CPU time, so all loads count alike, except those whose time was too short to record.
func (r regression) fit(windows []Window) fitted {
	var rows [][]float64
	var times []float64
	for i, high := range windows {
		if high.Load != High || r.time(high) <= 0 || (r.where != nil && (!r.where(windows[i-1]) || !r.where(high))) {
			continue
		}
		slope := func(q quantity) float64 { return (q(high) - q(windows[i-1])) / r.time(high) }
		var row []float64
		for _, t := range r.terms {
			row = append(row, slope(t.units))
		}
		rows, times = append(rows, row), append(times, slope(r.time))
	}
	f := fitted{costs: nonNegativeLeastSquares(rows, times, len(r.terms))}
	for i, row := range rows {
		f.errors = append(f.errors, math.Abs(times[i]-dot(row, f.costs)))
	}
	slices.Sort(f.errors)
	return f
}

func dot(a, b []float64) (sum float64) {
	for i := range a {
		sum += a[i] * b[i]
	}
	return sum
}

// nonNegativeLeastSquares minimises the squares of rows·x - y by coordinate descent, which converges because they are convex in x.
func nonNegativeLeastSquares(rows [][]float64, y []float64, unknowns int) []float64 {
	x := make([]float64, unknowns)
	for moved := true; moved; {
		moved = false
		for j := range x {
			var gradient, curvature float64
			for i, row := range rows {
				gradient += row[j] * (y[i] - dot(row, x))
				curvature += row[j] * row[j]
			}
			next := max(0, x[j]+gradient/curvature)
			moved = moved || math.Abs(next-x[j]) > 1e-6
			x[j] = next
		}
	}
	return x
}

// rounded keeps three significant digits, and no fraction.
func rounded(cost float64) int64 {
	unit := math.Pow(10, max(0, math.Floor(math.Log10(cost))-2))
	return int64(math.Round(cost/unit) * unit)
}

func TestFitFindsCostsBesideIdleWork(t *testing.T) {
	var windows []Window
	for _, size := range []int{100, 1024, 20480} {
		for i, load := range []string{Low, High} {
			rate := int64(1000 + 2000*i)
			micros := int64(size) + rate*40 + rate*int64(size)*3/1024 // the idle work differs with the load
			windows = append(windows, Window{Shape: Shape{Size: size}, Load: load,
				Counts: map[string]int64{"messages": rate}, CPU: map[string]map[string]int64{"leader": {"worker": micros, "bystander": rate}}})
		}
	}
	f := regression{time: threads("leader", "worker"), terms: []term{{units: messages}, {units: kib}}}.fit(windows)
	require.InEpsilonSlice(t, []float64{40_000, 3_000}, f.costs, 0.001)
}

func TestNoCostIsNegative(t *testing.T) {
	// Without the bound, the solution is 2 and -1.
	require.InDeltaSlice(t, []float64{1.5, 0}, nonNegativeLeastSquares([][]float64{{1, 0}, {1, 1}}, []float64{2, 1}, 2), 1e-5)
}
