package profile

import (
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
)

// harmless are the settings without effect that change no outcome on a real cluster either: names, paths, monitoring,
// housekeeping, features that no scenario can use, and the defaults that sample files spell out.
var harmless = models.Names{
	models.Broker: `
		alter.log.dirs.* auto.create.topics.enable=true auto.include.jmx.reporter background.threads broker.id.generation.enable
		compression.gzip.level compression.lz4.level compression.zstd.level compression.type=producer config.providers*
		confluent.license* confluent.metrics.* confluent.reporters.* confluent.support.* confluent.telemetry.*
		connections.max.idle.ms=600000 controller.performance.* controller.quota.window.* cruise.control.metrics.*
		errors.deadletterqueue.* group.consumer.assignor.offload.enable group.consumer.max.assignment.interval.ms
		group.consumer.min.assignment.interval.ms group.consumer.regex.refresh.interval.ms group.coordinator.background.threads
		group.coordinator.cached.buffer.max.bytes controller.quorum.auto.join.enable=false transaction.two.phase.commit.enable=false
		delete.records.purgatory.purge.interval.requests delete.topic.enable fetch.purgatory.purge.interval.requests
		group.share.* group.streams.* kafka.metrics.* log.cleaner.io.buffer.load.factor log.cleaner.threads=1 log.dir log.dirs
		log.initial.task.delay.ms log.preallocate log.roll.jitter.* metadata.log.dir metadata.log.max.snapshot.interval.ms
		metadata.log.segment.* metadata.max.retention.* metric.reporters metrics.*
		num.replica.alter.log.dirs.threads offset.metadata.max.bytes offsets.topic.compression.codec password.encoder.*
		producer.id.expiration.check.interval.ms producer.purgatory.purge.interval.requests queued.max.requests=500 quota.window.*
		remote.log.manager.* remote.log.metadata.* remote.log.storage.manager.* remote.log.storage.system.enable=false
		replica.alter.log.dirs.io.max.bytes.per.second replica.lag.max.messages=4000
		reserved.broker.max.id share.* socket.request.max.bytes=104857600 telemetry.max.bytes
		transaction.remove.expired.transaction.cleanup.interval.ms transactional.id.expiration.ms=604800000 unstable.*
		zookeeper.clientCnxnSocket zookeeper.connection.timeout.ms=6000 zookeeper.connection.timeout.ms=18000
		zookeeper.metadata.migration.enable=false zookeeper.sync.time.ms`,
	models.Topic: `
		compression.gzip.level compression.lz4.level compression.zstd.level compression.type=producer errors.deadletterqueue.* preallocate
		remote.storage.enable=false segment.jitter.ms`,
	models.ProducerSection: `
		auto.include.jmx.reporter client.id compression.gzip.level compression.lz4.level compression.zstd.level compression.type=none
		config.providers* enable.metrics.push interceptor.classes key.serializer metadata.cluster.check.enable metric.reporters metrics.*
		partitioner.rack.aware=false transaction.two.phase.commit.enable=false value.serializer`,
	models.ConsumerSection: `
		allow.auto.create.topics=true auto.include.jmx.reporter client.id enable.metrics.push
		config.providers* exclude.internal.topics interceptor.classes key.deserializer metadata.cluster.check.enable metric.reporters
		metrics.* share.* value.deserializer`,
}

// access are the settings without effect that decide whether a connection or a request is admitted at all.
var access = models.Names{
	models.Broker: `
		advertised.host.name advertised.listeners advertised.port allow.everyone.if.no.acl.found alter.config.policy.class.name
		authorizer.class.name connection.failed.authentication.delay.ms control.plane.listener.name controller.listener.names
		create.topic.policy.class.name delegation.token.* early.start.listeners host.name inter.broker.listener.name listener.* listeners
		oauth.* port principal.builder.class sasl.* security.* ssl.* strimzi.* super.users zookeeper.set.acl zookeeper.ssl.*`,
	models.ProducerSection: `client.dns.lookup sasl.* security.* ssl.*`,
	models.ConsumerSection: `client.dns.lookup sasl.* security.* ssl.*`,
}

// instead are settings that a scenario expresses in another way, and what study notes still recommend.
var instead = map[string]i18n.Msg{
	"broker.id":                           "brokers are numbered automatically: broker-1 has broker.id 1",
	"node.id":                             "brokers are numbered automatically: broker-1 has node.id 1",
	"process.roles":                       "use coordination: kraft and controllers: combined",
	"zookeeper.connect":                   "use coordination: zookeeper and zookeepers: 3",
	"controller.quorum.voters":            "use coordination: kraft and controllers: 3",
	"controller.quorum.bootstrap.servers": "use coordination: kraft and controllers: 3",
	"eligible.leader.replicas.enable":     "use eligible.leader.replicas.version: 1, the feature flag that replaces it in 4.x",
	"num.partitions":                      "use `partitionsPerTopic` under `workload:`, or `partitions:` in a stream",
	"group.id":                            "use `group:` under the consumers of a stream",
	"bootstrap.servers":                   "use `at:` under the producers or consumers of a stream",
}
