package rocketmq

import (
	"slices"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rocketmq/client"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// Holdings visits the queues of the workload's topics on every running broker.
func (c *Cluster) Holdings(visit func(models.Holding)) {
	for g := range c.names {
		m := c.master(g)
		for _, s := range c.brokers {
			if s.group != g || !s.serves() {
				continue
			}
			inSync, written, durable := false, s.program().Messages().MaxOffset(), s.program().Messages().FlushedOffset()
			if len(c.control) > 0 && m != nil {
				state, _ := m.program().Replicas()
				_, id := s.program().Replicas()
				inSync = slices.Contains(state.Set, id)
			}
			var leader *sim.Host
			if s.isMaster() {
				leader = s.host
			} else if m != nil {
				leader = m.host
			}
			for stream := range c.cfg.Streams {
				for q := range c.queuesOn(s, stream) {
					part := c.clients.Partition(stream, c.names[g], q)
					if part < 0 {
						continue
					}
					h := models.Holding{
						Stream: stream, Partition: part, Host: s.host, Confirmed: -1, Written: written, Durable: durable,
						Leads: s == m, Leader: leader, Epoch: -1, InSync: inSync,
					}
					if own := s.program().Messages().Queue(c.cfg.Streams[stream].Name, q); own != nil {
						h.End = own.Max()
						if s.isMaster() {
							h.Undispatched = max(0, own.Next()-own.Max())
						}
					}
					visit(h)
				}
			}
		}
	}
}

// Assignment reports whether a queue is assigned to a consumer, and the broker that the consumer pulls from. A consumer
// that pops messages reads every queue.
func (c *Cluster) Assignment(consumer *sim.Service, stream int, partition int32) (broker *sim.Host, assigned bool) {
	lib, ok := consumer.Program().(*client.Consumer)
	if !ok {
		return nil, false
	}
	if lib.Subscription().Pops {
		group, _ := c.clients.Queue(stream, partition)
		return lib.Source(group), true
	}
	r, assigned := lib.Reading(partition)
	if r.Pending != nil {
		return r.Pending, assigned
	}
	return r.Source, assigned
}

// CommittedOffset returns a group's consumer offset as the master knows it, or -1.
func (c *Cluster) CommittedOffset(group string, stream int, partition int32) int64 {
	brokers, queue := c.clients.Queue(stream, partition)
	m := c.master(slices.Index(c.names, brokers))
	if m == nil {
		return -1
	}
	return m.program().Offset(group, wire.Queue{Topic: c.cfg.Streams[stream].Name, ID: queue})
}

// SplitBrains returns the periods in which two masters acknowledged messages for a queue.
func (c *Cluster) SplitBrains(stream int, partition int32) [][2]sim.Time {
	if acks := c.acks[stream]; int(partition) < len(acks) {
		return acks[partition].Overlaps()
	}
	return nil
}

var (
	_ models.Pictured    = (*Cluster)(nil)
	_ models.Inspectable = (*Cluster)(nil)
)
