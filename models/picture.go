package models

import "github.com/mqsim/mqsim/sim"

// Pictured is a Cluster that reports its replicas for playback. Like the other interfaces of this file, it only reads.
type Pictured interface {
	// Holdings visits every running replica.
	Holdings(visit func(Holding))
}

// Holding is the state of one server's replica of a partition or queue.
type Holding struct {
	Stream    int
	Partition int32
	Host      *sim.Host
	// End is the log end offset. If Queue is set, consumed messages are deleted, and End is the depth of the queue.
	End   int64
	Queue bool
	// Undispatched counts the messages that are in the log, and that End does not include yet.
	Undispatched int64
	// Entries is the index of the last flushed entry in the Raft log of a queue; 0 without such a log.
	Entries int64
	// Confirmed is the high watermark; -1 if unknown.
	Confirmed int64
	// Written is the end of the log in bytes, and Durable the end of its flushed part; -1 if unknown.
	Written, Durable int64
	// Leads is set for at most one replica of a partition: its current leader.
	Leads bool
	// Leader is the leader as far as this replica knows, or nil. In a split brain, several replicas name themselves.
	Leader *sim.Host
	// Epoch is the leader epoch or term that this replica knows; -1 if there is none.
	Epoch int64
	// InSync says that the leader counts the replica as in sync.
	InSync bool
}

// Inspectable is a Cluster that reports assignments, offsets and split brains for playback.
type Inspectable interface {
	// Assignment reports whether a consumer regards a partition as its own, and the broker that it fetches from. The
	// broker is nil if the consumer knows none, or if it reads through the node that it is connected to.
	Assignment(consumer *sim.Service, stream int, partition int32) (broker *sim.Host, assigned bool)
	// CommittedOffset returns the offset that a group has committed; -1 if there is none or no server can tell.
	CommittedOffset(group string, stream int, partition int32) int64
	// SplitBrains returns the periods so far in which two leaders acknowledged messages for a partition.
	SplitBrains(stream int, partition int32) [][2]sim.Time
}

// Exchanging is a Cluster whose producers publish to exchanges.
type Exchanging interface {
	// ExchangeOf returns the exchange of a producer, which is given by its number in the system.
	ExchangeOf(producer int) Exchange
}

// Exchange is a RabbitMQ exchange with its configured bindings, as one producer uses it.
type Exchange struct {
	// Name is empty for the default exchange, and RoutingKey if the producer uses the name of the queue.
	Name, Type, RoutingKey string
	Bindings               []Binding
}

// Binding binds a queue to an exchange. Matches says that the queue receives the producer's messages.
type Binding struct {
	Key, Queue string
	Matches    bool
}
