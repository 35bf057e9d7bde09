package classic

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rabbitmq/tables"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// These tests follow rabbit_mirror_queue_slave (maybe_enqueue_message, publish_or_discard, send_or_record_confirm, process_instruction,
// maybe_forget_sender) and rabbit_amqqueue_process (send_or_record_confirm, handle_ch_down) of RabbitMQ 3.13.

func TestEachReplicaConfirmsAPersistentMessageAfterItsFsync(t *testing.T) {
	for _, consumed := range []bool{false, true} {
		c := newCluster(t, exactly(3))
		if consumed {
			c.do(wire.Call{What: wire.CallConsume})
		}
		c.send(c.message(false), 0, 0, 1, 2)
		c.send(c.message(false), 1, 0, 1, 2)
		c.moment()
		c.noted("confirm", "[1] by 0", "[1] by 1", "[1] by 2")
		c.send(c.message(true), 0, 0, 1, 2)
		c.send(c.message(true), 2, 0, 1, 2)
		c.moment()
		c.noted("confirm")
		c.settle()
		c.noted("confirm", "[2] by 0", "[2] by 1", "[2] by 2")
		c.depths(4, 4, 4)
	}
}

func TestMirrorConfirmsOnlyWithTheBroadcastAndTheChannelsCopy(t *testing.T) {
	for _, c := range []struct {
		name              string
		persistent, waits bool
		seq               uint64
		atOnce, later     []string
	}{
		{"transient", false, false, 1, []string{"[1] by 1"}, nil},
		{"before the fsync", true, false, 1, nil, []string{"[1] by 1"}},
		{"after the fsync", true, true, 1, []string{"[1] by 1"}, nil},
		{"without confirms", true, false, 0, nil, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			x := newCluster(t, onNodes(0, 1))
			m := x.message(c.persistent)
			x.send(m, 0, 0)
			x.moment()
			if c.waits {
				x.settle()
			}
			x.noted("confirm")
			x.send(m, c.seq, 1)
			x.moment()
			x.noted("confirm", c.atOnce...)
			x.settle()
			x.noted("confirm", c.later...)
			require.Empty(t, x.replica(1).early)
		})
	}
}

func TestMirrorMatchesCopiesInAnyOrder(t *testing.T) {
	c := newCluster(t, onNodes(0, 1))
	all := []wire.BasicMessage{c.message(false), c.message(false), c.message(false), c.message(false)}
	c.send(all[3], 0, 0) // its copy is late
	c.moment()
	for i, m := range all[:3] {
		c.send(m, uint64(i+1), 1)
	}
	for _, step := range []struct {
		message int
		want    string
	}{{message: 1, want: "[2] by 1"}, {message: 2, want: "[3] by 1"}, {message: 0, want: "[1] by 1"}} {
		c.moment()
		c.noted("confirm")
		c.send(all[step.message], 0, 0)
		c.moment()
		c.noted("confirm", step.want)
	}
	c.send(all[3], 4, 1)
	c.moment()
	c.noted("confirm", "[4] by 1")
	require.Empty(t, c.replica(1).sending(c.channel()).queue)
}

func TestChannelThatIsGoneGetsNoConfirmButItsCopiesStay(t *testing.T) {
	c := newCluster(t, onNodes(0, 1))
	c.send(c.message(true), 1, 0, 1)
	c.send(c.message(true), 2, 1)
	c.moment()
	c.endChannel(3)
	require.Nil(t, c.replica(0).sending(c.channel()))
	require.NotNil(t, c.replica(1).sending(c.channel()))
	c.crash(0)
	require.Equal(t, 2, c.nodes[1].queues.Depth("q"))
}

func TestMirrorForgetsAChannelWithoutCopies(t *testing.T) {
	for _, end := range []func(*cluster){
		func(c *cluster) { c.nodes[3].pr.Exit(false, false) },
		func(c *cluster) { c.nodes[1].vm.TellNodeDown(3) },
	} {
		c := newCluster(t, onNodes(0, 1))
		c.publish(1)
		other := c.replica(1).sender(c.pid(2))
		end(c)
		c.settle()
		require.Equal(t, []*sender{other}, c.replica(1).sendList)
		require.Len(t, c.record().Mirrors, 1)
	}
}

func TestReplicasGrantCreditAfter200Messages(t *testing.T) {
	c := newCluster(t, onNodes(0, 1))
	c.publish(wire.CreditMore - 1)
	for _, node := range []int{0, 1} {
		c.replica(node).pr.Put(&wire.ToQueue{From: c.channel(), NoFlow: true, BasicMessage: c.message(false)})
	}
	c.settle()
	c.noted("credit")
	c.publish(1)
	c.noted("credit", "by 0", "by 1")
}

func TestMirrorReturnsBothCreditsOfADoubleDebit(t *testing.T) {
	c := newCluster(t, onNodes(0, 1))
	c.nodes[0].queues.rules.DoubleDebit, c.nodes[1].queues.rules.DoubleDebit = true, true
	c.publish(wire.CreditMore / 2)
	c.noted("credit", "by 1")
	for range wire.CreditMore / 2 {
		c.send(c.message(false), 0, 1)
	}
	c.crash(0)
	c.noted("credit", "by 1")
}

func TestMirrorsFollowDeliveriesAcksAndRequeues(t *testing.T) {
	c := newCluster(t, onAll)
	c.publish(2)
	c.do(wire.Call{What: wire.CallConsume, Tag: "c", Prefetch: 3})
	c.publish(2)
	require.Equal(t, 3, c.replica(1).st.unacked())
	c.do(wire.Call{What: wire.CallCancel, Tag: "c"})
	c.master().pr.Put(&wire.Settle{From: c.pid(2), Seqs: []uint64{c.tags[0], 99}}) // not that channel's, and nobody's
	c.answer(wire.SettleRequeue, 1)
	c.depths(4, 4, 4)
	require.Equal(t, 2, c.replica(1).st.unacked())
	c.answer(wire.SettleAck, 1)
	c.depths(3, 3, 3)
	c.endChannel(3)
	require.Equal(t, []int{3, 3}, []int{c.replica(0).st.length(), c.replica(1).st.length()})
}

func TestAutomaticAcknowledgementRemovesAMessageEverywhere(t *testing.T) {
	c := newCluster(t, onAll)
	c.publish(2)
	c.do(wire.Call{What: wire.CallConsume, NoAck: true})
	c.publish(1)
	c.depths(0, 0, 0)
	require.Len(t, c.record().Sync, 2)
}

func TestLostNodeReturnsOnlyTheDeliveriesOfItsOwnChannels(t *testing.T) {
	c := newCluster(t, unmirrored)
	c.publish(2)
	for _, node := range []int{2, 3} {
		c.master().pr.Put(&wire.Call{From: c.pid(node), What: wire.CallConsume, Prefetch: 1})
	}
	c.settle()
	c.nodes[0].vm.TellNodeDown(3)
	require.Equal(t, []wire.Pid{c.pid(2)}, c.master().State().Holders)
	require.Equal(t, 1, c.master().st.length())
	require.True(t, c.master().Watches(c.pid(2)))
	require.False(t, c.master().Watches(c.pid(3)))
}

func TestIdleQueueSendsItsConfirmAfterTheFsync(t *testing.T) {
	c := newCluster(t, unmirrored)
	c.send(c.message(true), 1, 0)
	c.settle()
	c.noted("confirm", "[1] by 0")
}

func TestCopyThatFollowsItsBroadcastIsConfirmedAfterTheFsync(t *testing.T) {
	for _, c := range []struct {
		broadcasts int // the copy of the first follows in the same turn
		seq        uint64
		want       []string
	}{
		{broadcasts: 1, seq: 1, want: []string{"[1] by 1"}},
		{broadcasts: 2, seq: 1, want: []string{"[1] by 1"}},
		{broadcasts: 1, seq: 0, want: nil}, // without confirms
	} {
		x := newCluster(t, onNodes(0, 1))
		q := x.replica(1).is.(*Mirror)
		all := []wire.BasicMessage{x.message(true), x.message(true)}
		for _, m := range all[:c.broadcasts] {
			q.instruct(&wire.GMItem{Kind: wire.GMPublish, From: x.channel(), BasicMessage: m})
		}
		x.send(all[0], c.seq, 1)
		x.moment()
		x.noted("confirm")
		x.settle()
		x.noted("confirm", c.want...)
	}
}

func TestLaterChannelGetsTheConfirmsThatItAskedFor(t *testing.T) {
	c := newCluster(t, onNodes(0, 1))
	first := c.message(false)
	for _, node := range []int{0, 1} {
		c.replica(node).pr.Put(&wire.ToQueue{From: c.pid(2), BasicMessage: first})
	}
	c.settle()
	c.endChannel(2)
	c.publish(1)
	c.noted("confirm")
	c.send(c.message(true), 1, 0, 1)
	c.settle()
	c.noted("confirm", "[1] by 0", "[1] by 1")
}

func TestBrokenRuleNoSyncConfirmsBeforeTheFsync(t *testing.T) {
	c := newCluster(t, onNodes(0, 1))
	c.nodes[0].queues.rules.NoSync, c.nodes[1].queues.rules.NoSync = true, true
	c.send(c.message(true), 1, 0, 1)
	c.moment()
	c.noted("confirm", "[1] by 0", "[1] by 1")
}

func TestReplicaThatCrashesOfAFailedWriteConfirmsNothingOfThatTurn(t *testing.T) {
	for _, node := range []int{0, 1} {
		c := newCluster(t, onNodes(0, 1))
		c.publish(1)
		c.hosts[node].Disk(0).Fail(sim.OpWrite, "journal.jif", 100)
		q := c.replica(node)
		q.pr.Freeze(true)
		for i, persistent := range []bool{false, true} {
			m := c.message(persistent)
			c.send(m, uint64(i+1), node)
			c.send(m, 0, 1-node)
		}
		c.moment()
		q.pr.Freeze(false)
		c.moment()
		require.True(t, q.ended)
		c.noted("confirm")
	}
}

func TestPromotedMirrorCreditsACopyOnceWithoutTheDoubleDebit(t *testing.T) {
	c := newCluster(t, onNodes(0, 1))
	for range wire.CreditMore - 1 {
		c.send(c.message(false), 0, 1)
	}
	c.crash(0)
	c.noted("credit")
}

func TestCreditWaitsWhileTheMessageStoreIsBehind(t *testing.T) {
	c := newCluster(t, unmirrored)
	m := c.message(true)
	m.Body, _ = c.w.Arena.Alloc(4096) // too large for the queue index
	send := func(n int, seq uint64) {
		for range n {
			m.ID++
			c.send(m, seq, 0)
		}
		c.settle()
	}
	disk := c.hosts[0].Disk(0)
	stall := disk.Stall(sim.OpSync, "*.rdq")
	send(1, 1)
	send(4000, 0) // msg_store_credit_disc_bound
	c.said = nil
	send(wire.CreditMore, 0)
	c.noted("credit")
	disk.Undo(stall)
	c.settle()
	c.noted("credit", "by 0")
}

// A busy mirror puts its fsync off, so nothing but the wait for the store keeps the confirm back (rabbit_mirror_queue_slave:maybe_enqueue_message).
func TestBusyMirrorConfirmsALateCopyOnlyAfterTheFsync(t *testing.T) {
	c := newCluster(t, onNodes(0, 1))
	q, m := c.replica(1).is.(*Mirror), c.message(true)
	q.instruct(&wire.GMItem{Kind: wire.GMPublish, From: c.channel(), BasicMessage: m})
	q.direct(&wire.ToQueue{From: c.channel(), Seq: 1, Mirror: true, BasicMessage: m})
	q.Turn(false)
	c.moment()
	c.noted("confirm")

	q.pr.Poke()
	c.settle()
	c.noted("confirm", "[1] by 1")
}

func TestMirrorNeverConfirmsWhatItsMasterHasRejected(t *testing.T) {
	for _, order := range [][]int{{0, 1}, {1, 0}} { // in which the channel's copies arrive
		c := newCluster(t, tables.Policy{HAMode: tables.HANodes, HANodes: []uint16{0, 1},
			Limits: wire.Limits{MaxLength: wire.LimitOf(1), Overflow: wire.RejectPublish}})
		c.publish(1)

		m := c.message(false)
		for _, node := range order {
			c.send(m, 2, node)
			c.settle()
		}
		require.ElementsMatch(t, []string{"reject: [2] by 0", "reject: [2] by 1"}, c.said, order)
		require.Empty(t, c.replica(1).early)
		c.depths(1, 1, -1)
	}
}

func TestMirrorReturnsTheSecondCreditOfARefusedMessageOnlyAfterADoubleDebit(t *testing.T) {
	for doubleDebit, credits := range map[bool]int{false: 0, true: 1} { //mqsim:unordered each on its own
		c := newCluster(t, onNodes(0, 1))
		c.nodes[1].queues.rules.DoubleDebit = doubleDebit
		q := c.replica(1).is.(*Mirror)
		q.discard(&wire.GMItem{Kind: wire.GMDiscard, ID: 1, From: c.channel()})
		require.EqualValues(t, credits, q.sender(c.channel()).handled)
	}
}
