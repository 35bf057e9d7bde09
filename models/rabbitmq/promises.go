package rabbitmq

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rabbitmq/channel"
	"github.com/mqsim/mqsim/models/rabbitmq/client"
	"github.com/mqsim/mqsim/models/rabbitmq/stats"
	"github.com/mqsim/mqsim/sim"
)

// terms are the settings that decide what a configuration promises: the weakest over all its queues,
// producers and consumers, and over every policy that was in force at any time of the run.
type terms struct {
	confirms     bool // every producer waits for confirms
	vhostDown    bool // a message store could not write
	drained      bool // a node is in maintenance mode at the end, and a consumer may have no other
	givenUp      bool // the process of some queue crashed too often
	mandatory    bool // every producer publishes with the mandatory flag
	persistent   bool // every message is persistent and every queue durable
	weak         string
	transient    string // the setting by which some queue is not durable
	single       bool   // some queue has one copy
	quorum       bool   // some queue is a quorum queue
	stream       bool   // some queue is a stream
	limit        bool   // with a delivery limit
	mirrored     bool   // some queue has mirrors
	always       bool   // ha-promote-on-failure=always for some mirrored queue
	forced       bool   // an operator has run force_boot
	promoted     bool   // a mirror has been promoted, or nothing has run yet
	noGuard      bool   // the version confirms in a minority
	inFlight     bool   // the version acknowledges what was in flight to a queue whose node died
	dropAck      bool   // the version acknowledges what it drops while a queue's home is down
	partitions   string
	split        bool           // there were two databases
	parted       bool           // there were, or nothing has run yet
	unpaused     bool           // see stats.Stats
	division     stats.Division // the split that lasts, or could if nothing has run yet
	bootedAlone  bool           // a paused node was restarted, and met its peers only later
	syncs        bool           // a confirm of a persistent message follows its sync
	version2     bool           // some queue has storage version 2
	limited      string         // the settings by which some queue drops messages
	leaves       []deletion
	nodeDown     bool   // some node has stopped or was cut off and no queue has deleted itself, or nothing has run yet
	nodeLost     bool   // some node is down now, or has lost its disk
	dead         string // the one by which it gives them away
	unsure       bool   // without waiting for confirms
	deleted      bool   // an operator deleted a queue
	removed      bool   // an operator removed a node
	autoAck      bool
	before       bool
	requeues     bool // a consumer fails to process messages and requeues them
	shared       bool // several groups consume one stream
	resend       bool
	several      bool   // a stream has several consumers
	rejects      bool   // some queue, of any stream, has x-overflow=reject-publish
	fanout       bool   // some message is routed to several queues
	streamOffset string // an x-stream-offset other than first
}

func (c *Cluster) terms() terms { return c.termsOf(-1) }

// termsOf returns the terms of one stream, or with -1 of all.
func (c *Cluster) termsOf(only int) terms {
	t := terms{confirms: true, mandatory: true, persistent: true, syncs: !c.cfg.Set.AtLeast("3.13"), deleted: c.deleted, removed: c.removed}
	t.noGuard = c.cfg.Set.Quirk("no-confirm-guard")
	ran := c.w.Now() > 0 // else the table shows what could happen
	t.split = c.stats.Splits > 0
	t.parted = t.split || !ran
	t.division, t.unpaused = c.stats.Division, c.stats.Unpaused || !ran
	if !ran {
		t.division = stats.Division{Detected: true, Blip: true}
	}
	t.division.Blip = t.division.Blip && c.cfg.Set.Quirk("blip-stays-partitioned")
	t.bootedAlone = t.split && slices.ContainsFunc(c.servers, c.bootedWhilePaused)
	t.forced = slices.ContainsFunc(c.w.Trace.Events, func(e sim.DomainEvent) bool { return e.Kind == "operation-start" && e.Text == "force-boot" })
	t.promoted = !ran || slices.ContainsFunc(c.w.Trace.Events, func(e sim.DomainEvent) bool { return e.Kind == "promoted" })
	t.inFlight = c.cfg.Set.Quirk("ack-in-flight")
	t.dropAck = c.cfg.Set.Quirk("drop-and-ack")
	if !c.cfg.Set.Bool(models.Broker, "khepri_db") { // without effect there: nothing diverges
		t.partitions = c.cfg.Set.Str(models.Broker, "cluster_partition_handling")
	}
	t.rejects = c.anyQueue(func(set *models.Resolved) bool { return set.Str(models.Queue, "x-overflow") == "reject-publish" })
	for i := range c.cfg.Streams {
		if only >= 0 && i != only {
			continue
		}
		s := &c.cfg.Streams[i]
		r := c.cfg.Set.ForStream(s)
		if !r.Bool(models.Queue, "durable") {
			t.persistent, t.transient, t.weak = false, "durable: false", "durable: false"
		} else if r.Bool(models.Queue, "exclusive") { // the broker ignores durable then
			t.persistent, t.transient, t.weak = false, "exclusive", "exclusive"
		}
		t.limits(c, s, c.PartitionName(i, 0), r)
		if r.Str(models.Queue, "x-queue-type") == "quorum" {
			t.quorum = true
			t.limit = t.limit || c.limitsReturns(c.PartitionName(i, 0), r)
		} else if r.Str(models.Queue, "x-queue-type") == "stream" {
			t.streams(r)
		} else {
			t.version2 = t.version2 || queueVersion(r) == 2
			t.policies(c, i)
		}
		for g := range s.Producers {
			p := r.With(models.ProducerSection, s.Producers[g].Settings)
			t.confirms = t.confirms && (p.Bool(models.ProducerSection, "confirms") || p.Bool(models.ProducerSection, "tx")) && s.Producers[g].Send != models.OneWay
			t.fanout = t.fanout || len(s.Producers[g].To) > 0 || p.IsSet(models.ProducerSection, "exchange")
			t.mandatory = t.mandatory && p.Bool(models.ProducerSection, "mandatory")
			t.resend = t.resend || s.Producers[g].Resend != models.ResendNever
			// Quorum queues and streams persist every message.
			toClassic := isType("classic")(r) || ((only < 0 || t.fanout || p.IsSet(models.ProducerSection, "routing_key")) && c.anyQueue(isType("classic")))
			if toClassic && p.Int(models.ProducerSection, "delivery_mode") != 2 {
				t.persistent, t.weak = false, cmp.Or(t.weak, "delivery_mode: 1")
			}
		}
		group := ""
		for g := range s.Consumers {
			k := &s.Consumers[g]
			if own := r.With(models.ConsumerSection, k.Settings); own.IsSet(models.ConsumerSection, "x-stream-offset") {
				t.streamOffset = cmp.Or(t.streamOffset, strings.TrimPrefix(own.Str(models.ConsumerSection, "x-stream-offset"), "first"))
			}
			t.requeues = t.requeues || (k.Fails() && r.With(models.ConsumerSection, k.Settings).Bool(models.ConsumerSection, "requeue"))
			t.autoAck = t.autoAck || k.Ack == models.AckAuto
			t.before = t.before || k.Ack == models.AckBefore
			t.several = t.several || k.Count > 1 || g > 0
			t.shared = t.shared || (g > 0 && (k.Group != group || group == "new") && r.Str(models.Queue, "x-queue-type") != "stream")
			group = k.Group
		}
	}
	t.vhostDown = c.vhostDown()
	t.drained = slices.ContainsFunc(c.nodes, func(s *server) bool { return s.up() && s.serving().Drained() }) &&
		!slices.ContainsFunc(c.nodes, func(s *server) bool { return s.up() && !s.serving().Drained() })
	t.nodeLost = ran && slices.ContainsFunc(c.nodes, func(s *server) bool { return !s.up() || s.host.Disk(0).Stats.Wiped > 0 })
	t.givenUp = slices.ContainsFunc(c.queues, c.givenUp)
	t.deletions(c)
	deletedItself := slices.ContainsFunc(t.leaves, func(d deletion) bool {
		return d.how == whyDeleted[stats.AutoDeleted] || d.how == whyDeleted[stats.Unused]
	})
	t.nodeDown = !ran || (!deletedItself && slices.ContainsFunc(c.w.Trace.Events, func(e sim.DomainEvent) bool {
		return e.Kind == "node-down" || e.Kind == "node-paused" || ((e.Kind == "process-died" || e.Kind == "host-down") && slices.Contains(c.servers, e.Host))
	}))
	return t
}

// policies adds what the policies that ever matched a queue of the stream allow.
func (t *terms) policies(c *Cluster, stream int) {
	for _, q := range c.queues[c.first[stream]:][:c.Partitions(stream)] {
		mirrored := false
		for i := range c.policies {
			p := &c.policies[i]
			if !p.mirrors() || !c.matches(p, q.name) {
				continue
			}
			mirrored = true
			t.always = t.always || p.get("ha-promote-on-failure") != "when-synced"
		}
		t.mirrored = t.mirrored || mirrored
		t.single = t.single || !mirrored
	}
}

// mirrors reports whether the policy gives a classic queue mirrors.
func (p *policy) mirrors() bool {
	mode := p.get("ha-mode")
	return mode != "" && (mode != "exactly" || p.get("ha-params") != "1")
}

// mirrors reports whether any policy of the run gives a classic queue mirrors.
func (c *Cluster) mirrors(queue string) bool {
	return slices.ContainsFunc(c.policies, func(p policy) bool { return p.mirrors() && c.matches(&p, queue) })
}

// Promises is the promise table of the configuration: the first line that holds for a message counts.
func (c *Cluster) Promises() []models.Promise { return c.promises(c.terms()) }

// PromisesOf is the table of one stream, unless it has a dead letter exchange.
func (c *Cluster) PromisesOf(stream int) []models.Promise {
	if t := c.termsOf(stream); t.dead == "" {
		return c.promises(t)
	}
	return nil
}

func (c *Cluster) promises(t terms) []models.Promise {
	var out models.Promised
	t.consumption(&out)
	t.confirmation(&out)
	t.routing(&out)
	t.limitation(&out)
	t.crashes(&out)
	t.guard(&out)
	c.merge(&t, &out)
	t.mirrors(&out)
	t.quorums(&out)
	t.logs(&out)
	t.splits(&out)
	c.damage(&t, &out)
	t.oneOfSeveral(&out)
	t.rest(&out)
	c.lostMetadata(&out)
	c.allowRefusedLog(&out)
	return out
}

// damage: what classic queues do with rotten bytes.
func (c *Cluster) damage(t *terms, out *models.Promised) {
	if (!t.single && !t.mirrored) || !slices.ContainsFunc(c.nodes, func(s *server) bool { return s.host.Disk(0).Stats.Damaged > 0 }) {
		return
	}
	out.Add(models.Defect("rabbit_msg_file", "rabbit_msg_file.erl, rabbit_msg_store.erl",
		"The message store has no checksums, so corrupt messages are delivered unchanged."), "corrupted")
	if t.version2 {
		out.Add(models.Defect("x-queue-version: 2", "rabbit_classic_queue_index_v2.erl, recover_segments",
			"A segment file with a corrupt header is deleted at startup, with all its messages.", "corrupted-on-disk"), "corrupted-on-disk")
	}
	if t.single && !t.quorum && !t.stream {
		out.Add(models.Allow(models.Circumstance("an unreplicated classic queue"), "clustering.md",
			"A fault damaged the files of the queue's only replica.", models.OneCopy), "corrupted-on-disk")
	}
}

// everywhere are the causes by which a message can vanish that no replica was bound to keep.
var everywhere = []string{"process-buffer", "unreplicated-tail", "unsynced-page-cache", "truncated-by-new-leader", "stranded"}

// afterEarlyAck are the causes that a message may show once it was acknowledged early: the queue has let go of it, and
// whatever removes its bytes later names the cause.
var afterEarlyAck = append(slices.Clone(everywhere), "discarded-after-partition", "unsynced-mirror-promoted", "disk-lost")

// confirmation: what nobody promised to keep.
func (t *terms) confirmation(out *models.Promised) {
	if !t.confirms && !t.persistent {
		out.Add(models.Allow(t.weak, "persistence-conf.md",
			"The queue held the messages only as transient ones, which do not survive a restart of its node.", stats.Transient), "process-buffer")
	}
	if !t.confirms && t.dropAck {
		out.Add(models.Allow("confirms: false", "confirms.md",
			"Before 3.11, a queue is removed from routing while its node is down, so its messages are dropped. Confirms alone would not reveal that; with mandatory they would be returned.",
			"confirms: false"), "acked-while-home-down")
	}
	if !t.confirms {
		causes := append(slices.Clone(everywhere), "acked-while-home-down", "unsynced-mirror-promoted", "discarded-after-partition")
		if t.mandatory { // it is returned to a producer that no longer asks
			causes = append(causes, "unroutable")
		}
		out.Add(models.Allow("confirms: false", "confirms.md",
			"Without publisher confirms, the publisher cannot detect message loss. Messages that a node has not written to disk when it fails, and those sent to it afterwards, are silently lost.",
			"confirms: false"), causes...)
	}
	if !t.persistent {
		why := i18n.Msg("Transient messages are confirmed on receipt and do not survive a restart of their node.")
		if t.transient == "exclusive" {
			why = "An exclusive queue is never durable. It confirms messages on receipt, and is deleted with them when its node goes down."
		} else if t.transient != "" && !t.single {
			why = "A non-durable queue confirms messages on receipt, and loses them when its master goes down and no mirror has them."
		} else if t.transient != "" {
			why = "A non-durable queue confirms messages on receipt, and is deleted with them when its node goes down."
		}
		out.Add(models.Allow(t.weak, "confirms.md, persistence-conf.md", why), everywhere...)
		if t.transient != "" && t.nodeDown {
			out.Add(models.Allow(t.transient, "rabbit_amqqueue:on_node_down",
				"A non-durable queue is deleted when its node goes down. Until it is declared again, messages are "+
					"unroutable and are dropped without an error."), "unroutable")
		}
	}
	if t.version2 {
		line := models.Allow("x-queue-version: 2", "rabbit_classic_queue_index_v2.erl, sync",
			"Classic queues v2 confirm a message without an fsync of the queue's index and store, so the "+
				"message or its index entry can be lost in a power failure.")
		out.Add(line, "unsynced-page-cache")
		out.Add(line.Given(models.Unsynced), "stranded") // the body survived without its index entry
	}
	if !t.syncs && (t.single || t.mirrored) { // quorum queues sync their write-ahead log
		out.Add(models.Allow("3.13", "PR 8507",
			"Since 3.13, the shared message store is not fsynced before a confirm."), "unsynced-page-cache")
	}
}

// consumption: what was acknowledged before it was processed.
func (t *terms) consumption(out *models.Promised) {
	if t.autoAck {
		out.Add(models.Allow("ack: auto", "confirms.md, Delivery Acknowledgement Modes",
			"With automatic acknowledgement the broker deletes a message as soon as it sends it, so "+
				"messages that the consumer does not finish processing are lost.",
			"ack: auto"), afterEarlyAck...)
	}
	if t.before {
		out.Add(models.Allow("ack: before", "confirms.md, Consumer Acknowledgements",
			"A message that is acknowledged before it is processed is lost if the consumer then fails, which "+
				"gives at-most-once delivery.",
			"ack: before"), afterEarlyAck...)
	}
	out.Add(models.Allow("consumer_cancel_notify: false", "consumer-cancel.md",
		"The consumer was cancelled when its queue became unavailable. A client that does not support "+
			"consumer cancel notifications is not notified and waits indefinitely.",
		channel.Unheard), "skipped")
	if t.shared {
		out.Add(models.Allow(models.Circumstance("one queue for several groups"), "consumers.md",
			"Consumers of one queue compete for its messages. RabbitMQ has no consumer groups.",
			models.TakenByRival), "skipped")
	}
	if t.fanout {
		out.Add(models.Allow(models.Circumstance("one message in several queues"), "publishers.md",
			"The exchange routed each message to several queues, and the group consumes from more than one of them.",
			models.OtherQueue), "duplicate")
	}
	resent := i18n.T("The application resent messages as long as they were not confirmed, and the broker stored every copy that reached the queue.")
	if t.fanout && t.rejects {
		resent = i18n.Textf("%s A message is nacked if one of its queues is full, although the other queues keep it.", resent)
	}
	out.Add(allowf("resend", "reliability.md", resent, models.StoredTwice, models.Resent), "duplicate")
	if t.split {
		both := models.Allow(models.Circumstance("split brain"), "partitions.md",
			"Both sides of the network partition kept a copy of the queue, and each delivered these messages.")
		out.Add(both.Given(models.StoredTwice, beforeRejoin), "duplicate")
		if t.mirrored && t.partitions == "ignore" { // a promoted mirror flags its messages as redelivered
			out.Add(both.Given(models.Redelivered, models.AfterPartition, beforeRejoin), "duplicate")
		}
	}
	if t.quorum || t.single || t.mirrored { // a stream requeues nothing
		out.Add(models.Allow("ack: after", "confirms.md, Automatic Requeueing",
			"The queue had not recorded the consumer's acknowledgement when the channel closed or was cut off, or the queue restarted or failed over, "+
				"so it delivered the message again."), "duplicate")
	}
	requeued := models.Allow(models.Circumstance("redelivery"), "queues.md, Message Ordering",
		"These messages were requeued, and were delivered again after later ones.")
	out.Add(requeued.Given(models.Redelivered), "reordered")
	if t.dead != "" && t.limitedBy("requeue") != "" {
		requeued = models.Allow(t.dead, "dlx.md",
			"These messages failed and were dead-lettered, and came back to the consumers after later ones.")
	}
	out.Add(requeued.Given(models.ProcessingFailed), "reordered")
	if t.resend {
		out.Add(models.Allow("resend", "workload",
			"The application resends a failed message after later messages have been sent.", models.Resent), "reordered")
	}
	order := models.Allow(models.Circumstance("a new channel or a failover"), "queues.md, Message Ordering",
		"Order is preserved only for messages published on one channel to one queue, and only on first "+
			"delivery. Requeueing and failover reorder messages.")
	if t.several {
		order = models.Allow(models.Circumstance("several consumers"), "queues.md, Message Ordering",
			"The queue deals its messages to several consumers, which finish them independently of each other.")
	}
	out.Add(order, "reordered")
}

// routing: what was acknowledged because no queue matched.
func (t *terms) routing(out *models.Promised) {
	if t.inFlight {
		out.Add(models.Defect("ack-in-flight", "PR 1893",
			"Up to 3.7, messages to a queue whose last process dies or is down are confirmed, although they "+
				"were not stored.",
			"ack-in-flight"), "acked-while-home-down", "skipped")
	}
	if t.dropAck {
		out.Add(models.Defect("drop-and-ack", "rabbit_amqqueue:on_node_down, PR 4563",
			"Before 3.11, a queue is removed from routing while its node is down, so messages are confirmed but "+
				"dropped. With mandatory they would be returned.",
			"drop-and-ack"), "acked-while-home-down", "skipped")
	}
	for _, d := range t.leaves {
		why := i18n.Textf("%s, and so were its bindings. Until it is declared again, messages are dropped without an error.", d.how)
		if d.by == "auto-delete" || strings.Contains(d.by, "expires") {
			why = i18n.Textf("%s A consumer does that with `declare: reconnect`.", why)
		}
		out.Add(allowf(d.by, "queues.md", why), "unroutable")
		out.Add(d.allow("rabbit_channel.erl", "%s, and the messages in flight to it were confirmed."), "process-buffer")
	}
	out.Add(models.Allow("mandatory: false", "publishers.md",
		"A message that matches no binding is dropped without an error, even with publisher confirms. With the mandatory flag, it would "+
			"be returned to the publisher first."), "unroutable")
	if t.inFlight && t.mandatory {
		out.Add(models.Defect("ack-in-flight", "rabbit_channel.erl, 3.7",
			"A mandatory message is returned if the queue process dies before it reports receipt to the "+
				"channel, even though the queue may have stored the message."), "phantom")
	}
	if t.removed {
		line := models.Allow("forget-node", "clustering.md, rabbit_amqqueue:forget_all_durable",
			"When a node is removed from the cluster, its queues are deleted or fall back to an outdated "+
				"mirror.")
		out.Add(line, "stranded", "unreplicated-tail", "discarded-after-partition")
		if t.mirrored || !t.single { // else the disk took the only replica along
			out.Add(line, "disk-lost")
		}
	}
}

// crashes: what stays down on a node that runs.
func (t *terms) crashes(out *models.Promised) {
	if t.vhostDown {
		out.Add(models.Allow("vhost_restart_strategy=continue", "rabbit_vhost_sup_wrapper.erl, rabbit_vhost_sup_sup.erl",
			"When a message store cannot write, its virtual host stops on that node. The node's classic queues "+
				"are unavailable until it is restarted."), "stuck", "skipped", "stranded")
	}
	if t.givenUp {
		out.Add(models.Allow("amqqueue_max_restart_intensity", "rabbit_amqqueue_sup.erl",
			"A queue process that crashes six times within 10 s stays down until its node is restarted."), "stuck", "skipped", "stranded")
	}
}

// guard: what a minority confirmed.
func (t *terms) guard(out *models.Promised) {
	if t.noGuard && t.mirrored {
		out.Add(models.Defect("no-confirm-guard", "5d339c4f90",
			"Before 3.3.5, a node in the minority kept confirming messages until it paused, without waiting "+
				"for its unreachable mirrors.",
			"no-confirm-guard"), "discarded-after-partition", "truncated-by-new-leader", "unreplicated-tail", "stranded")
	}
}

// mirrors: whose copy becomes the queue.
func (t *terms) mirrors(out *models.Promised) {
	if t.mirrored && t.forced && !t.parted {
		out.Add(models.Allow("force_boot", "clustering.md",
			"force_boot started a node from its outdated copy of the queue, and the node that had stopped last discards its newer messages when it rejoins."),
			"discarded-after-partition", "stranded")
	}
	if t.mirrored && t.always && !t.promoted {
		out.Add(models.Allow(models.Circumstance("no mirror left"), "ha.md",
			"No mirror could take over, so the queue is unavailable while its master is down."), "stranded")
	}
	if t.mirrored && t.always {
		promotion := models.Allow("ha-promote-on-failure=always", "rabbit_mirror_queue_misc:remove_from_queue, ha.md",
			"The oldest mirror is promoted even if it is not synchronised, and the old master discards its messages when it rejoins.")
		if t.split && t.partitions == "ignore" { // what a running node has kept is from its own side of the split
			out.Add(promotion.Given(models.KeepersDown), "stranded")
			out.Add(ignoredSplit().Given(beforeRejoin), "stranded")
		}
		causes := []string{"unsynced-mirror-promoted", "stranded"}
		if !t.parted { // the masters failed in quick succession
			causes = append(causes, "discarded-after-partition")
		}
		out.Add(promotion, causes...)
	}
	if t.mirrored && !t.always {
		out.Add(models.Allow("ha-promote-on-failure=when-synced", "ha.md",
			"Without a synchronised mirror, the queue is unavailable until its old master returns."), "stranded")
	}
	if t.mirrored {
		out.Add(models.Allow(models.Circumstance("no mirror left"), "ha.md, rabbit_mirror_queue_master.erl",
			"A confirm waits only for running mirrors. No mirror was running, so the only replica was on "+
				"the master's disk.",
			models.OneCopy), "disk-lost")
		out.Add(models.Allow(models.Circumstance("loss of the master's disk"), "rabbit_amqqueue:recover, rabbit_mirror_queue_slave:init",
			"When all nodes restart together, the queue recovers from the master recorded in the metadata, "+
				"whose disk was empty. Mirrors discard their own messages when they join that master.",
			models.DiskGone, models.MoreCopies), "disk-lost")
	}
	if t.single {
		out.Add(models.Allow(models.Circumstance("an unreplicated classic queue"), "clustering.md",
			"The queue's only replica was lost with its node's disk."), "disk-lost")
		out.Add(models.Allow(models.Circumstance("an unreplicated classic queue"), "clustering.md",
			"The queue is hosted on one node and is unavailable while that node is down."), "stranded")
	}
}

// ignoredSplit allows the loss of what the losing side of a split cluster has accepted.
func ignoredSplit() models.Promise {
	return models.Allow("cluster_partition_handling=ignore", "partitions.md",
		"Both sides of the network partition have a master and accept messages. The side that is restarted "+
			"afterwards discards the contents of its mirrored queues.")
}

// allowAutoheal allows the loss of what the side that autoheal restarts has accepted.
func allowAutoheal() models.Promise {
	return models.Allow("cluster_partition_handling=autoheal", "partitions.md, rabbit_autoheal",
		"After the network partition heals, the side with fewer client connections (in a tie, with fewer "+
			"nodes) restarts and discards the messages that it accepted in the meantime.")
}

func isAutohealRestart(e sim.DomainEvent) bool {
	return e.Kind == "node-paused" && strings.HasPrefix(e.Text, "autoheal: ")
}

// bootedWhilePaused reports whether a node's process ended in a pause, and the node has lost no peer since.
func (c *Cluster) bootedWhilePaused(node *sim.Host) bool {
	paused, restarted := false, false
	for _, e := range c.w.Trace.Events {
		switch {
		case e.Host != node:
		case e.Kind == "node-paused" || e.Kind == "node-resumed":
			paused, restarted = e.Kind == "node-paused", false
		case (e.Kind == "process-died" && e.Part == "") || e.Kind == "host-down":
			paused, restarted = false, restarted || paused
		case e.Kind == "node-down": // it had rejoined
			restarted = false
		}
	}
	return restarted
}

// merge allows what follows when the record of one side's master replaces that of the other's.
func (c *Cluster) merge(t *terms, out *models.Promised) {
	if !t.split || !t.mirrored {
		return
	}

	// The first line that applies gives the cause, and a side that autoheal restarts loses its messages with or without a merge.
	if t.partitions == "autoheal" && slices.ContainsFunc(c.w.Trace.Events, isAutohealRestart) {
		out.Add(allowAutoheal().Given(beforeRejoin), "unreplicated-tail")
	}

	line := models.Allow("cluster_partition_handling="+t.partitions, "mnesia_schema:do_merge_schema",
		"A node started while the cluster was split, so one side's queue records replaced the other's. "+
			"The other side's master keeps its consumers and its messages, but no publish or new consumer reaches it.")
	out.Add(line.Given(stats.Replaced), "stranded", "unreplicated-tail", "truncated-by-new-leader")
	out.Add(line.Given(mergedSides), "unreplicated-tail", "truncated-by-new-leader") // the replica gave way, or restarted first
	out.Add(line.Given(replacedMaster), "skipped")
	if t.division.Merged || slices.ContainsFunc(c.queues, c.hasReplacedReplica) {
		t.allowLastingSplit(out, line)
	}
}

// allowLastingSplit adds a line for a cluster that is still split, and for the messages on a side without consumers.
func (t *terms) allowLastingSplit(out *models.Promised, line models.Promise) {
	out.Add(line, "stuck")
	out.Add(line.Given(unreadSide, models.NotReached), "skipped")
}

// splits: who is right after a partition.
func (t *terms) splits(out *models.Promised) {
	if t.mirrored && t.partitions == "pause_minority" {
		out.Add(models.Defect("#2175", "mnesia_controller:last_consistent_replica",
			"If the majority pauses or fails before a paused node has rejoined, the node that starts first "+
				"uses its own outdated metadata, because Mnesia treats it as the last node to have stopped. The other nodes "+
				"discard their messages."), "outdated-node-first")
	}
	if t.mirrored {
		out.Add(models.Defect("partitions.md, Suspend and Resume", "rabbit_node_monitor:pause_partition_guard",
			"If a master is suspended until its peers mark it down, it runs briefly after it resumes. It "+
				"confirms messages without mirroring them, and discards them when it rejoins."), "accepted-after-suspension")
	}
	if strings.HasPrefix(t.partitions, "pause") {
		line := models.Defect("#17319, #8110", "rabbit_node_monitor:handle_dead_node", // no release with mirrored queues fixes it
			"If a node that was cut off or frozen reconnects before it has paused, the cluster stays split and both sides accept messages. "+
				"The next restart discards one side's.")
		out.Add(line, "accepted-after-blip")
		if t.unpaused && t.mirrored {
			out.Add(line, "discarded-after-partition") // the majority's side can be the one that gives way
		}
		if t.division.Blip {
			t.allowLastingSplit(out, line)
		}
	}

	lasts := t.parted && t.division != stats.Division{}
	switch t.partitions {
	case "ignore":
		if t.mirrored {
			out.Add(ignoredSplit(), "discarded-after-partition")
			out.Add(ignoredSplit().Given(beforeRejoin), "truncated-by-new-leader", "unreplicated-tail")
		}
		if !lasts {
			return
		}
		out.Add(models.Allow("cluster_partition_handling=ignore", "partitions.md",
			"A consumer receives only the messages on its own side of the network partition.", unreadSide, models.NotReached), "skipped")
		out.Add(models.Allow("cluster_partition_handling=ignore", "partitions.md",
			"The cluster stays split after the network partition heals, until an operator restarts one side."), "stuck")
	case "autoheal":
		if t.mirrored {
			out.Add(allowAutoheal(), "discarded-after-partition")
			out.Add(allowAutoheal().Given(beforeRejoin), "unreplicated-tail")
		}
		if t.division.HealDropped {
			t.allowLastingSplit(out, models.Allow("cluster_partition_handling=autoheal", "rabbit_autoheal:handle_msg",
				"autoheal starts only if the first node of the cluster and a node on the other side have seen each other go down. "+
					"After a restart during the network partition that may not hold, and the cluster stays split until one side is restarted."))
		}
	case "pause_minority", "pause_if_all_down":
		if lasts && t.bootedAlone {
			t.allowLastingSplit(out, models.Allow("cluster_partition_handling="+t.partitions, "partitions.md",
				"A paused node was restarted while it was still cut off. It started from its own tables and did not pause again, "+
					"so the cluster stays split until one side is restarted."))
		} else if lasts {
			t.allowLastingSplit(out, models.Allow("cluster_partition_handling="+t.partitions, "rabbit_node_monitor:maybe_autoheal",
				"If two nodes lose contact but each can still reach enough other nodes, both keep running and "+
					"the cluster stays split. Only autoheal resolves this automatically."))
		}
	}
}

// oneOfSeveral adds the ways in which one queue loses a message that another queue keeps. The message is then not
// lost, but skipped by the consumers of the first.
func (t *terms) oneOfSeveral(out *models.Promised) {
	add := func(applies bool, setting string, needs ...string) {
		if t.fanout && applies {
			out.Add(models.Allow(setting, "publishers.md",
				"The message was routed to several queues, and the settings of one of those queues allowed it to lose its copy.",
				append(needs, models.Removed)...), "skipped")
		}
	}
	add(t.limited != "", t.limited)
	add(t.deleted, "delete-queue")
	add(t.removed, "forget-node")
	add(t.autoAck, "ack: auto")
	add(t.before, "ack: before")
	add(!t.persistent, t.weak)
	add(!t.confirms, "confirms: false")
	add(t.split, "cluster_partition_handling="+t.partitions, beforeRejoin)
	if t.fanout && t.nodeLost {
		out.Add(models.Allow(models.Circumstance("a queue that has failed"), "publishers.md",
			"The message was routed to several queues. One of them is still unavailable, or has lost it with the disks of its nodes.",
			models.Removed), "skipped")
	}
}

// rest: the order in which things are promised where nothing weaker holds.
func (t *terms) rest(out *models.Promised) {
	if t.deleted { // a replica that was away at the time loses its copy later, in another way
		out.Add(byOperator.allow("queues.md", "%s, together with the messages in it."),
			"stranded", "unreplicated-tail", "discarded-after-partition", "disk-lost")
	}
	out.Add(models.Allow("heartbeat", "heartbeats.md",
		"The consumer's node had failed, and the run ended before the heartbeat timeout made the consumer reconnect.",
		client.DeadConnection, models.NotReached), "skipped")
	out.Add(models.Allow("stay: true", "clustering.md",
		"The queue still has these messages, but its consumer connects to one node only, which was unavailable when the run ended.",
		onlyNodeDown, models.NotReached), "skipped")
	if t.drained {
		out.Add(models.Allow(models.Circumstance("maintenance mode"), "rabbit_maintenance.erl",
			"The queue still has these messages, but a node in maintenance mode accepts no consumers.", models.NotReached), "skipped")
	}
	if t.requeues {
		out.Add(models.Allow("requeue=true", "confirms.md",
			"The consumer requeues each message that it fails to process, and had not succeeded with these when the run ended.",
			models.ProcessingFailed), "skipped")
		out.Add(models.Allow("requeue=true", "confirms.md",
			"The queue still has these messages. When the run ended, its consumers were busy with others that they fail to process and requeue.",
			client.Requeueing, models.NotReached), "skipped")
	}
	if t.syncs && !t.version2 && t.persistent && t.confirms {
		out.Add(models.Guarantee("confirms: true", "rabbit_variable_queue, rabbit_queue_index",
			"Up to 3.12, a persistent message is confirmed only after its body and index entry are fsynced."), "unsynced-page-cache")
	}
}
