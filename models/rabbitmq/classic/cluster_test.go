package classic

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rabbitmq/deadletter"
	"github.com/mqsim/mqsim/models/rabbitmq/erlang"
	"github.com/mqsim/mqsim/models/rabbitmq/ra"
	"github.com/mqsim/mqsim/models/rabbitmq/stats"
	"github.com/mqsim/mqsim/models/rabbitmq/store"
	"github.com/mqsim/mqsim/models/rabbitmq/tables"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// This file has only helpers: the cluster on which the tests of this package run.

// cluster has three nodes with classic queues and their tables, and a fourth for the channel. The queue "q" is declared on node 0.
type cluster struct {
	t     *testing.T
	w     *sim.World
	hosts []*sim.Host
	nodes []*site
	said  []string
	tags  []uint64 // of the deliveries
}

// site is a node. Its process notes what it is sent, and stands for a channel or for another replica.
type site struct {
	lone
	c                                  *cluster
	index                              int
	db                                 *tables.Database
	detector                           *ra.Detector // nil without Khepri
	pr                                 erlang.Process
	stopped, stopping, pausing, noRoom bool
	boot                               sim.Time
}

func (n *site) Boot(p *sim.Proc) {
	n.vm.P = p
	n.db = tables.NewDatabase(&n.vm, tables.Rules{}, n)
	n.vm.Start(p, n.index, n.db.Load(0, 4), erlang.Settings{Hosts: n.c.hosts, NetTick: sim.Minute, NoBeats: true}, n)
	n.db.Running = []uint16{0, 1, 2}
	pool := &wire.Pool{}
	dead := &deadletter.Publisher{VM: &n.vm, Tables: n.db, Pool: pool}
	n.queues = New(&n.vm, n.db, dead, pool, stats.New(p.W), stats.NewRoles(&n.vm, n.Running), Rules{Store: store.Default()}, n)
	n.queues.Open(1, nil)
	n.vm.Spawn(&n.pr, n, "listener")
}

func (n *site) Handle(m any) {
	switch m := m.(type) {
	case *wire.Confirm:
		n.c.note("%s: %v by %d", map[bool]string{false: "confirm", true: "reject"}[m.Reject], m.Seqs, m.From.Node())
	case *wire.ToChannel:
		n.c.tags = append(n.c.tags, m.Seq)
		n.c.note("deliver: to %s", m.Tag)
	case *wire.Credit:
		n.c.note("credit: by %d", m.From.Node())
	case *wire.Reply:
		n.c.note("reply: %d", m.ID)
	case *wire.SyncBatch:
		n.c.note("batch: %d to %d", len(m.Items), n.index)
	case *wire.GM:
		text := map[bool]string{false: "token", true: "missed"}[m.Missed] + fmt.Sprint(" ", m.Acked)
		if !m.Token {
			text = fmt.Sprintf("%d-%d", m.Items[0].Serial, m.Items[len(m.Items)-1].Serial)
		}
		n.c.note("ring: %s to %d", text, n.index)
	}
}

func (n *site) Timer(kind uint16, arg uint32) {
	switch kind {
	case TimerDeath, TimerVhost:
		n.queues.Timer(kind, arg)
	case tables.TimerElection, tables.TimerTick, tables.TimerGiveUp:
		n.db.Timer(kind, arg)
	case ra.TimerDetector:
		n.detector.Look()
	default:
		n.lone.Timer(kind, arg)
	}
}

func (n *site) Synced(arg uint32, err error) {
	if arg>>24 == tables.SyncMark {
		n.db.Synced(arg, err)
	} else {
		n.lone.Synced(arg, err)
	}
}

func (n *site) Received(from *erlang.Peer, m any) {
	if meta, ok := m.(*wire.Meta); ok && !n.db.Receive(uint16(from.Index), meta.Body) {
		n.c.note("asked: %d", n.index)
		n.queues.MirrorAsked(meta.Body.(*AskMirror).Queue)
	}
}

func (n *site) Changed(c *tables.Commit) {
	for _, r := range c.Records {
		n.queues.RecordChanged(r)
	}
}

func (n *site) SyncQueue(string) {
	n.c.note("sync: asked by %d", n.index)
	n.c.call(wire.Call{What: wire.CallSync})
}

func (n *site) Accept(c *sim.Conn)                    { n.vm.Accept(c) }
func (n *site) Connected(c *sim.Conn, err error)      { c.Data.(*erlang.Peer).Connected(c, err) }
func (n *site) Receive(c *sim.Conn, m any)            { c.Data.(*erlang.Peer).Receive(c, m) }
func (n *site) Closed(c *sim.Conn, _ sim.CloseReason) { c.Data.(*erlang.Peer).Closed(c) }
func (n *site) Crashed(string)                        { n.c.note("crashed: %d", n.index) }
func (n *site) LimitsChanged()                        { n.c.note("limits: %d", n.index) }
func (n *site) Running() bool                         { return !n.stopped }
func (n *site) Stopping() bool                        { return n.stopping }
func (n *site) Pausing() bool                         { return n.pausing }
func (n *site) MemoryShort() bool                     { return n.noRoom }
func (n *site) Booted() sim.Time                      { return n.boot }
func (*site) Turn(bool)                               {}

var (
	unmirrored = tables.Policy{}
	onAll      = tables.Policy{HAMode: tables.HAAll}
)

func exactly(n int) tables.Policy { return tables.Policy{HAMode: tables.HAExactly, HACount: n} }

func onNodes(nodes ...uint16) tables.Policy {
	return tables.Policy{HAMode: tables.HANodes, HANodes: nodes}
}

func emptyCluster(t *testing.T) *cluster {
	c := &cluster{t: t, w: sim.NewWorld(1, sim.NetSpec{Latency: 100 * sim.Microsecond})}
	for i := range 4 {
		c.hosts = append(c.hosts, c.w.AddHost(fmt.Sprint("n", i), sim.HostSpec{Cores: 4, Server: true, Disk: sim.DiskSpec{Fsync: 20 * sim.Millisecond}}))
		c.nodes = append(c.nodes, &site{c: c, index: i})
	}
	for i, h := range c.hosts {
		h.Install("server", sim.Range{}, func() sim.Program { return c.nodes[i] }).Start()
	}
	c.settle()
	return c
}

func newCluster(t *testing.T, p tables.Policy) *cluster { return declared(t, p, tables.Record{}) }

// declared is newCluster with the flags and arguments of a record.
func declared(t *testing.T, p tables.Policy, r tables.Record) *cluster {
	c := emptyCluster(t)
	t.Cleanup(func() { require.Empty(t, c.w.Trace.Violations) })
	c.policy(p)
	r.Name, r.Durable, r.Routed = "q", true, true
	c.nodes[0].queues.Declare(&r, func() {})
	c.settle()
	c.said = nil
	return c
}

func (c *cluster) pass(d sim.Time) { c.w.K.Run(c.w.Now() + d) }

// moment is time for some messages, but not for an fsync.
func (c *cluster) moment() { c.pass(4 * sim.Millisecond) }
func (c *cluster) settle() { c.pass(2 * sim.Second) }

func (c *cluster) propose(x tables.Change) {
	x.Name = "q"
	c.nodes[0].db.Transact(&x, nil)
}

func (c *cluster) transact(x tables.Change) {
	c.propose(x)
	c.settle()
}

func (c *cluster) policy(p tables.Policy) {
	p.Name, p.Pattern = "ha", ".*"
	c.transact(tables.Change{Op: tables.SetPolicy, Pol: p})
	for _, n := range c.nodes {
		n.queues.PoliciesChanged()
	}
	c.settle()
}

func (c *cluster) record() *tables.Record    { return c.nodes[0].db.Get("q") }
func (c *cluster) replica(node int) *Replica { return c.nodes[node].queues.byName["q"] }
func (c *cluster) master() *Master           { return c.nodes[c.record().Master.Node()].queues.Master("q") }
func (c *cluster) pid(node int) wire.Pid     { return c.nodes[node].pr.Pid }
func (c *cluster) channel() wire.Pid         { return c.pid(3) }

// depths are those of the replicas on nodes 0 to 2; -1 stands for none.
func (c *cluster) depths(want ...int) {
	c.t.Helper()
	require.Equal(c.t, want, []int{c.nodes[0].queues.Depth("q"), c.nodes[1].queues.Depth("q"), c.nodes[2].queues.Depth("q")})
}

func (c *cluster) message(persistent bool) wire.BasicMessage {
	mode := wire.NewHeader("", "q", wire.Persistent, nil)
	if !persistent {
		mode = wire.NewHeader("", "q", 1, nil)
	}
	body, _ := c.w.Arena.Alloc(100)
	return wire.BasicMessage{ID: c.nodes[3].vm.NextGUID(), Published: wire.Published{Header: mode, Body: body}}
}

// send gives the channel's copy of a message to the replicas on some nodes. seq is 0 without confirms.
func (c *cluster) send(m wire.BasicMessage, seq uint64, nodes ...int) {
	for _, node := range nodes {
		if q := c.replica(node); q != nil {
			q.pr.Put(&wire.ToQueue{From: c.channel(), Seq: seq, Mirror: q.pr.Pid != c.record().Master, BasicMessage: m})
		}
	}
}

// publish sends n persistent messages to all replicas, without confirms.
func (c *cluster) publish(n int) {
	for range n {
		c.send(c.message(true), 0, 0, 1, 2)
	}
	c.settle()
}

func (c *cluster) call(x wire.Call) {
	x.From = c.channel()
	c.master().pr.Put(&x)
}

func (c *cluster) do(x wire.Call) {
	c.call(x)
	c.settle()
}

// answer acknowledges or rejects the oldest n deliveries.
func (c *cluster) answer(how uint8, n int) {
	c.master().pr.Put(&wire.Settle{From: c.channel(), How: how, Seqs: append([]uint64(nil), c.tags[:n]...)})
	c.tags = c.tags[n:]
	c.settle()
}

func (c *cluster) crash(node int) {
	c.nodes[node].queues.Crash("q")
	c.settle()
}

// endChannel ends the channel on a node.
func (c *cluster) endChannel(node int) {
	c.nodes[node].pr.Exit(false, false)
	c.settle()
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
