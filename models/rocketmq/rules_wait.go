package rocketmq

import "github.com/mqsim/mqsim/models/blocker"

// Rules for the waits that only the history of a run shows.
var (
	_ = causeRules.Add(blocker.Rule{ID: "popped-too-many", Kind: blocker.Redelivery, Role: blocker.ExpiredInConsumer, Traits: blocker.Selective,
		Setting: "consumer.popInvisibleTime", Source: "PopReviveService.java",
		Msg: "the consumers pop more messages than they can process within the invisible time, so these are dropped and have to be popped again"})
	_ = causeRules.Add(blocker.Rule{ID: "pauses-between-pulls", Kind: blocker.SlowConsumer, Params: "CONSUMER", Role: blocker.Throttled,
		Setting: "consumer.pullInterval", Source: "DefaultMQPushConsumerImpl.java",
		Msg: "%s is idle for a part of the time, as it pauses after each pull of at most pullBatchSize messages"})
)
