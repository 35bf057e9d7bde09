package rabbitmq

import "github.com/mqsim/mqsim/models/blocker"

// The causes of harms to messages. Package harm finds each by its role.
var (
	_ = causeRules.Add(blocker.Rule{ID: "sent-to-dead-host", Role: blocker.SentToDeadHost, Kind: blocker.DeadConnection, Params: "NODE PRODUCER",
		Explains: []string{"ShutdownSignalException"},
		Msg:      "%s lost power, which closes no connection, so %s went on sending into a dead one"})
	_ = causeRules.Add(blocker.Rule{ID: "ack-timeout", Role: blocker.AckTimeout, Kind: blocker.Eviction, Params: "CONSUMER",
		Setting: "broker.consumer_timeout", Source: "consumers.md",
		Msg: "%s did not acknowledge within consumer_timeout and its channel was closed"})
	_ = causeRules.Add(blocker.Rule{ID: "busy-connection", Role: blocker.BusyConnection, Kind: blocker.Redelivery, Params: "EVENT CONSUMER",
		Setting: "consumer.blocking", When: "true", Source: "heartbeats.md",
		Msg: "%[2]s sends no heartbeats while it processes a message, so %[1]s"})
	_ = causeRules.Add(blocker.Rule{ID: "no-groups", Role: blocker.NoGroups, Kind: blocker.NotGuaranteed, Source: "streams.md",
		Msg: "the consumers of a stream do not compete: each of them receives every message"})
	_ = causeRules.Add(blocker.Rule{ID: "promoted", Role: blocker.Promoted, Kind: blocker.Redelivery, Params: "NODE", Source: "ha.md",
		Msg: "the mirror on %s was promoted, and requeued all messages whose acknowledgement it had not seen"})
	_ = causeRules.Add(blocker.Rule{ID: "returns-count-as-deliveries", Role: blocker.DeliveryLimit, Params: "EVENT", Explains: []string{"x-delivery-limit"},
		Source: "quorum-queues.md",
		Msg:    "%s; each such return counts towards the delivery limit, even of a message that was only prefetched"})
	_ = causeRules.Add(blocker.Rule{ID: "dead-letter-dropped", Role: blocker.DeadLetterDropped, Kind: blocker.NotGuaranteed, Params: "REASON QUEUE",
		Explains: []string{"x-dead-letter-exchange", "dead-letter-exchange"}, Source: "dlx.md",
		Msg: "they were dead-lettered (%s) while %s was unavailable"})
	_ = causeRules.Add(blocker.Rule{ID: "losing-side", Role: blocker.LosingSide, Kind: blocker.SplitBrain, Params: "NODE",
		Setting: "broker.cluster_partition_handling", When: "autoheal", Explains: []string{"durable: false", "delivery_mode: 1"}, Source: "partitions.md",
		Msg: "%s accepted them in a split brain, and discarded them when autoheal restarted it, as it would persistent ones"})
)
