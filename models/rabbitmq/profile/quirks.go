package profile

import "github.com/mqsim/mqsim/models"

func until(version string) []models.QuirkRange { return []models.QuirkRange{{Until: version}} }

func since(version string) []models.QuirkRange { return []models.QuirkRange{{Since: version}} }

func between(since, version string) []models.QuirkRange {
	return []models.QuirkRange{{Since: since, Until: version}}
}

// quirks are the behaviours of versions that a scenario can switch by name.
var quirks = []models.Quirk{
	{Name: "no-confirm-guard", Where: until("3.3.5"), Source: "5d339c4f90 (first tag 3.3.5)",
		Doc: "A node on the minority side keeps confirming messages until it detects the partition and pauses."},
	{Name: "ack-in-flight", Where: until("3.8.0"), Source: "PR 1893, b7f29c1dad",
		Doc: "When a queue's node goes down, messages in flight to it are confirmed although no node has them."},
	{Name: "drop-and-ack", Where: until("3.11.0"), Source: "rabbit_amqqueue.erl (on_node_down); ended by 7de31d8697, PR 4563",
		Doc: "While a queue's node is down, the queue is unroutable, so its messages are dropped but confirmed."},
	{Name: "double-mirror-debit", Source: "rabbit_classic_queue.erl, rabbit_mirror_queue_slave.erl; measured on 3.10.8",
		Where: []models.QuirkRange{{Since: "3.10.0", Until: "3.10.25"}, {Since: "3.11.0", Until: "3.11.28"}},
		Doc: "A channel uses two flow control credits per message for each mirror. If replication to a mirror stalls, publishers run out of credits and " +
			"hang after 600 messages. Present in 3.10.8 and 3.11.0; fixed by 3.10.25 and 3.11.28."},
	{Name: "confirm-without-store-sync", Where: since("3.13.0"), Source: "985f4e8a68, PR 8507",
		Doc: "The shared message store does not call fsync before a confirm, so a power failure can lose confirmed messages of 4 KiB or more."},
	{Name: "large-index-segments", Where: until("3.8.17"), Source: "rabbit_vhost.erl (segment entry count)",
		Doc: "A queue index segment holds 16384 messages instead of 2048."},
	{Name: "reconnect-stall", Source: "OTP net_setuptime; measured on 3.10.8",
		Doc: "After an unresponsive node is marked down, the first process that contacts it stalls for 7 s. This behaviour is off by default in every " +
			"version because it appeared in only some runs on real clusters."},
	{Name: "boot-hang", Source: "measured on 3.10.8 (#2175)",
		Doc: "A node that paused on the minority side hangs at startup for 20 s or more. This behaviour is off by default in every version because it was " +
			"observed only once."},
	{Name: "fresh-channel-nacked", Where: between("3.8.10", "3.12.5"), Source: "rabbit_fifo_client.erl",
		Doc: "If a channel is opened while a quorum queue's last known leader is down, messages published on that channel are nacked until that node is back up."},
	{Name: "blip-stays-partitioned", Where: until("4.3"), Source: "#17319, #8110",
		Doc: "A node that reconnects before its node monitor has counted the majority does not pause, and Mnesia stays partitioned. " +
			"From 3.12, the monitor first waits up to 7 s for each other node."},
}
