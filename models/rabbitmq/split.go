package rabbitmq

import (
	"slices"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rabbitmq/stats"
	"github.com/mqsim/mqsim/sim"
)

// noteAck is told by every producer which node confirmed a message: the master behind it is the one
// that this node believes in.
func (c *Cluster) noteAck(host *sim.Host, stream int, partition int32) {
	if partition < 0 {
		return
	}
	q := c.queueOf(stream, partition)
	n := c.nodes[c.nodeOf(host)].program()
	if n == nil {
		return
	}
	node, life := n.MasterOf(q.name)
	if node < 0 {
		return
	}
	// A master is one queue process: its node, and a number that no other process of that queue on that node has had.
	same := func(s models.AckSpan[int]) bool { return s.Life == life }
	if n := len(q.acks); n == 0 || !same(q.acks[n-1]) || !q.acks.Goes(node, c.w.Now()) {
		q.acks.Note(node, life, c.w.Now(), same)
	}
}

// splitBrain is the time in which two masters of one queue told producers ok; the worst queue counts.
func (c *Cluster) splitBrain() sim.Time {
	worst := sim.Time(0)
	for _, q := range c.queues {
		worst = max(worst, q.acks.Split())
	}
	return worst
}

// The evidence of a split.
const (
	beforeRejoin   = "before-rejoin"   // the message was sent before the sides were one cluster again
	mergedSides    = "merged-sides"    // likewise, and a booting node had merged their databases
	unreadSide     = "unread-side"     // the split lasts, and the queue has no consumer on a side that holds messages
	replacedMaster = "replaced-master" // consumers of the queue are subscribed to a master whose record was replaced
)

// isDivided reports whether a split lasts.
func (c *Cluster) isDivided() bool { return c.stats.Division != stats.Division{} }

// checkRejoined ends a split once all running nodes share one database, so that it excuses no later harm.
func (c *Cluster) checkRejoined() {
	if !c.isDivided() {
		return
	}
	if whole, _ := c.formed(); whole {
		c.noteSentSoFar()
		c.stats.Division = stats.Division{}
	}
}

func (c *Cluster) noteSentSoFar() {
	c.w.Befall(sim.Mishap{What: beforeRejoin, SentBy: c.w.Now()})
	if c.stats.Division.Merged {
		c.w.Befall(sim.Mishap{What: mergedSides, SentBy: c.w.Now()})
	}
}

// noteSides records which messages and queues a split still affects at the end of the run.
func (c *Cluster) noteSides() {
	if c.isDivided() {
		c.noteSentSoFar()
	}
	for _, q := range c.queues {
		for _, s := range c.nodes {
			n := s.serving()
			if n == nil {
				continue
			}
			state, runs := n.Queue(q.name)
			if n.IsReplaced(q.name) && state.Consumers > 0 {
				c.w.Befall(sim.Mishap{Host: s.host, What: replacedMaster, Part: q.name, To: sim.Whole})
			}
			if c.isDivided() && (runs || c.IsStream(q.name)) && state.Consumers == 0 && n.Depth(q.name) > 0 {
				c.w.Befall(sim.Mishap{Host: s.host, What: unreadSide, Part: q.name, To: sim.Whole})
			}
		}
	}
}

// hasReplacedReplica reports whether some node still runs a replica of a queue that its record does not know.
func (c *Cluster) hasReplacedReplica(q *queue) bool {
	return slices.ContainsFunc(c.nodes, func(s *server) bool { return s.serving() != nil && s.serving().IsReplaced(q.name) })
}
