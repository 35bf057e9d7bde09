package kafka

import (
	"strings"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
)

// noteAck is told by every producer which broker answered a batch with success.
func (c *Cluster) noteAck(stream int, partition, id int32) {
	t, now := c.topics[stream], c.w.Now()
	spans := &t.acks[partition]
	if spans.Goes(id, now) {
		return
	}
	epoch := int32(-1)
	if p := c.partition(t.tp(partition), id); p != nil {
		epoch = p.LeaderEpoch()
	}
	spans.Note(id, uint64(epoch), now, func(s models.AckSpan[int32]) bool { return epoch < 0 || s.Life == uint64(epoch) })
}

// splitBrain is the time in which two brokers told producers of one partition ok; the worst partition counts.
func (c *Cluster) splitBrain() sim.Time {
	worst := sim.Time(0)
	for _, t := range c.topics {
		for _, spans := range t.acks {
			worst = max(worst, spans.Split())
		}
	}
	return worst
}

// mark is how far the record of the run was when the measurement began.
type mark struct {
	events, inSync int // of the trace
	truncated      int64
}

func (c *Cluster) mark() mark {
	return mark{events: len(c.w.Trace.Events), inSync: len(c.w.Trace.InSync), truncated: c.truth.Truncated}
}

// elections counts the leaders that the user's partitions have got.
func (c *Cluster) elections() (n int64) {
	for _, e := range c.w.Trace.Events[c.marked.events:] {
		if e.Kind == "leader-elected" && !strings.HasPrefix(e.Part, "__") {
			n++
		}
	}
	return n
}

// isrs counts how often an ISR became smaller, and says how small the smallest was; -1: no partition had one.
func (c *Cluster) isrs() (shrinks, smallest int64) {
	smallest = -1
	note := func(n int) {
		if n > 0 && (smallest < 0 || int64(n) < smallest) {
			smallest = int64(n)
		}
	}
	changes, size := c.w.Trace.InSync, map[string]int{}
	for _, s := range changes[:c.marked.inSync] {
		size[s.Part] = len(s.Hosts)
	}
	for _, n := range size { //mqsim:unordered the smallest of them
		note(n)
	}
	for _, s := range changes[c.marked.inSync:] {
		n := len(s.Hosts)
		note(n)
		if n < size[s.Part] {
			shrinks++
		}
		size[s.Part] = n
	}
	return shrinks, smallest
}

// Metrics are Kafka's own counters since t = 0.
func (c *Cluster) Metrics() []models.Metric {
	shrinks, smallest := c.isrs()
	return []models.Metric{
		{Name: "elections", Value: c.elections()},
		{Name: "isr_min", Value: smallest, Null: smallest < 0},
		{Name: "isr_shrinks", Value: shrinks},
		{Name: "truncated", Value: c.truth.Truncated - c.marked.truncated},
		{Name: "split_brain", Value: int64(c.splitBrain()), Unit: "s"},
	}
}
