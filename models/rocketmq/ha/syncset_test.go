package ha

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// These tests follow AutoSwitchHAService (maybeExpandInSyncStateSet, maybeShrinkSyncStateSet, computeConfirmOffset, removeConnection) and
// AutoSwitchHAConnection's transferToSlave of RocketMQ 5.3, and removeConnection of 5.5.

// leading is the master of a SyncStateSet. Each slave of the set has reported the whole log.
func leading(t *testing.T, set ...int64) *bench {
	b := controlled(t, 1, 0)
	b.accept("gone") // leaves a free slot
	b.set.Lead(true)
	b.set.Adopt(set)
	for _, id := range set[1:] {
		b.join(id, 1000)
	}
	b.master.Closed(b.conns["gone"])
	b.said("set [")
	return b
}

func (b *bench) greet(x wire.HAHandshake) string {
	name := fmt.Sprint("s", x.ID)
	b.accept(name)
	b.master.Handshake(b.conns[name], &x)
	return name
}

func (b *bench) join(id, offset int64) { b.report(b.greet(wire.HAHandshake{ID: id}), offset) }

func TestAllAckWaitsForTheWholeSet(t *testing.T) {
	b := leading(t, 1, 2, 3)
	b.send("m1", 2)
	b.report("s2", 1100)
	b.said("SEND_OK")
	require.Equal(t, int64(1000), b.disk.Confirmed())
	b.report("s3", 1100)
	b.said("SEND_OK", "m1: SEND_OK")
	require.Equal(t, int64(1100), b.disk.Confirmed())
}

func TestMasterAnswersOnlyTheFirstHandshakeOfAConnection(t *testing.T) {
	b := leading(t, 1)
	c := b.conns[b.greet(wire.HAHandshake{ID: 2})]
	answered := c.Data.(*conn).lastWrite

	b.pass(sim.Second)
	b.master.Handshake(c, &wire.HAHandshake{ID: 2})
	require.Equal(t, answered, c.Data.(*conn).lastWrite)
	require.Equal(t, answered+sim.Second, c.Data.(*conn).lastRead, "a repeat still shows that the slave is alive")
}

func TestWithoutAllAckInSyncReplicasDecides(t *testing.T) {
	b := leading(t, 1, 2, 3)
	b.set.AllAck = false
	b.send("m1", 2)
	b.report("s2", 1100)
	b.said("SEND_OK", "m1: SEND_OK")
}

func TestMasterConfirmsItsWholeLogIfItWaitsForNoSlave(t *testing.T) {
	for _, c := range []struct {
		leads, allAck bool
		set           []int64
		want          bool
	}{
		{leads: true, allAck: true, set: []int64{1}, want: true},
		{leads: true, allAck: false, set: []int64{1, 2}, want: true},
		{leads: true, allAck: true, set: []int64{1, 2}, want: false},
		{leads: false, allAck: false, set: []int64{1}, want: false},
	} {
		b := controlled(t, 1, 0)
		b.set.AllAck = c.allAck
		b.set.Adopt(c.set)
		b.set.Lead(c.leads)
		require.Equal(t, c.want, b.disk.all, "%+v", c)
	}
}

func TestJoiningSlaveCountsBeforeTheControllersAnswer(t *testing.T) {
	b := leading(t, 1)
	b.join(2, 1000)
	b.said("set [", "set [1 2]")
	require.Equal(t, 2, b.set.Size())
	b.send("m1", 1)
	b.said("SEND_OK")
	b.set.Adopt([]int64{1}) // they refuse
	b.said("SEND_OK", "m1: SEND_OK")
	require.Equal(t, 1, b.set.Size())
}

func TestJoiningSlaveIsIgnoredWithTheDefect(t *testing.T) {
	b := leading(t, 1)
	b.set.OldSetOnly = true
	b.join(2, 1000)
	b.send("m1", 1)
	b.said("SEND_OK", "m1: SEND_OK")
	require.Equal(t, 1, b.set.Size())
}

func TestSlaveJoinsWithTheConfirmOffsetAndSomethingOfTheEpoch(t *testing.T) {
	for _, c := range []struct {
		name             string
		confirmed, start int64
		leads, learner   bool
		joins            bool
	}{
		{"at both", 900, 900, true, false, true},
		{"below the confirm offset", 901, 900, true, false, false},
		{"below the epoch", 900, 901, true, false, false},
		{"asyncLearner", 900, 900, true, true, false},
		{"no master", 900, 900, false, false, false},
	} {
		b := controlled(t, 1, 0, 2, c.start)
		b.set.Adopt([]int64{1, 3})
		b.set.Lead(c.leads)
		b.disk.confirmed = c.confirmed
		b.report(b.greet(wire.HAHandshake{ID: 2, Learner: c.learner}), 900)
		require.Equal(t, c.joins, b.set.Changing(), c.name)
	}
}

func TestDisconnectedSlaveCountsUntilTheControllersAnswer(t *testing.T) {
	b := leading(t, 1, 2, 3)
	b.send("m1", 1)
	b.master.Closed(b.conns["s3"])
	b.said("set [", "set [1 2]")
	require.Equal(t, 3, b.set.Size())
	b.report("s2", 1100)
	b.said("SEND_OK")
	require.Equal(t, int64(1000), b.disk.Confirmed())
	b.set.Adopt([]int64{1, 2})
	b.said("SEND_OK", "m1: SEND_OK")
	require.Equal(t, int64(1100), b.disk.Confirmed())
}

func TestDisconnectedSlaveIsOutAtOnceSince54(t *testing.T) {
	b := leading(t, 1, 2)
	b.set.Hasty = true
	b.send("m1", 1)
	b.master.Closed(b.conns["s2"])
	b.said("SEND_OK", "m1: SEND_OK")
}

func TestHastyRemovalIsObservedOnlyWithUnconfirmedMessages(t *testing.T) {
	for _, unconfirmed := range []bool{false, true} {
		b, observed := leading(t, 1, 2), false
		b.set.Hasty, b.set.OnHasty = true, func() { observed = true }
		if unconfirmed {
			b.send("m1", 1)
		}

		b.master.Closed(b.conns["s2"])
		require.Equal(t, unconfirmed, observed)
	}
}

func TestFormerMasterReportsNoSet(t *testing.T) {
	b := leading(t, 1, 2)
	b.set.Lead(false)
	b.master.Drop()
	b.said("set [")
}

func TestConfirmOffsetPassesASlaveThatIsGoneOrHasReportedNothing(t *testing.T) {
	for _, what := range []func(*bench){
		func(b *bench) { b.set.LoseSight = true },
		func(b *bench) { b.greet(wire.HAHandshake{ID: 3}) },
		func(b *bench) { b.join(3, 0) },
	} {
		b := leading(t, 1, 2, 3)
		b.send("m1", 1)
		b.master.Closed(b.conns["s3"])
		what(b)
		b.report("s2", 1100)
		require.Equal(t, int64(1100), b.disk.Confirmed())
	}
}

func TestSetLosesSlavesThatHaveNotCaughtUpInTime(t *testing.T) {
	b := leading(t, 1, 2, 3)
	b.cfg.Window = 100 // a full socket keeps the master from finding that it has sent everything
	b.send("m1", 1)
	b.pass(5 * sim.Second)
	b.report("s2", 1100)
	b.set.Shrink(15 * sim.Second)
	b.said("set [")
	b.set.Shrink(20 * sim.Second)
	b.said("set [", "set [1 2]")
	b.set.Adopt([]int64{1, 2, 4})
	b.set.Shrink(20 * sim.Second)
	b.said("set [", "set [1 2]") // slave 4 never connected
}

func TestSlaveIsCaughtUpAsOfTheLastFrameThatItHas(t *testing.T) {
	for reported, want := range map[int64][]string{1100: nil, 1099: {"set [1]"}} { //mqsim:unordered each on its own
		b := leading(t, 1, 2)
		b.cfg.Window = 1
		b.now = 5 * sim.Second
		b.send("m1", 1)
		b.log.end += 100
		b.now = 9 * sim.Second
		b.master.Report(b.conns["s2"], &wire.HAReport{Offset: reported})
		b.set.Shrink(20 * sim.Second)
		b.said("set [", want...)
		b.set.Shrink(21 * sim.Second)
		b.said("set [", "set [1]")
	}
}

func TestSlaveWithNothingLeftToSendIsCaughtUp(t *testing.T) {
	b := leading(t, 1, 2)
	b.pass(10 * sim.Second)
	b.set.Shrink(24 * sim.Second)
	b.said("set [")
}

func TestFrameEndsWithItsEpoch(t *testing.T) {
	type frame struct {
		offset       int64
		bytes, epoch int32
	}
	// Epochs 1, 2 and 4 begin at 0, 300 and 600. A frame is {offset, bytes, epoch}.
	for _, c := range []struct {
		batch int32
		want  []frame
	}{
		{batch: 5000, want: []frame{{100, 200, 2}, {300, 300, 4}, {600, 400, 4}}}, // the frame that reaches the end has the next epoch's label
		{batch: 200, want: []frame{{100, 200, 1}, {300, 200, 2}, {500, 100, 4}, {600, 200, 4}, {800, 200, 4}}},
	} {
		b := controlled(t, 1, 0, 2, 300, 4, 600)
		b.cfg.Batch = c.batch
		b.join(2, 100)
		var got []frame
		for _, f := range b.frames {
			got = append(got, frame{f.Offset, f.Bytes, f.Epoch.Epoch})
		}
		require.Equal(t, c.want, got)
	}
}

func TestSlaveBeforeTheFirstEpochGetsOnlyHeartbeats(t *testing.T) {
	for _, pairs := range [][]int64{{3, 500, 4, 600}, nil} {
		b := controlled(t, pairs...)
		b.set.Adopt([]int64{1, 2})
		b.join(2, 100)
		b.pass(6 * sim.Second)
		require.Len(t, b.frames, 1)
		require.Zero(t, b.frames[0].Bytes)
		require.Equal(t, append(epochs(pairs...), wire.Epoch{})[0], b.frames[0].Epoch)
		b.set.Shrink(16 * sim.Second)
		b.said("set [", "set [1]")
	}
}

func TestSecondConnectionOfASlaveCountsOnlyOnceItReports(t *testing.T) {
	b := leading(t, 1, 2)
	first := b.conns["s2"]
	b.greet(wire.HAHandshake{ID: 2})
	b.send("m1", 1)
	b.master.Report(first, &wire.HAReport{Offset: 1100})
	b.said("SEND_OK", "m1: SEND_OK")
}

func TestTransferStopsAtTheEndOfAnEpochWhoseFilesAreGone(t *testing.T) {
	b := controlled(t, 1, 0, 2, 300)
	b.cfg.Window, b.cfg.Batch = 200, 200
	b.join(2, 100)
	b.set.Epochs.Forget(300)
	b.report("s2", 300)
	require.Len(t, b.frames, 1)
}
