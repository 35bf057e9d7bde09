package zk

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/sim"
)

// These tests follow Follower.followLeader and Learner (connectToLeader, registerWithLeader, syncWithLeader, validateSession, ping) of ZooKeeper 3.8.

// follow makes server 1 connect to server 2 as its leader, and returns that end of the connection.
func (l *lone) follow() *remote {
	svc := l.standIn(2)
	svc.Proc().Listen(quorumPort)
	l.elect(2)
	x := svc.Program().(*standIn)
	require.True(l.t, l.K.RunUntil(l.Now()+moment, func() bool { return x.accepted != nil }))
	leader := l.remote(x.accepted)
	l.run(moment)
	require.Equal(l.t, []any{&followerInfo{l.s.acceptedEpoch}}, leader.take())
	return leader
}

// servingFollower returns a follower that is open for clients, and its leader.
func servingFollower(t *testing.T) (*lone, *remote) {
	l := newLone(t, 3)
	leader := l.follow().say(&leaderInfo{1}, &syncPacket{epoch: 1}, &upToDate{})
	leader.take()
	return l, leader
}

// looksAfter requires that the follower gives its leader up at that time, within half a pause between dials.
func (l *lone) looksAfter(d sim.Time) {
	l.t.Helper()
	l.run(d - leaderDialPause/2)
	require.Equal(l.t, following, l.s.state)
	l.run(leaderDialPause)
	require.Equal(l.t, looking, l.s.state)
}

func TestFollowerDialsItsLeaderFiveTimes(t *testing.T) {
	l := newLone(t, 3)
	l.elect(2)
	l.looksAfter(4 * leaderDialPause)
}

func TestFollowerWaitsInitLimitForItsLeaderAndSyncLimitOnceItServes(t *testing.T) {
	l := newLone(t, 3)
	l.follow()
	l.looksAfter(20 * sim.Second)

	l, _ = servingFollower(t)
	l.looksAfter(10 * sim.Second)
}

func TestResumedFollowerReadsItsSocketBeforeItGivesItsLeaderUp(t *testing.T) {
	l, leader := servingFollower(t)
	for range 25 {
		l.run(sim.Second)
		leader.say(emptyPing)
	}
	l.s.p.Service.Pause()
	l.run(15 * sim.Second)
	leader.say(emptyPing)
	l.s.p.Service.Resume()
	l.looksAfter(10 * sim.Second)
}

func TestFollowerRefusesAnEpochBelowTheOneThatItAccepted(t *testing.T) {
	l := newLone(t, 3)
	require.True(t, l.s.setAcceptedEpoch(5))
	leader := l.follow().say(&leaderInfo{4})
	require.Empty(t, leader.take())
	require.Equal(t, looking, l.s.state)
	require.Equal(t, int64(5), l.s.acceptedEpoch)
}

func TestFollowerAcknowledgesNothingBeforeItHasTheWholeLogOfItsLeader(t *testing.T) {
	l := newLone(t, 3)
	leader := l.follow()
	l.write(1) // its sync ends while the follower joins
	leader.say(&leaderInfo{1})
	require.Equal(t, []any{&ackEpoch{0, 1}}, leader.take())
	leader.say(&syncPacket{epoch: 1, lastZxid: 1, entries: []entry{l.entry(2), l.entry(3)}})
	require.Equal(t, []any{&ackNewLeader{}, &proposalAck{3}}, leader.take())
}

func TestFollowerThatCannotStoreTheNewEpochExitsAtOnce(t *testing.T) {
	l := newLone(t, 3)
	l.write(1)
	leader := l.follow().say(&leaderInfo{1})
	leader.take()
	l.disk.Fail(sim.OpWrite, "currentEpoch*", 100)
	syncs := l.disk.Stats.Syncs
	leader.say(&syncPacket{epoch: 1, lastZxid: 1, entries: []entry{l.entry(2)}})
	require.False(t, l.s.p.Alive())
	require.Empty(t, leader.take())
	require.Equal(t, syncs, l.disk.Stats.Syncs)
}

// resume connects a client with a session that the leader confirms.
func (l *lone) resume(leader *remote, session int64) *remote {
	client := l.dial(3, clientPort).say(&connectRequest{session: session, timeout: 6 * sim.Second})
	require.Equal(l.t, []any{&revalidate{session, 6 * sim.Second}}, leader.take())
	leader.say(&revalidated{session, true})
	return client
}

func TestFollowerAsksItsLeaderEachTimeASessionReconnects(t *testing.T) {
	l, leader := servingFollower(t)
	for range 2 {
		require.Equal(t, []any{&connectResponse{timeout: 6 * sim.Second, session: 7}}, l.resume(leader, 7).take())
	}
}

func TestFollowerNamesATouchedSessionOnceInItsNextPing(t *testing.T) {
	l, leader := servingFollower(t)
	l.resume(leader, 7).say(pingRequest, pingRequest)
	leader.say(emptyPing, emptyPing)
	require.Equal(t, []any{&quorumPing{[]touch{{7, 6 * sim.Second}}}, emptyPing}, leader.take())
}
