package impact

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/result"
)

// This file reduces a run to the values of a cell in the summary table.

// MeasureWorseSide returns the metrics of the side that did not recover, or else of that with the lower availability.
func MeasureWorseSide(r *result.Result) result.Service {
	writes, _ := MeasureService(r, result.WriteSide)
	reads, _ := MeasureService(r, result.ReadSide)
	return slices.MaxFunc([]result.Service{writes, reads}, compareServices)
}

// FindLeastAvailable returns the first of some runs that did not recover, or else that with the lowest availability.
func FindLeastAvailable(runs []*result.Result) *result.Result {
	return slices.MaxFunc(runs, func(a, b *result.Result) int { return compareServices(MeasureWorseSide(a), MeasureWorseSide(b)) })
}

// compareServices orders from the mildest to the worst.
func compareServices(a, b result.Service) int {
	switch {
	case a.Unrecovered == b.Unrecovered:
		return cmp.Compare(a.Unavailable, b.Unavailable)
	case a.Unrecovered:
		return 1
	}
	return -1
}

// HasAvailability reports whether a run has measured that of a side. It has none if no message was due.
func HasAvailability(r *result.Result, side result.Side) bool {
	suffix := "_availability"
	if r.Metrics.HasEarlierMeasure() {
		suffix = "_served"
	}
	availability, isMeasured := r.Metrics[string(side)+suffix]
	return isMeasured && !availability.IsNever()
}

// Undelivered are the harms by which an acknowledged message never arrives.
var Undelivered = []result.HarmKind{result.HarmLost, Expired, result.HarmSkipped}

// CountUndelivered counts the messages with these harms.
func CountUndelivered(r *result.Result) (n int64) {
	for _, kind := range Undelivered {
		n += Count(r, kind)
	}
	return n
}
