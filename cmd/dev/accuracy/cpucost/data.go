// Package cpucost has the CPU time of real brokers and clients, and derives from it what the models charge for a unit of work.
// The command cmd/dev/accuracy/measure takes the measurements. README.md describes the method.
package cpucost

import (
	"bytes"
	"encoding/json"
	"os"

	"github.com/mqsim/mqsim/cmd/internal/verify/cpuspeed"
)

// Shape is one kind of load.
type Shape struct {
	Size int `json:"size"`
	// Batch is the number of messages that are sent together to each partition.
	Batch      int `json:"batch"`
	Partitions int `json:"partitions"`
	// Unused is the number of further partitions, which get no messages.
	Unused int `json:"unused,omitempty"`
	// Queue is the kind of a RabbitMQ queue: transient, classic, mirrored, quorum or stream.
	Queue      string `json:"queue,omitempty"`
	Replicated bool   `json:"replicated,omitempty"`
	Wait       bool   `json:"wait,omitempty"`   // the acknowledgement waits for the follower
	Read       bool   `json:"read,omitempty"`   // there is a consumer
	TLS        bool   `json:"tls,omitempty"`    // between the clients and the broker
	Remote     bool   `json:"remote,omitempty"` // RabbitMQ's clients connect to the follower's node
}

// The loads of a Window.
const (
	Max  = "max" // as fast as the machine can; it only sets the other two
	Low  = "low"
	High = "high"
	Ping = "ping" // one message at a time
)

// Window is one measurement of a cluster, and one line of a data file.
type Window struct {
	Shape
	Load    string `json:"load"`
	Offered int    `json:"offered,omitempty"` // messages per second
	// Counts are per second: messages, delivered, requests, batches, fetches by consumers, and frames between servers.
	Counts map[string]int64 `json:"counts,omitempty"`
	// CPU has the microseconds per second of each role's threads, by their names without numbers.
	CPU map[string]map[string]int64 `json:"cpu,omitempty"`
	// Processes has the same for Erlang's processes by module, from a trace that follows the window at the same rate.
	Processes map[string]map[string]int64 `json:"processes,omitempty"`
	// Latency is the median time of a Ping, in microseconds.
	Latency int64 `json:"latency,omitempty"`
}

// Machine is what is measured without a broker. Times are in nanoseconds.
type Machine struct {
	CPU string `json:"cpu"`
	// Reference is the reference workload on one thread, and Crowded on one thread for each vCPU.
	Reference cpuspeed.Reference `json:"reference"`
	Crowded   cpuspeed.Reference `json:"crowded"`
	// Wake is half a round trip between two sleeping threads, through pipes.
	Wake   int64   `json:"wake"`
	Fsyncs []Fsync `json:"fsyncs"`
}

// Fsync describes writers that each append 4 KiB to a file of their own and sync it, over and over.
type Fsync struct {
	Writers   int   `json:"writers"`
	PerSecond int64 `json:"perSecond"`
	Median    int64 `json:"median"`
}

// Read returns the values in a file of JSON lines.
func Read[T any](file string) (values []T, err error) {
	data, err := os.ReadFile(file)
	for in := json.NewDecoder(bytes.NewReader(data)); err == nil && in.More(); {
		var value T
		err = in.Decode(&value)
		values = append(values, value)
	}
	return values, err
}

// Compiling returns the microseconds per second that the compilers of all JVMs took.
func (w Window) Compiling() (micros int64) {
	for _, threads := range w.CPU {
		micros += threads["C1 CompilerThre"] + threads["C2 CompilerThre"]
	}
	return micros
}
