package node

import (
	"github.com/mqsim/mqsim/models/rabbitmq/channel"
	"github.com/mqsim/mqsim/models/rabbitmq/classic"
	"github.com/mqsim/mqsim/models/rabbitmq/deadletter"
	"github.com/mqsim/mqsim/models/rabbitmq/erlang"
	"github.com/mqsim/mqsim/models/rabbitmq/osiris"
	"github.com/mqsim/mqsim/models/rabbitmq/quorum"
	"github.com/mqsim/mqsim/models/rabbitmq/ra"
	"github.com/mqsim/mqsim/models/rabbitmq/stats"
	"github.com/mqsim/mqsim/models/rabbitmq/stream"
	"github.com/mqsim/mqsim/models/rabbitmq/tables"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// Kinds of timers.
const (
	timerPing     uint16 = erlang.NodeTimers + iota // node monitor: known-down nodes, 1 s
	timerBoot                                       // what the boot waits for may have come
	timerApp                                        // the rabbit application has started
	timerNodeDown                                   // the metadata work of a node-down is done; arg: node
	timerExit                                       // clean stop: next step
	timerLocked                                     // clean stop: a round of the global lock is over
	timerAlarm                                      // alarm check; arg: resource
	timerRestart                                    // a crashed queue process; arg: index of restarts
	timerPause                                      // the application stops; arg: generation of its start
	timerHeal                                       // an autoheal takes too long; arg: round
	timerMonitor                                    // the node monitor has cleaned up after a lost node; arg: generation of its start
)

// phase is where a node stands.
type phase uint8

const (
	connecting phase = iota // links are being set up
	waiting                 // for the tables of nodes that may know more
	joining                 // a running node copies its tables
	starting                // queues recover
	running
	paused   // pause_minority or autoheal stopped the application
	stopping // clean stop
)

// hasTables says whether a node in this phase is part of a running database.
func (ph phase) hasTables() bool { return ph == starting || ph == running }

// Node is one incarnation of a node.
type Node struct {
	erlang.VM
	k      *Cluster
	phase  phase
	states []status // by node: what it says about its application
	alarms alarms
	meta   *tables.Database

	drained   bool     // in maintenance mode
	bootEnd   sim.Time // when the application has got to its tables
	bootSince sim.Time // since when it waits for those of others

	classic  *classic.Queues
	ra       *ra.System
	quorum   *quorum.Queues
	streams  *stream.Queues
	dead     *deadletter.Publisher
	clients  *channel.Server
	discards []string              // queues whose contents a boot throws away after a partition
	restarts []string              // queues whose process crashed
	crashes  map[string][]sim.Time // of classic queues, since the application started

	heal     healing
	roles    *stats.Roles
	exiting  exitState
	lock     globalLock // that a shutdown takes first
	detector *ra.Detector
	remote   []remoteDeclare
	declares uint64

	pausedQueues []*erlang.Process // by a fault
}

// New makes one incarnation of node i.
func New(k *Cluster, i int) *Node {
	return &Node{k: k, VM: erlang.VM{Index: i}, states: make([]status, len(k.Hosts))}
}

// VMShare is the share of a boot, in thousandths, after which the Erlang VM answers other nodes; the rest is the
// application's. Measured with 3.10.8: a node whose start took 6.8 to 7.8 s was connected after 2.0 s.
const VMShare = 280

// Boot starts the Erlang VM: links first, then the application.
func (n *Node) Boot(p *sim.Proc) {
	n.P = p
	n.meta = tables.NewDatabase(&n.VM, n.k.Rules.Tables, (*tableEnv)(n))
	creation := n.meta.Load(n.k.lastCreation(n.Index), len(n.k.Hosts))
	n.k.lives[n.Index] = creation
	n.roles = stats.NewRoles(&n.VM, n.Running)
	n.Observer = &n.k.Stats.Observer
	n.dead = &deadletter.Publisher{VM: &n.VM, Tables: n.meta, Pool: n.k.Pool}
	n.clients = channel.NewServer(&n.VM, n.meta, n.dead, n.k.Pool, &n.k.Rules.Channel, (*clientEnv)(n))
	n.classic = classic.New(&n.VM, n.meta, n.dead, n.k.Pool, n.k.Stats, n.roles, n.k.Rules.Classic, (*queueEnv)(n))
	n.detector = ra.NewDetector(&n.VM, n.k.Rules.AtenPoll)
	n.detector.SlowCandidates = n.k.Rules.SlowCandidates
	n.ra = ra.NewSystem(&n.VM, n.detector, n.k.Pool, n.k.Stats, n.roles, n.k.Rules.Broken.Raft)
	n.quorum = quorum.New(&n.VM, n.meta, n.ra, n.dead, n.k.Pool, n.k.Stats, n.k.Rules.Quorum, (*memberEnv)(n))
	n.streams = stream.New(&n.VM, n.meta, n.ra, n.k.Stats, n.roles, n.k.shelf(n.Index), (*memberEnv)(n))
	vm := n.k.Rules.Erlang
	vm.Hosts = n.k.Hosts
	n.Start(p, n.Index, creation, vm, (*erlangEnv)(n))
	if len(n.k.Hosts) > 1 {
		p.Repeat(p.Rand("phase").Range(1, pingEvery), pingEvery, timerPing, 0)
	}
	n.phase = connecting
	if rest := p.BootRest(); rest > 0 {
		n.bootEnd = p.Now() + rest
		p.After(rest, timerBoot, 0)
		return
	}
	n.bootStep()
}

// Timer dispatches.
func (n *Node) Timer(kind uint16, arg uint32) {
	switch kind {
	case timerPing:
		n.ping()
	case timerBoot:
		if n.phase == connecting && n.P.Now() >= n.bootEnd {
			n.P.Waited("boot", "", n.bootEnd-n.P.BootRest())
		}
		n.bootStep()
	case timerApp:
		n.P.Paused("app")
		n.appStarted(arg)
	case timerNodeDown:
		n.nodeDownWork(arg)
	case channel.TimerCall, channel.TimerPending:
		n.clients.Timer(kind, arg)
	case timerLocked:
		n.callNextRound()
	case timerExit:
		n.exitStep()
	case timerAlarm:
		n.checkAlarm(resource(arg))
	case timerRestart:
		n.restartQueue(arg)
	case timerPause:
		n.pauseNow(arg)
	case timerHeal:
		n.healTimer(arg)
	case ra.TimerDetector:
		n.detector.Look()
	case stream.TimerFailure:
		n.streams.Timer(arg)
	case tables.TimerElection, tables.TimerTick, tables.TimerGiveUp:
		n.meta.Timer(kind, arg)
	case timerMonitor:
		n.pingMembers(arg)
	case classic.TimerDeath, classic.TimerStore, classic.TimerVhost:
		n.classic.Timer(kind, arg)
	default:
		n.VM.Timer(kind, arg)
	}
}

// Period implements sim.Periodic. The node's other periodic timers, and those of Ra, draw their phases when they are armed.
func (n *Node) Period(kind uint16, arg uint32) sim.Time {
	if kind == timerAlarm && resource(arg) == resDisk {
		return n.diskInterval()
	}
	return n.VM.Period(kind, arg)
}

// Accept takes a connection from a client or another node.
func (n *Node) Accept(c *sim.Conn) {
	if c.Port.Num == wire.DistPort.Num {
		n.VM.Accept(c)
		return
	}
	c.SetBuffers(sim.SocketBuffers{Send: n.k.Rules.SendBuffer, Receive: n.k.Rules.ReceiveBuffer})
	n.clients.Accept(c)
}

// Connected answers a dial to another node.
func (n *Node) Connected(c *sim.Conn, err error) {
	if l, ok := c.Data.(*erlang.Peer); ok {
		l.Connected(c, err)
	}
}

// Receive takes a message of a client or of another node.
func (n *Node) Receive(c *sim.Conn, m any) {
	if l, ok := c.Data.(*erlang.Peer); ok {
		l.Receive(c, m)
	} else if d, ok := c.Data.(*channel.Conn); ok {
		d.Receive(m)
	}
}

// Closed is the end of a connection.
func (n *Node) Closed(c *sim.Conn, why sim.CloseReason) {
	switch d := c.Data.(type) {
	case *channel.Conn:
		d.Closed()
	case *erlang.Peer:
		d.Closed(c)
	}
}

// Cost is the CPU time of a message from a socket and the lane of the process that it is for.
func (n *Node) Cost(c *sim.Conn, m any) (lane int, cost sim.Time) {
	if _, ok := c.Data.(*erlang.Peer); ok {
		return n.VM.Cost(c, m)
	}
	if d, ok := c.Data.(*channel.Conn); ok {
		return d.Cost(m)
	}
	return -1, 0
}

// pingEvery is how often the node monitor pings nodes that are known to be down.
const pingEvery = sim.Second

// ping tries to reach nodes that are down (rabbit_node_monitor, ping_down_nodes).
func (n *Node) ping() {
	n.Dial()
	n.pollPaused()
}

// Running says whether the rabbit application runs.
func (n *Node) Running() bool { return n.phase == running }

// shelf is what is known of a node's streams from its former incarnations.
func (k *Cluster) shelf(node int) *osiris.Shelf {
	if k.shelves == nil {
		k.shelves = make([]osiris.Shelf, len(k.Hosts))
	}
	return &k.shelves[node]
}

// lastCreation is that of a node's former incarnation, 0 if there is none.
func (k *Cluster) lastCreation(node int) uint32 {
	if k.lives == nil {
		k.lives = map[int]uint32{}
	}
	return k.lives[node]
}

// Synced completes a sync of a file.
func (n *Node) Synced(arg uint32, err error) {
	switch {
	case arg >= 1<<31: // those of the queues' stores have the highest bit
		n.classic.Synced(arg, err)
	case arg>>24 == ra.SyncMark:
		n.ra.Synced(arg, err)
	case arg>>24 == tables.SyncMark:
		n.meta.Synced(arg, err)
	}
}
