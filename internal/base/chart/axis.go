package chart

import (
	"fmt"
	"math"
	"strconv"
	"strings"
)

// Axis maps values to coordinates, in the same way on every platform.
type Axis struct {
	Ticks    []Tick
	from, to float64
	log      bool
}

// Tick is a round value on an axis.
type Tick struct {
	Value float64
	Label string
}

// Linear returns an axis from 0 with at most five steps of 1, 2 or 5 times a power of ten.
func Linear(highest float64) Axis {
	if highest <= 0 {
		highest = 1
	}
	step := 0.0
	for i := 0; 5*step < highest; i++ {
		step = []float64{1, 2, 5}[i%3] * math.Pow10(i/3-6)
	}
	var a Axis
	for i := 0.0; a.to < highest; i++ {
		a.extend(i * step)
	}
	return a
}

// Logarithmic returns an axis of whole decades, which begins no lower than a millionth.
func Logarithmic(lowest, highest float64) Axis {
	exponent := -6
	for math.Pow10(exponent+1) <= lowest {
		exponent++
	}
	a := Axis{from: math.Pow10(exponent), log: true}
	for ; a.to < highest || len(a.Ticks) < 2; exponent++ {
		a.extend(math.Pow10(exponent))
	}
	return a
}

// extend lengthens the axis to a further tick.
func (a *Axis) extend(to float64) {
	short, suffix := to, ""
	switch {
	case to >= 1e6:
		short, suffix = to/1e6, "M"
	case to >= 1e3:
		short, suffix = to/1e3, "k"
	}
	a.to, a.Ticks = to, append(a.Ticks, Tick{to, strconv.FormatFloat(short, 'g', 6, 64) + suffix})
}

// Top returns the highest value that the axis can show.
func (a Axis) Top() float64 { return a.to }

// Place returns the coordinate of a value, given those of the ends of the axis. A value beyond an end is placed at that end.
func (a Axis) Place(v float64, from, to int) int {
	v = min(max(v, a.from), a.to)
	share := (v - a.from) / (a.to - a.from)
	if a.log {
		share = float64(scaledLog(v)-scaledLog(a.from)) / float64(scaledLog(a.to)-scaledLog(a.from))
	}
	return from + int(math.Round(share*float64(to-from)))
}

// scaledLog returns 2^32 times the binary logarithm, by repeated squaring. The last digits of math.Log differ between processors.
func scaledLog(v float64) (log int64) {
	for range 33 {
		fraction, exponent := math.Frexp(v)
		log = 2*log + int64(exponent)
		v = fraction * fraction
	}
	return log
}

// Staircase returns an SVG path in which each value is a step of width 1, and NaN is a gap. The axis runs upwards from y = height to 0.
// If filled is set, each part of the path begins and ends on the ground.
func (a Axis) Staircase(values []float64, height int, filled bool) string {
	var b strings.Builder
	for i := 0; i < len(values); i++ {
		if math.IsNaN(values[i]) {
			continue
		}
		y := a.Place(values[i], height, 0)
		if filled {
			fmt.Fprintf(&b, "M%d %dV%d", i, height, y)
		} else {
			fmt.Fprintf(&b, "M%d %d", i, y)
		}
		for ; i < len(values) && !math.IsNaN(values[i]); i++ {
			if next := a.Place(values[i], height, 0); next != y {
				fmt.Fprintf(&b, "H%dV%d", i, next)
				y = next
			}
		}
		fmt.Fprintf(&b, "H%d", i)
		if filled {
			fmt.Fprintf(&b, "V%d", height)
		}
	}
	return b.String()
}
