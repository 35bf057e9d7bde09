package erlang

import (
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// VM is one incarnation of an Erlang VM: its processes, and its connections to the VMs of the other nodes.
type VM struct {
	Observer *Observer // shared by the nodes of a cluster; may be nil

	P        *sim.Proc
	Index    int     // of this node in hosts
	Creation uint32  // tells the incarnations of a node apart
	Epoch    uint64  // counts changes of which processes are alive
	Peers    []*Peer // by node, nil for itself
	env      Env

	procs     []*Process // by slot
	slotGen   []uint32
	slotRole  []string // of the latest process in each slot
	freeSlots []uint32
	names     map[string]*Process // registered ones
	recent    recentNames
	deadPids  map[wire.Pid]bool // of connected nodes: ended processes
	guid      uint64

	hosts       []*sim.Host
	netTick     sim.Time
	noBeats     bool
	interpreted bool
	lastBeat    sim.Time

	embed      int // bodies of this size go to the message store
	store, wal *sim.Thread
}

// Settings are those of a VM.
type Settings struct {
	Hosts       []*sim.Host // node i is hosts[i]; the order of names
	NetTick     sim.Time    `setting:"net_ticktime"`
	NoBeats     bool        `until:"3.8"` // no aten heartbeats between nodes
	Interpreted bool        `until:"3.9"` // releases that came out before Erlang 24 and its JIT compiler
	Embed       int         `setting:"queue_index_embed_msgs_below"`
}

// Env is what runs in the VM, as the VM sees it.
type Env interface {
	// PeerUp is called when a connection to another VM is established, and PeerDown when it is lost.
	PeerUp(l *Peer)
	PeerDown(l *Peer, why sim.Detail)
	// SetupFailed tells that an attempt to connect has ended without a connection.
	SetupFailed(l *Peer)
	// Thawed tells that the VM was frozen for so long that its peers have given it up.
	Thawed()
	// Received takes a message that is for no process.
	Received(l *Peer, m any)
	// ProcessDown follows the 'DOWN' messages of a process.
	ProcessDown(d wire.Down)
}

// Start connects the VM to the others, and keeps the connections.
func (vm *VM) Start(p *sim.Proc, index int, creation uint32, s Settings, env Env) {
	vm.P, vm.Index, vm.Creation, vm.env = p, index, creation, env
	vm.hosts, vm.netTick, vm.noBeats = s.Hosts, s.NetTick, s.NoBeats
	vm.interpreted, vm.embed = s.Interpreted, s.Embed
	p.UseCarriers()
	vm.store, vm.wal = p.Thread("message store"), p.Thread("write-ahead log")
	vm.guid = uint64(index+1)<<56 | uint64(creation&0xffff)<<40
	vm.names, vm.deadPids = map[string]*Process{}, map[wire.Pid]bool{}
	vm.Peers = make([]*Peer, len(s.Hosts))
	for i := range s.Hosts {
		if i != index {
			vm.Peers[i] = &Peer{vm: vm, Index: i}
		}
	}
	p.Listen(wire.DistPort)
	vm.Dial()
	phase := p.Rand("phase")
	vm.lastBeat = p.Now()
	quarter := s.NetTick / 4
	p.Repeat(phase.Range(1, quarter), quarter, timerTick, 0)
	if len(s.Hosts) > 1 {
		p.Repeat(phase.Range(1, BeatEvery), BeatEvery, timerBeat, 0)
	}
}

// Dial tries to reach all nodes that are not connected.
func (vm *VM) Dial() {
	for _, l := range vm.Peers {
		if l != nil && !l.Up {
			l.Dial()
		}
	}
}

// Accept takes a connection that another VM has opened.
func (vm *VM) Accept(c *sim.Conn) { c.Data = &Peer{vm: vm, Index: -1, conn: c} }

// Alive says whether a process may be alive as far as this node knows.
func (vm *VM) Alive(pid wire.Pid) bool {
	if int(pid.Node()) == vm.Index {
		return vm.find(pid) != nil
	}
	l := vm.Peers[pid.Node()]
	return l != nil && l.Up && l.Creation == pid.Creation() && !vm.deadPids[pid]
}

// NodeUp says whether the VM of a node is connected.
func (vm *VM) NodeUp(i int) bool { return i == vm.Index || (vm.Peers[i] != nil && vm.Peers[i].Up) }

// Connected are this node and those connected to it, in order from this one on; at most so many.
func (vm *VM) Connected(most int) []uint16 {
	var out []uint16
	for i := range vm.Peers {
		if j := (vm.Index + i) % len(vm.Peers); len(out) < most && vm.NodeUp(j) {
			out = append(out, uint16(j))
		}
	}
	return out
}

// NextGUID is a number that no message of the cluster has had (rabbit_guid.erl).
func (vm *VM) NextGUID() wire.GUID {
	vm.guid++
	return wire.GUID(vm.guid)
}

// Micros is the clock of the machine (os:system_time).
func (vm *VM) Micros() int64 { return int64(vm.P.Host.Wall() / sim.Microsecond) }

// Where the kinds of timers begin of those who run in the VM; its own begin at 0. A number means the same in the whole VM, and
// is part of what identifies a run.
const (
	RaTimers uint16 = 16 * (iota + 1)
	TableTimers
	ClassicTimers
	QuorumTimers
	StreamTimers
	ChannelTimers
	NodeTimers
)

// Kinds of the VM's timers.
const (
	TimerMailbox uint16 = iota // process arg runs
	timerTick                  // connections: a quarter of net_ticktime
	timerBeat                  // aten: 100 ms
	timerSetup                 // a link's set-up takes too long; arg: node
)

// Timer is the end of a timer of the VM or of one of its processes.
func (vm *VM) Timer(kind uint16, arg uint32) {
	switch kind {
	case TimerMailbox:
		vm.runMailbox(arg)
	case timerTick:
		vm.tick()
	case timerBeat:
		vm.beat()
	case timerSetup:
		vm.Peers[arg&0xffff].setupTimeout(arg >> 16)
	default:
		vm.processTimer(kind, arg)
	}
}

// HostOf returns the host of the node on which a process runs or ran.
func (vm *VM) HostOf(pid wire.Pid) *sim.Host { return vm.hosts[pid.Node()] }
