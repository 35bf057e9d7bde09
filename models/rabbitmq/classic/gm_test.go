package classic

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rabbitmq/tables"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
)

// These tests follow gm:handle_msg (activity, catchup), flush_broadcast_buffer and check_neighbours of RabbitMQ 3.13. A token stands for
// the acks of an activity. The "missed" token, the check for gaps and the wait for a first mirror are mqsim's own.

// member is a replica on node 0 in a ring whose other members are the listeners on some nodes.
type member struct {
	*cluster
	*ring
}

// me stands for the replica itself in a list of nodes.
const me = 0

func asMaster(t *testing.T, ring ...int) member {
	c := newCluster(t, unmirrored)
	m := member{c, &c.master().gm}
	m.regroup(1, ring...)
	return m
}

// asMirror has the first node of the ring as its master.
func asMirror(t *testing.T, ring ...int) member {
	c := emptyCluster(t)
	q := &Mirror{Replica: &Replica{}, depthKnown: true}
	c.nodes[0].queues.begin(q.Replica, &tables.Record{Name: "q"}, q)
	q.early, q.gm.mirror = map[wire.GUID]*early{}, q
	m := member{c, &q.gm}
	m.regroup(1, ring...)
	return m
}

func (m member) at(node int) wire.Pid {
	if node == me {
		return m.q.pr.Pid
	}
	return m.pid(node)
}

// regroup changes the ring, whose first member is the master.
func (m member) regroup(view uint32, ring ...int) {
	r := &tables.Record{Name: "q", View: view, Master: m.at(ring[0])}
	for _, node := range ring {
		r.Ring = append(r.Ring, m.at(node))
	}
	m.q.rec = r
	m.changed(r)
}

func (m member) say(n int) {
	for range n {
		m.broadcast(wire.GMRequeue)
	}
	m.flush()
}

// batch is one of an origin, from the left neighbour in the present view.
func (m member) batch(origin int, first, last uint64) *wire.GM {
	x := &wire.GM{Origin: m.at(origin), From: m.left, View: m.view}
	for serial := first; serial <= last; serial++ {
		x.Items = append(x.Items, wire.GMItem{Serial: serial, Kind: wire.GMRequeue})
	}
	return x
}

func (m member) token(origin int, acked uint64) {
	m.receive(&wire.GM{Origin: m.at(origin), Token: true, Acked: acked})
}

func (m member) passed(want ...string) {
	m.t.Helper()
	m.moment()
	m.noted("ring", want...)
}

func (m member) gaps() int { return len(m.w.Trace.Violations) }

func TestBatchThatHasGoneRoundIsFollowedByAToken(t *testing.T) {
	m := asMaster(t, me, 1, 2)
	m.say(2)
	m.say(1)
	m.passed("1-2 to 1", "3-3 to 1")
	m.receive(m.batch(me, 1, 0))
	m.receive(m.batch(me, 1, 2))
	m.token(me, 3) // its own token ends here
	m.passed("token 2 to 1")
	m.regroup(2, me, 2)
	m.passed("3-3 to 2")
	m.regroup(3, me, 2, 1)
	m.passed()
}

func TestMasterWithoutMirrorsKeepsNothing(t *testing.T) {
	m := asMaster(t, me, 1)
	m.say(1)
	m.regroup(2, me)
	m.receive(m.batch(me, 1, 1))
	m.broadcast(wire.GMPurge)
	require.Empty(t, m.out)
	m.regroup(3, me, 2)
	m.passed("1-1 to 1")
}

func TestMasterKeepsBroadcastsForAFirstMirrorThatAChannelKnowsOf(t *testing.T) {
	m := asMaster(t, me)
	m.expect(1)
	require.Zero(t, m.awaited)
	m.expect(4)
	m.say(1)
	m.regroup(2, me)
	m.regroup(3, me, 1)
	m.passed("1-1 to 1")
	m.expect(9)
	require.Zero(t, m.awaited)

	m = asMaster(t, me)
	m.expect(3)
	m.say(1)
	m.regroup(3, me) // it has come and gone
	m.regroup(4, me, 1)
	m.passed()
}

func TestNothingGoesToANeighbourThatIsDown(t *testing.T) {
	m := asMaster(t, me, 1, 2)
	m.down(m.pid(1))
	m.regroup(2, me, 1, 2, 3)
	m.say(1)
	m.passed()
	m.regroup(3, me, 2)
	m.regroup(4, me, 1, 2)
	m.passed("1-1 to 2", "1-1 to 1")
}

func TestMirrorPassesOnOnlyWhatIsNew(t *testing.T) {
	m := asMirror(t, 1, me, 2)
	for _, serials := range [][2]uint64{{5, 7}, {5, 7}, {6, 9}, {10, 10}} { // the first and the last of each batch
		m.receive(m.batch(1, serials[0], serials[1]))
	}
	m.passed("5-7 to 2", "8-9 to 2", "10-10 to 2")
	m.token(1, 9)
	m.token(1, 9)
	m.passed("token 9 to 2", "token 9 to 2")
	m.regroup(2, 1, me, 3)
	m.passed("10-10 to 3")
	require.Zero(t, m.gaps())
}

func TestTokenEndsBeforeItsOriginOrWhereAGoneOriginHasNothingLeft(t *testing.T) {
	m := asMirror(t, 1, me)
	m.token(1, 1)
	m.passed()

	m = asMirror(t, 1, me, 2)
	m.receive(m.batch(1, 1, 1))
	m.regroup(2, 3, me, 2)
	m.receive(m.batch(3, 1, 1))
	m.passed("1-1 to 2", "1-1 to 2")
	m.token(1, 1)
	m.passed("token 1 to 2")
	m.token(1, 1)
	m.passed()
	require.Len(t, m.unacked[m.round:], 1, "the new master's batch stays")
}

func TestManyBatchesGoRoundInOrder(t *testing.T) {
	m := asMaster(t, me, 1, 2)
	for range 70 {
		m.say(1)
	}
	m.receive(m.batch(me, 69, 69))
	m.moment()
	m.said = nil
	m.regroup(2, me, 2)
	m.passed("70-70 to 2")
}

func TestBatchOfAnOlderViewCountsOnlyFromTheLeftNeighbour(t *testing.T) {
	for _, c := range []struct {
		ring       []int
		from, view int
		taken      bool
	}{
		{ring: []int{1, 3, me, 2}, from: 1, view: 0, taken: false},
		{ring: []int{1, 3, me, 2}, from: 3, view: 0, taken: true}, // the left neighbour
		{ring: []int{1, 3, me, 2}, from: 1, view: 1, taken: true}, // the present view
		{ring: []int{1, 2}, from: 1, view: 0, taken: true},        // it has no neighbour yet
	} {
		m := asMirror(t, c.ring...)
		x := m.batch(1, 1, 1)
		x.From, x.View = m.pid(c.from), uint32(c.view)
		m.receive(x)
		require.Equal(t, c.taken, m.last == 1, "%+v", c)
	}
}

func TestMasterTakesNoBroadcastOfAnother(t *testing.T) {
	m := asMaster(t, me, 1)
	m.receive(m.batch(1, 1, 1))
	m.passed()
}

func TestFormerMasterIsHeardAgainOnlyIfItIsTheMasterAgain(t *testing.T) {
	m := asMirror(t, 1, me, 2)
	m.receive(m.batch(1, 1, 4))
	m.regroup(2, 3, me, 2)
	m.receive(m.batch(3, 1, 1))
	m.receive(m.batch(1, 5, 5))
	m.passed("1-4 to 2", "1-1 to 2")
	require.True(t, m.mirror.depthKnown)
	m.regroup(3, 1, me, 2)
	m.mirror.listedSynced = true
	m.receive(m.batch(1, 7, 7))
	m.passed("7-7 to 2")
	require.False(t, m.mirror.depthKnown || m.mirror.listedSynced)
	require.Zero(t, m.gaps())
}

func TestGapIsAViolationUnlessANewLeftNeighbourExplainsIt(t *testing.T) {
	for _, c := range []struct {
		synced bool
		view   uint32
		ring   []int
		gaps   int
	}{
		{synced: false, view: 2, ring: []int{1, me, 2, 3}, gaps: 1},
		{synced: true, view: 1, ring: []int{1, me, 2, 3}, gaps: 1},
		{synced: true, view: 2, ring: []int{1, 3, me, 2}, gaps: 1},
		{synced: true, view: 1, ring: []int{1, 3, me, 2}, gaps: 0}, // two nodes have changed the same view
	} {
		m := asMirror(t, 1, me, 2)
		m.receive(m.batch(1, 1, 1))
		m.mirror.listedSynced = c.synced
		m.regroup(1, 1, me, 2)
		m.regroup(c.view, c.ring...)
		m.regroup(5, c.ring...)
		m.regroup(6, c.ring...)
		m.receive(m.batch(1, 3, 3))
		require.Equal(t, c.gaps, m.gaps(), "%+v", c)
		require.Equal(t, c.gaps == 1, m.mirror.depthKnown, "%+v", c)
	}
}

func TestMemberThatComesBackIsToldWhatWentRoundWithoutIt(t *testing.T) {
	m := asMaster(t, me, 1)
	m.say(2)
	m.receive(m.batch(me, 1, 2))
	m.broadcast(wire.GMRequeue)
	m.passed("1-2 to 1", "token 2 to 1")
	m.regroup(1, me, 2, 1)
	m.passed("missed 2 to 2")

	m = asMirror(t, 1, me, 2)
	m.receive(m.batch(1, 5, 7))
	m.passed("5-7 to 2")
	m.regroup(1, 1, me, 3)
	m.passed("missed 4 to 3", "5-7 to 3")
}

func TestMemberThatComesBackIsToldOnlyOfThePresentMastersBroadcasts(t *testing.T) {
	m := asMirror(t, 1, me, 2)
	m.receive(m.batch(1, 5, 7))
	m.regroup(2, 3, me, 2)
	m.receive(m.batch(3, 2, 2))
	m.passed("5-7 to 2", "2-2 to 2")

	m.regroup(2, 3, me, 1)
	m.passed("missed 1 to 1", "5-7 to 1", "2-2 to 1")
}

func TestNoGapGoesToANeighbourThatIsDown(t *testing.T) {
	m := asMirror(t, 1, me, 2, 3)
	m.receive(m.batch(1, 1, 4))
	m.passed("1-4 to 2")

	m.down(m.pid(2))
	m.receive(&wire.GM{Origin: m.pid(1), Token: true, Missed: true, Acked: 6})
	m.passed()

	m.regroup(2, 1, me, 3)
	m.passed("1-4 to 3", "missed 6 to 3")
}

func TestMirrorThatMissedBroadcastsForgetsItsDepth(t *testing.T) {
	for _, c := range []struct {
		origin int
		acked  uint64
		want   uint64
	}{
		{origin: 1, acked: 5, want: 5}, // it has 1 to 4, and missed 5
		{origin: 1, acked: 4, want: 4}, // it missed nothing
		{origin: 2, acked: 9, want: 4}, // not from its master
	} {
		m := asMirror(t, 1, me, 2)
		m.receive(m.batch(1, 1, 4))
		m.receive(&wire.GM{Origin: m.pid(c.origin), Token: true, Missed: true, Acked: c.acked})
		require.Equal(t, c.want, m.last)
		require.Equal(t, c.want == 4, m.mirror.depthKnown)
	}
	m := asMaster(t, me, 1)
	m.receive(&wire.GM{Token: true, Missed: true, Acked: 9})
	require.Zero(t, m.last)
}

func TestGapOfAMemberThatCameBackKeepsItsPlaceAmongTheBatches(t *testing.T) {
	m := asMirror(t, 1, me, 2)
	m.receive(m.batch(1, 1, 4))
	m.receive(&wire.GM{Origin: m.pid(1), Token: true, Missed: true, Acked: 6})
	m.receive(m.batch(1, 7, 7))
	m.passed("1-4 to 2", "missed 6 to 2", "7-7 to 2")
	m.regroup(2, 1, me, 3, 2)
	m.passed("1-4 to 3", "missed 6 to 3", "7-7 to 3")
	m.regroup(3, 1, me) // the origin lacks nothing
	m.passed("1-4 to 1", "7-7 to 1")
	m.token(1, 4)
	m.regroup(3, 1, me, 2) // its new neighbour is back, too
	m.passed("missed 6 to 2", "missed 6 to 2", "7-7 to 2")
	m.token(1, 7)
	m.regroup(4, 1, me, 3)
	m.passed("token 7 to 2")
	require.Zero(t, m.gaps())
}

func TestGapThatOnlyABatchRevealsIsPassedOn(t *testing.T) {
	m := asMirror(t, 1, me, 2)
	m.receive(m.batch(1, 1, 1))
	m.mirror.listedSynced = true
	m.regroup(1, 1, 3, me, 2) // two nodes have changed the same view
	m.receive(m.batch(1, 4, 4))
	m.passed("1-1 to 2", "missed 3 to 2", "4-4 to 2")
	require.Zero(t, m.gaps())
}

func TestNewConnectionRepeatsWhatIsOnItsWayToTheNeighbourThere(t *testing.T) {
	m := asMaster(t, me, 1, 2)
	m.say(1)
	m.q.n.PeerUp(2)
	m.passed("1-1 to 1")
	m.q.n.PeerUp(1)
	m.passed("1-1 to 1")
}

func TestBatchIsKeptUntilItsLastBroadcastHasGoneRound(t *testing.T) {
	m := asMirror(t, 1, me, 2)
	m.receive(m.batch(1, 1, 3))
	m.token(1, 2)
	m.passed("1-3 to 2", "token 2 to 2")
	m.regroup(2, 1, me, 3)
	m.passed("1-3 to 3")
}

func TestNewMirrorGetsNothingThatWasSentToTheLastOne(t *testing.T) {
	m := asMaster(t, me, 1)
	m.say(1)
	m.regroup(2, me)
	m.regroup(3, me, 2)
	m.passed("1-1 to 1")
}

func TestJoiningMirrorKeepsBatchesUntilItKnowsItsNeighbour(t *testing.T) {
	m := asMirror(t, 1, 2)
	m.receive(m.batch(1, 1, 1))
	m.regroup(2, 1, 2, 3)
	m.passed()
	m.regroup(3, 1, me, 2, 3)
	m.passed("1-1 to 2")
}

func TestMirrorFollowsANewMasterBeforeItsRecordNamesIt(t *testing.T) {
	m := asMirror(t, 1, 3, me, 2)
	m.receive(m.batch(1, 1, 1))
	m.receive(m.batch(3, 5, 5))
	m.passed("1-1 to 2", "5-5 to 2")
	require.Zero(t, m.gaps(), "the first batch of an origin may begin anywhere")
}

func TestFormerMasterThatGoesOnLeavesNoGap(t *testing.T) {
	m := asMirror(t, 1, 2, me, 3)
	m.receive(m.batch(1, 1, 4))
	m.regroup(2, 2, me, 3)
	m.receive(m.batch(2, 1, 1))
	m.regroup(3, 1, 2, me, 3) // the left neighbour has stayed the same
	m.receive(m.batch(1, 7, 7))
	m.passed("1-4 to 3", "1-1 to 3", "7-7 to 3")
	require.Zero(t, m.gaps())
}
