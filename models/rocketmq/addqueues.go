package rocketmq

import (
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/rocketmq/client"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// This file gives a topic more queues, and explains what follows from that.

// addQueues is mqadmin updateTopic with more read and write queues, on each master that has the topic. Like that
// command, it leaves out a broker group that has no master.
func (c *Cluster) addQueues(op *models.Operation, done func(models.OpAnswer)) {
	topic := op.Args["topic"]
	stream := slices.Index(c.clients.Topics, topic)
	count, _ := strconv.Atoi(op.Args["partitions"])
	if stream < 0 {
		done(models.Refused(sim.Verbatim(wire.TopicNotExist.String())))
		return
	}
	if now := max(c.queuesOf(topic), c.clients.Queues[stream]); int32(count) < now {
		done(models.Refused(sim.Detailf("%s already has %d queues per broker group", topic, int(now))))
		return
	}
	var masters []*server
	for _, group := range c.clients.Groups[stream] {
		if m := c.master(slices.Index(c.names, group)); m != nil {
			masters = append(masters, m)
		}
	}
	if len(masters) == 0 {
		done(models.Refused(sim.Detailf("no broker group of %s has a master", topic)))
		return
	}
	c.updateTopic(masters, wire.TopicConfig{Topic: topic, ReadQueues: int32(count), WriteQueues: int32(count),
		Perm: wire.PermRead | wire.PermWrite}, done)
}

// updateTopic sends a topic's configuration to one master after the other, and stops at the first error.
func (c *Cluster) updateTopic(masters []*server, cfg wire.TopicConfig, done func(models.OpAnswer)) {
	if len(masters) == 0 {
		done(models.Succeeded(sim.Detailf("%s has %d queues per broker group", cfg.Topic, int(cfg.WriteQueues))))
		return
	}
	m := masters[0]
	c.operator.admin.Ask(m.host, &wire.CreateTopicRequest{TopicConfig: cfg}, func(_ wire.Response, err error) {
		if err != nil {
			done(models.Refused(sim.Detailf("%s: %s", m.host.Name, sim.ErrorDetail(err))))
			return
		}
		order := slices.Clone(c.nscfg.Order[cfg.Topic]) // routes that were sent keep the old list
		if i := slices.IndexFunc(order, func(o wire.OrderQueues) bool { return o.Broker == c.names[m.group] }); i >= 0 {
			order[i].Queues = cfg.WriteQueues
			c.nscfg.Order[cfg.Topic] = order
		}
		c.updateTopic(masters[1:], cfg, done)
	})
}

// mostQueues is how many queues a stream's topic can come to have on each broker group.
func (c *Cluster) mostQueues(stream int) int32 {
	return c.clients.Queues[stream] + c.clients.Added[stream]
}

// queuesOn is the number of a stream's original queues, plus the added ones that a running broker knows of.
func (c *Cluster) queuesOn(s *server, stream int) int32 {
	n := c.clients.Queues[stream]
	if t := s.program().Topic(c.clients.Topics[stream]); t != nil {
		n = max(n, min(t.ReadQueues, c.mostQueues(stream)))
	}
	return n
}

func (c *Cluster) addsQueues() bool {
	return slices.ContainsFunc(c.cfg.Streams, func(s models.Stream) bool { return s.Added > 0 })
}

// missingQueue says that a broker has a topic without one of its added queues.
func missingQueue(s *server, q wire.Queue) blocker.Cause {
	if t := s.program().Topic(q.Topic); t == nil || q.ID < t.ReadQueues {
		return blocker.Cause{}
	}
	return ruleTopicMissing.At(s.host, q.Topic, s.host)
}

// overlookedQueues says that a queue has no reader because a consumer allocates from a route without the added queues.
// This can affect an old queue too, since the members of the group then divide different lists.
func (p *pull) overlookedQueues(stream int, consumers []blocker.Client) blocker.Cause {
	if stream < 0 || p.clients.Added[stream] == 0 || p.leader == nil {
		return blocker.Cause{}
	}
	if b := missingQueue(p.leader, p.queue); b.Found() {
		return b
	}
	for _, cl := range consumers {
		lib := blocker.Library[client.Consumer](cl)
		if lib == nil || !blocker.Runs(cl.Service) {
			continue
		}
		if n := lib.RoutedQueues(p.names[p.brokers]); n > 0 && n < p.queuesOn(p.leader, stream) {
			return nextPoll(ruleAddedQueues.At(cl.Host, cl.Host), cl, models.ConsumerSection)
		}
	}
	return blocker.Cause{}
}

// queuesForgotten marks an added queue that the broker which serves its topic does not know.
const queuesForgotten = "queues-forgotten"

// addedQueuePromises adds what can happen to the order of messages, and to the messages in added queues.
func (c *Cluster) addedQueuePromises(out *models.Promised) {
	if c.addsQueues() {
		out.Add(models.Allow(models.Circumstance("added queues"), "DefaultMQProducerImpl.sendSelectImpl",
			"A producer selects the queue by the key modulo the number of queues, so keys move when that number changes, and new "+
				"messages overtake older ones in the previous queue. To keep the order, pause the producers until the group has caught up.",
			models.KeyMoved), "reordered")
		out.Add(models.Defect("topics.json", "ConfigManager.persist, MixAll.string2File, SlaveSynchronize.syncTopicConfig",
			"The broker has the topic's configuration from before the queues were added, so it does not serve them. topics.json is "+
				"written without an fsync, and slaves copy it only periodically.",
			queuesForgotten), "skipped", "stranded")
	}
}

// addedQueueCures returns the mitigations for consumers that are late to read added queues.
func (c *Cluster) addedQueueCures() []models.Cure {
	if !c.addsQueues() {
		return nil
	}
	const poll = "consumer.pollNameServerInterval"
	return []models.Cure{
		c.cfg.ShorterTimeout(models.AgainstReads, costOfPolling, models.ConsumerSection, "pollNameServerInterval", 5000),
		models.Mitigation(models.AgainstReads, "consumers query the NameServers and rebalance more often",
			poll+"=1000", "consumer.rebalanceWaitInterval=2000").Named("pollNameServerInterval").Given(poll, "consumer.rebalanceWaitInterval"),
	}
}
