package classic

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rabbitmq/deadletter"
	"github.com/mqsim/mqsim/models/rabbitmq/erlang"
	"github.com/mqsim/mqsim/models/rabbitmq/stats"
	"github.com/mqsim/mqsim/models/rabbitmq/store"
	"github.com/mqsim/mqsim/models/rabbitmq/tables"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// lone is a VM with nothing but classic queues; the master of each is on another node, which never answers.
type lone struct {
	vm     erlang.VM
	hosts  []*sim.Host
	queues *Queues
}

func (l *lone) Boot(p *sim.Proc) {
	l.vm.P = p
	db := tables.NewDatabase(&l.vm, tables.Rules{}, l)
	l.vm.Start(p, 0, db.Load(0, len(l.hosts)), erlang.Settings{Hosts: l.hosts, NetTick: sim.Minute}, l)
	pool, s := &wire.Pool{}, stats.New(p.W)
	dead := &deadletter.Publisher{VM: &l.vm, Tables: db, Pool: pool}
	l.queues = New(&l.vm, db, dead, pool, s, stats.NewRoles(&l.vm, l.Running), Rules{Store: store.Default()}, l)
	l.queues.Open(1, nil)
}

func (l *lone) Timer(kind uint16, arg uint32) {
	if kind == TimerStore {
		l.queues.Timer(kind, arg)
	} else {
		l.vm.Timer(kind, arg)
	}
}

func (l *lone) Synced(arg uint32, err error) {
	if arg >= 1<<31 {
		l.queues.Synced(arg, err)
	}
}

func (*lone) Stop()                             {}
func (*lone) Accept(*sim.Conn)                  {}
func (*lone) Connected(*sim.Conn, error)        {}
func (*lone) Receive(*sim.Conn, any)            {}
func (*lone) Closed(*sim.Conn, sim.CloseReason) {}

// The node as VM, tables and queues see it.
func (*lone) PeerUp(*erlang.Peer)               {}
func (*lone) PeerDown(*erlang.Peer, sim.Detail) {}
func (*lone) SetupFailed(*erlang.Peer)          {}
func (*lone) Thawed()                           {}
func (*lone) Received(*erlang.Peer, any)        {}
func (*lone) ProcessDown(wire.Down)             {}
func (*lone) Runs() bool                        { return true }
func (*lone) Starts(int) bool                   { return false }
func (*lone) Changed(*tables.Commit)            {}
func (*lone) Replicated()                       {}
func (*lone) Running() bool                     { return true }
func (*lone) Stopping() bool                    { return false }
func (*lone) Pausing() bool                     { return false }
func (*lone) Booted() sim.Time                  { return 0 }
func (*lone) SyncQueue(string)                  {}
func (*lone) MemoryShort() bool                 { return false }
func (*lone) LimitsChanged()                    {}
func (*lone) Crashed(string)                    {}
func (*lone) VhostDown()                        {}
func (*lone) WhyRemoved(string) string          { return stats.Deleted }

// mirror is a mirror of a queue with a persistent message that its store has not synced yet.
func mirror(t *testing.T) (*Mirror, *sender) {
	w := sim.NewWorld(1, sim.NetSpec{Latency: 200 * sim.Microsecond})
	disk := sim.DiskSpec{Write: 5 * sim.Microsecond, Fsync: 500 * sim.Microsecond, Bandwidth: 200 << 20}
	l := &lone{}
	for _, name := range []string{"n1", "n2"} {
		l.hosts = append(l.hosts, w.AddHost(name, sim.HostSpec{Cores: 4, Disk: disk, Server: true}))
	}
	l.hosts[0].Install("server", sim.Range{Min: 1, Max: 1}, func() sim.Program { return l })
	l.hosts[0].Service("server").Start()
	w.K.Run(w.Now() + sim.Second)
	r := &tables.Record{Name: "q", Durable: true, Routed: true, Master: wire.NewPid(1, 1, 1)}
	q := &Mirror{Replica: &Replica{}}
	l.queues.begin(q.Replica, r, q)
	q.early = map[wire.GUID]*early{}
	q.gm.mirror = q
	s := q.sender(wire.NewPid(1, 1, 2))
	pending := q.st.publish(&wire.BasicMessage{ID: 99, Published: wire.Published{Header: wire.NewHeader("", "", wire.Persistent, nil)}}, s.tag(99), true)
	require.True(t, pending)
	return q, s
}

// What a mirror owes confirms for when a synchronisation empties it is confirmed with the copy, not before; and a
// synchronisation that breaks off leaves nothing of what came.
func TestSynchronisationHoldsConfirms(t *testing.T) {
	for _, broken := range []bool{false, true} {
		q, s := mirror(t)
		q.joinSync(q.rec.Master, &wire.SyncStart{Mirrors: []wire.Pid{q.pr.Pid}})
		q.Turn(true)
		require.NotNil(t, s.confirm, "confirmed before the copy came")
		require.Equal(t, []uint64{99}, s.confirm.Seqs)
		require.Zero(t, q.st.length())
		var items []wire.SyncItem
		body, _ := q.n.P.W.Arena.Alloc(256)
		for i := range 20 {
			m := wire.Published{Header: wire.NewHeader("", "q", wire.Persistent, nil), Body: body}
			items = append(items, wire.SyncItem{BasicMessage: wire.BasicMessage{ID: wire.GUID(1000 + i), Published: m}})
		}
		q.syncBatch(&wire.SyncBatch{From: q.rec.Master, Items: items, Last: !broken})
		want := 20
		if broken {
			q.Turn(true)
			require.NotNil(t, s.confirm, "confirmed in the middle of a synchronisation")
			q.syncMemberDown(q.rec.Master)
			want = 0
		}
		q.Turn(true)
		require.Nil(t, s.confirm)
		require.Equal(t, want, q.st.length())
	}
}

// The start of a synchronisation reaches mirrors that have joined since, and batches of one may come behind the start of the next.
func TestMirrorTakesPartInItsOwnSynchronisationOnly(t *testing.T) {
	q, _ := mirror(t)
	q.joinSync(q.rec.Master, &wire.SyncStart{Ref: 2, Mirrors: []wire.Pid{wire.NewPid(2, 1, 1)}})
	require.False(t, q.syncing)
	require.Equal(t, 1, q.st.length())

	q.joinSync(q.rec.Master, &wire.SyncStart{Ref: 6, Mirrors: []wire.Pid{q.pr.Pid}})
	q.syncBatch(&wire.SyncBatch{From: q.rec.Master, Ref: 2, Last: true})
	require.True(t, q.syncing)
	q.syncBatch(&wire.SyncBatch{From: q.rec.Master, Ref: 6, Last: true})
	require.False(t, q.syncing)
}

// A mirror that is new to the group may miss broadcasts (gm.erl), one that counts as synchronised may not.
func TestMissedBroadcast(t *testing.T) {
	for _, settled := range []bool{false, true} {
		q, _ := mirror(t)
		q.gm.moved, q.listedSynced = true, settled
		for _, serial := range []uint64{1, 3} {
			q.gm.take(&wire.GM{Origin: q.rec.Master, Items: []wire.GMItem{{Serial: serial, Kind: wire.GMPurge}}})
			q.gm.moved = true
		}
		found := q.n.P.W.Trace.Violations
		if !settled {
			require.Empty(t, found)
			continue
		}
		require.Len(t, found, 1)
		require.Equal(t, "gm-gap", found[0].Invariant)
	}
}
