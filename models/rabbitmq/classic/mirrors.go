package classic

import (
	"slices"

	"github.com/mqsim/mqsim/models/rabbitmq/stats"
	"github.com/mqsim/mqsim/models/rabbitmq/tables"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
)

// wants says whether a queue's policy asks for a mirror on a node (rabbit_mirror_queue_mode_*). For exactly
// it says so as long as the number is not reached.
func (n *Queues) wants(r *tables.Record, p *tables.Policy, i uint16) bool {
	switch p.HAMode {
	case tables.HAAll:
		return true
	case tables.HANodes:
		return slices.Contains(p.HANodes, i)
	case tables.HAExactly:
		return 1+len(r.Mirrors) < p.HACount
	}
	return false
}

// addMirrors starts the mirrors that a queue lacks, as its master sees it. exactly picks at random.
func (q *Master) addMirrors() { q.n.fillMirrors(q, q.n.meta.Policy(q.rec)) }

func (n *Queues) fillMirrors(q *Master, p *tables.Policy) {
	if p.HAMode == tables.HANone || !n.env.Running() {
		return
	}
	var free []uint16
	for _, i := range n.meta.Running {
		if q.rec.OnNode(i).IsZero() && n.NodeUp(int(i)) && int(i) != n.Index {
			free = append(free, i)
		}
	}
	slices.Sort(free)
	if p.HAMode == tables.HAExactly {
		lack := p.HACount - 1 - len(q.rec.Mirrors)
		if lack <= 0 {
			return
		}
		var pick []uint16
		for _, k := range n.P.Rand("mirrors").Perm(len(free)) {
			if len(pick) < lack {
				pick = append(pick, free[k])
			}
		}
		free = pick
	}
	for _, i := range free {
		if n.wants(q.rec, p, i) {
			n.Tell(i, &AskMirror{q.name})
		}
	}
}

// PoliciesChanged applies the policies to the queues whose master is here (rabbit_mirror_queue_misc:
// update_mirrors): missing mirrors start, mirrors too many stop.
func (n *Queues) PoliciesChanged() {
	for _, q := range n.masters() {
		if q.ended {
			continue
		}
		p := n.meta.Policy(q.rec)
		keep := 0
		for _, m := range q.rec.Mirrors {
			ok := p.HAMode == tables.HAAll || (p.HAMode == tables.HANodes && slices.Contains(p.HANodes, m.Node())) ||
				(p.HAMode == tables.HAExactly && keep+1 < p.HACount)
			if ok {
				keep++
				continue
			}
			n.meta.Transact(&tables.Change{Op: tables.Remove, Name: q.name, Pid: m}, nil)
		}
		n.fillMirrors(q, p)
		q.migrate(p)
	}
	n.env.LimitsChanged()
	n.SyncUnsynced()
}

// migrate: a master on a node that ha-mode: nodes does not list ends as soon as some mirror has a full copy
// (rabbit_mirror_queue_mode_nodes:suggested_queue_nodes, rabbit_mirror_queue_misc:drop_mirror). Whoever is the
// oldest takes over.
func (q *Master) migrate(p *tables.Policy) {
	if p.HAMode == tables.HANodes && !slices.Contains(p.HANodes, uint16(q.n.Index)) && len(q.rec.Sync) > 0 && q.sync == nil {
		q.n.P.Probe("rabbitmq-master-migrates")
		q.end(false, false, stats.Rejoin)
	}
}

// SyncUnsynced starts the automatic synchronisations that are due here.
func (n *Queues) SyncUnsynced() {
	for _, q := range n.masters() {
		if q.unsynced() && n.meta.Policy(q.rec).AutoSync {
			q.pr.After(autoSyncDelay, timerSync)
		}
	}
}

// AddMirrorsHere is on_vhost_up: a node that has started asks which queues want a mirror on it. A master
// whose node is not connected yet is asked once it is.
func (n *Queues) AddMirrorsHere() {
	for _, name := range slices.Clone(n.meta.Order) {
		r := n.meta.Get(name)
		if !r.Args.Replicated() && int(r.Master.Node()) != n.Index && n.meta.Runs(r.Master.Node()) && n.Alive(r.Master) && n.wants(r, n.meta.Policy(r), uint16(n.Index)) {
			n.startMirror(name, n.mirrorStart())
		}
	}
}

// Declare starts the master of a new queue here and then its mirrors, which are born synchronised.
func (n *Queues) Declare(r *tables.Record, done func()) {
	q := n.newMaster(r)
	r.Master, r.Ring = q.pr.Pid, []wire.Pid{q.pr.Pid}
	q.declared = []func(){done}
	n.meta.Transact(&tables.Change{Op: tables.Declare, Name: r.Name, Rec: r}, func(ok bool) {
		if !ok {
			q.end(false, false, stats.Deleted) // another node was first
		} else if !q.ended {
			q.addMirrors()
		}
		if ok && r.Durable && n.meta.Khepri == nil {
			n.stats.NoteDeclaration(r.Name, nil)
		}
		waiting := q.declared
		q.declared = nil
		for _, done := range waiting {
			done()
		}
	})
}

// AwaitDeclared is for whoever declares a queue that another client is declaring: both go on when the tables have it.
func (n *Queues) AwaitDeclared(name string, done func()) {
	if q := n.Master(name); q != nil {
		q.declared = append(q.declared, done)
	} else {
		done()
	}
}
