package impact

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/result"
)

// This file collects the metrics of a side for a report's table. It measures nothing itself.

// MeasureService returns the metrics of a side. ok is false if the run does not measure it, for example because no consumer ran.
func MeasureService(r *result.Result, side result.Side) (s result.Service, ok bool) {
	if r.Metrics.HasEarlierMeasure() {
		return readEarlierService(r, side)
	}

	name := string(side)
	s.Down.Length, ok = r.Metrics[name+"_downtime"]
	s.Outage.Length, s.Stopped.Length = r.Metrics[name+"_outage"], r.Metrics[name+"s_stopped"]
	if availability, isMeasured := r.Metrics[name+"_availability"]; isMeasured && !availability.IsNever() {
		s.Unavailable = result.Int(100) - availability
	}
	if side == result.ReadSide {
		s.PeakLag = r.Metrics["peak_lag"]
	}

	s.Unrecovered = FindOpen(r, side) != nil
	s.Down.Open = s.Unrecovered
	for _, o := range ListOutages(r, side) {
		s.Down.Open = s.Down.Open || o.Open
		s.Stopped.Open = s.Stopped.Open || o.Stopped.Open
	}
	s.Outage.Open = s.Down.Open
	return s, ok
}

// ListOutages returns the outages of a side in order of time. A result from before 0.9.0 has none.
func ListOutages(r *result.Result, side result.Side) []result.Outage {
	return slices.DeleteFunc(slices.Clone(r.Outages), func(o result.Outage) bool { return o.Kind != string(side) || r.Metrics.HasEarlierMeasure() })
}

// readEarlierService returns the numbers that a release before 0.9.0 has stored. Its downtime is its longest outage.
func readEarlierService(r *result.Result, side result.Side) (s result.Service, ok bool) {
	name, all := string(side), "writes"
	s.Down.Length = r.Metrics[name+"_downtime"]
	if side == result.ReadSide {
		all = "deliveries"
		s.Down.Length = cmp.Or(r.Metrics["delivery_downtime"], s.Down.Length)
	}

	s.Stopped.Length, ok = r.Metrics[all+"_stopped"]
	s.Stopped.Open = r.Metrics[all+"_resumed"] == 0
	if !ok {
		s.Stopped.Length, s.Stopped.Open, ok = findLongestGap(r, side)
	}
	if served, isMeasured := r.Metrics[name+"_served"]; isMeasured && !served.IsNever() {
		s.Unavailable = result.Int(100) - served
	}

	s.Unrecovered = FindOpen(r, side) != nil
	s.Down = result.Extent{Length: max(s.Down.Length, s.Stopped.Length), Open: s.Unrecovered || s.Stopped.Open}
	s.Outage = s.Down
	return s, ok
}

// MeasureWorst returns the worst value that any of some runs has for each metric of a side.
func MeasureWorst(runs []*result.Result, side result.Side) (worst result.Service) {
	raise := func(e *result.Extent, to result.Extent) {
		*e = result.Extent{Length: max(e.Length, to.Length), Open: e.Open || to.Open}
	}
	for _, r := range runs {
		s, _ := MeasureService(r, side)
		raise(&worst.Stopped, s.Stopped)
		raise(&worst.Down, s.Down)
		raise(&worst.Outage, s.Outage)
		worst.Unavailable, worst.PeakLag = max(worst.Unavailable, s.Unavailable), max(worst.PeakLag, s.PeakLag)
		worst.Unrecovered = worst.Unrecovered || s.Unrecovered
	}
	return worst
}
