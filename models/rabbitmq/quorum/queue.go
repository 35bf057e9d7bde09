package quorum

import (
	"slices"

	"github.com/mqsim/mqsim/models/internal/consensus"
	"github.com/mqsim/mqsim/models/rabbitmq/erlang"
	"github.com/mqsim/mqsim/models/rabbitmq/fifo"
	"github.com/mqsim/mqsim/models/rabbitmq/invariants"
	"github.com/mqsim/mqsim/models/rabbitmq/ra"
	"github.com/mqsim/mqsim/models/rabbitmq/stats"
	"github.com/mqsim/mqsim/models/rabbitmq/tables"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// Kinds of a queue's timers.
const (
	timerExpire  = erlang.QuorumTimers + iota // the first message expires
	timerDeclare                              // a declaration waits for a silent node
)

// Queue is the member of a queue's group on this node: an ra.Machine.
type Queue struct {
	*fifo.Machine
	n    *Queues
	ra   *ra.Server
	name string

	reached       invariants.Deliveries
	redelivers    bool // a consumer has asked for deliveries that it lacks
	announcesLate bool // this leader knew no channel when it was elected
	addition      *addition
	declared      func()    // answers the declaration; nil once it has
	deadLetters   Forwarder // nil: they are dropped, or published without confirms
}

func (n *Queues) newQueue(r *tables.Record) *Queue {
	q := &Queue{n: n, name: r.Name}
	q.Machine = fifo.New(n.config(r), q)
	return q
}

// Name is the queue's.
func (q *Queue) Name() string { return q.name }

// Server is the process of the member.
func (q *Queue) Server() *ra.Server { return q.ra }

// Apply carries out a command of the log. A consumer's call is answered before its first delivery.
func (q *Queue) Apply(i consensus.Index, e *wire.Entry) bool {
	c := e.Cmd
	switch c.Kind {
	case wire.RaEnqueue:
		if !c.From.IsZero() && !q.Expects(c) { // not_enqueued: something before it is missing
			return false
		}
	case wire.RaCheckout, wire.RaCancel, wire.RaMembers:
		q.ra.Reply(c)
	case wire.RaRegister:
		q.registered(c)
	case wire.RaNodeUp:
		if q.n.rules.CallsBack && q.ra.Leads() {
			q.announce(func(pid wire.Pid) bool { return pid.Node() == c.Node })
		}
	}
	q.Machine.Apply(uint64(i), c)
	switch c.Kind {
	case wire.RaDown:
		// The leader watches the node from now on, and hears at once if it is back (ra_monitors:emit_current_node_state).
		if c.NoConn && q.ra.Leads() && q.n.Alive(c.From) {
			q.command(&wire.Command{Kind: wire.RaNodeUp, Node: c.From.Node()})
		}
	case wire.RaConfig:
		q.ensureForwarder()
	case wire.RaMembers:
		q.membersChanged(c.Members)
	case wire.RaNoop:
		if _, term := q.ra.LeaderNode(); q.announcesLate && q.ra.Leads() && e.Term == term {
			q.announcesLate = false
			q.announceAll()
		}
	}
	return true
}

// Rewind empties the state machine, if the version lets a leader overwrite what it has applied.
func (q *Queue) Rewind() bool {
	r := q.n.meta.Get(q.name)
	if r == nil || q.n.rules.KeepsApplied {
		return false
	}
	q.Machine, q.reached = fifo.New(q.n.config(r), q), 0
	return true
}

// RoleChanged starts and ends what only a leader has. A member that has ended keeps no declaration waiting.
func (q *Queue) RoleChanged() {
	q.ensureForwarder()
	if q.declared != nil && q.ra.Ended() {
		q.finishDeclaration()
	}
}

// Elected tells channels who leads, and has the queue's record changed (rabbit_quorum_queue:become_leader). A member that was
// started anew may know no channel before it has applied what its log holds; then they are told with the first entry of its term.
func (q *Queue) Elected() {
	q.announcesLate = !q.announceAll()
	q.monitorAll()
	q.StateEnter()
	q.configure()
	q.n.meta.Transact(&tables.Change{Op: tables.Leader, Name: q.name, Pid: q.ra.Process().Pid}, nil)
}

// announce tells channels that this member leads: they repeat what has had no answer.
func (q *Queue) announce(whom func(pid wire.Pid) bool) (some bool) {
	q.Channels(func(pid wire.Pid, _ bool) {
		if whom(pid) {
			some = true
			q.ra.Event(pid, wire.RaLeaderChange)
		}
	})
	return some
}

func (q *Queue) announceAll() bool { return q.announce(func(wire.Pid) bool { return true }) }

// monitorAll is what a leader finds when it begins to monitor the channels of its machine: those that are gone go down at once,
// and those of nodes that are back are up.
func (q *Queue) monitorAll() {
	var seen []wire.Pid
	var up []uint16
	q.Channels(func(pid wire.Pid, suspected bool) {
		if slices.Contains(seen, pid) {
			return
		}
		seen = append(seen, pid)
		q.Monitor(pid)
		if suspected && q.n.Alive(pid) && !slices.Contains(up, pid.Node()) {
			up = append(up, pid.Node())
			q.command(&wire.Command{Kind: wire.RaNodeUp, Node: pid.Node()})
		}
	})
}

// command adds one to the leader's log, soon.
func (q *Queue) command(c *wire.Command) {
	q.ra.Command(c)
	q.ra.Poke()
}

// Watches says whether a process publishes or consumes.
func (q *Queue) Watches(pid wire.Pid) bool { return q.Knows(pid) }

// Down is 'DOWN' of a channel.
func (q *Queue) Down(pid wire.Pid) {
	if q.Knows(pid) {
		q.ra.Command(&wire.Command{Kind: wire.RaDown, From: pid})
	}
}

// NodeDown is 'DOWN' of all channels on a node.
func (q *Queue) NodeDown(i uint16) {
	q.memberStarted(i, false)
	var pids []wire.Pid
	q.Channels(func(pid wire.Pid, suspected bool) {
		if pid.Node() == i && !suspected && !slices.Contains(pids, pid) {
			pids = append(pids, pid)
		}
	})
	for _, pid := range pids {
		q.ra.Command(&wire.Command{Kind: wire.RaDown, From: pid, NoConn: true})
	}
}

// NodeUp looks at the channels there.
func (q *Queue) NodeUp(uint16) { q.monitorAll() }

// Tick deletes a queue with x-expires that nobody has consumed from for that long (rabbit_fifo:tick).
func (q *Queue) Tick() {
	if q.Unused(q.n.Micros()) && !q.n.stats.InSetup {
		stats.DeletesItself(q.n.VM, q.name, stats.Unused)
		q.n.meta.Transact(&tables.Change{Op: tables.Delete, Name: q.name}, nil)
	}
}

// Timer lets the group drop what has expired, or a declaration go on.
func (q *Queue) Timer(kind uint16) {
	if kind == timerDeclare {
		q.finishDeclaration()
	} else if q.ra.Leads() && !q.ra.Ended() {
		q.command(&wire.Command{Kind: wire.RaExpire})
	}
}

// Handle takes what a channel or an operator asks of the leader, and the word of a new member.
func (q *Queue) Handle(msg any) {
	switch x := msg.(type) {
	case *wire.Call:
		q.handleCall(x)
	case *wire.RaWho:
		switch {
		case x.Started:
			q.memberStarted(x.From.Node(), true)
		case q.ra.Leads():
			q.redelivers = true
			if q.n.rules.Replays && slices.Contains(q.ra.Members(), x.From.Node()) {
				q.Replay(x.From, x.Tag, x.First)
			}
			q.Missing(x.From, x.Tag, x.First)
			q.redelivers = false
		}
	}
}

func (q *Queue) handleCall(x *wire.Call) {
	c := &wire.Command{From: x.From, Seq: uint64(x.ID), Tag: x.Tag}
	switch x.What {
	case wire.CallConsume, wire.CallCancel:
		c.Kind, c.NoAck, c.Prefetch, c.Priority = wire.RaCheckout, x.NoAck, x.Prefetch, x.Priority
		if x.What == wire.CallCancel {
			c.Kind = wire.RaCancel
		}
	case wire.CallRegister:
		c.Kind = wire.RaRegister
	case wire.CallGet:
		c.Kind, c.NoAck = wire.RaGet, x.NoAck
	case wire.CallPurge:
		c.Kind = wire.RaPurge
	case wire.CallDelete:
		q.n.meta.DeleteQueue(q.name, q.stat(x), nil)
		return
	case wire.CallGrow, wire.CallShrink:
		q.changeMembers(x)
		return
	default:
		q.n.Cast(x.From, q.stat(x))
		return
	}
	q.ra.Command(c)
}

// stat answers a call with what the queue holds.
func (q *Queue) stat(x *wire.Call) *wire.Reply {
	return &wire.Reply{To: x.From, From: q.ra.Process().Pid, ID: x.ID, Code: wire.ReplySuccess,
		Messages: uint32(q.Ready()), Consumers: uint32(q.Consumers())}
}

// delete ends the member and removes its files. A leader's channels are told (eol).
func (q *Queue) delete(why string) {
	if q.ra.Leads() {
		q.Channels(func(pid wire.Pid, _ bool) { q.ra.Event(pid, wire.RaDeleted) })
	}
	q.ra.Delete(why)
}

// noteDeleted records in the trace of each message that it is deleted with the queue, even if the queue has not applied it yet.
func (q *Queue) noteDeleted() {
	if !q.n.P.W.Watching() && !q.n.Observed() {
		return
	}
	gone := func(body sim.Ref) { stats.Gone(q.n.VM, erlang.Deleted, q.name, body) }
	q.n.Observe(erlang.Deleted, q.name, sim.Ref{})
	q.Each(func(x *fifo.Message) { gone(x.Cmd.Body) })
	q.ra.Unapplied(func(c *wire.Command) { gone(c.Body) })
}

// Contents visits the messages of the queue.
func (q *Queue) Contents(visit func(body sim.Ref)) {
	q.Each(func(x *fifo.Message) { visit(x.Cmd.Body) })
}

// Depth is how many messages wait or are with consumers.
func (q *Queue) Depth() int { return q.Ready() + q.Held() }

// Live is how many messages a snapshot would hold.
func (q *Queue) Live() int { return q.Depth() + q.Dead() }

// Pins reports whether a live message keeps the entry at an index in the log.
func (q *Queue) Pins(i consensus.Index) bool { return q.n.rules.PinsLog && q.Oldest() <= uint64(i) }

// Unapplied visits the commands that the member has in its log and has not applied.
func (q *Queue) Unapplied(visit func(c *wire.Command)) { q.ra.Unapplied(visit) }
