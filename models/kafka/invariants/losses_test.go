package invariants

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestWhyRecordsAreLeftOut(t *testing.T) {
	for _, c := range []struct {
		name, why string
		facts     func(p *partition)
	}{
		{"cut by a defect", "truncate-hw", func(p *partition) { p.two.Truncated(7, "truncate-hw"); p.two.Leads(1, 0, false) }},
		{"lost in a restart", LossyRestart, func(p *partition) { p.two.Opened(7, 7); p.two.Leads(1, 0, false) }},
		{"back in the ISR too early", "isr-expand-hw-only", func(p *partition) {
			p.isr(1, 3)
			p.two.LogEnd(7)
			p.isr(1, 2, 3)
			p.two.Leads(1, 0, false)
		}},
		{"elected uncleanly", UncleanElection, func(p *partition) { p.two.LogEnd(7); p.c.Elected(t0, true); p.two.Leads(1, 0, true) }},
		{"last known leader", LossyRestart, func(p *partition) { p.two.LogEnd(7); p.c.Elected(t0, true); p.two.Leads(1, 0, false) }},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := newPartition()
			p.c.Readmits = "isr-expand-hw-only"
			c.facts(p)
			require.Len(t, p.w.Trace.Mishaps, 1)
			m := p.w.Trace.Mishaps[0]
			require.Equal(t, c.why, m.What)
			require.Equal(t, []int64{7, 10}, []int64{m.From, m.To})
			require.Equal(t, "broker-2 leads without 3 committed records", m.Text)

			p.two.LogEnd(9) // offsets 7 and 8 are given out again
			p.two.HighWatermark(9, false)
			p.three.LogEnd(9)
			p.three.Leads(2, 1, false)
			require.Len(t, p.w.Trace.Mishaps, 1)
		})
	}
}

func TestFormerLeaderWentOnAlone(t *testing.T) {
	p := newPartition()
	p.two.Leads(1, 0, false)
	p.two.LogEnd(13)
	p.two.HighWatermark(13, false)
	p.one.LogEnd(12) // 10 and 11 are its own
	p.c.Elected(t0, true)
	p.one.Leads(2, 0, true)
	require.Len(t, p.w.Trace.Mishaps, 1)
	require.Equal(t, []int64{10, 13}, []int64{p.w.Trace.Mishaps[0].From, p.w.Trace.Mishaps[0].To})
}

func TestSuccessorNeverFollowedTheFormerLeader(t *testing.T) {
	p := newPartition()
	p.one.Leads(1, 0, false)
	p.one.LogEnd(12) // 10 and 11 are of epoch 1
	p.two.LogEnd(11) // 10 is of epoch 0
	p.two.Leads(2, 0, false)
	p.two.LogEnd(13)
	p.two.HighWatermark(13, false)

	p.c.Elected(t0, true)
	p.one.Leads(3, 1, true)
	require.Len(t, p.w.Trace.Mishaps, 1)
	require.Equal(t, []int64{10, 13}, []int64{p.w.Trace.Mishaps[0].From, p.w.Trace.Mishaps[0].To})
}

func TestCommittedByTheLeaderOnly(t *testing.T) {
	p := newPartition()
	commit := func(to int64, leaderOnly bool) {
		p.one.LogEnd(to)
		p.one.HighWatermark(to, leaderOnly)
	}
	commit(11, true)
	commit(13, true)
	commit(14, false)
	commit(15, true)
	require.Equal(t, []Range{{10, 13}, {14, 15}}, p.c.Partition(t0).LeaderOnly())
}
