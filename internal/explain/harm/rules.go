package harm

import "github.com/mqsim/mqsim/models/blocker"

// rules are the causes of harms that any broker can have. What is over when the harm shows is in the past tense.
var rules = blocker.NewTable("harm")

// Lines of other tables, and the words that join two causes.
var (
	ruleNotGuaranteed = rules.Add(blocker.Rule{ID: "not-guaranteed", Kind: blocker.NotGuaranteed, Params: "GUARANTEE",
		Doc: "the configuration allows this outcome; the report quotes the line of the broker's guarantees that says how",
		Msg: "%s"})
	ruleKnownDefect = rules.Add(blocker.Rule{ID: "known-defect", Kind: blocker.KnownDefect, Params: "DEFECT",
		Doc: "the version has a known defect; the report describes it and names its source",
		Msg: "%s"})
	ruleClientRule = rules.Add(blocker.Rule{ID: "client-rule", Kind: blocker.ClientRule, Params: "RULE",
		Doc: "the client library gives the send up; the report quotes the library's rule for that error",
		Msg: "%s"})
	ruleAfter = rules.Add(blocker.Rule{ID: "after", Params: "CAUSE EVENT", Traits: blocker.Connective,
		Msg: "%[2]s; %[1]s"})
	ruleAnd = rules.Add(blocker.Rule{ID: "and", Params: "CAUSE EVENT", Traits: blocker.Connective,
		Msg: "%[2]s, and %[1]s"})
	ruleSo = rules.Add(blocker.Rule{ID: "so", Params: "EFFECT CAUSE", Traits: blocker.Connective,
		Msg: "%[2]s, so %[1]s"})
	ruleBecause = rules.Add(blocker.Rule{ID: "because", Params: "EFFECT CAUSE", Traits: blocker.Connective,
		Msg: "%s, because %s"})
)

// Failures of hosts and links.
var (
	ruleLostPower = rules.Add(blocker.Rule{ID: "lost-power", Kind: blocker.ServerDown, Params: "HOST",
		Msg: "%s lost power"})
	ruleShutDown = rules.Add(blocker.Rule{ID: "shut-down", Kind: blocker.ServerDown, Params: "HOST",
		Msg: "%s was shut down"})
	ruleCrashed = rules.Add(blocker.Rule{ID: "crashed", Kind: blocker.ServerDown, Params: "HOST",
		Msg: "%s crashed"})
	ruleOutlastedGrace = rules.Add(blocker.Rule{ID: "outlasted-grace", Kind: blocker.ServerDown, Params: "CLIENT",
		Msg: "%s was killed at the end of its grace period"})
	rulePaused = rules.Add(blocker.Rule{ID: "paused", Kind: blocker.ServerPaused, Params: "HOST",
		Msg: "%s was paused"})
	ruleWasDown = rules.Add(blocker.Rule{ID: "was-down", Kind: blocker.ServerDown, Params: "BROKER",
		Msg: "%s was down"})
	ruleSeparated = rules.Add(blocker.Rule{ID: "separated", Kind: blocker.Partitioned, Params: "HOST BROKER",
		Msg: "a network partition separated %s from %s"})
	ruleLossyLink = rules.Add(blocker.Rule{ID: "lossy-link", Kind: blocker.SlowNetwork, Params: "HOST BROKER", Traits: blocker.Lossy,
		Msg: "the link between %s and %s was losing packets"})
	ruleNarrowLink = rules.Add(blocker.Rule{ID: "narrow-link", Kind: blocker.SlowNetwork, Params: "HOST BROKER",
		Msg: "the bandwidth between %s and %s was limited"})
	ruleSlowLink = rules.Add(blocker.Rule{ID: "slow-link", Kind: blocker.SlowNetwork, Params: "HOST BROKER",
		Msg: "packets between %s and %s were delayed"})
)

// Sends.
var (
	ruleProducerDown = rules.Add(blocker.Rule{ID: "producer-down", Kind: blocker.ClientDown, Params: "PRODUCER",
		Msg: "%s is not running when they fall due"})
	ruleBacklog = rules.Add(blocker.Rule{ID: "backlog", Params: "CAUSE", Traits: blocker.Connective,
		Msg: "%s; afterwards the producer catches up, but not in time for these messages"})
	ruleStoppedWaiting = rules.Add(blocker.Rule{ID: "stopped-waiting", Params: "CAUSE PRODUCER",
		Msg: "%s; then %s stops before it has a response"})
	ruleStoppedInFlight = rules.Add(blocker.Rule{ID: "stopped-in-flight", Kind: blocker.ClientDown, Params: "PRODUCER",
		Msg: "%s stops before it has a response"})
	ruleDownInFlight = rules.Add(blocker.Rule{ID: "down-in-flight", Kind: blocker.ServerDown, Params: "BROKER",
		Msg: "%s goes down before it responds"})
)

// The end of a consumer's reading.
var (
	ruleConnectionLost = rules.Add(blocker.Rule{ID: "connection-lost", Params: "FAILURE CONSUMER",
		Msg: "%[2]s lost its connection when %[1]s"})
	ruleSessionExpired = rules.Add(blocker.Rule{ID: "session-expired", Kind: blocker.DeadMember, Params: "CONSUMER",
		Msg: "the session of %s expired"})
	ruleMissedHeartbeats = rules.Add(blocker.Rule{ID: "missed-heartbeats", Kind: blocker.DeadMember, Params: "BROKER CONSUMER",
		Msg: "%s closed the connection of %s after missed heartbeats"})
	ruleRevoked = rules.Add(blocker.Rule{ID: "revoked", Kind: blocker.Rebalance, Params: "CONSUMER",
		Msg: "%s gave up its assignment in a rebalance"})
	ruleCancelled = rules.Add(blocker.Rule{ID: "cancelled", Kind: blocker.QueueDown, Params: "CONSUMER",
		Msg: "the broker cancelled the subscription of %s"})
	ruleServerSilent = rules.Add(blocker.Rule{ID: "server-silent", Kind: blocker.DeadConnection, Params: "CONSUMER",
		Msg: "%s gave up its connection after missed heartbeats"})
	ruleConnectionBroke = rules.Add(blocker.Rule{ID: "connection-broke", Kind: blocker.Reconnecting, Params: "CONSUMER BROKER",
		Msg: "the connection of %s to %s broke"})
	ruleClosedByPause = rules.Add(blocker.Rule{ID: "closed-by-pause", Kind: blocker.MinorityPaused, Params: "BROKER CONSUMER",
		Msg: "%s stopped serving because of a partition, and closed the connection of %s"})
	ruleClosedByOperator = rules.Add(blocker.Rule{ID: "closed-by-operator", Kind: blocker.Reconnecting, Params: "CONSUMER",
		Msg: "an operator closed the connection of %s"})
	ruleClosedByServer = rules.Add(blocker.Rule{ID: "closed-by-server", Kind: blocker.Reconnecting, Params: "BROKER CONSUMER ERROR",
		Msg: "%s closed the connection of %s (%s)"})
)

// Duplicates.
var (
	ruleUnacknowledged = rules.Add(blocker.Rule{ID: "unacknowledged", Params: "EVENT",
		Msg: "%s, and the queue redelivered the unacknowledged messages"})
	ruleAcksNotStored = rules.Add(blocker.Rule{ID: "acks-not-stored", Params: "FAILURE",
		Msg: "%s before the queue had stored the consumer's last acknowledgements"})
	ruleBothSidesDelivered = rules.Add(blocker.Rule{ID: "both-sides-delivered", Kind: blocker.SplitBrain,
		Msg: "the queue had a master on each side of the network partition, and both delivered these messages"})
	ruleQueueCrashed = rules.Add(blocker.Rule{ID: "queue-crashed", Kind: blocker.QueueDown,
		Msg: "the process of the queue crashed, and the queue then redelivered what was still unacknowledged"})
	ruleNodeMarkedDown = rules.Add(blocker.Rule{ID: "node-marked-down", Kind: blocker.Redelivery, Params: "CONSUMER NODE",
		Msg: "%s was connected to %s, which the other nodes marked as down, so the queue requeued its unacknowledged messages"})
	ruleUncommitted = rules.Add(blocker.Rule{ID: "uncommitted", Params: "EVENT",
		Msg: "%s before it had committed its offsets"})
	ruleReadOn = rules.Add(blocker.Rule{ID: "read-on", Params: "EVENT",
		Msg: "%s; it went on reading without being able to commit, so the group read those records twice"})
	ruleCommitFailed = rules.Add(blocker.Rule{ID: "commit-failed", Params: "CAUSE CONSUMER EVENT",
		Msg: "%[2]s could not commit its offsets because %[1]s; then %[3]s"})
	ruleFinishedAfterRevoke = rules.Add(blocker.Rule{ID: "finished-after-revoke", Params: "EVENT",
		Msg: "%s, but finished the message that it was processing, which the new owner received too"})
	ruleBeforeAutoCommit = rules.Add(blocker.Rule{ID: "before-auto-commit", Params: "EVENT",
		Msg: "%s before its next automatic commit"})
	ruleClosedInRebalance = rules.Add(blocker.Rule{ID: "closed-in-rebalance", Params: "EVENT",
		Msg: "%s during a rebalance, when it could not commit its offsets"})
	rulePositionReset = rules.Add(blocker.Rule{ID: "position-reset", Kind: blocker.OffsetAhead, Params: "CONSUMER",
		Msg: "the position of %s was no longer in the log, so it resumed from an earlier offset"})
	ruleBackWithoutOffsets = rules.Add(blocker.Rule{ID: "back-without-offsets", Params: "FAILURE",
		Msg: "%s, and came back without the group's latest committed offsets, so the group resumed from older ones"})
	ruleOffsetsDamaged = rules.Add(blocker.Rule{ID: "offsets-damaged", Kind: blocker.DiskFailed, Params: "BROKER",
		Msg: "a file on %s was damaged or deleted, and the broker restarted without the group's latest committed offsets"})
	ruleCommitLost = rules.Add(blocker.Rule{ID: "commit-lost", Kind: blocker.NotGuaranteed, Params: "BROKER",
		Msg: "the offsets had been committed to %s, but the cluster no longer had them when the group resumed"})
	ruleUnnoticedTakeover = rules.Add(blocker.Rule{ID: "unnoticed-takeover", Kind: blocker.DeadMember, Params: "CONSUMER",
		Msg: "another consumer took over from %s, which did not notice that, and both read the same messages"})
	ruleMembersMissing = rules.Add(blocker.Rule{ID: "members-missing", Kind: blocker.Rebalance, Params: "BROKER",
		Msg: "%s listed only some members of the group"})
)

// Order.
var (
	ruleFailedFirst = rules.Add(blocker.Rule{ID: "failed-first", Kind: blocker.Redelivery,
		Msg: "the application failed to process these messages, and tried them again after later ones"})
	ruleStoredLate = rules.Add(blocker.Rule{ID: "stored-late", Kind: blocker.NotGuaranteed,
		Msg: "the first attempt to send these messages got no response, and the broker stored them only after later messages"})
	ruleFinishedLate = rules.Add(blocker.Rule{ID: "finished-late", Kind: blocker.Rebalance, Params: "CONSUMER",
		Msg: "%s finished what it had received only after another consumer had taken over and gone past it"})
	ruleArrivedLate = rules.Add(blocker.Rule{ID: "arrived-late", Kind: blocker.NotGuaranteed,
		Msg: "these messages reached the queue after later ones of the same producer"})
	ruleHeldUp = rules.Add(blocker.Rule{ID: "held-up", Params: "CAUSE CONSUMER",
		Msg: "%s, so another consumer of the queue finished later messages before %s finished these"})
	ruleSlowerConsumer = rules.Add(blocker.Rule{ID: "slower-consumer", Kind: blocker.NotGuaranteed, Params: "CONSUMER TIME",
		Msg: "%s needs %s for each message, so a faster consumer of the same queue finishes later messages first"})
	ruleCompetingConsumers = rules.Add(blocker.Rule{ID: "competing-consumers", Kind: blocker.NotGuaranteed,
		Msg: "the queue deals its messages to several consumers, which process them in parallel, so later ones can finish first"})
	ruleAssignedToEnded = rules.Add(blocker.Rule{ID: "assigned-to-ended", Params: "EVENT",
		Msg: "%s; the queue assigned these messages to that subscription before it learnt of its end"})
	ruleRequeued = rules.Add(blocker.Rule{ID: "requeued", Params: "EVENT",
		Msg: "%s; its unacknowledged messages were requeued, and were delivered again after later ones"})
)

// Lost, discarded and unread messages.
var (
	ruleUnnoticed = rules.Add(blocker.Rule{ID: "unnoticed", Params: "CAUSE SETTING",
		Msg: "%s; with %s, the producer gets no error"})
	ruleNotUpYet = rules.Add(blocker.Rule{ID: "not-up-yet", Params: "FAILURE",
		Msg: "%s and is not up again yet"})
	ruleNotWritten = rules.Add(blocker.Rule{ID: "not-written", Kind: blocker.NotGuaranteed, Params: "FAILURE",
		Msg: "they had not been written to disk yet when %s"})
	ruleSentToStopping = rules.Add(blocker.Rule{ID: "sent-to-stopping", Kind: blocker.ServerStopping,
		Msg: "they were sent to a broker that was shutting down"})
	ruleStillWaiting = rules.Add(blocker.Rule{ID: "still-waiting", Params: "CAUSE FAILURE",
		Msg: "%s; the messages were still waiting in the connection when %s"})
	ruleUnderWay = rules.Add(blocker.Rule{ID: "under-way", Params: "FAILURE",
		Msg: "they were still on their way when %s"})
	ruleFailedRepeatedly = rules.Add(blocker.Rule{ID: "failed-repeatedly", Params: "CAUSE",
		Msg: "the application failed to process the messages and requeued them again and again; %s"})
	ruleKeepersDown = rules.Add(blocker.Rule{ID: "keepers-down", Kind: blocker.NotGuaranteed, Params: "BROKERS",
		Msg: "the messages are only on %s, which did not come back"})
	ruleUnflushed = rules.Add(blocker.Rule{ID: "unflushed", Kind: blocker.NotGuaranteed, Params: "BROKERS",
		Msg: "%s lost power before flushing the messages"})
	ruleFilesLost = rules.Add(blocker.Rule{ID: "files-lost", Kind: blocker.NotGuaranteed, Params: "BROKERS",
		Msg: "%s lost the files that held the messages"})
	ruleNotReplicated = rules.Add(blocker.Rule{ID: "not-replicated", Params: "CAUSE",
		Msg: "%s when they were written"})
	ruleTookOver = rules.Add(blocker.Rule{ID: "took-over", Kind: blocker.NotGuaranteed, Params: "BROKER",
		Msg: "%s, which took over, never received these messages"})
	ruleAbsentHeir = rules.Add(blocker.Rule{ID: "absent-heir", Kind: blocker.NotGuaranteed, Params: "FAILURE",
		Msg: "%s when these messages were written, and later took over without them"})
	ruleDiskLost = rules.Add(blocker.Rule{ID: "disk-lost", Kind: blocker.NotGuaranteed, Params: "BROKER",
		Msg: "%s lost its disk, and the messages were not restored from a replica"})
	ruleInSyncWiped = rules.Add(blocker.Rule{ID: "in-sync-wiped", Kind: blocker.NotGuaranteed, Params: "BROKERS BROKER",
		Msg: "every in-sync replica (%s) lost its disk, and %s became leader without these messages"})
	ruleDiskLied = rules.Add(blocker.Rule{ID: "disk-lied", Kind: blocker.NotGuaranteed, Params: "BROKER",
		Msg: "%s lost power after its disk had confirmed fsyncs without flushing, and the messages were not restored from a replica"})
	ruleTailUnflushed = rules.Add(blocker.Rule{ID: "tail-unflushed", Kind: blocker.NotGuaranteed, Params: "BROKERS",
		Msg: "%s lost power before the messages were flushed, and they were not restored from a replica"})
	ruleKeepsFailing = rules.Add(blocker.Rule{ID: "keeps-failing", Kind: blocker.Redelivery,
		Msg: "the application fails to process these messages again and again, and they keep coming back"})
	ruleQueueDeleted = rules.Add(blocker.Rule{ID: "queue-deleted", Kind: blocker.Unroutable, Params: "QUEUE",
		Msg: "%s had been deleted with its bindings, so the exchange routed the messages only to its other queues"})
	ruleRetryPending = rules.Add(blocker.Rule{ID: "retry-pending", Kind: blocker.Redelivery,
		Msg: "the application failed to process the message, and its next retry had not come when the run ended"})
)
