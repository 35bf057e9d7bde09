package classic

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rabbitmq/erlang"
	"github.com/mqsim/mqsim/models/rabbitmq/tables"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// These tests follow rabbit_amqqueue_process (deliver_or_enqueue, handle_ch_down, should_auto_delete, ensure_expiry_timer) and
// rabbit_queue_consumers:deliver of RabbitMQ 3.13. The trace of a message is mqsim's own.

func TestConsumersTakeTurns(t *testing.T) {
	c := newCluster(t, unmirrored)
	c.do(wire.Call{What: wire.CallConsume, Tag: "a"})
	c.do(wire.Call{What: wire.CallConsume, Tag: "b"})
	for _, want := range []string{"to a", "to b", "to a"} {
		c.publish(1)
		c.noted("deliver", want)
		c.answer(wire.SettleAck, 1)
	}
}

func TestHigherPriorityOvertakesWithoutMakingTheRestRedeliveries(t *testing.T) {
	c := declared(t, unmirrored, tables.Record{Args: wire.QueueArgs{MaxPriority: 5}})
	c.publish(1)
	urgent := c.message(true)
	urgent.Header = wire.NewHeader("", "q", wire.Persistent, &wire.Props{Priority: 5})
	c.send(urgent, 0, 0)
	c.do(wire.Call{What: wire.CallConsume})
	require.Equal(t, []uint64{1, 0}, c.tags)
	require.Empty(t, c.w.Trace.Violations)
}

func TestRejectPublishRefusesOnlyWhatExceedsTheLimit(t *testing.T) {
	c := newCluster(t, tables.Policy{Limits: wire.Limits{MaxLength: wire.LimitOf(1), Overflow: wire.RejectPublish}})
	c.send(c.message(false), 1, 0)
	c.send(c.message(false), 2, 0)
	c.settle()
	c.noted("reject", "[2] by 0")
	c.depths(1, -1, -1)
}

func TestRejectionWithoutRequeueRemovesAMessageAsADeadLetter(t *testing.T) {
	c := newCluster(t, onNodes(0, 1))
	observer := erlang.Observer(func(event, _ string, _ sim.Ref) { c.note("observed: %s", event) })
	c.nodes[0].vm.Observer = &observer
	c.publish(2)
	c.do(wire.Call{What: wire.CallConsume})
	c.answer(wire.SettleAck, 1)
	c.noted("observed")
	c.answer(wire.SettleDiscard, 1)
	c.noted("observed", wire.DeadRejected)
	c.depths(0, 0, -1)
}

func TestTraceOfAMessageSaysThatItIsTransient(t *testing.T) {
	for _, persistent := range []bool{false, true} {
		c, id := newCluster(t, unmirrored), sim.NewMsgID(1, 1)
		c.w.WatchAlso([]sim.MsgID{id})
		m := c.message(persistent)
		m.Body = c.w.NewBody(id, 100)
		c.send(m, 0, 0)
		c.moment()
		var text string
		for _, n := range c.w.Notes() {
			text += n.Text()
		}
		require.Equal(t, !persistent, strings.Contains(text, "transient"))
	}
}

func TestAutoDeleteQueueGoesWithItsLastConsumer(t *testing.T) {
	c := declared(t, unmirrored, tables.Record{AutoDelete: true})
	c.publish(1)
	c.master().pr.Put(&wire.Call{From: c.pid(1), What: wire.CallGet})
	c.endChannel(1)
	require.NotNil(t, c.record(), "basic.get is no consumer")
	for _, node := range []int{2, 3} {
		c.master().pr.Put(&wire.Call{From: c.pid(node), What: wire.CallConsume})
	}
	c.endChannel(2)
	require.NotNil(t, c.record())
	c.endChannel(3)
	require.Nil(t, c.record())
}

func TestPublisherDoesNotKeepAQueueFromExpiring(t *testing.T) {
	c := newCluster(t, tables.Policy{Limits: wire.Limits{Expires: wire.LimitOf(7000)}})
	c.publish(1)
	c.endChannel(3)
	require.NotNil(t, c.record(), "6 s after the declaration")
	c.settle()
	require.Nil(t, c.record())
}

func TestAckPassesThePublishesButARequeueDoesNot(t *testing.T) {
	q := newCluster(t, onNodes(0)).master()
	require.True(t, q.Urgent(&wire.Settle{How: wire.SettleAck}))
	require.False(t, q.Urgent(&wire.Settle{How: wire.SettleRequeue}))
}

func TestReplicaIsReplacedOnceItsRecordIsThatOfTheOtherSide(t *testing.T) {
	c := newCluster(t, onNodes(0))
	n := c.nodes[0].queues
	n.TablesMerged()
	require.False(t, n.IsReplaced("q"))

	c.replica(0).recordChanged(&tables.Record{Name: "q", Master: c.pid(2)})
	require.True(t, n.IsReplaced("q"))
	require.False(t, n.IsReplaced("no-such-queue"))
}
