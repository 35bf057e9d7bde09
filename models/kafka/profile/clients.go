package profile

import "github.com/mqsim/mqsim/models"

// What producers and consumers do when nobody tells them about the cluster any more.
var (
	metadataRecovery = models.Setting{Name: "metadata.recovery.strategy", Kind: models.KindEnum, Enum: []string{"none", "rebootstrap"}, Defaults: from("none", "4.0", "rebootstrap"), Since: "3.8",
		Effect: true, Source: srcCommon + "; KIP-899, KIP-1102",
		Doc: "What a client does when none of its known brokers is reachable: keep retrying them (none), or reconnect to the bootstrap servers (rebootstrap)."}
	metadataRecoveryTrigger = models.Setting{Name: "metadata.recovery.rebootstrap.trigger.ms", Kind: models.KindMillis, Defaults: from("300000"), Since: "4.0", Effect: true, Source: srcCommon + "; KIP-1102",
		Doc: "A client that cannot obtain metadata for this long reconnects to the bootstrap servers, even if some brokers are reachable."}
)

// How producers and consumers retry and connect.
var (
	retryBackoff = models.Setting{Name: "retry.backoff.ms", Kind: models.KindMillis, Defaults: from("100"), Effect: true, Source: srcCommon,
		Doc: "The backoff before a failed request is retried. Since 3.7, it doubles with each failure."}
	retryBackoffMax = models.Setting{Name: "retry.backoff.max.ms", Kind: models.KindMillis, Defaults: from("1000"), Since: "3.7", Effect: true,
		Source: srcCommon + "; KIP-580",
		Doc:    "The maximum backoff before a failed request is retried."}
	reconnectBackoff = models.Setting{Name: "reconnect.backoff.ms", Kind: models.KindMillis, Defaults: from("50"), Effect: true, Source: srcCommon,
		Doc: "The backoff before the client reconnects to a broker."}
	reconnectBackoffMax = models.Setting{Name: "reconnect.backoff.max.ms", Kind: models.KindMillis, Defaults: from("1000"), Since: "0.11.0", Effect: true,
		Source: srcCommon,
		Doc:    "The maximum backoff before the client reconnects to a broker."}
	setupTimeout = models.Setting{Name: "socket.connection.setup.timeout.ms", Kind: models.KindMillis, Defaults: from("10000"), Since: "2.7", Effect: true,
		Source: srcCommon + "; KIP-601",
		Doc:    "The timeout for establishing a connection."}
	setupTimeoutMax = models.Setting{Name: "socket.connection.setup.timeout.max.ms", Kind: models.KindMillis, Defaults: from("30000"), Since: "2.7",
		Effect: true, Source: srcCommon + "; KIP-601",
		Doc: "The upper limit of the connection setup timeout, which grows after each consecutive failure."}
)

// socketBuffer is the setting of an SO_SNDBUF or SO_RCVBUF.
func socketBuffer(name, size, source string) models.Setting {
	return models.Setting{Name: name, Kind: models.KindBytes, Min: -1, Max: 1<<31 - 1, Defaults: from(size), Effect: true, Source: source,
		Doc: "The size of a socket buffer, which limits the bytes per round trip; -1 leaves it to the kernel. mqsim applies it only if it is set."}
}

var producerRows = []models.Setting{
	{Name: "acks", Kind: models.KindEnum, Enum: []string{"0", "1", "all"}, Aliases: []string{"-1", "all"}, Defaults: from("1", "3.0", "all"), Effect: true,
		Source: srcProducer + "; KIP-679",
		Doc:    "The acknowledgements that the producer waits for: none (0), the leader's (1), or those of all in-sync replicas (all)."},
	{Name: "enable.idempotence", Kind: models.KindBool, Defaults: from("false", "3.0", "true"), Since: "0.11.0", Effect: true,
		Source: srcProducer + "; KIP-679, KAFKA-13598 (said true, was off in 3.0.0 and 3.1.0)",
		Doc:    "Whether the broker discards duplicates caused by retries. Unless set explicitly, it is silently disabled when acks is not all."},
	{Name: "retries", Kind: models.KindInt, Max: 1<<31 - 1, Defaults: from("0", "2.1", "2147483647"), Effect: true, Source: srcProducer + "; KIP-91",
		Doc: "The number of times the producer retries a failed batch."},
	{Name: "delivery.timeout.ms", Kind: models.KindMillis, Defaults: from("120000"), Since: "2.1", Effect: true, Source: srcProducer + "; KIP-91",
		Doc: "The maximum time from send() until success or failure is reported, including retries."},
	{Name: "request.timeout.ms", Kind: models.KindMillis, Min: 1, Defaults: from("30000"), Effect: true, Source: srcProducer,
		Doc: "The time the client waits for the response to a request."},
	{Name: "linger.ms", Kind: models.KindMillis, Defaults: from("0", "4.0", "5"), Effect: true, Source: srcProducer + "; KIP-1030",
		Doc: "The time the producer waits for more records before it sends a batch."},
	{Name: "batch.size", Kind: models.KindBytes, Defaults: from("16384"), Effect: true, Source: srcProducer,
		Doc: "The maximum size of a batch. A full batch is sent without waiting for linger.ms."},
	{Name: "buffer.memory", Kind: models.KindBytes, Defaults: from("33554432"), Effect: true, Source: srcProducer,
		Doc: "The memory for records that are waiting to be sent. When it is full, send() blocks."},
	{Name: "max.in.flight.requests.per.connection", Kind: models.KindInt, Min: 1, Defaults: from("5"), Effect: true, Source: srcProducer,
		Doc: "The maximum number of unacknowledged requests on one connection."},
	{Name: "max.block.ms", Kind: models.KindMillis, Defaults: from("60000"), Effect: true, Source: srcProducer,
		Doc: "The maximum time send() blocks while waiting for metadata or buffer space."},
	{Name: "max.request.size", Kind: models.KindBytes, Defaults: from("1048576"), Effect: true, Source: srcProducer,
		Doc: "The maximum size of a request, and therefore of a record."},
	{Name: "metadata.max.age.ms", Kind: models.KindMillis, Defaults: from("300000"), Effect: true, Source: srcProducer,
		Doc: "The interval at which metadata is refreshed even if no error has occurred."},
	metadataRecovery, metadataRecoveryTrigger,
	socketBuffer("send.buffer.bytes", "131072", srcProducer),
	socketBuffer("receive.buffer.bytes", "32768", srcProducer),
	retryBackoff,
	retryBackoffMax,
	reconnectBackoff,
	reconnectBackoffMax,
	setupTimeout,
	setupTimeoutMax,
	{Name: "connections.max.idle.ms", Kind: models.KindMillis, Min: -1, Defaults: from("540000"), Effect: true, Source: srcProducer,
		Doc: "The client closes a connection that has been idle for this long. mqsim applies the default only to clients with `idleTimeout`."},
	{Name: "compression.type", Kind: models.KindEnum, Enum: []string{"none", "gzip", "snappy", "lz4", "zstd"}, Defaults: from("none"), Source: srcProducer,
		Doc: "The compression codec of the producer's batches. mqsim does not compress message bodies."},
	{Name: "partitioner.adaptive.partitioning.enable", Kind: models.KindBool, Defaults: from("true"), Since: "3.3", Effect: true, Source: srcProducer + "; KIP-794",
		Doc: "Whether records without a key are sent preferentially to partitions on faster brokers."},
	{Name: "transactional.id", Kind: models.KindString, Since: "0.11.0", Effect: true, Source: srcProducer,
		Doc: "Makes the producer transactional. mqsim appends the producer's number to keep each id unique. A message counts as acknowledged when its " +
			"transaction commits."},
	{Name: "transaction.timeout.ms", Kind: models.KindMillis, Min: 1, Defaults: from("60000"), Since: "0.11.0", Effect: true, Source: srcProducer,
		Doc: "The maximum time a transaction may stay open before the coordinator aborts it."},
	{Name: "transaction-duration-ms", Kind: models.KindMillis, Min: 1, Defaults: from("100"), Since: "0.11.0", Effect: true, Source: "ProducerPerformance.java, whose default is 3000",
		Doc: "How long the application keeps a transaction open before committing it, as in kafka-producer-perf-test."},
	{Name: "client.id", Kind: models.KindString, Source: srcProducer, Doc: "The name that identifies the client in the broker's logs."},
}

var consumerRows = []models.Setting{
	{Name: "session.timeout.ms", Kind: models.KindMillis, Min: 1, Defaults: from("10000", "3.0", "45000"), Effect: true, Source: srcConsumer + "; KIP-735",
		Doc: "A consumer that sends no heartbeat for this long is evicted from its group."},
	{Name: "heartbeat.interval.ms", Kind: models.KindMillis, Min: 1, Defaults: from("3000"), Effect: true, Source: srcConsumer,
		Doc: "The interval between heartbeats to the group coordinator."},
	{Name: "max.poll.interval.ms", Kind: models.KindMillis, Min: 1, Defaults: from("300000"), Since: "0.10.1", Effect: true, Source: srcConsumer,
		Doc: "The maximum time between two calls to poll(). A consumer that exceeds it leaves its group."},
	{Name: "max.poll.records", Kind: models.KindInt, Min: 1, Defaults: from("500"), Effect: true, Source: srcConsumer,
		Doc: "The maximum number of records that one call to poll() returns."},
	{Name: "enable.auto.commit", Kind: models.KindBool, Defaults: from("true"), Effect: true, Source: srcConsumer,
		Doc: "Whether offsets are committed automatically. The commit happens inside poll() and covers the records returned by the previous poll()."},
	{Name: "auto.commit.interval.ms", Kind: models.KindMillis, Defaults: from("5000"), Effect: true, Source: srcConsumer,
		Doc: "The interval at which offsets are committed automatically."},
	{Name: "sync.commits", Kind: models.KindBool, Defaults: from("false"), Effect: true, Source: "KafkaConsumer",
		Doc: "With enable.auto.commit=false, whether the application waits for its commit after each poll (commitSync), " +
			"for up to default.api.timeout.ms. This is application logic, like syncCommits of Spring for Apache Kafka, which is on by default."},
	{Name: "auto.offset.reset", Kind: models.KindEnum, Enum: []string{"latest", "earliest", "none"}, Defaults: from("latest"), Effect: true, Source: srcConsumer,
		Doc: "Where a consumer starts when its group has no committed offset or the offset is out of range."},
	{Name: "partition.assignment.strategy", Kind: models.KindString, Defaults: from("range", "3.0", "range,cooperative-sticky"), Effect: true,
		Source: srcConsumer + "; KIP-54, KIP-429",
		Doc: "The partition assignors: a list of range, roundrobin, sticky, cooperative-sticky or their class names. Rebalancing is cooperative only if " +
			"all listed assignors support it."},
	{Name: "group.protocol", Kind: models.KindEnum, Enum: []string{"classic", "consumer"}, Defaults: from("classic"), Since: "3.7", Effect: true,
		Source: srcConsumer + "; KIP-848",
		Doc: "The rebalance protocol. With `classic`, one member computes the assignment after all members have rejoined; with `consumer`, the broker " +
			"computes it and each member applies it independently."},
	{Name: "group.remote.assignor", Kind: models.KindString, Since: "3.7", Effect: true, Source: srcConsumer + "; KIP-848",
		Doc: "With group.protocol: consumer, the server-side assignor to use, one of group.consumer.assignors."},
	{Name: "fetch.min.bytes", Kind: models.KindBytes, Min: 1, Defaults: from("1"), Effect: true, Source: srcConsumer,
		Doc: "The amount of data that must be available for the broker to respond to a fetch immediately."},
	{Name: "fetch.max.wait.ms", Kind: models.KindMillis, Defaults: from("500"), Effect: true, Source: srcConsumer,
		Doc: "The maximum time the broker holds a fetch request while there is not enough data."},
	{Name: "fetch.max.bytes", Kind: models.KindBytes, Defaults: from("52428800"), Since: "0.10.1", Effect: true, Source: srcConsumer,
		Doc: "The maximum size of a whole fetch response."},
	{Name: "max.partition.fetch.bytes", Kind: models.KindBytes, Defaults: from("1048576"), Effect: true, Source: srcConsumer,
		Doc: "The maximum number of bytes per partition in a fetch response."},
	{Name: "request.timeout.ms", Kind: models.KindMillis, Min: 1, Defaults: from("305000", "2.0", "30000"), Effect: true, Source: srcConsumer + "; KIP-266",
		Doc: "The time the client waits for the response to a request."},
	{Name: "connections.max.idle.ms", Kind: models.KindMillis, Min: -1, Defaults: from("540000"), Effect: true, Source: srcConsumer,
		Doc: "The client closes a connection that has been idle for this long. mqsim applies the default only to clients with `idleTimeout`."},
	{Name: "error.handler.max.retries", Kind: models.KindInt, Min: -1, Effect: true, Source: "KafkaConsumer",
		Doc: "How often the application seeks back to a record that it failed to process before it skips the record; -1 is unlimited. This is application " +
			"logic, like the DefaultErrorHandler of Spring for Apache Kafka. The default is -1 with `poison`, and otherwise 0."},
	{Name: "error.handler.backoff.ms", Kind: models.KindMillis, Min: 1, Defaults: from("1000"), Effect: true, Source: "KafkaConsumer",
		Doc: "How long the application pauses a partition before it retries a failed record."},
	{Name: "default.api.timeout.ms", Kind: models.KindMillis, Defaults: from("60000"), Since: "2.0", Effect: true, Source: srcConsumer + "; KIP-266",
		Doc: "The default timeout of the consumer's blocking calls."},
	{Name: "metadata.max.age.ms", Kind: models.KindMillis, Defaults: from("300000"), Effect: true, Source: srcConsumer,
		Doc: "The interval at which metadata is refreshed even if no error has occurred."},
	metadataRecovery, metadataRecoveryTrigger,
	socketBuffer("send.buffer.bytes", "131072", srcConsumer),
	socketBuffer("receive.buffer.bytes", "65536", srcConsumer),
	retryBackoff,
	retryBackoffMax,
	reconnectBackoff,
	reconnectBackoffMax,
	setupTimeout,
	setupTimeoutMax,
	{Name: "check.crcs", Kind: models.KindBool, Defaults: from("true"), Effect: true, Source: srcConsumer,
		Doc: "Whether the consumer verifies the CRC of the records it receives."},
	{Name: "isolation.level", Kind: models.KindEnum, Enum: []string{"read_uncommitted", "read_committed"}, Defaults: from("read_uncommitted"), Since: "0.11.0", Effect: true, Source: srcConsumer,
		Doc: "Whether the consumer reads only committed transactional records (read_committed) or also those of open and aborted transactions (read_uncommitted)."},
	{Name: "group.instance.id", Kind: models.KindString, Since: "2.3", Effect: true, Source: srcConsumer + "; KIP-345",
		Doc: "Enables static membership. mqsim appends the consumer's number to keep each id unique."},
	{Name: "client.rack", Kind: models.KindString, Since: "2.3", Effect: true, Source: srcConsumer + "; KIP-392",
		Doc: "The rack of the consumer, used for fetching from a follower."},
	{Name: "client.id", Kind: models.KindString, Source: srcConsumer, Doc: "The name that identifies the client in the broker's logs."},
}
