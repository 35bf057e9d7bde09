package profile

import "github.com/mqsim/mqsim/models"

const srcPop = "PopMessageProcessor.java"

// popBroker are the broker's settings of pop consumption.
var popBroker = []models.Setting{
	{Name: "defaultMessageRequestMode", Kind: models.KindEnum, Enum: []string{"PULL", "POP"}, Defaults: from("PULL"), Since: since50, Effect: true,
		Source: srcBroker + ", QueryAssignmentProcessor.java (mqadmin setConsumeMode -m sets it for one group)",
		Doc:    "How consumers with clientRebalance: false receive messages: each from its assigned queues (PULL), or from shared queues on demand (POP)."},
	{Name: "defaultPopShareQueueNum", Kind: models.KindInt, Min: -1, Defaults: from("-1"), Since: since50, Effect: true, Source: "QueryAssignmentProcessor.allocate4Pop",
		Doc: "The number of other consumers whose queues a POP consumer also reads; -1 means all queues."},
	{Name: "enablePopBufferMerge", Kind: models.KindBool, Defaults: from("false"), Since: since50, Effect: true, Source: srcBroker + ", PopBufferMergeService.java",
		Doc: "Whether POP checkpoints and acknowledgements are buffered in memory. A checkpoint whose acknowledgements arrive in time is never written to " +
			"the store."},
	{Name: "popCkStayBufferTime", Kind: models.KindMillis, Min: 1, Defaults: from("10000"), Since: since50, Effect: true, Source: srcBroker + ", PopBufferMergeService.java",
		Doc: "The maximum time a POP checkpoint stays in the memory buffer."},
	{Name: "popCkStayBufferTimeOut", Kind: models.KindMillis, Min: 1, Defaults: from("3000"), Since: since50, Effect: true, Source: srcBroker + ", PopBufferMergeService.java",
		Doc: "How long before its messages become visible again a buffered POP checkpoint is written to the store."},
	{Name: "popFromRetryProbability", Kind: models.KindInt, Max: 100, Defaults: from("20"), Since: "5.3.1", Effect: true, Source: srcPop,
		Doc: "The percentage of POP requests that read the retry topic first. It is not configurable before 5.3.1."},
	{Name: "reviveQueueNum", Kind: models.KindInt, Min: 1, Max: 998, Defaults: from("8"), Since: since50, Effect: true, Source: srcBroker + ", PopReviveService.java",
		Doc: "The number of revive queues over which POP checkpoints are distributed."},
	{Name: "reviveInterval", Kind: models.KindMillis, Min: 1, Defaults: from("1000"), Since: since50, Effect: true, Source: srcBroker + ", PopReviveService.java",
		Doc: "The interval at which each revive queue is scanned for unacknowledged messages."},
}

// popConsumer are the consumer's.
var popConsumer = []models.Setting{
	{Name: "clientRebalance", Kind: models.KindBool, Defaults: from("true"), Since: since50, Effect: true, Source: srcConsumer + ", RebalancePushImpl.clientRebalance",
		Doc: "If false, the broker assigns the queues and chooses between PULL and POP (broker.defaultMessageRequestMode). This setting does not apply to " +
			"orderly or broadcasting consumers."},
	{Name: "popInvisibleTime", Kind: models.KindMillis, Min: 5000, Max: 300000, Defaults: from("60000"), Since: since50, Effect: true, Source: srcConsumer,
		Doc: "How long a popped message is invisible to other consumers. It is redelivered if it is not acknowledged by then."},
	{Name: "popBatchNums", Kind: models.KindInt, Min: 1, Max: 32, Defaults: from("32"), Since: since50, Effect: true, Source: srcConsumer,
		Doc: "The maximum number of messages per POP request."},
	{Name: "popThresholdForQueue", Kind: models.KindInt, Min: 1, Max: 65535, Defaults: from("96"), Since: since50, Effect: true, Source: srcConsumer,
		Doc: "Popping from a queue pauses when this many of its messages are unacknowledged."},
}
