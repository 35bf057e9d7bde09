package replica

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// These tests follow Partition (maybeShrinkIsr, maybeExpandIsr, maybeIncrementLeaderHW, handleAlterPartitionUpdate) and
// Replica.updateFetchStateOrThrow and resetReplicaState of Kafka 3.9.
// The ISR is checked every 15 s, and replica.lag.time.max.ms is 30 s.

func TestFollowerThatReachesTheEndOfItsPreviousFetchStaysInSync(t *testing.T) {
	for behind, want := range [][]string{nil, {"t0-0 ISR 1"}} {
		d := leading(t, Rules{}, 1, 0)
		d.write(1)
		f := d.client(0).fetch(0)
		for range 50 {
			previous := d.p().LEO()
			d.write(1)
			d.pass(sim.Second)
			f.fetch(previous - int64(behind))
		}
		d.said("controller", want...)
	}
}

func TestFollowerIsCaughtUpAsOfItsLastFetchAtTheLogEnd(t *testing.T) {
	d := leading(t, Rules{}, 1, 0)
	d.write(1)
	d.pass(20 * sim.Second)
	d.client(0).fetch(1)
	d.write(1)
	d.pass(25 * sim.Second)
	d.said("controller")
	d.pass(15 * sim.Second)
	d.said("controller", "t0-0 ISR 1")
}

func TestThrottledFetchesOfALaggingFollowerDoNotMakeItCaughtUp(t *testing.T) {
	d := leading(t, Rules{}, 1, 0)
	f := d.client(0).fetch(0)
	d.write(1)
	for range 5 {
		d.pass(10 * sim.Second)
		f.fetch()
	}
	d.said("controller", "t0-0 ISR 1")
}

func TestNewLeaderKnowsNothingOfItsFollowers(t *testing.T) {
	d := leading(t, Rules{}, 1, 0)
	d.client(0).fetch(0)
	d.tell(state(0, 2, 2))
	d.tell(state(0, 1, 3, 1, 0))
	require.True(t, d.p().Unheard(0))
}

func TestNewEpochOfTheSameLeaderGivesTheISRAFreshStart(t *testing.T) {
	d := leading(t, Rules{}, 1, 0)
	d.write(1)
	d.client(0).fetch(0)
	d.pass(20 * sim.Second)
	d.tell(state(0, 1, 2, 1, 0))
	require.False(t, d.p().Unheard(0))
	d.write(1)
	d.pass(sim.Second)
	d.client(2).fetch(0)
	require.Zero(t, d.p().Lag(2), "a follower outside the ISR has not been caught up in this epoch")
	d.client(0).fetch(1)
	require.Equal(t, sim.Second, d.p().Lag(0))
}

func TestChangeOfTheISRKeepsWhatIsKnownOfFollowers(t *testing.T) {
	d := leading(t, Rules{}, 1, 0, 2)
	d.write(2)
	slow, fast := d.client(0).fetch(0), d.client(2).fetch(0)
	d.pass(10 * sim.Second)
	d.change(1, 0, 2)
	require.Equal(t, 10*sim.Second, d.p().Lag(0))
	fast.fetch(2)
	require.Zero(t, d.p().HW())
	slow.fetch(1)
	require.Equal(t, int64(1), d.p().HW())
}

func TestHighWatermarkWaitsForTheFollowerThatJoinsAndForNoOther(t *testing.T) {
	d := leading(t, Rules{HWByISROnly: true}, 1)
	other := d.client(2)
	d.client(0).fetch(0)
	other.fetch(0)
	d.write(2)
	require.Zero(t, d.p().HW())
	d.client(0).fetch(2)
	require.Equal(t, int64(2), d.p().HW())

	d = leading(t, Rules{}, 1)
	d.write(1)
	require.Equal(t, int64(1), d.p().HW(), "broker 0 is not joining")
}

func TestCheckerLearnsWhenOnlyTheLeaderHasWhatIsCommitted(t *testing.T) {
	for _, c := range []struct {
		isr, replicas []int32
		want          bool
	}{
		{isr: []int32{1}, replicas: []int32{1, 0}, want: true},
		{isr: []int32{1}, replicas: []int32{1}, want: false},
		{isr: []int32{1, 0}, replicas: []int32{1, 0}, want: false},
	} {
		d, st := newDesk(t, Rules{}), state(0, 1, 1, c.isr...)
		st.Replicas = c.replicas
		d.tell(st)
		d.write(1)
		d.client(0).fetch(1)
		require.Equal(t, c.want, d.facts.leaderOnly)
	}
}

func TestOnlyMembersOfTheISRLeaveIt(t *testing.T) {
	d := leading(t, Rules{}, 1, 0)
	f := d.client(0).fetch(0)
	for range 3 {
		d.pass(15 * sim.Second)
		f.fetch()
	}
	d.said("controller")
}

// commit answers the AlterPartition request; edit changes each result.
func (d *desk) commit(edit func(*wire.AlterResult)) {
	resp := &wire.AlterPartitionResponse{}
	for _, p := range d.alter.Parts {
		r := wire.AlterResult{TopicPartition: p.TopicPartition, LeaderEpoch: p.LeaderEpoch, ISR: p.ISR, PartitionEpoch: p.PartitionEpoch + 1}
		edit(&r)
		resp.Parts = append(resp.Parts, r)
	}
	d.m.AlterPartitionDone(resp)
}

func asAsked(*wire.AlterResult) {}

func TestAnswerToAnOutdatedProposalIsIgnored(t *testing.T) {
	for _, c := range []struct {
		name    string
		between func(*desk)
		edit    func(*wire.AlterResult)
		want    []int32
	}{
		{"newer metadata came", func(d *desk) { d.change(1) }, asAsked, []int32{1}},
		{"another leader epoch", func(*desk) {}, func(r *wire.AlterResult) { r.LeaderEpoch++ }, []int32{1}},
		{"an older partition epoch", func(*desk) {}, func(r *wire.AlterResult) { r.PartitionEpoch -= 2 }, []int32{1}},
		{"the same partition epoch", func(*desk) {}, func(r *wire.AlterResult) { r.PartitionEpoch-- }, []int32{1, 0}},
	} {
		d := leading(t, Rules{}, 1)
		d.client(0).fetch(0)
		c.between(d)
		d.commit(c.edit)
		require.Equal(t, c.want, d.p().ISR(), c.name)
	}
}

// Partition.handleAlterPartitionError neither repeats nor withdraws the proposal.
func TestFencedProposalStaysPendingUntilNewerMetadata(t *testing.T) {
	d := leading(t, Rules{}, 1)
	f := d.client(0).fetch(0)
	d.commit(func(r *wire.AlterResult) { r.Err = wire.FencedLeaderEpoch })
	f.fetch()
	d.said("controller", "t0-0 ISR 1,0")
	require.True(t, d.p().ChangingISR())
	d.tell(state(0, 1, 2, 1))
	require.False(t, d.p().ChangingISR())
}

func TestOneAlterPartitionIsUnderWayAndTheNextGroupsItsTopics(t *testing.T) {
	d := leading(t, Rules{}, 1)
	d.client(0).fetch(0)
	for i, topic := range []string{"a", "b", "c", "b", "a"} {
		st := state(int32(i), 1, 1, 1)
		st.Topic = topic
		d.tell(st)
		p := d.m.Partition(st.TopicPartition)
		p.propose(isrChange{kind: expanding, isr: []int32{1, 2}, replica: 2})
	}
	d.said("controller", "t0-0 ISR 1,0")
	d.commit(asAsked)
	d.said("controller", "a-0 ISR 1,2", "a-4 ISR 1,2", "b-1 ISR 1,2", "b-3 ISR 1,2", "c-2 ISR 1,2")
}

func TestStoppingBrokerChangesNoISR(t *testing.T) {
	d := leading(t, Rules{}, 1)
	d.m.Stop()
	d.client(0).fetch(0)
	d.said("controller")
}

func TestProposalNamesTheIncarnationsThatFetched(t *testing.T) {
	d := leading(t, Rules{}, 1, 2)
	d.client(0).fetch(0)
	require.Nil(t, d.alter.Parts[0].Epochs, "before KIP-903")

	d = leading(t, Rules{}, 1, 2, 9) // a reassignment has taken broker 9 away
	d.m.cfg.BrokerEpochs, d.m.cfg.Announced = true, true
	d.client(0).fetch(0)
	// The broker epochs of 1, 2, 9 and 0; it is -1 for a follower that has not fetched.
	require.Equal(t, []int64{1, -1, -1, 70}, d.alter.Parts[0].Epochs)
	d.commit(asAsked)
	d.said("event") // KRaft's controller tells of the change
}

func TestIdleFollowerThatWasRemovedJoinsAgain(t *testing.T) {
	d := leading(t, Rules{}, 1, 0)
	f := d.client(0).fetch(0).fetch()
	d.change(1)
	d.dead[0] = true
	f.fetch().fetch()
	d.said("controller")
	d.dead[0] = false
	f.fetch()
	d.said("controller", "t0-0 ISR 1,0")
}

func TestIdleFetchesCountOnlyAtTheLogEndAndInThisEpoch(t *testing.T) {
	d := leading(t, Rules{}, 1, 0)
	d.tell(state(1, 1, 1, 1, 0))
	f := d.client(0).fetch(0, 0).fetch()
	d.pass(sim.Second)
	f.fetch()
	d.pass(sim.Second)
	d.tell(state(0, 1, 2, 1, 2))
	d.write(1)
	require.Equal(t, never, d.p().remote(0).lastCaughtUp)
}

func TestFetchThatWasCaughtUpWhenAnEpochBeganCountsFromThen(t *testing.T) {
	d := leading(t, Rules{}, 1, 0)
	d.pass(sim.Second)
	d.tell(state(0, 1, 2, 1, 0))
	require.Equal(t, []sim.Time{sim.Second, never}, []sim.Time{d.p().remote(0).lastFetch, d.p().remote(2).lastFetch})
}

func TestRefusedFetchOfALaggingFollowerDoesNotMakeItCaughtUp(t *testing.T) {
	d := leading(t, Rules{}, 1, 0)
	d.write(2)
	f := d.client(0).fetch(0)
	d.pass(10 * sim.Second)
	f.fetch(9)
	d.said("follower 0", "hw 0, 0-0 e1, 1-1 e1", "OFFSET_OUT_OF_RANGE")
	require.Equal(t, 10*sim.Second, d.p().Lag(0))
}

func TestFollowerOutsideTheISRHoldsNothingBackBeforeItFetchesInTheNewEpoch(t *testing.T) {
	d := leading(t, Rules{}, 1)
	d.client(0).fetch(0)
	d.tell(state(0, 1, 2, 1))
	d.write(1)
	require.Equal(t, int64(1), d.p().HW())
}
