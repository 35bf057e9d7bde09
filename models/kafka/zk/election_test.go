package zk

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/sim"
)

// These tests follow FastLeaderElection.lookForLeader and totalOrderPredicate, and SessionTrackerImpl.checkSession and run of ZooKeeper 3.8.

// elector is server 1 in its first election, with a log that ends at 5 in epoch 1. The test speaks for the others.
type elector struct {
	*election
	sent   int
	timer  sim.Time
	leader serverID
}

func newElector(servers int) *elector {
	e := &elector{}
	e.election = newElection(e, 1, servers)
	e.start(5, 1)
	e.sent = 0
	return e
}

func (e *elector) sendVote(serverID, notification) { e.sent++ }
func (e *elector) electionTimer(d sim.Time)        { e.timer = d }
func (e *elector) elected(leader serverID)         { e.leader = leader }

func (e *elector) hear(from serverID, state peerState, v vote) {
	e.receive(notification{from: from, state: state, vote: v})
}

func TestVotesAreOrderedByEpochThenZxidThenID(t *testing.T) {
	ascending := []vote{{leader: 3, zxid: 9, epoch: 1}, {leader: 3, zxid: 1, epoch: 2}, {leader: 1, zxid: 2, epoch: 2}, {leader: 2, zxid: 2, epoch: 2}}
	for i, a := range ascending {
		for k, b := range ascending {
			require.Equal(t, i > k, a.better(b), "%d, %d", i, k)
		}
	}
}

func TestElectionNeedsMoreThanHalfOfEqualVotesOfItsRound(t *testing.T) {
	e := newElector(4)
	e.hear(2, looking, e.proposed)
	e.hear(3, looking, vote{leader: 3, round: 1})
	require.False(t, e.final)
	e.hear(3, looking, vote{leader: 1, zxid: 5, epoch: 1}) // of an earlier round, so it is told this one
	require.Equal(t, []any{false, 1}, []any{e.final, e.sent})
	e.hear(3, looking, e.proposed)
	require.True(t, e.final)
	e.timeout()
	require.Equal(t, serverID(1), e.leader)
	e.sent = 0
	e.hear(2, looking, vote{leader: 2, zxid: 9, epoch: 1, round: 1})
	e.timeout()
	require.Zero(t, e.sent, "the election is over")
}

func TestLaterRoundBeginsWithTheBetterOfItsVoteAndTheOwn(t *testing.T) {
	// The map is from the last zxid of server 2 to the leader that server 1 proposes; its own last zxid is 5.
	for zxid, want := range map[int64]serverID{4: 1, 6: 2} { //mqsim:unordered each on its own
		e := newElector(3)
		e.hear(2, looking, vote{leader: 2, zxid: zxid, epoch: 1, round: 7})
		require.Equal(t, []any{want, int64(7)}, []any{e.proposed.leader, e.proposed.round})
	}
}

func TestUnansweredVoteIsRepeatedEverMoreRarely(t *testing.T) {
	e := newElector(3)
	e.timeout()
	require.Equal(t, []any{2, 2 * minNotificationInterval}, []any{e.sent, e.timer})
	for range 20 {
		e.timeout()
	}
	require.Equal(t, maxNotificationInterval, e.timer)
	e.hear(2, looking, e.proposed)
	e.hear(2, looking, vote{leader: 2, round: 1})
	require.Equal(t, finalizeWait, e.timer, "a worse vote does not prolong the wait for a better one")
}

func TestServerJoinsALeaderThatAMajorityAndTheLeaderItselfName(t *testing.T) {
	for _, round := range []int64{1, 7} {
		e := newElector(6)
		v, older, other := vote{leader: 2, epoch: 2, round: round}, vote{leader: 2, epoch: 1, round: round}, vote{leader: 6, epoch: 2, round: round}
		e.hear(2, following, v)
		for from := serverID(3); from <= 5; from++ {
			e.hear(from, following, v)
		}
		e.hear(5, following, older)
		e.hear(6, following, other)
		e.hear(2, leading, v)
		require.Zero(t, e.leader)
		e.hear(5, following, v)
		require.Equal(t, []any{serverID(2), round}, []any{e.leader, e.round})
	}
}

func TestServerLeadsByTheWordOfOthersOnlyInItsOwnRound(t *testing.T) {
	e := newElector(3)
	e.hear(2, following, vote{leader: 1, epoch: 1, round: 7})
	e.hear(3, following, vote{leader: 1, epoch: 1, round: 7})
	require.Zero(t, e.leader)
	e = newElector(3)
	e.hear(2, following, e.proposed)
	require.Equal(t, serverID(1), e.leader)
}

func TestSessionBelongsToOneServerUntilItMoves(t *testing.T) {
	sessions := newTracker(sim.Second, 0)
	sessions.add(7, sim.Second, 0, 0)
	require.Equal(t, []Code{OK, OK, SessionMoved, SessionExpired}, []Code{sessions.check(7, 1), sessions.check(7, 1), sessions.check(7, 2), sessions.check(8, 1)})
	sessions.move(7, 2)
	require.Equal(t, OK, sessions.check(7, 2))
	sessions.add(7, sim.Second, 0, 3)
	require.Len(t, sessions.list, 1)
	sessions.close(7)
	require.Equal(t, SessionExpired, sessions.check(7, 3))
	require.False(t, sessions.touch(7, 0) || sessions.touch(8, 0))
}

func TestSessionsExpireOnceAtTheTickAfterTheirTimeout(t *testing.T) {
	sessions := newTracker(sim.Second, 0)
	for id, timeout := range []sim.Time{5, 2, 9, 1} {
		sessions.add(int64(id), timeout*sim.Second, 0, 1)
	}
	sessions.remove(3)
	sessions.remove(3)
	require.Equal(t, 3*sim.Second, sessions.next())
	require.Empty(t, sessions.expired(3*sim.Second-1))
	require.Equal(t, []int64{1}, sessions.expired(3*sim.Second))
	require.Equal(t, 6*sim.Second, sessions.next())
	require.Equal(t, []int64{0}, sessions.expired(6*sim.Second))
}
