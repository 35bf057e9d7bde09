package controller

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/models/kafka/zk"
)

// These tests follow KafkaController (processBrokerChange, tryProcessAlterPartition, doControlledShutdown),
// ZkPartitionStateMachine.doElectLeaderForPartitions and ZkReplicaStateMachine.doRemoveReplicasFromIsr of Kafka 3.9.

type ids = []int32

// withZero has the brokers 0 to 3 and 9, and the partition on these replicas.
func withZero(t *testing.T, rules Rules, replicas ...int32) *rig {
	r := newRig(t, 9, rules)
	r.up(0, 1, 2, 3, 9)
	r.c.Startup()
	r.pump()
	r.create("t0", replicas)
	r.sent, r.events = nil, nil
	return r
}

// sentOf returns and forgets the requests that contain a text.
func (r *rig) sentOf(text string) (out []string) {
	for _, line := range r.sent {
		if strings.Contains(line, text) {
			out = append(out, line)
		}
	}
	r.sent = nil
	return out
}

// overtake lets another controller take over, without this one's knowledge.
func (r *rig) overtake() {
	r.s.apply(zk.SetDataOp(pathControllerEpoch, encodeEpoch(2), zk.AnyVersion))
	r.s.nodes[pathController].data = encodeController(1)
}

// rewrite changes the state in ZooKeeper behind the controller's back.
func (r *rig) rewrite(s leaderISR) {
	r.s.apply(zk.SetDataOp(statePath(t0), encodeState(&s), zk.AnyVersion))
}

// step answers one request to ZooKeeper or fires one watch, and reports whether there was any.
func (r *rig) step() bool {
	switch s := r.s; {
	case len(s.queue) > 0:
		f := s.queue[0]
		s.queue = s.queue[1:]
		f()
	case len(s.fire) > 0:
		e := s.fire[0]
		s.fire = s.fire[1:]
		r.c.Watch(e)
	default:
		return false
	}
	return true
}

func (r *rig) epochOf(broker int32) int64 {
	if n := r.s.nodes[BrokerPath(broker)]; n != nil {
		return n.czxid
	}
	return 0
}

func (r *rig) propose(broker int32, epoch int64, q wire.AlterPart) (out wire.Error) {
	r.c.AlterPartition(&wire.AlterPartitionRequest{Broker: broker, BrokerEpoch: epoch, Parts: []wire.AlterPart{q}}, func(m *wire.AlterPartitionResponse) {
		out = m.Err
		if out == wire.None {
			out = m.Parts[0].Err
		}
	})
	r.pump()
	return out
}

func (r *rig) shutDown(broker int32, epoch int64) (out *wire.ControlledShutdownResponse) {
	r.c.ControlledShutdown(&wire.ControlledShutdownRequest{Broker: broker, BrokerEpoch: epoch}, func(m *wire.ControlledShutdownResponse) { out = m })
	r.pump()
	return out
}

// unplaced adds a partition whose only replicas are dead, so that it has no state.
func (r *rig) unplaced(replicas ...int32) wire.TopicPartition {
	p := &partition{tp: wire.TopicPartition{Topic: "t1"}, replicas: replicas, state: stateNew}
	r.c.parts[p.tp], r.c.order = p, append(r.c.order, p)
	return p.tp
}

func TestRequestsNeedTheActiveControllerAndTheLiveIncarnation(t *testing.T) {
	r := withZero(t, Rules{}, 0, 1)
	q := wire.AlterPart{TopicPartition: t0, ISR: ids{0}}
	require.Equal(t, wire.StaleBrokerEpoch, r.propose(7, 0, q))
	require.Equal(t, wire.StaleBrokerEpoch, r.propose(0, r.epochOf(0)-1, q))
	require.Equal(t, wire.BrokerNotAvailable, r.shutDown(7, 0).Err)
	require.Equal(t, wire.StaleBrokerEpoch, r.shutDown(0, r.epochOf(0)-1).Err)
	r.want("leader 0 epoch 0 ISR 0,1 v0")
	r.overtake()
	require.Equal(t, wire.NotController, r.propose(0, r.epochOf(0), q), "its write is fenced")
	require.False(t, r.c.IsActive())
	require.Equal(t, wire.NotController, r.propose(0, r.epochOf(0), q))
	require.Equal(t, wire.StaleControllerEpoch, r.shutDown(0, r.epochOf(0)).Err)
}

func TestAlterPartitionNeedsAKnownState(t *testing.T) {
	r := withZero(t, Rules{}, 0, 1)
	for _, c := range []struct {
		from int32
		q    wire.AlterPart
		want wire.Error
	}{
		{from: 0, q: wire.AlterPart{}, want: wire.UnknownTopicOrPartition},
		{from: 0, q: wire.AlterPart{TopicPartition: r.unplaced(7)}, want: wire.UnknownTopicOrPartition},
		{from: 0, q: wire.AlterPart{TopicPartition: t0, ISR: ids{0}, PartitionEpoch: 1}, want: wire.NotController},
		{from: 0, q: wire.AlterPart{TopicPartition: t0, ISR: ids{0}, Recovering: true}, want: wire.InvalidRequest},
		{from: 1, q: wire.AlterPart{TopicPartition: t0, ISR: ids{0, 1}, PartitionEpoch: -1}, want: wire.InvalidUpdateVersion},
	} {
		require.Equal(t, c.want, r.propose(c.from, r.epochOf(c.from), c.q), "%+v", c)
	}
}

func TestUncleanLeaderRecoversAloneSince32(t *testing.T) {
	for _, old := range []bool{true, false} {
		r := withZero(t, Rules{NoRecoveryState: old}, 0, 1, 2)
		now := &r.c.parts[t0].now
		r.down(1)
		r.down(0)
		require.False(t, now.Recovering)
		r.down(2)
		r.unclean = true
		r.up(1)
		r.unclean = false
		r.down(1)
		r.up(0, 1) // a clean election does not end the recovery
		require.Equal(t, !old, now.Recovering)
		if old {
			continue
		}
		ask := func(recovering bool, isr ...int32) wire.Error {
			return r.propose(1, r.epochOf(1), wire.AlterPart{TopicPartition: t0, LeaderEpoch: now.LeaderEpoch, PartitionEpoch: now.version,
				ISR: isr, Recovering: recovering})
		}
		require.Equal(t, wire.InvalidRequest, ask(true, 1, 0))
		require.Equal(t, wire.None, ask(false, 1))
		require.False(t, now.Recovering)
	}
}

func TestWhomEachKindOfElectionChooses(t *testing.T) {
	r := withZero(t, Rules{}, 0)
	r.c.shuttingDown = ids{3}
	for _, c := range []struct {
		s             strategy
		replicas, isr ids
		want          ids
	}{ // broker 7 is dead, and broker 3 is shutting down
		{s: preferredReplica, replicas: ids{7, 1}, isr: ids{7, 1}, want: nil},
		{s: preferredReplica, replicas: ids{0, 1}, isr: ids{1}, want: nil},
		{s: reassigned, replicas: ids{7, 0, 1}, isr: ids{7, 1}, want: ids{1}},
		{s: controlledShutdown, replicas: ids{3, 7, 0, 1}, isr: ids{3, 7, 1}, want: ids{1}},
		{s: uncleanOnce, replicas: ids{7, 0}, isr: ids{7}, want: ids{0}},
	} {
		var got ids
		if ch, ok := r.c.choose(c.s, &partition{tp: t0, replicas: c.replicas}, &leaderISR{ISR: c.isr}); ok {
			got = ids{ch.leader}
		}
		require.Equal(t, c.want, got, "%+v", c)
	}
}

func TestStateOfALaterControllerIsNotElectedOver(t *testing.T) {
	r := withZero(t, Rules{}, 0, 1)
	r.rewrite(leaderISR{Leader: 1, ISR: ids{0, 1}, ControllerEpoch: 2})
	r.c.put(func(done func()) { r.c.electAll(r.c.order, preferredReplica, nil, done) })
	r.pump()
	r.want("leader 1 epoch 0 ISR 0,1 v1")
}

func TestFencedWriteMakesTheControllerResign(t *testing.T) {
	for _, write := range []func(*rig, func()){
		func(r *rig, done func()) { r.c.electAll(r.c.order, preferredReplica, nil, done) },
		func(r *rig, done func()) { r.c.removeFromISR(1, r.c.order, done) },
		func(r *rig, done func()) { r.unplaced(1); r.c.electOffline(done) },
	} {
		r := withZero(t, Rules{}, 0, 1)
		r.overtake()
		r.c.put(func(done func()) { write(r, done) })
		r.pump()
		require.False(t, r.c.IsActive())
	}
}

func TestRemovalFromTheISRIsRetriedAfterAConflict(t *testing.T) {
	r := withZero(t, Rules{Serial: true}, 0, 1, 2)
	r.c.put(func(done func()) { r.c.removeFromISR(2, r.c.order, done) })
	r.step()
	r.rewrite(leaderISR{Leader: 0, ISR: ids{0, 2}, ControllerEpoch: 1})
	r.pump()
	r.want("leader 0 epoch 1 ISR 0 v2")
}

func TestControllerBefore11AsksZooKeeperOneRequestAtATime(t *testing.T) {
	r := withZero(t, Rules{Serial: true}, 0, 1)
	r.s.apply(zk.DeleteOp(BrokerPath(0), zk.AnyVersion))
	for r.step() {
		require.LessOrEqual(t, len(r.s.queue), 1)
	}
	r.want("leader 1 epoch 1 ISR 1 v1")
}

// A session can expire between any two answers of ZooKeeper.
func TestControllerThatResignsMidwayElectsAndSendsNothingMore(t *testing.T) {
	for _, event := range []func(*rig){
		func(r *rig) { r.s.apply(zk.DeleteOp(BrokerPath(0), zk.AnyVersion)) },
		func(r *rig) { r.s.apply(zk.CreateOp(BrokerPath(5), EncodeBroker("broker-5", 0), zk.Ephemeral)) },
		func(r *rig) {
			r.c.ControlledShutdown(&wire.ControlledShutdownRequest{BrokerEpoch: r.epochOf(0)}, func(*wire.ControlledShutdownResponse) {})
		},
	} {
		for steps, more := 0, true; more; steps++ {
			r := withZero(t, Rules{}, 0, 1, 2)
			r.create("t2", ids{1, 0})
			event(r)
			for range steps {
				more = r.step()
			}
			r.c.activeID = -1
			r.c.resign()
			r.step() // a write that is under way may still be applied
			before := r.state()
			r.sent = nil
			r.pump()
			require.Equal(t, before, r.state(), "after %d steps", steps)
			require.Empty(t, r.sentOf("StopReplica"), "after %d steps", steps)
			require.Empty(t, r.c.live, "after %d steps", steps)
		}
	}
}

func TestLiveBrokersAreTheReadableRegistrationsInOrder(t *testing.T) {
	r := withZero(t, Rules{}, 0)
	r.s.apply(zk.CreateOp(pathIDs+"/x", EncodeBroker("x", 0), zk.Ephemeral))
	r.up(10, 5)
	require.Equal(t, ids{0, 1, 2, 3, 5, 9, 10}, r.c.liveOrShuttingDown())
	var read ids
	r.c.readBrokers([]string{"10", "9", "7", "x", "2"}, func(list []liveBroker) {
		for _, b := range list {
			read = append(read, b.node.ID)
		}
	})
	r.pump()
	require.Equal(t, ids{2, 9, 10}, read)
}

func TestNewBrokerIsAnnouncedAndGetsAllMetadata(t *testing.T) {
	r := withZero(t, Rules{}, 0)
	r.unplaced(7)
	r.down(1, 2, 3)
	r.sent = nil
	r.up(5)
	require.Equal(t, []string{"0: UpdateMetadata 0 partitions, 3 live", "9: UpdateMetadata 0 partitions, 3 live",
		"5: UpdateMetadata 1 partitions, 3 live"}, r.sent)
	require.Equal(t, t0, r.keep[len(r.keep)-1].(*wire.UpdateMetadataRequest).Parts[0].TopicPartition)
}

func TestOnlyLiveReplicasHearOfAnElection(t *testing.T) {
	r := withZero(t, Rules{}, 1, 0)
	r.down(1)
	require.Equal(t, []string{"0: LeaderAndIsr t0 leader 0 epoch 1 ISR 0", "0: LeaderAndIsr t0 leader 0 epoch 1 ISR 0"}, r.sentOf("LeaderAndIsr"))
	r.events = nil
	r.down(0)
	require.Equal(t, []string{"broker-dead", "leader-lost"}, r.events)
	require.Empty(t, r.sentOf("UpdateMetadata 0 partitions"), "the partition's own update names the live brokers")
}

func TestLeaderIsLostOnceAndOnlyIfNobodyLeads(t *testing.T) {
	r := withZero(t, Rules{}, 0, 1, 2)
	remove := func(id int32) {
		r.c.put(func(done func()) { r.c.removeFromISR(id, r.c.order, done) })
		r.pump()
	}
	remove(2)
	remove(0)
	remove(1)
	require.Equal(t, []string{"isr-shrink", "isr-shrink", "leader-lost"}, r.events)
}

func TestOfflineReplicaOfALiveBrokerIsStopped(t *testing.T) {
	r := withZero(t, Rules{}, 1, 0, 2)
	r.unplaced(0)
	r.c.put(func(done func()) { r.c.replicasOffline(ids{0}, done) })
	r.pump()
	require.Equal(t, []string{"0: StopReplica 1"}, r.sentOf("StopReplica"))
	require.Equal(t, t0, r.keep[len(r.keep)-1].(*wire.StopReplicaRequest).Parts[0].TopicPartition)
	r.down(2)
	require.Empty(t, r.sentOf("StopReplica"))
}

func TestControlledShutdownWaitsOnlyForReplicatedPartitionsThatItCannotMove(t *testing.T) {
	r := withZero(t, Rules{}, 0, 1)
	r.create("single", ids{0}, ids{2})
	r.create("followed", ids{2, 0}, ids{2, 3})
	r.down(1)
	r.unplaced(0, 7)
	r.sent = nil
	require.Equal(t, []wire.TopicPartition{t0}, r.shutDown(0, r.epochOf(0)).Remaining)
	require.Equal(t, []string{"0: StopReplica 1"}, r.sentOf("StopReplica"))
}

func TestBrokerThatIsNotTheControllerIgnoresChangesOfBrokers(t *testing.T) {
	r := withZero(t, Rules{}, 0, 1)
	r.c.Expired()
	r.pump()
	r.c.put(r.c.brokerChange)
	require.Empty(t, r.s.queue)
}

func TestUnreadableListOfBrokersKillsNobody(t *testing.T) {
	r := withZero(t, Rules{}, 0, 1)
	r.c.zk = failing{r.s}
	r.down(0)
	require.Len(t, r.c.live, 5)
}

type failing struct{ *store }

func (failing) Retry(_ zk.Request, done func(zk.Response)) { done(zk.Response{Code: zk.NoNode}) }

func TestRecoveringLeaderMayReplaceItsISRWithItself(t *testing.T) {
	r := withZero(t, Rules{}, 0, 1)
	r.c.parts[t0].now.Recovering = true
	require.Equal(t, wire.None, r.propose(0, r.epochOf(0), wire.AlterPart{TopicPartition: t0, ISR: ids{0}, Recovering: true}))
}

func TestReturningReplicaIsToldItsRole(t *testing.T) {
	r := withZero(t, Rules{}, 0, 1)
	r.down(1)
	r.sent = nil
	r.up(1)
	require.Equal(t, []string{"1: LeaderAndIsr t0 leader 0 epoch 1 ISR 0"}, r.sentOf("LeaderAndIsr"))
}

func TestControlledShutdownLeavesUnreplicatedPartitionsAlone(t *testing.T) {
	r := withZero(t, Rules{}, 0)
	r.down(0)
	r.c.live = append([]liveBroker{{}}, r.c.live...) // registered, but not elected yet
	r.unplaced(1, 0)
	r.sent = nil
	r.shutDown(0, 0)
	require.Empty(t, r.sent)
}

func TestPartitionWithoutAStateIsNotElected(t *testing.T) {
	r := withZero(t, Rules{}, 0)
	r.unclean = true
	failed := 0
	p := r.c.parts[r.unplaced(1)]
	r.c.put(func(done func()) {
		r.c.electAll([]*partition{p}, offlinePartition, func(*partition) { failed++ }, done)
	})
	r.pump()
	require.Equal(t, 1, failed)
}

func TestControlledShutdownLeavesPartitionsWithoutAStateAlone(t *testing.T) {
	r := withZero(t, Rules{}, 0)
	r.unplaced(1, 7)
	require.Equal(t, wire.None, r.shutDown(1, r.epochOf(1)).Err)
	require.Empty(t, r.sent)
}

func TestBrokerThatIsNamedAsControllerButHasNotTakenOverDoesNothing(t *testing.T) {
	r := newRig(t, 9, Rules{})
	r.up(0, 9)
	r.s.apply(zk.CreateOp(pathController, encodeController(9), zk.Ephemeral)) // by an earlier session
	r.c.Startup()
	r.pump()
	require.Equal(t, wire.NotController, r.propose(0, r.epochOf(0), wire.AlterPart{TopicPartition: t0}))
	require.Equal(t, wire.StaleControllerEpoch, r.shutDown(0, r.epochOf(0)).Err)
	r.c.put(r.c.brokerChange)
	require.Empty(t, r.s.queue)
}

// register and unregister change the live brokers without giving the controller time to notice.
func (r *rig) register(id int32) {
	r.s.zxid++
	r.s.apply(zk.CreateOp(BrokerPath(id), EncodeBroker("broker", 0), zk.Ephemeral))
}

func (r *rig) unregister(id int32) { r.s.apply(zk.DeleteOp(BrokerPath(id), zk.AnyVersion)) }

func TestOnlyANewRegistrationOfALiveBrokerIsABounce(t *testing.T) {
	r := withZero(t, Rules{}, 0, 1)
	r.down(1)
	r.up(1)
	require.NotContains(t, r.probes, "kafka-broker-bounced")
	r.unregister(1)
	r.up(1)
	require.Contains(t, r.probes, "kafka-broker-bounced")
}

func TestFencedControllerAbandonsTheRestOfAChangeOfBrokers(t *testing.T) {
	for name, change := range map[string]func(*rig){ //mqsim:unordered each on its own
		"the return of a bounced broker":    func(r *rig) { r.unregister(0); r.register(0) },
		"a death after an arrival":          func(r *rig) { r.register(1); r.unregister(2) },
		"an election after a new partition": func(r *rig) { r.unplaced(1); r.register(1) },
	} {
		r := withZero(t, Rules{}, 1)
		r.create("t2", ids{0, 2})
		r.down(1)
		r.overtake()
		change(r)
		for r.c.IsActive() {
			require.True(t, r.step(), name)
		}
		require.Equal(t, "controller-resigned", r.events[len(r.events)-1], name)
		require.Empty(t, r.s.queue, name)
		require.Empty(t, r.c.live, name)
	}
}

func TestElectionIsReportedAsUncleanOnlyIfTheLeaderWasNotInTheISR(t *testing.T) {
	r := withZero(t, Rules{}, 0, 1, 2)
	r.unclean = true
	r.down(2)
	r.down(0)
	require.Contains(t, r.details[len(r.details)-1], "ISR 1, offline partition")
	r.down(1)
	r.up(2)
	require.Contains(t, r.details[len(r.details)-1], "ISR 2, unclean")
}

type expiredSession struct{}

func (expiredSession) Retry(_ zk.Request, done func(zk.Response)) {
	done(zk.Response{Code: zk.SessionExpired})
}

func TestChangeOfTheISRFailsWhenTheSessionHasExpired(t *testing.T) {
	r := withZero(t, Rules{}, 0, 1)
	r.c.zk = expiredSession{}
	require.Equal(t, wire.UnknownServerError, r.propose(0, r.epochOf(0), wire.AlterPart{TopicPartition: t0, ISR: ids{0}}))
	require.Equal(t, ids{0, 1}, r.c.parts[t0].now.ISR)
}

// KafkaController.removeReplicaFromIsr: only a newer controller's state is left alone, and only before the guard of 2.1.
func TestReplicaLeavesTheISRUnlessASuccessorWroteIt(t *testing.T) {
	r := withZero(t, Rules{Unguarded: true}, 0, 1)
	r.down(1)
	r.want("leader 0 epoch 1 ISR 0 v1")

	r = withZero(t, Rules{}, 0, 1)
	r.overtake()
	r.rewrite(leaderISR{Leader: 0, LeaderEpoch: 1, ISR: ids{0, 1}, ControllerEpoch: 2})
	r.down(1)
	require.False(t, r.c.IsActive(), "its write is fenced, so it resigns")
}
