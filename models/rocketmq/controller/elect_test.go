package controller

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// These tests follow DefaultElectPolicy.elect, ReplicasInfoManager.electMaster, alterSyncStateSet and scanNeedReelectBrokerSets, and
// DefaultBrokerHeartbeatManager.onBrokerHeartbeat and scanNotActiveBroker of RocketMQ 5.3.

// led has broker 1 as the master of a set. No broker has been heard yet.
func led(t *testing.T, set ...int64) *table {
	x := newTable(t)
	x.r.groups["a"].state = wire.SyncState{Master: 1, MasterEpoch: 1, Set: set, SetEpoch: 1}
	return x
}

func TestNewestEpochThenLongestLogThenPriorityWins(t *testing.T) {
	for _, c := range []struct {
		third wire.ReplicaHeartbeat // broker 2 has epoch 2, 500 bytes and priority 5
		want  int64
	}{
		{wire.ReplicaHeartbeat{Epoch: 3, Max: 1, Priority: 9}, 3},   // a newer epoch wins
		{wire.ReplicaHeartbeat{Epoch: 1, Max: 900, Priority: 1}, 2}, // an older one loses, even with a longer log
		{wire.ReplicaHeartbeat{Epoch: 2, Max: 500, Priority: 4}, 3}, // the smaller priority wins
		{wire.ReplicaHeartbeat{Epoch: 2, Max: 500, Priority: 5}, 2}, // of equals, the first
	} {
		x := led(t, 1, 2, 3)
		c.third.Broker, c.third.ID = "a", 3
		x.l.heard(nil, &wire.ReplicaHeartbeat{Broker: "a", ID: 2, Epoch: 2, Max: 500, Priority: 5})
		x.l.heard(nil, &c.third)
		require.Equal(t, c.want, x.r.elect(x.r.groups["a"], 0), "%+v", c)
	}
}

func TestLivingMasterStaysUnlessAnotherIsDesignated(t *testing.T) {
	x := led(t, 1, 2, 3)
	x.beat(1, 1, 100)
	x.beat(2, 1, 900)
	// The index is the designated broker, and 0 is nobody. Broker 3 is not alive.
	for designated, want := range []int64{1, 1, 2, 0} {
		require.Equal(t, want, x.r.elect(x.r.groups["a"], int64(designated)))
	}
	r, _ := x.r.electMaster(&wire.ElectMasterRequest{Broker: "a", ID: 2, Designate: true})
	require.Equal(t, wire.SyncState{Master: 2, Addr: "broker-a-1", MasterEpoch: 2, Set: []int64{2}, SetEpoch: 2}, r.(*wire.SyncStateResponse).SyncState)
	require.Equal(t, wire.ControllerElectMasterFailed, led(t, 1).elect(0), "only a controller makes the master forgotten")
}

func TestElectionIsUncleanOnlyIfItPassesOverASet(t *testing.T) {
	for _, c := range []struct {
		set, alive []int64
		want       int64
		unclean    bool
	}{
		{set: []int64{1, 2}, alive: []int64{2, 3}, want: 2, unclean: false},
		{set: []int64{1}, alive: []int64{3}, want: 3, unclean: true},
		{set: nil, alive: []int64{3}, want: 3, unclean: false},
		{set: []int64{1}, alive: nil, want: 0, unclean: false},
	} {
		x, unclean := led(t, c.set...), false
		x.r.unclean, x.r.onUnclean = true, func(group string) { unclean = group == "a" }
		for _, id := range c.alive {
			x.beat(id, 1, 100*id)
		}
		require.Equal(t, c.want, x.r.elect(x.r.groups["a"], 0))
		require.Equal(t, c.unclean, unclean, "%+v", c)
	}
}

func TestHeartbeatOnlyAdvancesWhatIsKnownOfALog(t *testing.T) {
	x := newTable(t)
	// Each row is the epoch and maxOffset of a heartbeat, then those that the controller keeps: it takes a newer epoch, or a larger offset in the same one.
	for _, c := range [][4]int64{{2, 500, 2, 500}, {2, 600, 2, 600}, {2, 100, 2, 600}, {1, 900, 2, 600}, {3, 50, 3, 50}} {
		x.beat(1, int32(c[0]), c[1])
		b := x.l.get("a", 1)
		require.Equal(t, c[2:], []int64{int64(b.epoch), b.end})
	}
	require.Nil(t, x.l.get("b", 1))
}

func TestBrokerLivesUntilItsTimeoutOrTheEndOfItsConnection(t *testing.T) {
	x, c := newTable(t), &sim.Conn{}
	x.l.heard(c, &wire.ReplicaHeartbeat{Broker: "a", ID: 1, Timeout: 10000})
	x.beat(2, 0, 0)
	require.Equal(t, int64(1), x.l.closed(c).id)
	require.Nil(t, x.l.closed(c))
	x.now = 10 * sim.Second
	require.Empty(t, x.l.expired())
	require.NotNil(t, x.l.get("a", 2))
	x.now++
	require.Len(t, x.l.expired(), 1)
}

func TestGroupNeedsAnElectionIfItsMasterIsSilentAndAnotherLives(t *testing.T) {
	x := led(t, 1)
	require.Empty(t, x.r.needMaster())
	x.beat(2, 0, 0)
	require.Equal(t, []string{"a"}, x.r.needMaster())
	x.beat(1, 0, 0)
	require.Empty(t, x.r.needMaster())
	x.r.groups["a"].state.Master = 0
	require.Empty(t, x.r.needMaster(), "without a master the brokers ask by themselves")
	r, _ := x.r.alter(&wire.AlterSyncStateSetRequest{Broker: "a"})
	require.Equal(t, wire.ControllerInvalidMaster, r.Result())
}

func TestRegistrationNamesOnlyALivingMaster(t *testing.T) {
	x := led(t, 1)
	for want := range int64(2) {
		r, _ := x.r.register(&wire.RegisterReplicaRequest{Broker: "a", ID: 2})
		require.Equal(t, want, r.(*wire.SyncStateResponse).Master)
		x.beat(1, 0, 0)
	}
}

func TestChangedSetIsAnsweredWithItsNewEpoch(t *testing.T) {
	x := led(t, 1, 2)
	x.beat(1, 0, 0)
	s := x.state()
	s.Set = []int64{1}
	r, e := x.r.alter(&wire.AlterSyncStateSetRequest{Broker: "a", SyncState: s})
	x.do(r, e)
	require.Equal(t, x.state(), r.(*wire.SyncStateResponse).SyncState)
}

func TestUnknownGroupIsRefusedAndNotCreated(t *testing.T) {
	x := newTable(t)
	x.r.apply(&event{Type: electMaster, Broker: "b", NewMaster: 1})
	require.Equal(t, wire.ControllerMetadataNotExist, x.r.info(&wire.ReplicaInfoRequest{Broker: "b"}).Result())
	require.Equal(t, wire.Success, x.r.info(&wire.ReplicaInfoRequest{Broker: "a"}).Result())
	require.Equal(t, wire.ControllerNeedToBeRegistered, x.do(x.r.register(&wire.RegisterReplicaRequest{Broker: "b", ID: 1})))
	require.Equal(t, wire.ControllerNeedToBeRegistered, x.do(x.r.electMaster(&wire.ElectMasterRequest{Broker: "b", ID: 1})))
	require.Equal(t, wire.ControllerAlterFailed, x.do(x.r.alter(&wire.AlterSyncStateSetRequest{Broker: "b"})))
}
