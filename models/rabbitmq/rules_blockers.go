package rabbitmq

import "github.com/mqsim/mqsim/models/blocker"

// causeRules has every cause that the model can name. This file declares those that keep a client waiting.
var causeRules = blocker.NewTable("rabbitmq").With(dialect)

// RuleTable returns the rules of the causes that the model can name.
func (*Cluster) RuleTable() *blocker.Table { return causeRules }

// Producers and servers.
var (
	ruleDeclareFirst = causeRules.Add(blocker.Rule{ID: "declare-first", Params: "CAUSE PRODUCER",
		Msg: "%s; %s publishes only after it has declared the queue"})
	ruleTooLarge = causeRules.Add(blocker.Rule{ID: "too-large", Params: "CAUSE",
		Msg: "%s, so the node closes the channel with PRECONDITION_FAILED"})
	ruleTransactionCommit = causeRules.Add(blocker.Rule{ID: "transaction-commit", Params: "CAUSE",
		Msg: "%s, and each message waits for the commit of the previous one"})
	ruleConfirmsBeforeSplit = causeRules.Add(blocker.Rule{ID: "confirms-before-split", Kind: blocker.SplitBrain, Params: "PRODUCER", Source: "partitions.md",
		Msg: "the queue has two masters since its nodes lost contact (split brain), and %s still waits for confirms from before that"})
	ruleApplicationStopped = causeRules.Add(blocker.Rule{ID: "application-stopped", Kind: blocker.ServerDown, Params: "NODE",
		Msg: "the RabbitMQ application on %s is stopped"})
	ruleAutoheal = causeRules.Add(blocker.Rule{ID: "autoheal", Kind: blocker.MinorityPaused, Params: "NODE",
		Msg: "autoheal is restarting %s"})
	rulePauseMinority = causeRules.Add(blocker.Rule{ID: "pause-minority", Kind: blocker.MinorityPaused, Params: "NODE", Source: "partitions.md",
		Msg: "%s has paused itself because it can reach too few other nodes"})
	rulePausePartialPartition = causeRules.Add(blocker.Rule{ID: "pause-partial-partition", Kind: blocker.MinorityPaused, Params: "NODE",
		Source: "partitions.md",
		Msg:    "%s has paused itself after a partial partition, until it can reach all nodes again"})
	rulePauseIfAllDown = causeRules.Add(blocker.Rule{ID: "pause-if-all-down", Kind: blocker.MinorityPaused, Params: "NODE HOSTS", Source: "partitions.md",
		Msg: "%s has paused itself because it cannot reach %s"})
	ruleHeldConfirms = causeRules.Add(blocker.Rule{ID: "held-confirms", Kind: blocker.NoMajority, Params: "NODE",
		Source: "rabbit_node_monitor:pause_partition_guard",
		Msg:    "%s holds back publisher confirms because it can reach too few other nodes"})
	ruleKhepriMajority = causeRules.Add(blocker.Rule{ID: "khepri-majority", Kind: blocker.AwaitingTables, Params: "NODE", Source: "clustering.md",
		Msg: "%s cannot start until a majority of the Khepri nodes is available"})
	ruleMnesiaTables = causeRules.Add(blocker.Rule{ID: "mnesia-tables", Kind: blocker.AwaitingTables, Params: "NODE HOSTS", Source: "clustering.md",
		Msg: "%s cannot start from its own Mnesia tables, because it last saw %s running; it waits for a peer with current tables"})
	ruleMaintenanceMode = causeRules.Add(blocker.Rule{ID: "maintenance-mode", Kind: blocker.ServerStopping, Params: "NODE",
		Msg: "%s is in maintenance mode"})
	ruleQueueDeleted = causeRules.Add(blocker.Rule{ID: "queue-deleted", Kind: blocker.Unroutable,
		Msg: "the queue no longer exists and has not been declared again"})
	ruleExchangeGone = causeRules.Add(blocker.Rule{ID: "exchange-gone", Kind: blocker.Unroutable, Params: "EXCHANGE",
		Source: "rabbit_channel.erl",
		Msg:    "the non-durable exchange %s has not survived the restart, so the node closes the producer's channel with NOT_FOUND"})
	ruleQueuePaused = causeRules.Add(blocker.Rule{ID: "queue-paused", Kind: blocker.QueueDown, Params: "NODE",
		Msg: "the queue's process on %s is paused or blocked"})
	ruleOnlyNode = causeRules.Add(blocker.Rule{ID: "only-node", Params: "CAUSE",
		Msg: "%s, and it is the only node"})
	ruleNoNodeLeft = causeRules.Add(blocker.Rule{ID: "no-node-left", Params: "CAUSE",
		Msg: "%s, and no other node is available"})
	ruleAllNodesDown = causeRules.Add(blocker.Rule{ID: "all-nodes-down", Kind: blocker.ServerDown, Params: "N",
		Msg: "all %s nodes are down"})
	ruleStaleAlarm = causeRules.Add(blocker.Rule{ID: "stale-alarm", Kind: blocker.Undetected, Params: "NODE1 NODE2",
		Msg: "%s keeps blocking publishers for the earlier alarm of the unresponsive %s, until it hears from that node or marks it as down"})
	ruleDiskAlarm = causeRules.Add(blocker.Rule{ID: "disk-alarm", Kind: blocker.DiskAlarm, Params: "NODE", Source: "alarms.md, rabbit_alarm.erl",
		Msg: "a disk alarm on %s blocks all publishers"})
	ruleMemoryAlarm = causeRules.Add(blocker.Rule{ID: "memory-alarm", Kind: blocker.MemoryAlarm, Params: "NODE", Source: "alarms.md, rabbit_alarm.erl",
		Msg: "a memory alarm on %s blocks all publishers"})
	ruleWatermarkTooLow = causeRules.Add(blocker.Rule{ID: "watermark-too-low", Params: "CAUSE",
		Msg: "%s; the watermark is below what an idle node uses, so consuming cannot clear the alarm"})
	ruleLengthLimit = causeRules.Add(blocker.Rule{ID: "length-limit", Kind: blocker.QueueFull, Source: "maxlength.md",
		Msg: "the queue is at its length limit and rejects new messages"})
	ruleQuorumLengthLimit = causeRules.Add(blocker.Rule{ID: "quorum-length-limit", Kind: blocker.QueueFull, Source: "maxlength.md",
		Msg: "the queue has reached its length limit and rejects new messages until it has shrunk to 80%% of it"})
	ruleFullOfDeadLetters = causeRules.Add(blocker.Rule{ID: "full-of-dead-letters", Kind: blocker.QueueFull, Source: "maxlength.md",
		Msg: "the queue rejects new messages, because it is full of dead letters that their target queue has not confirmed"})
	ruleFullWithoutConsumer = causeRules.Add(blocker.Rule{ID: "full-without-consumer", Params: "CAUSE",
		Msg: "%s, and it has no consumer"})
	ruleStreamReplicaReconnecting = causeRules.Add(blocker.Rule{ID: "stream-replica-reconnecting", Kind: blocker.SlowReplica, Params: "NODE",
		Msg: "the stream's replica on %s has not reconnected to the leader yet"})
	ruleSilentMirrors = causeRules.Add(blocker.Rule{ID: "silent-mirrors", Kind: blocker.FailedReplica, Params: "HOSTS",
		Source: "OTP dist_util.erl, nettick.md",
		Msg:    "confirms wait for the unreachable mirrors on %s until those nodes respond or are marked as down"})
	ruleSilentMirror = causeRules.Add(blocker.Rule{ID: "silent-mirror", Kind: blocker.FailedReplica, Params: "NODE", Source: "OTP dist_util.erl, nettick.md",
		Msg: "confirms wait for the unresponsive mirror on %s until that node responds or is marked as down"})
	ruleMirrorStarting = causeRules.Add(blocker.Rule{ID: "mirror-starting", Kind: blocker.SlowReplica, Params: "NODE",
		Msg: "the new mirror on %s is still starting"})
	ruleEveryMirror = causeRules.Add(blocker.Rule{ID: "every-mirror", Params: "CAUSE", Source: "confirms.md",
		Msg: "%s, and confirms wait for every mirror"})
	ruleMajorityConfirms = causeRules.Add(blocker.Rule{ID: "majority-confirms", Params: "CAUSE",
		Msg: "%s, and the leader needs a majority to acknowledge each message"})
	ruleMirrorRing = causeRules.Add(blocker.Rule{ID: "mirror-ring", Params: "CAUSE",
		Msg: "%s, and each message has to pass from mirror to mirror before it is confirmed"})
	ruleMemberBehind = causeRules.Add(blocker.Rule{ID: "member-behind", Kind: blocker.SlowReplica, Params: "NODE",
		Msg: "%s has not caught up with the leader's log yet"})
	ruleChannelStaleLeader = causeRules.Add(blocker.Rule{ID: "channel-stale-leader", Kind: blocker.StaleRoute, Params: "CLIENT NODE",
		Source: "rabbit_fifo_client.erl",
		Msg:    "the channel of %s still sends to %s, which is not the leader, and looks for the leader only after 10 s without a response"})
	ruleChannelAwaitsMember = causeRules.Add(blocker.Rule{ID: "channel-awaits-member", Kind: blocker.StaleRoute, Params: "CLIENT QUEUE NODE",
		Source: "rabbit_fifo_client.erl",
		Msg:    "the channel of %s is blocked in a request to the member of %s on %s, which an election does not interrupt"})
	ruleChannelAwaitsSetup = causeRules.Add(blocker.Rule{ID: "channel-awaits-setup", Kind: blocker.StaleRoute, Params: "CLIENT NODE",
		Source: "OTP dist_util.erl",
		Msg:    "the channel of %s is blocked for up to 7 s (net_setuptime) in each attempt to connect to the unresponsive %s"})
	ruleChannelResend = causeRules.Add(blocker.Rule{ID: "channel-resend", Kind: blocker.StaleRoute, Params: "CLIENT", Source: "rabbit_fifo_client.erl",
		Msg: "the channel of %s has no response from the leader to its pending commands, and resends them only after a timeout or a leader change"})
)

// The connections of clients.
var (
	ruleSingleAddress = causeRules.Add(blocker.Rule{ID: "single-address", Params: "CAUSE CLIENT",
		Msg: "%s, and %s does not connect to any other node"})
	ruleCannotReconnect = causeRules.Add(blocker.Rule{ID: "cannot-reconnect", Params: "CAUSE CLIENT",
		Msg: "%[2]s cannot reconnect: %[1]s"})
	ruleHeartbeatsOff = causeRules.Add(blocker.Rule{ID: "heartbeats-off", Kind: blocker.DeadConnection, Params: "CLIENT NODE", Source: "heartbeats.md",
		Msg: "%s keeps using its dead connection to %s until that is reset or recovers, because heartbeats are off"})
	ruleConnectionCut = causeRules.Add(blocker.Rule{ID: "connection-cut", Kind: blocker.DeadConnection, Traits: blocker.NamesFault, Params: "CLIENT NODE",
		Source: "heartbeats.md",
		Msg:    "a network partition separates %s from %s, and it stays on that connection until the partition heals or its heartbeat times out"})
	ruleConnectedToPaused = causeRules.Add(blocker.Rule{ID: "connected-to-paused", Kind: blocker.DeadConnection, Traits: blocker.NamesFault,
		Params: "CLIENT NODE TIME", Source: "heartbeats.md",
		Msg: "%s stays connected to the paused %s for up to %s"})
	ruleDeadConnection = causeRules.Add(blocker.Rule{ID: "dead-connection", Kind: blocker.DeadConnection, Params: "CLIENT NODE TIME", Source: "heartbeats.md",
		Msg: "%[1]s needs up to %[3]s to notice that its connection to %[2]s is dead"})
	rulePublishStuck = causeRules.Add(blocker.Rule{ID: "publish-stuck", Kind: blocker.DeadConnection, Params: "CLIENT NODE",
		Msg: "%s cannot reconnect after its heartbeat timeout, because a publish is blocked in the full socket buffer until TCP hears from %s"})
	ruleStuckByDefaults = causeRules.Add(blocker.Rule{ID: "stuck-by-defaults", Params: "CAUSE",
		Msg: "%s (this needs both amqp091-go's blocking publish and a longer heartbeat timeout than its default of 10 s)"})
	ruleVhostDown = causeRules.Add(blocker.Rule{ID: "vhost-down", Kind: blocker.QueueDown, Params: "NODE",
		Msg: "the virtual host has stopped on %s because its message store could not write"})
	ruleClientClosing = causeRules.Add(blocker.Rule{ID: "client-closing", Kind: blocker.ClientDown, Params: "CLIENT",
		Msg: "%s is shutting down and waits for its connection to close"})
	ruleReconnectPause = causeRules.Add(blocker.Rule{ID: "reconnect-pause", Kind: blocker.Reconnecting, Params: "CLIENT TIME",
		Msg: "%s waits %s before each attempt to reconnect"})
	ruleOpeningChannels = causeRules.Add(blocker.Rule{ID: "opening-channels", Kind: blocker.Reconnecting, Params: "CLIENT NODE",
		Msg: "%s is still opening its channels on %s"})
	ruleConnectPending = causeRules.Add(blocker.Rule{ID: "connect-pending", Kind: blocker.DeadConnection, Params: "CLIENT NODE",
		Msg: "%s tries the next node only when its attempt to connect to %s times out"})
	ruleSlowReconnect = causeRules.Add(blocker.Rule{ID: "slow-reconnect", Kind: blocker.Reconnecting, Params: "CAUSE CLIENT",
		Msg: "%[2]s is reconnecting, while %[1]s"})
	ruleReconnecting = causeRules.Add(blocker.Rule{ID: "reconnecting", Kind: blocker.Reconnecting, Params: "CLIENT",
		Msg: "%s is reconnecting"})
	ruleNoConnection = causeRules.Add(blocker.Rule{ID: "no-connection", Kind: blocker.Reconnecting, Params: "CLIENT NODES",
		Msg: "%s has no connection, although new ones are accepted by %s"})
	ruleNotPublishing = causeRules.Add(blocker.Rule{ID: "not-publishing", Kind: blocker.Reconnecting, Params: "CLIENT",
		Msg: "%s is connected, but has not published since it lost a connection"})
)

// Consumers.
var (
	ruleActiveConsumerCutOff = causeRules.Add(blocker.Rule{ID: "active-consumer-cut-off", Params: "CAUSE CLIENT",
		Msg: "%s; %s remains the single active consumer, so the other consumers get nothing"})
	ruleActiveConsumerSilent = causeRules.Add(blocker.Rule{ID: "active-consumer-silent", Kind: blocker.DeadMember, Params: "CLIENT", Source: "consumers.md",
		Msg: "the unresponsive %s remains the single active consumer, so the other consumers get nothing"})
	ruleAutoAckHoarding = causeRules.Add(blocker.Rule{ID: "auto-ack-hoarding", Params: "CAUSE",
		Msg: "%s; with ack: auto no prefetch limit applies, so idle consumers cannot get these messages"})
	ruleUnlimitedPrefetch = causeRules.Add(blocker.Rule{ID: "unlimited-prefetch", Params: "CAUSE",
		Msg: "%s; without a prefetch limit it has taken messages that idle consumers could process"})
	ruleSendsToSilentConsumer = causeRules.Add(blocker.Rule{ID: "sends-to-silent-consumer", Kind: blocker.DeadMember, Params: "CLIENT",
		Msg: "the queue keeps sending messages to the unresponsive consumer %s"})
	ruleSilentConsumer = causeRules.Add(blocker.Rule{ID: "silent-consumer", Kind: blocker.DeadMember, Params: "CLIENT",
		Msg: "the unresponsive consumer %s holds its unacknowledged messages"})
	ruleConsumerWithoutHeartbeats = causeRules.Add(blocker.Rule{ID: "consumer-without-heartbeats", Params: "CAUSE NODE", Source: "heartbeats.md",
		Msg: "%s, and without heartbeats %s does not close its connection"})
	ruleConsumerHeartbeat = causeRules.Add(blocker.Rule{ID: "consumer-heartbeat", Params: "CAUSE", Source: "heartbeats.md",
		Msg: "%s until it responds again or a heartbeat timeout closes its connection"})
	ruleBlockingConsumer = causeRules.Add(blocker.Rule{ID: "blocking-consumer", Kind: blocker.Redelivery, Params: "CLIENT", Source: "heartbeats.md",
		Msg: "%s sends no heartbeats while it processes a message, so the node closes its connection and requeues the message"})
	ruleActiveConsumerAbsent = causeRules.Add(blocker.Rule{ID: "active-consumer-absent", Params: "CAUSE",
		Msg: "%s; it remains the single active consumer"})
	ruleGetRoundTrip = causeRules.Add(blocker.Rule{ID: "get-round-trip", Params: "CAUSE",
		Msg: "%s, and basic.get needs a round trip for each message"})
	ruleNotResubscribed = causeRules.Add(blocker.Rule{ID: "not-resubscribed", Kind: blocker.Reconnecting, Params: "CLIENT",
		Msg: "%s has not subscribed to the queue again yet"})
	ruleGetPause = causeRules.Add(blocker.Rule{ID: "get-pause", Kind: blocker.Polling, Params: "CLIENT",
		Msg: "%s polls with basic.get and pauses whenever it finds the queue empty"})
	ruleSubscriptionPending = causeRules.Add(blocker.Rule{ID: "subscription-pending", Kind: blocker.Subscription, Params: "CLIENT",
		Msg: "the channel of %s has not renewed its subscription with the queue yet"})
	ruleSubscriptionLost = causeRules.Add(blocker.Rule{ID: "subscription-lost", Kind: blocker.Subscription, Params: "CLIENT",
		Msg: "the queue has lost the subscription of %s without notifying that consumer"})
	rulePrefetchFull = causeRules.Add(blocker.Rule{ID: "prefetch-full", Kind: blocker.Polling, Params: "CLIENT",
		Msg: "%s has as many unacknowledged messages as its prefetch count allows"})
	ruleDeadLetterRetry = causeRules.Add(blocker.Rule{ID: "dead-letter-retry", Kind: blocker.Redelivery, Traits: blocker.Selective, Params: "CLIENT",
		Source: "dlx.md",
		Msg:    "messages that %s rejects are dead-lettered and reach the queue again only later"})
	ruleDeadLettersUnconfirmed = causeRules.Add(blocker.Rule{ID: "dead-letters-unconfirmed", Kind: blocker.Redelivery, Traits: blocker.Selective,
		Source: "dlx.md",
		Msg:    "the source queue holds dead letters that their target queue has not confirmed, and forwards them again only every 3 minutes"})
	rulePoisonMessage = causeRules.Add(blocker.Rule{ID: "poison-message", Kind: blocker.Redelivery, Params: "CLIENT",
		Msg: "%s requeues a poison message and receives it again"})
	ruleRequeueLoop = causeRules.Add(blocker.Rule{ID: "requeue-loop", Kind: blocker.Redelivery, Params: "CLIENT",
		Msg: "%s fails to process messages and requeues them, so they are delivered again and again"})
	ruleDeliveryLimit = causeRules.Add(blocker.Rule{ID: "delivery-limit", Params: "CAUSE", Source: "quorum-queues.md",
		Msg: "%s, up to the queue's delivery limit"})
	ruleNoDeliveryLimit = causeRules.Add(blocker.Rule{ID: "no-delivery-limit", Params: "CAUSE", Source: "confirms.md",
		Msg: "%s; the queue has no delivery limit"})
	ruleClassicRequeue = causeRules.Add(blocker.Rule{ID: "classic-requeue", Params: "CAUSE", Source: "confirms.md",
		Msg: "%s; a classic queue has no delivery limit"})
	rulePrefetchRoundTrip = causeRules.Add(blocker.Rule{ID: "prefetch-round-trip", Params: "CAUSE",
		Msg: "%s, and the prefetch count limits the deliveries in each round trip"})
	ruleConsumerTimeout = causeRules.Add(blocker.Rule{ID: "consumer-timeout", Kind: blocker.Eviction, Params: "CLIENT", Source: "consumers.md",
		Msg: "%s does not acknowledge its deliveries within consumer_timeout, so they are requeued and it processes the same messages again"})
	ruleConsumerNodeAbsent = causeRules.Add(blocker.Rule{ID: "consumer-node-absent", Kind: blocker.DeadMember, Params: "NODE",
		Msg: "messages in the queue are still assigned to a consumer that was connected through the unavailable node %s"})
	ruleNoLocalReplica = causeRules.Add(blocker.Rule{ID: "no-local-replica", Kind: blocker.SlowReplica, Params: "NODE",
		Msg: "a consumer reads a stream from its own node, and %s has no up-to-date replica"})
	ruleReplacedMaster = causeRules.Add(blocker.Rule{ID: "replaced-master", Kind: blocker.SplitBrain, Params: "NODE1 NODE2", Source: "partitions.md",
		Msg: "consumers still read from the master on %s, but since a node started during the split brain, all messages go to the master on %s"})
	ruleTwoMasters = causeRules.Add(blocker.Rule{ID: "two-masters", Kind: blocker.SplitBrain, Params: "NODE1 NODE2", Source: "partitions.md",
		Msg: "both %s and %s host a master of the queue since they lost contact (split brain), and consumers read from only one of them"})
)

// Failover.
var (
	ruleQueueGivenUp = causeRules.Add(blocker.Rule{ID: "queue-given-up", Kind: blocker.QueueDown, Params: "NODE",
		Msg: "the queue's process on %s crashed too often and is not restarted"})
	ruleHalfDeleted = causeRules.Add(blocker.Rule{ID: "half-deleted", Kind: blocker.QueueDown, Params: "NODE",
		Msg: "a delete has destroyed the queue on %s, but Khepri has not committed it, so the queue is still declared"})
	ruleSyncPaused = causeRules.Add(blocker.Rule{ID: "sync-paused", Params: "CAUSE",
		Msg: "%s; the alarm also pauses the synchronisation of a new mirror, during which the queue is blocked"})
	ruleQueueNotRunning = causeRules.Add(blocker.Rule{ID: "queue-not-running", Kind: blocker.QueueDown, Params: "NODE",
		Msg: "the queue's process on %s is not running"})
	ruleMasterUnreachable = causeRules.Add(blocker.Rule{ID: "master-unreachable", Params: "CAUSE",
		Msg: "%s, so requests do not reach the queue's master"})
	ruleNoSynchronisedMirror = causeRules.Add(blocker.Rule{ID: "no-synchronised-mirror", Kind: blocker.NoEligible, Params: "CAUSE", Source: "ha.md",
		Msg: "%s, and the queue has no synchronised mirror to promote"})
	ruleMinorityPromotion = causeRules.Add(blocker.Rule{ID: "minority-promotion", Kind: blocker.Undetected, Params: "CAUSE NODE",
		Msg: "%s, and %s promotes no mirror until it marks the master's node as down"})
	ruleMasterNetTick = causeRules.Add(blocker.Rule{ID: "master-net-tick", Kind: blocker.Undetected, Params: "NODE", Source: "OTP dist_util.erl, nettick.md",
		Msg: "no mirror is promoted until the unresponsive master, %s, is marked as down"})
	rulePromoting = causeRules.Add(blocker.Rule{ID: "promoting", Kind: blocker.Election,
		Msg: "a mirror is being promoted to master"})
	ruleNoMirror = causeRules.Add(blocker.Rule{ID: "no-mirror", Kind: blocker.NoEligible, Params: "CAUSE", Source: "ha.md",
		Msg: "%s, and the queue has no running mirror, nor can one start without the master"})
	ruleUnreplicatedQueue = causeRules.Add(blocker.Rule{ID: "unreplicated-queue", Params: "CAUSE", Source: "clustering.md",
		Msg: "%s, and no other node has the queue"})
	ruleMirrorSync = causeRules.Add(blocker.Rule{ID: "mirror-sync", Kind: blocker.MirrorSync, Params: "NODE", Source: "ha.md, rabbit_mirror_queue_sync.erl",
		Msg: "the queue is blocked while %s copies its messages to a new mirror"})
	ruleOnlyMember = causeRules.Add(blocker.Rule{ID: "only-member", Params: "CAUSE",
		Msg: "%s, and the queue has no member on another node"})
	ruleMembersDrained = causeRules.Add(blocker.Rule{ID: "members-drained", Params: "CAUSE HOSTS",
		Msg: "%s (%s in maintenance mode)"})
	ruleNoMajority = causeRules.Add(blocker.Rule{ID: "no-majority", Params: "CAUSE N", Source: "quorum-queues.md",
		Msg: "%s, so the queue's %s members cannot form a majority"})
	ruleCutFromMembers = causeRules.Add(blocker.Rule{ID: "cut-from-members", Kind: blocker.NoMajority, Params: "NODE",
		Msg: "a network partition separates the client's node, %s, from the majority of the queue's members"})
	ruleStreamNetTick = causeRules.Add(blocker.Rule{ID: "stream-net-tick", Kind: blocker.Undetected, Params: "NODE",
		Msg: "the stream cannot elect a new leader until the other nodes mark the unresponsive node %s as down"})
	ruleFailureDetector = causeRules.Add(blocker.Rule{ID: "failure-detector", Kind: blocker.Undetected, Params: "NODE",
		Source: "ra_server_proc.erl, aten_detect.erl",
		Msg:    "the election waits for the failure detector to suspect the unresponsive leader, %s, and then for an election timeout"})
	ruleSlowElection = causeRules.Add(blocker.Rule{ID: "slow-election", Params: "CAUSE",
		Msg: "%s and delays the election of a leader"})
	ruleElecting = causeRules.Add(blocker.Rule{ID: "electing", Kind: blocker.Election,
		Msg: "the queue's members are electing a new leader"})
	ruleFreshChannelNacked = causeRules.Add(blocker.Rule{ID: "fresh-channel-nacked", Kind: blocker.KnownDefect, Params: "NODE",
		Source: "rabbit_fifo_client.erl",
		Msg:    "a channel opened while the former leader %s was down nacks every published message"})
	ruleLeaderUnreachable = causeRules.Add(blocker.Rule{ID: "leader-unreachable", Params: "CAUSE CLIENT NODE1 NODE2",
		Msg: "%[2]s is connected to %[3]s and the queue is led by %[4]s, but %[1]s"})
	ruleNodesReconnecting = causeRules.Add(blocker.Rule{ID: "nodes-reconnecting", Kind: blocker.Partitioned, Params: "NODE1 NODE2",
		Msg: "%s has not rejoined %s since they lost contact"})
	rulePublisherOutOfSequence = causeRules.Add(blocker.Rule{ID: "publisher-out-of-sequence", Kind: blocker.OffsetAhead, Params: "NODE CLIENT",
		Source: "rabbit_fifo_client.erl",
		Msg:    "%s became leader without messages that had been confirmed to %s, so the queue ignores that channel's later messages as out of sequence"})
	ruleConsumerOutOfSequence = causeRules.Add(blocker.Rule{ID: "consumer-out-of-sequence", Kind: blocker.OffsetAhead, Params: "NODE CLIENT",
		Source: "rabbit_fifo_client.erl",
		Msg:    "%s became leader without the record of the last deliveries to %s and reuses their numbers, so the channel drops messages as repeated"})
	ruleNodeInMinority = causeRules.Add(blocker.Rule{ID: "node-in-minority", Kind: blocker.NoMajority, Params: "NODE",
		Msg: "a network partition leaves the client's node, %s, without a majority of the nodes"})
	ruleMinorityKeepsRunning = causeRules.Add(blocker.Rule{ID: "minority-keeps-running", Params: "CAUSE NODE",
		Msg: "%s; %s keeps running, so its clients do not move to another node"})
	ruleMinorityNotPausedYet = causeRules.Add(blocker.Rule{ID: "minority-not-paused-yet", Params: "CAUSE NODE",
		Msg: "%s; %s pauses and disconnects its clients only when it has marked the others as down"})
	ruleSilentPeer = causeRules.Add(blocker.Rule{ID: "silent-peer", Kind: blocker.Undetected, Params: "NODE1 NODE2",
		Msg: "%s waits for the unresponsive node %s until it marks that node as down"})
)

// Limits of size and space.
var (
	ruleDiskLimitTooHigh = causeRules.Add(blocker.Rule{ID: "disk-limit-too-high", Params: "CAUSE",
		Msg: "%s; the limit exceeds the size of the disk, so freeing space cannot clear the alarm"})
	ruleWALFillsDisk = causeRules.Add(blocker.Rule{ID: "wal-fills-disk", Params: "CAUSE",
		Msg: "%s; the write-ahead log of the quorum queues has filled the disk"})
	ruleStreamFillsDisk = causeRules.Add(blocker.Rule{ID: "stream-fills-disk", Params: "CAUSE",
		Msg: "%s; stream data has filled the disk: a stream keeps consumed messages"})
	ruleBacklogWithoutConsumer = causeRules.Add(blocker.Rule{ID: "backlog-without-consumer", Params: "CAUSE QUEUE",
		Msg: "%s; queue %s has the largest backlog, because it has no consumer"})
	ruleBacklogUnacknowledged = causeRules.Add(blocker.Rule{ID: "backlog-unacknowledged", Params: "CAUSE QUEUE",
		Msg: "%s; queue %s has the largest backlog, all of it delivered to consumers that have not acknowledged it"})
	ruleBacklogOfSlowConsumers = causeRules.Add(blocker.Rule{ID: "backlog-of-slow-consumers", Params: "CAUSE QUEUE",
		Msg: "%s; queue %s has the largest backlog, because its consumers have not kept up with its publishers"})
)
