package quorum

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/kafka/metadata"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// These tests follow ClusterControlManager.registerBroker, BrokerHeartbeatManager.calculateNextBrokerState and
// ReplicationControlManager.maybeFenceOneStaleBroker of Kafka 3.9. Periodic fencing follows QuorumController.registerMaybeFenceStaleBroker of 4.3.

func answer[R wire.Response](b *bench, m wire.Request) (out R) {
	b.ask(m, func(r wire.Response) { out = r.(R) })
	return out
}

func (b *bench) heartbeat(m wire.BrokerHeartbeatRequest) *wire.BrokerHeartbeatResponse {
	return answer[*wire.BrokerHeartbeatResponse](b, &m)
}

func (b *bench) fenced() (ids []int32) {
	for _, broker := range b.c.img.Brokers {
		if broker.Fenced {
			ids = append(ids, broker.ID)
		}
	}
	return ids
}

func (b *bench) armed(kind uint16) (n int) {
	for _, t := range b.timers {
		if t.kind == kind {
			n++
		}
	}
	return n
}

func TestOnlyTheActiveControllerAnswers(t *testing.T) {
	b := newBench(t, nil)
	b.c.Renounce()
	require.Equal(t, wire.NotController, b.register(1, 1, -1).Err)
	require.Equal(t, wire.NotController, b.heartbeat(wire.BrokerHeartbeatRequest{Broker: 1}).Err)
	require.Equal(t, wire.NotController, answer[*wire.ElectLeadersResponse](b, &wire.ElectLeadersRequest{All: true}).Err)
}

func TestOnlyTheRegisteredIncarnationIsHeard(t *testing.T) {
	b := newBench(t, nil)
	require.Equal(t, wire.StaleBrokerEpoch, b.heartbeat(wire.BrokerHeartbeatRequest{Broker: 9}).Err)
	require.Equal(t, wire.StaleBrokerEpoch, b.heartbeat(wire.BrokerHeartbeatRequest{Broker: 1, BrokerEpoch: 99}).Err)
	require.Equal(t, wire.StaleBrokerEpoch, answer[*wire.AlterPartitionResponse](b, &wire.AlterPartitionRequest{Broker: 9}).Err)
	require.False(t, b.c.active(9))
}

func TestNewIncarnationRegistersWhenTheSessionIsOverAndLosesItsPlaces(t *testing.T) {
	b := newBench(t, nil)
	require.Equal(t, wire.None, b.register(2, 2, -1).Err, "the same incarnation may always register")
	b.now += b.c.set.Session // without timers, so nobody is fenced yet
	require.Equal(t, wire.DuplicateBrokerRegistration, b.register(1, 99, -1).Err)
	b.now++
	require.Equal(t, wire.None, b.register(1, 99, -1).Err)
	require.Equal(t, []int32{2, 3}, b.part().ISR)
	require.Equal(t, int32(3), b.part().Leader)
}

func TestBrokerIsUnfencedWhenItHasReadItsRegistrationAndWantsTo(t *testing.T) {
	b := newBench(t, nil)
	epoch := b.register(4, 4, -1).BrokerEpoch
	for _, c := range []struct {
		behind                      int64
		fence, stop                 bool
		caughtUp, fenced, shouldEnd bool
	}{
		{behind: 1, fence: false, stop: false, caughtUp: false, fenced: true, shouldEnd: false},
		{behind: 0, fence: true, stop: false, caughtUp: true, fenced: true, shouldEnd: false},
		{behind: 0, fence: false, stop: true, caughtUp: true, fenced: true, shouldEnd: true},
	} {
		r := b.heartbeat(wire.BrokerHeartbeatRequest{Broker: 4, BrokerEpoch: epoch, MetadataOffset: epoch - c.behind, WantFence: c.fence, WantShutDown: c.stop})
		require.Equal(t, []bool{c.caughtUp, c.fenced, c.shouldEnd}, []bool{r.CaughtUp, r.Fenced, r.ShouldStop}, "%+v", c)
	}
	require.Equal(t, epoch+1, b.next, "a fenced broker is not fenced again")
}

func TestBrokerStopsAtOnceIfItLeadsNothingOrAsksToBeFenced(t *testing.T) {
	b := newBench(t, nil)
	require.True(t, b.beat(3, false, true).ShouldStop)
	require.False(t, b.beat(2, true, false).ShouldStop)
	require.True(t, b.beat(1, true, true).ShouldStop)
}

func TestControlledShutdownWaitsOnlyForItsOwnRecords(t *testing.T) {
	b := newBench(t, nil)
	b.beat(1, false, true)
	known := b.next - 1
	b.c.write([]metadata.Record{&metadata.NoOp{}}, nil)
	require.False(t, b.beat(1, false, true).ShouldStop)
	for _, id := range []int32{2, 3} {
		b.heartbeat(wire.BrokerHeartbeatRequest{Broker: id, BrokerEpoch: b.c.img.Broker(id).Epoch, MetadataOffset: known})
	}
	b.part().Leader = 1
	require.False(t, b.beat(1, false, true).ShouldStop, "it leads again")
	b.part().Leader = 2
	require.True(t, b.beat(1, false, true).ShouldStop)
}

func TestEachSessionEndsOnTimeWithOneTimer(t *testing.T) {
	b := newBench(t, nil)
	for _, id := range []int32{3, 1, 2} {
		b.wait(sim.Second)
		b.beat(id, false, false)
	}
	require.Equal(t, 1, b.armed(timerFence))
	b.wait(7 * sim.Second)
	require.Empty(t, b.fenced())
	b.wait(1)
	require.Equal(t, []int32{3}, b.fenced())
	require.Equal(t, 1, b.armed(timerFence))
}

func TestStaleBrokersAreFencedOldestFirst(t *testing.T) {
	for seed := range uint64(4) {
		b := newBench(t, nil)
		b.rnd = sim.NewRand(seed, "bench")
		b.now++
		b.beat(1, false, false)
		b.now += sim.Minute
		for _, want := range [][]int32{{2}, {2, 3}, {1, 2, 3}} {
			b.c.fenceStale()
			require.Equal(t, want, b.fenced())
		}
	}
}

func TestTimerIsArmedForTheOldestContact(t *testing.T) {
	b := newBench(t, nil)
	b.now, b.timers, b.c.armed = sim.Second, nil, 0
	b.beat(3, false, false)
	require.Equal(t, b.c.set.Session+1, b.timers[0].at)
}

func TestPeriodicFencingHasOneTimerAndFencesAllStaleBrokers(t *testing.T) {
	b := newBench(t, func(s *Settings) { s.FencePeriodic = true })
	require.Equal(t, 1, b.armed(timerFence))
	b.timers, b.now = nil, b.c.set.Session
	b.c.fenceStale()
	require.Empty(t, b.fenced(), "a session lasts to its last instant")
	b.wait(b.c.set.Session / 8)
	require.Equal(t, []int32{1, 2, 3}, b.fenced())
	require.Equal(t, []timer{{b.now + b.c.set.Session/8, timerFence, b.c.term}}, b.timers[len(b.timers)-1:])
}

func TestWithoutEligibleLeaderReplicasItDoesNotMatterHowABrokerStopped(t *testing.T) {
	restarted := func(clean bool) metadata.State {
		b := newBench(t, nil)
		for _, id := range []int32{2, 3, 1} {
			b.beat(id, true, false)
		}
		b.beat(2, false, false)
		b.c.topics["t0"] = TopicSettings{Unclean: true} // any new look at the partition would elect broker 2
		previous := int64(-1)
		if clean {
			previous = b.c.img.Broker(1).Epoch
		}
		require.Equal(t, wire.None, b.register(1, 99, previous).Err)
		return *b.part()
	}
	require.Equal(t, restarted(true), restarted(false))
}

// Since 4.0, BrokerHeartbeatTracker keeps the session of a broker that is fenced.
func TestSessionOutlastsFencingSince40(t *testing.T) {
	for outlasts, want := range map[bool]wire.Error{false: wire.None, true: wire.DuplicateBrokerRegistration} {
		b := newBench(t, func(s *Settings) { s.SessionOutlastsFencing = outlasts })
		b.beat(3, true, false)
		require.Equal(t, want, b.register(3, 99, -1).Err)
	}
}

func TestBrokenRuleNoFailoverElectsOnlyTheFirstReplica(t *testing.T) {
	b := newBench(t, func(s *Settings) { s.NoFailover = true })
	b.beat(3, true, false)
	require.EqualValues(t, 1, b.part().Leader)
	b.beat(1, true, false)
	require.Negative(t, b.part().Leader)
}
