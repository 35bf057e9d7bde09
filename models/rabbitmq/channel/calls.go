package channel

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/models/rabbitmq/erlang"
	"github.com/mqsim/mqsim/models/rabbitmq/tables"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// Retries of a call to a queue whose process does not answer (rabbit_amqqueue:with): 2000 times 30 ms.
const (
	callRetry = 30 * sim.Millisecond
	callTries = 2000
	// raTimeout is how long a command to a member of a quorum queue waits before the next one is asked, where it does not
	// outwait net_ticktime (rabbit_fifo_client, COMMAND_TIMEOUT).
	raTimeout = 30 * sim.Second
	// statTimeout is how long a declaration waits for the counts of a quorum queue (rabbit_quorum_queue:stat).
	statTimeout = 250 * sim.Millisecond
)

// call is a synchronous call to a queue's process.
type call struct {
	id    uint32
	queue string
	m     wire.Call
	ch    *channel // nil: an operator's
	to    wire.Pid // zero while it waits to be repeated, and of a command
	asked sim.Time // when the present wait for a quorum queue or a connection began
	due   sim.Time // when that for a quorum queue is given up
	tries int
	over  bool                // answered, or nobody waits
	done  func(r *wire.Reply) // Code is NotFound if the queue cannot be reached

	members   []uint16 // of a command: the nodes that are left, the present one first
	node      uint16   // that a command or a dialling call waits for
	dialling  bool
	addressed wire.Pid // the process that a dialling call is for
}

type callTable struct {
	next uint32
	open []*call // by id, with some that are over
	over int     // how many of them are
}

// find is the call with an id, nil if it is over.
func (t *callTable) find(id uint32) *call {
	i, found := slices.BinarySearchFunc(t.open, id, func(c *call, id uint32) int { return cmp.Compare(c.id, id) })
	if !found || t.open[i].over {
		return nil
	}
	return t.open[i]
}

// live are the calls that are not over now, whatever becomes of them meanwhile.
func (t *callTable) live() []*call {
	return slices.DeleteFunc(slices.Clone(t.open), func(c *call) bool { return c.over })
}

// end takes a call off the table. The list is renewed when half of it is over, so that many open calls do not make each
// answer dear.
func (t *callTable) end(c *call) {
	c.over = true
	t.over++
	if 2*t.over > len(t.open) {
		t.open = slices.DeleteFunc(t.open, func(x *call) bool { return x.over })
		t.over = 0
	}
}

// callQueue calls the master of a queue, again and again while its record says that there should be one.
func (n *Server) callQueue(queue string, m wire.Call, ch *channel, done func(r *wire.Reply)) {
	n.calls.next++
	c := &call{id: n.calls.next, queue: queue, m: m, ch: ch, done: done}
	n.calls.open = append(n.calls.open, c)
	n.tryCall(c)
}

// master is whom a queue's calls go to. Members of a quorum queue know better than the tables who leads it: those cannot
// change without a majority of their own (rabbit_fifo_client:try_process_command asks one member after the other).
func (n *Server) master(r *tables.Record) wire.Pid {
	if r.Args.IsQuorum() {
		if leader := n.env.Leader(r.Name); !leader.IsZero() {
			return leader
		}
	}
	return r.Master
}

// callTimeout is how long a call to a member of a quorum queue waits.
func (n *Server) callTimeout(c *call) sim.Time {
	if c.m.What == wire.CallInfo && n.Silent(c.to.Node()) {
		return statTimeout
	}
	if n.rules.OutwaitsTick || c.m.What == wire.CallRegister {
		return n.rules.NetTick + 5*sim.Second
	}
	return raTimeout
}

func (n *Server) tryCall(c *call) {
	r := n.meta.Get(c.queue)
	if r == nil || !r.Routed || (r.Stopped && !n.Alive(r.Master)) {
		n.calls.finish(c, &wire.Reply{Code: wire.NotFound})
		return
	}
	switch to := n.master(r); {
	case r.Args.IsQuorum() && isCommand(c.m.What):
		c.members = c.ch.fifo(c.queue).members(c.m.What)
		n.askMember(c, c.members[0])
	case !r.Args.Replicated() && !n.NodeUp(int(to.Node())):
		c.addressed = to
		n.dial(c, to.Node())
	case !n.Alive(to) && to.Creation() != 0 && r.Args.IsQuorum() && c.m.What == wire.CallInfo:
		// rabbit_quorum_queue:stat answers 0, 0 without a leader; the declaration of a new queue waits for its first one
		n.calls.finish(c, &wire.Reply{Code: wire.NotFound})
	case !n.Alive(to):
		n.later(c)
	default:
		if r.Args.IsQuorum() {
			c.to, c.asked = to, n.P.Now()
			c.due = c.asked + n.callTimeout(c)
			n.P.At(c.due, TimerCall, c.id)
		}
		n.sendCall(c, to)
	}
}

// sendCall sends a call to a process on a connected node.
func (n *Server) sendCall(c *call, to wire.Pid) {
	c.to = to
	m := c.m
	m.To, m.ID = to, c.id
	if c.ch != nil {
		m.From = c.ch.pr.Pid
	} else {
		m.From = n.operator().Pid
	}
	n.Cast(to, &m)
}

// dial lets a call to a node that is not connected wait for a connection, as Erlang does. The attempt fails at once if nobody listens
// there, and after net_setuptime if nobody answers. A queue that moves meanwhile is found only after that. If the attempt succeeds,
// the call reaches the former master, so after a short network partition a consumer is registered on the other side of the split.
func (n *Server) dial(c *call, node uint16) {
	c.node, c.dialling, c.asked, c.due = node, true, n.P.Now(), 0
	n.Peers[node].Dial()
}

// SetupEnded goes on with the calls that have waited for a connection.
func (n *Server) SetupEnded() {
	for _, c := range n.calls.live() {
		if c.over || !c.dialling || n.Peers[c.node].Dialling() {
			continue
		}
		c.dialling = false
		switch peer := n.Peers[c.node]; {
		case !peer.Up:
			if peer.TimedOut() {
				n.Waited("call-setup", int(c.node), c.asked)
			}
			n.failed(c)
		case c.members != nil:
			n.askMember(c, c.node)
		case n.Alive(c.addressed):
			n.sendCall(c, c.addressed)
		default:
			n.tryCall(c)
		}
	}
}

// failed goes on with a call whose process or node is gone.
func (n *Server) failed(c *call) {
	if c.members != nil {
		n.nextMember(c)
	} else {
		n.later(c)
	}
}

// later repeats a call after 30 ms, 2000 times at most: for a minute, unless each attempt waits for a silent node. Until 3.10 the
// record of a queue that cannot come back soon has left the table by then; since 3.11 a call hangs for that long.
func (n *Server) later(c *call) {
	c.to = 0
	c.tries++
	if c.tries > callTries {
		n.calls.finish(c, &wire.Reply{Code: wire.NotFound})
		return
	}
	n.P.After(callRetry, TimerCall, c.id)
}

func (n *Server) retryCall(id uint32) {
	c := n.calls.find(id)
	switch {
	case c == nil, c.dialling:
	case c.members != nil:
		if n.P.Now() >= c.due {
			n.Waited("command", int(c.node), c.asked)
			n.nextMember(c)
		}
	case c.to.IsZero():
		n.tryCall(c)
	case n.P.Now() < c.due:
	case c.m.What == wire.CallInfo: // the declaration succeeds without the counts
		n.calls.finish(c, &wire.Reply{Code: wire.NotFound})
	case c.m.What == wire.CallPurge: // it may have been carried out
		n.calls.finish(c, &wire.Reply{Code: wire.InternalError})
	default:
		n.Waited("command", int(c.to.Node()), c.asked)
		n.tryCall(c)
	}
}

func (t *callTable) finish(c *call, r *wire.Reply) {
	if !c.over {
		t.end(c)
	}
	c.done(r)
}

func (t *callTable) reply(n *Server, m *wire.Reply) {
	switch c := t.find(m.ID); {
	case c == nil:
	case c.members != nil:
		n.memberReplied(c, m)
	case m.Code == wire.InternalError:
		n.later(c) // that process is not the master yet
	default:
		t.finish(c, m)
	}
}

// ProcessDown goes on with the calls that went to a process which has ended.
func (n *Server) ProcessDown(d wire.Down) {
	for _, c := range n.calls.live() {
		if !c.over && (c.to == d.Pid || (c.asks(d.Pid.Node()) && c.queue == d.Name)) {
			n.failed(c)
		}
	}
}

// PeerDown goes on with those that went to a node.
func (n *Server) PeerDown(i uint16) {
	for _, c := range n.calls.live() {
		if !c.over && ((!c.to.IsZero() && c.to.Node() == i) || c.asks(i)) {
			n.failed(c)
		}
	}
}

// asks says whether a command waits for the member on a node.
func (c *call) asks(node uint16) bool { return c.members != nil && !c.dialling && c.node == node }

// drop forgets the calls of a channel that ended.
func (t *callTable) drop(ch *channel) {
	for _, c := range t.live() {
		if c.ch == ch {
			t.end(c)
		}
	}
}

// operatorActor receives the answers to an operator's calls.
type operatorActor struct{ n *Server }

func (o *operatorActor) Handle(m any) {
	if r, ok := m.(*wire.Reply); ok {
		o.n.calls.reply(o.n, r)
	}
}
func (o *operatorActor) Turn(bool) {}

func (n *Server) operator() *erlang.Process {
	if n.ctl == nil || n.ctl.Dead() {
		n.ctl = n.Spawn(new(erlang.Process), &operatorActor{n}, "rabbitmqctl")
	}
	return n.ctl
}
