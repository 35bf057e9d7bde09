package ha

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// These tests follow HAService.isSlaveOK and HAConnection's read and write services of RocketMQ 4.9, and GroupTransferService.doWaitTransfer and
// DefaultHAService.inSyncReplicasNums of 5.3.

func TestInSyncReplicasCountsDifferentSlaves(t *testing.T) {
	b := newBench(t)
	b.cfg.InSync = 3
	b.accept("s1", "s2", "s3")
	for _, slave := range []string{"s1", "s2", "s3"} {
		b.report(slave, 1000)
	}
	b.send("m1", 3)
	b.report("s1", 1100)
	b.report("s1", 1100)
	b.said("SEND_OK")
	b.report("s3", 1100)
	b.said("SEND_OK", "m1: SEND_OK")
}

func TestSendThatIsReportedAlreadyDoesNotWait(t *testing.T) {
	b := newBench(t)
	b.accept("s1")
	b.report("s1", 1100)
	b.send("m1", 2)
	b.said("SEND_OK", "m1: SEND_OK")
}

func TestLargestReportIsNeverLowered(t *testing.T) {
	b := newBench(t)
	b.cfg.Fallbehind = 500
	b.accept("s1", "s2")
	b.report("s1", 1000)
	b.report("s2", 200)
	require.True(t, b.master.SlaveOK(1499))
	require.False(t, b.master.SlaveOK(1500), "haSlaveFallbehindMax")
}

func TestWithoutTheQuirkASendNeedsASlave(t *testing.T) {
	b := newBench(t)
	b.cfg.InSync, b.cfg.NeverDegrades = 2, false
	require.False(t, b.master.SlaveOK(1000))
}

func TestOnlyNewReportsEndAWaitEarlyAndOnlyIn43(t *testing.T) {
	for _, c := range []struct {
		early bool
		step  int64 // by which each report exceeds the last
	}{{early: false, step: 1}, {early: true, step: 0}} {
		b := newBench(t)
		b.cfg.EarlyTimeout = c.early
		b.accept("s1")
		b.report("s1", 1000)
		b.send("m1", 2)
		for i := range int64(9) {
			b.report("s1", 1000+i*c.step)
		}
		b.said("m1")
	}
}

func TestLongQueueOfWaitsEndsInOrder(t *testing.T) {
	b := newBench(t)
	b.cfg.Window = 0
	b.accept("s1")
	b.report("s1", 1000)
	var want []string
	for i := range 5000 {
		b.send(fmt.Sprint(i), 2)
		want = append(want, fmt.Sprint(i, ": SEND_OK"))
	}
	b.report("s1", b.log.end)
	b.said("SEND_OK", want...)
}

func TestSlaveIsInSyncWithinTheGap(t *testing.T) {
	b := newBench(t)
	b.accept("gone", "silent", "near", "far")
	b.master.Closed(b.conns["gone"])
	b.report("near", 901)
	b.report("far", 900)
	require.Equal(t, 2, b.master.InSync(1000, 100))
	require.Equal(t, 3, b.master.InSync(1000, 1000))
	require.Equal(t, 4, b.master.InSync(1000, 5000), "a silent slave counts while the whole log is within the gap")
}

func TestConnectionThatIsGoneOrForeignChangesNothing(t *testing.T) {
	b := controlled(t, 1, 0)
	b.accept("old")
	b.master.Closed(b.conns["old"])
	b.accept("new")
	require.Len(t, b.master.conns, 1, "the slot is used again")
	b.conns["client"] = &sim.Conn{}
	b.out.Reset()
	for _, name := range []string{"old", "client"} {
		b.master.Handshake(b.conns[name], &wire.HAHandshake{ID: 2})
		b.report(name, 1000)
		b.master.Closed(b.conns[name])
	}
	b.said("")
	require.Equal(t, 1, b.master.Connections())
	require.Zero(t, b.conns["old"].Data.(*conn).id)
	b.master.Closed(b.conns["new"])
	b.accept("s1", "s2")
	b.master.Closed(b.conns["s1"])
	b.master.Drop()
	b.said("close", "close s2")
}

func TestMasterWithoutControllerIgnoresAHandshake(t *testing.T) {
	b := newBench(t)
	b.log.file, b.cfg.NewestFile = 600, false
	b.accept("s1")
	b.master.Handshake(b.conns["s1"], &wire.HAHandshake{LastFile: true})
	b.report("s1", 0)
	b.said("to s1", "to s1: offset 0, 600 bytes", "to s1: offset 600, 400 bytes")
}

func TestEmptySlaveMissesOlderFilesByTheDefectOnly(t *testing.T) {
	for _, c := range []struct {
		reported, file int64
		want           []string
	}{
		{reported: 0, file: 600, want: []string{"left out 0 to 600"}}, // an empty slave begins with the newest file
		{reported: 0, file: 2000, want: nil},                          // the log has only one file
		{reported: 700, file: 600, want: nil},                         // the slave is not empty
	} {
		b := newBench(t)
		b.log.file = c.file
		b.accept("s1")
		b.report("s1", c.reported)
		b.said("left out", c.want...)
	}
	b := controlled(t, 1, 0)
	b.log.file, b.cfg.NewestFile = 600, false
	b.accept("s1")
	b.master.Handshake(b.conns["s1"], &wire.HAHandshake{ID: 2, LastFile: true})
	b.report("s1", 0)
	b.said(" to ")
	require.Equal(t, int64(600), b.frames[0].Offset, "syncFromLastFile")
}

func TestSlaveAheadStaysConnectedWithoutTheCheck(t *testing.T) {
	b := newBench(t)
	b.cfg.CheckAhead = false
	b.accept("s1")
	b.report("s1", 1500)
	b.report("s1", 1500)
	b.said("close")
	require.Equal(t, int64(1500), b.master.Ahead())
}

func TestFullSocketWaitsForAReport(t *testing.T) {
	b := newBench(t)
	b.cfg.Window, b.cfg.Batch = 200, 200
	b.accept("s1")
	b.report("s1", 100)
	b.said("to s1", "to s1: offset 100, 200 bytes")
	b.report("s1", 300)
	b.said("to s1", "to s1: offset 300, 200 bytes")
}

func TestKernelDoublesOnlyAFullSocketBufferAndOnlyUpToItsLimit(t *testing.T) {
	const mib = 1 << 20
	for _, c := range []struct {
		autotunes       bool
		backlog, window int64
		want            int64 // the bytes that are sent after the slave has reported the first ones
	}{
		{autotunes: false, window: mib, backlog: 9 * mib, want: mib},
		{autotunes: true, window: mib, backlog: 9 * mib, want: 2 * mib},
		{autotunes: true, window: 3 * mib, backlog: 9 * mib, want: 4 * mib},
		{autotunes: true, window: 2 * mib, backlog: mib, want: 2 * mib},
	} {
		b := newBench(t)
		b.cfg.Autotunes, b.cfg.Window, b.cfg.Batch = c.autotunes, c.window, mib
		b.log.file, b.log.end = 1<<30, 100+c.backlog
		b.accept("s1")
		b.report("s1", 100)
		sent := int64(len(b.frames))

		b.log.end = 100 + 20*mib
		b.report("s1", 100+sent*mib)
		b.pass(sim.Second)
		require.Equal(t, c.want, (int64(len(b.frames))-sent)*mib, c)
	}
}

func TestSilentSlaveIsClosedAfterTheHousekeepingInterval(t *testing.T) {
	b := newBench(t)
	b.accept("s1")
	b.pass(20 * sim.Second)
	b.said("close")
	b.pass(sim.Second)
	b.said("close", "close s1")
}

func TestOneFrameIsPreparedAtATime(t *testing.T) {
	b := newBench(t)
	b.cfg.Window, b.cfg.Batch = 200, 200
	b.accept("s1", "silent")
	b.master.Report(b.conns["s1"], &wire.HAReport{Offset: 100})
	b.master.Report(b.conns["s1"], &wire.HAReport{Offset: 300})
	b.said("to s1", "to s1: offset 100, 200 bytes")
	armed := len(b.timers)
	b.master.Wait(1000, 2, 0)
	require.Len(t, b.timers, armed+1, "the wait's deadline, and no work for either writer")
}

func TestCaughtUpWriterSleepsForOneIdleWait(t *testing.T) {
	b := newBench(t)
	b.accept("s1")
	b.master.Report(b.conns["s1"], &wire.HAReport{Offset: 900})
	b.log.end += 50
	b.pass(b.cfg.Idle / 2)
	b.said("to s1", "to s1: offset 900, 100 bytes")
	b.send("m1", 2) // wakes it, and does not start another idle wait
	b.pass(b.cfg.Idle / 2)
	b.log.end += 50
	b.pass(b.cfg.Idle / 2)
	b.said("to s1", "to s1: offset 1000, 150 bytes")
}

func TestOnlyTheFirstReportIsRefusedForBeingAhead(t *testing.T) {
	b := newBench(t)
	b.cfg.CheckAhead, b.cfg.TrustReports = false, false
	b.accept("s1")
	b.report("s1", 1000)
	b.report("s1", 1500)
	b.said("close")
}

func TestManySlavesAreCounted(t *testing.T) {
	b := newBench(t)
	b.cfg.InSync = 2
	for i := range 17 {
		b.accept(fmt.Sprint(i))
		b.report(fmt.Sprint(i), 1000)
	}
	require.Equal(t, []int64{0, 1000}, []int64{b.master.covered(1), b.master.covered(17)})
}
