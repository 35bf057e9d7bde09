package quorum

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/kafka/metadata"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// These tests follow PartitionChangeBuilder.build and ReplicationControlManager (validateAlterPartitionData, electLeader,
// maybeBalancePartitionLeaders, maybeElectUncleanLeaders) of Kafka 3.9.

type ids = []int32

// Replicas are 0, 1, 2, and min.insync.replicas is 2. The record that a change gives is compared as a whole.
func TestRecordOfAChange(t *testing.T) {
	const none, same = metadata.NoLeader, metadata.NoChange
	type state = metadata.State
	type record = metadata.PartitionChange
	all := ids{0, 1, 2}
	for _, c := range []struct {
		name   string
		state  state
		change change
		alive  ids
		want   *record
	}{
		{"broker 0 stays leader", state{ISR: all, Leader: 0}, change{moves: true, assignment: assignment{replicas: ids{2, 1, 0}}}, all,
			&record{Leader: same, Replicas: ids{2, 1, 0}}},
		{"only what is added changes", state{ISR: ids{0}, Leader: 0}, change{moves: true, assignment: assignment{replicas: all, adding: ids{2}}}, all,
			&record{Leader: same, Adding: ids{2}}},
		{"only what is removed changes", state{ISR: ids{0}, Leader: 0}, change{moves: true, assignment: assignment{replicas: all, removing: ids{0}}}, all,
			&record{Leader: same, Removing: ids{0}}},
		{"a growing ISR keeps the epoch", state{ISR: ids{0}, Leader: 0}, change{isr: all, bump: true}, all, &record{Leader: same, ISR: all}},
		{"an unchanged ISR keeps the epoch", state{ISR: all, Leader: 0}, change{bump: true}, all, nil},
		{"a shrink keeps the new leader", state{ISR: all, Leader: 0}, change{isr: ids{1, 2}, bump: true}, all, &record{Leader: 1, ISR: ids{1, 2}}},
		{"a second unclean leader goes on recovering", state{ISR: ids{1}, Leader: 1, Recovering: true}, change{kind: unclean}, ids{0},
			&record{Leader: 0, ISR: ids{0}}},
		{"an unclean election empties the ELR", state{ELR: ids{1}, Leader: none, Recovering: true}, change{kind: unclean, elr: true}, ids{0},
			&record{Leader: 0, ISR: ids{0}, ELR: ids{}}},
		{"the last leader is remembered", state{ISR: ids{0}, ELR: ids{0, 1}, Leader: 0}, change{isr: ids{}, elr: true}, nil,
			&record{Leader: none, ISR: ids{}, LastKnownELR: ids{0}}},
		{"but not while the ISR has a member", state{ISR: ids{0}, Leader: 0}, change{elr: true}, nil, &record{Leader: none}},
		{"and is forgotten with a full ISR", state{ISR: all, LastKnownELR: ids{1}, Leader: 0}, change{elr: true}, all,
			&record{Leader: same, LastKnownELR: ids{}}},
		// PartitionChangeBuilder.maybeUpdateLastKnownLeader
		{"or with a leader from the ELR", state{ELR: ids{1}, LastKnownELR: ids{0}, Leader: none}, change{elr: true}, ids{1},
			&record{Leader: 1, ISR: ids{1}, ELR: ids{}, LastKnownELR: ids{}}},
		{"also if that is broker 0", state{ELR: ids{0}, LastKnownELR: ids{1}, Leader: none}, change{elr: true}, ids{0},
			&record{Leader: 0, ISR: ids{0}, ELR: ids{}, LastKnownELR: ids{}}},
		{"it waits for the ELR", state{ELR: ids{1}, LastKnownELR: ids{0}, Leader: none}, change{elr: true}, ids{0}, nil},
		{"it waits for the ISR", state{ISR: ids{1}, LastKnownELR: ids{0}, Leader: none}, change{elr: true}, ids{0}, nil},
		{"nobody is known", state{Leader: none}, change{elr: true}, all, nil},
		{"a killed member of the ELR does not lead", state{ELR: ids{0}, Leader: none}, change{elr: true, unclean: ids{0}}, all,
			&record{Leader: same, ELR: ids{}}},
		{"without the feature the ELR does not lead", state{ELR: ids{0}, Leader: none}, change{}, all, &record{Leader: same, ELR: ids{}}},
		{"nor the last leader", state{LastKnownELR: ids{0}, Leader: none}, change{}, all, &record{Leader: same, LastKnownELR: ids{}}},
	} {
		c.state.Replicas = all
		c.change.s, c.change.minISR, c.change.may = &c.state, 2, func(id int32) bool { return slices.Contains(c.alive, id) }
		if c.want != nil {
			c.want.Recovery = -1
		}
		require.Equal(t, c.want, c.change.build(), c.name)
	}
}

func (b *bench) alter(q wire.AlterPart) wire.AlterResult {
	s := b.part()
	q.Topic, q.LeaderEpoch, q.PartitionEpoch = "t0", s.LeaderEpoch+q.LeaderEpoch, s.PartitionEpoch+q.PartitionEpoch
	m := &wire.AlterPartitionRequest{Broker: s.Leader, BrokerEpoch: b.c.img.Broker(s.Leader).Epoch, Parts: []wire.AlterPart{q}}
	return answer[*wire.AlterPartitionResponse](b, m).Parts[0]
}

func TestAlterPartitionChecksEpochsAndMembers(t *testing.T) {
	b := newBench(t, nil)
	b.part().Replicas = ids{1, 2, 3, 9}
	for _, c := range []struct {
		q    wire.AlterPart // its epochs are relative to the partition's
		want wire.Error
	}{
		{wire.AlterPart{TopicPartition: wire.TopicPartition{Partition: 9}}, wire.UnknownTopicOrPartition},
		{wire.AlterPart{ISR: ids{1}, LeaderEpoch: -1}, wire.FencedLeaderEpoch},
		{wire.AlterPart{ISR: ids{1}, PartitionEpoch: 1}, wire.NotController},
		{wire.AlterPart{ISR: ids{1}, Recovering: true}, wire.InvalidRequest},
		{wire.AlterPart{ISR: ids{1, 9}}, wire.IneligibleReplica},                  // broker 9 is not registered
		{wire.AlterPart{ISR: ids{1}, Epochs: []int64{0}}, wire.IneligibleReplica}, // another broker epoch
		{wire.AlterPart{ISR: ids{1}, Epochs: []int64{-1}}, wire.None},             // -1 skips that check
	} {
		require.Equal(t, c.want, b.alter(c.q).Err, "%+v", c.q)
	}
	epoch := b.part().PartitionEpoch
	require.Equal(t, epoch, b.alter(wire.AlterPart{ISR: ids{1}}).PartitionEpoch, "the same ISR is no change")
}

func TestRecoveringLeaderIsAloneUntilItSaysThatItHasRecovered(t *testing.T) {
	for _, isr := range []ids{{1}, {1, 2}} {
		b := newBench(t, nil)
		b.part().ISR, b.part().Recovering = ids{1}, true
		require.Equal(t, wire.InvalidRequest, b.alter(wire.AlterPart{ISR: ids{1, 2}, Recovering: true}).Err)
		require.True(t, b.alter(wire.AlterPart{ISR: ids{1}, Recovering: true}).Recovering)
		require.Equal(t, isr, b.alter(wire.AlterPart{ISR: isr}).ISR)
		require.False(t, b.part().Recovering)
	}
}

// withZero adds broker 0, and puts the partition into a state.
func withZero(t *testing.T, change func(*Settings), leader int32, replicas, isr ids) *bench {
	b := newBench(t, change)
	b.register(0, 7, -1)
	b.beat(0, false, false)
	b.part().Leader, b.part().Replicas, b.part().ISR = leader, replicas, isr
	return b
}

func TestElectionsOnDemand(t *testing.T) {
	// The first replica is the preferred one. Broker 9 is not registered.
	const none = metadata.NoLeader
	for _, c := range []struct {
		kind           int8
		leader         int32
		replicas, isr  ids
		want           wire.Error
		wantedAsLeader int32
	}{
		{kind: wire.ElectPreferred, leader: 1, replicas: ids{1, 0}, isr: ids{1, 0}, want: wire.ElectionNotNeeded, wantedAsLeader: 1},
		{kind: wire.ElectPreferred, leader: 1, replicas: ids{0, 1}, isr: ids{1, 0}, want: wire.None, wantedAsLeader: 0},
		{kind: wire.ElectPreferred, leader: none, replicas: ids{0, 9}, isr: ids{9}, want: wire.PreferredLeaderNotAvailable, wantedAsLeader: none},
		{kind: wire.ElectPreferred, leader: 9, replicas: ids{0, 9}, isr: ids{9}, want: wire.PreferredLeaderNotAvailable, wantedAsLeader: 9},
		{kind: wire.ElectUnclean, leader: 0, replicas: ids{1, 0}, isr: ids{0}, want: wire.ElectionNotNeeded, wantedAsLeader: 0},
		{kind: wire.ElectUnclean, leader: none, replicas: ids{9, 0}, isr: ids{9}, want: wire.None, wantedAsLeader: 0},
		{kind: wire.ElectUnclean, leader: none, replicas: ids{9}, isr: ids{9}, want: wire.EligibleLeadersNotAvailable, wantedAsLeader: none},
	} {
		b := withZero(t, nil, c.leader, c.replicas, c.isr)
		r := answer[*wire.ElectLeadersResponse](b, &wire.ElectLeadersRequest{Type: c.kind, Parts: []wire.TopicPartition{b.part().TP, {Topic: "t9"}}})
		require.Equal(t, []wire.Error{c.want, wire.UnknownTopicOrPartition}, []wire.Error{r.Parts[0].Err, r.Parts[1].Err}, "%+v", c)
		require.Equal(t, c.wantedAsLeader, b.part().Leader, "%+v", c)
	}
}

func TestBalancerIsArmedOnceAndOnlyForAnImbalance(t *testing.T) {
	// Broker 1 is the preferred leader; want is the number of timers.
	for _, c := range []struct {
		auto   bool
		leader int32
		want   int
	}{
		{auto: true, leader: 0, want: 1},
		{auto: false, leader: 0, want: 0},
		{auto: true, leader: 1, want: 0},
		{auto: true, leader: metadata.NoLeader, want: 0},
	} {
		b := withZero(t, func(s *Settings) { s.AutoRebalance = c.auto }, c.leader, ids{1, 0}, ids{0})
		b.c.noteBalance(b.part())
		b.c.noteBalance(b.part())
		require.Equal(t, c.want, b.armed(timerBalance), "%+v", c)
		b.timers = nil
		b.c.balance()
		require.Equal(t, c.leader == 0, b.armed(timerBalance) == 1, "it tries again while broker 1 is not in sync")
	}
}

func TestBalancerMovesAThousandLeadersAtATime(t *testing.T) {
	b := newBench(t, nil)
	b.ask(&wire.CreateTopicsRequest{Topics: []wire.NewTopic{{Topic: "t1", Assignment: slices.Repeat([]ids{{1, 2}}, 1001)}}}, func(wire.Response) {})
	for _, s := range b.c.img.Partitions()[1:] {
		s.Leader = 2
	}
	before := b.next
	b.c.balance()
	require.Equal(t, before+1000, b.next)
	b.wait(sim.Millisecond)
	require.Equal(t, before+1001, b.next)
}

func TestPeriodicElectionIsForLeaderlessPartitionsOfUncleanTopics(t *testing.T) {
	for _, c := range []struct {
		unclean      bool
		leader, want int32
		isr          ids
	}{
		{unclean: true, leader: metadata.NoLeader, want: 0, isr: ids{9}},
		{unclean: true, leader: 9, want: 9, isr: ids{9}},
		{unclean: false, leader: metadata.NoLeader, want: metadata.NoLeader, isr: ids{0}},
	} {
		b := withZero(t, func(s *Settings) { s.Unclean = func(string) bool { return c.unclean } }, c.leader, ids{9, 0}, c.isr)
		b.c.electUnclean()
		require.Equal(t, c.want, b.part().Leader, "%+v", c)
	}
}

func TestBrokerThatComesOrGoesChangesOnlyWhatConcernsIt(t *testing.T) {
	b := withZero(t, nil, 9, ids{9, 0, 1}, ids{9, 1}) // an election is overdue
	b.part().ELR = ids{0}
	require.Empty(t, b.c.withBroker(2))
	require.Empty(t, b.c.withoutBroker(0))
	require.Empty(t, b.c.uncleanShutdown(2))
	b.part().Leader = metadata.NoLeader
	b.c.write(b.c.withBroker(2), nil)
	require.Equal(t, int32(1), b.part().Leader, "a partition without a leader is tried with any active broker")
}

func TestUncleanElectionPassesOverTheBrokerThatGoes(t *testing.T) {
	b := withZero(t, func(s *Settings) { s.Unclean = func(string) bool { return true } }, 1, ids{1, 0}, ids{1})
	b.beat(1, true, false)
	require.Equal(t, int32(0), b.part().Leader)
}

func TestPeriodicBalancerRunsAgainWithoutAnImbalance(t *testing.T) {
	b := withZero(t, func(s *Settings) { s.AutoRebalance, s.BalancePeriodic = true, true }, 1, ids{1, 0}, ids{0, 1})
	b.timers = nil
	b.c.balance()
	require.Equal(t, 1, b.armed(timerBalance))
}
