package rabbitmq

import (
	"slices"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/rabbitmq/classic"
)

// This file finds the queue behind a resource alarm, and why its messages pile up.

// queueState returns the condition of a queue, as its master or one of its members knows it.
func (c *Cluster) queueState(name string) (state classic.State) {
	for _, s := range c.nodes {
		if n := s.serving(); n != nil {
			if state, ok := n.Queue(name); ok {
				return state
			}
		}
	}
	return state
}

// polled reports whether a queue has consumers that use basic.get, which it does not count as its consumers.
func (c *Cluster) polled(name string) bool {
	q := c.queueNamed(name)
	return q != nil && slices.ContainsFunc(c.cfg.Streams[q.stream].Consumers, func(g models.ConsumerGroup) bool {
		return !g.Drain && c.cfg.Set.With(models.ConsumerSection, g.Settings).Int(models.ConsumerSection, "basic.get.pause.ms") > 0
	})
}

// withDiskUse adds to a disk alarm which of the node's own data has filled the disk, if any has.
func (c *Cluster) withDiskUse(b blocker.Cause, s *server) blocker.Cause {
	n, d := s.serving(), s.host.Disk(0)
	if n != nil && d.Spec.Capacity > 0 && n.DiskFreeLimit() >= d.Spec.Capacity {
		return ruleDiskLimitTooHigh.Because(b)
	}
	if queue := c.largestOnDisk(s); queue != "" || n == nil {
		return c.backlog(b, queue)
	}
	half := max(d.Used(), d.Spec.Capacity-n.DiskFreeLimit()) / 2
	if n.WALSize() > half {
		return ruleWALFillsDisk.Because(b)
	}
	var streams int64
	for _, q := range c.queues {
		streams += n.StreamSize(q.name)
	}
	if streams > half {
		return ruleStreamFillsDisk.Because(b)
	}
	return b
}

// largestOnDisk returns the queue with the largest backlog on a node, or "" if backlogs take little of its disk.
func (c *Cluster) largestOnDisk(s *server) (largest string) {
	if s.serving() == nil {
		return ""
	}
	d := s.host.Disk(0)
	most := max(d.Used(), d.Spec.Capacity-s.serving().DiskFreeLimit()) / 8 // an alarm outlasts what has filled the disk
	if d.Stats.Written < most {
		return ""
	}
	for _, q := range c.queues {
		state, here := s.serving().Queue(q.name)
		if !here && s.serving().HasQueue(q.name) { // a mirror
			state = c.queueState(q.name)
		}
		if size := int64(state.Ready+state.Unacked) * int64(c.cfg.Streams[q.stream].MessageSize); size > most {
			largest, most = q.name, size
		}
	}
	return largest
}

// backlog adds to an alarm the queue that holds the most, if there is one, and why it does.
func (c *Cluster) backlog(alarm blocker.Cause, queue string) blocker.Cause {
	if queue == "" {
		return alarm
	}
	switch state := c.queueState(queue); {
	case state.Consumers == 0 && !c.polled(queue):
		return ruleBacklogWithoutConsumer.Because(alarm, queue)
	case state.Ready == 0 && state.Unacked > 0:
		return ruleBacklogUnacknowledged.Because(alarm, queue)
	default:
		return ruleBacklogOfSlowConsumers.Because(alarm, queue)
	}
}
