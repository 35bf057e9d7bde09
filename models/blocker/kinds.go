package blocker

// Kind identifies a blocker for programs. It is the Blocker of a result.Reason.
type Kind string

// Blockers of servers.
const (
	ServerDown     Kind = "server-down"        // a server that is needed is dead or has no power
	ServerStarting Kind = "server-starting"    // it boots, recovers its log or registers
	ServerStopping Kind = "server-stopping"    // it shuts down, or is in maintenance mode
	ServerPaused   Kind = "server-paused"      // its process is frozen
	AwaitingTables Kind = "awaiting-tables"    // a RabbitMQ node waits for the metadata of other nodes
	MinorityPaused Kind = "minority-paused"    // RabbitMQ's partition handling has stopped a node
	SplitBrain     Kind = "split-brain"        // servers run without regarding each other as members
	Overloaded     Kind = "overloaded"         // requests queue for the CPU
	DiskFull       Kind = "disk-full"          // a disk has no space left
	DiskSlow       Kind = "disk-slow"          // a disk is slow, saturated or stalled
	DiskFailed     Kind = "disk-failed"        // a disk returns errors
	Corruption     Kind = "corruption"         // damaged data stops a replica or a consumer
	MemoryAlarm    Kind = "memory-alarm"       // RabbitMQ blocks publishers
	DiskAlarm      Kind = "disk-alarm"         // likewise
	QueueDown      Kind = "queue-down"         // the process of a queue is gone or frozen
	QueueFull      Kind = "queue-full"         // a queue rejects messages at its length limit
	Unroutable     Kind = "unroutable"         // the topic, queue or binding does not exist
	Invalid        Kind = "invalid-message"    // the broker rejects the messages themselves
	KnownDefect    Kind = "known-defect"       // a defect of the version
	NoController   Kind = "no-controller"      // no controller can act on a failure
	NoMajority     Kind = "no-majority"        // too few members of a quorum are connected
	Undetected     Kind = "failure-undetected" // a leader has failed, and the failure detector has not fired yet
	Election       Kind = "election"           // a new leader is being elected or is taking over
	NoEligible     Kind = "no-eligible-leader" // replicas are alive, but none may lead
	NoFailover     Kind = "no-failover"        // the configuration has no replica that could take over
	TooFewInSync   Kind = "isr-below-minimum"  // fewer replicas are in sync than the configuration requires
	FailedReplica  Kind = "failed-replica"     // writes wait for a replica that has failed
	SlowReplica    Kind = "slow-replica"       // writes wait for a replica that is behind
	MirrorSync     Kind = "mirror-sync"        // a mirrored queue is blocked while it synchronises
)

// Blockers of the network.
const (
	Partitioned Kind = "network-partition" // packets between two hosts are dropped
	SlowNetwork Kind = "slow-network"      // latency, packet loss or limited bandwidth
	TCPBackoff  Kind = "tcp-backoff"       // a connection waits for its next retransmission
	IdleDropped Kind = "idle-connection"   // a load balancer or NAT has dropped an idle connection
)

// Blockers of clients and consumer groups.
const (
	ClientDown      Kind = "client-down"               // the client is dead, paused or not started
	StaleRoute      Kind = "stale-route"               // its metadata or route is out of date
	DeadConnection  Kind = "dead-connection"           // it waits for a timeout on a connection to a failed server
	Reconnecting    Kind = "reconnecting"              // it connects, or backs off before a retry
	InFlightLimit   Kind = "in-flight-limit"           // the producer has as many unanswered sends as it allows
	NoCoordinator   Kind = "no-coordinator"            // the group or transaction coordinator is unavailable
	DeadMember      Kind = "dead-member"               // a failed consumer still holds partitions or messages
	Rebalance       Kind = "rebalance"                 // the group is reassigning partitions
	Eviction        Kind = "eviction"                  // a consumer is removed because it processes too slowly
	OpenTransaction Kind = "open-transaction"          // messages are held back until a transaction ends
	SlowConsumer    Kind = "slow-consumer"             // messages arrive faster than the application processes them
	Redelivery      Kind = "redelivery"                // messages fail and are delivered again
	Subscription    Kind = "subscription"              // the subscription does not cover the messages
	Inconsistent    Kind = "inconsistent-subscription" // the members of a group subscribe differently
	SharedClientID  Kind = "shared-client-id"          // the members of a group cannot be told apart
	Polling         Kind = "polling"                   // the client's own settings delay its next request
	OffsetAhead     Kind = "offset-ahead"              // the consumer's offset is beyond the end of the log
	CatchingUp      Kind = "catching-up"               // the backlog of an earlier blocker is being worked off
	ClientRule      Kind = "client-gave-up"            // the client library stops retrying
	NotGuaranteed   Kind = "not-guaranteed"            // the configuration allows the harm
	Idle            Kind = "idle"                      // no message was waiting in this part of a period of slow service
	Waiting         Kind = "waiting"                   // the critical path shows what ended the wait, and no sample did
	Unknown         Kind = "unknown"                   // no cause was found
)
