package raft

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// These tests follow KafkaRaftClient (pollLeader, pollResigned, handleFetchRequest), LeaderState.maybeUpdateHighWatermark and
// ReplicatedLog.validateOffsetAndEpoch of Kafka 3.9, and KafkaRaftClient.isHighWatermarkUpdated of 4.3. Publish is mqsim's own.

func TestLeaderCommitsAndLeadsOnlyWithARecordOfItsOwnEpoch(t *testing.T) {
	s := leading(t, nil, 1, 1)
	s.serve(wire.QuorumFetchRequest{Replica: 0, Epoch: 2, Offset: 2, LastEpoch: 1})
	require.Equal(t, int64(-1), s.HW())
	require.False(t, s.Leads())
	require.Equal(t, int64(3), s.serve(s.atEnd(0)).HW)
	require.True(t, s.Leads())
}

func (s *single) write() {
	s.Append([][]byte{[]byte("x")})
	s.pass(s.cfg.Linger)
}

func TestRecordIsWrittenAfterTheLingerTimeUnlessLeadershipEnds(t *testing.T) {
	s := leading(t, nil)
	s.serve(s.atEnd(0))
	require.Equal(t, int64(1), s.Append([][]byte{[]byte("x")}))
	s.pass(s.cfg.Linger)
	require.Equal(t, int64(2), s.End())
	s.Append([][]byte{[]byte("x")})
	s.begin(0, 9)
	require.Equal(t, s.End(), s.Next())
}

func TestHighWatermarkIsWhatAMajorityOfFiveHas(t *testing.T) {
	s := leading(t, five)
	s.serve(s.atEnd(0))
	s.serve(s.atEnd(2))
	s.write()
	s.serve(s.atEnd(4))
	s.write()
	s.serve(s.atEnd(3))
	require.Equal(t, int64(2), s.HW())
	require.Equal(t, []int32{3, 4, 0, 2}, s.successors())
}

func TestLeaderResignsUnlessAMajorityFetches(t *testing.T) {
	s := leading(t, five)
	s.pass(sim.Second)
	s.serve(s.atEnd(0))
	s.becomes(Resigned, 2*sim.Second)

	s = newSingle(t, alone)
	s.pass(sim.Minute)
	require.False(t, s.Stop())
	require.Equal(t, int32(1), s.Epoch(), "a quorum of one has nobody to wait for or to tell")
}

func TestLeaderPresentsItselfAgainToSilentVotersSince39(t *testing.T) {
	s := leading(t, nil)
	s.pass(2 * sim.Second)
	s.noted("send")

	s = leading(t, repeatBegin)
	s.serve(s.atEnd(0))
	s.serve(s.atEnd(2))
	s.pass(sim.Second)
	s.noted("send", "BeginQuorumEpoch to 0", "BeginQuorumEpoch to 2")
}

func TestLeaderPresentsItselfUntilItIsAcknowledgedInThisEpoch(t *testing.T) {
	s := standing(t, nil)
	s.ballot(0, true)
	s.said = nil
	s.Answered(0, &wire.QuorumEpochResponse{Err: wire.UnknownServerError, Leader: -1, Epoch: 1})
	s.noted("send", "BeginQuorumEpoch to 0")
	s.voter(0).inFlight = &wire.BeginQuorumEpochRequest{}
	s.Answered(0, &wire.QuorumEpochResponse{Leader: -1})
	s.noted("send", "BeginQuorumEpoch to 0")
	s.Answered(0, &wire.QuorumEpochResponse{Leader: 2, Epoch: 2})
	require.Equal(t, Follower, s.role)
}

func TestStoppingLeaderTellsEachVoterUntilItsTimeIsOver(t *testing.T) {
	s := leading(t, nil)
	require.True(t, s.Told())
	require.True(t, s.Stop())
	s.Answered(0, &wire.QuorumEpochResponse{Leader: -1, Epoch: 1})
	s.voter(2).inFlight = &wire.EndQuorumEpochRequest{}
	s.Answered(2, &wire.QuorumEpochResponse{Leader: -1})
	require.False(t, s.Told())
	s.pass(sim.Second)
	s.said = nil
	s.Failed(2)
	s.pass(sim.Second)
	s.noted("send")
	s.voter(2).inFlight = &wire.EndQuorumEpochRequest{Epoch: 1}
	s.Answered(2, &wire.QuorumEpochResponse{Leader: -1, Epoch: 1})
	require.True(t, s.Told())
}

func TestResignedLeaderOf40MovesOnToTheNextEpoch(t *testing.T) {
	s := leading(t, preVote)
	s.becomes(Resigned, 3*sim.Second)
	s.becomes(Unattached, sim.Second)
	require.Equal(t, int32(2), s.Epoch())
}

func TestFetchOfAnotherEpochIsRefused(t *testing.T) {
	s := leading(t, nil)
	require.Equal(t, wire.FencedLeaderEpoch, s.serve(wire.QuorumFetchRequest{Epoch: 0}).Err)
	require.Equal(t, wire.UnknownLeaderEpoch, s.serve(wire.QuorumFetchRequest{Epoch: 2}).Err)
}

func TestFollowerDivergesIfTheLeaderLacksItsLastRecord(t *testing.T) {
	// The leader's records are of the epochs 1, 3 and 4. It names its last epoch up to the follower's, or -1 if the logs agree.
	s := leading(t, nil, 1, 3)
	for _, c := range []struct {
		offset    int64
		epoch     int32
		diverging int32
	}{
		{offset: 0, epoch: 0, diverging: -1},
		{offset: 1, epoch: 1, diverging: -1},
		{offset: 1, epoch: 2, diverging: 1},
		{offset: 0, epoch: 2, diverging: 1},
		{offset: 1, epoch: 0, diverging: 0},
		{offset: 1, epoch: 9, diverging: 4},
	} {
		got := s.serve(wire.QuorumFetchRequest{Replica: 7, Epoch: 4, Offset: c.offset, LastEpoch: c.epoch, MaxWaitMs: 500})
		require.Equal(t, c.diverging, got.DivergingEpoch, "%+v", c)
	}
}

func TestFollowerNeedsTheSnapshotIfItsLogEndsBeforeOrInAnotherEpoch(t *testing.T) {
	s := leading(t, nil, 2, 2, 2)
	s.serve(s.atEnd(0))
	require.NoError(t, s.log.AdvanceStart(1))
	require.False(t, s.needsSnapshot(0, 0), "there is none")
	s.snap.end, s.snap.epoch = 2, 2
	// By fetch offset and last epoch: below the log start, at it in another epoch than the snapshot's, in an earlier epoch, and none of these.
	require.Equal(t, []bool{true, true, true, false},
		[]bool{s.needsSnapshot(0, 2), s.needsSnapshot(1, 3), s.needsSnapshot(2, 1), s.needsSnapshot(1, 2)})
}

func (s *single) waiting(replica int32, known int64) wire.QuorumFetchRequest {
	m := s.atEnd(replica)
	m.MaxWaitMs, m.Known = 500, known
	return m
}

func TestFetchWaitsForItsTimeAndGetsTheHighWatermarkOfItsArrival(t *testing.T) {
	s := leading(t, nil)
	require.Nil(t, s.serve(s.waiting(7, 0)))
	s.serve(s.atEnd(0))
	s.replies = nil
	s.pass(500 * sim.Millisecond)
	require.Equal(t, int64(-1), s.served().HW)
	require.Nil(t, s.serve(s.waiting(7, 0)))
	s.begin(0, 9)
	require.Equal(t, wire.FencedLeaderEpoch, s.replies[0].(*wire.QuorumFetchResponse).Err)
}

func TestNewHighWatermarkEndsAFetchThatNamesAnOlderOneSince41(t *testing.T) {
	for _, c := range []struct {
		change func(*Config)
		known  int64
		ends   bool
	}{
		{change: wakesHW, known: 0, ends: true}, // the high watermark becomes 1
		{change: wakesHW, known: 1, ends: false},
		{change: wakesHW, known: -1, ends: false}, // the fetch names none
		{change: nil, known: 0, ends: false},      // before 4.1
	} {
		s := leading(t, c.change)
		s.serve(s.waiting(7, c.known))
		s.serve(s.atEnd(0))
		s.answerParked()
		require.Equal(t, c.ends, len(s.parked) == 0, "%+v", c)
		require.Equal(t, c.ends, s.serve(s.waiting(8, c.known)) != nil, "%+v", c)
	}
	s := leading(t, wakesHW)
	s.serve(s.waiting(7, 0))
	s.serve(s.atEnd(0))
	require.Empty(t, s.parked)
}

func TestPublishAnswersEachReplicaOnceForAMoment(t *testing.T) {
	s := leading(t, nil)
	s.Publish()
	require.NotNil(t, s.serve(s.waiting(7, -1)))
	require.Nil(t, s.serve(s.waiting(7, -1)))
	s.pass(100 * sim.Millisecond)
	require.Nil(t, s.serve(s.waiting(8, -1)))
}

func TestLeaderChangeNamesTheVotersAndWhoVoted(t *testing.T) {
	const id0, id1, id2 = "\x00\x00\x00\x00\x00", "\x00\x00\x00\x01\x00", "\x00\x00\x00\x02\x00"
	require.Equal(t, "\x00\x00\x00\x00\x00\x01\x04"+id0+id1+id2+"\x02"+id1+"\x00", string(newSingle(t, nil).leaderChange()))
}

func TestEpochBeforeTheFirstOfTheLogEndsWithTheSnapshot(t *testing.T) {
	s := leading(t, nil, 1, 1, 4)
	s.serve(s.atEnd(0))
	require.NoError(t, s.log.AdvanceStart(2))
	s.snap.end, s.snap.epoch = 2, 1
	got := s.serve(wire.QuorumFetchRequest{Replica: 7, Epoch: 5, Offset: 3, LastEpoch: 3})
	require.Equal(t, []any{int32(1), int64(2)}, []any{got.DivergingEpoch, got.DivergingEnd})
}
