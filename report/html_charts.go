package report

import (
	"math"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/internal/base/chart"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/result"
)

// This file draws each system's throughput, latency and lag over time, on scales that all systems of a section share.

// chartHeight is the height of a chart's viewBox in page.tmpl. Its width is the number of cells.
const chartHeight = 200

type htmlChart struct {
	Class, Title, Width string
	Ticks, Times        []htmlTick // placed from the bottom, and from the left
	Lines               []htmlLine
	Bursts              []string // where on the time axis a line exceeds the scale
	BurstNote           string
}

type htmlLine struct {
	Class, Name, Path string
	Filled            bool
	values            []float64
}

// chartKind is one of the charts that each system gets.
type chartKind struct {
	class, title string
	lines        func(*result.Result, chartCells) []htmlLine
	scale        func([]htmlLine) chart.Axis
}

// addCharts gives the systems of a section their charts. The runs are those of the systems, in their order.
func (t *htmlTable) addCharts(s *htmlSection, runs []*result.Result) {
	lacksSeries := func(r *result.Result) bool { return r.Series == nil || r.Series.Step <= 0 }
	charted := slices.DeleteFunc(slices.Clone(runs), lacksSeries)
	if len(charted) == 0 || t.end <= 0 {
		return
	}
	interval := chooseChartInterval(charted, t.end)
	s.ChartNote = t.say("Each value covers %s. Latency is plotted at the scheduled send time, "+
		"and has a gap where no send was acknowledged.", seconds(interval)+" s")

	for _, kind := range []chartKind{
		{"rate", t.label("RateChart"), t.rateLines, scaleRates},
		{"latency", t.label("LatencyChart"), t.latencyLines, scaleLatencies},
		{"lag", t.label("LagChart"), t.lagLines, scaleLags},
		{"replica", t.label("LagChart"), t.replicaLines, scaleLags}, // on the consumers' scale, it would flatten their lag
	} {
		lines := make([][]htmlLine, len(runs))
		for i, r := range runs {
			if !lacksSeries(r) {
				lines[i] = kind.lines(r, newChartCells(r.Series.Step, interval, t.end))
			}
		}
		axis := kind.scale(slices.Concat(lines...))
		for i := range runs {
			if len(lines[i]) == 0 {
				continue
			}
			c := t.drawChart(kind, axis, lines[i], interval)
			if kind.class == "replica" {
				s.Systems[i].ReplicaLag = &c
			} else {
				s.Systems[i].Charts = append(s.Systems[i].Charts, c)
			}
		}
	}
}

func (t *htmlTable) drawChart(kind chartKind, axis chart.Axis, lines []htmlLine, interval result.Number) htmlChart {
	c := htmlChart{Class: kind.class, Title: kind.title, Width: result.Ratio(int64(t.end), int64(interval)).String(), Times: ticks(t.end), Lines: lines}
	for _, tick := range axis.Ticks {
		c.Ticks = append(c.Ticks, htmlTick{share(result.Int(int64(axis.Place(tick.Value, 0, chartHeight))), result.Int(chartHeight)), kind.wordTick(tick)})
	}
	for i, l := range lines {
		lines[i].Path = axis.Staircase(l.values, chartHeight, l.Filled)
		for cell, v := range l.values {
			middle := share(min(result.Number(cell)*interval+interval/2, t.end), t.end)
			if v > axis.Top() && !slices.Contains(c.Bursts, middle) {
				c.Bursts = append(c.Bursts, middle)
			}
		}
	}
	if len(c.Bursts) > 0 {
		c.BurstNote = t.say(pageLabels["KeyBurst"], i18n.Number(int64(math.Ceil(highestPlotted(lines...)))))
	}
	return c
}

func (k chartKind) wordTick(tick chart.Tick) string {
	switch {
	case k.class == "rate":
		return tick.Label + "/s"
	case k.class != "latency":
		return tick.Label
	case tick.Value >= 1000:
		return strconv.Itoa(int(tick.Value/1000)) + " s"
	}
	return tick.Label + " ms"
}

func (t *htmlTable) rateLines(r *result.Result, c chartCells) []htmlLine {
	reads, groups := listReads(r)
	delivered := sliceutil.Map(c.rates(reads), func(rate float64) float64 { return rate / float64(groups) })
	lines := []htmlLine{
		{Class: "acked", Name: t.say(labelAcked), Filled: true, values: c.rates(r.Series.Acked)},
		{Class: "delivered", Name: t.label("KeyDelivered"), values: delivered},
	}
	if hasSchedule := !r.Metrics["offered_rate"].IsNever(); hasSchedule {
		lines = append(lines, htmlLine{Class: "due", Name: t.label("KeyDue"), values: c.rates(r.Series.Due)})
	}

	lost := htmlLine{Class: "lost", Name: t.label("KeyLost"), Filled: true, values: c.rates(r.Series.Lost)}
	if highestPlotted(lost) == 0 {
		return lines
	}
	for i, v := range lost.values {
		if v == 0 {
			lost.values[i] = math.NaN() // its outline then shows even a single lost message
		}
	}
	return append(lines, lost)
}

func (t *htmlTable) latencyLines(r *result.Result, c chartCells) []htmlLine {
	return []htmlLine{
		{Class: "p99", Name: t.label("KeyP99"), values: c.latencies(r.Series.P99, 100)},
		{Class: "p50", Name: t.label("KeyP50"), values: c.latencies(r.Series.P50, 50)},
	}
}

func (t *htmlTable) lagLines(r *result.Result, c chartCells) []htmlLine {
	return []htmlLine{{Class: "consumers", Name: t.label("KeyLag"), Filled: true, values: c.peaks(r.Series.Lag)}}
}

func (t *htmlTable) replicaLines(r *result.Result, c chartCells) []htmlLine {
	line := htmlLine{Class: "replicas", Name: t.label("KeyReplicaLag"), Filled: true, values: c.peaks(r.Series.Behind)}
	if highestPlotted(line) <= 1 { // a message in flight is no lag
		return nil
	}
	return []htmlLine{line}
}

// scaleRates shows the whole schedule and every sustained rate. It cuts off bursts of more than three times that, which would flatten the rest.
func scaleRates(lines []htmlLine) chart.Axis {
	var sustained float64
	for _, l := range lines {
		values := sortPlotted(l)
		if l.Class == "due" {
			sustained = max(sustained, highestPlotted(l))
		} else if len(values) > 0 && l.Class != "lost" {
			sustained = max(sustained, values[(len(values)-1)*3/4])
		}
	}
	top := highestPlotted(lines...)
	if top > 3*sustained {
		top = 1.5 * sustained
	}
	return chart.Linear(max(top, 1.1*sustained)) // a steady rate does not lie on the frame
}

func scaleLatencies(lines []htmlLine) chart.Axis {
	values := sortPlotted(lines...)
	if len(values) == 0 {
		return chart.Logarithmic(1, 1000)
	}
	return chart.Logarithmic(values[0], values[len(values)-1])
}

// scaleLags is at least ten messages high, so that one message in flight does not look like a backlog.
func scaleLags(lines []htmlLine) chart.Axis { return chart.Linear(max(10, highestPlotted(lines...))) }

// sortPlotted returns the positive values of lines in ascending order.
func sortPlotted(lines ...htmlLine) (values []float64) {
	for _, l := range lines {
		values = append(values, l.values...)
	}
	slices.Sort(values)
	return slices.DeleteFunc(values, func(v float64) bool { return v == 0 || math.IsNaN(v) })
}

func highestPlotted(lines ...htmlLine) float64 { return slices.Max(append(sortPlotted(lines...), 0)) }

// onAxis puts a series on an axis of n steps.
func onAxis(values []int64, n int) []int64 {
	out := make([]int64, n)
	copy(out, values)
	return out
}
