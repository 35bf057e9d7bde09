package node

import (
	"errors"
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
)

// Errors of `rabbitmq-queues add_member` and delete_member.
var (
	ErrNotQuorum = i18n.Errorf("not_supported: only quorum queues have members")
	ErrMember    = errors.New("already_a_member")
	ErrNoMember  = errors.New("not_a_member")
	ErrLast      = i18n.Errorf("last_node: the queue must keep at least one member")
)

// Grow gives a quorum queue a member on a node, Shrink takes it away.
func (n *Node) Grow(name string, node int, done func(error)) {
	n.changeMembers(name, node, wire.CallGrow, done)
}

// Shrink removes the member of a quorum queue on a node.
func (n *Node) Shrink(name string, node int, done func(error)) {
	n.changeMembers(name, node, wire.CallShrink, done)
}

func (n *Node) changeMembers(name string, node int, what uint8, done func(error)) {
	r := n.meta.Get(name)
	switch {
	case n.phase != running:
		done(ErrNotRunning)
	case r == nil:
		done(ErrNoQueue)
	case !r.Args.IsQuorum():
		done(ErrNotQuorum)
	case what == wire.CallGrow && slices.Contains(r.Members, uint16(node)):
		done(ErrMember)
	case what == wire.CallGrow && !n.NodeUp(node):
		done(ErrNotRunning)
	case what == wire.CallShrink && !slices.Contains(r.Members, uint16(node)):
		done(ErrNoMember)
	case what == wire.CallShrink && len(r.Members) == 1:
		done(ErrLast)
	default:
		n.clients.Call(name, wire.Call{What: what, Node: uint16(node)}, func(r *wire.Reply) { done(replyError(r)) })
	}
}
