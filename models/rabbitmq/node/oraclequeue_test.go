package node

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rabbitmq/tables"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// ask sends one method on a fresh channel and returns the code with which the channel was closed, 0 if it was not.
func (k *rig) ask(node int, m wire.Message) uint16 {
	b := k.client(node)
	b.send(m)
	k.run(2 * sim.Second)
	if len(b.errors) > 0 {
		return b.errors[0]
	}
	return 0
}

// TestOracleDeleteWithoutMaster: dynamic_ha_SUITE, force_delete_if_no_master. A queue whose master is stopped and whose
// mirrors are not synchronised cannot be declared; it can be deleted, but not on a condition that nobody can check.
func TestOracleDeleteWithoutMaster(t *testing.T) {
	k := unsyncedMirror(t, tables.Policy{OnShutdown: tables.WhenSynced})
	k.nodes[0].Service("server").Stop()
	k.run(2 * sim.Second)
	ch := wire.Chan{Channel: 1}
	require.Equal(t, wire.NotFound, k.ask(1, &wire.QueueDeclare{Chan: ch, Queue: "q", Durable: true}))
	require.Equal(t, wire.PreconditionFailed, k.ask(1, &wire.QueueDelete{Chan: ch, Queue: "q", IfEmpty: true}))
	require.Zero(t, k.ask(1, &wire.QueueDelete{Chan: ch, Queue: "q"}))
	_, there := k.node(1).View("q")
	require.False(t, there)
	require.Zero(t, k.ask(1, &wire.QueueDeclare{Chan: ch, Queue: "q", Durable: true}), "the name is free")
	k.nodes[0].Service("server").Start()
	k.run(8 * sim.Second)
	require.Equal(t, 0, k.node(1).Depth("q"), "the old master's messages are gone with its queue")
	k.check()
}

// TestOracleBindingsOfADeadNode: direct_exchange_routing_v2_SUITE, keep_binding_node_down_durable_queue and
// binding_is_deleted_node_down_transient_queue. What is bound to a durable queue stays while its node is down, so a
// publish is nacked (3.11 and later); the binding of a transient one goes with it, and the publish is unroutable.
func TestOracleBindingsOfADeadNode(t *testing.T) {
	for _, durable := range []bool{true, false} {
		k := newRig(t, 2, DefaultRules())
		k.do(func(done func(error)) {
			k.node(1).Declare(Declaration{Name: "q", Durable: durable, Home: 1}, done)
		})
		k.do(func(done func(error)) { k.node(0).Bind("amq.direct", "q", "k", done) })
		b := k.client(0)
		publish := func() {
			b.sent++
			ref := k.w.NewBody(sim.MsgID(b.base+b.sent), 64)
			m := k.k.Pool.Publish.Get()
			m.Channel, m.Header, m.Body = 1, wire.NewHeader("amq.direct", "k", wire.Persistent, nil), ref
			b.send(m)
			k.run(sim.Second)
		}
		publish()
		require.Len(t, b.acked, 1)
		k.node(1).StopApp()
		k.run(sim.Second)
		publish()
		require.Equal(t, durable, b.nacked[2], "durable %v", durable)
		require.Equal(t, !durable, b.acked[2], "durable %v", durable)
		k.node(1).StartApp()
		k.run(5 * sim.Second)
		publish()
		require.True(t, b.acked[3])
		want := 0
		if durable {
			want = 2
		}
		require.Equal(t, want, max(k.node(1).Depth("q"), 0), "durable %v", durable)
		k.check()
	}
}

// eager is a queue with its master on n1 and a mirror on n2 that joined behind its messages; two of them are with a
// consumer of n3.
func eager(t *testing.T, p tables.Policy) (*rig, *bare) {
	k := newRig(t, 3, DefaultRules())
	p.HAMode, p.HANodes, p.OnShutdown = tables.HANodes, []uint16{0, 1}, tables.Always
	k.mirrored(p)
	k.declare("q", 0)
	k.client(2).publish("q", 200, wire.Persistent)
	k.run(sim.Second)
	k.nodes[1].Service("server").Stop()
	k.run(sim.Second)
	k.nodes[1].Service("server").Start()
	k.run(4 * sim.Second)
	v, _ := k.node(0).View("q")
	require.Equal(t, []int{1}, v.Mirrors)
	require.Empty(t, v.Synced)
	b := k.clientWith(2, func(b *bare) { b.consume, b.prefetch, b.ackLater = "q", 2, true })
	k.run(sim.Second)
	require.Len(t, b.got, 2)
	return k, b
}

// TestOracleEagerSync: eager_sync_SUITE. Without a synchronisation the restart of the master costs everything; with one
// nothing, also not what is unacknowledged; a cancelled one is none; publishes wait for its end.
func TestOracleEagerSync(t *testing.T) {
	for _, c := range []struct {
		name                string
		sync, cancel, paced bool
		depth               int
	}{
		{name: "no sync"},
		{name: "sync", sync: true, depth: 200},
		{name: "cancelled", sync: true, cancel: true},
		{name: "published meanwhile", sync: true, paced: true, depth: 230},
	} {
		t.Run(c.name, func(t *testing.T) {
			k, _ := eager(t, tables.Policy{SyncBatch: 1})
			p := k.client(2)
			syncing := false
			k.w.OnEmit(func(e sim.DomainEvent) {
				syncing = e.Kind == "sync-started" || (syncing && e.Kind != "sync-finished")
			})
			if c.sync {
				k.node(2).SyncQueue("q", func(err error) { require.NoError(t, err) })
			}
			if c.cancel {
				k.run(2 * sim.Millisecond)
				require.True(t, syncing, "under way")
				k.do(func(done func(error)) { k.node(2).CancelSync("q", done) })
			}
			if c.paced {
				p.publish("q", 30, wire.Persistent)
			}
			k.run(2 * sim.Second)
			require.Len(t, p.acked, int(p.sent))
			k.nodes[0].Service("server").Stop()
			k.run(2 * sim.Second)
			require.Equal(t, c.depth, k.node(1).Depth("q"))
			k.check()
		})
	}
}
