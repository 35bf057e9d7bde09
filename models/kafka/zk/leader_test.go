package zk

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/sim"
)

// These tests follow Leader (lead, getEpochToPropose, waitForEpochAck, processAck) and LearnerHandler.run and ping of ZooKeeper 3.8.

// electedLeader has won its election, and no follower has connected yet.
func electedLeader(t *testing.T, servers int) *lone {
	l := newLone(t, servers)
	l.elect(1)
	return l
}

// join connects a follower with an empty log that does everything in time.
func (l *lone) join(id serverID) *remote {
	r := l.dial(id, quorumPort)
	r.pings, r.acks = true, true
	return r.say(&followerInfo{}, &ackEpoch{}, &ackNewLeader{})
}

// servingLeader returns a leader of three servers that was established a moment ago, and its only follower.
func servingLeader(t *testing.T) (*lone, *remote) {
	l := electedLeader(t, 3)
	return l, l.join(2)
}

// openSession proposes a new session, and returns its zxid.
func (l *lone) openSession(id int64, timeout sim.Time) int64 {
	l.s.submit(&writeRequest{session: id, req: createSessionRequest, timeout: timeout})
	l.run(moment)
	return l.s.lead.zxid
}

// closesAfter requires that the leader drops a follower at that time, within a quarter of a tick.
func (l *lone) closesAfter(r *remote, d sim.Time) {
	l.t.Helper()
	l.run(d - sim.Second/2)
	require.False(l.t, r.closed)
	l.run(sim.Second)
	require.True(l.t, r.closed)
}

func TestNewEpochIsAboveAllThatTheQuorumHasAccepted(t *testing.T) {
	l := electedLeader(t, 5)
	first := l.dial(2, quorumPort).say(&followerInfo{7})
	l.dial(3, quorumPort).say(&followerInfo{3})
	require.Equal(t, []any{&leaderInfo{8}}, first.take())
}

func TestServerThatConnectsTwiceCountsOnce(t *testing.T) {
	l := electedLeader(t, 5)
	old := l.dial(2, quorumPort).say(&followerInfo{})
	again := l.dial(2, quorumPort).say(&followerInfo{})
	require.True(t, old.closed)
	require.Empty(t, again.take())
}

func TestFollowerWithANewerLogIsRefusedOnlyUntilAQuorumHasAcceptedTheEpoch(t *testing.T) {
	newer := &ackEpoch{currentEpoch: 1, lastZxid: 9}
	l := electedLeader(t, 3)
	require.True(t, l.dial(3, quorumPort).say(&followerInfo{1}, newer).closed)
	again := l.dial(3, quorumPort).say(&followerInfo{2}, &ackEpoch{currentEpoch: -1, lastZxid: 9})
	require.Equal(t, []any{&leaderInfo{2}}, again.take(), "its second acceptance makes no quorum")
	l.join(2)
	require.True(t, l.s.serving)

	l, _ = servingLeader(t)
	late := l.dial(3, quorumPort).say(&followerInfo{1}, newer)
	require.Equal(t, []any{&leaderInfo{1}, &syncPacket{epoch: 1, truncate: true}}, late.take())
	require.True(t, l.s.serving)
}

func TestLeaderThatCannotStoreItsEpochExitsAndNeverLeads(t *testing.T) {
	for _, file := range []string{"acceptedEpoch*", "currentEpoch*"} {
		l := newLone(t, 1)
		l.disk.Fail(sim.OpWrite, file, 100)
		l.run(sim.Second)
		require.False(t, l.s.p.Alive(), file)
		require.Zero(t, l.ens.Elections, file)
	}
}

func TestLeaderServesOnlyWhenItsOwnLogIsSynced(t *testing.T) {
	l := newLone(t, 3)
	stall := l.disk.Stall(sim.OpSync, "log.*")
	l.write(1)
	l.s.look()
	l.elect(1)
	l.join(2)
	require.False(t, l.s.serving)
	l.disk.Undo(stall)
	l.run(moment)
	require.True(t, l.s.serving)
}

func TestSilentFollowerIsDroppedAtTheTickAfterSyncLimit(t *testing.T) {
	l, follower := servingLeader(t)
	follower.pings = false
	l.closesAfter(follower, 12*sim.Second)
	require.Equal(t, looking, l.s.state, "without it there is no quorum")
}

func TestJoiningFollowerHasInitLimitToSyncTheLog(t *testing.T) {
	l, _ := servingLeader(t)
	l.openSession(1, sim.Minute)
	l.closesAfter(l.dial(3, quorumPort).say(&followerInfo{}, &ackEpoch{}), 22*sim.Second)
}

func TestFollowerThatAnswersPingsIsDroppedWhenAProposalIsUnacknowledgedForSyncLimit(t *testing.T) {
	l, follower := servingLeader(t)
	acked := l.openSession(1, sim.Minute)
	l.run(15 * sim.Second)
	follower.acks = false
	l.openSession(2, sim.Minute)
	l.run(5 * sim.Second)
	l.openSession(3, sim.Minute) // neither a later proposal nor a repeated acknowledgement gives it more time
	follower.say(&proposalAck{acked})
	l.closesAfter(follower, 6*sim.Second)
}

func TestProposalIsLateFromSyncLimitOn(t *testing.T) {
	l, follower := servingLeader(t)
	follower.acks = false
	l.openSession(1, sim.Minute)
	l.s.lead.learners[0].oldest = l.s.p.Now() - 10*sim.Second
	l.s.lead.tick()
	l.run(moment)
	require.True(t, follower.closed)
}

func TestFollowerThatRejoinsWithAProposalCompletesItsMajority(t *testing.T) {
	l, follower := servingLeader(t)
	follower.acks = false
	proposed := l.openSession(1, sim.Minute)
	l.dial(2, quorumPort).say(&followerInfo{1}, &ackEpoch{-1, proposed}).say(&ackNewLeader{})
	l.run(sim.Second)
	require.Equal(t, proposed, l.s.tree.lastZxid)
}

func TestJoiningFollowerGetsProposalsAndCommitsFromItsSyncOn(t *testing.T) {
	l, _ := servingLeader(t)
	joining := l.dial(3, quorumPort).say(&followerInfo{})
	l.openSession(1, sim.Minute)
	require.Equal(t, []any{&leaderInfo{1}}, joining.take())
	joining.say(&ackEpoch{}).take()
	zxid := l.openSession(2, sim.Minute)
	require.Equal(t, []any{&proposal{l.s.log.entries[1]}, &commit{zxid}}, joining.take())
}

func TestLogOfAJoiningFollowerDoesNotCountForACommit(t *testing.T) {
	l, follower := servingLeader(t)
	follower.acks = false
	first := l.openSession(1, sim.Minute)
	again := l.dial(2, quorumPort).say(&followerInfo{1}, &ackEpoch{-1, first})
	second := l.openSession(2, sim.Minute)
	require.Zero(t, l.s.tree.lastZxid)
	again.say(&ackNewLeader{}, &proposalAck{second})
	require.Equal(t, second, l.s.tree.lastZxid)
}

func TestShortSessionsExpireBeforeAnOlderLongOneWithOneTimerForEachTick(t *testing.T) {
	l, follower := servingLeader(t)
	l.openSession(1, 40*sim.Second)
	l.openSession(2, 4*sim.Second)
	l.openSession(3, 4*sim.Second)
	require.Equal(t, uint32(2), l.s.expiryGen, "timers so far")
	l.run(6 * sim.Second)
	require.Equal(t, []int64{1}, l.s.tree.sessions)
	require.Len(t, l.s.lead.sessions.list, 1)
	follower.say(&quorumPing{[]touch{{1, 40 * sim.Second}}})
	l.run(38 * sim.Second)
	require.Equal(t, []int64{1}, l.s.tree.sessions)
	require.Equal(t, uint32(4), l.s.expiryGen, "one for its first deadline again, and one for the new")
}

func TestLeaderWithoutAQuorumExpiresNoSessionOfItsEarlierTerm(t *testing.T) {
	l, _ := servingLeader(t)
	zxid := l.openSession(1, 4*sim.Second)
	l.s.look()
	l.elect(1)
	l.run(7 * sim.Second)
	require.Equal(t, zxid, l.s.log.lastZxid())
}

// A deposed leader can still commit an expiry that its successor has completed.
func TestExpiryThatIsCommittedTwiceIsReportedOnce(t *testing.T) {
	l, _ := servingLeader(t)
	l.openSession(1, 4*sim.Second)
	l.run(7 * sim.Second)
	l.s.lead.ended(l.s.log.entries[1].t)
	require.Equal(t, int64(1), l.ens.Expired)
}

func TestLeaderExitsAtTheFirstExpiryThatItCannotLog(t *testing.T) {
	l, _ := servingLeader(t)
	l.openSession(1, 4*sim.Second)
	l.openSession(2, 4*sim.Second)
	fault := l.disk.Fail(sim.OpWrite, "log.*", 100)
	l.run(7 * sim.Second)
	require.False(t, l.s.p.Alive())
	require.Equal(t, uint64(1), l.disk.Touched(fault))
}
