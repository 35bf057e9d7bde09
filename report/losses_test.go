package report

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

func TestALossLineSaysWhichMessages(t *testing.T) {
	lost := func(first, last int64, s result.Storage) result.Harm {
		return result.Harm{Kind: result.HarmLost, Count: 10, First: result.Int(first), Last: result.Int(last), Storage: s, Reasons: because("why", 0)}
	}
	gone := result.Storage{Gone: 10}
	skipped, corrupted := lost(3, 4, result.Storage{Readable: 10}), lost(3, 4, result.Storage{})
	skipped.Kind, corrupted.Kind = result.HarmSkipped, result.HarmCorrupted
	undelivered := corrupted
	corrupted.Clients = []string{"consumer-0"}

	for want, harms := range map[string][]result.Harm{
		"1–9 s 20 messages were lost (acknowledged during 1.0–2.0 s and 5–9 s, no longer stored)":     {lost(5, 9, gone), lost(1, 2, gone)},
		"up to 2 s 10 messages were lost (acknowledged in this period, no longer stored)":             {lost(-4, 2, gone)},
		"3.0 s 10 messages were lost (acknowledged in this period, still on a disk but not readable)": {lost(3, 3, result.Storage{Stranded: 10})},
		"3.0 s 10 messages were lost (acknowledged in this period)":                                   {lost(3, 3, result.Storage{})},
		"3.0–4.0 s 10 messages were skipped (acknowledged in this period, still stored)":              {skipped},
		"3.0–4.0 s 10 messages were corrupted":                                                        {corrupted},
		"10 messages were corrupted":                                                                  {undelivered},
		"3.0 s 10 messages were lost (acknowledged in this period, 4 of them still on a disk but not readable, 6 of them no longer stored)": {
			lost(3, 3, result.Storage{Stranded: 4, Gone: 6}),
		},
	} {
		r := draw{}.result(1)
		r.Harms = harms
		require.Equal(t, want+": why.", tell(r))
	}
}

func TestEachReasonOfALossHasItsCountAndPeriod(t *testing.T) {
	cause := func(rule string, from, to, count int64) result.Reason {
		return result.Reason{Rule: rule, Text: result.Text{En: rule}, From: result.Int(from), To: result.Int(to), Count: count}
	}
	crash, wipe := cause("tail", 5, 6, 60), cause("tail", 50, 51, 40)
	crash.Because, wipe.Because, wipe.Text.En = "crashed", "wiped", "wiped tail"

	for want, reasons := range map[string][]result.Reason{
		"5–10 s 40 lost: b. 10–20 s 60 lost: a.":                    {cause("a", 10, 20, 60), cause("b", 5, 10, 40)},
		"5.0–6.0 s 60 lost: tail. 50.0–51.0 s 40 lost: wiped tail.": {crash, wipe},
		"5–10 s 99 lost: a. 10.0 s 1 message was lost: b.":          {cause("a", 5, 10, 99), cause("b", 10, 10, 1)},

		"0.0 s 30 lost: the result does not record the cause. 5–10 s 70 lost: a.": {cause("a", 5, 10, 70)},
		"10.0 s 40 lost: a. 20.0 s 28 lost: b. 30.0 s 20 lost: c. For 2 other reasons, 12 lost; see --timeline.": {
			cause("a", 10, 10, 40), cause("b", 20, 20, 28), cause("c", 30, 30, 20), cause("d", 40, 40, 10), cause("e", 1, 1, 2),
		},
	} {
		r := draw{lost: 100}.result(1)
		r.Harms[0].Reasons, r.Harms[0].Storage = reasons, result.Storage{Gone: 100}
		brief := strings.NewReplacer(" (acknowledged in this period, no longer stored)", "", "messages were ", "").Replace(screenOf(t, r))
		require.Contains(t, brief, want+" Details")
	}
}

func TestALineClaimsOnlyWhatIsKnownOfItsOwnMessages(t *testing.T) {
	r := draw{lost: 100}.result(1)
	r.Load.Streams = 3
	h := &r.Harms[0]
	h.Partitions, h.Storage = []string{"a/logs-0", "a/pay-0"}, result.Storage{Gone: 70, Stranded: 30}
	h.Reasons = []result.Reason{
		{Rule: "a", Text: result.Text{En: "a"}, Count: 80}, {Rule: "b", Text: result.Text{En: "b"}, From: result.Int(50), To: result.Int(50), Count: 20},
	}
	require.Contains(t, tell(r),
		"80 messages were lost (acknowledged in this period): a. 50.0 s 20 messages were lost (acknowledged in this period): b.")
}

func TestEachGroupThatSkipsHasItsLine(t *testing.T) {
	r := draw{}.result(1)
	r.Harms = []result.Harm{
		{Kind: result.HarmSkipped, Subscriber: "a", Count: 40, Reasons: because("reset", 0)},
		{Kind: result.HarmSkipped, Subscriber: "b", Count: 30, Reasons: because("reset", 0)},
	}
	require.Contains(t, screenOf(t, r), "40 messages were skipped (acknowledged in this period, for group a): reset. "+
		"0.0 s 30 messages were skipped (acknowledged in this period, for group b)")

	r.Model, r.Harms = "rabbitmq", r.Harms[:1]
	r.Ledger.Reads = []result.ReadOutcomes{{Subscriber: "a"}, {Subscriber: "b"}}
	require.Contains(t, screenOf(t, r), "40 messages were skipped (acknowledged in this period, for the consumers of a)")
}

func TestFailedSendsGetALineUnlessTheWaitsExplainThem(t *testing.T) {
	failed := []result.Harm{
		{Kind: result.HarmFailed, Count: 20, Reasons: because("why", 0)}, {Kind: result.HarmUnknown, Count: 30, Reasons: because("why", 0)},
	}
	r := draw{writes: 9}.result(1)
	r.Harms = failed
	require.Contains(t, screenOf(t, r), "the master is down. 0.0 s 50 sends failed: why. Details")

	r.Incidents[0].Failed = 50
	r.Flow = []result.Flow{{Told: "unknown", Received: "once", Count: 7}, {Told: "unknown", Received: "never", Count: 23}, {Told: "acked", Count: 5}}
	require.Contains(t, screenOf(t, r), "the master is down. 7 failed sends were delivered anyway, so a retry would duplicate them. Details")

	r = withSeeds(draw{}, draw{})
	r.Spread.Runs[0].Harms = failed
	require.Contains(t, screenOf(t, r), "2 seeds Failed sends 0–50.")
}
