package quorum

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/internal/consensus"
	"github.com/mqsim/mqsim/models/rabbitmq/deadletter"
	"github.com/mqsim/mqsim/models/rabbitmq/erlang"
	"github.com/mqsim/mqsim/models/rabbitmq/ra"
	"github.com/mqsim/mqsim/models/rabbitmq/stats"
	"github.com/mqsim/mqsim/models/rabbitmq/tables"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// This file has only helpers: the cluster on which the tests of this package run.

// cluster has four nodes with their tables. The queue "q" has members on nodes 0 to 2, and node 0 leads.
type cluster struct {
	t     *testing.T
	w     *sim.World
	hosts []*sim.Host
	nodes []*site
	rules Rules
	said  []string
}

// site is a node. Its process stands for a channel, and notes what it is sent.
type site struct {
	erlang.VM
	c        *cluster
	db       *tables.Database
	detector *ra.Detector
	sys      *ra.System
	queues   *Queues
	pr       erlang.Process
	drained  bool
}

func (n *site) Boot(p *sim.Proc) {
	n.P = p
	n.db = tables.NewDatabase(&n.VM, tables.Rules{}, n)
	n.Start(p, n.Index, n.db.Load(0, 4), erlang.Settings{Hosts: n.c.hosts, NetTick: sim.Minute}, n)
	n.db.Running = []uint16{0, 1, 2, 3}
	pool := &wire.Pool{}
	n.detector = ra.NewDetector(&n.VM, 0)
	n.sys = ra.NewSystem(&n.VM, n.detector, pool, stats.New(p.W), stats.NewRoles(&n.VM, n.Runs), consensus.Broken{})
	n.sys.Start(1)
	n.queues = New(&n.VM, n.db, n.sys, &deadletter.Publisher{VM: &n.VM, Tables: n.db, Pool: pool}, pool, stats.New(p.W), n.c.rules, n)
	n.Spawn(&n.pr, n, "channel")
}

var events = map[uint8]string{
	wire.RaApplied: "applied", wire.RaRejected: "rejected", wire.RaLeaderChange: "leader", wire.RaDeleted: "deleted", wire.RaFull: "full", wire.RaRoom: "room",
}

var replies = map[uint16]string{
	wire.ReplySuccess: "ok", wire.InternalError: "refused", wire.PreconditionFailed: "full", wire.MetadataTimeout: "timeout", wire.NodeNotRunning: "down",
}

func (n *site) Handle(m any) {
	switch m := m.(type) {
	case *wire.RaEvent:
		n.c.note("event: %s to %d", events[m.Kind], n.Index)
	case *wire.RaWho:
		n.c.note("started: on %d", m.From.Node())
	case *wire.ToChannel:
		n.c.note("deliver: %d, redelivered %t", m.Seq, m.Redelivered)
		n.c.note("body from: %s", map[bool]string{true: "the local member", false: "the leader"}[m.Local])
	case *wire.Reply:
		text := replies[m.Code]
		if m.Got != nil {
			text = fmt.Sprint("redelivered ", m.Got.Redelivered)
		}
		n.c.note("reply: %s", text)
	}
}

func (n *site) Timer(kind uint16, arg uint32) {
	switch kind {
	case ra.TimerDetector:
		n.detector.Look()
	case tables.TimerGiveUp, tables.TimerElection:
		n.db.Timer(kind, arg)
	default:
		n.VM.Timer(kind, arg)
	}
}

func (n *site) Received(from *erlang.Peer, m any) {
	if meta, ok := m.(*wire.Meta); ok {
		n.db.Receive(uint16(from.Index), meta.Body)
	}
}

func (n *site) Changed(c *tables.Commit) {
	for _, r := range c.Records {
		n.queues.RecordChanged(r)
	}
}

func (n *site) Connected(c *sim.Conn, err error)      { c.Data.(*erlang.Peer).Connected(c, err) }
func (n *site) Receive(c *sim.Conn, m any)            { c.Data.(*erlang.Peer).Receive(c, m) }
func (n *site) Closed(c *sim.Conn, _ sim.CloseReason) { c.Data.(*erlang.Peer).Closed(c) }
func (n *site) Synced(arg uint32, err error)          { n.sys.Synced(arg, err) }
func (n *site) Hosts() bool                           { return !n.drained }
func (*site) Cost(*sim.Conn, any) (int, sim.Time)     { return 0, 0 }
func (*site) Forwarder(*Queue) Forwarder              { return nil }
func (*site) Runs() bool                              { return true }
func (*site) Starts(int) bool                         { return true }
func (*site) Turn(bool)                               {}
func (*site) Stop()                                   {}
func (*site) Replicated()                             {}
func (*site) PeerUp(*erlang.Peer)                     {}
func (*site) PeerDown(*erlang.Peer, sim.Detail)       {}
func (*site) SetupFailed(*erlang.Peer)                {}
func (*site) Thawed()                                 {}
func (*site) ProcessDown(wire.Down)                   {}

func emptyCluster(t *testing.T, rules Rules) *cluster {
	c := &cluster{t: t, w: sim.NewWorld(1, sim.NetSpec{Latency: 100 * sim.Microsecond}), rules: rules}
	t.Cleanup(func() { require.Empty(t, c.w.Trace.Violations) })
	for i := range 4 {
		c.hosts = append(c.hosts, c.w.AddHost(fmt.Sprint("n", i), sim.HostSpec{Cores: 4, Server: true}))
		c.nodes = append(c.nodes, &site{c: c, VM: erlang.VM{Index: i}})
	}
	for i, h := range c.hosts {
		h.Install("server", sim.Range{}, func() sim.Program { return c.nodes[i] }).Start()
	}
	c.settle()
	return c
}

func newCluster(t *testing.T, rules Rules) *cluster {
	c := emptyCluster(t, rules)
	c.declare(0, 0)
	c.settle()
	require.True(t, c.member(0).ra.Leads())
	c.said = nil
	return c
}

func (c *cluster) declare(node, size int) {
	c.nodes[node].queues.Declare("q", wire.QueueArgs{Type: "quorum", GroupSize: size}, func() { c.note("declared: by %d", node) })
}

func (c *cluster) settle()                { c.w.K.Run(c.w.Now() + 200*sim.Millisecond) }
func (c *cluster) member(node int) *Queue { return c.nodes[node].queues.Queue("q") }
func (c *cluster) channel(node int) wire.Pid {
	return c.nodes[node].pr.Pid
}

func (c *cluster) put(node int, m any) {
	c.member(node).ra.Process().Put(m)
	c.settle()
}

// enqueue publishes the message with a number through the channel on a node.
func (c *cluster) enqueue(node int, seq uint64) {
	body, _ := c.w.Arena.Alloc(10)
	x := &wire.Command{Kind: wire.RaEnqueue, From: c.channel(node), Seq: seq, Corr: seq}
	x.Body = body
	c.put(0, &wire.RaCommand{Cmd: x})
}

// call is one of the channel on node 3.
func (c *cluster) call(x wire.Call) {
	x.From, x.ID = c.channel(3), 1
	c.put(0, &x)
}

func (c *cluster) handOver(from, to int) {
	c.member(from).ra.Transfer(to)
	c.settle()
	require.True(c.t, c.member(to).ra.Leads())
}

func (c *cluster) last() uint64 { return c.member(0).ra.State().Last }

// observe notes what a node reports of messages that leave the queue.
func (c *cluster) observe(node int) {
	observer := erlang.Observer(func(event, _ string, _ sim.Ref) { c.note("observed: %s", event) })
	c.nodes[node].Observer = &observer
}

func (c *cluster) note(format string, args ...any) {
	c.said = append(c.said, fmt.Sprintf(format, args...))
}

// noted requires the notes of one kind since the last look, in any order, and forgets the rest.
func (c *cluster) noted(kind string, want ...string) {
	c.t.Helper()
	var got []string
	for _, line := range c.said {
		if text, ok := strings.CutPrefix(line, kind+": "); ok {
			got = append(got, text)
		}
	}
	c.said = nil
	require.ElementsMatch(c.t, want, got)
}
