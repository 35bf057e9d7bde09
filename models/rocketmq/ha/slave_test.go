package ha

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// These tests follow HAService.HAClient.run of RocketMQ 4.9, and DefaultHAClient.run and AutoSwitchHAClient (run, doTruncate, processReadResult)
// of 5.3.

func (b *bench) connect() {
	b.slave.SetMaster("master")
	b.slave.Start()
	b.slave.Dialled(nil)
	b.out.Reset()
}

// following is a slave in controller mode whose handshake is under way.
func following(t *testing.T, pairs ...int64) *bench {
	b := controlled(t, pairs...)
	b.slave.UseSet(b.set)
	b.slave.Follow()
	b.connect()
	return b
}

func (b *bench) frame(f wire.HAFrame) {
	f.Refs = []sim.Ref{{Len: uint32(f.Bytes)}}
	b.slave.Frame(&f)
}

func TestSlaveDialsOnceItKnowsAnAddressAndUntilItStops(t *testing.T) {
	b := newBench(t)
	b.slave.Start()
	b.said("dial")
	b.connect()
	require.False(t, b.slave.Owns(&sim.Conn{}))
	b.pass(b.cfg.Retry)
	b.said("dial")
	b.slave.Stop()
	b.slave.Start()
	b.pass(10 * sim.Second)
	b.said("", "close")
}

// AutoSwitchHAClient.updateHaMasterAddress
func TestOnlyANewAddressEndsTheSleepOfASlaveWithoutAConnection(t *testing.T) {
	b := following(t, 1, 0)
	b.slave.SetMaster("second")
	b.said("dial")

	b.slave.Closed()
	b.out.Reset()
	b.slave.SetMaster("second")
	b.said("dial")

	b.slave.SetMaster("third")
	b.said("dial", "dial third")
}

func TestTimeoutOfAnEarlierConnectIsVoid(t *testing.T) {
	b := newBench(t)
	b.connect()
	b.pass(3 * sim.Second)
	b.slave.Closed()
	b.pass(3 * sim.Second)
	b.said("", "dial master")
	b.slave.Dialled(sim.ErrRefused)
	b.pass(b.cfg.Retry)
	b.said("", "dial master")
	b.slave.Dialled(sim.ErrRefused)
	b.pass(b.cfg.Retry)
	b.said("", "dial master")
}

func TestFirstReportIsPromptUnlessOneWasJustSent(t *testing.T) {
	b := newBench(t)
	b.cfg.PromptReport = true
	b.connect()
	b.pass(sim.Second)
	b.said("report", "report 1000")
	b.slave.Closed()
	b.slave.Dialled(nil)
	b.pass(4 * sim.Second)
	b.said("report")
	b.slave.Closed()
	b.pass(2 * sim.Second)
	b.slave.Dialled(nil)
	b.pass(sim.Second)
	b.said("report", "report 1000")
}

func TestIdleSlaveReportsEveryHeartbeatInterval(t *testing.T) {
	b := newBench(t)
	b.connect()
	b.pass(6 * sim.Second)
	b.said("report", "report 1000")
	for range 6 {
		b.pass(5 * sim.Second)
		b.said("", "report 1000")
	}
}

func TestSlaveOf5xClosesASilentLink(t *testing.T) {
	b := newBench(t)
	b.cfg.ReadIdle = true
	b.connect()
	b.run(b.timers[len(b.timers)-1].at) // the first tick
	b.frame(wire.HAFrame{Offset: 1000})
	b.pass(20 * sim.Second)
	b.said("close")
	b.pass(sim.Second)
	b.said("close", "close")
}

func TestHeartbeatDoesNotMoveAnEmptyLog(t *testing.T) {
	b := newBench(t)
	b.log.end = 0
	b.connect()
	b.frame(wire.HAFrame{Offset: 600})
	require.Zero(t, b.log.end)
}

func TestControlledSlaveReportsOnlyAfterTheHandshakeAndPausesBeforeItDialsAgain(t *testing.T) {
	b := following(t, 1, 0)
	b.pass(10 * sim.Second)
	b.said("report")
	b.slave.Compare(&wire.HAEpochs{Max: 1000, Epochs: epochs(1, 0)})
	b.said("report")
	b.pass(sim.Second)
	b.said("report", "report 1000")
	b.slave.Closed()
	b.said("dial")
	b.pass(b.cfg.Retry)
	b.said("dial", "dial master")
}

func TestHandshakeIsRepeatedAndNeverTimesOut(t *testing.T) {
	b := following(t, 1, 0)
	b.cfg.ReadIdle = true
	b.pass(sim.Second)
	for range 12 {
		b.pass(5 * sim.Second)
		b.said("", "greet")
	}

	b.slave.Compare(&wire.HAEpochs{Max: 1000, Epochs: epochs(1, 0)})
	b.pass(b.cfg.Housekeeping + sim.Second)
	b.said("close", "close")
}

func TestDisconnectedSlaveAwaitsNoHandshake(t *testing.T) {
	b := following(t, 1, 0)
	require.True(t, b.slave.AwaitsHandshake())

	b.slave.Closed()
	require.False(t, b.slave.AwaitsHandshake())
}

func TestSlaveCutsWhatItsMasterDoesNotHave(t *testing.T) {
	b := following(t, 1, 0, 2, 800)
	b.slave.Compare(&wire.HAEpochs{Max: 2000, Epochs: epochs(1, 0, 3, 700)})
	require.Equal(t, int64(700), b.log.end)
	require.Equal(t, epochs(1, 0), b.set.Epochs.All())
	require.False(t, b.slave.Diverged())
	require.Equal(t, "master", b.slave.Peer())

	b = following(t, 1, 0)
	b.slave.Compare(&wire.HAEpochs{Epochs: epochs(1, 0)})
	b.said("close")
	require.Zero(t, b.log.end, "an empty master shares the empty log")

	b = following(t, 1, 0)
	b.disk.torn = true
	b.slave.Compare(&wire.HAEpochs{Max: 1000, Epochs: epochs(1, 0)})
	b.said("close") // there is nothing to cut
}

func TestSlaveWithoutEpochsKeepsItsLog(t *testing.T) {
	b := following(t)
	b.slave.Compare(&wire.HAEpochs{Max: 2000, Epochs: epochs(1, 0)})
	b.said("", "report 1000")
}

func TestSlaveThatCannotBeCutToItsMastersLogStaysAway(t *testing.T) {
	for _, torn := range []bool{false, true} {
		b := following(t, 1, 0)
		master := epochs(2, 0)
		b.disk.torn = torn
		if torn {
			master = epochs(1, 0, 2, 500)
		}
		b.slave.Compare(&wire.HAEpochs{Max: 2000, Epochs: master})
		b.said("close", "close")
		require.Equal(t, int64(1000), b.log.end)
		require.True(t, b.slave.Diverged())
		require.Empty(t, b.slave.Peer())
	}
}

func TestHalfRecordGoesWithItsEpochBeforeAConnect(t *testing.T) {
	// Where the half record begins (-1: there is none), and how many epochs are left.
	for half, want := range map[int64]int{-1: 2, 900: 1, 0: 0} { //mqsim:unordered each on its own
		b := controlled(t, 1, 0, 2, 900)
		b.disk.half = half
		b.slave.UseSet(b.set)
		b.slave.Follow()
		require.Len(t, b.set.Epochs.All(), want)
	}
}

func TestSlaveTakesEpochAndConfirmOffsetFromFrames(t *testing.T) {
	b := following(t, 1, 0)
	b.frame(wire.HAFrame{Offset: 1000, Bytes: 100, Epoch: wire.Epoch{Epoch: 2, Start: 1000}, Confirm: 1050})
	require.Equal(t, epochs(1, 0, 2, 1000), b.set.Epochs.All())
	require.Equal(t, int64(1050), b.disk.confirmed)
	b.frame(wire.HAFrame{Offset: 1100, Epoch: wire.Epoch{Epoch: 2, Start: 1000}, Confirm: 5000})
	require.Equal(t, int64(1100), b.disk.confirmed, "not beyond its own log")
}

// AutoSwitchHAClient keeps currentReceivedEpoch over a reconnect, so an entry that the handshake cut off is not written again.
func TestSlaveAppendsAnEpochOnlyWhenItDiffersFromTheLastFrames(t *testing.T) {
	b := following(t, 1, 0)
	heartbeat := wire.HAFrame{Offset: 1000, Epoch: wire.Epoch{Epoch: 2, Start: 1000}}
	b.frame(heartbeat)
	b.slave.Closed()
	b.pass(b.cfg.Retry)
	b.slave.Dialled(nil)
	b.slave.Compare(&wire.HAEpochs{Max: 1000, Epochs: epochs(1, 0, 2, 1000)})
	b.frame(heartbeat)
	require.Equal(t, epochs(1, 0), b.set.Epochs.All())
}

// reportSizes keeps the encoded sizes of a slave's reports.
type reportSizes struct {
	*slaveRig
	sizes []int
}

func (r *reportSizes) Send(_ *sim.Conn, m *wire.HAReport) { r.sizes = append(r.sizes, m.Size()) }

func TestReportIsAnOffsetAndInControllerModeAlsoAState(t *testing.T) {
	classic := newBench(t)
	classic.connect()
	for i, b := range []*bench{classic, following(t, 1, 0)} {
		env := &reportSizes{slaveRig: (*slaveRig)(b.rig)}
		b.slave.env = env
		b.frame(wire.HAFrame{Offset: 1000, Bytes: 100})
		require.Equal(t, []int{8 + 4*i}, env.sizes)
	}
}

func TestSlaveWithoutControllerIgnoresEpochs(t *testing.T) {
	b := newBench(t)
	b.connect()
	b.frame(wire.HAFrame{Offset: 1000, Bytes: 100, Epoch: wire.Epoch{Epoch: 2}})
	b.said("", "report 1100")
}

func TestRefusedConnectHasOneRetryAndALinkOneClock(t *testing.T) {
	b := newBench(t)
	b.cfg.ConnectWait = sim.Second
	b.slave.SetMaster("master")
	b.slave.Start()
	b.slave.Dialled(sim.ErrRefused)
	b.pass(2 * sim.Second)
	require.Len(t, b.timers, 1)

	b = newBench(t)
	b.connect()
	b.slave.Closed()
	b.slave.Dialled(nil)
	b.pass(7 * sim.Second)
	require.Len(t, b.timers, 1)
}

func TestReportIsPromptOnlyAfterMoreThanAHeartbeatInterval(t *testing.T) {
	b := newBench(t)
	b.cfg.PromptReport = true
	b.connect()
	b.slave.Closed() // before its first report, which stays due
	b.slave.Dialled(nil)
	b.run(b.timers[len(b.timers)-1].at)
	require.Less(t, b.now, b.cfg.Heartbeat)
	b.said("report", "report 1000")
	b.slave.Closed()
	b.now += b.cfg.Heartbeat
	b.slave.Dialled(nil)
	b.pass(sim.Second)
	b.said("report")
}

// AutoSwitchHAClient.updateHaMasterAddress wakes the thread that sleeps between attempts. DefaultHAClient's does not.
func TestOnlyASlaveInControllerModeDialsAsSoonAsItLearnsItsMaster(t *testing.T) {
	classic := newBench(t)
	classic.slave.Start()
	classic.slave.SetMaster("master")
	classic.said("dial")

	b := controlled(t)
	b.slave.UseSet(b.set)
	b.slave.Follow()
	b.slave.SetMaster("master")
	require.Contains(t, b.out.String(), "dial")
}
