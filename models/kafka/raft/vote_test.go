package raft

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// These tests follow KafkaRaftClient (handleVoteRequest, handleVoteResponse, handleEndQuorumEpochRequest, maybeTransition) of Kafka 3.9.
// Pre-votes follow KafkaRaftClient.pollProspective and FollowerState.canGrantVote of 4.3. Yields is mqsim's own.

func TestVoteNeedsALogThatIsNotBehind(t *testing.T) {
	// The voter's log ends at offset 2 in epoch 2. The last epoch is compared first, then the end offset.
	for _, pre := range []bool{false, true} {
		for _, c := range []struct {
			epoch int32
			end   int64
			want  bool
		}{
			{epoch: 3, end: 1, want: true},
			{epoch: 2, end: 2, want: true},
			{epoch: 2, end: 1, want: false},
			{epoch: 1, end: 9, want: false},
		} {
			s := newSingle(t, nil, 2, 2)
			require.Equal(t, c.want, s.grant(wire.VoteRequest{Epoch: 4, LastEpoch: c.epoch, End: c.end, PreVote: pre}), "%+v", c)
		}
	}
}

func TestOneVoteInAnEpochAndItsRepetitionKeepsTheTimeout(t *testing.T) {
	s := newSingle(t, nil)
	require.True(t, s.grant(wire.VoteRequest{Epoch: 1, Candidate: 0}))
	s.pass(sim.Second / 2)
	require.False(t, s.grant(wire.VoteRequest{Epoch: 1, Candidate: 2}))
	require.True(t, s.grant(wire.VoteRequest{Epoch: 1, Candidate: 0}))
	s.becomes(Candidate, sim.Second/2)
}

func TestReplicaThatKnowsALeaderGivesNoVoteInItsEpoch(t *testing.T) {
	for name, s := range map[string]*single{ //mqsim:unordered each on its own
		"follower": following(t, nil), "prospective": following(t, preVote), "leader": leading(t, nil), "resigned": leading(t, nil),
	} {
		candidate := int32(2)
		switch name {
		case "prospective":
			s.pass(s.cfg.FetchTimeout)
		case "resigned":
			s.resign()
			candidate = 1
		case "follower":
			s.election.Voted = 2
		}
		require.False(t, s.grant(wire.VoteRequest{Epoch: s.Epoch(), Candidate: candidate, LastEpoch: 9}), name)
	}
}

func TestPreVoteIsRefusedByALeaderAndByItsServedFollowers(t *testing.T) {
	ask := func(s *single) bool {
		return s.grant(wire.VoteRequest{Epoch: s.Epoch(), Candidate: 2, LastEpoch: 9, PreVote: true})
	}
	require.False(t, ask(leading(t, preVote)))
	s := following(t, preVote)
	require.True(t, ask(s))
	s.fetchedFrom(0, nothingNew)
	require.False(t, ask(s))
}

func TestVoterTellsACandidateOfALeaderOrALaterEpoch(t *testing.T) {
	// The response names a leader (-1 is none) and an epoch that is so far ahead of the candidate's.
	for _, c := range []struct {
		leader, ahead int32
		want          Role
	}{
		{leader: 0, ahead: 0, want: Follower},
		{leader: 0, ahead: 1, want: Follower},
		{leader: -1, ahead: 1, want: Unattached},
		{leader: 0, ahead: -1, want: Candidate},
	} {
		s := standing(t, nil)
		s.Answered(2, &wire.VoteResponse{Leader: c.leader, Epoch: s.Epoch() + c.ahead})
		require.Equal(t, c.want, s.role, "%+v", c)
		s.noted("illegal")
	}
}

func TestOnlyAnswersToThePresentQuestionCount(t *testing.T) {
	s := standing(t, preVote)
	s.ballot(0, true)
	s.ballot(2, true) // a pre-vote
	require.Equal(t, Candidate, s.role)
	s.pass(sim.Second)
	s.ballot(2, true) // a vote, after the candidacy has timed out
	require.Equal(t, Prospective, s.role)

	s = standing(t, nil)
	s.Answered(2, &wire.VoteResponse{Err: wire.UnknownServerError, Leader: -1, Epoch: 1, Granted: true})
	s.pass(sim.Second)
	s.ballot(0, true) // of the epoch before
	require.Equal(t, Candidate, s.role)

	s = standing(t, preVote)
	s.pass(sim.Second)
	s.ballot(0, true)
	require.Equal(t, Unattached, s.role)
}

func TestCandidateTriesAgainWhenAMajorityHasRefused(t *testing.T) {
	s := standing(t, nil)
	s.ballot(0, false)
	require.Equal(t, int32(1), s.Epoch())
	s.ballot(2, false)
	require.Equal(t, int32(2), s.Epoch())
}

func TestRefusedCandidateWaitsForItsTimeoutBeforeNewPreVotes(t *testing.T) {
	s := standing(t, preVote)
	s.ballot(0, true)
	s.ballot(2, true) // both are pre-votes
	s.pass(sim.Second / 4)
	s.ballot(0, false)
	s.ballot(2, false)
	require.Equal(t, Candidate, s.role)
	s.becomes(Prospective, 3*sim.Second/4)
}

func TestProspectiveThatFailsReturnsToItsLeader(t *testing.T) {
	s := following(t, preVote)
	s.becomes(Prospective, s.cfg.FetchTimeout)
	s.becomes(Follower, sim.Second)
}

func TestLaterEpochWithoutALeaderDoesNotPostponeAWaitingVoter(t *testing.T) {
	for _, s := range []*single{standing(t, nil), standing(t, preVote)} {
		s.pass(sim.Second / 2)
		s.heard(-1, 7)
		require.Equal(t, s.now+sim.Second/2, s.deadline)
		s.now = s.deadline
		s.heard(-1, 8)
		require.Equal(t, s.now+sim.Second, s.deadline, "unless its time is over")
	}
}

func TestNodeHearsOfEachNewLeaderOrEpochOnce(t *testing.T) {
	s := newSingle(t, nil)
	s.said = nil
	s.grant(wire.VoteRequest{Epoch: 1})
	s.begin(0, 1)
	s.begin(0, 1)
	s.noted("led", "by -1 in 1", "by 0 in 1")
}

func TestImpossibleTransitionsAreReported(t *testing.T) {
	s := following(t, nil)
	s.begin(2, 5)
	s.noted("illegal", "leaders")
	s.begin(2, 6)
	s.begin(0, 6)
	s.pass(sim.Second / 2)
	s.follow(6, 1)
	s.follow(4, 0)
	s.unattached(4)
	require.False(t, s.vote(4, 0))
	s.noted("illegal", "leaders", "told", "quorum", "quorum", "quorum")
	s.becomes(Candidate, s.cfg.FetchTimeout-sim.Second/2)
}

func TestRepeatedBeginDoesNotPostponeTheFetchTimeout(t *testing.T) {
	s := following(t, repeatBegin)
	s.pass(sim.Second)
	s.begin(0, 5)
	s.becomes(Candidate, s.cfg.FetchTimeout-sim.Second)
}

func TestSuccessorsStandInTheOrderThatTheLeaderGives(t *testing.T) {
	for _, c := range []struct {
		leader     int32
		successors []int32
		after      sim.Time
	}{
		{leader: 0, successors: []int32{2, 1, 3, 4}, after: sim.Second / 8},
		{leader: 0, successors: []int32{2, 3, 1, 4}, after: sim.Second / 4}, // each later place doubles the backoff
		{leader: 2, successors: []int32{1}, after: 2 * sim.Second},          // not from its leader, so the fetch timeout holds
	} {
		s := following(t, five)
		s.EndQuorumEpoch(nil, &wire.EndQuorumEpochRequest{Leader: c.leader, Epoch: 5, Successors: c.successors})
		s.becomes(Candidate, c.after)
	}
}

func TestProspectiveKeepsItsTimeoutWhateverItsLeaderSays(t *testing.T) {
	s := following(t, func(c *Config) { c.PreVote, c.RepeatBegin = true, true })
	s.pass(s.cfg.FetchTimeout)
	s.begin(0, 5)
	s.EndQuorumEpoch(nil, &wire.EndQuorumEpochRequest{Leader: 0, Epoch: 5, Successors: []int32{1}})
	s.becomes(Follower, sim.Second)
}

func TestVoterYieldsOnlyWithAnEmptyLog(t *testing.T) {
	yields := func(answer bool) func(*Config) { return func(c *Config) { c.Yields = func() bool { return answer } } }
	require.Equal(t, []Role{Unattached, Candidate, Candidate},
		[]Role{standing(t, yields(true)).role, standing(t, yields(false)).role, standing(t, yields(true), 1).role})
}

func TestStoppingVoterDoesNotStand(t *testing.T) {
	for _, s := range []*single{newSingle(t, nil), following(t, nil)} {
		role := s.role
		require.False(t, s.Stop())
		s.pass(sim.Minute)
		require.Equal(t, role, s.role)
	}
}

func TestLastEpochOfAnEmptyLogIsThatOfItsSnapshot(t *testing.T) {
	s := newSingle(t, nil)
	require.NoError(t, s.log.AssignEpoch(3, 0))
	s.snap.epoch = 2
	require.Zero(t, s.lastEpoch())
	require.NoError(t, s.log.TruncateFully(7, "snapshot", 0))
	s.snap.end = 7
	require.Equal(t, int32(2), s.lastEpoch())
	s.snap.end = 6
	require.Zero(t, s.lastEpoch())
}

func TestProspectiveGivesUpOnlyWhenAMajorityHasRefused(t *testing.T) {
	s := standing(t, preVote)
	s.ballot(0, false)
	require.Equal(t, Prospective, s.role)
	s.ballot(2, false)
	require.Equal(t, Unattached, s.role)
}

func TestFurtherRefusalDoesNotProlongTheBackoff(t *testing.T) {
	s := standing(t, five)
	s.draw = 1
	for _, id := range []int32{0, 2, 3} {
		s.ballot(id, false)
	}
	s.pass(backoffBase - 1)
	s.ballot(4, false)
	require.Equal(t, int32(1), s.Epoch())
	s.pass(1)
	require.Equal(t, int32(2), s.Epoch())
}

func TestProspectiveRepeatsTheVoteThatItGaveInItsEpoch(t *testing.T) {
	s := newSingle(t, preVote)
	ask := wire.VoteRequest{Epoch: 5, Candidate: 0}
	require.True(t, s.grant(ask))
	s.begin(0, 5)
	s.becomes(Prospective, s.cfg.FetchTimeout)
	require.True(t, s.grant(ask))
}

func TestLeaderOfAnEarlierEpochInALateResponseIsIgnored(t *testing.T) {
	s := following(t, nil)
	s.becomes(Candidate, s.cfg.FetchTimeout)
	s.fetchedFrom(0, func(m *fetchResponse) { m.Leader, m.Epoch = 0, 5 })
	s.noted("illegal")
	require.Equal(t, Candidate, s.role)
}

// A leader that has lost its disk can hear that from its former followers, so it is no bug of mqsim.
func TestVoterThatIsNamedAsALeaderEndsItsProcess(t *testing.T) {
	for _, ahead := range []int32{0, 1} {
		s := standing(t, nil)
		s.Answered(2, &wire.VoteResponse{Leader: 1, Epoch: s.Epoch() + ahead})
		s.pass(sim.Minute)
		require.Equal(t, []string{"failed: once"}, s.said)
	}
}

func TestFollowerThatIsNamedAsTheLeaderOfALaterEpochEndsItsProcess(t *testing.T) {
	s := following(t, nil)
	s.haltsAt(func() { s.heard(1, s.Epoch()+1) })
}

// Only an epoch without a known leader shows that the replica has forgotten its own election.
func TestLeaderThatIsNamedInItsOwnEpochKeepsLeading(t *testing.T) {
	s := leading(t, nil)
	require.False(t, s.heard(1, s.Epoch()))
	require.Empty(t, s.said)

	s = following(t, nil)
	require.False(t, s.heard(1, s.Epoch()))
	require.Empty(t, s.said)
	require.EqualValues(t, 0, s.Leader())
}
