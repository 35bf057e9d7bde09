package channel

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"github.com/mqsim/mqsim/models/rabbitmq/deadletter"
	"github.com/mqsim/mqsim/models/rabbitmq/erlang"
	"github.com/mqsim/mqsim/models/rabbitmq/stream"
	"github.com/mqsim/mqsim/models/rabbitmq/tables"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
	"github.com/stretchr/testify/require"
)

// site is a node with nothing but channels, one of which is inside of it, and two other nodes.
type site struct {
	w             *sim.World
	hosts         []*sim.Host
	server        *Server
	acked, nacked map[uint64]bool
}

func newSite(t *testing.T) *site {
	s := &site{w: sim.NewWorld(1, sim.NetSpec{Latency: 200 * sim.Microsecond}), acked: map[uint64]bool{}, nacked: map[uint64]bool{}}
	for i := range 3 {
		s.hosts = append(s.hosts, s.w.AddHost(fmt.Sprintf("n%d", i+1), sim.HostSpec{Cores: 4, Server: true}))
	}
	for i, h := range s.hosts {
		h.Install("server", sim.Range{Min: 1, Max: 1}, func() sim.Program { return &machine{site: s, i: i} })
		h.Service("server").Start()
	}
	s.run(sim.Second)
	require.NotNil(t, s.server)
	require.True(t, s.server.NodeUp(1) && s.server.NodeUp(2))
	return s
}

func (s *site) run(d sim.Time) { s.w.K.Run(s.w.Now() + d) }

// The inside of a channel: what a client would get.
func (s *site) answered(m wire.Message) {
	set, upTo, multiple := s.acked, uint64(0), false
	switch m := m.(type) {
	case *wire.Ack:
		upTo, multiple = m.Tag, m.Multiple
	case *wire.Nack:
		set, upTo, multiple = s.nacked, m.Tag, m.Multiple
	}
	for seq := upTo; seq > 0 && (seq == upTo || multiple); seq-- {
		if !s.acked[seq] && !s.nacked[seq] {
			set[seq] = true
		}
	}
}
func (s *site) take(*letter) {}
func (s *site) timer()       {}

// machine is the VM of one node.
type machine struct {
	*site
	i  int
	vm erlang.VM
}

func (m *machine) Boot(p *sim.Proc) {
	m.vm.P = p
	db := tables.NewDatabase(&m.vm, tables.Rules{}, m)
	m.vm.Start(p, m.i, db.Load(0, len(m.hosts)), erlang.Settings{Hosts: m.hosts, NetTick: sim.Minute}, m)
	if m.i == 0 {
		pool := &wire.Pool{}
		m.server = NewServer(&m.vm, db, &deadletter.Publisher{VM: &m.vm, Tables: db, Pool: pool}, pool, &Rules{}, m)
	}
}

func (m *machine) Timer(kind uint16, arg uint32) { m.vm.Timer(kind, arg) }
func (m *machine) Accept(c *sim.Conn)            { m.vm.Accept(c) }
func (m *machine) Connected(c *sim.Conn, err error) {
	c.Data.(*erlang.Peer).Connected(c, err)
}
func (m *machine) Receive(c *sim.Conn, x any)            { c.Data.(*erlang.Peer).Receive(c, x) }
func (m *machine) Closed(c *sim.Conn, _ sim.CloseReason) { c.Data.(*erlang.Peer).Closed(c) }
func (*machine) Synced(uint32, error)                    {}
func (*machine) Stop()                                   {}

// The node as VM, tables and channels see it.
func (*machine) PeerUp(*erlang.Peer)                          {}
func (*machine) PeerDown(*erlang.Peer, sim.Detail)            {}
func (*machine) SetupFailed(*erlang.Peer)                     {}
func (*machine) Thawed()                                      {}
func (*machine) Received(*erlang.Peer, any)                   {}
func (*machine) ProcessDown(wire.Down)                        {}
func (*machine) Runs() bool                                   { return true }
func (*machine) Starts(int) bool                              { return false }
func (*machine) Changed(*tables.Commit)                       {}
func (*machine) Replicated()                                  {}
func (*machine) Survives() bool                               { return true }
func (*machine) MayConfirm() bool                             { return true }
func (*machine) Declare(*wire.QueueDeclare, wire.Pid, func()) {}
func (*machine) Leader(string) wire.Pid                       { return 0 }
func (*machine) Writer(string) (wire.Pid, bool)               { return 0, false }
func (*machine) Stream(string) *stream.Member                 { return nil }

// confirming is a channel whose queue processes are names: what they do is told.
type confirming struct {
	s     *site
	ch    *channel
	names []string
}

func (c *confirming) pid(name string) wire.Pid {
	i := slices.Index(c.names, name)
	if i < 0 {
		i = len(c.names)
		c.names = append(c.names, name)
	}
	// the name's first letter is its node: a is n1, b n2
	n := uint16(name[0] - 'a')
	creation := c.ch.n.Creation
	if int(n) != c.ch.n.Index {
		creation = c.ch.n.Peers[n].Creation
	}
	return wire.NewPid(n, creation, uint32(5000+i))
}

func (c *confirming) publish(queues []string) {
	ch := c.ch
	ch.seq++
	o := open{}
	for _, queue := range queues {
		pending, to := uint64(0), ch.destination(queue[:1]) // named by its master, unless that is known already
		if rep := ch.replica(c.pid(queue[:1])); rep != nil {
			to = rep.to
		}
		for _, name := range strings.Split(queue, "+") {
			pending |= to.replica(ch, c.pid(name)).bit
		}
		o.add(openPart{to: to, pending: pending, sent: pending})
	}
	ch.window = append(ch.window, o)
}

func (c *confirming) command(td *datadriven.TestData) string {
	ch := c.ch
	switch td.Cmd {
	case "rules":
		ch.n.rules.AckInFlight = td.HasArg("ack-in-flight")
		ch.n.rules.OneConfirms = td.HasArg("one-confirms")
	case "publish":
		var queues []string
		for _, a := range td.CmdArgs {
			queues = append(queues, a.Key)
		}
		c.publish(queues)
	case "confirm", "reject":
		var seqs []uint64
		for _, s := range td.CmdArgs[1:] {
			seq, err := strconv.ParseUint(s.Key, 10, 64)
			if err != nil {
				return err.Error()
			}
			seqs = append(seqs, seq)
		}
		ch.confirmed(&wire.Confirm{From: c.pid(td.CmdArgs[0].Key), Seqs: seqs, Reject: td.Cmd == "reject"})
	case "down":
		ch.down(c.pid(td.CmdArgs[0].Key), td.HasArg("crash"), td.HasArg("deleted"))
	case "node-down":
		ch.NodeDown(uint16(td.CmdArgs[0].Key[0] - 'a'))
	}
	acked, nacked := len(c.s.acked), len(c.s.nacked)
	c.s.run(10 * sim.Millisecond)
	var b strings.Builder
	for what, set := range [2]map[uint64]bool{c.s.acked, c.s.nacked} {
		if len(set) > [2]int{acked, nacked}[what] {
			var all []uint64
			for s := range set {
				all = append(all, s)
			}
			slices.Sort(all)
			fmt.Fprintf(&b, "%s so far: %d\n", [2]string{"acked", "nacked"}[what], all)
		}
	}
	for i := ch.head; i < len(ch.window); i++ {
		o := &ch.window[i]
		if o.state != isOpen {
			continue
		}
		fmt.Fprintf(&b, "%d waits for", ch.base+uint64(i-ch.head))
		for _, name := range c.names {
			if rep := ch.replica(c.pid(name)); rep != nil {
				if p := o.part(rep.to); p != nil && p.pending&rep.bit != 0 {
					b.WriteString(" " + name)
				}
			}
		}
		b.WriteString("\n")
	}
	for _, v := range c.s.w.Trace.Violations {
		fmt.Fprintf(&b, "violated: %s\n", v)
	}
	if b.Len() == 0 {
		return "nothing is open\n"
	}
	return b.String()
}

// TestConfirms plays the confirms of one channel (rabbit_confirms.erl, rabbit_classic_queue:settle_seq_nos).
func TestConfirms(t *testing.T) {
	datadriven.Walk(t, "testdata/confirms", func(t *testing.T, path string) {
		s := newSite(t)
		ch := s.server.newChannel(&Conn{n: s.server, inside: s}, 1)
		ch.confirming = true
		c := &confirming{s: s, ch: ch}
		datadriven.RunTest(t, path, func(t *testing.T, td *datadriven.TestData) string { return c.command(td) })
	})
}

// An application may subscribe anew for each message. The quorum queue must get each ack under the tag of its consumer.
func TestAckAfterManyConsumers(t *testing.T) {
	s := newSite(t)
	ch := s.server.newChannel(&Conn{n: s.server, inside: s}, 1)
	f := ch.fifo("q")
	f.leader = 1
	for i := range 1<<16 + 10 {
		tag := "ctag-" + strconv.Itoa(i)
		ch.passOn(&wire.Settle{To: f.consumer(tag), Seqs: []uint64{0}})
		f.unstash()
		require.Equal(t, tag, f.pending[i].cmd.Tag)
	}
}

func TestAcksAboveTheSoftLimitAreGatheredAndSentBeforeTheChannelEnds(t *testing.T) {
	s := newSite(t)
	conn := &Conn{n: s.server, inside: s}
	ch := s.server.newChannel(conn, 0)
	conn.numbered = []*channel{ch}
	f := ch.fifo("q")
	f.leader = 1
	consumer := f.consumer("ctag")
	for i := range uint64(fifoSoftLimit + 3) {
		ch.passOn(&wire.Settle{To: consumer, Seqs: []uint64{i}})
	}
	require.Len(t, f.pending, fifoSoftLimit)

	ch.end()
	require.Len(t, f.pending, fifoSoftLimit+1)
	require.Equal(t, []uint64{fifoSoftLimit, fifoSoftLimit + 1, fifoSoftLimit + 2}, f.pending[fifoSoftLimit].cmd.IDs)
}
