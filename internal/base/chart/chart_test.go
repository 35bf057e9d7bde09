package chart

import (
	"math"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestPointsLieOnTheirAxes(t *testing.T) {
	c := Chart{Series: []Series{{Points: []Point{{X: 0, Y: 1}, {X: 2500, Y: 10}, {X: 5000, Y: 100}}}}}
	require.Contains(t, c.HTML(), `points="52,242 271,221 490,12"`)
	require.Contains(t, c.HTML(), ">5k<")
	c.LogY = true
	require.Contains(t, c.HTML(), `points="52,244 271,128 490,12"`)
}

func TestTextsStayText(t *testing.T) {
	const text = `"><i>`
	c := Chart{Title: text, XLabel: text, Categories: []string{text}, LogY: true, Series: []Series{{Name: text, Points: []Point{{Tip: text}}}}}
	require.NotContains(t, c.HTML(), "<i>")
	require.Contains(t, c.HTML(), `points="271,244"`)
}

func TestAStaircaseHasGapsAndStaysWithinItsAxis(t *testing.T) {
	values := []float64{5, 5, 0, math.NaN(), 99}
	require.Equal(t, "M0 50H2V100H3M4 0H5", Linear(10).Staircase(values, 100, false))
	require.Equal(t, "M0 100V50H2V100H3V100M4 100V0H5V100", Linear(10).Staircase(values, 100, true))
}

func TestALogarithmicAxisBeginsAtAnExactPowerOfTen(t *testing.T) {
	a := Logarithmic(1000, 10_000)
	require.Equal(t, []Tick{{1000, "1k"}, {10_000, "10k"}}, a.Ticks)
	require.Equal(t, 30103, a.Place(2000, 0, 100_000))
}
