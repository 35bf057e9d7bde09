package rates

import "github.com/mqsim/mqsim/cmd/internal/verify/cpuspeed"

// Measurement is one setup under one load on real brokers, and one line of a file in testdata/real.
type Measurement struct {
	Setup   string `json:"setup"`
	Load    string `json:"load"`
	Boot    int    `json:"boot"`
	Version string `json:"version"`
	// Reference is the workload of cpu.speed on the idle machine, before this boot.
	Reference cpuspeed.Reference `json:"reference"`

	// Counts are per second. They have the acknowledged messages, the delivered and the failed ones, the brokers' flushes, the
	// bytes that the brokers have sent without the headers of packets, and the idle microseconds of the cores.
	// RocketMQ and RabbitMQ add counts of requests and frames.
	Counts map[string]int64 `json:"counts"`
	// Received has the bytes per second that each broker has received.
	Received map[string]int64 `json:"received"`
	// P50 and P99 are the latencies of sends, in microseconds.
	P50 int64 `json:"p50"`
	P99 int64 `json:"p99"`
	// CPU has the microseconds per second of each host's threads, by their names without numbers.
	CPU map[string]map[string]int64 `json:"cpu"`
}
