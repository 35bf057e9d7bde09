package report

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

// drawnChart is the HTML of one chart, which the tests read by its ticks, as a person would.
type drawnChart string

func findCharts(t *testing.T, class string, runs ...*result.Result) (charts []drawnChart) {
	page := string(render(t, "html", file(runs...), Options{}))
	for _, c := range regexp.MustCompile(`(?s)<figure class="chart `+class+`">.*?</figure>`).FindAllString(page, -1) {
		charts = append(charts, drawnChart(c))
	}
	return charts
}

// ticks returns the percentages and values of the ticks that are placed from a side. Latencies are in milliseconds.
func (c drawnChart) ticks(side string) (places, values []float64) {
	units := map[string]float64{"": 1, "/s": 1, "k": 1000, "k/s": 1000, " ms": 1, " s": 1}
	if side == "bottom" {
		units[" s"] = 1000
	}
	for _, m := range regexp.MustCompile(`<span style="`+side+`:([\d.]+)%">(?:<small>)?([\d.]+)([^<]*)<`).FindAllStringSubmatch(string(c), -1) {
		places = append(places, parseCoordinate(m[1]))
		values = append(values, parseCoordinate(m[2])*units[m[3]])
	}
	return places, values
}

func parseCoordinate(text string) float64 {
	v, _ := strconv.ParseFloat(text, 64)
	return v
}

// read returns the value of a line at a second, or NaN in a gap.
func (c drawnChart) read(line string, at float64) float64 {
	box := regexp.MustCompile(`viewBox="0 0 ([\d.]+) (\d+)"`).FindStringSubmatch(string(c))
	path := regexp.MustCompile(`<path class="line ` + line + `[^"]*" d="([^"]*)"`).FindStringSubmatch(string(c))[1]
	places, times := c.ticks("left")
	wanted := at / times[1] * places[1] / 100 * parseCoordinate(box[1])

	var x, y float64
	for _, m := range regexp.MustCompile(`([MHV])(\d+)(?: (\d+))?`).FindAllStringSubmatch(path, -1) {
		switch to := parseCoordinate(m[2]); {
		case m[1] == "M":
			x, y = to, parseCoordinate(m[3])
		case m[1] == "V":
			y = to
		case x <= wanted && wanted < to:
			return c.valueAt(100 - 100*y/parseCoordinate(box[2]))
		default:
			x = to
		}
	}
	return math.NaN()
}

func (c drawnChart) valueAt(place float64) float64 {
	places, values := c.ticks("bottom")
	above := max(1, slices.IndexFunc(places, func(p float64) bool { return p >= place }))
	part := (place - places[above-1]) / (places[above] - places[above-1])
	if isLogarithmic := values[0] > 0; isLogarithmic {
		return values[above-1] * math.Pow(values[above]/values[above-1], part)
	}
	return values[above-1] + part*(values[above]-values[above-1])
}

// steadyRun has 60 s in steps of 100 ms, in each of which so many messages are due, acknowledged within 2 ms, and delivered.
func steadyRun(system string, perStep int64) *result.Result {
	r := crashShapes()[0].run(1, 0)
	r.System = system
	steps := func() []int64 { return slices.Repeat([]int64{perStep}, 600) }
	r.Series = &result.Series{
		Step: second / 10, Due: steps(), Acked: steps(), Delivered: steps(), Lag: make([]int64, 600),
		P50: slices.Repeat([]result.Number{ms(2)}, 600), P99: slices.Repeat([]result.Number{ms(2)}, 600),
	}
	return r
}

func TestChartsAreNotFoldedAway(t *testing.T) {
	page := string(render(t, "html", crash(), Options{}))
	open, folded, _ := strings.Cut(page, "<details")
	for _, text := range []string{`"chart rate"`, `"chart latency"`, `"chart lag"`, `aria-label="writes: `} {
		assert.Equal(t, len(crash().Results), strings.Count(open, text), text)
		assert.NotContains(t, folded, text)
	}
}

func TestChartsAgreeWithTheSeries(t *testing.T) {
	r := steadyRun("a", 10)
	s := r.Series
	s.Lost, s.Behind = make([]int64, 600), make([]int64, 600)
	for i := 200; i < 300; i++ {
		s.Acked[i], s.Delivered[i] = 6, 3
		s.Lost[i] = 2
		s.P50[i], s.P99[i] = ms(30), ms(400)
		s.Lag[i], s.Behind[i] = 700, 250
		s.P50[i+100], s.P99[i+100] = result.Never, result.Never
	}
	s.P50[251], s.P99[251] = ms(5000), ms(5000)
	s.Lag[251] = 1500
	s.Lag = s.Lag[:500]

	rate, latency := findCharts(t, "rate", r)[0], findCharts(t, "latency", r)[0]
	lag := findCharts(t, "lag", r)[0]
	for line, want := range map[string]float64{"due": 100, "acked": 60, "delivered": 30, "lost": 20} {
		assert.InDelta(t, want, rate.read(line, 20.1), 1, line)
	}
	assert.InDelta(t, 100, rate.read("acked", 19.9), 1)
	assert.InEpsilon(t, 2, latency.read("p50", 19.9), 0.05)
	assert.InEpsilon(t, 30, latency.read("p50", 25.1), 0.05, "one slow step does not move the median")
	assert.InEpsilon(t, 5000, latency.read("p99", 25.1), 0.05)
	assert.InDelta(t, 1500, lag.read("consumers", 25.1), 10)
	assert.InDelta(t, 250, findCharts(t, "replica", r)[0].read("replicas", 25.1), 10)
	assert.True(t, math.IsNaN(latency.read("p99", 35)), "no send was acknowledged")
	assert.True(t, math.IsNaN(lag.read("consumers", 55)), "the lag after the end of the series is unknown")
}

func TestSystemsShareTheirScales(t *testing.T) {
	slow := steadyRun("slow", 2)
	slow.Series.P99[9], slow.Series.Lag[9] = ms(900), 900
	for _, class := range []string{"rate", "latency", "lag"} {
		charts := findCharts(t, class, slow, steadyRun("fast", 50))
		_, first := charts[0].ticks("bottom")
		_, other := charts[1].ticks("bottom")
		assert.Equal(t, first, other, class)
		assert.NotContains(t, charts[0]+charts[1], "burst", class)
	}
}

func TestALowRateIsALevelLine(t *testing.T) {
	for name, ackStep := range map[string]func(i int) int{
		"early in each second":       func(i int) int { return 10*i + 1 },
		"at the turn of each second": func(i int) int { return 10*i + 9 + i%5%2 },
	} {
		r := steadyRun("a", 0)
		for i := range 60 {
			r.Series.Due[10*i+ackStep(0)]++
			r.Series.Acked[ackStep(i)]++
		}
		rate := findCharts(t, "rate", r)[0]
		for at := 0.05; at < 60; at += 0.7 {
			require.InDelta(t, 1, rate.read("acked", at), 0.02, "%s, at %.2f s", name, at)
		}
	}
}

func TestAShortOutageShowsAtALowRate(t *testing.T) {
	r := steadyRun("a", 0)
	for i := 1; i < 600; i += 10 {
		r.Series.Due[i], r.Series.Acked[i] = 1, 1
	}
	clear(r.Series.Acked[210:230])
	rate := findCharts(t, "rate", r)[0]
	assert.Zero(t, rate.read("acked", 22.5))
	assert.InDelta(t, 1, rate.read("acked", 23.5), 0.02)
}

func TestABurstIsCutOffAndNamed(t *testing.T) {
	r := steadyRun("a", 2)
	clear(r.Series.Acked[100:300])
	r.Series.Acked[300] += 400
	rate := findCharts(t, "rate", r)[0]
	assert.LessOrEqual(t, rate.valueAt(100), 40.0, "the usual 20/s fill half of the chart")
	assert.Contains(t, rate, "burst of up to 820/s", "410 messages in 0.5 s")
	assert.Contains(t, rate, `<i class="burst" style="left:48.02%">`, "at 30.25 s of the axis's 63 s")
}

func TestTheMaximumRateHasNoSchedule(t *testing.T) {
	r := steadyRun("a", 500)
	require.Contains(t, findCharts(t, "rate", r)[0], "line due")
	r.Metrics["offered_rate"] = result.Never
	require.NotContains(t, findCharts(t, "rate", r)[0], "line due")
}

func TestASystemWithoutSeriesKeepsItsBars(t *testing.T) {
	summary := steadyRun("summary", 2)
	summary.Series = nil
	require.Empty(t, findCharts(t, "rate", summary))

	page := string(render(t, "html", file(summary, steadyRun("full", 2)), Options{}))
	panels := strings.Split(page, `<div class="panel"`)[1:]
	require.Contains(t, panels[0], `aria-label="writes: `)
	require.NotContains(t, panels[0], "<figure")
	require.Contains(t, panels[1], `"chart rate"`)
}
