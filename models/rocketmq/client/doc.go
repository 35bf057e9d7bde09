// Package client is RocketMQ's Java client as state machines: producers, push consumers and the admin
// client of an operator, at rocketmq-all-4.9.8 (client/ and remoting/src/main/java/org/apache/rocketmq).
// Each incarnation is one sim.Program.
//
// A client is an instance (MQClientInstance with its NettyRemotingClient: connections, requests in
// flight, routes, heartbeats) and what stands on it. Where the Java client blocks a thread, here a
// request is under way and its answer goes on.
//
// Time-outs are those of the two kinds of call that remoting knows. A call with a waiting thread ends at
// its deadline and its connection is closed with it (closeSocketIfTimeout); an asynchronous one ends at
// the first scan of the response table, once a second, that is a second after its deadline
// (NettyRemotingAbstract.scanResponseTable). Rules name the Java class that they follow.
//
// Unlike in RocketMQ, heartbeats are not sent broker by broker, and their phase is independent of the route poll's (the real two are 1 s apart).
// Clients are spread evenly over the NameServers instead of choosing one at random. Before 5.3, POP does not wait for connects.
// A delay on a transactional message is always ignored, though the real client may refuse it.
//
// Unlike in RocketMQ, the pulls of a consumer succeed if it rebalances while it is already sending a heartbeat. A real broker can reject them until the next
// heartbeat.
package client

import (
	"slices"

	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// Cluster is what every client of one cluster knows at its start.
type Cluster struct {
	Topics []string // by stream
	// Automatic says by stream that its topic does not exist before somebody sends to it.
	Automatic []bool
	Queues    []int32     // by stream: queues on each broker group
	Groups    [][]string  // by stream: names of the broker groups that may have its topic, in order
	Namesrv   []*sim.Host // namesrv-1 first
	// Added is, by stream, how many queues operations may add to each broker group.
	Added map[int]int32
	Pool  *wire.Pool
	// Acked, if set, is told of every send that the broker at addr answered with a stored status.
	Acked func(stream int, partition int32, addr string)
	// Dropped, if set, is told of every popped message that a consumer drops after its last retry.
	Dropped func(consumer *sim.Host, group string, id sim.MsgID, retries int32)
	// Status, if set, is told of the status of every send that ended with one.
	Status func(status uint8)
	// Database is that of the applications that send in transactions.
	Database Database
	// CommitsAhead breaks a rule on purpose, for tests: consumers commit one offset too many.
	CommitsAhead bool

	starts map[int]int // by consumer
}

// Partition is the number of a queue among all queues of a stream: those of the first group, then those of the next;
// -1 if it is none of them. Added queues follow all of these, so that adding them renumbers nothing.
func (c *Cluster) Partition(stream int, group string, queue int32) int32 {
	n, groups := c.Queues[stream], c.Groups[stream]
	switch i := int32(slices.Index(groups, group)); {
	case i >= 0 && queue < n:
		return i*n + queue
	case i >= 0 && queue < n+c.Added[stream]:
		return queue*int32(len(groups)) + i
	}
	return -1
}

// Queue is the group and queue of a partition.
func (c *Cluster) Queue(stream int, partition int32) (group string, queue int32) {
	n, groups := c.Queues[stream], c.Groups[stream]
	if count := int32(len(groups)); partition >= n*count {
		return groups[partition%count], partition / count
	}
	return groups[partition/n], partition % n
}
