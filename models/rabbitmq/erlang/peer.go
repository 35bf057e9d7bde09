package erlang

import (
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

const (
	BeatEvery = 100 * sim.Millisecond // aten's heartbeat_interval
	netSetup  = 7 * sim.Second        // net_setuptime of the kernel application
)

// Peer is another node, and the distribution connection to it (dist_util.erl, net_kernel.erl).
type Peer struct {
	vm       *VM
	conn     *sim.Conn
	rival    *sim.Conn // dialled by the peer, which this node takes for connected
	Last     sim.Time  // when something arrived last
	Index    int       // -1 until the other side has said who it is
	Creation uint32    // of the peer
	Up       bool
	heard    bool // something arrived since the last tick
	sentTick bool // something was sent since the last tick
	sentBeat bool // something was sent since the last beat

	Suspect  bool     // aten: silent at its last look
	misses   int      // ticks without anything
	setup    uint32   // number of the set-up attempt,
	began    sim.Time // when it began,
	vain     sim.Time // and when the last one did that took too long; 0: the last did not
	accepted bool     // conn was dialled by the peer
	Tried    sim.Time // when a set-up failed last
	Failed   bool     // the last set-up failed

	early []any // what has overtaken the end of the handshake on another core

	waiting []wire.Message // for the connection, see CastConnecting
}

// Dial connects to the peer, unless it is connected or about to be.
func (p *Peer) Dial() {
	if p.conn != nil || p.Up {
		return
	}
	if p.vain > 0 {
		p.vm.P.Waited("setup", p.vm.hosts[p.Index].Name, p.vain)
		p.vain = 0
	}
	p.begin(p.vm.P.Dial(p.vm.hosts[p.Index], wire.DistPort), false)
}

// Dialling says whether a connection is being set up.
func (p *Peer) Dialling() bool { return !p.Up && p.conn != nil }

// Accepted says whether the peer began the last set-up.
func (p *Peer) Accepted() bool { return p.accepted }

// TimedOut says whether the last set-up has ended after net_setuptime without an answer.
func (p *Peer) TimedOut() bool { return p.vain > 0 }

// begin is the start of a set-up over a connection, which net_setuptime limits.
func (p *Peer) begin(c *sim.Conn, accepted bool) {
	p.setup++
	p.began = p.vm.P.Now()
	p.conn, p.accepted, p.early = c, accepted, nil
	c.Data, c.Sender = p, sender
	p.vm.P.After(netSetup, timerSetup, p.setup<<16|uint32(p.Index))
}

// setupTimeout gives a set-up attempt up (net_setuptime).
func (p *Peer) setupTimeout(setup uint32) {
	if p.Up || p.conn == nil || p.setup&0xffff != setup {
		return
	}
	p.conn.Close()
	p.vain = p.began
	p.setupFailed()
}

func (p *Peer) setupFailed() {
	p.conn, p.waiting = nil, nil
	p.Failed, p.Tried = true, p.vm.P.Now()
	p.vm.env.SetupFailed(p)
}

// Connected is the outcome of a dial.
func (p *Peer) Connected(c *sim.Conn, err error) {
	if c != p.conn {
		return
	}
	if err != nil {
		p.setupFailed()
		return
	}
	p.sayHello(false)
}

// Send writes a message to the peer.
func (p *Peer) Send(m wire.Message) {
	p.sentTick, p.sentBeat = true, true
	p.conn.Send(m, m.Size())
}

// Receive takes a message of the peer.
func (p *Peer) Receive(c *sim.Conn, m any) {
	p.heard = true
	p.Last = p.vm.P.Now()
	if p.Up && p.conn == c {
		p.vm.dispatch(p, m)
	} else {
		p.handshake(c, m)
	}
}

// dispatch hands a message of another node to the process that it is for, or to what runs in the VM.
func (vm *VM) dispatch(p *Peer, m any) {
	to := target(m)
	if to.IsZero() {
		vm.dispatchNamed(p, m)
		return
	}
	if pr := vm.find(to); pr != nil {
		pr.take(m)
		return
	}
	switch m.(type) { // who monitors a process that is gone, or never was, hears noproc
	case *wire.ToQueue, *wire.Call, *wire.Monitor:
		p.Send(&wire.Down{Pid: to})
	}
}

// dispatchNamed is dispatch of what names no process by its pid.
func (vm *VM) dispatchNamed(p *Peer, m any) {
	switch m := m.(type) {
	case *wire.Raft, *wire.RaCommand, *wire.RaWho:
		if pr := vm.registered(m); pr != nil {
			pr.take(m)
		}
	case *wire.Call:
		if pr := vm.callee(m); pr != nil {
			pr.take(m)
		}
	case *wire.Down:
		vm.pidDown(*m)
	default:
		vm.env.Received(p, m)
	}
}

// handshake takes a message of a connection that is being set up.
func (p *Peer) handshake(c *sim.Conn, m any) {
	switch m := m.(type) {
	case *wire.Hello:
		p.vm.hello(p, c, m)
	case *wire.Alive:
		p.alive(c, m)
	case *wire.Tick, *wire.Beat:
	default:
		if p.conn == c && p.accepted { // the peer is connected since it sent its last Hello, which is being handled
			p.early = append(p.early, m)
		}
	}
}

// hello is a step of a set-up (dist_util.erl). When both sides dial at once, the attempt of the greater
// name wins. The accepting side is connected when its challenge has been replied to, a round trip later: what a
// node that was frozen finds in its sockets, it takes for the end of every connection before any is there again.
func (vm *VM) hello(p *Peer, c *sim.Conn, m *wire.Hello) {
	switch {
	case p.Index < 0:
		vm.Peers[m.From].challenge(c, m)
		return
	case c != p.conn || p.Up:
		return
	case !p.accepted:
		p.sayHello(true)
	case !m.Reply:
		return
	}
	p.Failed = false
	p.Creation = m.Creation
	p.Up, p.misses, p.heard = true, 0, true
	vm.Epoch++
	early := p.early
	p.early = nil
	vm.env.PeerUp(p)
	for _, m := range p.waiting {
		p.Send(m)
	}
	p.waiting = nil
	for _, m := range early {
		p.Receive(c, m)
	}
}

// challenge answers the first message of a node that dialled.
func (p *Peer) challenge(c *sim.Conn, m *wire.Hello) {
	if !p.Up && p.conn != nil {
		if !p.accepted && int(m.From) < p.vm.Index && p.conn.Open() {
			c.Close()
			return
		}
		p.conn.Close()
		p.conn = nil
	}
	if p.Up && p.Creation == m.Creation {
		p.ask(c)
		return
	}
	if p.Up {
		p.Down(sim.Rewordf("a new incarnation connected", "the node reconnected after a restart"))
	}
	if !p.vm.P.Alive() {
		return
	}
	p.begin(c, true)
	p.sayHello(false)
}

// ask answers a node that dials although it is connected. Either it has closed the old connection, whose end is still under
// way: then the new one takes its place. Or it has given this attempt up for the old one: then nobody answers, and the old
// one stays (dist_util:do_alive, up_pending in net_kernel).
func (p *Peer) ask(c *sim.Conn) {
	if p.rival != nil {
		p.rival.Close()
	}
	p.rival, c.Data = c, p
	m := &wire.Alive{}
	c.Send(m, m.Size())
}

func (p *Peer) alive(c *sim.Conn, m *wire.Alive) {
	switch {
	case m.Reply && c == p.rival:
		p.Down(sim.Detailf("connection closed"))
	case !m.Reply && c == p.conn && !p.Up:
		m := &wire.Alive{Reply: true}
		c.Send(m, m.Size())
	}
}

func (p *Peer) sayHello(reply bool) {
	m := &wire.Hello{From: uint16(p.vm.Index), Creation: p.vm.Creation, Reply: reply}
	p.conn.Send(m, m.Size())
}

// Closed is the end of one of the connections to the peer.
func (p *Peer) Closed(c *sim.Conn) {
	if c == p.rival {
		p.rival = nil
	}
	if c != p.conn {
		return
	}
	if !p.Up {
		p.setupFailed()
		return
	}
	p.Down(sim.Detailf("connection closed"))
}

// Down is nodedown.
func (p *Peer) Down(why sim.Detail) {
	if p.conn != nil {
		p.conn.Close()
		p.vm.keepPrepaid(p.conn)
	}
	p.conn, p.Up, p.Failed = nil, false, true
	if c := p.rival; c != nil { // the handshake that waited for this goes on
		p.rival = nil
		p.begin(c, true)
		p.sayHello(false)
	}
	p.vm.Epoch++
	p.vm.env.PeerDown(p, why)
}

// NetTickTimeout is why a connection to a silent peer is closed.
const NetTickTimeout = "net_tick_timeout"

// tick is net_kernel's: every quarter of net_ticktime it sends something on connections that were silent and
// counts how often nothing has come. The fourth time in a row the link is closed: between 1 and 1.25
// net_ticktime after the last byte.
func (vm *VM) tick() {
	for _, p := range vm.Peers {
		if p == nil || !p.Up {
			continue
		}
		if p.heard {
			p.heard, p.misses = false, 0
		} else {
			p.misses++
			if p.misses >= 4 {
				vm.P.Probe("rabbitmq-net-tick-timeout")
				vm.P.Waited("net-tick", vm.hosts[p.Index].Name, p.Last)
				p.Down(sim.Verbatim(NetTickTimeout))
				continue
			}
		}
		if !p.sentTick {
			m := &wire.Tick{}
			p.Send(m)
		}
		p.sentTick = false
	}
}

// beat is aten's heartbeat on connections that carried nothing for 100 ms: since 3.8 none is ever silent.
func (vm *VM) beat() {
	vm.thaw()
	if vm.noBeats {
		return
	}
	for _, p := range vm.Peers {
		if p == nil || !p.Up {
			continue
		}
		if !p.sentBeat {
			p.Send(&wire.Beat{})
		}
		p.sentBeat = false
	}
}

// Silent reports whether a node counts as connected although its heartbeats have stopped. A healthy connection is quiet for
// at most two intervals.
func (vm *VM) Silent(node uint16) bool {
	p := vm.Peers[node]
	return p != nil && p.Up && !vm.noBeats && vm.P.Now()-p.Last > 3*BeatEvery
}

// thaw: a node that was frozen for longer than its peers wait for it. They have closed its connections,
// and the ends of all of them are what its poll finds first: nodedown of every peer comes before anything
// that connects anew.
func (vm *VM) thaw() {
	gap := vm.P.Now() - vm.lastBeat
	vm.lastBeat = vm.P.Now()
	if gap < vm.netTick*5/4+2*BeatEvery {
		return
	}
	vm.P.Probe("rabbitmq-thawed")
	vm.env.Thawed()
	for _, p := range vm.Peers {
		if p != nil && p.Up {
			p.Down(sim.Detailf("connection closed"))
		}
	}
}
