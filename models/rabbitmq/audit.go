package rabbitmq

import (
	"github.com/mqsim/mqsim/models/rabbitmq/client"
	"github.com/mqsim/mqsim/models/rabbitmq/osiris"
	"github.com/mqsim/mqsim/models/rabbitmq/quorum"
	"github.com/mqsim/mqsim/models/rabbitmq/store"
	"github.com/mqsim/mqsim/sim"
)

// Serve reads what consumers would get: each queue at each running node whose view of it leads to a
// master, until it is empty. In a split brain that is every side; otherwise all views lead to one master,
// which is read once.
func (c *Cluster) Serve(visit func(stream int, partition int32, offset int64, body sim.Ref)) {
	for _, h := range c.w.Hosts {
		for _, svc := range h.Services() {
			if consumer, ok := svc.Program().(*client.Consumer); ok {
				c.noteCutOff(consumer)
				consumer.NoteRequeueing()
			}
		}
	}
	c.noteSides()
	for _, q := range c.queues {
		for i, s := range c.nodes {
			n := s.serving()
			if n == nil {
				continue
			}
			v, ok := n.View(q.name)
			switch {
			case !ok || !v.Quorum && (!v.Routed || v.Home != i):
				continue // it passes the consumer on to another node
			case v.Quorum && c.raftLeader(q) != i:
				continue
			}
			if state, _ := n.Queue(q.name); state.DeadLetters > 0 {
				c.w.Befall(sim.Mishap{What: keptDeadLetters, Part: q.name, To: sim.Whole})
			}
			n.Contents(q.name, func(offset int64, body sim.Ref) { visit(q.stream, q.partition, offset, body) })
		}
	}
}

// keptDeadLetters marks a quorum queue whose dead letters have not all reached their target.
const keptDeadLetters = "kept-dead-letters"

// Scan decodes every message that a host's disks hold, in directories of queues and in message stores.
func (c *Cluster) Scan(h *sim.Host, visit func(body []byte)) {
	if c.nodeOf(h) < 0 {
		return
	}
	for _, d := range h.Disks {
		store.Scan(d.FS(), &c.w.Arena, func(_ string, body []byte) { visit(body) })
		quorum.Scan(d.FS(), &c.w.Arena, visit)
		osiris.Scan(d.FS(), &c.w.Arena, visit)
	}
}

// onlyNodeDown marks the queues of a consumer that connects to one node of several, which accepts no connections.
const onlyNodeDown = "only-node-down"

// noteCutOff records why a consumer has no working connection at the end of the run.
func (c *Cluster) noteCutOff(consumer *client.Consumer) {
	consumer.NoteDeadConnection()
	if nodes := consumer.Connection().Nodes; len(nodes) < len(c.nodes) && c.refuses(c.nodeOf(nodes[0])).Found() {
		consumer.Befall(onlyNodeDown)
	}
}
