package replica

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// These tests follow ReplicaManager (becomeLeaderOrFollower, applyDelta, stopReplicas, handleLogDirFailure) and
// Partition (makeLeader, makeFollower, fetchOffsetForTimestamp) of Kafka 3.9.

func TestCommandsOfAnEarlierControllerAreRefused(t *testing.T) {
	d := leading(t, Rules{}, 1)
	require.True(t, d.m.Obeys(2))
	require.Equal(t, wire.StaleControllerEpoch, d.m.LeaderAndIsr(&wire.LeaderAndIsrRequest{ControllerEpoch: 1}).Err)
	require.Equal(t, wire.StaleControllerEpoch, d.m.StopReplica(&wire.StopReplicaRequest{ControllerEpoch: 1}).Err)
}

func TestRoleNeedsANewerLeaderEpochAndNoOlderPartitionEpoch(t *testing.T) {
	d := leading(t, Rules{}, 1)
	require.Equal(t, wire.StaleControllerEpoch, d.tell(state(0, 0, 1)))
	for _, leader := range []int32{0, 1} {
		st := state(0, leader, 2, 1)
		st.PartitionEpoch = 9
		d.tell(st)
		require.Equal(t, int32(1), d.p().LeaderEpoch())
	}
	st := state(0, 1, 2, 1)
	st.PartitionEpoch = 10
	d.tell(st)
	require.Equal(t, int32(2), d.p().LeaderEpoch())
	st.Replicas = []int32{0, 2}
	require.Equal(t, wire.UnknownTopicOrPartition, d.tell(st))
}

func (d *desk) delta(stopping bool, st wire.PartitionState) {
	d.m.ApplyDelta([]wire.PartitionState{st}, stopping)
}

func TestDeltaTellsOfARoleOnlyWithANewLeaderEpoch(t *testing.T) {
	d := newDesk(t, Rules{})
	d.delta(false, state(0, 1, 1, 1))
	d.delta(false, state(0, 1, 1, 1, 0))
	require.Equal(t, []int32{1}, d.p().ISR(), "the partition epoch is not newer")
	d.change(1, 0)
	d.delta(false, state(0, 0, 2, 0))
	d.change(0, 1)
	d.delta(false, state(0, 0, 3, 0))
	d.said("role", "epoch 1, leads true", "epoch 2, leads false", "epoch 3, leads false")
	d.tell(state(0, 0, 4))
	d.said("role", "epoch 4, leads false")
}

func TestStoppingBrokerFollowsOnlyWhileItIsInTheISR(t *testing.T) {
	// This is broker 1, and state takes the partition, the leader, the leader epoch and the ISR.
	for _, c := range []struct {
		stopping, stopped bool
		state             wire.PartitionState
		follows           bool
	}{
		{stopping: false, stopped: false, state: state(0, 0, 6, 0), follows: true},
		{stopping: false, stopped: false, state: state(0, -1, 6, 1), follows: false},
		{stopping: true, stopped: false, state: state(0, 0, 6, 0, 1), follows: true},
		{stopping: true, stopped: false, state: state(0, 0, 6, 0), follows: false},
		{stopping: false, stopped: true, state: state(0, 0, 6, 0, 1), follows: false},
	} {
		d := following(t, Rules{}, 1)
		if c.stopped {
			d.m.Stop()
			require.Empty(t, d.fetcher.parts)
		}
		d.delta(c.stopping, c.state)
		require.Equal(t, c.follows, d.p().fetch.f != nil, "%+v", c)
	}
	d := leading(t, Rules{}, 1)
	d.m.Leave()
	d.tell(state(0, 0, 2))
	d.said("leader 0")
}

func TestReplicaThatIsTakenAwayEndsWhatWaitsForIt(t *testing.T) {
	for epoch, removed := range []bool{false, true} {
		d, st := leading(t, Rules{}, 1, 0), state(0, 0, int32(epoch), 0)
		d.client(consumer).waiting(sim.Second).fetch(0)
		st.Replicas = []int32{0}
		d.delta(false, st)
		require.Equal(t, removed, d.p() == nil)
		require.Equal(t, removed, d.m.dir.Log("t0", 0) == nil)
		d.delta(false, st)
		d.said("role", map[bool][]string{true: {"epoch 1, leads false"}}[removed]...)
	}
}

func (d *desk) stop(epoch int32, remove bool) wire.Error {
	return d.m.StopReplica(&wire.StopReplicaRequest{Parts: []wire.StopPart{{TopicPartition: tp0, LeaderEpoch: epoch, Delete: remove}}}).Parts[0].Err
}

func TestStopReplicaIsFencedByTheLeaderEpoch(t *testing.T) {
	d := leading(t, Rules{}, 1, 0)
	d.produce(-1, sim.Minute, 0)
	require.Equal(t, wire.FencedLeaderEpoch, d.stop(0, true))
	require.Equal(t, wire.None, d.stop(1, false))
	d.said("producer", "NOT_LEADER_OR_FOLLOWER 0, try 1, address of 1")
	require.NotNil(t, d.p())
	d.stop(1, true)
	require.Nil(t, d.p())
	require.Equal(t, wire.None, d.stop(1, true))
}

func (d *desk) listOffset(replica int32, committed bool, timestamp int64) wire.ListOffsetsResult {
	return d.m.ListOffsets(&wire.ListOffsetsRequest{Replica: replica, Committed: committed,
		Parts: []wire.ListOffsetsPart{{TopicPartition: tp0, CurrentLeaderEpoch: -1, Timestamp: timestamp}}}).Parts[0]
}

func TestOfflineReplicaAnswersEverythingWithAStorageError(t *testing.T) {
	d := leading(t, Rules{}, 1)
	d.m.DirFailed(d.source.Dir())
	require.False(t, d.p().Offline())
	d.m.DirFailed(d.p().Log.Dir())
	d.m.DirFailed(d.p().Log.Dir())
	d.said("event", "replica-offline")
	d.produce(1, 0, 0)
	d.said("producer", "KAFKA_STORAGE_ERROR -1")
	d.client(consumer).fetch(0)
	d.said("consumer", "KAFKA_STORAGE_ERROR")
	for _, e := range []wire.Error{d.tell(state(0, 1, 2, 1)), d.stop(2, true), d.listOffset(consumer, false, wire.LatestTimestamp).Err} {
		require.Equal(t, wire.KafkaStorageError, e)
	}
	st := state(0, 1, 3, 1)
	d.delta(false, st)
	st.Replicas = nil
	d.delta(false, st)
	require.False(t, d.p().Leads())
}

type failedDirectory struct{ Logs }

func (failedDirectory) SomeOffline() bool { return true }

func TestReplicaThatMayBeInAFailedDirectoryIsNotMadeAnew(t *testing.T) {
	d := newDesk(t, Rules{})
	_, _, err := d.m.dir.Open("t0", 2, d.topic.Log, d.Wall())
	require.NoError(t, err)
	d.m.dir = failedDirectory{d.m.dir}
	fresh := state(1, 1, 1, 1)
	fresh.IsNew = true
	require.Equal(t, []wire.Error{wire.KafkaStorageError, wire.None, wire.None}, []wire.Error{d.tell(state(0, 1, 1, 1)), d.tell(fresh), d.tell(state(2, 1, 1, 1))})
}

func TestConsumersGetNoOffsetBeforeANewLeadersHighWatermarkIsCurrent(t *testing.T) {
	for _, old := range []bool{false, true} {
		d := leading(t, Rules{LatestAtOnce: old}, 1, 0)
		d.write(1)
		d.tell(state(0, 1, 2, 1, 0))
		for _, timestamp := range []int64{wire.LatestTimestamp, d.Wall()} {
			require.Equal(t, !old, d.listOffset(consumer, false, timestamp).Err == wire.OffsetNotAvailable)
			require.Equal(t, wire.None, d.listOffset(0, false, timestamp).Err)
		}
		d.client(0).fetch(1)
		d.pass(sim.Second)
		d.write(1)
		require.Equal(t, int64(1), d.listOffset(consumer, false, wire.LatestTimestamp).Offset)
		r := d.listOffset(consumer, false, d.Wall())
		require.Equal(t, []any{wire.None, int64(-1)}, []any{r.Err, r.Offset})
	}
}

func TestListOffsetsEndsWhereTheAskerMayRead(t *testing.T) {
	d := leading(t, Rules{}, 1, 0)
	d.m.AppendInTxn(tp0, d.builder(1).BuildTransactional(7, 0, 0), sim.Minute, d.done)
	d.client(0).fetch(1)
	d.pass(sim.Second)
	d.write(1)
	offset := func(replica int32, committed bool, timestamp int64) int64 {
		return d.listOffset(replica, committed, timestamp).Offset
	}
	const latest = wire.LatestTimestamp
	require.Equal(t, []int64{0, 1, 2}, []int64{offset(consumer, true, latest), offset(consumer, false, latest), offset(0, false, latest)})
	require.Equal(t, []int64{1, -1}, []int64{offset(0, false, wire.MaxTimestamp), offset(0, false, d.Wall()+1)})
	d.tell(state(0, 0, 2))
	require.Equal(t, wire.NotLeaderOrFollower, d.listOffset(0, false, latest).Err)
}

type countedCheckpoints struct {
	Logs
	n *int
}

func (c countedCheckpoints) CheckpointHighWatermarks() error { *c.n++; return nil }

func TestHighWatermarksAreSavedPeriodicallyWhenTheyHaveMoved(t *testing.T) {
	for _, tell := range []func(*desk){func(d *desk) { d.tell(state(0, 1, 1, 1)) }, func(d *desk) { d.delta(false, state(0, 1, 1, 1)) }} {
		d, saved := newDesk(t, Rules{}), 0
		d.m.dir = countedCheckpoints{d.m.dir, &saved}
		tell(d)
		d.pass(3 * d.m.Period(timerHW))
		require.Equal(t, 1, saved)
		d.write(1)
		d.pass(d.m.cfg.HWCheckpoint)
		require.Equal(t, 2, saved)
	}
}

func TestStoppingBrokerStopsFollowingWhenNobodyLeads(t *testing.T) {
	d, st := following(t, Rules{}, 1), state(0, -1, 5, 1)
	st.PartitionEpoch++
	d.delta(true, st)
	require.Nil(t, d.p().fetch.f)
}

func TestReplicaWithoutALogIsPassedOver(t *testing.T) {
	d := leading(t, Rules{HWNotSaved: true}, 1)
	d.dead[0] = true
	d.tell(state(1, 0, 1))
	d.m.DirFailed(d.p().Log.Dir())
	require.False(t, d.m.Partition(part(1)).Offline())
}

func TestReplicaWithoutALogHasNoHighWatermarkToSave(t *testing.T) {
	d, saved := newDesk(t, Rules{}), 0
	d.m.dir = countedCheckpoints{failedDirectory{d.m.dir}, &saved}
	require.Equal(t, wire.KafkaStorageError, d.tell(state(0, 1, 1, 1)))
	d.m.CheckpointHW()
	require.Zero(t, saved)
}
