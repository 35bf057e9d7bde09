package report

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

func outage(side result.Side, from, length int64, rule string, partitions ...string) result.Incident {
	return result.Incident{
		Side: side, Kind: result.Down, From: result.Int(from), To: result.Int(from + length), Messages: 10 * length,
		Partitions: partitions, PartitionsOf: 2, Reasons: because(rule, length),
	}
}

func TestAHeadingCountsTheWholeRun(t *testing.T) {
	down := func(from, length int64, partitions ...string) result.Incident {
		return outage(result.WriteSide, from, length, "election", partitions...)
	}
	for want, incidents := range map[string][]result.Incident{
		"writes stopped 3 times, for up to 9.0 s; 240 sends":                         {down(0, 7, "a", "b"), down(20, 9, "a", "b"), down(40, 8, "b")},
		"some writes stopped twice, for up to 9.0 s; 160 sends":                      {down(0, 7, "a"), down(20, 9, "b")},
		"writes stopped for 30.0 s; 590 sends":                                       {down(0, 30, "a"), down(0, 29, "b")},
		"writes to 1 of 2 queues stopped for 30.0 s, others more briefly; 380 sends": {down(0, 30, "a"), down(0, 8, "b")},
	} {
		r := draw{}.result(1)
		r.Incidents = incidents
		require.Contains(t, screenOf(t, r), "rocketmq: "+want+" were late, none failed Why election Details")
	}
}

func TestEachFurtherCauseIsToldOnce(t *testing.T) {
	r := draw{}.result(1)
	r.Incidents = []result.Incident{outage(result.WriteSide, 0, 30, "election", "a", "b"), outage(result.ReadSide, 0, 31, "election", "a", "b")}
	r.Harms = []result.Harm{{Kind: result.HarmDuplicate, Count: 9, Reasons: because("a retry", 0)}}
	require.Contains(t, screenOf(t, r), "Why election Details", "the same cause, and too few messages")

	r.Harms[0].Count, r.Incidents[1].Reasons = 10, because("rebalance", 31)
	r.Incidents = append(r.Incidents, outage(result.WriteSide, 60, 5, "full disk", "a", "b"))
	require.Contains(t, screenOf(t, r), "Why election Also consumers could not read for 31.0 s: rebalance Also 10 messages duplicated: a retry "+
		"Also from 60.0 s, writes stopped for 5.0 s: full disk Details")
}

func TestAHarmOfOtherSeedsIsTakenFromTheWorst(t *testing.T) {
	f := &result.File{Results: []*result.Result{withSeeds(draw{}, draw{writes: 12}, draw{writes: 30})}}
	for _, format := range []string{"table", "markdown", "html"} {
		for _, o := range []Options{{}, {Timeline: true}} {
			require.Regexp(t, `writes stopped for 30.0 s \(--seed 3\).{1,60}the master is down`, oneLine(render(t, format, f, o)), format)
		}
	}
}

func TestAHeadingCountsEachMessageOnce(t *testing.T) {
	r := draw{}.result(1)
	r.Incidents = []result.Incident{outage(result.ReadSide, 0, 30, "eviction", "a", "b"), outage(result.ReadSide, 40, 20, "eviction", "a", "b")}
	require.Contains(t, screenOf(t, r), "twice, for up to 30.0 s Why", "the backlog of the first may still wait in the second")

	r.Incidents = []result.Incident{outage(result.WriteSide, 0, 2, "packet loss", "a", "b"), outage(result.WriteSide, 2, 35, "packet loss", "a", "b")}
	r.Incidents[1].Kind, r.Ledger.Writes = result.Degraded, result.WriteOutcomes{Due: 9000, Late: 375}
	require.Contains(t, screenOf(t, r), "375 sends were late, none failed Why packet loss Also writes were degraded for 35.0 s: the same cause")
}
