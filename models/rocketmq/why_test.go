package rocketmq_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/checker"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rocketmq/broker"
	"github.com/mqsim/mqsim/sim"
)

// Why a group did not get messages whose processing fails.
func TestFailedMessagesAreSkipped(t *testing.T) {
	for _, c := range []struct {
		has   string
		setup setup
	}{{"", setup{}}, {"dead-letter", setup{failPPM: 1_000_000}}, {"orderly", setup{failPPM: 1_000_000, orderly: true}}} {
		c.setup.seed, c.setup.rate, c.setup.duration = 1, 20, 3*sim.Second
		b := newBench(t, c.setup)
		b.at(2 * sim.Second)
		why := ""
		if p := checker.Promised(b.c.Promises(), "skipped", 0, []string{models.PassedOver, models.ProcessingFailed, models.AfterFailure}); p != nil {
			why = p.Why.En
		}
		if (c.has == "" && why != "") || !strings.Contains(why, c.has) {
			t.Errorf("%q because %q", c.has, why)
		}
	}
}

// A weaker status excuses a loss of the messages that got it; what was told SEND_OK needs another reason.
func TestStatusesExcuseTheirMessages(t *testing.T) {
	b := newBench(t, setup{seed: 1, rate: 20, duration: 10 * sim.Second, broker: []models.Entry{syncMaster}})
	master, slave := b.one("primary", ""), b.one("replica", "").Service(models.ServerService)
	slave.Kill()
	b.at(8 * sim.Second)
	slave.Start()
	master.PowerOff(sim.CrashKind(0))
	master.PowerOn(sim.Second)
	b.at(20 * sim.Second)
	by := map[uint8]string{}
	for _, p := range b.c.Promises() {
		for status := range uint8(5) {
			if p.Covers("stranded", status) && by[status] == "" {
				by[status] = p.By
			}
		}
	}
	if ok, late := by[1], by[3]+by[4]; strings.Contains(ok, "status") || !strings.Contains(late, "status") {
		t.Errorf("SEND_OK: %s, others: %s", ok, late)
	}
}

func TestALostTailExcusesOnlyItsBrokerGroup(t *testing.T) {
	for _, mode := range []string{"classic", "dledger", "controller"} {
		b := newBench(t, setup{seed: 1, version: "5.5", mode: mode, groups: 2, slaves: 2, rate: 5, duration: 5 * sim.Second})
		b.c.Mark()
		b.at(2 * sim.Second)
		master := b.one("primary", "")
		master.PowerOff(sim.CrashKind(0))
		master.PowerOn(sim.Second)
		b.finish(30 * sim.Second)

		excused := map[string]bool{}
		for _, m := range b.w.Trace.Mishaps {
			if m.What == "exposed-tail" {
				excused[m.Part] = true
			}
		}
		require.Equal(t, map[string]bool{"a/t0-0": true}, excused, mode)
	}
}

// Each event allows harm in its own broker group only, and not to what is sent after the group has recovered from it.
func TestAnEventExcusesOnlyTheMessagesConcerned(t *testing.T) {
	service := func(h *sim.Host) *sim.Service { return h.Service(models.ServerService) }
	losePower := func(b *bench) {
		for _, h := range []*sim.Host{b.one("primary", ""), b.one("replica", "")} {
			h.PowerOff(sim.CrashKind(0))
			h.PowerOn(sim.Second)
		}
	}
	electUnclean := func(b *bench) {
		master, slave := service(b.one("primary", "")), service(b.one("replica", ""))
		slave.Kill()
		b.at(10 * sim.Second)
		master.Kill()
		slave.Start()
	}

	for _, c := range []struct {
		mode, mark string
		happen     func(*bench)
	}{
		{"dledger", "majority-absent", losePower},
		{"controller", "majority-absent", losePower},
		{"controller", "unclean-election", electUnclean},
	} {
		s := setup{seed: 1, version: "5.3", mode: c.mode, groups: 2, slaves: 2, rate: 5, duration: 60 * sim.Second}
		if c.mode == "controller" {
			s.slaves, s.broker = 1, []models.Entry{{Name: "enableElectUncleanMaster", Value: "true"}}
		}
		b := newBench(t, s)
		b.c.Mark()
		b.at(2 * sim.Second)
		c.happen(b)
		b.finish(60 * sim.Second)

		excused := func(part string, sent sim.Time) bool {
			return slices.ContainsFunc(b.w.Trace.Mishaps, func(m sim.Mishap) bool { return m.What == c.mark && m.CoversSent(part, b.origin+sent) })
		}
		require.True(t, excused("a/t0-0", sim.Second), "%s, %s", c.mode, c.mark)
		require.False(t, excused("b/t0-0", sim.Second), "%s, %s: another group", c.mode, c.mark)
		require.False(t, excused("a/t0-0", 59*sim.Second), "%s, %s: after the recovery", c.mode, c.mark)
	}
}

// A line that names an event of controller mode holds only with that event's mark, so it cannot excuse any other loss.
func TestSafeControllerSettingsExcuseNothingWithoutEvidence(t *testing.T) {
	b := newBench(t, setup{seed: 1, version: "5.5", mode: "controller", rate: 5, duration: sim.Second, broker: []models.Entry{
		{Name: "allAckInSyncStateSet", Value: "true"}, {Name: "minInSyncReplicas", Value: "2"}, {Name: "enableElectUncleanMaster", Value: "true"}}})
	for _, cause := range []string{"truncated-by-new-leader", "unreplicated-tail", "stranded", "uncommitted-read", "offset-backwards"} {
		require.Nil(t, checker.Promised(b.c.Promises(), cause, 0, nil), cause)
	}
	require.Equal(t, "#9942", checker.Promised(b.c.Promises(), "stranded", 0, []string{broker.SharedEpoch}).By)
}
