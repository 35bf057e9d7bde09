package node

import (
	"slices"

	"github.com/mqsim/mqsim/models/rabbitmq/erlang"
	"github.com/mqsim/mqsim/models/rabbitmq/tables"
	"github.com/mqsim/mqsim/sim"
)

// Whose tables a node runs with (rabbit_mnesia.erl, mnesia_controller.erl): it joins the database of nodes that run, or begins one.

// findTables joins a running database, or starts from its own tables if nobody can have newer ones.
func (n *Node) findTables() {
	if l := n.donor(); l != nil {
		if n.reaching(func(i uint16) bool { return slices.Contains(n.states[l.Index].DB, i) }) {
			return
		}
		n.setPhase(joining)
		n.sendMeta(uint16(l.Index), n.joinRequest())
		return
	}
	if n.reaching(func(uint16) bool { return true }) || n.othersBegin() {
		return
	}
	boots := n.booting()
	alone := tables.Begins(boots, n.Index)
	if !alone && tables.Adopts(boots, n.Index) {
		n.P.Probe("rabbitmq-orphan-tables")
		alone = true
	}
	if !n.meta.Disk.Formed { // cluster formation: the first to hold the lock, unless there is a cluster (rabbit_mnesia:join_discovered_peers)
		alone = n.Index == 0 && !slices.ContainsFunc(n.Peers, func(l *erlang.Peer) bool { return l != nil && l.Up && n.states[l.Index].Formed })
	}
	if alone || n.k.takeForce(n.Index) {
		n.meta.Begin()
		n.heal.stale = n.heal.restarting || n.meta.Disk.Paused
		n.startApp(appBoot)
		return
	}
	if n.P.Now() >= n.bootSince+n.k.Rules.TableWait {
		n.P.CrashWith(sim.Rewordf("timeout waiting for tables", "timed out waiting for Mnesia tables"))
	}
}

// booting is what this node knows of those that do not run yet, itself among them.
func (n *Node) booting() []tables.Booting {
	out := make([]tables.Booting, len(n.Peers))
	for i, l := range n.Peers {
		if l == nil {
			out[i] = tables.Booting{Waits: n.meta.Disk.Formed, For: n.meta.WaitsFor()}
			continue
		}
		st := &n.states[i]
		out[i] = tables.Booting{Waits: l.Up && st.Phase == waiting && st.Formed, Blank: l.Up && !st.Formed, For: st.Wait}
	}
	return out
}

// othersBegin says that a connected node is about to run, from tables of its own. Nodes that have paused each
// on its own, and need to wait for nobody, begin in order.
func (n *Node) othersBegin() bool {
	for i, l := range n.Peers {
		if l == nil || !l.Up {
			continue
		}
		if n.states[l.Index].Phase == starting ||
			(n.states[l.Index].Phase == waiting && n.states[l.Index].Formed && len(n.states[l.Index].Wait) == 0 && i < n.Index) {
			return true
		}
	}
	return false
}

// donor is the node to copy tables from: the first member of a database that runs. In a split cluster the seed picks the side.
// For Mnesia it depends on the order in which nodes announce their tables (mnesia_controller:node_has_tabs).
func (n *Node) donor() *erlang.Peer {
	runs := func(i uint16) bool { return n.Peers[i] != nil && n.Peers[i].Up && n.states[i].Phase == running }
	var donors, seen []uint16
	for i := range uint16(len(n.Peers)) {
		members := n.states[i].DB
		if first := slices.IndexFunc(members, runs); first >= 0 && runs(i) && !slices.Contains(seen, i) {
			donors = append(donors, members[first])
			seen = append(seen, members...)
		}
	}
	if len(donors) == 0 {
		return nil
	}
	return n.Peers[donors[n.P.Rand("donor").Below(uint64(len(donors)))]]
}

// reaching says whether a connection to one of these nodes is being set up: a node decides where its tables come
// from when it has tried all of them once (rabbit_mnesia asks each; global.erl connects every node to every
// other).
func (n *Node) reaching(nodes func(i uint16) bool) bool {
	wait := false
	for i, l := range n.Peers {
		if l == nil || l.Up || l.Tried >= n.bootSince || !nodes(uint16(i)) {
			continue
		}
		l.Dial()
		wait = true
	}
	return wait
}

// metaJoin asks for a copy of the tables. Reached lists the nodes that its sender is connected to.
type metaJoin struct{ Reached []uint16 }

func (n *Node) joinRequest() *metaJoin {
	m := &metaJoin{}
	for i := range n.Peers {
		if n.NodeUp(i) {
			m.Reached = append(m.Reached, uint16(i))
		}
	}
	return m
}

// admit lets a node join this node's database.
func (n *Node) admit(from uint16, m *metaJoin) {
	if n.phase != running || int(n.meta.Orderer()) != n.Index {
		n.sendStatusTo(from)
		n.sendMeta(from, &metaRefused{n.meta.Orderer()})
		return
	}
	n.mergeSides(m.Reached)
	if !n.dbMember(from) {
		n.meta.Running = append(n.meta.Running, from)
		n.meta.SaveDowns()
	}
	t := &metaTables{Policies: n.meta.Policies, Exchanges: slices.Clone(n.meta.Exchanges), Bindings: slices.Clone(n.meta.Bindings), DB: slices.Clone(n.meta.Running), Stale: n.heal.stale || n.heal.suspended}
	for _, name := range n.meta.Order {
		t.Records = append(t.Records, n.meta.Get(name))
	}
	n.sendMeta(from, t)
	for _, i := range n.meta.Running {
		if int(i) != n.Index && i != from {
			n.sendMeta(i, &metaMember{from, uint16(n.Index)})
		}
	}
	n.sendStatus()
}

// metaRefused: another node of the database admits, this one as far as its sender knows.
type metaRefused struct{ Orderer uint16 }

// mergePause is how long a node waits that cannot join, as long as a node that is down counts as a member
// (mnesia_controller, try_merge_schema: "avoid a endless loop look alike").
const mergePause = 300 * sim.Millisecond

// metaMember says that a node has joined the database, over the member Via. The one that admits says so, and the
// new one: a member may reach only one of them.
type metaMember struct{ Node, Via uint16 }

// metaTables is a copy of all tables.
type metaTables struct {
	Records   []*tables.Record
	Policies  []tables.Policy
	Exchanges []tables.Exchange
	Bindings  []tables.Binding
	DB        []uint16
	Stale     bool
}

// Size is what the tables take as a term.
func (m *metaTables) Size() int {
	n := 300
	for _, r := range m.Records {
		n += r.Size()
	}
	return n
}

// takeTables replaces this node's tables by a running node's.
func (n *Node) takeTables(from uint16, m *metaTables) {
	if n.phase != joining && n.phase != waiting {
		return
	}
	n.heal.stale = m.Stale
	n.diverge(from, m.Records)
	n.meta.Reset()
	for _, r := range m.Records {
		n.meta.Put(r)
	}
	n.meta.Policies, n.meta.Exchanges, n.meta.Bindings, n.meta.Running = m.Policies, m.Exchanges, m.Bindings, slices.Clone(m.DB)
	for _, i := range m.DB {
		if int(i) != n.Index && i != from {
			n.sendMeta(i, &metaMember{uint16(n.Index), from})
		}
	}
	delay := appBoot
	if n.heal.restarting {
		delay = appStart
		if n.k.Rules.BootHang {
			delay += n.P.Rand("boot-hang").Range(bootHang, 2*bootHang)
		}
	}
	n.startApp(delay)
}

// diverge notes the queues that this node was master of in a database without the donor, while somebody else
// is in the donor's: what it holds of them goes, whatever it has accepted (partitions.md).
func (n *Node) diverge(donor uint16, records []*tables.Record) {
	n.discards = nil
	if !n.meta.Disk.Down[donor] {
		return
	}
	for _, r := range records {
		own := n.meta.Get(r.Name)
		if own != nil && !own.Args.Replicated() && int(own.Master.Node()) == n.Index && int(r.Master.Node()) != n.Index {
			n.discards = append(n.discards, r.Name)
		}
	}
}

// meet settles whether a node that runs belongs to this one's database, if only one of the two says so: it could not
// be reached when one of them joined, or an end of its application was heard of late, after its next start. That is no
// partition, as only one takes the other for down (mnesia_monitor, report_inconsistency), unless they have no other
// member in common.
func (n *Node) meet(l *erlang.Peer) {
	i, theirs := uint16(l.Index), n.states[l.Index].DB
	mine := n.dbMember(i)
	if !n.phase.hasTables() || !n.states[l.Index].Phase.hasTables() || mine == slices.Contains(theirs, uint16(n.Index)) {
		return
	}
	common := slices.ContainsFunc(n.meta.Running, func(x uint16) bool { return x != i && slices.Contains(theirs, x) })
	switch {
	case common && !mine:
		n.meta.Running = append(n.meta.Running, i)
		n.meta.SaveDowns()
	case !common && mine:
		n.meta.NodeDown(i)
		n.sendStatusTo(i)
	}
}

// dbMember says whether a node runs in this node's database.
func (n *Node) dbMember(i uint16) bool { return n.meta.Runs(i) }

// metaForget says that its sender leaves the cluster.
type metaForget struct{}
