package classic

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rabbitmq/ra"
	"github.com/mqsim/mqsim/models/rabbitmq/tables"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// These tests follow rabbit_mirror_queue_slave (handle_go, promote_me, update_delta), rabbit_mirror_queue_misc (remove_from_queue,
// update_mirrors, on_vhost_up), rabbit_mirror_queue_master:terminate and rabbit_prequeue:init of RabbitMQ 3.13.

func (c *cluster) mirrorNodes() (nodes []int) {
	for _, pid := range c.record().Mirrors {
		nodes = append(nodes, int(pid.Node()))
	}
	slices.Sort(nodes)
	return nodes
}

// lagging has a backlog on its master, and empty mirrors by a policy.
func lagging(t *testing.T, backlog int, p tables.Policy) *cluster {
	c := newCluster(t, unmirrored)
	c.publish(backlog)
	c.policy(p)
	return c
}

func TestPromotedMirrorHasEachMessageOnce(t *testing.T) {
	c := newCluster(t, onNodes(0, 1))
	c.do(wire.Call{What: wire.CallConsume, Prefetch: 1})
	c.publish(1) // unacknowledged
	late, first, second := c.message(false), c.message(false), c.message(false)
	c.send(late, 0, 0) // broadcast, but its copy is still on its way
	c.send(first, 3, 1)
	c.send(second, 0, 0, 1)
	c.settle()
	c.crash(0)
	c.noted("confirm", "[3] by 1")
	c.send(late, 2, 1)
	c.settle()
	c.noted("confirm", "[2] by 1")
	require.Equal(t, 4, c.master().st.length())
	require.Zero(t, c.nodes[1].queues.stats.PromotedUnsynced)
}

func TestPromotionOfAMirrorThatMayLackMessagesIsRecorded(t *testing.T) {
	for _, c := range []struct {
		backlog int
		change  func(*Mirror)
	}{
		{backlog: 1, change: func(*Mirror) {}},
		{backlog: 0, change: (*Mirror).forgetDepth},
		{backlog: 0, change: func(m *Mirror) { m.syncing = true }},
	} {
		x := lagging(t, c.backlog, onNodes(0, 1))
		x.publish(1)
		m := x.replica(1).is.(*Mirror)
		c.change(m)
		syncing, old := m.syncing, x.master()
		x.transact(tables.Change{Op: tables.Death, Dead: []wire.Pid{x.record().Master}})
		require.NotZero(t, x.nodes[1].queues.stats.PromotedUnsynced)
		require.Equal(t, syncing, x.nodes[1].queues.Depth("q") == 0, "half a copy is dropped")
		require.True(t, old.ended, "the replaced master ends")
	}
}

func TestMirrorIsSynchronisedWhenTheBacklogThatItLacksIsGone(t *testing.T) {
	for _, noAck := range []bool{true, false} {
		c := lagging(t, 2, onNodes(0, 1))
		c.do(wire.Call{What: wire.CallGet, NoAck: true})
		require.Empty(t, c.record().Sync)
		c.do(wire.Call{What: wire.CallConsume, NoAck: noAck})
		if !noAck {
			require.Empty(t, c.record().Sync, "the master still holds it")
			c.answer(wire.SettleAck, 1)
		}
		require.Len(t, c.record().Sync, 1)
	}
	c := lagging(t, 2, onNodes(0, 1))
	c.publish(1)
	c.do(wire.Call{What: wire.CallGet, NoAck: true})
	c.depths(2, 1, -1)
	c.do(wire.Call{What: wire.CallPurge})
	require.Len(t, c.record().Sync, 1)
}

func TestMirrorThatDoesNotKnowTheDepthIsNotSynchronised(t *testing.T) {
	c := newCluster(t, onNodes(0, 1))
	c.replica(1).is.(*Mirror).forgetDepth()
	c.do(wire.Call{What: wire.CallPurge})
	require.Empty(t, c.record().Sync)
}

func TestDeathsAreRecordedTogetherAfterAPause(t *testing.T) {
	c := newCluster(t, onAll)
	survivor := int(c.record().Mirrors[1].Node())
	c.nodes[0].queues.Crash("q")
	c.pass(gmDeath / 2)
	c.nodes[3-survivor].queues.Crash("q")
	c.pass(gmDeath/2 - sim.Millisecond)
	require.Len(t, c.record().Mirrors, 2)
	c.pass(10 * sim.Millisecond)
	require.Equal(t, c.replica(survivor).pr.Pid, c.record().Master)
	require.Equal(t, uint32(1), c.record().Promotions)
}

func TestNodeThatStopsOrHasNoReplicaRecordsNoDeath(t *testing.T) {
	for _, change := range []func(*site){
		func(n *site) { n.stopped = true },
		func(n *site) { n.pausing = true },
		func(n *site) { n.queues.Crash("q") },
	} {
		c := newCluster(t, onNodes(0, 1))
		before := c.record().Mirrors
		c.nodes[1].queues.Crash("q")
		c.moment()
		change(c.nodes[0])
		c.settle()
		require.Equal(t, before, c.record().Mirrors)
	}
}

func TestDeathThatIsRecordedAlreadyDoesNotHastenTheNext(t *testing.T) {
	c := newCluster(t, onAll)
	c.nodes[1].stopped, c.nodes[2].stopped = true, true
	first := c.replica(1).pr.Pid
	c.nodes[1].queues.Crash("q")
	c.pass(gmDeath / 2)
	c.propose(tables.Change{Op: tables.Death, Dead: []wire.Pid{first}})
	c.nodes[2].queues.Crash("q")
	c.pass(gmDeath - sim.Millisecond)
	require.Equal(t, []int{2}, c.mirrorNodes())
	c.settle()
	require.Empty(t, c.mirrorNodes())
}

func TestDeathInADeletedQueueDoesNotConcernItsSuccessor(t *testing.T) {
	c := newCluster(t, onNodes(0, 1))
	n := c.nodes[0].queues
	c.nodes[1].queues.Crash("q")
	c.propose(tables.Change{Op: tables.Delete})
	c.moment()
	n.Declare(&tables.Record{Name: "q", Routed: true}, func() {})
	n.Timer(TimerDeath, 0) // the new master runs, and has no record yet
	c.settle()
	c.depths(0, 0, -1)
}

func TestEndOfAChannelIsNoDeathOfAMember(t *testing.T) {
	c := newCluster(t, onNodes(0, 1))
	c.publish(1)
	c.endChannel(3)
	require.Empty(t, c.nodes[0].queues.deaths)
	require.Empty(t, c.nodes[1].queues.deaths)
}

func TestLostNodeIsTheDeathOfItsReplica(t *testing.T) {
	for _, node := range []int{0, 1} {
		c := newCluster(t, onNodes(0, 1))
		c.nodes[1-node].stopped = true
		c.nodes[node].vm.TellNodeDown(uint16(1 - node))
		c.settle()
		require.Equal(t, []wire.Pid{c.replica(node).pr.Pid}, c.record().Ring)
	}
}

func TestMasterStallsOnlyByTheQuirkAndForANodeWithAMirror(t *testing.T) {
	c := newCluster(t, onNodes(0, 1))
	n := c.nodes[0].queues
	n.Stall(1)
	n.rules.ReconnectStall = true
	n.Stall(2)
	require.False(t, c.master().pr.Frozen())
	n.Stall(1)
	c.pass(connectStall - 1)
	n.Stall(1)
	c.pass(1)
	n.Stall(1)
	c.pass(connectStall - 1)
	require.True(t, c.master().pr.Frozen(), "the second stall was not added to the first")
}

func TestPolicyDecidesWhereMirrorsAre(t *testing.T) {
	c := newCluster(t, onNodes(0, 2))
	for _, step := range []struct {
		policy tables.Policy
		want   []int    // the nodes with a mirror
		asked  []string // the nodes that are asked to start one
	}{
		{exactly(2), []int{2}, nil},
		{exactly(3), []int{1, 2}, []string{"1"}},
		{onAll, []int{1, 2}, nil},
		{exactly(2), []int{2}, nil},
		{onNodes(0, 1), []int{1}, []string{"1", "1"}}, // again when the other mirror has left
		{tables.Policy{HACount: 3, HANodes: []uint16{1}}, nil, nil},
	} {
		c.policy(step.policy)
		require.Equal(t, step.want, c.mirrorNodes(), "%+v", step.policy)
		c.noted("asked", step.asked...)
	}
	c.depths(0, -1, -1)
	c.policy(exactly(2))
	require.Len(t, c.mirrorNodes(), 1)
}

func TestMirrorOnAListedNodeOutlivesAChangeOfPolicy(t *testing.T) {
	c := newCluster(t, onNodes(0, 1))
	before := c.replica(1)
	c.policy(onNodes(0, 1, 2))
	require.Same(t, before, c.replica(1))
}

func TestMasterAsksForNoMirrorWhenItHasLostNone(t *testing.T) {
	c := newCluster(t, onNodes(0, 1))
	c.nodes[2].stopped = true
	c.policy(onAll)
	c.noted("asked", "2")
	c.transact(tables.Change{Op: tables.Sync, Pid: c.replica(1).pr.Pid})
	c.noted("asked")
}

func TestMasterBroadcastsItsDepthForANewMirrorAnywhereInTheList(t *testing.T) {
	c := newCluster(t, onNodes(0, 1))
	r := *c.record()
	r.Mirrors = []wire.Pid{c.pid(2), r.Mirrors[0]} // as from the other side of a partial partition
	c.nodes[0].queues.RecordChanged(&r)
	require.Len(t, c.master().gm.out, 1)
	require.Equal(t, wire.GMDepth, c.master().gm.out[0].Kind)
}

func TestLostMirrorOrMasterIsReplaced(t *testing.T) {
	for _, node := range []int{0, 1} {
		c := newCluster(t, onNodes(0, 1))
		c.policy(exactly(2))
		c.crash(node)
		require.Len(t, c.record().Mirrors, 1)
		require.Len(t, c.record().Sync, 1)
	}
}

func TestMasterAsksOnlyConnectedNodesAndOnlyWhileItRuns(t *testing.T) {
	c := newCluster(t, unmirrored)
	c.nodes[0].stopped = true
	c.policy(exactly(2))
	c.noted("asked")
	c.nodes[0].stopped, c.nodes[0].vm.Peers[1].Up = false, false
	c.nodes[2].stopped = true
	for range 4 {
		c.master().addMirrors()
		c.moment()
		c.noted("asked", "2")
	}
}

func TestMasterOnAnUnlistedNodeLeavesOnceAMirrorIsSynchronised(t *testing.T) {
	c := lagging(t, 1, onNodes(1))
	c.depths(1, 0, -1)
	c.do(wire.Call{What: wire.CallSync})
	c.policy(onNodes(1))
	c.depths(-1, 1, -1)
}

func TestMasterOnAnUnlistedNodeFinishesItsSynchronisationFirst(t *testing.T) {
	c := newCluster(t, onNodes(0, 1))
	c.publish(1)
	c.policy(onAll)
	c.nodes[0].noRoom = true
	c.do(wire.Call{What: wire.CallSync})
	c.policy(onNodes(1, 2))
	c.depths(1, 1, 0)
	c.nodes[0].noRoom = false
	c.nodes[0].queues.ResumeSync()
	c.settle()
	c.depths(-1, 1, 1)
}

func TestTransferOfLeadershipReplacesAllOtherReplicas(t *testing.T) {
	for _, to := range []int{1, 2} {
		c := newCluster(t, onAll)
		c.publish(1)
		c.transact(tables.Change{Op: tables.Transfer, Pid: c.replica(to).pr.Pid})
		c.depths(0, 2-to, to-1)
		require.Len(t, c.record().Mirrors, 2)
		require.Empty(t, c.record().Sync)
	}
}

func TestMirrorStartsOnlyOnARunningNodeThatHasNone(t *testing.T) {
	for name, change := range map[string]func(*cluster, *site){ //mqsim:unordered each on its own
		"stopped":       func(_ *cluster, n *site) { n.stopped = true },
		"pausing":       func(_ *cluster, n *site) { n.pausing = true },
		"unknown queue": func(_ *cluster, n *site) { n.db.Put(&tables.Record{Name: "q", Deleted: true}) },
		"stopped queue": func(c *cluster, _ *site) { c.transact(tables.Change{Op: tables.Stopped}) },
		"in the record": func(c *cluster, _ *site) { c.transact(tables.Change{Op: tables.Join, Pid: c.pid(1)}) },
	} {
		c := newCluster(t, unmirrored)
		change(c, c.nodes[1])
		c.nodes[1].queues.startMirror("q", 0)
		require.Nil(t, c.replica(1), name)
	}
	c := newCluster(t, unmirrored)
	c.nodes[1].queues.startMirror("q", 0)
	c.nodes[1].queues.startMirror("q", 0)
	require.Len(t, c.nodes[1].queues.order, 1)
}

func TestMirrorWhoseJoinIsRefusedEnds(t *testing.T) {
	c := newCluster(t, unmirrored)
	c.record().Refused = true
	c.nodes[1].queues.startMirror("q", 0)
	c.settle()
	require.Nil(t, c.replica(1))
}

func TestMirrorThatHasEndedDoesNotReportARefusedJoin(t *testing.T) {
	c := newCluster(t, unmirrored)
	c.record().Refused = true
	c.nodes[1].queues.startMirror("q", 0)
	c.crash(1)
	c.settle()
	for _, e := range c.w.Trace.Events {
		require.NotEqual(t, "mirror-joined", e.Kind)
	}
}

func TestRefusedPromotionDoesNotEndAMirrorThatIsStillJoining(t *testing.T) {
	c := newCluster(t, unmirrored)
	n, r := c.nodes[1].queues, *c.record()
	n.startMirror("q", 0)
	r.Refused = true // the master is back before the join is ordered
	n.RecordChanged(&r)
	c.settle()
	c.depths(0, 0, -1)
}

func TestOnlyAMirrorThatStartsWithABootPauses(t *testing.T) {
	for _, pause := range []sim.Time{0, sim.Second} {
		c := newCluster(t, unmirrored)
		c.w.RecordSteps()
		c.nodes[1].queues.startMirror("q", pause)
		c.settle()
		require.Equal(t, pause > 0, slices.ContainsFunc(c.w.Cues(), func(x sim.Cue) bool { return x.Why == "mirror" }))
	}
}

func TestMirrorThatIsAskedForTooEarlyStartsLater(t *testing.T) {
	c := emptyCluster(t)
	n := c.nodes[1].queues
	n.MirrorAsked("q")
	c.nodes[0].queues.Declare(&tables.Record{Name: "q", Durable: true}, func() {})
	c.settle()
	n.StartAsked()
	c.transact(tables.Change{Op: tables.Recover, Pid: c.record().Master})
	n.StartAsked()
	c.settle()
	require.Equal(t, []int{1}, c.mirrorNodes())
}

func TestBootedNodeAddsTheMirrorsThatPoliciesWantAfterAPause(t *testing.T) {
	for name, c := range map[string]struct { //mqsim:unordered each on its own
		policy tables.Policy
		change func(*cluster)
		starts bool
	}{
		"wanted":         {exactly(2), func(*cluster) {}, true},
		"enough":         {exactly(1), func(*cluster) {}, false},
		"dead master":    {onAll, func(c *cluster) { c.crash(0) }, false},
		"stopped master": {onAll, func(c *cluster) { c.nodes[1].db.Running = []uint16{1, 2} }, false},
	} {
		x := newCluster(t, unmirrored)
		x.nodes[0].stopped = true // so that it asks nobody
		x.policy(c.policy)
		c.change(x)
		x.nodes[1].boot = 10 * sim.Second
		x.nodes[1].queues.AddMirrorsHere()
		require.Equal(t, c.starts, x.replica(1) != nil, name)
		if c.starts {
			x.pass(700 * sim.Millisecond)
			require.True(t, x.replica(1).pr.Frozen())
			x.settle()
			require.Len(t, x.record().Sync, 1)
		}
	}
}

func TestRemovedMirrorKeepsItsMessagesOnlyIfItsNodeStops(t *testing.T) {
	c := newCluster(t, onNodes(0, 1))
	c.nodes[1].stopping, c.nodes[0].stopped = true, true
	require.Equal(t, 1, c.nodes[1].queues.Leave(nil))
	c.settle()
	require.Empty(t, c.record().Mirrors)
	require.NotNil(t, c.replica(1))
}

func TestStoppingMasterStopsMirrorsThatMayNotTakeOver(t *testing.T) {
	for _, c := range []struct {
		backlog           int
		shutdown, failure tables.Promote
		stops             bool
	}{
		{backlog: 0, shutdown: tables.WhenSynced, failure: tables.Always, stops: false},
		{backlog: 1, shutdown: tables.WhenSynced, failure: tables.Always, stops: true},
		{backlog: 1, shutdown: tables.Always, failure: tables.Always, stops: false},
		{backlog: 1, shutdown: tables.Always, failure: tables.WhenSynced, stops: true},
	} {
		x := lagging(t, c.backlog, tables.Policy{HAMode: tables.HAAll, OnShutdown: c.shutdown, OnFailure: c.failure})
		require.Equal(t, c.stops, x.nodes[0].queues.StopsMirrors(), "%+v", c)
		x.nodes[0].queues.Leave(nil)
		x.settle()
		require.Equal(t, c.stops, x.replica(1) == nil, "%+v", c)
	}
	x := newCluster(t, tables.Policy{OnShutdown: tables.WhenSynced})
	require.False(t, x.nodes[0].queues.StopsMirrors())
	x.nodes[0].queues.Leave(nil)
	x.settle()
	require.True(t, x.record().Stopped)
}

func TestRestartedProcessWaitsThenMirrorsOrRecovers(t *testing.T) {
	c := newCluster(t, onNodes(0, 1))
	c.publish(1)
	restart := func(node int) bool { return c.nodes[node].queues.Restart(c.record()) }
	c.nodes[1].stopped = true // it records nothing and asks nobody
	c.crash(0)
	require.False(t, restart(0), "a mirror is about to take over")
	c.crash(1)
	require.False(t, restart(1), "the queue's home is elsewhere")
	require.True(t, restart(0))
	c.settle()
	c.depths(1, -1, -1)

	c = newCluster(t, onNodes(0, 1))
	c.nodes[0].stopped = true
	c.crash(1)
	require.False(t, restart(1), "its old process is still in the record")
	c.transact(tables.Change{Op: tables.Death, Dead: c.record().Mirrors})
	require.True(t, restart(1))
	c.depths(0, 0, -1)
}

func TestRecoveredMasterOutlivesOnlyTheRecordsOfItsPredecessor(t *testing.T) {
	for node, lives := range []bool{true, false} {
		c := newCluster(t, unmirrored)
		n, r := c.nodes[0].queues, *c.record()
		c.crash(0)
		require.True(t, n.Restart(&r))
		q := n.Master("q")
		q.recovering, r.Master = true, c.pid(node)
		n.RecordChanged(&r)
		require.Equal(t, lives, !q.ended)
		c.transact(tables.Change{Op: tables.Recover, Pid: q.pr.Pid})
		n.RecordChanged(&r)
		require.True(t, q.ended, "once it was in the record")
	}
}

func TestDeletedQueueEndsEverywhere(t *testing.T) {
	c := newCluster(t, onAll)
	c.nodes[1].stopping = true
	c.transact(tables.Change{Op: tables.Delete})
	c.depths(-1, -1, -1)
}

// Mnesia confirms a transaction before its log is on disk, and keeps no transient queue there.
func TestOnlyANewDurableQueueIsUnsavedInMnesia(t *testing.T) {
	c := newCluster(t, unmirrored)
	n := c.nodes[1].queues
	n.Declare(&tables.Record{Name: "q", Durable: true}, func() {}) // it exists
	n.Declare(&tables.Record{Name: "transient"}, func() {})
	n.Declare(&tables.Record{Name: "durable", Durable: true}, func() {})
	c.settle()

	require.Len(t, n.stats.Declarations, 1)
	require.Equal(t, "durable", n.stats.Declarations[0].Queue)
}

// Khepri confirms a declaration when a majority has synced it.
func TestNoDeclarationIsUnsavedInKhepri(t *testing.T) {
	c := emptyCluster(t)
	for _, n := range c.nodes {
		n.detector = ra.NewDetector(&n.vm, 0)
		n.db.StartKhepri(n.detector)
	}
	c.pass(10 * sim.Second)

	n := c.nodes[0].queues
	n.Declare(&tables.Record{Name: "q", Durable: true}, func() {})
	c.settle()

	require.NotNil(t, c.record())
	require.Empty(t, n.stats.Declarations)
}

func TestSecondDeclarationEnds(t *testing.T) {
	c, done := newCluster(t, unmirrored), 0
	n := c.nodes[1].queues
	n.AwaitDeclared("q", func() { done++ })
	n.Declare(&tables.Record{Name: "q", Routed: true}, func() { done++ })
	n.AwaitDeclared("q", func() { done++ })
	require.Equal(t, 1, done)
	c.settle()
	require.Equal(t, 3, done)
	c.depths(0, -1, -1)
}
