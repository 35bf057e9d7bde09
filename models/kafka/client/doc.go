// Package client is Kafka's client libraries as state machines: the Java producer and consumer of
// branch 3.9 (clients/src/main/java/org/apache/kafka/clients), and the admin client that an operator
// uses. Each incarnation is one sim.Program.
//
// A client is a network (connections, requests in flight, metadata: NetworkClient, Metadata) and what
// stands on it. The Java producer's second thread, the Sender, is here a pass that runs after the
// application's callback at the same instant; so records that an application sends in one go share
// batches. The Java consumer's poll() is here a pass that runs whenever the application has finished
// what the previous poll returned, as a loop around poll() does.
//
// Time-outs cost no timer per message or request: a client keeps one armed alarm, the earliest deadline
// of all its concerns; a deadline that moved later costs one early firing. Rules name the Java class
// that they follow.
//
// Unlike in Kafka 4, the producer still sends AddPartitionsToTxn, although each transaction gets a new epoch as in KIP-890.
package client

import (
	"slices"

	"github.com/mqsim/mqsim/sim"
)

// Cluster is what every client of one cluster knows at its start.
type Cluster struct {
	Topics  []string    // by stream
	Brokers []*sim.Host // the bootstrap list, broker-1 first
	// Acked, if set, is told of every batch that broker id answered a producer with success.
	Acked func(stream int, partition, id int32)
	// GroupSettled says that nobody in a group with the consumer protocol waits for partitions, which a member cannot
	// know; nil: always.
	GroupSettled func(group string) bool
	// CommitsFirst has the streams of which some consumer commits offsets before it processes the records.
	CommitsFirst map[int]bool
	// SlowClock says that some producer has dated a record by a clock that was more than a second behind.
	SlowClock bool
	// SequenceRejected says that some producer has aborted a transaction because a leader lacked its previous sequence number.
	SequenceRejected bool
	// CommitsAhead breaks a rule on purpose, for tests: consumers commit one offset too many.
	CommitsAhead bool
}

// bootstrap is what bootstrap.servers of a client holds.
type bootstrap struct {
	servers []*sim.Host
	placed  bool // the scenario names the server that it begins with; else it draws one
}

// bootstrap lists all servers, beginning with the one that the scenario names, or that one alone.
func (c *Cluster) bootstrap(at string, stay bool) bootstrap {
	first := slices.IndexFunc(c.Brokers, func(h *sim.Host) bool { return h.Name == at })
	if first < 0 {
		return bootstrap{servers: c.Brokers}
	}
	if stay {
		return bootstrap{c.Brokers[first : first+1], true}
	}
	return bootstrap{slices.Concat(c.Brokers[first:], c.Brokers[:first]), true}
}
