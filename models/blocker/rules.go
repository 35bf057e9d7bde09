package blocker

// rules are those that all brokers have in common.
var rules = NewTable("common")

// CannotTell stands in where no cause was found.
var CannotTell = rules.Add(Rule{ID: "unknown", Kind: Unknown,
	Msg: "mqsim cannot tell"})

// Limits of size and space.
var (
	ruleMessageTooLarge = rules.Add(Rule{ID: "message-too-large", Kind: Invalid, Params: "SIZE",
		Msg: "messages of %s, with their headers, exceed the size limit"})
)

// Hosts, disks, the network and applications.
var (
	ruleNoPower = rules.Add(Rule{ID: "no-power", Kind: ServerDown, Params: "HOST",
		Msg: "%s has no power"})
	ruleBooting = rules.Add(Rule{ID: "booting", Kind: ServerStarting, Traits: Booting, Params: "HOST",
		Msg: "%s is still rebooting"})
	ruleExited = rules.Add(Rule{ID: "exited", Kind: ServerDown, Traits: Exited, Params: "HOST REASON",
		Msg: "%s has exited (%s)"})
	ruleServerDown = rules.Add(Rule{ID: "server-down", Kind: ServerDown, Params: "HOST",
		Msg: "%s is down"})
	ruleServerPaused = rules.Add(Rule{ID: "server-paused", Kind: ServerPaused, Params: "HOST",
		Msg: "%s is paused"})
	ruleStarting = rules.Add(Rule{ID: "starting", Kind: ServerStarting, Params: "HOST",
		Msg: "%s is still starting"})
	ruleSlowRecovery = rules.Add(Rule{ID: "slow-recovery", Params: "CAUSE",
		Msg: "%s and delays its log recovery"})
	ruleCrashLoop = rules.Add(Rule{ID: "crash-loop", Params: "CAUSE HOST",
		Msg: "%s, which keeps %s from running"})
	ruleStopping = rules.Add(Rule{ID: "stopping", Kind: ServerStopping, Params: "HOST",
		Msg: "%s is shutting down"})
	ruleNetworkPartition = rules.Add(Rule{ID: "network-partition", Kind: Partitioned, Params: "HOST1 HOST2",
		Msg: "a network partition separates %s from %s"})
	ruleConnectionsRefused = rules.Add(Rule{ID: "connections-refused", Kind: Partitioned, Params: "HOST1 HOST2",
		Msg: "connections from %s to %s are refused"})
	rulePortBlocked = rules.Add(Rule{ID: "port-blocked", Kind: Partitioned, Params: "PORT HOST1 HOST2",
		Msg: "the %s is blocked between %s and %s"})
	ruleIdleConnectionDropped = rules.Add(Rule{ID: "idle-connection-dropped", Kind: IdleDropped, Params: "HOST1 HOST2 TIME",
		Msg: "a load balancer or NAT silently dropped the connection from %s to %s after %s without traffic, and %[1]s keeps using it"})
	rulePacketLoss = rules.Add(Rule{ID: "packet-loss", Kind: SlowNetwork, Traits: Lossy, Params: "HOST1 HOST2",
		Msg: "packet loss between %s and %s forces TCP retransmissions"})
	ruleTCPBackoff = rules.Add(Rule{ID: "tcp-backoff", Kind: TCPBackoff, Params: "HOST1 HOST2",
		Msg: "the connection between %s and %s is still in TCP retransmission backoff"})
	ruleBandwidthLimit = rules.Add(Rule{ID: "bandwidth-limit", Kind: SlowNetwork, Params: "HOST1 HOST2",
		Msg: "the bandwidth between %s and %s is limited"})
	ruleLatency = rules.Add(Rule{ID: "latency", Kind: SlowNetwork, Params: "TIME HOST1 HOST2",
		Msg: "network latency adds %s to each round trip between %s and %s"})
	ruleDiskStalled = rules.Add(Rule{ID: "disk-stalled", Kind: DiskSlow, Traits: Stalled, Params: "HOST",
		Msg: "the disk of %s is stalled"})
	ruleDiskFull = rules.Add(Rule{ID: "disk-full", Kind: DiskFull, Params: "HOST",
		Msg: "the disk of %s is full"})
	ruleDiskErrors = rules.Add(Rule{ID: "disk-errors", Kind: DiskFailed, Params: "HOST",
		Msg: "the disk of %s returns I/O errors"})
	ruleDiskSlow = rules.Add(Rule{ID: "disk-slow", Kind: DiskSlow, Params: "HOST",
		Msg: "the disk of %s is slow"})
	ruleDiskSaturated = rules.Add(Rule{ID: "disk-saturated", Kind: DiskSlow, Traits: Saturation, Params: "HOST",
		Msg: "the disk of %s is saturated"})
	ruleWritesThrottled = rules.Add(Rule{ID: "writes-throttled", Kind: DiskSlow, Params: "HOST", Source: "Linux, balance_dirty_pages",
		Msg: "the kernel throttles writes on %s because dirty pages build up faster than the disk writes them back"})
	ruleColdReads = rules.Add(Rule{ID: "cold-reads", Kind: DiskSlow, Params: "HOST",
		Msg: "the disk of %s is busy reading data that has been evicted from the page cache"})
	ruleReadsThrottleWrites = rules.Add(Rule{ID: "reads-throttle-writes", Kind: DiskSlow, Params: "HOST",
		Msg: "the disk of %s cannot keep up with both writes and reads of data that has been evicted from the page cache"})
	// DamagedLog says that a consumer, a follower or the broker itself is stuck at corrupt data.
	DamagedLog = rules.Add(Rule{ID: "damaged-log", Kind: Corruption, Params: "READER BROKER",
		Msg: "%s cannot read past the damaged part of the log on %s"})
	// NoBinding says that a producer's messages reach no queue.
	NoBinding = rules.Add(Rule{ID: "no-binding", Kind: Unroutable,
		Msg: "no binding routes the messages to a queue"})
	// While joins two causes that hold at the same time.
	While = rules.Add(Rule{ID: "while", Traits: Connective, Params: "CAUSE1 CAUSE2",
		Msg: "%s, while %s"})
	// Likewise names further hosts with the same cause.
	Likewise = rules.Add(Rule{ID: "likewise", Traits: Connective, Params: "CAUSE HOSTS",
		Msg: "%s (likewise for %s)"})
	ruleSocketBuffer = rules.Add(Rule{ID: "socket-buffer", Kind: SlowNetwork, Params: "HOST1 HOST2",
		Msg: "the connection between %s and %s carries only one socket buffer per round trip"})
	ruleInterfaceSaturated = rules.Add(Rule{ID: "interface-saturated", Kind: SlowNetwork, Traits: Saturation, Params: "HOST",
		Msg: "the network interface of %s is saturated"})
	ruleBusyLinks = rules.Add(Rule{ID: "busy-links", Kind: SlowNetwork, Params: "BANDWIDTH",
		Msg: "the transfer over links of %s lengthens the round trip of each request, and later sends queue behind it"})
	ruleShortOfCPU = rules.Add(Rule{ID: "short-of-cpu", Kind: Overloaded, Params: "HOST",
		Msg: "%s is short of CPU"})
	ruleOverloaded = rules.Add(Rule{ID: "overloaded", Kind: Overloaded, Params: "HOST",
		Msg: "%s receives requests faster than it can process them"})
	ruleClientSaturated = rules.Add(Rule{ID: "client-saturated", Kind: Overloaded, Traits: Saturation, Params: "CLIENT",
		Msg: "%s is limited by its own CPU, not by the cluster"})
	rulePoolSaturated = rules.Add(Rule{ID: "pool-saturated", Kind: Overloaded, Traits: Saturation, Params: "HOST SETTING N",
		Msg: "a thread pool of %s is saturated (%s=%s)"})
	ruleClientPaused = rules.Add(Rule{ID: "client-paused", Kind: ClientDown, Params: "CLIENT",
		Msg: "%s is paused"})
	ruleClientDown = rules.Add(Rule{ID: "client-down", Kind: ClientDown, Params: "CLIENT",
		Msg: "%s is not running"})
	ruleRepeatingWork = rules.Add(Rule{ID: "repeating-work", Kind: SlowConsumer, Params: "CLIENT TIME",
		Msg: "%s first processes redelivered messages, at %s each"})
	ruleSlowConsumer = rules.Add(Rule{ID: "slow-consumer", Kind: SlowConsumer, Params: "CLIENT TIME",
		Msg: "%s needs %s to process each message and has a backlog"})
	ruleMembersSeparated = rules.Add(Rule{ID: "members-separated", Kind: NoMajority,
		Msg: "a network partition separates the members"})
	ruleMembersUnavailable = rules.Add(Rule{ID: "members-unavailable", Kind: NoMajority, Params: "HOSTS",
		Msg: "%s are unavailable"})
	ruleMemberUnavailable = rules.Add(Rule{ID: "member-unavailable", Kind: NoMajority, Params: "HOSTS",
		Msg: "%s is unavailable"})
	ruleRestSeparated = rules.Add(Rule{ID: "rest-separated", Params: "CAUSE",
		Msg: "%s and a network partition separates the other members"})
)

// Zones.
var (
	ruleZoneLinkSaturated = rules.Add(Rule{ID: "zone-link-saturated", Kind: SlowNetwork, Traits: Saturation, Params: "ZONE1 ZONE2",
		Msg: "the link between zones %s and %s is saturated"})
	ruleZoneLatency = rules.Add(Rule{ID: "zone-latency", Kind: SlowNetwork, Params: "ZONE1 ZONE2 TIME",
		Msg: "each round trip between zones %s and %s takes %s"})
	ruleSameZone = rules.Add(Rule{ID: "same-zone", Params: "CAUSE ZONE",
		Msg: "%s (all in zone %s)"})
)
