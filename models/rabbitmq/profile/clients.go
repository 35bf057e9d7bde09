package profile

import "github.com/mqsim/mqsim/models"

var producerRows = []models.Setting{
	{Name: "confirms", Kind: models.KindBool, Defaults: from("true"), Effect: true, Source: srcConfirms,
		Doc: "Whether the producer uses publisher confirms (confirm.select). They are on by default in mqsim, but off in the client libraries."},
	{Name: "tx", Kind: models.KindBool, Defaults: from("false"), Effect: true, Source: "semantics.md, rabbit_channel.erl (tx.commit)",
		Doc: "Whether each message is published in its own transaction (tx.select, tx.commit) instead of with confirms. The next message waits for the commit."},
	{Name: "mandatory", Kind: models.KindBool, Defaults: from("false"), Effect: true, Source: srcPublish,
		Doc: "Whether an unroutable message is returned to the producer (basic.return) before it is confirmed."},
	{Name: "delivery_mode", Kind: models.KindInt, Min: 1, Max: 2, Defaults: from("2"), Effect: true, Source: srcPublish,
		Doc: "1 is transient and 2 is persistent. Messages are persistent by default in mqsim, but not in the client libraries."},
	{Name: "exchange", Kind: models.KindString, Effect: true, Source: srcPublish,
		Doc: "The exchange to publish to. If it is not set, the default exchange routes directly to the queue."},
	{Name: "routing_key", Kind: models.KindString, Effect: true, Source: srcPublish,
		Doc: "The routing key of every message. For the default exchange, it is the name of a queue (t0-0)."},
	{Name: "expiration", Kind: models.KindMillis, Effect: true, Source: "ttl.md",
		Doc: "The per-message TTL. If the queue also has a message TTL, the lower value applies."},
	{Name: "priority", Kind: models.KindInt, Max: 255, Defaults: from("0"), Effect: true, Source: "priority.md",
		Doc: "The priority of every message. Classic queues with x-max-priority, and quorum queues from 4.3 (default priority 4), deliver the highest " +
			"priority first. In 4.0 to 4.2, a quorum queue delivers messages with a priority above 4 and all other messages in a 2:1 ratio."},
	{Name: "heartbeat", Kind: models.KindSeconds, Max: 65535, Fallback: "broker/heartbeat", Defaults: from("580", "3.5.5", "60"), Effect: true, Source: "heartbeats.md",
		Doc: "The heartbeat timeout that the client requests; 0 disables heartbeats. A connection with no traffic for twice this time is closed."},
	{Name: "interrupt_blocked_publish", Kind: models.KindBool, Defaults: from("false"), Effect: true, Source: "heartbeats.md",
		Doc: "Whether a second thread of the application closes the socket when the heartbeat times out. " +
			"Otherwise a publish that is blocked in a full socket buffer keeps amqp091-go on its connection until TCP hears from the node."},
}

var consumerRows = []models.Setting{
	{Name: "prefetch", Kind: models.KindInt, Max: 65535, Defaults: from("0"), Effect: true, Source: "consumer-prefetch.md",
		Doc: "The maximum number of unacknowledged deliveries per consumer (basic.qos); 0 means unlimited."},
	{Name: "heartbeat", Kind: models.KindSeconds, Max: 65535, Fallback: "broker/heartbeat", Defaults: from("580", "3.5.5", "60"), Effect: true, Source: "heartbeats.md",
		Doc: "The heartbeat timeout that the client requests; 0 disables heartbeats. A connection with no traffic for twice this time is closed."},
	{Name: "blocking", Kind: models.KindBool, Defaults: from("false"), Effect: true, Source: "heartbeats.md",
		Doc: "Whether the application processes messages on the connection's only thread, like pika's BlockingConnection. The client then sends no " +
			"heartbeats while it processes a message."},
	{Name: "requeue", Kind: models.KindBool, Defaults: from("true"), Effect: true, Source: srcConsume,
		Doc: "Whether a message that fails processing is requeued. Otherwise it is dead-lettered or dropped."},
	{Name: "basic.get.pause.ms", Kind: models.KindMillis, Defaults: from("0"), Effect: true, Source: srcConsume,
		Doc: "Makes the consumer poll with basic.get, one message at a time, and wait this long when the queue is empty. If set to 0, the consumer " +
			"subscribes with basic.consume."},
	{Name: "consumer_cancel_notify", Kind: models.KindBool, Defaults: from("true"), Effect: true, Source: "consumer-cancel.md",
		Doc: "Whether the client is notified (basic.cancel) when its queue is deleted or unavailable. Without this notification, the consumer keeps waiting " +
			"and receives nothing."},
	{Name: "x-priority", Kind: models.KindInt, Min: -1 << 31, Defaults: from("0"), Effect: true, Source: "consumer-priority.md",
		Doc: "The priority of the consumer. Consumers with a higher priority receive messages first."},
	{Name: "x-stream-offset", Kind: models.KindString, Since: "3.9.0", Defaults: from("first"), Effect: true, Source: srcStreams,
		Doc: "Where a stream consumer starts: first, last, next or an offset. The default is first in mqsim and next in RabbitMQ."},
	{Name: "x-cancel-on-ha-failover", Kind: models.KindBool, Defaults: from("false"), Until: "4.0", Kept: true, Effect: true, Source: srcHA,
		Doc: "Whether the consumer is cancelled when a mirror is promoted, instead of being moved to the new master without notice."},
}
