package chart

import (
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
