package broker

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rocketmq/namesrv"
	"github.com/mqsim/mqsim/sim"
)

// These tests follow BrokerOuterAPI.registerBrokerAll and unregisterBrokerAll of RocketMQ 5.3, and BrokerController.doRegisterBrokerAll of 4.9.

func TestSilentNameServerDelaysUnregistrationFromTheNext(t *testing.T) {
	k := newCluster(t, options{})
	k.settled()
	k.run(sim.Second)
	second := k.ns[1].Service(namesrv.ServiceName).Program().(*namesrv.Server)
	k.ns[0].Service(namesrv.ServiceName).Pause()
	k.cfgs["broker-a-0"].UnregistersFirst = true
	k.hosts["broker-a-0"].Service(server).Stop()
	k.run(2 * sim.Second)
	require.Equal(t, "broker-a-0", second.Master("a"))
	k.run(2 * sim.Second)
	require.Empty(t, second.Master("a"))
}

func TestSlaveLearnsItsMasterWhenEveryNameServerHasAnswered(t *testing.T) {
	k := newCluster(t, options{slaves: 1})
	k.settled()
	slave := k.broker("broker-a-1")
	k.ns[0].Service(namesrv.ServiceName).Pause()
	slave.masterAt = ""
	slave.register()
	k.run(sim.Second)
	require.Empty(t, slave.masterAt)
	k.ns[0].Service(namesrv.ServiceName).Resume()
	k.run(sim.Second)
	require.Equal(t, "broker-a-0", slave.masterAt)
}
