package node

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// The tests of a channel's first publish follow rabbit_fifo_client:enqueue of RabbitMQ 3.13.

func (k *rig) declareQuorum(name string, home int) {
	k.t.Helper()
	answered := false
	d := Declaration{Name: name, Durable: true, Home: home, Args: wire.QueueArgs{Type: wire.Quorum}}
	k.node(home).Declare(d, func(err error) { answered = err == nil })
	k.until(2*sim.Second, "leader", func() bool {
		v, _ := k.node(home).View(name)
		return answered && v.Routed && v.Home == home
	})
}

func TestQuorumPublishConfirmConsume(t *testing.T) {
	k := newRig(t, 3, DefaultRules())
	k.declareQuorum("q", 0)
	p := k.client(1)
	p.publish("q", 500, wire.Persistent)
	k.until(5*sim.Second, "confirms", func() bool { return len(p.acked) == 500 })
	c := k.clientWith(2, func(b *bare) { b.consume, b.prefetch = "q", 100 })
	k.until(5*sim.Second, "deliveries", func() bool { return len(c.got) == 500 })
	for i, id := range c.got {
		if id != p.base+uint64(i)+1 {
			t.Fatalf("delivery %d is %x", i, id)
		}
	}
	p.pace("q", 50, 2*sim.Millisecond, wire.Transient)
	k.run(sim.Second)
	if len(c.got) != 550 || len(c.again) != 0 || len(p.acked) != 550 {
		t.Errorf("got %d, again %d, acked %d", len(c.got), len(c.again), len(p.acked))
	}
	for i := range k.nodes {
		if d := k.node(i).Depth("q"); d != 0 {
			t.Errorf("depth %d on n%d", d, i+1)
		}
	}
	k.check()
}

func TestQuorumLeaderKilled(t *testing.T) {
	k := newRig(t, 3, DefaultRules())
	k.declareQuorum("q", 0)
	p := k.client(1)
	c := k.clientWith(2, func(b *bare) { b.consume, b.prefetch = "q", 20 })
	p.pace("q", 100, 2*sim.Millisecond, wire.Persistent)
	k.nodes[0].Service("server").Kill()
	at := k.w.Now()
	p.pace("q", 300, 2*sim.Millisecond, wire.Persistent)
	k.until(5*sim.Second, "confirms", func() bool { return len(p.acked) == 400 })
	t.Logf("all confirmed %v after the kill", k.w.Now()-at)
	k.run(sim.Second)
	if len(p.nacked) != 0 || distinct(c.got) != 400 || k.k.Stats.Elections != 2 {
		t.Errorf("nacked %d, got %d (%d), elections %d", len(p.nacked), len(c.got), distinct(c.got), k.k.Stats.Elections)
	}
	k.nodes[0].Service("server").Start()
	k.until(10*sim.Second, "rejoin", func() bool {
		n := k.node(0)
		if n == nil || !n.Running() {
			return false
		}
		r, ok := n.Ra("q")
		return ok && r.Leader > 0
	})
	p.pace("q", 10, 2*sim.Millisecond, wire.Persistent)
	k.run(sim.Second)
	if d := k.node(0).Depth("q"); d != 0 {
		t.Errorf("depth %d on the member that is back", d)
	}
	k.check()
}

func TestQuorumPowerLossOfAll(t *testing.T) {
	k := newRig(t, 3, DefaultRules())
	k.declareQuorum("q", 0)
	p := k.client(1)
	p.publish("q", 300, wire.Persistent)
	k.until(5*sim.Second, "confirms", func() bool { return len(p.acked) == 300 })
	k.run(6 * sim.Second) // the names of the tables' files are on the platter
	p.publish("q", 200, wire.Persistent)
	k.until(5*sim.Second, "confirms", func() bool { return len(p.acked) == 500 })
	for _, h := range k.nodes {
		h.PowerOff(sim.CrashTypical)
	}
	k.run(sim.Second)
	for _, h := range k.nodes {
		h.PowerOn(sim.Second)
		h.Service("server").Start()
	}
	k.until(30*sim.Second, "leader", func() bool {
		for i := range k.nodes {
			n := k.node(i)
			if n == nil || !n.Running() {
				return false
			}
		}
		v, _ := k.node(0).View("q")
		return v.Routed
	})
	c := k.clientWith(2, func(b *bare) { b.consume = "q" })
	k.run(2 * sim.Second)
	if len(c.got) != 500 {
		t.Errorf("got %d", len(c.got))
	}
	k.check()
}

func (k *rig) declareLimited(name string, l wire.Limits) {
	l.DeliveryLimit = wire.LimitOf(2)
	k.do(func(done func(error)) {
		k.node(0).Declare(Declaration{Name: name, Durable: true, Args: wire.QueueArgs{Type: wire.Quorum, Limits: l}}, done)
	})
	k.run(sim.Second)
}

// What expires in a quorum queue, or comes back too often, goes to the dead letter exchange, also behind a change of
// leaders.
func TestQuorumDeadLetters(t *testing.T) {
	k := newRig(t, 3, DefaultRules())
	k.declare("dead", 2)
	k.declareLimited("q", wire.Limits{TTL: wire.LimitOf(2000), DeadLetters: true, DeadKey: "dead"})
	p := k.client(1)
	p.publish("q", 20, wire.Persistent)
	k.run(sim.Second)
	k.nodes[0].Service("server").Kill()
	k.run(700 * sim.Millisecond)
	if d := k.node(1).Depth("q"); d != 20 {
		t.Errorf("%d wait", d)
	}
	k.run(2 * sim.Second)
	if d, q := k.node(2).Depth("dead"), k.node(1).Depth("q"); d != 20 || q != 0 {
		t.Errorf("%d dead letters, %d left", d, q)
	}
	k.check()
}

// With overflow: reject-publish publishers are nacked while the queue is full; a new leader says so again.
func TestQuorumRejectsPublishes(t *testing.T) {
	k := newRig(t, 3, DefaultRules())
	k.declareLimited("q", wire.Limits{MaxLength: wire.LimitOf(50), Overflow: wire.RejectPublish})
	p := k.client(1)
	p.pace("q", 100, sim.Millisecond, wire.Persistent)
	k.run(sim.Second)
	if len(p.acked) < 51 || len(p.acked) > 55 || len(p.acked)+len(p.nacked) != 100 {
		t.Errorf("acked %d, nacked %d", len(p.acked), len(p.nacked))
	}
	k.nodes[0].Service("server").Kill()
	k.run(2 * sim.Second)
	c := k.clientWith(2, func(b *bare) { b.consume = "q" })
	k.run(sim.Second)
	before := len(p.acked)
	p.publish("q", 10, wire.Persistent)
	k.run(sim.Second)
	if len(p.acked) != before+10 || len(c.got) != before+10 {
		t.Errorf("acked %d of 10 when there is room again, got %d", len(p.acked)-before, len(c.got))
	}
	k.check()
}

// What a leader has delivered into a cut is lost with the leader; the next one makes up for it, though the consumer has no
// credit left.
func TestQuorumLostDeliveries(t *testing.T) {
	k := newRig(t, 3, DefaultRules())
	k.declareQuorum("q", 0)
	c := k.clientWith(1, func(b *bare) { b.consume, b.prefetch = "q", 5 })
	k.w.Net.Add(&sim.Rule{From: sim.NewHostSet(k.nodes[0]), To: sim.NewHostSet(k.nodes[1]), Cut: true})
	p := k.client(2)
	p.publish("q", 20, wire.Persistent)
	k.run(sim.Second)
	k.nodes[0].Service("server").Kill()
	k.run(70 * sim.Second)
	if distinct(c.got) != 20 {
		t.Errorf("got %d", distinct(c.got))
	}
	k.check()
}

// With at-least-once a dead letter survives that its target's node is down, where it is lost otherwise; what came twice to
// the target has the same content.
func TestQuorumDeadLettersAtLeastOnce(t *testing.T) {
	for _, strategy := range []string{"", wire.AtLeastOnce} {
		k := newRig(t, 3, DefaultRules())
		k.declare("dead", 2)
		k.declareLimited("q", wire.Limits{TTL: wire.LimitOf(2000), DeadLetters: true, DeadKey: "dead", Overflow: wire.RejectPublish, Strategy: strategy})
		p := k.client(1)
		p.publish("q", 40, wire.Persistent)
		k.run(sim.Second)
		k.nodes[2].Service("server").Kill()
		k.run(2 * sim.Second)
		if q := k.node(1).Depth("q"); q != 0 {
			t.Errorf("%q: %d wait", strategy, q)
		}
		k.nodes[0].Service("server").Kill() // the leader, with its forwarder
		k.nodes[2].Service("server").Start()
		k.run(400 * sim.Second)
		want := 0
		if strategy != "" {
			want = 40
		}
		if d := k.node(2).Depth("dead"); d != want {
			t.Errorf("%q: %d dead letters", strategy, d)
		}
		k.check()
	}
}

// TestQuorumConsumerAsksTheRecordedLeader: who comes while that one is frozen waits until its node is given up, though the queue
// has another leader after some seconds; who knows the new leader does not.
func TestQuorumConsumerAsksTheRecordedLeader(t *testing.T) {
	r := DefaultRules()
	r.Erlang.NetTick, r.Channel.NetTick, r.Channel.OutwaitsTick = 20*sim.Second, 20*sim.Second, true
	k := newRig(t, 3, r)
	k.declareQuorum("q", 0)
	old := k.client(1)
	old.publish("q", 5, wire.Persistent)
	k.run(sim.Second)
	k.nodes[0].Service("server").Pause()
	at := k.w.Now()
	k.until(15*sim.Second, "leader", func() bool { s, _ := k.node(1).Ra("q"); return s.Leader > 0 })
	old.publish("q", 1, wire.Persistent)
	k.until(15*sim.Second, "confirm", func() bool { return len(old.acked) == 6 })
	known := k.w.Now() - at
	c := k.talker(1)
	c.send(&wire.Consume{Chan: wire.Chan{Channel: 1}, Queue: "q", Tag: "c"})
	k.until(30*sim.Second, "consumer", func() bool { return len(c.heard) > 0 })
	require.Greater(t, k.w.Now()-at, 19*sim.Second, "net_ticktime")
	require.Less(t, k.w.Now()-at, 26*sim.Second)
	require.Less(t, known, 15*sim.Second)
	k.check()
}

func TestRedeclarationDoesNotWaitForFrozenLeader(t *testing.T) {
	k := newRig(t, 3, DefaultRules())
	k.declareQuorum("q", 0)
	k.run(sim.Second)
	k.nodes[0].Service("server").Pause()
	k.run(sim.Second)
	c := k.talker(1)
	c.send(&wire.QueueDeclare{Chan: wire.Chan{Channel: 1}, Queue: "q", Passive: true})
	k.run(300 * sim.Millisecond)
	require.Len(t, c.heard, 1)
	require.Contains(t, c.heard[0], "QueueDeclareOk")
}

func rulesWithRegistration() Rules {
	r := DefaultRules()
	r.Channel.NetTick, r.Channel.Registers, r.Channel.FreshNext = r.Erlang.NetTick, true, true
	return r
}

// A channel that has published before follows the election. A new one is blocked in its registration with the frozen leader.
func TestFirstPublishWaitsForTheOldLeader(t *testing.T) {
	k := newRig(t, 3, rulesWithRegistration())
	k.declareQuorum("q", 0)
	old, fresh := k.client(1), k.client(1)
	old.publish("q", 1, wire.Persistent)
	k.run(sim.Second)
	k.nodes[0].Service("server").Pause()
	old.publish("q", 1, wire.Persistent)
	fresh.publish("q", 3, wire.Persistent)
	k.run(55 * sim.Second)
	require.Len(t, old.acked, 2)
	require.Empty(t, fresh.acked)
	k.until(11*sim.Second, "confirms after net_ticktime plus 5 s", func() bool { return len(fresh.acked) == 3 })
	k.check()
}

// Without a majority the member on the channel's node keeps the registration until it times out. The other members refuse at once.
func TestFirstPublishWithoutLeaderIsNacked(t *testing.T) {
	k := newRig(t, 3, rulesWithRegistration())
	k.declareQuorum("q", 0)
	k.nodes[0].Service("server").Kill()
	k.nodes[2].Service("server").Kill()
	p := k.client(1)
	p.publish("q", 2, wire.Persistent)
	k.run(64 * sim.Second)
	require.Empty(t, p.nacked)
	k.run(2 * sim.Second)
	require.Equal(t, map[uint64]bool{1: true}, p.nacked, "the second publish tries again")
}

func TestPublishesOutliveTheirConnectionDuringRegistration(t *testing.T) {
	k := newRig(t, 3, rulesWithRegistration())
	k.declareQuorum("q", 0)
	p := k.client(1)
	p.publish("q", 3, wire.Persistent)
	p.send(&wire.ConnectionClose{})
	k.run(sim.Second)
	require.Equal(t, 3, k.node(0).Depth("q"))
}
