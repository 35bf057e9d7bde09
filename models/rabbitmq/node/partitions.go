package node

import (
	"slices"

	"github.com/mqsim/mqsim/models/rabbitmq/erlang"
	"github.com/mqsim/mqsim/sim"
)

// healing is the node monitor's state (rabbit_node_monitor.erl, rabbit_autoheal.erl).
type healing struct {
	restarting bool     // the application stopped and comes back
	generation uint32   // of the application's starts
	tables     sim.Time // before that it does not compare them, see mnesiaStart
	partitions []uint16 // nodes that run in another database, in order of the events
	hold       bool     // autoheal: stopped until the winner says go
	all        bool     // paused by a partial partition: until every node is reachable
	pausing    bool     // the application is about to stop
	byHand     bool     // an operator stopped it
	stale      bool     // this database is what a node knew before it paused in a minority, or was suspended
	suspended  bool     // frozen until its peers had given it up, and not back among them yet

	lost   []lostNode     // the monitor's mailbox; it is handling the first
	pinged []*erlang.Peer // the members that it has yet to ping; it waits for the first

	unreconciled []uint16 // members that a merge added, and that have not restarted since

	state   healState // autoheal
	round   uint32
	again   bool // leader: asked for another round while it asks
	answers map[uint16]healAnswer
	winner  uint16
	stops   []uint16 // winner: losers that have not stopped yet
	losers  []uint16
}

// survives says whether the configured handling lets this node run with the nodes that it reaches.
func (n *Node) survives() bool { return n.survivesWith(n.NodeUp) }

// survivesWith says whether it would if only some nodes were up (majority, in_preferred_partition).
func (n *Node) survivesWith(up func(node int) bool) bool {
	switch rules := &n.k.Rules; {
	case rules.Broken.NoPause:
	case rules.Partition == PauseMinority:
		count := 0
		for i := range n.Peers {
			if up(i) {
				count++
			}
		}
		return 2*count > len(n.Peers)
	case rules.Partition == PauseIfAllDown:
		return len(rules.Preferred) == 0 || slices.ContainsFunc(rules.Preferred, up)
	}
	return true
}

// MayConfirm is pause_partition_guard: no confirm leaves a node that ought to pause (3.3.5 and later), although with Khepri it never does.
func (n *Node) MayConfirm() bool {
	return n.k.Rules.Channel.NoGuard || n.k.Rules.Broken.NoGuard || n.survives()
}

// pauseStop is the time from the decision to pause until clients' connections are closed: rabbit:stop runs in
// a process outside the application and stops what was started last first; listeners and connections come
// late. Measured with 3.10.8: 16 to 26 publishes at 100/s were stored and not answered before the close.
const pauseStop = 190 * sim.Millisecond

// pauseUnless stops the application unless enough nodes are up (await_cluster_recovery).
func (n *Node) pauseUnless(up func(node int) bool) {
	if n.survivesWith(up) || n.heal.pausing {
		return
	}
	why := "pause_minority"
	if n.k.Rules.Partition == PauseIfAllDown {
		why = "pause_if_all_down"
	}
	n.pause(sim.Verbatim(why))
}

func (n *Node) pause(why sim.Detail) {
	n.P.EmitDetail("node-paused", "", why)
	n.heal.pausing = true
	n.meta.NotePaused() // at once: it may end before it has paused
	n.P.After(pauseStop, timerPause, n.heal.generation)
}

// pauseNow: the application stops.
func (n *Node) pauseNow(generation uint32) {
	switch {
	case n.phase != running || !n.heal.pausing || generation != n.heal.generation:
	case n.heal.hold && n.classic.StopsMirrors(): // otherwise the peers learn all that matters from the end of its processes
		n.stopLoser()
	default:
		n.stopApp()
	}
}

// A node that has lost another asks those that it still sees whether they reach that one, which they try
// (check_partial_partition). If one does, the partition is partial.
type partialCheck struct {
	Node     uint16
	Creation uint32
}
type partialProbe struct{ Asker uint16 }
type partialAlive struct{ Asker uint16 }
type partialFound struct{ Node uint16 }

func (n *Node) askPartial(lost lostNode) {
	for _, i := range n.meta.Running {
		if int(i) != n.Index && i != lost.index {
			n.sendMeta(i, &partialCheck{lost.index, lost.creation})
		}
	}
}

func (n *Node) partialMessage(from uint16, body any) {
	switch m := body.(type) {
	case *partialCheck:
		if l := n.Peers[m.Node]; n.phase == running && l != nil && l.Up && l.Creation == m.Creation && n.dbMember(m.Node) {
			n.sendMeta(m.Node, &partialProbe{from})
		}
	case *partialProbe:
		n.sendMeta(from, &partialAlive{m.Asker})
	case *partialAlive:
		if n.phase == running && n.dbMember(from) {
			n.sendMeta(m.Asker, &partialFound{from})
		}
	case *partialFound:
		n.partial(from, m.Node)
	}
}

// partial is what a node does about a partial partition: it pauses until the whole cluster is there, or
// makes the partition full by leaving the node that told it.
func (n *Node) partial(proxy, lost uint16) {
	if n.phase != running || n.dbMember(lost) || !n.dbMember(proxy) {
		return
	}
	n.P.Probe("rabbitmq-partial-partition")
	switch {
	case n.heal.pausing || !n.survives():
		return
	case n.k.Rules.Partition == PauseMinority:
		n.heal.all = true
		n.pause(sim.Rewordf("partial partition: %s reaches %s", "partial partition: %s can still reach %s", n.k.Hosts[proxy].Name, n.k.Hosts[lost].Name))
		return
	}
	n.Peers[proxy].Down(sim.Rewordf("partial partition: it reaches %s", "partial partition: it can still reach %s", n.k.Hosts[lost].Name))
}

func (n *Node) allUp() bool {
	for i := range n.k.Hosts {
		if !n.NodeUp(i) {
			return false
		}
	}
	return true
}

// stopApp is rabbit:stop without the VM: listeners and connections close, processes end, stores are closed
// in order.
func (n *Node) stopApp() {
	n.setPhase(paused)
	h := &n.heal
	h.restarting, h.pausing, h.partitions, h.state = true, false, nil, notHealing
	h.unreconciled, h.lost, h.pinged = nil, nil, nil
	h.hold = h.hold && n.NodeUp(int(h.winner)) // else nobody would say when to start
	if !h.byHand && !n.meta.Disk.Paused {
		n.meta.NotePaused()
	}
	n.P.Role("paused")
	n.quit()
	n.meta.Abandon()
	n.sendStatus()
}

// pollPaused looks each second whether the application may come back (wait_for_cluster_recovery).
func (n *Node) pollPaused() {
	if n.phase == paused && !n.heal.hold && !n.heal.byHand && n.survives() && (!n.heal.all || n.allUp()) {
		n.P.Paused("majority")
		n.resumeApp()
	}
}

// resumeApp is rabbit:start in a VM that has gone on running.
func (n *Node) resumeApp() {
	n.heal.all, n.heal.hold = false, false
	n.P.Emit("node-resumed", "", "")
	n.bootSince = n.P.Now()
	n.setPhase(waiting)
	if slices.ContainsFunc(n.Peers, func(l *erlang.Peer) bool { return l != nil && l.Up && n.states[l.Index].Phase == paused }) {
		n.heal.tables = n.P.Now() + mnesiaStart // it goes on at the same moment: one of them begins, and the other joins
		n.P.After(mnesiaStart, timerBoot, 0)
		return
	}
	n.bootStep()
}

// mnesiaStart is about how long rabbit:start takes until Mnesia compares the tables of the nodes that run.
const mnesiaStart = 20 * sim.Millisecond

// checkPartition recognises, when nodes see each other again, that each runs a database without the other
// (Mnesia's inconsistent_database). Each must have seen the other go down (mnesia_monitor:detect_inconcistency), which a
// node that was itself down during the partition has not.
func (n *Node) checkPartition(l *erlang.Peer) {
	i := uint16(l.Index)
	if n.phase != running || n.states[l.Index].Phase != running || n.dbMember(i) || slices.Contains(n.states[l.Index].DB, uint16(n.Index)) {
		return
	}
	mutual := n.meta.SawDown[i] && n.states[i].SawDown[n.Index]
	if !mutual {
		n.k.Stats.Division.HealDropped = true
	}
	if !mutual || slices.Contains(n.heal.partitions, i) {
		return
	}
	n.heal.partitions = append(n.heal.partitions, i)
	n.k.Stats.Splits++
	n.k.Stats.Division.Detected = true
	n.P.EmitDetail("partition-detected", "", sim.Rewordf("with %s", "partitioned from %s", n.k.Hosts[i].Name))
	n.maybeHeal()
}

// rabbitDown is handle_dead_rabbit: the application of a node has stopped, whether its VM has or not. Only
// when no node is left in another database are the partitions forgotten.
func (n *Node) rabbitDown(i uint16) {
	if n.phase == running {
		other := slices.ContainsFunc(n.heal.partitions, func(x uint16) bool {
			return x != i && n.NodeUp(int(x)) && n.states[x].Phase == running && !n.dbMember(x)
		})
		if !other {
			n.heal.partitions = nil
		}
	}
	n.healRabbitDown(i)
}
