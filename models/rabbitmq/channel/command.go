package channel

import (
	"slices"

	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// A channel's synchronous commands to a quorum queue (ra:process_command). The channel asks one member after the other, in an
// order that it has cached. A follower redirects it to the leader, and keeps the call while it knows none. Only a timeout or the
// end of the member or its node ends the wait for a member; an election does not.

// isCommand says whether a call goes through the log of a quorum queue.
func isCommand(what uint8) bool {
	return what == wire.CallRegister || what == wire.CallConsume || what == wire.CallCancel || what == wire.CallGet
}

// members returns the nodes that a command tries. The list is made when the channel first uses the queue. It begins with the
// recorded leader or, since 3.12.5, with the one that the member on this node knows (rabbit_quorum_queue:init). Commands other than
// the registration begin with the leader that the channel has heard of since; basic.get tries no other.
func (f *fifoClient) members(what uint8) []uint16 {
	n := f.ch.n
	if r := n.meta.Get(f.queue); f.servers == nil {
		first := r.Master
		if n.rules.FreshNext {
			first = n.master(r)
		}
		f.servers = toFront(r.Members, first.Node())
	}
	order := f.servers
	if f.leader >= 0 && what != wire.CallRegister {
		order = toFront(order, uint16(f.leader))
	}
	if what == wire.CallGet {
		return order[:1]
	}
	return order
}

func toFront(nodes []uint16, first uint16) []uint16 {
	return append([]uint16{first}, slices.DeleteFunc(slices.Clone(nodes), func(i uint16) bool { return i == first })...)
}

// askMember sends a command to the member on a node.
func (n *Server) askMember(c *call, node uint16) {
	if !n.NodeUp(int(node)) {
		n.dial(c, node)
		return
	}
	c.node, c.asked = node, n.P.Now()
	c.due = c.asked + n.callTimeout(c)
	n.P.At(c.due, TimerCall, c.id)
	m := c.m
	m.Queue, m.From, m.ID = c.queue, c.ch.pr.Pid, c.id
	n.CallNamed(node, &m)
}

// memberReplied takes the answer to a command. A member that was given up can only end the command well.
func (n *Server) memberReplied(c *call, m *wire.Reply) {
	switch {
	case m.Code == wire.ReplySuccess || m.Code == wire.PreconditionFailed:
		n.calls.finish(c, m)
	case m.From.Node() != c.node || c.dialling:
	case m.Code == wire.Redirect:
		n.askMember(c, m.Leader)
	case m.Code == wire.InternalError: // it has just ceased to lead
		n.askMember(c, c.node)
	default:
		n.nextMember(c)
	}
}

// nextMember gives the present member up. The command fails with the last one.
func (n *Server) nextMember(c *call) {
	switch {
	case n.meta.Get(c.queue) == nil:
		n.calls.finish(c, &wire.Reply{Code: wire.NotFound})
	case len(c.members) == 1 || (c.m.What == wire.CallRegister && c.ch.fifo(c.queue).absentLeader() >= 0):
		n.calls.finish(c, &wire.Reply{Code: wire.InternalError})
	default:
		c.members = c.members[1:]
		n.askMember(c, c.members[0])
	}
}

// absentLeader returns the node without which the channel cannot register, or -1. From 3.8.10 to 3.12.4 the first node of the
// list was asked for a version before that (quirk fresh-channel-nacked).
func (f *fifoClient) absentLeader() int {
	if n := f.ch.n; n.rules.FreshNacked && !f.registered && f.servers != nil && !n.NodeUp(int(f.servers[0])) {
		return int(f.servers[0])
	}
	return -1
}

// Blocked is a call in which a channel waits for another node.
type Blocked struct {
	Queue string
	Node  int
	// Dialling says that it waits for a connection to that node, and not for a member of a quorum queue.
	Dialling bool
}

// Blocked returns the calls of a client's channels that have waited for more than a second.
func (n *Server) Blocked(client *sim.Host) (out []Blocked) {
	for _, c := range n.calls.open {
		if !c.over && (c.dialling || c.members != nil) && c.ch != nil && c.ch.d.serves(client) && n.P.W.Now()-c.asked > sim.Second {
			out = append(out, Blocked{Queue: c.queue, Node: int(c.node), Dialling: c.dialling})
		}
	}
	return out
}
