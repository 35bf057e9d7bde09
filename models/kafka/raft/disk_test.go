package raft

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// These tests follow QuorumState.durableTransitionTo and KafkaRaftClient.appendAsLeader and appendAsFollower of Kafka 3.9.
// KafkaRaftClientDriver.doWork treats their exceptions as fatal.

// haltsAt requires that an event ends the process, and that the replica does and says nothing else, then or later.
func (s *single) haltsAt(event func()) {
	s.t.Helper()
	s.said, s.replies = nil, nil
	event()
	s.pass(sim.Minute)
	require.Equal(s.t, []string{"failed: once"}, s.said)
	require.Empty(s.t, s.replies)
}

func TestReplicaThatCannotStoreItsStateHaltsWithoutActingOnIt(t *testing.T) {
	for _, c := range []struct {
		name  string
		start func(*testing.T, func(*Config), ...int32) *single
		event func(*single)
	}{
		{"a vote", newSingle, func(s *single) { s.Vote(nil, &wire.VoteRequest{Epoch: 1, LastEpoch: 1, End: 1}) }},
		{"a new leader", newSingle, func(s *single) { s.begin(0, 5) }},
		{"a resigned leader", newSingle, func(s *single) { s.EndQuorumEpoch(nil, &wire.EndQuorumEpochRequest{Epoch: 5}) }},
		{"its victory", standing, func(s *single) { s.ballot(0, true) }},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := c.start(t, nil, 1)
			s.disk.Fail(sim.OpWrite, stateFile+"*", 100)
			s.haltsAt(func() { c.event(s) })
		})
	}
}

func TestOnlyVoterThatCannotStoreItsCandidacyDoesNotLead(t *testing.T) {
	s := newSingle(t, alone)
	s.disk.Fail(sim.OpWrite, stateFile+"*", 100)
	s.haltsAt(s.candidate)
	require.Equal(t, Candidate, s.role)
}

func TestLeaderThatCannotAppendHalts(t *testing.T) {
	s := standing(t, nil)
	s.disk.Fail(sim.OpWrite, "*.log", 100)
	s.ballot(0, true)
	s.noted("failed", "once")

	s = leading(t, nil)
	s.serve(s.atEnd(0))
	s.disk.Fail(sim.OpWrite, "*.log", 100)
	s.haltsAt(s.write)
}

func TestVoterThatCannotSyncWhatItFetchedHaltsWithoutCommittingIt(t *testing.T) {
	s := following(t, nil)
	s.haltsAt(func() {
		s.fetchedFrom(0, func(m *fetchResponse) {
			s.firstRecord(m)
			m.HW = 1
			s.disk.Fail(sim.OpSync, "*.log", 100)
		})
	})
	require.Equal(t, int64(-1), s.HW())
}

func TestReplicaThatCannotReadWhatIsCommittedHalts(t *testing.T) {
	s := following(t, nil, 1)
	s.disk.Fail(sim.OpRead, "*.log", 100)
	s.haltsAt(func() { s.fetchedFrom(0, func(m *fetchResponse) { m.HW = 1 }) })
}

func TestLeaderWhoseLogFileIsCutShortHaltsInsteadOfTakingOffice(t *testing.T) {
	s := leading(t, nil)
	require.Equal(t, 1, s.disk.Corrupt("*.log", sim.DamageTruncate, 0, 1))
	s.serve(s.atEnd(0))
	s.noted("failed", "once")
	require.False(t, s.Leads())
}
