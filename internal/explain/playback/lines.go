package playback

import (
	"slices"

	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// period is a time in which a value held.
type period[T comparable] struct {
	value    T
	from, to sim.Time // to is -1 while the value holds
}

// periods is the history of a value. The times in which it was zero are left out.
type periods[T comparable] []period[T]

// set records the value from now on.
func (p *periods[T]) set(now sim.Time, value T) {
	if n := len(*p); n > 0 && (*p)[n-1].to < 0 {
		last := &(*p)[n-1]
		if last.value == value {
			return
		}
		last.to = now
		if last.from == now {
			*p = (*p)[:n-1]
		}
	}
	var zero T
	if value != zero {
		*p = append(*p, period[T]{value, now, -1})
	}
}

func (p *periods[T]) dropBefore(t sim.Time) {
	*p = slices.DeleteFunc(*p, func(x period[T]) bool { return x.to >= 0 && x.to < t })
}

func (p period[T]) span(r *Run, state string) result.PictureSpan {
	span := result.PictureSpan{From: r.seconds(p.from), To: result.Never, State: state}
	if p.to >= 0 {
		span.To = r.seconds(p.to)
	}
	return span
}

// resolution is the fraction of a line's height by which its simplified form may deviate: less than a pixel of a bar.
const resolution = 400

// simplify returns the rows between which all others lie on straight lines (the Douglas-Peucker algorithm). The first
// column is the time.
func simplify(rows [][]int64) (kept [][]int64) {
	if len(rows) == 0 {
		return nil
	}
	height := int64(0)
	for _, r := range rows {
		height = max(height, slices.Max(r[1:]))
	}
	tolerance := slices.Repeat([]int64{max(1, height/resolution)}, len(rows[0]))
	if len(tolerance) > durableColumn {
		tolerance[durableColumn] = height / 50 // flushes come in steps, several a second
	}
	kept = append(kept, rows[0])
	var split func(a, b int)
	split = func(a, b int) {
		worst, at := int64(0), -1
		length := max(1, (rows[b][0]-rows[a][0])/1000) // in microseconds, so that the product cannot overflow
		for i := a + 1; i < b; i++ {
			for k := 1; k < len(rows[i]); k++ {
				line := rows[a][k] + (rows[b][k]-rows[a][k])*((rows[i][0]-rows[a][0])/1000)/length
				if off := max(rows[i][k]-line, line-rows[i][k]) - tolerance[k]; off > worst {
					worst, at = off, i
				}
			}
		}
		if at >= 0 {
			split(a, at)
			split(at, b)
		} else if b > a {
			kept = append(kept, rows[b])
		}
	}
	split(0, len(rows)-1)
	return kept
}
