package node

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models/rabbitmq/quorum"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
)

// ErrDrained says that a node is in maintenance mode already, or is not.
var ErrDrained = i18n.Errorf("the node is already in the requested maintenance state")

// Drain puts the node into maintenance mode (rabbitmq-upgrade drain, rabbit_maintenance.erl): clients have to leave, and quorum
// queues elect leaders elsewhere, since their members here stop. Classic queues stay where they are, and work through other nodes.
// A restart ends it.
func (n *Node) Drain(done func(error)) {
	switch {
	case n.phase != running:
		done(ErrNotRunning)
		return
	case n.drained:
		done(ErrDrained)
		return
	}
	n.drained = true
	n.sendStatus()
	n.P.StopListening(wire.ClientPort)
	n.clients.Close("CONNECTION_FORCED - Node was put into maintenance mode")
	heir := -1
	for i := range n.states {
		if i != n.Index && n.NodeUp(i) && n.states[i].Phase == running && !n.states[i].Drained && heir < 0 {
			heir = i
		}
	}
	for _, s := range n.ra.Servers() {
		switch _, queue := s.Machine().(*quorum.Queue); {
		case queue && (heir >= 0 || !s.Leads()):
			s.Stop()
		case !queue && heir >= 0:
			s.Transfer(heir)
		}
	}
	if n.meta.Khepri != nil && heir >= 0 {
		n.meta.Khepri.Transfer(heir)
	}
	n.P.Emit("node-drained", "", "")
	done(nil)
}

// Revive ends the maintenance mode (rabbitmq-upgrade revive).
func (n *Node) Revive(done func(error)) {
	if n.phase != running || !n.drained {
		done(ErrDrained)
		return
	}
	n.drained = false
	for _, name := range slices.Clone(n.meta.Order) {
		if r := n.meta.Get(name); r.Args.IsQuorum() {
			n.recoverMember(r)
		}
	}
	n.P.Listen(wire.ClientPort)
	n.sendStatus()
	n.P.Emit("node-revived", "", "")
	done(nil)
}

// Drained says whether the node is in maintenance mode.
func (n *Node) Drained() bool { return n.drained }
