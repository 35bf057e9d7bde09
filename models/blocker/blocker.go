// Package blocker is the vocabulary in which a model says what keeps a client from using a partition at this moment.
//
// A model answers from its state alone and changes nothing, so asking never affects the trace hash. It tests the
// conditions on a request's path in order, from the most fundamental (the partition has no leader) to the mildest (a
// link is slow), and reports the first that holds. If none holds it reports nothing, and the result says that the
// cause is unknown.
package blocker

import (
	"cmp"

	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/sim"
)

// Finder is a cluster that can name blockers.
type Finder interface {
	// WriteBlocker returns what keeps a producer from writing to a partition, named as by Cluster.PartitionName.
	WriteBlocker(partition string, producer Client) Cause
	// ReadBlocker returns what keeps the consumers of a group from reading a partition.
	ReadBlocker(partition, group string, consumers []Client) Cause
}

// Competition is a Finder whose queues may have no consumer groups.
type Competition interface {
	// Competes reports whether all consumers of a queue compete for its messages, whatever their group.
	Competes(queue string) bool
}

// Client is a producer or a consumer.
type Client struct {
	Host *sim.Host
	// Service runs the model's client library. It is nil for a real client of a served cluster, whose state is unknown.
	Service *sim.Service
	// Addresses says that a producer's application, not its library, chooses the partition of each message.
	Addresses bool
	// MessageSize is the size of a producer's message bodies; 0 if it is unknown.
	MessageSize int64
	workload.ClientState
}

// Library returns the client's running library if it is an L, and otherwise nil.
func Library[L any](c Client) *L {
	if c.Service == nil {
		return nil
	}
	l, _ := any(c.Service.Program()).(*L)
	return l
}

// Besides adds a condition that holds at the same time and does not depend on c, unless c has one already.
func (c Cause) Besides(other Cause) Cause {
	if c.Found() && other.Found() && (other.Rule != c.Rule || other.args != c.args) && c.Concurrent == nil {
		other.Concurrent = nil
		c.Concurrent = &other
	}
	return c
}

// First returns the first of some independent conditions that holds, with the second one as its concurrent one.
func First(list ...Cause) (first Cause) {
	for _, c := range list {
		first = cmp.Or(first.Besides(c), c)
	}
	return first
}

func (c Cause) costing(roundTrip sim.Time) Cause {
	c.RoundTrip = roundTrip
	return c
}

// As changes the kind.
func (c Cause) As(kind Kind) Cause {
	if c.Found() {
		c.Kind = kind
	}
	return c
}

// Defect names the quirk that causes the condition.
func (c Cause) Defect(quirk string) Cause {
	if c.Found() {
		c.Quirk = quirk
	}
	return c
}
