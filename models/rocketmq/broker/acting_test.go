package broker

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// These tests follow BrokerPreOnlineService.prepareForBrokerOnline, prepareForMasterOnline and syncMetadataReverse of RocketMQ 5.3.
// They assume totalReplicas > 1, without which BrokerController.start isolates no broker. The model does not read that setting.

const secondSlave = "broker-a-2"

// acting is theMaster with enableSlaveActingMaster. Its NameServers and slaves are stubs.
type acting struct {
	*cluster
	namesrv *stub // the first of two
	slaves  []*stub
	members []wire.BrokerAddr // what the NameServers list; nil: they respond with an error
	version wire.DataVersion  // of the slaves' tables, in which all offsets are 7
}

func newActing(t *testing.T, slaves ...string) *acting {
	k := &acting{cluster: newCluster(t, options{}), members: []wire.BrokerAddr{}}
	k.namesrv = k.addStub("stub-namesrv-1", wire.NamesrvPort, k.respond)
	cfg := k.cfgs[theMaster]
	cfg.Acting, cfg.Namesrv = &ActingConfig{}, []*sim.Host{k.namesrv.host, k.addStub("stub-namesrv-2", wire.NamesrvPort, k.respond).host}
	for i, name := range slaves {
		k.slaves = append(k.slaves, k.addStub(name, wire.ClientPort, k.respond))
		k.members = append(k.members, wire.BrokerAddr{ID: int64(i + 1), Addr: name})
	}
	return k
}

func (k *acting) respond(m wire.Request) wire.Response {
	switch m.(type) {
	case *wire.MemberGroupRequest:
		if k.members == nil {
			return systemError()
		}
		return &wire.MemberGroupResponse{Addrs: k.members}
	case *wire.AllOffsetsRequest:
		return &wire.AllOffsetsResponse{Version: k.version, Offsets: []wire.GroupOffset{{Group: "cg", Queue: wire.Queue{Topic: "t0"}, Offset: 7}}}
	case *wire.AllDelayOffsetsRequest:
		return &wire.AllDelayOffsetsResponse{Version: k.version, Offsets: []int64{7}}
	}
	return &wire.Answer{}
}

func (k *acting) registered() bool { return len(received[*wire.RegisterBrokerRequest](k.namesrv)) > 0 }

func TestMasterWithoutLivingSlavesGoesOnlineAtOnce(t *testing.T) {
	k := newActing(t)
	k.run(5 * sim.Second)
	require.True(t, k.registered())
	require.Len(t, received[*wire.MemberGroupRequest](k.namesrv), 1)
}

func TestMasterStaysIsolatedWhileAnotherBrokerHasIDZero(t *testing.T) {
	k := newActing(t, firstSlave)
	k.members[0].ID = 0
	k.run(5 * sim.Second)
	require.False(t, k.registered())
}

func TestMasterIsIsolatedUntilANameServerNamesItsGroup(t *testing.T) {
	k := newActing(t)
	k.members = nil
	k.run(10 * sim.Second)
	require.False(t, k.registered())
	require.Empty(t, received[*wire.BrokerHeartbeatRequest](k.namesrv))

	k.members = []wire.BrokerAddr{}
	k.run(2 * sim.Second)
	require.True(t, k.registered())
	k.namesrv.requests = nil
	k.run(3 * sim.Second)
	require.Len(t, received[*wire.BrokerHeartbeatRequest](k.namesrv), 3)
}

func TestReturningMasterWaitsUntilAllLivingSlavesAreConnected(t *testing.T) {
	k := newActing(t, firstSlave, secondSlave)
	k.run(5 * sim.Second)
	for _, s := range k.slaves {
		require.False(t, k.registered())
		told := received[*wire.ExchangeHARequest](s)
		require.NotEmpty(t, told)
		require.Equal(t, theMaster, told[0].Master)
		k.dialHA(s)
		k.run(2 * sim.Second)
	}
	require.True(t, k.registered())
	require.Len(t, received[*wire.AllOffsetsRequest](k.slaves[0]), 1, "although both NameServers have named the slave")
}

func TestReturningMasterTakesTheSlavesOffsetsUnlessItsOwnAreNewer(t *testing.T) {
	// The slave has offset 7 in version 5, and the master offset 3.
	for _, c := range []struct{ masterVersion, offset int64 }{
		{masterVersion: 4, offset: 7},
		{masterVersion: 5, offset: 7},
		{masterVersion: 6, offset: 3},
	} {
		k := newActing(t, firstSlave)
		k.version.Counter = 5
		k.run(5 * sim.Second)
		b, q := k.broker(theMaster), wire.Queue{Topic: "t0"}
		b.offsets.put("cg", q, 3)
		b.delays.offsets[0] = 3
		b.offsets.version.Counter, b.delays.version.Counter = c.masterVersion, c.masterVersion
		k.dialHA(k.slaves[0])
		k.until(2*sim.Second, "registration", k.registered)
		require.Equal(t, c.offset, b.Offset("cg", q))
		require.Equal(t, c.offset, b.delays.offsets[0])
	}
}

func TestUnregisteredBrokerSendsNothingMoreToNameServers(t *testing.T) {
	for _, slaves := range [][]string{nil, {firstSlave}} { // online, and still isolated
		k := newActing(t, slaves...)
		k.run(5 * sim.Second)
		k.shutDownSlowly(theMaster, 3*sim.Second)
		require.IsType(t, &wire.UnregisterBrokerRequest{}, k.namesrv.requests[len(k.namesrv.requests)-1])
	}
}

// Registering at once is mqsim's own simplification. A real slave first asks for its group, and waits for its connection to a
// living master (BrokerPreOnlineService.prepareForSlaveOnline).
func TestSlaveRegistersAtOnceAndWatchesItsGroupForRemoteEscape(t *testing.T) {
	for _, escape := range []bool{false, true} {
		k := newActing(t)
		cfg := k.cfgs[theMaster]
		k.members, cfg.Role, cfg.ID, cfg.Acting.Escape = nil, Slave, 1, escape
		k.run(5 * sim.Second)
		require.True(t, k.registered())
		require.Equal(t, escape, k.broker(theMaster).escape != nil)
	}
}
