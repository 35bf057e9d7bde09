package node

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/models/rabbitmq/tables"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
)

// Values of queue-master-locator and queue-leader-locator; "" is client-local.
const (
	ClientLocal  = "client-local"
	MinMasters   = "min-masters"
	Random       = "random"
	Balanced     = "balanced"
	LeastLeaders = "least-leaders"
)

// manyQueues is the number of queues from which on balanced picks at random (queue_count_start_random_selection).
const manyQueues = 1000

// locator says how the home of a new queue is chosen. Up to 3.13 classic queues follow queue-master-locator
// (rabbit_queue_master_location_misc: argument, policy, setting), quorum queues and streams queue-leader-locator; from 4.0 on
// all do. Every word but client-local means balanced there (rabbit_queue_location:leader_locator). 3.9 has the locator for
// streams alone, and random is what it says (rabbit_stream_queue:apply_leader_locator_strategy).
func (n *Node) locator(d *Declaration) string {
	p, k := n.meta.PolicyFor(d.Name, tables.Kind(&d.Args)), &n.k.Rules
	if !d.Args.Replicated() && !k.OneLocator {
		return cmp.Or(d.Args.MasterLocator, p.MasterLocator, k.MasterLocator)
	}
	if k.StreamLocator {
		switch word := cmp.Or(p.LeaderLocator, d.Args.LeaderLocator); {
		case !d.Args.IsStream():
			return ClientLocal
		case word == LeastLeaders:
			return Balanced
		default:
			return word
		}
	}
	word := cmp.Or(p.LeaderLocator, d.Args.LeaderLocator)
	if word == "" && k.OneLocator {
		word = cmp.Or(p.MasterLocator, d.Args.MasterLocator)
	}
	word = cmp.Or(word, k.LeaderLocator)
	if word != "" && word != ClientLocal {
		return Balanced
	}
	return word
}

// locate is the node that a queue declared here will live on: this one, any, or the one with the fewest masters
// (the first of them in the order of names).
func (n *Node) locate(d *Declaration) int {
	how := n.locator(d)
	if how == "" || how == ClientLocal {
		return n.Index
	}
	var nodes []uint16
	for _, i := range n.meta.Running {
		if p := n.meta.PolicyFor(d.Name, tables.Kind(&d.Args)); n.NodeUp(int(i)) && !n.inMaintenance(int(i)) && (p.HAMode != tables.HANodes || slices.Contains(p.HANodes, i)) {
			nodes = append(nodes, i)
		}
	}
	slices.Sort(nodes)
	if len(nodes) == 0 {
		return n.Index
	}
	if how == Random || how == Balanced && len(n.meta.Order) >= manyQueues {
		return int(nodes[n.P.Rand("locator").Below(uint64(len(nodes)))])
	}
	masters := make([]int, len(n.k.Hosts))
	for _, r := range n.meta.Records { //mqsim:unordered counts
		if how == MinMasters || r.Args.Type == d.Args.Type {
			masters[r.Master.Node()]++
		}
	}
	return int(slices.MinFunc(nodes, func(a, b uint16) int { return masters[a] - masters[b] }))
}

// inMaintenance says whether a node gets no new queues (rabbit_maintenance:filter_out_drained_nodes_local_read).
func (n *Node) inMaintenance(i int) bool {
	if i == n.Index {
		return n.drained
	}
	return n.states[i].Drained
}

// metaDeclare asks a node to declare a queue whose home it shall be; metaDeclared is its answer.
type metaDeclare struct {
	D     Declaration
	Owner wire.Pid
	ID    uint64
}

type metaDeclared struct {
	ID uint64
	OK bool
}

// remoteDeclare waits for such an answer, and then for the commit that brings the record.
type remoteDeclare struct {
	id       uint64
	node     int
	name     string
	answered bool
	done     func()
}

// declare declares a queue where its locator says. One that belongs to a connection lives with it.
func (n *Node) declare(d Declaration, owner wire.Pid, done func()) {
	to := n.Index
	if owner.IsZero() && n.meta.Get(d.Name) == nil {
		to = n.locate(&d)
	}
	d.Home = to
	if to == n.Index {
		n.declareHere(d, owner, done)
		return
	}
	n.declares++
	n.remote = append(n.remote, remoteDeclare{id: n.declares, node: to, name: d.Name, done: done})
	n.sendMeta(uint16(to), &metaDeclare{D: d, Owner: owner, ID: n.declares})
}

// undeclared reports whether a declaration that has ended was not committed by Khepri.
func (n *Node) undeclared(name string) bool { return n.meta.Khepri != nil && n.meta.Get(name) == nil }

// declared ends the declarations that are over: whoever waits looks at the queue next, and finds it or not.
func (n *Node) declared(over func(r *remoteDeclare) bool) {
	for i := 0; i < len(n.remote); i++ {
		if r := &n.remote[i]; over(r) {
			done := r.done
			n.remote = slices.Delete(n.remote, i, i+1)
			i--
			done()
		}
	}
}

func (n *Node) declareAnswered(m *metaDeclared) {
	n.declared(func(r *remoteDeclare) bool {
		r.answered = r.answered || r.id == m.ID
		return r.id == m.ID && (!m.OK || n.meta.Get(r.name) != nil)
	})
}

// Size is what the declaration takes as a term.
func (m *metaDeclare) Size() int { return 200 + len(m.D.Name) }

// declareHere starts a queue process with its home on this node and then waits for its mirrors, which are
// born synchronised.
func (n *Node) declareHere(d Declaration, owner wire.Pid, done func()) {
	switch {
	case n.meta.Get(d.Name) != nil:
		done()
		return
	case n.classic.Has(d.Name):
		n.classic.AwaitDeclared(d.Name, done)
		return
	}
	if d.Args.IsQuorum() {
		n.quorum.Declare(d.Name, d.Args, done)
		return
	}
	if d.Args.IsStream() {
		n.streams.Declare(d.Name, d.Args, done)
		return
	}
	n.classic.Declare(&tables.Record{Name: d.Name, Durable: d.Durable, AutoDelete: d.AutoDelete, Exclusive: owner, Args: d.Args, Routed: true}, done)
}
