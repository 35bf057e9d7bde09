package ra_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/internal/consensus"
	"github.com/mqsim/mqsim/models/rabbitmq/erlang"
	"github.com/mqsim/mqsim/models/rabbitmq/ra"
	"github.com/mqsim/mqsim/models/rabbitmq/stats"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// tally is a machine that counts words. Its state is small, so it needs a snapshot instead of a long log.
type tally struct {
	counts   map[string]int
	restored bool
	elected  int
	pinned   bool
}

func (m *tally) Apply(_ consensus.Index, e *wire.Entry) bool {
	if c := e.Cmd; c.Kind == wire.RaStream {
		m.counts[c.Tag]++
	}
	return true
}

func (m *tally) Live() int                 { return 0 }
func (m *tally) Pins(consensus.Index) bool { return m.pinned }
func (m *tally) Snapshot(a *sim.Arena) []sim.Ref {
	b, _ := json.Marshal(m.counts)
	return extentsOf(a, string(b))
}

func (m *tally) Rewind() bool { return false }

func (m *tally) Restore(state *sim.Contents, _ func(from, n int) sim.Ref) error {
	m.restored, m.counts = true, nil
	return json.Unmarshal(state.Bytes(0, state.Len()), &m.counts)
}

func (m *tally) Elected()                 { m.elected++ }
func (m *tally) Timed(*wire.Command) bool { return false }
func (m *tally) RoleChanged()             {}
func (m *tally) Tick()                    {}
func (m *tally) Handle(any)               {}
func (m *tally) Watches(wire.Pid) bool    { return false }
func (m *tally) Down(wire.Pid)            {}
func (m *tally) NodeDown(uint16)          {}
func (m *tally) NodeUp(uint16)            {}

// site is a node with one member of one group.
type site struct {
	erlang.VM
	g        *group
	detector *ra.Detector
	sys      *ra.System
	server   *ra.Server
	m        *tally
}

func (n *site) Boot(p *sim.Proc) {
	n.P = p
	n.g.creations++
	n.detector = ra.NewDetector(&n.VM, sim.Second)
	n.sys = ra.NewSystem(&n.VM, n.detector, &wire.Pool{}, stats.New(p.W), stats.NewRoles(&n.VM, func() bool { return true }), consensus.Broken{})
	n.Start(p, n.Index, n.g.creations, erlang.Settings{Hosts: n.g.hosts, NetTick: 10 * sim.Second}, n)
	n.sys.Start(1)
	n.m = &tally{counts: map[string]int{}}
	n.server = n.sys.RestartServer("words", []uint16{0, 1, 2}, n.m)
}

func (n *site) Timer(kind uint16, arg uint32) {
	if kind == ra.TimerDetector {
		n.detector.Look()
		return
	}
	n.VM.Timer(kind, arg)
}

func (n *site) Connected(c *sim.Conn, err error)        { c.Data.(*erlang.Peer).Connected(c, err) }
func (n *site) Receive(c *sim.Conn, m any)              { c.Data.(*erlang.Peer).Receive(c, m) }
func (n *site) Closed(c *sim.Conn, _ sim.CloseReason)   { c.Data.(*erlang.Peer).Closed(c) }
func (n *site) Cost(c *sim.Conn, m any) (int, sim.Time) { return n.VM.Cost(c, m) }
func (n *site) Synced(arg uint32, err error)            { n.sys.Synced(arg, err) }
func (n *site) Stop()                                   {}
func (n *site) PeerUp(l *erlang.Peer)                   { n.sys.NodeUp(uint16(l.Index)) }
func (n *site) PeerDown(l *erlang.Peer, _ sim.Detail)   { n.TellNodeDown(uint16(l.Index)) }
func (n *site) SetupFailed(*erlang.Peer)                {}
func (n *site) Thawed()                                 {}
func (n *site) Received(*erlang.Peer, any)              {}
func (n *site) ProcessDown(wire.Down)                   {}

type group struct {
	t         *testing.T
	w         *sim.World
	hosts     []*sim.Host
	creations uint32
}

func newGroup(t *testing.T) *group {
	g := &group{t: t, w: sim.NewWorld(1, sim.NetSpec{Latency: 200 * sim.Microsecond})}
	disk := sim.DiskSpec{Write: 2 * sim.Microsecond, Fsync: 500 * sim.Microsecond, Bandwidth: 200 << 20}
	for i := range 3 {
		g.hosts = append(g.hosts, g.w.AddHost(fmt.Sprintf("n%d", i+1), sim.HostSpec{Cores: 4, Server: true, Disk: disk}))
	}
	for i, h := range g.hosts {
		h.Install("server", sim.Range{}, func() sim.Program { return &site{g: g, VM: erlang.VM{Index: i}} })
		h.Service("server").Start()
	}
	return g
}

func (g *group) site(i int) *site { return g.hosts[i].Service("server").Program().(*site) }

// leader waits for one.
func (g *group) leader() (at int) {
	g.t.Helper()
	at = -1
	found := func() bool {
		for i, h := range g.hosts {
			if n, _ := h.Service("server").Program().(*site); n != nil && n.server.Leads() {
				at = i
			}
		}
		return at >= 0
	}
	require.True(g.t, found() || g.w.K.RunUntil(g.w.Now()+10*sim.Second, found), "no leader")
	return at
}

// say gives words to the leader, and lets a second pass.
func (g *group) say(words string) {
	n := g.site(g.leader())
	for _, word := range strings.Fields(words) {
		n.CastNamed(n.Index, &wire.RaCommand{Queue: "words", Cmd: &wire.Command{Kind: wire.RaStream, Tag: word}})
	}
	g.w.K.Run(g.w.Now() + sim.Second)
}

func (g *group) counts(want map[string]int) {
	g.t.Helper()
	for i := range g.hosts {
		require.Equal(g.t, want, g.site(i).m.counts, "n%d", i+1)
	}
}

// A group has its machine apply the same on each node, elects another leader when one dies, and takes the dead one in again from
// its files.
func TestGroupOutlivesItsLeader(t *testing.T) {
	g := newGroup(t)
	g.say("a b a")
	g.counts(map[string]int{"a": 2, "b": 1})
	dead := g.leader()
	require.Equal(t, 1, g.site(dead).m.elected)
	g.hosts[dead].Service("server").Kill()
	g.w.K.Run(g.w.Now() + sim.Second)
	require.NotEqual(t, dead, g.leader())
	g.say("b c")
	g.hosts[dead].Service("server").Start()
	g.w.K.Run(g.w.Now() + 10*sim.Second)
	g.counts(map[string]int{"a": 2, "b": 2, "c": 1})
	require.False(t, g.site(dead).m.restored, "a short log has no snapshot")
}

// A member that was away for thousands of commands gets the state instead.
func TestMemberThatWasAwayGetsASnapshot(t *testing.T) {
	g := newGroup(t)
	g.say("a")
	away := (g.leader() + 1) % 3
	g.hosts[away].Service("server").Kill()
	for range 50 {
		g.say(strings.Repeat("b ", 100))
	}
	g.hosts[away].Service("server").Start()
	g.w.K.Run(g.w.Now() + 10*sim.Second)
	require.True(t, g.site(away).m.restored)
	g.counts(map[string]int{"a": 1, "b": 5000})
}

func TestPinnedLogIsKept(t *testing.T) {
	g := newGroup(t)
	g.say("a")
	away := (g.leader() + 1) % 3
	for _, pinned := range []bool{true, false} {
		for i := range 3 {
			g.site(i).m.pinned = pinned
		}
		g.hosts[away].Service("server").Kill()
		for range 50 {
			g.say(strings.Repeat("b ", 100))
		}
		g.hosts[away].Service("server").Start()
		g.w.K.Run(g.w.Now() + 10*sim.Second)
		require.Equal(t, !pinned, g.site(away).m.restored)
	}
}

func extentsOf(a *sim.Arena, state string) []sim.Ref { return []sim.Ref{a.Put([]byte(state))} }
