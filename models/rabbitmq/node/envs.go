package node

import (
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rabbitmq/erlang"
	"github.com/mqsim/mqsim/models/rabbitmq/quorum"
	"github.com/mqsim/mqsim/models/rabbitmq/stream"
	"github.com/mqsim/mqsim/models/rabbitmq/tables"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// erlangEnv is the node as its Erlang VM sees it.
type erlangEnv Node

func (e *erlangEnv) n() *Node                                { return (*Node)(e) }
func (e *erlangEnv) PeerUp(l *erlang.Peer)                   { e.n().peerUp(l) }
func (e *erlangEnv) PeerDown(l *erlang.Peer, why sim.Detail) { e.n().peerDown(l, why) }

func (e *erlangEnv) SetupFailed(l *erlang.Peer) {
	e.n().bootStep()
	e.clients.Unreachable(l)
	e.clients.SetupEnded()
	e.n().endPing(l)
	e.n().endLockCall(l)
}

func (e *erlangEnv) ProcessDown(d wire.Down) {
	e.clients.ProcessDown(d)
	e.meta.ProcessDown(d)
}

// Thawed: what this node has done while nobody took it for alive counts as a partition's.
func (e *erlangEnv) Thawed() { e.heal.suspended = e.phase == running }

func (e *erlangEnv) Received(l *erlang.Peer, m any) {
	switch m := m.(type) {
	case *wire.StreamDo:
		e.streams.Order(m)
	case *wire.StreamLeader:
		e.streams.WriterChanged(m)
	case *wire.Meta:
		e.n().metaMessage(l, m.Body)
	case *wire.Alarm:
		e.alarms.remote(e.n(), m)
	}
}

// tableEnv is the node as its tables see it.
type tableEnv Node

func (e *tableEnv) n() *Node   { return (*Node)(e) }
func (e *tableEnv) Runs() bool { return e.phase >= starting && e.phase != paused }

func (e *tableEnv) Starts(i int) bool {
	return e.NodeUp(i) && (e.states[i].Phase == waiting || e.states[i].Phase.hasTables())
}

func (e *tableEnv) Changed(c *tables.Commit) {
	n := e.n()
	for _, r := range c.Records {
		n.recordChanged(r)
	}
	n.classic.StartAsked()
	if c.SetPol {
		n.classic.PoliciesChanged()
	}
	if len(n.remote) > 0 {
		n.declared(func(r *remoteDeclare) bool { return r.answered && n.meta.Get(r.name) != nil })
	}
}

// recordChanged lets the local process of a queue, and the channels, see its new record.
func (n *Node) recordChanged(rec *tables.Record) {
	switch {
	case rec.Args.IsStream():
		n.streams.RecordChanged(rec)
		if rec.Deleted {
			n.P.W.Befall(sim.Mishap{What: models.Sparse, Part: rec.Name, To: sim.Whole}) // no failure has erased its messages
			n.clients.StreamDeleted(rec.Name)
		}
	case rec.Name == stream.CoordinatorName:
		n.streams.CoordinatorChanged(rec)
	case rec.Args.IsQuorum():
		if n.phase == running || n.phase == stopping { // a boot starts members when it has all tables
			n.quorum.RecordChanged(rec)
		}
		if rec.Deleted {
			n.clients.QuorumDeleted(rec.Name)
		}
	default:
		n.classic.RecordChanged(rec)
	}
}

func (e *tableEnv) Replicated() {
	if e.phase == waiting {
		e.n().bootStep()
	}
}

// queueEnv is the node as its classic queues see it.
type queueEnv Node

func (e *queueEnv) n() *Node          { return (*Node)(e) }
func (e *queueEnv) Running() bool     { return e.phase == running }
func (e *queueEnv) Stopping() bool    { return e.phase == stopping }
func (e *queueEnv) Pausing() bool     { return e.heal.pausing }
func (e *queueEnv) MemoryShort() bool { return e.n().memoryShort() }
func (e *queueEnv) LimitsChanged()    { e.n().limitsChanged() }

func (e *queueEnv) Crashed(queue string) { e.n().crashed(queue) }
func (e *queueEnv) VhostDown()           { e.clients.Refuse("vhost '/' is down") }

func (e *queueEnv) WhyRemoved(queue string) string { return e.n().whyRemoved(queue) }

func (e *queueEnv) Booted() sim.Time {
	if e.heal.generation > 1 {
		return 0
	}
	return e.P.BootRest() * 1000 / (1000 - VMShare)
}

// limitsChanged: policies may say something else about the queues of this node.
func (n *Node) limitsChanged() {
	n.classic.LimitsChanged()
	n.quorum.LimitsChanged()
}

func (e *queueEnv) SyncQueue(name string) {
	e.n().clients.Call(name, wire.Call{What: wire.CallSync}, func(*wire.Reply) {})
}

// memberEnv is the node as its quorum queues and streams see it.
type memberEnv Node

func (e *memberEnv) Running() bool                              { return e.phase == running }
func (e *memberEnv) Hosts() bool                                { return e.phase == running && !e.drained }
func (e *memberEnv) Forwarder(q *quorum.Queue) quorum.Forwarder { return e.clients.NewForwarder(q) }
func (e *memberEnv) Readers(name string) []stream.Reader        { return e.clients.Readers(name) }
func (e *memberEnv) WriterChanged(x *wire.StreamLeader)         { e.clients.StreamLeader(x) }

func (e *memberEnv) Call(name string, x wire.Call, done func(*wire.Reply)) {
	e.clients.Call(name, x, done)
}

// clientEnv is the node as its channels see it.
type clientEnv Node

func (e *clientEnv) n() *Node         { return (*Node)(e) }
func (e *clientEnv) Survives() bool   { return e.n().survives() }
func (e *clientEnv) MayConfirm() bool { return e.n().MayConfirm() }

func (e *clientEnv) Declare(m *wire.QueueDeclare, owner wire.Pid, done func()) {
	e.n().declare(Declaration{Name: m.Queue, Durable: m.Durable, AutoDelete: m.AutoDelete, Home: e.Index, Args: m.Args}, owner, done)
}

func (e *clientEnv) Leader(queue string) wire.Pid {
	if s := e.ra.Server(queue); s != nil {
		return s.Leader()
	}
	return 0
}

func (e *clientEnv) Writer(name string) (wire.Pid, bool) { return e.streams.Writer(name) }
func (e *clientEnv) Stream(name string) *stream.Member   { return e.streams.Member(name) }
