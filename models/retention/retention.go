// Package retention describes what a broker keeps on its disks under a steady load, so that the space for a rate can be computed
// without running for as long as the retention lasts.
//
// It may import sim.
package retention

import "github.com/mqsim/mqsim/sim"

// Describer is a cluster that describes the storage of its brokers. It only reads.
type Describer interface {
	// Storage returns that of each running broker.
	Storage() []Storage
}

// Storage is what one broker keeps.
type Storage struct {
	Host *sim.Host
	Logs []Log
	// Written is how many bytes the messages in Logs take now, with their headers and indexes.
	Written int64
	// Reserve is the space that the broker needs at any rate, and ReservedFor names the settings and files behind it.
	Reserve     int64
	ReservedFor []string
	// UsablePercent is how full a disk may be. Beyond that, the broker stops taking writes, unless it DeletesEarly to make room.
	UsablePercent int64
	DeletesEarly  bool
}

// Partition is a partition or queue of the workload.
type Partition struct {
	Stream int
	Index  int32
}

// Log is a sequence of files to which the messages of some partitions are appended, and whose oldest files are deleted.
type Log struct {
	Partitions []Partition
	Rule
}

// Unlimited is the value of a limit that is not set.
const Unlimited = -1

// Rule says when a log deletes messages. Times are in milliseconds, since a setting can exceed sim.Time.
type Rule struct {
	// A message is kept until it has the age MaxMillis, or until newer ones take MaxBytes.
	MaxMillis, MaxBytes int64
	// Only whole segments are deleted, so a log exceeds those limits by up to SlackBytes. If SlackMillis is positive, segments also
	// roll by age, and the excess is at most the messages of that time.
	SlackBytes, SlackMillis int64
	// DelayMillis is how long it can take until a segment that is due has left the disk.
	DelayMillis int64
	// Settings are the limits, as name=value.
	Settings []string
}
