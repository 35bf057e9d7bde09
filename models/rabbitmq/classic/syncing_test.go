package classic

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rabbitmq/tables"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// These tests follow rabbit_mirror_queue_sync (master_go, syncer, slave), rabbit_mirror_queue_master:sync_mirrors and
// rabbit_mirror_queue_misc:maybe_auto_sync of RabbitMQ 3.13.

func TestSynchronisationCopiesWaitingAndUnacknowledgedMessages(t *testing.T) {
	c := lagging(t, 3, tables.Policy{HAMode: tables.HAAll, SyncBatch: 2})
	c.do(wire.Call{What: wire.CallConsume, Prefetch: 1})
	c.do(wire.Call{What: wire.CallSync})
	c.depths(3, 3, 3)
	require.Equal(t, 1, c.replica(1).st.unacked())
	require.Len(t, c.record().Sync, 2)
	c.answer(wire.SettleAck, 1)
	c.depths(2, 2, 2)
}

func TestAutomaticSynchronisationFollowsANewMirrorOrPolicy(t *testing.T) {
	c := lagging(t, 1, onNodes(0, 1))
	c.depths(1, 0, -1)
	auto := onNodes(0, 1)
	auto.AutoSync = true
	c.policy(auto)
	c.depths(1, 1, -1)
	c.crash(1)
	c.depths(1, 1, -1)
}

func TestNewMasterSynchronisesItsMirrorsIfThePolicySaysSo(t *testing.T) {
	for _, auto := range []bool{false, true} {
		c := newCluster(t, onNodes(0, 1))
		c.publish(1)
		c.policy(onAll)
		c.nodes[0].stopped = true
		c.transact(tables.Change{Op: tables.SetPolicy, Pol: tables.Policy{Name: "ha", Pattern: ".*", HAMode: tables.HAAll, AutoSync: auto}})
		c.crash(0)
		require.Equal(t, auto, c.nodes[2].queues.Depth("q") == 1)
	}
}

// paused has a synchronisation of the mirrors on nodes 1 and 2 that a memory alarm holds up.
func paused(t *testing.T) *cluster {
	c := lagging(t, 2, onAll)
	c.nodes[0].noRoom = true
	c.do(wire.Call{What: wire.CallSync})
	require.True(t, c.master().State().SyncPaused)
	return c
}

func TestQueueDoesNothingElseDuringASynchronisation(t *testing.T) {
	c := paused(t)
	running := c.master().sync
	c.master().startSync()
	require.Same(t, running, c.master().sync)
	c.send(c.message(false), 1, 0, 1, 2)
	c.said = nil
	c.do(wire.Call{ID: 7, What: wire.CallInfo})
	require.Empty(t, c.said)
	c.nodes[0].noRoom = false
	c.nodes[0].queues.ResumeSync()
	c.nodes[0].queues.ResumeSync()
	c.settle()
	c.noted("reply", "7")
	c.depths(3, 3, 3)
	c.nodes[0].queues.ResumeSync()
}

func TestMessagesExpireOnlyAfterASynchronisation(t *testing.T) {
	c := newCluster(t, unmirrored)
	m := c.message(false)
	m.Header = wire.NewHeader("", "q", 1, &wire.Props{Expiration: "60000"})
	c.send(m, 0, 0)
	c.publish(1)
	c.policy(onAll)
	c.nodes[0].noRoom = true
	c.do(wire.Call{What: wire.CallSync})
	c.pass(60 * sim.Second)
	c.depths(2, 0, 0)
	c.nodes[0].noRoom = false
	c.nodes[0].queues.ResumeSync()
	c.settle()
	c.depths(1, 1, 1)
	require.Len(t, c.record().Sync, 2)
}

func TestCancelledSynchronisationLeavesMirrorsEmptyAndUnsynchronised(t *testing.T) {
	c := paused(t)
	c.do(wire.Call{What: wire.CallCancelSync})
	c.do(wire.Call{What: wire.CallCancelSync})
	c.send(c.message(true), 1, 0, 1, 2)
	c.settle()
	c.noted("confirm", "[1] by 0", "[1] by 1", "[1] by 2")
	c.depths(3, 1, 1)
	require.Empty(t, c.record().Sync)
	c.do(wire.Call{What: wire.CallPurge})
	require.Empty(t, c.record().Sync, "depth_delta is undefined, so an empty queue does not help")
	c.nodes[0].noRoom = false
	c.do(wire.Call{What: wire.CallSync})
	require.Len(t, c.record().Sync, 2)
}

func TestMirrorGivesUpASynchronisationOnlyWithItsMaster(t *testing.T) {
	c := paused(t)
	m := c.replica(1).is.(*Mirror)
	m.syncMemberDown(c.replica(2).pr.Pid)
	m.setDelta(0)
	require.True(t, m.syncing)
	require.False(t, m.listedSynced)

	c = newCluster(t, onAll)
	c.publish(1)
	m = c.replica(1).is.(*Mirror)
	m.syncMemberDown(c.record().Master)
	m.syncBatch(&wire.SyncBatch{Cancel: true})
	c.depths(1, 1, 1)
}

func TestSynchronisedMirrorKeepsItsCopy(t *testing.T) {
	c := newCluster(t, onNodes(0, 1))
	c.publish(1)
	c.do(wire.Call{What: wire.CallSync})
	require.Equal(t, uint64(2), c.master().gm.serial, "nothing is to be synchronised")
	c.policy(onAll)
	c.do(wire.Call{What: wire.CallSync})
	c.depths(1, 1, 1)
}

// scripted has a backlog of three, and a synchronisation with the listeners on nodes 1 and 2 as mirrors.
func scripted(t *testing.T) (*cluster, *Master) {
	c := lagging(t, 3, tables.Policy{SyncBatch: 2})
	c.join(1)
	c.join(2)
	c.do(wire.Call{What: wire.CallSync})
	return c, c.master()
}

func (c *cluster) ready(node int, refused bool) {
	c.master().pr.Put(&wire.SyncAck{From: c.pid(node), Ref: c.master().sync.ref, Refused: refused})
	c.moment()
}

// One batch at a time is mqsim's simplification: the real syncer sends ahead for as long as it has credit.
func TestNextBatchWaitsForEveryMirrorOfThisSynchronisation(t *testing.T) {
	c, q := scripted(t)
	c.ready(1, false)
	c.ready(3, false)
	q.pr.Put(&wire.SyncAck{From: c.pid(2), Ref: q.sync.ref + 1})
	c.moment()
	c.noted("batch")
	c.ready(2, false)
	c.noted("batch", "2 to 1", "2 to 2")
	c.ready(1, false)
	c.ready(2, false)
	c.noted("batch", "1 to 1", "1 to 2")
}

func TestSynchronisationEndsAtOnceIfAllRefuse(t *testing.T) {
	c, q := scripted(t)
	c.nodes[0].noRoom = true
	c.ready(1, true)
	c.ready(2, true)
	require.Nil(t, q.sync)
}

func TestSynchronisationGoesOnWithoutAMirrorThatIsGone(t *testing.T) {
	for _, removed := range []bool{false, true} {
		for _, end := range []func(*cluster){
			func(c *cluster) { c.nodes[2].pr.Exit(true, false) },
			func(c *cluster) { c.nodes[0].vm.TellNodeDown(2) },
		} {
			c, _ := scripted(t)
			if removed {
				c.transact(tables.Change{Op: tables.Remove, Pid: c.pid(2)})
			}
			end(c)
			c.moment()
			c.noted("batch")
			c.ready(1, false)
			c.noted("batch", "2 to 1")
		}
	}
}

func TestSynchronisationNeedsALivingMirror(t *testing.T) {
	c := lagging(t, 1, onNodes(0, 1))
	c.nodes[0].stopped = true
	c.crash(1)
	c.do(wire.Call{What: wire.CallSync})
	require.Nil(t, c.master().sync)
}

func TestSynchronisationKeepsToItsThroughput(t *testing.T) {
	c, q := scripted(t)
	q.n.rules.SyncThroughput = 25 // a message of 100 bytes ends its batch and takes 4 s, of which 2 have passed
	c.ready(1, false)
	c.ready(2, true)
	c.ready(1, false)
	c.pass(sim.Second)
	c.noted("batch", "1 to 1")
	c.pass(1100 * sim.Millisecond)
	c.noted("batch", "1 to 1")
}

func TestSynchronisationThatIsDueDuringAnotherFollowsIt(t *testing.T) {
	c, q := scripted(t)
	first := q.sync
	q.syncTimer()
	c.ready(1, true)
	c.ready(2, true)
	require.NotNil(t, q.sync)
	require.NotSame(t, first, q.sync)
}

var automatic = tables.Policy{AutoSync: true}

// join lets the listener on a node join as a mirror. It asks for nothing.
func (c *cluster) join(node int) { c.transact(tables.Change{Op: tables.Join, Pid: c.pid(node)}) }

// list enters the listener on a node in the list of synchronised mirrors, or removes it.
func (c *cluster) list(node int, synced bool) {
	c.transact(tables.Change{Op: tables.Sync, Pid: c.pid(node), Flag: synced})
}

func TestRequestOfANewMirrorWaitsForTheRecordThatNamesIt(t *testing.T) {
	c := lagging(t, 1, automatic)
	q := c.master()
	c.join(1)
	c.list(1, true)
	c.do(wire.Call{What: wire.CallSync}) // of the mirror on node 2
	c.list(1, false)
	require.Nil(t, q.sync)
	c.join(2)
	require.NotNil(t, q.sync)
	c.do(wire.Call{What: wire.CallCancelSync})
	c.join(3)
	require.Nil(t, q.sync, "the request has been served")
}

func TestNewMirrorIsNotSynchronisedBeforeItAsks(t *testing.T) {
	for _, before := range []func(*cluster){
		func(c *cluster) { c.transact(tables.Change{Op: tables.Remove, Pid: c.replica(1).pr.Pid}) },
		func(c *cluster) { c.nodes[0].queues.SyncUnsynced() },
		func(c *cluster) { // a promotion
			c.propose(tables.Change{Op: tables.Death, Dead: []wire.Pid{c.record().Master}})
			c.pass(autoSyncDelay / 2)
		},
	} {
		c := newCluster(t, automatic)
		c.nodes[1].queues.startMirror("q", 0)
		c.settle()
		before(c)
		c.join(2)
		require.Nil(t, c.master().sync)
	}
}

func TestManualPolicyStartsNoSynchronisation(t *testing.T) {
	c := lagging(t, 1, onAll)
	c.policy(onAll)
	c.depths(1, 0, 0)
}

func TestMirrorThatEndsWhileItJoinsAsksForNoSynchronisation(t *testing.T) {
	c := newCluster(t, automatic)
	c.nodes[1].queues.startMirror("q", 0)
	c.nodes[2].queues.startMirror("q", 0)
	c.crash(2)
	c.noted("sync", "asked by 1")
}

func TestSynchronisationThatIsDueDoesNotResumeAPausedOne(t *testing.T) {
	c := paused(t)
	c.nodes[0].noRoom = false
	c.master().syncTimer()
	c.settle()
	c.depths(2, 0, 0)
}

func TestDeletionThatWaitedForASynchronisationIsTheLastThatTheQueueDoes(t *testing.T) {
	for _, calls := range [][]wire.Call{{{ID: 1, What: wire.CallDelete}}, {{ID: 1, What: wire.CallDelete}, {ID: 2, What: wire.CallInfo}}} {
		c, q := scripted(t)
		c.nodes[0].db.Running = []uint16{0} // transactions take no time
		q.syncTimer()
		for _, x := range calls {
			c.call(x)
		}
		c.said = nil
		c.ready(1, true)
		c.ready(2, true)
		c.noted("reply", "1")
		require.Nil(t, q.sync)
	}
}

func TestBatchEndsWithTheMessageThatExceedsTheThroughputOfASecond(t *testing.T) {
	for throughput, want := range map[int64]int{199: 2, 200: 3} { //mqsim:unordered each on its own
		s := &synchronisation{items: make([]wire.SyncItem, 5)}
		for i := range s.items {
			s.items[i].Body.Len = 100
		}
		require.Len(t, s.take(5, throughput), want)
	}
}
