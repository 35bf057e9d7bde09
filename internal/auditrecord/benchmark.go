package auditrecord

import "github.com/mqsim/mqsim/result"

// This file has what compare --against measures for its table and its history.

// TrackedFailure is the crash of a broker. It is the one that the history has, because every cluster can suffer it.
const TrackedFailure = "dies"

// MainFailures are the IDs of the failures that the table always has, if the cluster has them.
var MainFailures = []string{"dies", "freezes", "cut-off", "loses-power", "disk-lost", "controller-dies", "rack-1", "rolling"}

// FailureMetrics are the figures of a failure.
var FailureMetrics = []string{"lost", "write_downtime", "read_downtime"}

// Metric returns the one of FailureMetrics that measures a symptom; "" if none does.
func (s Symptom) Metric() string {
	return map[Symptom]string{Lost: "lost", Expired: "lost", Writes: "write_downtime", Reads: "read_downtime"}[s]
}

// SelectDowntime returns the side that one of FailureMetrics names. ok is false for the loss.
func SelectDowntime(d result.Downtime, metric string) (seconds result.Number, ok bool) {
	seconds, ok = map[string]result.Number{Writes.Metric(): d.Writes, Reads.Metric(): d.Reads}[metric]
	return seconds, ok
}

// States are those in which a rate is measured, as package capacity names them.
var States = [...]string{"healthy", "broker-down"}

// Rates are the sustainable rates of a cluster.
type Rates struct {
	States [len(States)]Rate
	// Load is the rate that the files state; 0 if they state none.
	Load result.Number
	// Shortage says why the stated disks are too small for Load and the retention; zero if they are not.
	Shortage result.Text
	// Assumed names the guesses on which the rates rest, and Setup describes the hardware and the clients.
	Assumed []string
	Setup   result.Text
}

// AssumedLoad is among Rates.Assumed if the files state no load.
const AssumedLoad = "load"

// Rate is a sustainable rate in messages per second.
type Rate struct {
	Value result.Number
	Limit result.Text
	// Noise is by how many percent another placement of the replicas can change it.
	Noise result.Number
	// Offline counts the partitions or queues that could be neither written nor read. The others then took their share of the load,
	// so Value is not a rate of the whole cluster.
	Offline int
}

// Exceeds reports whether a rate is better than another. One with offline partitions never is, however high.
func (r Rate) Exceeds(other Rate) bool { return r.Offline == 0 && r.Value > other.Value }

// Throughput is what is known about the rates of a cluster of the work tree.
type Throughput struct {
	// Path is that of its Source, Name and Model are those of its audit, and At is its file:line.
	Path, Name, Model, At string
	// Base and New are nil if nothing has changed that they depend on, or if that side has no cluster that could be measured.
	Base, New *Rates
	// Unmeasured says why New is missing although it was needed.
	Unmeasured result.Text
	// Keys are the changes of hardware, partitions and load, which an audit does not record.
	Keys []Key
	// FindCost simulates which of the changed settings remove a problem.
	FindCost func() Cost
}

// Key is a value that differs between the sides.
type Key struct {
	Name, Base, New, At string
	// IsUnjudged says that the rates do not show all that it can do to a real cluster.
	IsUnjudged bool
}

// Cost names the changed settings that remove a problem. Without has the rates of the new cluster if those are left as they were.
type Cost struct {
	Settings []string
	Without  *Rates
}
