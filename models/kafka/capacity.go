package kafka

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/kafka/log"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// This file has the blockers and mitigations of logs that outgrow their disks and messages that exceed a size limit.

// topicOfSegment returns the topic to which a segment file belongs, or "" for any other file.
func topicOfSegment(file string) string {
	if !strings.HasSuffix(strings.TrimSuffix(file, ".deleted"), ".log") {
		return ""
	}
	dir := path.Base(path.Dir(file))
	return dir[:max(0, strings.LastIndexByte(dir, '-'))]
}

// filledBy returns the stream whose topic has filled a disk of a broker, or -1.
func (c *Cluster) filledBy(h *sim.Host) int {
	topic, _ := blocker.Filled(h, topicOfSegment)
	if topic == "" || !slices.ContainsFunc(c.w.Trace.Events, func(e sim.DomainEvent) bool { return e.Host == h && e.Kind == "disk-full" }) {
		return -1
	}
	return c.stream(topic)
}

// outOfSpace says that one of some brokers cannot serve a partition because a topic has filled its disk. The text names
// no broker: replicas have the same size, so the brokers fail one after the other for the same reason.
func (c *Cluster) outOfSpace(tp wire.TopicPartition, brokers ...int32) blocker.Cause {
	for _, id := range brokers {
		h := c.brokers[id-1].host
		stream := c.filledBy(h)
		if stream < 0 || !c.replicaDown(tp, id).Found() {
			continue
		}
		set := c.topicSettings(c.topics[stream].tp(0))
		b := ruleTopicFillsDisk.At(nil, c.topics[stream].name, blocker.Size(h.Disk(0).Spec.Capacity)).Set(set, models.Topic, "retention.bytes")
		switch {
		case !strings.Contains(set.Str(models.Topic, "cleanup.policy"), "delete"):
			return b.Set(set, models.Topic, "cleanup.policy")
		case set.Int(models.Topic, "retention.bytes") < 0:
			return ruleUnlimitedRetention.Because(b)
		}
		return ruleRetentionTooLarge.Because(b, blocker.Size(set.Int(models.Topic, "segment.bytes")))
	}
	return blocker.Cause{}
}

// tooLarge says that a producer's messages exceed its own size limit or that of the topic.
func (c *Cluster) tooLarge(tp wire.TopicPartition, producer blocker.Client) blocker.Cause {
	for _, limit := range []string{"max.request.size", "buffer.memory"} {
		if b := producer.TooLarge(log.HeaderSize, producer.Set, models.ProducerSection, limit); b.Found() {
			return ruleTooLargeToSend.Because(b)
		}
	}
	return ruleTooLargeToStore.Because(producer.TooLarge(log.HeaderSize, c.topicSettings(tp), models.Topic, "max.message.bytes"))
}

// capacityCures returns the mitigations for a full disk and for oversized messages.
func (c *Cluster) capacityCures() []models.Cure {
	const minSegment = 1 << 20
	replicas := 0
	for _, t := range c.topics {
		for _, ids := range t.replicas {
			replicas += len(ids)
		}
	}
	perBroker := max(1, (replicas+len(c.brokers)-1)/len(c.brokers))
	keep := c.brokers[0].host.Disk(0).Spec.Capacity / 2 / int64(perBroker)
	retention := []string{
		fmt.Sprintf("topic.retention.bytes=%d", keep),
		fmt.Sprintf("topic.segment.bytes=%d", min(max(keep/8, minSegment), c.cfg.Highest(models.Topic, "segment.bytes"))),
		"topic.file.delete.delay.ms=1000", "broker.log.retention.check.interval.ms=1000",
	}
	request := c.cfg.FitMessages(models.ProducerSection, "max.request.size")
	batch := c.cfg.FitMessages(models.Topic, "max.message.bytes")
	return []models.Cure{
		models.Mitigation(models.AgainstDowntime, "older messages are deleted sooner, whether or not they have been consumed",
			retention...).Named("retention.bytes").Given("topic.retention.bytes"),
		batch, request.And(batch.Set...),
	}
}
