package rocketmq

import "github.com/mqsim/mqsim/models/blocker"

// The causes of harms to messages. Package harm finds each by its role.
var (
	_ = causeRules.Add(blocker.Rule{ID: "early-timeout", Role: blocker.EarlyTimeout, Kind: blocker.KnownDefect, Setting: "broker.syncFlushTimeout",
		Quirk: "slave-timeout-early", Explains: []string{"FLUSH_SLAVE_TIMEOUT"},
		Msg: "the master stops waiting after five offset reports from the slave, before the timeout expires"})
	_ = causeRules.Add(blocker.Rule{ID: "retried-weak", Role: blocker.RetriedWeak, Kind: blocker.NotGuaranteed, Params: "STATUS",
		Setting: "producer.retryAnotherBrokerWhenNotStoreOK", Source: "DefaultMQProducerImpl.sendDefaultImpl",
		Msg: "the broker had stored the message but returned %s, so the producer sent it again, and the broker does not deduplicate messages"})
	_ = causeRules.Add(blocker.Rule{ID: "retried-in-doubt", Role: blocker.RetriedInDoubt, Kind: blocker.NotGuaranteed,
		Source: "DefaultMQProducerImpl.sendDefaultImpl",
		Msg:    "the producer retried sends that got no response, and the unanswered attempts were stored too"})
	_ = causeRules.Add(blocker.Rule{ID: "retried-error", Role: blocker.RetriedError, Kind: blocker.NotGuaranteed, Params: "ERROR", Setting: "mode",
		When: "dledger",
		Msg:  "the DLedger leader returned %s because no majority had acknowledged in time, so the producer retried, but the first attempt was committed too"})
	_ = causeRules.Add(blocker.Rule{ID: "older-pop-offset", Role: blocker.OlderPosition, Kind: blocker.NotGuaranteed, Params: "BROKER",
		Source: "SlaveSynchronize.java",
		Msg: "%s took up the role of master with an older POP offset, since offsets are saved and copied only " +
			"periodically, and handed these messages out again"})
	_ = causeRules.Add(blocker.Rule{ID: "separate-pop-offsets", Role: blocker.SeparatePositions, Kind: blocker.NotGuaranteed, Params: "BROKERS",
		Source: "SlaveSynchronize.java",
		Msg:    "the consumers popped the queue from %s; each broker keeps its own POP offset, so each handed these messages out"})
	_ = causeRules.Add(blocker.Rule{ID: "expired-in-flight", Role: blocker.ExpiredInFlight, Kind: blocker.Redelivery, Setting: "consumer.popInvisibleTime",
		Source: "PopReviveService.java",
		Msg:    "the messages were not acknowledged within popInvisibleTime, which also runs while they wait in the consumer, so the broker delivered them again"})
	_ = causeRules.Add(blocker.Rule{ID: "expired-waiting", Role: blocker.ExpiredWaiting, Kind: blocker.Redelivery, Setting: "consumer.popInvisibleTime",
		Source: "PopReviveService.java",
		Msg:    "they had been popped but not processed, and came back after popInvisibleTime"})
	_ = causeRules.Add(blocker.Rule{ID: "ack-missed", Role: blocker.AckMissed, Kind: blocker.Redelivery, Explains: []string{"popInvisibleTime"},
		Source: "PopReviveService.java",
		Msg:    "the consumer had finished them in time, but the broker had not processed its acknowledgements when popInvisibleTime ended"})
	_ = causeRules.Add(blocker.Rule{ID: "retry-forwarded", Role: blocker.RetryForwarded, Kind: blocker.Redelivery, Setting: "broker.enableRemoteEscape",
		When: "true",
		Msg:  "the acting master forwarded the retries of these failed messages to another broker group, and their own broker group delivered them too"})
	_ = causeRules.Add(blocker.Rule{ID: "retry-rescheduled", Role: blocker.RetryRescheduled, Kind: blocker.Redelivery, Params: "BROKER",
		Msg: "%s became master with an older offset of the delay queue, and moved these failed messages to the retry topic a second time"})
	_ = causeRules.Add(blocker.Rule{ID: "released-twice", Role: blocker.ReleasedTwice, Kind: blocker.Redelivery, Params: "BROKER",
		Msg: "%s resumed the delay queue at an older offset (delayOffset.json), and delivered these delayed messages a second time"})
	_ = causeRules.Add(blocker.Rule{ID: "retry-topic", Role: blocker.RetriedLater, Kind: blocker.Redelivery, Traits: blocker.Selective,
		Source: "ConsumeMessageConcurrentlyService.java",
		Msg:    "a message that a consumer fails to process returns through the retry topic, after later messages"})
	_ = causeRules.Add(blocker.Rule{ID: "offsets-elsewhere", Role: blocker.OffsetsElsewhere, Kind: blocker.NotGuaranteed, Params: "BROKER1 BROKER2",
		Source: "SlaveSynchronize.java",
		Msg:    "the offsets had been committed to %s, but the group resumed from those of %s, which were older"})
	_ = causeRules.Add(blocker.Rule{ID: "offsets-not-saved", Role: blocker.OffsetsNotSaved, Params: "FAILURE",
		Setting: "broker.flushConsumerOffsetInterval",
		Msg:     "%s before it had written the group's committed offsets to disk, so the group resumed from older ones"})
	_ = causeRules.Add(blocker.Rule{ID: "local-offsets", Role: blocker.LocalOffsets, Params: "EVENT", Setting: "consumer.persistConsumerOffsetInterval",
		Msg: "%s, and resumed from the offsets in its local file, which it saves only periodically"})
	_ = causeRules.Add(blocker.Rule{ID: "self-assigned", Role: blocker.SelfAssigned, Kind: blocker.Rebalance, Source: "RebalanceImpl.rebalanceByTopic",
		Msg: "two consumers had each assigned the same queue to itself, and both read it"})
	_ = causeRules.Add(blocker.Rule{ID: "same-client-id", Role: blocker.SameIdentity, Kind: blocker.SharedClientID, Params: "CAUSE",
		Setting: "consumer.instanceName",
		Msg:     "%s: they have the same client ID"})
	_ = causeRules.Add(blocker.Rule{ID: "committed-late", Role: blocker.CommittedLate, Kind: blocker.NotGuaranteed,
		Setting: "producer.sendMessageInTransaction", When: "true",
		Msg: "their transactions were still undecided when the producer stopped, and were committed after later ones"})
	_ = causeRules.Add(blocker.Rule{ID: "parallel-pop", Role: blocker.SharedQueue, Kind: blocker.NotGuaranteed,
		Explains: []string{"defaultMessageRequestMode=POP"},
		Msg:      "several consumers pop from the same queue and process their messages in parallel, so later ones can finish first"})
	_ = causeRules.Add(blocker.Rule{ID: "unindexed", Role: blocker.Unindexed, Kind: blocker.KnownDefect,
		Msg: "they are in the log, but their ConsumeQueue entries were lost and not rebuilt"})
	_ = causeRules.Add(blocker.Rule{ID: "sync-error-ignored", Role: blocker.SyncErrorIgnored, Kind: blocker.KnownDefect, Params: "BROKER",
		Quirk: "fsync-error-ignored",
		Msg:   "%s lost power while its disk returned errors, and it treats a failed fsync as successful"})
	_ = causeRules.Add(blocker.Rule{ID: "lagging-slave-promoted", Role: blocker.LaggingHeir, Kind: blocker.NotGuaranteed, Params: "BROKER",
		Msg: "the slave %s had not replicated these messages when it became master"})
	_ = causeRules.Add(blocker.Rule{ID: "master-demoted", Role: blocker.Demoted, Kind: blocker.NotGuaranteed, Params: "BROKER",
		Msg: "%s acknowledged the messages although the broker that replaced it as master did not have them, and discarded them when it became a slave"})
	_ = causeRules.Add(blocker.Rule{ID: "out-of-retries", Role: blocker.OutOfRetries, Kind: blocker.Redelivery, Setting: "consumer.maxReconsumeTimes",
		Explains: []string{"fail", "messageModel=BROADCASTING"},
		Msg:      "the application failed at every attempt, so the message went to the group's dead-letter queue after its last retry"})
	_ = causeRules.Add(blocker.Rule{ID: "silent-master", Role: blocker.SilentMaster, Params: "FAILURE",
		Msg: "%s and did not respond; it had not been replaced as master yet"})
)
