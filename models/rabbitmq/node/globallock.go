package node

import (
	"slices"

	"github.com/mqsim/mqsim/models/rabbitmq/erlang"
)

// globalLock is the progress of Erlang's global:register_name. That makes five rounds of calls to the nodes that were
// connected at its start (global.erl, trans_all_known). A call to a silent node ends when that is marked as down, and each
// later one when a new connection has timed out.
type globalLock struct {
	taking  bool
	rounds  [][]uint16 // the nodes of the rounds to come
	awaited []uint16   // of the present round
}

// metaLock is a call to the global name server of a node, and metaLocked its response.
type (
	metaLock   struct{}
	metaLocked struct{}
)

// registerGlobally begins the calls, after which the node shuts down.
func (n *Node) registerGlobally() {
	var known []uint16
	for i, l := range n.Peers {
		if l != nil && l.Up {
			known = append(known, uint16(i))
		}
	}

	// The node with the highest name is locked first and released last.
	split := len(known)
	if split > 0 && int(known[split-1]) > n.Index {
		split--
	}
	others, boss := known[:split], known[split:]

	n.lock = globalLock{taking: true, rounds: [][]uint16{boss, known, known, others, boss}}
	n.callNextRound()
}

// callNextRound begins the next round that has a node to call.
func (n *Node) callNextRound() {
	for len(n.lock.awaited) == 0 {
		if len(n.lock.rounds) == 0 {
			n.shutDown()
			return
		}
		n.lock.awaited, n.lock.rounds = slices.Clone(n.lock.rounds[0]), n.lock.rounds[1:]
	}

	for _, i := range n.lock.awaited {
		if n.Peers[i].Up {
			n.sendMeta(i, &metaLock{})
		} else {
			n.Peers[i].Dial()
		}
	}
}

// endLockCall ends the call to a node that has responded, has connected again, is down or cannot be reached.
func (n *Node) endLockCall(l *erlang.Peer) {
	at := slices.Index(n.lock.awaited, uint16(l.Index))
	if at < 0 {
		return
	}

	n.lock.awaited = slices.Delete(n.lock.awaited, at, at+1)
	if len(n.lock.awaited) == 0 {
		n.P.After(0, timerLocked, 0) // the caller has yet to handle its event
	}
}
