package report

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/evidence/impact"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/result"
)

// This file has the cells of the columns "writes stopped" and "deliveries stopped".

// incidentKind is how the report calls a kind of incident. inCell begins its line in the table.
type incidentKind struct {
	kind          result.IncidentKind
	label, inCell i18n.Msg
}

var incidentKinds = []incidentKind{
	{result.Down, labelDown, labelPartly},
	{result.Degraded, labelDegraded, labelSlow},
	{result.Lagging, labelLagging, labelBehind},
}

// duration measures a period of a run. open says that it had not ended, and ok is false if the run does not measure it.
type duration func(*result.Result) (length result.Number, open, ok bool)

func (d duration) figure(r *result.Result) (result.Number, bool) {
	length, _, ok := d(r)
	return length, ok
}

// stopCell is the longest stop of a side. Each kind of incident gets a further line if an end of its range is beyond those of the lines above.
func (t *table) stopCell(y row, side result.Side) cell {
	stop := stopOf(side)
	above := []duration{stop}
	selected := impact.Select(shownRun(y.system), y.everySeed)
	var lines []string
	bound := t.markBound(y, result.IncidentMetric(side, result.Down))
	if y.figure(stop.figure).max > 0 || bound != "" {
		lines = append(lines, bound+t.durationText(y, stop))
	}
	for _, k := range incidentKinds {
		own := durationOf(side, k.kind)
		repeats := func(d duration) bool {
			a, b := y.figure(own.figure), y.figure(d.figure)
			return max(a.max-b.max, a.min-b.min) <= b.max/10
		}
		notable := k.kind == result.Down || slices.ContainsFunc(selected, func(f impact.Finding) bool { return f.Side == side && f.Kind == k.kind })
		if notable && !slices.ContainsFunc(above, repeats) {
			lines = append(lines, unbroken(t.say(k.inCell, t.durationText(y, own))))
			above = append(above, own)
		}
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
	open := slices.ContainsFunc(y.everySeed, func(r *result.Result) bool {
		_, open, _ := d(r)
		return open
	})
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

// stopOf measures the longest time without any success on a side. Downtime of about the same length takes its place, so
// that the table has the figure of the paragraph.
func stopOf(side result.Side) duration {
	name := map[result.Side]string{result.WriteSide: "writes", result.ReadSide: "deliveries"}[side]
	return func(r *result.Result) (result.Number, bool, bool) {
		stop, ok := r.Metrics[name+"_stopped"]
		open := r.Metrics[name+"_resumed"] == 0
		if !ok {
			stop, open, ok = impact.FindLongestGap(r, side)
		}
		if down, lasts, _ := durationOf(side, result.Down)(r); stop > 0 && !impact.Exceeds(down, stop) && !impact.Exceeds(stop, down) {
			return down, open || lasts, ok
		}
		return stop, open, ok
	}
}

// durationOf measures the longest incident of a side and kind. The downtime of deliveries includes adjoining idle time.
func durationOf(side result.Side, kind result.IncidentKind) duration {
	return func(r *result.Result) (length result.Number, open, ok bool) {
		if in := impact.FindLongest(r, side, kind); in != nil {
			length, open = in.Length(), isOpen(in)
		}
		if joined := r.Metrics["delivery_downtime"]; side == result.ReadSide && kind == result.Down && joined > length {
			writes := impact.FindLongest(r, result.WriteSide, kind)
			length = joined
			open = open || (writes != nil && isOpen(writes) && !impact.Exceeds(joined, writes.Length()))
		}
		return length, open, true
	}
}

// isOpen reports whether the length of an incident is only a lower bound.
func isOpen(in *result.Incident) bool { return in.Open || in.Quiet > 0 }
