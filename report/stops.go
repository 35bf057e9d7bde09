package report

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

// This file has the cells that say for how long writes and deliveries stopped.

// incidentKind is how the report calls a kind of incident. inCell begins its line in the table.
type incidentKind struct {
	kind          result.IncidentKind
	label, inCell i18n.Msg
	of            func(result.Service) result.Extent
}

var incidentKinds = []incidentKind{
	{result.Down, labelDown, labelPartly, downtimeOf},
	{result.Degraded, labelDegraded, labelSlow, func(s result.Service) result.Extent { return s.Slow }},
	{result.Lagging, labelLagging, labelBehind, func(s result.Service) result.Extent { return s.Behind }},
}

func downtimeOf(s result.Service) result.Extent { return s.Down }
func stopOf(s result.Service) result.Extent     { return s.Stopped }

// duration is one measure of one side.
type duration struct {
	side result.Side
	of   func(result.Service) result.Extent
}

func (d duration) figure(r *result.Result) (result.Number, bool) {
	s, ok := impact.MeasureService(r, d.side)
	return d.of(s).Length, ok || d.of(s).Length > 0
}

// measureStops returns the column of a side, as yet without title and cells.
func measureStops(side result.Side) measure {
	m := measure{fixed: true, figures: []figureOf{duration{side, stopOf}.figure}, better: -1, side: side}
	for _, k := range incidentKinds {
		m.figures = append(m.figures, duration{side, k.of}.figure)
	}
	return m
}

// stopCell is the longest stop of a side. Each kind of incident gets a further line if an end of its range is beyond those of the lines above.
func (t *table) stopCell(y row, side result.Side) cell {
	stop := duration{side, stopOf}
	above := []duration{stop}
	worst := impact.MeasureWorst(y.everySeed, side)

	var lines []string
	var isMarked bool // some line has the plus of a period that had not ended
	bound := t.markBound(y, result.IncidentMetric(side, result.Down))
	if y.figure(stop.figure).max > 0 || bound != "" {
		lines = append(lines, bound+t.durationText(y, stop))
		isMarked = worst.Stopped.Open
	}
	for _, k := range incidentKinds {
		own := duration{side, k.of}
		repeats := func(d duration) bool {
			a, b := y.figure(own.figure), y.figure(d.figure)
			return max(a.max-b.max, a.min-b.min) <= b.max/10
		}
		if k.of(worst).Length > 0 && !slices.ContainsFunc(above, repeats) {
			lines = append(lines, unbroken(t.say(k.inCell, t.durationText(y, own))))
			above = append(above, own)
			isMarked = isMarked || k.of(worst).Open
		}
	}
	isOpen := func(r *result.Result) bool { return impact.FindOpen(r, side) != nil }
	if !isMarked && slices.ContainsFunc(y.everySeed, isOpen) {
		lines = append(lines, unbroken(t.say(labelUnrecovered)))
	}

	switch {
	case len(lines) > 0:
		return cell{text: strings.Join(lines, "\n")}
	case y.figure(stop.figure).n == 0:
		return cell{text: "-"}
	case y.allClear() && !y.medians:
		return cell{t.durationText(y, stop), good}
	}
	return cell{text: t.durationText(y, stop)}
}

// durationText is "16.3 s", "7.7–9.7 s" or "13–40 s". A plus marks a period that had not ended on some seed.
func (t *table) durationText(y row, d duration) string {
	s := y.figure(d.figure)
	open := d.of(impact.MeasureWorst(y.everySeed, d.side)).Open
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
