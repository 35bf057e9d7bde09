package ra

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/internal/consensus"
	"github.com/mqsim/mqsim/models/rabbitmq/erlang"
	"github.com/mqsim/mqsim/models/rabbitmq/stats"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// This file has only helpers: one server, its state machine, and the two nodes that the tests speak for.

// member is the server on node 0 of a group of three. Nodes 1 and 2 only note what they are sent, and the test speaks for them.
type member struct {
	*Server
	t     *testing.T
	w     *sim.World
	hosts []*sim.Host
	vms   []*testVM
	m     *noting
	said  []string
}

// testVM is a node with a process that is registered under the group's name.
type testVM struct {
	erlang.VM
	of  *member
	pr  erlang.Process
	sys *System
}

func (n *testVM) Boot(p *sim.Proc) {
	n.Start(p, n.Index, 1, erlang.Settings{Hosts: n.of.hosts, NetTick: sim.Minute}, n)
	n.Register("q", n.Spawn(&n.pr, n, "listener"))
	n.sys = NewSystem(&n.VM, NewDetector(&n.VM, 0), &wire.Pool{}, stats.New(p.W), stats.NewRoles(&n.VM, func() bool { return true }), consensus.Broken{})
	n.sys.Start(1)
}

func (n *testVM) Handle(m any) {
	switch m := m.(type) {
	case *wire.Raft:
		kind := m.M.Kind.String()
		if m.M.Reject {
			kind = "reject"
		}
		n.of.note("raft: %s to %d", kind, n.Index)
	case *wire.RaEvent:
		n.of.note("event: %s %v to %d", map[uint8]string{wire.RaApplied: "applied", wire.RaRejected: "rejected", wire.RaLeaderIs: "leader"}[m.Kind], m.Corrs, n.Index)
	case *wire.Reply:
		n.of.note("reply: %d has code %d", m.ID, m.Code)
	}
}

func (n *testVM) Timer(kind uint16, arg uint32) {
	if kind == TimerDetector {
		n.sys.detector.Look()
		return
	}
	n.VM.Timer(kind, arg)
}

func (n *testVM) Connected(c *sim.Conn, err error)      { c.Data.(*erlang.Peer).Connected(c, err) }
func (n *testVM) Receive(c *sim.Conn, m any)            { c.Data.(*erlang.Peer).Receive(c, m) }
func (n *testVM) Closed(c *sim.Conn, _ sim.CloseReason) { c.Data.(*erlang.Peer).Closed(c) }
func (n *testVM) Synced(arg uint32, err error)          { n.sys.Synced(arg, err) }
func (n *testVM) ProcessDown(d wire.Down)               { n.of.note("down: deleted %t", d.Deleted) }
func (*testVM) Cost(*sim.Conn, any) (int, sim.Time)     { return 0, 0 }
func (*testVM) Turn(bool)                               {}
func (*testVM) Stop()                                   {}
func (*testVM) PeerUp(*erlang.Peer)                     {}
func (*testVM) PeerDown(*erlang.Peer, sim.Detail)       {}
func (*testVM) SetupFailed(*erlang.Peer)                {}
func (*testVM) Thawed()                                 {}
func (*testVM) Received(*erlang.Peer, any)              {}

// noting is a machine that notes what it is told. It refuses the command "early", and needs the time for "timed".
type noting struct {
	of             *member
	live, taken    int
	pins, rewinds  bool
	stops          bool // its server, when that is elected or applies an entry
	watched        wire.Pid
	applied        []*wire.Command
	restoreFailure error
}

func (m *noting) Apply(_ consensus.Index, e *wire.Entry) bool {
	m.applied = append(m.applied, e.Cmd)
	m.of.Reply(e.Cmd)
	if m.stops {
		m.of.Stop()
	}
	return e.Cmd.Tag != "early"
}

func (m *noting) Elected() {
	m.of.note("machine: elected")
	if m.stops {
		m.of.Stop()
	}
}

func (m *noting) Restore(*sim.Contents, func(from, n int) sim.Ref) error {
	m.of.note("machine: restore")
	return m.restoreFailure
}

func (m *noting) Timed(c *wire.Command) bool { return c.Tag == "timed" }
func (m *noting) RoleChanged()               { m.of.note("machine: role") }
func (m *noting) Tick()                      { m.of.note("machine: tick") }
func (m *noting) Timer(uint16)               { m.of.note("machine: timer") }
func (m *noting) Handle(msg any)             { m.of.note("machine: %T", msg) }
func (m *noting) Watches(pid wire.Pid) bool  { return pid == m.watched }
func (m *noting) Down(wire.Pid)              { m.of.note("machine: down") }
func (m *noting) NodeDown(uint16)            { m.of.note("machine: node down") }
func (m *noting) NodeUp(uint16)              { m.of.note("machine: node up") }
func (m *noting) Live() int                  { return m.live }
func (m *noting) Pins(consensus.Index) bool  { return m.pins }
func (m *noting) Snapshot(a *sim.Arena) []sim.Ref {
	m.taken++
	return []sim.Ref{a.Put([]byte("state"))}
}
func (m *noting) Rewind() bool { return m.rewinds }

func newMember(t *testing.T) *member {
	s := &member{t: t, w: sim.NewWorld(1, sim.NetSpec{Latency: 100 * sim.Microsecond})}
	s.m = &noting{of: s}
	for i := range 3 {
		s.hosts = append(s.hosts, s.w.AddHost(fmt.Sprint("n", i), sim.HostSpec{Cores: 4, Server: true}))
		s.vms = append(s.vms, &testVM{of: s, VM: erlang.VM{Index: i}})
	}
	for i, h := range s.hosts {
		h.Install("server", sim.Range{}, func() sim.Program { return s.vms[i] }).Start()
	}
	s.pass(sim.Second)
	s.start()
	return s
}

func (s *member) start() { s.Server = s.vms[0].sys.StartServer("q", []uint16{0, 1, 2}, s.m) }

// following follows node 1 in term 1.
func following(t *testing.T) *member {
	s := newMember(t)
	s.appendFrom(1, consensus.Message{Term: 1})
	s.said = nil
	return s
}

// leading leads in term 1, and has committed its first entry with node 1.
func leading(t *testing.T) *member {
	s := newMember(t)
	s.win()
	s.ack(1)
	s.said = nil
	return s
}

func (s *member) win() {
	s.campaign()
	s.hear(1, consensus.Message{Kind: consensus.PreVoteReply})
	s.hear(1, consensus.Message{Kind: consensus.VoteReply})
	require.True(s.t, s.Leads())
}

func (s *member) pid(node int) wire.Pid { return s.vms[node].pr.Pid }
func (s *member) pass(d sim.Time)       { s.w.K.Run(s.w.Now() + d) }

// put lets the server handle messages in one turn.
func (s *member) put(messages ...any) {
	s.pr.Freeze(true)
	for _, m := range messages {
		s.pr.Put(m)
	}
	s.pr.Freeze(false)
	s.pass(20 * sim.Millisecond)
}

// from is a message of the member on a node, in this one's term unless it names one.
func (s *member) from(node int, m consensus.Message) *wire.Raft {
	m.From, m.To = Member(node), Member(0)
	if m.Term == 0 {
		m.Term = s.replica.Term()
	}
	return &wire.Raft{M: m, Pid: s.pid(node)}
}

func (s *member) hear(node int, m consensus.Message) { s.put(s.from(node, m)) }

func (s *member) ack(node int) {
	s.hear(node, consensus.Message{Kind: consensus.AppendReply, Prev: s.replica.Last(), Index: s.replica.Last()})
}

func (s *member) appendFrom(node int, m consensus.Message, commands ...*wire.Command) {
	m.Kind = consensus.AppendRequest
	x := s.from(node, m)
	for i, c := range commands {
		e, _ := Seal(&s.w.Arena, nil, m.Index+consensus.Index(i+1), x.M.Term, c)
		x.Entries = append(x.Entries, e)
	}
	s.put(x)
}

func noop() *wire.Command { return &wire.Command{Kind: wire.RaNoop} }

func (s *member) note(format string, args ...any) {
	s.said = append(s.said, fmt.Sprintf(format, args...))
}

// noted requires the notes of one kind since the last look, in any order, and forgets the rest.
func (s *member) noted(kind string, want ...string) {
	s.t.Helper()
	var got []string
	for _, line := range s.said {
		if text, ok := strings.CutPrefix(line, kind+": "); ok {
			got = append(got, text)
		}
	}
	s.said = nil
	require.ElementsMatch(s.t, want, got)
}

// campaignsWithin reports whether the member asks for pre-votes in the time to come.
func (s *member) campaignsWithin(d sim.Time) bool {
	s.said = nil
	s.pass(d)
	return strings.Contains(strings.Join(s.said, "\n"), "pre-vote")
}
