package rocketmq

import (
	"slices"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/sim"
)

// This file accounts for the messages that a scenario's producers send with a delay level.

const delayLevel = "delayTimeLevel"

// Deferral is the delay of a producer's level; the longest one if the brokers differ. A level beyond the last counts as
// the last.
func (c *Cluster) Deferral(spec *models.ProducerSpec) (delay sim.Time) {
	level := int(spec.Set.Int(models.ProducerSection, delayLevel))
	for _, s := range c.brokers {
		if n := min(level, len(s.cfg.DelayLevels)); n > 0 {
			delay = max(delay, s.cfg.DelayLevels[n-1])
		}
	}
	return delay
}

// delays reports whether the producers of a topic, or that of its backlog, send delayed messages.
func (c *Cluster) delays(topic string) bool {
	i := slices.IndexFunc(c.cfg.Streams, func(s models.Stream) bool { return s.Name == topic })
	if i < 0 {
		return false
	}
	s := &c.cfg.Streams[i]
	delayed := func(g models.ProducerGroup) bool {
		return c.cfg.Set.ForStream(s).With(models.ProducerSection, g.Settings).Int(models.ProducerSection, delayLevel) > 0
	}
	return slices.ContainsFunc(s.Producers, delayed) || (s.Backlog > 0 && delayed(models.ProducerGroup{}))
}

// isDelayed reports whether a record holds such a message.
func (c *Cluster) isDelayed(r *store.Record) bool {
	topic, ok := store.Property(r.Properties, store.PropRealTopic)
	return ok && c.delays(string(topic))
}

// serveScheduled adds to the final read the messages that a master has yet to deliver. They have no offset yet.
func (c *Cluster) serveScheduled(stream int, visit func(stream int, partition int32, offset int64, body sim.Ref)) {
	topic := c.clients.Topics[stream]
	if !c.delays(topic) {
		return
	}
	for g, name := range c.names {
		if s := c.master(g); s != nil && s.up() {
			s.program().Scheduled(topic, func(queue int32, body sim.Ref) { visit(stream, c.clients.Partition(stream, name, queue), -1, body) })
		}
	}
}

// stuckDelays says why a slave has nothing more of a topic with delayed messages, while its master is down.
func (p *pull) stuckDelays() blocker.Cause {
	switch {
	case !p.delays(p.queue.Topic):
		return blocker.Cause{}
	case p.escapes():
		return p.masterDown()
	}
	return ruleDelaysNeedMaster.Because(p.masterDown())
}

// delayPromises adds what can befall delayed messages only.
func (t *terms) delayPromises(out *models.Promised) {
	if !t.delayed {
		return
	}
	out.Add(models.Allow(delayLevel, "ScheduleMessageService.start",
		"Only a master moves delayed messages to their queue, and the broker group had none at the end of the run.", noMaster), "stranded")
}

// delayOffsetPromises adds the loss of delayed messages that no rule of the log explains.
func (t *terms) delayOffsetPromises(out *models.Promised) {
	if t.delayed && t.disrupted {
		out.Add(models.Allow(delayLevel, "SlaveSynchronize.java, ScheduleMessageService.start",
			"The offset of a delay queue is saved and replicated apart from the log. If it outlives the deliveries that it counts, they are not repeated.",
			exposedTail), "stranded")
	}
}
