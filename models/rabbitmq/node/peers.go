package node

import (
	"slices"

	"github.com/mqsim/mqsim/models/rabbitmq/classic"
	"github.com/mqsim/mqsim/models/rabbitmq/erlang"
	"github.com/mqsim/mqsim/models/rabbitmq/tables"
	"github.com/mqsim/mqsim/sim"
)

// What a node learns of the others (rabbit_node_monitor.erl): their VMs come and go, and each says how its application stands.

// status is what a node tells its peers about its rabbit application.
type status struct {
	Phase  phase
	Formed bool     // it has tables of its own
	Wait   []uint16 // the nodes whose tables may be newer than its own
	DB     []uint16 // members of the database that it is running in
	// SawDown is its tables.Database.SawDown.
	SawDown []bool
	// Drained: it is in maintenance mode, and gets no new queues.
	Drained bool
}

type metaStatus struct{ Status status }

func (n *Node) sendStatus() {
	for i := range n.Peers {
		n.sendStatusTo(uint16(i))
	}
}

func (n *Node) sendStatusTo(i uint16) {
	st := status{Phase: n.phase, Formed: n.meta.Disk.Formed, Wait: n.meta.WaitsFor(), Drained: n.drained}
	if n.phase.hasTables() {
		st.DB, st.SawDown = slices.Clone(n.meta.Running), slices.Clone(n.meta.SawDown)
	}
	n.sendMeta(i, &metaStatus{st})
}

func (n *Node) peerStatus(l *erlang.Peer) {
	i := uint16(l.Index)
	if n.meta.Khepri != nil {
		if n.states[l.Index].Phase == waiting { // its member has started
			n.meta.Khepri.NodeBack(i)
		}
		n.khepriPeer(i, n.states[l.Index].Phase == running)
		n.bootStep()
		return
	}
	if !n.states[i].Phase.hasTables() {
		n.heal.unreconciled = slices.DeleteFunc(n.heal.unreconciled, func(x uint16) bool { return x == i })
	}
	if n.states[l.Index].Phase == paused || (n.states[l.Index].Phase < starting && n.dbMember(i)) {
		// its application stopped in a VM that stays connected (rabbit_node_monitor's monitor of rabbit), or has not
		// started since a life of which this node never saw the end
		if n.dbMember(i) {
			n.meta.NodeDown(i)
			if n.phase == running {
				n.P.Work(erlang.LaneMeta, nodeDownCost, timerNodeDown, uint32(i))
			}
		}
		n.meta.Unlock(i) // its transactions are gone with it
		n.rabbitDown(i)
	}
	n.meet(l)
	n.checkPartition(l)
	n.bootStep()
	if n.phase == running && n.states[l.Index].Phase == running {
		n.maybeHeal()
		n.classic.AddMirrorsHere() // of masters that could not be reached when this node started
		n.classic.SyncUnsynced()
		if check := n.k.Stats.CheckRejoined; check != nil {
			check()
		}
	}
}

// peerUp greets a node.
func (n *Node) peerUp(l *erlang.Peer) {
	n.P.Learnt("")
	n.sendStatusTo(uint16(l.Index))
	n.alarms.tell(n, l)
	n.classic.PeerUp(l.Index)
	l.Last, l.Suspect = n.P.Now(), false
	n.ra.NodeUp(uint16(l.Index))
	n.clients.SetupEnded()
	n.noteReturn(l)
	n.endLockCall(l)
}

// peerDown is nodedown: of the VM. Everything that this node monitors there goes down with it.
func (n *Node) peerDown(l *erlang.Peer, why sim.Detail) {
	i := uint16(l.Index)
	n.states[i] = status{}
	member := n.dbMember(i)
	if member && n.phase >= starting {
		n.P.EmitDetail("node-down", "", sim.Detailf("%s: %s", n.k.Hosts[i].Name, why))
		n.P.W.About(n.k.Hosts[i].Name)
	}
	n.endLockCall(l)
	n.alarms.nodeDown(n, i)
	n.TellNodeDown(i)
	n.clients.PeerDown(i)
	n.declared(func(r *remoteDeclare) bool { return r.node == int(i) })
	if why.String() == erlang.NetTickTimeout {
		n.classic.Stall(i)
	}
	n.meta.NodeDown(i)
	if n.meta.Khepri != nil {
		n.bootStep()
		return
	}
	n.healNodeDown(i)
	switch n.phase {
	case joining:
		n.setPhase(waiting)
		n.bootStep()
	case connecting, waiting:
		n.bootStep()
	case running:
		if member {
			n.P.Work(erlang.LaneMeta, nodeDownCost, timerNodeDown, uint32(i))
		}
		n.reportLoss(l, member)
	}
}

// nodeDownCost is what a survivor does for a node-down before the queue records of the dead node are
// changed: the monitor's own work and a table scan in a transaction. Measured with 3.10.8: 8 to 15 publishes at 500/s
// were nacked between the DOWN and the record's removal.
const nodeDownCost = 20 * sim.Millisecond

// nodeDownWork is rabbit_node_monitor:handle_dead_rabbit. Every survivor does it; the first wins.
func (n *Node) nodeDownWork(i uint32) {
	if n.phase == running && !n.dbMember(uint16(i)) {
		n.meta.Transact(&tables.Change{Op: tables.NodeDown, Node: uint16(i)}, func(more bool) {
			if more {
				n.nodeDownWork(i)
			}
		})
	}
}

func (n *Node) sendMeta(to uint16, body any) { n.Tell(to, body) }

// metaMessage takes a message of another node that is for no process.
func (n *Node) metaMessage(l *erlang.Peer, body any) {
	from := uint16(l.Index)
	if n.meta.Receive(from, body) {
		return
	}
	switch m := body.(type) {
	case *metaStatus:
		n.states[l.Index] = m.Status
		n.peerStatus(l)
	case *metaJoin:
		n.admit(from, m)
	case *metaMerge:
		n.merge(m.DB)
	case *metaRefused:
		if n.phase != joining {
			break
		}
		if l := n.Peers[m.Orderer]; m.Orderer != from && l != nil && l.Up && n.states[l.Index].Phase == running {
			n.sendMeta(m.Orderer, n.joinRequest()) // the members of a database may know them in another order
			break
		}
		n.setPhase(waiting)
		n.P.After(mergePause, timerBoot, 0)
	case *metaMember:
		if n.phase >= starting && n.phase != paused && !n.dbMember(m.Node) && n.dbMember(m.Via) {
			n.meta.Running = append(n.meta.Running, m.Node)
			n.meta.SaveDowns()
			if l := n.Peers[m.Node]; l != nil && l.Up && n.states[l.Index].Phase.hasTables() && !slices.Contains(n.states[l.Index].DB, uint16(n.Index)) {
				n.sendStatusTo(m.Node) // it has lost this node since it joined, and is back: now it hears that both belong together
			}
		}
	case *metaTables:
		n.takeTables(from, m)
	case *metaLock:
		n.sendMeta(from, &metaLocked{})
	case *metaLocked:
		n.endLockCall(l)
	case *metaForget:
		n.meta.Transact(&tables.Change{Op: tables.Forget, Node: from}, nil)
	case *classic.AskMirror:
		n.classic.MirrorAsked(m.Queue)
	case *metaDeclare:
		if n.phase == running && !n.classic.Down() {
			n.declareHere(m.D, m.Owner, func() { n.sendMeta(from, &metaDeclared{m.ID, !n.undeclared(m.D.Name)}) })
		} else {
			n.sendMeta(from, &metaDeclared{ID: m.ID})
		}
	case *metaDeclared:
		n.declareAnswered(m)
	default:
		n.healMessage(from, body)
	}
}
