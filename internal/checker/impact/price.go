package impact

import "github.com/mqsim/mqsim/result"

// This file measures what a system costs while nothing fails.

// LagSwing is the percentage of the throughput by which replicas may seem to fall behind, only because their lag varies.
var LagSwing = result.Int(5)

// ScaleToDisks returns the part of a throughput that the busiest disk can write.
func ScaleToDisks(throughput result.Number, resources result.Resources) result.Number {
	if disk, _ := resources.PageCacheOnly(); disk.Capacity > 0 && disk.Demand > disk.Capacity && throughput > 0 {
		return throughput.Share(result.Percent(disk.Capacity, disk.Demand))
	}
	return throughput
}

// OutrunsReplicas reports whether lagging replicas, and not the bandwidth of a disk, decide the sustainable throughput of a run.
func OutrunsReplicas(r *result.Result) bool {
	sustainable, measured := r.Metrics["sustainable_throughput"]
	return measured && sustainable > 0 && sustainable < ScaleToDisks(r.Metrics["throughput"], r.Resources).Share(result.Int(100)-LagSwing)
}

// MeasureLastingRate returns the messages per second that are both stored and delivered, without what only the page cache or lagging
// replicas absorb.
func MeasureLastingRate(r *result.Result) result.Number {
	rate := r.Metrics["throughput"]
	if sustainable, measured := r.Metrics["sustainable_throughput"]; measured {
		rate = sustainable
	}
	if _, consumed := MeasureService(r, result.ReadSide); consumed {
		rate = min(rate, r.Metrics["delivered_rate"])
	}
	return rate
}
