package random

import (
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/models"
)

// A feature is a set of settings that only make sense together, or a setting whose default suggests no other value.
// It is drawn once in oneIn scenarios if the version has its first setting.
type feature struct {
	oneIn uint64
	// sets are separated by "; ", each SECTION.NAME=VALUE|VALUE. SERVER stands for a server.
	sets string
}

var features = map[string][]feature{
	"kafka": {
		{6, "producer.transactional.id=tx; producer.acks=all; producer.transaction-duration-ms=100|500|3000; " +
			"producer.transaction.timeout.ms=5000|60000; consumer.isolation.level=read_committed|read_committed|read_uncommitted"},
		{8, "producer.enable.idempotence=true; producer.acks=all; producer.retries=5|2147483647"},
		{8, "producer.enable.idempotence=false; producer.retries=0|3|2147483647"},
		{6, "producer.delivery.timeout.ms=8000|15000; producer.request.timeout.ms=2000|5000"},
		{12, "producer.linger.ms=0|20|1500"},
		{20, "producer.buffer.memory=65536; producer.max.block.ms=1000|60000"},
		{2, "consumer.auto.offset.reset=earliest"},
		{8, "consumer.session.timeout.ms=6000|10000; consumer.heartbeat.interval.ms=1000|2000"},
		{8, "consumer.max.poll.interval.ms=5000|30000; consumer.max.poll.records=1|20|500"},
		{10, "consumer.group.instance.id=member"},
		{8, "consumer.partition.assignment.strategy=roundrobin|sticky|cooperative-sticky"},
		{4, `broker.group.coordinator.rebalance.protocols="classic,consumer"; consumer.group.protocol=consumer; ` +
			`consumer.group.remote.assignor=uniform|range; broker.group.consumer.assignors="uniform,range"|"range,uniform"`},
		{15, "broker.group.consumer.min.session.timeout.ms=6000; broker.group.consumer.session.timeout.ms=6000|20000; " +
			"broker.group.consumer.min.heartbeat.interval.ms=1000; broker.group.consumer.heartbeat.interval.ms=1000|2000"},
		{40, "broker.group.consumer.max.session.timeout.ms=90000; broker.group.consumer.max.heartbeat.interval.ms=20000"},
		{40, "broker.group.min.session.timeout.ms=1000; broker.group.max.session.timeout.ms=600000"},
		{20, "broker.replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector; " +
			"broker.broker.rack=a; consumer.client.rack=a|b"},
		{10, "topic.unclean.leader.election.enable=true"},
		{15, "topic.flush.messages=1|100"},
		{30, "topic.flush.ms=1000; broker.log.flush.scheduler.interval.ms=1000"},
		{30, "broker.log.flush.interval.messages=1|100; broker.log.flush.interval.ms=1000"},
		{20, "topic.retention.ms=5000|20000; topic.segment.ms=2000; broker.log.retention.check.interval.ms=2000"},
		{30, "topic.retention.bytes=30000; topic.segment.bytes=1048576; broker.log.retention.check.interval.ms=2000"},
		{40, "broker.log.retention.ms=10000; broker.log.roll.ms=3000; broker.log.retention.check.interval.ms=2000"},
		{50, "broker.log.retention.minutes=1; broker.log.retention.bytes=1000000"},
		{20, `topic.cleanup.policy=compact|"compact,delete"; producer.keys=3|50; topic.segment.ms=2000; ` +
			"broker.log.cleaner.backoff.ms=1000; topic.min.cleanable.dirty.ratio=0.1|0.5; topic.min.compaction.lag.ms=0|3000; " +
			"topic.max.compaction.lag.ms=10000"},
		{50, "broker.log.cleanup.policy=compact; producer.keys=5; broker.log.cleaner.min.cleanable.ratio=0.1; " +
			"broker.log.cleaner.min.compaction.lag.ms=1000; broker.log.cleaner.max.compaction.lag.ms=10000"},
		{30, "broker.offsets.retention.minutes=1; broker.offsets.retention.check.interval.ms=5000"},
		{15, "broker.leader.imbalance.check.interval.seconds=5"},
		{10, "broker.replica.lag.time.max.ms=2000|10000"},
		{10, "broker.eligible.leader.replicas.version=0|1"},
		{30, "broker.offsets.commit.required.acks=1"},
		{10, "consumer.error.handler.max.retries=-1|0|3"},
		{10, "consumer.enable.auto.commit=false; consumer.sync.commits=true; consumer.default.api.timeout.ms=5000|60000"},
		{20, "producer.connections.max.idle.ms=1000|10000; consumer.connections.max.idle.ms=1000|10000"},
		{25, `broker.leader.replication.throttled.rate=5000|1000000; topic.leader.replication.throttled.replicas="*"`},
		{25, `broker.follower.replication.throttled.rate=5000|1000000; topic.follower.replication.throttled.replicas="*"`},
	},
	"rocketmq": {
		{8, "producer.sendMessageInTransaction=true; producer.sendUnknownRate=0|0.1|0.5; producer.producerGroup=orders; " +
			"broker.transactionCheckInterval=5000|30000"},
		{20, "producer.batchSize=5|32"},
		{12, "producer.autoBatch=true; producer.batchMaxDelayMs=10|200"},
		{20, "producer.sendMsgMaxTimeoutPerRequest=1000"},
		{10, `producer.tags=a|b; consumer.subExpression=a|b|"*"`},
		{3, "consumer.consumeFromWhere=CONSUME_FROM_FIRST_OFFSET"},
		{30, "consumer.consumeFromWhere=CONSUME_FROM_TIMESTAMP; consumer.consumeTimestamp=5s|30m"},
		{12, "consumer.messageModel=BROADCASTING"},
		{8, "broker.defaultMessageRequestMode=POP; consumer.clientRebalance=false; consumer.popInvisibleTime=5000|60000; " +
			"broker.defaultPopShareQueueNum=-1|1"},
		{10, `consumer.maxReconsumeTimes=0|2; broker.messageDelayLevel="1s 1s 1s 2s 2s 3s"`},
		{20, "consumer.pullInterval=100|2000"},
		{6, "broker.slaveReadEnable=true"},
		{12, "broker.transientStorePoolEnable=true"},
		{15, "broker.mappedFileSizeCommitLog=65536|262144"},
		{30, "broker.fileReservedTime=0; broker.mappedFileSizeCommitLog=65536; broker.deleteWhen=\"00\"|\"04\""},
		{2, "broker.allAckInSyncStateSet=true; broker.minInSyncReplicas=1|2"},
		{3, "broker.enableAutoInSyncReplicas=true; broker.enableRemoteEscape=true|false"},
		{30, "broker.brokerElectionPriority=1"},
		{20, "consumer.clientIP=172.17.0.1; consumer.instanceName=DEFAULT|worker"},
		{20, "broker.waitTimeMillsInSendQueue=5|200|2000; broker.sendMessageThreadPoolNums=1|32"},
		{50, "broker.serverSocketSndBufSize=65536; broker.serverSocketRcvBufSize=65536"},
	},
	"rabbitmq": {
		{3, "broker.net_ticktime=4|10"},
		{15, "broker.cluster_partition_handling.pause_if_all_down.nodes=SERVER; " +
			"broker.cluster_partition_handling=pause_if_all_down; " +
			"broker.cluster_partition_handling.pause_if_all_down.recover=ignore|autoheal"},
		{15, "broker.heartbeat=0|5"},
		{15, "consumer.heartbeat=0|5"},
		{15, "broker.vm_memory_high_watermark=0.2|0.6; broker.vm_memory_high_watermark_paging_ratio=0.25|0.5"},
		{20, "broker.consumer_timeout=10000|60000"},
		{30, "queue.x-consumer-timeout=10000"},
		{30, "policy.consumer-timeout=10000"},
		{15, "queue.x-consumer-disconnected-timeout=5000"},
		{15, "policy.consumer-disconnected-timeout=5000"},
		{20, "broker.mirroring_sync_max_throughput=100000"},
		{10, "queue.x-queue-version=1|2|2"},
		{30, "policy.queue-version=2"},
		{30, "broker.classic_queue.default_version=2"},
		{15, "queue.x-max-length=10|200; queue.x-overflow=drop-head|reject-publish"},
		{30, "queue.x-max-length-bytes=20000"},
		{30, "policy.max-length=50; policy.overflow=drop-head|reject-publish"},
		{40, "policy.max-length-bytes=20000"},
		{20, "queue.x-message-ttl=500|10000"},
		{40, "policy.message-ttl=3000"},
		{30, "producer.expiration=500|10000"},
		{40, "queue.x-expires=5000"},
		{40, "policy.expires=5000"},
		{20, "queue.x-max-priority=5; producer.priority=1|5"},
		{15, "queue.x-delivery-limit=1|5"},
		{30, "policy.delivery-limit=2"},
		{15, "queue.x-quorum-initial-group-size=1|5"},
		{10, "queue.x-max-age=10s; queue.x-stream-max-segment-size-bytes=20000"},
		{15, "policy.max-age=10s; policy.stream-max-segment-size-bytes=20000"},
		{15, "queue.x-initial-cluster-size=5"},
		{20, "policy.initial-cluster-size=5"}, // a node without a member refuses consumers
		{10, "consumer.x-stream-offset=last|next|5"},
		{12, "producer.confirms=false"},
		{20, "producer.tx=true; producer.confirms=false"},
		{8, "producer.delivery_mode=1"},
		{5, "producer.mandatory=true"},
		{6, "consumer.requeue=false"},
		{12, "consumer.blocking=true; consumer.heartbeat=1|5|60"},
		{15, "consumer.basic.get.pause.ms=50|1000"},
		{20, "consumer.x-priority=1|10"},
		{4, "policy.ha-promote-on-failure=when-synced"},
		{50, "broker.tcp_listen_options.sndbuf=32768; broker.tcp_listen_options.recbuf=32768"},
	},
}

// untuned are settings that tune leaves alone, because the cluster draws them to fit its topology.
var untuned = []string{
	"replication.factor", "default.replication.factor", "min.insync.replicas", "acks",
	"offsets.topic.num.partitions", "offsets.topic.replication.factor", "transaction.state.log.num.partitions",
	"transaction.state.log.replication.factor", "transaction.state.log.min.isr",
	"brokerRole", "inSyncReplicas", "x-queue-type", "ha-mode", "cluster_partition_handling", "heartbeat", "exclusive",
}

// tunedPerScenario is how many settings a scenario changes on average, beside its features.
const tunedPerScenario = 3

// settings draws features, single settings and quirks.
func (w *wide) settings() {
	featured := map[string]bool{} // settings whose values are those of a feature
	for _, f := range features[w.p.Model] {
		sets := strings.Split(f.sets, "; ")
		for _, set := range sets {
			path, _, _ := strings.Cut(set, "=")
			featured[path] = true
		}
		w.use("feature/" + f.sets)
		path, _, _ := strings.Cut(sets[0], "=")
		if section, name, _ := strings.Cut(path, "."); w.chance(1, f.oneIn) && w.available(section, name) {
			w.apply(sets)
		}
	}
	for i := range w.table.Settings {
		s := &w.table.Settings[i]
		w.use("setting/" + s.Key())
		if !w.chance(tunedPerScenario, uint64(len(w.table.Settings))) || featured[s.Key()] {
			continue
		}
		if values := w.alternatives(s); len(values) > 0 && !slices.Contains(untuned, s.Name) {
			w.apply([]string{s.Key() + "=" + strings.Join(values, "|")})
		}
	}
	w.use("quirks")
	if q := w.table.Quirks[w.Below(uint64(len(w.table.Quirks)))]; !q.Fixed && w.chance(1, 6) {
		w.p.put("", "quirks", "["+w.pick("", "-")+q.Name+"]")
	}
	if w.chance(1, 20) {
		w.p.put("", "hosts", "{"+w.pick(w.servers...)+": {"+hostSetting[w.p.Model]+"}}")
	}
}

// reconcile resolves combinations that load but cannot start.
func (w *wide) reconcile() {
	// A backlog has no keys, comes from a connection of its own, and has to be accepted in full.
	refusesBacklog := func(s Setting) bool {
		return strings.HasSuffix(s.Name, "cleanup.policy") || s.Name == "exclusive" || strings.Contains(s.Value, "reject-publish") ||
			(s.Name == "batchSize" && w.p.Value("broker", "mappedFileSizeCommitLog") != "") || // a batch has to fit into one file
			(s.Name == "transientStorePoolSize" && (s.Value == "1" || s.Value == "2")) // the current and the next CommitLog file take a buffer each
	}
	for i := range w.p.Streams {
		if s := &w.p.Streams[i]; slices.ContainsFunc(slices.Concat(w.p.Settings, s.Settings), refusesBacklog) {
			s.Settings = slices.DeleteFunc(s.Settings, func(o Setting) bool { return o.Name == "backlog" })
		}
	}
	if w.p.Model == "kafka" && !atLeast(w.version, "2.2") {
		w.outlastRebalance()
	}
}

// outlastRebalance keeps the connections of consumers open for longer than a first rebalance. Before KIP-394, each JoinGroup
// that is repeated on a new connection adds a member and prolongs the rebalance, so the group would never form.
func (w *wide) outlastRebalance() {
	const idle, short, long = "connections.max.idle.ms", "1000", "10000"
	if w.p.Value("consumer", idle) == short {
		w.p.put("consumer", idle, long)
	}
	for _, s := range w.p.Streams {
		for i, keys := range s.Consumers {
			if valueOf(keys, idle) == short {
				s.Consumers[i] = withPair(keys, idle, long)
			}
		}
	}
}

// hostSetting is a setting in which one server may differ from the others, and which a restart may change.
var hostSetting = map[string]string{
	"kafka": "num.replica.fetchers: 2", "rocketmq": "slaveReadEnable: true", "rabbitmq": "disk_free_limit: 2000000000",
}

// alternatives returns values of a setting that are worth trying: all of a small set, or multiples of the default.
func (w *wide) alternatives(s *models.Setting) (values []string) {
	switch s.Kind {
	case models.KindBool:
		return []string{"true", "false"}
	case models.KindEnum:
		for _, v := range s.Enum {
			values = append(values, quote(v))
		}
		return values
	}
	text, _ := s.DefaultAt(w.version)
	if n, err := strconv.ParseInt(text, 10, 64); err == nil && n > 0 && n < 1<<40 {
		for _, v := range []int64{n / 3, n / 2, n * 2} {
			if v >= max(1, s.Min) && (s.Max == 0 || v <= s.Max) {
				values = append(values, strconv.FormatInt(v, 10))
			}
		}
	}
	return values
}

// apply sets each SECTION.NAME=VALUE|VALUE that this cluster has: for the whole system, or one time in three only for
// the first stream and its first clients.
func (w *wide) apply(sets []string) {
	s, local := &w.p.Streams[0], w.chance(1, 3)
	if strings.HasPrefix(sets[0], "consumer.partition.assignment.strategy") || strings.Contains(sets[0], "rebalance.protocols") {
		local = false // the members of a group need a strategy and a protocol in common
	}
	for _, set := range sets {
		path, values, _ := strings.Cut(set, "=")
		section, name, _ := strings.Cut(path, ".")
		value := strings.ReplaceAll(w.pick(strings.Split(values, "|")...), "SERVER", w.pick(w.servers...))
		switch {
		case !w.available(section, name):
		case !local || section == "broker" || (section == "consumer" && len(s.Consumers) == 0):
			w.p.put(section, name, value)
		case section == "producer":
			s.Producers[0] = withPair(s.Producers[0], name, value)
		case section == "consumer":
			s.Consumers[0] = withPair(s.Consumers[0], name, value)
		default:
			s.Settings = withSetting(s.Settings, Setting{section, name, value})
		}
	}
}

func (w *wide) putIfAvailable(section, name, value string) {
	if w.available(section, name) {
		w.p.put(section, name, value)
	}
}

// available reports whether a setting has an effect in the drawn version and topology. Keys of the scenario language,
// which no table lists, always have.
func (w *wide) available(section, name string) bool {
	sec, _ := models.SectionNamed(section)
	s := w.table.Find(sec, name)
	if s == nil {
		return true
	}
	if key, value, ok := strings.Cut(s.OnlyWith, "="); ok && w.p.Value("", key) != value {
		return false
	}
	if strings.HasPrefix(name, "ha-") && w.p.Value("policy", "ha-mode") == "" {
		return false
	}
	in, _ := s.In(w.version)
	return in && s.Effect
}
