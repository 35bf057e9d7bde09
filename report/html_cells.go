package report

import (
	"math"
	"slices"

	"github.com/mqsim/mqsim/result"
)

// This file turns the steps of a series into the values that the HTML charts plot.

// chooseChartInterval returns the shortest round time that one value of a chart can cover without noise. A chart keeps at least ten values.
func chooseChartInterval(runs []*result.Result, end result.Number) result.Number {
	const fewestCells, mostCells = 10, 200
	for decade := second / 10; ; decade *= 10 {
		for _, interval := range []result.Number{decade, 2 * decade, 5 * decade} {
			isLongest := 2*interval*fewestCells > end
			isTooShort := func(r *result.Result) bool {
				return interval < r.Series.Step || (!isLongest && looksLikeNoise(r, interval))
			}
			if interval*mostCells >= end && !slices.ContainsFunc(runs, isTooShort) {
				return interval
			}
		}
	}
}

// looksLikeNoise reports whether so few messages are due in an interval that the time between them would look like outages.
// Few are enough if all intervals have the same schedule, and end with time for the last response.
func looksLikeNoise(r *result.Result, interval result.Number) bool {
	const fewestMessages = 10
	per := int(interval / r.Series.Step)
	due := r.Series.Due[:min(len(r.Series.Due), int(r.Window[1]/r.Series.Step))]
	if total := sumCounts(due); total == 0 || total*int64(per) >= fewestMessages*int64(len(due)) {
		return false
	}
	repeats := per < len(due) && slices.Equal(due[per:], due[:len(due)-per])
	return interval < second || !repeats || due[per-1] > 0
}

func sumCounts(counts []int64) (total int64) {
	for _, n := range counts {
		total += n
	}
	return total
}

// chartCells divides the steps of a series on the time axis into cells of equal length. A cell without a value is NaN.
type chartCells struct {
	step       result.Number
	steps, per int // on the axis, and in a cell
}

func newChartCells(step, interval, end result.Number) chartCells {
	return chartCells{step: step, steps: int((end + step - 1) / step), per: int(interval / step)}
}

// reduceCells gives each cell a value. A last cell that the axis cuts short reaches back to its full length, so that it is no noisier than the others.
func reduceCells[T any](c chartCells, steps []T, reduce func([]T) float64) (values []float64) {
	for from := 0; from < c.steps; from += c.per {
		to := min(from+c.per, c.steps)
		first := max(0, to-c.per)
		if first >= len(steps) {
			break
		}
		values = append(values, reduce(steps[first:min(to, len(steps))]))
	}
	return values
}

// rates returns counts per second. A series ends with the last thing that happened, so the rate after it is 0.
func (c chartCells) rates(counts []int64) []float64 {
	return reduceCells(c, onAxis(counts, c.steps), func(cell []int64) float64 {
		return float64(sumCounts(cell)) * float64(second) / float64(int64(len(cell))*int64(c.step))
	})
}

// peaks returns the highest levels. They end with the series, since a backlog that is no longer consumed does not fall to 0.
func (c chartCells) peaks(levels []int64) []float64 {
	return reduceCells(c, levels, func(cell []int64) float64 { return float64(slices.Max(cell)) })
}

// latencies returns a percentile of the latencies of each cell's steps, in milliseconds.
func (c chartCells) latencies(latencies []result.Number, percentile int) []float64 {
	return reduceCells(c, latencies, func(cell []result.Number) float64 {
		measured := slices.DeleteFunc(slices.Sorted(slices.Values(cell)), result.Number.IsNever)
		if len(measured) == 0 {
			return math.NaN()
		}
		return float64(measured[(len(measured)-1)*percentile/100]) / float64(millisecond)
	})
}
