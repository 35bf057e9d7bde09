package dictionary

// Actions are the types of fault.
var Actions = List{
	{"kill", "Kills the process at once, like kill -9. The operating system keeps running: the page cache survives, sockets are closed, and peers notice within one network latency. When the fault ends, the process restarts from its disk."},
	{"stop", "Shuts the process down gracefully (SIGTERM). It restarts when the fault ends. A client that takes over 30 s is killed."},
	{"pause", "Suspends the process, like a long GC pause or SIGSTOP. Its sockets stay open, and overdue timers all fire when it resumes."},
	{"power-loss", "Cuts the machine's power. Peers are not notified, and data that was not fsynced may be lost; the `crash` key determines how much."},
	{"wipe", "Like power-loss, but the machine restarts with an empty disk."},
	{"partition", "Partitions the network. With `selector`, the selected hosts are isolated from all other servers; `between` and `groups` specify the sides, and `shape` picks them at random. Use `direction` and `port` to block only one direction or one kind of traffic. By default, clients can still reach every server."},
	{"delay", "Delays packets by latency, plus or minus jitter."},
	{"loss", "Drops a percentage of packets, which TCP then retransmits."},
	{"bandwidth", "Limits the bandwidth of a link."},
	{"reset", "Resets existing connections. With `duration` or `permanent`, new ones are refused until the fault ends; otherwise it takes an instant."},
	{"disk-slow", "Slows disk I/O down by a factor or by an added latency. Kernel writeback slows down too, unless `ops` selects only some operations."},
	{"disk-stall", "Blocks disk I/O until the fault ends."},
	{"disk-error", "Makes disk I/O fail with an error."},
	{"disk-full", "Fills the disk to a given percentage, or until a given amount of space is left."},
	{"disk-lie", "Makes fsync report success without writing anything to disk."},
	{"disk-corrupt", "Corrupts files on disk: flips bits, zeroes bytes, or truncates or deletes the file."},
	{"memory", "Uses up a percentage of the host's memory."},
	{"cpu", "Multiplies CPU time by a factor. On a consumer, that includes the time to `process` a message. When cpu faults overlap, their " +
		"added delays are summed."},
	{"clock-jump", "Makes the host's wall clock jump."},
	{"clock-drift", "Makes the host's wall clock run fast or slow."},
	{"client-crash", "Crashes a client. When the fault ends, it restarts as a new client instance."},
}

// Operations are the commands of an operator.
var Operations = List{
	{"start", "Starts processes one at a time; after each, waits for the condition in `wait`."},
	{"stop", "Shuts processes down gracefully, one at a time."},
	{"restart", "Performs a rolling restart. Use `settings` to restart with a changed configuration."},
	{"wait", "Waits for a duration (`for`) or for an event (`until`)."},
	{"set-config", "Changes settings of running brokers."},
	{"set-policy", "Sets a RabbitMQ policy with a pattern and a definition."},
	{"promote-slave", "Promotes a RocketMQ slave by hand: stops it, changes brokerRole and brokerId, and starts it again."},
	{"sync-queue", "Synchronises the mirrors of a RabbitMQ queue."},
	{"set-rate", "Changes the send rate of producers."},
	{"clear-policy", "Removes a RabbitMQ policy."},
	{"wipe-write-perm", "Removes the write permission of a RocketMQ broker group."},
	{"add-write-perm", "Restores the write permission of a RocketMQ broker group."},
	{"preferred-election", "Moves the leadership of a Kafka partition to its preferred replica, the first in its assignment."},
	{"unclean-election", "Elects a Kafka leader from outside the ISR."},
	{"reassign", "Reassigns a Kafka partition to other brokers."},
	{"add-partitions", "Increases the number of partitions of a Kafka topic, or the number of queues that a RocketMQ topic has on each broker group. " +
		"Clients learn of it when they next refresh their metadata or route. Producers with `route: each` keep to the original partitions."},
	{"cancel-sync", "Cancels the mirror synchronisation of a RabbitMQ queue."},
	{"delete-queue", "Deletes a RabbitMQ queue."},
	{"declare-queue", "Declares a RabbitMQ queue."},
	{"forget-node", "Removes a stopped node from the RabbitMQ cluster and from its quorum queues. In mqsim, streams keep their members."},
	{"force-boot", "Lets a RabbitMQ node start without waiting for the nodes that stopped after it."},
	{"reset-node", "Resets a RabbitMQ node, which deletes its data and its cluster membership."},
	{"grow", "Adds a member to a quorum queue."},
	{"shrink", "Removes a member from a quorum queue."},
	{"rebalance", "Rebalances queue leaders across the nodes."},
	{"drain-node", "Puts a RabbitMQ node into maintenance mode: it closes client connections and moves quorum queue leaders to other nodes."},
	{"revive-node", "Takes a RabbitMQ node out of maintenance mode."},
	{"close-connections", "Closes all client connections of a node."},
	{"wipe-and-rejoin", "Erases a server's disk and lets the server rejoin the cluster."},
	{"pause-client", "Pauses a client."},
	{"resume-client", "Resumes a paused client."},
	{"restart-client", "Replaces clients with new instances, one at a time, as in a rolling deployment. " +
		"A client that takes over 30 s to shut down is killed, as a pod is in Kubernetes."},
}

// Keys are the general terms of the scenario language.
var Keys = List{
	{"selector", "Selects hosts at the moment the fault starts: primary, replica, coordinator, a role of the model, a host name, a union (primary+replica), not(primary), brokers or all."},
	{"primary", "The leader, master or home node of the first partition, broker group or queue. Write primary(t0-2) for another one."},
	{"replica", "The first follower, slave or mirror, in order of assignment, brokerId or age. With a `mode` such as `all`, it stands for all of them."},
	{"coordinator", "The cluster's coordinator: Kafka's controller or RocketMQ's NameServer. RabbitMQ has none."},
	{"mode", "Which of the selected hosts a fault affects: one, all, fixed (with value), random, minority or majority."},
	{"stagger", "Applies the fault to one host at a time, at this interval. The hosts recover in the same order."},
	{"permanent", "Keeps the fault in place after the load ends, when all other faults are reverted."},
	{"optional", "Allows the selector to match no host without causing an error."},
	{"when", "Starts a fault or operation on an event instead of at a time: {event, host, partition, nth, delay, after}."},
	{"seed", "The seed of all random choices in a run (default 1). The same scenario and seed always give the same result. " +
		"In a check: the only seed on which it has to hold."},
	{"warmup", "The time at which the measurement of rates, outages and latencies starts (default 2s)."},
	{"drain", "The phase after the load in which consumers catch up. It ends when everything is consumed, or when the `quiet` or `limit` timeout expires."},
	{"like", "Copies another system and overrides only the given keys. A key with an empty value removes the copied setting."},
	{"window", "The measurement window, from `warmup` to `duration`. All rates, outages, availabilities and latencies are measured within it."},
	{"hardware", "The hardware profile: cloud-ssd (default), nvme, hdd, cross-zone or truth-vm. The keys `network`, `disk` and `cpu` override individual values."},
	{"boot", "The time from starting a process until it serves clients, excluding log recovery. Set it in a system or a fault, or per model at the top level: {kafka: 5s, os: 30s}."},
	{"rate", "For producers: the total messages/s of the group, a bandwidth (20MB/s), max (as fast as maxInFlight allows), or a list of steps. " +
		"For a bandwidth fault: the limit of the link."},
	{"maxInFlight", "The maximum number of unacknowledged sends, in addition to the client library's own limits. " +
		"The default is 1000; a Kafka producer at a fixed rate has none, and is limited by buffer.memory. " +
		"With send: sync, the number of threads that share the producer (default 1)."},
	{"missed", "What happens to messages that are due to be sent while the producer is blocked: `late` sends them afterwards (default), `drop` skips them."},
	{"resend", "Which messages the application itself resends with the same ID: never (default), rejected or unknown. " +
		"It waits 100 ms before it sends one again."},
	{"because", "The reason for an expectation. Reports show it next to the check."},
	{"teaches", "The IDs of the study questions that the scenario illustrates."},
	{"maxOtherSeeds", "The most other seeds, from 0 to 9, with which a costly scenario is repeated by default. --other-seeds overrides it."},
	{"assumed", "The parts of the scenario that are guesses: hardware (the profile), load or partitions; in a system, version. `import` writes the list, " +
		"`capacity` marks them, and `verify` may replace the version."},
	{"seeAlso", "The name of a built-in scenario that the report recommends as the next one to run."},
}
