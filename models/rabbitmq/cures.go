package rabbitmq

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/sim"
)

const (
	costOfQuorum  i18n.Msg = "each message goes to disk on a majority of nodes; global QoS and some queue arguments are not supported"
	costOfNodes   i18n.Msg = "it requires more machines"
	costOfLength  i18n.Msg = "a longer queue uses more memory and disk space"
	costOfStream  i18n.Msg = "the stream uses more disk space"
	costOfReturns i18n.Msg = "the application has to publish returned or nacked messages again"

	costOfHeartbeat i18n.Msg = "a client that sends no heartbeat for twice the timeout is disconnected"

	onePolicy i18n.Msg = "Only one policy applies to a queue, so add this to its current policy, if it has one." // policies.md
	// quorum-queues.md
	costOfQuorumSince4 i18n.Msg = "each message goes to disk on a majority, and is dropped after 20 deliveries; a dead letter exchange keeps such messages; " +
		"global QoS and some queue arguments are not supported"
)

// usualDeliveryLimit is the default since 4.0. A message that exhausts it needs no more attempts.
const usualDeliveryLimit = 20

// Cures returns the mitigations that operators of RabbitMQ use. The Source of each setting in package profile describes it, and
// a comment gives the source of each note on how to apply it to a running cluster.
func (c *Cluster) Cures() []models.Cure {
	return slices.Concat(c.queueMitigations(), c.clusterMitigations(), c.clientMitigations())
}

// anyQueue reports whether a condition holds for the settings of some queue.
func (c *Cluster) anyQueue(holds func(*models.Resolved) bool) bool {
	return slices.ContainsFunc(c.cfg.Streams, func(s models.Stream) bool { return holds(c.cfg.Set.ForStream(&s)) })
}

// onlyClassic reports whether all queues are classic queues.
func (c *Cluster) onlyClassic() bool {
	return !c.anyQueue(isType("quorum")) && !c.anyQueue(isType("stream"))
}

func isType(name string) func(*models.Resolved) bool {
	return func(set *models.Resolved) bool {
		return cmp.Or(set.Str(models.Queue, "x-queue-type"), "classic") == name
	}
}

// longerConsumerTimeout returns a Cure that raises consumer_timeout. A backlog reaches the new one only if a consumer can
// prefetch more than it processes in that time.
func (c *Cluster) longerConsumerTimeout(against []string) models.Cure {
	millis := 10 * c.cfg.Highest(models.Broker, "consumer_timeout")
	m := c.cfg.Raise(against, "a consumer that hangs keeps its messages for longer", models.Broker, "consumer_timeout", millis)
	m.RaisesLimit = c.cfg.AnyConsumer(func(g models.ConsumerGroup) bool {
		return c.prefetchOf(g) == 0 || c.prefetchOf(g)*int64(g.Process/sim.Millisecond) >= millis
	})
	return m
}

// prefetch returns a Cure that lowers the consumers' prefetch to a limit, if some have a higher one or none.
func (c *Cluster) prefetch(against []string, limit int64) models.Cure {
	return models.Mitigation(against, "a fast consumer may have to wait for its next messages", fmt.Sprintf("consumer.prefetch=%d", limit)).
		If(c.cfg.AnyConsumer(func(g models.ConsumerGroup) bool { return c.prefetchOf(g) == 0 || c.prefetchOf(g) > limit }))
}

// prefetchOf returns the prefetch of some consumers; 0 is unlimited.
func (c *Cluster) prefetchOf(g models.ConsumerGroup) int64 {
	if g.Prefetch >= 0 {
		return int64(g.Prefetch)
	}
	return c.cfg.Set.With(models.ConsumerSection, g.Settings).Int(models.ConsumerSection, "prefetch")
}

// onLiveQueues returns a Cure for an argument that a policy can also give to an existing queue (rabbit_amqqueue_process.erl,
// rabbit_quorum_queue.erl). Only a queue that was declared with the argument has to be declared again.
func (c *Cluster) onLiveQueues(against []string, tradeOff i18n.Msg, name, value string) models.Cure {
	if c.anyQueue(func(set *models.Resolved) bool { return set.IsSet(models.Queue, "x-"+name) }) {
		return models.Mitigation(against, tradeOff, "queue.x-"+name+"="+value)
	}
	return models.Mitigation(against, tradeOff, "policy."+name+"="+value).Noting(onePolicy)
}

// quorumQueues returns the Cure that replaces classic queues, if there are any. There is none beside a stream, which it would replace too.
func (c *Cluster) quorumQueues(against []string) models.Cure {
	m := models.Mitigation(against, costOfQuorum, "queue.x-queue-type=quorum").Named("quorum-queues").Noting("Clients must be able to reconnect to any node.")
	if c.cfg.Set.AtLeast("4.0") {
		m.TradeOff = costOfQuorumSince4.Text()
	}
	return m.If(c.anyQueue(isType("classic")) && !c.anyQueue(isType("stream")))
}

// publisherConfirms returns the Cure for producers that wait for no response. One that waits also waits on a dead connection.
func (c *Cluster) publisherConfirms() models.Cure {
	return models.Mitigation(models.AgainstLoss, "the producer has to wait for confirms and handle nacks", "producer.confirms=true").
		Accompanied(c.shorterHeartbeat())
}

func onDisk(change string) models.Cure {
	return models.Mitigation(models.AgainstLoss, "every message is written to disk", change)
}

// Harden returns the settings with which a confirmed message is in a queue that keeps it. Only a quorum queue flushes it on a majority.
func (c *Cluster) Harden() []models.Cure {
	m := c.publisherConfirms().Plus(onDisk("producer.delivery_mode=2"), models.Mitigation(nil, costOfReturns, "producer.mandatory=true"))
	return []models.Cure{m, m.Plus(onDisk("queue.durable=true"), c.quorumQueues(nil).If(c.cfg.Set.AtLeast("3.8")))}
}

// Recommended returns quorum queues on three nodes, publisher confirms, and clients that soon leave a dead node (reliability.md).
func (c *Cluster) Recommended() []models.Cure {
	quorum := c.quorumQueues(nil).Plus(onDisk("queue.durable=true"), c.upgradeForQuorum())
	servers := models.Mitigation(nil, costOfNodes, "nodes=3").If(len(c.nodes) < 3)
	if len(c.nodes) == 2 { // a quorum of two members survives the failure of neither
		quorum = quorum.Plus(servers)
	}
	return []models.Cure{quorum, servers, c.publisherConfirms(), onDisk("producer.delivery_mode=2"), c.shorterHeartbeat(), interruptPublish(), c.otherNodes()}
}

// upgradeForQuorum returns the upgrade that a version needs before its quorum queues can be relied on.
func (c *Cluster) upgradeForQuorum() models.Cure {
	outdated := c.cfg.Set.Quirk("fresh-channel-nacked") || !c.cfg.Set.AtLeast("3.8")
	return models.Mitigation(nil, models.CostOfUpgrade, "version=3.13").If(outdated)
}

// interruptPublish returns the Cure for producers whose publish blocks on a dead connection.
func interruptPublish() models.Cure {
	return models.Mitigation(models.AgainstDowntime, "the application has to close the socket from a second thread", "producer.interrupt_blocked_publish=true").
		Noting("This concerns only libraries whose publish blocks on a full socket, such as amqp091-go.").
		Noting("There, Close blocks too: use CloseDeadline, reconnect, and resend what is unconfirmed.")
}

// queueMitigations are against messages that a healthy cluster drops, rejects or cannot get rid of.
func (c *Cluster) queueMitigations() []models.Cure {
	cfg, loss := c.cfg, models.AgainstLoss
	full := []string{"lost", "failed_sends", "write_downtime", "write_availability"}
	stuck := append([]string{"skipped", "duplicates"}, models.AgainstReads...)
	poison := cfg.AnyConsumer(func(g models.ConsumerGroup) bool { return g.Poisoned() || g.FailPPM == 1_000_000 })
	limited := cfg.Highest(models.Queue, "x-max-length")+cfg.Highest(models.Queue, "x-max-length-bytes")+
		cfg.Highest(models.Policy, "max-length")+cfg.Highest(models.Policy, "max-length-bytes") > 0
	const costOfDrop i18n.Msg = "a message that fails is dead-lettered, even if another attempt would have succeeded"
	deadLetters := c.anyQueue(func(set *models.Resolved) bool {
		return set.IsSet(models.Queue, "x-dead-letter-exchange") || set.IsSet(models.Policy, "dead-letter-exchange")
	})
	// failing warns that a message which is no longer requeued is lost without a dead letter exchange.
	failing := func(m models.Cure) models.Cure {
		m = m.Given("consumer.requeue")
		if deadLetters {
			return m
		}
		return m.Noting("Without a dead letter exchange, such a message is lost.")
	}
	// keeping names the usual safeguard for messages that a queue drops at a limit.
	keeping := func(m models.Cure) models.Cure {
		if deadLetters {
			return m
		}
		return m.Noting("A dead letter exchange would keep the messages that the queue still drops.")
	}
	unread := slices.ContainsFunc(cfg.Streams, func(s models.Stream) bool { // it would reach any limit
		return !slices.ContainsFunc(s.Consumers, func(g models.ConsumerGroup) bool { return !g.Drain })
	})
	// A limit is raised where it is set: in the queue's arguments or in a policy.
	tenfold := func(against []string, tradeOff i18n.Msg, name string) models.Cure {
		if unread {
			return models.Cure{}
		}
		if name == "max-length-bytes" && c.anyQueue(func(set *models.Resolved) bool {
			return isType("stream")(set) && set.Int(models.Queue, "x-"+name) > 0
		}) {
			// A policy takes precedence over the argument of a stream (rabbit_stream_queue.erl), so it needs no new stream.
			m := cfg.Tenfold([]string{"lost", "skipped"}, costOfStream, models.Queue, "x-"+name).Noting(onePolicy)
			for i, change := range m.Set {
				m.Set[i] = strings.Replace(change, "queue.x-", "policy.", 1)
			}
			return m
		}
		if argument := cfg.Tenfold(against, tradeOff, models.Queue, "x-"+name); cfg.Highest(models.Policy, name) == 0 {
			return argument
		}
		return cfg.Tenfold(against, tradeOff, models.Policy, name)
	}
	const costOfKeeping i18n.Msg = "the queue keeps growing while it has no consumer"
	keep := func(flag string) models.Cure {
		return models.Mitigation(append([]string{"skipped"}, full...), costOfKeeping, "queue."+flag+"=false").For("lost").
			If(c.anyQueue(func(set *models.Resolved) bool { return set.Bool(models.Queue, flag) }))
	}
	confirms, persistent, durable := c.publisherConfirms(), onDisk("producer.delivery_mode=2"), onDisk("queue.durable=true")
	keepAlive := cfg.BelowIdleTimeout("a client that pauses for twice that long is disconnected", "heartbeat", sim.Second)
	confirmedDeadLetters := models.Mitigation(loss, "dead letters take up space until they are confirmed, and can arrive twice",
		"policy.dead-letter-strategy=at-least-once", "policy.overflow=reject-publish").Named("dead-letter-strategy").Whole().Noting(onePolicy).
		Given("x-dead-letter-exchange", "dead-letter-exchange")
	const timeout = "broker.consumer_timeout"
	// The timeout also runs for the messages that wait in the consumer's buffer.
	inTime := func(prefetch int64) models.Cure {
		return c.prefetch(stuck, prefetch).Given(timeout, "queue.x-consumer-timeout", "policy.consumer-timeout")
	}
	return []models.Cure{
		cfg.FitMessages(models.Broker, "max_message_size"),
		models.Mitigation(models.AgainstFailure, "the node may use more of its machine's memory", "broker.vm_memory_high_watermark=0.4").Given("memory-alarm").
			If(slices.ContainsFunc(c.nodes, func(s *server) bool { return s.serving() != nil && s.serving().AlarmedWhenIdle() })),
		models.Mitigation(models.AgainstWrites, "less space is left when the alarm stops publishers", "broker.disk_free_limit=16GB").Given("disk-alarm").
			Noting("Keep the limit at least as high as the node's memory high watermark."). // production-checklist.md
			If(cfg.Set.Int(models.Broker, "disk_free_limit") > 16e9),
		c.durableExchanges(full),
		confirms,
		persistent.Plus(durable),
		confirms.Plus(persistent, durable),
		keep("auto-delete"),
		keep("exclusive"),
		tenfold(loss, costOfKeeping, "expires").Given("unroutable", "retention"),
		durable.Plus(persistent).Named(persistent.ID).Given("unroutable"),
		models.Mitigation([]string{"lost", "write_downtime"}, "the producer needs the queue's arguments and the permission to configure it",
			"producer.declare=reconnect").Given("unroutable"),
		models.Mitigation(loss, costOfReturns, "producer.mandatory=true").Given("unroutable"),
		// The cause of a backlog comes before its limits.
		models.Mitigation(slices.Concat(stuck, full), "the application has to subscribe again when it is cancelled",
			"consumer.consumer_cancel_notify=true").Given("consumer.consumer_cancel_notify"),
		models.Mitigation(slices.Concat(stuck, full), "the application has to process messages on a separate thread",
			"consumer.blocking=false").Given("consumer.blocking"),
		c.higherPrefetch(append([]string{"read_downtime", "peak_lag", "read_availability"}, full...)),
		c.onLiveQueues(loss, costOfReturns, "overflow", "reject-publish").Plus(confirms).Whole().Given("retention").If(limited),
		tenfold(append([]string{"duplicates"}, full...), costOfLength, "max-length"),
		tenfold(append([]string{"duplicates"}, full...), costOfLength, "max-length-bytes"),
		keeping(tenfold(loss, "the queue keeps and delivers much older messages", "message-ttl")).Given("retention"),
		c.longerMaxAge(),
		keeping(tenfold(loss, "a message that always fails is redelivered more often", "delivery-limit")).Given("retention").
			If(!poison && cfg.Highest(models.Queue, "x-delivery-limit")+cfg.Highest(models.Policy, "delivery-limit") < usualDeliveryLimit),
		keeping(c.prefetch(loss, 1).Noting("A crash counts as a delivery of every message that the consumer holds.")).
			Given("queue.x-delivery-limit", "policy.delivery-limit", "x-delivery-limit", "delivery-limit"),
		failing(c.onLiveQueues(stuck, costOfDrop, "delivery-limit", "5")).If(poison && !c.onlyClassic()),
		c.onLiveQueues([]string{"reordered"}, "a message that fails more often is dropped or dead-lettered", "delivery-limit", "20").
			Given("redelivery").If(!poison && slices.ContainsFunc(c.queues, func(q *queue) bool { return c.RequeuesToBack(q.name) })),
		failing(models.Mitigation(stuck, costOfDrop, "consumer.requeue=false")).If(poison),
		models.Mitigation(loss, "without a delivery limit, a message that always fails is redelivered for ever", "consumer.requeue=true").
			Noting("A dead letter exchange would keep the rejected messages without retrying them.").Given("retention").
			If(!poison && cfg.AnyConsumer(func(g models.ConsumerGroup) bool { return g.FailPPM > 0 })),
		inTime(10),
		inTime(1),
		c.longerConsumerTimeout(slices.Concat(stuck, loss)).Given(timeout),

		c.onLiveQueues(models.AgainstWrites, "the backlog grows on disk instead", "queue-mode", "lazy").
			Given("memory-alarm").Outlasting().If(c.onlyClassic() && !cfg.Set.AtLeast("3.12")),
		models.Mitigation(models.AgainstWrites, "less memory is left for the page cache and for garbage collection", "broker.vm_memory_high_watermark=0.6").
			Given("memory-alarm").Outlasting().Last().If(c.lowWatermark()),
		keepAlive,
		confirmedDeadLetters.If(!c.onlyClassic()),
		confirmedDeadLetters.Plus(c.quorumQueues(loss)).If(c.anyQueue(isType("classic"))),
	}
}

// durableExchanges returns the Cure for exchanges that a restart has removed.
func (c *Cluster) durableExchanges(against []string) models.Cure {
	var all []string
	for _, x := range c.exchanges() {
		all = append(all, strconv.Quote(x.Name+":"+x.Type))
	}
	m := models.Mitigation(against, "the exchanges and their bindings are written to disk", "exchanges=["+strings.Join(all, ", ")+"]")
	m.Action = i18n.T("declaring the exchanges as durable")
	return m.Given(ruleExchangeGone.ID).Noting("An existing exchange has to be deleted and declared again, with its bindings.")
}

// lowWatermark reports whether the memory watermark is a fraction below 0.6, the default since 4.0.
func (c *Cluster) lowWatermark() bool {
	thousandths, ok := models.ParseMilli(c.cfg.Set.Str(models.Broker, "vm_memory_high_watermark"))
	return ok && thousandths < 600
}

// longerMaxAge returns a Cure that keeps the segments of streams ten times as long.
func (c *Cluster) longerMaxAge() models.Cure {
	for i := range c.cfg.Streams {
		if age := streamMaxAge(c.cfg.Set.ForStream(&c.cfg.Streams[i])); age != "" {
			unit := len(age) - 1
			return models.Mitigation([]string{"lost", "skipped"}, costOfStream, "policy.max-age="+age[:unit]+"0"+age[unit:]).
				Noting(onePolicy).Outlasting().If(c.cfg.KeepsUp())
		}
	}
	return models.Cure{ID: "max-age"}
}

// shorterHeartbeat returns the Cure for clients that wait on a dead connection.
func (c *Cluster) shorterHeartbeat() models.Cure {
	seconds := c.cfg.Set.Int(models.Broker, "heartbeat")
	return models.Mitigation(append([]string{"read_availability"}, models.AgainstDowntime...), costOfHeartbeat, "broker.heartbeat=10").Detecting(30*sim.Second).
		Given("broker.heartbeat", "producer.heartbeat", "consumer.heartbeat", "dead-connection").If(seconds > 10 || seconds == 0).
		Noting("Check first that no consumer blocks its connection's thread for 20 s, as a slow handler does in pika or php-amqplib.").
		Noting("Some client libraries ignore the broker's value, and need the same setting themselves.")
}

// otherNodes returns the Cure for clients that connect to only one node of a cluster.
func (c *Cluster) otherNodes() models.Cure {
	m := models.Mitigation(models.AgainstDowntime, "clients need the addresses of all nodes, or a load balancer").Named("stay")
	if slices.ContainsFunc(c.cfg.Streams, func(s models.Stream) bool {
		return slices.ContainsFunc(s.Producers, func(g models.ProducerGroup) bool { return g.Stay })
	}) {
		m.Set = append(m.Set, "producer.stay=false")
	}
	if c.cfg.AnyConsumer(func(g models.ConsumerGroup) bool { return g.Stay }) {
		m.Set = append(m.Set, "consumer.stay=false")
	}
	return m.If(len(c.nodes) > 1)
}

// higherPrefetch returns the Cure for consumers that wait for a round trip before each few messages.
func (c *Cluster) higherPrefetch(against []string) models.Cure {
	return models.Mitigation(against, "a slow or failed consumer holds more messages back", "consumer.prefetch=100").Given("consumer.prefetch").
		If(!c.cfg.AnyConsumer(func(g models.ConsumerGroup) bool { return c.prefetchOf(g) == 0 || c.prefetchOf(g) >= 100 }))
}

// onlyDiskAlarm reports whether a node has raised a disk alarm in a run in which no node or queue has failed.
func (c *Cluster) onlyDiskAlarm() (alarmed bool) {
	for _, e := range c.w.Trace.Events {
		if (e.Kind == "process-died" || e.Kind == "host-down" || e.Kind == "process-paused" || e.Kind == "node-down") && slices.Contains(c.servers, e.Host) {
			return false
		}
		alarmed = alarmed || (e.Kind == "alarm-set" && e.Text == "disk")
	}
	return alarmed
}

// clusterMitigations are against the failure of nodes and of the network.
func (c *Cluster) clusterMitigations() []models.Cure {
	cfg, loss, down, failure := c.cfg, models.AgainstLoss, models.AgainstDowntime, models.AgainstFailure
	nodes, classic := cfg.Set.Int(models.Topology, "nodes"), c.onlyClassic()
	mirrored := c.anyQueue(func(set *models.Resolved) bool { return set.IsSet(models.Policy, "ha-mode") })
	threeNodes := models.Mitigation(failure, costOfNodes, "nodes=3").Named("servers").If(nodes < 3)
	quorum := c.quorumQueues(failure)
	if c.onlyDiskAlarm() { // it blocks quorum queues too, unless the full disk crashes their node
		quorum.Against = loss
	}
	upgrade := c.upgradeForQuorum()
	outdated := len(upgrade.Set) > 0
	members := func(n int64) models.Cure {
		return cfg.Raise(down, "every message is replicated to more nodes", models.Queue, "x-quorum-initial-group-size", n).For("no-majority").If(!classic)
	}
	pauseMinority := func(against ...string) models.Cure {
		m := models.Mitigation(against, "nodes in a minority stop serving their clients", "broker.cluster_partition_handling=pause_minority")
		if nodes%2 == 0 {
			m = m.Noting("Use an odd number of nodes: a split into equal halves pauses all of them.") // partitions.md
		}
		return m.Named("partition-handling").If(nodes >= 3 && !cfg.Set.Bool(models.Broker, "khepri_db"))
	}
	automatic := models.Mitigation(failure, "the queue is blocked while a mirror synchronises", "policy.ha-sync-mode=automatic").
		Named("mirrors").Noting(onePolicy).If(mirrored)
	tickTime := int64(20)
	if cfg.Set.Int(models.Broker, "net_ticktime") <= tickTime { // it has been lowered already
		tickTime = 10
	}
	anyTicks := cfg.ShorterTimeout(down, "a node that pauses for longer than net_ticktime can split the cluster",
		models.Broker, "net_ticktime", tickTime).Noting("Set the same net_ticktime on all nodes."). // nettick.md
		Detecting(sim.Time(tickTime) * sim.Second * 5 / 4)
	ticks := anyTicks.If(!mirrored) // their split loses messages at the next restart, even with pause_minority
	heartbeat, roam := c.shorterHeartbeat(), c.otherNodes()
	interrupt := interruptPublish()
	return []models.Cure{
		interrupt.Given("producer.interrupt_blocked_publish"),
		models.Mitigation(down, "a node in a minority goes on confirming messages for its classic queues", "broker.cluster_partition_handling=ignore").
			Named("partition-handling").Given(ruleHeldConfirms.ID).If(cfg.Set.Bool(models.Broker, "khepri_db")), // Mnesia would split
		cfg.ThirdZone(),
		threeNodes.If(mirrored || !classic),
		automatic.Given("policy.ha-sync-mode", "policy.ha-promote-on-failure", "unsynced-mirror-promoted"),
		heartbeat.If(cfg.Set.Int(models.Broker, "heartbeat") > 60),                                               // an upgrade would lower it too
		pauseMinority("lost").Given("cluster_partition_handling=ignore").If(mirrored && !cfg.Set.AtLeast("3.8")), // quorum queues would need an upgrade
		quorum.Plus(upgrade).If(nodes >= 3 && outdated),
		quorum.If(nodes >= 3),
		threeNodes.Plus(quorum, upgrade).If(classic && outdated),
		threeNodes.Plus(quorum).If(len(quorum.Set) > 0),
		members(3).If(nodes >= 3 && c.anyQueue(func(set *models.Resolved) bool { return set.IsSet(models.Queue, "x-quorum-initial-group-size") })),
		members(5).If(nodes >= 5),
		models.Mitigation(down, costOfNodes, "nodes=5").Named("servers").Noting(models.IndependentServers).Plus(members(5)).Given("no-majority").
			If(!classic && nodes < 5 && !blocker.WasShutDown(c.w)),
		models.Mitigation(loss, costOfReturns, "producer.mandatory=true").Given("acked-while-home-down"),

		models.Mitigation(loss, "version 1 is slower, and RabbitMQ 4.0 no longer has it", "queue.x-queue-version=1").
			Given("x-queue-version: 2").If(!cfg.Set.AtLeast("3.13")),

		automatic,
		models.Mitigation(loss, "the queue stays down until its master returns; if it never does, all messages are lost", // ha.md
			"policy.ha-promote-on-failure=when-synced").Noting(onePolicy).If(mirrored),
		pauseMinority("lost", "skipped", "duplicates"),
		pauseMinority(models.AgainstReads...).Given("split-brain"),
		pauseMinority(models.AgainstSplit...).For("stuck"),
		// Mirrored queues accept messages on both sides, and autoheal discards those of one (partitions.md).
		// A running cluster can have policies that no file shows, so it never replaces a mode that pauses one side.
		models.Mitigation(nil,
			"after a split, the nodes of one side restart and lose their transient messages; they also discard the acknowledged messages of mirrored queues",
			"broker.cluster_partition_handling=autoheal").Named("partition-handling").Given("stuck").
			Noting("Check first with rabbitmqctl list_policies that no virtual host has a policy with ha-mode.").
			If(nodes > 1 && !mirrored && cfg.Set.Str(models.Broker, "cluster_partition_handling") == "ignore" && !cfg.Set.Bool(models.Broker, "khepri_db")),
		models.Mitigation(failure, "every message is copied to every node",
			"policy.ha-mode=all", "policy.ha-sync-mode=automatic").Named("mirrors").Noting(onePolicy).If(classic && !mirrored && !cfg.Set.AtLeast("3.8")),

		ticks,
		cfg.ShorterTimeout(models.AgainstReads, costOfHeartbeat, models.ConsumerSection, "heartbeat", 10).
			If(cfg.Highest(models.ConsumerSection, "heartbeat") != cfg.Set.Int(models.Broker, "heartbeat")), // it has a value of its own
		models.Mitigation(models.AgainstReads, costOfHeartbeat, "consumer.heartbeat=10").Given("consumer.heartbeat").
			If(cfg.Highest(models.ConsumerSection, "heartbeat") == 0),
		heartbeat,
		heartbeat.Plus(interrupt).Whole(),
		roam,
		roam.Plus(heartbeat),
		ticks.Plus(heartbeat).Named(heartbeat.ID), // the same fix as the next, for another cause
		heartbeat.Plus(ticks),
		// Its clients then move to the majority, and the nodes rejoin when the network heals.
		pauseMinority(down...).Plus(ticks).For("rabbitmq.minority-keeps-running"),
		quorum.Plus(pauseMinority(), anyTicks).If(mirrored && nodes >= 3),
		models.Mitigation(models.AgainstReads, costOfHeartbeat, "consumer.heartbeat=5").Given("consumer.heartbeat").
			If(cfg.Highest(models.ConsumerSection, "heartbeat") > 5),
	}
}

// clientMitigations are against consumers that hold too many messages.
func (c *Cluster) clientMitigations() []models.Cure {
	slow := []string{"peak_lag", "read_availability"}
	return []models.Cure{
		c.prefetch(append([]string{"duplicates"}, slow...), 20).For("duplicates", "slow-consumer"),
		c.prefetch(slow, 1).Given("consumer.prefetch"),
	}
}
