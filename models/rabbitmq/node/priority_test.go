package node

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rabbitmq/fifo"
	"github.com/mqsim/mqsim/models/rabbitmq/tables"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// TestPriorityQueue: a mirrored queue with priorities hands out the highest first, also when a mirror has taken over. So does a
// quorum queue, where a message without a priority is in the middle.
func TestPriorityQueue(t *testing.T) {
	t.Run("mirrored", func(t *testing.T) { priorities(t, wire.QueueArgs{MaxPriority: 9}, 2, 4, 3, 1, 5) })
	t.Run("quorum", func(t *testing.T) { priorities(t, wire.QueueArgs{Type: "quorum"}, 2, 4, 1, 3, 5) })
}

func priorities(t *testing.T, args wire.QueueArgs, want ...uint64) {
	for _, failover := range []bool{false, true} {
		rules := DefaultRules()
		rules.Quorum.Machine.Priorities = fifo.StrictPriorities
		k := newRig(t, 3, rules)
		k.mirrored(tables.Policy{AutoSync: true})
		k.do(func(done func(error)) {
			k.node(0).Declare(Declaration{Name: "q", Durable: true, Args: args}, done)
		})
		if args.IsQuorum() {
			k.run(5 * sim.Second)
		} else {
			k.until(5*sim.Second, "mirrors", k.synced("q", 2))
		}
		p := k.client(1)
		for i, priority := range []uint8{0, 9, 4, 9, 0} {
			ref := k.w.NewBody(sim.MsgID(i+1), 64)
			header := wire.NewHeader("", "q", wire.Persistent, k.k.Pool.Prioritised("", "", priority))
			p.send(&wire.Publish{Chan: wire.Chan{Channel: 1}, Published: wire.Published{Header: header, Body: ref}})
		}
		k.run(sim.Second)
		if failover {
			k.nodes[0].Service("server").Kill()
			k.run(sim.Second)
		}
		c := k.clientWith(2, func(b *bare) { b.consume, b.prefetch = "q", 1 })
		k.run(sim.Second)
		require.Equal(t, want, c.got, "failover %v", failover)
		k.check()
	}
}
