package report

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/result"
)

// This file has the cells with the downtime, the availability and the lag of writes and of reads.

// incidentKinds has the label of each kind of incident, the worst first.
var incidentKinds = []struct {
	kind  result.IncidentKind
	label i18n.Msg
}{{result.Down, labelDown}, {result.Degraded, labelDegraded}, {result.Lagging, labelLagging}}

// downtimeOf returns that metric of a side.
func downtimeOf(side result.Side) figureOf {
	return func(r *result.Result) (result.Number, bool) {
		s, ok := impact.MeasureService(r, side)
		return s.Down.Length, ok || s.Down.Length > 0
	}
}

// availabilityOf returns that metric of a side. Releases before 0.9.0 stored it under another name.
func availabilityOf(side result.Side) figureOf {
	return func(r *result.Result) (result.Number, bool) {
		suffix := "_availability"
		if r.Metrics.HasEarlierMeasure() {
			suffix = "_served"
		}
		v, ok := r.Metrics[string(side)+suffix]
		return v, ok && !v.IsNever()
	}
}

// hasNotableLag reports whether a table shows peak_lag. Every outage leaves a backlog, which alone is no news.
func hasNotableLag(r *result.Result) bool {
	lagging := impact.Figure{Side: result.ReadSide, Kind: result.Lagging, Rank: impact.RankLagging}
	outOfOrder := impact.Figure{Side: result.ReadSide, Kind: result.Degraded, Rank: impact.RankDegraded} // as from competing consumers
	return lagging.IsNotable(r) || (outOfOrder.IsNotable(r) && r.Metrics["read_availability"] == result.Int(100))
}

// measureStops returns the column of a side, as yet without title and cells.
func measureStops(rows []row, side result.Side) measure {
	unavailable := func(r *result.Result) (result.Number, bool) {
		s, ok := impact.MeasureService(r, side)
		return s.Unavailable, ok
	}

	m := measure{fixed: true, figures: []figureOf{downtimeOf(side), unavailable}, better: -1, side: side}
	if slices.ContainsFunc(rows, func(y row) bool { return y.showsLag(side) }) {
		m.figures = append(m.figures, metricOf("peak_lag"))
	}
	return m
}

func (y row) showsLag(side result.Side) bool {
	return side == result.ReadSide && slices.ContainsFunc(y.everySeed, hasNotableLag)
}

// serviceCell has the downtime of a side, and below it the availability and the lag. These show slow service that is never down.
func (t *table) serviceCell(y row, side result.Side) cell {
	length := y.figure(downtimeOf(side))
	if length.n == 0 {
		return cell{text: "-"}
	}

	bound := t.markBound(y, result.IncidentMetric(side, result.Down))
	lines := []string{bound + t.durationText(y, side)}
	if length.max == 0 && impact.MeasureWorst(y.everySeed, side).Unrecovered { // only a test message has failed
		lines[0] = unbroken(t.say(labelUnrecovered))
	}
	lines = append(lines, t.wordAvailability(y.figure(availabilityOf(side)))...)
	if y.showsLag(side) {
		lines = append(lines, t.wordLag(y.figure(metricOf("peak_lag")))...)
	}

	isHealthy := len(lines) == 1 && length.max == 0 && bound == ""
	if isHealthy && y.allClear() && !y.medians {
		return cell{lines[0], good}
	}
	return cell{text: strings.Join(lines, "\n")}
}

// wordAvailability returns the line "73–93% available", or none if every message was served in time.
func (t *table) wordAvailability(s stat) []string {
	if s.n == 0 || s.min == result.Int(100) {
		return nil
	}
	return []string{unbroken(t.say(labelAvailable, t.rangeText(s, summary.FormatPercent)+"%"))}
}

// wordLag returns the line "peak lag 2,027", or none if no lag was measured.
func (t *table) wordLag(s stat) []string {
	if s.max == 0 {
		return nil
	}
	return []string{unbroken(t.say(labelPeakLag, t.rangeText(s, func(n result.Number) string { return plainNumber(n, 0) })))}
}

// durationText is "16.3 s", "7.7–9.7 s" or "13–40 s". A plus marks a period that had not ended on some seed.
func (t *table) durationText(y row, side result.Side) string {
	s := y.figure(downtimeOf(side))
	open := impact.MeasureWorst(y.everySeed, side).Down.Open
	digits := 1
	if s.max >= result.Int(100) || (s.max >= result.Int(10)-second/20 && (open || s.min < s.max)) {
		digits = 0
	}

	text := t.rangeText(s, func(n result.Number) string {
		if n == 0 {
			return "0"
		}
		return n.Fixed(digits)
	})
	if open {
		text += "+"
	}
	return text + glue + "s"
}
