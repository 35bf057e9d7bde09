package broker

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/models/kafka/zk"
	"github.com/mqsim/mqsim/sim"
)

// These tests are about calls that keep the address of a peer, or block on it. They follow NodeToControllerRequestThread.doWork,
// TransactionMarkerChannelManager.addTxnMarkersToBrokerQueue and KafkaServer.controlledShutdown of Kafka 3.9.

// others returns the two brokers of three that are not the controller.
func (k *cluster) others() (a, b int32) {
	id := k.controller().cfg.ID
	return id%3 + 1, (id+1)%3 + 1
}

// took runs until a condition holds, and returns how many whole seconds that took.
func (k *cluster) took(what string, cond func() bool) int {
	k.t.Helper()
	from := k.w.Now()
	k.until(5*sim.Minute, what, cond)
	return int((k.w.Now() - from) / sim.Second)
}

func TestChannelKeepsTheControllerUntilARequestFails(t *testing.T) {
	for name, c := range map[string]struct {
		fail  func(*sim.Service)
		first int // seconds until the first request is answered
	}{
		"a frozen controller takes controller.socket.timeout.ms": {func(s *sim.Service) { s.Pause() }, 30},
		"a killed controller refuses the connection at once":     {func(s *sim.Service) { s.Kill() }, 0},
	} {
		t.Run(name, func(t *testing.T) {
			k := newCluster(t, options{brokers: 3})
			k.run(5 * sim.Second)
			old := k.controller().cfg.ID
			id, _ := k.others()
			b := k.broker(id)
			ask := func() int {
				answered := false
				b.alters.send(&wire.AlterPartitionRequest{Broker: id, BrokerEpoch: b.epoch}, func(wire.Response) { answered = true })
				return k.took("response", func() bool { return answered })
			}
			c.fail(k.service(old))
			k.took("new controller", func() bool { return b.meta.controller != old })
			require.Equal(t, c.first, ask(), "the broker knows the new controller, but its channel does not")
			require.Zero(t, ask())
		})
	}
}

func TestMarkerStaysInTheQueueOfTheOldLeader(t *testing.T) {
	k := newCluster(t, options{brokers: 3})
	k.run(5 * sim.Second)
	coordinator := k.controller()
	old, next := k.others()
	k.create("t0", []int32{old, next})
	k.run(sim.Second)
	var written []int64
	mark := func(producer int64) {
		(*txnEnv)(coordinator).Mark(wire.TxnMarker{TopicPartition: t0, ProducerID: producer}, func() { written = append(written, producer) })
		k.run(100 * sim.Millisecond)
	}
	k.service(old).Pause()
	mark(1) // in flight
	mark(2) // queued behind it
	k.took("new leader", func() bool { return coordinator.meta.partition(t0).Leader == next })
	k.run(sim.Second)
	mark(3)
	k.run(sim.Second)
	require.Equal(t, []int64{3}, written)
	k.took("the markers", func() bool { return len(written) == 3 })
}

func TestControlledShutdownWithoutZooKeeper(t *testing.T) {
	stop := func(cache bool) (*cluster, *Broker) {
		k := newCluster(t, options{brokers: 3})
		k.run(5 * sim.Second)
		id, other := k.others()
		k.create("t0", []int32{id, other})
		k.cfgs[id-1].ShutdownUsesCache = cache
		for _, h := range k.ens.Hosts() {
			h.Service(zk.ServiceName).Kill()
		}
		k.run(sim.Second)
		b := k.broker(id)
		k.service(id).Stop()
		return k, b
	}

	k, b := stop(true)
	require.Equal(t, 3*(30+5), k.took("shutdown", func() bool { return b.phase == closing }), "three requests to a controller that is blocked")

	k, b = stop(false)
	k.run(5 * sim.Minute)
	require.Equal(t, relieving, b.phase, "before 3.0 the lookup of the controller blocks")
}
