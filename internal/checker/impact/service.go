package impact

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/result"
)

// This file has the measures of a report's table. Advice and the matrix use the same ones.

// stopMetrics begin the names of the metrics of a stop.
var stopMetrics = map[result.Side]string{result.WriteSide: "writes", result.ReadSide: "deliveries"}

// MeasureService returns the longest stop of a side, and its longest incident of each kind. ok is false if the run does
// not measure the side, for example because no consumer ran.
func MeasureService(r *result.Result, side result.Side) (s result.Service, ok bool) {
	longest := func(side result.Side, kind result.IncidentKind) (e result.Extent) {
		if in := FindLongest(r, side, kind); in != nil {
			e = result.Extent{Length: in.Length(), Open: isLowerBound(in)}
		}
		return e
	}
	s = result.Service{Down: longest(side, result.Down), Slow: longest(side, result.Degraded), Behind: longest(side, result.Lagging)}

	if joined := r.Metrics["delivery_downtime"]; side == result.ReadSide && joined > s.Down.Length { // it includes the adjoining idle time
		writes := longest(result.WriteSide, result.Down)
		s.Down = result.Extent{Length: joined, Open: s.Down.Open || (writes.Open && !Exceeds(joined, writes.Length))}
	}

	name := stopMetrics[side]
	s.Stopped.Length, ok = r.Metrics[name+"_stopped"]
	s.Stopped.Open = r.Metrics[name+"_resumed"] == 0
	if !ok {
		s.Stopped.Length, s.Stopped.Open, ok = FindLongestGap(r, side)
	}

	// Downtime of about the same length is the same event, and gets one figure.
	if stop, down := s.Stopped.Length, s.Down.Length; stop > 0 && !Exceeds(down, stop) && !Exceeds(stop, down) {
		s.Down.Open = s.Down.Open || s.Stopped.Open
		s.Stopped = s.Down
	}

	s.Down.Open = s.Down.Open || FindOpen(r, side) != nil // what did not recover need not be the longest
	return s, ok
}

// isLowerBound reports whether no message of the load saw the end of an incident. Service may have recovered all the same.
func isLowerBound(in *result.Incident) bool { return in.Open || in.Quiet > 0 }

// MeasureUnseen returns for how much longer than a metric says its downtime may have lasted, because no message of the load
// saw the end. That is at most until the load resumed, and Never if it did not.
func MeasureUnseen(r *result.Result, metric string) (unseen result.Number) {
	writes, _ := MeasureService(r, result.WriteSide)
	reads, _ := MeasureService(r, result.ReadSide)
	isOpen := map[string]bool{
		"writes_stopped": writes.Stopped.Open, "write_downtime": writes.Down.Open, "read_idle": writes.Down.Open && r.Metrics["read_idle"] > 0,
		"deliveries_stopped": reads.Stopped.Open, "delivery_downtime": reads.Down.Open, "read_downtime": FindOpen(r, result.ReadSide) != nil,
	}
	if !isOpen[metric] {
		return 0
	}

	for _, in := range r.Incidents {
		outlastsLoad := in.Quiet > 0 && in.To+in.Quiet >= r.Window[1]
		counts := in.Side == result.WriteSide || !strings.HasPrefix(metric, "write") // reads also pause while writes are down
		if (in.Open && counts) || outlastsLoad {
			return result.Never
		}
		unseen = max(unseen, in.Quiet)
	}
	return cmp.Or(unseen, result.Never)
}

// MeasureWorst returns the worst that a side suffered in any of some runs, by each measure. Slow service counts only
// where it is notable.
func MeasureWorst(chosen *result.Result, runs []*result.Result, side result.Side) (worst result.Service) {
	raise := func(e *result.Extent, to result.Extent) {
		*e = result.Extent{Length: max(e.Length, to.Length), Open: e.Open || to.Open}
	}

	for _, r := range runs {
		s, _ := MeasureService(r, side)
		raise(&worst.Stopped, s.Stopped)
		raise(&worst.Down, s.Down)
		worst.Unrecovered = worst.Unrecovered || FindOpen(r, side) != nil
		if isNotable(r, side, result.Degraded) {
			raise(&worst.Slow, s.Slow)
		}
		if isNotable(r, side, result.Lagging) && !startsBehind(chosen) {
			raise(&worst.Behind, s.Behind)
		}
	}
	return worst
}

func isNotable(r *result.Result, side result.Side, kind result.IncidentKind) bool {
	return slices.ContainsFunc(figures, func(f Figure) bool { return f.Side == side && f.Kind == kind && f.IsNotable(r) })
}
