package node

import (
	"slices"

	"github.com/mqsim/mqsim/models/rabbitmq/erlang"
)

// When the node monitor counts the nodes after it has lost one (rabbit_node_monitor.erl).
//
// A lost node puts two messages into the monitor's mailbox: the 'DOWN' of its application, and then its nodedown. Only the second
// decides whether this node pauses, from the connections of that later moment. From 3.12 the first one pings every member and
// waits for the outcome (on_node_down_using_mnesia, alive_rabbit_nodes), for up to net_setuptime per silent member. A node that
// is connected again by then never pauses, although Mnesia has split.

// lostNode is a node whose nodedown the monitor has not handled yet.
type lostNode struct {
	index    uint16
	creation uint32
	ran      bool // its application ran in this node's database, so a 'DOWN' comes first
}

// reportLoss puts a lost node into the monitor's mailbox.
func (n *Node) reportLoss(l *erlang.Peer, ran bool) {
	if ran {
		l.Dial() // the next message to any of its processes does that
	}

	n.heal.lost = append(n.heal.lost, lostNode{uint16(l.Index), l.Creation, ran})
	if len(n.heal.lost) == 1 {
		n.handleNextLoss()
	}
}

// handleNextLoss begins with the oldest entry of the mailbox.
func (n *Node) handleNextLoss() {
	switch {
	case len(n.heal.lost) == 0:
	case n.heal.lost[0].ran && n.k.Rules.CountsLate:
		n.P.After(nodeDownCost, timerMonitor, n.heal.generation)
	default:
		n.handleNodeDown()
	}
}

// pingMembers ends the handling of a 'DOWN'. The pings go out one after the other, and each joins the attempt to connect that is
// under way. Such attempts begin within milliseconds, so it is a race whether the second ping joins one or begins its own.
func (n *Node) pingMembers(generation uint32) {
	if generation != n.heal.generation || len(n.heal.lost) == 0 {
		return
	}

	if n.k.Rules.PingsMembers {
		n.heal.pinged = slices.Clone(n.Peers)
		if n.P.LosesRace("ping") {
			slices.Reverse(n.heal.pinged)
		}
	}
	n.pingNext()
}

// pingNext waits for the next member that is not connected.
func (n *Node) pingNext() {
	at := slices.IndexFunc(n.heal.pinged, func(l *erlang.Peer) bool { return l != nil && !l.Up })
	if at < 0 {
		n.heal.pinged = nil
		n.handleNodeDown()
		return
	}

	n.heal.pinged = n.heal.pinged[at:]
	n.heal.pinged[0].Dial()
}

// endPing takes the end of an attempt to connect to a node.
func (n *Node) endPing(l *erlang.Peer) {
	if len(n.heal.pinged) == 0 || n.heal.pinged[0] != l {
		return
	}

	if !l.Accepted() { // an attempt that the peer gave up while this node was frozen is no response
		n.heal.pinged = n.heal.pinged[1:]
	}
	n.pingNext()
}

// handleNodeDown is handle_nodedown_using_mnesia. The node that it reports counts as down even if it is back (handle_dead_node).
func (n *Node) handleNodeDown() {
	lost := n.heal.lost[0]
	n.heal.lost = n.heal.lost[1:]

	if n.phase == running {
		if lost.ran {
			n.askPartial(lost)
		}
		n.pauseUnless(func(i int) bool { return i != int(lost.index) && n.NodeUp(i) })
	}
	n.handleNextLoss()
}

// noteReturn takes a new connection to a node. If this node should have paused and still runs, it now confirms by itself what
// its mirrors, for which it is dead, never get.
func (n *Node) noteReturn(l *erlang.Peer) {
	inDatabase := func(i int) bool { return n.dbMember(uint16(i)) }
	if n.heal.pausing || (len(n.heal.lost) > 0 && !n.survivesWith(inDatabase)) {
		n.P.Probe("rabbitmq-blip")
		n.k.Stats.Unpaused, n.k.Stats.Division.Blip = true, true
		n.meta.NoteBlip()
	}

	if n.k.Rules.Partition != Ignore {
		n.clients.ReleaseConfirms()
	}
	n.endPing(l)
}
