package ra

import (
	"slices"

	"github.com/mqsim/mqsim/models/internal/consensus"
	"github.com/mqsim/mqsim/models/rabbitmq/erlang"
	"github.com/mqsim/mqsim/models/rabbitmq/stats"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// System is a Ra system of a node: the servers of all its groups over one storage (ra_system.erl).
type System struct {
	vm       *erlang.VM
	detector *Detector
	pool     *wire.Pool
	stats    *stats.Stats
	roles    *stats.Roles
	broken   consensus.Broken

	store     *Store // nil: no group was here yet
	wal       erlang.Process
	snapshots erlang.Process
	syncArg   uint32
	servers   map[string]*Server
	order     []*Server // the same, in order of their start
	notices   sim.FreeList[written]
}

// SyncMark marks the syncs of the write-ahead log among those of the node: it is their highest byte.
const SyncMark = 0x7F

// NewSystem makes the system of a node that starts.
func NewSystem(vm *erlang.VM, d *Detector, pool *wire.Pool, s *stats.Stats, roles *stats.Roles, broken consensus.Broken) *System {
	return &System{vm: vm, detector: d, pool: pool, stats: s, roles: roles, broken: broken}
}

// walActor is the process of the write-ahead log: what has come is one batch.
type walActor struct{ sys *System }

func (*walActor) Handle(any) {}
func (w *walActor) Turn(idle bool) {
	if idle && w.sys.store != nil {
		w.sys.store.Flush()
	}
}

// Start makes ready for servers. generation counts the starts of the application in this VM.
func (sys *System) Start(generation uint32) { sys.syncArg = SyncMark<<24 | generation&0xffff }

// open opens the storage when the first server starts.
func (sys *System) open() bool {
	if sys.store != nil {
		return true
	}
	sys.servers = map[string]*Server{}
	sys.vm.Spawn(&sys.wal, &walActor{sys}, "write-ahead log")
	sys.vm.Spawn(&sys.snapshots, &snapshotActor{sys}, "snapshot writer")
	var err error
	sys.store, err = Recover(sys, Options{Dir: "quorum/rabbit@" + sys.vm.P.Host.Name, SyncArg: sys.syncArg})
	if err != nil {
		sys.Failed(err)
	}
	return err == nil
}

// Stop ends all servers and closes the storage; the files stay.
func (sys *System) Stop() {
	if sys.store == nil {
		return
	}
	for _, s := range sys.Servers() {
		s.Stop()
	}
	sys.wal.Exit(false, false)
	sys.snapshots.Exit(false, false)
	sys.store = nil
}

// StartServer starts this node's member of a group (ra:start_server): from its files, or as a new one that knows who founded the
// group. One whose files are gone is started anew under its old identity, and has forgotten what it voted. nil: the node has crashed.
func (sys *System) StartServer(name string, founders []uint16, m Machine) *Server {
	if !sys.open() {
		return nil
	}
	log := sys.store.Find(name)
	if log == nil {
		var err error
		if log, err = sys.store.Open(name, UID(name, sys.vm.P.Rand("ra-uid"))); err != nil {
			sys.vm.P.CrashWith(sim.Detailf("quorum queue: %v", err))
			return nil
		}
		sys.stats.NoteDeclaration(name, sys.vm.P.Host)
	}
	s := &Server{sys: sys, vm: sys.vm, name: name, machine: m, committed: sys.stats.RaftCommit(name)}
	s.snapshots, _ = m.(Snapshotter)
	s.replica = log.Replica(sys.vm.Index, founders, sys.broken)
	if !s.restore() {
		return nil
	}
	sys.vm.Spawn(&s.pr, s, "quorum queue")
	sys.servers[name], log.server = s, s
	sys.order = append(sys.order, s)
	sys.vm.Register(name, &s.pr)
	sys.detector.Watch(s)
	s.count()
	sys.roles.Show()
	return s
}

// RestartServer is StartServer for a member of a group that is known: it soon asks for votes if no leader calls (ra:restart_server).
func (sys *System) RestartServer(name string, founders []uint16, m Machine) *Server {
	s := sys.StartServer(name, founders, m)
	if s != nil {
		s.expectLeader(sys.detector.Short())
	}
	return s
}

func (sys *System) remove(s *Server) {
	if sys.servers[s.name] == s {
		delete(sys.servers, s.name)
		sys.vm.Unregister(s.name)
	}
	sys.order = slices.DeleteFunc(sys.order, func(x *Server) bool { return x == s })
	sys.detector.Unwatch(s)
}

// Server is this node's member of a group, nil if there is none.
func (sys *System) Server(name string) *Server { return sys.servers[name] }

// WALSize returns the size of the current write-ahead log file.
func (sys *System) WALSize() int64 {
	if sys.store == nil || sys.store.wal == nil {
		return 0
	}
	return sys.store.wal.Size()
}

// Servers are all members here, in order of their start.
func (sys *System) Servers() []*Server { return slices.Clone(sys.order) }

// NodeUp tells that a node is connected again.
func (sys *System) NodeUp(i uint16) {
	for _, s := range sys.Servers() {
		s.nodeUp(i)
	}
}

// Synced completes a sync of the write-ahead log.
func (sys *System) Synced(arg uint32, err error) {
	if sys.store != nil && arg == sys.syncArg {
		sys.store.Synced(err)
	}
}

// FS, Arena, Wake, Written and Failed are the environment of the storage.
func (sys *System) FS() *sim.FS { return sys.vm.P.FS(0) }

// Arena is the world's.
func (sys *System) Arena() *sim.Arena { return &sys.vm.P.W.Arena }

// Wake makes the log's process write its next batch.
func (sys *System) Wake() { sys.wal.Poke() }

// Written tells a member that entries are durable.
func (sys *System) Written(l *Log, index consensus.Index, term consensus.Term) {
	if s := l.server; s != nil && !s.ended {
		w := sys.notices.Get()
		w.index, w.term = index, term
		s.pr.Put(w)
	}
}

// Failed: without its write-ahead log no member can go on. Started again it fails again, until the supervisors of Ra give up; the
// node goes down with that application (rabbit:boot starts all of them as transient).
func (sys *System) Failed(err error) {
	if sys.vm.P.Alive() {
		sys.vm.P.CrashWith(sim.Detailf("write-ahead log: %v", err))
	}
}
