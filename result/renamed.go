package result

import "strings"

// This file leads from the metrics of releases before 0.9.0 to today's.

// successors has, for each metric that is gone, the one that takes its place.
var successors = map[string]string{
	"failover": "write_outage", "write_outage_partial": "write_outage", "read_outage_partial": "read_outage",
	"write_served": "write_availability", "write_availability_partial": "write_availability",
	"read_served": "read_availability", "read_availability_partial": "read_availability",
	"write_unavailable": "write_downtime", "read_unavailable": "read_downtime", "delivery_downtime": "read_downtime", "read_idle": "read_downtime",
	"writes_resumed": "writes_stopped", "deliveries_stopped": "reads_stopped", "deliveries_resumed": "reads_stopped",
	"write_degraded": "max", "read_degraded": "e2e_max", "read_lagging": "e2e_max",
}

// FindSuccessor returns the metric that has replaced one of an earlier release. ok is false for any other name.
func FindSuccessor(name string) (successor string, ok bool) {
	successor, ok = successors[name]
	return successor, ok
}

// HasEarlierMeasure reports whether a release before 0.9.0 has measured these metrics.
func (m Metrics) HasEarlierMeasure() bool {
	_, ok := m["write_served"]
	return ok
}

// IsRedefined reports whether a name had another meaning before 0.9.0, or is gone since. Its values must not be compared across that release.
func IsRedefined(name string) bool {
	_, isGone := successors[name]
	_, suffix, _ := strings.Cut(name, "_")
	return isGone || suffix == "availability" || suffix == "downtime" || suffix == "outage" || suffix == "stopped"
}
